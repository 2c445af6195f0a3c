/* Three steps: read what the scenario says, decide what it leaves open, and then write that into the tree once. */
#include "sim/scenario/defaults/fair_defaults.h"

#include "sim/scenario/defaults/plan.h"
#include "sim/scenario/designs.h"

#include <assert.h>

/* ---- Deciding ---- */

static struct fair_plan decide_system(const struct fair_facts *facts) {
    struct fair_plan plan = fair_make_plan(facts);
    fair_decide_local_reads(facts, &plan);
    fair_decide_quorums(facts, &plan);
    fair_decide_timeouts(facts, &plan);
    fair_decide_pipeline(facts, &plan);
    fair_decide_reordering(facts, &plan);
    return plan;
}

static void decide_rest(const struct fair_facts *facts, struct fair_plan *plan) {
    if (json_get(json_get(facts->system, "disk"), "sync") == NULL) {
        cJSON *disk = cJSON_AddObjectToObject(plan->system, "disk");
        cJSON_AddItemToObject(disk, "sync", cJSON_Parse(facts->defaults->disk_sync));
        text_add(&plan->shared, "disks sync in %s", facts->defaults->disk_sync_words);
    }
    struct text unsaid = {0}; /* the words are those of the system's first workload */
    bool has_words = false;
    for (const cJSON *load = designs_next_workload(facts->root, NULL); load != NULL;
         load = designs_next_workload(facts->root, load)) {
        const bool is_first = !has_words && fair_calls(facts, load);
        has_words = has_words || is_first;
        cJSON_AddItemToArray(plan->workloads, fair_decide_clients(facts, plan, load, is_first ? &plan->own : &unsaid,
                                                                  is_first ? &plan->shared : &unsaid));
    }
    text_free(&unsaid);
    fair_decide_warmup(facts, plan);
}

/* ---- Writing ---- */

/* If `to` is no object, the reader will refuse it. */
static void add_members(cJSON *to, const cJSON *added) {
    for (const cJSON *item = added->child; item != NULL && cJSON_IsObject(to); item = item->next) {
        cJSON *present = cJSON_GetObjectItemCaseSensitive(to, item->string);
        assert(present == NULL || cJSON_IsObject(item)); /* no value of the scenario is replaced */
        if (present != NULL) {
            add_members(present, item);
        } else if (!cJSON_IsObject(item) || item->child != NULL) {
            designs_add(to, item->string, cJSON_Duplicate(item, true));
        }
    }
}

/* The words about any system but the first begin with its name. */
static void add_words(struct reader *reader, const char *name, const struct text *words, const char **all) {
    if (words->length > 0) {
        *all = arena_format(reader->arena, "%s%s%s%s%s", *all, (*all)[0] != '\0' ? "; " : "", name != NULL ? name : "",
                            name != NULL ? ": " : "", words->bytes);
    }
}

static void write_plan(struct reader *reader, cJSON *system, struct fair_plan *plan) {
    struct scenario *scenario = reader->scenario;
    cJSON *root = reader->source->tree;
    const cJSON *added = plan->workloads->child;
    add_members(system, plan->system);
    for (cJSON *load = designs_next_workload(root, NULL); load != NULL;
         load = designs_next_workload(root, load), added = added->next) {
        add_members(load, added);
        const bool has_route = json_get(added, "route") != NULL && !cJSON_IsObject(json_get(load, "clients"));
        if (has_route || json_get(added, "batch") != NULL) {
            scenario->designs.follows_driver = true;
        }
        if (fair_count_of(json_get(json_get(added, "retries"), "attempts")) == FAIR_ENDLESS_ATTEMPTS) {
            scenario->designs.fills_deadline = true;
        }
    }
    struct named_designs *designs = &scenario->designs;
    const char *name = system != designs_target(root) ? system->string : NULL;
    scenario->warmup = plan->warmup > scenario->warmup ? plan->warmup : scenario->warmup;
    designs->settled = plan->settled > designs->settled ? plan->settled : designs->settled;
    add_words(reader, name, &plan->own, &designs->own_defaults);
    add_words(reader, name, &plan->shared, &designs->shared_defaults);
    add_words(reader, name, &plan->stand_in, &designs->stand_in);
}

/* All systems share the longest warm-up that one of them needs. */
static void write_warmup(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    if (scenario->warmup > 0 && json_get(reader->source->tree, "warmup") == NULL) {
        struct text words = {0};
        designs_add(reader->source->tree, "warmup", fair_time_value(scenario->warmup));
        fair_say_time(&words, "measured from", scenario->warmup);
        add_words(reader, NULL, &words, &scenario->designs.shared_defaults);
        text_free(&words);
    }
}

