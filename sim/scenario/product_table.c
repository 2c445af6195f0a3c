/* The table of products, and their default settings. Only data. */
#include "sim/scenario/product.h"

#include <stddef.h>

#define END                                                                                                            \
    { NULL, NULL, NULL, NULL }

static const struct product_setting kafka[] = {
    {"acks", "all", "\"acks\": \"all\"", NULL},
    {"min.insync.replicas", "1", "\"min_insync\": 1", NULL},
    {"unclean.leader.election.enable", "false", "\"unclean_election\": false", NULL},
    {"replica.lag.time.max.ms", "30 s", "\"replica_lag\": \"30s\"", NULL},
    {"replica.fetch.wait.max.ms", "500 ms", "\"fetch_wait\": \"500ms\"", NULL},
    {"broker.session.timeout.ms", "9 s", "\"broker_timeout\": \"9s\"", NULL},
    {"controller.quorum.fetch.timeout.ms", "2 s", "\"controller_timeout\": [\"2s\", \"3s\"]", NULL},
    {"linger.ms", "5 ms", "\"linger\": \"5ms\"", "(0 before Kafka 4.0)"},
    {"delivery.timeout.ms", "2 min", "\"delivery_timeout\": \"120s\"", NULL},
    {"session.timeout.ms", "45 s", "\"session_timeout\": \"45s\"", NULL},
    {"max.poll.interval.ms", "5 min", "\"poll_interval\": \"300s\", \"rebalance_timeout\": \"300s\"", NULL},
    {"auto.commit.interval.ms", "5 s", "\"commit_interval\": \"5s\"", NULL},
    END,
};

static const struct product_setting redis[] = {
    {"appendonly", "no", "\"persist\": \"never\"", "(without snapshots)"},
    {"maxmemory-policy", "noeviction", "\"evict\": \"none\"", NULL},
    END,
};

static const struct product_setting redis_sentinel[] = {
    {"replication", "asynchronous", "\"replication\": \"async\"", NULL},
    {"down-after-milliseconds", "30 s", "\"failover_timeout\": [\"30s\", \"31s\"], \"heartbeat\": \"1s\"", NULL},
    {"quorum", "2", "\"failover\": \"quorum\"", "(a majority of the servers stands for the Sentinels)"},
    {"min-replicas-to-write", "0", "\"fencing\": false", NULL},
    {"appendonly", "no", NULL, "a server keeps its data when it restarts, as with \"yes\""},
    {"min-replicas-max-lag", "10 s", "\"fence_after\": \"10s\"",
     "(with min-replicas-to-write 1, which is \"fencing\": true)"},
    END,
};

static const struct product_setting redis_cluster[] = {
    {"replicas of a primary", "1", "\"copies\": 1", "(the usual setup; a replica shares the next primary's node)"},
    {"cluster-node-timeout", "15 s", "\"failover_after\": \"15s\"", NULL},
    {"appendonly", "no", "\"persist\": \"never\"", "(without snapshots)"},
    {"maxmemory-policy", "noeviction", "\"evict\": \"none\"", NULL},
    {"cluster-require-full-coverage", "yes", NULL, "the other shards keep serving, as with \"no\""},
    END,
};

static const struct product_setting memcached[] = {
    {"--memory-limit", "64 MB", "\"capacity\": \"64MiB\"", NULL},
    END,
};

static const struct product_setting varnish[] = {
    {"default_ttl", "2 min", "\"ttl\": \"120s\"", NULL},
    {"default_grace", "10 s", "\"stampede\": \"revalidate\", \"stale_for\": \"10s\"", NULL},
    END,
};

/* A message is dropped when its redeliveries exceed the limit, so it gets the first delivery and 20 more. */
static const struct product_setting rabbitmq[] = {
    {"delivery-limit", "20", "\"max_deliveries\": 21", "(none before RabbitMQ 4.0)"},
    {"consumer_timeout", "30 min", "\"visibility\": \"1800s\"", NULL},
    {"overflow", "drop-head", "\"full\": \"drop\"", NULL},
    {"closed connections", "noticed", "\"notices_closed\": true", NULL},
    {"poll_interval", "5 s", "\"election_timeout\": [\"5s\", \"6s\"]",
     "(of the failure detector; Ra adds up to 1 s at random)"},
    {"repeated publish", "a new message", "\"once_only\": false", NULL},
    END,
};

