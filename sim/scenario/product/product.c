#include "sim/scenario/product/product.h"

#include "sim/machine/family.h"

#include <string.h>
#include <strings.h>

bool product_is_named(const char *names, const char *name) {
    size_t length = strlen(name);
    for (const char *at = names; at != NULL; at = strchr(at, ' ')) {
        at += *at == ' ';
        if (length > 0 && strncasecmp(at, name, length) == 0 && (at[length] == ' ' || at[length] == '\0')) {
            return true;
        }
    }
    return false;
}

const char *product_usual_name(const char *name) {
    for (const struct product_short_name *it = product_short_names; it->names != NULL; it++) {
        if (product_is_named(it->names, name)) {
            return it->usual;
        }
    }
    return name;
}

const struct product *product_find(const char *name, const char *model) {
    for (const struct product *const *row = product_table; *row != NULL; row++) {
        const struct product *product = *row;
        if (product->settings != NULL && product_is_named(product->names, name) &&
            (model == NULL || strcmp(family_of_model(model), product->model) == 0)) {
            return product;
        }
    }
    return NULL;
}

const char **product_list(struct arena *arena, bool needs_settings, size_t *count) {
    const char **names = NULL;
    uint32_t used = 0, capacity = 0;
    for (const struct product *const *row = product_table; *row != NULL; row++) {
        const struct product *product = *row;
        for (const char *at = product->names; at != NULL; at = strchr(at, ' ')) {
            at += *at == ' ';
            const char *name = arena_format(arena, "%.*s", (int)strcspn(at, " "), at);
            bool is_wanted = !needs_settings || product->settings != NULL;
            for (uint32_t i = 0; i < used; i++) {
                is_wanted = is_wanted && strcmp(names[i], name) != 0;
            }
            if (is_wanted) {
                names = arena_array_reserve(arena, (void *)names, used, &capacity, sizeof *names);
                names[used++] = name;
            }
        }
    }
    *count = used;
    return names;
}
