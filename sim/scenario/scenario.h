/* A scenario: the checked and typed form of a scenario file. It does not change after it has been read; a run copies
 * nothing of it.
 *
 * Reading is strict: an unknown key, a wrong type or unit, a number out of range or an unknown name is an error with
 * file, line, column, what was found and what was expected, and a suggestion if a known name is similar. */
#ifndef SIM_SCENARIO_SCENARIO_H
#define SIM_SCENARIO_SCENARIO_H

#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/inputs/graph.h"
#include "sim/load/config.h"
#include "sim/machine/config.h"
#include "sim/measure/metric.h"
#include "sim/scenario/defaults/sets.h"
#include "sim/scenario/machine.h"

struct challenge;
struct cJSON;
struct interval;
struct check_subject;  /* only the extension `services` defines it */
struct service_design; /* likewise */
struct setting_guess;  /* sim/scenario/guess.h */

enum { SCENARIO_MOST_ENDPOINTS = 1 << 24 };
#define SCENARIO_ARENA_BYTES range_affordable(UINT64_C(8) << 30)

/* ---- Expectations ---- */

enum expectation_kind {
    EXPECT_CHECK,
    EXPECT_METRIC,
    EXPECT_FAULT,
    EXPECT_PACELC,
    EXPECT_SOMETIMES,
    EXPECT_SURVIVE,
    EXPECT_LOAD,
    EXPECT_STAY,
    EXPECT_LINES /* of a script; it is the last one, and not in "expect" */
};

#define WINDOW_AFTER_LOSS "after-loss"
#define CLIENTS_EACH "each"

enum loss_unit { LOSS_OF_NODE, LOSS_OF_ZONE, LOSS_OF_REGION };

struct expectation {
    enum expectation_kind kind;
    const char *subject;               /* name of the check, metric or fault; or a PACELC label; or "A while B" */
    const struct check_subject *about; /* check: its "of" and "in"; NULL: none */
    const char *about_text;            /* the same in words: "of edit in search.items" */
    bool is_violated;                  /* check: the violation is expected */
    bool is_vacuous;                   /* metric: it is 0 in every run of these services, so a bound proves nothing */
    bool is_effect; /* the expectation demonstrates the scenario's point, so a changed scenario need not meet it */
    /* A metric's window: "all", "partition", or the name of a fault or phase; NULL: "all", or from..until. */
    const char *window;
    sim_time from, until; /* a metric's custom window; used if `window` is NULL and `until` is not 0 */
    bool has_low, has_high, has_equal;
    double low, high, equal;        /* at_least, at_most, equals; durations in seconds; for a fault: touched.total */
    uint64_t seed_first, seed_last; /* for a check over seeds; both 0: this run only */
    double share;
    bool is_for_own_faults; /* check: hunts, which draw other faults, leave it out */
    sim_time within;        /* the time limit of a check that has one; 0: its default */
    const char *goal;       /* the expectation in the author's words; NULL: none */
    uint32_t line, column;  /* position in the file */

    struct request_scope scope;        /* metric, stay_in: its "clients" and "keys" */
    const char *clients, *keys;        /* the same as they are written; NULL: all */
    bool is_for_each;                  /* metric: it must hold for the clients of each region */
    bool is_after_loss;                /* metric: its window is the end of the load, after a loss */
    bool needs_case;                   /* only a derived scenario can judge it (cases.h) */
    enum loss_unit unit;               /* survive */
    sim_time rto, rpo;                 /* survive */
    struct reconnect_config reconnect; /* survive */
    double factor;                     /* load: on all arrival rates */
    bool is_rate;                      /* load: it is written as a rate, and not as a factor */
    const bool *allowed_places;        /* stay_in: by region or zone */
};

/* The findings that "allow" or "deny" names. */
struct finding_list {
    const int32_t *kinds; /* enum finding_kind */
    uint32_t count;
};

static inline bool finding_list_has(const struct finding_list *list, uint32_t kind) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->kinds[i] == (int32_t)kind) {
            return true;
        }
    }
    return false;
}

/* Changes the randomness from a given moment on. The run before that moment is unchanged. */
struct chance_config {
    sim_time from;
    uint64_t seed; /* 0: the run keeps its own seed */
};

/* ---- Where the real systems run ---- */

struct pod_label {
    const char *name, *value;
};

struct pods_config {
    const char *namespace; /* NULL: the scenario does not say where this system runs */
    const struct pod_label *labels;
    uint32_t label_count;
    const char *stateful_set; /* NULL: not given */
    uint32_t count;           /* number of pods with these labels; 0: as many as the system has nodes */
    uint32_t balancer;        /* the system that models the pods' Service; UINT32_MAX: none */
};

/* ---- Servers ---- */

/* A machine that a user would rent. Usually it runs one node. But nodes of several systems may share it, and one node
 * of a model may stand for several. The cost, "stay_in" and "survive" all count these. */
