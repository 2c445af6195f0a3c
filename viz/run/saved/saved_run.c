#include "viz/run/saved/saved_run.h"

#include "sim/base/memory.h"
#include "sim/format/csv.h"
#include "sim/format/file.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/designs.h"
#include "viz/run/saved/saved_summary.h"
#include "viz/run/saved/saved_timeline.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { FORMAT = 1 }; /* version of summary.json and the files beside it */

static void path_of(const struct saved_run *saved, const char *name, struct text *path) {
    text_add(path, "%s/%s", saved->folder, name);
}

static bool has_file(const struct saved_run *saved, const char *name) {
    struct text path = {0};
    path_of(saved, name, &path);
    const bool is_there = access(path.bytes, F_OK) == 0;
    text_free(&path);
    return is_there;
}

static bool read_table(struct saved_run *saved, const char *name, const char *const *columns,
                       void (*take)(struct saved_run *, struct csv_table *, struct facts *), struct facts *facts,
                       struct text *error) {
    struct text path = {0};
    const char *problem;
    size_t length;
    path_of(saved, name, &path);
    char *text = file_read(path.bytes, SIZE_MAX / 4, &length, &problem);
    bool is_good = text != NULL;
    if (is_good) {
        struct csv_table table;
        csv_table_open(&table, text, length, columns);
        take(saved, &table, facts);
        is_good = csv_table_close(&table, path.bytes, error);
    } else {
        text_add(error, "%s: %s; expected a file written by spacelike run --out\n", path.bytes, problem);
    }
    free(text);
    text_free(&path);
    return is_good;
}

/* ---- Identifying the run ---- */

/* The next word of a command, as a POSIX shell reads it. The summary never contains double quotes. */
static const char *next_word(const char *at, struct text *word) {
    bool in_quotes = false;
    word->length = 0;
    text_add_bytes(word, "", 0);
    at += strspn(at, " ");
    if (*at == '\0') {
        return NULL;
    }
    for (; *at != '\0' && (in_quotes || *at != ' '); at++) {
        if (*at == '\'') {
            in_quotes = !in_quotes;
        } else {
            at += !in_quotes && *at == '\\' && at[1] != '\0';
            text_add_bytes(word, at, 1);
        }
    }
    return at;
}

static void take_replay(struct saved_run *saved, const char *replay) {
    struct text word = {0};
    saved->sets = memory_new(strlen(replay) / 6 + 1, sizeof *saved->sets); /* each " --set" takes 6 bytes */
    for (const char *at = replay; (at = next_word(at, &word)) != NULL;) {
        bool is_set = strcmp(word.bytes, "--set") == 0, is_salt = strcmp(word.bytes, "--tie-salt") == 0;
        const bool is_design = strcmp(word.bytes, "--design") == 0, is_case = strcmp(word.bytes, "--case") == 0;
        if (is_set || is_salt || is_design || is_case) {
            at = next_word(at, &word);
            if (at == NULL) {
                break;
            }
        }
        if (is_set) {
            saved->sets[saved->set_count++] = strdup(word.bytes);
        } else if (is_design) {
            saved->sets[saved->set_count++] = memory_format(DESIGN_SETTING "%s", word.bytes);
        } else if (is_case) {
            saved->sets[saved->set_count++] = memory_format(CASE_SETTING "%s", word.bytes);
        } else if (is_salt) {
            saved->tie_salt = strtoull(word.bytes, NULL, 10);
        }
    }
    text_free(&word);
}

