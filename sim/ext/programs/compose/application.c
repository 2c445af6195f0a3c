#include "sim/ext/programs/compose/application.h"

#include "sim/ext/programs/compose/container.h"

#include <string.h>
#include <sys/stat.h>

enum { MOST_SYSTEMS = 64, MOST_NAME_BYTES = 63 }; /* the most programs of a run, and the longest host name */

static const struct keyed *place_of(const struct container *container) {
    return container->service->definitions[container->service->definition_count - 1].item;
}

static struct container *find_container(const struct translation *translation, const char *name) {
    for (uint32_t i = 0; i < translation->count; i++) {
        if (strcmp(translation->containers[i].service->name, name) == 0) {
            return &translation->containers[i];
        }
    }
    return NULL;
}

/* ---- Services ---- */

/* A test runs whatever its profiles say: they keep it out of "docker compose up". */
static bool is_started(struct translation *translation, const struct deployed *service) {
    bool is_test = false;
    for (uint32_t i = 0; i < service->definition_count; i++) {
        struct keyed test = reading_get(translation->state, service->definitions[i].item, "x-spacelike");
        is_test = is_test || reading_has(&test);
    }
    return is_test || compose_is_started(translation->state, service);
}

static void read_containers(struct translation *translation, const struct manifests *manifests) {
    translation->containers = arena_alloc(translation->arena, MOST_SYSTEMS * sizeof *translation->containers);
    for (uint32_t i = 0; i < manifests->count && !translation->state->has_failed; i++) {
        const struct deployed *service = manifests->services[i];
        if (service->definition_count == 0 || service->replicas == 0 || !is_started(translation, service)) {
            text_add(&translation->result->notes, "%s: the whole service, because Compose would not start it\n",
                     service->name);
        } else if (translation->count == MOST_SYSTEMS) {
            reading_fail(translation->state, service->definitions[0].item, "too many services; expected at most %d",
                         MOST_SYSTEMS);
        } else if (text_has_word("leader followers minority majority all clients", service->name)) {
            reading_fail(translation->state, service->definitions[0].item,
                         "faults use this name; expected another one");
        } else if (strlen(service->name) > MOST_NAME_BYTES) {
            reading_fail(translation->state, service->definitions[0].item,
                         "the name is too long for a host; expected at most %d characters", MOST_NAME_BYTES);
        } else {
            struct container *container = &translation->containers[translation->count++];
            container->service = service;
            service_keys_read(translation, container);
        }
    }
}

static bool is_same_image(const char *a, const char *b) {
    for (; *a != '\0' && *a == *b; a++, b++) {
    }
    return (*a == '\0' || strcmp(a, ":latest") == 0) && (*b == '\0' || strcmp(b, ":latest") == 0);
}

/* A service may run the image that another one builds. */
static void share_builds(struct translation *translation) {
    for (uint32_t i = 0; i < translation->count && !translation->state->has_failed; i++) {
        struct container *container = &translation->containers[i];
        for (uint32_t k = 0; k < translation->count && container->context == NULL && container->reference != NULL;
             k++) {
            const struct container *other = &translation->containers[k];
            if (other->context != NULL && other->reference != NULL &&
                is_same_image(other->reference, container->reference)) {
                container->context = other->context;
                container->dockerfile = other->dockerfile;
                container->stage = other->stage;
                container->build_arguments = other->build_arguments;
                container->unset_arguments = other->unset_arguments;
                container->dockerfile_text = other->dockerfile_text;
            }
        }
    }
}

/* ---- Order ---- */

static bool waits_for_all(const struct container *container) {
    return container->when != NULL && strcmp(container->when, "start") != 0;
}

static void find_jobs(struct translation *translation) {
    for (uint32_t i = 0; i < translation->count; i++) {
        struct container *job = &translation->containers[i];
        for (uint32_t k = 0; k < translation->count && job->when == NULL; k++) {
            if (container_waits_for(&translation->containers[k], job->service->name,
                                    "service_completed_successfully")) {
                job->when = "start";
            }
        }
    }
}

/* A program takes no simulated time to start. So without waiting, it would lose races that it wins in reality. */
static void add_wait(struct translation *translation, struct container *container, const struct container *other) {
    struct text *waits = &translation->result->waits;
    const char *name = other->service->name;
    word_array_add(translation, &container->after, name);
    if (!container_waits_for(container, name, "service_healthy") &&
        !container_waits_for(container, name, "service_completed_successfully")) {
        text_add(waits, "%s%s for %s", waits->length > 0 ? ", " : "", container->service->name, name);
    }
}

