#include "sim/search/cure/cure_search.h"

#include "sim/analysis/design_facts.h"
#include "sim/base/memory.h"
#include "sim/check/progress/majority.h"
#include "sim/diagnose/curable.h"
#include "sim/host/stop.h"
#include "sim/measure/metric.h"
#include "sim/report/expectation.h"
#include "sim/report/findings/cure_hint.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/cure/aim.h"
#include "sim/search/cure/cure_runs.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum {
    /* The budget of a round, for first runs of changes. Their tests may use as much again, or twice that for the first
       cure. */
    MOST_RUNS = 400,
    MOST_EVENTS = 15000000,
    MOST_VOTERS = 7,
    RUN_GROWTH = 20,           /* a changed run may have so many times the events of the scenario's own */
    LEAST_RUN_EVENTS = 100000, /* and always so many, because a system that is down has hardly any */
    MOST_FIRST_STEPS = 4,      /* after which a second change is tried */
    ARENA_BYTES = 1 << 29
};

static bool has_budget(const struct cure_search *search, uint64_t times) {
    return search->runs - search->round_runs < times * MOST_RUNS &&
           search->events - search->round_events < times * MOST_EVENTS && stop_signal() == 0;
}

static void begin_round(struct cure_search *search) {
    search->round_runs = search->runs;
    search->round_events = search->events;
}

bool cure_search_has_goal(const struct cure_search *search) {
    return search->obstacle != CURE_NO_FINDING && search->obstacle != CURE_LACKS_A_RESULT;
}

uint32_t cure_search_count_cures(const struct cure_search *search) {
    uint32_t count = 0;
    while (count < search->offer_count && search->offers[count]->judgement.effect == CHANGE_CURES) {
        count++;
    }
    return count;
}

bool cure_search_has_cure(const struct cure_search *search) {
    return cure_search_count_cures(search) > 0;
}

/* ---- The list of changes ---- */

static uint32_t count_lines(const char *text) {
    uint32_t count = 0;
    for (; *text != '\0'; text++) {
        count += *text == '\n';
    }
    return count;
}

/* An even number tolerates no more failures than one voter less, and many voters slow every write. */
static bool has_sound_voters(const struct system_config *before, const struct system_config *after) {
    const struct traits traits = {.model = after->model, .params = after->params};
    const bool votes =
        after->model->has_leader && (after->model->quorum_rule != NULL || traits_apply(&traits, "failover=quorum"));
    const size_t voters = majority_rule(after).voters;
    return !votes || voters == majority_rule(before).voters || (voters % 2 == 1 && voters > 1 && voters <= MOST_VOTERS);
}

bool cure_is_sound(const struct scenario *scenario, const struct scenario *changed) {
    if (changed == NULL || changed->system_count != scenario->system_count ||
        count_lines(changed->warnings) > count_lines(scenario->warnings)) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (!has_sound_voters(&scenario->systems[i], &changed->systems[i])) {
            return false;
        }
    }
    return true;
}

/* A parameter can change the number of nodes or voters, or need what no real system knows. */
static void lower_rank(struct change *change, const struct system_config *before, const struct system_config *after) {
    if (after->nodes > before->nodes && change->rank < RANK_HARDWARE) {
        change->rank = RANK_HARDWARE;
        change->is_likely = change->is_written;
        change->size = 1.5 + change_distance(before->nodes, after->nodes);
    }
    if (majority_rule(after).voters < majority_rule(before).voters && !change->is_written) {
        change->rank = RANK_HARDWARE;
        change->is_likely = false;
    }
    if (needs_known_rates(after) && !needs_known_rates(before) && change->rank < RANK_OTHER) {
        change->rank = RANK_OTHER;
        change->size = 0;
    }
}

