/* Reading a scenario's values: functions that the readers of all topics use. */
#ifndef SIM_SCENARIO_READ_READER_H
#define SIM_SCENARIO_READ_READER_H

#include "sim/base/units.h"
#include "sim/scenario/read/field.h"
#include "sim/scenario/scenario.h"

enum { READER_MOST_DATA_BYTES = 1 << 30 }; /* limit for a data file beside the scenario */
enum { READER_MOST_ELEMENTS = 10000 };     /* limit for a list of named things, such as faults */

struct reader {
    const struct scenario_options *options;
    struct source *source;
    struct scenario *scenario;
    struct arena *arena;    /* the scenario's arena */
    const cJSON *preset_of; /* while a default is read: the object that lacks the key */
    char path[1024];        /* path of the value being read: "systems.store.nodes" */
    size_t path_length;
    struct system_config *systems;      /* the scenario's systems, while it is being filled */
    struct workload_config *workloads;  /* likewise */
    const struct system_config *system; /* the one whose parameters are being read */
    struct design_reader *design;       /* NULL: no system is a service */
    /* Set while a challenge's options are tested; the rest of the scenario is valid and unchanged. */
    bool is_untimed; /* as in struct scenario_options, or the scenario has steps */
    bool tries_options;
    bool takes_any_place;    /* no list limits the regions, so an unknown one may be a misspelt cloud region or city */
    bool lacks_regions;      /* their list or table was refused, so an unknown one is no further problem */
    const char *table_names; /* those in the table of round trips, for messages; NULL: there is no table with names */
    bool has_trigger;        /* while a fault that waits for a message is read: "sender" and "receiver" are targets */
    bool has_caller;         /* the same for a system call, and "caller" */
};

/* ---- The reader's position, and problems there ---- */

size_t reader_enter(struct reader *reader, const char *key); /* returns what reader_leave needs */
size_t reader_enter_element(struct reader *reader, uint32_t index);
void reader_leave(struct reader *reader, size_t mark);

/* Each function adds a problem and returns false. */
bool reader_fail(struct reader *reader, const cJSON *at, const char *format, ...) __attribute__((format(printf, 3, 4)));
bool reader_fail_expected(struct reader *reader, const cJSON *item, const char *expected); /* found ...; expected ... */

/* Reports "unknown WHAT "NAME"; expected one of ...; did you mean ...?". The position is the key of `at` if `at_key` is
 * set, otherwise its value. */
bool reader_fail_unknown(struct reader *reader, const cJSON *at, bool at_key, const char *what, const char *name,
                         const char *const *names, size_t count);
/* Whether the item comes from --set rather than from a file. */
bool reader_is_set(const struct reader *reader, const cJSON *item);
/* Of two items, the one with the higher rank counts. Later settings override earlier ones, settings override files, and
 * a file overrides the one that it extends. */
int64_t reader_rank_of(const struct reader *reader, const cJSON *item);
/* Whether a member of `map` exists only because of a wrong path in --set. Such a member lacks the key that every member
 * needs. If so, adds a problem that names the other members. */
bool reader_fail_set_name(struct reader *reader, const cJSON *map, const cJSON *member, const char *what,
                          const char *needed);

/* ---- Values ---- */

/* Reads a whole object by its table. Returns the alternative that it holds; NULL if the type has no alternatives, or
 * after a problem with them. */
const struct field *reader_object(struct reader *reader, const struct object_type *type, const cJSON *item,
                                  void *object);

bool reader_empirical(struct reader *reader, const struct field *field, const cJSON *item, void *to); /* struct dist */
bool reader_field(struct reader *reader, const struct field *field, const cJSON *item, void *object);

bool reader_duration(struct reader *reader, const cJSON *item, sim_time *to); /* at least 0 */
bool reader_count(struct reader *reader, const cJSON *item, double low, double high, double *to);
/* Finds the index in `choices` (ends with NULL) of the text at `key` of `parent`. The key must exist. */
bool reader_choice(struct reader *reader, const cJSON *parent, const char *key, const char *const *choices,
                   int32_t *to);
bool reader_dist(struct reader *reader, const cJSON *item, struct dist *to);
/* Reads a parameter: a distribution, or two durations that bound a uniform distribution. `to`: const struct dist *. */
bool reader_times(struct reader *reader, const struct field *field, const cJSON *item, void *to);
bool reader_ranks(struct reader *reader, const struct field *field, const cJSON *item, void *to); /* PARAM_RANKS */
bool reader_nodes(struct reader *reader, const struct field *field, const cJSON *item, void *to); /* PARAM_NODES */
/* Whether an item of such a list names the system's node with this index, which is in this region. */
bool reader_names_node(const struct network_config *network, const cJSON *item, const char *system, uint32_t node,
                       uint32_t region);
/* Returns a text in the arena; NULL if there was a problem. */
const char *reader_text(struct reader *reader, const cJSON *item, const char *expected);

/* Reads the file that `item` names, relative to the scenario's folder. Returns its text, which the caller frees, or
 * NULL if there was a problem. Also provides the file's number, for reporting problems. */
