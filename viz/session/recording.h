/* What a run does with the user's own requests and key, and how its elections go, as plain data. */
#ifndef VIZ_SESSION_RECORDING_H
#define VIZ_SESSION_RECORDING_H

#include "sim/evaluate/evaluate.h"
#include "sim/report/run_report.h"
#include "sim/report/story/story.h"
#include "sim/trace/critical_path.h"
#include "viz/session/place_names.h"

enum { RECORDING_MOST_NODES = 64 };

struct recorded_message {
    sim_time sent, ends; /* for a lost one, `ends` is when it would have arrived */
    node_id from, to;
    const char *type;
    bool is_lost;
};

/* An operation that the scenario spells out. Writes and posts are numbered from 1, and shown by their numbers. */
struct recorded_request {
    enum operation_kind kind;
    node_id client;
    bool is_write;
    bool was_sent;      /* false: the run has no such operation */
    sim_time at, ended; /* `ended` is SIM_NEVER if the run ended first */
    enum outcome outcome;
    uint32_t attempts;
    uint32_t number; /* of the write; for a read, of the newest write that it returned, or 0 */
    bool is_stale;
    uint32_t operation;        /* its index in the history, if it was sent */
    struct path_segments path; /* what it waited for */
    struct recorded_message *messages;
    uint32_t message_count;
};

enum { VALUE_NONE = -1 }; /* the node does not hold the key */

struct recorded_state {
    sim_time since;
    node_id node;
    bool is_up, is_paused;
    enum node_role role;
    int32_t value;     /* the number of a write; 0: the key is empty */
    bool has_siblings; /* it keeps concurrent values too */
};

struct recorded_fault {
    uint32_t index; /* in the scenario */
    sim_time from, until;
    uint64_t nodes;                     /* a bit for each node that it hits */
    const uint64_t *cuts, *client_cuts; /* as in struct fault_occurrence */
    struct phrase words;                /* "the disk of store/1 stalls" */
    /* From its period in the table of service. They tell of the whole period, so also of the future. */
    struct outage stop;
    struct stale_reads stale;
    sim_time period_ends;
    uint32_t stopped_lanes; /* a bit for each; 0: all that are not cut off */
    bool cuts_off_users;
};

#define NOTICED_STOP_S 0.1 /* a shorter stop is only a slow request or two */

struct recorded_place {
    char label[NAME_BYTES]; /* "Tokyo" */
    uint32_t nodes;
};

struct recording {
    struct recorded_request *requests; /* ordered by time */
    struct recorded_state *states;     /* ordered by time */
    struct recorded_fault *faults;     /* ordered by start */
    struct story_line *elections;      /* ordered by time */
    struct recorded_place places[MOST_PLACES];
    uint8_t *place_of; /* by endpoint */
    uint32_t request_count, state_count, fault_count, place_count, election_count;
};

bool recording_is_possible(const struct scenario *scenario);  /* it is small enough, and users can be told what to do */
bool recording_has_requests(const struct scenario *scenario); /* of the user, on the user's own key */

/* Watches a prepared run. After a request has ended, its messages are followed for `tail`. */
struct recording_watcher;
struct recording_watcher *recording_begin(struct run *run, sim_time tail);
/* Frees the watcher. The run has finished its measures, unless it was stopped. `account` is NULL if it has none. */
struct recording *recording_end(struct recording_watcher *watcher, const struct run_report *report);
void recording_free(struct recording *recording);

/* Fills one state for each node. */
void recording_states(const struct recording *recording, sim_time at, struct recorded_state *states);
bool recorded_fault_is_active(const struct recorded_fault *fault, sim_time at);

/* The key that the user's requests of this kind use. In a feed, a popular user posts, and a typical follower
 * loads. */
uint64_t recording_own_key(const struct scenario *scenario, enum operation_kind kind);

#endif
