/* Small storage services, such as those that Maelstrom offers to the programs that it tests. */
#ifndef MODELS_MAELSTROM_MAELSTROM_H
#define MODELS_MAELSTROM_MAELSTROM_H

#include "models/consensus/journal.h"

enum service_kind { SERVICE_LIN_KV, SERVICE_SEQ_KV, SERVICE_LWW_KV, SERVICE_LIN_TSO };
enum service_bug { SERVICE_BUG_NONE, SERVICE_BUG_S01, SERVICE_BUG_S02, SERVICE_BUG_S03 };

struct service_params {
    int32_t kind; /* enum service_kind */
    sim_time interval;
    int32_t bug; /* enum service_bug */
};

struct service {
    bool has_copy; /* this node has a copy of the data; for lin-kv and lin-tso, only the first node does */
    struct journal journal;
    struct stored_state state; /* for all kinds but lww-kv: the journal's changes, applied in order */
    struct node_table newest;  /* for lww-kv: struct service_value */
};

struct service_value {
    uint64_t key, stamp;
    int64_t value;
    uint32_t value_bytes, origin;
};

extern const struct model service_model;

/* lww.c: last write wins. Every node takes reads and writes. */
void service_lww_request(struct node *node, struct service *service, const struct request *request);
void service_lww_learn(struct node *node, struct service *service, const struct change *change); /* from the journal */
void service_lww_on_batch(struct node *node, struct service *service, const struct message *message);

#endif
