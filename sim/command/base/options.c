#include "sim/command/base/options.h"

#include "sim/base/arena.h"
#include "sim/base/memory.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/command.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/paths.h"
#include "sim/command/base/plugin.h"
#include "sim/host/cores.h"
#include "sim/measure/metric.h"
#include "sim/report/summary/summary.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/script/script.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

const struct option_row plugin_rows[] = {
    {.name = "--plugin",
     .type = OPTION_TEXT,
     .value = "FILE.so",
     .path = PATH_INPUT,
     .repeats = true,
     .heading = "Plug-ins and programs",
     .help = "also load the models of this library (to write one, see spacelike explain --template)"},
    {.name = "--program",
     .type = OPTION_TEXT,
     .value = "COMMAND",
     .repeats = true,
     .help = "run your own program on nodes whose model is \"program\"; use SYSTEM=COMMAND for one system only, or "
             "FILE.json for a list of programs (see "
             "spacelike explain program)"},
    {0}};

static bool is_for_plugins(const struct option_state *option) {
    return option->row == &plugin_rows[0] || option->row == &plugin_rows[1];
}

static bool is_word(const char *word, const char *text, size_t length) {
    return word != NULL && strlen(word) == length && strncmp(word, text, length) == 0;
}

/* ---- Values ---- */

static struct option_state *find(const struct invocation *line, const char *name, size_t length) {
    for (size_t i = 0; i < line->option_count; i++) {
        if (is_word(line->options[i].row->name, name, length)) {
            return &line->options[i];
        }
    }
    return NULL;
}

static const struct option_state *state_of(const struct invocation *line, const char *name) {
    const struct option_state *option = find(line, name, strlen(name));
    assert(option != NULL);
    return option;
}

static union option_value value_of(const struct invocation *line, const char *name, enum option_type type) {
    const struct option_state *option = state_of(line, name);
    assert(option->row->type == type);
    (void)type;
    return option->value;
}

static const char *text_of(const struct option_state *option) {
    return option->texts.count > 0 ? option->texts.items[option->texts.count - 1] : option->row->usual;
}

bool option_exists(const struct invocation *line, const char *name) {
    return find(line, name, strlen(name)) != NULL;
}

bool option_given(const struct invocation *line, const char *name) {
    return state_of(line, name)->typed != NULL;
}

const char *option_text(const struct invocation *line, const char *name) {
    return text_of(state_of(line, name));
}

struct option_list option_list(const struct invocation *line, const char *name) {
    return state_of(line, name)->texts;
}

uint64_t option_number(const struct invocation *line, const char *name) {
    return value_of(line, name, OPTION_NUMBER).number;
}

uint32_t option_choice(const struct invocation *line, const char *name) {
    return (uint32_t)value_of(line, name, OPTION_CHOICE).number;
}

int64_t option_integer(const struct invocation *line, const char *name) {
    return value_of(line, name, OPTION_INTEGER).integer;
}

sim_time option_duration(const struct invocation *line, const char *name) {
    return value_of(line, name, OPTION_DURATION).integer;
}

double option_share(const struct invocation *line, const char *name) {
    return value_of(line, name, OPTION_SHARE).share;
}

struct seed_range option_seeds(const struct invocation *line, const char *name) {
    return value_of(line, name, OPTION_RANGE).seeds;
}

uint32_t options_jobs(const struct invocation *line) {
    uint64_t jobs = option_number(line, "--jobs");
    return jobs < MOST_WORKERS ? (uint32_t)jobs : MOST_WORKERS;
}

uint32_t options_workers(const struct invocation *line) {
    const uint32_t jobs = options_jobs(line);
    return jobs > 0 ? jobs : cores_given();
}

struct scenario_options options_reading(const struct invocation *line) {
    struct scenario_options reading = {.models = built_in_models()};
    if (option_exists(line, "--set")) {
        reading.sets = option_list(line, "--set").items;
        reading.set_count = option_list(line, "--set").count;
    }
    if (option_exists(line, "--seed")) {
        reading.has_seed = option_given(line, "--seed");
        reading.seed = option_seeds(line, "--seed").first;
    }
    return reading;
}

void options_write(const struct invocation *line, const char *without, struct text *out) {
    text_add(out, "spacelike %s", line->command);
    for (int i = 0; i < line->word_count; i++) {
        const struct option_state *owner = line->word_owner[i];
        if (owner == NULL || !(is_for_plugins(owner) || (without != NULL && strcmp(owner->row->name, without) == 0))) {
            text_add(out, " ");
            shell_word(out, line->words[i]);
        }
    }
    text_add(out, "%s", summary_plugins());
}

/* ---- Words ---- */

