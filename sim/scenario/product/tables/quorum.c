/* The products of the model quorum. Only data. */
#include "sim/scenario/product/tables/tables.h"

static const struct product_setting dynamo[] = {
    {"(N, R, W)", "(3, 2, 2)", "\"n\": 3, \"r\": 2, \"w\": 2", NULL, NULL},
    {"sloppy quorum", "yes", "\"handoff\": \"sloppy\"", NULL, NULL},
    {"get", "asks N nodes", "\"contact\": \"all\"", NULL, NULL},
    {"read repair", "after the reply", "\"read_repair\": \"background\"", NULL, NULL},
    {"vector clocks", "yes", "\"versions\": \"siblings\", \"write_reads\": false", NULL, NULL},
    END,
};

#define PERCENTILE_RETRY "the model waits a fixed time, speculate_after, which does not follow the latency"

/* What ScyllaDB has as Cassandra does. */
#define LIKE_CASSANDRA                                                                                                 \
    {"consistency, consistency_level, cl", "LOCAL_ONE", "\"r\": 1, \"w\": 1", "(of the Java driver)",                  \
     ONLY(IN_COUNT, .closest = "read_level write_level")},                                                             \
        {"read_repair", "BLOCKING", "\"contact\": \"needed\", \"read_repair\": \"blocking\"", NULL, NULL},             \
        {"further replies to a read", "digests", "\"digests\": true", NULL, NULL},                                     \
        {"hinted_handoff_enabled", "true", "\"handoff\": \"hints\"", NULL, NULL},                                      \
        {"max_hint_window, max_hint_window_in_ms", "3 h", "\"hint_window\": \"3h\", \"hint_limit\": 1000000000", NULL, \
         ANY(IN_DURATION, "hint_window = x")},                                                                         \
        {"write_request_timeout, write_request_timeout_in_ms", "2 s", "\"timeout\": \"2s\"", "(reads: 5 s)",           \
         ANY(IN_DURATION, "timeout = x")},                                                                             \
        {"gc_grace_seconds", "10 d", "\"tombstone_grace\": \"864000s\"", NULL,                                         \
         ANY(IN_SECONDS, "tombstone_grace = x")},                                                                      \
        {"nodetool repair", "manual", "\"anti_entropy\": \"0s\"", NULL, NULL},                                         \
        {"conflicts", "last write wins", "\"versions\": \"last_write\"", NULL, NULL},                                  \
        {"speculative_retry", "99p", NULL, PERCENTILE_RETRY,                                                           \
         ANY(IN_DURATION, "speculate_after = x", .is_rough = true, .matters = GAP_SILENT)},                            \
        {"commitlog_sync", "periodic", NULL, "it is \"when\" in the \"disk\" of the system",                           \
         ONLY(IN_COUNT, .closest = "disk.when")},                                                                      \
        {"commitlog_sync_period, commitlog_sync_period_in_ms", "10 s", NULL,                                           \
         "the interval of \"when\" in the \"disk\"", ANY(IN_DURATION, "disk.when.every = x")},                         \
        CHECKPOINT_SIZE("commitlog_total_space, commitlog_total_space_in_mb", "8192MiB", IN_MIB),                      \
        {"read_request_timeout, read_request_timeout_in_ms", "5 s", NULL, "reads have the timeout of writes",          \
         ROUGH(IN_DURATION, .closest = "timeout")},                                                                    \
        {"request_timeout, request_timeout_in_ms", "10 s", NULL, "there are only reads and writes of single keys",     \
         ONLY(IN_DURATION, .closest = "timeout")},                                                                     \
        {"cas_contention_timeout, cas_contention_timeout_in_ms", "1 s", NULL, "lightweight transactions are missing",  \
         ONLY(IN_DURATION, .closest = "timeout")},                                                                     \
    {                                                                                                                  \
        "endpoint_snitch", "SimpleSnitch", NULL, "the system's \"placement\" gives the data centres",                  \
            ONLY(IN_COUNT, .closest = "placement")                                                                     \
    }

