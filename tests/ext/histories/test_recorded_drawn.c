/* Reads and judges many random histories, and compares all output with tests/data/judged: for each kind of history,
 * counts of verdicts and anomalies, and a hash of all texts. Histories of a correct store must not be violated. Whether
 * the other verdicts are right is the subject of recorded_random and related tests.
 *
 * To see what changed behind a hash, run this before and after the change with SPACELIKE_TEXTS=FOLDER, and compare the
 * two folders. They contain every history with its options and results. */
#include "tests/ext/histories/recorded_drawn.h"
#include "tests/ext/histories/recorded_strict.h"

#include "sim/ext/models/transaction/anomaly.h"
#include "sim/ext/models/transaction/txn.h"

#include <inttypes.h>
#include <string.h>

#include "tests/support/check_main.h"

/* ---- Results as text --------------------------------------------------------------------------------------------- */

struct tally {
    int verdicts[3], unreadable;
    int wrong; /* number (from 1) of a correct store's history that was judged violated; 0: none */
    struct {
        const char *name;
        uint64_t count;
    } anomalies[64];
};

static const char *or_empty(const char *text) {
    return text != NULL ? text : "";
}

static void print_datum(struct text *out, struct document *document, const struct datum *datum, bool has_parts) {
    if (datum == NULL) {
        text_add(out, " -");
        return;
    }
    value_id id = datum_value(document, datum);
    const struct value *value = &document->values.items[id];
    text_add(out, " %u:%u/%d%s=", datum->line, datum->column, (int)value->kind, datum->is_tuple ? "/tuple" : "");
    text_add_bytes(out, value->text, value->length);
    int64_t integer;
    if (datum_integer(document, datum, &integer)) {
        text_add(out, "=%" PRId64, integer);
    }
    for (uint32_t i = 0; has_parts && i < datum->count; i++) {
        print_datum(out, document, datum_at(document, datum, i), true);
    }
}

static void print_operations(struct text *out, struct recorded *recorded) {
    text_add(out, "%u events, %u skipped, %u data\n", recorded->event_count, recorded->skipped,
             recorded->document.count);
    for (uint32_t i = 0; i < recorded->count; i++) {
        const struct recorded_operation *operation = &recorded->operations[i];
        const struct datum *data[] = {operation->function, operation->key, operation->argument, operation->result};
        char line[RECORDED_LINE_BYTES];
        text_add(out, "%s; column %u, from %u to %u:", recorded_describe(recorded, i, line), operation->event->column,
                 operation->invoked, operation->completed);
        for (int d = 0; d < 4; d++) {
            print_datum(out, &recorded->document, data[d], true);
        }
        text_add(out, "\n");
    }
}

static void print_witness(struct text *out, const struct witness *witness) {
    text_add(out, "picture: %s; %s; %s; %u left out, %u in order\n", witness->what, witness->after, witness->values,
             witness->left_out, witness->path_count);
    for (const struct witness_bar *bar = witness->bars; bar < witness->bars + witness->count; bar++) {
        text_add(out, "  %s %s, %" PRId64 " to %" PRId64 ", place %u, kind %d%s%s\n", bar->client, bar->label,
                 bar->from, bar->to, bar->place, (int)bar->kind, bar->is_culprit ? ", culprit" : "",
                 bar->is_in_conflict ? ", in conflict" : "");
    }
}

static void print_judgement(struct text *out, const struct judgement *judgement, struct tally *tally) {
    tally->verdicts[judgement->verdict]++;
    text_add(out, "%s, %" PRIu64 " operations\n%s\n", verdict_name(judgement->verdict), judgement->looked_at,
             or_empty(judgement->note.bytes));
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        const struct history_finding *finding = &judgement->findings[i];
        text_add(out, "%s (%" PRIu64 ") %s: ", finding->name, finding->count, or_empty(finding->breaks));
        if (!anomaly_explain(finding->name, out)) {
            text_add(out, "no explanation");
        }
        text_add(out, "\n%s\n", or_empty(finding->example.bytes));
        int row = 0;
        while (tally->anomalies[row].name != NULL && strcmp(tally->anomalies[row].name, finding->name) != 0) {
            row++;
        }
        tally->anomalies[row].name = finding->name;
        tally->anomalies[row].count += finding->count;
    }
    if (judgement->witness.count > 0) {
        print_witness(out, &judgement->witness);
    }
}

