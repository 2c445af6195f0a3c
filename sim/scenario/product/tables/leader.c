/* The products of the model leader. Only data. */
#include "sim/measure/metric_name.h"
#include "sim/scenario/product/tables/tables.h"

static const struct product_setting redis_sentinel[] = {
    {"replication", "asynchronous", "\"replication\": \"async\"", NULL, NULL},
    {"down-after-milliseconds", "30 s", "\"failover_timeout\": [\"30s\", \"31s\"], \"heartbeat\": \"1s\"", NULL,
     ANY(IN_MS, "failover_timeout = [x, x + 1s]; heartbeat = x / 2 up to 1s")},
    {"quorum", "2", "\"failover\": \"quorum\"", "(a majority of the servers stands for the Sentinels)",
     ANY(IN_COUNT, "failover = \"quorum\"", .limits = "2 * x - 2 <= nodes <= 2 * x - 1", .closest = "arbiters")},
    {"min-replicas-to-write, min-slaves-to-write", "0", "\"fencing\": false", NULL,
     ANY(IN_COUNT, "fencing = true", .limits = "2 * x <= nodes <= 2 * x + 1", .closest = "fencing",
         .caution = "it waits for a majority; unlike Redis, it also stops reads")},
    {"appendonly", "no", NULL, "a server keeps its data when it restarts, as with \"yes\"",
     ROUGH(IN_COUNT, .closest = "disk.when")},
    {"min-replicas-max-lag, min-slaves-max-lag", "10 s", "\"fence_after\": \"10s\"",
     "(with min-replicas-to-write 1, which is \"fencing\": true)",
     ANY(IN_SECONDS, "fence_after = x", .needs = "\"min-replicas-to-write\": 1")},
    {"appendfsync", "everysec", NULL, "writes wait for the disk, as with \"always\"",
     ROUGH(IN_COUNT, .closest = "disk.when")},
    CHECKPOINT_SIZE("auto-aof-rewrite-min-size", "64mb", IN_BYTES),
    {"failover-timeout", "3 min", NULL, "a failover that finds no majority is tried again after \"failover_timeout\"",
     ROUGH(IN_MS, .closest = "failover_failure failover_repair")},
    {"parallel-syncs", "1", NULL, "all replicas follow a new primary at once", ROUGH(IN_COUNT, .closest = "batch")},
    {"replica-priority, slave-priority", "100", NULL, "every replica can be promoted",
     ONLY(IN_COUNT, .closest = "leaders")},
    {"replica-serve-stale-data, slave-serve-stale-data", "yes", NULL,
     "a replica that serves reads does so without its primary too", ONLY(IN_FLAG, .closest = "reads staleness_bound")},
    {"repl-timeout", "60 s", NULL, "replication has no connection that times out",
     ONLY(IN_SECONDS, .closest = "failover_timeout")},
    {"repl-ping-replica-period, repl-ping-slave-period", "10 s", NULL,
     "one \"heartbeat\" stands for the Sentinels' pings too", ONLY(IN_SECONDS, .closest = "heartbeat")},
    {"repl-backlog-size", "1mb", NULL, "a replica that returns gets what it has missed",
     ROUGH(IN_BYTES, .closest = "batch")},
    {"repl-diskless-sync", "yes", NULL, "a replica that returns gets what it has missed",
     ONLY(IN_FLAG, .closest = "batch")},
    END,
};

static const struct product_setting dynamodb[] = {
    {"replicas with a write", "2 of 3", "\"replication\": \"semi_sync\", \"copies\": 0", NULL, NULL},
    {"leader lease", "yes", "\"failover\": \"quorum\", \"fencing\": true", NULL, NULL},
    {"ConsistentRead", "false", "\"reads\": \"any\"", "(with true: \"leader\")", NULL},
    END,
};

