#include "sim/report/causes/retry_words.h"

#include "sim/analysis/requests.h"
#include "sim/base/units.h"
#include "sim/diagnose/blame.h"
#include "sim/load/judged.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/measure/time/interval.h"

bool retry_nodes_may_be_silent(const struct scenario *scenario) {
    bool may_be = false;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        may_be = may_be || fault_harms(scenario->faults[i].kind, HARM_DOWN | HARM_PAUSE | HARM_PARTITION);
    }
    return may_be;
}

/* Whether one unresponsive node can use up an operation's whole deadline. */
static bool waits_for_one(const struct call_policy *policy) {
    return policy->retries.attempts < 2 || policy->retries.timeout >= policy->deadline;
}

const char *retry_callers_name(const struct workload_config *workload) {
    return workload->name[0] != '\0' ? workload->name : "clients";
}

/* The intervals during which at least one node was unresponsive. */
static struct intervals find_silence(const struct run *run) {
    struct intervals silence = {0};
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        if (fault_harms(run->scenario->faults[occurrence->fault].kind, HARM_DOWN | HARM_PAUSE | HARM_PARTITION)) {
            intervals_add(&silence, occurrence->start, occurrence->end);
        }
    }
    intervals_tidy(&silence);
    return silence;
}

/*
 * The share of the workload's operations that waited for an unresponsive node until their deadline. Returns 0 if even
 * more operations timed out without such a fault: then the system is overloaded, and retries would make it worse.
 * `*last` gets the time at which the last operation that was not served began.
 */
static double share_unanswered(const struct run *run, uint32_t workload, sim_time *last) {
    const struct history *history = load_judged(run->load);
    sim_time deadline = run->scenario->workloads[workload].policy.deadline;
    struct intervals silence = find_silence(run);
    uint64_t count = 0, silent = 0, others = 0;
    uint32_t next = 0; /* the first interval that ends after the operation began; intervals are ordered by time */
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        *last =
            !measures_is_served(run->measures, operation) && operation->invoked > *last ? operation->invoked : *last;
        if (operation->workload == workload) {
            count++;
            bool is_unanswered =
                operation->outcome == OUTCOME_INFO && operation->completed - operation->invoked >= deadline;
            while (next < silence.count && silence.items[next].until <= operation->invoked) {
                next++;
            }
            bool is_silent = next < silence.count && silence.items[next].from < operation->completed;
            silent += is_unanswered && is_silent;
            others += is_unanswered && !is_silent;
        }
    }
    intervals_free(&silence);
    if (!workload_is_sampled(
            &run->scenario->workloads[workload])) { /* a streaming run leaves out some that succeeded */
        count = measures_workload(run->measures, workload).count;
    }
    return silent > others ? (double)silent / (double)count : 0;
}

struct phrase retry_words(const struct run *run, uint32_t index) {
    const double worth_a_word = 0.005, most_remaining = 0.5;
    const struct workload_config *workload = &run->scenario->workloads[index];
    const struct call_policy *policy = &workload->policy;
    const bool may_wait =
        retry_nodes_may_be_silent(run->scenario) && policy->route == ROUTE_LEADER && waits_for_one(policy);
    sim_time last = 0;
    const double share = may_wait ? share_unanswered(run, index, &last) : 0;
    if (share < worth_a_word) {
        return (struct phrase){""};
    }
    char timeout[32];
    const struct phrase retries = phrase_of("{\"attempts\": 5, \"timeout\": \"%s\"}",
                                            units_write_duration(timeout, sizeof timeout, policy->deadline / 5));
    const struct phrase waits =
        phrase_of("%s of the operations of %s waited %s for a silent node.", phrase_share(share).text,
                  retry_callers_name(workload), phrase_time(policy->deadline).text);
    double failed;
    if (!blame_try_retries(run, workload, retries.text, last + 2 * policy->deadline, &failed)) {
        return waits;
    }
    if (failed > most_remaining * requests_failed_or_hanging_share(run)) {
        return (struct phrase){""}; /* the silent node is not what stops them */
    }
    return phrase_of("%s With \"retries\": %s, %s.", waits.text, retries.text,
                     failed > 0 ? phrase_of("%s fail", phrase_share(failed).text).text : "none fails");
}
