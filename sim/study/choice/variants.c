#include "sim/study/choice/variants.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/measure/metric_name.h"

#include <stdlib.h>
#include <string.h>

struct listing {
    struct design_wish wish; /* first, so that `add` finds the listing */
    struct search_problem *problem;
    const struct model *model;
    bool stays_with_users;
};

static uint32_t or_majority(uint32_t quorum, uint32_t nodes) {
    return quorum > 0 ? quorum : nodes / 2 + 1;
}

static void add(struct design_wish *wish, const struct design_offer *offer) {
    const struct listing *listing = (const struct listing *)wish;
    struct search_problem *problem = listing->problem;
    cJSON *params = cJSON_Parse(phrase_of("{%.*s}", (int)sizeof offer->params, offer->params).text);
    problem->variants = memory_grow(problem->variants, problem->variant_count, sizeof *problem->variants);
    problem->variants[problem->variant_count++] = (struct variant){
        .model = listing->model->name,
        .name = phrase_of("%.*s", (int)sizeof offer->name, offer->name),
        .params = phrase_of("%.*s", (int)sizeof offer->params, offer->params),
        .nodes = wish->nodes,
        .has_leader = listing->model->has_leader,
        .stays_with_users = listing->stays_with_users,
        .has_holders = json_get(params, "read_leases") != NULL,
        .has_witness = json_get(params, "witnesses") != NULL,
        .read_path = offer->read_path,
        .quorums = {or_majority(offer->read_quorum, wish->nodes), or_majority(offer->write_quorum, wish->nodes)},
        .syncs = {offer->read_syncs, offer->write_syncs},
        .staying_quorum = or_majority(offer->staying_quorum, wish->nodes),
        .electing_quorum = or_majority(offer->electing_quorum, wish->nodes)};
    cJSON_Delete(params);
}

/* 0: no goal says. */
static sim_time allowed_staleness(const struct scenario *scenario) {
    for (const struct expectation *goal = scenario->expectations;
         goal < scenario->expectations + scenario->expectation_count; goal++) {
        if (goal->kind == EXPECT_CHECK && strcmp(goal->subject, "bounded-staleness") == 0 && goal->within > 0) {
            return goal->within < 3600 * SIM_SECOND ? goal->within : 3600 * SIM_SECOND; /* the longest bound */
        }
        if (goal->kind == EXPECT_METRIC && metric_name_of(goal->subject).first == METRIC_READ &&
            metric_has_word(goal->subject, METRIC_STALENESS) && goal->has_high && goal->high >= 0.001 &&
            goal->high <= 3600) {
            return (sim_time)(goal->high * 1e6) * SIM_MICROSECOND;
        }
    }
    return 0;
}

static int compare_ranks(const void *a, const void *b) {
    const struct model *first = *(const struct model *const *)a, *second = *(const struct model *const *)b;
    if (first->offer_rank != second->offer_rank) {
        return first->offer_rank < second->offer_rank ? -1 : 1;
    }
    return strcmp(first->name, second->name);
}

void variants_add(struct search_problem *problem, uint32_t nodes, bool stays_with_users) {
    const struct model_list *known = problem->reading.models;
    const struct model **models = (const struct model **)memory_new(known->count, sizeof *models);
    memcpy((void *)models, (const void *)known->models, known->count * sizeof *models);
    qsort((void *)models, known->count, sizeof *models, compare_ranks);
    for (uint32_t i = 0; i < known->count; i++) {
        struct listing listing = {
            {nodes, allowed_staleness(problem->sample), add}, problem, models[i], stays_with_users};
        if (models[i]->offer != NULL) {
            models[i]->offer(&listing.wish);
        }
    }
    free((void *)models);
}
