#include "sim/study/choice/sections.h"

#include "sim/base/memory.h"
#include "sim/study/choice/best.h"
#include "sim/study/choice/words.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static struct text *add_line(struct section *section, struct phrase label) {
    section->lines = memory_grow(section->lines, section->count, sizeof *section->lines);
    section->lines[section->count] = (struct section_line){.label = label};
    return &section->lines[section->count++].words;
}

static void add_clause(struct text *words, const char *clause) {
    if (clause[0] != '\0') {
        text_add(words, "%s%s", words->length > 0 ? "; " : "", clause);
    }
}

static void drop_empty_line(struct section *section) {
    if (section->lines[section->count - 1].words.length == 0) {
        text_free(&section->lines[--section->count].words);
    }
}

void section_free(struct section *section) {
    for (uint32_t i = 0; i < section->count; i++) {
        text_free(&section->lines[i].words);
    }
    free(section->lines);
    *section = (struct section){0};
}

static uint64_t all_designs(const struct choice *choice) {
    return (UINT64_C(1) << choice->row_count) - 1;
}

static struct phrase design_label(const struct choice *choice, uint32_t row) {
    return choice->row_count > 1 ? phrase_of("%u %s", row + 1, choice_bare_name(choice, row)) : (struct phrase){""};
}

/* ---- What the designs survive ---- */

struct section section_of_survival(const struct choice *choice, bool shares_lines) {
    struct section section = {.heading = "Survives the loss of"};
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct phrase survives = choice_survival(&choice->rows[i]);
        const char *words = survives.text;
        uint64_t alike = 0;
        for (uint32_t other = 0; other < choice->row_count; other++) {
            alike |= (uint64_t)(strcmp(choice_survival(&choice->rows[other]).text, words) == 0) << other;
        }
        const bool is_shared = choice->row_count > 1 && (shares_lines || alike == all_designs(choice));
        if (words[0] != '\0' && (!is_shared || (uint32_t)__builtin_ctzll(alike) == i)) {
            text_add(add_line(&section, is_shared ? best_numbers(choice, alike) : design_label(choice, i)), "%s",
                     words);
        }
    }
    return section;
}

/* ---- Best ---- */

static void add_names(const struct choice *choice, uint64_t designs, struct text *words) {
    for (; designs != 0; designs &= designs - 1) {
        add_clause(words, choice_bare_name(choice, (uint32_t)__builtin_ctzll(designs)));
    }
}

static void add_answer(const struct choice *choice, enum best_question question, uint64_t designs, struct text *words) {
    if (designs == 0) {
        text_add(words, "none");
        return;
    }
    uint64_t needs_clocks = 0;
    for (uint32_t i = 0; i < choice->row_count && question == BEST_NEVER_STALE; i++) {
        needs_clocks |= (uint64_t)choice_needs_clocks(&choice->rows[i]) << i;
    }
    add_names(choice, designs & ~needs_clocks, words);
    if ((designs & needs_clocks) != 0) {
        struct text others = {0};
        add_names(choice, designs & needs_clocks, &others);
        text_add(words, "%s clocks are accurate: %s", words->length > 0 ? ". Also, if" : "if", others.bytes);
        text_free(&others);
    }
}

static bool is_separating(const struct choice *choice, enum best_question question, uint32_t period) {
    const uint64_t designs = best_designs(choice, question, period);
    return designs != 0 && designs != all_designs(choice);
}

/* `known` is the period whose lines the reader has. Without a line, the reader takes those to hold here too. */
static bool is_news(const struct choice *choice, enum best_question question, uint32_t period, uint32_t known) {
    if (best_label(choice, question).text[0] == '\0' || !best_is_asked(question, period)) {
        return false;
    }
    if (period != known && is_separating(choice, question, known)) {
        return best_designs(choice, question, period) != best_designs(choice, question, known);
    }
    return is_separating(choice, question, period);
}

static void add_best_lines(const struct choice *choice, uint32_t period, uint32_t known, struct section *section) {
    const bool are_both = is_news(choice, BEST_READS, period, known) && is_news(choice, BEST_WRITES, period, known) &&
                          best_designs(choice, BEST_READS, period) == best_designs(choice, BEST_WRITES, period);
    if (best_is_unknown(choice, period)) {
        text_add(add_line(section, phrase_of("unknown")), "the run ends too soon to tell");
        return;
    }
    for (enum best_question question = 0; question < BEST_QUESTIONS; question++) {
        if (question == BEST_SERVICE && best_lacks_evidence(choice, period)) {
            text_add(add_line(section, best_label(choice, question)), "unknown: too few requests");
        } else if (is_news(choice, question, period, known) && !(are_both && question == BEST_WRITES)) {
            const bool is_of_both = are_both && question == BEST_READS;
            add_answer(choice, question, best_designs(choice, question, period),
                       add_line(section, is_of_both ? best_label_of_both(choice) : best_label(choice, question)));
        }
    }
}