static const struct product_setting cassandra[] = {
    LIKE_CASSANDRA,
    {"phi_convict_threshold", "8", "\"down_after\": \"18s\"", "(8 ln 10 gossip intervals of 1 s)",
     ANY(IN_NUMBER, "down_after = x * 2.25s", .limits = "5 <= x <= 16")},
    {"num_tokens", "16", "\"vnodes\": 16", NULL, ANY(IN_COUNT, "vnodes = x")},
    {"hinted_handoff_throttle, hinted_handoff_throttle_in_kb", "1024KiB", "\"hint_throttle\": \"1MiB\"", NULL,
     ANY(IN_KIB, "hint_throttle = x")},
    {"stream_throughput_outbound", "24MiB/s", "\"stream_throttle\": \"24MiB\"", NULL,
     ANY(IN_MIB, "stream_throttle = x")},
    {"max_hints_delivery_threads", "2", NULL, "hints take no threads", ONLY(IN_COUNT, .closest = "hint_interval")},
    END,
};

static const struct product_setting scylladb[] = {
    LIKE_CASSANDRA,
    {"failure_detector_timeout_in_ms", "20 s", "\"down_after\": \"20s\"", NULL, ANY(IN_MS, "down_after = x")},
    {"num_tokens", "256", "\"vnodes\": 256", "(in scylla.yaml)", ANY(IN_COUNT, "vnodes = x")},
    {"replay of hints", "no throttle", "\"hint_throttle\": \"0B\"", NULL, NULL},
    {"stream_io_throughput_mb_per_sec", "0", "\"stream_throttle\": \"0B\"", NULL, ANY(IN_MIB, "stream_throttle = x")},
    END,
};

static const struct product_setting riak[] = {
    {"n_val", "3", "\"n\": 3", NULL, ANY(IN_COUNT, "n = x")},
    {"r", "quorum", "\"r\": 2", "(with 1, it is EL)", ANY(IN_COUNT, "r = n_val / 2 + 1")},
    {"w", "quorum", "\"w\": 2", NULL, ANY(IN_COUNT, "w = n_val / 2 + 1")},
    {"pw", "0", "\"handoff\": \"sloppy\"", NULL, ONLY(IN_COUNT, .closest = "handoff w")},
    {"pr", "0", NULL, "stand-ins answer reads too", ONLY(IN_COUNT, .closest = "handoff r")},
    {"allow_mult", "true", "\"versions\": \"siblings\", \"write_reads\": false", "(false in the default bucket type)",
     ONLY(IN_FLAG, .closest = "versions")},
    {"get", "asks n_val nodes", "\"coordinator\": \"node\", \"contact\": \"all\"", NULL, NULL},
    {"read repair", "after the reply", "\"read_repair\": \"background\"", NULL, NULL},
    {"timeout", "60 s", "\"timeout\": \"60s\"", NULL, ANY(IN_MS, "timeout = x")},
    {"net_ticktime", "60 s", "\"down_after\": \"60s\"", NULL, ANY(IN_SECONDS, "down_after = x")},
    {"dw", "quorum", "\"least_w\": -1", "(a write waits for both w and dw, but for no sync)",
     ANY(IN_COUNT, "least_w = x")},
    {"bitcask.sync.strategy, sync_strategy", "none", NULL, "it is \"when\" in the \"disk\" of the system",
     ONLY(IN_COUNT, .closest = "disk.when")},
    {"rw", "quorum", NULL, "a deletion is a write", ONLY(IN_COUNT, .closest = "w")},
    {"notfound_ok", "true", NULL, "a reply without the key counts towards r", ONLY(IN_FLAG, .closest = "r")},
    {"basic_quorum", "false", NULL, "a read waits for r replies", ONLY(IN_FLAG, .closest = "r")},
    {"last_write_wins", "false", NULL, "versions are compared by their vector clocks", NULL},
    {"anti_entropy", "active", NULL, "nodes compare hash trees, at the interval of the parameter of this name", NULL},
    END,
};

