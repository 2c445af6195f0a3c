/* Chooses the commands that stand in for a container, and what they need to have installed. */
#include "sim/base/shell.h"
#include "sim/ext/programs/compose/container.h"

#include <stdlib.h>
#include <string.h>

struct known_image {
    const char *names;    /* separated by spaces */
    const char *packages; /* of Debian */
    const char *program;  /* what the image runs if its command is empty or begins with an option; NULL: nothing */
    const char *script;   /* the script that starts this program as a server; NULL: it needs none */
};

static const struct known_image known_images[] = {
    {"postgres postgis pgvector timescaledb", "postgresql", "postgres", "postgres.sh"},
    {"redis valkey redis-stack-server redismod", "redis-server", "redis-server", "redis.sh"},
    {"nginx nginx-unprivileged", "nginx gettext-base", "nginx", "nginx.sh"},
    {"node", "nodejs npm", NULL, NULL},
    {"python", "python3 python3-venv", NULL, NULL},
    {"curl", "curl", "curl", NULL},
    {"debian ubuntu alpine busybox bash", "", NULL, NULL},
};

static const struct known_image *find_image(const char *name) {
    for (size_t i = 0; name != NULL && i < sizeof known_images / sizeof *known_images; i++) {
        if (text_has_word(known_images[i].names, name)) {
            return &known_images[i];
        }
    }
    return NULL;
}

static bool is_image(const struct container *container, const char *name) {
    return container->image != NULL && strcmp(container->image, name) == 0;
}

static void add_once(struct text *list, const char *word) {
    if (list->bytes == NULL || !text_has_word(list->bytes, word)) {
        text_add(list, "%s ", word);
    }
}

void launch_add_packages(struct translation *translation, const char *packages) {
    struct word_array words = {0};
    word_array_split(translation, &words, packages);
    for (uint32_t i = 0; i < words.count; i++) {
        add_once(&translation->result->packages, words.items[i]);
    }
}

static void add_word(struct text *line, const char *word) {
    text_add(line, " ");
    shell_word(line, word);
}

static void add_path(struct translation *translation, struct text *line, const char *path) {
    add_word(line, path_from(translation, translation->folder, path));
}

/* ---- Any command ---- */

static bool is_for_shell(const struct word_array *words) {
    return words->count == 3 && text_has_word("sh /bin/sh", words->items[0]) && strcmp(words->items[1], "-c") == 0;
}

/* The command is one word for launch.sh, so that none of its own words is taken for a file beside programs.json. */
static const char *launch_line(struct translation *translation, struct container *container,
                               const struct word_array *words, const char *folder) {
    struct text inner = {0}, line = {0};
    struct word_array arguments = {0}; /* the shell must not read the value of a variable as code */
    if (is_for_shell(words) && strchr(words->items[2], ' ') != NULL) {
        text_add(&inner, "%s", mounts_replace(translation, container, words->items[2], folder));
    } else {
        text_add(&inner, "exec");
        for (uint32_t i = 0; i < words->count; i++) {
            text_add(&inner, " ");
            references_add_script_word(translation, &inner,
                                       mounts_replace(translation, container, words->items[i], folder), &arguments);
        }
    }
    if (strstr(inner.bytes, "curl ") != NULL) {
        launch_add_packages(translation, "curl");
    }
    if (strstr(inner.bytes, "wget ") != NULL) {
        launch_add_packages(translation, "wget");
    }
    add_once(&translation->result->scripts, "launch.sh");
    text_add(&line, "sh launch.sh");
    add_path(translation, &line, folder);
    add_word(&line, inner.bytes);
    for (uint32_t i = 0; i < arguments.count; i++) {
        add_word(&line, arguments.items[i]);
    }
    text_free(&inner);
    return translation_keep(translation, &line);
}

/* The path of this file in the working directory, or else in the build's context; NULL if there is none. */
static const char *find_list(struct translation *translation, const struct container *container, const char *folder,
                             const char *name) {
    const char *path = path_join(translation, folder, name);
    if (!path_is_file(path) && container->context != NULL) {
        path = path_join(translation, container->context, name);
    }
    return path_is_file(path) ? path : NULL;
}

void launch_add_step(struct translation *translation, const char *step) {
    if (!word_array_has(&translation->install, step)) {
        word_array_add(translation, &translation->install, step);
    }
}

