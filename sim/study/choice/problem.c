/* What a search is about: the user's clients, goals and limits, and the regions that may get nodes. */
#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/check/consistency/pacelc.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/places/cables.h"
#include "sim/scenario/places/placement.h"
#include "sim/scenario/places/regions.h"
#include "sim/scenario/source.h"
#include "sim/study/choice/home_candidates.h"
#include "sim/study/choice/placements.h"
#include "sim/study/choice/trials.h"
#include "sim/study/choice/variants.h"

#include <stdlib.h>
#include <string.h>

/* ---- What the scenario says ---- */

static void leave_out(struct search_problem *problem, const cJSON *object, const char *key) {
    if (json_get(object, key) != NULL) {
        problem->left_out =
            phrase_of("%s%s\"%s\"", problem->left_out.text, problem->left_out.text[0] != '\0' ? " and " : "", key);
    }
}

static const cJSON *measured_of(const cJSON *root) {
    return json_get(json_get(json_get(root, "network"), "regions"), "round_trip");
}

/* A scenario that has been read no longer shows what its author left open. Mistakes are reported when it is read.
 * Returns a refusal that reading would hide behind false errors, or NULL. */
static const char *find_limits(struct search_problem *problem) {
    struct source source;
    const char *refusal = NULL;
    source_init(&source);
    if (source_load(&source, problem->path, problem->text, strlen(problem->text))) {
        for (uint32_t i = 0; i < problem->reading.set_count; i++) {
            source_apply_set(&source, "--set", problem->reading.sets[i]);
        }
        source_apply_let(&source);
        placement_write_out(source.tree, designs_target(source.tree), NULL);
        problem->has_table_file = cJSON_IsString(measured_of(source.tree));
        const cJSON *target = designs_target(source.tree), *nodes = json_get(target, "nodes");
        const bool is_count = cJSON_IsNumber(nodes) && nodes->valuedouble >= 1 && nodes->valuedouble < UINT32_MAX;
        problem->own_nodes = is_count ? (uint32_t)nodes->valuedouble : 0;
        problem->has_own_placement = json_get(target, "placement") != NULL;
        problem->has_own_regions = json_get(json_get(source.tree, "network"), "regions") != NULL;
        leave_out(problem, target, "model");
        leave_out(problem, target, "like");
        leave_out(problem, source.tree, "designs");
        leave_out(problem, source.tree, "vary");
        const char *kind = cJSON_GetStringValue(json_get(designs_next_workload(source.tree, NULL), "kind"));
        if (kind != NULL && text_is_same(kind, "feed")) {
            refusal =
                "a search designs stores of keys, and this is a feed; `spacelike why --settings` looks for changes "
                "of a feed that meet its goals";
        }
    }
    source_free(&source);
    return refusal;
}

static bool read_sample(struct search_problem *problem, const cJSON *regions, struct text *error) {
    cJSON *design =
        cJSON_Parse("{\"model\": \"raft\", \"params\": {\"reads\": \"read_index\", \"follower_reads\": true}}");
    if (problem->own_nodes == 0 || problem->own_nodes > CANDIDATE_MOST_NODES) {
        cJSON_AddNumberToObject(design, "nodes", 3);
    }
    scenario_free(problem->sample);
    problem->sample = search_read(problem, "Raft", design, regions, error);
    if (problem->sample != NULL) {
        problem->goals = problem->sample->expectations;
        problem->goal_count = problem->sample->expectation_count;
        cases_leave_out(problem->sample);
    }
    return problem->sample != NULL;
}

static uint32_t count_homes(const struct scenario *sample) {
    uint32_t count = 0;
    for (uint32_t region = 0; region < sample->network.region_count; region++) {
        count += region_clients(sample, region) > 0;
    }
    return count;
}

