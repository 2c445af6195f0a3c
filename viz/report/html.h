/* The report of a run as one HTML page: it is self-contained, has light and dark themes, and opens offline in any
 * browser. Its size is limited, however long the run was, because all data is aggregated for its pictures. */
#ifndef VIZ_REPORT_HTML_H
#define VIZ_REPORT_HTML_H

#include "sim/analysis/utilisation.h"
#include "sim/report/run_report.h"
#include "viz/report/html_page.h"

struct run_report;

struct html_source {
    struct run *run;
    const struct run_report *report;
    const struct utilisation *utilisation; /* NULL: not measured */
    struct page_origin origin;
    bool skips_replays; /* leaves out the pictures for which the run is repeated */
};

void html_report(const struct html_source *source, struct text *out);

/* Writes a run's story, its timeline, and the cause of its first violation, for use inside another page. */
void html_excerpt(struct run *run, struct text *out);

#endif
