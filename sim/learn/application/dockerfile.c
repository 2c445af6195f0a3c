/* What a Dockerfile says about running its image: the base image, files, variables, working directory and commands.
 * Nothing is built, so RUN and copies from other stages are only marked.
 *
 * Source: Docker's "Dockerfile reference". */
#include "sim/format/file.h"
#include "sim/learn/application/container.h"

#include <cjson/cJSON.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { MOST_BYTES = 1 << 20, MOST_STAGES = 100, MOST_LINES = 2000, MOST_VALUE_BYTES = 1 << 14 };

static const char name_letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";

struct instruction {
    const char *name, *rest;
    uint32_t line;
};

struct building {
    struct translation *translation;
    struct container *container;
    struct keyed place; /* the service, for problems */
    struct instruction instructions[MOST_LINES];
    uint32_t count;
    struct named_texts arguments;
    struct container image;          /* what the instructions have set so far */
    uint32_t skipped, first_skipped; /* steps that build something: their number, and the line of the first */
};

/* ---- Lines ---- */

static char *cut_line(char **at, uint32_t *line) {
    char *begin = *at + strspn(*at, " \t"), *end = begin + strcspn(begin, "\n");
    *at = end + (*end == '\n');
    while (end > begin && strchr(" \t\r", end[-1]) != NULL) {
        end--;
    }
    *end = '\0';
    ++*line;
    return begin;
}

/* Skips the lines of a here-document, if the instruction begins one. */
static void skip_document(const char *instruction, char **at, uint32_t *line) {
    const char *end = strstr(instruction, "<<");
    end = end != NULL ? end + 2 + strspn(end + 2, "-\"'") : "";
    size_t length = strspn(end, name_letters);
    while (length > 0 && **at != '\0') {
        const char *text = cut_line(at, line);
        if (strlen(text) == length && strncmp(text, end, length) == 0) {
            break;
        }
    }
}

static void split_instructions(struct building *building, char *at) {
    for (uint32_t line = 0; *at != '\0' && building->count < MOST_LINES;) {
        struct text whole = {0};
        uint32_t first = 0;
        for (bool goes_on = true; goes_on && *at != '\0';) {
            const char *text = cut_line(&at, &line);
            size_t length = strlen(text);
            if (length > 0 && text[0] != '#') {
                first = first > 0 ? first : line;
                goes_on = text[length - 1] == '\\';
                text_add(&whole, "%.*s%s", (int)(length - goes_on), text, goes_on ? " " : "");
            }
        }
        if (whole.length > 0) {
            char *name = arena_text(building->translation->arena, whole.bytes), *end = name + strcspn(name, " \t");
            building->instructions[building->count++] = (struct instruction){name, end + strspn(end, " \t"), first};
            skip_document(name, &at, &line);
            *end = '\0';
        }
        text_free(&whole);
    }
}

/* ---- Words ---- */

static const char *find_value(const struct named_texts *texts, const char *name, size_t length) {
    for (uint32_t i = 0; i < texts->count; i++) {
        if (strncmp(texts->items[i].name, name, length) == 0 && texts->items[i].name[length] == '\0') {
            return texts->items[i].text;
        }
    }
    return NULL;
}

/* Replaces $NAME, ${NAME} and ${NAME:-default}. */
static const char *expand(struct building *building, const char *text) {
    struct text out = {0};
    text_add(&out, "%s", "");
    while (*text != '\0' && out.length < MOST_VALUE_BYTES) {
        bool has_braces = text[0] == '$' && text[1] == '{';
        const char *name = text + 1 + has_braces;
        size_t length = text[0] == '$' ? strspn(name, name_letters) : 0;
        if (length == 0) {
            text_add_bytes(&out, text++, 1);
            continue;
        }
        const char *value = find_value(&building->image.environment, name, length);
        value = value != NULL ? value : find_value(&building->arguments, name, length);
        text = name + length;
        size_t rest = has_braces ? strcspn(text, "}") : 0;
        if (value != NULL && value[0] != '\0') {
            text_add(&out, "%s", value);
        } else if (has_braces && strncmp(text, ":-", 2) == 0) {
            text_add_bytes(&out, text + 2, rest - 2);
        }
        text += rest + (has_braces && text[rest] == '}');
    }
    bool is_affordable = reading_spend(building->translation->state, &building->place, 100 + out.length);
    const char *result = arena_text(building->translation->arena, is_affordable ? out.bytes : "");
    text_free(&out);
    return result;
}