static const char *find_refusal(const struct search_problem *problem) {
    const struct scenario *sample = problem->sample;
    if (sample->network.link_count > 0 || sample->network.message_count > 0) {
        return "network: found \"links\" or \"messages\"; expected only the round trips of \"regions\", by which a "
               "search rules designs out";
    }
    if (sample->system_count > 1 || sample->workload_count == 0) {
        return "systems: expected a workload, and no system besides its target, which the search chooses";
    }
    for (uint32_t i = 0; i < sample->workload_count; i++) {
        const struct workload_config *workload = &sample->workloads[i];
        if (workload->client_regions == NULL || workload->client_regions[0] == CONFIG_NO_REGION) {
            return "workload.clients: expected clients by region, such as {\"us-east-1\": 5, \"eu-west-1\": 3}";
        }
        if (workload_kinds[workload->kind].family != FAMILY_REGISTERS || workload->arrivals == ARRIVALS_TRACE) {
            return "workload: expected the kind \"kv\" or \"register\", and arrivals other than a trace";
        }
    }
    for (uint32_t i = 0; i < sample->expectation_count; i++) {
        if (sample->expectations[i].seed_last != 0 || sample->expectations[i].kind == EXPECT_SOMETIMES) {
            return "expect: found \"seeds\" or \"sometimes\"; expected goals that every run must meet";
        }
    }
    if (sample->network.region_count > SEARCH_MOST_REGIONS) {
        return "network.regions: too many for a search; expected at most 255 regions and zones";
    }
    if (count_homes(sample) > SEARCH_MOST_HOMES) {
        return "workload.clients: too many regions for a search; expected clients in at most 15";
    }
    if (problem->own_nodes > CANDIDATE_MOST_NODES) {
        return "nodes: too many for a search; expected at most 7";
    }
    return problem->unit == FAILURE_OF_ZONE && region_preset_of(&sample->network) != NULL
               ? "network.regions: a preset has no zones; expected regions by name, such as [\"us-east-1\"]"
               : NULL;
}

static void find_shares(struct search_problem *problem) {
    const struct scenario *sample = problem->sample;
    double total = 0;
    for (uint32_t region = 0; region < sample->network.region_count; region++) {
        if (region_clients(sample, region) > 0) {
            region_set_add(&problem->homes, region);
        }
    }
    for (uint32_t i = 0; i < sample->workload_count; i++) {
        const struct workload_config *workload = &sample->workloads[i];
        search_add_rates(problem, workload, access_share(workload, ACCESS_READ), problem->shares[ACCESS_READ]);
        search_add_rates(problem, workload, access_share(workload, ACCESS_WRITE), problem->shares[ACCESS_WRITE]);
        /* The sample reads at followers, so it got this route unless the user chose one. */
        problem->has_own_route =
            problem->has_own_route || workload->policy.route != ROUTE_NEAREST || workload->policy.hedge > 0;
    }
    for (uint32_t home = 0; home < problem->homes.count; home++) {
        total += problem->shares[ACCESS_READ][home] + problem->shares[ACCESS_WRITE][home];
    }
    for (uint32_t home = 0; home < problem->homes.count; home++) {
        problem->shares[ACCESS_READ][home] /= total;
        problem->shares[ACCESS_WRITE][home] /= total;
    }
}

static void find_demands(struct search_problem *problem) {
    for (uint32_t i = 0; i < problem->sample->expectation_count; i++) {
        const struct expectation *goal = &problem->sample->expectations[i];
        const bool is_zero = (goal->has_high && goal->high <= 0) || (goal->has_equal && goal->equal <= 0);
        if (goal_is_of_safety(goal) || (goal->kind == EXPECT_METRIC && is_zero)) {
            problem->demands_freshness |=
                text_has_word("linearizable read.stale.share read.staleness.max", goal->subject);
            problem->demands_durability |= text_has_word("no-lost-writes write.lost", goal->subject);
        } else if (goal->kind == EXPECT_PACELC) {
            problem->demands_freshness |= pacelc_label_parts(goal->subject).is_consistent_else;
        }
    }
    problem->loses_no_write |= problem->demands_durability && problem->failover > 0;
}

/* The widest loss that the scenario must survive takes the place of the search's own demand. */
static const char *take_requirements(struct search_problem *problem) {
    const struct expectation *widest = NULL;
    for (const struct expectation *it = problem->goals; it < problem->goals + problem->goal_count; it++) {
        widest = it->kind == EXPECT_SURVIVE && (widest == NULL || it->unit > widest->unit) ? it : widest;
    }
    problem->has_cases = problem->goal_count > problem->sample->expectation_count || problem->is_failover_stated;
    problem->survives_loss = problem->is_failover_stated;
    if (widest == NULL) {
        return NULL;
    }
    if (problem->is_failover_stated || problem->failover == 0) {
        return "expect: found \"survive\"; expected no --failover, --failover-of or --no-failover besides it";
    }
    problem->survives_loss = widest->unit != LOSS_OF_NODE;
    problem->loses_no_write = widest->rpo == 0;
    problem->failover = !problem->survives_loss ? 0 : widest->rto > 0 ? widest->rto : 1;
    if (problem->survives_loss) {
        problem->unit = widest->unit == LOSS_OF_ZONE ? FAILURE_OF_ZONE : FAILURE_OF_REGION;
    }
    return NULL;
}