struct server_config {
    uint32_t system; /* whose prices it has */
    uint32_t zone;   /* as in struct system_config */
    const node_id *nodes;
    uint32_t node_count;
    double stored_bytes;
};

/* ---- Designs ---- */

/* The file's "designs". A scenario is one of them, and its resolved text has no others. */
struct named_designs {
    const char *const *names;
    uint32_t count;  /* 0: the file has none */
    uint32_t chosen; /* index of this scenario's design */
    /* What was filled in for a fair comparison, in words: for this design, and for all of them. "": nothing. */
    const char *own_defaults, *shared_defaults;
    const char *stand_in; /* the node that faults on the leader hit in its place, in words; "": none */
    /* JSON with the "systems" and the array of "workloads" before anything was filled in, and the "differences" from
     * the other designs (designs.h); "" for a draft. */
    const char *written;
    bool fills_deadline; /* retries were filled in that last until a deadline of the scenario's own */
    bool follows_driver; /* the route or the batch of a product's client library was filled in */
    sim_time settled;    /* the warm-up that a long run without faults would get; 0: none is filled in */
};

/* ---- The whole scenario ---- */

/* What a scenario was read from. Unless the options ask for it, only one that is changed or has designs keeps more
 * than `models`. */
struct scenario_origin {
    const char *text;   /* NULL: not known */
    const char *design; /* NULL: the text has no designs */
    const char *const *sets;
    uint32_t set_count;
    const struct model_list *models; /* the caller's list, which a derivation needs again (derive.h) */
    bool has_seed, is_file;
};

struct outlined_table {
    const char *name;          /* "db.items" */
    struct data_range initial; /* the keys that have a value at the start */
    bool is_topic;
};

/* What the core knows about a scenario's services. Their extension fills it in; without services it is zero. */
struct service_outline {
    const char *const *endpoints; /* distinct names; `endpoint` of a request is the index plus 1 */
    const struct outlined_table *tables;
    uint32_t endpoint_count, table_count;
    bool has_consumers; /* some service consumes a table or topic */
};

struct scenario {
    const char *path;                      /* as given */
    const char *title, *question, *answer; /* question and answer may be NULL */
    struct default_set defaults;
    uint32_t results; /* of a saved failure: the number of results.h under which it failed; 0: it is none */
    uint64_t seed;
    uint64_t tie_salt; /* reorders events at the same instant; 0: the order in which they were scheduled */
    struct chance_config chance;
    sim_time duration, warmup, outage_after;
    double pacelc_available; /* share of operations that every side of a partition must serve to count as available */
    bool is_large;           /* set by "size": "large"; quick tests skip the scenario */
    bool is_changed;         /* `sets` made the scenario differ from what its author wrote */
    bool loses_too_much;     /* as a case, it destroys a node that also stands for servers which are not lost */
    bool is_case;            /* it was derived for requirements (cases.h) */
    struct scenario_origin origin;
    const struct scenario *parent; /* whose data it shares (derive.h); NULL: it has its own */
    /* If it was derived without the expectations of its design: the scenario with those, which outlives it. Its limits
     * on latency then still describe normal operation, although no run is judged by them. Otherwise NULL. */
    const struct scenario *goals_from;

    struct graph_config graph;
    struct network_config network;
    struct machine_config machine;
    const struct system_config *systems;
    uint32_t system_count;
    const struct service_design *design; /* NULL: no system is a service */
    struct service_outline services;
    const struct pods_config *pods; /* one per system */
    const struct workload_config *workloads;
    uint32_t workload_count;
    const struct fault_config *faults;
    uint32_t fault_count;
    const struct phase_config *phases;
    uint32_t phase_count;
    const struct expectation *expectations;
    uint32_t expectation_count;
    struct finding_list allowed, denied;
    const struct server_config *servers; /* system by system */
    uint32_t server_count;
    const struct tariff *tariffs; /* by system; NULL: there are no prices */
    const struct setting_guess *guesses;
    uint32_t guess_count;
    const struct challenge *challenge; /* NULL: the scenario is not a challenge */
    struct named_designs designs;
    const struct script *script; /* script/script.h; NULL: events happen by the clock */

    uint32_t node_count;     /* nodes of all systems */
    uint32_t endpoint_count; /* nodes and clients */
    /* JSON that runs without other files: "extends", "let" and --set are applied, and traces are included. The
     * challenge is left out. */
    const char *resolved;
    uint64_t written_hash; /* like scenario_hash, but before anything was filled in; 0: it was not read from a text */
    /* A stored file may have a setting or an operation that its model drops, which a new one may not; NULL: none. */
    const char *dropped;
    const char *warnings; /* lines about settings that are valid but probably not intended; "": none */
    struct arena arena;   /* holds all of the above */
};