char *reader_file(struct reader *reader, const cJSON *item, const char *expected, uint32_t *file);

/* The length of an array, which must have `low` to `high` elements; UINT32_MAX if there was a problem. */
uint32_t reader_array(struct reader *reader, const cJSON *item, uint32_t low, uint32_t high, const char *expected);

/* Allocates memory for `count` elements, or for one if `count` is 0. The memory belongs to the scenario. */
void *reader_alloc(struct reader *reader, uint64_t count, size_t element);

/* Checks a name that targets, windows and metrics refer to: letters, digits, '-', '_' and '.', and none of the words in
 * `reserved`. */
bool reader_check_name(struct reader *reader, const cJSON *at, bool at_key, const char *name,
                       const char *const *reserved);
/* The same for a fault or a phase, whose name may also have inner spaces. */
bool reader_check_window_name(struct reader *reader, const cJSON *at, const char *name);
extern const char *const reader_target_words[]; /* ends with NULL */
extern const char *const reader_window_words[];

bool reader_sum_is_one(double sum); /* within 1e-9 */

/* Parses a range of seeds such as "1-20", or a single seed such as "7". Each number has only digits, and must fit in 64
 * bits. */
bool reader_parse_seeds(const char *text, uint64_t *first, uint64_t *last);

/* Reads the scenario once more with these settings ("path=value" each). Adds a problem at `at` if the result is not
 * valid. `is_same`: the settings change nothing. */
bool reader_try_settings(struct reader *reader, const cJSON *at, const char *const *sets, uint32_t count,
                         bool *is_same);

/* ---- Topics, in the order in which they are read ---- */

void read_inputs(struct reader *reader, cJSON *root);
struct graph_config;
void read_edges(struct reader *reader, cJSON *graph_item, struct graph_config *graph);
void read_placement_counts(struct reader *reader); /* writes them out (placement.h) */
void read_regions(struct reader *reader);          /* also for a scenario without a "network" */
/* Where `params` gives a parameter under both its names, keeps the one that overrides the other. */
void read_common_names(struct reader *reader, const struct model *model, cJSON *params);
struct common_name;
/* The field that reads a parameter under its common name; `own` reads it under its own. */
struct field common_name_field(struct arena *arena, const struct common_name *common, struct field own);

/* For a system with "like": returns a copy that is written out (like.h), or NULL after a problem. */
cJSON *read_like(struct reader *reader, const cJSON *system);
/* The number of the model's nodes, for the `given` "nodes"; 0 after a problem. */
uint32_t read_like_nodes(struct reader *reader, const cJSON *whole, uint32_t given);
/* Frees the copy. The system keeps what reading has changed in its own values, such as files that were included. */
void read_like_end(cJSON *system, cJSON *whole);
/* Adds the `client_nodes` of the newest system, once its other nodes are placed. */
void read_like_client_nodes(struct reader *reader, const cJSON *whole, struct system_config *system);
void read_systems(struct reader *reader, const cJSON *systems);
/* Reads the dependencies of all systems, once all systems are known. */
void read_uses(struct reader *reader, const cJSON *systems);
/* Services (design_reader.h). */
struct check;
/* Whether these operations are supported by the systems to which `system` forwards them. If not, adds a problem at
 * `at`. */
void check_passed_on(struct reader *reader, const cJSON *at, uint32_t system, uint64_t abilities);

/* Abilities of a model: its operations, followed by the request fields that it supports. A set has one bit per ability:
 * UINT64_C(1) << ability. */
enum { ABILITY_VERSIONS = OPERATION_COUNT, ABILITY_LIFETIMES, ABILITY_GROUPS, ABILITY_FENCES, ABILITY_COUNT };
uint64_t reader_abilities(const struct model *model);
const char *reader_ability_name(uint32_t ability); /* as in "the model has no operation NAME"; NULL: there is none */
void read_links(struct reader *reader, const cJSON *network);
bool read_machine(struct reader *reader, const struct field *field, const cJSON *item, void *to);
void machine_choose(struct reader *reader);     /* for a file that states none; call it once its defaults are read */
void machine_fill(struct reader *reader);       /* ports and costs */
void transport_fill(struct reader *reader);     /* gives products their transport, once the faults are read */
void existing_data_fill(struct reader *reader); /* gives systems their "existing_keys", once the workloads are read */
void read_route(struct reader *reader, const cJSON *item, uint32_t target, bool is_placed, struct call_policy *policy);
/* Call it after the policy's keys are read. `is_service`: the caller is a service. */
void read_late_replies(struct reader *reader, const cJSON *item, bool is_service, struct call_policy *policy);
void read_workloads(struct reader *reader, const cJSON *root);
void read_arrivals(struct reader *reader, cJSON *workload_item, struct workload_config *workload);
/* NULL: none. Call it after the mix and the keys are read. */
void read_extra_operations(struct reader *reader, const cJSON *item, struct workload_config *workload);
void read_trace_file(struct reader *reader, const cJSON *item, struct workload_config *workload);
/* For kinds whose keys are the users of the graph. */
void read_feed(struct reader *reader, const cJSON *workload_item, struct workload_config *workload);
void read_consumers(struct reader *reader, const cJSON *workload_item, struct workload_config *workload);
void check_messages(struct reader *reader, const cJSON *workload_item, const struct workload_config *workload);
/* A dependency on `used` with the default settings. */
struct use_config read_plain_use(struct reader *reader, const cJSON *at, const struct system_config *system,
                                 const char *name, uint32_t used);