void cure_wait_for_start(struct cure_search *search, struct change *change, const struct scenario *changed) {
    const struct scenario *scenario = search->goal.scenario;
    const struct fault_periods periods = periods_find(scenario);
    const sim_time first = traits_first_election(&changed->systems[change->system]);
    const bool is_later = first > traits_first_election(&scenario->systems[change->system]);
    if (!is_later || periods.count == 0 || search->goal.early_faults > 0 || 2 * first < periods.items[0].from) {
        return;
    }
    const char *sets[LATER_MOST_SETS];
    change->delay_sets = aim_later(&search->arena, changed, 2 * first, sets);
    change->delay = change->delay_sets > 0 ? 2 * first : 0;
    for (uint32_t i = 0; i < change->delay_sets; i++) {
        change_add_set(&search->arena, change, sets[i]);
    }
}

/* The list stays sorted. It leaves out a change that is not valid, or that the reader says has no effect. `second` may
 * be NULL. Both must be in the arena. */
static void add_change(struct cure_search *search, const struct change *first, const struct change *second) {
    const struct cure_goal *goal = &search->goal;
    const struct change change = second != NULL ? change_join(&search->arena, first, second) : *first;
    struct scenario *changed = cure_search_apply(search, &change, NULL, 0);
    if (!cure_is_sound(goal->scenario, changed)) {
        scenario_free(changed);
        return;
    }
    struct tried_change *tried = arena_alloc(&search->arena, sizeof *tried);
    *tried = (struct tried_change){.change = change, .first = first, .second = second};
    lower_rank(&tried->change, &goal->scenario->systems[change.system], &changed->systems[change.system]);
    tried->judgement = judge_settings(goal, &change, changed, &tried->lacks_needed);
    if (tried->judgement.effect == CHANGE_USELESS) {
        scenario_free(changed);
        return;
    }
    if (change.is_of_limit && second == NULL) {
        cure_wait_for_start(search, &tried->change, changed);
    }
    scenario_free(changed);
    search->changes =
        (struct tried_change **)arena_array_reserve(&search->arena, (void *)search->changes, search->change_count,
                                                    &search->change_capacity, sizeof *search->changes);
    uint32_t at = search->change_count++;
    for (; at > 0 && change_comes_before(&tried->change, &search->changes[at - 1]->change); at--) {
        search->changes[at] = search->changes[at - 1];
    }
    search->changes[at] = tried;
}

static bool may_give_guarantee(const struct change *change) {
    return change->is_switch || change->rank == RANK_USUAL;
}

static bool is_likely(const struct change *change) {
    return change->is_likely;
}

static bool is_of_limit(const struct change *change) {
    return change->is_of_limit;
}

static bool is_likely_setting(const struct change *change) {
    return change->is_likely && change->rank < RANK_MOVE;
}

static bool is_of_machines(const struct change *change) {
    return change->is_likely && change->rank >= RANK_MOVE;
}

static bool is_of_devices(const struct change *change) {
    return change->needs != NULL;
}

static bool is_any(const struct change *change) {
    (void)change;
    return true;
}

static bool is_pair(const struct change *change) {
    return change->steps > 1;
}

/* Adds the changes of the scenario itself, or with `first` those that can follow it. */
static void add_changes(struct cure_search *search, const struct change *first,
                        bool (*is_wanted)(const struct change *)) {
    struct scenario *scenario = cure_search_apply(search, first, NULL, 0);
    struct changes changes = {.arena = &search->arena};
    changes_add_all(&changes, scenario, &search->goal.finding);
    for (const struct change *it = changes.items; it < changes.items + changes.count && stop_signal() == 0; it++) {
        if (first == NULL) {
            add_change(search, it, NULL);
        } else if (is_wanted(it) && !it->ends_stall && !change_overlaps(first, it)) {
            add_change(search, first, it);
        }
    }
    scenario_free(scenario);
}

/* ---- First runs ---- */