static const struct product_setting mongodb[] = {
    {"writeConcern, w", "majority", "\"replication\": \"semi_sync\", \"copies\": 0",
     "(w: 1, which is \"async\", before 5.0, or if there are arbiters, and a majority needs all members with data)",
     ANY(IN_COUNT, "copies = x - 1; replication = \"semi_sync\"", .closest = "replication")},
    {"readConcern, readConcern.level", "local", "\"fencing\": false", NULL,
     ONLY(IN_COUNT, .closest = "fencing replay", .method = PRODUCT_BY_WRITE_CONCERN)},
    {"electionTimeoutMillis", "10 s", "\"failover_timeout\": [\"10s\", \"11.5s\"]", NULL,
     ANY(IN_MS, "failover_timeout = [x, 1.15 * x]")},
    {"heartbeatIntervalMillis", "2 s", "\"heartbeat\": \"2s\"", NULL, ANY(IN_MS, "heartbeat = x")},
    {"elections", "by a majority", "\"failover\": \"quorum\", \"steps_down\": true", NULL, NULL},
    {"secondaries", "apply at once", "\"replay\": \"received\"", NULL, NULL},
    {"replSetStepDown", "catches up", "\"planned_switch\": \"catch_up\"",
     "(for at most 10 s: secondaryCatchUpPeriodSecs)", NULL},
    {"shutdownTimeoutMillisForSignaledShutdown", "15 s", "\"shutdown_timeout\": \"15s\"", NULL,
     ANY(IN_MS, "shutdown_timeout = x")},
    {"priority", "1", NULL,
     "any member with data can lead; list those with higher priorities in \"leaders\", best first",
     ONLY(IN_COUNT, .closest = "leaders")},
    {"votes", "1", NULL, "every member votes", ONLY(IN_COUNT, .closest = "nodes arbiters")},
    {"j, journal", "true", NULL, "(with the write concern majority) writes wait for the disk",
     ONLY(IN_FLAG, .closest = "disk.when")},
    {"writeConcernMajorityJournalDefault", "true", NULL, "writes wait for the disk",
     ONLY(IN_FLAG, .closest = "disk.when")},
    {"wtimeout, wtimeoutMS", "0", NULL, "a write waits until its client's \"deadline\"",
     ONLY(IN_MS, .closest = "workload.deadline")},
    {"heartbeatTimeoutSecs", "10 s", NULL, "only the election timeout counts",
     ONLY(IN_SECONDS, .closest = "failover_timeout")},
    {"catchUpTimeoutMillis", "-1", NULL, "a new primary does not catch up first",
     ROUGH(IN_MS, .closest = "failover_timeout")},
    {"catchUpTakeoverDelayMillis", "30 s", NULL, "a new primary does not catch up first",
     ROUGH(IN_MS, .closest = "failover_timeout")},
    {"syncPeriodSecs, storage.syncPeriodSecs", "60 s", NULL, "it bounds what a restart reads",
     ANY(IN_SECONDS, "disk.checkpoint_every = x")},
    {"chainingAllowed", "true", NULL, "all secondaries copy from the primary",
     ROUGH(IN_FLAG, .closest = "replication")},
    {"secondaryDelaySecs, slaveDelay", "0", NULL, "secondaries apply at once", ONLY(IN_SECONDS, .closest = "replay")},
    END,
};

#define POSTGRESQL_DISK "\"disk\": {\"checkpoint_every\": \"300s\", \"checkpoint_size\": \"1GiB\"}"
#define POSTGRESQL                                                                                                     \
    {"synchronous_standby_names", "none", "\"replication\": \"async\", \"copies\": 1", NULL, NULL},                    \
        {"checkpoint_timeout", "5 min", NULL, "it bounds what a restart reads",                                        \
         ANY(IN_SECONDS, "disk.checkpoint_every = x", .limits = "30s <= x <= 86400s")},                                \
        {"max_wal_size", "1GB", NULL, "it bounds what a restart reads",                                                \
         ANY(IN_MIB, "disk.checkpoint_size = x", .limits = "32MiB <= x")},                                             \
        {"standbys", "replay at once", "\"replay\": \"flushed\"", NULL, NULL},                                         \
        {"default_transaction_isolation", "read committed", "\"level\": \"read_committed\"", NULL, NULL},              \
        {"deadlock_timeout", "1 s", "\"deadlock_timeout\": \"1s\"", NULL, ANY(IN_DURATION, "deadlock_timeout = x")}, { \
        "max_connections", "100", "\"connections\": 100", NULL, ANY(IN_COUNT, "connections = x")                       \
    }

