/* The trouble of a run in its report: a sentence, a story, and a picture of the same moment. */
#ifndef VIZ_REPORT_HTML_FINDING_H
#define VIZ_REPORT_HTML_FINDING_H

#include "sim/report/sentence.h"
#include "viz/run/facts.h"
#include "viz/run/violation/counterexample.h"

void html_sentence(const struct sentence *sentence, struct text *out);

/* What led to the violation, beside the nodes at that time. */
void html_causes(const struct run *run, const struct facts *facts, struct counterexample *violation, struct text *out);
/* The calls between services, beside the story of a request that had trouble, or else of the run. Returns true if it
 * has told the run's story. */
bool html_services(const struct run *run, const struct facts *facts, const struct sentence *sentence, struct text *out);
void html_usual_nodes(const struct run *run, const struct facts *facts, struct text *out); /* a figure */

/* The run's story, as a table. */
void html_story(const struct story *story, struct text *out);

void html_story_line(const char *time, const char *words, const char *class, struct text *out); /* a row of a story */

#endif