static void run_batch(struct cure_search *search, struct tried_change **batch, uint32_t count) {
    struct cure_run *runs = memory_new(count, sizeof *runs);
    for (uint32_t i = 0; i < count; i++) {
        runs[i] = (struct cure_run){.change = &batch[i]->change, .seed = search->goal.scenario->seed};
    }
    cure_runs_do(search, runs, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct cure_result *result = &runs[i].result;
        if (!result->exists && stop_signal() != 0) {
            continue;
        }
        struct judgement judgement = {.effect = CHANGE_USELESS};
        batch[i]->miss = (double)INFINITY;
        if (result->exists) {
            judgement = judge_run(&search->goal, &batch[i]->change, &result->report, result->symptom,
                                  result->early_faults, true);
        }
        if (result->exists && batch[i]->judgement.effect > CHANGE_FALSE) {
            batch[i]->miss = cure_result_miss(&search->goal, result);
        }
        if (judgement.effect == CHANGE_HELPS && batch[i]->judgement.effect == CHANGE_FALSE) {
            judgement.effect = CHANGE_USELESS;
        }
        if (judgement.effect < batch[i]->judgement.effect) {
            batch[i]->judgement = judgement;
        }
        batch[i]->seemed_to_cure = judgement.effect != CHANGE_USELESS && judgement.effect != CHANGE_HELPS;
        batch[i]->has_run = true;
        batch[i]->symptom = result->symptom;
        batch[i]->trace_hash = result->trace_hash;
        for (uint32_t k = 0; k < CHOICE_MOST_REGIONS * ACCESS_COUNT; k++) {
            const uint32_t region = k / ACCESS_COUNT, access = k % ACCESS_COUNT;
            batch[i]->medians_s[region][access] =
                result->report.cells.periods[NORMAL_PERIOD].cells[region][access].median_s;
        }
        search->tried++;
    }
    free(runs);
}

/* Whether the list has the same change in another size, or one that gives the same run. */
static bool has_its_like(const struct tried_change *const *list, uint32_t count, const struct tried_change *tried) {
    for (uint32_t i = 0; i < count; i++) {
        if (text_is_same(list[i]->change.family, tried->change.family) || list[i]->trace_hash == tried->trace_hash) {
            return true;
        }
    }
    return false;
}

static bool has_set(const struct change *change, const char *set) {
    for (uint32_t i = 0; i < change->set_count; i++) {
        if (text_is_same(change->sets[i], set)) {
            return true;
        }
    }
    return false;
}

/* Whether one step of a pair does about as much alone. */
static bool has_idle_step(const struct cure_search *search, const struct tried_change *pair) {
    for (uint32_t i = 0; pair->second != NULL && !is_pair(&search->changes[i]->change); i++) {
        const struct tried_change *it = search->changes[i];
        const bool is_step =
            text_is_same(it->change.words, pair->first->words) || text_is_same(it->change.words, pair->second->words);
        if (is_step && it->has_run && it->judgement.effect >= CHANGE_HELPS &&
            !symptom_is_lower(it->symptom, pair->symptom)) {
            return true;
        }
    }
    return false;
}

/* Whether an offer before it is the same idea, or a part of it. */
static bool is_needless(const struct cure_search *search, const struct tried_change *tried) {
    for (uint32_t i = 0; i < search->offer_count; i++) {
        const struct change *offer = &search->offers[i]->change;
        bool is_part = true;
        for (uint32_t k = 0; k < offer->set_count; k++) {
            is_part = is_part && has_set(&tried->change, offer->sets[k]);
        }
        if ((is_part || has_its_like(&search->offers[i], 1, tried)) &&
            (tried->has_run || !change_comes_before(&tried->change, offer))) {
            return true;
        }
    }
    return false;
}

static bool is_fragile(const struct tried_change *tried) {
    return tried->worst_node.unserved[ACCESS_READ] != 0 || tried->worst_node.unserved[ACCESS_WRITE] != 0;
}

/* The cheapest tests come first. Those of one change are not cut short by the budget. */
static void run_tests(struct cure_search *search, struct tried_change *tried, bool may_be_fragile) {
    const enum change_effect effect = tried->judgement.effect;
    if (!tried->is_screened) {
        cure_screen_change(search, tried);
    }
    if (tried->judgement.effect != effect) {
        return;
    }
    if (tried->worst_node.name == NULL) {
        tried->worst_node = cure_find_worst_node(search, &tried->change);
    }
    if (may_be_fragile || !is_fragile(tried)) {
        cure_test_change(search, tried);
    }
}

