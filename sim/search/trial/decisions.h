/* The decisions of a failing run, kept beside its scenario: which nodes led, voted, wrote and committed, and when, up
 * to the failure. If the scenario no longer fails after a change elsewhere, the first decision that differs says
 * why. */
#ifndef SIM_SEARCH_TRIAL_DECISIONS_H
#define SIM_SEARCH_TRIAL_DECISIONS_H

#include "sim/search/trial/fingerprint.h"

/* Runs the scenario in this process. The text has a line with the fingerprint, then one per probe. False if the
 * scenario cannot be read. */
bool decisions_of_text(const char *text, size_t length, const struct model_list *models,
                       const struct fingerprint *fingerprint, struct text *out);

/* The file that keeps a scenario's decisions: "x.decisions" for "x.json". */
void decisions_path(const char *scenario, struct text *out);

struct decisions_difference {
    bool is_kept;                   /* there is a record, and it could be read */
    bool is_cut;                    /* the end of the record is missing, so it was not compared */
    bool is_same;                   /* the run made the same decisions up to the recorded failure */
    uint64_t line;                  /* the first line that differs, from 1, not counting the fingerprint's line */
    char was[200], is[200];         /* the recorded and the new line; empty if nothing more was decided */
    struct fingerprint fingerprint; /* the recorded fingerprint */
};

/* Compares a run of the scenario with the decisions kept beside it. */
void decisions_compare(const struct scenario *scenario, struct decisions_difference *difference);

#endif
