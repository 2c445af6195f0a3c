#include "models/registry.h"

#include "models/balancer/balancer.h"
#include "models/cache/cache.h"
#include "models/chain/chain.h"
#include "models/crdt/crdt.h"
#include "models/epaxos/epaxos.h"
#include "models/feed/feed.h"
#include "models/gossip/gossip.h"
#include "models/gossip/swim.h"
#include "models/ids/ids.h"
#include "models/leader/leader.h"
#include "models/libraft/model.h"
#include "models/lock/lock.h"
#include "models/log/log.h"
#include "models/maelstrom/maelstrom.h"
#include "models/memory/memory.h"
#include "models/multileader/multileader.h"
#include "models/outbox/outbox.h"
#include "models/paxos/paxos.h"
#include "models/payments/payments.h"
#include "models/payments/provider.h"
#include "models/plans/plans.h"
#include "models/program/model.h"
#include "models/queue/queue.h"
#include "models/quorum/quorum.h"
#include "models/raft/raft.h"
#include "models/ratelimit/ratelimit.h"
#include "models/rpc/rpc.h"
#include "models/saga/saga.h"
#include "models/service/service.h"
#include "models/shards/shards.h"
#include "models/station/station.h"
#include "models/storage/application.h"
#include "models/storage/storage.h"
#include "models/transactions/transactions.h"
#include "models/vr/vr.h"
#include "models/zab/zab.h"

const struct model *const model_registry[] = {
    /* One line per model. */
    /* clang-format off */
    &application_model,
    &balancer_model,
    &cache_model,
    &chain_model,
    &crdt_model,
    &ep_model,
    &feed_model,
    &gossip_model,
    &ids_model,
    &leader_model,
    &lr_model,
    &lock_model,
    &lg_model,
    &memory_model,
    &multileader_model,
    &outbox_model,
    &px_model,
    &payments_model,
    &plans_model,
    &program_model,
    &provider_model,
    &mq_pubsub_model,
    &mq_queue_model,
    &quorum_model,
    &rf_model,
    &ratelimit_model,
    &rpc_model,
    &saga_model,
    &service_model,
    &maelstrom_model,
    &shards_model,
    &station_model,
    &storage_model,
    &swim_model,
    &transactions_model,
    &vr_model,
    &zb_model,
    NULL,
    /* clang-format on */
};
const uint32_t model_registry_count = sizeof model_registry / sizeof model_registry[0] - 1;

const char *model_lacks(const struct model *model) {
    return model == &lr_model ? lr_lacks : NULL;
}