/* ---- Where nodes may be ---- */

static uint32_t find_name(const struct network_config *network, const char *name) {
    uint32_t region = 0;
    while (region < network->region_count && strcmp(network->regions[region], name) != 0) {
        region++;
    }
    return region;
}

/* The name under which the scenario has a cloud's region, or else the region's own. */
static const char *name_in(const struct network_config *network, const struct place *place) {
    for (uint32_t region = 0; region < network->region_count; region++) {
        if (network_region_of(network, region) == region &&
            place_of_name(network->regions[region], place->cloud) == place) {
            return network->regions[region];
        }
    }
    return place->name;
}

/* A search proposes only regions that everyone can use, and that have zones if it needs them; or the scenario's own. */
static bool is_on_offer(const struct search_problem *problem, const struct place *place) {
    const struct network_config *network = &problem->sample->network;
    if (find_name(network, name_in(network, place)) < network->region_count) {
        return true;
    }
    return !place_is_restricted(place) && (problem->unit != FAILURE_OF_ZONE || place_zones(place)[0] != '\0');
}

static void add_host(const struct search_problem *problem, const struct place *place, cJSON *names) {
    const char *name = name_in(&problem->sample->network, place);
    for (const cJSON *it = names->child; it != NULL; it = it->next) {
        if (text_is_same(it->valuestring, name)) {
            return;
        }
    }
    cJSON_AddItemToArray(names, cJSON_CreateString(name));
}

static sim_time round_trip_of(const struct place *one, const struct place *other) {
    sim_time trips[2 * 2];
    cables_estimate((const struct coordinates[]){one->at, other->at}, 2, trips);
    return trips[1];
}

static const struct place *find_neighbour(const struct search_problem *problem, const struct place *home,
                                          const struct place *taken) {
    const struct place *best = NULL;
    for (const struct place *it = places; it < places + place_count; it++) {
        if (it->cloud == home->cloud && it != home && it != taken && is_on_offer(problem, it) &&
            (best == NULL || round_trip_of(home, it) < round_trip_of(home, best))) {
            best = it;
        }
    }
    return best;
}

/* If the file lists no regions, copies may also be in the two that are nearest to each home, and where keys must stay.
 */
static void add_nearby_hosts(const struct search_problem *problem, cJSON *names) {
    const struct network_config *network = &problem->sample->network;
    cJSON *tree = derive_tree(problem->sample);
    const cJSON *goal, *name;
    for (uint32_t region = 0; region < network->region_count && !problem->has_own_regions; region++) {
        const struct place *home = place_of_name(network->regions[region], CLOUD_AWS), *near = NULL;
        for (int i = 0; i < 2 && home != NULL && problem->survives_loss && problem->unit == FAILURE_OF_REGION; i++) {
            near = find_neighbour(problem, home, near);
            add_host(problem, near, names);
        }
        cJSON_ArrayForEach(goal, json_get(tree, "expect")) {
            cJSON_ArrayForEach(name, json_get(goal, "stay_in")) {
                const struct place *listed = home != NULL ? place_of_name(name->valuestring, home->cloud) : NULL;
                if (listed != NULL) {
                    add_host(problem, listed, names);
                }
            }
        }
    }
    cJSON_Delete(tree);
}

static cJSON *name_hosts(const struct search_problem *problem) {
    const struct network_config *network = &problem->sample->network;
    cJSON *names = cJSON_CreateArray();
    if (problem->has_own_placement) {
        cJSON *tree = derive_tree(problem->sample);
        const cJSON *placement = json_get(designs_target(tree), "placement");
        for (const cJSON *it = cJSON_IsArray(placement) ? placement->child : placement; it != NULL;
             it = it != placement ? it->next : NULL) {
            cJSON_AddItemToArray(names, cJSON_Duplicate(it, false));
        }
        cJSON_Delete(tree);
    } else if (regions_cloud(network) != CLOUD_NONE) {
        for (const struct place *place = places; place < places + place_count; place++) {
            if (place->cloud == regions_cloud(network) && is_on_offer(problem, place)) {
                cJSON_AddItemToArray(names, cJSON_CreateString(name_in(network, place)));
            }
        }
    } else {
        for (uint32_t region = 0; region < network->region_count; region++) {
            if (network_region_of(network, region) == region) {
                cJSON_AddItemToArray(names, cJSON_CreateString(network->regions[region]));
            }
        }
        add_nearby_hosts(problem, names);
    }
    return names;
}

