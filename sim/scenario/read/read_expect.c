/* Expectations of a run: checks, bounds on metrics, faults that touched something. */
#include "sim/base/units.h"
#include "sim/check/checks.h"
#include "sim/check/consistency/pacelc.h"
#include "sim/measure/additions.h"
#include "sim/measure/systems/counted.h"
#include "sim/scenario/read/additions.h"
#include "sim/scenario/read/load/read_probes.h"
#include "sim/scenario/read/reader.h"

#include <stdlib.h>
#include <string.h>

static const char *const is_names[] = {"holds", "violated", NULL};

#define BOUND_SCHEMA "{\"type\": [\"number\", \"string\"]}"
#define BOUND_FIELD(key, text)                                                                                         \
    {                                                                                                                  \
        .name = key, .type = FIELD_CUSTOM, .schema = BOUND_SCHEMA,                                                     \
        .expected = "a number, or a quantity with its unit", .meaning = text                                           \
    }

static const struct field bounds_fields[] = {BOUND_FIELD("at_least", "The lower bound"),
                                             BOUND_FIELD("at_most", "The upper bound"),
                                             BOUND_FIELD("equals", "The exact value"),
                                             {.name = NULL}};

const struct object_type bounds_type = {.name = "bounds",
                                        .what = "an object with \"at_least\", \"at_most\" or \"equals\"",
                                        .fields = bounds_fields,
                                        .is_whole = true};