/* ---- The whole ---- */

/* Returns whether any of the designs is a system. */
static bool list_names(struct reader *reader) {
    struct named_designs *designs = &reader->scenario->designs;
    const char **names = (const char **)reader_alloc(reader, DESIGNS_MOST, sizeof *names);
    const cJSON *entry;
    bool has_system = false;
    cJSON_ArrayForEach(entry, reader->source->designs) {
        names[designs->count++] = arena_text(reader->arena, entry->string);
        has_system = has_system || designs_is_system(entry);
    }
    designs->names = names;
    designs->chosen = reader->source->design;
    return has_system;
}

static bool has_first_election(const struct traits *traits) {
    return traits_have(traits, TRAIT_FIRST_ELECTION);
}

/* ---- What the author wrote ---- */

static const char *keep_written(struct reader *reader) {
    const cJSON *root = reader->source->tree;
    cJSON *written = cJSON_CreateObject(), *workloads = cJSON_AddArrayToObject(written, "workloads");
    cJSON_AddItemToObject(written, "systems", cJSON_Duplicate(json_get(root, "systems"), true));
    for (const cJSON *load = designs_next_workload(root, NULL); load != NULL;
         load = designs_next_workload(root, load)) {
        cJSON_AddItemToArray(workloads, cJSON_Duplicate(load, true));
    }
    cJSON_AddItemToObject(written, "differences", designs_differences(reader->source));
    char *text = cJSON_PrintUnformatted(written);
    const char *kept = arena_text(reader->arena, text != NULL ? text : "");
    cJSON_free(text);
    cJSON_Delete(written);
    return kept;
}

/* With textbook defaults, variants of one system in one place are fair as they are. So `fills_any` is false for them.
 */
static void fill_system(struct reader *reader, cJSON *system, bool fills_any, struct fair_filling *filling) {
    struct fair_facts facts = fair_read_facts(reader, system);
    if (facts.traits.model != NULL && (fills_any || facts.users.home_count > 0)) {
        facts.timeout_of_work = fair_timeout_of_work(reader);
        struct fair_plan plan = decide_system(&facts);
        if (!reader->is_untimed &&
            fair_spread_clients(reader, system, plan.system)) { /* their regions change the plan */
            fair_free_plan(&plan);
            cJSON_Delete(facts.whole);
            fill_system(reader, system, fills_any, filling);
            return;
        }
        decide_rest(&facts, &plan);
        fair_aim_at_stand_in(&facts, &plan);
        write_plan(reader, system, &plan);
        fair_warn_of_missing_traits(&facts, &plan);
        fair_free_plan(&plan);
        for (struct open_repair *it = filling->repairs; it != NULL; it = it->next) {
            it->is_filled = it->is_filled || text_is_same(it->system, facts.name);
        }
        filling->is_done = true;
    }
    cJSON_Delete(facts.whole);
}

struct fair_filling fair_defaults_fill(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    const cJSON *root = reader->source->tree, *systems = json_get(root, "systems");
    scenario->designs.own_defaults = scenario->designs.shared_defaults = scenario->designs.stand_in = "";
    scenario->designs.written = reader->options->is_draft ? "" : keep_written(reader);
    const bool has_designs = reader->source->designs != NULL, has_system = has_designs && list_names(reader);
    if (reader->source->problems.count > 0 || !cJSON_IsObject(systems)) {
        return (struct fair_filling){.is_done = false};
    }
    struct fair_filling filling = {.repairs = fair_find_open_repairs(reader)};
    if (!reader->is_untimed) {
        fair_spread_clients(reader, nullptr, nullptr);
    }
    if (has_designs || scenario->defaults.fills_systems) {
        for (cJSON *system = systems->child; system != NULL; system = system->next) {
            if (designs_is_target(root, system)) {
                fill_system(reader, system, has_system || scenario->defaults.fills_systems, &filling);
            }
        }
        write_warmup(reader);
    }
    return filling;
}

void fair_defaults_start_clients(struct reader *reader) {
    const cJSON *root = reader->source->tree;
    /* An exploration must also try the requests that come before a leader. */
    if (reader->is_untimed || !fair_has_system_that(reader, has_first_election)) {
        return;
    }
    for (cJSON *load = designs_next_workload(root, NULL); load != NULL; load = designs_next_workload(root, load)) {
        const bool is_recorded = json_get(json_get(load, "arrivals"), "trace") != NULL; /* none of those is dropped */
        if (cJSON_IsObject(load) && json_get(load, "from") == NULL && !is_recorded) {
            designs_add(load, "from", cJSON_CreateString("ready"));
        }
    }
}
