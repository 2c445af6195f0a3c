/* The products of the model raft. Only data. */
#include "sim/measure/metric_name.h"
#include "sim/scenario/product/tables/tables.h"

static const struct product_setting etcd[] = {
    {"heartbeat-interval", "100 ms", "\"heartbeat\": \"100ms\"", NULL, ANY(IN_MS, "heartbeat = x")},
    {"election-timeout", "1 s", "\"election_timeout\": [\"1s\", \"2s\"]", "(random, up to twice as long)",
     ANY(IN_MS, "election_timeout = [x, 2 * x]", .limits = "5 * heartbeat-interval <= x <= 50s")},
    {"pre-vote", "true", "\"pre_vote\": true", NULL, ANY(IN_FLAG, "pre_vote = x")},
    {"snapshot-count", "10,000", "\"snapshot_every\": 10000", NULL, ANY(IN_COUNT, "snapshot_every = x")},
    {"CheckQuorum", "true", "\"check_quorum\": true", NULL, NULL},
    {"reads", "linearizable", "\"reads\": \"read_index\", \"follower_reads\": true, \"prompt_reads\": true", NULL,
     NULL},
    {"serializable", "false", "\"stale_reads\": \"off\"", "(true: \"any\")", NULL},
    {"requests at a follower", "forwarded", "\"forwards\": true", NULL, NULL},
    {"probes", "with entries", "\"eager_probes\": true", NULL, NULL},
    {"successor at a shutdown", "longest connected", "\"oldest_succeeds\": true", NULL, NULL},
    {"commit index", "sent at once", "\"announce_commits\": true", NULL, NULL},
    {"leader's disk", "in parallel", "\"writes_first\": false", NULL, NULL},
    {"heartbeats", "after a sync", "\"heartbeats_wait\": true", NULL, NULL},
    {"log during a snapshot", "kept", "\"trims_in_transfer\": false", NULL, NULL},
    {"maxInflightMsgs", "512", "\"pipeline\": 512", NULL, NULL},
    {"snapshot-catchup-entries, experimental-snapshot-catchup-entries", "5,000", "\"snapshot_trailing\": 5000", NULL,
     ANY(IN_COUNT, "snapshot_trailing = x")},
    {"backend-batch-interval", "100 ms", "\"save_every\": \"100ms\"", NULL, ANY(IN_GO_DURATION, "save_every = x")},
    {"initial-election-tick-advance", "true", "\"fast_forward\": true", NULL, ANY(IN_FLAG, "fast_forward = x")},
    {"strict-reconfig-check", "true", "\"strict_reconfig\": true", NULL, ANY(IN_FLAG, "strict_reconfig = x")},
    {"unsafe-no-fsync", "false", NULL, "it is \"when\" in the \"disk\" of the system", NULL},
    VALUE_LIMIT("max-request-bytes", "1572864", IN_BYTES),
    {"max-wals", "5", NULL, "a snapshot trims the log", ONLY(IN_COUNT, .closest = "snapshot_trailing")},
    {"quota-backend-bytes", "0", NULL, "the database has no limit", ROUGH(IN_COUNT, .closest = "snapshot_every")},
    {"auto-compaction-retention", "0", NULL, "no old revisions are kept", ONLY(IN_COUNT, .closest = "snapshot_every")},
    {"backend-batch-limit", "0", NULL, "the database commits by time alone", ONLY(IN_COUNT, .closest = "save_every")},
    {"grpc-keepalive-timeout", "20 s", NULL, "members send no pings to clients",
     ONLY(IN_GO_DURATION, .closest = "heartbeat")},
    END,
};