/* Tests the first cures so far, and offers those that stay one, until there are `most` offers. */
static void add_cures(struct cure_search *search, bool are_fragile, uint32_t most) {
    for (uint32_t i = 0; i < search->change_count && search->offer_count < most; i++) {
        struct tried_change *it = search->changes[i];
        if (!it->has_run || it->judgement.effect != CHANGE_CURES || is_needless(search, it)) {
            continue;
        }
        if (!it->is_tested && has_budget(search, search->offer_count == 0 ? 3 : 2)) {
            run_tests(search, it, are_fragile);
        }
        if (is_fragile(it) == are_fragile && it->is_tested && it->judgement.effect == CHANGE_CURES) {
            search->offers[search->offer_count++] = it;
        }
    }
}

/* Beside a change that survives the loss of a node, one that does not is enough to show the difference. */
static void add_fragile_cures(struct cure_search *search) {
    const uint32_t count = search->offer_count;
    add_cures(search, true, count > 0 && count < CURES_MOST ? count + 1 : CURES_MOST);
}

/* If the named limit or a usual value cures, the scenario's own settings were the cause. Only these are still of
 * interest, and slow devices. */
static bool is_too_late(const struct cure_search *search, const struct change *change) {
    if (search->offer_count == 0 || change_comes_before(change, &search->offers[0]->change)) {
        return false;
    }
    const bool is_of_interest = change->is_written || change->rank <= RANK_WRITTEN || is_of_devices(change);
    return search->offer_count == CURES_MOST || (search->offers[0]->change.rank <= RANK_USUAL && !is_of_interest);
}

/* An unlikely parameter is dropped once two of its values have changed nothing at all. */
static bool is_worth_a_run(const struct cure_search *search, const struct tried_change *tried) {
    uint32_t idle = 0;
    for (uint32_t i = 0; i < search->change_count && !tried->change.is_likely; i++) {
        const struct tried_change *it = search->changes[i];
        idle += it->trace_hash == search->trace_hash && text_is_same(it->change.family, tried->change.family);
    }
    return !tried->has_run && !tried->lacks_needed && idle < 2 && !is_too_late(search, &tried->change) &&
           !is_needless(search, tried);
}

/* Runs the wanted changes that are left, in their order, until there are enough cures. */
static void try_changes(struct cure_search *search, bool (*is_wanted)(const struct change *)) {
    uint32_t next = 0;
    search->offer_count = 0;
    add_cures(search, false, CURES_MOST);
    while (next < search->change_count && has_budget(search, 1)) {
        struct tried_change *batch[CURE_BATCH];
        uint32_t count = 0;
        for (; next < search->change_count && count < CURE_BATCH; next++) {
            struct tried_change *it = search->changes[next];
            if (is_wanted(&it->change) && is_worth_a_run(search, it)) {
                batch[count++] = it;
            }
        }
        run_batch(search, batch, count);
        search->offer_count = 0;
        add_cures(search, false, CURES_MOST);
    }
    add_fragile_cures(search);
}

/* Machines get a budget of their own, so that many useless settings of a long run cannot hide them. Beside two settings
 * that cure, only a slow device is still worth knowing. */
static void try_single_changes(struct cure_search *search) {
    try_changes(search, is_of_limit);
    try_changes(search, is_likely_setting);
    if (search->obstacle == CURE_PARTITION) {
        return;
    }
    if (search->offer_count == 0) {
        begin_round(search);
    }
    try_changes(search, search->offer_count > 1 ? is_of_devices : is_of_machines);
    if (search->offer_count == 0 || search->offers[0]->change.rank >= RANK_HARDWARE) {
        try_changes(search, is_any);
    }
}

/* ---- Second changes ---- */