static void add_with_zones(const struct search_problem *problem, const char *name, cJSON *names) {
    const struct network_config *network = &problem->sample->network;
    const uint32_t region = find_name(network, name);
    cJSON_AddItemToArray(names, cJSON_CreateString(name));
    const bool has_zones =
        region < network->region_count && region_has_zones(network, network_region_of(network, region));
    if (problem->unit == FAILURE_OF_ZONE && !has_zones) { /* one zone brings the others */
        const struct zone_style style = zone_style_of(name);
        cJSON_AddItemToArray(names,
                             cJSON_CreateString(phrase_of("%s%s%c", name, style.separator, style.signs[0]).text));
    }
}

/* From now on, scenarios get the sample's measured round trips, and do not read the table's file. */
static void keep_round_trips(struct search_problem *problem) {
    if (!problem->has_table_file || problem->round_trips.length > 0) {
        return;
    }
    cJSON *tree = derive_tree(problem->sample);
    if (measured_of(tree) != NULL) {
        text_add(&problem->round_trips, "network.regions.round_trip=");
        json_print(measured_of(tree), &problem->round_trips);
    }
    cJSON_Delete(tree);
}

/* Reads the sample again, with all regions and zones that the search needs. */
static bool widen_sample(struct search_problem *problem, const cJSON *hosts, struct text *error) {
    cJSON *names = cJSON_CreateArray();
    const cJSON *const lists[] = {problem->own_regions, hosts};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        for (const cJSON *it = lists[i]->child; it != NULL; it = it->next) {
            add_with_zones(problem, it->valuestring, names);
        }
    }
    const struct network_config *network = &problem->sample->network;
    const cJSON *added = names->child;
    while (added != NULL && find_name(network, added->valuestring) < network->region_count) {
        added = added->next;
    }
    if (added == NULL) { /* otherwise, the table may have rows that the sample lacks */
        keep_round_trips(problem);
    }
    const bool is_read = read_sample(problem, names, error);
    if (is_read) {
        keep_round_trips(problem);
    }
    cJSON_Delete(names);
    return is_read;
}

static void find_hosts_and_cuts(struct search_problem *problem, const cJSON *hosts) {
    const struct network_config *network = &problem->sample->network;
    struct region_set busy = {0};
    for (const cJSON *it = hosts->child; it != NULL; it = it->next) {
        region_set_add(&problem->hosts, find_name(network, it->valuestring));
    }
    for (uint32_t home = 0; home < problem->homes.count; home++) {
        region_set_add(&busy, network_region_of(network, problem->homes.items[home]));
    }
    region_set_sort(problem, &problem->hosts);
    problem->all_hosts = problem->hosts;
    problem->hosts.count = 0;
    for (uint32_t i = 0; i < problem->all_hosts.count; i++) {
        if (search_may_store(problem, problem->all_hosts.items[i], CONFIG_NO_REGION)) {
            region_set_add(&problem->hosts, problem->all_hosts.items[i]);
        }
    }
    problem->hosts = problem->hosts.count > 0 ? problem->hosts : problem->all_hosts; /* for the nearest miss */
    region_set_sort(problem, &busy);
    for (uint32_t i = 0; i < busy.count; i++) {
        for (uint32_t cut = 0; cut < network->region_count; cut++) {
            if (network_region_of(network, cut) == busy.items[i] &&
                (cut != busy.items[i]) == (problem->unit == FAILURE_OF_ZONE)) {
                region_set_add(&problem->cuts, cut);
            }
        }
    }
}

static void find_distances(struct search_problem *problem) {
    const struct network_config *network = &problem->sample->network;
    const size_t pairs = (size_t)network->region_count * network->region_count;
    const double jitter_s = dist_is_constant(&network->region_jitter) ? dist_mean(&network->region_jitter) / 1e9 : 0;
    problem->one_way_s = memory_new(pairs, sizeof *problem->one_way_s);
    for (size_t i = 0; i < pairs; i++) {
        problem->one_way_s[i] = (double)network->round_trip[i] / 2e9 + jitter_s;
    }
}

/* ---- Candidates ---- */

