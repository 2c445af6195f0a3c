/* The sentence about a goal of a run: what broke, when, and why. */
#ifndef SIM_REPORT_SENTENCE_H
#define SIM_REPORT_SENTENCE_H

#include "sim/diagnose/suspected_cause.h"
#include "sim/format/json_write.h"
#include "sim/judge/result.h"
#include "sim/run/words/phrase.h"

enum tone { TONE_PLAIN, TONE_GOOD, TONE_BAD };

struct sentence {
    struct phrase lead, rest; /* "212 clicks are counted twice", " when counter/1 crashes" */
    struct phrase cause;      /* whole sentences; may be "" */
    enum tone tone;
    struct suspected_cause suspected_cause; /* that `rest` names */
    bool is_overall;                        /* `lead` has a share or a quantile of the whole run */
    bool is_of_fault;                       /* `lead` has a figure of the suspected fault alone */
    const struct run_check *check;          /* the violated check that it is about; NULL: none */
    struct interval period;                 /* when its trouble was worst; empty: there is none, or it is unknown */
    bool is_about_failures;                 /* of requests, and not about their time */
};

/* A caller that watched the run while it went on knows more about causes. */
struct sentence_notes {
    /* Whole sentences, or "". Without `needs_reason`, they may only say where the trouble began. */
    struct phrase (*find_cause)(const void *context, const struct run *run, struct interval period, bool needs_reason);
    const void *context;
};

struct sentence_source {
    const struct run *run; /* it is concluded, is not streaming, and has kept its probes */
    const struct time_series *series;
    const struct sentence_notes *notes; /* may be NULL; they only change the cause */
    struct interval longest_stop;       /* from the table of service; empty: there is none */
};

/* False: no goal broke. Before it blames a fault, it runs the scenario without that fault (rerun.h). */
bool sentence_of_broken_goal(const struct sentence_source *source, struct sentence *sentence);
/* The same about a value that the scenario is meant to show. */
bool sentence_of_effect(const struct sentence_source *source, struct sentence *sentence);
/* Like the first, but also for a streaming run: a missed bound gets no cause. It begins with a capital.
 */
bool sentence_of_goals(const struct run *run, struct sentence *sentence);

/* Whole sentences about the trouble in this period; "": its cause is unknown. */
struct phrase sentence_find_cause(const struct sentence_source *source, struct interval period, bool is_about_time,
                                  bool is_about_failures);

struct sentence sentence_of_success(const struct sentence_source *source); /* for a run in which nothing is wrong */
/* Goals that are met are the news, but what they leave out keeps the sentence from being good. */
void sentence_put_goals_first(const struct run *run, struct sentence *it);

void sentence_add(const struct sentence *sentence, struct text *out); /* appends it with its cause */

/* Writes the members lead, rest, tone and cause. */
void sentence_put(const struct sentence *sentence, struct json_writer *json);

#endif
