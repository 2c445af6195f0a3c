/* The words of a choice, for the terminal, the picture and the JSON. Each follows from the table's figures. */
#ifndef SIM_STUDY_CHOICE_WORDS_H
#define SIM_STUDY_CHOICE_WORDS_H

#include "sim/study/choice/choice.h"

/* "Users in Virginia (50%) and Tokyo (50%) · 300 requests a second, 90% reads · 20 seeds" */
struct phrase choice_conditions(const struct choice *choice);
struct phrase choice_users(const struct choice *choice);  /* the same without the seeds */
struct phrase choice_key(const struct choice *choice);    /* what the letters of the labels mean */
struct phrase choice_method(const struct choice *choice); /* what "fail" and "wait" count */

bool choice_is_idle(const struct choice *choice, uint32_t period); /* its faults hit nothing, so it gets no rows */

bool choice_has_access(const struct choice *choice, enum access access);
bool choice_has_staleness(const struct choice *choice);     /* some reads are known to be fresh or stale */
bool choice_has_labels(const struct choice *choice);        /* some design has a letter of PACELC */
bool choice_has_filled_values(const struct choice *choice); /* in its lines of what was simulated */
bool choice_has_noise(const struct choice *choice); /* some figure varies much between seeds, and so has a "~" */
bool choice_row_has_noise(const struct choice *choice, const struct choice_row *row);
bool choice_has_cost(const struct choice *choice);
bool choice_has_regions(const struct choice_setting *setting);
struct phrase choice_period_name(const struct choice *choice,
                                 uint32_t period); /* "Tokyo is cut off", "fault at 10 s" */
struct phrase choice_period_heading(const struct choice *choice,
                                    uint32_t period); /* "While Tokyo is cut off, for 10 s" */
/* Below its name: "from 10 s to 20 s", "at the worst time"; or "" */
struct phrase choice_period_detail(const struct choice *choice, uint32_t period);
struct phrase choice_region_heading(const struct choice *choice, uint32_t region);

/* ---- Cells ---- */

struct phrase choice_label(const struct choice_row *row);  /* as pacelc_shown_label gives it */
struct phrase choice_time(double time_s);                  /* "92 ms"; "-" */
struct phrase choice_times(double median_s, double p99_s); /* "92/148 ms", "434 ms/2.5 s" */
struct phrase choice_failures(const struct choice *choice,
                              const struct row_cell *cell);                          /* "12% fail", "not served", "" */
struct phrase choice_cell(const struct choice *choice, const struct row_cell *cell); /* "92 ms, 12% fail" */
struct phrase choice_stale(const struct choice_row *row, uint32_t period);           /* "never", "none", "2.4%" */
struct phrase choice_oldest(const struct choice_row *row, uint32_t period);          /* "max age 75 ms"; or "" */
struct phrase choice_recovery(const struct choice *choice, const struct choice_row *row, uint32_t period); /* "0.3 s" */
bool choice_is_never_stale(const struct choice_row *row); /* it guarantees that, and no run has refuted it */
#define CLOCKS_MARK "†"
bool choice_needs_clocks(const struct choice_row *row); /* it is never stale, but only if clocks are accurate */
/* Adds a line that explains CLOCKS_MARK, and one for each reason behind "none seen", as far as the table has these.
 * `has_numbers`: the table numbers its designs, so the lines need no names. */
void choice_add_footnotes(const struct choice *choice, const char *joint, bool has_numbers, struct text *out);
/* By more than luck, and by more than 2%. False if a median is NAN. */
bool choice_is_faster(const struct row_cell *one, const struct row_cell *other);
struct phrase choice_stop(const struct choice_row *row, uint32_t period); /* "1.4 s", "over 9 s", "<0.1 s", "none" */
bool choice_has_stop(const struct row_period *period);            /* it is long enough to be printed as a figure */
struct phrase choice_worst_stop(const struct row_period *period); /* "up to 6.9 s"; "": no seed stops much longer */
/* That, or else "writes", "in Tokyo", "writes in Tokyo"; "": the other cells stop for at least half as long. */
struct phrase choice_stop_detail(const struct choice *choice, const struct choice_row *row, uint32_t period);
uint32_t choice_count_faults(const struct choice *choice); /* the periods of faults */

/* The greatest figures of the regions' cells; NAN: none has one. */
struct row_cell choice_worst(const struct choice *choice, const struct row_period *period, enum access access);
double choice_worst_failed(const struct choice *choice, const struct row_period *period); /* of reads and writes */

double choice_harm(const struct choice *choice, uint32_t period); /* to all designs; it only ranks the periods */
uint32_t choice_worst_period(const struct choice *choice);        /* NORMAL_PERIOD: no fault has happened */

/* ---- Rows ---- */

enum { MOST_REMARKS = FINDINGS_MOST + 5 + MOST_PERIODS };

struct remarks {
    struct phrase items[MOST_REMARKS]; /* sentences without a full stop */
    uint32_t count;
};
struct remarks choice_warnings(const struct choice_row *row); /* its findings, except notes; each after its name */
/* What else a reader needs to understand its figures, besides the line of what was simulated. */
struct remarks choice_details(const struct choice *choice, const struct choice_row *row);
struct remarks choice_notes(const struct choice *choice, const struct choice_row *row); /* also fan-out and notes */
void remarks_join(const struct remarks *remarks, struct text *out); /* as sentences, after what `out` has */
uint32_t choice_leader_place(const struct choice *choice, const struct choice_row *row); /* `place_count`: none */
/* After "survives the loss of". If a run contradicts that, it says so instead. */
struct phrase choice_survival(const struct choice_row *row);

#endif
