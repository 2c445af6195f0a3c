#include "sim/search/cure/cure_search.h"

#include "sim/account/findings/curable.h"
#include "sim/base/memory.h"
#include "sim/host/stop.h"
#include "sim/search/cure/cure_runs.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum {
    /* The budget for first runs of changes. Their tests may use as much again. */
    MOST_RUNS = 400,
    MOST_EVENTS = 15000000,
    RUN_GROWTH = 20,                /* a changed run may have so many times the events of the scenario's own */
    LEAST_RUN_EVENTS = 2000000,     /* and always so many */
    MOST_FIRST_STEPS = 4,           /* after which a second change is tried */
    MOST_TEMPTING = 2 * CURE_BATCH, /* that lack a guarantee, and run only to be shown */
    ARENA_BYTES = 1 << 29
};

static bool has_budget(const struct cure_search *search, uint64_t times) {
    return search->runs < times * MOST_RUNS && search->events < times * MOST_EVENTS && stop_signal() == 0;
}

bool cure_search_has_cure(const struct cure_search *search) {
    return search->offer_count > 0 && search->offers[0]->judgement.effect == CHANGE_CURES;
}

/* ---- The list of changes ---- */

static uint32_t count_lines(const char *text) {
    uint32_t count = 0;
    for (; *text != '\0'; text++) {
        count += *text == '\n';
    }
    return count;
}

static bool is_smaller(const struct change *one, const struct change *other) {
    return one->steps != other->steps ? one->steps < other->steps : one->size < other->size;
}

/* The list stays sorted by size. It leaves out a change that is not valid, or that the reader says has no effect. */
static void add_change(struct cure_search *search, const struct change *change) {
    const struct cure_goal *goal = &search->goal;
    struct scenario *changed = cure_search_apply(search, change, NULL, 0);
    if (changed == NULL || count_lines(changed->warnings) > count_lines(goal->scenario->warnings)) {
        scenario_free(changed);
        return;
    }
    struct tried_change *tried = arena_alloc(&search->arena, sizeof *tried);
    tried->change = *change;
    tried->judgement = judge_settings(goal, changed, &tried->lacks_needed);
    scenario_free(changed);
    search->changes =
        (struct tried_change **)arena_array_reserve(&search->arena, (void *)search->changes, search->change_count,
                                                    &search->change_capacity, sizeof *search->changes);
    uint32_t at = search->change_count++;
    for (; at > 0 && is_smaller(change, &search->changes[at - 1]->change); at--) {
        search->changes[at] = search->changes[at - 1];
    }
    search->changes[at] = tried;
}

/* Adds the changes of the scenario itself, or with `first` those that can follow it. */
static void add_changes(struct cure_search *search, const struct change *first) {
    struct scenario *scenario = cure_search_apply(search, first, NULL, 0);
    struct changes changes = {.arena = &search->arena};
    changes_add_all(&changes, scenario);
    for (const struct change *it = changes.items; it < changes.items + changes.count; it++) {
        if (first == NULL) {
            add_change(search, it);
        } else if (it->is_likely && !change_overlaps(first, it)) {
            const struct change both = change_join(&search->arena, first, it);
            add_change(search, &both);
        }
    }
    scenario_free(scenario);
}

/* ---- First runs ---- */

/* Each part is 0 at the goal, and about 1 far from it. */
static double find_miss(const struct cure_goal *goal, const struct cure_result *result) {
    const struct findings *findings = &result->account.findings;
    const struct run_finding *again = judge_find_again(goal, findings);
    double miss = result->missed_bounds + result->account.cells.overall.share;
    if (again != NULL) {
        miss += goal->finding.most > 0 ? again->most / goal->finding.most : 1;
    }
    return miss + findings_count(findings, FINDING_FAILURE) + findings_count(findings, FINDING_DOUBT);
}

