/* What models claim in a drawn scenario: which faults they tolerate, where a claim ends, and which checks are expected
 * to hold. */
#include "sim/base/hash.h"
#include "sim/check/checks.h"
#include "sim/check/law_checks.h"
#include "sim/check/own_checks.h"
#include "sim/check/progress/changes.h"
#include "sim/format/json.h"
#include "sim/judge/claims.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/derive.h"
#include "sim/search/hunt/bounded/bounded_faults.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdlib.h>
#include <string.h>

/* ---- Allowed faults, and expectations ---- */

static bool is_word(const char *name, const char *word, size_t length) {
    return name[0] == word[0] && strncmp(name, word, length) == 0 && name[length] == '\0';
}

/* The kind with this name; FAULT_KIND_COUNT if there is none. The search begins at `first`, and wraps around. */
static uint32_t find_kind(const char *word, size_t length, uint32_t first) {
    for (uint32_t i = first; i < first + FAULT_KIND_COUNT; i++) {
        const uint32_t kind = i < FAULT_KIND_COUNT ? i : i - FAULT_KIND_COUNT;
        if (is_word(fault_kinds[kind].name, word, length)) {
            return kind;
        }
    }
    return FAULT_KIND_COUNT;
}

/* The hunted fault kinds in a list of names, as bits; UINT32_MAX means no limit. Most lists are in the order of the
 * table, so each name is found soon after the previous one. */
static uint32_t kinds_of(const char *names, bool with_milder) {
    if (strcmp(names, "*") == 0) {
        return UINT32_MAX;
    }
    uint64_t named = 0;
    uint32_t kinds = 0, last = 0;
    const char *word;
    size_t length;
    while ((word = swarm_next_setting(&names, &length)) != NULL) {
        last = find_kind(word, length, last);
        named |= UINT64_C(1) << last;
    }
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        const char *harder = with_milder ? fault_kinds[kind].milder_than : NULL;
        const uint32_t covering = harder != NULL ? find_kind(harder, strlen(harder), 0) : kind;
        if (((named >> kind | named >> covering) & 1) != 0 && !fault_kinds[kind].is_never_hunted) {
            kinds |= 1u << kind;
        }
    }
    return kinds;
}

static uint32_t kinds_named(const char *names) {
    return kinds_of(names, false);
}

/* The last answers of swarm_kinds_borne, which each seed asks hundreds of times. */
enum { KEPT_CLAIMS = 61 };
static struct {
    const char *faults;
    uint32_t kinds;
} borne[KEPT_CLAIMS];

uint32_t swarm_kinds_borne(const struct claim *claim) {
    const size_t at = (uintptr_t)claim->faults % KEPT_CLAIMS;
    if (borne[at].faults != claim->faults) {
        borne[at].faults = claim->faults;
        borne[at].kinds = kinds_of(claim->faults, true);
    }
    return borne[at].kinds;
}

/* The kinds of faults that change the members of a system. */
static uint32_t kinds_on_members(void) {
    uint32_t kinds = 0;
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        kinds |= fault_kinds[kind].acts_on == FAULT_ON_MEMBERS ? 1u << kind : 0;
    }
    return kinds;
}

bool swarm_is_extension(const struct model *model, const struct claim *claim) {
    const struct claim *first = check_claimed_by(model, claim->check);
    if (first == claim && (swarm_kinds_borne(claim) & ~swarm_kinds_borne(model->claims) & kinds_on_members()) != 0) {
        return changes_are_needed_by(check_find(claim->check)); /* it has no claim without changes to repeat */
    }
    return first != claim && (swarm_kinds_borne(claim) & ~swarm_kinds_borne(first) & kinds_on_members()) != 0;
}

bool swarm_tests_extension(const struct swarm *swarm) {
    return swarm->wanted != NULL && swarm_is_extension(swarm->options->model, swarm->wanted);
}

