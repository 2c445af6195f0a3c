/* The sentence at the top of a page. It is about the first finding of the run, or else says that all is well. A broken
 * goal comes first, and has the words of sentence.h. */
#ifndef SIM_REPORT_HEADLINE_H
#define SIM_REPORT_HEADLINE_H

#include "sim/evaluate/evaluate.h"
#include "sim/report/run_report.h"
#include "sim/report/sentence.h"

/* `run` and `notes` are as in struct sentence_source. */
struct sentence headline_of(const struct run *run, const struct run_report *report, const struct time_series *series,
                            const struct sentence_notes *notes);
bool headline_is_finding(const struct sentence *headline, const struct findings *findings); /* it begins with one */

#endif
