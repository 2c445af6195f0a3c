#include "sim/analysis/delays.h"

#include "sim/base/memory.h"
#include "sim/caller/node_calls.h"
#include "sim/machine/internal.h"
#include "sim/scenario/model_traits.h"

#include <stdlib.h>

struct delay_watch {
    struct run_watcher watcher; /* first, so that a look leads to the rest */
    struct interval period;
    const struct run *run;
    struct utilisation_watch *utilisation;
    sim_time *timeouts; /* by node or client; SIM_NEVER: it has none */
    uint64_t earlier_late_replies;
    struct delays delays;
};

static sim_time shorter(sim_time one, sim_time other) {
    return other > 0 && other < one ? other : one;
}

static sim_time timeout_of_system(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    const struct model_trait *of_election = traits_next(&traits, TRAIT_ELECTION_TIMEOUT, nullptr);
    const struct model_trait *of_operation = traits_next(&traits, TRAIT_TIMEOUT, nullptr);
    const sim_time timeout =
        shorter(SIM_NEVER, of_election != nullptr ? traits_integer(system, of_election->parameter) : 0);
    return shorter(timeout, of_operation != nullptr ? traits_integer(system, of_operation->parameter) : 0);
}

static sim_time *list_timeouts(const struct scenario *scenario) {
    sim_time *timeouts = memory_new(scenario->endpoint_count, sizeof *timeouts);
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        const sim_time timeout = timeout_of_system(it);
        for (uint32_t i = 0; i < it->nodes; i++) {
            timeouts[it->first_node + i] = timeout;
        }
    }
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; i < it->clients; i++) {
            timeouts[it->first_client + i] =
                shorter(shorter(SIM_NEVER, it->policy.deadline), it->policy.retries.timeout);
        }
    }
    return timeouts;
}

static void add_step(struct delay_watch *watch, struct timed_step step) {
    struct timed_step *slowest = &watch->delays.slowest;
    step.timeout = shorter(shorter(SIM_NEVER, watch->timeouts[step.from]), watch->timeouts[step.to]);
    if (time_add(world_now(watch->run->world), step.took) < watch->period.from || step.timeout == SIM_NEVER) {
        return;
    }
    if (slowest->timeout == 0 ||
        (double)step.took / (double)step.timeout > (double)slowest->took / (double)slowest->timeout) {
        *slowest = step;
    }
}

static void on_sent(void *context, const struct message_notice *notice) {
    struct delay_watch *watch = context;
    if (notice->arrives != SIM_NEVER) {
        add_step(watch, (struct timed_step){.kind = DELAY_OF_MESSAGE,
                                            notice->from,
                                            notice->to,
                                            notice->arrives - world_now(watch->run->world)});
    }
}

static void on_work(void *watch, node_id node, bool is_sync, sim_time takes) {
    add_step(watch, (struct timed_step){.kind = is_sync ? DELAY_OF_SYNC : DELAY_OF_SERVICE, node, node, takes});
}

static void look(struct run_watcher *watcher) {
    struct delay_watch *watch = (struct delay_watch *)watcher;
    const uint64_t late_replies = node_calls_late_successes(watch->run->cluster);
    if (watcher->at == watch->period.from) {
        watch->earlier_late_replies = late_replies;
    }
    watch->delays.late_replies = late_replies - watch->earlier_late_replies;
    utilisation_step(watch->utilisation);
    watcher->at = utilisation_next(watch->utilisation);
    if (watcher->at != SIM_NEVER) {
        return;
    }
    [[gnu::cleanup(utilisation_free)]] struct utilisation utilisation = utilisation_end(watch->utilisation);
    watch->utilisation = nullptr;
    if (utilisation.count > 0) {
        watch->delays.resource = utilisation.resources[0];
        watch->delays.is_full =
            utilisation.resources[0].share >= FULL_SHARE && utilisation.resources[0].kind != RESOURCE_SYNCS;
    }
}

struct delay_watch *delay_watch_new(struct interval period) {
    struct delay_watch *watch = memory_new(1, sizeof *watch);
    watch->period = period;
    return watch;
}

void delay_watch_begin(struct delay_watch *watch, struct run *run) {
    constexpr uint32_t looks = 200;
    watch->run = run;
    watch->timeouts = list_timeouts(run->scenario);
    watch->utilisation = utilisation_begin_in(run, watch->period, looks);
    watch->watcher = (struct run_watcher){utilisation_next(watch->utilisation), look};
    run->watcher = &watch->watcher;
    cluster_observe(run->cluster, (struct cluster_observer){.context = watch, .sent = on_sent, .works = on_work});
}

struct delays delay_watch_end(struct delay_watch *watch) {
    const struct delays delays = watch->delays;
    if (watch->utilisation != nullptr) {
        utilisation_end(watch->utilisation); /* it is incomplete, so the result is empty */
    }
    free(watch->timeouts);
    free(watch);
    return delays;
}