/* `draft` is the scenario without faults: its systems have the parameters that were drawn. */
static bool stands(const struct scenario *draft, uint32_t system, const struct claim *claim) {
    const struct system_config *config = &draft->systems[system];
    return config->model->claim_stands == NULL || config->model->claim_stands(claim, config->params, config->nodes);
}

/* The faults under which a system makes at least one claim. */
static uint32_t faults_of_claims(const struct scenario *draft, uint32_t system) {
    uint32_t any = 0;
    const char *last = "";
    for (const struct claim *claim = draft->systems[system].model->claims; claim != NULL && claim->check != NULL;
         claim++) {
        if (strcmp(claim->faults, last) != 0 && stands(draft, system, claim) && /* most claims have the same list */
            !swarm_is_extension(draft->systems[system].model, claim)) {
            any |= swarm_kinds_borne(claim);
            last = claim->faults;
        }
    }
    return any;
}

/* ---- Claims of the models ---- */

/* A check of what clients see concerns the system that they call, not its dependencies. So does a check of timing: it
 * judges all systems at once, and a dependency's stable leader says nothing about that of its user. */
static bool is_about(const struct swarm *swarm, uint32_t system, const char *name) {
    const struct check *check = check_find(name);
    return swarm->options->model == NULL || system == 0 || check == NULL ||
           (check->evidence == CHECK_PROBES && !check->is_timely);
}

/* A claim that tolerates fewer faults than others is judged in some seeds, which omit the faults that it does not
 * tolerate, and is ignored in the rest. Claims that tolerate the same faults are chosen together; otherwise hardly any
 * seed would have the other faults. The claim under test faces all faults that it tolerates. */
static bool is_claimed(const struct swarm *swarm, const struct scenario *draft, uint32_t system,
                       const struct claim *claim) {
    if (!stands(draft, system, claim)) {
        return false;
    }
    bool is_of_wanted = swarm->wanted != NULL && system == 0;
    if (is_of_wanted && (swarm_kinds_borne(swarm->wanted) & ~swarm_kinds_borne(claim)) != 0) {
        return false;
    }
    if (swarm_is_extension(draft->systems[system].model, claim)) {
        return is_of_wanted && swarm_tests_extension(swarm);
    }
    struct draw draw = swarm_topic(swarm, claim->faults);
    if (claim == swarm->wanted || swarm_chance(&draw, 0.5)) {
        return true;
    }
    return (faults_of_claims(draft, system) & ~swarm_kinds_borne(claim)) == 0;
}

/* Faults that can hit any machine. */
static uint32_t common_kinds(void) {
    uint32_t common = 0;
    for (uint32_t i = 0; i < fault_hunted_count(); i++) {
        enum fault_kind kind = fault_hunted(i);
        common |= fault_harms(kind, HARM_COMMON) ? 1u << kind : 0;
    }
    return common;
}

/* The faults that the claims list. Without claims, all faults are allowed except those that break any machine. */
static uint32_t tolerated_by(const struct swarm *swarm, const struct scenario *draft, uint32_t system) {
    const struct model *model = draft->systems[system].model;
    uint32_t all = UINT32_MAX;
    const char *last = NULL; /* most claims have the same list, which need not be read again */
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        if (claim->faults != last && is_claimed(swarm, draft, system, claim)) {
            all &= swarm_kinds_borne(claim);
            last = claim->faults;
        }
    }
    return all == UINT32_MAX ? common_kinds() : all;
}

#define DRIFT_OF_NO_CONSEQUENCE 1000 /* drift in parts per million, for a model that does not rely on clocks */

static bool system_claims(const struct swarm *swarm, const struct scenario *draft, uint32_t system, const char *check) {
    system = claimed_maker(draft, system, check);
    for (const struct claim *claim = draft->systems[system].model->claims; claim != NULL && claim->check != NULL;
         claim++) {
        if (text_is_same(claim->check, check) && is_claimed(swarm, draft, system, claim)) {
            return true;
        }
    }
    return false;
}