static void install_libraries(struct translation *translation, struct container *container, const char *folder) {
    const char *package = find_list(translation, container, folder, "package.json");
    const char *requirements = find_list(translation, container, folder, "requirements.txt");
    struct text step = {0};
    if (is_image(container, "node") && package != NULL) {
        text_add(&step, "(cd");
        add_path(translation, &step, path_join(translation, package, ".."));
        text_add(&step, " && npm install)");
    } else if (is_image(container, "python")) {
        launch_add_step(translation, "python3 -m venv --system-site-packages venv && echo '*' >venv/.gitignore");
        if (requirements != NULL) {
            text_add(&step, "venv/bin/pip install -r");
            add_path(translation, &step, requirements);
        }
    }
    const char *installed = is_image(container, "node") ? "package.json" : "requirements.txt";
    if (container->library_list != NULL && (step.length == 0 || strcmp(container->library_list, installed) != 0)) {
        container_mark(translation, container, "the step that installs the libraries of %s", container->library_list);
    }
    if (step.length > 0) {
        launch_add_step(translation, translation_keep(translation, &step));
    }
}

/* The folder from which the last file comes that keeps its name in the working directory; NULL: none. */
static const char *find_origin(struct translation *translation, const struct container *container,
                               const char *directory) {
    for (uint32_t i = container->mount_count; i-- > 0;) {
        const struct mount *mount = &container->mounts[i];
        const char *rest = mount->is_copy ? path_below(directory, mount->target) : NULL;
        if (rest == NULL || strlen(rest) >= strlen(mount->source)) {
            continue;
        }
        const size_t length = strlen(mount->source) - strlen(rest);
        if (strcmp(mount->source + length, rest) == 0) {
            return arena_format(translation->arena, "%.*s", (int)length, mount->source);
        }
    }
    return NULL;
}

/* Returns the project's folder that stands in for the working directory. Mounts below it count as used if the project
 * has them in the same place. */
static const char *choose_folder(struct translation *translation, struct container *container) {
    const char *directory = path_join(translation, "/", container->directory != NULL ? container->directory : "/");
    const char *folder = mounts_find(translation, container, directory);
    if (folder == NULL) {
        folder = find_origin(translation, container, directory);
    }
    if (folder == NULL) {
        folder = container->context != NULL ? container->context : translation->project;
    }
    for (uint32_t i = 0; i < container->mount_count; i++) {
        struct mount *mount = &container->mounts[i];
        const char *rest = path_below(directory, mount->target);
        const char *there = mount->source != NULL ? path_below(folder, mount->source) : NULL;
        if (rest != NULL && ((there != NULL && strcmp(rest, there) == 0) || strcmp(rest, "/node_modules") == 0)) {
            mount->is_used = true;
        }
    }
    return folder;
}

/* ---- PostgreSQL, Redis and nginx ---- */

static int by_target(const void *left, const void *right) {
    const struct mount *a = left, *b = right;
    int order = strcmp(a->target, b->target);
    if (order == 0) {
        order = (int)b->is_copy - (int)a->is_copy;
    }
    return order != 0 ? order : strcmp(a->source != NULL ? a->source : "", b->source != NULL ? b->source : "");
}

static void prepare_postgres(struct translation *translation, struct container *container) {
    struct text line = {0};
    text_add(&line, "sh postgres.sh prepare");
    for (uint32_t i = 0; i < container->mount_count; i++) {
        struct mount *mount = &container->mounts[i];
        if (mount->source != NULL && path_below("/docker-entrypoint-initdb.d", mount->target) != NULL) {
            add_path(translation, &line, mount->source);
            mount->is_used = true;
        }
    }
    container->prepare = translation_keep(translation, &line);
}

static void add_nginx_files(struct translation *translation, struct container *container, struct text *line) {
    for (uint32_t i = 0; i < container->mount_count; i++) {
        struct mount *mount = &container->mounts[i];
        if (mount->source != NULL && mount->target[1] != '\0' && path_below("/var/log", mount->target) == NULL) {
            add_word(line, arena_format(translation->arena, "at=%s", mount->target));
            add_path(translation, line, mount->source);
            mount->is_used = true;
        }
    }
}