static void print_error(struct text *out, const struct read_error *error, struct tally *tally) {
    tally->unreadable++;
    text_add(out, "%u:%u: %s\n", error->line, error->column, error->text);
}

static void print_options(FILE *file, const struct judge_options *options) {
    fprintf(file,
            "%s, %s, %s, initial %s, strict %d, keyed %d, unordered %d, drained %d, final %d, linearizable %d, "
            "total %" PRId64 ", negative %d, group %u, steps %" PRIu64 "\n",
            judge_model_names[options->model], judge_register_level_name(options->register_level),
            judge_level_names[options->level], or_empty(options->initial), options->is_strict, options->is_keyed,
            options->is_unordered, options->is_drained, options->is_final, options->is_linearizable, options->total,
            options->allows_negative_balances, options->group, options->max_steps);
}

/* ---- One history ------------------------------------------------------------------------------------------------- */

static bool is_decided_in(struct recorded *recorded, struct judge_options options, uint64_t steps) {
    struct judgement judgement;
    struct read_error error;
    options.max_steps = steps;
    bool is_decided = judge(recorded, &options, &judgement, &error) && judgement.verdict != VERDICT_INCONCLUSIVE;
    judgement_free(&judgement);
    return is_decided;
}

/* A search that loses one of its shortcuts gives the same verdict, but needs a larger budget for it. */
static uint64_t steps_needed(struct recorded *recorded, const struct judge_options *options) {
    uint64_t low = 0, high = 1;
    for (; !is_decided_in(recorded, *options, high); high *= 8) {
        low = high;
        if (high > 30000) {
            return 0;
        }
    }
    while (high - low > 1) {
        uint64_t middle = (low + high) / 2;
        *(is_decided_in(recorded, *options, middle) ? &high : &low) = middle;
    }
    return high;
}

/* The judge tries each way to explain repeated values, which can take seconds. Returns the number of ways, or 0 if
 * there are so many that the judge tries none. */
static uint64_t ways_of(struct recorded *recorded, const struct judge_options *options) {
    struct txn_history history = {.recorded = recorded, .options = options};
    struct txn_way way = {.count = 1};
    struct read_error error;
    if (options->model == JUDGE_RW_REGISTER) {
        txn_read_history(&history, &way, &error);
        txn_free_history(&history);
    }
    return way.count;
}

static void read_data(const struct drawn *drawn, struct text *out, struct tally *tally) {
    struct document document;
    struct read_error error = {0};
    memset(&document, 0x5a, sizeof document); /* the reader must initialise every field */
    enum syntax syntax = drawn->format == FORMAT_JSON ? SYNTAX_JSON : SYNTAX_EDN;
    if (document_read(&document, drawn->file.bytes, drawn->file.length, syntax, &error)) {
        for (uint32_t i = 0; i < document.root_count; i++) {
            const struct datum *datum = &document.data[document.first + i];
            char shown[12];
            print_datum(out, &document, datum, true);
            text_add(out, " shown as %s\n",
                     values_show(&document.values, datum_value(&document, datum), shown, 3 + i * 2 % 9));
        }
    } else {
        print_error(out, &error, tally);
    }
    document_free(&document);
    document_free(&document); /* it is empty now */
}