static bool can_be_joined(const struct change *change) {
    return change->steps == 1 && change->delay == 0 && !change->ends_stall;
}

/* NULL: no further family has had a run with a result. */
static const struct tried_change *find_best_first(const struct cure_search *search,
                                                  const struct tried_change *const *used, uint32_t used_count) {
    const struct tried_change *best = NULL;
    for (uint32_t i = 0; i < search->change_count; i++) {
        const struct tried_change *it = search->changes[i];
        if (can_be_joined(&it->change) && it->has_run && isfinite(it->miss) && !has_its_like(used, used_count, it) &&
            (best == NULL || it->miss < best->miss)) {
            best = it;
        }
    }
    return best;
}

/* No run shows which change is half of a guarantee. But it takes no run to see whether two changes give it. */
static void add_pairs_for_guarantee(struct cure_search *search) {
    struct changes firsts = {.arena = &search->arena};
    for (uint32_t i = 0; i < search->change_count; i++) {
        const struct change *it = &search->changes[i]->change;
        if (search->changes[i]->lacks_needed && it->is_likely && may_give_guarantee(it)) {
            changes_add(&firsts, it);
        }
    }
    for (uint32_t i = 0; i < firsts.count; i++) {
        add_changes(search, &firsts.items[i], may_give_guarantee);
    }
}

/* The first change of a pair was the best of its family. Beside the second one, a smaller one may be enough. */
static void add_smaller_pairs(struct cure_search *search, const struct tried_change *pair) {
    struct changes seconds = {.arena = &search->arena};
    for (uint32_t i = 0; i < search->change_count; i++) {
        const struct tried_change *it = search->changes[i];
        if (it->first == pair->first && text_is_same(it->change.family, pair->change.family)) {
            changes_add(&seconds, it->second);
        }
    }
    for (uint32_t i = 0; !is_pair(&search->changes[i]->change); i++) {
        const struct change *it = &search->changes[i]->change;
        const bool is_smaller =
            can_be_joined(it) && text_is_same(it->family, pair->first->family) && change_comes_before(it, pair->first);
        for (uint32_t k = 0; k < seconds.count && is_smaller; k++) {
            if (!change_overlaps(it, &seconds.items[k])) {
                add_change(search, it, &seconds.items[k]);
            }
        }
    }
}

static void try_second_changes(struct cure_search *search) {
    const struct tried_change *firsts[MOST_FIRST_STEPS];
    if (judge_needed_guarantees(&search->goal).text[0] != '\0') {
        add_pairs_for_guarantee(search);
        try_changes(search, is_pair);
    }
    for (uint32_t i = 0; i < MOST_FIRST_STEPS && search->offer_count == 0 && has_budget(search, 1); i++) {
        firsts[i] = find_best_first(search, firsts, i);
        if (firsts[i] == NULL) {
            return;
        }
        add_changes(search, &firsts[i]->change, is_likely);
        try_changes(search, is_pair);
    }
    if (search->offer_count > 0 && is_pair(&search->offers[0]->change)) {
        add_smaller_pairs(search, search->offers[0]);
        try_changes(search, is_pair);
    }
}

/* ---- What is no cure ---- */

/* Beside a cure, a few are enough to show that they are none. */
static void run_unguaranteed(struct cure_search *search) {
    uint32_t next = 0;
    do {
        struct tried_change *batch[CURE_BATCH];
        uint32_t count = 0;
        for (; next < search->change_count && count < CURE_BATCH; next++) {
            struct tried_change *it = search->changes[next];
            if (it->lacks_needed && it->change.is_likely && it->change.steps == 1) {
                batch[count++] = it;
            }
        }
        run_batch(search, batch, count);
    } while (search->offer_count == 0 && next < search->change_count && has_budget(search, 1));
}

static bool is_partial(const struct tried_change *tried) {
    return tried->judgement.effect == CHANGE_TRADE || tried->judgement.effect == CHANGE_HELPS;
}