static void add_arguments(struct translation *translation, struct container *container, const struct word_array *words,
                          struct text *line) {
    for (uint32_t i = 1; i < words->count; i++) {
        const char *word = mounts_resolve(translation, container, words->items[i]);
        if (text_has_word("--dir -D", word)) {
            i++; /* the data is in the node's folder */
            continue;
        }
        if (text_has_word("--port -p", word) && i + 1 < words->count) {
            container->port = (uint16_t)strtoul(variables_resolve(translation->state, words->items[i + 1]), NULL, 10);
        }
        const char *source =
            word[0] == '/' ? mounts_find(translation, container, path_join(translation, "/", word)) : NULL;
        if (source != NULL) {
            add_path(translation, line, source);
        } else {
            add_word(line, word);
        }
    }
}

static void launch_product(struct translation *translation, struct container *container,
                           const struct known_image *image, const struct word_array *words) {
    struct text line = {0};
    if (container->mount_count > 1) {
        qsort(container->mounts, container->mount_count, sizeof *container->mounts, by_target);
    }
    add_once(&translation->result->scripts, image->script);
    text_add(&line, "sh %s", image->script);
    if (strcmp(image->program, "nginx") == 0) {
        add_nginx_files(translation, container, &line);
        for (uint32_t i = 1; i < words->count; i++) {
            if (!text_has_word("-g", words->items[i]) && strstr(words->items[i], "daemon off") == NULL) {
                container_mark(translation, container, "the argument %.60s", words->items[i]);
            }
        }
    } else if (strcmp(image->program, "postgres") == 0) {
        text_add(&line, " start");
        container->port = 5432;
        prepare_postgres(translation, container);
        add_arguments(translation, container, words, &line);
        if (container->health.count == 0) { /* its port is open before it has recovered */
            container->health = word_array_for_shell(
                translation, arena_format(translation->arena, "pg_isready -q -U postgres -p %u", container->port));
        }
    } else {
        container->port = 6379;
        add_arguments(translation, container, words, &line);
    }
    for (uint32_t i = 0; i < container->mount_count; i++) {
        struct mount *mount = &container->mounts[i];
        if (path_below("/var/lib/postgresql", mount->target) != NULL || path_below("/data", mount->target) != NULL) {
            mount->is_used = true;
        }
    }
    container->line = translation_keep(translation, &line);
    container->is_product = true;
}

/* ---- The rest ---- */

static bool is_variable_name(const char *name) {
    for (const char *at = name; *at != '\0'; at++) {
        if (*at == '=' || (unsigned char)*at <= ' ') {
            return false;
        }
    }
    return name[0] != '\0';
}

/* A value that names a file is translated. Other values may only look like paths, such as the prefix of a URL. */
static void translate_environment(struct translation *translation, struct container *container, const char *folder) {
    const struct named_texts *given = &container->service->environment;
    struct named_texts *all = &container->environment;
    for (uint32_t i = 0; i < given->count; i++) {
        reading_put(translation->state, container->service->definitions[0].item, all, given->items[i].name,
                    given->items[i].text);
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < all->count; i++) {
        struct named_text variable = all->items[i];
        const char *source = NULL, *path = mounts_resolve(translation, container, variable.text);
        bool is_written = reading_find(&container->service->from_files, variable.name) == NULL;
        if (strcmp(variable.name, "PATH") == 0 || !is_variable_name(variable.name)) {
            container_mark(translation, container, "the variable %.60s", variable.name);
            continue;
        }
        if (path[0] == '/' && path[1] != '\0') {
            source = mounts_find(translation, container, path_join(translation, "/", path));
        }
        if (source != NULL && (path_is_file(source) || text_has_word("PYTHONPATH NODE_PATH", variable.name))) {
            variable.text = path_from(translation, folder, source);
            is_written = true;
        } else if (source != NULL) {
            container_mark(translation, container, "%.60s, if it is a path in the container", variable.name);
        }
        all->items[kept] = variable;
        kept += is_written;
    }
    all->count = kept;
}

/* A copy does not matter under a mounted folder, or if it is a list of libraries, which install.sh reads. */
static bool is_copy_needed(const struct container *container, const struct mount *copy) {
    for (uint32_t i = 0; i < container->mount_count; i++) {
        const struct mount *it = &container->mounts[i];
        if (!it->is_copy && it->source != NULL && path_below(it->target, copy->target) != NULL) {
            return false;
        }
    }
    return !text_has_word("package.json package-lock.json requirements.txt", strrchr(copy->source, '/') + 1);
}

