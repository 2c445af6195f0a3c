#include "sim/ext/programs/compose/entry_variables.h"

#include "sim/base/shell.h"
#include "sim/ext/learn/manifests/reading.h"
#include "sim/ext/programs/process/commands/commands.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct filling {
    struct reading_state *state;
    struct arena *arena;
    cJSON *entry;
    const char *path, *folder; /* of the list; the folder is "" or ends with a slash */
    const struct json_places *places;
};

/* For messages. */
static const struct keyed *place_of(const struct filling *filling, const cJSON *item, const char *key) {
    const struct json_place place = json_place_of(filling->places, item);
    struct yaml_value *value = arena_alloc(filling->arena, sizeof *value);
    struct keyed *keyed = arena_alloc(filling->arena, sizeof *keyed);
    *value = (struct yaml_value){.file = filling->path,
                                 .line = place.line,
                                 .column = place.column,
                                 .shape = SHAPE_SCALAR,
                                 .text = cJSON_IsString(item) ? item->valuestring : ""};
    keyed->value = value;
    snprintf(keyed->path, sizeof keyed->path, "%.60s.%.60s", filling->entry->string, key);
    return keyed;
}

/* ---- Files ---- */

/* Variables of the earlier scopes take precedence. */
static struct variable_scope *begin_scope(const struct filling *filling) {
    struct variable_scope *scope = arena_alloc(filling->arena, sizeof *scope);
    scope->outer = filling->state->scope;
    return filling->state->scope = scope;
}

static void read_sources(const struct filling *filling, const cJSON *list) {
    static const char expected[] = "expected a list of files, such as [\".env\"], or of objects with texts";
    struct reading_state *state = filling->state;
    if (list != NULL && !cJSON_IsArray(list)) {
        reading_fail(state, place_of(filling, list, "variables"), "%s", expected);
    }
    for (const cJSON *it = list != NULL ? list->child : NULL; it != NULL; it = it->next) {
        const struct keyed *place = place_of(filling, it, "variables");
        if (!reading_spend(state, place, 100000)) {
            return;
        }
        struct variable_scope *scope = begin_scope(filling);
        bool is_good = cJSON_IsString(it) || cJSON_IsObject(it);
        if (cJSON_IsString(it)) {
            env_file_read(state, (struct variable_file){.path = compose_path(state, filling->folder, it->valuestring)});
        }
        for (const cJSON *member = it->child; member != NULL && is_good; member = member->next) {
            is_good = cJSON_IsString(member);
            reading_put(state, place, &scope->variables, member->string, member->valuestring);
        }
        if (!is_good) {
            reading_fail(state, place, "%s", expected);
        }
    }
}

static void read_env_file(const struct filling *filling, const cJSON *item) {
    const struct keyed *place = place_of(filling, item, "env_file");
    const cJSON *required = json_get(item, "required"), *format = json_get(item, "format");
    const char *name = cJSON_GetStringValue(cJSON_IsObject(item) ? json_get(item, "path") : item);
    const bool is_raw = cJSON_IsString(format) && strcmp(format->valuestring, "raw") == 0;
    if (name == NULL || cJSON_GetArraySize(item) > 1 + cJSON_IsBool(required) + is_raw) {
        reading_fail(
            filling->state, place,
            "expected a path, or an object with \"path\", and perhaps \"required\": false or \"format\": \"raw\"");
        return;
    }
    const struct variable_file file = {.path = compose_path(filling->state, filling->folder, name), .is_raw = is_raw};
    if (reading_spend(filling->state, place, 10000) && !env_file_read(filling->state, file) &&
        !cJSON_IsFalse(required)) {
        reading_fail(filling->state, place, "cannot read %.200s; expected a file with lines NAME=value", file.path);
    }
}

/* ---- Texts ---- */

static void fill_text(const struct filling *filling, cJSON *item, const char *key) {
    if (cJSON_IsString(item)) {
        const char *text = variables_replace(filling->state, place_of(filling, item, key), item->valuestring, true);
        cJSON_SetValuestring(item, arena_text(filling->arena, text != NULL ? text : ""));
    }
}

static void add_value(struct text *line, const char *value, char quote) {
    text_add(line, "%.1s%c", (char[]){quote}, COMMAND_VALUE_MARK);
    shell_word(line, value);
    text_add(line, "%.1s", (char[]){quote});
}

/* Outside quotes, a value has any number of words. False: it has a quotation mark that is not closed. */
static bool add_words(struct text *line, const char *value) {
    for (;;) {
        const size_t blanks = strspn(value, " \t\r\n");
        text_add(line, "%s", blanks > 0 ? " " : "");
        value += blanks;
        char *word = shell_next_word(&value, SHELL_PLAIN);
        if (word == NULL) {
            return *value == '\0';
        }
        add_value(line, word, '\0');
        free(word);
    }
}