static const struct field expectation_fields[] = {
    {.name = "check",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"$ref\": \"#/$defs/check\"}",
     .expected = "the name of a check",
     .meaning = "The check that must hold"},
    {.name = "metric",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"type\": \"string\"}",
     .expected = "the name of a metric",
     .meaning = "The metric: \"read.latency.p99\"; for a named workload \"shop/read.latency.p99\"; for a system "
                "\"store/queue.wait.mean\""},
    {.name = "fault",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"type\": \"string\"}",
     .expected = "the name of a fault",
     .meaning = "The name of a fault"},
    {.name = "pacelc",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"type\": \"string\", \"pattern\": \"^(P[AC?-]|E[LC?]|P[AC?-]/E[LC?])$\"}",
     .expected = "a PACELC label such as \"PA/EL\", \"PC\" or \"EC\"",
     .meaning = "The PACELC label that the run shows: A or C during a partition (- for neither, ? for undecided), and "
                "L or C otherwise (? for undecided)"},
    {.name = "sometimes",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"type\": \"string\"}",
     .expected = "a state such as \"two-leaders\", or two such as \"crash while partition\"",
     .meaning = "A state that at least one of the seeds must reach; for all states: spacelike explain sometimes"},
    {.name = "survive",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"enum\": [\"node\", \"zone\", \"region\"]}",
     .expected = "\"node\", \"zone\" or \"region\"",
     .meaning = "Each of these in turn is cut off and destroyed, in a run of its own. All clients must be "
                "served again"},
    {.name = "load",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"type\": \"string\"}",
     .expected = "a factor such as \"3x\", or a rate such as \"5000/s\"",
     .meaning =
         "In a run with this load and no faults, all limits on metrics must still hold, except on the cost and after a "
         "loss, and no backlog may grow"},
    {.name = "stay_in",
     .type = FIELD_CUSTOM,
     .is_alternative = true,
     .schema = "{\"type\": \"array\", \"minItems\": 1, \"items\": {\"type\": \"string\"}}",
     .expected = "an array of regions",
     .meaning = "Every node that may store the \"keys\" is in one of these regions"},
    {.name = "rto",
     .type = FIELD_CUSTOM,
     .schema = "{\"$ref\": \"#/$defs/duration\"}",
     .expected = "a duration",
     .meaning = "With \"survive\": the longest time until the clients are served again. Default: 30s"},
    {.name = "rpo",
     .type = FIELD_CUSTOM,
     .schema = "{\"anyOf\": [{\"$ref\": \"#/$defs/duration\"}, {\"enum\": [\"any\"]}]}",
     .expected = "a duration, or \"any\"",
     .meaning = "With \"survive\": only the writes of this time before the loss may be lost. Default: 0s, so none"},
    {.name = "reconnect",
     .type = FIELD_CUSTOM,
     .offset = offsetof(struct expectation, reconnect),
     .read = read_reconnect,
     .schema = RECONNECT_SCHEMA,
     .expected = RECONNECT_EXPECTED,
     .meaning =
         "With \"survive\": the time until the users of a lost region go on in the nearest other one. With \"never\", "
         "they no longer count. Default: \"usual\", which assumes 10s"},
    {.name = "clients",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\"}",
     .expected = "a region or zone with clients, or \"each\"",
     .meaning = "With the latency, availability or throughput of an operation: only these clients count. \"each\" "
                "judges every region, and shows the worst"},
    {.name = "keys",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\"}",
     .expected = "\"home\", \"foreign\", or a region with clients",
     .meaning = "With such a metric, or with \"stay_in\": only the client's own keys count, only the others, or only "
                "those of this home. Default: all"},
    {.name = "is",
     .type = FIELD_CUSTOM,
     .schema = "{\"enum\": [\"holds\", \"violated\"]}",
     .expected = "\"holds\" or \"violated\"",
     .meaning = "With \"check\": violated means that the check must fail. Default: holds"},
    {.name = "of",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": [\"string\", \"array\", \"object\"]}",
     .expected = "an endpoint, two tables, or {\"read\": \"get\", \"write\": \"edit\"}",
     .meaning = "With a \"check\" of services: the endpoint whose requests it judges. For a check of reads and writes, "
                "{\"read\": \"get\", \"write\": \"edit\"}; for tables-agree and all-or-none, two tables"},
    {.name = "in",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\"}",
     .expected = "a table such as \"db.items\"",
     .meaning = "With a \"check\" of services: the table, topic or provider whose effects it counts"},
    {.name = "within",
     .type = FIELD_DURATION,
     .offset = offsetof(struct expectation, within),
     .low = 1e-3,
     .high = 86400,
     .meaning =
         "With the check majority-serves: its time limit. Default: ten of the system's failover times, at least 5 s; "
         "10 s if its model states no quorum. With bounded-staleness: the bound"},
    {.name = "effect",
     .type = FIELD_FLAG,
     .offset = offsetof(struct expectation, is_effect),
     .preset = "false",
     .meaning =
         "Marks the effect that the scenario demonstrates. This expectation may fail in runs that --set has changed"},
    {.name = "only_own_faults",
     .type = FIELD_FLAG,
     .offset = offsetof(struct expectation, is_for_own_faults),
     .preset = "false",
     .meaning = "The expectation is only about the scenario's own faults, so hunts leave it out"},
    {.name = "seeds",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\", \"pattern\": \"^[0-9]+(-[0-9]+)?$\"}",
     .expected = "seeds such as \"1-20\"",
     .meaning = "With \"check\", \"pacelc\" or \"sometimes\": the expectation is judged over all these seeds"},
    {.name = "share",
     .type = FIELD_SHARE,
     .offset = offsetof(struct expectation, share),
     .preset = "1",
     .meaning = "With \"seeds\": the share of the seeds that must satisfy the expectation"},
    {.name = "window",
     .type = FIELD_CUSTOM,
     .schema = "{\"anyOf\": [{\"type\": \"string\"}, {\"type\": \"object\", \"properties\": {\"from\": {\"$ref\": "
               "\"#/$defs/duration\"}, \"to\": {\"$ref\": \"#/$defs/duration\"}}, \"required\": [\"from\", \"to\"], "
               "\"additionalProperties\": false}]}",
     .expected = "a window: \"all\", \"partition\", \"healing\", \"connected\", \"normal\", \"after-loss\", the name "
                 "of a fault or phase, or "
                 "{\"from\": \"10s\", \"to\": \"20s\"}",
     .meaning = "With \"metric\": the time that the metric covers. Default: all, which starts after the warm-up. "
                "after-loss is the last 3 s of the load, after each loss of \"survive\""},
    {.name = "touched",
     .type = FIELD_CUSTOM,
     .object = &bounds_type,
     .meaning = "With \"fault\": how many nodes or messages it affected in total"},
    {.name = "goal",
     .is_note = true,
     .type = FIELD_TEXT,
     .offset = offsetof(struct expectation, goal),
     .meaning =
         "The goal in plain words, for challenges and the table of requirements, such as \"99% of pages arrive\""},
    {.name = NULL}};