static const struct product_setting postgresql[] = {
    POSTGRESQL,
    {"failover", "none", "\"failover\": \"never\"", "(done by other programs: see patroni)", NULL},
    {"synchronous_commit", "on", NULL, "writes wait for the disk, and for the named standbys",
     ONLY(IN_COUNT, .needs = "\"synchronous_standby_names\": \"ANY 1 (*)\"", .closest = "replication disk.when")},
    {"fsync", "on", NULL, "it is \"when\" in the \"disk\" of the system", NULL},
    {"wal_level", "replica", NULL, "standbys copy the log", ONLY(IN_COUNT, .closest = "replication")},
    {"full_page_writes", "on", NULL, "there are no pages", ONLY(IN_FLAG, .closest = "disk.throughput")},
    {"commit_delay", "0", NULL, "commits share a sync without waiting for each other",
     ONLY(IN_COUNT, .closest = "disk.sync")},
    {"wal_writer_delay", "200 ms", NULL, "every commit waits for its own sync",
     ONLY(IN_DURATION, .closest = "disk.when")},
    {"wal_sender_timeout, replication_timeout", "60 s", NULL, "replication has no connection that times out",
     ONLY(IN_DURATION, .closest = "heartbeat")},
    {"wal_receiver_timeout", "60 s", NULL, "replication has no connection that times out",
     ONLY(IN_DURATION, .closest = "heartbeat")},
    {"wal_keep_size, wal_keep_segments", "0", NULL, "a standby that returns gets what it has missed",
     ROUGH(IN_COUNT, .closest = "batch")},
    {"hot_standby", "on", NULL, "\"reads\" says whether standbys answer", ONLY(IN_FLAG, .closest = "reads")},
    {"recovery_min_apply_delay", "0", NULL, "standbys replay at once", ONLY(IN_DURATION, .closest = "replay")},
    {"statement_timeout", "0", NULL, "a statement waits until its client's \"deadline\"",
     ONLY(IN_DURATION, .closest = "workload.deadline")},
    END,
};

static const struct product_setting patroni[] = {
    POSTGRESQL,
    {"ttl", "30 s", "\"failover\": \"lease\", \"failover_timeout\": [\"30s\", \"30s\"]",
     "(at least 20 s; Patroni shortens loop_wait, and then retry_timeout, until loop_wait + 2 * retry_timeout <= ttl)",
     ANY(IN_SECONDS, "failover_timeout = [x, x]", .method = PRODUCT_BY_TTL)},
    {"loop_wait", "10 s", "\"renew_every\": \"10s\"", "(at least 1 s)",
     ANY(IN_SECONDS, "renew_every = x", .method = PRODUCT_BY_TTL)},
    {"retry_timeout", "10 s", "\"fence_after\": \"20s\"", "(at least 3 s; loop_wait and retry_timeout together)",
     ANY(IN_SECONDS, "fence_after = x + loop_wait", .method = PRODUCT_BY_TTL)},
    {"synchronous_mode", "off", "\"standby\": \"named\"", "(on: \"replication\": \"semi_sync\")", NULL},
    {"failsafe_mode", "false", "\"fencing\": true", NULL, NULL},
    {"watch of the leader key", "on", "\"heartbeat\": \"500ms\"", "(replicas read the key this often instead)", NULL},
    {"synchronous_commit", "on", NULL, "writes wait for the disk, and with synchronous_mode for a standby",
     ONLY(IN_COUNT, .needs = "\"synchronous_mode\": true", .closest = "replication disk.when")},
    {"maximum_lag_on_failover", "1048576", NULL, "a replica may be promoted however far it lags",
     ROUGH(IN_COUNT, .closest = "replication")},
    {"primary_start_timeout, master_start_timeout", "300 s", NULL,
     "a primary whose process has ended is replaced when its lease expires",
     ROUGH(IN_SECONDS, .closest = "failover_timeout")},
    {"synchronous_mode_strict", "false", NULL, "without a standby, the primary goes on alone", NULL},
    {"synchronous_node_count", "1", NULL, "(with synchronous_mode)", NULL},
    END,
};

