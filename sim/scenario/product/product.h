/* Products that people know by name: the models that resemble them, and their default settings. One table serves the
 * key "like" of a system (like.h), its settings in the product's own words (product_words.h), cures, and
 * `spacelike explain`, from which the manual is written. */
#ifndef SIM_SCENARIO_PRODUCT_H
#define SIM_SCENARIO_PRODUCT_H

#include "sim/base/arena.h"

#include <stdbool.h>
#include <stdint.h>

/* What a plain number means as the value of a setting. A time may also come with its own unit. */
enum product_unit {
    PRODUCT_IN_COUNT,
    PRODUCT_IN_NUMBER, /* it may have decimals */
    PRODUCT_IN_FLAG,
    PRODUCT_IN_DURATION, /* the product writes a unit; without one, it is milliseconds */
    /* Likewise, but a number from a million on is nanoseconds, as a YAML file of a program in Go has them. */
    PRODUCT_IN_GO_DURATION,
    PRODUCT_IN_MS,
    PRODUCT_IN_SECONDS,
    PRODUCT_IN_HOURS,
    PRODUCT_IN_BYTES, /* like the next two, it may also come as "24MiB" or "24MiB/s" */
    PRODUCT_IN_KIB,
    PRODUCT_IN_MIB
};

/* Translations that need more than a formula. */
enum product_method {
    PRODUCT_BY_ROWS,
    PRODUCT_BY_FACTOR,
    PRODUCT_BY_STANDBYS,
    PRODUCT_BY_WRITE_CONCERN,
    PRODUCT_BY_TTL,     /* Patroni's three timers, which it fits to each other */
    PRODUCT_BY_ACKS,    /* Kafka's idempotence, which it refuses unless acks is all */
    PRODUCT_BY_EXACT_NO /* only the word "no" turns it off */
};

/* How the values of a setting are translated. Except for the unit, each field may be zero. */
struct product_rule {
    enum product_unit unit;
    const char *formula; /* as in product_formula.h; "": the setting only occurs in the formulas of others */
    const char *limits;  /* what the product, or else its model, requires of the value; likewise */
    const char *needs;   /* another setting, with an example of its value, without which this one has no effect */
    const char *closest; /* parameters or keys for the values that are not modelled, separated by spaces */
    const char *caution; /* a clause that goes with every result of the formula */
    const char *usual;   /* the default, if that follows other settings: "2 * tickTime" */
    enum product_method method;
    bool is_idle_alone; /* without `needs`, it gets a warning and not an error */
    /* The model only approximates the value of this row, as its note says. A run says so if the scenario states that
     * value, or if it is the default and the run meets one of the conditions in `matters`. */
    bool is_rough;
    uint32_t matters; /* enum product_condition */
};

/* A setting may have several rows, one for each value. They begin with the same name. */
struct product_setting {
    const char *name;  /* as the product calls it; other names follow after ", ", and "*" stands for any text */
    const char *value; /* the product's default; among the options, "any" stands for every value */
    /* The model's equivalent, as members of "params"; an option may also have the system's "disk". "": the model
     * behaves so anyway, or with the value "any", the product ignores the setting. NULL: a default is accepted and
     * changes nothing, and an option is refused. */
    const char *params;
    const char *note;                /* how the model differs; may be NULL if `params` has members */
    const struct product_rule *rule; /* may be NULL */
};

/* What "nodes" means beside "like". */
enum product_counting {
    PRODUCT_COUNTS_AS_MODEL,
    PRODUCT_IS_ONE_SERVER,
    PRODUCT_COUNTS_REPLICAS_TOO, /* the model's nodes are the primaries, each with `copies` replicas */
    PRODUCT_COUNTS_BROKERS,      /* all nodes are `brokers`; a workload's clients get nodes on top of them */
    PRODUCT_COUNTS_VOTERS        /* as the model does, but a write waits for more than half of them */
};

/* Where the leader of a design is. */
enum product_leader {
    PRODUCT_LEADS_AS_MODEL,
    PRODUCT_LEADER_RETURNS /* the product moves it to the best region, also after a failover */
};

/* What a restart reads, apart from the log since the last checkpoint. */
enum product_restart {
    PRODUCT_RESTARTS_AS_MODEL, /* nothing, if its "disk" has checkpoints */
    PRODUCT_LOADS_DATA,
    PRODUCT_OPENS_FILES
};