/* Whether all systems that clients call in the given scenario make this claim. */
static bool all_asked_claim(const struct swarm *swarm, const struct scenario *draft, const char *check) {
    for (uint32_t w = 0; w < draft->workload_count; w++) {
        if (!system_claims(swarm, draft, draft->workloads[w].target, check)) {
            return false;
        }
    }
    return draft->workload_count > 0 && !claimed_is_bypassed(draft, check);
}

static bool claims(const struct swarm *swarm, const struct scenario *draft, const char *check) {
    if (swarm->options->model == NULL && claimed_is_to_clients(check)) {
        return all_asked_claim(swarm, draft, check);
    }
    for (uint32_t i = 0; i < draft->system_count; i++) {
        if (is_about(swarm, i, check) && system_claims(swarm, draft, i, check)) {
            return true;
        }
    }
    return false;
}

bool swarm_claims_check(const struct swarm *swarm, const struct scenario *draft, const char *check) {
    return claims(swarm, draft, check);
}

bool swarm_claims_what_needs(const struct swarm *swarm, const struct scenario *draft, enum check_need need) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->needs == need && claims(swarm, draft, check->name)) {
            return true;
        }
    }
    return false;
}

static bool may_be_edge(const struct model *model, const struct boundary *boundary) {
    bool is_within = boundary->faults != NULL && !text_has_word(boundary->faults, SPACELIKE_OF_CLIENTS);
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        is_within = is_within && (kinds_named(boundary->faults) & ~swarm_kinds_borne(claim)) == 0;
    }
    return is_within;
}

/* A claim holds with the smallest margin near its boundary, so some seeds go close to one without crossing it. */
void swarm_choose_edge(struct swarm *swarm) {
    const struct model *model = swarm->options->model;
    struct draw draw = swarm_topic(swarm, "edge");
    const struct profile *profile = swarm->profile;
    const bool is_busy =
        profile->combines || profile->has_many_clients || profile->draw_load != NULL || profile->ending != ENDING_NONE;
    const bool stays = model == NULL || swarm->options->boundary != NULL || is_busy || !swarm_chance(&draw, 0.33);
    uint64_t count = 0, number = 0;
    for (const struct boundary *each = stays ? NULL : model->boundaries; each != NULL && each->check != NULL; each++) {
        bool is_out = (swarm->no_edges & UINT64_C(1) << number++ % 64) != 0;
        if (!is_out && may_be_edge(model, each) && draw_below(&draw, ++count) == 0) {
            swarm->edge = each;
        }
    }
}

/* If the parameters void the claim, its boundary cannot be approached, so another one is chosen. */
bool swarm_is_at_edge(struct swarm *swarm, const struct scenario *draft) {
    if (swarm->edge == NULL || claims(swarm, draft, swarm->edge->check)) {
        return true;
    }
    swarm->no_edges |= UINT64_C(1) << (uint64_t)(swarm->edge - swarm->options->model->boundaries) % 64;
    swarm->edge = NULL;
    swarm_choose_edge(swarm);
    return false;
}

static bool is_basic(const struct swarm *swarm, const struct claim *claim) {
    return !swarm_is_extension(swarm->options->model, claim);
}

static bool is_extension(const struct swarm *swarm, const struct claim *claim) {
    return !is_basic(swarm, claim);
}

static bool needs_profile(const struct swarm *swarm, const struct claim *claim) {
    const struct check *check = check_find(claim->check);
    return is_basic(swarm, claim) && check != NULL && check->needs == swarm->profile->need;
}

/* Few checks are judged under replacements, so those keep their own small share of the seeds. */
static bool bears_changes(const struct swarm *swarm, const struct claim *claim) {
    (void)swarm;
    const uint32_t kinds = swarm_kinds_borne(claim);
    return (kinds & kinds_on_members()) != 0 && (kinds & 1u << FAULT_REPLACE) == 0;
}