static const struct product_setting mysql[] = {
    {"rpl_semi_sync_source_enabled, rpl_semi_sync_master_enabled", "off", "\"replication\": \"async\"",
     "(on: \"semi_sync\")", NULL},
    {"rpl_semi_sync_source_timeout, rpl_semi_sync_master_timeout", "10 s", "\"semi_sync_timeout\": \"10s\"", NULL,
     ANY(IN_MS, "semi_sync_timeout = x", .limits = "1ms <= x")},
    {"failover", "none", "\"failover\": \"never\"", "(done by other programs)", NULL},
    {"replicas", "apply at once", "\"replay\": \"flushed\"", NULL, NULL},
    {"rpl_semi_sync_source_wait_for_replica_count, rpl_semi_sync_master_wait_for_slave_count", "1", "\"copies\": 1",
     NULL, ANY(IN_COUNT, "copies = x", .limits = "1 <= x")},
    {"transaction_isolation", "REPEATABLE-READ", "\"level\": \"consistent_read\"", NULL, NULL},
    {"innodb_deadlock_detect", "on", "\"deadlock_timeout\": \"0s\"", NULL, NULL},
    CHECKPOINT_SIZE("innodb_redo_log_capacity", "104857600", IN_BYTES),
    {"max_connections", "151", "\"connections\": 151", NULL, ANY(IN_COUNT, "connections = x")},
    END,
};

static const struct product_setting sentinel_options[] = {
    {"min-replicas-to-write", "1", "\"fencing\": true",
     "(only with two or three nodes: it waits for a majority; unlike Redis, it also stops reads)", NULL},
    {"appendonly", "yes", "", "a server keeps its data when it restarts", NULL},
    {"appendfsync", "always", "", "writes wait for the disk", NULL},
    END,
};

static const struct product_setting dynamodb_options[] = {
    {"ConsistentRead", "true", "\"reads\": \"leader\"", NULL, NULL},
    END,
};

#define JOURNALED "(as with j: true, writes wait for the disk)"

static const struct product_setting mongodb_options[] = {
    {"writeConcern", "majority", "\"replication\": \"semi_sync\"", NULL, NULL},
    {"writeConcern", "1", "\"replication\": \"async\"", JOURNALED, NULL},
    {"writeConcern", "0", NULL, "every write gets a reply", NULL},
    {"readPreference, readPreference.mode", "primary", "\"reads\": \"leader\"", NULL,
     ONLY(IN_COUNT, .closest = "reads")},
    {"readPreference", "nearest", "\"reads\": \"any\"", ASK_FOLLOWERS, NULL},
    {"readPreference", "secondaryPreferred", NULL,
     "with \"reads\": \"any\", which is closest, the primary serves reads too", NULL},
    {"readPreference", "secondary", NULL, "with \"reads\": \"any\", which is closest, the primary serves reads too",
     NULL},
    {"readConcern", "linearizable", NULL,
     "its round trip to a majority; \"fencing\": true gives the same guarantee by a lease", NULL},
    {"readConcern", "majority", "\"replay\": \"committed\"", "(with the write concern majority)", NULL},
    {"shutdownTimeoutMillisForSignaledShutdown", "0", "\"shutdown_timeout\": \"0s\"", NULL, NULL},
    {"arbiterOnly", "true", "\"arbiters\": 1", "(the last node)", NULL},
    {"arbiterOnly", "false", "\"arbiters\": 0", NULL, NULL},
    {"chainingAllowed", "false", "", "all secondaries copy from the primary", NULL},
    END,
};

