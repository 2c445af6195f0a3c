#include "sim/check/consistency/pacelc.h"

#include "sim/base/units.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

const char *pacelc_partition_name(enum pacelc_partition label) {
    static const char *const names[] = {"undecided", "A", "C", "neither"};
    return names[label];
}

const char *pacelc_else_name(enum pacelc_else label) {
    static const char *const names[] = {"undecided", "L", "C"};
    return names[label];
}

/* ---- Evidence ---- */

const struct pacelc_count pacelc_counts[] = {
    {"runs", offsetof(struct pacelc_evidence, runs), false},
    {"claiming_runs", offsetof(struct pacelc_evidence, claiming_runs), false},
    {"lax_runs", offsetof(struct pacelc_evidence, weak_read_runs), true},
    {"led_runs", offsetof(struct pacelc_evidence, led_runs), false},
    {"partitioned_runs", offsetof(struct pacelc_evidence, partitioned_runs), false},
    {"messages_stopped", offsetof(struct pacelc_evidence, messages_stopped), false},
    {"judged_runs", offsetof(struct pacelc_evidence, judged_runs), false},
    {"worst_shares", offsetof(struct pacelc_evidence, worst_shares), false},
    {"short_read_runs", offsetof(struct pacelc_evidence, short_read_runs), false},
    {"short_write_runs", offsetof(struct pacelc_evidence, short_write_runs), false},
    {"split_keys", offsetof(struct pacelc_evidence, split_keys), false},
    {"guarded_keys", offsetof(struct pacelc_evidence, guarded_keys), false},
    {"refused_writes", offsetof(struct pacelc_evidence, refused_writes), false},
    {"two_writer_runs", offsetof(struct pacelc_evidence, two_writer_runs), false},
    {"unasked_runs", offsetof(struct pacelc_evidence, unasked_runs), false},
    {"open_writers", offsetof(struct pacelc_evidence, open_writers), false},
    {"lost_writes", offsetof(struct pacelc_evidence, lost_writes), false},
    {"partition_reads", offsetof(struct pacelc_evidence, partition_reads), false},
    {"partition_stale_reads", offsetof(struct pacelc_evidence, partition_stale_reads), false},
    {"nonlinear_runs", offsetof(struct pacelc_evidence, nonlinear_runs), false},
    {"undecided_runs", offsetof(struct pacelc_evidence, undecided_runs), false},
    {"unchecked_replies", offsetof(struct pacelc_evidence, unchecked_replies), false},
    {"reads", offsetof(struct pacelc_evidence, reads), false},
    {"stale_reads", offsetof(struct pacelc_evidence, stale_reads), false},
    {"missed", offsetof(struct pacelc_evidence, missed), false},
    {"chances", offsetof(struct pacelc_evidence, chances), false},
    {NULL, 0, false},
};

uint64_t *pacelc_count_in(struct pacelc_evidence *evidence, const struct pacelc_count *count) {
    return (uint64_t *)(void *)((char *)evidence + count->offset);
}

void pacelc_pool(struct pacelc_evidence *sum, const struct pacelc_evidence *one) {
    struct pacelc_evidence added = *one;
    if (one->runs > 0) {
        sum->available_at = one->available_at;
    }
    for (const struct pacelc_count *count = pacelc_counts; count->name != NULL; count++) {
        *pacelc_count_in(sum, count) += *pacelc_count_in(&added, count);
    }
}

static uint64_t in_units(double share) {
    assert(share >= 0 && share <= 1);
    return (uint64_t)(share * PACELC_WHOLE);
}

static bool takes_all_writes(const struct partition_side *side) {
    uint64_t asked = 0, served = 0;
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        if (!operation_kinds[kind].reads) {
            asked += side->asked[kind];
            served += side->served[kind];
        }
    }
    return asked > 0 && served == asked;
}

