#include "sim/scenario/script/read_steps.h"

#include "sim/base/units.h"
#include "sim/base/visible.h"
#include "sim/load/workload_kind.h"
#include "sim/machine/manual/manual.h"
#include "sim/machine/operation.h"
#include "sim/scenario/read/additions.h"
#include "sim/scenario/script/script.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_SCRIPT_STEPS = 100000, MOST_STEP_BYTES = 2000 };

/* A line that is being read. */
struct step_line {
    struct reader *reader;
    struct json_place place;
    const char *text, *rest; /* all of it, and what has not been read */
    const char *word;        /* the last one that was taken; "" at the end */
    const char *word_at;     /* its place in `text` */
};

static __attribute__((format(printf, 2, 3))) bool refuse_word(const struct step_line *line, const char *format, ...) {
    char expected[600];
    struct text found = {0};
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(expected, sizeof expected, format, arguments);
    va_end(arguments);
    text_add_visible(&found, line->word);
    const uint32_t column = line->place.column + (uint32_t)(line->word_at - line->text);
    struct problems *problems = &line->reader->source->problems;
    if (line->word[0] == '\0') {
        problems_add(problems, line->place.file, line->place.line, column, "the line ends here; expected %s", expected);
    } else {
        problems_add(problems, line->place.file, line->place.line, column, "found \"%.60s\"; expected %s", found.bytes,
                     expected);
    }
    text_free(&found);
    return false;
}

static const char *take_word(struct step_line *line) {
    line->word_at = line->rest + strspn(line->rest, " \t");
    const size_t length = strcspn(line->word_at, " \t");
    line->rest = line->word_at + length;
    line->word = arena_format(line->reader->arena, "%.*s", (int)length, line->word_at);
    return line->word;
}

/* Whether the next word is a name, and neither an option nor the words of a message. */
static bool has_name_next(const struct step_line *line) {
    const char *next = line->rest + strspn(line->rest, " \t");
    const size_t length = strcspn(next, " \t");
    return length > 0 && next[0] != '{' && memchr(next, '=', length) == NULL;
}

/* ---- Nodes and names ---- */

static bool take_node(struct step_line *line, node_id *node) {
    const struct scenario *scenario = line->reader->scenario;
    const char *word = take_word(line), *slash = strrchr(word, '/'), *digits = slash != NULL ? slash + 1 : word;
    const bool is_number = digits[0] != '\0' && strlen(digits) < 9 && digits[strspn(digits, "0123456789")] == '\0';
    const unsigned long number = is_number ? strtoul(digits, NULL, 10) : 0;
    const struct system_config *system = scenario->systems;
    for (uint32_t i = 0; slash != NULL && i < scenario->system_count; i++) {
        const char *name = scenario->systems[i].name;
        if (strlen(name) == (size_t)(slash - word) && strncmp(name, word, strlen(name)) == 0) {
            system = &scenario->systems[i];
            slash = NULL;
        }
    }
    if (slash != NULL || number == 0 || number > system->nodes) {
        return refuse_word(line, "a node from %s/1 to %s/%u%s", system->name, system->name, system->nodes,
                           system == scenario->systems ? ", or only its number" : "");
    }
    *node = system->first_node + (node_id)number - 1;
    return true;
}

static const char *without_model(const char *type) {
    const char *dot = strchr(type, '.');
    return dot != NULL ? dot + 1 : type;
}

static bool take_message_type(struct step_line *line, struct script_step *step) {
    const struct model *model = scenario_system_of(line->reader->scenario, step->from)->model;
    struct text known = {0};
    step->name = take_word(line);
    bool is_known = text_has_word("request reply cancel closed restore", step->name);
    for (const struct message_type *it = model->messages; it != NULL && it->name != NULL; it++) {
        if (text_is_same(it->name, step->name) || text_is_same(without_model(it->name), step->name)) {
            step->name = without_model(it->name);
            is_known = true;
        }
        text_add(&known, "%s, ", without_model(it->name));
    }
    if (!is_known) {
        refuse_word(line, "a message of %s: %srequest or reply", model->name, known.length > 0 ? known.bytes : "");
    }
    text_free(&known);
    return is_known;
}

static bool take_timer(struct step_line *line, struct script_step *step) {
    const struct model *model = scenario_system_of(line->reader->scenario, step->node)->model;
    struct text known = {0};
    step->name = take_word(line);
    bool is_known = text_is_same(step->name, "call");
    for (const char *const *it = model->timers; it != NULL && *it != NULL; it++) {
        is_known = is_known || text_is_same(*it, step->name);
        text_add(&known, "%s, ", *it);
    }
    if (!is_known) {
        refuse_word(line, "a timer of %s: %sor call", model->name, known.length > 0 ? known.bytes : "");
    }
    text_free(&known);
    return is_known;
}

