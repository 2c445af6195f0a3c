/* The PACELC label that a run's measurements support (Abadi, Consistency tradeoffs in modern distributed database
 * system design, 2012): under a Partition, Availability or Consistency; Else, Latency or Consistency.
 *
 * Under a partition. A side counts if it has a live node, and clients that can reach only this side.
 *
 * - A: every side serves the required share of every kind of operation, and two of them have no node in common. With
 *   one side only, or with changing sides that always include a majority, the run does not show whether other sides
 *   would be served.
 * - C: some side falls short, the consistency level under the partition is not below the level without it, and no write
 *   that was acknowledged under it is lost.
 * - neither: some side falls short, and still the level is lower, or writes are lost.
 * - undecided: no side counts, or too few do for A, or the partition stopped no message.
 *
 * Else: without a partition and after healing.
 *
 * - L: reads are stale: the lower bound of their share is above zero.
 * - C: no read was stale, and the level is linearizable.
 * - undecided: anything else. */
#ifndef SIM_CHECK_CONSISTENCY_PACELC_H
#define SIM_CHECK_CONSISTENCY_PACELC_H

#include "sim/check/consistency/strongest_level.h"

enum pacelc_partition { PACELC_PARTITION_UNDECIDED, PACELC_AVAILABLE, PACELC_CONSISTENT, PACELC_NEITHER };
enum pacelc_else { PACELC_ELSE_UNDECIDED, PACELC_ELSE_LATENCY, PACELC_ELSE_CONSISTENT };

#define PACELC_AVAILABLE_AT 0.99 /* the share that a side must serve, if the scenario names none */

struct pacelc_evidence {
    bool has_partition;
    uint64_t messages_stopped; /* messages stopped by partitions */
    const struct partition_side *sides;
    uint32_t side_count;
    uint32_t system; /* only sides of this system count */
    double available_at;
    struct level_result partition_level, else_level;
    uint64_t lost_writes;         /* lost writes that were acknowledged during the partition */
    uint64_t reads, stale_reads;  /* reads without a partition that can be judged */
    double stale_low, stale_high; /* bounds of the share of stale reads, with the confidence that the caller chose */
};

struct pacelc_verdict {
    enum pacelc_partition partition;
    enum pacelc_else otherwise;
    char label[8]; /* "PA/EL"; "P-" for neither, "P?" and "E?" for undecided */
    uint32_t sides_judged;
    uint32_t worst_side; /* UINT32_MAX: no side was judged */
    uint32_t worst_kind; /* the kind of operation that `worst_side` served worst */
    double worst_share;
    char partition_why[384], else_why[384]; /* sentences with the decisive numbers, without a full stop */
};

struct pacelc_verdict pacelc_judge(const struct pacelc_evidence *evidence);

const char *pacelc_partition_name(enum pacelc_partition label); /* "A", "C", "neither", "undecided" */
const char *pacelc_else_name(enum pacelc_else label);           /* "L", "C", "undecided" */

/* True if a scenario may expect the label: "PA/EL", "PC", "EL", "P-/E?", ... */
bool pacelc_is_label(const char *text);
/* True if the verdict has the label `wanted`, which may be just one half of a label. Sets `*is_open` if it does not,
 * and a wanted half is undecided. */
bool pacelc_has_label(const struct pacelc_verdict *verdict, const char *wanted, bool *is_open);

#endif