static void draw_wanted(struct swarm *swarm, struct draw *draw,
                        bool (*suits)(const struct swarm *swarm, const struct claim *claim)) {
    const struct model *model = swarm->options->model;
    uint64_t count = 0;
    for (const struct claim *each = model->claims; each != NULL && each->check != NULL; each++) {
        const struct check *check = check_find(each->check);
        const bool is_judged = check == NULL || (!check->is_supporting && profile_can_judge(swarm->profile, check));
        if (is_judged && suits(swarm, each) && draw_below(draw, ++count) == 0) {
            swarm->wanted = each;
        }
    }
}

static bool bears_crashes(const struct swarm *swarm, const struct claim *claim) {
    return is_basic(swarm, claim) && (swarm_kinds_borne(claim) & 1u << FAULT_CRASH) != 0;
}

/* Random parameters void most of a model's claims, different ones in each seed. So half of the seeds choose one claim
 * to test. A few choose an extension instead; they judge none of the claims that it does not extend. */
void swarm_choose_claim(struct swarm *swarm) {
    const struct swarm_options *options = swarm->options;
    if (options->model == NULL || options->boundary != NULL || swarm->edge != NULL) {
        return;
    }
    struct draw draw = swarm_topic(swarm, "claim"), rare = swarm_topic(swarm, "extension");
    if (swarm->profile->ending != ENDING_NONE) { /* it always tests the claim that its ending demands */
        draw_wanted(swarm, &draw, is_basic);
        draw_wanted(swarm, &draw, bears_crashes);
        if (swarm_chance(&rare, 0.2)) {
            draw_wanted(swarm, &rare, is_extension);
        }
        return;
    }
    if (!swarm_chance(&draw, 0.5)) {
        const bool is_for_profile = swarm->profile->need != CHECK_NEEDS_NOTHING && swarm_chance(&draw, 0.5);
        draw_wanted(swarm, &draw, is_for_profile ? needs_profile : is_basic);
    }
    const bool changes = swarm->profile->combines || swarm->profile->copies;
    if (swarm_is_plain(options) && !options->goes_beyond && swarm_chance(&rare, 0.1)) {
        draw_wanted(swarm, &rare, is_extension);
    } else if (changes && !options->goes_beyond && swarm_chance(&rare, 0.7)) {
        draw_wanted(swarm, &rare, bears_changes);
    }
}

/* Not every run is long enough to judge claims about time. If these parameters leave only such claims, while other
 * parameters would leave more, there may be nothing to judge. */
static bool claims_too_little(const struct scenario *draft) {
    bool has_more = false;
    for (const struct claim *claim = draft->systems[0].model->claims; claim != NULL && claim->check != NULL; claim++) {
        const struct check *check = check_find(claim->check);
        bool is_lasting = check != NULL && !check->is_timely && !check->is_supporting;
        if (is_lasting && stands(draft, 0, claim)) {
            return false;
        }
        has_more = has_more || is_lasting;
    }
    return has_more;
}

/* The user's settings may void the chosen claim in every draw. */
bool swarm_has_claim(struct swarm *swarm, const struct scenario *draft) {
    bool is_hopeful = swarm->attempt < SWARM_MOST_ATTEMPTS / 2 && swarm->options->model != NULL && swarm->tried == NULL;
    swarm->wanted = is_hopeful ? swarm->wanted : NULL;
    return swarm->wanted != NULL ? stands(draft, 0, swarm->wanted)
                                 : !is_hopeful || swarm->options->boundary != NULL || !claims_too_little(draft);
}

double swarm_preset_drift_bound(const struct model *model) {
    const struct parameter *parameter = claimed_drift_parameter(model);
    return parameter != NULL ? atof(parameter->preset) : DRIFT_OF_NO_CONSEQUENCE;
}

static double drift_bound(const struct system_config *system) {
    double bound;
    return claimed_drift_bound(system, &bound) ? bound : DRIFT_OF_NO_CONSEQUENCE;
}

bool swarm_drifts_beyond(const struct swarm *swarm) {
    const struct boundary *boundary = swarm->options->boundary;
    const char *faults = boundary != NULL ? boundary->faults : NULL;
    return swarm->options->goes_beyond || (faults != NULL && (kinds_named(faults) & 1u << FAULT_CLOCK_DRIFT) != 0);
}

