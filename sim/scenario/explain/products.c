#include "sim/scenario/explain/products.h"

#include "sim/base/text.h"
#include "sim/scenario/explain/product_settings.h"

#include <string.h>
#include <strings.h>

struct product {
    const char *names; /* separated by spaces, in lower case */
    const char *model;
    const char *setting;  /* how to use the model so that it resembles the product; printed after the model's name */
    const char *scenario; /* scenario to begin with, below scenarios/ */
};

static const struct product products[] = {
    {"redis valkey", "cache", "in front of a database, which it queries for missing keys", "cache/hot-key.json"},
    {"redis valkey", "memory", "as a standalone store, with keys spread over nodes", "memory/failover.json"},
    {"memcached varnish", "cache", "in front of any store", "cache/hot-key.json"},
    {"kafka", "log", "with topics, partitions and consumer groups", "log/acks-all.json"},
    {"redpanda", "log", "which copies a partition to its in-sync replicas, where Redpanda uses Raft",
     "log/acks-all.json"},
    {"rabbitmq sqs activemq", "queue", "with visibility timeouts and dead-letter queues", "queue/confirmed.json"},
    {"sns mqtt nats", "pubsub", "with a buffer for each subscriber", "pubsub/slow-subscriber-drops.json"},
    {"zookeeper", "zab", "with sessions, ephemeral keys and watches", "zab/healthy.json"},
    {"etcd consul", "raft", "with keys, versions and leases", "pacelc/etcd.json"},
    {"cockroachdb", "raft", "for one range of its keys", "raft/healthy.json"},
    {"chubby", "paxos", "with one log for all keys", "paxos/healthy.json"},
    {"spanner", "paxos", "for one group of its keys", "paxos/healthy.json"},
    {"dynamo", "quorum", "without a leader, and with stand-ins for replicas that are down", "pacelc/dynamo.json"},
    {"dynamodb", "leader",
     "for one partition of a table: a majority stores each write, and any replica can serve reads",
     "leader/reads-anywhere.json"},
    {"cassandra scylladb", "quorum", "with reads and writes that wait for one replica, and hinted handoff",
     "pacelc/cassandra.json"},
    {"riak", "quorum", "with siblings", "pacelc/riak.json"},
    {"mongodb mongo", "leader", "with an elected leader", "pacelc/mongodb-majority.json"},
    {"postgresql postgres mysql", "leader", "with followers that copy its log", "leader/async-failover.json"},
    {"postgresql postgres mysql", "transactions", "with concurrent transactions, at each isolation level",
     "transactions/write-skew.json"},
    {"postgresql postgres mysql", "storage", "with tables, indexes and joins", "storage/relational.json"},
    {"bigtable hbase", "leader", "with a fenced leader for each range of keys", "pacelc/bigtable.json"},
    {"couchdb", "multileader", "with conflicts resolved later", "pacelc/multileader.json"},
    {"nginx haproxy envoy elb", "balancer", "at layer 4 or 7", "balancer/sticky-sessions.json"},
    {"redlock", "lock", "with several independent stores that vote", "lock/redlock-clock.json"},
    {"serf memberlist", "swim", "with suspicion before a node counts as failed", "gossip/swim.json"},
    {"snowflake ulid uuid", "ids", "with clocks that jump back, and workers with the same number", "ids/restart.json"},
    {"rocksdb leveldb", "storage", "with an LSM tree, on one disk", "storage/compaction.json"},
    {"innodb wiredtiger sqlite", "storage", "with a B-tree, on one disk", "storage/checkpoint.json"},
    {"vitess", "shards", "with a directory of key locations", "shards/add-directory.json"},
    {"stripe", "provider", "with idempotency keys", "payments/keys-known.json"},
    {"debezium", "outbox", "with an outbox, captured from the log", "outbox/captured.json"},
    {"neo4j", "storage", "with a graph as its data model", "storage/graph.json"},
    {"twitter", "feed", "with posts that are pushed, pulled, or both", "feed/hybrid.json"},
};

/* Most people build cache-aside from these, and no single model represents that. */
static const char cache_aside_names[] = "redis valkey memcached postgresql postgres mysql";
static const char cache_aside_words[] =
    "A database behind a cache (cache-aside) takes two systems. Clients and applications send both reads and writes to "
    "the cache, because the model includes the code that fills it.";
static const char cache_aside_systems[] =
    "\n  \"redis\": {\"model\": \"cache\", \"uses\": {\"store\": \"postgres\"}},\n"
    "  \"postgres\": {\"model\": \"leader\", \"nodes\": 2}\n";

static bool has_name(const char *names, const char *name) {
    size_t length = strlen(name);
    for (const char *at = names; at != NULL; at = strchr(at, ' ')) {
        at += *at == ' ';
        if (length > 0 && strncasecmp(at, name, length) == 0 && (at[length] == ' ' || at[length] == '\0')) {
            return true;
        }
    }
    return false;
}

/* ---- Defaults ---- */

enum { INDENT = 2, GAP = 2, MEMBER_INDENT = 4 };

/* Where the columns after the setting's name begin. */
struct columns {
    size_t value, here;
};

