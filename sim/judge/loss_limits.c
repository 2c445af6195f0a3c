#include "sim/judge/loss_limits.h"

#include "sim/base/memory.h"
#include "sim/check/data/timelines.h"
#include "sim/load/judged.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/evidence.h"
#include "sim/run/crash.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

/* A recovery counts if the run goes on for half as long again. */
#define WATCH_FACTOR 1.5
/* A system that has not recovered by itself after this time, or after its own limit of progress, never will. */
#define LONGEST_WATCH (120 * SIM_SECOND)

bool loss_limits_is_rto(const struct expectation *expectation) {
    return expectation->kind == EXPECT_METRIC && text_is_same(expectation->subject, METRIC_RTO);
}

bool loss_limits_is_rpo(const struct expectation *expectation) {
    return expectation->kind == EXPECT_METRIC && text_is_same(expectation->subject, METRIC_RPO);
}

static void set_outcome(struct run_expectation *judged, enum verdict verdict, struct phrase detail) {
    judged->verdict = verdict;
    snprintf(judged->detail, sizeof judged->detail, "%.*s", (int)sizeof judged->detail - 1, detail.text);
}

static void set_value(struct run_expectation *judged, sim_time value, struct phrase detail) {
    judged->has_value = true;
    judged->value = (double)value / 1e9;
    set_outcome(judged, expectation_allows(judged->expectation, judged->value) ? VERDICT_HOLDS : VERDICT_VIOLATED,
                detail);
}

static void set_endless(struct run_expectation *judged, struct phrase detail) {
    const bool is_allowed = expectation_allows(judged->expectation, (double)INFINITY);
    set_outcome(judged, is_allowed ? VERDICT_HOLDS : VERDICT_VIOLATED, detail);
}

/* ---- Repeats ---- */

struct repeat {
    struct scenario scenario;
    struct workload_config *workloads;
    struct run *run;
    sim_time *read_times; /* of the keys that are read back; NULL: none are */
    struct aim *reads;
};

/* The repeat lasts `longer`, and its clients stop at `stop` at the latest. */
static void repeat_plan(struct repeat *repeat, const struct run *run, sim_time longer, sim_time stop) {
    *repeat = (struct repeat){.scenario = *run->scenario};
    repeat->scenario.seed = run->seed;
    repeat->scenario.duration += longer;
    repeat->workloads = memory_new(run->scenario->workload_count, sizeof *repeat->workloads);
    repeat->scenario.workloads = repeat->workloads;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        struct workload_config *it = &repeat->workloads[i];
        *it = run->scenario->workloads[i];
        it->until += it->until >= workload_usual_end(it, run->scenario->duration) ? longer : 0;
        if (it->until > stop) {
            it->until = stop > it->from ? stop : it->from;
        }
    }
}

static void repeat_execute(struct repeat *repeat, const struct run *run) {
    const struct run_options options = {
        .tie_salt = run->options.tie_salt, .skips_claims = true, .catches_assertions = run->options.catches_assertions};
    repeat->run = run_prepare(&repeat->scenario, &options);
    run_stop_judging(repeat->run);
    run_until(repeat->run, repeat->scenario.duration);
    run_finish_measures(repeat->run);
}

static void repeat_run(struct repeat *repeat, const struct run *run, sim_time longer, sim_time stop) {
    repeat_plan(repeat, run, longer, stop);
    repeat_execute(repeat, run);
}

static bool is_complete(const struct run *run) {
    return !run->was_stopped && !world_is_stopped(run->world);
}

static void repeat_free(struct repeat *repeat, const struct run *run) {
    run_free(repeat->run);
    free(repeat->workloads);
    free(repeat->read_times);
    free(repeat->reads);
    crash_about(run->cluster);
}

static struct phrase bare_words(const struct loss_damage *damage) {
    return phrase_of(LOSS_NO_COPY "%s is left", damage->bare_keys == damage->keys ? "any key" : "some keys");
}

