#include "sim/report/pacelc_words.h"

#include "sim/report/design/system_words.h"

#include <assert.h>
#include <string.h>

static struct phrase share_words(double share) {
    assert(share >= 0 && share <= 1);
    if (share == 0 || share == 1) {
        return phrase_of(share == 0 ? "none" : "all");
    }
    return phrase_share(share);
}

/* "47% of its writes" */
static struct phrase part_words(const struct partition_side *side, uint32_t kind, const char *requests) {
    const double share = partition_side_share(side, kind);
    if (side->is_by_time && share > 0 && share < 1) {
        return phrase_of("its %s %s of the time", requests, phrase_share(share).text);
    }
    return phrase_of("%s of its %s", share_words(share).text, requests);
}

/* "The side of store/1, 2 serves none of its 318 requests."; "" if it had none. */
static struct phrase served_words(const struct run *run, const struct partition_side *side) {
    uint64_t asked = 0;
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        asked += side->asked[kind];
    }
    if (asked == 0 || !side->lives) {
        return phrase_of("%s", "");
    }
    return phrase_of(
        "The side of %s serves %s.", side_words(run, side).text,
        part_words(side, UINT32_MAX, phrase_of("%s requests", phrase_count((double)asked).text).text).text);
}

static struct pacelc_answer answer_served(const struct run *run, const struct pacelc *pacelc) {
    enum { MOST_OTHERS = 2 };
    const struct pacelc_worst *worst = &pacelc->worst;
    struct pacelc_answer it = {.question = "During a partition, is every side served?",
                               .answer = phrase_of("This run does not tell")};
    if (pacelc->evidence.messages_stopped == 0 || worst->sides_judged == 0) {
        it.reason = phrase_of(pacelc->evidence.messages_stopped == 0 ? "The partition stops no message."
                                                                     : "No request reaches a side in time.");
        return it;
    }
    it.reason = served_words(run, measures_side(run->measures, worst->side));
    for (uint32_t i = 0, others = 0; i < measures_side_count(run->measures) && others < MOST_OTHERS; i++) {
        const struct partition_side *side = measures_side(run->measures, i);
        const struct phrase words = served_words(run, side);
        if (i != worst->side && side->system == pacelc->system && words.text[0] != '\0') {
            it.reason = phrase_of("%s %s", it.reason.text, words.text);
            others++;
        }
    }
    if (pacelc->verdict.partition == PACELC_AVAILABLE) {
        it.answer = phrase_of("Yes");
    } else if (pacelc->evidence.judged_runs > 0) {
        it.is_price = true;
        it.answer =
            phrase_of("No: one side serves %s", part_words(measures_side(run->measures, worst->side), worst->kind,
                                                           operation_plural((enum operation_kind)worst->kind))
                                                    .text);
    } else if (pacelc->verdict.partition == PACELC_CONSISTENT) {
        it.answer = phrase_of("No, but all clients reach the leader");
        it.reason =
            phrase_of("%s Nobody asks the other side, which cannot serve and stay linearizable.", it.reason.text);
    } else {
        it.reason = phrase_of("%s No second side is asked to read and write.", it.reason.text);
    }
    return it;
}

/* Reads can trade freshness for speed, so other operations only count if there are no reads. */
static struct pacelc_answer answer_time(const struct run *run, const struct pacelc *pacelc) {
    static const char *const kinds[][2] = {{"read", "Otherwise, how long does a read take?"},
                                           {"write", "Otherwise, how long does a write take?"},
                                           {"append", "Otherwise, how long does an append take?"}};
    const struct window *window = pacelc->windows[PACELC_NORMAL].window;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        double p50, p99;
        if (measures_value_of(run->measures, pacelc->system, phrase_of("%s.latency.p50", kinds[i][0]).text, window,
                              &p50) &&
            measures_value_of(run->measures, pacelc->system, phrase_of("%s.latency.p99", kinds[i][0]).text, window,
                              &p99)) {
            return (struct pacelc_answer){
                .question = kinds[i][1],
                .answer = phrase_seconds(p50),
                .reason = phrase_of("That is the median of all clients, outside the faults. 99%% take at most %s.",
                                    phrase_seconds(p99).text)};
        }
    }
    return (struct pacelc_answer){.question = kinds[0][1],
                                  .answer = phrase_of("This run does not tell"),
                                  .reason = phrase_of("No read succeeds in normal operation.")};
}

