/* A feed's pages in the results: figures by region and side, and the pages themselves. */
#ifndef SIM_REPORT_SUMMARY_SUMMARY_PAGES_H
#define SIM_REPORT_SUMMARY_SUMMARY_PAGES_H

#include "sim/format/json_write.h"
#include "sim/measure/feeds/pages.h"
#include "sim/run/run.h"

struct pages_row {
    const struct window *window;
    const char *region;                /* NULL: all clients */
    const struct partition_side *side; /* NULL: all clients */
    struct page_figures figures;
};

/* A row for each window, each region in it, and each side of a partition, if they have pages. free() the result. */
struct pages_row *summary_pages_rows(const struct run *run, uint32_t *count);

uint32_t summary_pages_user_step(const struct run *run); /* one user in this many is judged, at the least */

void summary_add_pages(const struct run *run, struct json_writer *json);
void summary_pages_csv(const struct run *run, struct text *out);

#endif
