/* The worst that happened, in the few words that the last line of a report has room for. */
#include "sim/judge/findings/finding.h"

#include "sim/check/checks.h"

#include <string.h>

/* Lower is worse. A finding about the design or the scenario tells of nothing that happened, and has no rank. */
enum { NO_RANK = 100 };

static int rank_of(const struct run_finding *finding) {
    static const enum finding_kind gravest[] = {
        FINDING_VIOLATED,    FINDING_WRITES_LOST, FINDING_COPIES_DESTROYED,    FINDING_WORK_LOST,
        FINDING_OUTAGE,      FINDING_RETRY_STORM, FINDING_NO_RECOVERY,         FINDING_REGION_DOWN,
        FINDING_WRITES_DOWN, FINDING_READS_DOWN,  FINDING_FAILS_WITHOUT_FAULT, FINDING_REQUESTS_FAIL};
    const int count = (int)(sizeof gravest / sizeof gravest[0]);
    int rank = 0;
    while (rank < count && gravest[rank] != finding->kind) {
        rank++;
    }
    if (finding->level == FINDING_FAILURE) {
        return rank;
    }
    const bool has_happened = finding_kinds[finding->kind].is_of_service && finding->kind != FINDING_WRITES_AT_RISK;
    return finding->level == FINDING_WARNING && has_happened ? count + 1 + rank : NO_RANK;
}

static bool is_total_outage(const struct run_finding *finding) {
    return finding->kind == FINDING_OUTAGE && text_is_same(finding->subject.text, "request");
}

/* The outages of one fault differ a little, by when requests were sent. That must not hide the one of all requests. */
static double weight_of(const struct run_finding *finding) {
    return is_total_outage(finding) ? 1.1 * finding->most : finding->most;
}

bool finding_is_worse(const struct run_finding *one, const struct run_finding *other) {
    if (rank_of(one) != rank_of(other) || one->kind != other->kind) {
        return rank_of(one) < rank_of(other);
    }
    return weight_of(one) > weight_of(other);
}

bool finding_includes(const struct run_finding *one, const struct run_finding *other) {
    if (one->kind != other->kind || one->period != other->period) {
        return false;
    }
    return is_total_outage(one) || text_is_same(one->subject.text, other->subject.text);
}

const struct run_finding *findings_find_worst(const struct findings *findings) {
    const struct run_finding *worst = NULL;
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (rank_of(it) != NO_RANK && (worst == NULL || finding_is_worse(it, worst))) {
            worst = it;
        }
    }
    return worst;
}

/* An undecided check or expectation has its reason as a detail. */
const struct run_finding *findings_find_doubt(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->level == FINDING_DOUBT) {
            return it;
        }
    }
    return NULL;
}

static bool is_lack(const struct run_finding *finding) {
    return finding->kind == FINDING_UNDECIDED && finding->detail.text[0] == '\0';
}

const struct run_finding *findings_find_lack(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (is_lack(it) && it->runs == findings->runs) {
            return it;
        }
    }
    return NULL;
}

static struct phrase brief_value(const struct run_finding *finding, struct phrase (*words)(double)) {
    const bool varies = strcmp(words(finding->least).text, words(finding->most).text) != 0;
    return varies ? phrase_of("%s to %s", words(finding->least).text, words(finding->most).text) : words(finding->most);
}

/* The subject of an expected check is a sentence: "linearizable holds". */
static const char *name_of_doubt(const struct run_finding *finding) {
    return check_find(finding->about) != NULL ? finding->about : finding->subject.text;
}

struct phrase finding_brief(const struct run_finding *finding, double fault_s) {
    const char *subject = finding->subject.text;
    const struct phrase length = fault_s > 0 ? phrase_of(" for %s", phrase_seconds(fault_s).text) : (struct phrase){""};
    const struct phrase share = brief_value(finding, phrase_share), time = brief_value(finding, phrase_seconds);
    switch (finding->kind) {
    case FINDING_VIOLATED:
        return phrase_of("%s fails", subject);
    case FINDING_UNDECIDED:
        return is_lack(finding) ? finding->subject : phrase_of("%s is undecided", name_of_doubt(finding));
    case FINDING_OUTAGE:
        return text_is_same(subject, "request") ? phrase_of("nobody is served for %s", time.text)
                                                : phrase_of("no %s succeeds for %s", subject, time.text);
    case FINDING_REGION_DOWN:
        return phrase_of("clients in %s are not served%s", subject, length.text);
    case FINDING_READS_DOWN:
    case FINDING_WRITES_DOWN:
        return phrase_of("clients in %s cannot %s%s", subject, finding->kind == FINDING_READS_DOWN ? "read" : "write",
                         length.text);
    case FINDING_REQUESTS_FAIL:
    case FINDING_CLIENTS_WAIT:
        if (finding->is_of_time) {
            return phrase_of("clients are blocked for %s of a fault", share.text);
        }
        return phrase_of("%s of %s during a fault", share.text, subject);
    case FINDING_IDLE_FAULT:
        return phrase_of("the fault \"%s\" tested nothing", subject);
    case FINDING_RETRY_STORM:
        return phrase_of("retries keep it overloaded");
    case FINDING_BACKLOG_GROWS:
        return phrase_of("a backlog grows");
    case FINDING_NO_RECOVERY:
        return phrase_of("it does not recover");
    default:
        break;
    }
    struct run_finding bare = *finding;
    bare.detail = (struct phrase){""};
    bare.subjects_differ = bare.details_differ = bare.is_told_by_detail = false;
    return finding_words(&bare);
}