static const struct product_setting sqs[] = {
    {"VisibilityTimeout", "30 s", "\"visibility\": \"30s\"", NULL},
    {"WaitTimeSeconds", "0", "\"poll\": \"0s\"", NULL},
    END,
};

static const struct product_setting activemq[] = {
    {"maximumRedeliveries", "6", "\"max_deliveries\": 7", NULL},
    END,
};

static const struct product_setting zookeeper[] = {
    {"tickTime", "2 s", "\"ping\": \"1s\"", "(half a tick)"},
    {"syncLimit", "5 ticks", "\"sync_limit\": \"10s\"", NULL},
    {"initLimit", "10 ticks", "\"init_limit\": \"20s\"", NULL},
    {"snapCount", "100,000", "\"snapshot_every\": 100000", NULL},
    {"finalizeWait", "200 ms", "\"vote_wait\": \"200ms\"", "(a constant in its source code)"},
    END,
};

static const struct product_setting etcd[] = {
    {"heartbeat-interval", "100 ms", "\"heartbeat\": \"100ms\"", NULL},
    {"election-timeout", "1 s", "\"election_timeout\": [\"1s\", \"2s\"]", "(random, up to twice as long)"},
    {"pre-vote", "true", "\"pre_vote\": true", NULL},
    {"snapshot-count", "10,000", "\"snapshot_every\": 10000", NULL},
    END,
};

/* The Raft library's timeout of 1 s, multiplied by 5; the leader sends ten heartbeats in that time. */
static const struct product_setting consul[] = {
    {"raft_multiplier", "5", "\"election_timeout\": [\"5s\", \"10s\"], \"heartbeat\": \"500ms\"", NULL},
    END,
};

static const struct product_setting spanner[] = {
    {"leader lease", "10 s", "\"lease\": true, \"leader_timeout\": [\"10s\", \"11s\"]", NULL},
    END,
};

static const struct product_setting dynamo[] = {
    {"(N, R, W)", "(3, 2, 2)", "\"n\": 3, \"r\": 2, \"w\": 2", NULL},
    {"sloppy quorum", "yes", "\"handoff\": \"sloppy\"", NULL},
    {"vector clocks", "yes", "\"versions\": \"siblings\"", NULL},
    END,
};

static const struct product_setting dynamodb[] = {
    {"replicas with a write", "2 of 3", "\"replication\": \"semi_sync\"", NULL},
    {"leader lease", "yes", "\"fencing\": true", NULL},
    {"ConsistentRead", "false", "\"reads\": \"any\"", "(with true: \"leader\")"},
    END,
};

static const struct product_setting cassandra[] = {
    {"consistency", "LOCAL_ONE", "\"read_level\": \"one\", \"write_level\": \"one\"", "(of the Java driver)"},
    {"read_repair", "BLOCKING", "\"contact\": \"needed\", \"read_repair\": \"blocking\"", NULL},
    {"hinted_handoff_enabled", "true", "\"handoff\": \"hints\"", NULL},
    {"num_tokens", "16", "\"vnodes\": 16", NULL},
    END,
};

static const struct product_setting riak[] = {
    {"n_val", "3", "\"n\": 3", NULL},
    {"r, w", "quorum", "\"r\": 2, \"w\": 2", NULL},
    {"pr, pw", "0", "\"handoff\": \"sloppy\"", NULL},
    {"allow_mult", "true", "\"versions\": \"siblings\"", "(false in the default bucket type)"},
    END,
};

static const struct product_setting mongodb[] = {
    {"write concern", "majority", "\"replication\": \"semi_sync\"", "(w: 1, which is \"async\", before MongoDB 5.0)"},
    {"read concern", "local", "\"fencing\": false", NULL},
    {"electionTimeoutMillis", "10 s", "\"failover_timeout\": [\"10s\", \"11.5s\"]", NULL},
    {"heartbeatIntervalMillis", "2 s", "\"heartbeat\": \"2s\"", NULL},
    END,
};

