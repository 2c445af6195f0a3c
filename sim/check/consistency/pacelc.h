/* The PACELC label that measurements support (Abadi, Consistency tradeoffs in modern distributed database
 * system design, 2012): under a Partition, Availability or Consistency; Else, Latency or Consistency.
 *
 * - PA: every side serves the required share of every kind of operation.
 * - PC: some side does not; no key takes writes on two sides; no acknowledged write is lost; and an EC design stays
 *   linearizable. An EL design may grow staler, as Abadi says of PNUTS.
 * - P-: some side does not serve, and the design is not PC.
 * - EL: the settings allow stale reads without a fault; or a read missed a write, and both fell in normal operation.
 * - EC: neither is so, and either the model claims linearizability, or enough reads had the chance.
 *
 * A letter without evidence is "?". The evidence consists of counts, so that of many runs can be added up. */
#ifndef SIM_CHECK_CONSISTENCY_PACELC_H
#define SIM_CHECK_CONSISTENCY_PACELC_H

#include "sim/check/consistency/strongest_level.h"

enum pacelc_partition { PACELC_PARTITION_UNDECIDED, PACELC_AVAILABLE, PACELC_CONSISTENT, PACELC_NEITHER };
enum pacelc_else { PACELC_ELSE_UNDECIDED, PACELC_ELSE_LATENCY, PACELC_ELSE_CONSISTENT };

#define PACELC_AVAILABLE_AT 0.99 /* the share that a side must serve, if the scenario names none */

enum {
    PACELC_CHANCES = 300,     /* if none of this many reads is stale, under 1% are, with 95% confidence */
    PACELC_GUARDED_KEYS = 20, /* this many keys must have refused a second side, if two sides take writes */
    PACELC_WHOLE = 1000000000 /* shares are whole numbers of this unit, so that their sum has no order */
};

/* All zero: the evidence of no run. */
struct pacelc_evidence {
    double available_at;
    uint64_t runs;
    uint64_t claiming_runs;  /* in which the model claims linearizability */
    uint64_t weak_read_runs; /* in which its settings allow stale reads without a fault */
    uint64_t led_runs;       /* in which it has one leader */
    /* During partitions. */
    uint64_t partitioned_runs, messages_stopped;
    uint64_t judged_runs;                       /* in which a side fell short, or two sides were put to the test */
    uint64_t worst_shares;                      /* the sum of their worst sides' shares, in PACELC_WHOLE */
    uint64_t short_read_runs, short_write_runs; /* in which a side fell short with reads, and with other operations */
    uint64_t split_keys, guarded_keys, refused_writes; /* as in struct side_writes */
    uint64_t two_writer_runs;
    uint64_t unasked_runs; /* in which one side took writes, and another got no request */
    uint64_t open_writers; /* sides that took all their writes */
    uint64_t lost_writes;
    uint64_t partition_reads, partition_stale_reads;
    uint64_t nonlinear_runs;    /* not linearizable during a partition or its healing */
    uint64_t undecided_runs;    /* in which the checker ran out of its budget there */
    uint64_t unchecked_replies; /* of kinds whose consistency the label cannot judge, such as transactions */
    /* In normal operation. */
    uint64_t reads, stale_reads;
    uint64_t missed, chances; /* as in struct normal_reads */
};

/* The counts of the evidence, under their names in JSON. Ends with a NULL name. */
struct pacelc_count {
    const char *name;
    size_t offset;
    bool is_optional; /* older files lack it; it is 0 then */
};
extern const struct pacelc_count pacelc_counts[];
uint64_t *pacelc_count_in(struct pacelc_evidence *evidence, const struct pacelc_count *count);

void pacelc_pool(struct pacelc_evidence *sum, const struct pacelc_evidence *one);

/* The side of one run that served the lowest share of some kind of operation; the first one wins a tie. */
struct pacelc_worst {
    uint32_t sides_judged;
    uint32_t side, kind; /* side UINT32_MAX: none was judged */
    double share;
};
/* Adds the sides of one system to the evidence of a run, whose `available_at` must be set. */
struct pacelc_worst pacelc_add_sides(struct pacelc_evidence *evidence, const struct partition_side *sides,
                                     uint32_t count, uint32_t system);

struct pacelc_verdict {
    enum pacelc_partition partition;
    enum pacelc_else otherwise;
    char label[8];                          /* "PA/EL"; "P-" for neither, "P?" and "E?" for undecided */
    char partition_why[384], else_why[384]; /* sentences with the decisive numbers, without a full stop */
};

struct pacelc_verdict pacelc_judge(const struct pacelc_evidence *evidence);

const char *pacelc_partition_name(enum pacelc_partition label); /* "A", "C", "neither", "undecided" */
const char *pacelc_else_name(enum pacelc_else label);           /* "L", "C", "undecided" */

/* True if a scenario may expect the label: "PA/EL", "PC", "EL", "P-/E?", ... */
bool pacelc_is_label(const char *text);
/* What a valid label states. */
struct pacelc_label_parts {
    bool has_both;           /* "PC/EC", and not only one half */
    bool is_consistent_else; /* "EC" */
};
struct pacelc_label_parts pacelc_label_parts(const char *label);
/* True if the verdict has the label `wanted`, which may be just one half of a label. Sets `*is_open` if it does not,
 * and a wanted half is undecided. */
bool pacelc_has_label(const struct pacelc_verdict *verdict, const char *wanted, bool *is_open);

#endif