static void read_and_judge(const struct drawn *drawn, bool lists_operations, bool counts_steps, struct text *out,
                           struct tally *tally) {
    struct recorded recorded;
    struct judgement judgement = {0};
    struct read_error error = {0};
    memset(&recorded, 0x5a, sizeof recorded); /* the reader must initialise every field */
    bool is_read = recorded_read(&recorded, drawn->file.bytes, drawn->file.length, &error);
    if (is_read && lists_operations) {
        print_operations(out, &recorded);
    }
    uint64_t ways = is_read ? ways_of(&recorded, &drawn->options) : 1;
    if (ways > 40) {
        text_add(out, "not judged: %" PRIu64 " ways\n", ways);
    } else if (is_read && judge(&recorded, &drawn->options, &judgement, &error)) {
        text_add(out, "%s, %u operations in %u events: ", judge_register_level_name(drawn->options.register_level),
                 recorded.count, recorded.event_count);
        print_judgement(out, &judgement, tally);
        if (counts_steps && ways <= 4 && judgement.verdict != VERDICT_INCONCLUSIVE) {
            text_add(out, "needs %" PRIu64 " steps\n", steps_needed(&recorded, &drawn->options));
        }
    } else {
        print_error(out, &error, tally);
    }
    judgement_free(&judgement);
    recorded_free(&recorded);
    judgement_free(&judgement); /* both are empty now */
    recorded_free(&recorded);
}

/* ---- Kinds of histories ------------------------------------------------------------------------------------------ */

static const struct recipe recipes[] = {
    {"small", 300, 2, 9, 4, false, false, FLAW_NONE, FOCUS_NONE},
    {"odd values", 250, 1, 4, 3, false, false, FLAW_VALUES, FOCUS_NONE},
    {"keyed", 80, 2, 24, 4, true, false, FLAW_NONE, FOCUS_NONE},
    {"keyed, odd values", 80, 1, 4, 3, true, false, FLAW_VALUES, FOCUS_NONE},
    {"damaged", 20, 1, 4, 3, false, false, FLAW_BYTES, FOCUS_NONE},
    {"medium", 100, 10, 28, 8, false, false, FLAW_NONE, FOCUS_NONE},
    {"large", 16, 40, 90, 14, false, false, FLAW_NONE, FOCUS_NONE},
    {"large, keyed", 4, 60, 99, 16, true, false, FLAW_NONE, FOCUS_NONE},
    {"tables or sessions", 60, 2, 16, 4, false, true, FLAW_NONE, FOCUS_NONE},
    {"lagging", 200, 5, 16, 5, false, false, FLAW_NONE, FOCUS_LAG},
    {"lagging, keyed", 30, 10, 40, 5, true, false, FLAW_NONE, FOCUS_LAG},
    {"lagging, large", 20, 30, 70, 12, false, false, FLAW_NONE, FOCUS_LAG},
    {"frozen", 8, 50, 90, 6, false, false, FLAW_NONE, FOCUS_FROZEN},
    {"tangled", 25, 16, 50, 16, false, false, FLAW_NONE, FOCUS_TANGLED},
    {"unanswered", 100, 8, 24, 6, false, false, FLAW_NONE, FOCUS_DOUBT},
    {"long", 1, 550, MOST_CALLS, 3, false, false, FLAW_NONE, FOCUS_NONE},
};

/* Models with more rules get more histories. */
static const int weights[JUDGE_MODEL_COUNT] = {
    [JUDGE_REGISTER] = 2,    [JUDGE_CAS_REGISTER] = 2, [JUDGE_MULTI_REGISTER] = 1,
    [JUDGE_KV] = 2,          [JUDGE_MUTEX] = 1,        [JUDGE_QUEUE] = 4,
    [JUDGE_SET] = 1,         [JUDGE_SET_FULL] = 1,     [JUDGE_COUNTER] = 1,
    [JUDGE_LIST_APPEND] = 2, [JUDGE_RW_REGISTER] = 6,  [JUDGE_BANK] = 1,
    [JUDGE_LONG_FORK] = 1,   [JUDGE_UNIQUE_IDS] = 1,   [JUDGE_LOG] = 3};

