#include "sim/command/report/report_guesses.h"

#include "sim/command/report/report.h"
#include "sim/report/summary/summary.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED = 4, MOST_LISTED = 40 };

/* ---- Sentences ---- */

/* Returns what follows `name` and a dot in `path`; NULL: the path does not begin with them. */
static const char *after_key(const char *path, const char *name) {
    size_t length = strlen(name);
    return path != NULL && strncmp(path, name, length) == 0 && path[length] == '.' ? path + length + 1 : NULL;
}

static bool add_of_calls(const struct system_config *system, const char *key, const char *amount, struct text *out) {
    size_t before = out->length;
    for (uint32_t i = 0; i < system->use_count && out->length == before; i++) {
        const char *called = system->uses[i].name, *rest = after_key(after_key(key, "uses"), called);
        if (rest != NULL && strcmp(rest, "pool") == 0) {
            text_add(out, "the pool of %s for %s has %s connections", system->name, called, amount);
        } else if (rest != NULL && strcmp(rest, "retries.attempts") == 0) {
            text_add(out, "%s makes %s attempts to call %s", system->name, amount, called);
        } else if (rest != NULL && strcmp(rest, "retries.timeout") == 0) {
            text_add(out, "the timeout of calls from %s to %s is %s", system->name, called, amount);
        }
    }
    return out->length > before;
}

/* `key` is the path below the system. False if there are no words for it. */
static bool add_of_system(const struct system_config *system, const char *key, const char *amount, struct text *out) {
    const char *each = system->nodes > 1 ? "each node of " : "";
    bool is_cores = strcmp(key, "cores") == 0;
    if (strcmp(key, "params.threads") == 0 || (is_cores && strcmp(system->model->name, "station") == 0)) {
        text_add(out, "%s%s serves %s requests at a time", each, system->name, amount);
    } else if (is_cores || strcmp(key, "nodes") == 0) {
        text_add(out, "%s%s has %s %s", is_cores ? each : "", system->name, amount, key);
    } else {
        return add_of_calls(system, key, amount, out);
    }
    return true;
}

/* "stock serves fewer than 6 requests at a time" */
static void add_condition(const struct scenario *scenario, const struct guess_finding *finding, struct text *out) {
    static const char *const bounds[2][2] = {{"at most", "at least"}, {"fewer than", "more than"}};
    const struct setting_guess *guess = &scenario->guesses[finding->first];
    bool is_exact = guess->unit == GUESS_WHOLE && fabs(finding->same - finding->differs) == 1, has_words = false;
    char value[32], amount[48];
    snprintf(amount, sizeof amount, "%s %s", bounds[is_exact][finding->is_high],
             guess_write_value(guess, is_exact ? finding->same : finding->differs, value));
    for (uint32_t i = 0; i < scenario->system_count && !has_words; i++) {
        const char *key = after_key(after_key(guess->setting, "systems"), scenario->systems[i].name);
        has_words = key != NULL && add_of_system(&scenario->systems[i], key, amount, out);
    }
    if (!has_words) {
        text_add(out, "%s is %s", guess->setting, amount);
    }
}

/* Lists a few of the guesses from `first` on. `is_listed` has a flag for each guess; NULL: all count. */
static void add_settings(const struct scenario *scenario, uint32_t first, uint32_t count, const bool *is_listed,
                         struct text *out) {
    uint32_t listed = 0;
    for (uint32_t i = first; i < first + count; i++) {
        if ((is_listed == NULL || is_listed[i]) && listed++ < MOST_NAMED) {
            text_add(out, "%s%s", listed > 1 ? ", " : "", scenario->guesses[i].setting);
        }
    }
    if (listed > MOST_NAMED) {
        text_add(out, " and %u more", listed - MOST_NAMED);
    }
}

static void add_sentence(const struct scenario *scenario, const struct guess_finding *finding, struct text *out) {
    text_add(out, "%s if ", finding->verdict.words);
    if (finding->count == 1) {
        add_condition(scenario, finding, out);
    } else {
        text_add(out, "these are all at their %s ends: ", finding->is_high ? "upper" : "lower");
        add_settings(scenario, finding->first, finding->count, NULL, out);
    }
    text_add(out, "; find out.");
}

/* ---- For people ---- */

static void print_indented(FILE *to, int indent, struct text *words) {
    fprintf(to, "%*s", indent, "");
    report_wrapped(to, words->bytes, (size_t)indent, (size_t)indent);
    text_free(words);
}

void report_guesses(const struct scenario *scenario, FILE *to) {
    struct text words = {0};
    if (scenario->guess_count > 0) {
        text_add(&words, "this run rests on %s: ", scenario->guess_count == 1 ? "a guess" : "guesses");
        add_settings(scenario, 0, scenario->guess_count, NULL, &words);
        text_add(&words, ". gameday, capacity and why also try other plausible values.");
        fprintf(to, "  note: ");
        report_wrapped(to, words.bytes, 8, 8);
    }
    text_free(&words);
}

