/*
 * Files that spacelike run writes for operators' tools (metrics and logs), and what those tools would have shown during
 * a fault.
 */
#ifndef SIM_COMMAND_RUN_OPERATORS_H
#define SIM_COMMAND_RUN_OPERATORS_H

#include "sim/command/base/command.h"
#include "sim/ext/exports/detection/telemetry.h"

struct operators {
    const char *command;
    const char *metrics, *log; /* paths; NULL: not requested */
    sim_time distance;         /* between two scrapes; 0: 15 s */
    sim_time slow; /* requests slower than this count as slow; 0: do not report what operators would have seen */
    struct scrapes scrapes;
    struct run_log lines;
};

/* Begins to record what was requested of a prepared run. For scrapes, it advances the run to its end. */
void operators_watch(struct operators *operators, struct run *run);
/* Call these two after the run is judged. */
struct telemetry_report operators_telemetry(const struct operators *operators, const struct run *run);
/* Writes the files, and frees the recorded data. */
enum exit_status operators_write(struct operators *operators, const struct run *run, FILE *say_to);

#endif
