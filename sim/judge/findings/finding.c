#include "sim/judge/findings/finding.h"

#include "sim/analysis/service/cells.h"

bool finding_is_slight(const struct finding *finding) {
    return finding->kind == FINDING_FAILS_WITHOUT_FAULT && (finding->value <= MANY_FAILURES || finding->is_of_aborts);
}

bool finding_needs_no_fault(const struct finding *finding) {
    return finding->kind == FINDING_FAILS_WITHOUT_FAULT || finding->kind == FINDING_BACKLOG_GROWS ||
           (finding->kind == FINDING_STALE_READS && finding->period == NORMAL_PERIOD); /* a short start may have none */
}

int finding_rank(const struct finding *finding) {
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
    return finding->level == FINDING_WARNING && has_happened ? count + 1 + rank : FINDING_NO_RANK;
}

/* The outages of one fault differ a little, by when requests were sent. That must not hide the one of all requests. */
static double weight_of(const struct finding *finding) {
    return finding->stops_all ? 1.1 * finding->value : finding->value;
}

bool finding_is_worse(const struct finding *one, const struct finding *other) {
    if (finding_rank(one) != finding_rank(other) || one->kind != other->kind) {
        return finding_rank(one) < finding_rank(other);
    }
    return weight_of(one) > weight_of(other);
}

/* A smaller loss of data is luck. An outage that lasts to the end of the run may have any length. */
bool finding_is_halved(const struct finding *before, const struct finding *after) {
    const bool is_measured = finding_kinds[before->kind].denies_service || before->kind == FINDING_FAILS_WITHOUT_FAULT;
    return is_measured && before->value > 0 && !after->is_bound && after->value <= before->value / 2;
}
