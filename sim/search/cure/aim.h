/* Aims a scenario's faults at other nodes, or at a later time. A change that only dodges a fault cures nothing. */
#ifndef SIM_SEARCH_CURE_AIM_H
#define SIM_SEARCH_CURE_AIM_H

#include "sim/run/setting.h"
#include "sim/scenario/scenario.h"

struct aimed_faults {
    const char *set;   /* "faults=[...]"; NULL: these are the scenario's own faults */
    const char *words; /* the new targets: "eu-central-1" */
};

/* Each node of the system is replaced by the one `shift` places after it, and each region by the one which that node
 * has in `changed`. */
struct aimed_faults aim_faults(struct arena *arena, const struct scenario *scenario, const struct scenario *changed,
                               uint32_t system, uint32_t shift);

enum { LATER_MOST_SETS = 3 };
/* Settings for a longer run, in which the faults and the windows of expectations come later. A fault that lasts for the
 * whole run stays. Returns their number; 0: no fault would move, or the load has times of its own. */
uint32_t aim_later(struct arena *arena, const struct scenario *changed, sim_time delay,
                   const char *sets[LATER_MOST_SETS]);

/* A bit for each column of the setting with clients that a partition itself cuts off. */
uint32_t aim_cut_off_columns(const struct choice_setting *setting, const struct scenario *scenario);

#endif