static const struct product_setting postgresql_copies[] = {
    {"synchronous_standby_names", "none", "\"replication\": \"async\"", NULL},
    {"failover", "none", "\"failover\": \"never\"", "(done by other programs)"},
    {"row locks", "until commit", "\"row_locks\": true", NULL},
    END,
};

static const struct product_setting postgresql_isolation[] = {
    {"default_transaction_isolation", "read committed", "\"control\": \"snapshot\", \"level\": \"read_committed\"",
     NULL},
    {"deadlock_timeout", "1 s", "\"deadlock_timeout\": \"1s\"", NULL},
    {"max_connections", "100", "\"connections\": 100", NULL},
    END,
};

static const struct product_setting mysql_copies[] = {
    {"rpl_semi_sync_source_enabled", "off", "\"replication\": \"async\"", "(on: \"semi_sync\")"},
    {"rpl_semi_sync_source_timeout", "10 s", "\"semi_sync_timeout\": \"10s\"", NULL},
    {"failover", "none", "\"failover\": \"never\"", "(done by other programs)"},
    {"row locks", "until commit", "\"row_locks\": true", NULL},
    END,
};

/* T01: MySQL's repeatable read lets a write replace a version that its transaction has not seen. */
static const struct product_setting mysql_isolation[] = {
    {"transaction_isolation", "REPEATABLE-READ",
     "\"control\": \"snapshot\", \"level\": \"repeatable_read\", \"bug\": \"T01\"", NULL},
    END,
};

static const struct product_setting nginx[] = {
    {"method", "round robin", "\"policy\": \"round_robin\"", NULL},
    {"max_fails", "1", "\"eject_after\": 1, \"eject_most\": 1", NULL},
    {"fail_timeout", "10 s", "\"eject_for\": \"10s\"", "(longer each time in a row)"},
    {"proxy_next_upstream", "error timeout", "\"next_server\": true, \"eject_errors\": false", NULL},
    {"proxy_read_timeout", "60 s", "\"timeout\": \"60s\"", NULL},
    {"most servers are down", "uses the rest", "\"panic\": 0", NULL},
    END,
};

static const struct product_setting haproxy[] = {
    {"balance", "random", "\"policy\": \"power_of_d\", \"choices\": 2", NULL},
    {"inter", "2 s", "\"check_every\": \"2s\"", "(with \"check\"; otherwise there are no checks)"},
    {"fall", "3", "\"check_fall\": 3", NULL},
    {"rise", "2", "\"check_rise\": 2", NULL},
    {"option httpchk", "off", "\"check\": \"connect\"", "(on: \"deep\" or \"shallow\")"},
    {"timeout check", "none", "\"check_waits\": true", "(a check times out after inter; then inter begins)"},
    {"most servers are down", "uses the rest", "\"panic\": 0", NULL},
    END,
};

static const struct product_setting envoy[] = {
    {"lb_policy", "ROUND_ROBIN", "\"policy\": \"round_robin\"", NULL},
    {"healthy_panic_threshold", "50%", "\"panic\": 0.5", NULL},
    {"consecutive_5xx", "5", "\"eject_after\": 5", "(with \"outlier_detection\"; otherwise no server is ejected)"},
    {"base_ejection_time", "30 s", "\"eject_for\": \"30s\"", NULL},
    {"max_ejection_percent", "10%", "\"eject_most\": 0.1", NULL},
    {"always_eject_one_host", "false", NULL,
     "one server can always be ejected, as with \"true\"; with fewer than ten servers, Envoy ejects none"},
    END,
};

static const struct product_setting elb[] = {
    {"routing algorithm", "round robin", "\"policy\": \"round_robin\"", NULL},
    {"HealthCheckIntervalSeconds", "30 s", "\"check_every\": \"30s\"", NULL},
    {"HealthCheckTimeoutSeconds", "5 s", "\"check_timeout\": \"5s\"", NULL},
    {"UnhealthyThresholdCount", "2", "\"check_fall\": 2", NULL},
    {"HealthyThresholdCount", "5", "\"check_rise\": 5", NULL},
    {"deregistration delay", "300 s", "\"drain\": \"300s\"", NULL},
    {"all targets unhealthy", "fails open", "\"panic\": 0.000001", "(so only when no server is healthy)"},
    END,
};