static void order(struct translation *translation, struct container *container) {
    const struct named_texts *needs = &container->service->needs;
    for (uint32_t i = 0; i < needs->count; i++) {
        const char *name = needs->items[i].name;
        const struct container *other = find_container(translation, name);
        if (name_table_get(&translation->state->by_name, name) == NULL) {
            reading_fail(translation->state, place_of(container),
                         "it depends on \"%.60s\"; expected the name of a service", name);
        } else if (other == NULL || other->line == NULL) {
            container_mark(translation, container, "its dependency on %s, which is left out", name);
        } else if (!waits_for_all(container) && !waits_for_all(other)) {
            add_wait(translation, container, other);
        } else if (waits_for_all(other) && (!waits_for_all(container) || strcmp(container->when, "end") != 0 ||
                                            strcmp(other->when, "end") == 0)) {
            container_mark(translation, container, "its dependency on the test %s", name);
        }
    }
    if (container->when != NULL && container->restarts) {
        container_mark(translation, container, "its restarts, because a test runs once");
        container->restarts = false;
    }
}

static void refuse_cycles(struct translation *translation) {
    struct word_array started = {0};
    for (uint32_t round = 0; round < translation->count; round++) {
        for (uint32_t i = 0; i < translation->count; i++) {
            const struct container *container = &translation->containers[i];
            bool can_start = !word_array_has(&started, container->service->name);
            for (uint32_t k = 0; k < container->after.count && can_start; k++) {
                can_start = word_array_has(&started, container->after.items[k]);
            }
            if (can_start) {
                word_array_add(translation, &started, container->service->name);
            }
        }
    }
    for (uint32_t i = 0; i < translation->count; i++) {
        if (!word_array_has(&started, translation->containers[i].service->name)) {
            reading_fail(translation->state, place_of(&translation->containers[i]),
                         "its dependencies form a cycle; expected an order in which the services can start");
        }
    }
}

/* ---- Other host names ---- */

static void add_alias(struct translation *translation, struct container *container, const char *alias) {
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    if (!reading_spend(translation->state, place_of(container), 100000) ||
        strcmp(alias, container->service->name) == 0) {
        return;
    }
    if (alias[0] == '\0' || alias[strspn(alias, letters)] != '\0' || strcmp(alias, "localhost") == 0) {
        container_mark(translation, container, "the host name %.60s", alias);
    } else if (!word_array_has(&container->aliases, alias)) {
        word_array_add(translation, &container->aliases, alias);
    }
}

static void add_aliases(struct translation *translation, struct container *container) {
    for (uint32_t i = 0; i < container->service->aliases.count; i++) {
        add_alias(translation, container, container->service->aliases.items[i].name);
    }
    for (uint32_t i = 0; i < container->links.count; i++) {
        const char *link = variables_resolve(translation->state, container->links.items[i]),
                   *end = link + strcspn(link, ":");
        struct container *other =
            find_container(translation, arena_format(translation->arena, "%.*s", (int)(end - link), link));
        if (other != NULL && *end == ':') {
            add_alias(translation, other, end + 1);
        }
    }
}

/* ---- Files ---- */

static bool has_volume(const struct container *container, const char *name) {
    for (uint32_t i = 0; i < container->mount_count; i++) {
        if (container->mounts[i].volume != NULL && strcmp(container->mounts[i].volume, name) == 0) {
            return true;
        }
    }
    return false;
}

static void mark_shared_volumes(struct translation *translation, struct container *container) {
    for (uint32_t i = 0; i < container->mount_count; i++) {
        const char *name = container->mounts[i].volume;
        uint32_t users = 0;
        for (uint32_t k = 0; name != NULL && k < translation->count; k++) {
            users += has_volume(&translation->containers[k], name) ? translation->containers[k].service->replicas : 0;
        }
        if (users > 1) {
            container_mark(translation, container, "the sharing of the volume %.60s; each node has its own", name);
        }
    }
}

static void mark_downloads(struct translation *translation, struct container *container) {
    static const char *const steps[] = {"npm install", "npm ci", "yarn install", "pip install", "bundle install"};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        const bool is_installed = container->has_libraries && text_has_word(steps[i], "npm");
        if (!is_installed && strstr(container->line, steps[i]) != NULL) {
            container_mark(translation, container, "what \"%s\" downloads, because a node has no internet", steps[i]);
        }
    }
}

