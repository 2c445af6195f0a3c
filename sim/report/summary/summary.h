/* The machine-readable results of a run: the summary in JSON, operations and series in CSV. */
#ifndef SIM_REPORT_SUMMARY_SUMMARY_H
#define SIM_REPORT_SUMMARY_SUMMARY_H

#include "sim/run/run.h"

/* Results that differ between machines. */
struct summary_host {
    double wall_s;
    const char *version, *build;
    int is_deterministic; /* result of --check-determinism; -1: not requested */
    const char *more;     /* a further member that was requested, such as "where": [...]; NULL: none */
};

/* The command that repeats the run: "spacelike run scenarios/raft/healthy.json --seed 7 --set ...", including any
 * `options` that change the events or the verdicts. */
void summary_replay(const struct scenario *scenario, const char *const *sets, uint32_t set_count,
                    const struct run_options *options, struct text *out);
void summary_replay_of(const char *path, uint64_t seed, const char *const *sets, uint32_t set_count, struct text *out);

/* Every replay command ends with the plug-ins and programs of this process, if there are any: " --plugin ./mine.so
 * --program mine=./node". */
void summary_add_plugin(const char *path);
void summary_add_program(const char *program); /* "mine=./node" */
const char *summary_plugins(void);

/* Adds a command-line option, such as " --at 12.5s", with its value quoted for a shell. */
void summary_add_option(struct text *out, const char *option, const char *value);

/* One JSON object ("schema": 1), followed by a line break. Everything except "host" depends only on the version,
 * scenario and seed. */
void summary_json(struct run *run, const char *replay, const struct summary_host *host, struct text *out);

/* One operation per line: index, process, kind, key, value, expected, result, invoked_ns, completed_ns, outcome,
 * attempts, served_by, workload. */
void summary_operations(const struct run *run, struct text *out);

/* One bucket per line: seconds, and per kind of operation ok, failed, unknown, p50 and p99 in seconds; stale reads. */
void summary_series(const struct run *run, struct text *out);

/* The requests that clients sent, or were waiting on, during partitions: one line each. */
void summary_attempts(const struct run *run, struct text *out);

#endif
