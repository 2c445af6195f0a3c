/* A figure is a place in a scenario's "answer" for a number that the run measures:
 *
 *     {=write.latency.p50}   {=write.availability in cut}   {=read.count from 20s to 21s}   {=100% - read.availability}
 *
 * All other text is plain, braces included. sim/report/answer.h fills in the numbers. */
#ifndef SIM_SCENARIO_FIGURE_H
#define SIM_SCENARIO_FIGURE_H

#include "sim/spacelike.h"

enum { FIGURE_NAME_BYTES = 160 };

struct figure {
    size_t length;                  /* of its text, with the braces */
    char metric[FIGURE_NAME_BYTES]; /* as written */
    char window[FIGURE_NAME_BYTES]; /* "": the whole run, or from..until if `until` is not 0 */
    sim_time from, until;
    bool is_rest; /* what the metric, a share, lacks to 100% */
};

const char *figure_find(const char *text); /* the start of the first figure; NULL: none, or `text` is NULL */
/* Reads the figure at `start`. If it has none of the forms above, returns false and sets only its length. */
bool figure_read(const char *start, struct figure *figure);

#endif
