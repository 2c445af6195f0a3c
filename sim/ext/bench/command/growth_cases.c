/* The cases of `bench --growth`. When you add a model, add a row with one of its scenarios. */
#include "sim/ext/bench/command/bench.h"

#include "sim/machine/fault/fault_kind.h"

#include <stdlib.h>

const struct growth_case growth_cases[] = {
    {"application", GROWTH_LENGTH, "storage/relational.json", NULL},
    {"balancer", GROWTH_LENGTH, "balancer/round-robin.json", NULL},
    {"cache", GROWTH_LENGTH, "cache/hot-key.json", NULL},
    {"chain", GROWTH_STEADY, "\"model\": \"chain\", \"nodes\": 4", "kv"},
    {"crdt", GROWTH_LENGTH, "crdt/counter.json", NULL},
    {"epaxos", GROWTH_STEADY, "\"model\": \"epaxos\", \"nodes\": 3", "kv"},
    {"feed", GROWTH_LENGTH, "feed/push.json", NULL},
    {"gossip", GROWTH_LENGTH, "pacelc/gossip.json", "workload.until=null"},
    {"ids", GROWTH_LENGTH, "ids/random-workers.json", NULL},
    {"leader", GROWTH_STEADY, "\"model\": \"leader\", \"nodes\": 3", "kv"},
    {"libraft", GROWTH_STEADY, "\"model\": \"libraft\", \"nodes\": 3", "kv"},
    {"lock", GROWTH_LENGTH, "lock/queue.json", "workload.until=null"},
    {"log", GROWTH_STEADY, "\"model\": \"log\", \"nodes\": 3", "log"},
    {"memory", GROWTH_STEADY, "\"model\": \"memory\", \"nodes\": 3", "kv"},
    {"multileader", GROWTH_STEADY, "\"model\": \"multileader\", \"nodes\": 3", "kv"},
    {"outbox", GROWTH_LENGTH, "outbox/polled.json", NULL},
    {"paxos", GROWTH_STEADY, "\"model\": \"paxos\", \"nodes\": 3", "kv"},
    {"payments", GROWTH_LENGTH, "payments/keys-known.json", NULL},
    {"plans", GROWTH_LENGTH, "availability/late-enactor.json", NULL},
    {"pubsub", GROWTH_LENGTH, "pubsub/durable.json", "workload.until=null"},
    {"queue", GROWTH_LENGTH, "queue/confirmed.json", "workload.until=null"},
    {"quorum", GROWTH_STEADY, "\"model\": \"quorum\", \"nodes\": 3", "kv"},
    {"raft", GROWTH_STEADY, "\"model\": \"raft\", \"nodes\": 3", "kv"},
    {"ratelimit", GROWTH_LENGTH, "ratelimit/sliding-counter.json", "workload.until=null"},
    {"rpc", GROWTH_LENGTH, "rpc/fibre-grpc.json", NULL},
    {"saga", GROWTH_LENGTH, "saga/orchestrated.json", NULL},
    {"service", GROWTH_LENGTH, "service/cache-aside.json", NULL},
    {"shards", GROWTH_LENGTH, "shards/hot-key.json", NULL},
    {"station", GROWTH_LENGTH, "station/mm1.json", NULL},
    {"storage", GROWTH_LENGTH, "storage/compaction.json", NULL},
    {"swim", GROWTH_LENGTH, "gossip/swim.json", NULL},
    {"transactions", GROWTH_STEADY, "\"model\": \"transactions\", \"nodes\": 1", "append"},
    {"vr", GROWTH_STEADY, "\"model\": \"vr\", \"nodes\": 3", "kv"},
    {"zab", GROWTH_STEADY, "\"model\": \"zab\", \"nodes\": 3", "kv"},
    {"restarts-epaxos", GROWTH_RESTARTS, "\"model\": \"epaxos\", \"nodes\": 3", "kv"},
    {"restarts-leader", GROWTH_RESTARTS, "\"model\": \"leader\", \"nodes\": 3", "kv"},
    {"restarts-libraft", GROWTH_RESTARTS, "\"model\": \"libraft\", \"nodes\": 3", "kv"},
    {"restarts-log", GROWTH_RESTARTS, "\"model\": \"log\", \"nodes\": 3", "log"},
    {"restarts-paxos", GROWTH_RESTARTS, "\"model\": \"paxos\", \"nodes\": 3", "kv"},
    {"restarts-quorum", GROWTH_RESTARTS, "\"model\": \"quorum\", \"nodes\": 3", "kv"},
    {"restarts-raft", GROWTH_RESTARTS, "\"model\": \"raft\", \"nodes\": 3", "kv"},
    {"restarts-transactions", GROWTH_RESTARTS, "\"model\": \"transactions\", \"nodes\": 1", "append"},
    {"restarts-vr", GROWTH_RESTARTS, "\"model\": \"vr\", \"nodes\": 3", "kv"},
    {"restarts-zab", GROWTH_RESTARTS, "\"model\": \"zab\", \"nodes\": 3", "kv"},
    {"snapshots-paxos", GROWTH_RESTARTS, "\"model\": \"paxos\", \"nodes\": 3, \"params\": {\"snapshot_every\": 1000}",
     "kv"},
    {"snapshots-raft", GROWTH_RESTARTS, "\"model\": \"raft\", \"nodes\": 3, \"params\": {\"snapshot_every\": 1000}",
     "kv"},
    {"phases", GROWTH_PHASES, "\"model\": \"raft\", \"nodes\": 3", "kv"},
    {"overload", GROWTH_OVERLOAD, NULL, NULL},
    {"cancel", GROWTH_CANCEL, NULL, NULL},
    {"traces", GROWTH_TRACES, "\"model\": \"raft\", \"nodes\": 3", "kv"},
    {"backlog-leader", GROWTH_BACKLOG, "\"model\": \"leader\"", NULL},
    {"backlog-paxos", GROWTH_BACKLOG, "\"model\": \"paxos\"", NULL},
    {"backlog-quorum", GROWTH_BACKLOG, "\"model\": \"quorum\"", NULL},
    {"backlog-raft", GROWTH_BACKLOG, "\"model\": \"raft\"", NULL},
    {"hot-key-leader", GROWTH_HOT_KEY, "\"model\": \"leader\"", NULL},
    {"hot-key-paxos", GROWTH_HOT_KEY, "\"model\": \"paxos\"", NULL},
    {"hot-key-quorum", GROWTH_HOT_KEY, "\"model\": \"quorum\"", NULL},
    {"hot-key-raft", GROWTH_HOT_KEY, "\"model\": \"raft\"", NULL},
    {"hot-key-stale", GROWTH_HOT_KEY, "\"model\": \"quorum\", \"params\": {\"r\": 1, \"w\": 1}", NULL},
    {"partition-leader", GROWTH_PARTITION, "\"model\": \"leader\"", NULL},
    {"partition-paxos", GROWTH_PARTITION, "\"model\": \"paxos\"", NULL},
    {"partition-quorum", GROWTH_PARTITION, "\"model\": \"quorum\"", NULL},
    {"partition-raft", GROWTH_PARTITION, "\"model\": \"raft\"", NULL},
    {"faults-leader", GROWTH_FAULTS, "\"model\": \"leader\"", NULL},
    {"faults-paxos", GROWTH_FAULTS, "\"model\": \"paxos\"", NULL},
    {"faults-quorum", GROWTH_FAULTS, "\"model\": \"quorum\"", NULL},
    {"faults-raft", GROWTH_FAULTS, "\"model\": \"raft\"", NULL},
    {"nodes-quorum", GROWTH_NODES, "\"model\": \"quorum\"", NULL},
    {"sites-paxos", GROWTH_SITES, "\"model\": \"paxos\", \"params\": {\"phase2_quorum\": 4}", NULL},
    {.name = NULL},
};

