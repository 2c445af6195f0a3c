/* spacelike run --at --branch: shows the state of a run at a given time, and compares branches that start there. */
#ifndef SIM_COMMAND_RUN_BRANCH_H
#define SIM_COMMAND_RUN_BRANCH_H

#include "sim/command/base/command.h"
#include "sim/run/run.h"

struct branching {
    const struct invocation *line;
    const char *command, *path;
    struct scenario_options reading;
    struct run_options options;
    sim_time at;
    const char *at_text;         /* as it was typed */
    const char *const *branches; /* changes of each branch: "network.loss=0.1; faults=[...]" */
    uint32_t branch_count;
    const char *out; /* the folder for the files and cores of programs; NULL: none */
    bool json;
};

enum exit_status branch_run(const struct branching *branching);

#endif
