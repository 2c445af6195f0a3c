/* The text of a crash report, built from what callers registered (crash.h). All of this is safe in a signal handler. */
#ifndef SIM_RUN_CRASH_REPORT_H
#define SIM_RUN_CRASH_REPORT_H

#include "sim/run/crash.h"

struct crash_text {
    char bytes[CRASH_NOTE_BYTES];
    size_t length;
};
void crash_text_add(struct crash_text *note, const char *text); /* truncated if it does not fit */

/* Adds what was running. If `what` is "crashed": "the model raft (built in) crashed in its handler message at store/2,
 * 1.5 s". */
void crash_describe(struct crash_text *note, const char *what);
void crash_tell(const struct crash_text *note); /* prints it on stderr */
void crash_tell_replay(void);                   /* the command that repeats the run, if it is known */

const struct cluster *crash_cluster(void); /* the running cluster; NULL if there is none */

#endif
