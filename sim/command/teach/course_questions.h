/* The questions of a system-design course, and the scenarios and columns that answer each of them. */
#ifndef SIM_COMMAND_TEACH_COURSE_QUESTIONS_H
#define SIM_COMMAND_TEACH_COURSE_QUESTIONS_H

#include <stdint.h>

enum { COURSE_ROWS = 13, COURSE_COLUMNS = 7, COURSE_QUESTIONS = 64 /* maximum number of rows */ };

#define COURSE_LAST "last"

struct course_row {
    const char *what; /* what the row shows; NULL ends the rows */
    const char *scenario;
};

struct course_column {
    const char *title; /* NULL ends the columns */
    const char *metric;
    const char *window; /* NULL: the whole run; COURSE_LAST: the last two seconds */
};

/* Another table that supports an answer. */
struct course_table {
    const char *title; /* NULL ends the tables */
    uint32_t seeds;    /* number of runs averaged in each row, with intervals; 0: one run with the scenario's seed */
    struct course_row rows[COURSE_ROWS];
    struct course_column columns[COURSE_COLUMNS];
};

struct course_question {
    int number; /* 0 ends the questions */
    const char *question;
    const char *answer; /* a few sentences, based on the measurements */
    const char *note;   /* explanation below the table; NULL: none */
    struct course_row rows[COURSE_ROWS];
    struct course_column columns[COURSE_COLUMNS];
    const struct course_table *more; /* NULL: none */
    /*
     * If set, replaces the columns with what operators would have seen of the first row's fault. Requests that take
     * longer than this count as slow.
     */
    const char *slow;
};

extern const struct course_question course_questions[];

#endif
