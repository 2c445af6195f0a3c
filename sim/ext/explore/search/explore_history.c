/* Judges what clients see: whether their operations so far are linearizable. That depends on their results, and on
 * which of them had ended when another one began. So both are part of the state. */
#include "sim/base/hash.h"
#include "sim/check/checks.h"
#include "sim/check/linear/linear.h"
#include "sim/ext/explore/search/explore_internal.h"
#include "sim/judge/claims.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"

static bool is_expected(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_CHECK && it->about == NULL && text_is_same(it->subject, EXPLORE_HISTORY_CHECK)) {
            return true;
        }
    }
    return false;
}

/* Under the faults that the bounds allow, and not under the scenario's own. */
static bool is_claimed(const struct scenario *scenario, const struct explore_bounds *bounds) {
    struct fault_config faults[3];
    struct scenario explored = *scenario;
    explored.faults = faults;
    explored.fault_count = 0;
    if (bounds->crashes > 0) {
        faults[explored.fault_count++] = (struct fault_config){.kind = FAULT_CRASH};
    }
    if (bounds->changes > 0) {
        faults[explored.fault_count++] = (struct fault_config){.kind = FAULT_MEMBER_ADD};
        faults[explored.fault_count++] = (struct fault_config){.kind = FAULT_MEMBER_REMOVE};
    }
    const uint32_t system = claimed_maker(&explored, scenario->workloads[0].target, EXPLORE_HISTORY_CHECK);
    return claimed_by(&explored, system, EXPLORE_HISTORY_CHECK) &&
           assumption_broken_by(&explored, check_find(EXPLORE_HISTORY_CHECK), system) == ASSUMES_NOTHING;
}

/* Shared data, lifetimes and versions need a history that is only made at the end of a run. */
bool explore_judges_history(const struct scenario *scenario, const struct explore_bounds *bounds) {
    if (bounds->operations < 2 || scenario->workload_count != 1) {
        return false;
    }
    const struct workload_config *workload = &scenario->workloads[0];
    const bool has_results = workload->mix[OP_READ] + workload->mix[OP_CAS] + workload->mix[OP_INCREMENT] > 0;
    return has_results && check_understands(check_find(EXPLORE_HISTORY_CHECK), workload) && workload->lifetime == 0 &&
           workload->compare != COMPARED_BY_VERSION && (is_expected(scenario) || is_claimed(scenario, bounds));
}

static uint64_t name_of(const struct operation *operation) {
    return hash_add(hash_mix(operation->process), operation->sequence);
}

uint64_t explore_history_digest(const struct run *run) {
    const struct history *history = load_history(run->load);
    uint64_t sum = 0;
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        uint64_t earlier = 0;
        for (const struct operation *other = history->operations; other < it; other++) {
            earlier += other->completed < it->invoked ? name_of(other) : 0;
        }
        const uint64_t words[] = {
            name_of(it),         earlier, it->kind, it->key, (uint64_t)it->value, (uint64_t)it->expected, it->outcome,
            (uint64_t)it->result};
        sum += hash_words(0, words, sizeof words / sizeof words[0]);
    }
    return sum;
}

bool explore_history_check(const struct run *run, struct check_result *result) {
    const struct check *check = check_find(EXPLORE_HISTORY_CHECK);
    const struct check_question question = {
        .check = check, .cluster = run->cluster, .history = load_history(run->load)};
    *result = (struct check_result){.at = -1};
    return check->judge(&question, result) &&
           (result->verdict == VERDICT_VIOLATED || (result->verdict == VERDICT_HOLDS && verdict_chances(result) > 0));
}

void explore_history_judge(struct explorer *explorer, const struct choice *choice) {
    struct check_result result;
    const bool is_reply = choice->act == ACT_HAPPENS && choice->node >= explorer->node_count;
    if (!explorer->judges_history || !is_reply || !explore_history_check(explorer->run, &result)) {
        return;
    }
    explorer->explored->has_judged_history = explorer->explored->has_come_far = true;
    if (result.verdict == VERDICT_VIOLATED) {
        world_stop(explorer->run->world);
    }
}