void swarm_allow_drift(struct swarm *swarm, double bound) {
    const double within = 0.8, beyond = 900000; /* `beyond` makes a clock up to ten times slower */
    double most = within * bound;
    swarm->drift_ppm = swarm_drifts_beyond(swarm) && most < beyond ? beyond : most;
}

/* If writes are acknowledged before they are durable, a power failure has the same effect as a disk that lies about
 * syncs. */
static uint32_t lost_with_power(const struct system_config *system, uint32_t tolerated) {
    bool bears_lies = (tolerated & 1u << FAULT_LYING_SYNC) != 0;
    return system->disk_delay > 0 && !bears_lies ? 1u << FAULT_CRASH | 1u << FAULT_TORN_WRITE : 0;
}

/* The fault kinds that a scenario with these systems can have. */
static uint32_t kinds_understood(const struct scenario *draft) {
    uint32_t understood = 0;
    for (uint32_t i = 0; i < draft->system_count; i++) {
        for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
            understood |= fault_is_understood(draft->systems[i].model, (enum fault_kind)kind) ? 1u << kind : 0;
        }
    }
    return understood;
}

uint32_t swarm_find_covered(const struct scenario *scenario) {
    uint32_t covered = UINT32_MAX;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const uint32_t claimed = faults_of_claims(scenario, i);
        const uint32_t tolerated = claimed == 0 || claimed == UINT32_MAX ? common_kinds() : claimed;
        covered &= tolerated & ~lost_with_power(&scenario->systems[i], tolerated);
    }
    return covered;
}

static bool expects_safety(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        const struct check *check = it->kind == EXPECT_CHECK ? check_find(it->subject) : NULL;
        const bool is_hunted = !it->is_violated && !it->is_for_own_faults && (it->seed_last == 0 || it->about != NULL);
        if (check != NULL && !check->is_timely && is_hunted) {
            return true;
        }
    }
    return false;
}

/* The author of a program names its faults in the parameter "survives". */
uint32_t swarm_find_demanded(const struct scenario *scenario) {
    const uint32_t ordinary = 1u << FAULT_CRASH | 1u << FAULT_PAUSE | 1u << FAULT_PARTITION | 1u << FAULT_DEGRADE;
    if (scenario_has_programs(scenario)) {
        return 0;
    }
    return (expects_safety(scenario) ? ordinary : 1u << FAULT_CRASH) & ~swarm_find_covered(scenario);
}

/* Such a seed may draw the demanded kinds, and so judges only the expected checks of safety, and losses. The others
 * test claims. */
bool swarm_is_demanding(const struct swarm_options *options, uint64_t seed) {
    return options->demanded != 0 && seed % 2 == 1 && seed % SWARM_OWN_TURN != 0;
}

enum fault_kind swarm_find_beyond(const struct swarm_options *options, uint64_t seed) {
    struct text errors = {0};
    struct scenario *drawn = swarm_is_demanding(options, seed) ? swarm_draw(options, seed, &errors) : NULL;
    enum fault_kind found = FAULT_KIND_COUNT;
    for (uint32_t i = 0; drawn != NULL && i < drawn->fault_count; i++) {
        if ((options->demanded & 1u << drawn->faults[i].kind) != 0) {
            found = drawn->faults[i].kind;
        }
    }
    scenario_free(drawn);
    text_free(&errors);
    return found;
}

double swarm_find_drift_ppm(const struct scenario *scenario) {
    double least = 1e9;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const double bound = drift_bound(&scenario->systems[i]);
        least = bound < least ? bound : least;
    }
    return least;
}

