/* A fault schedule, in the form that the output formats need. */
#ifndef SIM_EXPORT_FAULTS_SCHEDULE_H
#define SIM_EXPORT_FAULTS_SCHEDULE_H

#include "sim/export/faults/staging.h"

/* Messages from one set of nodes to another are dropped, or changed in flight. */
struct cut {
    node_id *from, *to;
    uint32_t from_count, to_count;
    bool is_both; /* it also applies in the other direction */
};

struct staged_fault {
    const struct fault_config *config;
    const char *story; /* "crashes store/2" */
    sim_time start, end;
    bool is_until_end; /* nothing ends it */
    const node_id *targets;
    uint32_t target_count;
    struct cut *cuts; /* for partitions, degraded links and dropped messages */
    uint32_t cut_count;
};

struct schedule {
    const struct run *run;
    const char *title;
    struct staged_fault *faults; /* ordered by start */
    uint32_t count;
};

/* The formats. */
void schedule_for_chaos_mesh(const struct schedule *schedule, struct text *out);
void schedule_for_toxiproxy(const struct schedule *schedule, struct text *out);
void schedule_for_jepsen(const struct schedule *schedule, struct text *out);

double staged_seconds(sim_time time);
/* Adds a comment line that begins with `mark`, and says what the fault does and when. `but` explains why the tool does
 * something else. */
void schedule_note(const struct schedule *schedule, const struct staged_fault *fault, const char *mark, const char *but,
                   struct text *out);
/* How much longer a sync of the fault's disks takes. */
sim_time staged_disk_delay(const struct schedule *schedule, const struct staged_fault *fault);

#endif