static bool has_unasked_side(const struct partition_side *sides, uint32_t count, uint32_t system) {
    bool is_unasked = false, takes_writes = false;
    for (uint32_t i = 0; i < count; i++) {
        if (sides[i].system == system && sides[i].lives) {
            is_unasked = is_unasked || partition_side_share(&sides[i], UINT32_MAX) < 0;
            takes_writes = takes_writes || sides[i].served[OP_WRITE] > 0;
        }
    }
    return is_unasked && takes_writes;
}

struct pacelc_worst pacelc_add_sides(struct pacelc_evidence *evidence, const struct partition_side *sides,
                                     uint32_t count, uint32_t system) {
    struct pacelc_worst worst = {.side = UINT32_MAX, .share = 1};
    bool is_tested = false, lacks_reads = false, lacks_writes = false;
    for (uint32_t i = 0; i < count; i++) {
        if (sides[i].system != system || !sides[i].lives || partition_side_share(&sides[i], UINT32_MAX) < 0) {
            continue;
        }
        worst.sides_judged++;
        evidence->open_writers += takes_all_writes(&sides[i]);
        is_tested = is_tested || sides[i].is_tested;
        for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
            const double share = partition_side_share(&sides[i], kind);
            if (share >= 0 && in_units(share) < in_units(evidence->available_at)) {
                lacks_reads = lacks_reads || operation_kinds[kind].reads;
                lacks_writes = lacks_writes || !operation_kinds[kind].reads;
            }
            if (share >= 0 && (share < worst.share || worst.side == UINT32_MAX)) {
                worst = (struct pacelc_worst){worst.sides_judged, i, kind, share};
            }
        }
    }
    evidence->unasked_runs += has_unasked_side(sides, count, system);
    evidence->short_read_runs += lacks_reads;
    evidence->short_write_runs += lacks_writes;
    if (is_tested || lacks_reads || lacks_writes) {
        evidence->judged_runs++;
        evidence->worst_shares += in_units(worst.share);
    }
    return worst;
}

static bool is_claimed(const struct pacelc_evidence *evidence) {
    return evidence->claiming_runs == evidence->runs;
}

static void add_share(struct text *why, uint64_t part, uint64_t whole) {
    char share[32];
    text_add(why, "%s", units_print_share(share, sizeof share, whole > 0 ? (double)part / (double)whole : 0));
}

/* ---- Under a partition ---- */

/* Whether it is more than luck that no key took writes on two sides. Linearizability alone does not rule that out: a
 * store that reads all replicas can write to any one. */
static bool has_one_writer(const struct pacelc_evidence *evidence) {
    if (evidence->two_writer_runs == 0) {
        return evidence->refused_writes > 0 || (is_claimed(evidence) && evidence->led_runs > 0);
    }
    return evidence->guarded_keys >= PACELC_GUARDED_KEYS || (is_claimed(evidence) && evidence->open_writers == 0);
}

static bool tell_inconsistency(const struct pacelc_evidence *evidence, enum pacelc_else otherwise, struct text *why) {
    if (evidence->lost_writes > 0) {
        text_add(why, "; and %" PRIu64 " acknowledged %s lost", evidence->lost_writes,
                 evidence->lost_writes == 1 ? "write is" : "writes are");
    } else if (evidence->split_keys > 0) {
        text_add(why, "; and %" PRIu64 " %s writes on two sides", evidence->split_keys,
                 evidence->split_keys == 1 ? "key takes" : "keys take");
    } else if (evidence->nonlinear_runs > 0 && otherwise == PACELC_ELSE_CONSISTENT) {
        text_add(why, "; and replies are not linearizable");
    } else {
        return false;
    }
    return true;
}