void swarm_find_limits(struct swarm *swarm, const struct scenario *draft) {
    swarm->allowed = ~swarm->forbidden;
    for (uint32_t i = 0; i < swarm->system_count; i++) {
        uint32_t tolerated = tolerated_by(swarm, draft, i);
        swarm->allowed &= tolerated & ~lost_with_power(&draft->systems[i], tolerated);
    }
    if (swarm_is_demanding(swarm->options, swarm->seed)) {
        swarm->allowed |= swarm->options->demanded;
    }
    const struct boundary *boundary = swarm->edge != NULL ? swarm->edge : swarm->options->boundary;
    swarm_allow_drift(swarm, swarm_find_drift_ppm(draft));
    swarm->forced = boundary != NULL && boundary->faults != NULL ? kinds_named(boundary->faults) : 0;
    swarm->allowed = swarm->options->goes_beyond ? kinds_understood(draft) : swarm->allowed | swarm->forced;
}

static bool is_about_design(const cJSON *expectation) {
    return json_get(expectation, "check") != NULL &&
           (json_get(expectation, "of") != NULL || json_get(expectation, "in") != NULL);
}

static bool expects_violation(const cJSON *expectation) {
    const cJSON *is = json_get(expectation, "is");
    return cJSON_IsString(is) && strcmp(is->valuestring, "violated") == 0;
}

static bool is_for_own_faults(const cJSON *expectation) {
    return cJSON_IsTrue(json_get(expectation, "only_own_faults"));
}

/* No model knows what a design promises, so the checks of its endpoints and tables apply under all faults and seeds. */
static void add_checks_of_design(const cJSON *given, cJSON *expect) {
    const cJSON *item;
    cJSON_ArrayForEach(item, given) {
        if (is_about_design(item) && !expects_violation(item) && !is_for_own_faults(item)) {
            cJSON *copy = cJSON_Duplicate(item, true);
            cJSON_DeleteItemFromObjectCaseSensitive(copy, "seeds");
            cJSON_AddItemToArray(expect, copy);
        }
    }
}

const cJSON *swarm_find_given(const cJSON *given, const char *name) {
    const cJSON *item, *found = NULL;
    cJSON_ArrayForEach(item, given) {
        const cJSON *check = json_get(item, "check");
        bool is_it = cJSON_IsString(check) && strcmp(check->valuestring, name) == 0 && !is_about_design(item);
        found = found == NULL && is_it && !is_for_own_faults(item) ? item : found;
    }
    return found;
}

bool swarm_expects_what_needs(const cJSON *expected, enum check_need need) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->needs == need && swarm_find_given(expected, check->name) != NULL) {
            return true;
        }
    }
    return false;
}

bool swarm_has_to_end(const struct check *check) {
    return check->is_timely || check->needs == CHECK_NEEDS_SILENCE || check->needs == CHECK_NEEDS_CATCHING_UP;
}

static bool changes_members(const struct swarm *swarm) {
    for (uint32_t left = kinds_on_members(); left != 0; left &= left - 1) {
        if (swarm_has_kind(json_get(swarm->root, "faults"), (enum fault_kind)__builtin_ctz(left))) {
            return true;
        }
    }
    return false;
}

static bool has_room_in_ending(const struct swarm *swarm, const struct check *check) {
    const bool serves = swarm->profile->ending == ENDING_SERVES;
    switch (check->needs) {
    case CHECK_NEEDS_NOTHING:
        return (!check->is_eventual || check_is_own(check)) && (!serves || strcmp(check->name, "exactly-once") != 0);
    case CHECK_NEEDS_LASTING_CUT:
    case CHECK_NEEDS_ENDING:
        return serves;
    case CHECK_NEEDS_SILENCE:
        return !serves || check->family == CHECK_FEEDS;
    case CHECK_NEEDS_CATCHING_UP:
        return !serves;
    default:
        return false;
    }
}