static const struct product_setting postgresql_options[] = {
    {"synchronous_standby_names", "ANY 1 (*)", "\"replication\": \"semi_sync\", \"copies\": 1",
     "(or any list that leaves no choice of standbys)",
     ONLY(IN_COUNT, .method = PRODUCT_BY_STANDBYS, .closest = "copies")},
    {"synchronous_commit", "local", "\"replication\": \"async\"", NULL, NULL},
    {"synchronous_commit", "off", NULL,
     "commits that wait for no disk; closest are \"replication\": \"async\", and an interval for \"when\" in the "
     "\"disk\" of the system",
     NULL},
    {"synchronous_commit", "remote_apply", "", "as \"on\", because standbys replay at once", NULL},
    {"synchronous_commit", "remote_write", NULL, "standbys acknowledge only what is on their disks", NULL},
    {"fsync", "off", "\"disk\": {\"when\": \"never\"}", NULL, NULL},
    {"default_transaction_isolation", "repeatable read", "\"level\": \"repeatable_read\"", NULL, NULL},
    {"default_transaction_isolation", "serializable", "\"level\": \"serializable\"", NULL, NULL},
    END,
};

static const struct product_setting patroni_options[] = {
    {"synchronous_mode", "true", "\"replication\": \"semi_sync\"", NULL, NULL},
    {"synchronous_mode_strict", "true", "\"replication\": \"semi_sync\", \"standby\": \"strict\"",
     "(with synchronous_mode)", ONLY(IN_FLAG, .needs = "\"synchronous_mode\": true")},
    {"synchronous_node_count", "2", "\"copies\": 2", "(with synchronous_mode)",
     ANY(IN_COUNT, "copies = x", .needs = "\"synchronous_mode\": true")},
    {"synchronous_commit", "remote_apply", "", "as \"on\", because standbys replay at once", NULL},
    END,
};

static const struct product_setting mysql_options[] = {
    {"rpl_semi_sync_source_enabled", "on", "\"replication\": \"semi_sync\"", NULL, NULL},
    {"rpl_semi_sync_source_enabled", "1", "\"replication\": \"semi_sync\"", NULL, NULL},
    END,
};

#define REPEATED_STATEMENTS                                                                                            \
    {                                                                                                                  \
        GAP_REPEAT, NULL,                                                                                              \
            "a repeated statement acts again, but the model recognises those that come directly from a workload"       \
    }

static const struct product_gap dynamodb_gaps[] = {
    NO_CHECKPOINTS,
    {GAP_DOWN | GAP_CUT, NULL,
     "the wait for the old leader's lease, which the paper calls a couple of seconds (6.2), so set failover_timeout "
     "yourself"},
    {GAP_REGIONS, NULL,
     "global tables with strong consistency, which have no leading region; for the default ones, add \"model\": "
     "\"quorum\""},
    NO_MORE_GAPS,
};

static const struct product_harm dynamodb_harms[] = {DYNAMODB_WAITS_FOR_LEASE, NO_MORE_HARMS};

static const struct product_gap mongodb_gaps[] = {
    READS_FROM_DISK,
    {GAP_REGIONS, "replication=semi_sync", "a second round trip to the majority, which 7.0 takes for each write"},
    {GAP_CUT, "replication=semi_sync", "a cut-off primary also shows writes that will be rolled back"},
    {GAP_UNASKED, NULL, "members with a priority of 0"},
    NO_MORE_GAPS,
};

static const struct product_harm mongodb_harms[] = {
    {.gap = {GAP_SILENT, NULL, "the 10 s for which a new primary of MongoDB waits for a silent member"},
     .longer = 10 * SECONDS},
    {.gap = {GAP_REGIONS, "replication=semi_sync", "the second round trip that MongoDB takes for each write"},
     .turns = "",
     .turns_metrics = METRIC_LATENCY,
     .write_factor = 2},
    {.gap = {GAP_CRASH_RESTART, "replication=async", "writes that MongoDB acknowledges before they are in its journal"},
     .turns = "no-lost-writes",
     .turns_metrics = METRIC_LOST,
     .unless = "j"},
    NO_MORE_HARMS,
};