/* Under a partition that no design survives, only trades are worth knowing. */
static bool is_worth_showing(const struct cure_search *search, const struct tried_change *tried) {
    if (!tried->has_run || !is_partial(tried) || is_needless(search, tried) || has_idle_step(search, tried)) {
        return false;
    }
    return tried->judgement.effect == CHANGE_TRADE || (search->obstacle != CURE_PARTITION && !is_pair(&tried->change));
}

/* A test may turn a trade into a help, which has tests of its own. */
static bool passes_as_partial(struct cure_search *search, struct tried_change *tried) {
    while (is_worth_showing(search, tried) && !tried->is_tested && has_budget(search, 2)) {
        run_tests(search, tried, true);
    }
    return tried->is_tested && is_worth_showing(search, tried);
}

/* Of the sizes of one change that only help, a larger one is shown if it helps clearly more. */
static struct tried_change *find_best_size(struct cure_search *search, uint32_t first) {
    struct tried_change *best = search->changes[first];
    for (uint32_t i = first + 1; i < search->change_count && best->judgement.effect == CHANGE_HELPS; i++) {
        struct tried_change *it = search->changes[i];
        if (it->has_run && text_is_same(it->change.family, best->change.family) &&
            it->symptom.amount <= best->symptom.amount / 2 && it->symptom.amount < best->symptom.amount &&
            passes_as_partial(search, it)) {
            best = it;
        }
    }
    return best;
}

/* Beside cures, it shows one that is a plain setting, if no cure is. It takes the place of the last cure. */
static void add_partial_offers(struct cure_search *search) {
    const uint32_t cures = search->offer_count;
    const struct change *cure = cures > 0 ? &search->offers[0]->change : NULL;
    if (cure != NULL && cure->steps == 1 && cure->rank <= RANK_WRITTEN) {
        return;
    }
    for (uint32_t i = 0; i < search->change_count; i++) {
        const struct change *change = &search->changes[i]->change;
        if (cure != NULL ? is_pair(change) || change->rank > RANK_WRITTEN : search->offer_count == CURES_MOST) {
            break;
        }
        if (!passes_as_partial(search, search->changes[i])) {
            continue;
        }
        const struct tried_change *offer = find_best_size(search, i);
        uint32_t at = search->offer_count < CURES_MOST ? search->offer_count++ : CURES_MOST - 1;
        if (at == 2 && cure == NULL && search->offers[0]->judgement.effect == offer->judgement.effect &&
            search->offers[1]->judgement.effect != offer->judgement.effect) { /* each effect has one heading */
            search->offers[at--] = search->offers[1];
        }
        search->offers[at] = offer;
        if (cure != NULL) {
            break;
        }
    }
}

/* In one region, a local quorum is a quorum, although the model guarantees nothing for it. */
static bool is_same_run(const struct cure_search *search, const struct tried_change *tried) {
    for (uint32_t i = 0; i < search->offer_count; i++) {
        if (search->offers[i]->trace_hash == tried->trace_hash) {
            return true;
        }
    }
    return false;
}

static void add_false_cures(struct cure_search *search, bool are_written) {
    for (uint32_t i = 0; i < search->change_count && search->false_count < CURE_MOST_FALSE; i++) {
        const struct tried_change *it = search->changes[i];
        const bool is_false = it->judgement.effect == CHANGE_FALSE || (is_partial(it) && cure_search_has_cure(search));
        const bool is_obvious = !is_pair(&it->change) || has_its_like(search->offers, search->offer_count, it);
        if (it->seemed_to_cure && is_false && is_obvious && it->change.is_written == are_written &&
            !is_same_run(search, it) && !has_its_like(search->false_cures, search->false_count, it)) {
            search->false_cures[search->false_count++] = it;
        }
    }
}

const struct tried_change *cure_search_too_small(const struct cure_search *search, const struct tried_change *offer) {
    const struct tried_change *last = NULL;
    for (uint32_t i = 0; search->changes[i] != offer; i++) {
        if (text_is_same(search->changes[i]->change.family, offer->change.family)) {
            last = search->changes[i];
        }
    }
    return last != NULL && last->has_run && last->judgement.effect < CHANGE_TRADE &&
                   last->judgement.effect < offer->judgement.effect
               ? last
               : NULL;
}

