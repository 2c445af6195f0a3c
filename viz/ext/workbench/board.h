/* What a page says about a run, as JSON: the page lays it out, and adds no words or numbers of its own.
 *
 * A box's id is the name of its system, or "users:N" for workload N. An arrow's is "from>to", and a step's is its path.
 * Times are in seconds. */
#ifndef VIZ_BOARD_BOARD_H
#define VIZ_BOARD_BOARD_H

#include "sim/report/sentence.h"
#include "viz/ext/workbench/change.h"

struct board {
    const struct run *run;
    const struct facts *facts;
    const struct readings *readings;
    struct time_series course;
    struct sentence sentence;
};

/* The run is concluded, and has kept its probes. The board owns nothing. */
struct board board_of(const struct run *run, const struct facts *facts, const struct readings *readings);

/* Writes an object about the whole run. `now` is its outcome, and `before` that of the run before, or NULL.
 *
 *   sentence  {lead, rest, tone: bad|good|plain, cause, span: the time that it covers, can_follow}
 *   verdict   "HOLDS, with 2 warnings"
 *   findings  as `run --json` has them; the facts must have taken the account
 *   goals     see goals.h
 *   change    see change.h; null without `before`
 *   duration, begins, opening, pace [{from, to, speed}]; see viz/run/replay/pace.h
 *   length    the duration in words
 *   bands     [{from, to, kind: fault|load, words}]
 *   slices    the time at which each slice of the lanes begins, in words
 *   axes      [[{at, words}]]: ticks for the time, from the finest to the coarsest
 *   lanes     [{label, words}], with words for each slice.
 *             A strip has a `picture`, in SVG. One of requests has `gaps` [{from, to, words}], and the scenario's name
 *             of its `region`. One of a partition's side has a `summary`, and `ends`, the last time at which it exists.
 *             The `stops` of requests have the form of gaps, with the longest first.
 *             A line has `values`, which are null where no request tells, and those of the run `before`. `most` is its
 *             top, and `scale` the same in words. The p99 is `partial` in slices in which more than 1% of the requests
 *             fail.
 *   steps     see step_times.h */
void board_put_run(const struct board *board, const struct run_outcome *now, const struct run_outcome *before,
                   struct json_writer *json);

/* Writes an object about the second before `at`.
 *
 *   clock     "28 s"
 *   span      "from 27 s to 28 s"
 *   boxes     {ID: {number, detail, tone: bad|plain, nodes: [up|leader|slow|cut|down]}}; at most 64 nodes are listed
 *   arrows    {ID: {rate, failing: a share, waiting: a number of calls, words}}
 *   note      {box, title, words}, or null */
void board_put_moment(const struct board *board, sim_time at, struct json_writer *json);
/* Like board_put_moment, for the latest reading of a run that is going on. Writes null until there is something to
 * show. */
void board_put_preview(const struct run *run, const struct readings *readings, struct json_writer *json);

/* Writes {title, from, to, left_out, steps: [{at, time, words, box, arrow, is_back, step, is_central}]}. For `at`, see
 * follow.h. */
void board_put_request(const struct board *board, sim_time at, struct json_writer *json);

#endif
