/* Paths in a container, and the project's files behind them. Without images, commands name the files where they
 * are. */
#include "sim/ext/programs/compose/container.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { MOST_MOUNTS = 200, MOST_PATH_BYTES = 1000 };

/* ---- Paths ---- */

const char *path_join(struct translation *translation, const char *folder, const char *path) {
    assert(folder[0] == '/');
    char *whole = arena_format(translation->arena, "%.4000s/%.4000s", path[0] == '/' ? "" : folder, path);
    size_t used = 0;
    for (const char *at = whole + strspn(whole, "/"); *at != '\0'; at += strspn(at, "/")) {
        size_t length = strcspn(at, "/");
        if (length == 2 && strncmp(at, "..", 2) == 0) {
            while (used > 0 && whole[--used] != '/') {
            }
        } else if (length != 1 || at[0] != '.') {
            whole[used++] = '/';
            memmove(whole + used, at, length);
            used += length;
        }
        at += length;
    }
    whole[used] = '\0';
    return used > 0 ? whole : "/";
}

const char *path_in_project(struct translation *translation, const struct definition *definition, const char *path) {
    const char *first = translation->request->files[0].path, *slash = strrchr(first, '/'), *home = getenv("HOME");
    const size_t length = slash != NULL ? (size_t)(slash + 1 - first) : 0;
    const char *folder = definition->folder + (strncmp(definition->folder, first, length) == 0 ? length : 0);
    if (path[0] == '~' && home != NULL) {
        path = arena_format(translation->arena, "%s/%s", home, path + 1);
    }
    return path_join(translation, path_join(translation, translation->project, folder), path);
}

const char *path_below(const char *folder, const char *path) {
    size_t length = strcmp(folder, "/") == 0 ? 0 : strlen(folder);
    if (strncmp(folder, path, length) != 0 || (path[length] != '/' && path[length] != '\0')) {
        return NULL;
    }
    return strcmp(path, "/") == 0 ? "" : path + length;
}

const char *path_from(struct translation *translation, const char *folder, const char *path) {
    struct text way = {0};
    for (; path_below(folder, path) == NULL; folder = path_join(translation, folder, "..")) {
        text_add(&way, "%s..", way.length > 0 ? "/" : "");
    }
    const char *result =
        arena_format(translation->arena, "%s%s", way.length > 0 ? way.bytes : ".", path_below(folder, path));
    text_free(&way);
    return result;
}

bool path_is_file(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

bool path_is_folder(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

/* ---- Mounts ---- */

void mounts_add(struct translation *translation, struct container *container, struct mount mount) {
    for (uint32_t i = 0; i < container->mount_count && !mount.is_copy; i++) {
        if (strcmp(container->mounts[i].target, mount.target) == 0) {
            container->mounts[i] = mount;
            return;
        }
    }
    if (container->mount_count == MOST_MOUNTS) {
        container_mark(translation, container, "more than %d volumes and copied files", MOST_MOUNTS);
        return;
    }
    container->mounts = arena_array_reserve(translation->arena, container->mounts, container->mount_count,
                                            &container->mount_capacity, sizeof *container->mounts);
    container->mounts[container->mount_count++] = mount;
}

/* A volume hides what was copied, and a deeper mount hides the one around it. */
static bool hides(const struct mount *mount, const struct mount *other) {
    if (mount->is_copy != other->is_copy) {
        return other->is_copy;
    }
    return strlen(mount->target) >= strlen(other->target);
}

const char *mounts_find(struct translation *translation, struct container *container, const char *path) {
    struct mount *best = NULL;
    const char *found = NULL;
    for (uint32_t i = 0; i < container->mount_count; i++) {
        struct mount *mount = &container->mounts[i];
        const char *rest = mount->source != NULL ? path_below(mount->target, path) : NULL;
        if (rest == NULL || (best != NULL && !hides(mount, best))) {
            continue;
        }
        const char *source = arena_format(translation->arena, "%s%s", mount->source, rest);
        if (!mount->is_copy || path_is_file(source) || path_is_folder(source)) { /* copies into one folder add up */
            best = mount;
            found = source;
        }
    }
    if (best != NULL) {
        best->is_used = true;
    }
    return found;
}

const char *mounts_resolve(struct translation *translation, struct container *container, const char *text) {
    struct text out = {0};
    for (uint32_t tries = 0; *text != '\0';) {
        const char *begin = text;
        const struct reference *it = variables_take_reference(translation->state, &text);
        const char *source = NULL;
        text += it == NULL;
        if (it != NULL && it->value[0] == '/' && strlen(it->value) < MOST_PATH_BYTES && tries++ < MOST_MOUNTS) {
            source = mounts_find(translation, container, path_join(translation, "/", it->value));
        }
        const bool is_path = source != NULL && (path_is_file(source) || path_is_folder(source));
        text_add_bytes(&out, is_path ? it->value : begin, is_path ? strlen(it->value) : (size_t)(text - begin));
    }
    return translation_keep(translation, &out);
}

const char *mounts_replace(struct translation *translation, struct container *container, const char *text,
                           const char *folder) {
    static const char separators[] = " \t\n\"'=;&|<>(),";
    struct text out = {0};
    uint32_t tries = 0;
    text = mounts_resolve(translation, container, text);
    text_add(&out, "%s", "");
    while (*text != '\0') {
        size_t length = strcspn(text, separators);
        const char *source = NULL;
        if (text[0] == '/' && length > 1 && length < MOST_PATH_BYTES && tries++ < MOST_MOUNTS) {
            const char *path = arena_format(translation->arena, "%.*s", (int)length, text);
            source = mounts_find(translation, container, path_join(translation, "/", path));
        }
        if (source != NULL) {
            text_add(&out, "%s", path_from(translation, folder, source));
        } else {
            text_add_bytes(&out, text, length);
        }
        text += length;
        length = strspn(text, separators);
        text_add_bytes(&out, text, length);
        text += length;
    }
    const char *result = arena_text(translation->arena, out.bytes);
    text_free(&out);
    return result;
}
