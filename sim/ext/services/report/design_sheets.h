/* The tables of a design's report, as text in cells: the terminal and the page show the same ones. */
#ifndef SIM_EXT_SERVICES_REPORT_DESIGN_SHEETS_H
#define SIM_EXT_SERVICES_REPORT_DESIGN_SHEETS_H

#include "sim/analysis/utilisation.h"
#include "sim/ext/services/report/request_story.h"

enum { SHEET_MOST_COLUMNS = 8 };

struct sheet {
    const char *title;
    const char *align;                       /* 'l' or 'r' for each column */
    const char *columns[SHEET_MOST_COLUMNS]; /* NULL: no more */
    struct sheet_row {
        char *cells[SHEET_MOST_COLUMNS]; /* NULL: empty */
        bool is_part;                    /* of the last row that is not a part */
    } * rows;
    uint32_t row_count; /* 0: there is nothing to show */
};

/* These are empty for a run without services. `is_whole` adds the rows that matter little. */
struct sheet sheet_of_endpoints(const struct run *run);
struct sheet sheet_of_times(const struct run *run, bool is_whole);
struct sheet sheet_of_tables(const struct run *run);
struct sheet sheet_of_utilisation(const struct run *run, const struct utilisation *utilisation,
                                  bool is_whole); /* `utilisation` may be NULL */
struct sheet sheet_of_story(const struct run *run, const struct request_story *story);

bool sheet_uses(const struct sheet *sheet, uint32_t column); /* some row has a cell in it */
void sheet_free(struct sheet *sheet);

#endif
