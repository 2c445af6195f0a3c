#include "sim/report/design/system_words.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/run/words/names.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/product/product_name.h"

#include <assert.h>

struct phrase *system_kind_words(const struct scenario *scenario) {
    struct phrase *kinds = memory_new(scenario->system_count, sizeof *kinds);
    cJSON *root = derive_tree(scenario);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        const char *like = cJSON_GetStringValue(json_get(json_get(json_get(root, "systems"), system->name), "like"));
        char name[PRODUCT_NAME_BYTES];
        kinds[i] = phrase_of("%s", product_name(like != NULL ? like : system->model->name, name));
    }
    cJSON_Delete(root);
    return kinds;
}

struct phrase side_words(const struct run *run, const struct partition_side *side) {
    enum { SHOWN = 4 };
    assert(side->node_count > 0);
    const uint32_t shown = side->node_count <= SHOWN ? side->node_count : 1;
    struct phrase words = names_node(run->scenario, side->nodes[0]);
    for (uint32_t i = 1; i < shown; i++) {
        words = phrase_of("%s%s", words.text, names_next(run->scenario, side->nodes[i - 1], side->nodes[i]).text);
    }
    return shown < side->node_count ? phrase_of("%s and %u more", words.text, side->node_count - shown) : words;
}