const struct object_type expectation_type = {.name = "expectation",
                                             .what = "an object with \"check\", \"metric\", \"fault\", \"pacelc\", "
                                                     "\"sometimes\", \"survive\", \"load\" or \"stay_in\"",
                                             .fields = expectation_fields,
                                             .is_whole = true,
                                             .also = &bounds_type};

/* ---- Bounds ---- */

static bool read_bound(struct reader *reader, const cJSON *item, enum unit unit, double *to) {
    static const char *const expected[] = {"a number", "a duration such as \"5ms\"", "a number from 0 to 1",
                                           "a rate such as \"500/s\"", "a size such as \"4KiB\", or a number of bytes"};
    char error[160];
    if (unit == UNIT_SECONDS) {
        sim_time value = 0;
        bool is_good = cJSON_IsString(item) ? reader_duration(reader, item, &value)
                                            : reader_fail_expected(reader, item, expected[unit]);
        *to = (double)value / 1e9;
        return is_good;
    }
    if (cJSON_IsString(item) && unit == UNIT_RATE) {
        return units_read_rate(item->valuestring, to, error, sizeof error) || reader_fail(reader, item, "%s", error);
    }
    if (cJSON_IsString(item) && unit == UNIT_BYTES) {
        int64_t bytes = 0;
        bool is_good =
            units_read_bytes(item->valuestring, &bytes, error, sizeof error) || reader_fail(reader, item, "%s", error);
        *to = (double)bytes;
        return is_good;
    }
    if (cJSON_IsString(item) && unit == UNIT_SHARE) {
        double share = 0;
        if (!units_read_share(item->valuestring, &share, error, sizeof error)) {
            return reader_fail(reader, item, "%s", error);
        }
        *to = share;
        return (share >= 0 && share <= 1) || reader_fail_expected(reader, item, expected[unit]);
    }
    if (!cJSON_IsNumber(item) || (unit == UNIT_SHARE && !(item->valuedouble >= 0 && item->valuedouble <= 1))) {
        return reader_fail_expected(reader, item, expected[unit]);
    }
    *to = item->valuedouble;
    return true;
}

/* Reads the bounds in `item` (the expectation itself, or the value of "touched"): at least one, and the lower one not
 * above the upper one. */
static void read_bounds(struct reader *reader, const cJSON *item, enum unit unit, struct expectation *expectation) {
    struct {
        const char *key;
        bool *has;
        double *value;
    } bounds[] = {{"at_least", &expectation->has_low, &expectation->low},
                  {"at_most", &expectation->has_high, &expectation->high},
                  {"equals", &expectation->has_equal, &expectation->equal}};
    bool has_any = false;
    for (size_t i = 0; i < sizeof bounds / sizeof bounds[0]; i++) {
        const cJSON *bound = json_get(item, bounds[i].key);
        if (bound != NULL) {
            size_t mark = reader_enter(reader, bounds[i].key);
            has_any = true;
            *bounds[i].has = read_bound(reader, bound, unit, bounds[i].value);
            reader_leave(reader, mark);
        }
    }
    if (!has_any) {
        reader_fail(reader, item, "a bound is missing; expected \"at_least\", \"at_most\" or \"equals\"");
    } else if (expectation->has_low && expectation->has_high && expectation->low > expectation->high) {
        reader_fail(reader, json_get(item, "at_least"),
                    "the lower bound is above the upper one; expected \"at_least\" not above \"at_most\"");
    }
}

