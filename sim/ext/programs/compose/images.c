/* Lets a service run its own image: the image's name, how install.sh gets it, its mounts, and when it is ready. */
#include "sim/base/hash.h"
#include "sim/base/shell.h"
#include "sim/ext/programs/compose/container.h"
#include "sim/format/file.h"
#include "sim/format/json.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

/* ---- Pulling and building ---- */

static void add_option(struct text *line, const char *option, const char *value) {
    text_add(line, " %s ", option);
    shell_word(line, value);
}

/* The words that docker, podman and buildah all take after "build". */
static const char *build_words(struct translation *translation, const struct container *container) {
    struct text words = {0};
    if (container->dockerfile_text != NULL) {
        add_option(&words, "-f", "-");
    } else if (container->dockerfile != NULL && strcmp(container->dockerfile, "Dockerfile") != 0) {
        const char *path = path_join(translation, container->context, container->dockerfile);
        add_option(&words, "-f", path_from(translation, translation->folder, path));
    }
    if (container->stage != NULL) {
        add_option(&words, "--target", container->stage);
    }
    for (uint32_t i = 0; i < container->build_arguments.count; i++) {
        const struct named_text *it = &container->build_arguments.items[i];
        text_add(&words, " --build-arg ");
        references_add_shell_word(translation, &words,
                                  container_passes_on(translation, it)
                                      ? it->name
                                      : arena_format(translation->arena, "%s=%s", it->name, it->text));
    }
    for (uint32_t i = 0; i < container->unset_arguments.count; i++) {
        add_option(&words, "--build-arg", container->unset_arguments.items[i].name);
    }
    text_add(&words, " ");
    shell_word(&words, path_from(translation, translation->folder, container->context));
    if (container->dockerfile_text != NULL) {
        const uint64_t end = hash_text(references_for_people(translation, container->dockerfile_text));
        if (variables_has_reference(translation->state, container->dockerfile_text)) {
            text_add(&words, " <<END%" PRIx64 "\n$(printf %%s ", end);
            references_add_shell_word(translation, &words, container->dockerfile_text);
            text_add(&words, ")\nEND%" PRIx64, end);
        } else {
            text_add(&words, " <<'END%" PRIx64 "'\n%s\nEND%" PRIx64, end, container->dockerfile_text, end);
        }
    }
    return translation_keep(translation, &words);
}