/* ---- RTO ---- */

static bool is_recovered(const struct loss_recovery *recovery) {
    return recovery->time != SIM_NEVER && WATCH_FACTOR * (double)recovery->time <= (double)recovery->watched;
}

static struct phrase requests_words(const struct scenario *scenario, const struct loss_recovery *recovery) {
    if (recovery->place == CONFIG_NO_REGION) {
        return phrase_of("%s", operation_plural(recovery->kind));
    }
    return phrase_of("%s from %s", operation_plural(recovery->kind), region_place(&scenario->network, recovery->place));
}

/* The longest watch ends in time for a recovery at the limit of progress. */
static sim_time longest_watch(const struct scenario *scenario) {
    const sim_time own = (sim_time)(WATCH_FACTOR * (double)run_progress_limit(scenario));
    return own > LONGEST_WATCH ? own : LONGEST_WATCH;
}

/* Repeats the run for longer until it is clear whether the clients are served again. False: it stays unclear. */
static bool watch_recovery(const struct run *run, struct loss_recovery *recovery) {
    *recovery = loss_recovery(run->measures);
    const sim_time longest = longest_watch(run->scenario), first = recovery->watched;
    bool is_whole = true;
    while (recovery->is_known && !is_recovered(recovery) && recovery->watched < longest && is_whole) {
        const sim_time watched = recovery->watched,
                       next = watched > 0 && 4 * watched < longest / 2 ? 4 * watched : longest;
        struct repeat repeat;
        repeat_run(&repeat, run, next - first, SIM_NEVER);
        *recovery = loss_recovery(repeat.run->measures);
        is_whole = is_complete(repeat.run) && recovery->watched > watched;
        repeat_free(&repeat, run);
    }
    return is_whole;
}

static void judge_rto(const struct run *run, struct run_expectation *judged) {
    const struct loss_damage damage = loss_damage(run->measures);
    if (damage.bare_keys > 0) {
        set_endless(judged, bare_words(&damage));
        return;
    }
    struct loss_recovery recovery;
    const bool is_whole = watch_recovery(run, &recovery);
    const struct phrase requests = requests_words(run->scenario, &recovery);
    if (!recovery.is_known) {
        set_outcome(judged, VERDICT_INCONCLUSIVE, phrase_of("no client that is left sends a request after the loss"));
    } else if (!is_whole) {
        set_outcome(judged, VERDICT_INCONCLUSIVE, phrase_of("the clients stop before they are served again"));
    } else if (is_recovered(&recovery)) {
        set_value(judged, recovery.time,
                  phrase_of("%s fail or wait for %s", requests.text, phrase_time(recovery.time).text));
    } else {
        const struct phrase share = phrase_of("%s of the ", phrase_share(recovery.troubled_share).text);
        set_endless(judged,
                    phrase_of("%s%s fail or wait, even %s later", recovery.troubled_share < 0.9 ? share.text : "",
                              requests.text, phrase_time(recovery.watched).text));
    }
}

/* ---- RPO ---- */

/* The last pages of a feed show which posts are lost, but not when they were acknowledged. */
static void add_posts(const struct run *run, struct loss_damage *damage) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        if (workload->kind != WORKLOAD_FEED) {
            continue;
        }
        const struct check_question question = {.cluster = run->cluster,
                                                .history = load_history(run->load),
                                                .measures = run->measures,
                                                .systems = scenario->systems,
                                                .system = workload->target,
                                                .workload = (uint16_t)i,
                                                .is_whole = true,
                                                .settles = load_settles(workload, scenario->duration)};
        const struct check_result pages = timelines_check(&question);
        const uint64_t lost = timelines_count_lost(&question);
        bool has_audit = false;
        for (const struct operation *it = question.history->operations;
             it < question.history->operations + question.history->count; it++) {
            has_audit |= it->workload == i && it->offset == PAGE_AUDITED && measures_is_served(run->measures, it);
        }
        const bool are_others_known = damage->is_known || scenario->workload_count == 1;
        damage->is_known = are_others_known && has_audit && lost == 0 && pages.verdict != VERDICT_INCONCLUSIVE;
        damage->writes += lost;
    }
}