/* ---- Scenarios that come with the program ---- */

static struct scenario *read_shipped(const struct growth_case *growth, uint32_t seconds) {
    char duration[32];
    snprintf(duration, sizeof duration, "duration=%us", seconds);
    const char *const sets[] = {duration, "warmup=0s", "faults=[]", "phases=[]", "expect=[]", growth->detail};
    return bench_read(scenario_folder(), growth->source, sets, sizeof sets / sizeof sets[0] - (growth->detail == NULL));
}

/* The simulated time that this many events take, in whole seconds. */
static uint32_t seconds_for(const struct growth_case *growth, uint64_t events) {
    enum { MOST_SECONDS = 1000 };
    struct scenario *scenario = read_shipped(growth, MOST_SECONDS);
    struct run *run = run_prepare(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS});
    run_advance(run, scenario->duration, events);
    uint32_t seconds = (uint32_t)(world_now(run->world) / SIM_SECOND) + 1;
    run_free(run);
    scenario_free(scenario);
    return seconds;
}

/* ---- Scenarios of this file ---- */

static void add_store(struct text *text, const struct growth_case *growth, uint32_t seconds) {
    text_add(text,
             "\"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"%us\", \"systems\": {\"store\": "
             "{%s}}, \"workload\": {\"kind\": \"%s\","
             " \"target\": \"store\", \"clients\": 20, \"arrivals\": {\"poisson\": \"100/s\"}}",
             seconds, growth->source, growth->detail);
}