#define OPTIONS_LIKE_CASSANDRA                                                                                         \
    {"consistency", "ONE", "\"read_level\": \"one\", \"write_level\": \"one\"", NULL, NULL},                           \
        {"consistency", "TWO", "\"r\": 2, \"w\": 2", NULL, NULL},                                                      \
        {"consistency", "THREE", "\"r\": 3, \"w\": 3", NULL, NULL},                                                    \
        {"consistency", "QUORUM", "\"read_level\": \"quorum\", \"write_level\": \"quorum\"", NULL, NULL},              \
        {"consistency", "LOCAL_QUORUM",                                                                                \
         "\"read_level\": \"local_quorum\", \"write_level\": \"local_quorum\", \"placement\": \"regions\"", NULL,      \
         NULL},                                                                                                        \
        {"consistency", "EACH_QUORUM",                                                                                 \
         "\"read_level\": \"each_quorum\", \"write_level\": \"each_quorum\", \"placement\": \"regions\"", NULL, NULL}, \
        {"consistency", "ALL", "\"read_level\": \"all\", \"write_level\": \"all\"", NULL, NULL},                       \
        {"consistency", "ANY", NULL, "a hint never counts as a reply", NULL},                                          \
        {"serial_consistency", "SERIAL", NULL, "lightweight transactions are missing; the model paxos is closest",     \
         ONLY(IN_COUNT, .closest = "read_level write_level")},                                                         \
        {"replication_factor, rf, replication", "3", "\"n\": 3",                                                       \
         "(in each region, as with NetworkTopologyStrategy; or {\"us-east-1\": 3, \"eu-west-1\": 3})",                 \
         ANY(IN_COUNT, "n = x", .method = PRODUCT_BY_FACTOR)},                                                         \
        {"speculative_retry", "NONE", "\"speculate_after\": \"0s\"", NULL, NULL},                                      \
        {"speculative_retry", "99PERCENTILE", "", PERCENTILE_RETRY, ROUGH(IN_DURATION, .closest = "speculate_after")}, \
        {"speculative_retry", "99.0PERCENTILE", "", PERCENTILE_RETRY,                                                  \
         ROUGH(IN_DURATION, .closest = "speculate_after")},                                                            \
        {"hinted_handoff_enabled", "false", "\"handoff\": \"none\"", NULL, NULL},                                      \
        {"max_hint_window", "0", "\"hint_window\": \"1ms\"", "(\"0s\" would mean no limit)", NULL},                    \
        {"endpoint_snitch", "GossipingPropertyFileSnitch", "", "the system's \"placement\" gives the data centres",    \
         NULL},                                                                                                        \
        {"gc_grace_seconds", "0", "\"tombstone_grace\": \"1us\"", "(the least)", NULL}, {                              \
        "commitlog_sync", "batch", "\"disk\": {\"when\": \"always\"}", NULL, NULL                                      \
    }

static const struct product_setting cassandra_options[] = {
    OPTIONS_LIKE_CASSANDRA,
    {"hinted_handoff_throttle", "0", "\"hint_throttle\": \"0B\"", NULL, NULL},
    {"stream_throughput_outbound", "0", "\"stream_throttle\": \"0B\"", NULL, NULL},
    {"num_tokens", "256", "\"vnodes\": 256", "(before 4.0)", NULL},
    {"stream_throughput_outbound_megabits_per_sec", "0", "\"stream_throttle\": \"0B\"", NULL, NULL},
    {"stream_throughput_outbound_megabits_per_sec", "200", "\"stream_throttle\": \"25000000B\"", "(before 4.1)",
     ANY(IN_COUNT, "stream_throttle = x * 125000B")},
    END,
};

#define UNUSED_BY_SCYLLADB(name, advice)                                                                               \
    { name, "any", "", "ScyllaDB does not use it" advice, NULL }

static const struct product_setting scylladb_options[] = {
    OPTIONS_LIKE_CASSANDRA,
    {"commitlog_total_space", "-1", "", "ScyllaDB then takes the size of its memory, and this entry 8 GiB", NULL},
    UNUSED_BY_SCYLLADB("phi_convict_threshold", ", but failure_detector_timeout_in_ms"),
    UNUSED_BY_SCYLLADB("stream_throughput_outbound, stream_throughput_outbound_megabits_per_sec",
                       ", but stream_io_throughput_mb_per_sec"),
    UNUSED_BY_SCYLLADB("hinted_handoff_throttle, hinted_handoff_throttle_in_kb", ""),
    UNUSED_BY_SCYLLADB("max_hints_delivery_threads", ""),
    END,
};

static const struct product_setting riak_options[] = {
    {"allow_mult", "false", NULL,
     "Riak still compares vector clocks, and uses timestamps only for a conflict; \"versions\": \"last_write\" is "
     "closest",
     NULL},
    {"r", "one", "\"r\": 1", NULL, NULL},
    {"r", "all", "\"r\": 3", NULL, ANY(IN_COUNT, "r = n_val")},
    {"w", "one", "\"w\": 1", NULL, NULL},
    {"w", "all", "\"w\": 3", NULL, ANY(IN_COUNT, "w = n_val")},
    {"dw", "0", "\"least_w\": 1", "(the coordinator always counts)", NULL},
    {"dw", "one", "\"least_w\": 1", NULL, NULL},
    {"dw", "all", "\"least_w\": 3", NULL, ANY(IN_COUNT, "least_w = n_val")},
    {"bitcask.sync.strategy", "o_sync", "\"disk\": {\"when\": \"always\"}", NULL, NULL},
    {"last_write_wins", "true", "\"versions\": \"last_write\"", NULL, NULL},
    {"anti_entropy", "passive", "\"anti_entropy\": \"0s\"", NULL, NULL},
    END,
};