static struct phrase stale_words(const char *when, const struct pacelc_window *window) {
    if (window->reads == 0) {
        return phrase_of("%s, no read can be checked.", when);
    }
    return phrase_of("%s, %s of %s reads %s stale.", when,
                     share_words((double)window->stale_reads / (double)window->reads).text,
                     phrase_count((double)window->reads).text, window->stale_reads == 0 ? "is" : "are");
}

static struct pacelc_answer answer_stale(const struct pacelc *pacelc) {
    const struct pacelc_window *during = &pacelc->windows[PACELC_PARTITION],
                               *healing = &pacelc->windows[PACELC_HEALING], *without = &pacelc->windows[PACELC_NORMAL];
    struct pacelc_answer it = {
        .question = "Do reads return stale values?",
        .reason = phrase_of("%s %s", stale_words("During the partition", during).text,
                            stale_words("In normal operation", without).text),
        .is_price = during->stale_reads + healing->stale_reads + pacelc->windows[PACELC_CONNECTED].stale_reads > 0};
    if (healing->stale_reads > 0) {
        it.reason = phrase_of("%s %s", it.reason.text, stale_words("While it heals", healing).text);
    }
    if (pacelc->verdict.otherwise == PACELC_ELSE_LATENCY) {
        it.answer = phrase_of("Yes, even without a partition");
    } else if (during->stale_reads + healing->stale_reads > 0) {
        it.answer = phrase_of(during->stale_reads > 0 ? "Yes, during the partition" : "Yes, while the partition heals");
    } else if (it.is_price) {
        it.answer = phrase_of("Yes, because of a fault");
    } else {
        it.answer = phrase_of(pacelc->verdict.otherwise == PACELC_ELSE_CONSISTENT ? "No" : "This run does not tell");
    }
    return it;
}

struct pacelc_answer pacelc_answer_of(const struct run *run, const struct pacelc *pacelc,
                                      enum pacelc_question question) {
    if (question == PACELC_ASKS_SERVED) {
        return answer_served(run, pacelc);
    }
    return question == PACELC_ASKS_TIME ? answer_time(run, pacelc) : answer_stale(pacelc);
}

static const char *partition_words(char letter) {
    switch (letter) {
    case 'A':
        return "stays available";
    case 'C':
        return "gives up availability";
    case '-':
        return "gives up both availability and consistency";
    default:
        return NULL;
    }
}

struct phrase pacelc_label_words(const char *name, const char *label) {
    assert(strlen(label) == strlen("PA/EL"));
    const char *during = partition_words(label[1]), *favoured = label[4] == 'L' ? "speed" : "consistency";
    if (during == NULL && label[4] == '?') {
        return phrase_of("It is not known what %s gives up", name);
    }
    if (during == NULL) {
        return phrase_of("Without a partition, %s favours %s", name, favoured);
    }
    if (label[4] == '?') {
        return phrase_of("%s %s in a partition", name, during);
    }
    return phrase_of("%s %s in a partition, and otherwise favours %s", name, during, favoured);
}

struct phrase pacelc_shown_label(const char *label) {
    if (strlen(label) != strlen("P?/E?")) { /* a stored table may have anything */
        return (struct phrase){""};
    }
    const bool has_partition = label[1] == 'A' || label[1] == 'C', has_else = label[4] == 'L' || label[4] == 'C';
    if (has_partition) {
        return phrase_of("%.*s", has_else ? 5 : 2, label);
    }
    return phrase_of("%s", has_else ? label + strlen("P?/") : "");
}
