#include "viz/run/saved/saved_run.h"

#include "sim/base/memory.h"
#include "sim/format/file.h"
#include "sim/scenario/designs.h"
#include "viz/run/saved/saved_summary.h"
#include "viz/run/saved/saved_timeline.h"

#include <errno.h>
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

/* Reads the whole file, and appends a NUL. */
static bool read_file(const struct saved_run *saved, const char *name, struct text *bytes, struct text *error) {
    struct text path = {0};
    path_of(saved, name, &path);
    bool is_good = file_read_bytes(path.bytes, SIZE_MAX, bytes);
    if (!is_good) {
        text_add(error, "%s: %s; expected a file written by spacelike run --out\n", path.bytes, strerror(errno));
    }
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
        const bool is_design = strcmp(word.bytes, "--design") == 0;
        if (is_set || is_salt || is_design) {
            at = next_word(at, &word);
            if (at == NULL) {
                break;
            }
        }
        if (is_set) {
            saved->sets[saved->set_count++] = strdup(word.bytes);
        } else if (is_design) {
            saved->sets[saved->set_count++] = memory_format(DESIGN_SETTING "%s", word.bytes);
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

enum { COLUMNS = 13, OF_KIND = 2, OF_INVOKED = 7, OF_COMPLETED = 8, OF_OUTCOME = 9, OF_SERVED_BY = 11 };

/* Splits a line at its commas; false if the number of fields is wrong. */
static bool cut(char *line, char *fields[COLUMNS]) {
    uint32_t count = 0;
    for (char *at = line; at != NULL; count++) {
        char *comma = strchr(at, ',');
        if (count == COLUMNS) {
            return false;
        }
        fields[count] = at;
        if (comma != NULL) {
            *comma++ = '\0';
        }
        at = comma;
    }
    return count == COLUMNS;
}

/* Empty: never. */
static bool take_time(const char *field, sim_time *time) {
    char *end;
    *time = field[0] != '\0' ? (sim_time)strtoll(field, &end, 10) : SIM_NEVER;
    return field[0] == '\0' || (*end == '\0' && *time >= 0);
}

static bool take_operation(char *line, const struct facts *facts, struct operation *operation) {
    char *fields[COLUMNS];
    bool has_kind = false, has_outcome = false;
    if (!cut(line, fields)) {
        return false;
    }
    operation->is_expiry = strcmp(fields[OF_KIND], EXPIRY_NAME) == 0;
    if (operation->is_expiry) {
        return true;
    }
    for (int kind = 0; kind < OPERATION_COUNT && !has_kind; kind++) {
        const char *name = operation_name((enum operation_kind)kind);
        has_kind = name != NULL && strcmp(name, fields[OF_KIND]) == 0;
        operation->kind = (uint8_t)kind;
    }
    for (int outcome = OUTCOME_OK; outcome <= OUTCOME_INFO && !has_outcome; outcome++) {
        has_outcome = strcmp(outcome_name((enum outcome)outcome), fields[OF_OUTCOME]) == 0;
        operation->outcome = (uint8_t)outcome;
    }
    operation->process = (uint32_t)strtoul(fields[1], NULL, 10);
    bool has_times = take_time(fields[OF_INVOKED], &operation->invoked) &&
                     take_time(fields[OF_COMPLETED], &operation->completed) &&
                     operation->invoked <= operation->completed;
    operation->served_by = saved_node(facts, fields[OF_SERVED_BY]);
    return has_kind && has_outcome && has_times;
}

static bool take_operations(struct saved_run *saved, struct facts *facts, struct text *error) {
    struct text bytes = {0};
    uint32_t number_of_line = 1, capacity = 0;
    bool is_good = read_file(saved, "ops.csv", &bytes, error);
    char *line = is_good ? bytes.bytes + strcspn(bytes.bytes, "\n") : NULL;
    while (is_good && *line != '\0' && line[1] != '\0') {
        char *start = line + 1;
        line = start + strcspn(start, "\n");
        bool is_last = *line == '\0';
        *line = '\0';
        number_of_line++;
        if (facts->operation_count == capacity) {
            capacity = capacity == 0 ? 1024 : 2 * capacity;
            saved->operations = memory_resize(saved->operations, capacity, sizeof *saved->operations);
        }
        struct operation *operation = &saved->operations[facts->operation_count++];
        memset(operation, 0, sizeof *operation);
        if (!take_operation(start, facts, operation)) {
            text_add(error, "%s/ops.csv:%u:1: expected an operation, with %d fields\n", saved->folder, number_of_line,
                     COLUMNS);
            is_good = false;
        }
        facts->operation_count -= operation->is_expiry; /* not an operation of a client */
        *line = is_last ? '\0' : '\n';
    }
    facts->operations = saved->operations;
    text_free(&bytes);
    return is_good;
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

/* The last column of the series has the stale reads. */
static bool take_series(const struct saved_run *saved, struct facts *facts, struct text *error) {
    struct text bytes = {0};
    bool is_good = read_file(saved, "series.csv", &bytes, error);
    uint32_t lines = 0;
    for (const char *at = bytes.bytes; is_good && *at != '\0'; at++) {
        lines += *at == '\n';
    }
    facts->stale = memory_new(lines + 1, sizeof *facts->stale);
    char *save = NULL, *line = is_good ? strtok_r(bytes.bytes, "\n", &save) : NULL;
    while (line != NULL && (line = strtok_r(NULL, "\n", &save)) != NULL) {
        if (facts->stale_count == 1) {
            take_duration(strtod(line, NULL), facts);
        }
        const char *last = strrchr(line, ',');
        facts->stale[facts->stale_count++] = last != NULL ? (uint32_t)strtoul(last + 1, NULL, 10) : 0;
    }
    text_free(&bytes);
    return is_good;
}

/* A line of pages.csv begins with the index of the load, its user, its region and the number of missing posts. */
static bool take_page(const char *line, struct saved_run *saved, const struct facts *facts) {
    struct judged_pages *pages = &saved->pages;
    const uint64_t index = strtoull(line, NULL, 10);
    const char *comma = strchr(line, ',');
    for (int i = 0; i < 2 && comma != NULL; i++) {
        comma = strchr(comma + 1, ',');
    }
    if (comma == NULL || index >= facts->operation_count || facts->operations[index].kind != OP_LOAD) {
        return false;
    }
    const struct operation *load = &facts->operations[index];
    if (pages->count > 0 && load->invoked < pages->items[pages->count - 1].load->invoked) {
        return false;
    }
    pages->items = memory_grow(pages->items, pages->count, sizeof *pages->items);
    pages->items[pages->count++] =
        (struct judged_page){.load = load, .has[PAGE_STALE] = strtoull(comma + 1, NULL, 10) > 0};
    return true;
}

/* A large feed saves only some of its operations, so that its pages cannot be found. Then there are none. */
static bool take_pages(struct saved_run *saved, struct facts *facts, struct text *error) {
    struct text bytes = {0};
    const bool is_good = read_file(saved, "pages.csv", &bytes, error);
    bool are_found = true;
    char *save = NULL;
    const char *line = is_good ? strtok_r(bytes.bytes, "\n", &save) : NULL;
    while (are_found && line != NULL && (line = strtok_r(NULL, "\n", &save)) != NULL) {
        are_found = take_page(line, saved, facts);
    }
    facts->pages = are_found && saved->pages.count > 0 ? &saved->pages : NULL;
    text_free(&bytes);
    return is_good;
}

static bool take_timeline(const struct saved_run *saved, struct facts *facts, struct text *error) {
    if (saved->timeline.tree == NULL) {
        facts->marks = saved_marks_of_operations(saved->summary.tree, facts);
        return true;
    }
    struct text bytes = {0};
    const bool is_read = read_file(saved, "timeline.csv", &bytes, error);
    const uint32_t damaged = is_read ? saved_timeline_read(saved->timeline.tree, bytes.bytes, facts) : 0;
    if (damaged != 0) {
        text_add(error, "%s/timeline.csv:%u:1: expected the next request, with 7 whole numbers\n", saved->folder,
                 damaged);
    }
    text_free(&bytes);
    return is_read && damaged == 0;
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
    if (!take_operations(saved, facts, error) || !take_series(saved, facts, error)) {
        return false;
    }
    if (!saved_has_same_clients(saved->summary.tree, facts)) {
        facts->client_regions = NULL;
    }
    saved_take_events(saved->summary.tree, facts);
    facts_take_hanging(facts);
    return take_timeline(saved, facts, error) && (!has_file(saved, "pages.csv") || take_pages(saved, facts, error));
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
        return replay->verdict == verdict ? (struct phrase){""}
                                          : phrase_of("The saved verdict is %s. This replay has the same events, but "
                                                      "they are now judged differently.",
                                                      was.text);
    }
    return phrase_of("This is not the saved run, whose verdict is %s. The replay follows today's rules, and has other "
                     "events, because %s has changed.",
                     was.text, saved->timeline.tree != NULL ? "the program" : "the scenario or the program");
}