/* ---- Checks ---- */

static void read_check(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const cJSON *at = json_get(item, "check");
    size_t mark = reader_enter(reader, "check"), count;
    expectation->subject = reader_text(reader, at, "the name of a check");
    const struct check *check = expectation->subject != NULL ? check_find(expectation->subject) : NULL;
    if (expectation->subject != NULL && check == NULL) {
        const char *const *names = check_choices(reader->arena, &count);
        reader_fail_unknown(reader, at, false, "check", expectation->subject, names, count);
    }
    reader_leave(reader, mark);
    if (check != NULL && check_is_absent(check)) {
        reader_fail_extension(reader, at, "check", check->name);
    } else if (check != NULL) {
        read_added(reader, &(struct reading_step){.kind = READING_CHECK, .item = item, .expectation = expectation});
    }
    if (check != NULL && expectation->within > 0 && !check->has_time_limit) {
        reader_fail(reader, json_get(item, "within"),
                    "%s has no time limit; expected \"within\" only with majority-serves or bounded-staleness",
                    check->name);
    }
}

bool reader_parse_seeds(const char *text, uint64_t *first, uint64_t *last) {
    uint64_t *ends[] = {first, last};
    for (uint32_t i = 0; i < 2; i++) {
        size_t digits = strspn(text, "0123456789");
        if (digits == 0 || digits > 19) { /* 10^19 is below 2^64 */
            return false;
        }
        *ends[i] = strtoull(text, NULL, 10);
        text += digits;
        if (i == 0 && *text == '\0') {
            *last = *first;
            return true;
        }
        if (*text != (i == 0 ? '-' : '\0')) {
            return false;
        }
        text++;
    }
    return *first <= *last;
}

static void read_check_options(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    static const struct field is_field = {.name = "is", .type = FIELD_CHOICE, .choices = is_names};
    const cJSON *is = json_get(item, "is"), *seeds = json_get(item, "seeds"), *share = json_get(item, "share");
    int32_t which = 0;
    if (is != NULL) {
        size_t mark = reader_enter(reader, "is");
        reader_field(reader, &is_field, is, &which);
        expectation->is_violated = which == 1;
        reader_leave(reader, mark);
    }
    if (seeds != NULL) {
        size_t mark = reader_enter(reader, "seeds");
        if (!cJSON_IsString(seeds) ||
            !reader_parse_seeds(seeds->valuestring, &expectation->seed_first, &expectation->seed_last)) {
            reader_fail_expected(reader, seeds, "seeds such as \"1-20\", the lower one first");
        }
        reader_leave(reader, mark);
    } else if (share != NULL) {
        reader_fail(reader, share, "found \"share\" without \"seeds\"; expected both or neither");
    }
}

/* ---- Metrics ---- */

/* Whether the name is a model metric of one of the scenario's systems. */
static bool is_of_a_model(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct model *model = scenario->systems[i].model;
        if (model != NULL && metric_is_of_model(name, model)) {
            return true;
        }
    }
    return false;
}

/* The possible prefixes of a metric's name: the systems, and the workloads if there are several. */
static const char **owners_of_metrics(struct reader *reader, size_t *count) {
    const struct scenario *scenario = reader->scenario;
    const char **names =
        arena_alloc(&reader->source->arena, (scenario->workload_count + scenario->system_count + 1) * sizeof *names);
    *count = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        names[*count] = scenario->workloads[i].name;
        *count += *names[*count] != '\0';
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        names[(*count)++] = scenario->systems[i].name;
    }
    return names;
}