/* Why an entry leaves a parameter at its model's default. */
enum product_reason {
    PRODUCT_OFF,     /* it turns on something that the product lacks, or has turned off */
    PRODUCT_IDLE,    /* it has no effect with the entry's settings */
    PRODUCT_YOURS,   /* it describes the application or the deployment */
    PRODUCT_INNER,   /* it tunes a mechanism of the model, for which the product has no such setting */
    PRODUCT_UNKNOWN, /* it may matter, but the sources do not give the product's value */
    PRODUCT_REASON_COUNT
};

/* What a run can meet. */
enum product_condition {
    GAP_UNASKED = 0, /* no scenario can ask for it */
    GAP_ALWAYS = 1,
    GAP_REGIONS = 2, /* the system's nodes are in several regions */
    GAP_CUT = 4,
    GAP_DOWN = 8, /* a node crashes, stops or is paused */
    GAP_RESTART = 16,
    GAP_REPLACE = 32,
    GAP_CONGESTION = 64,    /* packets are lost, or large values cross regions */
    GAP_SNAPSHOT = 128,     /* a follower is sent one in vain */
    GAP_TRANSACTION = 256,  /* of a workload */
    GAP_REPEAT = 512,       /* a client repeats a request that must not act twice */
    GAP_SERVER_DOWN = 1024, /* like GAP_DOWN and GAP_CUT, for a system that it calls */
    GAP_CONSUMER_CRASH = 2048,
    GAP_NO_RETRY = 4096,       /* like GAP_DOWN, if a workload makes only one attempt */
    GAP_USUAL_REPLICAS = 8192, /* like GAP_DOWN and GAP_CUT, if the scenario does not say how many replicas there are */
    GAP_NO_AVOIDING = 16384,   /* like GAP_DOWN, if a workload keeps asking a node that is down */
    GAP_FOLLOWS_LEADER = 32768,  /* like GAP_DOWN and GAP_CUT, if a workload has the route "leader" */
    GAP_RETRY = 65536,           /* like GAP_DOWN and GAP_CUT, if a workload repeats requests */
    GAP_SERVICE = 131072,        /* like GAP_DOWN, if only other systems call it */
    GAP_ONE_WAY = 262144,        /* a link between its nodes is cut in one direction */
    GAP_BANDWIDTH = 524288,      /* like GAP_RESTART and GAP_CUT, if its ports have a limit */
    GAP_STOP = 1 << 20,          /* a process is asked to stop */
    GAP_CRASH_RESTART = 1 << 21, /* like GAP_RESTART, after any other end */
    GAP_LOST_DISK = 1 << 22,
    GAP_JOIN = 1 << 23,
    GAP_STALL = 1 << 24,         /* of a disk */
    GAP_RETURN = 1 << 25,        /* a node that was down, paused or cut off is back, with its disk */
    GAP_SILENT = 1 << 26,        /* a machine crashes, pauses or is cut off, so nothing closes its connections */
    GAP_NOT_BY_KEY = 1 << 27,    /* a caller has another route than "key" */
    GAP_LEADER_SILENT = 1 << 28, /* a leader is paused or cut off, and so goes on later without knowing its successor */
    GAP_MUCH_DATA = 1 << 29,     /* the existing data of a node exceeds its `most_data_bytes` */
    GAP_LONG_SNAPSHOT = 1 << 30  /* like GAP_DOWN and GAP_CUT, if to write that data takes longer than "init_limit" */
};

/* Behaviour that the model lacks. A run that meets one of the conditions says so. */
struct product_gap {
    uint32_t conditions;
    const char *when; /* it also needs these parameters, as in struct model_trait; "copies" are the nodes. NULL: any */
    const char *text;
};

/* What the product suffers, and its model does not, because of a gap; or the reverse. An expectation is inconclusive if
 * this could turn it. */
struct product_harm {
    struct product_gap gap; /* its text follows "the model lacks" */
    const char *turns;      /* the checks that it can turn. NULL: it stops writes */
    uint64_t turns_metrics; /* with `turns`: it can turn the metrics with one of these words, whatever their bounds */
    /* That stop lasts as long as each fault that meets the conditions; without such a fault, it takes the whole run. */
    double
        sync_periods; /* not 0: it begins so many intervals of "disk.when" into the fault, if syncs have an interval */
    int64_t longer;   /* not 0: it only adds this many ns to a failover, or to the times in `turns_metrics` */
    /* Not 0: it only holds up the requests for a silent broker, until this time after the fault began, in ns. */
    int64_t client_wait;
    double write_factor;     /* not 0: it only multiplies the latencies of writes, by this at most */
    bool is_between_regions; /* it loses writes only with all nodes of a region */
    bool needs_two_nodes;    /* the loss of one node does no harm */
    bool stays_down; /* it begins when a leader returns in the model, and never ends; `turns` covers only that time */
    const char *unless; /* a setting that closes the gap if the scenario turns it on; may be NULL */
    bool is_benefit;    /* the model has that stop, and the product does not */
};