static const char *name_in_project(struct translation *translation, const char *part) {
    const char *project = variables_get(translation->state, "COMPOSE_PROJECT_NAME");
    char *name =
        arena_format(translation->arena, "%s-%s", project != NULL && project[0] != '\0' ? project : "project", part);
    for (char *at = name; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    return name;
}

/* Compose's name for it. Services with the same build share one image, which is then unpacked only once. */
static const char *name_build(struct translation *translation, const struct container *container) {
    for (const struct container *it = translation->containers; it < container; it++) {
        if (it->build != NULL && strcmp(it->build, container->build) == 0) {
            return it->reference;
        }
    }
    return name_in_project(translation, container->service->name);
}

/* The word for the function "pull" of images.sh; "": it pulls what is missing. An image with a build is never pulled.
 */
static const char *choose_pull_policy(struct translation *translation, struct container *container) {
    const char *policy = container->pull_policy != NULL ? container->pull_policy : "missing";
    if (text_has_word(container->build != NULL ? "missing if_not_present never build" : "missing if_not_present",
                      policy)) {
        return "";
    }
    if (container->build == NULL && text_has_word("always never", policy)) {
        return arena_format(translation->arena, " %s", policy);
    }
    container_mark(translation, container, "its pull_policy %.40s; install.sh %s", policy,
                   container->build != NULL ? "builds the image" : "pulls the image if it is missing");
    return "";
}

static bool build_needs_variables(struct translation *translation, const struct container *container) {
    bool needs =
        container->unset_arguments.count > 0 || variables_has_reference(translation->state, container->dockerfile_text);
    for (uint32_t i = 0; i < container->build_arguments.count; i++) {
        needs = needs || variables_has_reference(translation->state, container->build_arguments.items[i].text);
    }
    return needs;
}

static void install(struct translation *translation, struct container *container) {
    struct text step = {0};
    container->build = container->context != NULL ? build_words(translation, container) : NULL;
    if (container->reference == NULL && container->build != NULL) {
        container->reference = name_build(translation, container);
    }
    text_add(&step, "%s ", container->build != NULL ? "build" : "pull");
    shell_word(&step, container->reference);
    text_add(&step, "%s%s", choose_pull_policy(translation, container),
             container->build != NULL ? container->build : "");
    launch_add_step(translation, ". ./images.sh");
    if (container->build != NULL && build_needs_variables(translation, container)) {
        const struct word_array files = references_files(translation, container);
        launch_add_step(translation,
                        arena_format(translation->arena, "use_variables %s", word_array_join(translation, &files)));
    }
    launch_add_step(translation, translation_keep(translation, &step));
}

/* ---- Mounts ---- */

static bool is_of_machine(const char *path) {
    static const char *const folders[] = {"/proc", "/sys", "/dev", "/run", "/var/run", "/var/lib/docker"};
    for (size_t i = 0; i < sizeof folders / sizeof folders[0]; i++) {
        if (path_below(folders[i], path) != NULL) {
            return true;
        }
    }
    return strcmp(path, "/") == 0;
}

static void choose_mount(struct translation *translation, struct container *container, struct mount *mount) {
    const char *source = mount->source;
    const bool is_outside = source != NULL && path_below(translation->project, source) == NULL;
    if ((is_outside && is_of_machine(source)) || strcmp(mount->target, "/") == 0 ||
        path_below("/proc", mount->target) != NULL || path_below("/sys", mount->target) != NULL) {
        container_mark(translation, container, "what is mounted at %.200s, which belongs to the real machine",
                       mount->target);
        return;
    }
    if (source != NULL && (access(source, R_OK) != 0 || !(path_is_file(source) || path_is_folder(source)))) {
        container_mark(translation, container, "%.150s, which is missing or unreadable; %.150s is a new volume",
                       path_from(translation, translation->project, source), mount->target);
        mount->source = NULL;
    }
    mount->is_mounted = true;
}

/* ---- Readiness ---- */

/* These servers open their port before they serve, and their official images have no health check. */
static const struct known_server {
    const char *images, *programs; /* separated by spaces */
    const char *line;              /* what it logs when it serves; NULL: it has a command */
    const char *command;
} known_servers[] = {
    {"postgres postgis pgvector timescaledb", "postgres", NULL, "pg_isready -q -h 127.0.0.1 -U postgres"},
    {"redis valkey", "redis-server valkey-server", "Ready to accept connections", NULL},
    {"mariadb mysql", "mariadbd mysqld", "port: 3306 ", NULL},
    {"rabbitmq", "rabbitmq-server", "Server startup complete", NULL},
    {"nginx", "nginx", NULL, NULL},
};

static const struct known_server *find_server(struct translation *translation, const struct container *container) {
    const char *first = container_first_word(translation, container);
    for (size_t i = 0; i < sizeof known_servers / sizeof known_servers[0] && container->image != NULL; i++) {
        const struct known_server *it = &known_servers[i];
        if (text_has_word(it->images, container->image) && container->entrypoint.count == 0 &&
            (first[0] == '-' || text_has_word(it->programs, first))) {
            return it;
        }
    }
    return NULL;
}

/* Another port, or another log, would hide the usual sign. */
static bool may_hide_sign(struct translation *translation, const struct container *container,
                          const struct known_server *server) {
    for (uint32_t i = 0; i < container->command.count; i++) {
        const char *word = variables_resolve(translation->state, container->command.items[i]);
        const bool names_port = strncasecmp(word, "-p", 2) == 0 || strstr(word, "port") != NULL;
        const bool names_file = strstr(word, ".conf") != NULL || strstr(word, ".cnf") != NULL;
        if (names_port || names_file || (server->line != NULL && strncmp(word, "--log", 5) == 0)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < container->mount_count; i++) {
        if (strstr(container->mounts[i].target, "/etc/") != NULL) {
            return true;
        }
    }
    return reading_find(&container->environment, "MYSQL_TCP_PORT") != NULL ||
           reading_find(&container->service->from_files, "MYSQL_TCP_PORT") != NULL;
}

static bool must_be_healthy(const struct translation *translation, const struct container *container) {
    for (uint32_t i = 0; i < translation->count; i++) {
        if (container_waits_for(&translation->containers[i], container->service->name, "service_healthy")) {
            return true;
        }
    }
    return false;
}

/* The container with the base image, the commands and the health check of its Dockerfile. */
static struct container read_build(struct translation *translation, const struct container *container) {
    struct container built = *container;
    built.marks = (struct word_array){0};
    built.mounts = NULL;
    built.mount_count = built.mount_capacity = 0;
    if (container->context != NULL) {
        dockerfile_read(translation, &built);
    }
    return built;
}

/* Without any of these, the image's own health check counts. */
static void choose_readiness(struct translation *translation, struct container *container,
                             const struct container *built) {
    const struct known_server *server = find_server(translation, built);
    container->is_product = server != NULL;
    if (container->health.count > 0) {
        container->ready = word_array_join(translation, &container->health);
    } else if (!container->health.is_given && (built->health.count > 0 || must_be_healthy(translation, container))) {
        container->port = 0;
    } else if (server != NULL && !may_hide_sign(translation, container, server) &&
               !may_hide_sign(translation, built, server)) {
        container->ready = server->command;
        container->ready_log = server->line;
    }
}

void images_choose(struct translation *translation, struct container *container) {
    if (container->reference == NULL && container->context == NULL) {
        reading_fail(translation->state, container->service->definitions[0].item,
                     "it has no image; expected \"image\" or \"build\"");
        return;
    }
    install(translation, container);
    for (uint32_t i = 0; i < container->service->environment.count; i++) {
        const struct named_text *it = &container->service->environment.items[i];
        if (reading_find(&container->service->from_files, it->name) == NULL) {
            reading_put(translation->state, container->service->definitions[0].item, &container->environment, it->name,
                        it->text);
        }
    }
    container->line = word_array_join(translation, &container->command);
    for (uint32_t i = 0; i < container->mount_count; i++) {
        choose_mount(translation, container, &container->mounts[i]);
    }
    const struct container built = read_build(translation, container);
    container_mark_unset(translation, container, &built);
    container->has_npm = built.image != NULL && strcmp(built.image, "node") == 0;
    if (container->when == NULL) {
        choose_readiness(translation, container, &built);
    }
}

/* ---- Libraries. A mounted project hides those of the image. It often installs its own when it starts, but a node has
 * no internet. ---- */

static bool needs_libraries(struct translation *translation, const char *folder) {
    static const char *const other_ways[] = {"yarn.lock", "pnpm-lock.yaml", "bun.lock"};
    for (size_t i = 0; i < sizeof other_ways / sizeof other_ways[0]; i++) {
        if (path_is_file(path_join(translation, folder, other_ways[i]))) {
            return false;
        }
    }
    const char *path = path_join(translation, folder, "package.json");
    if (!path_is_file(path) || path_is_folder(path_join(translation, folder, "node_modules"))) {
        return false;
    }
    struct text content = {0};
    cJSON *package = file_read_bytes(path, MANIFESTS_MOST_BYTES, &content) ? cJSON_Parse(content.bytes) : NULL;
    const int count = cJSON_GetArraySize(json_get(package, "dependencies")) +
                      cJSON_GetArraySize(json_get(package, "devDependencies"));
    cJSON_Delete(package);
    text_free(&content);
    return count > 0;
}

static bool has_mount(const struct container *container, const char *target) {
    for (uint32_t i = 0; i < container->mount_count; i++) {
        if (strcmp(container->mounts[i].target, target) == 0) {
            return true;
        }
    }
    return false;
}

/* Services with the same image and mount get the same new image. */
static void install_libraries(struct translation *translation, struct container *container, const struct mount *mount) {
    struct text words = {0};
    shell_word(&words, container->reference);
    text_add(&words, " ");
    shell_word(&words, path_from(translation, translation->folder, mount->source));
    text_add(&words, " ");
    shell_word(&words, mount->target);
    const char *part = arena_format(translation->arena, "libraries-%08" PRIx32, (uint32_t)hash_text(words.bytes));
    container->reference = name_in_project(translation, part);
    container->has_libraries = true;
    struct text step = {0};
    text_add(&step, "add_libraries ");
    shell_word(&step, container->reference);
    text_add(&step, " %s", translation_keep(translation, &words));
    launch_add_step(translation, translation_keep(translation, &step));
}

void images_add_libraries(struct translation *translation, struct container *container) {
    for (uint32_t i = 0; container->has_npm && i < container->mount_count; i++) {
        const struct mount mount = container->mounts[i];
        const char *target = path_join(translation, mount.target, "node_modules");
        if (!mount.is_mounted || mount.source == NULL || has_mount(container, target) ||
            !needs_libraries(translation, mount.source)) {
            continue;
        }
        install_libraries(translation, container, &mount);
        mounts_add(translation, container,
                   (struct mount){.target = target, .is_mounted = true}); /* the image fills it */
        container_mark(translation, container,
                       "that %.150s is missing; a node has no internet, so install.sh adds it to the image", target);
    }
}