static void add_row(struct invocation *line, const struct option_row *row) {
    assert(!option_exists(line, row->name) && (row->type == OPTION_FLAG) == (row->value == NULL));
    line->options = memory_grow(line->options, line->option_count, sizeof *line->options);
    line->options[line->option_count++] =
        (struct option_state){.row = row, .texts.items = memory_new((size_t)line->word_count + 1, sizeof(char *))};
}

static void add_rows(struct invocation *line, const struct command *command) {
    for (size_t i = 0; command_option(command, i) != NULL; i++) {
        add_row(line, command_option(command, i));
    }
    for (const struct option_row *row = plugin_rows; command->takes_plugins && row->name != NULL; row++) {
        add_row(line, row);
    }
}

/* False if an operand is one. */
static bool refuse_scripts(const struct invocation *line) {
    for (int i = 0; i < line->operand_count; i++) {
        if (script_is_path(line->operands[i])) {
            usage_error(line->command, "%s is a script, which only run, test, validate, view and shrink take",
                        line->operands[i]);
            return false;
        }
    }
    return true;
}

bool options_suit_scenario(const struct invocation *line, const struct scenario *scenario) {
    for (size_t i = 0; i < line->option_count && scenario->script != NULL; i++) {
        const struct option_state *option = &line->options[i];
        if (option->typed != NULL && option->row->not_for_scripts != NULL) {
            usage_error(line->command, "%s is not for a script of steps: %s", option->typed,
                        option->row->not_for_scripts);
            return false;
        }
    }
    return true;
}

static void tell_unknown(const struct invocation *line, const char *word, size_t length) {
    const char **names = memory_new(2 * line->option_count, sizeof *names);
    char *name = memory_part(word, length);
    size_t count = 0;
    for (size_t i = 0; i < line->option_count; i++) {
        const struct option_row *row = line->options[i].row;
        names[count++] = row->name;
        names[count++] = row->alias != NULL ? row->alias : row->name;
    }
    const char *near = text_suggest(name, names, count);
    if (!has_extensions && strcmp(line->command, "run") == 0 && near == NULL) { /* extensions add options to it */
        extension_error(line->command, "option", name);
    } else if (near != NULL) {
        usage_error(line->command, "there is no option %s; did you mean %s?", name, near);
    } else {
        usage_error(line->command, "there is no option %s", name);
    }
    free(name);
    free(names);
}

/* Stores the option at words[*at], and advances past its value. */
static bool take_option(struct invocation *line, int *at) {
    const char *word = line->words[*at];
    size_t length = strcspn(word, "=");
    struct option_state *option = find(line, word, length);
    for (size_t i = 0; i < line->option_count && option == NULL; i++) {
        option = is_word(line->options[i].row->alias, word, length) ? &line->options[i] : NULL;
    }
    if (option == NULL) {
        tell_unknown(line, word, length);
        return false;
    }
    const struct option_row *row = option->row;
    option->typed = is_word(row->name, word, length) ? row->name : row->alias;
    line->word_owner[*at] = option;
    if (row->type == OPTION_FLAG) {
        if (word[length] == '=') {
            usage_error(line->command, "%s takes no value", option->typed);
        }
        return word[length] != '=';
    }
    if (word[length] != '=' && row->alone != NULL) {
        option->texts.count = 1;
        option->texts.items[0] = row->alone;
        return true;
    }
    if (word[length] != '=' && *at + 1 == line->word_count) {
        usage_error(line->command, "%s needs a value: %s", option->typed, row->value);
        return false;
    }
    option->texts.count = row->repeats ? option->texts.count : 0;
    option->texts.items[option->texts.count++] = word[length] == '=' ? word + length + 1 : line->words[++*at];
    line->word_owner[*at] = option;
    return true;
}

static bool take_words(const struct command *command, struct invocation *line) {
    bool has_options = true;
    for (int i = 0; i < line->word_count; i++) {
        char *word = line->words[i];
        if (has_options && strcmp(word, "--") == 0) {
            has_options = false;
        } else if (has_options && command->idle_flags != NULL && text_has_word(command->idle_flags, word)) {
            continue;
        } else if (has_options && word[0] == '-' && word[1] != '\0') {
            if (!take_option(line, &i)) {
                return false;
            }
        } else if (paths_check_name(line->command, word) != EXIT_HELD) {
            return false;
        } else {
            line->operands[line->operand_count++] = word;
        }
    }
    return true;
}

/* A job must not pass on scenarios that its project does not have. */
static bool is_job(const struct invocation *line) {
    return strcmp(line->command, "test") == 0 && (option_given(line, "--baseline") || option_given(line, "--hunt"));
}

