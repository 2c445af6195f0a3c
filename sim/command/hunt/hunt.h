/* The command `hunt`, for a job of many hunts. */
#ifndef SIM_COMMAND_HUNT_HUNT_H
#define SIM_COMMAND_HUNT_HUNT_H

#include "sim/command/base/command.h"
#include "sim/report/findings/finding_list.h"

struct hunt_order {
    const char *operand; /* a model, or the path of a scenario */
    const char *design;  /* NULL: the scenario has none */
    struct option_list sets;
    const struct findings *known; /* of the scenario's own runs, which the job has reported; NULL: none */
    struct seed_range seeds;
    uint32_t seconds, jobs;
    const char *out, *report; /* as the options; may be NULL */
    bool is_stdout_taken;
};

struct hunt_outcome {
    /* What failed, each with a line that begins with "replay: "; or else why nothing was tested. */
    struct text lines;
    uint64_t runs;
    struct phrase assumed; /* about faults that it does not try; "" for a model, and for programs */
    bool has_told_github;
    bool is_known; /* it has failed, but only by checks that the scenario's own runs violate too */
};

/* It prints no report. If it is interrupted, it returns. */
enum exit_status hunt_for(const struct hunt_order *order, struct hunt_outcome *outcome);

#endif
