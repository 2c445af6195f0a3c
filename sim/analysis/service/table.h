/* Fills in the table of service (cells.h) from a run and its control run. */
#ifndef SIM_ANALYSIS_SERVICE_TABLE_H
#define SIM_ANALYSIS_SERVICE_TABLE_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"

struct time_series;

/* Call it for a prepared run. With `is_compared`, the table gets the further figures of a comparison. */
struct table_measuring;
struct table_measuring *table_begin(const struct run *run, const struct choice_setting *setting, bool is_compared,
                                    struct run_cells *cells);

/* `control` has ended, and `collector` has watched it. This frees the collector. */
void table_take_control(struct table_measuring *measuring, const struct run *control,
                        struct request_collector *collector);
/* In a copy of the process, the run itself can become the control run. The first is for that copy. The second carries
 * what table_take_control has got there to the original, after its table_take_run. */
struct request_collector *table_give_collector(struct table_measuring *measuring);
void table_carry_control(struct table_measuring *measuring, struct parcel *parcel);
/* Only the end of a run shows which writes are lost. `run` is a copy that has ended after this period of faults. */
void table_take_damage(struct table_measuring *measuring, const struct run *run, uint32_t period);

/* Call it after the run's conclusion. It sets `overall` of the cells. The control run may still follow. */
void table_take_run(struct table_measuring *measuring, const struct run *run);
/* After that: the requests that begin and end before the first fault. */
struct calm_start {
    uint64_t ended, failed;
    bool is_typical; /* no other load comes later, and each kind of request from each region is among them */
};
struct calm_start table_calm_start(const struct table_measuring *measuring, const struct run *run);

/* Call it last. It frees `measuring`. `kept` gets the requests of the cells, for requests_free,
 * and may be NULL. */
void table_end(struct table_measuring *measuring, const struct run *run, struct run_requests *kept);
void table_abandon(struct table_measuring *measuring); /* in place of table_take_run and table_end */

/* The cells of a finished run that is not streaming, without a control run. `requests` is as `kept` above. */
void cells_of_finished(const struct run *run, const struct choice_setting *setting, struct run_cells *cells,
                       struct run_requests *requests);
struct time_series table_time_series(const struct run *run); /* with the waits of those cells */

#endif