/* What Consul and Vault get from their Raft library. */
#define HASHICORP_RAFT(multiplier)                                                                                     \
    {"HeartbeatTimeout", "polled", "\"polls_leader\": true", "(a heartbeat does not restart the timer)", NULL},        \
        {"CommitTimeout", "50 ms", "\"announce_after\": \"50ms\"", "(the library's)", NULL},                           \
        {"LeaderLeaseTimeout", "2.5 s", "\"leader_lease\": 0.5, \"check_quorum\": true",                               \
         "(half of the election timeout)",                                                                             \
         ANY(IN_DURATION, "leader_lease = x / " multiplier " / 1s", .usual = multiplier " * 500ms",                    \
             .limits = multiplier " * 300ms <= x <= " multiplier " * 1s")},                                            \
        {"MaxAppendEntries", "64", "\"batch\": 64", NULL, NULL},                                                       \
        {"PreVoteDisabled", "false", "\"pre_vote\": true", "(the library's)", NULL},                                   \
        {"MaxRPCsInFlight", "2", "\"pipeline\": 2", "(the library's)", NULL},                                          \
        {"leader's disk", "first", "\"writes_first\": true", NULL, NULL},                                              \
        {"heartbeats", "on their own", "\"heartbeats_wait\": false", NULL, NULL},                                      \
        {"log during a snapshot", "trimmed", "\"trims_in_transfer\": true", NULL, NULL}, {                             \
        "changes of members", "one at a time", "\"membership\": \"single\"", NULL, NULL                                \
    }

/* The Raft library's timeout of 1 s, multiplied by 5; the leader sends ten heartbeats in that time. */
static const struct product_setting consul[] = {
    {"raft_multiplier", "5", "\"election_timeout\": [\"5s\", \"10s\"], \"heartbeat\": \"500ms\"", NULL,
     ANY(IN_COUNT, "election_timeout = [x * 1s, x * 2s]; heartbeat = x * 100ms", .limits = "x <= 10")},
    {"leave_on_terminate", "false", "\"stops_at_once\": true", "(a leader does not hand over when it is stopped)",
     NULL},
    {"consistency, consistency_mode", "default", "\"reads\": \"lease\", \"follower_reads\": false", NULL, NULL},
    {"stale, allow_stale", "false", "\"stale_reads\": \"off\"",
     "(set: \"any\"; for DNS, allow_stale is true by default)", NULL},
    {"raft_trailing_logs, TrailingLogs", "10,240", "\"snapshot_trailing\": 10240", NULL,
     ANY(IN_COUNT, "snapshot_trailing = x")},
    {"raft_snapshot_threshold, SnapshotThreshold", "16,384", "\"snapshot_every\": 16384", NULL,
     ANY(IN_COUNT, "snapshot_every = x")},
    HASHICORP_RAFT("raft_multiplier"),
    VALUE_LIMIT("kv_max_value_size", "524288", IN_BYTES),
    {"bootstrap_expect", "0", NULL, "all nodes are servers from the start", ANY(IN_COUNT, "nodes = x")},
    {"raft_snapshot_interval, SnapshotInterval", "30 s", NULL,
     "a node takes a snapshot as soon as it reaches the threshold", ROUGH(IN_DURATION, .closest = "snapshot_every")},
    {"rpc_hold_timeout", "7 s", NULL, "a server without a leader holds no request",
     ROUGH(IN_DURATION, .closest = "forwards")},
    {"leave_drain_time", "5 s", NULL, "a server that is stopped does not wait",
     ROUGH(IN_DURATION, .closest = "stops_at_once")},
    {"cleanup_dead_servers", "true", NULL, "a failed server stays a member", ROUGH(IN_FLAG, .closest = "voters")},
    {"min_quorum", "0", NULL, "a failed server stays a member, as if this were the number of servers",
     ROUGH(IN_COUNT, .closest = "voters")},
    {"last_contact_threshold", "200 ms", NULL, "autopilot's checks of health are missing",
     ROUGH(IN_DURATION, .closest = "election_timeout")},
    {"max_trailing_logs", "250", NULL, "a new server votes when it has caught up",
     ONLY(IN_COUNT, .closest = "joining")},
    {"server_stabilization_time", "10 s", NULL, "a new server votes when it has caught up",
     ROUGH(IN_DURATION, .closest = "joining")},
    END,
};