static void fill_command(const struct filling *filling, cJSON *item, const char *key) {
    if (!cJSON_IsString(item)) {
        return;
    }
    const struct keyed *place = place_of(filling, item, key);
    struct text line = {0};
    char quote = '\0';
    text_add_bytes(&line, "", 0);
    for (const char *at = item->valuestring; *at != '\0' && !filling->state->has_failed;) {
        const char *begin = at;
        if (at[0] != '$' || at[1] == '$') {
            const size_t length = shell_pass_byte(at, &quote);
            text_add_bytes(&line, at, length);
            at += length + (at[length - 1] == '$' && at[length] == '$');
            continue;
        }
        const char *value = variables_replace_next(filling->state, place, &at);
        if (value != NULL && quote != '\0') {
            add_value(&line, value, quote);
        } else if (value != NULL && !add_words(&line, value)) {
            reading_fail(
                filling->state, place,
                "the value of %.*s has a quotation mark that is not closed; expected quotes around the variable",
                (int)(at - begin), begin);
        }
    }
    cJSON_SetValuestring(item, line.bytes);
    text_free(&line);
}

static cJSON *member_of(const cJSON *object, const char *key) {
    return cJSON_IsObject(object) ? cJSON_GetObjectItemCaseSensitive(object, key) : NULL;
}

static void fill_texts(const struct filling *filling) {
    static const char *const commands[] = {"command", "entrypoint", "prepare"};
    cJSON *it, *choice;
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        fill_command(filling, member_of(filling->entry, commands[i]), commands[i]);
    }
    fill_command(filling, member_of(member_of(filling->entry, "ready"), "command"), "ready");
    cJSON_ArrayForEach(it, member_of(filling->entry, "mounts")) {
        fill_text(filling, member_of(it, "text"), "mounts");
    }
    cJSON_ArrayForEach(it, member_of(filling->entry, "env")) {
        fill_text(filling, it, "env");
        cJSON_ArrayForEach(choice, it) { /* a find stores the choice, so it must be no secret */
            if (cJSON_IsString(choice) && strchr(choice->valuestring, '$') != NULL) {
                reading_fail(
                    filling->state, place_of(filling, choice, "env"),
                    "found $ in a list of values; expected plain values, because a hunt saves the one that it draws");
            }
        }
    }
}

/* ---- The program's variables. As in Compose, "env" overrides the files, and they can use its variables. ---- */

static void fill_environment(const struct filling *filling, cJSON *env) {
    struct reading_state *state = filling->state;
    const cJSON *list = json_get(filling->entry, "env_file"), *file;
    struct named_texts given = {0};
    for (cJSON *it = env->child; it != NULL; it = it->next) {
        const char *value = cJSON_IsNull(it) ? variables_get(state, it->string) : it->valuestring;
        if (value != NULL) {
            reading_put(state, place_of(filling, it, "env"), &given, it->string, arena_text(filling->arena, value));
        }
    }
    begin_scope(filling)->variables = given;
    const struct named_texts *read = &begin_scope(filling)->variables;
    if (cJSON_IsArray(list)) {
        cJSON_ArrayForEach(file, list) {
            read_env_file(filling, file);
        }
    } else if (list != NULL) {
        read_env_file(filling, list);
    }
    for (uint32_t i = 0; i < read->count; i++) {
        const char *name = read->items[i].name;
        const bool is_of_image = strcmp(name, "PATH") == 0 && json_get(filling->entry, "image") == NULL;
        if (!is_of_image && name[0] != '\0' && json_get(env, name) == NULL) {
            cJSON_AddStringToObject(env, name, read->items[i].text);
        }
    }
    for (cJSON *it = env->child, *next; it != NULL; it = next) {
        next = it->next;
        if (cJSON_IsNull(it)) {
            const char *value = reading_find(&given, it->string);
            if (value != NULL) {
                cJSON_AddStringToObject(env, it->string, value);
            }
            cJSON_Delete(cJSON_DetachItemViaPointer(env, it));
        }
    }
}

bool entry_has_variables(const cJSON *entry) {
    return json_get(entry, "variables") != NULL || json_get(entry, "env_file") != NULL;
}

bool entry_fill_variables(cJSON *entry, const char *path, const struct json_places *places, struct text *warnings,
                          struct text *error) {
    struct manifests *manifests = manifests_new(NULL);
    const char *slash = strrchr(path, '/');
    const struct filling filling = {
        .state = manifests->state,
        .arena = &manifests->arena,
        .entry = entry,
        .path = path,
        .folder = arena_format(&manifests->arena, "%.*s", slash != NULL ? (int)(slash + 1 - path) : 0, path),
        .places = places};
    manifests->state->error = error;
    read_sources(&filling, json_get(entry, "variables"));
    if (json_get(entry, "variables") != NULL) {
        fill_texts(&filling);
    }
    cJSON *env = member_of(entry, "env") != NULL ? member_of(entry, "env") : cJSON_AddObjectToObject(entry, "env");
    if (cJSON_IsObject(env)) {
        fill_environment(&filling, env);
    }
    cJSON_DeleteItemFromObjectCaseSensitive(entry, "variables");
    cJSON_DeleteItemFromObjectCaseSensitive(entry, "env_file");
    text_add(warnings, "%s", manifests->notes.length > 0 ? manifests->notes.bytes : "");
    const bool is_good = !manifests->state->has_failed;
    manifests_free(manifests);
    return is_good;
}