static const struct tried_change *find_untested(const struct cure_search *search) {
    for (uint32_t i = 0; i < search->change_count; i++) {
        const struct tried_change *it = search->changes[i];
        if (it->has_run && !it->is_tested && it->judgement.effect == CHANGE_CURES && !is_needless(search, it)) {
            return it;
        }
    }
    return NULL;
}

/* ---- The search ---- */

/* Without a failure or a warning, a note may still tell of something that clients notice. */
static const struct run_finding *find_trouble(const struct cure_search *search) {
    static const enum finding_kind notes[] = {FINDING_NEEDLESS_FAILOVER, FINDING_PAUSE, FINDING_STALE_READS};
    const struct cure_goal *goal = &search->goal;
    const struct run_finding *finding = curable_find(&goal->report.findings, search->finding_name);
    for (size_t i = 0; i < sizeof notes / sizeof notes[0] && finding == NULL && search->finding_name == NULL; i++) {
        if (!finding_list_has(&goal->scenario->allowed, notes[i])) {
            finding = findings_find(&goal->report.findings, notes[i]);
        }
    }
    return finding;
}

/* NULL: the finding is about something else. An expectation about many seeds has no row. */
static const struct expectation *find_missed_bound(const struct scenario *scenario, const struct finding *finding) {
    if (finding->kind != FINDING_VIOLATED || finding->form != FOUND_EXPECTATION) {
        return NULL;
    }
    for (uint32_t i = 0, row = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->seed_last == 0 && row++ == finding->index) {
            return it->kind == EXPECT_METRIC ? it : NULL;
        }
    }
    return NULL;
}

/* Sets the goal's finding and symptom. Only a run knows its metrics, so a metric takes a further one. Without a
 * `finding`, the user may have named a metric. False: there is nothing to cure. */
static bool measure_goal(struct cure_search *search, const struct run_finding *finding) {
    struct cure_goal *goal = &search->goal;
    const struct expectation *bound = finding != NULL ? find_missed_bound(goal->scenario, &finding->fact) : NULL;
    goal->expectation = bound != NULL ? (int32_t)finding->fact.index : -1;
    goal->metric = finding == NULL ? search->finding_name : NULL;
    if (bound != NULL) {
        goal->metric = bound->subject;
    }
    if (goal->metric == NULL) {
        if (finding != NULL) {
            goal->finding = *finding;
            goal->symptom = symptom_measure(goal, &goal->report, NULL);
        }
        return finding != NULL;
    }
    goal->unit = metric_unit(goal->metric);
    goal->finding = finding != NULL ? *finding : symptom_as_finding(goal, goal->symptom);
    struct cure_run *own = memory_new(1, sizeof *own);
    own->seed = goal->scenario->seed;
    cure_runs_do(search, own, 1);
    goal->symptom = own->result.symptom;
    free(own);
    if (finding == NULL) {
        goal->finding = symptom_as_finding(goal, goal->symptom);
    }
    return finding != NULL || (goal->symptom.amount > 0 && isfinite(goal->symptom.amount));
}