static const struct product_setting vault[] = {
    {"performance_multiplier", "5", "\"election_timeout\": [\"5s\", \"10s\"], \"heartbeat\": \"500ms\"", NULL,
     ANY(IN_COUNT, "election_timeout = [x * 1s, x * 2s]; heartbeat = x * 100ms")},
    {"shutdown", "hands over", "\"stops_at_once\": false", "(the active server releases its lock)", NULL},
    {"reads", "at the active server", "\"reads\": \"lease\", \"follower_reads\": false, \"stale_reads\": \"off\"", NULL,
     NULL},
    {"trailing_logs", "10,000", "\"snapshot_trailing\": 10000", NULL, ANY(IN_COUNT, "snapshot_trailing = x")},
    {"snapshot_threshold", "8,192", "\"snapshot_every\": 8192", NULL, ANY(IN_COUNT, "snapshot_every = x")},
    HASHICORP_RAFT("performance_multiplier"),
    VALUE_LIMIT("max_entry_size", "1048576", IN_BYTES),
    END,
};

static const struct product_setting tikv[] = {
    {"raft-heartbeat-ticks", "2 of 1 s", "\"heartbeat\": \"2s\"", NULL,
     ANY(IN_COUNT, "heartbeat = x * raft-base-tick-interval")},
    {"raft-election-timeout-ticks", "10 of 1 s", "\"election_timeout\": [\"10s\", \"20s\"]",
     "(random, up to twice as long)",
     ANY(IN_COUNT, "election_timeout = [x * raft-base-tick-interval, 2 * x * raft-base-tick-interval]",
         .limits = "raft-heartbeat-ticks < x")},
    {"prevote", "true", "\"pre_vote\": true", NULL, ANY(IN_FLAG, "pre_vote = x")},
    {"raft-max-inflight-msgs", "256", "\"pipeline\": 256", NULL, ANY(IN_COUNT, "pipeline = x")},
    {"reads", "at the leader", "\"reads\": \"lease\", \"check_quorum\": true", NULL, NULL},
    {"raft-base-tick-interval", "1 s", NULL, "the length of the ticks above", ANY(IN_DURATION, "")},
    {"max-replicas", "3", NULL, "(of the placement driver) the model is one group, with a replica on each node",
     ANY(IN_COUNT, "nodes = x; voters = x")},
    {"raft-store-max-leader-lease", "9 s", NULL, "a lease lasts for the shortest election timeout",
     ANY(IN_DURATION, "", .is_rough = true,
         .limits = "x <= raft-election-timeout-ticks * raft-base-tick-interval - raft-base-tick-interval")},
    {"raft-min-election-timeout-ticks", "0", NULL, "the timeout is drawn from one to two times its ticks",
     ONLY(IN_COUNT, .closest = "election_timeout")},
    {"raft-max-election-timeout-ticks", "0", NULL, "the timeout is drawn from one to two times its ticks",
     ONLY(IN_COUNT, .closest = "election_timeout")},
    {"raft-log-gc-threshold", "50", NULL, "only a snapshot trims the log",
     ROUGH(IN_COUNT, .closest = "snapshot_every snapshot_trailing")},
    CHECKPOINT_SIZE("max-total-wal-size", "4GB", IN_BYTES),
    VALUE_LIMIT("raft-entry-max-size", "8MB", IN_BYTES),
    {"hibernate-regions", "true", NULL, "an idle group keeps sending heartbeats",
     ROUGH(IN_FLAG, .closest = "heartbeat")},
    {"max-peer-down-duration", "10 min", NULL, "a failed peer stays a member", ROUGH(IN_DURATION, .closest = "voters")},
    END,
};