void read_mix(struct reader *reader, const cJSON *workload_item, struct workload_config *workload);
void read_keys(struct reader *reader, const cJSON *item, const char *name, struct keys_config *keys);
void read_phases(struct reader *reader, const cJSON *phases);
void read_faults(struct reader *reader, const cJSON *faults);
void read_objective(struct reader *reader, const cJSON *item, struct objective_config *objective); /* NULL: none */
void read_expectations(struct reader *reader, const cJSON *expect);
/* "allow" or "deny"; `to`: struct finding_list. */
bool read_finding_list(struct reader *reader, const struct field *field, const cJSON *item, void *to);
/* Each adds a problem at the item if the scenario has nothing of that name. False: the metric's unit is unknown. */
bool reader_check_metric(struct reader *reader, const cJSON *metric, const char *name, enum unit *unit);
void reader_check_window(struct reader *reader, const cJSON *at, const char *name);
void read_answer(struct reader *reader, cJSON *root);
/* Removes the guesses whose settings an option, or a file that extends theirs, has replaced or removed. */
void guesses_drop_settled(struct source *source);
void read_guesses(struct reader *reader, const cJSON *item); /* NULL: none. Call it after the settings are read */
/* These read a part of one expectation. */
void read_request_scope(struct reader *reader, const cJSON *item, struct expectation *expectation);
void read_requirement(struct reader *reader, const cJSON *item, struct expectation *expectation);
/* Call it when all expectations are read. */
void check_requirements(struct reader *reader, const cJSON *items, struct expectation *expectations, uint32_t count);
void read_sometimes(struct reader *reader, const cJSON *item, struct expectation *expectation); /* one of them */
void warning_place(const struct reader *reader, const cJSON *item, struct text *doubts); /* "file:line:column: " */
void find_warnings(struct reader *reader); /* for a scenario without problems */

/* Number of trace arrivals before the workload starts or after it ends. */
uint32_t workload_arrivals_outside(const struct workload_config *workload);
bool system_is_placed(const struct system_config *system); /* whether any of the system's nodes is in a region */

/* The region called `name`; CONFIG_NO_REGION if there was a problem. */
uint32_t reader_region(struct reader *reader, const cJSON *at, bool at_key, const char *name);
/* The system with this name; UINT32_MAX if there was a problem. */
uint32_t reader_system(struct reader *reader, const cJSON *at, const char *name);
bool reader_message(struct reader *reader, const cJSON *at, bool at_key, const char *name); /* true: known */

void read_servers(struct reader *reader); /* once the systems have their data */
void read_prices(struct reader *reader);  /* after that */

/* The kinds of targets that are allowed in a given place: bits 1 << enum selector_kind. */
#define TARGETS_OF_LINKS (1u << SELECT_NODE | 1u << SELECT_SYSTEM | 1u << SELECT_REGION | 1u << SELECT_CLIENTS)
#define TARGETS_OF_PARTITIONS (UINT32_MAX)
#define TARGETS_OF_NODES (UINT32_MAX & ~(1u << SELECT_CLIENTS | 1u << SELECT_CLIENTS_OF))

bool read_target(struct reader *reader, const cJSON *item, uint32_t allowed, struct selector *to);
/* One target or an array of them. */
bool read_targets(struct reader *reader, const cJSON *item, uint32_t allowed, struct selector_group *to);

/* Objects that the schema describes under $defs. */
extern const struct object_type dist_type, network_type, path_type, link_type, message_path_type, regions_type,
    system_type, use_type, policy_type, breaker_type, disk_type, periodic_sync_type, clock_type, queue_type,
    workload_type, arrivals_type, keys_type, retries_type, phase_type, fault_type, partition_type, one_way_type,
    trigger_type, random_faults_type, expectation_type, bounds_type, target_type, scenario_type, mix_type, prices_type,
    inputs_type, graph_type, followers_type, limit_type, objective_type, chance_type, guess_type, machine_type;
const struct object_type *scenario_object_type(size_t index); /* these, then those of extensions, then NULL */
/* The object type of the field's value, or of the values in it; NULL: none. */
const struct object_type *field_part(const struct field *field);

/* `fault_type` has the keys that all faults share. This type also has the fault kinds, which come first, in the order
 * of enum fault_kind. */
const struct object_type *fault_type_with_kinds(struct arena *arena);

/* The faults that a claim tolerates: those in its list, and any that are milder than one of them. */
void explain_faults(const char *names, struct text *out);

#endif
