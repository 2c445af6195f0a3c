/* Failures of a system that only the clients' assumed retries hide. Real clients may have none. */
#include "sim/judge/findings/detectors.h"

#include "sim/format/json.h"

enum { LEAST_HIDDEN = 10 };

static bool has_assumed_retries(const struct scenario *scenario, uint32_t workload) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *item = cJSON_GetArrayItem(json_get(written, "workloads"), (int)workload);
    const bool is_assumed = item != NULL && json_get(item, "retries") == NULL;
    cJSON_Delete(written);
    return is_assumed;
}

/* Another finding tells of a stop of all regions, and of the retries that end with it. */
static bool is_in_stop(const struct run_cells *cells, double at_s) {
    for (const struct period_cells *it = cells->periods + 1; it < cells->periods + cells->period_count; it++) {
        for (int kind = 0; kind < OUTAGE_KINDS && it->has_happened; kind++) {
            const struct outage *stop = &it->outages[kind];
            if (stop->length_s >= SHORT_STOP_S && at_s >= stop->from_s - 1 &&
                at_s <= stop->from_s + stop->length_s + 1) {
                return true;
            }
        }
    }
    return false;
}

/* A lossy network also makes clients retry, and that is no failure of the system. */
static bool loses_messages(const struct run *run, sim_time at) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[it->fault];
        const bool drops = fault->kind == FAULT_DROP_MESSAGES || (fault->kind == FAULT_DEGRADE && fault->loss > 0);
        if (drops && it->start <= at && at - SIM_SECOND <= it->end) {
            return true;
        }
    }
    return false;
}

struct retried {
    double count, reads;
    sim_time first, last;
};

static struct retried count_retried(const struct run *run, struct hit_list list, uint32_t workload) {
    struct retried sum = {.first = SIM_NEVER};
    const sim_time first_fault = cluster_occurrence(run->cluster, 0)->start;
    for (const struct limit_hits *it = list.items; it < list.items + list.count; it++) {
        if (it->kind == HIT_RETRIED && it->owner == workload && it->at >= first_fault &&
            !is_in_stop(&run->analysis->cells, (double)it->at / 1e9) && !loses_messages(run, it->at)) {
            sum.count += it->count;
            sum.reads += text_is_same(it->what, "read") ? it->count : 0;
            sum.first = it->at < sum.first ? it->at : sum.first;
            sum.last = it->at;
        }
    }
    return sum;
}

static int kind_of(struct retried retried) {
    const double most = 0.9;
    if (retried.reads >= most * retried.count) {
        return ACCESS_READ;
    }
    return retried.reads <= (1 - most) * retried.count ? ACCESS_WRITE : OUTAGE_OF_ALL;
}

/* Every failover costs a few attempts, so only failures that go on for longer are news. */
void detect_retries(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->workload_count && cluster_occurrence_count(run->cluster) > 0; i++) {
        const struct retried own = count_retried(run, run->analysis->hits, i);
        const double usual = count_retried(run, run->analysis->control.hits, i).count;
        if (own.count < 2 * usual + LEAST_HIDDEN || (double)(own.last - own.first) < OUTAGE_S * 1e9 ||
            !has_assumed_retries(scenario, i)) {
            continue;
        }
        finding_add(run, (struct finding){.kind = FINDING_HIDDEN_FAILURES,
                                          .value = own.count - usual,
                                          .index = i,
                                          .requests = kind_of(own),
                                          .span = {own.first, own.last}});
    }
}
