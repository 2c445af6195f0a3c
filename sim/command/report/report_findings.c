#include "sim/command/report/report_findings.h"

#include "sim/analysis/service/periods.h"
#include "sim/base/memory.h"
#include "sim/command/base/terminal/terminal.h"
#include "sim/command/report/report.h"
#include "sim/report/period_words.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_MEMBER_COLUMNS = 17 }; /* a longer list of numbers goes before the sentence */

struct columns {
    int indent, level, name, members;
};

/* "designs 1 2 5", "all designs"; "": there is only one. */
static struct phrase name_designs(const struct finding_group *group, uint32_t pool_count) {
    if (group->count == pool_count) {
        return phrase_of("%s", pool_count > 1 ? "all designs" : "");
    }
    return phrase_of("design%s %s", group->count == 1 ? "" : "s", finding_group_members(group, pool_count).text);
}

static void widen(struct columns *columns, const struct run_finding *finding) {
    const int level = (int)strlen(finding_level_names[finding->fact.level]);
    const int name = (int)strlen(finding_kinds[finding->fact.kind].name);
    columns->level = level > columns->level ? level : columns->level;
    columns->name = name > columns->name ? name : columns->name;
}

/* `before` is the finding above it, or NULL. */
static void print_finding(const struct run_finding *finding, const struct run_finding *before, uint64_t runs,
                          const char *members, const struct columns *columns, FILE *to) {
    static const char *const colours[FINDING_LEVELS] = {TERMINAL_RED, TERMINAL_YELLOW, TERMINAL_YELLOW, TERMINAL_DIM};
    const bool has_colour = wants_colour(to), fits = (int)text_width(members) <= columns->members;
    const bool goes_on = before != NULL && finding_shares_entry(before, finding);
    struct text sentence = {0};
    text_add(&sentence, "%s%s", fits ? "" : members, fits ? "" : ": ");
    finding_add_with_limit(finding, runs, &sentence);
    fprintf(to, "%*s%s%-*s%s  %-*s  ", columns->indent, "", has_colour ? colours[finding->fact.level] : "",
            columns->level, goes_on ? "" : finding_level_names[finding->fact.level], has_colour ? TERMINAL_PLAIN : "",
            columns->name, goes_on ? "" : finding_kinds[finding->fact.kind].name);
    size_t column = (size_t)columns->indent + (size_t)columns->level + (size_t)columns->name + 4;
    if (columns->members > 0) {
        const char *shown = fits ? members : "";
        fprintf(to, "%-*s  ", text_field(shown, columns->members), shown);
        column += (size_t)columns->members + 2;
    }
    report_wrapped(to, sentence.bytes, column, column);
    text_free(&sentence);
}

static void print_from(const struct findings *findings, uint32_t first, int indent, FILE *to) {
    struct columns columns = {.indent = indent};
    for (uint32_t i = first; i < findings->count; i++) {
        widen(&columns, &findings->items[i]);
    }
    for (uint32_t i = first; i < findings->count; i++) {
        print_finding(&findings->items[i], i > first ? &findings->items[i - 1] : NULL, findings->runs, "", &columns,
                      to);
    }
    if (findings->is_cut) {
        fprintf(to, "%*sand further findings, which are less serious\n", indent, "");
    }
}

static void print_heading(FILE *to) {
    report_heading(&(struct report_style){.colour = wants_colour(to)}, to, "Findings");
}

/* ---- Notes by name ---- */

/* The sentence of these notes names the setting or the part to change. */
static bool says_what_to_change(enum finding_kind kind) {
    switch (kind) {
    case FINDING_FULL:
    case FINDING_HIDDEN_FAILURES:
    case FINDING_SLOW_SYNCS:
    case FINDING_DISK_TOO_SLOW:
    case FINDING_SHORT_TIMEOUT:
    case FINDING_IDLE_CLIENTS:
    case FINDING_FAR_WORKERS:
    case FINDING_ADVICE:
    case FINDING_PRODUCT_DIFFERS:
    case FINDING_STORED: /* it has no name of its own */
        return true;
    default:
        return false;
    }
}

static bool is_only_named(const struct run_finding *finding, bool is_verbose) {
    return !is_verbose && finding->fact.level == FINDING_NOTE && !says_what_to_change(finding->fact.kind);
}

