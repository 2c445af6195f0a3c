#include "sim/report/findings/tell.h"

#include "sim/judge/result.h"
#include "sim/report/design/product_gaps.h"
#include "sim/report/findings/limit_words.h"
#include "sim/run/words/names.h"

struct phrase subject_of_system(const struct run *run, const struct run_finding *finding) {
    return phrase_of("%s", run->scenario->systems[finding->fact.index].name);
}

static void tell_system(const struct run *run, struct run_finding *finding) {
    finding->subject = subject_of_system(run, finding);
}

/* A kind without a teller needs only its value. */
static finding_teller *const tellers[FINDING_KINDS] = {
    [FINDING_VIOLATED] = tell_row,
    [FINDING_UNDECIDED] = tell_row,
    [FINDING_WRITES_LOST] = tell_lost_writes,
    [FINDING_WRITES_AT_RISK] = tell_risk,
    [FINDING_WORK_LOST] = tell_work,
    [FINDING_WORK_DOUBLED] = tell_work,
    [FINDING_WORK_STUCK] = tell_work,
    [FINDING_EXCUSED] = tell_excused,
    [FINDING_BEYOND_GUARANTEE] = tell_beyond_guarantee,
    [FINDING_FAILS_WITHOUT_FAULT] = tell_normal_failures,
    [FINDING_OUTAGE] = tell_outage,
    [FINDING_REGION_DOWN] = tell_down,
    [FINDING_READS_DOWN] = tell_down,
    [FINDING_WRITES_DOWN] = tell_down,
    [FINDING_NEEDLESS_FAILOVER] = tell_system,
    [FINDING_REQUESTS_FAIL] = tell_failures,
    [FINDING_CLIENTS_WAIT] = tell_failures,
    [FINDING_REQUESTS_HANG] = tell_hanging,
    [FINDING_BACKLOG_GROWS] = tell_backlog,
    [FINDING_RETRY_STORM] = tell_retry_storm,
    [FINDING_NO_RECOVERY] = tell_lasting,
    [FINDING_REPLICA_LAGS] = tell_lag,
    [FINDING_IDEAL_MACHINE] = tell_machine,
    [FINDING_SINGLE_POINT] = tell_single_point,
    [FINDING_IDLE_FAULT] = tell_idle_fault,
    [FINDING_UNFINISHED_FAULT] = tell_unfinished_fault,
    [FINDING_UNUSED_SYSTEM] = tell_unused,
    [FINDING_FAILURE_GONE] = tell_failure_gone,
    [FINDING_PAUSE] = tell_outage,
    [FINDING_SLOW] = tell_slowness,
    [FINDING_STALE_READS] = tell_staleness,
    [FINDING_STAYS_DEGRADED] = tell_lasting,
    [FINDING_HIDDEN_FAILURES] = tell_hidden_failures,
    [FINDING_NOT_GUARANTEED] = tell_not_guaranteed,
    [FINDING_FULL] = tell_full,
    [FINDING_NO_LEADER] = tell_no_leader,
    [FINDING_SLOW_SYNCS] = tell_slow_syncs,
    [FINDING_DISK_TOO_SLOW] = tell_slow_disk,
    [FINDING_FAR_LEADER] = tell_far_leader,
    [FINDING_CANNOT_ELECT] = tell_election_quorum,
    [FINDING_SURVIVAL_DIFFERS] = tell_survival,
    [FINDING_RESTARTS_EMPTY] = tell_empty_restart,
    [FINDING_NEEDS_GOOD_CLOCKS] = tell_clocks,
    [FINDING_LAZY_SYNC] = tell_system,
    [FINDING_START_UP] = tell_start,
    [FINDING_SHORT_TIMEOUT] = tell_short_timeout,
    [FINDING_IDLE_CLIENTS] = tell_idle_clients,
    [FINDING_FEW_CLIENTS] = tell_few_clients,
    [FINDING_FAR_WORKERS] = tell_far_workers,
    [FINDING_ADVICE] = tell_advice,
};

/* A subject stays as people type it, because scripts read it. */
static void add_with_names(const struct run *run, struct run_finding *finding, struct findings *findings) {
    struct phrase name = finding->subject;
    names_replace(run, name.text, sizeof name.text);
    if (!text_is_same(name.text, finding->subject.text)) {
        finding->subject_name = name;
    }
    names_replace(run, finding->detail.text, sizeof finding->detail.text);
    findings_add_judged(findings, finding);
}

/* The gaps may need several sentences. Systems of one product often meet the same ones, so they are the subject. */
static void add_product_gaps(const struct run *run, const struct finding *fact, struct findings *findings) {
    struct phrase gaps;
    for (uint32_t part = 0; (gaps = product_gaps_words(run, fact->index, part)).text[0] != '\0'; part++) {
        struct run_finding finding = {.fact = *fact, .subject = gaps, .detail = phrase_of("n%s", gaps.text + 1)};
        add_with_names(run, &finding, findings);
    }
}

void findings_tell(const struct run *run, const struct limiting_settings *limits, struct findings *findings) {
    findings_begin(findings, run->seed);
    for (uint32_t i = 0; i < run->result->finding_count; i++) {
        struct run_finding finding = {.fact = run->result->findings[i]};
        if (finding.fact.kind == FINDING_PRODUCT_DIFFERS) {
            add_product_gaps(run, &finding.fact, findings);
            continue;
        }
        if (tellers[finding.fact.kind] != nullptr) {
            tellers[finding.fact.kind](run, &finding);
        }
        const struct limiting_setting *limit = limits != nullptr ? &limits->of_findings[i] : nullptr;
        if (limit != nullptr && limit->is_found) {
            finding.limit = limit_describe(&limit->setting, &limit->hits, limit->helping);
        }
        add_with_names(run, &finding, findings);
    }
}