static struct loss_damage damage_of(const struct run *run) {
    struct loss_damage damage = loss_damage(run->measures);
    add_posts(run, &damage);
    return damage;
}

enum { MOST_READ_BACK = 2000, READS_A_KEY = 3 };
#define READ_GAP (10 * SIM_MILLISECOND)

/* A client that is served at the end of the run; UINT32_MAX: there is none. */
static uint32_t find_served_client(const struct run *run, uint32_t workload) {
    const struct history *history = load_judged(run->load);
    const struct workload_config *config = &run->scenario->workloads[workload];
    for (uint32_t i = history->count; i > 0 && history->operations[i - 1].invoked > loss_moment(run->measures); i--) {
        const struct operation *it = &history->operations[i - 1];
        if (it->workload == workload && measures_is_served(run->measures, it)) {
            return run->scenario->node_count + it->process - config->first_client;
        }
    }
    return UINT32_MAX;
}

/* Lets a client read the keys of the last writes, from `start` on. A read may fail, so each key has several. Returns
 * the number of keys. */
static uint32_t plan_reads(struct repeat *repeat, const struct run *run, uint32_t client, sim_time start) {
    const struct history *history = load_judged(run->load);
    repeat->reads = memory_new((size_t)READS_A_KEY * MOST_READ_BACK, sizeof *repeat->reads);
    repeat->read_times = memory_new((size_t)READS_A_KEY * MOST_READ_BACK, sizeof *repeat->read_times);
    uint32_t keys = 0;
    for (uint32_t i = history->count; i > 0 && keys < MOST_READ_BACK; i--) {
        const struct operation *it = &history->operations[i - 1];
        bool is_new = it->invoked < loss_moment(run->measures) && operation_has_written(it);
        for (uint32_t k = 0; k < keys && is_new; k++) {
            is_new = repeat->reads[k].key != it->key;
        }
        if (is_new) {
            repeat->reads[keys++] = (struct aim){true, OP_READ, it->key, NODE_NONE, client};
        }
    }
    for (uint32_t i = 0; i < READS_A_KEY * keys; i++) {
        repeat->reads[i] = repeat->reads[i % keys];
        repeat->read_times[i] = start + i * READ_GAP + i / keys * SIM_SECOND;
    }
    struct workload_config *workload = &repeat->workloads[0];
    workload->aims = repeat->reads;
    workload->besides = repeat->read_times;
    workload->besides_count = READS_A_KEY * keys;
    workload->judged = 1;
    repeat->scenario.duration = start + READS_A_KEY * (keys * READ_GAP + SIM_SECOND) + workload->policy.deadline;
    return keys;
}

/* For a model that does not show what its nodes hold. A key has lost a write if its last read is stale. */
static struct loss_damage read_back(const struct run *run) {
    const struct workload_config *workload = &run->scenario->workloads[0];
    const uint32_t client = find_served_client(run, 0);
    if (run->scenario->workload_count > 1 || workload_kinds[workload->kind].family != FAMILY_REGISTERS ||
        workload->besides_count > 0 || workload->lifetime > 0 || client == UINT32_MAX) {
        return (struct loss_damage){.is_known = false};
    }
    const sim_time loss = loss_moment(run->measures), start = run->scenario->duration;
    struct repeat repeat;
    repeat_plan(&repeat, run, 0, loss);
    const uint32_t keys = plan_reads(&repeat, run, client, start);
    repeat_execute(&repeat, run);
    const struct history *history = load_history(repeat.run->load);
    sim_time *ages = measures_read_ages(repeat.run->measures);
    struct loss_damage damage = {.is_known = keys > 0 && is_complete(repeat.run)};
    for (uint32_t k = 0; k < keys; k++) {
        uint32_t last = history->count;
        while (last > 0 && history->operations[last - 1].invoked >= start &&
               (history->operations[last - 1].key != repeat.reads[k].key || ages[last - 1] == READ_AGE_UNJUDGED)) {
            last--;
        }
        const bool is_read = last > 0 && history->operations[last - 1].invoked >= start;
        damage.is_known &= is_read;
        if (is_read && ages[last - 1] != READ_AGE_FRESH) {
            const sim_time acknowledged = history->operations[last - 1].invoked - ages[last - 1];
            const sim_time age = acknowledged < loss ? loss - acknowledged : 1;
            damage.age = age > damage.age ? age : damage.age;
            damage.writes++;
        }
    }
    free(ages);
    repeat_free(&repeat, run);
    return damage;
}