static void add_phases(struct text *text, uint32_t count, uint32_t seconds) {
    text_add(text, ", \"phases\": [");
    for (uint32_t i = 0; i < count; i++) {
        text_add(text, "%s{\"name\": \"p%u\", \"at\": \"%ums\", \"for\": \"10ms\", \"rate\": 2}", i > 0 ? ", " : "", i,
                 i * seconds * 1000 / count);
    }
    text_add(text, "]");
}

/* Transactions lock the slots that they read, at a shard that cannot keep up even with the smaller load. */
static void add_overload(struct text *text, uint32_t rate) {
    text_add(text,
             "\"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"10s\", \"systems\": {\"router\": "
             "{\"model\": \"shards\", \"nodes\": 2,"
             "  \"uses\": {\"a\": \"a\"}, \"params\": {\"scheme\": \"directory\", \"locks_reads\": true}},"
             " \"a\": {\"model\": \"raft\", \"nodes\": 3, \"service\": {\"request\": \"10ms\"}}},"
             " \"workload\": {\"kind\": \"append\", \"target\": \"router\", \"clients\": 50, \"from\": \"1s\","
             "  \"arrivals\": {\"poisson\": \"%u/s\"}, \"parts\": 20, \"mix\": {\"read\": 1},"
             "  \"keys\": {\"uniform\": {\"count\": 10000}}, \"deadline\": \"1s\"}",
             rate);
}

/* Calls wait for a connection to a slow store, until their clients give up and cancel them. */
static void add_cancelled(struct text *text, uint32_t rate) {
    text_add(text,
             "\"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"10s\", \"systems\": {\"cache\": "
             "{\"model\": \"cache\", \"nodes\": 1,"
             "  \"uses\": {\"store\": {\"system\": \"store\", \"pool\": 20, \"cancel\": true}}},"
             " \"store\": {\"model\": \"memory\", \"nodes\": 1, \"service\": {\"request\": \"50ms\"}}},"
             " \"workload\": {\"kind\": \"kv\", \"target\": \"cache\", \"clients\": 50, \"cancel\": true,"
             "  \"arrivals\": {\"poisson\": \"%u/s\"}, \"mix\": {\"read\": 1}, \"deadline\": \"2s\","
             "  \"retries\": {\"attempts\": 2, \"timeout\": \"900ms\"}, \"keys\": {\"uniform\": {\"count\": 1000000}}}",
             rate);
}

/* ---- Designs in three regions ---- */

struct regional {
    uint32_t seconds, rate, keys, nodes;
    uint32_t partitions, partition_seconds;
    const char *placement; /* that member of the design, after a comma; NULL: the usual one */
};

