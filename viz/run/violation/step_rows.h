/* The steps that have led to a violation, as pictures show them: a row for each, and a lane for each node. Steps that
 * get the same message, and answer alike, share a row. */
#ifndef VIZ_RUN_STEP_ROWS_H
#define VIZ_RUN_STEP_ROWS_H

#include "sim/diagnose/steps.h"
#include "sim/run/words/phrase.h"

enum { STEP_ROW_NONE = UINT8_MAX, STEP_ROWS_LANES = CAUSES_MOST };

enum value_age {
    VALUE_UNKNOWN, /* the lane is plain */
    VALUE_DOWN,
    VALUE_OLDER,
    VALUE_NEWEST, /* no node has held a later version so far */
    VALUE_MISSING /* a write that began after this one was acknowledged is acknowledged too */
};

struct shown_value {
    enum value_age age;
    uint32_t version; /* 0: the key is empty, or the value has no version */
};

struct step_row {
    sim_time at;
    struct phrase sentence; /* one short line */
    struct text words;      /* all fields */
    uint32_t lanes;         /* bits of the lanes that take the step */
    uint8_t cause;          /* the row that has sent its message; STEP_ROW_NONE: none that is shown */
    uint8_t from_lane;      /* of the sender; STEP_ROW_NONE: it has none */
    uint32_t sent_to;       /* bits of the lanes that get a message from this step, in a step without a row */
    uint32_t lost_to;       /* bits of the lanes whose messages from this step are lost */
    struct shown_value before[STEP_ROWS_LANES], after[STEP_ROWS_LANES]; /* what each lane holds */
    struct shown_value input, output;                                   /* what its messages carry */
    enum run_step_kind kind;
    bool writes, loses_write, answers; /* the last: a client */
    bool is_here;                      /* the violation is about it */
};

struct step_rows {
    const struct run_check *check;
    struct phrase headline, footnote;
    struct step_row rows[CAUSES_MOST];
    struct phrase lanes[STEP_ROWS_LANES]; /* their names */
    uint32_t count, lane_count;
    bool has_values; /* some lane holds a version */
};

/* NULL: the run has no violation with such steps (causes_of). */
struct step_rows *step_rows_of(const struct run *run);
void step_rows_free(struct step_rows *rows); /* NULL is allowed */

#endif
