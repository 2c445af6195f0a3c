#define _GNU_SOURCE /* for RTLD_DEEPBIND */
#include "sim/command/base/plugin.h"

#include "models/registry.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/format/file.h"
#include "sim/machine/family.h"
#include "sim/report/summary/summary.h"
#include "sim/run/crash.h"

#include <dlfcn.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_PLUGINS = 32, MOST_MODELS = 1024 };

/* Lives as long as the process; libraries stay loaded until its end. */
static struct {
    const char *paths[MOST_PLUGINS];
    struct text doing[MOST_PLUGINS];  /* context for crash messages: "loading the plug-in mine.so" */
    struct text outside;              /* another possible cause of a crash: plug-in code outside of handlers */
    struct text origin[MOST_PLUGINS]; /* "plug-in mine.so" */
    uint32_t count;
    const struct model *models[MOST_MODELS]; /* built-in models, then those of the plug-ins */
    uint32_t owner[MOST_MODELS];             /* index of its plug-in; UINT32_MAX: built in */
    struct model copies[MOST_MODELS];        /* for allow_uses */
    uint32_t model_count;
    struct text description;
} loaded;

const struct model_list *built_in_models(void) {
    static struct model_list list;
    for (uint32_t i = loaded.model_count; i < model_registry_count; i++) {
        loaded.owner[i] = UINT32_MAX;
        loaded.models[loaded.model_count++] = model_registry[i];
    }
    list = (struct model_list){.models = loaded.models, .count = loaded.model_count};
    return &list;
}

static const char *origin_of(const char *model) {
    for (uint32_t i = 0; i < loaded.model_count; i++) {
        if (strcmp(loaded.models[i]->name, model) == 0) {
            return loaded.owner[i] != UINT32_MAX ? loaded.origin[loaded.owner[i]].bytes : NULL;
        }
    }
    return NULL;
}

bool plugins_have(const struct model *model) {
    return origin_of(model->name) != NULL;
}

static bool is_built_in(const char *model) {
    for (uint32_t i = 0; i < model_registry_count; i++) {
        if (strcmp(model_registry[i]->name, model) == 0) {
            return true;
        }
    }
    return false;
}

static bool fail(const char *path, const char *format, ...) __attribute__((format(printf, 2, 3)));

static bool fail(const char *path, const char *format, ...) {
    fprintf(stderr, "spacelike: plug-in %s: ", path);
    va_list arguments;
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fprintf(stderr, "\n");
    return false;
}

static void ignore_reply(struct node *node, void *state, const struct reply *reply) {
    (void)node;
    (void)state;
    (void)reply;
}

/* Scenarios may not give "uses" to a model that has neither a table of them nor a handler for replies. But such a
 * plug-in may look systems up (node_use) only to restart their nodes. */
static const struct model *allow_uses(const struct model *model, struct model *copy) {
    if (model->uses != NULL || model->reply != NULL) {
        return model;
    }
    *copy = *model;
    copy->reply = ignore_reply;
    return copy;
}

static bool take_model(const char *path, const struct model *model) {
    struct text error = {0};
    if (model->abi != SPACELIKE_ABI) {
        return fail(path, "model %s was built for interface version %u, but this program has version %u; rebuild it",
                    model->name != NULL ? model->name : "without a name", model->abi, SPACELIKE_ABI);
    }
    if (!model_check(model, &error)) {
        fail(path, "%.*s", (int)strcspn(error.bytes, "\n"), error.bytes);
        text_free(&error);
        return false;
    }
    for (uint32_t i = 0; i < loaded.model_count; i++) {
        if (strcmp(loaded.models[i]->name, model->name) == 0) {
            const char *origin = origin_of(model->name);
            return fail(path, "there is already a model %s (%s); expected another name", model->name,
                        origin != NULL ? origin : "built in");
        }
    }
    if (model->family != NULL && !is_built_in(model->family)) {
        return fail(path, "the family of model %s is \"%.60s\"; expected a built-in model, such as raft", model->name,
                    model->family);
    }
    if (loaded.model_count == MOST_MODELS || !family_add(model)) {
        return fail(path, "expected at most %d models in all", MOST_MODELS);
    }
    loaded.owner[loaded.model_count] = loaded.count;
    loaded.models[loaded.model_count] = allow_uses(model, &loaded.copies[loaded.model_count]);
    loaded.model_count++;
    return true;
}

static bool take_models(const char *path, const struct plugin *plugin) {
    if (plugin->abi != SPACELIKE_ABI) {
        return fail(path,
                    "it was built for interface version %u, but this program has version %u; rebuild it with this "
                    "program's spacelike.h",
                    plugin->abi, SPACELIKE_ABI);
    }
    if (plugin->model_bytes != sizeof(struct model)) {
        return fail(
            path,
            "its struct model has %u bytes, but this program's has %zu; rebuild it with this program's spacelike.h",
            plugin->model_bytes, sizeof(struct model));
    }
    if (plugin->models == NULL || plugin->models[0] == NULL) {
        return fail(path, "it has no models");
    }
    for (size_t i = 0; plugin->models[i] != NULL; i++) {
        if (!take_model(path, plugin->models[i])) {
            return false;
        }
    }
    return true;
}

#if defined(RTLD_DEEPBIND) && defined(__GLIBC__) && (defined(__x86_64__) || defined(__aarch64__))
#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

