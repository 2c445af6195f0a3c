/* PACELC as a table with a row for each design: what it serves during a partition, and otherwise how long its reads
 * take, and how many are stale. */
#ifndef VIZ_CHARTS_MANY_PACELC_TABLE_H
#define VIZ_CHARTS_MANY_PACELC_TABLE_H

#include "viz/canvas/canvas.h"
#include "viz/run/facts.h"

struct pacelc_row {
    struct phrase name;
    const char *label;         /* "PA/EL" */
    struct phrase often;       /* "PA/EL in 80%" if the runs disagree, or else the label */
    struct fact_range served;  /* share served on the worst side of a partition */
    struct fact_range latency; /* in seconds, without a partition */
    struct fact_range stale;   /* share of stale reads, without a partition */
};

struct pacelc_table {
    struct phrase finding, note; /* the title, and the sentence below it */
    const char *timed;           /* "a read" */
    const struct pacelc_row *rows;
    uint32_t count; /* at least 1 */
};

void pacelc_table_draw(struct canvas *canvas, struct rect area, const struct pacelc_table *table);

#endif