/* The cut has none of the scenario's own faults, which may void a claim. */
static bool keeps_claim(const struct scenario *design, const struct scenario *cut, const char *check) {
    return claimed_holds(cut, check) && choice_meets_conditions(design, check);
}

static void ask_model(const struct search_problem *problem, struct variant *variant) {
    const struct candidate spread = placements_spread(problem, variant);
    struct scenario *design = candidate_scenario(problem, &spread, NULL);
    struct scenario *cut = design != NULL ? candidate_cut(problem, design, problem->cuts.items[0]) : NULL;
    variant->is_valid = cut != NULL;
    if (cut != NULL) {
        variant->is_never_stale = keeps_claim(design, cut, "linearizable");
        variant->keeps_demands =
            !problem->demands_freshness && (!problem->demands_durability || claimed_holds(cut, "no-lost-writes"));
        for (uint32_t i = 0; i < cut->expectation_count; i++) {
            variant->keeps_demands = variant->keeps_demands && claimed_or_implied(cut, cut->expectations[i].subject);
        }
        variant->keeps_demands = variant->keeps_demands || variant->is_never_stale; /* that implies the others */
        variant->keeps_demands &= !problem->loses_no_write || !survival_of(design).can_lose_writes;
        variant->machines = design->node_count;
    }
    scenario_free(cut);
    scenario_free(design);
}

static void list_candidates(struct search_problem *problem) {
    const uint32_t with_users = placements_with_users(problem).count;
    if (problem->own_nodes > 0) {
        variants_add(problem, problem->own_nodes, false);
    } else {
        variants_add(problem, 3, false);
        variants_add(problem, 5, false);
        if (with_users > 1 && with_users != 3 && with_users != 5 && with_users <= CANDIDATE_MOST_NODES) {
            variants_add(problem, with_users, true);
        }
    }
    home_variants_add(problem);
    for (struct variant *variant = problem->variants; variant < problem->variants + problem->variant_count; variant++) {
        ask_model(problem, variant);
        if (variant->is_valid) {
            placements_add(problem, variant);
        }
    }
}

static bool refuse(const struct search_problem *problem, const char *refusal, struct text *error) {
    if (refusal != NULL) {
        text_add(error, "%s: %s\n", problem->path, refusal);
    }
    return refusal != NULL;
}

static enum failure_unit usual_unit(const struct scenario *sample) {
    const struct network_config *network = &sample->network;
    struct region_set busy = {0};
    uint32_t regions = 0;
    for (uint32_t region = 0; region < network->region_count; region++) {
        regions += network_region_of(network, region) == region;
        if (region_clients(sample, region) > 0) {
            region_set_add(&busy, network_region_of(network, region));
        }
    }
    if (busy.count == 1 && region_has_zones(network, busy.items[0])) {
        return FAILURE_OF_ZONE;
    }
    return regions == 1 && regions_cloud(network) == CLOUD_NONE ? FAILURE_OF_ZONE : FAILURE_OF_REGION;
}

bool search_problem_open(struct search_problem *problem, struct text *error) {
    if (refuse(problem, find_limits(problem), error) || !read_sample(problem, NULL, error) ||
        refuse(problem, take_requirements(problem), error) || refuse(problem, find_refusal(problem), error)) {
        return false;
    }
    const struct network_config *own = &problem->sample->network;
    problem->unit = problem->unit == FAILURE_USUAL ? usual_unit(problem->sample) : problem->unit;
    problem->own_regions = cJSON_CreateStringArray(own->regions, (int)own->region_count);
    cJSON *hosts = name_hosts(problem);
    const bool is_read = widen_sample(problem, hosts, error) && !refuse(problem, find_refusal(problem), error);
    if (is_read) {
        choice_setting_add(&problem->setting, problem->sample);
        find_shares(problem);
        find_demands(problem);
        find_hosts_and_cuts(problem, hosts);
        find_distances(problem);
    }
    cJSON_Delete(hosts);
    if (is_read && problem->cuts.count > 0) {
        list_candidates(problem);
        problem->survivable_faults = trial_survivable_faults(problem);
    }
    return is_read && !refuse(problem,
                              problem->candidate_count == 0
                                  ? "no design is valid in this scenario; expected one that suits 3 or 5 nodes"
                                  : NULL,
                              error);
}

void search_problem_close(struct search_problem *problem) {
    scenario_free(problem->sample);
    cJSON_Delete(problem->own_regions);
    text_free(&problem->round_trips);
    free(problem->one_way_s);
    free(problem->variants);
    free(problem->candidates);
}