/* Metrics that are counted by system or node: "store/network.bytes", "store/1/network.bytes". */
static bool is_counted(const struct scenario *scenario, const char *name) {
    bool is = false;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        is = is || (scenario->systems[i].model != NULL && counted_is_known(name, scenario->systems[i].model));
    }
    return is;
}

static void check_counted(struct reader *reader, const cJSON *at, const char *name) {
    const struct scenario *scenario = reader->scenario;
    struct counted_metric found;
    if (!counted_find(name, scenario->systems, scenario->system_count, &found)) {
        const char *system = scenario->systems[0].name;
        reader_fail(reader, at,
                    "there is no system or node \"%.*s\" with this metric; expected one such as \"%s\" or \"%s/1\"",
                    (int)(strrchr(name, '/') - name), name, system, system);
    }
}

struct name_list {
    struct arena *arena;
    const char **items;
    uint32_t count, capacity;
};

static void add_name(void *context, const char *name) {
    struct name_list *list = context;
    list->items = arena_array_reserve(list->arena, list->items, list->count, &list->capacity, sizeof *list->items);
    list->items[list->count++] = arena_text(list->arena, name);
}

/* True, with a problem, if a name that the design lacks was probably meant as one of its metrics. */
static bool fail_design_metric(struct reader *reader, const cJSON *at, const char *name) {
    const struct scenario *scenario = reader->scenario;
    const char *slash = strrchr(name, '/'), *rest = slash != NULL ? slash + 1 : name;
    bool has_others = false;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has_others = has_others || scenario->workloads[i].kind != WORKLOAD_API;
    }
    uint32_t kind = OP_REQUEST;
    bool is_general =
        (metric_find(rest, &kind) != NULL && (kind == OP_REQUEST || has_others)) || is_of_a_model(scenario, rest);
    if (is_general) {
        return false;
    }
    struct name_list names = {.arena = &reader->source->arena};
    FOR_ADDITIONS(it, metric_additions, each) {
        (*it)->each(scenario->design, add_name, &names);
    }
    size_t count;
    const char **general = metric_list(&count);
    for (size_t i = 0; i < count; i++) {
        add_name(&names, general[i]);
    }
    free(general);
    const char *close = text_suggest(name, names.items, names.count);
    close = close != NULL && strcmp(close, name) != 0 ? close : NULL;
    reader_fail(reader, at,
                "unknown metric \"%.100s\"; expected one that spacelike run --json lists, such as \"%s\"%s%s%s", name,
                names.items[0], close != NULL ? "; did you mean \"" : "", close != NULL ? close : "",
                close != NULL ? "\"?" : "");
    return true;
}

bool reader_check_metric(struct reader *reader, const cJSON *metric, const char *name, enum unit *unit) {
    const struct scenario *scenario = reader->scenario;
    const char *slash = strchr(name, '/');
    const struct metric_scope scope = {scenario->design, scenario->workloads, scenario->workload_count};
    const struct metric *added = scenario->design != NULL ? metric_find_added(&scope, name) : NULL;
    size_t count = 0;
    if (added != NULL) {
        *unit = added->unit;
        return true;
    }
    if (scenario->design != NULL && fail_design_metric(reader, metric, name)) {
        return false;
    }
    if (slash != NULL && is_counted(scenario, strrchr(name, '/') + 1)) {
        check_counted(reader, metric, name);
        name = strrchr(name, '/') + 1;
    } else if (slash != NULL) {
        const char *whose = arena_format(&reader->source->arena, "%.*s", (int)(slash - name), name);
        const char **names = owners_of_metrics(reader, &count);
        bool is_known = false;
        for (size_t i = 0; i < count; i++) {
            is_known = is_known || strcmp(names[i], whose) == 0;
        }
        if (!is_known) {
            reader_fail_unknown(reader, metric, false, "workload or system", whose, names, count);
        }
        name = slash + 1;
    }
    if (!metric_is_known(name) && !is_of_a_model(scenario, name)) {
        const char **names = metric_list(&count);
        reader_fail_unknown(reader, metric, false, "metric", name, names, count);
        free(names);
        return false;
    }
    if (!has_extensions && metric_is_added(name)) {
        return reader_fail_extension(reader, metric, "metric", name);
    }
    if (metric_needs_objective(name) && !workloads_have_objective(scenario->workloads, scenario->workload_count)) {
        reader_fail(reader, metric,
                    "no workload has an error budget; expected an \"objective\" such as {\"share\": \"99.9%%\"} in it");
    }
    *unit = metric_unit(name);
    return true;
}