#define KEYSPACE_STRATEGY                                                                                              \
    {                                                                                                                  \
        GAP_REGIONS, "placement=ring n<copies",                                                                        \
            "NetworkTopologyStrategy, unless you set \"placement\": \"regions\" and \"scope\": \"local\""              \
    }

static const struct product_gap cassandra_gaps[] = {
    READS_FROM_DISK,
    KEYSPACE_STRATEGY,
    NO_MORE_GAPS,
};

static const struct product_harm cassandra_harms[] = {
    {.gap = {GAP_STALL, NULL, "nodes of Cassandra that take no writes while a sync is long overdue"},
     .sync_periods = 1.5},
    NO_MORE_HARMS,
};

static const struct product_gap scylladb_gaps[] = {
    {GAP_ALWAYS, NULL,
     "tablets, which new keyspaces have in place of a ring; its drivers, and the size of its commit log, for which "
     "this entry has Cassandra's"},
    {GAP_NOT_BY_KEY, "n<copies", "clients that ask a replica, unless you set \"route\": \"key\""},
    {GAP_LOST_DISK | GAP_REPLACE, NULL, "a new node gets only \"existing_keys\", and not what the run has written"},
    READS_FROM_DISK,
    KEYSPACE_STRATEGY,
    NO_MORE_GAPS,
};

static const struct product_gap riak_gaps[] = {
    READS_FROM_DISK,
    NO_CHECKPOINTS,
    {GAP_REGIONS, NULL,
     "replication between clusters, one in each region, which is PA/EL; for that, use the model multileader"},
    NO_MORE_GAPS,
};

/* The Java driver's reference.conf: max-nodes-per-remote-dc is 0; a heartbeat follows 30 s of silence, and has 5 s. */
static const struct product_driver cassandra_driver = {
    .avoid_after = 35 * SECONDS,
    .local_only = true,
    .knows_replicas = true,
    .words = "clients stay in their region, and avoid a node after 35 s of silence or a refused connection"};

#define CASSANDRA_DEFAULTS                                                                                             \
    .nodes = 3, .region_replicas = 3, .most_data_bytes = USUAL_MEMORY, .driver = &cassandra_driver,                    \
    .keys = "\"disk\": {\"when\": {\"every\": \"10s\"}, \"checkpoint_size\": \"8GiB\"}",                               \
    .left = {[PRODUCT_OFF] = "least_w",                                                                                \
             [PRODUCT_IDLE] = "handoff_after write_reads",                                                             \
             [PRODUCT_YOURS] = "n read_level write_level scope placement members speculate_after",                     \
             [PRODUCT_INNER] = "coordinator forwarding ring",                                                          \
             [PRODUCT_UNKNOWN] = "timestamps hint_interval"}

const struct product product_dynamo = {
    .names = "dynamo",
    .model = "quorum",
    .how = "without a leader, and with stand-ins for replicas that are down",
    .scenario = "pacelc/dynamo.json",
    .nodes = 5,
    .settings = dynamo,
    .left = {[PRODUCT_IDLE] = "read_level write_level timestamps forwarding speculate_after",
             [PRODUCT_OFF] = "down_after hint_window digests least_w",
             [PRODUCT_YOURS] = "coordinator scope placement members",
             [PRODUCT_INNER] = "ring",
             [PRODUCT_UNKNOWN] = ("vnodes handoff_after hint_limit hint_interval anti_entropy tombstone_grace timeout "
                                  "hint_throttle stream_throttle")},
    .source = "G. DeCandia and others, Dynamo, SOSP 2007, "
              "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf"};

const struct product product_cassandra = {
    .names = "cassandra",
    .model = "quorum",
    .how = "with reads and writes that wait for one replica, and hinted handoff",
    .scenario = "pacelc/cassandra.json",
    CASSANDRA_DEFAULTS,
    .settings = cassandra,
    .options = cassandra_options,
    .not_modelled = cassandra_gaps,
    .harms = cassandra_harms,
    .source =
        "Cassandra 4.1 and later, cassandra.yaml, https://github.com/apache/cassandra/blob/trunk/conf/cassandra.yaml; "
        "TableParams.java and FailureDetector.java; Java driver, reference.conf, "
        "https://github.com/apache/cassandra-java-driver"};

