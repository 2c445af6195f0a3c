/* A critical path as a sum of a few terms, and their words. The race and --critical-path share them. */
#ifndef SIM_TRACE_PATH_TERMS_H
#define SIM_TRACE_PATH_TERMS_H

#include "sim/run/words/phrase.h"
#include "sim/trace/critical_path.h"

/* All waits of one kind, or the messages between two places. A client's messages are not mixed with those of nodes. */
struct path_term {
    enum part part;
    const char *reason; /* as in struct path_segment */
    bool is_far;        /* it has messages between two places */
    node_id one, other; /* for the network: the ends of its first message */
    uint32_t messages;
    sim_time time;
};

struct path_places {
    uint32_t (*of)(const void *context, node_id endpoint); /* a number for the endpoint's place */
    const void *context;
    uint32_t node_count; /* the further endpoints are clients */
};

/* The longest term comes first. free() the result. */
struct path_term *path_terms_of(const struct path_segments *path, const struct path_places *map, uint32_t *count);

const char *path_term_wait(const struct path_term *term);    /* follows "for": "disks", "the next read round" */
struct phrase path_term_trips(const struct path_term *term); /* "a round trip", "3 messages" */

#endif