/* How the product's own client library treats the nodes. These are the defaults of its callers. */
struct product_driver {
    int64_t avoid_after; /* ns */
    bool local_only;
    const char *route;   /* that fair defaults give to clients without regions; NULL: the model's */
    bool knows_replicas; /* fair defaults give the route "key", unless every node has every key */
    uint32_t batch;      /* that they give to consumers; 0: the workload's own default */
    const char *words;   /* how it avoids nodes, in a clause; NULL: as the model's clients do */
};

struct product_need {
    const char *use;  /* its name in "uses" */
    const char *when; /* the parameters with which it is needed, as in struct model_trait; NULL: any */
    const char *like;
    uint32_t nodes;
};

struct product {
    const char *names; /* separated by spaces, in lower case */
    const char *model;
    const char *how;      /* how the model resembles the product; printed after the model's name */
    const char *scenario; /* scenario to begin with, below scenarios/ */

    /* The defaults; ends with a row without a name. NULL: they are not recorded, so `like` refuses the product, and the
     * remaining fields are zero, except `source` and `not_modelled`. */
    const struct product_setting *settings;
    /* Other values, and settings that have no default, in the same form; may be NULL. */
    const struct product_setting *options;
    /* What may stand before the name of a setting, in lower case and without separators: sections of the product's
     * configuration, and prefixes of its variables. Separated by spaces; may be NULL. */
    const char *sections;
    /* All other parameters of the model, except "bug", separated by spaces; NULL: none. A test checks that none is
     * missing, so a model that gains a parameter needs a decision in each of its entries. */
    const char *left[PRODUCT_REASON_COUNT];
    const char *uses;                /* members of "uses" that a system needs, for examples; may be NULL */
    const struct product_need *need; /* what a scenario without another system gets for them */
    uint32_t nodes;                  /* the default of "nodes" */
    enum product_counting counting;
    /* Default voters of each group, if the product spreads many groups over its nodes and the model has one; else 0.
     * More nodes are refused, unless the scenario states their "voters". */
    uint32_t group_voters;
    const char *larger;   /* with PRODUCT_IS_ONE_SERVER: the products that have several servers, quoted */
    const char *keys;     /* other members of the system, such as "disk"; may be NULL */
    const char *source;   /* product version, document and address that give the defaults */
    const char *measured; /* what was compared with the running product; NULL: nothing */
    /* Beyond the settings' notes and its row in product_operations.h; ends with a row without a text; may be NULL. */
    const struct product_gap *not_modelled;
    uint64_t most_data_bytes;         /* for the conditions of those gaps */
    const struct product_harm *harms; /* of those gaps; ends with a row without a text; may be NULL */
    int64_t advised_sync;             /* ns: its makers advise that 99% of syncs are faster; 0: they give no figure */
    const struct product_driver *driver; /* NULL: its clients are those of the model */
    enum product_leader leader;
    enum product_restart restart;
    uint32_t region_replicas; /* that it usually has in each of several regions; 0: it does not count them so */
    uint32_t servers_of_node; /* that one node of its model stands for, beyond what `counting` says; 0: one */
    bool is_serverless;       /* it is billed by the request */
    bool has_many_groups;     /* it splits its keys over many logs by itself, but its model has one */
    bool uses_udp;            /* all others use TCP */
    bool is_for_regions;      /* a design whose nodes are in several regions gets the first such row that suits it */
};

extern const struct product *const product_table[]; /* ends with NULL */

struct product_short_name {
    const char *names; /* separated by spaces, in lower case */
    const char *usual; /* a name in product_table */
};
extern const struct product_short_name product_short_names[]; /* ends with a row without names */

const char *product_usual_name(const char *name); /* "postgres" for "pg"; any other name stays as it is */

bool product_is_named(const char *names, const char *name); /* whether `name` is one of `names`, in any case */

/* The product's first row that has settings, for `model` unless that is NULL. Returns NULL if there is none. */
const struct product *product_find(const char *name, const char *model);

/* The names of all products, or of those that have settings; each once. */
const char **product_list(struct arena *arena, bool needs_settings, size_t *count);

/* What the model of a product with `has_many_groups` lacks. */
#define PRODUCT_GAP_OF_GROUPS "the product's many groups of replicas, and the log of its one group is full"

#endif