static enum cure_obstacle find_goal(struct cure_search *search) {
    struct cure_goal *goal = &search->goal;
    struct cure_run *own = memory_new(1, sizeof *own);
    own->seed = goal->scenario->seed;
    own->names_limits = true;
    cure_runs_do(search, own, 1);
    const bool has_result = own->result.exists;
    goal->report = own->result.report;
    goal->cut_off = own->result.cut_off;
    goal->early_faults = own->result.early_faults;
    search->elections = own->result.elections;
    search->trace_hash = own->result.trace_hash;
    search->most_run_events = RUN_GROWTH * own->result.events;
    if (search->most_run_events < LEAST_RUN_EVENTS) {
        search->most_run_events = LEAST_RUN_EVENTS;
    }
    if (has_result) {
        cure_look_for_deadlock(search, &own->result);
    }
    free(own);
    if (!has_result || !measure_goal(search, find_trouble(search))) {
        return has_result && stop_signal() == 0 ? CURE_NO_FINDING : CURE_LACKS_A_RESULT;
    }
    goal->is_named = search->finding_name != NULL;
    const struct check *rule = curable_broken_rule(goal->scenario, &goal->report.findings);
    if (rule != NULL || search->is_stuck) {
        search->is_stuck = rule == NULL;
        search->broken_rule = rule != NULL ? rule->name : CURE_STUCK_CHECK;
        if (search->is_stuck && !goal->is_named) {
            goal->finding = *findings_find(&goal->report.findings, FINDING_OUTAGE);
        }
        goal->finding.limit = (struct finding_limit){.owner = 0}; /* a greater one has only dodged the bug */
        return CURE_BROKEN_RULE;
    }
    goal->needs_trade = curable_is_beyond_any_design(goal->scenario, &goal->finding.fact);
    return goal->needs_trade ? CURE_PARTITION : CURE_NO_OBSTACLE;
}

void cure_search_open(struct cure_search *search, const struct scenario *scenario) {
    arena_init(&search->arena, "the search for a cure", ARENA_BYTES);
    search->goal.scenario = scenario;
}

void cure_search_begin(struct cure_search *search, const struct scenario *scenario) {
    assert(curable_scenario(scenario) && scenario->origin.text != NULL);
    cure_search_open(search, scenario);
    choice_setting_add(&search->goal.setting, scenario);
    graph_of(&scenario->graph); /* all workers inherit it */
    search->obstacle = find_goal(search);
}

/* A cure can also be fragile because clients do not retry, or because there is no failover. That is no reason to go on.
 */
static bool lacks_sturdy_cure(const struct cure_search *search) {
    if (search->offer_count == 0) {
        return true;
    }
    struct scenario *changed = cure_search_apply(search, &search->offers[0]->change, NULL, 0);
    const struct system_config *system = node_down_system(changed);
    const struct quorum_rule rule = majority_rule(system);
    const bool needs_all = system->model->quorum_rule != NULL && rule.size == rule.voters;
    scenario_free(changed);
    return needs_all && is_fragile(search->offers[0]);
}

static void find_offers(struct cure_search *search) {
    add_changes(search, NULL, is_any);
    begin_round(search);
    try_single_changes(search);
    if (lacks_sturdy_cure(search) && search->obstacle == CURE_NO_OBSTACLE) {
        try_second_changes(search);
    }
    for (uint32_t i = 0; i < search->change_count; i++) {
        search->untried += !search->changes[i]->has_run && !search->changes[i]->lacks_needed;
    }
    if (search->offer_count == 0 && search->obstacle == CURE_NO_OBSTACLE && !has_budget(search, 1)) {
        search->obstacle = CURE_OUT_OF_BUDGET;
    }
    begin_round(search);
    run_unguaranteed(search);
    add_partial_offers(search);
}

void cure_search_run(struct cure_search *search) {
    if (cure_search_has_goal(search) && !cure_count_seeds(search) && search->obstacle == CURE_NO_OBSTACLE) {
        search->obstacle = CURE_TOO_RARE;
    }
    if (search->obstacle == CURE_NO_OBSTACLE || search->obstacle == CURE_PARTITION) {
        find_offers(search);
        cure_try_patience(search);
    }
    if (search->offer_count > 0) {
        search->worst_node = cure_find_worst_node(search, NULL);
        cure_pool_unchanged(search);
    }
    search->is_stopped = stop_signal() != 0;
    search->untested = search->is_stopped ? find_untested(search) : NULL;
    add_false_cures(search, true); /* people first try the settings that they know */
    add_false_cures(search, false);
}

void cure_search_free(struct cure_search *search) {
    arena_free_all(&search->arena);
}