static const struct product_harm sentinel_harms[] = {
    {.gap = {GAP_LOST_DISK, NULL, "an empty primary of Redis that empties its replicas"},
     .turns = "no-lost-writes linearizable",
     .turns_metrics = METRIC_LOST},
    {.gap = {GAP_CRASH_RESTART, NULL, "the loss of a restarted Redis, which has only its last snapshot"},
     .turns = "no-lost-writes linearizable",
     .turns_metrics = METRIC_LOST,
     .unless = "appendonly"},
    {.gap = {GAP_STALL, NULL, "writes of Redis that wait for no disk"}, .unless = "appendonly", .is_benefit = true},
    NO_MORE_HARMS,
};

static const struct product_gap postgresql_gaps[] = {
    READS_FROM_DISK,
    SCANS,
    {GAP_TRANSACTION, "reads=any|bounded|session", "transactions at standbys"},
    {GAP_UNASKED, NULL, "idle connections, which count towards max_connections"},
    {GAP_ALWAYS, "level=serializable", "predicate locks on index pages, which also abort more"},
    REPEATED_STATEMENTS,
    NO_MORE_GAPS,
};

#define STAYS_DOWN                                                                                                     \
    .gap = {GAP_LOST_DISK, NULL, "a primary of PostgreSQL that stays down without its data"}, .stays_down = true

static const struct product_harm postgresql_harms[] = {
    {STAYS_DOWN},
    {STAYS_DOWN, .is_benefit = true,
     .turns = "leader-append-only log-matching leader-completeness state-machine-safety linearizable "
              "strict-serializable read-your-writes monotonic-reads",
     .turns_metrics = METRIC_STALE},
    NO_MORE_HARMS,
};

static const struct product_gap patroni_gaps[] = {
    READS_FROM_DISK,
    SCANS,
    {GAP_DOWN | GAP_CUT, "replication=async", "maximum_lag_on_failover"},
    {GAP_DOWN | GAP_CUT, NULL, "the time that a promotion or pg_rewind takes"},
    {GAP_DOWN, NULL, "Patroni as a process of its own, which outlives PostgreSQL and releases the lease"},
    NO_MORE_GAPS,
};

static const struct product_gap mysql_gaps[] = {
    READS_FROM_DISK,
    {GAP_TRANSACTION, NULL,
     "gaps that span several keys, except after the last id; a lock timeout that fails only its statement"},
    {GAP_TRANSACTION, "level=serializable",
     "the locks of SERIALIZABLE outside a service (\"control\": \"locks\" in the model transactions)"},
    {GAP_REGIONS, NULL, "Group Replication, to which the model paxos is closest"},
    REPEATED_STATEMENTS,
    NO_MORE_GAPS,
};

/* The drivers' specification, Server Discovery and Monitoring: a timeout of a request marks no server. That of the
 * monitor does, which is heartbeatFrequencyMS plus connectTimeoutMS. */
static const struct product_driver mongodb_driver = {
    .avoid_after = 20 * SECONDS, .words = "clients avoid a member after 20 s of silence or a refused connection"};

static const struct product_need store_of_lease = {
    .use = "lease", .when = "failover=lease", .like = "etcd", .nodes = 3};

#define NO_FAILOVER                                                                                                    \
    "leaders staleness_bound failover_timeout fencing max_clock_drift_ppm planned_switch failover_failure "            \
    "failover_repair fence_after renew_every arbiters steps_down standby standbys shutdown_timeout"

#define NO_LEVEL "statement_time deadlock_timeout connections "

