#include "sim/report/product_gaps.h"

#include "sim/analysis/product_gaps.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/product_name.h"
#include "sim/scenario/product/product_operations.h"
#include "sim/scenario/product/product_setting.h"

#include <string.h>

/* Fills one phrase after the other, and keeps the wanted one. */
struct parts {
    const char *product;
    uint32_t left; /* parts before the wanted one */
    bool is_complete;
    struct phrase words;
};

static void add_to_parts(struct parts *parts, const char *text) {
    if (parts->is_complete) {
        return;
    }
    if (strlen(parts->words.text) + strlen("; ") + strlen(text) >= sizeof parts->words.text) {
        if (parts->left == 0) {
            parts->is_complete = true;
            return;
        }
        parts->left--;
        parts->words.text[0] = '\0';
    }
    parts->words = parts->words.text[0] == '\0' ? phrase_of("Not modelled for %s: %s", parts->product, text)
                                                : phrase_of("%s; %s", parts->words.text, text);
}

static void add_differences(struct parts *parts, const struct product_operations *row, uint32_t met,
                            const struct traits *traits) {
    for (const struct product_cell *cell = row->cells; cell < row->cells + PRODUCT_OPERATION_COUNT; cell++) {
        for (uint32_t i = 0; i < product_cell_count(cell); i++) {
            if (gaps_is_met(&cell->differences[i].gap, met, traits)) {
                struct text words = {0};
                product_difference_add(&cell->differences[i], &words);
                add_to_parts(parts, words.bytes);
                text_free(&words);
            }
        }
    }
}

static bool is_set_by_parameter(const struct product_rule *rule, const cJSON *params) {
    for (const cJSON *it = params != NULL ? params->child : NULL; it != NULL; it = it->next) {
        if (formula_assigns(rule->formula, it->string)) {
            return true;
        }
    }
    return false;
}

static void add_rough_settings(struct parts *parts, const struct scenario *scenario, const char *system,
                               const struct product *product, uint32_t met) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *params = json_get(json_get(json_get(written, "systems"), system), "params");
    for (const struct product_setting *row = product->settings; row->name != NULL; row++) {
        if (row->rule == NULL || !row->rule->is_rough) {
            continue;
        }
        const cJSON *stated = gaps_find_translation(json_get(written, "translations"), system, product, row);
        const bool matters = (row->rule->matters & met) != 0 && !is_set_by_parameter(row->rule, params);
        char name[FORMULA_NAME_BYTES];
        if (stated != NULL ? cJSON_IsTrue(json_get(stated, "approximate")) : matters) {
            add_to_parts(parts, phrase_of("%s (%s)", product_row_name(row, name), row->note).text);
        }
    }
    cJSON_Delete(written);
}

static struct phrase gaps_of(const struct run *run, uint32_t index, const struct product *product, const cJSON *item,
                             uint32_t part) {
    const struct system_config *system = &run->scenario->systems[index];
    const struct traits traits = {.model = system->model, .params = system->params, .copies = system->nodes};
    const uint32_t met = gaps_conditions_met(run, index, product, item);
    char name[PRODUCT_NAME_BYTES];
    struct parts parts = {.product = product_name(json_get(item, "like")->valuestring, name), .left = part};
    add_rough_settings(&parts, run->scenario, system->name, product, met);
    for (const struct product_gap *gap = product->not_modelled; gap != NULL && gap->text != NULL; gap++) {
        if (gaps_is_met(gap, met, &traits)) {
            add_to_parts(&parts, gap->text);
        }
    }
    const struct product_operations *operations = product_operations_of(product);
    if (operations != NULL) {
        add_differences(&parts, operations, met, &traits);
    }
    return parts.left == 0 ? parts.words : (struct phrase){""};
}

struct phrase product_gaps_words(const struct run *run, uint32_t system, uint32_t part) {
    struct phrase words = {""};
    if (strstr(run->scenario->resolved, "\"like\"") == NULL) {
        return words;
    }
    cJSON *root = cJSON_Parse(run->scenario->resolved);
    const cJSON *item = json_get(json_get(root, "systems"), run->scenario->systems[system].name);
    const struct product *product = like_product(item);
    if (product != NULL) {
        words = gaps_of(run, system, product, item, part);
    }
    cJSON_Delete(root);
    return words;
}
