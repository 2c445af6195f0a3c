/* The keys of a Compose service that give it files: volumes, tmpfs, secrets and configs.
 *
 * Source: the Compose Specification: "Services", "Secrets" and "Configs". */
#include "sim/ext/programs/compose/container.h"

#include <stdlib.h>
#include <string.h>

/* The list under this key. If it replaces an earlier one, that one's mounts go. */
static struct keyed get_list(struct translation *translation, const struct definition *definition, const char *key,
                             struct container *container) {
    const struct keyed list = reading_get(translation->state, definition->item, key);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < container->mount_count; i++) {
        container->mounts[kept] = container->mounts[i];
        kept += !reading_is_replaced(&list) || strcmp(container->mounts[i].key, key) != 0;
    }
    container->mount_count = kept;
    return list;
}

/* "./data:/data:ro", "name:/data" or "/data". Returns its type. */
static const char *split_volume(struct translation *translation, const char *text, struct mount *mount) {
    char *first = arena_text(translation->arena, text), *second = strchr(first, ':');
    if (second == NULL) {
        mount->target = first;
        return "volume";
    }
    *second++ = '\0';
    char *options = second + strcspn(second, ":");
    mount->is_read_only = strstr(options, "ro") != NULL;
    *options = '\0';
    mount->source = first;
    mount->target = second;
    return strspn(first, "./~") > 0 ? "bind" : "volume";
}

static void read_volume(struct translation *translation, const struct definition *definition, const struct keyed *at,
                        struct container *container) {
    struct reading_state *state = translation->state;
    struct mount mount = {.key = "volumes"};
    const char *type = NULL;
    if (at->value->shape == SHAPE_MAPPING) {
        const char *read_only = reading_text_at(state, at, "read_only");
        type = reading_text_at(state, at, "type");
        mount.source = reading_text_at(state, at, "source");
        mount.target = reading_text_at(state, at, "target");
        mount.is_read_only = read_only != NULL && text_has_word("true True TRUE yes on", read_only);
    } else {
        const char *text = reading_text(state, at);
        type = text != NULL ? split_volume(translation, text, &mount) : NULL;
    }
    if (mount.target == NULL) {
        return;
    }
    type = type != NULL ? type : "volume";
    if (!text_has_word("bind volume tmpfs", type)) {
        container_mark(translation, container, "the mount of the type %.20s at %.200s", type, mount.target);
        return;
    }
    const bool is_bind = strcmp(type, "bind") == 0 && mount.source != NULL;
    mount.target = path_join(translation, "/", mount.target);
    mount.is_memory = strcmp(type, "tmpfs") == 0;
    mount.volume = is_bind ? NULL : mount.source;
    const bool is_absolute = is_bind && strspn(mount.source, "/~") > 0;
    mount.source = is_bind ? path_in_project(translation, definition, mount.source) : NULL;
    if (is_absolute && !translation->request->has_images && path_below(translation->project, mount.source) == NULL) {
        mount.source = NULL;
    }
    mounts_add(translation, container, mount);
}

static void read_memory(struct translation *translation, const struct definition *definition,
                        struct container *container) {
    const struct keyed at = get_list(translation, definition, "tmpfs", container);
    const bool is_list = reading_has(&at) && at.value->shape == SHAPE_LIST;
    for (uint32_t i = 0;
         i < (is_list ? at.value->count : reading_has(&at)) && reading_spend(translation->state, &at, 1000); i++) {
        const struct keyed entry = is_list ? reading_member(&at, i) : at;
        const char *text = reading_text(translation->state, &entry);
        if (text != NULL) {
            const char *target = arena_format(translation->arena, "%.*s", (int)strcspn(text, ":"), text);
            mounts_add(
                translation, container,
                (struct mount){.key = "tmpfs", .target = path_join(translation, "/", target), .is_memory = true});
        }
    }
}

/* The top level of any of the files says what a secret or a config is. The last one counts. */
static void find_granted(struct translation *translation, const char *name, struct mount *mount) {
    struct reading_state *state = translation->state;
    struct variable_scope *scope = state->scope;
    for (uint32_t i = 0; i < state->document_count; i++) {
        const struct definition *document = &state->documents[i];
        const struct keyed all = reading_get(state, document->item, mount->key);
        state->scope = document->scope;
        for (uint32_t k = 0, count = reading_count(state, &all, SHAPE_MAPPING); k < count; k++) {
            if (strcmp(all.value->members[k].key, name) == 0) {
                const struct keyed it = reading_member(&all, k);
                const char *file = reading_text_at(state, &it, "file"),
                           *variable = reading_text_at(state, &it, "environment");
                mount->source = file != NULL ? path_in_project(translation, document, file) : NULL;
                state->keeps_references = true;
                mount->text =
                    variable != NULL
                        ? variables_replace(state, &it, arena_format(translation->arena, "${%s}", variable), true)
                        : reading_text_at(state, &it, "content");
                state->keeps_references = false;
            }
        }
    }
    state->scope = scope;
}

static void read_granted(struct translation *translation, const struct definition *definition, const char *key,
                         const char *folder, struct container *container) {
    struct reading_state *state = translation->state;
    const struct keyed list = get_list(translation, definition, key, container);
    for (uint32_t i = 0, count = reading_count(state, &list, SHAPE_LIST); i < count; i++) {
        const struct keyed entry = reading_member(&list, i);
        const bool is_long = entry.value->shape == SHAPE_MAPPING;
        const char *name = is_long ? reading_text_at(state, &entry, "source") : reading_text(state, &entry);
        const char *target = is_long ? reading_text_at(state, &entry, "target") : NULL;
        if (name == NULL || !reading_spend(state, &entry, 1000)) {
            continue;
        }
        struct mount mount = {
            .key = key, .target = path_join(translation, folder, target != NULL ? target : name), .is_read_only = true};
        find_granted(translation, name, &mount);
        if (mount.source != NULL || mount.text != NULL) {
            mounts_add(translation, container, mount);
        } else {
            container_mark(translation, container, "%s: %.60s, which has neither a file nor a value", key, name);
        }
    }
}

void service_files_read(struct translation *translation, const struct definition *definition,
                        struct container *container) {
    const struct keyed volumes = get_list(translation, definition, "volumes", container);
    for (uint32_t i = 0, count = reading_count(translation->state, &volumes, SHAPE_LIST); i < count; i++) {
        const struct keyed volume = reading_member(&volumes, i);
        if (reading_spend(translation->state, &volume, 1000)) {
            read_volume(translation, definition, &volume, container);
        }
    }
    read_memory(translation, definition, container);
    read_granted(translation, definition, "secrets", "/run/secrets", container);
    read_granted(translation, definition, "configs", "/", container);
}