struct section section_of_best_in(const struct choice *choice, uint32_t period) {
    struct section section = {.heading = "Best"};
    add_best_lines(choice, period, period, &section);
    return section;
}

/* The lines of a fault follow a line that has only its words. */
struct section section_of_best(const struct choice *choice) {
    struct section section = {.heading = "Best"};
    for (uint32_t period = 0; period < choice->period_count; period++) {
        const uint32_t before = section.count;
        if (period != NORMAL_PERIOD) {
            add_line(&section, choice_period_heading(choice, period));
        }
        add_best_lines(choice, period, NORMAL_PERIOD, &section);
        if (period != NORMAL_PERIOD && section.count == before + 1) {
            drop_empty_line(&section);
        }
    }
    return section;
}

/* ---- Differences and assumptions ---- */

static const char *fact_of(const struct choice *choice, uint32_t row, enum design_fact fact) {
    return choice->rows[row].facts.of[fact].text;
}

/* The designs that have the same words as this one. */
static uint64_t find_alike(const struct choice *choice, enum design_fact fact, const char *words) {
    uint64_t designs = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        designs |= (uint64_t)(strcmp(fact_of(choice, i, fact), words) == 0) << i;
    }
    return designs;
}

static bool is_setting(enum design_fact fact) {
    return fact == FACT_OF_WRITTEN_SETTINGS || fact == FACT_OF_FILLED_SETTINGS || fact == FACT_OF_DIFFERENCES;
}

/* A design that runs alone still differs from the others in its file. Other assumed values than settings stand among
 * the assumptions, with the numbers of their designs. */
static bool is_difference(const struct choice *choice, uint32_t row, enum design_fact fact) {
    const char *words = fact_of(choice, row, fact);
    if (choice->row_count == 1) {
        return choice->rows[row].has_rivals && (fact == FACT_OF_WRITTEN_SETTINGS || fact == FACT_OF_DIFFERENCES);
    }
    const bool is_shared = find_alike(choice, fact, words) == all_designs(choice);
    return !is_shared && (is_setting(fact) || !assumed_is_marked(words));
}

struct section section_of_differences(const struct choice *choice) {
    struct section section = {.heading = choice->row_count > 1 ? "How the designs differ" : "This design"};
    for (uint32_t row = 0; row < choice->row_count; row++) {
        struct text *words = add_line(&section, design_label(choice, row));
        for (enum design_fact fact = 0; fact < FACTS_OF_DESIGN; fact++) {
            if (is_difference(choice, row, fact)) {
                const struct phrase plain = assumed_unmark(fact_of(choice, row, fact));
                const bool is_filled = fact == FACT_OF_FILLED_SETTINGS && plain.text[0] != '\0';
                add_clause(words, phrase_of("%s%s", is_filled ? "assumed: " : "", plain.text).text);
            }
        }
        drop_empty_line(&section);
    }
    return section;
}

static bool has_stale_reads(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count * choice->period_count; i++) {
        const struct row_period *it = &choice->rows[i / choice->period_count].periods[i % choice->period_count];
        if (it->stale > 0 || it->stale_after > 0) {
            return true;
        }
    }
    return false;
}

/* A clause names its designs only if the fact is another one for some design. */
static void add_assumed(const struct choice *choice, enum design_fact fact, struct text *words) {
    const uint64_t without = find_alike(choice, fact, "");
    for (uint32_t row = 0; row < choice->row_count; row++) {
        const char *marked = fact_of(choice, row, fact);
        const uint64_t designs = find_alike(choice, fact, marked);
        if (!assumed_is_marked(marked) || (uint32_t)__builtin_ctzll(designs) != row ||
            is_difference(choice, row, fact)) {
            continue;
        }
        add_clause(words, assumed_unmark(marked).text);
        if (fact == FACT_OF_KEYS) {
            text_add(words, ", a number that decides the share of stale reads");
        }
        if ((designs | without) != all_designs(choice)) {
            text_add(words, " (design%s %s)", __builtin_popcountll(designs) == 1 ? "" : "s",
                     best_numbers(choice, designs).text);
        }
    }
}