/* " (designs 1 2 5)": the pools with a note of this kind; "": all have one. */
static struct phrase pools_with_note(const struct finding_groups *groups, enum finding_kind kind, uint32_t pool_count) {
    bool *has_note = memory_new(pool_count, sizeof *has_note);
    struct finding_group all = {.members = memory_new(pool_count, sizeof *all.members)};
    for (const struct finding_group *it = groups->items; it < groups->items + groups->count; it++) {
        for (uint32_t i = 0; i < it->count && it->finding.fact.kind == kind && it->finding.fact.level == FINDING_NOTE;
             i++) {
            has_note[it->members[i]] = true;
        }
    }
    for (uint32_t pool = 0; pool < pool_count; pool++) {
        if (has_note[pool]) {
            all.members[all.count++] = pool;
        }
    }
    const struct phrase words =
        all.count < pool_count ? phrase_of(" (%s)", name_designs(&all, pool_count).text) : (struct phrase){""};
    free(all.members);
    free(has_note);
    return words;
}

static void print_note_names(const struct finding_groups *groups, uint32_t pool_count, const struct columns *columns,
                             FILE *to) {
    const bool has_colour = wants_colour(to);
    const int width = columns->level;
    enum finding_kind last = FINDING_KINDS;
    struct text names = {0};
    for (const struct finding_group *it = groups->items; it < groups->items + groups->count; it++) {
        if (is_only_named(&it->finding, false) && it->finding.fact.kind != last) {
            last = it->finding.fact.kind;
            text_add(&names, "%s%s%s", names.length > 0 ? ", " : "", finding_kinds[last].name,
                     pools_with_note(groups, last, pool_count).text);
        }
    }
    if (names.length > 0) {
        text_add(&names, "; add --verbose to read these notes");
        fprintf(to, "  %s%-*s%s  ", has_colour ? TERMINAL_DIM : "", width, "notes", has_colour ? TERMINAL_PLAIN : "");
        report_wrapped(to, names.bytes, (size_t)width + 4, (size_t)width + 4);
    }
    text_free(&names);
}

/* ---- Lists ---- */

/* A doubt of another kind has its reason only here. */
static bool is_among_checks(const struct run_finding *finding) {
    const bool has_own_reason = finding->fact.about[0] == '\0' && finding->detail.text[0] != '\0';
    return finding->fact.kind == FINDING_VIOLATED || (finding->fact.kind == FINDING_UNDECIDED && !has_own_reason);
}

/* The index of the first finding that is not about a check, or names a limit. */
static uint32_t skip_checks(const struct findings *findings) {
    uint32_t first = 0;
    while (first < findings->count && findings->items[first].limit.words[0] == '\0' &&
           is_among_checks(&findings->items[first])) {
        first++;
    }
    return first;
}

void report_findings(const struct findings *findings, bool has_checks, FILE *to) {
    const uint32_t first = has_checks ? skip_checks(findings) : 0;
    if (first < findings->count) {
        print_heading(to);
        print_from(findings, first, 2, to);
    }
}

void report_run_findings(const struct findings *findings, bool is_verbose, FILE *to) {
    struct finding_groups groups = findings_group(&findings, 1);
    const uint32_t first = skip_checks(findings);
    assert(groups.count == findings->count);
    if (first < groups.count) {
        report_finding_groups(&(struct finding_groups){.items = groups.items + first, .count = groups.count - first}, 1,
                              is_verbose, to);
    }
    if (findings->is_cut) {
        fprintf(to, "  and further findings, which are less serious\n");
    }
    finding_groups_free(&groups);
}

void report_finding_lines(const struct findings *findings, int indent, FILE *to) {
    print_from(findings, 0, indent, to);
}

void report_finding_groups(const struct finding_groups *groups, uint32_t pool_count, bool is_verbose, FILE *to) {
    struct columns columns = {.indent = 2};
    for (const struct finding_group *it = groups->items; it < groups->items + groups->count; it++) {
        const int width = (int)text_width(name_designs(it, pool_count).text);
        if (is_only_named(&it->finding, is_verbose)) {
            columns.level = columns.level > (int)strlen("notes") ? columns.level : (int)strlen("notes");
            continue;
        }
        widen(&columns, &it->finding);
        if (width > columns.members && width <= MOST_MEMBER_COLUMNS) {
            columns.members = width;
        }
    }
    if (groups->count > 0) {
        print_heading(to);
    }
    for (const struct finding_group *it = groups->items; it < groups->items + groups->count; it++) {
        if (!is_only_named(&it->finding, is_verbose)) {
            print_finding(&it->finding, it > groups->items ? &it[-1].finding : NULL, it->runs,
                          name_designs(it, pool_count).text, &columns, to);
        }
    }
    if (!is_verbose) {
        print_note_names(groups, pool_count, &columns, to);
    }
}

