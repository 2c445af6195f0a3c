#include "sim/command/report/report_sections.h"

#include "sim/command/base/terminal/terminal.h"
#include "sim/command/report/report.h"
#include "sim/report/design/simulated.h"
#include "sim/study/choice/sections.h"
#include "sim/study/choice/words.h"

/* A line without words is a heading for those below it. Frees the section. */
static void print_section(struct section section, FILE *to) {
    enum { MOST_LABEL = 42 }; /* a longer one stands on a line of its own */
    size_t width = 0, indent = 2;
    for (const struct section_line *it = section.lines; it < section.lines + section.count; it++) {
        const size_t own = indent + text_width(it->label.text) + (it->label.text[0] != '\0' ? 2 : 0);
        width = it->words.length > 0 && own > width && own <= MOST_LABEL + 4 ? own : width;
        indent = it->words.length == 0 ? 4 : indent;
    }
    if (section.count > 0) {
        report_heading(&(struct report_style){.colour = wants_colour(to)}, to, section.heading);
    }
    indent = 2;
    width = width > 0 ? width : 6;
    for (const struct section_line *it = section.lines; it < section.lines + section.count; it++) {
        if (it->words.length == 0) {
            fprintf(to, "  ");
            report_wrapped(to, it->label.text, 2, 2);
            indent = 4;
            continue;
        }
        const size_t used = indent + text_width(it->label.text);
        const bool fits = it->label.text[0] == '\0' || used + 2 <= width;
        fprintf(to, "%*s%s%s%*s", (int)indent, "", it->label.text, fits ? "" : "\n", (int)(fits ? width - used : width),
                "");
        report_wrapped(to, it->words.bytes, width, width);
    }
    section_free(&section);
}

void report_survival(const struct choice *choice, FILE *to) {
    print_section(section_of_survival(choice, false), to);
}

void report_best(const struct choice *choice, FILE *to) {
    print_section(section_of_best(choice), to);
}

void report_assumptions(const struct choice *choice, bool is_verbose, FILE *to) {
    struct section assumptions = section_of_assumptions(choice);
    if (!is_verbose) {
        print_section(section_of_differences(choice), to);
        assumptions.heading = "Spacelike assumed (--verbose lists all)";
    }
    print_section(assumptions, to);
    if (is_verbose) {
        struct section simulated = section_of_simulated(choice);
        simulated.heading = choice_has_filled_values(choice) ? "Simulated (" SIMULATED_KEY ")" : "Simulated";
        print_section(simulated, to);
    }
}