static const struct syntax_recipe {
    const char *name;
    int histories;
    enum format format;
    bool has_events; /* otherwise any data */
} syntaxes[] = {
    {"EDN data", 6000, FORMAT_EDN, false},
    {"JSON data", 3000, FORMAT_JSON, false},
    {"EDN events", 2500, FORMAT_EDN, true},
    {"JSON events", 600, FORMAT_JSON, true},
    {"logs", 3000, FORMAT_LOG, true},
    {"tables", 2000, FORMAT_TABLE, true},
    {"lines of sessions", 2000, FORMAT_LINES, true},
    {"JSON of sessions", 1500, FORMAT_SESSIONS, true},
};

enum { SYNTAX_FILE = JUDGE_MODEL_COUNT }; /* the other files are numbered like their models */

static const char *file_name(int file) {
    return file == SYNTAX_FILE ? "syntax" : judge_model_names[file];
}

static int kinds_of(int file) {
    return file == SYNTAX_FILE ? sizeof syntaxes / sizeof syntaxes[0] : sizeof recipes / sizeof recipes[0];
}

static const char *kind_name(int file, int kind) {
    return file == SYNTAX_FILE ? syntaxes[kind].name : recipes[kind].name;
}

static bool searches(int file) {
    return file == JUDGE_MULTI_REGISTER || file == JUDGE_KV || file == JUDGE_QUEUE || file == JUDGE_RW_REGISTER;
}

static int histories_of(int file, int kind) {
    if (file == SYNTAX_FILE) {
        return syntaxes[kind].histories;
    }
    bool has_own_format = file <= JUDGE_CAS_REGISTER || file == JUDGE_KV || file == JUDGE_RW_REGISTER;
    bool has_transactions = file == JUDGE_LIST_APPEND || file == JUDGE_RW_REGISTER;
    const bool has_focus[] = {[FOCUS_NONE] = true,
                              [FOCUS_LAG] = file <= JUDGE_CAS_REGISTER || has_transactions || searches(file),
                              [FOCUS_FROZEN] = has_transactions,
                              [FOCUS_TANGLED] = file == JUDGE_RW_REGISTER,
                              [FOCUS_DOUBT] = searches(file) && !has_transactions};
    bool fits = has_focus[recipes[kind].focus] && (has_own_format || !recipes[kind].has_own_format);
    return fits ? recipes[kind].histories * weights[file] : 0;
}

/* Readers must not read past the end of a file. This puts plausible input there, so that such a read changes the
 * result. */
static void add_bait(struct drawn *drawn) {
    size_t length = drawn->file.length;
    drawn_say(drawn, &drawn->file, "< |\n|\"|\\|u0041|0041|7|a|n|,|:|(|)|[|]|{|_|#|\r|-|\xbf>");
    text_add(&drawn->file, "\"a\" 1\n");
    drawn->file.length = length;
}

static void judge_one(struct drawn *drawn, int file, int kind, int number, struct text *out, struct tally *tally) {
    uint64_t key = draw_key(hash_text(file_name(file)), DRAW_TEST, hash_text(kind_name(file, kind)));
    struct draw draw = draw_at(key, (uint64_t)number);
    if (file == SYNTAX_FILE) {
        drawn_syntax(drawn, draw, syntaxes[kind].format, syntaxes[kind].has_events);
    } else {
        drawn_history(drawn, draw, (enum judge_model)file, &recipes[kind]);
    }
    add_bait(drawn);
    text_add_bytes(out, "", 0); /* it outlives the history */
    strict_begin();
    int failed = tally->verdicts[VERDICT_VIOLATED];
    if (file == SYNTAX_FILE && !syntaxes[kind].has_events) {
        read_data(drawn, out, tally);
    } else if (file == SYNTAX_FILE) {
        read_and_judge(drawn, true, false, out, tally);
    } else {
        /* Judging strips the keys from values, so it can be repeated only if the values have no keys. */
        bool counts_steps = searches(file) && drawn->call_count < 100 && !recipes[kind].is_keyed &&
                            (number % 2 == 0 || recipes[kind].focus >= FOCUS_TANGLED);
        read_and_judge(drawn, recipes[kind].has_own_format, counts_steps, out, tally);
    }
    strict_end();
    if (drawn->is_correct && tally->verdicts[VERDICT_VIOLATED] > failed) {
        tally->wrong = number + 1;
    }
}