/* Reads the form ["a", "b"]. The list is not given if the text has another form. */
static struct word_array read_json(struct building *building, const char *text) {
    cJSON *list = text[0] == '[' ? cJSON_Parse(text) : NULL;
    struct word_array words = {.is_given = list != NULL};
    for (const cJSON *item = list != NULL ? list->child : NULL; item != NULL; item = item->next) {
        const char *word = cJSON_IsString(item) ? item->valuestring : "";
        word_array_add(building->translation, &words, arena_text(building->translation->arena, word));
    }
    cJSON_Delete(list);
    return words;
}

static struct word_array read_command(struct building *building, const char *text) {
    struct word_array words = read_json(building, text);
    return words.is_given ? words : word_array_for_shell(building->translation, text);
}

static const char *skip_options(const char *text) {
    while (strncmp(text, "--", 2) == 0) {
        text += strcspn(text, " \t");
        text += strspn(text, " \t");
    }
    return text;
}

static struct word_array read_words(struct building *building, const char *text) {
    struct word_array words = read_json(building, skip_options(text));
    if (!words.is_given) {
        word_array_split(building->translation, &words, skip_options(text));
    }
    for (uint32_t i = 0; i < words.count; i++) {
        words.items[i] = expand(building, words.items[i]);
    }
    return words;
}

/* ---- Instructions ---- */

static bool is_named(const struct instruction *instruction, const char *name) {
    return strcasecmp(instruction->name, name) == 0;
}

static void set_variables(struct building *building, const struct instruction *instruction) {
    struct translation *translation = building->translation;
    struct word_array words = read_words(building, instruction->rest);
    bool is_argument = is_named(instruction, "ARG");
    if (!is_argument && words.count > 1 && strchr(words.items[0], '=') == NULL) { /* the old form: ENV NAME VALUE */
        const char *value = instruction->rest + strcspn(instruction->rest, " \t");
        value = words.count == 2 ? words.items[1] : expand(building, value + strspn(value, " \t"));
        reading_put(translation->state, &building->place, &building->image.environment, words.items[0], value);
        return;
    }
    for (uint32_t i = 0; i < words.count; i++) {
        size_t length = strcspn(words.items[i], "=");
        const char *name = arena_format(translation->arena, "%.*s", (int)length, words.items[i]);
        const char *value = is_argument ? find_value(&building->container->build_arguments, name, length) : NULL;
        if (value == NULL && words.items[i][length] == '=') {
            value = words.items[i] + length + 1;
        }
        if (value != NULL) {
            reading_put(translation->state, &building->place,
                        is_argument ? &building->arguments : &building->image.environment, name, value);
        }
    }
}

static void copy_files(struct building *building, const struct instruction *instruction) {
    struct translation *translation = building->translation;
    struct word_array words = read_words(building, instruction->rest);
    for (uint32_t i = 0; i + 1 < words.count && reading_spend(translation->state, &building->place, 10000); i++) {
        const char *to = words.items[words.count - 1], *from = words.items[i] + strspn(words.items[i], "/");
        const char *source = path_join(translation, building->container->context, from);
        const char *target = path_join(translation, building->image.directory, to);
        const char *last = strrchr(to, '/') != NULL ? strrchr(to, '/') + 1 : to;
        if (path_is_file(source) &&
            (last[0] == '\0' || strcmp(last, ".") == 0 || strcmp(target, building->image.directory) == 0 ||
             text_has_word("/docker-entrypoint-initdb.d /etc/nginx /etc/nginx/conf.d /usr/local/bin", target))) {
            target = path_join(translation, target, strrchr(source, '/') + 1);
        }
        if (path_is_file(source) || path_is_folder(source)) {
            mounts_add(translation, building->container, (struct mount){source, target, .is_copy = true});
        }
    }
}

/* install.sh does the same as these steps. */
static bool only_installs(const char *step) {
    if (strpbrk(step, "&;|") != NULL) {
        return false;
    }
    return strncmp(step, "npm ci", 6) == 0 || strcmp(step, "npm install") == 0 ||
           (strncmp(step, "pip", 3) == 0 && strstr(step, "-r requirements.txt") != NULL);
}

