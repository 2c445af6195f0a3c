/* The worst that happened, in the few words that the last line of a report has room for. */
#include "sim/report/findings/finding_list.h"

#include "sim/check/checks.h"

#include <string.h>

bool finding_includes(const struct run_finding *one, const struct run_finding *other) {
    if (one->fact.kind != other->fact.kind || one->fact.period != other->fact.period) {
        return false;
    }
    return one->fact.stops_all || text_is_same(one->subject.text, other->subject.text);
}

const struct run_finding *findings_find_worst(const struct findings *findings) {
    const struct run_finding *worst = NULL;
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (finding_rank(&it->fact) != FINDING_NO_RANK &&
            (worst == NULL || finding_is_worse(&it->fact, &worst->fact))) {
            worst = it;
        }
    }
    return worst;
}

const struct run_finding *findings_find_doubt(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.level == FINDING_DOUBT) {
            return it;
        }
    }
    return NULL;
}

static bool is_lack(const struct run_finding *finding) {
    return finding->fact.form == FOUND_NO_EVIDENCE;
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
    const bool varies = strcmp(words(finding->least).text, words(finding->fact.value).text) != 0;
    return varies ? phrase_of("%s to %s", words(finding->least).text, words(finding->fact.value).text)
                  : words(finding->fact.value);
}

/* The subject of an expected check is a sentence: "linearizable holds". */
static const char *name_of_doubt(const struct run_finding *finding) {
    return check_find(finding->fact.about) != NULL ? finding->fact.about : finding->subject.text;
}

struct phrase finding_brief(const struct run_finding *finding, double fault_s) {
    const char *subject = finding->subject.text;
    const struct phrase length = fault_s > 0 ? phrase_of(" for %s", phrase_seconds(fault_s).text) : (struct phrase){""};
    const struct phrase share = brief_value(finding, phrase_share), time = brief_value(finding, phrase_seconds);
    switch (finding->fact.kind) {
    case FINDING_VIOLATED:
        return phrase_of("%s fails", subject);
    case FINDING_UNDECIDED:
        return is_lack(finding) ? finding->subject : phrase_of("%s is undecided", name_of_doubt(finding));
    case FINDING_OUTAGE:
        return finding->fact.stops_all ? phrase_of("nobody is served for %s", time.text)
                                       : phrase_of("no %s succeeds for %s", subject, time.text);
    case FINDING_REGION_DOWN:
        return phrase_of("clients in %s are not served%s", subject, length.text);
    case FINDING_READS_DOWN:
    case FINDING_WRITES_DOWN:
        return phrase_of("clients in %s cannot %s%s", subject,
                         finding->fact.kind == FINDING_READS_DOWN ? "read" : "write", length.text);
    case FINDING_REQUESTS_FAIL:
    case FINDING_CLIENTS_WAIT:
        if (finding->fact.is_of_time) {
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