static void read_metric(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    cJSON *metric = cJSON_GetObjectItemCaseSensitive(item, "metric");
    const char *released = cJSON_IsString(metric) ? metric_released_name(metric->valuestring, reader->arena) : NULL;
    if (released != NULL && released != metric->valuestring) { /* the resolved scenario uses the released name */
        cJSON_SetValuestring(metric, released);
    }
    size_t mark = reader_enter(reader, "metric");
    enum unit unit;
    expectation->subject = reader_text(reader, metric, "the name of a metric");
    bool is_known = expectation->subject != NULL && reader_check_metric(reader, metric, expectation->subject, &unit);
    reader_leave(reader, mark);
    if (is_known) {
        read_bounds(reader, item, unit, expectation);
    }
}

void reader_check_window(struct reader *reader, const cJSON *at, const char *name) {
    const struct scenario *scenario = reader->scenario;
    uint32_t count = 0;
    const char **names =
        arena_alloc(&reader->source->arena, (scenario->fault_count + scenario->phase_count + 6) * sizeof *names);
    for (uint32_t i = 0; reader_window_words[i] != NULL; i++) {
        names[count++] = reader_window_words[i];
    }
    names[count++] = WINDOW_NORMAL;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        names[count++] = scenario->faults[i].name;
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        names[count++] = scenario->phases[i].name;
    }
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(names[i], name) == 0) {
            return;
        }
    }
    names[count] = WINDOW_AFTER_LOSS;
    reader_fail_unknown(reader, at, false, "window", name, names, count + !text_is_same(name, WINDOW_AFTER_LOSS));
}

static bool names_own_window(const struct scenario *scenario, const char *name) {
    bool does = false;
    for (uint32_t i = 0; i < scenario->fault_count + scenario->phase_count; i++) {
        does |= text_is_same(i < scenario->fault_count ? scenario->faults[i].name
                                                       : scenario->phases[i - scenario->fault_count].name,
                             name);
    }
    return does;
}

struct window_ends {
    sim_time from, to;
};

static void read_window(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    static const struct field ends_fields[] = {
        {.name = "from", .type = FIELD_DURATION, .offset = offsetof(struct window_ends, from), .is_required = true},
        {.name = "to", .type = FIELD_DURATION, .offset = offsetof(struct window_ends, to), .is_required = true},
        {.name = NULL}};
    static const struct object_type ends_type = {
        .name = "window", .what = "an object with \"from\" and \"to\"", .fields = ends_fields};
    const cJSON *window = json_get(item, "window");
    if (window == NULL) {
        return;
    }
    size_t mark = reader_enter(reader, "window");
    if (cJSON_IsString(window)) {
        expectation->window = arena_text(reader->arena, window->valuestring);
        expectation->is_after_loss = text_is_same(expectation->window, WINDOW_AFTER_LOSS) &&
                                     !names_own_window(reader->scenario, WINDOW_AFTER_LOSS);
        if (!expectation->is_after_loss) {
            reader_check_window(reader, window, expectation->window);
        }
    } else if (!cJSON_IsObject(window)) {
        reader_fail_expected(reader, window, "the name of a window, or {\"from\": \"10s\", \"to\": \"20s\"}");
    } else {
        struct window_ends ends = {0, 0};
        uint32_t before = reader->source->problems.count;
        reader_object(reader, &ends_type, window, &ends);
        if (reader->source->problems.count == before && ends.from >= ends.to) {
            reader_fail(reader, window, "the window ends before it starts; expected \"from\" before \"to\"");
        }
        expectation->from = ends.from;
        expectation->until = ends.to;
    }
    reader_leave(reader, mark);
}