/* ---- Options ---- */

static bool read_option_number(const struct step_line *line, enum script_option option, struct script_step *step) {
    const struct scenario *scenario = line->reader->scenario;
    const char *digits = strchr(line->word, '=') + 1, *name = script_option_words[option];
    const bool is_signed = option == SCRIPT_VALUE || option == SCRIPT_EXPECTED || option == SCRIPT_CLOCK;
    const bool is_count = option == SCRIPT_CLIENT || option == SCRIPT_SEQUENCE || option == SCRIPT_NTH;
    const char *first = digits + (is_signed && digits[0] == '-');
    errno = 0;
    const uint64_t number = is_signed ? (uint64_t)strtoll(digits, NULL, 10) : strtoull(digits, NULL, 10);
    if (first[0] == '\0' || first[strspn(first, "0123456789")] != '\0' || errno != 0) {
        return refuse_word(line, "%s= and a whole number%s", name, is_signed ? "" : " that is not negative");
    }
    const uint32_t most = option == SCRIPT_CLIENT ? scenario->endpoint_count - scenario->node_count : 100000000;
    if ((is_count && number == 0) || ((is_count || option == SCRIPT_BYTES) && number > most)) {
        return refuse_word(line, "%s= and a number from %d to %u", name, is_count, most);
    }
    script_give(step, option, number);
    return true;
}

/* Reads the rest of the line. `allowed` has a bit for each option. */
static bool take_options(struct step_line *line, uint32_t allowed, struct script_step *step) {
    const bool takes_words = step->from != NODE_NONE;
    while (take_word(line)[0] != '\0') {
        const size_t length = strcspn(line->word, "="), rest = strlen(line->word_at);
        if (takes_words && line->word[0] == '{' && rest > 2 && line->word_at[rest - 1] == '}') {
            step->words = arena_format(line->reader->arena, "%.*s", (int)rest - 2, line->word_at + 1);
            return true;
        }
        struct text expected = {0};
        int found = SCRIPT_OPTION_COUNT;
        for (int option = 0; option < SCRIPT_OPTION_COUNT; option++) {
            const char *name = script_option_words[option];
            if (((allowed & ~step->given) >> option & 1) != 0) {
                text_add(&expected, "%s=N, ", name);
                found = strlen(name) == length && strncmp(name, line->word, length) == 0 ? option : found;
            }
        }
        const bool is_option = found != SCRIPT_OPTION_COUNT && line->word[length] == '=';
        if (!is_option) {
            refuse_word(line, "%s%s%sthe end of the line", expected.length > 0 ? expected.bytes : "",
                        takes_words ? "words in braces, " : "", expected.length > 0 || takes_words ? "or " : "");
        }
        text_free(&expected);
        if (!is_option || !read_option_number(line, (enum script_option)found, step)) {
            return false;
        }
    }
    return true;
}

/* ---- Transactions ---- */

/* Reads "write key=5". The line ends where the part does. */
static bool take_part(struct step_line *line, const struct workload_description *workload,
                      struct operation_part *part) {
    struct text known = {0};
    const uint32_t kinds = workload->operations | (workload->family == FAMILY_MESSAGES ? 1u << OP_ACKNOWLEDGE : 0);
    bool is_known = false;
    take_word(line);
    for (enum operation_kind kind = 0; kind < OPERATION_COUNT; kind++) {
        if ((kinds >> kind & 1) != 0) {
            const bool is_last = kinds >> kind == 1;
            text_add(&known, "%s%s", known.length == 0 ? "" : is_last ? " or " : ", ", operation_name(kind));
            part->kind = text_is_same(operation_name(kind), line->word) ? kind : part->kind;
            is_known = is_known || text_is_same(operation_name(kind), line->word);
        }
    }
    if (!is_known) {
        refuse_word(line, "a part of a transaction on %s: %s", workload->name, known.bytes);
    }
    text_free(&known);
    struct script_step options = {.from = NODE_NONE};
    const uint32_t of_kind = part->kind == OP_LOWER || part->kind == OP_SEND ? 1u << SCRIPT_EXPECTED : 0;
    if (!is_known || !take_options(line, part->kind == OP_ACKNOWLEDGE ? 0 : 1u << SCRIPT_KEY | of_kind, &options)) {
        return false;
    }
    part->key = script_option_or(&options, SCRIPT_KEY, 0);
    part->expected = (int64_t)script_option_or(&options, SCRIPT_EXPECTED, 0);
    return true;
}