static void run_batch(struct cure_search *search, struct tried_change **batch, uint32_t count) {
    struct cure_run *runs = memory_new(count, sizeof *runs);
    for (uint32_t i = 0; i < count; i++) {
        runs[i] = (struct cure_run){.change = &batch[i]->change, .seed = search->goal.scenario->seed};
    }
    cure_runs_do(search, runs, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct cure_result *result = &runs[i].result;
        struct judgement judgement = {.effect = CHANGE_USELESS};
        batch[i]->miss = (double)INFINITY;
        if (result->exists) {
            judgement = judge_run(&search->goal, &result->account, true);
        }
        if (result->exists && batch[i]->judgement.effect > CHANGE_FALSE) {
            batch[i]->miss = find_miss(&search->goal, result);
        }
        if (judgement.effect < batch[i]->judgement.effect) {
            batch[i]->judgement = judgement;
        }
        batch[i]->has_run = true;
        batch[i]->trace_hash = result->trace_hash;
    }
    search->tried += count;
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

/* Tests the smallest changes with this effect so far, and offers those that keep it, until there are `most` offers. */
static void add_offers(struct cure_search *search, enum change_effect effect, bool are_fragile, uint32_t most) {
    for (uint32_t i = 0; i < search->change_count && search->offer_count < most; i++) {
        struct tried_change *it = search->changes[i];
        if (!it->has_run || it->judgement.effect != effect || has_its_like(search->offers, search->offer_count, it)) {
            continue;
        }
        if (!it->has_lost_node && has_budget(search, 2)) {
            cure_test_node_down(search, it);
        }
        if (it->is_fragile == are_fragile && !it->is_tested && has_budget(search, 2)) {
            cure_test_change(search, it);
        }
        if (it->is_fragile == are_fragile && it->is_tested && it->judgement.effect == effect) {
            search->offers[search->offer_count++] = it;
        }
    }
}

/* Beside a change that survives the loss of a node, one that does not is enough to show the difference. */
static void add_fragile_offers(struct cure_search *search, enum change_effect effect) {
    const uint32_t count = search->offer_count;
    add_offers(search, effect, true, count > 0 && count < CURES_MOST ? count + 1 : CURES_MOST);
}

/* An unlikely parameter is dropped once two of its values have changed nothing at all. */
static bool is_worth_a_run(const struct cure_search *search, const struct tried_change *tried) {
    uint32_t idle = 0;
    for (uint32_t i = 0; i < search->change_count && !tried->change.is_likely; i++) {
        const struct tried_change *it = search->changes[i];
        idle += it->trace_hash == search->trace_hash && text_is_same(it->change.family, tried->change.family);
    }
    return !tried->has_run && !tried->lacks_needed && idle < 2 &&
           !has_its_like(search->offers, search->offer_count, tried);
}

/* Runs the changes that are left, the smallest first, until there are enough cures. */
static void try_changes(struct cure_search *search, bool only_likely) {
    uint32_t next = 0;
    while (next < search->change_count && search->offer_count < CURES_MOST && has_budget(search, 1)) {
        struct tried_change *batch[CURE_BATCH];
        uint32_t count = 0;
        for (; next < search->change_count && count < CURE_BATCH; next++) {
            struct tried_change *it = search->changes[next];
            if ((it->change.is_likely || !only_likely) && is_worth_a_run(search, it)) {
                batch[count++] = it;
            }
        }
        run_batch(search, batch, count);
        search->offer_count = 0;
        add_offers(search, CHANGE_CURES, false, CURES_MOST);
    }
    add_fragile_offers(search, CHANGE_CURES);
}

/* ---- Second changes ---- */

/* NULL: no further family has had a run with a result. */
static const struct tried_change *find_best_first(const struct cure_search *search,
                                                  const struct tried_change *const *used, uint32_t used_count) {
    const struct tried_change *best = NULL;
    for (uint32_t i = 0; i < search->change_count; i++) {
        const struct tried_change *it = search->changes[i];
        if (it->change.steps == 1 && it->has_run && isfinite(it->miss) && !has_its_like(used, used_count, it) &&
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
        if (search->changes[i]->lacks_needed && it->is_likely && it->size <= 1 && !it->is_of_clients) {
            changes_add(&firsts, it);
        }
    }
    for (uint32_t i = 0; i < firsts.count; i++) {
        add_changes(search, &firsts.items[i]);
    }
}

static void try_second_changes(struct cure_search *search) {
    const struct tried_change *firsts[MOST_FIRST_STEPS];
    if (search->tried == 0) {
        add_pairs_for_guarantee(search);
        try_changes(search, false);
    }
    for (uint32_t i = 0; i < MOST_FIRST_STEPS && search->offer_count == 0 && has_budget(search, 1); i++) {
        firsts[i] = find_best_first(search, firsts, i);
        if (firsts[i] == NULL) {
            return;
        }
        add_changes(search, &firsts[i]->change);
        try_changes(search, false);
    }
}

/* ---- What is no cure ---- */

static void run_tempting(struct cure_search *search) {
    struct tried_change *batch[MOST_TEMPTING];
    uint32_t count = 0;
    for (uint32_t i = 0; i < search->change_count && count < MOST_TEMPTING; i++) {
        struct tried_change *it = search->changes[i];
        if (it->lacks_needed && it->change.is_likely && it->change.steps == 1) {
            batch[count++] = it;
        }
    }
    run_batch(search, batch, count);
}

static void add_false_cures(struct cure_search *search, bool are_written) {
    for (uint32_t i = 0; i < search->change_count && search->false_count < CURE_MOST_FALSE; i++) {
        const struct tried_change *it = search->changes[i];
        const bool is_false = it->judgement.effect == CHANGE_FALSE ||
                              (it->judgement.effect == CHANGE_TRADE && cure_search_has_cure(search));
        if (it->has_run && is_false && it->change.is_written == are_written &&
            !has_its_like(search->false_cures, search->false_count, it)) {
            search->false_cures[search->false_count++] = it;
        }
    }
}

/* ---- The search ---- */

static enum cure_obstacle find_goal(struct cure_search *search) {
    struct cure_goal *goal = &search->goal;
    struct cure_run *own = memory_new(1, sizeof *own);
    own->seed = goal->scenario->seed;
    cure_runs_do(search, own, 1);
    const bool has_result = own->result.exists;
    goal->account = own->result.account;
    search->trace_hash = own->result.trace_hash;
    search->most_run_events = RUN_GROWTH * own->result.events + LEAST_RUN_EVENTS;
    free(own);
    const struct run_finding *finding = curable_find(&goal->account.findings, search->finding_name);
    if (finding == NULL) {
        return has_result ? CURE_NO_FINDING : CURE_LACKS_A_RESULT;
    }
    goal->finding = *finding;
    goal->is_named = search->finding_name != NULL;
    const bool is_common = cure_count_seeds(search);
    const struct check *rule = curable_broken_rule(goal->scenario, &goal->account.findings);
    if (rule != NULL && finding->kind == FINDING_VIOLATED) {
        search->broken_rule = rule->name;
        return CURE_BROKEN_RULE;
    }
    if (!is_common) {
        return CURE_TOO_RARE;
    }
    return curable_is_beyond_any_design(goal->scenario, finding) ? CURE_PARTITION : CURE_NO_OBSTACLE;
}

void cure_search_run(struct cure_search *search, const struct scenario *scenario) {
    assert(curable_scenario(scenario) && scenario->origin.text != NULL);
    arena_init(&search->arena, "the search for a cure", ARENA_BYTES);
    search->goal.scenario = scenario;
    choice_setting_add(&search->goal.setting, scenario);
    graph_of(&scenario->graph); /* all workers inherit it */
    search->obstacle = find_goal(search);
    if (search->obstacle != CURE_NO_OBSTACLE && search->obstacle != CURE_PARTITION) {
        return;
    }
    search->node_down = node_down_write(&search->arena, scenario);
    add_changes(search, NULL);
    try_changes(search, true);
    if (search->offer_count == 0 && search->obstacle == CURE_NO_OBSTACLE) {
        try_changes(search, false);
    }
    if (search->offer_count == 0 && search->obstacle == CURE_NO_OBSTACLE) {
        try_second_changes(search);
    }
    for (uint32_t i = 0; i < search->change_count; i++) {
        search->untried += !search->changes[i]->has_run && !search->changes[i]->lacks_needed;
    }
    if (search->offer_count == 0 && search->obstacle == CURE_NO_OBSTACLE && !has_budget(search, 1)) {
        search->obstacle = CURE_OUT_OF_BUDGET;
    }
    if (search->offer_count == 0) {
        add_offers(search, CHANGE_TRADE, false, CURES_MOST);
        add_fragile_offers(search, CHANGE_TRADE);
    }
    run_tempting(search);
    add_false_cures(search, true); /* people first try the settings that they know */
    add_false_cures(search, false);
}

void cure_search_free(struct cure_search *search) {
    arena_free_all(&search->arena);
}
