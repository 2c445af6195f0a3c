#include "sim/command/hunt/why/why_price.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/command/hunt/why/why_report.h"
#include "sim/command/sweep/choice_runs.h"
#include "sim/diagnose/curable.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/host/stop.h"
#include "sim/report/design/survival_words.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { PRICE_SEEDS = 5 };

/* ---- The comparison ---- */

/* All designs lose their node at the same time, and for as long. */
struct prices prices_find(struct cure_search *search) {
    const struct scenario *scenario = search->goal.scenario;
    struct prices prices = {.count = 1 + search->offer_count, .choice = choice_new(PRICE_SEEDS)};
    const uint32_t period = node_down_after(&search->arena, scenario, search->worst_node.name).period;
    prices.has_node_down = period != 0;
    for (uint32_t i = 0; i < prices.count; i++) {
        const struct change *change = i > 0 ? &search->offers[i - 1]->change : NULL;
        const struct worst_node *worst = i > 0 ? &search->offers[i - 1]->worst_node : &search->worst_node;
        const struct node_down down = node_down_after(&search->arena, scenario, worst->name);
        prices.designs[i] = cure_search_apply(search, change, down.sets, prices.has_node_down ? NODE_DOWN_SETS : 0);
        assert(prices.designs[i] != NULL);
        choice_add_row(prices.choice, change != NULL ? change->words : "unchanged", prices.designs[i]);
    }
    if (prices.has_node_down) {
        struct period_words *words = &prices.choice->periods[period];
        words->during = words->span = phrase_of("while one node is down");
    }
    choice_run_rows(prices.choice, prices.designs, scenario->seed, PRICE_SEEDS, search->jobs);
    prices.is_whole = stop_signal() == 0;
    if (prices.is_whole) {
        choice_pool(prices.choice, UINT64_MAX);
    }
    return prices;
}

void prices_free(struct prices *prices) {
    derive_free_designs(prices->designs, prices->count);
    choice_free(prices->choice);
}

/* ---- Remarks ---- */

static void add_finding(struct remarks *remarks, struct phrase start, const struct run_finding *finding,
                        uint64_t runs) {
    struct text words = {0};
    finding_add_sentence(finding, runs, &words);
    why_add_remark(remarks, phrase_of("%s%s", start.text, words.bytes));
    text_free(&words);
}

/* An outage stands in the place of a finding about its failures. So that finding is not new if more failed before. */
static const char *name_effect(const struct cure_search *search, const struct run_finding *after) {
    const struct run_finding *before = findings_find_alike(search->unchanged, after);
    if (before == NULL) {
        const struct cell total = cells_total(&search->goal.report.cells.periods[after->fact.period]);
        return after->fact.kind == FINDING_REQUESTS_FAIL && cell_failed_share(&total) >= after->fact.value
                   ? "Remaining problem"
                   : "New problem";
    }
    return after->fact.kind == FINDING_REQUESTS_FAIL && before->fact.value < SYMPTOM_CLEARLY_LESS * after->fact.value
               ? "Worse than before"
               : "Remaining problem";
}

/* A line for each kind of finding in each period. */
static void add_warnings(struct remarks *remarks, const struct cure_search *search, const struct tried_change *offer) {
    const struct findings *after = offer->findings;
    for (const struct run_finding *it = after->items; it < after->items + after->count; it++) {
        const bool is_told = (offer->judgement.effect == CHANGE_TRADE && it->fact.kind == offer->judgement.kind) ||
                             (offer->change.ends_stall && it->fact.kind == FINDING_IDLE_FAULT);
        const bool is_repeated =
            it > after->items && it[-1].fact.kind == it->fact.kind && it[-1].fact.period == it->fact.period;
        if (it->fact.level != FINDING_NOTE && !is_repeated && !is_told) {
            add_finding(remarks, phrase_of("%s (%s): ", name_effect(search, it), finding_kinds[it->fact.kind].name), it,
                        after->runs);
        }
    }
}

static void add_fragility(struct remarks *remarks, const struct choice_setting *setting,
                          const struct worst_node *worst) {
    const uint32_t reads = worst->unserved[ACCESS_READ], writes = worst->unserved[ACCESS_WRITE];
    const char *noun = setting->nouns[reads != 0 ? ACCESS_READ : ACCESS_WRITE].text;
    if (reads != 0 || writes != 0) {
        why_add_remark(remarks, phrase_of("While %s is down, %ss%s keep failing", worst->name,
                                          reads != 0 && writes != 0 ? "request" : noun,
                                          choice_in_places(setting, reads | writes).text));
    }
}