static void apply(struct building *building, const struct instruction *instruction) {
    struct container *image = &building->image;
    bool is_copy = is_named(instruction, "COPY") || is_named(instruction, "ADD");
    if (is_named(instruction, "ENV") || is_named(instruction, "ARG")) {
        set_variables(building, instruction);
    } else if (is_named(instruction, "WORKDIR")) {
        struct word_array words = read_words(building, instruction->rest);
        image->directory = path_join(building->translation, image->directory, words.count > 0 ? words.items[0] : ".");
    } else if (is_named(instruction, "CMD")) {
        image->command = read_command(building, instruction->rest);
    } else if (is_named(instruction, "ENTRYPOINT")) {
        image->entrypoint = read_command(building, instruction->rest);
    } else if (is_named(instruction, "HEALTHCHECK")) {
        const char *text = skip_options(instruction->rest);
        image->health = (struct word_array){0};
        if (strncasecmp(text, "CMD", 3) == 0) {
            image->health = read_command(building, text + 3 + strspn(text + 3, " \t"));
        }
    } else if (is_copy && strstr(instruction->rest, "--from=") == NULL) {
        copy_files(building, instruction);
    } else if (is_copy || (is_named(instruction, "RUN") && !only_installs(skip_options(instruction->rest)))) {
        building->first_skipped = building->skipped++ == 0 ? instruction->line : building->first_skipped;
    }
}

/* ---- Stages ---- */

/* The index of the last FROM before `end` that begins a stage of this name, or of any if it is NULL; else `end`. */
static uint32_t find_stage(struct building *building, const char *name, uint32_t end) {
    for (uint32_t i = end; i-- > 0;) {
        if (is_named(&building->instructions[i], "FROM")) {
            struct word_array words = read_words(building, building->instructions[i].rest);
            if (name == NULL || (words.count == 3 && strcasecmp(words.items[2], name) == 0)) {
                return i;
            }
        }
    }
    return end;
}

static void apply_until_stage(struct building *building, uint32_t at) {
    for (; at < building->count && !is_named(&building->instructions[at], "FROM"); at++) {
        apply(building, &building->instructions[at]);
    }
}

static void apply_stage(struct building *building, uint32_t from, uint32_t depth) {
    struct word_array words = read_words(building, building->instructions[from].rest);
    const char *base = words.count > 0 ? words.items[0] : "";
    uint32_t earlier = find_stage(building, base, from);
    if (earlier < from && depth < MOST_STAGES) {
        apply_stage(building, earlier, depth + 1);
    } else {
        base = strrchr(base, '/') != NULL ? strrchr(base, '/') + 1 : base;
        building->image.image = arena_format(building->translation->arena, "%.*s", (int)strcspn(base, ":@"), base);
    }
    apply_until_stage(building, from + 1);
}

static void take_image(struct container *container, const struct container *image) {
    container->image = image->image;
    container->environment = image->environment;
    if (!container->command.is_given && !container->entrypoint.is_given) {
        container->command = image->command;
    }
    if (!container->entrypoint.is_given) {
        container->entrypoint = image->entrypoint;
    }
    if (!container->health.is_given) {
        container->health = image->health;
    }
    if (container->directory == NULL) {
        container->directory = image->directory;
    }
}

void dockerfile_read(struct translation *translation, struct container *container) {
    const char *problem = "it is not a file";
    const char *path = path_join(translation, container->context,
                                 container->dockerfile != NULL ? container->dockerfile : "Dockerfile");
    const char *name = path_from(translation, translation->project, path);
    size_t length = 0;
    char *text = path_is_file(path) ? file_read(path, MOST_BYTES, &length, &problem) : NULL;
    if (text == NULL) {
        container_mark(translation, container, "%.200s cannot be read: %s", name, problem);
        return;
    }
    struct building *building = arena_alloc(translation->arena, sizeof *building);
    building->translation = translation;
    building->container = container;
    building->place = *container->service->definitions[0].item;
    building->image.directory = "/";
    if (reading_spend(translation->state, &building->place, 10 * (uint64_t)length)) {
        split_instructions(building, text);
    }
    free(text);
    apply_until_stage(building, 0);
    uint32_t from = find_stage(building, container->stage, building->count);
    if (from == building->count || building->count == MOST_LINES) {
        container_mark(translation, container, "%.200s, which is too long or lacks the stage to build", name);
        return;
    }
    apply_stage(building, from, 0);
    take_image(container, &building->image);
    if (building->skipped > 0) {
        container_mark(translation, container, "%u step%s of %.200s that build%s or install%s, from line %u on",
                       building->skipped, building->skipped == 1 ? "" : "s", name, building->skipped == 1 ? "s" : "",
                       building->skipped == 1 ? "s" : "", building->first_skipped);
    }
}
