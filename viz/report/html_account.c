#include "viz/report/html_account.h"

#include "sim/scenario/product/translations.h"
#include "sim/study/choice/fan_out_rows.h"
#include "sim/study/choice/sections.h"
#include "sim/study/choice/words.h"
#include "viz/report/html_page.h"

#include <math.h>

/* `goes_on`: it shares the entry of the one before it. */
static void add_group(const struct finding_group *group, bool goes_on, const char *const *names, uint32_t count,
                      struct text *out) {
    const struct finding_description *kind = &finding_kinds[group->finding.fact.kind];
    struct text words = {0};
    if (goes_on) {
        text_add(out, "<br/>\n");
    } else {
        text_add(out, "<li><b>%s</b> <code title=\"", finding_level_names[group->finding.fact.level]);
        page_text(out, kind->meaning);
        text_add(out, "\">%s</code> ", kind->name);
    }
    finding_add_with_limit(&group->finding, group->runs, &words);
    page_text(out, words.bytes);
    words.length = 0;
    for (uint32_t i = 0; i < group->count && group->count < count; i++) {
        text_add(&words, "%s%s", i > 0 ? " · " : "", names[group->members[i]]);
    }
    if (count > 1) {
        text_add(out, " <span class=\"faint\">(");
        page_text(out, words.length > 0 ? words.bytes : "all");
        text_add(out, ")</span>");
    }
    text_free(&words);
}

void html_findings(const struct findings *const *pools, const char *const *names, uint32_t count, struct text *out) {
    enum { MOST_SHOWN = 200 };
    struct finding_groups groups = findings_group(pools, count);
    if (groups.count > 0) {
        page_section(out, "findings", "Findings");
        text_add(out, "<ul>\n");
        for (uint32_t i = 0; i < groups.count && i < MOST_SHOWN; i++) {
            const bool goes_on = i > 0 && finding_shares_entry(&groups.items[i - 1].finding, &groups.items[i].finding);
            text_add(out, "%s", i > 0 && !goes_on ? "</li>\n" : "");
            add_group(&groups.items[i], goes_on, names, count, out);
        }
        text_add(out, "</li>\n</ul>\n");
        if (groups.count > MOST_SHOWN) {
            page_paragraph(out, "faint", phrase_of("And %u more.", groups.count - MOST_SHOWN).text);
        }
        page_section_end(out);
    }
    finding_groups_free(&groups);
}

static void add_line(const struct choice *choice, uint32_t period, enum access access, struct text *out) {
    const struct choice_row *row = &choice->rows[0];
    const bool is_first = access == ACCESS_READ || !choice_has_access(choice, ACCESS_READ);
    const bool is_normal = period == NORMAL_PERIOD;
    page_row(out);
    page_cell(out, (double)NAN, choice_period_heading(choice, period).text); /* in each line, as lines can be sorted */
    page_cell(out, (double)NAN, choice->setting.nouns[access].text);
    for (uint32_t region = 0; region < choice->setting.region_count; region++) {
        const struct row_cell *cell = &row->periods[period].cells[region][access];
        page_cell(out, cell->median_s, choice_cell(choice, cell).text);
    }
    if (choice_has_staleness(choice)) {
        page_cell(out, (double)NAN, (is_first ? choice_stale(row, period) : choice_oldest(row, period)).text);
    }
    if (choice_has_cost(choice)) {
        page_cell(out, (double)NAN, is_first && is_normal ? phrase_value(UNIT_COUNT, row->cost).text : "");
    }
    if (choice_count_faults(choice) > 0) {
        const struct phrase stop = is_first ? choice_stop(row, period) : choice_stop_detail(choice, row, period);
        page_cell(out, (double)NAN, is_normal ? "" : stop.text);
    }
    if (choice->period_count > 1) {
        page_cell(out, (double)NAN, is_first && !is_normal ? choice_recovery(choice, row, period).text : "");
    }
    page_row_end(out);
}

static void add_fan_out(const struct choice *choice, struct text *out) {
    page_table(out, (const char *[]){"fan-out", "normally"}, 2);
    for (enum fan_out_line line = 0; line < FAN_OUT_LINES; line++) {
        if (fan_out_label(choice, line) != NULL) {
            page_row(out);
            page_cell(out, (double)NAN, fan_out_heading(choice, line).text);
            page_cell(out, (double)NAN, fan_out_cell(choice, &choice->rows[0], line).text);
            page_row_end(out);
        }
    }
    page_table_end(out);
}

void html_translations(const struct scenario *scenario, struct text *out) {
    struct text lines = {0};
    translations_add_words(scenario, "", &lines);
    translations_add_filled(scenario, "", &lines);
    for (char *line = lines.bytes, *end; line != NULL && (end = strchr(line, '\n')) != NULL; line = end + 1) {
        *end = '\0';
        page_paragraph(out, "faint", line);
    }
    text_free(&lines);
}

void html_service(const struct choice *choice, struct text *out) {
    struct phrase regions[CHOICE_MOST_REGIONS];
    const char *columns[CHOICE_MOST_REGIONS + 6] = {"period", "median/p99"};
    uint32_t count = 2;
    if (choice->setting.region_count == 0) {
        return;
    }
    for (uint32_t region = 0; region < choice->setting.region_count; region++) {
        regions[region] = choice_region_heading(choice, region);
        columns[count++] = regions[region].text;
    }
    if (choice_has_staleness(choice)) {
        columns[count++] = "stale reads";
    }
    if (choice_has_cost(choice)) {
        columns[count++] = "cost/million";
    }
    if (choice_count_faults(choice) > 0) {
        columns[count++] = "max stall";
    }
    if (choice->period_count > 1) {
        columns[count++] = "recovery";
    }
    page_section(out, "service", "What clients got");
    page_paragraph(out, "", choice_users(choice).text);
    page_table(out, columns, count);
    for (uint32_t i = 0; i < choice->period_count * ACCESS_COUNT; i++) {
        const enum access access = (enum access)(i % ACCESS_COUNT);
        if (choice->rows[0].periods[i / ACCESS_COUNT].has_happened && !choice_is_idle(choice, i / ACCESS_COUNT) &&
            choice_has_access(choice, access)) {
            add_line(choice, i / ACCESS_COUNT, access, out);
        }
    }
    page_table_end(out);
    struct text notes = {0};
    choice_add_footnotes(choice, ". ", true, &notes);
    if (notes.length > 0) {
        page_paragraph(out, "faint", notes.bytes);
    }
    text_free(&notes);
    if (choice_has_fan_out(choice)) {
        add_fan_out(choice, out);
    }
    page_paragraph(out, "", phrase_of("Survives the loss of: %s", choice_survival(&choice->rows[0]).text).text);
    page_section_end(out);
}

/* Frees the section. */
static void add_lines(struct section section, const char *usual_label, struct text *out) {
    for (const struct section_line *it = section.lines; it < section.lines + section.count; it++) {
        struct text words = {0};
        text_add(&words, "%s: %s", it->label.text[0] != '\0' ? it->label.text : usual_label, it->words.bytes);
        page_paragraph(out, "faint", words.bytes);
        text_free(&words);
    }
    section_free(&section);
}

void html_assumptions(const struct choice *choice, struct text *out) {
    struct section assumptions = section_of_assumptions(choice), differences = section_of_differences(choice);
    if (assumptions.count + differences.count == 0) {
        section_free(&assumptions);
        section_free(&differences);
        return;
    }
    page_section(out, "assumed", assumptions.heading);
    add_lines(assumptions, "", out);
    add_lines(differences, "this design has", out);
    page_section_end(out);
}
