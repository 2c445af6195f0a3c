/* The expectations of a run as goals that people can read. */
#ifndef SIM_REPORT_GOALS_H
#define SIM_REPORT_GOALS_H

#include "sim/format/json_write.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* Whether it limits what is usually good, as a quota on a throughput does. Then more of that is not "better". */
bool goal_opposes_direction(const struct expectation *goal);
bool goal_is_missed(const struct run_expectation *judged); /* it is a wish, and is violated */

struct phrase goal_words(const struct scenario *scenario, const struct expectation *goal); /* with its window */
struct phrase goal_window_words(const struct scenario *scenario,
                                const struct expectation *goal);        /* " from 1 s to 9 s" */
struct phrase goal_reached_words(const struct run_expectation *judged); /* a metric's value; "" if there is none */

/* The first violated check that an expectation names; NULL: none. */
const struct run_check *goal_violated_check(const struct run *run, const struct expectation *goal);
/* The author's words for a check that should hold; NULL: none. */
const char *goal_text_of_check(const struct run *run, const struct run_check *check);

enum goal_state { GOAL_MET, GOAL_MISSED, GOAL_UNKNOWN };

struct goal_line {
    uint32_t index; /* place in "expect"; UINT32_MAX: a guarantee of a model broke, and no expectation names it */
    struct phrase words, reached;
    enum goal_state state;
    bool is_wish; /* only these are shown as goals */
};

struct goal_line *goal_lines(const struct run *run, uint32_t *count); /* free() the result */

/* The same as [{"index": a number or null, "words", "state": "met|missed|unknown", "reached", "is_wish"}]. */
void goals_put(const struct run *run, struct json_writer *json, const char *key);

/* " in Ireland for home keys"; "": the goal is about all requests. */
struct phrase goal_scope_words(const struct scenario *scenario, const struct expectation *goal);

#endif