static struct regional regional_of(enum growth_kind kind, uint32_t size) {
    struct regional it = {.seconds = 20, .rate = 100, .keys = 100, .nodes = 3, .partitions = 1, .partition_seconds = 6};
    if (kind == GROWTH_BACKLOG) {
        it.rate = size;
    } else if (kind == GROWTH_HOT_KEY) {
        it.rate = size;
        it.keys = 1;
    } else if (kind == GROWTH_SITES) {
        it.rate = size;
        it.nodes = 4;
        it.placement = ", \"placement\": [\"r0\", \"r0\", \"r1\", \"r1\"]";
        it.partition_seconds = 10;
    } else if (kind == GROWTH_NODES) {
        it.nodes = size;
    } else if (kind == GROWTH_PARTITION) {
        it.seconds = size;
        it.keys = 100000;
        it.partition_seconds = size / 2;
    } else {
        it.seconds = 2 * size + 5;
        it.partitions = size;
        it.partition_seconds = 1;
    }
    return it;
}

static void add_regional(struct text *text, const struct growth_case *growth, struct regional it) {
    text_add(text,
             "\"machine\": \"ideal\", \"duration\": \"%us\", \"designs\": {\"store\": {%s, \"nodes\": %u%s}},"
             " \"network\": {\"regions\": [{\"name\": \"r0\", \"latitude\": 10, \"longitude\": 0},"
             "  {\"name\": \"r1\", \"latitude\": 17, \"longitude\": 13},"
             "  {\"name\": \"r2\", \"latitude\": 24, \"longitude\": 26}]},"
             " \"workload\": {\"kind\": \"kv\", \"clients\": {\"r0\": 1, \"r1\": 1, \"r2\": 1},"
             "  \"arrivals\": {\"poisson\": \"%u/s\"}, \"mix\": {\"read\": 0.8, \"write\": 0.2},"
             "  \"keys\": {\"uniform\": {\"count\": %u}}}, \"faults\": [",
             it.seconds, growth->source, it.nodes, it.placement != NULL ? it.placement : "", it.rate, it.keys);
    for (uint32_t i = 0; i < it.partitions; i++) {
        text_add(text, "%s{\"name\": \"f%u\", \"at\": \"%us\", \"for\": \"%us\", \"%s\": {\"isolate\": \"r%u\"}}",
                 i > 0 ? ", " : "", i, 5 + 2 * i, it.partition_seconds, fault_kind_name(FAULT_PARTITION), i % 3);
    }
    text_add(text, "]");
}

/* ---- Sizes ---- */

uint32_t growth_size(const struct growth_case *growth, bool is_quick) {
    static const uint32_t unusual[GROWTH_FAULTS + 1] = {
        [GROWTH_CANCEL] = 1000, [GROWTH_BACKLOG] = 1500, [GROWTH_HOT_KEY] = 500, [GROWTH_FAULTS] = 30};
    uint32_t size = unusual[growth->kind] != 0 ? unusual[growth->kind] : 100;
    if (growth->kind == GROWTH_LENGTH) {
        return seconds_for(growth, is_quick ? 20000 : 100000);
    }
    return is_quick ? size / 5 : size;
}

struct scenario *growth_scenario(const struct growth_case *growth, uint32_t size) {
    enum { SECONDS_OF_PHASES = 100 };
    struct text text = {0};
    if (growth->kind == GROWTH_LENGTH) {
        return read_shipped(growth, size);
    }
    text_add(&text, "{\"title\": \"bench\", ");
    if (growth->kind >= GROWTH_BACKLOG) {
        add_regional(&text, growth, regional_of(growth->kind, size));
    } else if (growth->kind == GROWTH_OVERLOAD) {
        add_overload(&text, size);
    } else if (growth->kind == GROWTH_CANCEL) {
        add_cancelled(&text, size);
    } else if (growth->kind == GROWTH_PHASES) {
        add_store(&text, growth, SECONDS_OF_PHASES);
        add_phases(&text, size, SECONDS_OF_PHASES);
    } else {
        add_store(&text, growth, size);
    }
    if (growth->kind == GROWTH_RESTARTS) {
        text_add(&text, ", \"faults\": [{\"at\": \"5s\", \"every\": \"5s\", \"for\": \"100ms\", \"%s\": \"store/1\"}]",
                 fault_kind_name(FAULT_CRASH));
    }
    text_add(&text, "}");
    struct scenario *scenario = bench_scenario(text.bytes, built_in_models(), NULL);
    text_free(&text);
    return scenario;
}