/* Names the region in which the median grows most. */
static void add_latency(struct remarks *remarks, const struct cure_goal *goal, const struct tried_change *offer,
                        int access) {
    const struct period_cells *normal = &goal->report.cells.periods[NORMAL_PERIOD];
    struct phrase words = {""};
    double most_s = 0;
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        const double before_s = normal->cells[region][access].median_s, after_s = offer->medians_s[region][access];
        if (isfinite(after_s) && after_s > CLEARLY_SLOWER * before_s && after_s - before_s > most_s) {
            most_s = after_s - before_s;
            words = phrase_of("A %s%s takes about %s instead of %s", goal->setting.nouns[access].text,
                              choice_in_places(&goal->setting, 1u << region).text, phrase_seconds(after_s).text,
                              phrase_seconds(before_s).text);
        }
    }
    if (most_s > 0) {
        why_add_remark(remarks, words);
    }
}

/* Whose clocks order the writes; "": no clock does. */
static const char *find_clock_owners(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (!orders_by_clocks(system) || traits_apply(&traits, "versions=siblings")) {
        return "";
    }
    return traits_have(&traits, TRAIT_TIMESTAMPS) ? "clients" : "nodes";
}

/* An unfenced leader serves reads whatever its clock says. */
static bool has_lease(const struct system_config *system) {
    return reads_under_lease(system) &&
           !traits_apply(&(struct traits){.model = system->model, .params = system->params}, "fencing=false");
}

/* What the change relies on, and no run of this scenario puts to the test. A guarantee also names the clocks that the
 * system has trusted before. */
static void add_catches(struct remarks *remarks, const struct system_config *before, const struct system_config *after,
                        const char *guarantees) {
    const char *owners = find_clock_owners(after);
    const sim_time old_timeout = least_election_timeout(before), timeout = least_election_timeout(after);
    if (has_lease(after) && (strstr(guarantees, "linearizable") != NULL || !has_lease(before))) {
        why_add_remark(remarks,
                       phrase_of("It trusts the clocks of the nodes: if one drifts too much, reads can be stale"));
    }
    if (owners[0] != '\0' && (guarantees[0] != '\0' || !text_is_same(owners, find_clock_owners(before)))) {
        why_add_remark(remarks,
                       phrase_of("It trusts the clocks of the %s: if one is wrong, writes can be lost", owners));
    }
    if (needs_known_rates(after) && !needs_known_rates(before)) {
        why_add_remark(remarks,
                       phrase_of("It must know in advance how often each user loads and posts. The model takes the "
                                 "exact rates from the workload; a real system has to estimate them"));
    }
    if (timeout > 0 && timeout < old_timeout) {
        why_add_remark(remarks, phrase_of("A stall of %s can now cause an election; before, that took %s",
                                          phrase_time(timeout).text, phrase_time(old_timeout).text));
    }
    if (old_timeout == 0 && before->failover > 0 &&
        (double)after->failover > CLEARLY_SLOWER * (double)before->failover && count_copies(after) == 0) {
        why_add_remark(remarks, phrase_of("A failover takes up to %s instead of %s", phrase_time(after->failover).text,
                                          phrase_time(before->failover).text));
    }
    if (traits_integer(after, "visibility") > traits_integer(before, "visibility")) {
        why_add_remark(remarks, phrase_of("The messages of a consumer that hangs return only after %s instead of %s",
                                          phrase_time(traits_integer(after, "visibility")).text,
                                          phrase_time(traits_integer(before, "visibility")).text));
    }
    if (old_timeout > 0 && timeout > old_timeout) {
        why_add_remark(remarks, phrase_of("It notices a failed leader only after %s instead of %s",
                                          phrase_time(timeout).text, phrase_time(old_timeout).text));
    }
}

static void add_survival(struct remarks *remarks, const struct scenario *before, const struct scenario *after) {
    const struct survival was = survival_of(before), is = survival_of(after);
    const struct survival_marks marks = survival_marks_of(&was);
    const struct phrase loss = survival_loss_words(after, &marks, &is);
    if (loss.text[0] != '\0') {
        why_add_remark(remarks, phrase_of("It %s", loss.text));
    }
}

static void add_system_remarks(struct remarks *remarks, const struct system_config *before,
                               const struct system_config *after) {
    if (after->nodes > before->nodes) {
        why_add_remark(remarks, phrase_of("It needs %u nodes of %s instead of %u", after->nodes - after->client_nodes,
                                          after->name, before->nodes - before->client_nodes));
    }
    if (count_copies(after) > count_copies(before) &&
        (after->nodes == before->nodes || count_copies(after) < after->nodes)) {
        why_add_remark(remarks, phrase_of("It keeps %u copies of each key instead of %u", count_copies(after),
                                          count_copies(before)));
    }
    if (after->cores > before->cores) {
        why_add_remark(remarks, phrase_of("Each node of %s needs %u cores instead of %u", after->name, after->cores,
                                          before->cores));
    }
}