static void *in_c_library(const char *name) {
    void *libc = dlopen("libc.so.6", RTLD_NOW | RTLD_NOLOAD);
    if (libc == NULL) {
        return NULL;
    }
    void *found = dlsym(libc, name);
    dlclose(libc);
    return found;
}

static uintptr_t dynamic_value(const struct link_map *map, Elf64_Sxword tag) {
    for (const Elf64_Dyn *entry = map->l_ld; entry->d_tag != DT_NULL; entry++) {
        if (entry->d_tag == tag) {
            return entry->d_un.d_val;
        }
    }
    return 0;
}

/* Goes through one table of relocations, and puts our function `name` where the loader has put the C library's. */
static void rebind(const struct link_map *map, Elf64_Sxword table_tag, Elf64_Sxword size_tag, const char *name) {
    const void *theirs = in_c_library(name), *ours = dlsym(RTLD_DEFAULT, name);
    const uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    uintptr_t address = dynamic_value(map, table_tag);
    if (address < map->l_addr) { /* the loader leaves an offset if the dynamic section is read-only */
        address += map->l_addr;
    }
    const Elf64_Rela *table = (const Elf64_Rela *)address;
    const size_t count = dynamic_value(map, size_tag) / sizeof *table;
    for (size_t i = 0; i < count; i++) {
        const uintptr_t slot = map->l_addr + table[i].r_offset;
        const bool is_theirs = slot % sizeof theirs == 0 && *(const void **)slot == theirs;
        if (is_theirs && mprotect((void *)(slot - slot % page), page, PROT_READ | PROT_WRITE) == 0) {
            *(const void **)slot = ours;
        }
    }
}

/*
 * With RTLD_DEEPBIND, a plug-in's own functions come before ours of the same name, so that we may export new names. But
 * so do those of the C library. A sanitizer or another allocator then could not free the plug-in's memory, so they go
 * without the flag. And `assert` must be led back to our function (sim/run/crash.c).
 */
static void *open_with_own_names(const char *path) {
    if (in_c_library("posix_memalign") != dlsym(RTLD_DEFAULT, "posix_memalign")) {
        return dlopen(path, RTLD_NOW | RTLD_LOCAL);
    }
    void *library = dlopen(path, RTLD_NOW | RTLD_LOCAL | RTLD_DEEPBIND);
    struct link_map *map = NULL;
    if (library != NULL && dlinfo(library, RTLD_DI_LINKMAP, (void *)&map) == 0) {
        rebind(map, DT_JMPREL, DT_PLTRELSZ, "__assert_fail");
        rebind(map, DT_RELA, DT_RELASZ, "__assert_fail");
    }
    return library;
}
#else
static void *open_with_own_names(const char *path) {
    return dlopen(path, RTLD_NOW | RTLD_LOCAL);
}
#endif

/*
 * Given a name without a slash, dlopen would search the system's libraries, but the user means a file in the current
 * folder.
 */
static void *open_library(const char *path) {
    struct text name = {0};
    text_add(&name, "%s%s", strchr(path, '/') == NULL ? "./" : "", path);
    void *library = open_with_own_names(name.bytes);
    text_free(&name);
    return library;
}

static bool load(const char *path) {
    uint64_t hash = 0;
    for (uint32_t i = 0; i < loaded.count; i++) {
        if (strcmp(loaded.paths[i], path) == 0) {
            return true;
        }
    }
    if (loaded.count == MOST_PLUGINS) {
        return fail(path, "expected at most %d plug-ins", MOST_PLUGINS);
    }
    if (!file_hash(path, &hash)) {
        return fail(path, "there is no such file, or it cannot be read");
    }
    text_add(&loaded.origin[loaded.count], "plug-in %s", path);
    text_add(&loaded.doing[loaded.count], "loading the plug-in %s", path);
    loaded.paths[loaded.count] = path;
    crash_doing(loaded.doing[loaded.count].bytes);
    void *library = open_library(path);
    if (library == NULL) {
        const char *why = dlerror();
        return fail(path, "it cannot be loaded as a shared library: %s", why != NULL ? why : "unknown reason");
    }
    const struct plugin *plugin = dlsym(library, "spacelike_plugin");
    if (plugin == NULL) {
        return fail(path, "it exports no symbol spacelike_plugin; expected \"const struct plugin spacelike_plugin\", "
                          "as spacelike.h says");
    }
    if (!take_models(path, plugin)) {
        return false;
    }
    loaded.outside.length = 0;
    text_add(&loaded.outside, "spacelike itself, or code of the plug-in %s outside its handlers,", path);
    crash_doing(loaded.outside.bytes);
    const char *name = strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path;
    text_add(&loaded.description, ", plug-in %s %016" PRIx64, name, hash);
    summary_add_plugin(path);
    loaded.count++;
    return true;
}

bool plugins_load(const char *command, struct option_list paths) {
    built_in_models();
    crash_origin(origin_of);
    for (uint32_t i = 0; i < paths.count; i++) {
        if (paths.items[i][0] == '\0') {
            usage_error(command, "--plugin needs a value: the path of a shared library");
            return false;
        }
        if (!load(paths.items[i])) {
            return false;
        }
    }
    return true;
}

const char *plugins_description(void) {
    return loaded.description.bytes != NULL ? loaded.description.bytes : "";
}