/* Returns the rest of the line up to one of these signs, as a line of its own. `line` goes on at that sign. */
static struct step_line take_piece(struct step_line *line, const char *signs) {
    const size_t from = (size_t)(line->rest - line->text), length = strcspn(line->rest, signs);
    struct step_line piece = *line;
    piece.text = arena_format(line->reader->arena, "%.*s", (int)(from + length), line->text);
    piece.rest = piece.text + from;
    line->rest += length;
    return piece;
}

static bool take_transaction(struct step_line *line, const struct step_line *operation, struct script_step *step) {
    struct step_line head = take_piece(line, "{");
    if (!take_options(&head, 1u << SCRIPT_CLIENT | 1u << SCRIPT_SEQUENCE | 1u << SCRIPT_CLOCK | 1u << SCRIPT_BYTES,
                      step)) {
        return false;
    }
    const struct workload_config *workload = script_workload_of(line->reader->scenario, script_client_of(step));
    if (!workload_has_transactions(workload) && !workload_has_messages(workload)) {
        return refuse_word(operation,
                           "another operation, or a client of transactions, as after \"set workload.kind=rows\"");
    }
    struct operation_part *parts = reader_alloc(line->reader, PARTS_MOST, sizeof *parts);
    step->parts = parts;
    while (line->rest[0] == (step->part_count == 0 ? '{' : ',') && step->part_count < PARTS_MOST) {
        line->rest++;
        struct step_line piece = take_piece(line, ",}");
        if (!take_part(&piece, &workload_kinds[workload->kind], &parts[step->part_count++])) {
            return false;
        }
    }
    if (line->rest[0] != '}') {
        take_word(line);
        return refuse_word(line, "1 to %d parts in braces, such as {read key=1, write key=2}", PARTS_MOST);
    }
    line->rest++;
    return take_options(line, 0, step);
}

/* ---- Steps ---- */

static bool take_message_step(struct step_line *line, struct script_step *step) {
    if (!take_node(line, &step->from) || !take_node(line, &step->node)) {
        return false;
    }
    if (step->from == step->node) {
        return refuse_word(line, "another node, because a node's messages to itself arrive at once");
    }
    if (!has_name_next(line) && step->kind != SCRIPT_DUPLICATE) {
        return take_word(line)[0] == '\0' || refuse_word(line, "the type of a message, or the end of the line");
    }
    return take_message_type(line, step) && take_options(line, 1u << SCRIPT_NTH, step);
}

/* Only services, and the systems in front of them, have endpoints. */
static bool take_endpoint(struct step_line *line, struct script_step *step) {
    struct step_line named = *line;
    struct text known = {0};
    struct reading_endpoint endpoint = {
        .node = step->node, .name = has_name_next(line) ? take_word(&named) : "", .known = &known};
    read_added(line->reader, &(struct reading_step){.kind = READING_ENDPOINT, .endpoint = &endpoint});
    step->endpoint = endpoint.number;
    const bool is_good = known.length == 0 || step->endpoint != 0;
    if (!is_good) {
        take_word(line);
        refuse_word(line, "an endpoint: %s", known.bytes);
    } else if (step->endpoint != 0) {
        *line = named;
    }
    text_free(&known);
    return is_good;
}

static bool take_request(struct step_line *line, struct script_step *step) {
    const struct scenario *scenario = line->reader->scenario;
    const struct step_line operation = *line;
    if (scenario->workload_count == 0) {
        return refuse_word(line, "no request, because the scenario has no workload, and so no clients");
    }
    if (!take_node(line, &step->node)) {
        return false;
    }
    const uint32_t of_retry = 1u << SCRIPT_CLIENT | 1u << SCRIPT_SEQUENCE;
    if (step->kind == SCRIPT_RETRY) {
        return take_options(line, of_retry, step);
    }
    const struct model *model = scenario_system_of(scenario, step->node)->model;
    if ((model->operations >> step->operation & 1) == 0) {
        return refuse_word(&operation, "an operation that %s supports", model->name);
    }
    if (step->operation == OP_TRANSACTION) {
        return take_transaction(line, &operation, step);
    }
    const uint32_t usual = (1u << SCRIPT_NTH) - 1, of_acknowledge = (usual & ~(1u << SCRIPT_VALUE)) | 1u << SCRIPT_NTH;
    if ((step->operation == OP_REQUEST && !take_endpoint(line, step)) ||
        !take_options(line, step->operation == OP_ACKNOWLEDGE ? of_acknowledge : usual, step)) {
        return false;
    }
    /* The checks of transactions would not see it, and would accuse the next one that does. */
    return !workload_has_transactions(script_workload_of(scenario, script_client_of(step))) ||
           refuse_word(&operation, "a transaction, such as {write key=1}, because its client sends only those");
}