const struct product product_redis_sentinel = {
    .names = "redis-sentinel",
    .model = "leader",
    .how = "with one primary, and replicas that take over",
    .scenario = "leader/async-failover.json",
    .nodes = 3,
    .settings = redis_sentinel,
    .sections = "sentinel",
    .options = sentinel_options,
    .harms = sentinel_harms,
    .keys = "\"disk\": {\"checkpoint_size\": \"64MiB\"}",
    .restart = PRODUCT_LOADS_DATA,
    .left = {[PRODUCT_OFF] = "leaders level semi_sync_timeout failover_failure steps_down shutdown_timeout",
             [PRODUCT_IDLE] =
                 (NO_LEVEL
                  "standby standbys replay copies staleness_bound failover_repair renew_every max_clock_drift_ppm"),
             [PRODUCT_YOURS] = "reads arbiters",
             [PRODUCT_INNER] = "batch",
             [PRODUCT_UNKNOWN] = "planned_switch"},
    .source = "Redis 7.0, sentinel.conf and redis.conf, https://github.com/redis/redis/tree/7.0",
    .measured = "Redis 7.0.15 (results/real). Outages and lost writes agree, except that Sentinels can split their "
                "vote, and that clients of the old primary fail for longer after a partition."};

const struct product product_dynamodb = {
    .names = "dynamodb",
    .model = "leader",
    .has_many_groups = true,
    .how = "for one partition of a table: a majority stores each write, and any replica can serve reads",
    .scenario = "leader/reads-anywhere.json",
    .nodes = 3,
    .counting = PRODUCT_COUNTS_VOTERS,
    .settings = dynamodb,
    .options = dynamodb_options,
    .keys = LIMITS_VALUES("400KiB"),
    .left = {[PRODUCT_OFF] = "leaders level semi_sync_timeout failover_failure fence_after arbiters standby standbys",
             [PRODUCT_IDLE] = (NO_LEVEL "staleness_bound failover_repair renew_every steps_down"),
             [PRODUCT_INNER] = "batch max_clock_drift_ppm",
             [PRODUCT_UNKNOWN] = "failover_timeout heartbeat planned_switch replay shutdown_timeout"},
    .source = "M. Elhemali and others, Amazon DynamoDB, USENIX ATC 2022, "
              "https://www.usenix.org/conference/atc22/presentation/vig; API Reference, BatchWriteItem",
    .is_serverless = true,
    .harms = dynamodb_harms,
    .not_modelled = dynamodb_gaps};

const struct product product_mongodb = {
    .names = "mongodb mongo",
    .model = "leader",
    .how = "with an elected leader",
    .scenario = "pacelc/mongodb-majority.json",
    .nodes = 3,
    .counting = PRODUCT_COUNTS_VOTERS,
    .settings = mongodb,
    .sections = "settings writeconcern defaultwriteconcern",
    .options = mongodb_options,
    .keys = "\"disk\": {\"checkpoint_every\": \"60s\"}, " LIMITS_VALUES("16MiB"),
    .harms = mongodb_harms,
    .measured = "MongoDB 7.0.34 (results/real). The figures of a majority of four and of a primary that steps "
                "down agree, except that writes and failovers take twice as long.",
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = mongodb_gaps,
    .driver = &mongodb_driver,
    .left = {[PRODUCT_OFF] = "semi_sync_timeout failover_failure standby standbys",
             [PRODUCT_IDLE] = NO_LEVEL "staleness_bound failover_repair renew_every fence_after max_clock_drift_ppm",
             [PRODUCT_YOURS] = "reads leaders arbiters",
             [PRODUCT_INNER] = "batch level"},
    .source = "MongoDB Manual, 5.0 and later, Default Read Concerns/Write Concerns, "
              "https://www.mongodb.com/docs/manual/reference/mongodb-defaults/; Replica Set Elections, "
              "https://www.mongodb.com/docs/manual/core/replica-set-elections/; replSetStepDown, "
              "https://www.mongodb.com/docs/manual/reference/command/replSetStepDown/; repl_set_config.cpp; "
              "repl_set_config.idl; member_config.idl; mongod_options_storage.idl; Server Discovery and Monitoring, "
              "https://github.com/mongodb/specifications"};

