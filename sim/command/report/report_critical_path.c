#include "sim/command/report/report_critical_path.h"

#include "sim/base/units.h"
#include "sim/command/base/table.h"

/* A kind of wait gets a column only if some operation waited for it. */
static bool is_shown(const struct where *where, int part) {
    bool is_any = false;
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        is_any = is_any || where->shares[kind][part] > 0;
    }
    return is_any;
}

void report_where(const struct where *where, const struct report_style *style, FILE *to) {
    struct table table = {.align = "lr"};
    uint32_t count = 0;
    char text[32];
    report_heading(style, to, "Where the p99 is spent");
    table_cell(&table, "%s", "");
    table_cell(&table, "p99");
    table_cell(&table, "operations");
    for (int part = 0; part < PART_COUNT; part++) {
        if (is_shown(where, part)) {
            table_cell(&table, "%s", part_phrases[part]);
        }
    }
    table_end_row(&table);
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        if (where->counts[kind] == 0) {
            continue;
        }
        table_cell(&table, "%s", operation_name((enum operation_kind)kind));
        table_cell(&table, "%s", units_print_duration(text, sizeof text, (double)where->least[kind] / 1e9));
        table_cell(&table, "%s", units_print_count(text, sizeof text, where->counts[kind]));
        for (int part = 0; part < PART_COUNT; part++) {
            if (is_shown(where, part)) {
                table_cell(&table, "%s", units_print_share(text, sizeof text, where->shares[kind][part]));
            }
        }
        table_end_row(&table);
        count += where->counts[kind];
    }
    if (count == 0) {
        fprintf(to, "  no operation succeeded after the warm-up\n");
    }
    table_print(&table, 2, to);
    fprintf(to, "  For the meaning of these waits: spacelike explain critical-path\n");
}
