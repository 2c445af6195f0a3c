/* Where the p99 is spent: what the slowest 1% of the operations waited for. */
#ifndef SIM_EXPORT_TRACE_SLOWEST_H
#define SIM_EXPORT_TRACE_SLOWEST_H

#include "sim/export/trace/critical_paths.h"
#include "sim/format/json_write.h"

struct where {
    uint32_t counts[OPERATION_COUNT];           /* operations at or above the p99 of their kind */
    sim_time least[OPERATION_COUNT];            /* the p99 */
    double shares[OPERATION_COUNT][PART_COUNT]; /* shares of the total time of these operations */
};

struct where where_of(const struct run *run);
/* "where": [{"kind": "read", "p99_s": 0.1, "operations": 12, "shares": {"core": 0.5, ...}}], for the kinds of
 * operations in the run */
void where_json(const struct where *where, struct json_writer *json);

#endif
