#include "sim/command/report/report_judging.h"

#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/pages/link.h"
#include "sim/report/summary/summary.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/read/alias.h"
#include "sim/study/sweep/grid.h"

#include <stdlib.h>
#include <string.h>

/* ---- Values as they are written ---- */

/* A scenario's resolved text has lost its "let", its "designs" and the names of a product's settings. */
struct written {
    struct source source;
    cJSON *with_designs; /* the tree before one of them was chosen */
};

static void apply_settings(struct source *source, char *const *sets, uint32_t count, bool of_designs) {
    for (uint32_t i = 0; i < count; i++) {
        if (designs_are_changed_by(sets[i]) == of_designs) {
            source_apply_set(source, "--set", sets[i]); /* it only fails to remove what is missing anyway */
        }
    }
}

/* False: a file that it extends has changed since. */
static bool read_written(const struct scenario *scenario, char *const *sets, uint32_t count, struct written *it) {
    const struct scenario_origin *origin = &scenario->origin;
    source_init(&it->source);
    if (!source_load(&it->source, scenario->path, origin->text, strlen(origin->text))) {
        return false;
    }
    apply_settings(&it->source, sets, count, true);
    it->with_designs = cJSON_Duplicate(it->source.tree, true);
    designs_choose(&it->source, &(struct scenario_options){.models = origin->models, .design = origin->design});
    apply_settings(&it->source, sets, count, false);
    return true;
}

/* Whether --vary reads the text as that text, and not as JSON, a list or a range. */
static bool is_plain_word(const char *text) {
    cJSON *other = cJSON_ParseWithOpts(text, NULL, true);
    const bool is_plain =
        other == NULL && text[0] != '\0' && strpbrk(text, ",[]{}\"") == NULL && strstr(text, "..") == NULL;
    cJSON_Delete(other);
    return is_plain;
}

/* A value that the text lacks is null, which gives its default. free() the result. */
static char *value_at(const struct written *written, const char *path) {
    bool is_found;
    const cJSON *tree = designs_are_changed_by(path) ? written->with_designs : written->source.tree;
    const cJSON *value = source_follow_path(tree, path, &is_found);
    if (!is_found) {
        return memory_text("null");
    }
    if (cJSON_IsString(value) && is_plain_word(value->valuestring)) {
        return memory_text(value->valuestring);
    }
    return cJSON_PrintUnformatted(value);
}

/* ---- The options of the comparison ---- */

struct change {
    const struct scenario *unchanged, *changed;
    char **sets; /* with today's names of keys, and without the choice of a design */
    uint32_t count;
    struct written before, after;
};

struct judging {
    const char **constants; /* the settings that are in both designs; they belong to the change */
    uint32_t constant_count;
    struct grid grid;
    bool is_possible;
};

/* The length of the path of a setting, with at most `keys` keys. */
static size_t path_length(const char *set, uint32_t keys) {
    size_t length = strcspn(set, ".=");
    for (uint32_t i = 1; i < keys && set[length] == '.'; i++) {
        length += 1 + strcspn(set + length + 1, ".=");
    }
    return length;
}

/* Whether the path of another setting includes this one's. Of equal paths, the first includes the others. */
static bool is_included(const struct change *change, uint32_t index, uint32_t keys) {
    const char *own = change->sets[index];
    for (uint32_t i = 0; i < change->count; i++) {
        const size_t length = path_length(change->sets[i], keys), own_length = path_length(own, keys);
        const bool is_above = length < own_length && own[length] == '.';
        if ((is_above || (length == own_length && i < index)) && strncmp(own, change->sets[i], length) == 0) {
            return true;
        }
    }
    return false;
}

/* One axis for each path, which is cut after `keys` keys. */
static struct judging plan_judging(const struct change *change, uint32_t keys) {
    struct judging it = {.constants = (const char **)memory_new(change->count, sizeof(char *)), .is_possible = true};
    struct text error = {0};
    for (uint32_t i = 0; i < change->count && it.is_possible; i++) {
        if (is_included(change, i, keys)) {
            continue;
        }
        char *path = memory_part(change->sets[i], path_length(change->sets[i], keys));
        char *before = value_at(&change->before, path), *after = value_at(&change->after, path);
        if (strcmp(before, after) != 0 && strcmp(path, "seed") != 0) {
            char *axis = memory_format("%s=%s,%s", path, before, after);
            it.is_possible = grid_add(&it.grid, axis, &error);
            free(axis);
        } else {
            it.constants[it.constant_count++] = change->sets[i];
        }
        free(after);
        free(before);
        free(path);
    }
    text_free(&error);
    return it;
}

static void judging_free(struct judging *judging) {
    free((void *)judging->constants);
    grid_free(&judging->grid);
}

