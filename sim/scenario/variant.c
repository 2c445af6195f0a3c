#include "sim/scenario/variant.h"

#include "sim/base/memory.h"

#include <stdlib.h>
#include <string.h>

struct scenario *scenario_variant(const struct scenario *original, const struct model_list *models,
                                  const char *const *sets, uint32_t count) {
    const char **all = (const char **)memory_new(count + (size_t)1, sizeof *all);
    struct text errors = {0};
    for (uint32_t i = 0; i < count; i++) {
        all[i] = sets[i];
    }
    all[count] = "guesses=[]";
    const struct scenario_options options = {
        .models = models, .sets = all, .set_count = count + 1, .has_seed = true, .seed = original->seed};
    struct scenario *variant =
        scenario_parse(original->resolved, strlen(original->resolved), original->path, &options, &errors);
    if (variant != NULL) {
        variant->is_changed = original->is_changed; /* otherwise expectations marked as an effect would always hold */
    }
    text_free(&errors);
    free((void *)all);
    return variant;
}