const struct product product_postgresql = {
    .names = "postgresql postgres",
    .model = "leader",
    .how = "with row locks, levels of isolation, and followers that copy its log",
    .scenario = "leader/async-failover.json",
    .nodes = 1,
    .settings = postgresql,
    .options = postgresql_options,
    .keys = POSTGRESQL_DISK,
    .left = {[PRODUCT_OFF] = "semi_sync_timeout",
             [PRODUCT_IDLE] = NO_FAILOVER,
             [PRODUCT_YOURS] = "reads statement_time",
             [PRODUCT_INNER] = "heartbeat batch"},
    .source = "PostgreSQL 15, postgresql.conf.sample, "
              "https://github.com/postgres/postgres/tree/REL_15_STABLE",
    .measured = "PostgreSQL 15.18 (results/real). Latencies, stale reads, commits, aborts and outages agree, except "
                "that more serializable transactions abort, and that recovery from a power failure takes longer.",
    .most_data_bytes = USUAL_MEMORY,
    .harms = postgresql_harms,
    .not_modelled = postgresql_gaps};

const struct product product_patroni = {
    .names = "patroni",
    .model = "leader",
    .how = "with a primary that holds a lease in another store, and steps down without it",
    .scenario = "leader/lease-store-down.json",
    .nodes = 2,
    .settings = patroni,
    .options = patroni_options,
    .keys = POSTGRESQL_DISK,
    .left = {[PRODUCT_OFF] = "leaders semi_sync_timeout failover_failure",
             [PRODUCT_IDLE] = "staleness_bound failover_repair arbiters steps_down shutdown_timeout",
             [PRODUCT_YOURS] = "reads statement_time standbys",
             [PRODUCT_INNER] = "batch max_clock_drift_ppm planned_switch"},
    .uses = "\"lease\": \"store\"",
    .need = &store_of_lease,
    .source =
        "Patroni 3.0, config.py and ha.py, and 3.2 for the limits of its timers, https://github.com/patroni/patroni; "
        "PostgreSQL 15, postgresql.conf.sample, "
        "https://github.com/postgres/postgres/tree/REL_15_STABLE",
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = patroni_gaps};

const struct product product_mysql = {
    .names = "mysql",
    .model = "leader",
    .how = "with row locks, levels of isolation, and followers that copy its log",
    .scenario = "leader/async-failover.json",
    .nodes = 1,
    .settings = mysql,
    .options = mysql_options,
    .keys = "\"disk\": {\"checkpoint_size\": \"100MiB\"}",
    .left =
        {[PRODUCT_IDLE] = NO_FAILOVER, [PRODUCT_YOURS] = "reads statement_time", [PRODUCT_INNER] = "heartbeat batch"},
    .source = "MySQL 8.4, Configuring Semisynchronous Replication, "
              "https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html; Redo Log, "
              "https://dev.mysql.com/doc/refman/8.4/en/innodb-redo-log.html; " MYSQL_DEADLOCKS,
    .most_data_bytes = USUAL_MEMORY,
    .not_modelled = mysql_gaps};

const struct product product_bigtable = {.names = "bigtable hbase",
                                         .model = "leader",
                                         .how = "with a fenced leader for each range of keys",
                                         .scenario = "pacelc/bigtable.json"};

const struct product product_s3 = {
    .names = "s3 gcs minio",
    .model = "leader",
    .how = "with a table whose \"size\" is that of an object; no model has buckets, listings or multipart uploads",
    .scenario = "service/url-shortener.json"};

const struct product product_ceph = {
    .names = "ceph drbd",
    .model = "leader",
    .how = "with \"replication\": \"sync\", for one volume or placement group, whose writes wait for all copies",
    .scenario = "leader/sync-blocks.json"};

const struct product product_elasticsearch = {.names = "elasticsearch opensearch",
                                              .model = "leader",
                                              .how = "with \"replication\": \"sync\", for one shard and its replicas",
                                              .scenario = "leader/sync-blocks.json"};

const struct product product_mariadb = {.names = "mariadb",
                                        .model = "leader",
                                        .how = "as for mysql, with followers that copy its log",
                                        .scenario = "leader/async-failover.json"};
