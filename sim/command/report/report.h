/* The human-readable report of a run, on a terminal or in a file. */
#ifndef SIM_COMMAND_REPORT_REPORT_H
#define SIM_COMMAND_REPORT_REPORT_H

#include "sim/analysis/utilisation.h"
#include "sim/report/run_report.h"

#include <stdio.h>

struct run_report;
struct findings;
struct seed_sensitivity;

struct report_style {
    bool colour;
    double wall_s;
    const char *replay;
    const struct utilisation *utilisation;      /* NULL: not measured */
    const struct run_report *report;            /* for report_run */
    const struct seed_sensitivity *sensitivity; /* the other seeds that were tried; may be NULL */
    bool is_whole;                              /* prints all tables, not only the most important ones */
    const struct run *unchanged;                /* the same run without the changes of --set; NULL: not compared */
    const struct run_report *unchanged_report;
    const char *const *metrics; /* names given with --metric, ending with NULL; NULL: none */
    sim_time decided_at;        /* the turning point of its failure; 0: unknown */
    void (*print_added)(const struct report_style *style, FILE *to); /* prints more sections; NULL: none */
    const void *added;                                               /* for print_added */
};

sim_time report_series_width(const struct scenario *scenario,
                             FILE *to); /* for a streaming run that will be reported there */
/* The first prints the report up to its answer, and the second its last lines. */
void report_run(struct run *run, const struct report_style *style, FILE *to);
void report_end(const struct run *run, const struct findings *findings, const char *replay, FILE *to);

/* What does not hold, with its counterexample, and then what holds. */
void report_wanted(const struct run *run, const struct report_style *style, FILE *to); /* the metrics of --metric */
void report_checks(const struct run *run, const struct report_style *style, FILE *to);

/*
 * Helpers for the parts of the report in other files. report_heading prints an empty line and a heading. report_wrapped
 * wraps `text`: its first line begins at `column`, and further lines at `indent`.
 */
void report_heading(const struct report_style *style, FILE *to, const char *text);
void report_wrapped(FILE *to, const char *text, size_t column, size_t indent);

/* Prints only the story: about a dozen lines on what happened, and the requests or steps behind a violation. */
void report_story(const struct run *run, const struct report_style *style, FILE *to);

/* The verdict as one word, such as "holds", optionally in colour. For progress lines and tests. */
const char *report_verdict(enum verdict verdict, bool colour);

#endif
