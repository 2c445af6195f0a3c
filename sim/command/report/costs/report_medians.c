#include "sim/command/report/costs/report_medians.h"

#include "sim/command/base/command.h"
#include "sim/command/report/report.h"
#include "sim/study/choice/best.h"

#include <string.h>

/* A line breaks between two terms. */
static void print_sum(const char *sum, size_t column, FILE *to) {
    enum { COLUMNS = 100, HANG = 2 };
    struct text lines = {0};
    for (size_t used = column; *sum != '\0';) {
        const char *next = strstr(sum + 1, " + ");
        const size_t length = next != NULL ? (size_t)(next - sum) : strlen(sum);
        const bool breaks = lines.length > 0 && used + length > COLUMNS;
        text_add(&lines, "%c%.*s", breaks ? '\n' : sum[0], (int)length - 1, sum + 1);
        used = (breaks ? column + HANG : used) + length;
        sum += length;
    }
    report_wrapped(to, lines.bytes, column, column + HANG);
    text_free(&lines);
}

/* `design` stands before the name of each period. */
static void print_lines(const struct medians *medians, const char *design, FILE *to) {
    enum { MOST_WIDTH = 32, INDENT = 4, GAP = 2 };
    size_t width = 0;
    for (uint32_t i = 0; i < medians->count; i++) {
        const size_t own = text_width(medians->lines[i].cell.text);
        width = own > width && own <= MOST_WIDTH ? own : width;
    }
    for (uint32_t i = 0; i < medians->count; i++) {
        const struct median_line *line = &medians->lines[i];
        if (i == 0 || line[-1].period != line->period) {
            fprintf(to, "  %s%s\n", design, line->when.text);
        }
        fprintf(to, "%*s%-*s%*s", INDENT, "", text_field(line->cell.text, (int)width), line->cell.text, GAP, "");
        print_sum(line->sum.bytes, INDENT + width + GAP, to);
    }
    if (medians->count == 0) {
        fprintf(to, "  %sno request is served\n", design);
    }
}

void report_medians(const struct medians *medians, const struct choice *choice, FILE *to) {
    const struct phrase heading =
        phrase_of("Where the time of a median request goes · seed %llu", (unsigned long long)medians->seed);
    report_heading(&(struct report_style){.colour = wants_colour(to)}, to, heading.text);
    if (choice == NULL) {
        print_lines(medians, "", to);
        return;
    }
    for (uint32_t i = 0; i < choice->row_count; i++) {
        print_lines(&medians[i], phrase_of("%u %s · ", i + 1, choice_bare_name(choice, i)).text, to);
    }
}