static bool is_read(const struct reading_state *state, const char *path) {
    struct stat wanted, it;
    for (uint32_t i = 0; i < state->document_count && stat(path, &wanted) == 0; i++) {
        if (stat(state->documents[i].item->value->file, &it) == 0 && it.st_ino == wanted.st_ino &&
            it.st_dev == wanted.st_dev) {
            return true;
        }
    }
    return false;
}

static void note_unread(struct reading_state *state, const char *name, struct text *notes) {
    const char *path = compose_path(state, state->folder, name);
    if (path_is_file(path) && !is_read(state, path)) {
        text_add(notes, "%s, which a plain \"docker compose\" reads; to add it, name it after the other files\n", path);
    }
}

static void note_other_files(struct reading_state *state, struct text *notes) {
    const char *names = variables_get(state, "COMPOSE_FILE");
    if (names == NULL) {
        names = "compose.override.yaml:compose.override.yml:docker-compose.override.yaml:docker-compose.override.yml";
    }
    for (int left = 100; *names != '\0' && left-- > 0; names += *names != '\0') {
        const size_t length = strcspn(names, ":;");
        note_unread(state, arena_format(&state->manifests->arena, "%.*s", (int)length, names), notes);
        names += length;
    }
}

/* ---- The whole ---- */

static void translate(struct translation *translation, const struct manifests *manifests) {
    struct application *result = translation->result;
    read_containers(translation, manifests);
    share_builds(translation);
    find_jobs(translation);
    for (uint32_t i = 0; i < translation->count && !translation->state->has_failed; i++) {
        struct container *container = &translation->containers[i];
        if (translation->request->has_images) {
            images_choose(translation, container);
            continue;
        }
        if (container->context != NULL) {
            dockerfile_read(translation, container);
            container_mark_unset(translation, container, container);
        }
        launch_choose(translation, container);
    }
    text_add(&result->scripts, "%s", translation->request->has_images ? "images.sh " : "");
    for (uint32_t i = 0; i < translation->count && !translation->state->has_failed; i++) {
        struct container *container = &translation->containers[i];
        if (container->line != NULL) {
            order(translation, container);
            add_aliases(translation, container);
            mark_shared_volumes(translation, container);
            images_add_libraries(translation, container);
            mark_downloads(translation, container);
            result->systems++;
            result->tests += waits_for_all(container) && !container->has_no_verdict;
        }
    }
    refuse_cycles(translation);
    launch_add_packages(translation, translation->request->packages);
    if (!translation->state->has_failed) {
        files_write(translation);
        text_add(&result->notes, "%s", manifests->notes.length > 0 ? manifests->notes.bytes : "");
    }
}

static struct manifests *read_project(const struct application_request *request, struct text *notes,
                                      struct text *error) {
    struct manifests *manifests = manifests_new(NULL);
    const char *project = path_join(&(struct translation){.arena = &manifests->arena}, request->project, ".");
    const struct compose_file *files = request->files;
    manifests->state->runs_services = true;
    manifests->state->folder_name = strrchr(project, '/') + 1;
    for (size_t i = 0;
         i < request->file_count && manifests_read(manifests, files[i].path, files[i].text, files[i].length, error);
         i++) {
    }
    if (manifests->state->scope != NULL) {
        note_other_files(manifests->state, notes);
    }
    return manifests;
}

bool application_translate(const struct application_request *request, struct application *result, struct text *error) {
    *result = (struct application){0};
    struct manifests *manifests = read_project(request, &result->notes, error);
    struct translation translation = {
        .request = request, .result = result, .state = manifests->state, .arena = &manifests->arena};
    const char *path = request->files[0].path;
    translation.project = path_join(&translation, request->project, ".");
    translation.folder = path_join(&translation, request->folder, ".");
    bool is_good = !manifests->state->has_failed;
    if (is_good && (manifests->state->scope == NULL || manifests->count == 0)) {
        text_add(error, "%s: found no services; expected a Compose file with the key \"services\"\n", path);
        is_good = false;
    }
    if (is_good) {
        manifests->state->interpolates = true;
        translate(&translation, manifests);
        is_good = !manifests->state->has_failed;
    }
    if (is_good && result->systems == 0) {
        text_add(error, "%s: %s\n%s", path,
                 translation.count == 0 ? "no service starts; expected one without a profile"
                                        : "no service can run without its image; expected --images",
                 result->notes.length > 0 ? result->notes.bytes : "");
        is_good = false;
    }
    manifests_free(manifests);
    return is_good;
}

void application_free(struct application *application) {
    text_free(&application->scenario);
    text_free(&application->programs);
    text_free(&application->install);
    text_free(&application->scripts);
    text_free(&application->packages);
    text_free(&application->notes);
    text_free(&application->waits);
}