/* Each node has its own /run and /tmp, so secrets can be at their paths. */
static void mark_mounts(struct translation *translation, struct container *container) {
    for (uint32_t i = 0; i < container->mount_count; i++) {
        struct mount *mount = &container->mounts[i];
        const bool is_file = mount->text != NULL || (mount->source != NULL && path_is_file(mount->source));
        mount->is_mounted = is_file && !mount->is_copy && strncmp(mount->target, "/run/", 5) == 0;
        if (mount->is_used || mount->is_mounted || (mount->is_memory && text_has_word("/tmp /run", mount->target))) {
            continue;
        }
        if (!mount->is_copy) {
            container_mark(translation, container, "what is mounted at %.200s", mount->target);
        } else if (is_copy_needed(container, mount)) {
            container_mark(translation, container, "the copy of %.150s to %.150s",
                           path_from(translation, translation->project, mount->source), mount->target);
        }
    }
}

static struct word_array whole_command(struct translation *translation, const struct container *container,
                                       const struct known_image *image) {
    const struct word_array *entrypoint = &container->entrypoint, *command = &container->command;
    const char *first = container_first_word(translation, container), *ending = strrchr(first, '.');
    bool is_only_arguments =
        first[0] == '-' || strstr(first, "://") != NULL || (ending != NULL && strcmp(ending, ".conf") == 0);
    struct word_array words = {0};
    if (entrypoint->count == 0 && image != NULL && image->program != NULL && is_only_arguments) {
        word_array_add(translation, &words, image->program);
    } else if (entrypoint->count == 0 && is_image(container, "k6")) {
        word_array_add(translation, &words, "k6");
    } else if (entrypoint->count == 0 && is_image(container, "node") && ending != NULL &&
               text_has_word(".js .mjs .cjs", ending)) {
        word_array_add(translation, &words, "node");
    }
    for (uint32_t i = 0; i < entrypoint->count; i++) {
        word_array_add(translation, &words, entrypoint->items[i]);
    }
    for (uint32_t i = 0; i < command->count; i++) {
        word_array_add(translation, &words, command->items[i]);
    }
    if (words.count > 0 && strcmp(words.items[0], "valkey-server") == 0) {
        words.items[0] = "redis-server";
    }
    return words;
}

/* An unknown image can only be replaced if it runs files of the project. */
static bool runs_own_files(const struct container *container) {
    for (uint32_t i = 0; i < container->mount_count && container->directory != NULL; i++) {
        if (container->mounts[i].source != NULL &&
            path_below(container->directory, container->mounts[i].target) != NULL) {
            return true;
        }
    }
    return container->context != NULL || container->when != NULL;
}

void launch_choose(struct translation *translation, struct container *container) {
    const struct known_image *image = find_image(container->image);
    const char *name = container->image != NULL ? container->image : "of this service";
    struct word_array words = whole_command(translation, container, image);
    bool has_command = words.count > 0 && words.items[0][0] != '-';
    if (!has_command || (image == NULL && !runs_own_files(container))) {
        container->marks.count = container->context != NULL ? container->marks.count : 0;
        container_mark(translation, container, "the whole service, because the command of the image %.60s is not known",
                       name);
        translate_environment(translation, container, translation->project);
        return;
    }
    const char *folder = translation->folder;
    if (image != NULL && image->script != NULL && strcmp(words.items[0], image->program) == 0) {
        launch_product(translation, container, image, &words);
        if (!text_has_word("postgres redis nginx nginx-unprivileged", name)) {
            container_mark(translation, container, "what the image %s adds to plain %s", name, image->program);
        }
    } else {
        folder = choose_folder(translation, container);
        container->line = launch_line(translation, container, &words, folder);
        container->writable = path_below(translation->project, folder) != NULL ? translation->project : folder;
        install_libraries(translation, container, folder);
        if (image == NULL) {
            container_mark(translation, container, "the image %.60s; install what its command needs", name);
        } else if (image->script != NULL && container->when == NULL) {
            container_mark(translation, container, "how the image %s sets up its server, because the command is not %s",
                           name, image->program);
        }
    }
    if (container->health.count > 0 && container->when == NULL) {
        container->ready = launch_line(translation, container, &container->health, folder);
    }
    launch_add_packages(translation, image != NULL ? image->packages : "");
    translate_environment(translation, container, folder);
    mark_mounts(translation, container);
}