/* Some side does not serve. Returns why that is too little evidence for PC, or NULL if it is enough. */
static const char *find_doubt(const struct pacelc_evidence *evidence, enum pacelc_else otherwise) {
    if (evidence->unchecked_replies > 0) {
        return "the label cannot judge the consistency of these kinds of operation";
    }
    if (!has_one_writer(evidence)) {
        return evidence->two_writer_runs > 0
                   ? "two sides take writes, and too few of them are for the same key. Use fewer keys"
                   : "no side has refused a write to a key that it stores. Let clients write on every side";
    }
    if (otherwise == PACELC_ELSE_LATENCY) {
        return NULL;
    }
    if (evidence->nonlinear_runs > 0) {
        return "replies are not linearizable, so this letter depends on the one for normal operation";
    }
    return evidence->undecided_runs > 0 ? "the linearizability checker ran out of its budget. Use more keys" : NULL;
}

static const char *short_kinds(const struct pacelc_evidence *evidence) {
    if (evidence->short_write_runs == 0) {
        return "reads";
    }
    return evidence->short_read_runs == 0 && evidence->unchecked_replies == 0 ? "writes" : "requests";
}

static enum pacelc_partition judge_short_side(const struct pacelc_evidence *evidence, enum pacelc_else otherwise,
                                              struct text *why) {
    text_add(why, "not every side serves its %s (at worst ", short_kinds(evidence));
    add_share(why, evidence->worst_shares / evidence->judged_runs, PACELC_WHOLE);
    text_add(why, ")");
    if (tell_inconsistency(evidence, otherwise, why)) {
        return PACELC_NEITHER;
    }
    const char *doubt = find_doubt(evidence, otherwise);
    if (doubt != NULL) {
        text_add(why, "; but %s", doubt);
        return PACELC_PARTITION_UNDECIDED;
    }
    text_add(why, "; no key takes writes on two sides, and no loss of an acknowledged write is seen");
    return PACELC_CONSISTENT;
}

/* Clients that know the leader ask no other side. By the CAP theorem, a linearizable design cannot serve there what the
 * leader's side has written since. This rests on the model's claim, as EC does, so nothing may speak against it. */
static bool is_settled_by_theorem(const struct pacelc_evidence *evidence, enum pacelc_else otherwise) {
    const uint64_t objections = evidence->lost_writes + evidence->two_writer_runs;
    return evidence->unasked_runs > 0 && evidence->led_runs > 0 && is_claimed(evidence) && objections == 0 &&
           otherwise == PACELC_ELSE_CONSISTENT && find_doubt(evidence, otherwise) == NULL;
}

static enum pacelc_partition judge_partition(const struct pacelc_evidence *evidence, enum pacelc_else otherwise,
                                             struct text *why) {
    if (evidence->partitioned_runs == 0) {
        text_add(why, "there was no partition");
    } else if (evidence->messages_stopped == 0) {
        text_add(why, "the partition stopped no message");
    } else if (evidence->judged_runs == 0 && is_settled_by_theorem(evidence, otherwise)) {
        text_add(why, "one side takes writes, and the model claims linearizability, so the other side cannot serve. "
                      "No client asked it; place clients there to measure that");
        return PACELC_CONSISTENT;
    } else if (evidence->judged_runs == 0) {
        text_add(why, "no two sides were asked to read and write");
    } else if (evidence->worst_shares / evidence->judged_runs < in_units(evidence->available_at)) {
        return judge_short_side(evidence, otherwise, why);
    } else {
        text_add(why, "every side serves its requests (at worst ");
        add_share(why, evidence->worst_shares / evidence->judged_runs, PACELC_WHOLE);
        text_add(why, ")");
        return PACELC_AVAILABLE;
    }
    return PACELC_PARTITION_UNDECIDED;
}

static void tell_staleness(const struct pacelc_evidence *evidence, struct text *why) {
    if (evidence->partition_stale_reads > 0) {
        text_add(why, ". During the partition, ");
        add_share(why, evidence->partition_stale_reads, evidence->partition_reads);
        text_add(why, " of the reads are stale");
    }
}

/* ---- Else ---- */