static const struct product_setting yugabytedb[] = {
    CHECKPOINT_SIZE("memstore_size_mb", "128", IN_MIB),
    {"raft_heartbeat_interval_ms", "500 ms", "\"heartbeat\": \"500ms\"", "(below leader_lease_duration_ms)",
     ANY(IN_MS, "heartbeat = x", .limits = "x < 2s")},
    {"leader_failure_max_missed_heartbeat_periods", "6", "\"election_timeout\": [\"2.25s\", \"3.75s\"]",
     "(heartbeats; random, up to a quarter more or less)",
     ANY(IN_NUMBER,
         "election_timeout = [0.75 * x * raft_heartbeat_interval_ms, 1.25 * x * raft_heartbeat_interval_ms]")},
    {"replication_factor", "3", NULL, "the model is one tablet, with a replica on each node",
     ANY(IN_COUNT, "nodes = x; voters = x")},
    {"use_preelection", "true", "\"pre_vote\": true", NULL, ANY(IN_FLAG, "pre_vote = x")},
    {"durable_wal_write", "false", NULL, "a write waits for no sync; it is \"when\" in the \"disk\" of the system",
     NULL},
    {"interval_durable_wal_write_ms", "1 s", NULL, "the interval of \"when\" in the \"disk\"",
     ANY(IN_MS, "disk.when.every = x")},
    {"requests to a follower", "one at a time", "\"pipeline\": 1, \"batch\": 4096", "(the model's greatest batch)",
     NULL},
    {"reads", "at the leader", "\"reads\": \"lease\", \"check_quorum\": true", NULL, NULL},
    END,
};

static const struct product_setting cockroachdb[] = {
    CHECKPOINT_SIZE("MemTableSize", "64MiB", IN_BYTES),
    {"COCKROACH_RAFT_HEARTBEAT_INTERVAL_TICKS", "2 of 500 ms", "\"heartbeat\": \"1s\"", NULL,
     ANY(IN_COUNT, "heartbeat = x * 500ms")},
    {"COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS", "4 of 500 ms", "\"election_timeout\": [\"2s\", \"4s\"]",
     "(random, up to twice as long)", ANY(IN_COUNT, "election_timeout = [x * 500ms, x * 1s]")},
    {"COCKROACH_RAFT_ENABLE_CHECKQUORUM", "true", "\"check_quorum\": true", NULL, NULL},
    {"PreVote", "on", "\"pre_vote\": true", NULL, NULL},
    {"COCKROACH_RAFT_MAX_INFLIGHT_MSGS", "128", "\"pipeline\": 128", NULL, ANY(IN_COUNT, "pipeline = x")},
    {"reads", "at the leaseholder", "\"reads\": \"lease\", \"follower_reads\": false", NULL, NULL},
    {"AS OF SYSTEM TIME", "not used", "\"stale_reads\": \"off\"", "(with_max_staleness: \"bounded\")", NULL},
    {"num_replicas", "3", NULL, "the model is one range, with a replica on each node",
     ANY(IN_COUNT, "nodes = x; voters = x")},
    {"changes of members", "joint consensus", "\"membership\": \"joint\"", NULL, NULL},
    END,
};

static const struct product_setting etcd_options[] = {
    {"serializable", "true", "\"stale_reads\": \"any\"", NULL, NULL},
    {"consistency", "s", "\"stale_reads\": \"any\"", "(of etcdctl)", NULL},
    {"consistency", "l", "\"stale_reads\": \"off\"", NULL, NULL},
    {"unsafe-no-fsync", "true", "\"disk\": {\"when\": \"never\"}", NULL, NULL},
    END,
};

static const struct product_setting consul_options[] = {
    {"raft_multiplier", "0", "\"election_timeout\": [\"5s\", \"10s\"], \"heartbeat\": \"500ms\"",
     "(the default, by its manual; its code refuses 0)", NULL},
    {"consistency", "stale", "\"stale_reads\": \"any\"", ASK_FOLLOWERS, NULL},
    {"consistency", "consistent", "\"reads\": \"read_index\"", NULL, NULL},
    {"stale", "true", "\"stale_reads\": \"any\"", ASK_FOLLOWERS, NULL},
    {"LeaderLeaseTimeout", "on", "\"check_quorum\": true", NULL, NULL},
    {"cleanup_dead_servers", "false", "", "a failed server stays a member", NULL},
    END,
};