/* "20, from 2 to 200: no request was seen waiting" */
static void add_range(const struct setting_guess *guess, struct text *out) {
    char value[32], low[32], high[32];
    text_add(out, "%s, from %s to %s%s%s", guess_write_value(guess, guess->value, value),
             guess_write_value(guess, guess->low, low), guess_write_value(guess, guess->high, high),
             guess->why != NULL ? ": " : "", guess->why != NULL ? guess->why : "");
}

void report_all_clear_guesses(const struct scenario *scenario) {
    if (scenario->guess_count > 0) {
        printf("\nThat rests on %s:\n", scenario->guess_count == 1 ? "this guess" : "these guesses");
    }
    for (uint32_t i = 0; i < scenario->guess_count && i < MOST_LISTED; i++) {
        struct text words = {0};
        text_add(&words, "%s is ", scenario->guesses[i].setting);
        add_range(&scenario->guesses[i], &words);
        printf("  ");
        report_wrapped(stdout, words.bytes, 2, 4);
        text_free(&words);
    }
    if (scenario->guess_count > MOST_LISTED) {
        printf("  and %u more, under \"guesses\" in the scenario\n", scenario->guess_count - MOST_LISTED);
    }
}

static void print_finding(const struct scenario *scenario, const struct guess_finding *finding,
                          const struct invocation *line) {
    const struct setting_guess *guess = &scenario->guesses[finding->first];
    struct text words = {0};
    add_sentence(scenario, finding, &words);
    print_indented(stdout, 2, &words);
    if (finding->count == 1) {
        text_add(&words, "The scenario guesses ");
        add_range(guess, &words);
        print_indented(stdout, 4, &words);
    }
    if (finding->count <= MOST_NAMED) {
        options_write(line, NULL, &words);
        for (uint32_t i = 0; i < finding->count; i++) {
            char *set = guess_finding_set(scenario, finding, i);
            summary_add_option(&words, "--set", set);
            free(set);
        }
        printf("    To see it: %s%s\n", program_folder(), words.bytes);
    }
    text_free(&words);
}

void report_guess_search(const struct scenario *scenario, const struct guess_search *search,
                         const struct invocation *line) {
    struct text open = {0}, words = {0};
    if (scenario->guess_count == 0 || search->is_open == NULL) {
        return;
    }
    add_settings(scenario, 0, scenario->guess_count, search->is_open, &open);
    printf("\n%s", search->count > 0 ? "This depends on what the scenario only guesses:\n" : "");
    for (uint32_t i = 0; i < search->count; i++) {
        print_finding(scenario, &search->findings[i], line);
    }
    if (open.length > 0) {
        text_add(&words, "These guesses could not be tried at both ends, so they may matter: %s.", open.bytes);
        print_indented(stdout, 0, &words);
    } else if (search->count == 0) {
        text_add(&words, "The result is the same at both ends of what the scenario guesses: ");
        add_settings(scenario, 0, scenario->guess_count, NULL, &words);
        text_add(&words, ".");
        print_indented(stdout, 0, &words);
    }
    text_free(&open);
}

/* ---- As JSON ---- */

static void put_finding(const struct scenario *scenario, const struct guess_finding *finding,
                        struct json_writer *json) {
    struct text sentence = {0};
    char value[32];
    add_sentence(scenario, finding, &sentence);
    json_begin_object(json, NULL);
    json_put_string(json, "sentence", sentence.bytes);
    json_put_string(json, "verdict", finding->verdict.change == GUESS_WORSE ? "worse" : "better");
    json_begin_array(json, "set");
    for (uint32_t i = 0; i < finding->count; i++) {
        char *set = guess_finding_set(scenario, finding, i);
        json_put_string(json, NULL, set);
        free(set);
    }
    json_end(json);
    json_put_string(json, "same_at",
                    finding->count == 1 ? guess_write_value(&scenario->guesses[finding->first], finding->same, value)
                                        : NULL);
    json_end(json);
    text_free(&sentence);
}

void report_guess_search_json(const struct scenario *scenario, const struct guess_search *search,
                              struct json_writer *json) {
    if (scenario->guess_count == 0 || search->is_open == NULL) {
        return;
    }
    json_begin_array_lines(json, "deciding_guesses");
    for (uint32_t i = 0; i < search->count; i++) {
        put_finding(scenario, &search->findings[i], json);
    }
    json_end(json);
    json_begin_array(json, "untried_guesses");
    for (uint32_t i = 0; i < scenario->guess_count; i++) {
        if (search->is_open[i]) {
            json_put_string(json, NULL, scenario->guesses[i].setting);
        }
    }
    json_end(json);
}