static bool take_operator_step(struct step_line *line, struct script_step *step) {
    const struct step_line kind = *line;
    if (!take_node(line, &step->node)) {
        return false;
    }
    const struct system_config *system = scenario_system_of(line->reader->scenario, step->node);
    if (!fault_is_understood(system->model, script_fault_of(step->kind))) {
        return refuse_word(&kind, "another step, because %s does not take this request", system->model->name);
    }
    do {
        node_id target = NODE_NONE;
        if (!take_node(line, &target)) {
            return false;
        }
        const uint32_t index = target - system->first_node;
        if (index >= system->nodes || index >= MANUAL_MOST_TARGETS) {
            return refuse_word(line, "a node of %s, among its first %d", system->name, MANUAL_MOST_TARGETS);
        }
        if (target == step->node && !system->model->has_leader) {
            return refuse_word(line, "another node than the one that is asked");
        }
        step->targets |= UINT64_C(1) << index;
    } while (has_name_next(line));
    return take_options(line, 0, step);
}

/* What the lines so far mean for an expected or denied line. */
struct earlier_lines {
    const struct script_step *step; /* the last one that is played; NULL: the start */
    node_id node;                   /* of the last line with ">" and a node after it; NODE_NONE: there is none */
};

static bool take_expectation(struct step_line *line, struct script_step *step, struct earlier_lines *earlier) {
    const enum script_kind after = earlier->step != NULL ? earlier->step->kind : SCRIPT_SETTLE;
    step->kind = SCRIPT_EXPECT;
    step->is_denied = line->rest[0] == '!';
    if (after == SCRIPT_CUT || after == SCRIPT_HEAL || after == SCRIPT_STALL) {
        take_word(line);
        return refuse_word(line, "a step, because no node does anything in \"%s\"", script_kind_word(after));
    }
    line->rest++;
    step->is_indented = strncmp(line->rest, "  ", 2) == 0;
    step->node = earlier->node;
    if (!step->is_indented && !take_node(line, &step->node)) {
        return false;
    }
    earlier->node = step->is_denied ? earlier->node : step->node;
    if (take_word(line)[0] == '\0') {
        return refuse_word(line, "words of a transcript");
    }
    const bool begins_like_step = strchr(line->word, '/') != NULL && strncmp(line->rest, "  ", 2) == 0;
    if (step->is_indented && begins_like_step) {
        return refuse_word(line, "only one space before a node");
    }
    if (step->node == NODE_NONE) {
        return refuse_word(line, "a node after one space, because no line with \">\" before this one names a step");
    }
    step->words = line->word_at;
    return true;
}

static bool take_kind(struct step_line *line, struct script_step *step) {
    const char *word = take_word(line), *names[SCRIPT_REQUEST + OPERATION_COUNT];
    size_t count = 0;
    for (int i = 0; i < SCRIPT_REQUEST + OPERATION_COUNT; i++) {
        const bool is_request = i >= SCRIPT_REQUEST;
        step->kind = is_request ? SCRIPT_REQUEST : (enum script_kind)i;
        step->operation = is_request ? (enum operation_kind)(i - SCRIPT_REQUEST) : OP_READ;
        names[count] = is_request ? operation_name(step->operation) : script_kind_word(step->kind);
        if (names[count] != NULL && text_is_same(names[count++], word)) {
            return true;
        }
    }
    if (text_has_word("steps model scenario nodes param set check", word)) {
        return refuse_word(line, "a step, because this line belongs before the first one");
    }
    const char *near = text_suggest(word, names, count);
    struct text known = {0};
    for (int i = 0; i < SCRIPT_SKIP; i++) {
        text_add(&known, "%s, ", names[i]);
    }
    refuse_word(line, "%sor an operation such as write%s%s%s", known.bytes, near != NULL ? "; did you mean " : "",
                near != NULL ? near : "", near != NULL ? "?" : "");
    text_free(&known);
    return false;
}

