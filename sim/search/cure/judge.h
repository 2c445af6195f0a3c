/* Judges a changed scenario, and each of its runs: has the change cured the finding? */
#ifndef SIM_SEARCH_CURE_JUDGE_H
#define SIM_SEARCH_CURE_JUDGE_H

#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/report/run_report.h"
#include "sim/search/cure/change.h"
#include "sim/search/cure/symptom.h"

/* From the worst. A change gets the worst of all its judgements. */
enum change_effect {
    CHANGE_USELESS, /* the finding stays */
    CHANGE_FALSE,   /* the finding is gone from a run, but that does not last, or the run fails in another way */
    CHANGE_HELPS,   /* it lowers the symptom, or removes it without the guarantee that a cure needs */
    CHANGE_TRADE,   /* it is gone, but other clients or other aims of the faults get it, or something is given up */
    CHANGE_CURES
};

struct judgement {
    enum change_effect effect;
    struct phrase reason;   /* why it is no cure: a clause */
    enum finding_kind kind; /* the finding that makes it a trade, or FINDING_KINDS */
};

struct cure_goal {
    const struct scenario *scenario;
    struct choice_setting setting;
    struct run_report report;    /* of the scenario's own seed */
    struct run_finding finding;  /* to cure */
    struct cure_symptom symptom; /* of that seed */
    const char *metric;          /* that measures it; NULL: none does */
    int32_t expectation;         /* the row that bounds this metric; -1: none, so a cure has to halve it */
    enum unit unit;              /* of this metric */
    uint32_t early_faults;       /* as count_early_faults gives them */
    uint32_t cut_off;            /* a bit for each column whose clients the scenario's partitions cut off */
    bool needs_trade;            /* no linearizable design avoids the finding, so a trade may give that up */
    bool is_named;               /* by the user, so the other failures of that run may stay */
};

/* The checks of safety that a cure must guarantee, with commas between them; "": none. */
struct phrase judge_needed_guarantees(const struct cure_goal *goal);

/* By the models' guarantees and voters alone. `lacks_needed` is set if it has not all that a cure needs. */
struct judgement judge_settings(const struct cure_goal *goal, const struct change *change,
                                const struct scenario *changed, bool *lacks_needed);
struct judgement judge_run(const struct cure_goal *goal, const struct change *change, const struct run_report *report,
                           struct cure_symptom symptom, uint32_t early_faults, bool is_own_seed);
/* By the findings of all seeds of a change: if no celebrity has posted in any of them, nothing shows a cure. */
struct judgement judge_pool(const struct findings *pool, struct judgement so_far);
/* For a change that leaves some of the symptom: whether the run has no new trouble. */
bool judge_is_harmless(const struct cure_goal *goal, const struct run_report *report, uint32_t early_faults);
/* For a run whose faults are aimed elsewhere, and cut off these columns. Returns what is still wrong, or NULL. */
const struct run_finding *judge_aimed_run(const struct cure_goal *goal, const struct run_report *report,
                                          uint32_t cut_off);
/* A bit for each column that does not get these requests served in the second half of a period, after a failover. */
uint32_t judge_unserved(const struct cure_goal *goal, const struct period_cells *cells, int access);
/* The finding, or the same about other clients; NULL: the run has neither. */
const struct run_finding *judge_find_again(const struct cure_goal *goal, const struct findings *findings);

#endif