/* Every comparison has its own seeds. */
static bool is_same_design(const struct scenario *one, const struct scenario *other) {
    cJSON *tree = derive_tree(one), *other_tree = derive_tree(other);
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "seed");
    cJSON_DeleteItemFromObjectCaseSensitive(other_tree, "seed");
    const bool is_same = cJSON_Compare(tree, other_tree, true);
    cJSON_Delete(tree);
    cJSON_Delete(other_tree);
    return is_same;
}

/* A mixture of old and new values may not be valid, such as five nodes in three places. */
static bool compares_both(const struct change *change, const struct judging *judging) {
    const uint64_t points = grid_point_count(&judging->grid);
    bool is_good = judging->is_possible && points > 1 && points <= DESIGNS_MOST;
    for (uint64_t point = 0; point < points && is_good; point++) {
        const char **sets = grid_sets(&judging->grid, point, judging->constants, judging->constant_count);
        const struct scenario_options options = {.models = change->changed->origin.models,
                                                 .design = change->changed->origin.design,
                                                 .sets = sets,
                                                 .set_count = judging->constant_count + judging->grid.axis_count};
        struct scenario *scenario = scenario_read_again(change->changed, &options, NULL);
        is_good = scenario != NULL && (point > 0 || is_same_design(scenario, change->unchanged)) &&
                  (point + 1 < points || is_same_design(scenario, change->changed));
        scenario_free(scenario);
        grid_free_sets(&judging->grid, sets, judging->constant_count);
    }
    return is_good;
}

/* ---- Commands ---- */

static void begin_command(const struct change *change, const char *command, struct text *out) {
    text_add(out, "  ");
    command_add(out, command, change->changed->path);
    if (change->changed->designs.count > 0) {
        summary_add_option(out, "--set", phrase_of(DESIGN_SETTING "%s", designs_chosen_name(change->changed)).text);
    }
}

/* Where single values do not mix, the objects around them may. */
static bool add_comparison(const struct change *change, struct text *out) {
    enum { MOST_KEYS = 8 };
    bool is_found = false;
    for (uint32_t keys = MOST_KEYS; keys > 0 && !is_found; keys--) {
        struct judging judging = plan_judging(change, keys);
        is_found = compares_both(change, &judging);
        if (is_found) {
            begin_command(change, "compare", out);
            for (uint32_t i = 0; i < judging.constant_count; i++) {
                summary_add_option(out, "--set", judging.constants[i]);
            }
            for (const struct axis *it = judging.grid.axes; it < judging.grid.axes + judging.grid.axis_count; it++) {
                char *axis = memory_format("%s=%s,%s", it->path, it->values[0], it->values[1]);
                summary_add_option(out, "--vary", axis);
                free(axis);
            }
            text_add(out, "%s\n", summary_plugins());
        }
        judging_free(&judging);
    }
    return is_found;
}

static void add_sweep(const struct change *change, uint32_t set_count, struct text *out) {
    begin_command(change, "sweep", out);
    for (uint32_t i = 0; i < set_count; i++) {
        summary_add_option(out, "--set", change->sets[i]);
    }
    text_add(out, " --vary none --seeds 1-20%s\n", summary_plugins());
}

void report_judging(const struct scenario *unchanged, const struct scenario *changed, FILE *to) {
    if (is_same_design(unchanged, changed)) {
        fprintf(to, "  --set leaves the design as it is, so there is nothing to compare.\n");
        return;
    }
    if (is_link(changed->path)) { /* commands with many seeds need a file */
        fprintf(to, "  With one seed, a difference may be chance.\n");
        return;
    }
    const struct scenario_origin *origin = &changed->origin;
    if (cases_chosen(origin->sets, origin->set_count) != NULL || cases_has_requirements(changed)) {
        fprintf(to, "  With one seed, a difference may be chance.\n");
        return;
    }
    struct change change = {unchanged, changed, .sets = (char **)memory_new(origin->set_count, sizeof(char *))};
    for (uint32_t i = 0; i < origin->set_count; i++) {
        if (designs_named_by(origin->sets[i]) == NULL) {
            struct text set = {0};
            alias_replace_in_path(origin->sets[i], &set);
            change.sets[change.count++] = set.bytes;
        }
    }
    struct text commands = {0};
    const bool has_before = read_written(changed, change.sets, 0, &change.before);
    const bool has_after = read_written(changed, change.sets, change.count, &change.after);
    const bool is_one = has_before && has_after && add_comparison(&change, &commands);
    if (!is_one) {
        add_sweep(&change, 0, &commands);
        add_sweep(&change, change.count, &commands);
    }
    fprintf(to, "  With one seed, a difference may be chance. To test it with more seeds%s:\n%s",
            is_one ? "" : ", compare the intervals of", commands.bytes);
    text_free(&commands);
    cJSON_Delete(change.before.with_designs);
    cJSON_Delete(change.after.with_designs);
    source_free(&change.before.source);
    source_free(&change.after.source);
    for (uint32_t i = 0; i < change.count; i++) {
        free(change.sets[i]);
    }
    free((void *)change.sets);
}