/* ---- Faults ---- */

static void read_fault(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const struct scenario *scenario = reader->scenario;
    const cJSON *fault = json_get(item, "fault"), *touched = json_get(item, "touched");
    size_t mark = reader_enter(reader, "fault");
    expectation->subject = reader_text(reader, fault, "the name of a fault");
    const char **names = arena_alloc(&reader->source->arena, (scenario->fault_count + 1) * sizeof *names);
    bool is_known = expectation->subject == NULL;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        names[i] = scenario->faults[i].name;
        is_known = is_known || strcmp(names[i], expectation->subject) == 0;
    }
    if (!is_known) {
        reader_fail_unknown(reader, fault, false, "fault", expectation->subject, names, scenario->fault_count);
    }
    reader_leave(reader, mark);
    if (touched == NULL) {
        reader_fail(reader, item, "\"touched\" is missing; expected bounds such as {\"at_least\": 1}");
        return;
    }
    mark = reader_enter(reader, "touched");
    reader_object(reader, &bounds_type, touched, expectation);
    if (cJSON_IsObject(touched)) {
        read_bounds(reader, touched, UNIT_COUNT, expectation);
    }
    reader_leave(reader, mark);
}

/* ---- Labels ---- */

static void read_label(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const cJSON *label = json_get(item, "pacelc");
    size_t mark = reader_enter(reader, "pacelc");
    expectation->subject = reader_text(reader, label, "a PACELC label");
    if (expectation->subject != NULL && !pacelc_is_label(expectation->subject)) {
        reader_fail(reader, label,
                    "\"%s\" is not a PACELC label; expected \"PA\", \"PC\", \"P-\" or \"P?\", \"EL\", \"EC\" or "
                    "\"E?\", or both halves such as \"PA/EL\"",
                    expectation->subject);
    }
    reader_leave(reader, mark);
}

/* Rejects keys that belong to another kind of expectation: they would silently have no effect. */
static void check_extra(struct reader *reader, const cJSON *item, enum expectation_kind kind) {
    static const struct {
        const char *key;
        uint32_t kinds;
    } keys[] = {{"is", 1u << EXPECT_CHECK},
                {"of", 1u << EXPECT_CHECK},
                {"in", 1u << EXPECT_CHECK},
                {"within", 1u << EXPECT_CHECK},
                {"seeds", 1u << EXPECT_CHECK | 1u << EXPECT_PACELC | 1u << EXPECT_SOMETIMES},
                {"share", 1u << EXPECT_CHECK | 1u << EXPECT_PACELC},
                {"window", 1u << EXPECT_METRIC},
                {"at_least", 1u << EXPECT_METRIC},
                {"at_most", 1u << EXPECT_METRIC},
                {"equals", 1u << EXPECT_METRIC},
                {"touched", 1u << EXPECT_FAULT},
                {"rto", 1u << EXPECT_SURVIVE},
                {"rpo", 1u << EXPECT_SURVIVE},
                {"reconnect", 1u << EXPECT_SURVIVE},
                {"clients", 1u << EXPECT_METRIC},
                {"keys", 1u << EXPECT_METRIC | 1u << EXPECT_STAY},
                {"effect", (1u << EXPECT_SURVIVE) - 1},
                {"only_own_faults", (1u << EXPECT_SURVIVE) - 1}};
    static const struct {
        const char *noun, *expected;
    } kinds[] = {[EXPECT_CHECK] = {"check", "\"is\", \"seeds\" or \"share\""},
                 [EXPECT_METRIC] = {"metric", "\"window\" and bounds"},
                 [EXPECT_FAULT] = {"fault", "\"touched\" with bounds in it"},
                 [EXPECT_PACELC] = {"pacelc", "\"seeds\" or \"share\""},
                 [EXPECT_SOMETIMES] = {"state", "\"seeds\" or nothing"},
                 [EXPECT_SURVIVE] = {"loss", "\"rto\", \"rpo\" or \"reconnect\""},
                 [EXPECT_LOAD] = {"load", "bounds in expectations of their own"},
                 [EXPECT_STAY] = {"list of regions", "\"keys\" or nothing"}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const cJSON *extra = json_get(item, keys[i].key);
        if (extra != NULL && (keys[i].kinds & 1u << kind) == 0) {
            reader_fail(reader, extra, "\"%s\" does not apply to a %s; expected %s", keys[i].key, kinds[kind].noun,
                        kinds[kind].expected);
        }
    }
}

