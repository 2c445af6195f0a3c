/* What a scenario promises, and what it puts to the test: its guarantees, what it survives, and its expectations,
 * faults, phases and regions with clients. Its figures often improve when it gives up one of these. So a baseline
 * stores them too. */
#ifndef SIM_STUDY_BASELINE_BASELINE_SCOPE_H
#define SIM_STUDY_BASELINE_BASELINE_SCOPE_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

/* How a scenario differs from its baseline. Texts last as long as both of them. All zero: in nothing. */
struct baseline_scope {
    struct baseline_guarantee {
        const char *system, *check;
        uint32_t kinds;          /* of faults, as bits, under which it is lost; 0: it is lost even without faults */
        struct phrase condition; /* "clocks are accurate": it is not lost, but has this further condition; or "" */
    } * lost;                    /* those that the scenario expects come first */
    struct baseline_part {
        const char *what; /* "fault", "phase" or "region"; an older baseline has "fault or phase" */
        const char *name;
    } * dropped;
    struct baseline_renaming {
        const char *was, *is; /* `is` is NULL if it is dropped */
    } * renamed;              /* faults and phases */
    const char **weakened;    /* the words of expectations that are gone, or demand less */
    uint32_t lost_count, dropped_count, renamed_count, weakened_count;
    const char *changed_fault; /* the first fault or phase that has other settings now; NULL: none */
    /* After the scenario's name: "no longer survives the loss of any one region"; "": it survives as much. */
    struct phrase survives_less;
    struct phrase survived, survives; /* in the words of a report; "": the baseline lacks that */
    bool is_changed;                  /* the scenario differs from the saved one, or may do so */
    bool is_stored;                   /* false for an older baseline, whose windows tell what is dropped */
    bool is_light;                    /* probes stand in for its load, for some of the time */
    bool has_other_periods;           /* the numbers of the periods in the table of service may have shifted */
};

struct baseline;
struct store;
struct baseline_scope baseline_compare_scope(const struct baseline *baseline, struct store *store,
                                             const struct scenario *scenario);
void baseline_free_scope(struct baseline_scope *scope);

/* Today's name for a window of the baseline; "": there is no such window any more. */
struct phrase baseline_find_window(const struct baseline_scope *scope, const char *window);

#endif
