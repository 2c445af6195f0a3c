/* The words of a choice, for the terminal, the picture and the JSON. Each follows from the table's figures. */
#ifndef SIM_STUDY_CHOICE_WORDS_H
#define SIM_STUDY_CHOICE_WORDS_H

#include "sim/study/choice/choice.h"

#define CHOICE_STOPPED 0.5 /* a design does not serve a region if this share of its reads, or of its writes, fails */

struct phrase choice_headline(const struct choice *choice); /* headline.c */
/* "Users in Virginia (50%) and Tokyo (50%) · 300 requests a second, 90% reads · 20 seeds" */
struct phrase choice_conditions(const struct choice *choice);
struct phrase choice_key(const struct choice *choice);    /* what the letters of the labels mean */
struct phrase choice_method(const struct choice *choice); /* what "fail" and "wait" count */

bool choice_has_access(const struct choice *choice, enum access access);
bool choice_is_touched(const struct choice *choice, uint32_t period); /* its faults affected some design */
/* The first period with a fault that the end of the run leaves too little time; `period_count`: none. */
uint32_t choice_first_late(const struct choice *choice);
struct phrase choice_late_fault(const struct choice *choice); /* "the fault at 19 s"; there must be one */
struct phrase choice_period_heading(const struct choice *choice,
                                    uint32_t period); /* "While Tokyo is cut off, for 10 s" */
struct phrase choice_region_heading(const struct choice *choice, uint32_t region);

/* ---- Cells ---- */

struct phrase choice_label(const struct choice *choice, const struct choice_row *row); /* "PC/EC", or only "EC" */
struct phrase choice_time(double time_s);                                              /* "92 ms"; "-" */
struct phrase choice_failures(const struct choice *choice,
                              const struct row_cell *cell);                          /* "12% fail", "all wait", "" */
struct phrase choice_cell(const struct choice *choice, const struct row_cell *cell); /* "92/148 ms, 12% fail" */
struct phrase choice_stale(const struct choice_row *row, uint32_t period);           /* "never", "none", "2.4%" */
struct phrase choice_oldest(const struct choice_row *row, uint32_t period);          /* "up to 75 ms"; or "" */
struct phrase choice_recovery(const struct choice *choice, const struct choice_row *row, uint32_t period); /* "0.3 s" */
double choice_pause(const struct choice_row *row, uint32_t period); /* 0: not noticeable */

/* The greatest figures of the regions' cells; NAN: none has one. */
struct row_cell choice_worst(const struct choice *choice, const struct row_period *period, enum access access);
double choice_worst_failed(const struct choice *choice, const struct row_period *period); /* of reads and writes */

/* ---- Rows ---- */

enum { MOST_REMARKS = 14 + 6 * MOST_PERIODS };
struct remarks {
    struct phrase items[MOST_REMARKS]; /* sentences without a full stop */
    uint32_t count;
};
/* What rules a design out, or may: broken expectations, failures without a fault, a region that it depends on, outages,
 * and lost and conflicting writes. */
struct remarks choice_warnings(const struct choice *choice, const struct choice_row *row);
bool choice_has_fatal_place(const struct choice_row *row); /* a warning says which region's loss stops it */
/* Whether a note or a warning says that it may lose more writes than the runs show. */
bool choice_may_lose_writes(const struct choice *choice, const struct choice_row *row);
/* What else a reader needs to understand its figures. */
struct remarks choice_notes(const struct choice *choice, const struct choice_row *row);
void remarks_join(const struct remarks *remarks, struct text *out); /* as sentences, after what `out` has */
struct phrase choice_nodes(const struct choice *choice, const struct choice_row *row); /* "Virginia (leader), Tokyo" */
uint32_t choice_leader_place(const struct choice *choice, const struct choice_row *row); /* `place_count`: none */

#endif
