/* The picture of spacelike capacity: latency against load. */
#ifndef SIM_COMMAND_SWEEP_CAPACITY_PICTURE_H
#define SIM_COMMAND_SWEEP_CAPACITY_PICTURE_H

#include "sim/command/base/command.h"
#include "sim/ext/capacity/command/capacity_designs.h"
#include "sim/study/sweep/grid.h"

/* The capacities that the command has found, one for each of the first points of the grid. */
struct found_capacities {
    const struct grid *grid;
    struct scenario *const *scenarios;
    const struct capacity *capacities;
    uint64_t count;
    const struct design_capacities *designs;
};

/* For --png, --svg and --pdf. It has a curve for each of the designs, or else for each point. */
enum exit_status capacity_write_pictures(const struct invocation *line, const struct found_capacities *found);

#endif