/* A change that only helps may be a trade as well. */
static void add_drawback(struct remarks *remarks, const struct cure_search *search, const struct tried_change *tried) {
    struct scenario *changed = cure_search_apply(search, &tried->change, NULL, 0);
    bool lacks_needed;
    const struct judgement judgement = judge_settings(&search->goal, &tried->change, changed, &lacks_needed);
    if (tried->seemed_to_cure) {
        why_add_remark(remarks, phrase_of("This run no longer has the finding, but %s", tried->judgement.reason.text));
    }
    if (judgement.effect == CHANGE_TRADE) {
        why_add_remark(remarks, phrase_of("It also causes another problem: %s", judgement.reason.text));
    }
    scenario_free(changed);
}

struct remarks prices_remarks(const struct prices *prices, const struct cure_search *search, uint32_t offer) {
    assert(offer < search->offer_count);
    const struct scenario *before = prices->designs[0], *after = prices->designs[1 + offer];
    struct remarks remarks = {.count = 0};
    const struct tried_change *tried = search->offers[offer], *too_small = cure_search_too_small(search, tried);
    const struct phrase guarantees = judge_needed_guarantees(&search->goal);
    if (tried->change.needs != NULL && too_small != NULL) {
        why_add_remark(&remarks, phrase_of("%s; %s is not enough", tried->change.needs, too_small->change.words));
    } else if (tried->change.needs != NULL) {
        why_add_remark(&remarks, phrase_of("%s", tried->change.needs));
    }
    if (tried->change.delay > 0) {
        why_add_remark(&remarks,
                       phrase_of("Its first election takes longer too, so the faults of its runs come %s later",
                                 phrase_time(tried->change.delay).text));
    }
    const bool is_fresh = curable_is_guaranteed(after, check_find("linearizable")) || quorums_always_overlap(after);
    if (search->goal.finding.fact.kind == FINDING_STALE_READS && !is_fresh) {
        why_add_remark(&remarks,
                       phrase_of("These settings do not guarantee fresh reads, so other faults may make reads stale"));
    }
    if (tried->judgement.effect == CHANGE_HELPS) {
        add_drawback(&remarks, search, tried);
    }
    for (uint32_t i = 0; i < before->workload_count; i++) {
        const sim_time old = before->workloads[i].policy.deadline, deadline = after->workloads[i].policy.deadline;
        if (deadline > old) {
            why_add_remark(&remarks, phrase_of("The system gets no better: clients wait for up to %s instead of %s",
                                               phrase_time(deadline).text, phrase_time(old).text));
        }
    }
    for (int access = 0; access < ACCESS_COUNT; access++) {
        add_latency(&remarks, &search->goal, tried, access);
    }
    for (uint32_t i = 0; i < before->system_count; i++) {
        add_system_remarks(&remarks, &before->systems[i], &after->systems[i]);
        add_catches(&remarks, &before->systems[i], &after->systems[i],
                    i == tried->change.system ? guarantees.text : "");
    }
    add_survival(&remarks, before, after);
    add_warnings(&remarks, search, tried);
    add_fragility(&remarks, &search->goal.setting, &tried->worst_node);
    return remarks;
}

/* ---- The scenario ---- */

/* What has to be laid over one object to get the other. */
static cJSON *find_differences(const cJSON *from, const cJSON *to) {
    cJSON *differences = cJSON_CreateObject();
    for (const cJSON *it = from->child; it != NULL; it = it->next) {
        if (json_get(to, it->string) == NULL) {
            cJSON_AddNullToObject(differences, it->string);
        }
    }
    for (const cJSON *it = to->child; it != NULL; it = it->next) {
        const cJSON *old = json_get(from, it->string);
        if (!cJSON_Compare(old, it, true)) {
            const bool are_objects = cJSON_IsObject(old) && cJSON_IsObject(it);
            cJSON_AddItemToObject(differences, it->string,
                                  are_objects ? find_differences(old, it) : cJSON_Duplicate(it, true));
        }
    }
    return differences;
}

void prices_write_scenario(const struct prices *prices, struct text *out) {
    cJSON *root = derive_tree(prices->designs[0]), *designs = cJSON_CreateObject();
    for (uint32_t i = 0; i < prices->count; i++) {
        cJSON *tree = derive_tree(prices->designs[i]);
        const char *words = prices->choice->rows[i].name.text;
        const bool fits = strlen(words) < DESIGN_NAME_BYTES;
        cJSON_AddItemToObject(designs, fits ? words : phrase_of("change %u", i).text, find_differences(root, tree));
        cJSON_Delete(tree);
    }
    derive_drop(root, KEY_DESCRIPTION | KEY_STUDY);
    cJSON_AddItemToObject(root, "designs", designs);
    json_print(root, out);
    text_add(out, "\n");
    cJSON_Delete(root);
}