static const struct product_setting vault_options[] = {
    {"performance_multiplier", "0", NULL, "a server does not start with it, although its manual calls it the default",
     NULL},
    {"LeaderLeaseTimeout", "on", "\"check_quorum\": true", NULL, NULL},
    END,
};

static const struct product_setting cockroachdb_options[] = {
    {"num_voters", "any", NULL,
     "the model is one range; set \"voters\" to this number, and \"learners\" to the rest of its \"nodes\"", NULL},
    END,
};

static const struct product_setting tikv_options[] = {
    {"hibernate-regions", "false", "", "an idle group keeps sending heartbeats", NULL},
    END,
};

static const struct product_setting yugabytedb_options[] = {
    {"durable_wal_write", "true", "\"disk\": {\"when\": \"always\"}", NULL, NULL},
    END,
};

static const struct product_gap etcd_gaps[] = {
    {GAP_MUCH_DATA, NULL, "by default, it refuses all writes once its database exceeds 2 GiB (quota-backend-bytes)"},
    CONGESTION,
    {GAP_ONE_WAY, NULL, "a one-way cut soon stalls TCP both ways, so a real leader can be replaced sooner"},
    {GAP_REPEAT, NULL, "a repeated request acts again, but the model recognises it"},
    NO_MORE_GAPS,
};

static const struct product_harm etcd_harms[] = {
    {.gap = {GAP_MUCH_DATA, NULL, "etcd's quota of 2 GiB, above which it refuses all writes"}},
    NO_MORE_HARMS,
};

static const struct product_gap cockroachdb_gaps[] = {
    READS_FROM_DISK,
    {GAP_DOWN | GAP_CUT, NULL, "its leases of 6 s, with which a failover takes up to 13 s"},
    {GAP_REGIONS, NULL, "a primary region, which by default has all three voters; for that, use \"homes\""},
    {GAP_ALWAYS, "stale_reads=bounded|any", "its followers lag by seconds on purpose"},
    {GAP_ALWAYS, "0<read_leases", "its global tables have no leases, but wait for clocks"},
    NO_MORE_GAPS,
};

/* cockroachdb/cockroach, pull request 91947: with these timers, its makers measured stops of 10 to 13 s. */
static const struct product_harm cockroachdb_harms[] = {
    {.gap = {GAP_SILENT | GAP_CRASH_RESTART, NULL, "CockroachDB's leases, which make a failover up to 9 s longer"},
     .longer = 9 * SECONDS},
    NO_MORE_HARMS,
};

static const struct product_gap consul_gaps[] = {
    {GAP_LEADER_SILENT, "reads=lease stale_reads=off",
     "an old leader can briefly answer default reads with stale values, so the model looks better"},
    {GAP_REGIONS, NULL, "federation, for which each region needs a system of its own"},
    NO_MORE_GAPS,
};

/* Consul, Consistency modes: only the mode "consistent" is without this exception. */
static const struct product_harm consul_harms[] = {
    {.gap = {GAP_LEADER_SILENT, "reads=lease", "the stale default reads of an old leader of Consul"},
     .turns = "linearizable strict-serializable read-your-writes monotonic-reads",
     .turns_metrics = METRIC_STALE},
    NO_MORE_HARMS,
};

static const struct product_gap vault_gaps[] = {
    {GAP_ALWAYS, NULL, "all but its integrated storage, which has the Raft library of Consul"},
    {GAP_DOWN | GAP_CUT, NULL, "the time that a standby needs to become active; autopilot"},
    {GAP_RESTART, NULL, "a sealed server, which cannot take over"},
    NO_MORE_GAPS,
};

static const struct product_gap tikv_gaps[] = {
    READS_FROM_DISK,
    {GAP_ALWAYS, NULL,
     "many groups of three replicas each, and the placement driver that moves them: this is one group"},
    NO_MORE_GAPS,
};