static void summarize(struct text *out, const char *name, int count, const struct tally *tally, uint64_t hash) {
    text_add(out, "%s: %d files, %d hold, %d violated, %d inconclusive, %d unreadable; hash %016" PRIx64 "\n", name,
             count, tally->verdicts[VERDICT_HOLDS], tally->verdicts[VERDICT_VIOLATED],
             tally->verdicts[VERDICT_INCONCLUSIVE], tally->unreadable, hash);
    for (int i = 0; tally->anomalies[i].name != NULL; i++) {
        text_add(out, "  %s: %" PRIu64 "\n", tally->anomalies[i].name, tally->anomalies[i].count);
    }
}

static void judge_kind(struct drawn *drawn, int file, int kind, FILE *texts, struct text *summary) {
    struct tally tally = {0};
    struct text out = {0};
    uint64_t hash = 0;
    for (int number = 0; number < histories_of(file, kind); number++) {
        out.length = 0;
        judge_one(drawn, file, kind, number, &out, &tally);
        hash = hash_add(hash, hash_bytes(out.bytes, out.length));
        if (texts != NULL) {
            fprintf(texts, "==== %s %d: ", kind_name(file, kind), number + 1);
            print_options(texts, &drawn->options);
            fwrite(drawn->file.bytes, 1, drawn->file.length, texts);
            fputs(tally.wrong == number + 1 ? "\n---- wrong:\n" : "\n----\n", texts);
            fwrite(out.bytes, 1, out.length, texts);
        }
    }
    text_free(&out);
    summarize(summary, kind_name(file, kind), histories_of(file, kind), &tally, hash);
    ck_assert_msg(tally.wrong == 0 || texts != NULL, "%s, %s %d: the history of a correct store is violated",
                  file_name(file), kind_name(file, kind), tally.wrong);
}

static FILE *open_file(const char *root, const char *folder, int file, const char *mode) {
    char path[4096];
    snprintf(path, sizeof path, "%s%s/%s.txt", root, folder, file_name(file));
    FILE *opened = fopen(path, mode);
    ck_assert_msg(opened != NULL, "cannot open %s", path);
    return opened;
}

START_TEST(drawn_histories_have_the_stored_results) {
    static struct drawn drawn;
    const char *folder = getenv("SPACELIKE_TEXTS");
    bool rewrites = getenv("SPACELIKE_REWRITE") != NULL;
    FILE *texts = folder != NULL ? open_file(folder, "", _i, "w") : NULL;
    FILE *stored = open_file(or_empty(getenv("TEST_ROOT")), "/data/judged", _i, rewrites ? "w" : "r");
    for (int kind = 0; kind < kinds_of(_i); kind++) {
        if (histories_of(_i, kind) == 0) {
            continue;
        }
        struct text summary = {0};
        char expected[4096] = "";
        judge_kind(&drawn, _i, kind, texts, &summary);
        if (rewrites) {
            fputs(summary.bytes, stored);
        } else if (texts == NULL) {
            size_t length = fread(expected, 1, summary.length, stored);
            ck_assert_msg(length == summary.length && strcmp(expected, summary.bytes) == 0,
                          "data/judged/%s.txt has\n%s\nand not\n%s", file_name(_i), expected, summary.bytes);
        }
        text_free(&summary);
    }
    ck_assert(rewrites || texts != NULL || fgetc(stored) == EOF);
    ck_assert(fclose(stored) == 0 && (texts == NULL || fclose(texts) == 0));
    drawn_free(&drawn);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("recorded_drawn");
    TCase *cases = tcase_create("drawn");
    tcase_add_loop_test(cases, drawn_histories_have_the_stored_results, 0, SYNTAX_FILE + 1);
    suite_add_tcase(suite, cases);
    return suite;
}