struct section section_of_assumptions(const struct choice *choice) {
    static const struct {
        const char *label;
        enum design_fact first, last;
    } topics[] = {{"nodes", FACT_OF_NODES, FACT_OF_OTHER_SYSTEMS},
                  {"settings", FACT_OF_FILLED_SETTINGS, FACT_OF_DIFFERENCES},
                  {"timing", FACT_OF_ELECTIONS, FACT_OF_TIMEOUT},
                  {"clients", FACT_OF_CLIENTS, FACT_OF_KEYS},
                  {"hardware", FACT_OF_ROUND_TRIPS, FACT_OF_TRANSPORT}};
    struct section section = {.heading = "Spacelike assumed"};
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        struct text *words = add_line(&section, phrase_of("%s", topics[i].label));
        for (enum design_fact fact = topics[i].first; fact <= topics[i].last; fact++) {
            if (fact != FACT_OF_KEYS || has_stale_reads(choice)) {
                add_assumed(choice, fact, words);
            }
        }
        drop_empty_line(&section);
    }
    return section;
}

struct section section_of_simulated(const struct choice *choice) {
    struct section section = {.heading = "Simulated"};
    for (uint32_t row = 0; row < choice->row_count; row++) {
        const struct phrase label = choice->row_count > 1 ? design_label(choice, row) : choice->rows[row].kind;
        add_clause(add_line(&section, label), choice->rows[row].simulated.text);
        drop_empty_line(&section);
    }
    for (uint32_t row = 0; row < choice->row_count; row++) {
        uint64_t designs = 0;
        for (uint32_t other = 0; other < choice->row_count; other++) {
            designs |= (uint64_t)(strcmp(choice->rows[other].clients.text, choice->rows[row].clients.text) == 0)
                       << other;
        }
        if ((uint32_t)__builtin_ctzll(designs) == row && choice->rows[row].clients.text[0] != '\0') {
            const struct phrase whose = phrase_of(" of %s", best_numbers(choice, designs).text);
            struct text *words =
                add_line(&section, phrase_of("clients%s", designs == all_designs(choice) ? "" : whose.text));
            add_clause(words, choice->rows[row].clients.text);
            add_clause(words, has_stale_reads(choice) ? fact_of(choice, row, FACT_OF_KEYS) : "");
        }
    }
    return section;
}

/* ---- The last line ---- */

/* With the range of its figure, and the designs that have it. */
static struct phrase shared_words(const struct choice *choice, const struct run_finding *finding) {
    struct run_finding pooled = *finding;
    uint32_t count = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct findings *findings = &choice->rows[i].findings;
        bool has_it = false;
        for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
            if (finding_includes(it, finding)) {
                pooled.least = fmin(pooled.least, it->least);
                pooled.fact.value = fmax(pooled.fact.value, it->fact.value);
                has_it = true;
            }
        }
        count += has_it;
    }
    const struct period_words *period =
        &choice->periods[finding->fact.period < choice->period_count ? finding->fact.period : 0];
    const struct phrase words = finding_brief(&pooled, period->has_stretches ? 0 : period->length_s);
    if (choice->row_count > 1 && count == choice->row_count) {
        return phrase_of("in all designs, %s", words.text);
    }
    return choice->row_count > 1 ? phrase_of("in %u of %u designs, %s", count, choice->row_count, words.text) : words;
}

/* Among the designs that have no bit in `skipped`. */
static struct phrase worst_words(const struct choice *choice, uint64_t skipped, enum finding_level level) {
    const struct run_finding *worst = NULL;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct run_finding *own = (skipped >> i & 1) == 0 ? findings_find_worst(&choice->rows[i].findings) : NULL;
        if (own != NULL && own->fact.level == level && (worst == NULL || finding_is_worse(&own->fact, &worst->fact))) {
            worst = own;
        }
    }
    return worst != NULL ? shared_words(choice, worst) : (struct phrase){""};
}

struct phrase choice_worst_words(const struct choice *choice) {
    return worst_words(choice, choice->row_count > 1 ? best_ruled_out(choice) : 0, FINDING_WARNING);
}

struct phrase choice_failure_words(const struct choice *choice) {
    return worst_words(choice, 0, FINDING_FAILURE);
}

struct phrase choice_undecided_words(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct run_finding *undecided = findings_find_doubt(&choice->rows[i].findings);
        if (undecided != NULL) {
            return shared_words(choice, undecided);
        }
    }
    if (choice_has_idle_fault(choice)) {
        return phrase_of("a fault affected no design");
    }
    return phrase_of("%s", best_lacks_celebrities(choice) ? "no celebrity has posted" : "");
}