static struct loss_damage damage_without_later_writes(const struct run *run, sim_time longer) {
    struct repeat repeat;
    repeat_run(&repeat, run, longer, loss_moment(run->measures));
    struct loss_damage damage = damage_of(repeat.run);
    damage.is_known &= is_complete(repeat.run);
    repeat_free(&repeat, run);
    return damage;
}

static bool has_feed(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].kind == WORKLOAD_FEED) {
            return true;
        }
    }
    return false;
}

static void judge_rpo(const struct run *run, struct run_expectation *judged) {
    struct loss_damage damage = damage_of(run);
    if (damage.bare_keys > 0) {
        set_endless(judged, bare_words(&damage));
        return;
    }
    struct loss_damage quiet = damage_without_later_writes(run, 0);
    if (!quiet.is_known && quiet.writes == 0) { /* a new leader may need more time */
        quiet = damage_without_later_writes(run, longest_watch(run->scenario));
    }
    if (!quiet.is_known && quiet.writes == 0) {
        quiet = read_back(run);
    }
    damage.is_known = quiet.is_known && (damage.is_known || damage.writes == 0);
    damage.writes = quiet.writes > damage.writes ? quiet.writes : damage.writes;
    damage.age = quiet.age > damage.age ? quiet.age : damage.age;
    struct loss_recovery recovery;
    if (damage.is_known &&
        has_feed(run->scenario)) { /* a store that has not failed over has not lost its last posts yet */
        damage.is_known = watch_recovery(run, &recovery) && is_recovered(&recovery);
    }

    const struct phrase lost = phrase_fill("{} acknowledged {write is|writes are} lost",
                                           phrase_count((double)damage.writes).text, damage.writes == 1, "");
    const struct expectation *limit = judged->expectation;
    if (damage.is_known || (limit->has_high && (double)damage.age / 1e9 > limit->high)) {
        set_value(judged, damage.age, lost);
    } else if (damage.writes > 0 && limit->has_high && limit->high == 0) {
        set_outcome(judged, VERDICT_VIOLATED, lost);
    } else if (damage.writes > 0) {
        set_outcome(judged, VERDICT_INCONCLUSIVE, phrase_of("%s, of unknown age", lost.text));
    } else {
        set_outcome(judged, VERDICT_INCONCLUSIVE, phrase_of("the nodes that are left cannot tell what they have"));
    }
}

void loss_limits_judge(const struct run *run, struct run_expectation *judged) {
    if (loss_moment(run->measures) == SIM_NEVER) {
        set_outcome(judged, VERDICT_INCONCLUSIVE, phrase_of("the run has no fault"));
    } else if (!is_complete(run)) {
        set_outcome(judged, VERDICT_INCONCLUSIVE, phrase_of("the run was stopped"));
    } else if (loss_limits_is_rto(judged->expectation)) {
        judge_rto(run, judged);
    } else {
        assert(loss_limits_is_rpo(judged->expectation));
        judge_rpo(run, judged);
    }
}