static void fall_back_on_shipped(struct invocation *line) {
    for (int i = 0; i < line->operand_count && !is_job(line); i++) {
        char *path = shipped_path(line->operands[i]);
        if (path != line->operands[i]) {
            fprintf(stderr, "note: there is no %s here, so this uses the one that comes with Spacelike\n",
                    line->operands[i]);
            line->operands[i] = path;
        }
    }
}

static bool count_operands(const struct invocation *line, const struct operands *operands) {
    int count = line->operand_count;
    if (count < operands->least) {
        usage_error(line->command, "expected %s", operands->missing);
    } else if (count > operands->most && operands->too_many != NULL) {
        usage_error(line->command, "expected %s, not %d", operands->too_many, count);
    } else if (count > operands->most) {
        usage_error(line->command, "unexpected \"%s\"", line->operands[operands->most]);
    }
    return count >= operands->least && count <= operands->most;
}

static const char *released_metric(const char *name) {
    static struct arena names; /* lives as long as the process */
    if (names.base == NULL) {
        arena_init(&names, "names of metrics", 1 << 20);
    }
    return metric_released_name(name, &names);
}

static bool read_values(const char *command, struct option_state *option) {
    const struct option_row *row = option->row;
    bool is_good = row->usual == NULL || option_read_value(command, row->name, row, row->usual, &option->value);
    assert(is_good);
    for (uint32_t i = 0; i < option->texts.count && is_good; i++) {
        const char **text = &option->texts.items[i];
        *text = row->type == OPTION_METRIC ? released_metric(*text) : *text;
        is_good = option_read_value(command, option->typed, row, *text, &option->value);
    }
    return is_good;
}

/* ---- What options need and exclude ---- */

/* Returns the condition after this one; it is empty at the end. */
static const char *next_condition(const char *condition) {
    condition += strcspn(condition, " ");
    return condition + strspn(condition, " ");
}

static void add_condition(const char *condition, struct text *out) {
    size_t length = strcspn(condition, " "), name = strcspn(condition, "= ");
    text_add(out, "%.*s", (int)name, condition);
    if (name < length) {
        text_add(out, " %.*s", (int)(length - name - 1), condition + name + 1);
    }
}

void option_add_conditions(const char *conditions, const char *last, struct text *out) {
    const char *before = NULL;
    for (const char *at = conditions; *at != '\0'; before = at, at = next_condition(at)) {
        size_t name = strcspn(at, "= ");
        if (before != NULL) {
            text_add(out, *next_condition(at) == '\0' ? " %s " : ", ", last);
        }
        bool is_same_option = before != NULL && at[name] == '=' && strncmp(before, at, name + 1) == 0;
        add_condition(is_same_option ? at + name + 1 : at, out);
    }
}

static bool is_met(const struct invocation *line, const char *condition) {
    size_t length = strcspn(condition, " "), name = strcspn(condition, "= ");
    if (condition[0] != '-') {
        bool is_any = condition[0] >= 'A' && condition[0] <= 'Z';
        return line->operand_count > 0 && (is_any || is_word(line->operands[0], condition, length));
    }
    const struct option_state *other = find(line, condition, name);
    assert(other != NULL);
    return other->typed != NULL && (name == length || is_word(text_of(other), condition + name + 1, length - name - 1));
}

static const char *first_met(const struct invocation *line, const char *conditions) {
    for (const char *at = conditions; at != NULL && *at != '\0'; at = next_condition(at)) {
        if (is_met(line, at)) {
            return at;
        }
    }
    return NULL;
}

static const char *first_not_allowed(const struct invocation *line, const struct option_state *option) {
    for (size_t i = 0; i < line->option_count && option->row->allows != NULL; i++) {
        const struct option_state *other = &line->options[i];
        if (other != option && other->typed != NULL && !is_for_plugins(other) &&
            !text_has_word(option->row->allows, other->row->name)) {
            return other->typed;
        }
    }
    return NULL;
}

static void find_conflict(const struct invocation *line, const struct option_state *option, struct text *problem) {
    const struct option_row *row = option->row;
    const char *excluded = first_met(line, row->excludes), *other = first_not_allowed(line, option);
    if (other != NULL) {
        text_add(problem, "found %s, but %s can only be combined with ", other, option->typed);
        option_add_conditions(row->allows, "and", problem);
    } else if (excluded != NULL && excluded[0] != '-') {
        text_add(problem, "%s cannot be combined with \"%s\"", option->typed, line->operands[0]);
    } else if (excluded != NULL) {
        text_add(problem, "%s cannot be combined with ", option->typed);
        add_condition(excluded, problem);
    } else if (row->needs != NULL && first_met(line, row->needs) == NULL) {
        const struct option_state *needed = find(line, row->needs, strlen(row->needs));
        text_add(problem, "%s needs ", option->typed);
        option_add_conditions(row->needs, "or", problem);
        if (needed != NULL && needed->row->value != NULL && needed->row->alone == NULL) {
            text_add(problem, " %s", needed->row->value);
        }
    }
}