/* The models that scenarios can name. */
struct model_list {
    const struct model *const *models;
    uint32_t count;
};

/* NULL: there is none, or an argument is NULL. */
const struct model *model_list_find(const struct model_list *models, const char *name);

struct scenario_options {
    const struct model_list *models;
    const char *const *sets; /* "path=value" each, applied after extends: "systems.store.nodes=3", "faults.0.at=5s" */
    uint32_t set_count;
    /* Changes of a branch: "path=value" each, applied after `sets`, for settings that may change during a run. They
     * take effect at `change_at`. Faults are added to the existing ones; their times count from `change_at` if they
     * begin with "+". */
    const char *const *changes;
    uint32_t change_count;
    sim_time change_at;
    bool has_seed; /* replaces the file's seed */
    uint64_t seed;
    bool is_draft;     /* the caller only looks at the settings: the scenario gets no `resolved` and no `warnings` */
    bool keeps_origin; /* also if nothing changes the scenario, so that derive_from_origin can read it again */
    bool is_resolved;  /* for scenario_of_tree: the tree has no "extends", "let", "designs" or old keys */
    bool is_untimed;   /* the caller decides the order of events, as a script does: the machine is ideal by default */
    /* One of the file's "designs". NULL: the one that "design=NAME" among `sets` names, or else the first. */
    const char *design;
    const struct cJSON *designs; /* replaces the file's "designs"; NULL: they stay */
};

/* Reads the file `path`. On any error, returns NULL and adds messages to `errors`. Each message has the form
 * "file:line:column: ...\n", or "--set 1:column: ..." for `sets`. Reports as many errors at once as make sense, at most
 * twenty for each file, sorted by position. Free with scenario_free. */
struct scenario *scenario_read(const char *path, const struct scenario_options *options, struct text *errors);

/* Reads the text of the scenario's origin with other options. */
struct scenario *scenario_read_again(const struct scenario *scenario, const struct scenario_options *options,
                                     struct text *errors);
/* Reads a changed scenario again without its `sets`, with this seed (NULL: the one in its text). Its list of models
 * must still exist. NULL: it is not valid without them. */
struct scenario *scenario_unchanged(const struct scenario *changed, const uint64_t *seed);
/* For a scenario that was made by changing `parent`: gives it the parent's origin, and the places that its
 * expectations have there. */
void scenario_inherit_origin(struct scenario *scenario, const struct scenario *parent);

/* Like scenario_read, but from memory; `path` is used in messages, and its folder for "extends". */
struct scenario *scenario_parse(const char *text, size_t length, const char *path,
                                const struct scenario_options *options, struct text *errors);

/* The same for a tree that a search has built or changed, without messages. */
struct scenario *scenario_of_tree(const struct cJSON *root, const char *path, const struct scenario_options *options);

/* A hash of everything that decides a run (struct scenario_identity), except options.seed. */
uint64_t scenario_hash(const struct scenario *scenario);
void scenario_free(struct scenario *scenario);

/* `node` must not be a client. */
const struct system_config *scenario_system_of(const struct scenario *scenario, node_id node);

/* The time of a metric's own window; empty if that has a name which the run knows. */
struct interval expectation_own_interval(const struct scenario *scenario, const struct expectation *expectation);

bool scenario_has_programs(const struct scenario *scenario); /* whether some nodes run a user's program */
bool scenario_expects_violation(const struct scenario *scenario);
/* Its first expectation of this check; NULL: there is none. */
const struct expectation *scenario_find_check(const struct scenario *scenario, const char *name);

/* The system whose Kubernetes Service is modelled by `balancer`; UINT32_MAX: none. */
uint32_t scenario_pods_behind(const struct scenario *scenario, uint32_t balancer);

/* True if the model's tables are valid; else one line in `error` says what is wrong. */
bool model_check(const struct model *model, struct text *error);

/* The JSON Schema (2020-12) of scenario files, models' parameters included. */
void scenario_schema(const struct model_list *models, struct text *out);

/* The description of a model, with every parameter, unit, default and range: for `explain`. No line has more than
 * `width` characters, unless a single word is longer. */
void scenario_explain(const struct model *model, size_t width, struct text *out);
/* Its planted bugs, which that leaves out. False if it has none, or `topic` is not "MODEL.bugs". */
bool scenario_explain_bugs(const struct model *model, const char *topic, size_t width, struct text *out);
/* Like scenario_explain, for a part of the language ("network", "faults"), a kind of fault, a check or a key. False if
 * the name is unknown. */
bool scenario_explain_topic(const char *name, size_t width, struct text *out);
/* Lists up to `most` names that scenario_explain_topic knows, and returns how many. Some names appear twice. */
size_t scenario_topics(const char **names, size_t most);
struct json_writer;
void scenario_explain_json(const struct model *model, struct json_writer *json);

#endif
