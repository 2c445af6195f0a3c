/* The story of a violated check of a design: a sentence for each request of its counterexample, and their steps on one
 * timeline, with the faults of that time. */
#ifndef SIM_EXT_SERVICES_REPORT_REQUEST_STORY_H
#define SIM_EXT_SERVICES_REPORT_REQUEST_STORY_H

#include "sim/judge/result.h"
#include "sim/run/run.h"

enum { REQUEST_STORY_EVENTS = 30 }; /* at most */

struct request_event {
    /* For a change: when the store applied it. For other steps: when they began, except that a read never comes before
     * the change that it found. */
    sim_time at;
    uint64_t id;                    /* the request; 0: the event is a fault */
    node_id node;                   /* NODE_NONE for a fault */
    char *text;                     /* "wrote db.orders" */
    const char *path;               /* of the step in the scenario; NULL: it is not a step */
    const struct handler *consumer; /* that receives a message here; NULL: none */
    const char *initial_in;         /* the table in which a read without a lock found the initial value; NULL: none */
    bool is_plain_reply;            /* a success without a value that some request wrote */
    bool is_central;                /* it is kept if there are too many events */
    uint32_t order;                 /* among events at the same time */
};

struct request_story {
    uint64_t ids[VERDICT_REQUESTS]; /* by their beginning */
    char *sentences[VERDICT_REQUESTS];
    uint32_t count; /* 0: there is no story */
    struct request_event *events;
    uint32_t event_count, left_out;
};

/* There is a story if the check is about services and is violated, and the run has kept its steps. */
struct request_story request_story_of(const struct run *run, const struct run_check *check);
struct request_story request_story_of_one(const struct run *run, uint64_t id); /* of any request */
void request_story_free(struct request_story *story);

#endif
