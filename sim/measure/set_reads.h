/* What reads of sets show: elements that they lack, and elements that they should not have. Computed from the history
 * alone. */
#ifndef SIM_MEASURE_SET_READS_H
#define SIM_MEASURE_SET_READS_H

#include "sim/machine/cluster.h"
#include "sim/measure/evidence.h"

/* An element that a client put into a set. */
struct set_element {
    uint64_t key;
    int64_t value;
    uint32_t put;          /* index in the history */
    sim_time known;        /* when it was acknowledged; SIM_NEVER: it was not */
    sim_time hidden_until; /* start of the last read that lacks it after it was acknowledged; -1: no such read */
    bool is_read;          /* a read began after it was acknowledged */
    bool is_lost;          /* a final read lacks it, although it was acknowledged a quiet period earlier */
};

enum set_error {
    SET_LACKS,    /* a final read lacks an element */
    SET_MADE_UP,  /* no client put it into the set */
    SET_TOO_SOON, /* the read returned it before the request to add it was sent */
    SET_REJECTED, /* the system rejected the request to add it */
    SET_REPEATED, /* the same element twice, or not in ascending order */
    SET_ERROR_COUNT
};

struct set_reads {
    struct set_element *elements; /* by key and value */
    uint32_t count, known;        /* known: acknowledged elements */
    uint32_t reads, stale;        /* stale: reads that lack an element that was acknowledged before they began */
    uint32_t final_reads;
    struct set_wrong {
        uint32_t count; /* for SET_LACKS, the number of elements; otherwise reads and the elements in them */
        uint32_t read;  /* the first such read: index in the history */
        uint32_t put;   /* index of the OP_PUT that added the element; UINT32_MAX: none */
        int64_t value;
    } wrong[SET_ERROR_COUNT];
};

/* Collects the reads that the filter selects, and the elements of its workloads and systems. `settles`: length of the
 * quiet period before the final reads. */
struct set_reads set_reads_collect(const struct cluster *cluster, const struct filter *filter, sim_time settles);
void set_reads_free(struct set_reads *seen);

#endif
