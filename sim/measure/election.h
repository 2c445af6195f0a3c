/* How long a system was without a working leader. */
#ifndef SIM_MEASURE_ELECTION_H
#define SIM_MEASURE_ELECTION_H

#include "sim/measure/evidence.h"
#include "sim/measure/recorder.h"

struct succession {
    sim_time lost;       /* when the previous leader was lost */
    sim_time time;       /* until the next leader's first commit in its own term */
    sim_time leaderless; /* time until the next leader has its votes */
    uint32_t system;
};

/* Finds each loss of a leader and the next leader. A leader counts from its first commit: one that is replaced earlier
 * is part of the search for the next.
 *
 * A leader is lost when it crashes or steps down. If a partition or pause hit it and lasts until then, or until another
 * node leads in a higher term while it still considers itself leader, it was lost when the fault began, or at its last
 * commit if that came later. A leader that was replaced for no such reason, while it still considered itself leader,
 * was not lost.
 *
 * Returns `*count` successions, in the order of the leaders; free() them. */
struct succession *elections_measure(const struct evidence *evidence, const struct tenure *tenures,
                                     uint32_t tenure_count, uint32_t *count);

#endif