/* Serf multiplies its periods by log10(n), and the model by log2(n): 4 * log10(n) is 1.2 * log2(n). */
static const struct product_setting serf[] = {
    {"ProbeInterval", "1 s", "\"period\": \"1s\"", NULL},
    {"ProbeTimeout", "500 ms", "\"timeout\": \"500ms\"", NULL},
    {"IndirectChecks", "3", "\"indirect\": 3", NULL},
    {"SuspicionMult", "4", "\"suspicion\": 1, \"confirmations\": 2",
     "(multiplied by log10(n); the model multiplies by log2(n))"},
    {"AwarenessMaxMultiplier", "8", "\"awareness\": 8", NULL},
    END,
};

static const struct product_setting rocksdb[] = {
    {"block_size", "4 KiB", "\"engine\": \"lsm\", \"page\": \"4KiB\"", NULL},
    {"max_bytes_for_level_multiplier", "10", "\"fanout\": 10", NULL},
    {"filter_policy", "none", "\"bloom_bits\": 0", NULL},
    END,
};

static const struct product_setting stripe[] = {
    {"idempotency keys", "24 h or more", "\"keys\": \"24h\"", NULL},
    END,
};

/* If a product has several rows with settings, `like` takes the first, unless the system names a model. */
const struct product product_table[] = {
    {.names = "redis valkey",
     .model = "memory",
     .how = "as a standalone store on one server",
     .scenario = "memory/restart.json",
     .nodes = 1,
     .counting = PRODUCT_IS_ONE_SERVER,
     .larger = "\"redis-sentinel\" or \"redis-cluster\"",
     .settings = redis,
     .source = "redis.conf, https://github.com/redis/redis/blob/unstable/redis.conf",
     .not_modelled = "snapshots (save), so a restart loses everything; commands other than those on single values."},
    {.names = "redis valkey",
     .model = "cache",
     .how = "in front of a database, which it queries for missing keys",
     .scenario = "cache/hot-key.json"},
    {.names = "redis-sentinel",
     .model = "leader",
     .how = "with one primary, and replicas that take over",
     .scenario = "leader/async-failover.json",
     .nodes = 3,
     .settings = redis_sentinel,
     .source = "sentinel.conf, https://github.com/redis/redis/blob/unstable/sentinel.conf",
     .measured = "Redis 7.0.15, with the primary cut off: the lost writes agree, with and without "
                 "min-replicas-to-write, and so does the outage.",
     .not_modelled = "Sentinels as processes of their own. After a partition, the real old primary takes writes for "
                     "about 10 s more, until the Sentinels make it a replica; so the model loses fewer writes."},
    {.names = "redis-cluster",
     .model = "memory",
     .how = "with keys spread over primaries, each of which has a replica",
     .scenario = "memory/failover.json",
     .nodes = 6,
     .counting = PRODUCT_COUNTS_REPLICAS_TOO,
     .settings = redis_cluster,
     .source = "redis.conf, https://github.com/redis/redis/blob/unstable/redis.conf",
     .measured = "Redis 7.0.15, with a primary killed: the failed writes agree, and so do the lost writes after a "
                 "quick restart.",
     .not_modelled =
         "the time that nodes need to agree on a failure, so a real shard is down for longer; moving slots."},
    {.names = "memcached",
     .model = "cache",
     .how = "in front of any store",
     .scenario = "cache/hot-key.json",
     .nodes = 1,
     .settings = memcached,
     .source = "memcached(1), https://github.com/memcached/memcached/blob/master/doc/memcached.1"},
    {.names = "varnish",
     .model = "cache",
     .how = "in front of any store",
     .scenario = "cache/hot-key.json",
     .nodes = 1,
     .settings = varnish,
     .source = "Varnish, parameters, https://github.com/varnishcache/varnish-cache/blob/master/include/tbl/params.h"},
    {.names = "kafka",
     .model = "log",
     .how = "with topics, partitions and consumer groups",
     .scenario = "log/acks-all.json",
     .nodes = 3,
     .counting = PRODUCT_COUNTS_BROKERS,
     .keys = "\"disk\": {\"when\": \"never\"}",
     .settings = kafka,
     .source = "Apache Kafka 4, Configuration, https://kafka.apache.org/documentation/#configuration"},
    {.names = "redpanda",
     .model = "log",
     .how = "which copies a partition to its in-sync replicas, where Redpanda uses Raft",
     .scenario = "log/acks-all.json"},
    {.names = "rabbitmq",
     .model = "queue",
     .how = "with visibility timeouts and dead-letter queues",
     .scenario = "queue/confirmed.json",
     .nodes = 3,
     .settings = rabbitmq,
     .source = "RabbitMQ 4, Quorum Queues, https://www.rabbitmq.com/docs/quorum-queues"
               "; Ra, ra_server_proc.erl, https://github.com/rabbitmq/ra",
     .measured = "RabbitMQ 3.10.8, one quorum queue: the time until a killed consumer's message is delivered again "
                 "agrees, and so does the outage when the leader hangs.",
     .not_modelled = "exchanges; heartbeats of clients, so the messages of a consumer whose machine crashes return "
                     "only after consumer_timeout."},
    {.names = "sqs",
     .model = "queue",
     .how = "with visibility timeouts and dead-letter queues",
     .scenario = "queue/confirmed.json",
     .nodes = 3,
     .settings = sqs,
     .source = "Amazon SQS, ReceiveMessage, "
               "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ReceiveMessage.html"},
    {.names = "activemq",
     .model = "queue",
     .how = "with visibility timeouts and dead-letter queues",
     .scenario = "queue/confirmed.json",
     .nodes = 1,
     .settings = activemq,
     .source = "ActiveMQ Classic, Redelivery Policy, "
               "https://activemq.apache.org/components/classic/documentation/redelivery-policy"},
    {.names = "sns mqtt nats",
     .model = "pubsub",
     .how = "with a buffer for each subscriber",
     .scenario = "pubsub/slow-subscriber-drops.json"},
    {.names = "zookeeper",
     .model = "zab",
     .how = "with sessions, ephemeral keys and watches",
     .scenario = "zab/healthy.json",
     .nodes = 3,
     .settings = zookeeper,
     .source = "zoo_sample.cfg, https://github.com/apache/zookeeper/blob/master/conf/zoo_sample.cfg"
               "; FastLeaderElection.java, in the same repository",
     .measured = "ZooKeeper 3.8.0: when the leader is killed, the model's outage is a third too short.",
     .not_modelled = "the time that servers and clients need to connect again; the tree of znodes; reconfiguration."},
    {.names = "etcd",
     .model = "raft",
     .how = "with keys, versions and leases",
     .scenario = "pacelc/etcd.json",
     .nodes = 3,
     .settings = etcd,
     .source = "etcd 3.6, Configuration options, https://etcd.io/docs/v3.6/op-guide/configuration/",
     .measured =
         "etcd 3.4.23: the latencies of reads and writes agree, and so do the outages when the leader is killed or "
         "stopped, and when a follower returns. Two quantities do not: without pre-vote, a returning follower causes a "
         "longer outage than in the model; and with \"follower_reads\", the model's reads are slower than etcd's."},
    {.names = "consul",
     .model = "raft",
     .how = "with keys, versions and leases",
     .scenario = "pacelc/etcd.json",
     .nodes = 3,
     .settings = consul,
     .source = "Consul, Server resource requirements, "
               "https://developer.hashicorp.com/consul/docs/reference/architecture/server"},
    {.names = "cockroachdb", .model = "raft", .how = "for one range of its keys", .scenario = "raft/healthy.json"},
    {.names = "chubby", .model = "paxos", .how = "with one log for all keys", .scenario = "paxos/healthy.json"},
    {.names = "spanner",
     .model = "paxos",
     .how = "for one group of its keys",
     .scenario = "paxos/healthy.json",
     .nodes = 5,
     .settings = spanner,
     .source = "J. Corbett and others, Spanner, OSDI 2012, "
               "https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett"},
    {.names = "dynamo",
     .model = "quorum",
     .how = "without a leader, and with stand-ins for replicas that are down",
     .scenario = "pacelc/dynamo.json",
     .nodes = 5,
     .settings = dynamo,
     .source = "G. DeCandia and others, Dynamo, SOSP 2007, "
               "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf"},
    {.names = "dynamodb",
     .model = "leader",
     .how = "for one partition of a table: a majority stores each write, and any replica can serve reads",
     .scenario = "leader/reads-anywhere.json",
     .nodes = 3,
     .settings = dynamodb,
     .source = "M. Elhemali and others, Amazon DynamoDB, USENIX ATC 2022, "
               "https://www.usenix.org/conference/atc22/presentation/vig"},
    {.names = "cassandra",
     .model = "quorum",
     .how = "with reads and writes that wait for one replica, and hinted handoff",
     .scenario = "pacelc/cassandra.json",
     .nodes = 3,
     .settings = cassandra,
     .source = "cassandra.yaml, https://github.com/apache/cassandra/blob/trunk/conf/cassandra.yaml; Java driver, "
               "reference.conf, https://github.com/apache/cassandra-java-driver"},
    {.names = "scylladb",
     .model = "quorum",
     .how = "with reads and writes that wait for one replica, and hinted handoff",
     .scenario = "pacelc/cassandra.json"},
    {.names = "riak",
     .model = "quorum",
     .how = "with siblings",
     .scenario = "pacelc/riak.json",
     .nodes = 5,
     .settings = riak,
     .source =
         "riak_core_bucket_type.erl, https://github.com/basho/riak_core/blob/develop/src/riak_core_bucket_type.erl"},
    {.names = "mongodb mongo",
     .model = "leader",
     .how = "with an elected leader",
     .scenario = "pacelc/mongodb-majority.json",
     .nodes = 3,
     .settings = mongodb,
     .source = "MongoDB Manual, Default Read Concerns/Write Concerns, "
               "https://www.mongodb.com/docs/manual/reference/mongodb-defaults/; Replica Set Elections, "
               "https://www.mongodb.com/docs/manual/core/replica-set-elections/"},
    {.names = "postgresql postgres",
     .model = "leader",
     .how = "with followers that copy its log",
     .scenario = "leader/async-failover.json",
     .nodes = 1,
     .settings = postgresql_copies,
     .source = "postgresql.conf.sample, "
               "https://github.com/postgres/postgres/blob/master/src/backend/utils/misc/postgresql.conf.sample",
     .measured = "PostgreSQL 15.18: stale reads at an asynchronous standby agree, and so does the latency of updates "
                 "to one row with a synchronous standby.",
     .not_modelled = "transactions of several statements (the model transactions has them), and so locks on more than "
                     "one row; tools for failover, such as Patroni."},
    {.names = "mysql",
     .model = "leader",
     .how = "with followers that copy its log",
     .scenario = "leader/async-failover.json",
     .nodes = 1,
     .settings = mysql_copies,
     .source = "MySQL 8.4, Configuring Semisynchronous Replication, "
               "https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html",
     .not_modelled = "transactions of several statements (the model transactions has them); Group Replication."},
    {.names = "postgresql postgres",
     .model = "transactions",
     .how = "with concurrent transactions, at each isolation level",
     .scenario = "transactions/write-skew.json",
     .nodes = 1,
     .settings = postgresql_isolation,
     .source = "postgresql.conf.sample, "
               "https://github.com/postgres/postgres/blob/master/src/backend/utils/misc/postgresql.conf.sample",
     .measured =
         "PostgreSQL 15.18: the commits per second with deadlocks agree, and so do the aborts at repeatable read.",
     .not_modelled = "standbys (the model leader has them); scans of whole tables, which abort far more serializable "
                     "transactions."},
    {.names = "mysql",
     .model = "transactions",
     .how = "with concurrent transactions, at each isolation level",
     .scenario = "transactions/write-skew.json",
     .nodes = 1,
     .settings = mysql_isolation,
     .source = "MySQL 8.4, Transaction Isolation Levels, "
               "https://dev.mysql.com/doc/refman/8.4/en/innodb-transaction-isolation-levels.html"},
    {.names = "postgresql postgres mysql",
     .model = "storage",
     .how = "with tables, indexes and joins",
     .scenario = "storage/relational.json"},
    {.names = "bigtable hbase",
     .model = "leader",
     .how = "with a fenced leader for each range of keys",
     .scenario = "pacelc/bigtable.json"},
    {.names = "couchdb",
     .model = "multileader",
     .how = "with conflicts resolved later",
     .scenario = "pacelc/multileader.json"},
    {.names = "nginx",
     .model = "balancer",
     .how = "at layer 4 or 7",
     .scenario = "balancer/sticky-sessions.json",
     .nodes = 1,
     .settings = nginx,
     .source = "nginx, ngx_http_upstream_module, https://nginx.org/en/docs/http/ngx_http_upstream_module.html",
     .measured = "nginx 1.22.1, with one of three servers killed or hanging: the failed requests agree.",
     .not_modelled = "nginx never ejects the only server of a group; for that, set \"eject_after\" to 0. A request to "
                     "an endpoint of a service counts as a POST, which is not repeated after a reset."},
    {.names = "haproxy",
     .model = "balancer",
     .how = "at layer 4 or 7",
     .scenario = "balancer/sticky-sessions.json",
     .nodes = 1,
     .settings = haproxy,
     .source = "HAProxy, Configuration Manual, https://github.com/haproxy/haproxy/blob/master/doc/configuration.txt",
     .measured = "HAProxy 2.6.12, round robin, with one of three servers killed or hanging: the failed requests agree, "
                 "with both kinds of check.",
     .not_modelled = "retries of a refused connection, and option redispatch."},
    {.names = "envoy",
     .model = "balancer",
     .how = "at layer 4 or 7",
     .scenario = "balancer/sticky-sessions.json",
     .nodes = 1,
     .settings = envoy,
     .source = "Envoy, Outlier detection, "
               "https://www.envoyproxy.io/docs/envoy/latest/api-v3/config/cluster/v3/outlier_detection.proto"},
    {.names = "elb",
     .model = "balancer",
     .how = "at layer 4 or 7",
     .scenario = "balancer/sticky-sessions.json",
     .nodes = 1,
     .settings = elb,
     .source = "Application Load Balancers, Health checks, "
               "https://docs.aws.amazon.com/elasticloadbalancing/latest/application/target-group-health-checks.html"},
    {.names = "redlock",
     .model = "lock",
     .how = "with several independent stores that vote",
     .scenario = "lock/redlock-clock.json"},
    {.names = "serf memberlist",
     .model = "swim",
     .how = "with suspicion before a node counts as failed",
     .scenario = "gossip/swim.json",
     .nodes = 5,
     .settings = serf,
     .source = "memberlist, config.go, https://github.com/hashicorp/memberlist/blob/main/config.go"},
    {.names = "snowflake ulid uuid",
     .model = "ids",
     .how = "with clocks that jump back, and workers with the same number",
     .scenario = "ids/restart.json"},
    {.names = "rocksdb",
     .model = "storage",
     .how = "with an LSM tree, on one disk",
     .scenario = "storage/compaction.json",
     .nodes = 1,
     .settings = rocksdb,
     .source = "RocksDB, options, https://github.com/facebook/rocksdb/tree/main/include/rocksdb"},
    {.names = "leveldb",
     .model = "storage",
     .how = "with an LSM tree, on one disk",
     .scenario = "storage/compaction.json"},
    {.names = "innodb wiredtiger sqlite",
     .model = "storage",
     .how = "with a B-tree, on one disk",
     .scenario = "storage/checkpoint.json"},
    {.names = "vitess",
     .model = "shards",
     .how = "with a directory of key locations",
     .scenario = "shards/add-directory.json"},
    {.names = "stripe",
     .model = "provider",
     .how = "with idempotency keys",
     .scenario = "payments/keys-known.json",
     .nodes = 1,
     .settings = stripe,
     .source = "Stripe, Idempotent requests, https://docs.stripe.com/api/idempotent_requests"},
    {.names = "debezium",
     .model = "outbox",
     .how = "with an outbox, captured from the log",
     .scenario = "outbox/captured.json"},
    {.names = "neo4j", .model = "storage", .how = "with a graph as its data model", .scenario = "storage/graph.json"},
    {.names = "twitter",
     .model = "feed",
     .how = "with posts that are pushed, pulled, or both",
     .scenario = "feed/hybrid.json"},
    {.names = NULL},
};