static const struct product_gap yugabytedb_gaps[] = {
    READS_FROM_DISK,
    {GAP_ALWAYS, NULL, "many tablets: this is one"},
    {GAP_TRANSACTION, NULL, "transactions across tablets"},
    {GAP_REGIONS, NULL, "asynchronous replication between clusters"},
    NO_MORE_GAPS,
};

/* client/v3: resolver.go chooses round robin, and client.go sends no pings unless DialKeepAliveTime is set. */
static const struct product_driver etcd_driver = {
    .avoid_after = INT64_MAX,
    .route = "round-robin",
    .words = "clients keep asking a silent member, and avoid only one that refuses connections"};

#define ONLY_TIMERS_OF_RAFT(inner)                                                                                     \
    {                                                                                                                  \
        [PRODUCT_OFF] = "read_leases polls_leader leader_lease",                                                       \
        [PRODUCT_YOURS] = "voters learners leaders witnesses follower_reads stale_reads staleness_bound",              \
        [PRODUCT_INNER] = (inner "max_clock_drift_ppm snapshot_every snapshot_trailing snapshot_chunk keeps_early"),   \
        [PRODUCT_UNKNOWN] =                                                                                            \
            ("membership joining writes_first announce_commits announce_after prompt_reads "                           \
             "forwards eager_probes oldest_succeeds "                                                                  \
             "save_every fast_forward strict_reconfig heartbeats_wait trims_in_transfer stops_at_once")                \
    }
#define HASHICORP_LEFT                                                                                                 \
    {                                                                                                                  \
        [PRODUCT_OFF] = "save_every fast_forward strict_reconfig leaders read_leases witnesses",                       \
        [PRODUCT_IDLE] = "prompt_reads staleness_bound", [PRODUCT_YOURS] = "voters learners",                          \
        [PRODUCT_INNER] = "max_clock_drift_ppm snapshot_chunk announce_commits keeps_early",                           \
        [PRODUCT_UNKNOWN] = "joining forwards eager_probes oldest_succeeds"                                            \
    }

const struct product product_etcd = {
    .names = "etcd",
    .model = "raft",
    .how = "with keys, versions and leases",
    .scenario = "pacelc/etcd.json",
    .nodes = 3,
    .settings = etcd,
    .sections = "etcd",
    .keys = LIMITS_VALUES("1536KiB"),
    .options = etcd_options,
    .left = {[PRODUCT_OFF] = "leaders read_leases witnesses polls_leader stops_at_once leader_lease",
             [PRODUCT_IDLE] = "max_clock_drift_ppm staleness_bound announce_after",
             [PRODUCT_YOURS] = "voters learners joining",
             [PRODUCT_INNER] = "batch snapshot_chunk membership keeps_early"},
    .source =
        "etcd 3.6, Configuration options, https://etcd.io/docs/v3.6/op-guide/configuration/; etcd 3.4.23, "
        "etcdserver/raft.go, server.go, v3_server.go and mvcc/backend; client/v3, client.go, retry.go and resolver.go",
    .measured = "etcd 3.4.23 (results/real). Latencies, outages and failed writes agree, except with heavy loss, "
                "large values or little bandwidth, where the model looks better.",
    .most_data_bytes = UINT64_C(2) << 30,
    .advised_sync = 10000000, /* etcd 3.6, FAQ, Performance: wal_fsync_duration_seconds */
    .not_modelled = etcd_gaps,
    .harms = etcd_harms,
    .driver = &etcd_driver};

const struct product product_consul = {
    .names = "consul",
    .model = "raft",
    .how = "with keys, versions and leases",
    .scenario = "pacelc/etcd.json",
    .nodes = 3,
    .settings = consul,
    .sections = "performance autopilot dnsconfig limits",
    .keys = LIMITS_VALUES("512KiB"),
    .harms = consul_harms,
    .not_modelled = consul_gaps,
    .options = consul_options,
    .left = HASHICORP_LEFT,
    .source = "Consul, Server resource requirements and Consistency modes, "
              "https://developer.hashicorp.com/consul/docs; agent/config/default.go and agent/consul/config.go; "
              "hashicorp/raft 1.7.0, "
              "config.go, configuration.go, net_transport.go, raft.go and replication.go"};

