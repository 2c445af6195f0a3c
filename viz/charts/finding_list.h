/* Failures and warnings in a picture, each with its level and its sentence, as the terminal prints them. */
#ifndef VIZ_CHARTS_FINDING_LIST_H
#define VIZ_CHARTS_FINDING_LIST_H

#include "sim/report/findings/finding_list.h"
#include "viz/canvas/canvas.h"

struct listed_findings {
    const struct finding_groups *groups;
    uint32_t pool_count; /* with several, each finding has the numbers of those that have it */
    bool has_notes;      /* it shows notes too */
    bool only_measures;
    const char *const *names; /* of the pools, in place of their numbers; or NULL */
    bool skips_violations;    /* a counterexample tells of them */
};

/* Returns the height that it takes. It counts and names the findings whose sentences do not fit into the area, whose
 * height may be infinite. */
double finding_list_draw(struct canvas *canvas, struct rect area, struct listed_findings list);

struct phrase finding_list_names(const struct findings *findings); /* "region-down, outage"; without the notes */
enum ink finding_ink(enum finding_level level);

#endif
