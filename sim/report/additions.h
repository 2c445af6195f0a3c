/* What extensions add to a run's words and its JSON. See sim/base/extensions.h. */
#ifndef SIM_REPORT_ADDITIONS_H
#define SIM_REPORT_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/format/json_write.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

struct check_wording;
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

struct step_watch {
    const struct run *run;
    /* The last step that began or, if none did, the first that ended: `request 7 begins "get: compute"`. "": none. */
    struct phrase words;
};

struct wording_addition {
    /* Fills in `cause`, which begins as unknown. */
    void (*cause)(const struct run *run, const struct cause_question *question, struct cause *cause);
    void (*add_causes)(const struct run *run, bool is_whole, struct text *lines); /* for the report's part "Why" */
    /* Adds members to the check's object in the summary or, without a check, to the summary itself. */
    void (*put)(const struct run *run, const struct run_check *check, struct json_writer *json);
    /* These two are for a check that has a subject: its words, and "keys" and "requests" of its violation. */
    struct phrase (*word_check)(const struct check_wording *wording);
    void (*put_ids)(const struct check_result *result, struct json_writer *json);
    /* Adds what no client waits for: the messages that consumers repeat. */
    void (*add_to_sentence)(const struct run *run, struct sentence *sentence);
    /* Names what a run depends on, apart from its scenario: a sentence for each, between `before` and `after`. */
    void (*add_inputs)(struct text *out, const char *before, const char *after);
    /* Like cluster_describe. False: it has no words of its own for the event. */
    bool (*describe_event)(const struct cluster *cluster, sim_time at, const struct event *event, char *text,
                           size_t size);
    void (*watch_steps)(const struct run *run, struct step_watch *watch); /* until it is called with NULL */
};
extern const struct wording_addition *const wording_additions[];

struct cause cause_added(const struct run *run, struct cause_question question);

#endif