const struct product product_cockroachdb = {
    .names = "cockroachdb",
    .model = "raft",
    .has_many_groups = true,
    .how = "for one range of its keys; with \"homes\", for a table that is regional by row",
    .scenario = "raft/healthy.json",
    .nodes = 3,
    .settings = cockroachdb,
    .keys = "\"disk\": {\"checkpoint_size\": \"64MiB\"}",
    .options = cockroachdb_options,
    .group_voters = 3,
    .left = {[PRODUCT_OFF] = "read_leases witnesses polls_leader stops_at_once announce_after leader_lease",
             [PRODUCT_IDLE] = "prompt_reads",
             [PRODUCT_YOURS] = "voters learners leaders staleness_bound",
             [PRODUCT_INNER] = "max_clock_drift_ppm batch snapshot_every snapshot_trailing snapshot_chunk keeps_early",
             [PRODUCT_UNKNOWN] = ("joining writes_first announce_commits save_every fast_forward strict_reconfig "
                                  "heartbeats_wait trims_in_transfer forwards eager_probes oldest_succeeds")},
    .source = "CockroachDB, Replication Layer, Follower Reads, Follow-the-Workload and Survival Goals, "
              "https://www.cockroachlabs.com/docs; pkg/base/config.go; pkg/storage/pebble.go",
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = cockroachdb_gaps,
    .harms = cockroachdb_harms,
    .leader = PRODUCT_LEADER_RETURNS};

const struct product product_vault = {
    .names = "vault",
    .model = "raft",
    .how = "for its integrated storage",
    .scenario = "pacelc/etcd.json",
    .nodes = 3,
    .settings = vault,
    .options = vault_options,
    .keys = LIMITS_VALUES("1MiB"),
    .left = HASHICORP_LEFT,
    .source =
        "Vault, Integrated storage (Raft) backend, "
        "https://developer.hashicorp.com/vault/docs/configuration/storage/raft; physical/raft/raft.go and fsm.go; "
        "hashicorp/raft, as for consul",
    .restart = PRODUCT_OPENS_FILES,
    .not_modelled = vault_gaps};

const struct product product_tikv = {
    .names = "tikv",
    .model = "raft",
    .has_many_groups = true,
    .how = "for one range of its keys",
    .scenario = "raft/healthy.json",
    .nodes = 3,
    .settings = tikv,
    .sections = "raftstore replication",
    .options = tikv_options,
    .keys = "\"disk\": {\"checkpoint_size\": \"4GiB\"}, " LIMITS_VALUES("8MiB"),
    .group_voters = 3,
    .left = ONLY_TIMERS_OF_RAFT("batch "),
    .source = "TiKV overview, https://github.com/pingcap/docs/blob/master/tikv-overview.md; config-template.toml, and "
              "config.rs of raftstore",
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = tikv_gaps};

const struct product product_yugabytedb = {
    .names = "yugabytedb",
    .model = "raft",
    .has_many_groups = true,
    .how = "for one tablet",
    .scenario = "raft/healthy.json",
    .nodes = 3,
    .settings = yugabytedb,
    .options = yugabytedb_options,
    .keys = "\"disk\": {\"when\": {\"every\": \"1s\"}, \"sync_state\": true, \"checkpoint_size\": \"128MiB\"}",
    .group_voters = 3,
    .left = ONLY_TIMERS_OF_RAFT(""),
    .source =
        "YugabyteDB, DocDB replication layer, https://docs.yugabyte.com/stable/architecture/docdb-replication; "
        "yb-tserver configuration reference; raft_consensus.cc; consensus_peers.h; periodic.cc; docdb_rocksdb_util.cc",
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = yugabytedb_gaps};

const struct product product_kubernetes = {.names = "kubernetes nomad tidb",
                                           .model = "raft",
                                           .how = "for the store of its state; etcd, consul and tikv have defaults",
                                           .scenario = "pacelc/etcd.json"};