static bool take_step(struct step_line *line, struct script_step *step) {
    char problem[200];
    if (!take_kind(line, step)) {
        return false;
    }
    if (script_is_of_operator(step)) {
        return take_operator_step(line, step);
    }
    switch (step->kind) {
    case SCRIPT_DELIVER:
    case SCRIPT_DROP:
    case SCRIPT_DUPLICATE:
        return take_message_step(line, step);
    case SCRIPT_REQUEST:
    case SCRIPT_RETRY:
        return take_request(line, step);
    case SCRIPT_TIMEOUT:
        return take_node(line, &step->node) && (!has_name_next(line) || take_timer(line, step)) &&
               take_options(line, 1u << SCRIPT_KEY, step);
    case SCRIPT_RUN:
        if (!units_read_duration(take_word(line), &step->span, problem, sizeof problem) || step->span < 0 ||
            step->span > line->reader->scenario->duration) {
            return refuse_word(line, "a duration such as 200ms, within that of the run");
        }
        return take_options(line, 0, step);
    case SCRIPT_SKIP:
        return text_is_same(take_word(line), "impossible") ? take_options(line, 0, step)
                                                           : refuse_word(line, "\"impossible\"");
    case SCRIPT_SETTLE:
    case SCRIPT_HEAL:
        return take_options(line, 0, step);
    default:
        return take_node(line, &step->node) &&
               take_options(line, step->kind == SCRIPT_TEAR ? 1u << SCRIPT_DRAW : 0, step);
    }
}

/* ---- The whole ---- */

static void make_path_certain(const struct path_config *given) {
    struct path_config *path = (struct path_config *)given; /* the reader still owns it */
    path->loss = path->duplicate = 0;
    path->transport = TRANSPORT_DATAGRAM;
}

static void make_network_certain(const struct scenario *scenario) {
    make_path_certain(&scenario->network.base);
    for (uint32_t i = 0; i < scenario->network.link_count; i++) {
        make_path_certain(&scenario->network.links[i].path);
    }
    for (uint32_t i = 0; i < scenario->network.message_count; i++) {
        make_path_certain(&scenario->network.messages[i].path);
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        ((struct system_config *)&scenario->systems[i])->uses_tcp = false;
    }
}

static void read_step(struct reader *reader, const cJSON *item, struct script_step *step,
                      struct earlier_lines *earlier) {
    *step = (struct script_step){.node = NODE_NONE, .from = NODE_NONE};
    if (!cJSON_IsString(item) || strlen(item->valuestring) > MOST_STEP_BYTES) {
        reader_fail_expected(reader, item, "a line of a script, with at most 2000 bytes");
        return;
    }
    struct step_line line = {.reader = reader, .place = json_place_of(&reader->source->places, item)};
    step->text = line.text = line.rest = arena_text(reader->arena, item->valuestring);
    step->line = line.place.line;
    if (line.text[0] == '>' || line.text[0] == '!') {
        take_expectation(&line, step, earlier);
    } else if (take_step(&line, step) && step->kind != SCRIPT_SKIP) {
        *earlier = (struct earlier_lines){step, NODE_NONE};
    }
}

/* So that every command judges them, as it judges the scenario's other expectations. */
static void expect_lines(struct reader *reader, const struct script *script) {
    struct scenario *scenario = reader->scenario;
    const struct script_step *first = script->steps, *end = first + script->count;
    while (first < end && first->kind != SCRIPT_EXPECT) {
        first++;
    }
    if (first == end) {
        return;
    }
    struct expectation *all = reader_alloc(reader, scenario->expectation_count + 1, sizeof *all);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        all[i] = scenario->expectations[i];
    }
    all[scenario->expectation_count++] =
        (struct expectation){.kind = EXPECT_LINES, .subject = "expected lines", .line = first->line, .column = 1};
    scenario->expectations = all;
}

void read_steps(struct reader *reader, const cJSON *root) {
    struct scenario *scenario = reader->scenario;
    const cJSON *lines = json_get(root, "steps"), *item;
    if (lines == NULL || reader->source->problems.count > 0) {
        return;
    }
    const size_t mark = reader_enter(reader, "steps");
    const uint32_t count = reader_array(reader, lines, 0, MOST_SCRIPT_STEPS, "an array of lines");
    if (scenario->fault_count > 0 || scenario->warmup > 0 || scenario->chance.seed != 0 ||
        scenario_has_programs(scenario)) {
        reader_fail(reader, lines, "a script decides all that happens; expected no faults, warmup, chance or programs");
    } else if (count != UINT32_MAX) {
        struct script *script = reader_alloc(reader, 1, sizeof *script);
        struct script_step *steps = reader_alloc(reader, count, sizeof *steps);
        struct earlier_lines earlier = {NULL, NODE_NONE};
        cJSON_ArrayForEach(item, lines) {
            read_step(reader, item, &steps[script->count++], &earlier);
        }
        script->steps = steps;
        scenario->script = script;
        make_network_certain(scenario);
        expect_lines(reader, script);
    }
    reader_leave(reader, mark);
}