static enum pacelc_else judge_else(const struct pacelc_evidence *evidence, struct text *why) {
    if (evidence->weak_read_runs > 0 && evidence->missed == 0) {
        text_add(why, "the settings allow stale reads without a fault; none seen in %" PRIu64 " reads",
                 evidence->reads);
        return PACELC_ELSE_LATENCY;
    }
    if (evidence->reads == 0) {
        text_add(why, "no read could be checked in normal operation. Let clients read while there is no fault");
        return PACELC_ELSE_UNDECIDED;
    }
    if (evidence->missed > 0) {
        text_add(why, "%" PRIu64 " of %" PRIu64 " reads in normal operation %s stale (", evidence->stale_reads,
                 evidence->reads, evidence->stale_reads == 1 ? "is" : "are");
        add_share(why, evidence->stale_reads, evidence->reads);
        text_add(why, ")");
        return PACELC_ELSE_LATENCY;
    }
    text_add(why, "none of %" PRIu64 " reads in normal operation %s", evidence->reads,
             evidence->stale_reads > 0 ? "is stale, except for what a fault left behind" : "is stale");
    if (is_claimed(evidence)) {
        text_add(why, ", and the model claims linearizability with these settings");
        return PACELC_ELSE_CONSISTENT;
    }
    if (evidence->chances >= PACELC_CHANCES) {
        text_add(why, ", although %" PRIu64 " closely followed a write. Another run may still have stale reads",
                 evidence->chances);
        return PACELC_ELSE_CONSISTENT;
    }
    text_add(why,
             ", but only %" PRIu64
             " closely followed a write, and it takes %d. Use fewer keys, more load or more seeds",
             evidence->chances, PACELC_CHANCES);
    return PACELC_ELSE_UNDECIDED;
}

struct pacelc_verdict pacelc_judge(const struct pacelc_evidence *evidence) {
    struct pacelc_verdict verdict = {0};
    struct text during = {0}, otherwise = {0};
    verdict.otherwise = judge_else(evidence, &otherwise);
    verdict.partition = judge_partition(evidence, verdict.otherwise, &during);
    tell_staleness(evidence, &during);
    snprintf(verdict.partition_why, sizeof verdict.partition_why, "%s", during.bytes);
    snprintf(verdict.else_why, sizeof verdict.else_why, "%s", otherwise.bytes);
    text_free(&during);
    text_free(&otherwise);
    snprintf(verdict.label, sizeof verdict.label, "P%c/E%c", "?AC-"[verdict.partition], "?LC"[verdict.otherwise]);
    return verdict;
}

/* ---- Labels that are expected ---- */

static bool is_half(const char *text, char side, const char *values) {
    return text[0] == side && text[1] != '\0' && strchr(values, text[1]) != NULL;
}

bool pacelc_is_label(const char *text) {
    bool has_partition = is_half(text, 'P', "AC-?");
    if (has_partition && text[2] == '\0') {
        return true;
    }
    if (has_partition && text[2] != '/') {
        return false;
    }
    text += has_partition ? 3 : 0;
    return is_half(text, 'E', "LC?") && text[2] == '\0';
}

bool pacelc_has_label(const struct pacelc_verdict *verdict, const char *wanted, bool *is_open) {
    const char *partition = wanted[0] == 'P' ? wanted : NULL, *otherwise = strchr(wanted, 'E');
    bool is_partition = partition == NULL || partition[1] == verdict->label[1];
    bool is_else = otherwise == NULL || otherwise[1] == verdict->label[4];
    *is_open = (!is_partition && verdict->partition == PACELC_PARTITION_UNDECIDED && is_else) ||
               (!is_else && verdict->otherwise == PACELC_ELSE_UNDECIDED && is_partition) ||
               (!is_else && !is_partition && verdict->otherwise == PACELC_ELSE_UNDECIDED &&
                verdict->partition == PACELC_PARTITION_UNDECIDED);
    return is_partition && is_else;
}

struct pacelc_label_parts pacelc_label_parts(const char *label) {
    return (struct pacelc_label_parts){strchr(label, '/') != nullptr, strstr(label, "EC") != nullptr};
}
