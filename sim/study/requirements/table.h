/* The table of designs against requirements. Each cell is the worst result of all cases and seeds. The terminal, JSON,
 * Markdown, the picture and the page all show these cells and words. */
#ifndef SIM_STUDY_REQUIREMENTS_TABLE_H
#define SIM_STUDY_REQUIREMENTS_TABLE_H

#include "sim/format/json_write.h"
#include "sim/study/cases/case_results.h"

struct requirement_column {
    uint32_t expectation; /* as in struct case_result */
    enum requirement_part part;
    struct phrase group;   /* a heading that neighbours may share: "loss of a region"; may be "" */
    struct phrase name;    /* below it: "RTO" */
    struct phrase limit;   /* "≤ 30 s"; may be "" */
    struct phrase meaning; /* a clause */
    bool is_load;          /* its limit is no figure */
};

struct requirement_cell {
    struct case_result worst;
    uint32_t results;
    uint32_t seeds, failing_seeds; /* in the case of `worst` */
    uint32_t failing_cases;
};

struct requirement_row {
    const struct scenario *design; /* NULL: the table was read from JSON */
    struct phrase name;
    struct phrase deployment;       /* "15 servers: 3 in each of Frankfurt and Virginia; 5 copies" */
    struct requirement_cell *cells; /* by column */
    struct case_result *results;
    uint32_t result_count, result_capacity;
    enum verdict verdict;
};

enum { TABLE_MOST_NOTES = 16 };

struct requirement_table {
    struct requirement_column *columns;
    struct requirement_row *rows;
    uint32_t column_count, row_count;
    /* The rest is set by requirement_table_finish. */
    enum verdict verdict; /* the best of the rows: a choice that has a winner has succeeded */
    uint32_t meeting;     /* rows that hold */
    uint64_t seeds;       /* of the design with the most */
    uint64_t events;      /* of all runs */
    struct phrase headline, conditions;
    struct phrase near_note;               /* explains "≈"; "": no cell has it */
    struct phrase notes[TABLE_MOST_NOTES]; /* sentences about what was assumed, or is not modelled */
    uint32_t note_count;
};

/* Why these designs cannot share a table; NULL: they can. */
const char *requirement_table_refusal(struct scenario *const *designs, uint32_t count);

/* The designs must outlive the table. */
struct requirement_table *requirement_table_new(struct scenario *const *designs, uint32_t count);
void requirement_table_free(struct requirement_table *table);
/* Takes what case_results_take wrote. The result does not depend on the order of these calls. */
void requirement_table_add(struct requirement_table *table, uint32_t row, const char *bytes, size_t length);
void requirement_table_finish(struct requirement_table *table);
void requirement_table_judge(struct requirement_table *table); /* the part of that which gives the verdicts */

/* ---- table_words.c ---- */

void requirement_columns_fill(struct requirement_table *table);
void requirement_words_fill(struct requirement_table *table);

struct phrase requirement_cell_words(const struct requirement_cell *cell); /* "94 ms ✗ ≈" */
/* Why a cell does not hold; "": it does, or the reason of the cell before it says that too. */
struct phrase requirement_reason(const struct requirement_row *row, uint32_t column);
struct phrase requirement_case_words(const struct requirement_cell *cell); /* "--case lose-us-east-1 --seed 3" */
struct phrase requirement_heading(const struct requirement_table *table, uint32_t column); /* in one line */

/* Whether the column shares the group of the one before it; false after the last one. */
bool requirement_continues_group(const struct requirement_table *table, uint32_t column);
/* The two lines above a column's limit: its group and its name, or the halves of a long name. */
void requirement_split_name(const struct requirement_column *column, struct phrase *top, struct phrase *middle);

/* ---- table_json.c ---- */

void requirement_table_put(const struct requirement_table *table, struct json_writer *json); /* members of an object */
/* What that has written, for showing it again. NULL: it is something else. */
struct requirement_table *requirement_table_of_json(const struct cJSON *json);

#endif