void report_next(const char *command, FILE *to) {
    fprintf(to, "next: %s%s\n", program_folder(), command);
}

static double length_of_period(const struct scenario *scenario, uint32_t period) {
    const struct fault_periods periods = periods_find(scenario);
    if (period == 0 || period > periods.count + periods.phase_count) {
        return 0;
    }
    const struct period_words words = periods_describe(scenario, &periods, period - 1);
    return words.has_stretches ? 0 : words.length_s;
}

struct last_line last_line_of(const struct findings *findings, const struct scenario *scenario) {
    const struct run_finding *worst = findings_find_worst(findings);
    const struct run_finding *undecided = findings_find_doubt(findings);
    struct last_line line = {.warnings = findings_count_warnings(findings)};
    if (worst != NULL) {
        *(worst->fact.level == FINDING_FAILURE ? &line.failure : &line.worst) =
            finding_brief(worst, scenario != NULL ? length_of_period(scenario, worst->fact.period) : 0);
    }
    if (undecided != NULL) {
        line.undecided = finding_brief(undecided, 0);
    }
    return line;
}

static void add_part(struct text *out, const char *joint, const char *part) {
    if (part[0] != '\0') {
        text_add(out, "%s%s", joint, part);
    }
}

/* The words after the verdict say what it is about. A passing run may have the same warnings, so a red line has none.
 */
static void add_last_words(enum verdict verdict, const struct last_line *line, struct text *out) {
    if (verdict == VERDICT_VIOLATED) {
        add_part(out, " · ", line->failure.text);
        return;
    }
    if (verdict == VERDICT_HOLDS) {
        text_add(out, "%s", line->is_choice ? "" : " · no guarantee is broken");
        add_part(out, ", but ", line->worst.text);
    } else {
        add_part(out, " · ", line->undecided.text);
        add_part(out, " · ", line->worst.text);
    }
    const bool is_told = line->warnings == 1 && line->worst.text[0] != '\0';
    if (line->warnings > 0 && !is_told) {
        text_add(out, " · %u warning%s", line->warnings, line->warnings == 1 ? "" : "s");
    }
}

void report_last_line(enum verdict verdict, struct last_line line, const char *rest, FILE *to) {
    const char *colour = verdict == VERDICT_HOLDS && line.warnings == 0 ? TERMINAL_GREEN : TERMINAL_YELLOW;
    const bool has_colour = wants_colour(to);
    if (verdict == VERDICT_VIOLATED) {
        colour = TERMINAL_RED;
    }
    struct text words = {0};
    text_add(&words, "%s", line.is_as_expected ? ", as expected" : "");
    add_last_words(verdict, &line, &words);
    text_add(&words, "%s", rest);
    const struct phrase word = findings_verdict(verdict, 0);
    fprintf(to, "%s%s%s%s", has_colour ? TERMINAL_BOLD : "", has_colour ? colour : "", word.text,
            has_colour ? TERMINAL_PLAIN : "");
    if (is_terminal(to)) {
        report_wrapped(to, words.bytes, strlen(word.text), 2);
    } else { /* scripts read the last line */
        fprintf(to, "%s\n", words.bytes);
    }
    text_free(&words);
}

static enum verdict verdict_of_exit(enum exit_status status) {
    if (status == EXIT_HELD) {
        return VERDICT_HOLDS;
    }
    return status == EXIT_INCONCLUSIVE ? VERDICT_INCONCLUSIVE : VERDICT_VIOLATED;
}

static bool is_error(enum exit_status status) {
    return status == EXIT_INPUT || status == EXIT_OWN_FAULT;
}

void report_last_status(enum exit_status status, struct last_line line, const char *rest, FILE *to) {
    if (is_error(status)) {
        const bool has_colour = wants_colour(to);
        fprintf(to, "%s%sERROR%s%s\n", has_colour ? TERMINAL_BOLD : "", has_colour ? TERMINAL_RED : "",
                has_colour ? TERMINAL_PLAIN : "", rest);
    } else {
        report_last_line(verdict_of_exit(status), line, rest, to);
    }
}

const char *report_status(enum exit_status status, bool colour) {
    if (is_error(status)) {
        static char coloured[48];
        snprintf(coloured, sizeof coloured, "%serror%s       ", TERMINAL_RED, TERMINAL_PLAIN);
        return colour ? coloured : "error       ";
    }
    return report_verdict(verdict_of_exit(status), colour);
}