/* A run judges a check once. */
static void check_one_limit(struct reader *reader, const cJSON *item, const struct expectation *all, uint32_t last) {
    for (uint32_t i = 0; i < last && all[last].kind == EXPECT_CHECK && all[last].subject != NULL; i++) {
        if (all[i].within != all[last].within && all[i].subject != NULL &&
            strcmp(all[i].subject, all[last].subject) == 0) {
            reader_fail(reader, item, "%s has another time limit above; expected the same \"within\"", all[i].subject);
            return;
        }
    }
}

static void read_expectation(struct reader *reader, const cJSON *item, struct expectation *expectation) {
    const struct field *kind = reader_object(reader, &expectation_type, item, expectation);
    struct json_place place = json_place_of(&reader->source->places, item);
    expectation->line = place.line;
    expectation->column = place.column;
    if (kind == NULL) {
        return;
    }
    expectation->kind = (enum expectation_kind)(kind - expectation_fields);
    check_extra(reader, item, expectation->kind);
    if (expectation->kind == EXPECT_CHECK) {
        read_check(reader, item, expectation);
        read_check_options(reader, item, expectation);
    } else if (expectation->kind == EXPECT_METRIC) {
        read_metric(reader, item, expectation);
        read_window(reader, item, expectation);
        read_request_scope(reader, item, expectation);
        read_added(reader, &(struct reading_step){.kind = READING_METRIC, .item = item, .expectation = expectation});
    } else if (expectation->kind == EXPECT_FAULT) {
        read_fault(reader, item, expectation);
    } else if (expectation->kind == EXPECT_PACELC) {
        read_label(reader, item, expectation);
        read_check_options(reader, item, expectation);
    } else if (expectation->kind == EXPECT_SOMETIMES) {
        read_sometimes(reader, item, expectation);
        read_check_options(reader, item, expectation);
    } else {
        read_requirement(reader, item, expectation);
        read_request_scope(reader, item, expectation);
    }
}

void read_expectations(struct reader *reader, const cJSON *items) {
    if (items == NULL) {
        return;
    }
    size_t mark = reader_enter(reader, "expect");
    uint32_t count = reader_array(reader, items, 0, READER_MOST_ELEMENTS, "an array of expectations");
    if (count != UINT32_MAX) {
        struct expectation *expectations = reader_alloc(reader, count, sizeof *expectations);
        const cJSON *child = items->child;
        for (uint32_t i = 0; i < count; i++, child = child->next) {
            size_t inner = reader_enter_element(reader, i);
            read_expectation(reader, child, &expectations[i]);
            check_one_limit(reader, child, expectations, i);
            reader_leave(reader, inner);
        }
        check_requirements(reader, items, expectations, count);
        reader->scenario->expectations = expectations;
        reader->scenario->expectation_count = count;
    }
    reader_leave(reader, mark);
}
