#include "sim/scenario/identity.h"

#include "sim/base/hash.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/upgrade.h"

#include <string.h>

static bool is_note(const struct object_type *type, const char *key) {
    const struct field *field = type->fields;
    while (field->name != NULL && strcmp(field->name, key) != 0) {
        field++;
    }
    return field->is_note;
}

static void add_members(const struct object_type *type, const cJSON *object, struct text *out) {
    const cJSON *child = cJSON_IsObject(object) ? object->child : NULL;
    for (; child != NULL; child = child->next) {
        if (!is_note(type, child->string)) {
            text_add_json(out, child->string);
            json_print(child, out);
        }
    }
    text_add(out, "\n");
}

static uint64_t take_hash(struct text *text) {
    uint64_t hash = hash_bytes(text->bytes, text->length);
    text_free(text);
    return hash;
}

struct scenario_identity scenario_identity(const cJSON *tree) {
    struct text run = {0}, expectations = {0};
    const cJSON *expectation;
    add_members(&scenario_type, tree, &run);
    text_add(&expectations, "expect");
    cJSON_ArrayForEach(expectation, json_get(tree, "expect")) {
        add_members(&expectation_type, expectation, &expectations);
    }
    return (struct scenario_identity){take_hash(&run), take_hash(&expectations)};
}

struct scenario_identity scenario_identity_of_text(const char *resolved) {
    cJSON *tree = cJSON_Parse(resolved);
    upgrade_inner_scenario(tree);
    struct scenario_identity identity = tree != NULL ? scenario_identity(tree) : (struct scenario_identity){0, 0};
    cJSON_Delete(tree);
    return identity;
}
