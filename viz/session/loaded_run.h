/* A run shown in the window, with all data about it. */
#ifndef VIZ_SESSION_LOADED_RUN_H
#define VIZ_SESSION_LOADED_RUN_H

#include "sim/evaluate/evaluate.h"
#include "sim/report/goals.h"
#include "sim/report/sentence.h"
#include "sim/trace/critical_path.h"
#include "viz/run/architecture.h"
#include "viz/run/facts.h"
#include "viz/run/readings.h"
#include "viz/run/replay/playback.h"
#include "viz/run/stage/stage_log.h"
#include "viz/run/violation/counterexample.h"
#include "viz/run/violation/step_rows.h"
#include "viz/session/recording.h"
#include "viz/session/why_worker.h"

/* A violated check or expectation. */
struct violation {
    sim_time at; /* the end of the run, if the violation is only judged then */
    bool is_expected;
    char words[400]; /* "two nodes lead at once" */
};

enum { LOADED_RUN_VIOLATIONS = 8 };

struct loaded_run {
    const struct operation *sent;   /* the operation that the last action has sent through a node; or NULL */
    struct path_segments sent_path; /* what it waited for; empty if it never ends */
    struct scenario *scenario;
    /* A preview ends early. It has its facts, its stage and its recording, but no account, verdict or story. */
    bool is_preview;
    struct run *run;             /* a concluded run */
    struct recording *recording; /* of a design, or of a run with the user's own requests; otherwise NULL */
    sim_time *round_trips;       /* like those of its network, but with its single links; NULL: it has no regions */
    sim_time longest_round_trip; /* between places that it uses */
    struct run_report report;
    struct facts *facts;
    struct playback *playback; /* NULL: not shown yet, or freed to make room for another run */
    struct stage_log *stage_log;
    struct time_series course;
    struct sentence sentence; /* the headline, as on the page */
    struct goal_line *goals;  /* only the wishes */
    uint32_t goal_count;
    struct violation violations[LOADED_RUN_VIOLATIONS]; /* unexpected ones first, then by time */
    uint32_t violation_count;
    struct step_rows *steps; /* that have led to it, once loaded_run_steps has looked for them; or NULL */
    struct text why;
    bool has_looked_for_steps, has_looked_for_causes;
    struct counterexample *counterexample; /* or NULL */
    struct why_worker *why_worker;         /* searches for the cause of the failure; NULL: not requested */
    struct readings readings;
    struct architecture *architecture; /* cached */
    sim_time architecture_until;
};

/* Takes ownership of the scenario, even if it returns NULL because the progress function of `options` stopped the
 * run. */
struct loaded_run *loaded_run_new(struct scenario *scenario, const struct run_options *options);
/* Like loaded_run_new. While the run goes on, the progress function may look at its run and readings in `*loading`. */
struct loaded_run *loaded_run_load(struct scenario *scenario, const struct run_options *options,
                                   const struct loaded_run **loading);
/* Like loaded_run_new, for a scenario that the user has changed by hand. An effect is gone if `before` had it. */
struct loaded_run *loaded_run_after(const struct run *before, struct scenario *scenario,
                                    const struct run_options *options);
/* A preview that can be drawn up to `until`. */
struct loaded_run *loaded_run_preview(struct scenario *scenario, const struct run_options *options, sim_time until);
bool loaded_run_has_preview(const struct scenario *scenario, sim_time until); /* one is possible, and saves time */
void loaded_run_free(struct loaded_run *loaded);

/* Only a run that is shown has a playback. `is_alone`: there is memory for its checkpoints even in a page. */
void loaded_run_show(struct loaded_run *loaded, bool is_alone);
void loaded_run_hide(struct loaded_run *loaded);

/* The calls between clients and systems in the last full second before `at` (a few seconds if the run is long).
 * Valid until the next call with another time; NULL: the run has too few systems or too many nodes for that. */
const struct architecture *loaded_run_architecture(struct loaded_run *loaded, sim_time at);

const struct step_rows *loaded_run_steps(struct loaded_run *loaded); /* NULL: there are none */
/* The lines of the report's part "Why". The first call may repeat the run. */
const char *loaded_run_why(struct loaded_run *loaded);

#endif
