/* What extensions record in a run, and add to its words and its JSON. See sim/base/extensions.h. */
#ifndef SIM_RUN_ADDITIONS_H
#define SIM_RUN_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/format/json_write.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

struct check_wording;
struct course;
struct sentence;

enum cause_kind {
    CAUSE_OF_CHECK,     /* why it is violated */
    CAUSE_OF_TROUBLE,   /* why requests wait or fail in the period */
    CAUSE_IN_CACHES,    /* of long waits in the period; it can stand beside another cause */
    CAUSE_IN_KEYS,      /* a key whose messages alone keep a consumer busy in the period */
    CAUSE_IN_STEPS,     /* where the slowest requests spend their time */
    CAUSE_OF_REJECTIONS /* why the first request was rejected */
};

struct cause_question {
    enum cause_kind kind;
    const struct run_check *check;
    struct interval period;
    bool is_about_time, is_about_failures;
};

struct cause {
    struct phrase words;                  /* "": unknown */
    const struct fault_occurrence *fault; /* the fault that did it; NULL: none */
    bool is_certain;                      /* no other fault has a part in it */
    sim_time at;                          /* when the request began; -1: unknown */
    bool has_story;                       /* the extension's part of the report shows the check's counterexample */
};

struct result_addition {
    /* Begins its own records. The run has its cluster and its load, but nothing has started. */
    void (*prepare)(struct run *run);
    /* Fills in `cause`, which begins as unknown. */
    void (*cause)(const struct run *run, const struct cause_question *question, struct cause *cause);
    void (*add_causes)(const struct run *run, bool is_whole, struct text *lines); /* for the report's part "Why" */
    /* Adds members to the check's object in the summary or, without a check, to the summary itself. */
    void (*put)(const struct run *run, const struct run_check *check, struct json_writer *json);
    /* These two are for a check that has a subject: its words, and "keys" and "requests" of its violation. */
    struct phrase (*word_check)(const struct check_wording *wording);
    void (*put_ids)(const struct check_result *result, struct json_writer *json);
    /* These two add what no client waits for: the backlogs of consumers, and the messages that they repeat. */
    void (*add_to_course)(const struct run *run, struct course *course);
    void (*add_to_sentence)(const struct run *run, struct sentence *sentence);
    /* Names what a run depends on, apart from its scenario: a sentence for each, between `before` and `after`. */
    void (*add_inputs)(struct text *out, const char *before, const char *after);
};
extern const struct result_addition *const result_additions[];

struct cause cause_added(const struct run *run, struct cause_question question);

#endif
