/* Elections that replace a leader which is only slow. The model's report of the timeout shows that the leader was up
 * and in reach. The faults show that it had not just come back, and that it did not hang for long. */
#include "sim/judge/findings/detectors.h"

#include "sim/machine/fault/fault_kind.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>

/* To wait out a longer stall takes so long a timeout that the election is the better answer. */
enum { TIMEOUTS_IN_STALL = 10 };
#define MOST_EXCESS (10 * SIM_SECOND) /* of a stall over the timeout */

static bool is_good_reason(const struct run *run, const struct fault_occurrence *it, sim_time timeout) {
    const enum fault_kind kind = run->scenario->faults[it->fault].kind;
    if (kind == FAULT_PAUSE || kind == FAULT_STALL_DISK) {
        const sim_time stall = it->end - it->start;
        return it->end > run->ended || stall > TIMEOUTS_IN_STALL * timeout || stall > timeout + MOST_EXCESS;
    }
    if (kind == FAULT_DEGRADE) {
        return run->scenario->faults[it->fault].loss > 0;
    }
    return !fault_harms(kind, HARM_SPEED) || fault_kinds[kind].acts_on == FAULT_ON_CLOCKS;
}

static bool has_good_reason(const struct run *run, struct interval time, sim_time timeout) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start <= time.until && it->end >= time.from && is_good_reason(run, it, timeout)) {
            return true;
        }
    }
    return false;
}

/* The first time after `from` at which the timeout ended the wait for a node in reach; SIM_NEVER: there is none. */
static sim_time find_hit(struct hit_list list, uint32_t system, const struct parameter *timeout, sim_time from) {
    for (const struct limit_hits *it = list.items; it < list.items + list.count; it++) {
        if (it->kind == HIT_BY_NODE && it->owner == system && it->at > from &&
            text_is_same(it->parameter, timeout->name)) {
            return it->at;
        }
    }
    return SIM_NEVER;
}

static uint32_t count_needless(const struct run *run, uint32_t system) {
    const struct system_config *config = &run->scenario->systems[system];
    const struct parameter *parameter = traits_parameter(config->model, "election_timeout");
    const sim_time timeout = traits_integer(config, "election_timeout");
    const struct leadership *old = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; parameter != NULL && i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (cluster_system_of(run->cluster, it->leader) != system) {
            continue;
        }
        const sim_time hit = old != NULL ? find_hit(run->analysis->hits, system, parameter, old->from) : SIM_NEVER;
        if (hit <= it->from) {
            const sim_time longest_wait = 3 * timeout; /* it is random, and a node may look only now and then */
            count += !has_good_reason(run, (struct interval){hit - longest_wait, it->from}, timeout);
        }
        old = it;
    }
    assert(count <= measures_leadership_count(run->measures));
    return count;
}

void detect_failovers(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count && scenario->network.base.loss == 0; i++) {
        const uint32_t count = count_needless(run, i);
        if (count > 0) {
            finding_add(run, (struct finding){.kind = FINDING_NEEDLESS_FAILOVER, .value = count, .index = i});
        }
    }
}
