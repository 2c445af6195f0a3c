/* Tells whether a pattern could match a transcript at all. One that cannot would guard nothing. */
#ifndef SIM_RUN_SCRIPT_WORDING_H
#define SIM_RUN_SCRIPT_WORDING_H

#include "sim/run/run.h"

struct wording;
struct wording *wording_new(const struct run *run);
void wording_free(struct wording *wording);

/* Whether a line of a step of this node can have the pattern, or only its input. If not, `problem` gets the first token
 * that does not fit, and those that would. */
bool wording_allows(struct wording *wording, node_id node, bool is_input, const char *pattern, struct text *problem);

#endif
