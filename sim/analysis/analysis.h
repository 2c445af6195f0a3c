/* The analysis of a run: what it did to its clients and its resources, as data. The findings are made from it. */
#ifndef SIM_ANALYSIS_ANALYSIS_H
#define SIM_ANALYSIS_ANALYSIS_H

#include "sim/analysis/control.h"
#include "sim/analysis/service/table.h"
#include "sim/analysis/utilisation.h"

struct analysis {
    struct choice_setting setting;  /* the columns of the table */
    struct run_cells cells;         /* the table of service */
    struct utilisation utilisation; /* empty for a run that has stopped early */
    struct backlog_trouble backlog;
    struct hit_list hits;
    struct control control;
    enum control_obstacle control_obstacle;
    double cost; /* of a million operations without faults; 0: there are no prices */

    /* Until analysis_end, these look at the run between its events. */
    struct run_watcher watcher;
    struct run *run;
    struct table_measuring *table;
    struct utilisation_watch *utilisation_watch;
    struct backlogs *backlogs;
    struct backlog_growth growth; /* from analysis_take_run on */
};

/* For a prepared run. `setting` may be nullptr. With `is_compared`, the table gets the further figures of a comparison.
 */
[[nodiscard]] struct analysis *analysis_begin(struct run *run, const struct choice_setting *setting, bool is_compared);
void analysis_take_run(struct analysis *analysis); /* when it has ended. Its control run may still follow */
void analysis_end(struct analysis *analysis);      /* this may ask for reruns */
void analysis_free(struct analysis *analysis);     /* at any time */

bool analysis_has_ended(const struct analysis *analysis);
bool analysis_has_control(const struct analysis *analysis);
double analysis_cost_of(const struct run *run); /* of a million operations, in any measured run; 0: no prices */

#endif