/* Whether this seed's run leaves the check something to judge. */
static bool has_room(const struct swarm *swarm, const struct check *check) {
    if ((swarm->has_odd_value && swarm_has_to_end(check)) || !bounded_faults_allow(swarm, check->name)) {
        return false;
    }
    const bool has_ending = swarm->profile->ending != ENDING_NONE;
    if (!has_ending && check->needs == CHECK_NEEDS_ENDING) {
        return false;
    }
    if (!has_ending && check->needs == CHECK_NEEDS_LASTING_CUT) {
        return swarm->options->model == NULL || (swarm->cuts_for_good && !swarm->is_overloaded);
    }
    if (swarm->cuts_for_good && (check->needs != CHECK_NEEDS_NOTHING || check->is_eventual)) {
        return false;
    }
    /* All deletions write the same value, so the search for one order of all operations cannot tell which was read. */
    bool has_deletions = json_get(json_get(derive_workload(swarm->root, 0), "mix"), "delete") != NULL;
    if (has_deletions && swarm->options->model != NULL && strcmp(check->name, "sequential") == 0) {
        return false;
    }
    if (has_ending) {
        return has_room_in_ending(swarm, check);
    }
    /* The final values of counters come from a leader, too. */
    switch (strcmp(check->name, "exactly-once") == 0 ? CHECK_NEEDS_OFFICE : check->needs) {
    case CHECK_NEEDS_SILENCE:
        return !check->is_timely || !swarm->is_overloaded;
    case CHECK_NEEDS_RECOVERY:
        return !swarm->is_overloaded && !swarm->is_rare && !swarm->loses_node;
    case CHECK_NEEDS_PATIENCE:
        return swarm_is_patient(swarm) && !swarm->is_overloaded && !swarm->loses_node;
    case CHECK_NEEDS_CATCHING_UP:
        return !swarm->profile->has_many_clients;
    case CHECK_NEEDS_LULL:
        return !swarm->profile->delays_heartbeats || swarm->options->model == NULL;
    case CHECK_NEEDS_LOSS:
        return swarm->loses_node;
    case CHECK_NEEDS_OFFICE:
        return !swarm->profile->stops_clients_early || !swarm_has_leader(swarm);
    default:
        return true;
    }
}

/* Nobody has left room at the end of the run for checks that the author does not ask for, or met their conditions. */
static bool is_claimed_under_own_faults(const struct scenario *draft, const struct check *check, bool is_asked) {
    if (!is_asked && (check->is_eventual || check->needs != CHECK_NEEDS_NOTHING)) {
        return false;
    }
    for (uint32_t i = 0; !is_asked && i < draft->system_count; i++) {
        if (assumption_broken_by(draft, check, i) != ASSUMES_NOTHING) {
            return false;
        }
    }
    return claimed_holds(draft, check->name);
}

/* The laws hold under all faults that a claim bears. But one may break before a violation that is expected. */
static void add_laws(const struct scenario *draft, cJSON *expect) {
    const cJSON *item;
    cJSON_ArrayForEach(item, expect) {
        if (expects_violation(item)) {
            return;
        }
    }
    for (const struct check *row = checks; row->name != NULL; row++) {
        if (check_is_law_of(row, draft->systems, draft->system_count) && swarm_find_given(expect, row->name) == NULL) {
            cJSON *law = cJSON_CreateObject();
            cJSON_AddStringToObject(law, "check", row->name);
            cJSON_AddItemToArray(expect, law);
        }
    }
}

static bool is_kept_out(const cJSON *given, const char *name) {
    const cJSON *item;
    cJSON_ArrayForEach(item, given) {
        const char *check = cJSON_GetStringValue(json_get(item, "check"));
        if (is_for_own_faults(item) && check != NULL && text_is_same(check, name)) {
            return true;
        }
    }
    return false;
}

bool swarm_is_blind_to(const struct model *model) {
    return model->peek == NULL && !model_passes_on(model);
}

/* A loss of acknowledged writes or messages fails a run whatever the models claim, unless its scenario accepts it. */
static bool guards_data(const struct swarm *swarm, const struct scenario *draft, const struct check *check) {
    const struct swarm_options *options = swarm->options;
    const bool is_of_writes = text_is_same(check->name, "no-lost-writes") && options->keeps_writes;
    const bool is_of_messages = text_is_same(check->name, "at-least-once") && options->keeps_messages;
    if ((!is_of_writes && !is_of_messages) || !options->adds_unclaimed ||
        assumption_of_clients_is_broken(draft, check)) {
        return false;
    }
    for (uint32_t i = 0; i < draft->workload_count; i++) {
        const bool is_hidden = is_of_writes && swarm_is_blind_to(draft->systems[draft->workloads[i].target].model);
        if (check_understands(check, &draft->workloads[i]) && !is_hidden) {
            return true;
        }
    }
    return false;
}

