/* The expected result of a check on a finished run (ended.h), computed by a rule of the test and compared with the
 * actual one: the verdict, its time, how much was checked, and the text. */
#ifndef TESTS_CHECK_WANTED_H
#define TESTS_CHECK_WANTED_H

#include "sim/check/verdict.h"

extern struct check_result wanted; /* the verdict is "holds" until a rule reports something */

/* The first violation is kept. If there is none, the first reason for an inconclusive verdict is kept. */
void wanted_accuse(sim_time when, const char *format, ...) __attribute__((format(printf, 2, 3)));
void wanted_doubt(const char *format, ...) __attribute__((format(printf, 1, 2)));

struct wanted_case {
    const char *name;
    void (*want)(uint32_t system, int variant);
    struct check_result (*check)(uint32_t system, int variant);
    int variant;
    /* Whether inconclusive verdicts occur always, or only while node 1 is down. */
    bool has_doubts, has_doubts_while_down;
};

/* Judges the histories of many rounds for each system. Each verdict must occur. */
void wanted_compare(const struct wanted_case *cases, uint32_t count, void (*make_history)(uint64_t round));

#endif
