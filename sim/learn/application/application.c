#include "sim/learn/application/application.h"

#include "sim/learn/application/container.h"

#include <string.h>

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
            if (container->context != NULL && !translation->state->has_failed) {
                dockerfile_read(translation, container);
            }
        }
    }
}

/* A service may run the image that another one builds. */
static void share_builds(struct translation *translation) {
    for (uint32_t i = 0; i < translation->count && !translation->state->has_failed; i++) {
        struct container *container = &translation->containers[i];
        for (uint32_t k = 0; k < translation->count && container->context == NULL && container->image != NULL; k++) {
            const struct container *other = &translation->containers[k];
            if (other->context != NULL && other->service->image != NULL &&
                strcmp(other->service->image, container->image) == 0) {
                container->context = other->context;
                container->dockerfile = other->dockerfile;
                container->stage = other->stage;
                container->build_arguments = other->build_arguments;
                dockerfile_read(translation, container);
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
        const struct word_array *awaited = &translation->containers[i].awaited;
        for (uint32_t k = 0; k < awaited->count; k++) {
            struct container *job = find_container(translation, awaited->items[k]);
            if (job != NULL && job->when == NULL) {
                job->when = "start";
            }
        }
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
            word_array_add(translation, &container->after, name);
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

/* nginx has its host names in files, which are not read. */
static bool may_mention(const struct container *container, const char *name) {
    for (uint32_t i = 0; i < container->environment.count; i++) {
        if (strstr(container->environment.items[i].text, name) != NULL) {
            return true;
        }
    }
    return container->line != NULL &&
           (strstr(container->line, name) != NULL || strstr(container->line, "nginx.sh") != NULL);
}

static void mark_aliases(struct translation *translation, struct container *container) {
    const struct deployed *service = container->service;
    for (uint32_t i = 0; i < service->aliases.count && reading_spend(translation->state, place_of(container), 100000);
         i++) {
        const char *alias = service->aliases.items[i].name;
        for (uint32_t k = 0; k < translation->count && strcmp(alias, service->name) != 0; k++) {
            if (&translation->containers[k] != container && may_mention(&translation->containers[k], alias)) {
                container_mark(translation, container, "the host name %.60s; other services must call it %s", alias,
                               service->name);
            }
        }
    }
}

/* ---- The whole ---- */

static void translate(struct translation *translation, const struct manifests *manifests) {
    struct application *result = translation->result;
    read_containers(translation, manifests);
    share_builds(translation);
    find_jobs(translation);
    for (uint32_t i = 0; i < translation->count && !translation->state->has_failed; i++) {
        launch_choose(translation, &translation->containers[i]);
    }
    for (uint32_t i = 0; i < translation->count && !translation->state->has_failed; i++) {
        struct container *container = &translation->containers[i];
        if (container->line != NULL) {
            order(translation, container);
            mark_aliases(translation, container);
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

bool application_translate(const struct application_request *request, struct application *result, struct text *error) {
    struct manifests *manifests = manifests_new(NULL);
    struct translation translation = {
        .request = request, .result = result, .state = manifests->state, .arena = &manifests->arena};
    *result = (struct application){0};
    translation.project = path_join(&translation, request->project, ".");
    translation.folder = path_join(&translation, request->folder, ".");
    bool is_good = manifests_read(manifests, request->path, request->text, request->length, error);
    if (is_good && (!manifests->state->has_variables || manifests->count == 0)) {
        text_add(error, "%s: found no services; expected a Compose file with the key \"services\"\n", request->path);
        is_good = false;
    }
    if (is_good) {
        manifests->state->interpolates = true;
        translate(&translation, manifests);
        is_good = !manifests->state->has_failed;
    }
    if (is_good && result->systems == 0) {
        text_add(error,
                 "%s: no service can run without its image; expected PostgreSQL, Redis, nginx, or a command that runs "
                 "files of the project\n%s",
                 request->path, result->notes.length > 0 ? result->notes.bytes : "");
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
}
