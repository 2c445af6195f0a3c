/* The end of every command's report: its findings, the next command, and the verdict. */
#ifndef SIM_COMMAND_REPORT_REPORT_FINDINGS_H
#define SIM_COMMAND_REPORT_REPORT_FINDINGS_H

#include "sim/command/base/command.h"
#include "sim/report/findings/finding_list.h"

#include <stdio.h>

/* With `has_checks`, the report has already shown what is violated or undecided, with its counterexample. */
void report_findings(const struct findings *findings, bool has_checks, FILE *to);
/* The same lines without a heading, inside another part of a report. */
void report_finding_lines(const struct findings *findings, int indent, FILE *to);
/* Findings of several pools, each with the numbers of those that have it, from 1. Without `is_verbose`, the notes that
 * do not say what to change share a line of names. */
void report_finding_groups(const struct finding_groups *groups, uint32_t pool_count, bool is_verbose, FILE *to);
/* Likewise for one run, whose report has shown its checks. */
void report_run_findings(const struct findings *findings, bool is_verbose, FILE *to);

void report_next(const char *command, FILE *to); /* "spacelike view raft.json" */

/* What the last line says after the verdict. */
struct last_line {
    bool is_choice;          /* among designs, of which others may break guarantees */
    struct phrase failure;   /* what is violated; "": nothing is, or the rest of the line says it */
    struct phrase undecided; /* likewise for what is inconclusive */
    struct phrase worst;     /* the worst warning about what happened; "": nothing did */
    uint32_t warnings;
    bool is_as_expected;
};
struct last_line last_line_of(const struct findings *findings, const struct scenario *scenario); /* it may be NULL */

/* It is green only if the verdict holds without a warning. `rest` follows it, and may be "". */
void report_last_line(enum verdict verdict, struct last_line line, const char *rest, FILE *to);
/* The same, and report_verdict, for an exit status. It may be an error, which is no verdict. */
void report_last_status(enum exit_status status, struct last_line line, const char *rest, FILE *to);
const char *report_status(enum exit_status status, bool colour);

#endif
