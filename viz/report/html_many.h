/* The report of many runs, a sweep or a comparison, as one HTML page of limited size. */
#ifndef VIZ_REPORT_HTML_MANY_H
#define VIZ_REPORT_HTML_MANY_H

#include "viz/many/many.h"
#include "viz/report/html_page.h"

void html_many_report(const struct many *many, const struct many_choice *choice, const struct page_origin *origin,
                      struct text *out);

#endif
