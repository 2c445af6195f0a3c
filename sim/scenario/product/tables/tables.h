/* What the tables of products share. Each model has a file for its products, and their settings and gaps. A new product
 * is a row there, its name below, and its place in product_table.c. */
#ifndef SIM_SCENARIO_PRODUCT_TABLES_TABLES_H
#define SIM_SCENARIO_PRODUCT_TABLES_TABLES_H

#include "sim/measure/metric_name.h"
#include "sim/scenario/product/product.h"

#include <stddef.h>

#define END                                                                                                            \
    { NULL, NULL, NULL, NULL, NULL }

/* The rule of a setting that has a formula for any value, and of one that has only the values of its rows. */
#define ANY(its_unit, ...) (&(const struct product_rule){.unit = PRODUCT_##its_unit, .formula = __VA_ARGS__})
#define ONLY(its_unit, ...) (&(const struct product_rule){.unit = PRODUCT_##its_unit, __VA_ARGS__})

/* Like ONLY, for a value that the model only approximates. */
#define ROUGH(its_unit, ...) ONLY(its_unit, .is_rough = true, __VA_ARGS__)

/* The setting whose default is "checkpoint_size" among the product's keys. */
#define CHECKPOINT_SIZE(name, value, its_unit)                                                                         \
    { name, value, NULL, "it bounds what a restart reads", ANY(its_unit, "disk.checkpoint_size = x") }

#define ASK_FOLLOWERS "(clients without regions also need \"route\": \"random\")"

#define NO_MORE_GAPS                                                                                                   \
    { GAP_UNASKED, NULL, NULL }
#define NO_MORE_HARMS                                                                                                  \
    { .gap = NO_MORE_GAPS }
#define SCANS                                                                                                          \
    { GAP_ALWAYS, "level=serializable", "scans of whole tables, which abort far more serializable transactions" }

/* The setting whose default is the product's key LIMITS_VALUES. */
#define VALUE_LIMIT(name, value, its_unit)                                                                             \
    { name, value, NULL, "a larger write is rejected", ANY(its_unit, "queue.value_limit = x") }
#define LIMITS_VALUES(size) "\"queue\": {\"value_limit\": \"" size "\"}"

#define USUAL_MEMORY UINT64_C(32000000000) /* of a machine, as for its page cache in disk_cache.c */
#define READS_FROM_DISK                                                                                                \
    {                                                                                                                  \
        GAP_MUCH_DATA, NULL,                                                                                           \
            "reads from the disk: a node has over 32 GB of data, but the model reads it all from memory"               \
    }

#define CONGESTION                                                                                                     \
    { GAP_CONGESTION, NULL, "TCP's congestion window, so real requests are slower, and more fail" }

#define NO_CHECKPOINTS                                                                                                 \
    { GAP_RESTART, NULL, "its checkpoints, so a restart reads the whole log, unless you set \"disk.checkpoint_size\"" }

#define SECONDS INT64_C(1000000000)

#define MYSQL_DEADLOCKS                                                                                                \
    "Deadlock Detection, https://docs.oracle.com/cd/E17952_01/mysql-8.4-en/innodb-deadlock-detection.html"

/* ---- The rows, by file ---- */

/* memory.c */
extern const struct product product_redis, product_redis_cluster;
/* cache.c */
extern const struct product product_redis_as_cache, product_memcached, product_varnish;
/* leader.c */
extern const struct product product_redis_sentinel, product_dynamodb, product_mongodb, product_postgresql,
    product_patroni, product_mysql, product_bigtable, product_s3, product_ceph, product_elasticsearch, product_mariadb;
/* log.c */
extern const struct product product_kafka, product_redpanda, product_pulsar;
/* queue.c */
extern const struct product product_rabbitmq, product_sqs, product_activemq, product_jetstream;
/* others.c */
extern const struct product product_sns, product_redlock, product_snowflake, product_vitess, product_debezium;
/* zab.c */
extern const struct product product_zookeeper;
/* raft.c */
extern const struct product product_etcd, product_consul, product_cockroachdb, product_vault, product_tikv,
    product_yugabytedb, product_kubernetes;
/* paxos.c */
extern const struct product product_chubby, product_spanner, product_galera;
/* quorum.c */
extern const struct product product_dynamo, product_cassandra, product_scylladb, product_riak;
/* multileader.c */
/* Amazon promises no bound on that time. The 3 s are our own allowance. */
#define DYNAMODB_SENDS_LATE                                                                                            \
    {                                                                                                                  \
        .gap = {GAP_ALWAYS, NULL, "the seconds that DynamoDB may take to send a write to other regions"}, .turns = "", \
        .turns_metrics = METRIC_RECOVERY_POINT | METRIC_STALE | METRIC_STALENESS, .longer = 3 * SECONDS,               \
        .is_between_regions = true                                                                                     \
    }
#define DYNAMODB_WAITS_FOR_LEASE                                                                                       \
    {                                                                                                                  \
        .gap = {GAP_DOWN | GAP_CUT, NULL,                                                                              \
                "the seconds for which a new leader of DynamoDB waits for the old one's lease"},                       \
        .longer = 2 * SECONDS                                                                                          \
    }

extern const struct product product_dynamodb_as_quorum, product_dynamodb_as_multileader, product_couchdb;
/* transactions.c */
extern const struct product product_postgresql_as_transactions, product_mysql_as_transactions;
/* storage.c */
extern const struct product product_postgresql_as_storage, product_rocksdb, product_leveldb, product_innodb,
    product_neo4j;
/* balancer.c */
extern const struct product product_nginx, product_haproxy, product_envoy, product_elb;
/* swim.c */
extern const struct product product_serf;
/* provider.c */
extern const struct product product_stripe;
/* feed.c */
extern const struct product product_twitter, product_mastodon, product_bluesky;

#endif