/* The author's expectations apply to the scenario's own fault schedule. Under any other, the models' claims count.
 * Where models claim nothing, the author's expectations count, and a violation that the author expects is not reported.
 */
void swarm_add_expectations(const struct swarm *swarm, const struct scenario *draft, const cJSON *given) {
    const struct boundary *boundary = swarm->options->boundary;
    bool is_up_to_author = swarm->options->model == NULL && claimed_is_unknown(draft);
    cJSON *expect = cJSON_CreateArray();
    for (const struct check *row = checks; row->name != NULL; row++) {
        const char *name = row->name;
        const cJSON *own = swarm_find_given(given, name);
        bool is_violated = expects_violation(own);
        bool is_wanted = boundary != NULL ? strcmp(name, boundary->check) == 0 : claims(swarm, draft, name);
        /* Some claims have conditions on the clients, which only the author of a start has considered. */
        const bool is_demanded = swarm->profile->ending != ENDING_NONE && row->needs != CHECK_NEEDS_ENDING &&
                                 row->needs != CHECK_NEEDS_NOTHING;
        bool must_ask = swarm->options->model == NULL && !is_demanded &&
                        (row->is_timely || (swarm->is_from_start && row->evidence != CHECK_PROBES));
        is_wanted = is_up_to_author ? own != NULL
                                    : is_violated || (is_wanted && has_room(swarm, row) && (own != NULL || !must_ask));
        if (swarm->has_own_faults && !is_up_to_author) {
            is_wanted = is_violated || is_claimed_under_own_faults(draft, row, own != NULL);
        }
        if (swarm->options->adds_unclaimed && own != NULL && json_get(own, "seeds") == NULL) {
            is_wanted = is_wanted || swarm->has_own_faults || has_room(swarm, row);
        }
        if (own == NULL && swarm->options->model == NULL && assumption_of_clients_is_broken(draft, row)) {
            is_wanted = false;
        }
        if (swarm_is_demanding(swarm->options, swarm->seed) && !is_violated) {
            is_wanted = is_wanted && own != NULL && !row->is_timely;
        }
        if (own == NULL && !swarm->has_own_faults && guards_data(swarm, draft, row) && !is_kept_out(given, name)) {
            is_wanted = is_wanted || has_room(swarm, row);
        }
        if (is_wanted && own == NULL && changes_are_needed_by(row)) {
            is_wanted = changes_members(swarm);
        }
        if (is_wanted && !check_is_absent(row)) {
            cJSON *wanted = cJSON_CreateObject();
            cJSON_AddStringToObject(wanted, "check", name);
            if (json_get(own, "within") != NULL) {
                cJSON_AddItemToObject(wanted, "within", cJSON_Duplicate(json_get(own, "within"), true));
            }
            if (is_violated) {
                cJSON_AddStringToObject(wanted, "is", "violated");
            }
            cJSON_AddItemToArray(expect, wanted);
        }
    }
    if (boundary == NULL && !swarm->options->goes_beyond && cJSON_GetArraySize(expect) > 0) {
        add_laws(draft, expect);
    }
    add_checks_of_design(given, expect);
    cJSON *goals = swarm->options->goals != NULL ? cJSON_Parse(swarm->options->goals) : NULL;
    while (cJSON_GetArraySize(goals) > 0) {
        cJSON_AddItemToArray(expect, cJSON_DetachItemFromArray(goals, 0));
    }
    cJSON_Delete(goals);
    cJSON_DeleteItemFromObjectCaseSensitive(swarm->root, "expect");
    cJSON_AddItemToObject(swarm->root, "expect", expect);
}
