#include "viz/report/html_requirements.h"

#include "sim/base/memory.h"

#include <math.h>
#include <stdlib.h>

static void add_cells(const struct requirement_table *table, struct text *out) {
    struct phrase *headings = memory_new(table->column_count, sizeof *headings);
    const char **names = (const char **)memory_new(table->column_count + 1, sizeof *names);
    names[0] = "design";
    for (uint32_t i = 0; i < table->column_count; i++) {
        headings[i] = requirement_heading(table, i);
        names[i + 1] = headings[i].text;
    }
    text_add(out, "<style>th{white-space:normal}</style>");
    page_table(out, names, table->column_count + 1);
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        page_row(out);
        page_cell(out, (double)NAN, row->name.text);
        for (const struct requirement_cell *it = row->cells; it < row->cells + table->column_count; it++) {
            text_add(out, "<td class=\"%s\" data-v=\"%.9g\">", verdict_name(it->worst.verdict), it->worst.strain);
            page_text(out, requirement_cell_words(it).text);
            text_add(out, "</td>");
        }
        page_row_end(out);
    }
    page_table_end(out);
    free((void *)names);
    free(headings);
}

static void add_reasons(const struct requirement_table *table, struct text *out) {
    page_section(out, "failures", "Why designs fail");
    page_table(out, (const char *const[]){"design", "reason", "to see it"}, 3);
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        for (uint32_t i = 0; i < table->column_count; i++) {
            const struct phrase reason = requirement_reason(row, i);
            if (reason.text[0] != '\0') {
                page_row(out);
                page_cell(out, (double)NAN, row->name.text);
                page_cell(out, (double)NAN, reason.text);
                page_cell(out, (double)NAN, requirement_case_words(&row->cells[i]).text);
                page_row_end(out);
            }
        }
    }
    page_table_end(out);
    page_section_end(out);
}

void html_requirements(const struct requirement_table *table, const struct page_origin *origin, struct text *out) {
    page_begin(out, table->headline.text);
    page_head(out, table->headline.text, table->conditions.text, NULL);
    page_section(out, "requirements", "Designs and requirements");
    add_cells(table, out);
    if (table->near_note.text[0] != '\0') {
        page_paragraph(out, "faint", table->near_note.text);
    }
    page_section_end(out);
    if (table->meeting < table->row_count) {
        add_reasons(table, out);
    }
    page_section(out, "deployments", "Deployments");
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        page_paragraph(out, "faint", phrase_of("%s: %s.", row->name.text, row->deployment.text).text);
    }
    page_section_end(out);
    page_section(out, "meanings", "What the columns mean");
    for (uint32_t i = 0; i < table->column_count; i++) {
        page_paragraph(out, "faint",
                       phrase_of("%s: %s.", requirement_heading(table, i).text, table->columns[i].meaning.text).text);
    }
    page_section_end(out);
    page_section(out, "assumed", "What was assumed");
    for (uint32_t i = 0; i < table->note_count; i++) {
        page_paragraph(out, "faint", table->notes[i].text);
    }
    page_section_end(out);
    page_origin(out, origin, "");
    page_end(out);
}