static bool check_together(const struct invocation *line) {
    struct text problem = {0};
    for (size_t i = 0; i < line->option_count && problem.length == 0; i++) {
        const struct option_state *option = &line->options[i];
        if (option->typed != NULL) {
            find_conflict(line, option, &problem);
        } else if (option->row->is_required) {
            text_add(&problem, "expected %s %s", option->row->name, option->row->value);
        }
    }
    bool is_good = problem.length == 0;
    if (!is_good) {
        usage_error(line->command, "%s", problem.bytes);
    }
    text_free(&problem);
    return is_good;
}

/* ---- The whole line ---- */

/* --design becomes a setting (designs.h). The list has room, because --design took a word of the line. */
static void add_design_setting(const struct invocation *line) {
    static char setting[sizeof DESIGN_SETTING + DESIGN_NAME_BYTES];
    struct option_state *sets = find(line, "--set", strlen("--set"));
    if (sets != NULL && option_exists(line, "--design") && option_given(line, "--design")) {
        snprintf(setting, sizeof setting, DESIGN_SETTING "%s", option_text(line, "--design"));
        sets->texts.items[sets->texts.count++] = setting;
    }
}

/* So does --case (cases.h). The moment of a loss depends on the seed, so many seeds cannot share its scenario. */
static bool add_case_setting(const struct invocation *line) {
    static char setting[sizeof CASE_SETTING + CASE_NAME_BYTES];
    struct option_state *sets = find(line, "--set", strlen("--set"));
    if (sets == NULL || !option_exists(line, "--case") || !option_given(line, "--case")) {
        return true;
    }
    const char *name = option_text(line, "--case");
    const struct option_state *seeds = find(line, "--seeds", strlen("--seeds"));
    if (seeds != NULL && seeds->row->most != 1 && strncmp(name, CASE_LOSS_PREFIX, strlen(CASE_LOSS_PREFIX)) == 0) {
        usage_error(
            line->command,
            "--case %s: each seed has its own moment of the loss; expected the file that run --case --out saves", name);
        return false;
    }
    snprintf(setting, sizeof setting, CASE_SETTING "%s", name);
    sets->texts.items[sets->texts.count++] = setting;
    return true;
}

/* People often mean a number of seeds. */
static void note_single_seed(const struct invocation *line) {
    const struct option_state *seeds = find(line, "--seeds", strlen("--seeds"));
    if (seeds == NULL || seeds->typed == NULL || strcmp(seeds->typed, "--seeds") != 0 || seeds->texts.count == 0) {
        return;
    }
    const char *text = seeds->texts.items[seeds->texts.count - 1];
    if (strchr(text, '-') == NULL && seeds->value.seeds.first > 1) {
        fprintf(stderr, "note: --seeds %s runs the one seed %s. For %s seeds, use %s--seeds 1-%s\n", text, text, text,
                seeds->row->most == 1 ? "spacelike test " : "", text);
    }
}

bool options_read(const struct command *command, char *const *words, int count, struct invocation *line) {
    *line = (struct invocation){.command = command->name,
                                .operands = memory_new((size_t)count + 1, sizeof *line->operands),
                                .words = words,
                                .word_owner = memory_new((size_t)count, sizeof(struct option_state *)),
                                .word_count = count};
    add_rows(line, command);
    bool is_good = take_words(command, line);
    if (is_good) {
        fall_back_on_shipped(line);
    }
    if (is_good && command->takes_plugins && !has_extensions && option_given(line, "--program")) {
        extension_error(line->command, "option", "--program");
        is_good = false;
    }
    if (is_good && command->takes_plugins) { /* before the values, because plug-ins bring metrics */
        is_good = plugins_load(line->command, option_list(line, "--plugin")) &&
                  additions_act((struct command_moment){.kind = MOMENT_OPTIONS, .line = line}) == EXIT_HELD;
    }
    is_good = is_good && count_operands(line, &command->operands) && (command->takes_scripts || refuse_scripts(line));
    for (size_t i = 0; i < line->option_count && is_good; i++) {
        is_good = read_values(line->command, &line->options[i]);
    }
    add_design_setting(line);
    is_good = is_good && add_case_setting(line) && check_together(line) && outputs_check(line);
    if (is_good) {
        note_single_seed(line);
    }
    return is_good;
}

void options_free(struct invocation *line) {
    for (size_t i = 0; i < line->option_count; i++) {
        free(line->options[i].texts.items);
    }
    free(line->options);
    free(line->operands);
    free(line->word_owner);
}
