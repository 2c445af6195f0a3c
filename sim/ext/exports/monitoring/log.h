/* The logs of all processes of a run, as a collector gets them: one JSON object per line, in the order of events. Each
 * has the time of its host's own wall clock, which may be wrong. No line shows the true time, or a fault. */
#ifndef SIM_EXPORT_MONITORING_LOG_H
#define SIM_EXPORT_MONITORING_LOG_H

#include "sim/format/json_write.h"
#include "sim/run/run.h"

struct log_mark {
    sim_time at;   /* true time */
    size_t begins; /* offset in the text */
};

struct run_log {
    struct run *run;
    struct text text;
    struct json_writer json; /* writes into `text` */
    struct log_mark *marks;  /* one per line */
    uint32_t mark_count;
    uint64_t *leads; /* by node: 1 + the term in which it considers itself leader; 0: it does not */
};

/* Begins the log of a prepared run without any events yet. The log must not move until the run is freed. */
void log_begin(struct run_log *log, struct run *run);
void log_conclude(struct run_log *log); /* once it is judged: adds the checkers' lines */
void log_free(struct run_log *log);

#endif