const struct product product_scylladb = {
    .names = "scylladb",
    .model = "quorum",
    .how = "like cassandra, but without its throttles",
    .scenario = "pacelc/cassandra.json",
    CASSANDRA_DEFAULTS,
    .settings = scylladb,
    .options = scylladb_options,
    .not_modelled = scylladb_gaps,
    .source = "ScyllaDB, db/config.cc and conf/scylla.yaml, https://github.com/scylladb/scylladb"};

static const struct product_setting global_table[] = {
    {"MultiRegionConsistency", "EVENTUAL", "\"placement\": \"regions\", \"scope\": \"local\"", NULL, NULL},
    {"replicas with a write", "2 of 3", "\"write_level\": \"local_quorum\"", "(in the writer's region)", NULL},
    {"ConsistentRead", "false", "\"r\": 1, \"contact\": \"needed\", \"read_repair\": \"blocking\"", NULL, NULL},
    {"conflicts", "last writer wins", "\"versions\": \"last_write\"", NULL, NULL},
    {"writes that a region has missed", "are sent later", "\"handoff\": \"hints\", \"hint_limit\": 1000000000", NULL,
     NULL},
    END,
};

static const struct product_setting global_table_options[] = {
    {"ConsistentRead", "true", "\"read_level\": \"local_quorum\"", NULL, NULL},
    END,
};

static const struct product_gap global_table_gaps[] = {
    {GAP_ALWAYS, NULL, "the time until a write is sent to other regions, so real reads are stale more often"},
    {GAP_DOWN | GAP_CUT, NULL, "the leader that each partition has within a region"},
    NO_MORE_GAPS,
};

static const struct product_harm global_table_harms[] = {DYNAMODB_SENDS_LATE, DYNAMODB_WAITS_FOR_LEASE, NO_MORE_HARMS};

static const struct product_driver dynamodb_driver = {.local_only = true, .words = "clients stay in their region"};

const struct product product_dynamodb_as_quorum = {
    .names = "dynamodb",
    .model = "quorum",
    .has_many_groups = true,
    .how = "for a global table with three replicas in each region, which a design over several regions gets",
    .scenario = "pacelc/cassandra.json",
    .nodes = 3,
    .region_replicas = 3,
    .settings = global_table,
    .options = global_table_options,
    .keys = LIMITS_VALUES("400KiB"),
    .driver = &dynamodb_driver,
    .left = {[PRODUCT_OFF] = "least_w down_after hint_window digests hint_throttle stream_throttle",
             [PRODUCT_IDLE] = "w handoff_after write_reads",
             [PRODUCT_YOURS] = "n read_level members",
             [PRODUCT_INNER] = "coordinator forwarding ring vnodes speculate_after",
             [PRODUCT_UNKNOWN] = "timestamps hint_interval anti_entropy tombstone_grace timeout"},
    .source =
        "Amazon DynamoDB Developer Guide, How global tables work; M. Elhemali and others, Amazon DynamoDB, USENIX "
        "ATC 2022, https://www.usenix.org/conference/atc22/presentation/vig",
    .not_modelled = global_table_gaps,
    .harms = global_table_harms,
    .is_serverless = true,
    .is_for_regions = true};

const struct product product_riak = {
    .names = "riak",
    .model = "quorum",
    .how = "with siblings",
    .scenario = "pacelc/riak.json",
    .nodes = 5,
    .settings = riak,
    .sections = "bucketsdefault",
    .keys = "\"disk\": {\"when\": \"never\"}",
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = riak_gaps,
    .options = riak_options,
    .left = {[PRODUCT_OFF] = "hint_window digests",
             [PRODUCT_IDLE] = "read_level write_level timestamps forwarding speculate_after",
             [PRODUCT_YOURS] = "scope placement members",
             [PRODUCT_INNER] = "ring vnodes",
             [PRODUCT_UNKNOWN] =
                 "handoff_after hint_limit hint_interval anti_entropy tombstone_grace hint_throttle stream_throttle"},
    .source = "Riak KV 3.0, riak_kv.schema, riak_kv_get_fsm.erl and riak_kv_put_fsm.erl, "
              "https://github.com/basho/riak_kv/tree/develop-3.0; riak_core_apl.erl and riak_core_bucket_type.erl, "
              "https://github.com/basho/riak_core/blob/develop/src/riak_core_bucket_type.erl; bitcask.schema, "
              "https://github.com/basho/bitcask"};
