/* Goals about work that is left half done, and the goals that a design should meet even if its text lacks them. */
#include "sim/ext/services/design/design.h"
#include "sim/ext/workbench/scenario/actions.h"

enum { MOST_PAIRS = 12, MOST_TABLES = 40 /* that are considered */ };

/* Whether one request of users or of a timer can change both tables. */
static bool is_one_request(struct outline *outline, uint32_t one, uint32_t other) {
    const struct service_design *design = outline->scenario->design;
    const uint32_t tables[] = {one, other};
    bool reaches[2][DESIGN_MOST_HANDLERS] = {{false}};
    for (uint32_t side = 0; side < 2; side++) {
        bool marked[DESIGN_MOST_TABLES] = {false};
        marked[tables[side]] = true;
        design_mark_sources(design, reaches[side], marked, true);
    }
    for (uint32_t h = 0; h < design->handler_count; h++) {
        if (reaches[0][h] && reaches[1][h] && handler_begins_requests(outline, h)) {
            return true;
        }
    }
    return false;
}

/* It holds what the design has to keep: it is no topic, and no cache. */
static bool is_record(const struct outline *outline, const struct design_table *table) {
    const cJSON *system = system_named(outline->sketch, outline->scenario->systems[table->system].name);
    return !table->expires && system_role(system) == BOX_DATABASE;
}

struct table_pairs table_pairs_of(struct outline *outline, bool has_provider) {
    const struct service_design *design = outline->scenario->design;
    const uint32_t count = design->table_count < MOST_TABLES ? design->table_count : MOST_TABLES;
    struct table_pairs pairs = {.names = arena_alloc(outline->sketch->arena, MOST_PAIRS * sizeof *pairs.names)};
    for (uint32_t a = 0; a < count; a++) {
        for (uint32_t b = 0; b < count && pairs.count < MOST_PAIRS; b++) {
            const struct design_table *one = &design->tables[a], *other = &design->tables[b];
            const bool is_fit = has_provider ? one->kind == TABLE_PROVIDER
                                             : one->kind == TABLE_TOPIC || (a < b && is_record(outline, one));
            if (is_fit && one->system != other->system && is_record(outline, other) && is_one_request(outline, a, b)) {
                pairs.names[pairs.count][0] = one->name;
                pairs.names[pairs.count++][1] = other->name;
            }
        }
    }
    return pairs;
}

const char *pair_goal(struct sketch *sketch, const char *const names[2]) {
    return sketch_format(sketch, "{'check': 'all-or-none', 'of': ['%s', '%s']}", names[0], names[1]);
}

/* ---- The usual goals ---- */

static bool has_goal_in(const struct sketch *sketch, const char *table) {
    for (const cJSON *goal = tree_element(sketch->tree, "expect"); goal != NULL; goal = goal->next) {
        if (text_is(tree_text(goal, "in"), table) && *tree_text(goal, "of") != '\0') {
            return true;
        }
    }
    return false;
}

/* A second write of a row does no harm. A second charge, count or element does. */
static void add_repeats(struct outline *outline, uint32_t index, cJSON *goals) {
    const struct service_design *design = outline->scenario->design;
    const struct design_table *table = &design->tables[index];
    const bool is_summed = is_record(outline, table) && (table->has_counters || table->kind == TABLE_LISTS);
    bool handlers[DESIGN_MOST_HANDLERS] = {false}, tables[DESIGN_MOST_TABLES] = {false};
    if ((!is_summed && table->kind != TABLE_PROVIDER) || has_goal_in(outline->sketch, table->name) ||
        table_step(&outline->parts, table->name, "take") != NULL) {
        return;
    }
    tables[index] = true;
    design_mark_sources(design, handlers, tables, true);
    for (uint32_t h = 0; h < design->handler_count; h++) {
        if (handlers[h] && handler_begins_requests(outline, h)) {
            cJSON_AddItemToArray(goals,
                                 tree_new("{'check': 'at-most-once', 'of': '%s', 'in': '%s'}",
                                          endpoint_name(outline->sketch, design, &design->handlers[h]), table->name));
        }
    }
}

void add_usual_goals(struct outline *outline, cJSON *goals) {
    const struct service_design *design = outline->scenario->design;
    for (uint32_t t = 0; t < design->table_count && t < MOST_TABLES; t++) {
        add_repeats(outline, t, goals);
    }
    for (int kind = 0; kind < 2; kind++) {
        const struct table_pairs pairs = table_pairs_of(outline, kind == 0);
        for (uint32_t i = 0; i < pairs.count; i++) {
            cJSON *goal = tree_new("%s", pair_goal(outline->sketch, pairs.names[i]));
            cJSON_AddItemToArray(design_has_goal(outline->sketch, goal) ? outline->sketch->removed : goals, goal);
        }
    }
}
