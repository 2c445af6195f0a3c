/* The reasons of a result in words. Each sentence stands here once, for the terminal, pages, the window and JSON. */
#ifndef SIM_REPORT_REASONS_H
#define SIM_REPORT_REASONS_H

#include "sim/evaluate/seed_sensitivity.h"
#include "sim/judge/result.h"
#include "sim/run/words/phrase.h"

/* A clause without a full stop; nothing for REASON_NONE. */
void reason_add_words(const struct reason *reason, struct text *out);
struct phrase unchecked_claim_words(const struct unchecked_claim *claim); /* why it does not count */
struct phrase reason_words(const struct reason *reason);

/* Why a check has its verdict: its counterexample, or its reason. Lines are separated by '\n'. "" if it holds. */
struct check_detail {
    char text[2 * VERDICT_DETAIL_BYTES];
    int first_line; /* its length in bytes */
};
struct check_detail check_detail(const struct run *run, const struct run_check *check);
struct check_detail check_detail_with_names(const struct run *run, const struct run_check *check); /* of names.h */

/* What the run lacks for a pass, as a clause; "": nothing. */
struct phrase missing_evidence_words(const struct run *run);
/* The same in sentences that also say what to do. "" for a run that needs no evidence. */
struct phrase missing_evidence_advice(const struct run *run);
extern const char missing_load_advice[]; /* if vacuous_has_measured_load is false */

/* "seed 1 holds, but only by luck: seed 2 fails"; "": only one seed has run. */
struct phrase seed_sensitivity_words(const struct seed_sensitivity *sensitivity);

#endif