static bool take_seed(struct saved_run *saved, const cJSON *seed) {
    const char *text = cJSON_GetStringValue(seed);
    char *end;
    if (text == NULL) {
        return stored_json_whole(&saved->summary, seed, &saved->seed);
    }
    saved->seed = strtoull(text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0';
}

static void take_summary(struct saved_run *saved) {
    struct stored_json *summary = &saved->summary;
    const cJSON *root = summary->tree;
    const char *scenario = cJSON_GetStringValue(json_get(root, "scenario"));
    const char *trace = cJSON_GetStringValue(json_get(root, "trace_hash"));
    const char *replay = cJSON_GetStringValue(json_get(root, "replay"));
    if (scenario == NULL || trace == NULL || replay == NULL) {
        stored_json_fail(summary, root, root, "a summary of a run, with scenario, seed, trace_hash and replay");
    } else if (!take_seed(saved, json_get(root, "seed"))) {
        stored_json_fail(summary, root, json_get(root, "seed"), "a seed, a whole number from 0 to 2^64 - 1");
    } else if (stored_json_check_format(summary, root, "schema", "summary of a run", FORMAT)) {
        saved->scenario = strdup(scenario);
        saved->trace_hash = strtoull(trace, NULL, 16);
        take_replay(saved, replay);
    }
}

static bool read_timeline(struct saved_run *saved, struct text *error) {
    struct stored_json *timeline = &saved->timeline;
    struct text path = {0};
    path_of(saved, "timeline.json", &path);
    bool is_good = stored_json_read(timeline, path.bytes, "a file written by spacelike run --out", error);
    text_free(&path);
    if (is_good) {
        stored_json_check_format(timeline, timeline->tree, "schema", "timeline of a run", SAVED_TIMELINE_FORMAT);
        is_good = stored_json_is_good(timeline, error);
    }
    if (is_good && strtoull(saved_text(timeline->tree, "trace_hash"), NULL, 16) != saved->trace_hash) {
        stored_json_free(timeline); /* an earlier release has since saved another run in this folder */
    }
    return is_good;
}

struct saved_run *saved_run_read(const char *folder, struct text *error) {
    struct saved_run *saved = memory_new(1, sizeof *saved);
    struct text path = {0};
    saved->folder = memory_text(folder);
    path_of(saved, "summary.json", &path);
    bool is_good = stored_json_read(&saved->summary, path.bytes, "a file written by spacelike run --out", error);
    if (is_good) {
        take_summary(saved);
        is_good = stored_json_is_good(&saved->summary, error);
    }
    text_free(&path);
    if (!is_good || (has_file(saved, "timeline.json") && !read_timeline(saved, error))) {
        saved_run_free(saved);
        return NULL;
    }
    return saved;
}

void saved_run_free(struct saved_run *saved) {
    if (saved != NULL) {
        for (uint32_t i = 0; i < saved->set_count; i++) {
            free(saved->sets[i]);
        }
        free(saved->sets);
        free(saved->operations);
        free(saved->scenario);
        free(saved->folder);
        stored_json_free(&saved->summary);
        stored_json_free(&saved->timeline);
        free(saved->pages.items);
        free(saved);
    }
}

/* ---- Operations ---- */

enum { OF_PROCESS, OF_KIND, OF_INVOKED, OF_COMPLETED, OF_OUTCOME, OF_SERVED_BY };
static const char *const operation_columns[] = {"process", "kind",      "invoked_ns", "completed_ns",
                                                "outcome", "served_by", NULL};

/* Empty: never. */
static bool take_time(struct csv_table *table, uint32_t column, sim_time *time) {
    uint64_t number = SIM_NEVER;
    const bool is_good =
        *csv_table_text(table, column) == '\0' || csv_table_unsigned(table, column, INT64_MAX, &number);
    *time = (sim_time)number;
    return is_good;
}

static bool take_operation(struct csv_table *table, const struct facts *facts, struct operation *operation) {
    bool has_kind = false, has_outcome = false;
    int64_t process = 0;
    for (int kind = 0; kind < OPERATION_COUNT && !has_kind; kind++) {
        const char *name = operation_name((enum operation_kind)kind);
        has_kind = name != NULL && strcmp(name, csv_table_text(table, OF_KIND)) == 0;
        operation->kind = (uint8_t)kind;
    }
    for (int outcome = OUTCOME_OK; outcome <= OUTCOME_INFO && !has_outcome; outcome++) {
        has_outcome = strcmp(outcome_name((enum outcome)outcome), csv_table_text(table, OF_OUTCOME)) == 0;
        operation->outcome = (uint8_t)outcome;
    }
    const bool has_numbers = csv_table_integer(table, OF_PROCESS, &process) &&
                             take_time(table, OF_INVOKED, &operation->invoked) &&
                             take_time(table, OF_COMPLETED, &operation->completed);
    operation->process = (uint32_t)process;
    operation->served_by = saved_node(facts, csv_table_text(table, OF_SERVED_BY));
    return has_numbers && (has_kind || csv_table_fail(table, OF_KIND, "a kind of operation, such as read")) &&
           (has_outcome || csv_table_fail(table, OF_OUTCOME, "ok, fail or info")) &&
           (operation->invoked <= operation->completed ||
            csv_table_fail(table, OF_COMPLETED, "a time after the invocation"));
}

static void take_operations(struct saved_run *saved, struct csv_table *table, struct facts *facts) {
    uint32_t capacity = 0;
    while (csv_table_next(table)) {
        struct operation operation = {0};
        const bool is_of_client = strcmp(csv_table_text(table, OF_KIND), EXPIRY_NAME) != 0;
        if (is_of_client && take_operation(table, facts, &operation)) {
            saved->operations =
                memory_reserve(saved->operations, facts->operation_count, &capacity, sizeof *saved->operations);
            saved->operations[facts->operation_count++] = operation;
        }
    }
    facts->operations = saved->operations;
}

/* ---- The rest ---- */

/* The series has 200 slices, so it gives the duration of a run whose scenario was lost or edited. */
static void take_duration(double slice_s, struct facts *facts) {
    enum { SLICES = 200 };
    if (slice_s >= 1e-9 && slice_s < 1e7 && llround(slice_s * 1e9) != facts->duration / SLICES) {
        facts->duration = facts->load_ends = llround(slice_s * 1e9) * SLICES;
        facts->warmup = 0;
        facts->phase_count = 0;
    }
}

enum { OF_FROM, OF_STALE_READS };
static const char *const series_columns[] = {"from_s", "stale_reads", NULL};

static void take_series(struct saved_run *saved, struct csv_table *table, struct facts *facts) {
    (void)saved;
    uint32_t capacity = 0;
    uint64_t stale;
    while (csv_table_next(table) && csv_table_unsigned(table, OF_STALE_READS, UINT32_MAX, &stale)) {
        char *end;
        const double from_s = strtod(csv_table_text(table, OF_FROM), &end);
        if (*end != '\0') {
            csv_table_fail(table, OF_FROM, "seconds with a decimal point");
        } else if (facts->stale_count == 1) {
            take_duration(from_s, facts);
        }
        facts->stale = memory_reserve(facts->stale, facts->stale_count, &capacity, sizeof *facts->stale);
        facts->stale[facts->stale_count++] = (uint32_t)stale;
    }
}

enum { OF_INDEX, OF_MISSING };
static const char *const page_columns[] = {"index", "missing", NULL};

static bool take_page(struct csv_table *table, struct judged_pages *pages, const struct facts *facts) {
    uint64_t index, missing;
    if (!csv_table_unsigned(table, OF_INDEX, UINT64_MAX, &index) ||
        !csv_table_unsigned(table, OF_MISSING, UINT64_MAX, &missing) || index >= facts->operation_count ||
        facts->operations[index].kind != OP_LOAD) {
        return false;
    }
    const struct operation *load = &facts->operations[index];
    if (pages->count > 0 && load->invoked < pages->items[pages->count - 1].load->invoked) {
        return false;
    }
    pages->items = memory_grow(pages->items, pages->count, sizeof *pages->items);
    pages->items[pages->count++] = (struct judged_page){.load = load, .has[PAGE_STALE] = missing > 0};
    return true;
}

/* A large feed saves only some of its operations, so that its pages cannot be found. Then there are none. */
static void take_pages(struct saved_run *saved, struct csv_table *table, struct facts *facts) {
    bool are_found = true;
    while (are_found && csv_table_next(table)) {
        are_found = take_page(table, &saved->pages, facts);
    }
    facts->pages = are_found && saved->pages.count > 0 ? &saved->pages : NULL;
}

static void take_marks(struct saved_run *saved, struct csv_table *table, struct facts *facts) {
    saved_timeline_read(saved->timeline.tree, table, facts);
}

static bool take_timeline(struct saved_run *saved, struct facts *facts, struct text *error) {
    if (saved->timeline.tree == NULL) {
        facts->marks = saved_marks_of_operations(saved->summary.tree, facts);
        return true;
    }
    return read_table(saved, "timeline.csv", saved_timeline_columns, take_marks, facts, error);
}

static bool saved_metric(const void *context, const char *name, double *value) {
    const struct saved_run *saved = context;
    const cJSON *metrics = json_get(saved->summary.tree, "metrics");
    char in_feed[64];
    if (json_get(metrics, name) == NULL && metric_name_in_feed(name, in_feed, sizeof in_feed)) {
        name = in_feed;
    }
    *value = cJSON_GetNumberValue(json_get(json_get(metrics, name), "all"));
    return !isnan(*value);
}

static bool take_files(struct saved_run *saved, struct facts *facts, struct text *error) {
    if (!read_table(saved, "ops.csv", operation_columns, take_operations, facts, error) ||
        !read_table(saved, "series.csv", series_columns, take_series, facts, error)) {
        return false;
    }
    if (!saved_has_same_clients(saved->summary.tree, facts)) {
        facts->client_regions = NULL;
    }
    saved_take_events(saved->summary.tree, facts);
    facts_take_hanging(facts);
    return take_timeline(saved, facts, error) &&
           (!has_file(saved, "pages.csv") || read_table(saved, "pages.csv", page_columns, take_pages, facts, error));
}

struct facts *saved_run_facts(struct saved_run *saved, const struct run *run, struct text *error) {
    const cJSON *summary = saved->summary.tree;
    struct facts *facts = run != NULL ? facts_of_prepared(run) : memory_new(1, sizeof *facts);
    if (run != NULL) {
        facts_take_consistency(facts, run->scenario, saved_metric, saved);
    } else {
        facts->duration = facts->load_ends = SIM_SECOND; /* until the series gives it */
    }
    facts->title = saved_text(summary, "title");
    facts->seed = saved->seed;
    facts->verdict = saved_verdict(summary);
    saved_take_findings(summary, &saved->findings);
    facts->findings = &saved->findings;
    facts_take_staleness(facts, saved_metric, saved);
    if (!take_files(saved, facts, error)) {
        facts_free(facts);
        return NULL;
    }
    return facts;
}

/* ---- A replay ---- */

struct phrase saved_run_difference(const struct saved_run *saved, const struct run *replay) {
    const enum verdict verdict = saved_verdict(saved->summary.tree);
    const struct phrase was = findings_verdict(verdict, 0);
    if (replay->trace_hash == saved->trace_hash) {
        return result_verdict(replay->result) == verdict
                   ? (struct phrase){""}
                   : phrase_of("The saved verdict is %s. This replay has the same events, but "
                               "they are now judged differently.",
                               was.text);
    }
    return phrase_of("This is not the saved run, whose verdict is %s. The replay follows today's rules, and has other "
                     "events, because %s has changed.",
                     was.text, saved->timeline.tree != NULL ? "the program" : "the scenario or the program");
}