static size_t longer(size_t least, const char *text) {
    size_t length = strlen(text);
    return length > least ? length : least;
}

static struct columns columns_of(const struct product_setting *settings) {
    size_t name = 0, value = 0;
    for (; settings->name != NULL; settings++) {
        name = longer(name, settings->name);
        value = longer(value, settings->value);
    }
    return (struct columns){INDENT + name + GAP, INDENT + name + GAP + value + GAP};
}

static void explain_setting(const struct product_setting *setting, struct columns columns,
                            const struct description *to) {
    struct text here = {0};
    text_add(&here, "%s%s%s", setting->params != NULL ? setting->params : "",
             setting->params != NULL && setting->note != NULL ? " " : "", setting->note != NULL ? setting->note : "");
    size_t line = to->out->length;
    /* The first line begins with spaces, which the name and the value then overwrite. */
    describe_words(to, columns.here, here.bytes);
    memcpy(to->out->bytes + line + INDENT, setting->name, strlen(setting->name));
    memcpy(to->out->bytes + line + columns.value, setting->value, strlen(setting->value));
    text_free(&here);
}

/* A setting's parameters stay together on a line. */
static void add_members(const struct product_setting *settings, const struct description *to) {
    size_t at = 0;
    for (; settings->name != NULL; settings++) {
        if (settings->params != NULL) {
            size_t length = strlen(settings->params);
            bool fits = at > 0 && at + strlen(", ") + length < to->width;
            const char *before = fits ? ", " : at > 0 ? ",\n" : "";
            text_add(to->out, "%s%*s%s", before, fits ? 0 : MEMBER_INDENT, "", settings->params);
            at = (fits ? at + strlen(", ") : MEMBER_INDENT) + length;
        }
    }
}

/* Prints the product's defaults beside the model's parameters, and then a system that sets all these parameters. */
static void explain_settings(const char *name, const struct product_settings *product, const struct description *to) {
    struct columns columns = columns_of(product->settings);
    bool needs_store = strcmp(product->model, "cache") == 0; /* a cache fetches missing keys from another system */
    struct text words = {0};
    text_add(&words, "Defaults of %s, and the matching parameters of the model %s:", name, product->model);
    text_add(to->out, "\n");
    describe_words(to, 0, words.bytes);
    text_add(to->out, "\n");
    for (const struct product_setting *setting = product->settings; setting->name != NULL; setting++) {
        explain_setting(setting, columns, to);
    }
    text_add(to->out, "\nTo paste into \"systems\":\n\n  \"%s\": {\"model\": \"%s\", \"nodes\": %u, %s\"params\": {\n",
             name, product->model, product->nodes, needs_store ? "\"uses\": {\"store\": \"store\"}, " : "");
    add_members(product->settings, to);
    text_add(to->out, "\n  }}%s\n\n", needs_store ? ",\n  \"store\": {\"model\": \"leader\"}" : "");
    words.length = 0;
    text_add(&words, "Source: %s", product->source);
    describe_words(to, 0, words.bytes);
    text_free(&words);
}

/* ---- Products ---- */

bool product_explain(const char *name, const struct description *to) {
    struct text words = {0}, commands = {0};
    for (size_t i = 0; i < sizeof products / sizeof products[0]; i++) {
        const struct product *product = &products[i];
        if (has_name(product->names, name)) {
            text_add(&words, words.length == 0 ? "%s: the closest model is %s, %s" : "%s%s, %s",
                     words.length == 0 ? name : "; or ", product->model, product->setting);
            text_add(&commands, "\n  spacelike explain %s\n  spacelike run scenarios/%s\n", product->model,
                     product->scenario);
        }
    }
    bool is_known = words.length > 0;
    if (is_known) {
        text_add(&words, ".");
        describe_words(to, 0, words.bytes);
        text_add(to->out, "%s", commands.bytes);
    }
    for (const struct product_settings *product = product_settings; product->products != NULL; product++) {
        if (has_name(product->products, name)) {
            explain_settings(name, product, to);
        }
    }
    if (has_name(cache_aside_names, name)) {
        text_add(to->out, "\n");
        describe_words(to, 0, cache_aside_words);
        text_add(to->out, "%s", cache_aside_systems);
    }
    text_free(&words);
    text_free(&commands);
    return is_known;
}

bool product_models(const char *name, struct text *out) {
    size_t before = out->length;
    for (size_t i = 0; i < sizeof products / sizeof products[0]; i++) {
        if (has_name(products[i].names, name)) {
            text_add(out, "%s\"%s\" (%s)", out->length > before ? ", or " : "", products[i].model, products[i].setting);
        }
    }
    return out->length > before;
}

void product_names(struct text *out) {
    for (size_t i = 0; i < sizeof products / sizeof products[0]; i++) {
        bool is_listed = i > 0 && strcmp(products[i].names, products[i - 1].names) == 0;
        for (const char *at = products[i].names; at != NULL && !is_listed; at = strchr(at, ' ')) {
            at += *at == ' ';
            text_add(out, "%s%.*s", out->length > 0 ? ", " : "", (int)strcspn(at, " "), at);
        }
    }
}
