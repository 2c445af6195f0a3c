#include "sim/ext/programs/command/programs_file.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/ext/programs/command/programs_entry.h"
#include "sim/ext/programs/compose/entry_variables.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/format/file.h"
#include "sim/scenario/source.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

bool programs_file_is_named(const char *value) {
    return file_stem_length(value) < strlen(value) && (strpbrk(value, " =") == NULL || access(value, F_OK) == 0);
}

static bool fail(struct source *source, const cJSON *item, const char *key, const char *expected) {
    struct json_place place = json_place_of(&source->places, item);
    char found[80];
    problems_add(&source->problems, place.file, place.line, place.column, "%.60s%sfound %s; expected %s", key,
                 key[0] != '\0' ? ": " : "", json_show(item, found, sizeof found), expected);
    return false;
}

static bool is_text(const cJSON *item) {
    return cJSON_IsString(item) && item->valuestring[0] != '\0';
}

/* ---- One entry. What it allocates lives as long as the process. ---- */

bool entry_fail_key(const struct entry *entry, const cJSON *member, const cJSON *at, const char *expected) {
    char key[128];
    snprintf(key, sizeof key, "%.40s.%.18s", entry->item->string, member->string);
    return fail(entry->source, at, key, expected);
}

bool entry_fail(const struct entry *entry, const cJSON *at, const char *error) {
    struct json_place place = json_place_of(&entry->source->places, at);
    problems_add(&entry->source->problems, place.file, place.line, place.column, "%.60s: %s", entry->item->string,
                 error);
    return false;
}

static bool take_words(const struct entry *entry, const cJSON *member, const char *const **words) {
    char error[512];
    if (!is_text(member)) {
        return entry_fail_key(entry, member, member, "a command such as \"sh init.sh\"");
    }
    *words =
        commands_split(member->valuestring, entry->layout.image == NULL ? entry->folder : NULL, error, sizeof error);
    return *words != NULL || entry_fail(entry, member, error);
}

static bool take_leader(struct entry *entry, const cJSON *member) {
    if (!is_text(member)) {
        return fail(entry->source, member, entry->item->string, "a part of the line that a new leader logs");
    }
    entry->settings.leader = memory_text(member->valuestring);
    return true;
}

static bool take_prepare(struct entry *entry, const cJSON *member) {
    entry->settings.boots_in_run = cJSON_IsFalse(member) && entry->layout.image != NULL;
    return entry->settings.boots_in_run || take_words(entry, member, &entry->settings.prepare);
}

static bool take_ready(struct entry *entry, const cJSON *member) {
    const cJSON *only = cJSON_IsObject(member) && cJSON_GetArraySize(member) == 1 ? member->child : NULL;
    if (cJSON_IsFalse(member) && entry->layout.image != NULL) { /* it turns the image's health check off */
        return true;
    }
    if (only != NULL && strcmp(only->string, "command") == 0) {
        return take_words(entry, only, &entry->settings.ready_command);
    }
    if (only != NULL && strcmp(only->string, "log") == 0) {
        entry->settings.ready_log = is_text(only) ? memory_text(only->valuestring) : NULL;
        return is_text(only) || entry_fail_key(entry, member, only, "a part of a line of its log");
    }
    if (only == NULL || strcmp(only->string, "port") != 0) {
        return entry_fail_key(entry, member, member, "an object with one of \"port\", \"command\" and \"log\"");
    }
    if (!cJSON_IsNumber(only) || only->valuedouble < 1 || only->valuedouble > UINT16_MAX ||
        only->valuedouble != (unsigned)only->valuedouble) {
        return entry_fail_key(entry, member, only, "a port from 1 to 65535");
    }
    entry->settings.ready_port = (unsigned)only->valuedouble;
    return true;
}

static bool take_choice(const struct entry *entry, const cJSON *member, const cJSON *list,
                        struct variable_choice *choice) {
    const char **values = memory_new((size_t)cJSON_GetArraySize(list), sizeof *values);
    *choice = (struct variable_choice){.name = memory_text(list->string), .values = values};
    for (const cJSON *it = list->child; it != NULL; it = it->next) {
        if (!cJSON_IsString(it)) {
            return entry_fail_key(entry, member, it, "a text in quotation marks");
        }
        values[choice->count++] = memory_text(it->valuestring);
    }
    return true;
}

static bool take_env(struct entry *entry, const cJSON *member) {
    if (!cJSON_IsObject(member)) {
        return entry_fail_key(entry, member, member, "an object such as {\"PORT\": \"80\"}");
    }
    const char **variables = memory_new((size_t)cJSON_GetArraySize(member) + 1, sizeof *variables);
    struct variable_choice *choices = memory_new((size_t)cJSON_GetArraySize(member) + 1, sizeof *choices);
    entry->settings.env = variables;
    entry->settings.choices = choices;
    for (const cJSON *it = member->child; it != NULL; it = it->next) {
        const cJSON *first = cJSON_IsArray(it) ? it->child : it;
        if (!cJSON_IsString(first) || it->string[0] == '\0' || strchr(it->string, '=') != NULL) {
            return entry_fail_key(entry, member, it,
                                  "a text in quotation marks, or a list of them, under a name without \"=\"");
        }
        if (first != it && !take_choice(entry, member, it, &choices[entry->settings.choice_count++])) {
            return false;
        }
        *variables++ = memory_format("%s=%s", it->string, first->valuestring);
    }
    return true;
}

/* Whether `system` waits for `other`, perhaps through further systems. `seen` lists those that were followed. */
static bool waits_for(const cJSON *root, const char *system, const char *other, cJSON *seen) {
    const cJSON *after = json_get(json_get(root, system), "after"), *it;
    if (json_get(seen, system) != NULL || !cJSON_IsArray(after)) {
        return false;
    }
    cJSON_AddNullToObject(seen, system);
    cJSON_ArrayForEach(it, after) {
        if (is_text(it) && (strcmp(it->valuestring, other) == 0 || waits_for(root, it->valuestring, other, seen))) {
            return true;
        }
    }
    return false;
}

static bool take_after(struct entry *entry, const cJSON *member) {
    if (!cJSON_IsArray(member)) {
        return entry_fail_key(entry, member, member, "a list of systems, such as [\"db\"]");
    }
    const char **systems = memory_new((size_t)cJSON_GetArraySize(member) + 1, sizeof *systems);
    entry->settings.after = systems;
    for (const cJSON *it = member->child; it != NULL; it = it->next) {
        if (!is_text(it) || json_get(entry->root, it->valuestring) == NULL) {
            return entry_fail_key(entry, member, it, "the name of another system in this file");
        }
        *systems++ = memory_text(it->valuestring);
    }
    cJSON *seen = cJSON_CreateObject();
    const bool is_circle = waits_for(entry->root, entry->item->string, entry->item->string, seen);
    cJSON_Delete(seen);
    return !is_circle || entry_fail_key(entry, member, member, "systems that do not wait for this one in turn");
}

static bool take_aliases(struct entry *entry, const cJSON *member) {
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    if (!cJSON_IsArray(member)) {
        return entry_fail_key(entry, member, member, "a list of host names, such as [\"database\"]");
    }
    const char **names = memory_new((size_t)cJSON_GetArraySize(member) + 1, sizeof *names);
    entry->settings.aliases = names;
    for (const cJSON *it = member->child; it != NULL; it = it->next) {
        if (!is_text(it) || it->valuestring[strspn(it->valuestring, letters)] != '\0') {
            return entry_fail_key(entry, member, it, "a host name");
        }
        *names++ = memory_text(it->valuestring);
    }
    return true;
}

static bool take_restart(struct entry *entry, const cJSON *member) {
    entry->settings.restarts = cJSON_IsTrue(member);
    return cJSON_IsBool(member) || entry_fail_key(entry, member, member, "true or false");
}

static bool take_member(struct entry *entry, const cJSON *member) {
    static const struct {
        const char *key;
        bool (*take)(struct entry *entry, const cJSON *member);
    } keys[] = {{"leader", take_leader},
                {"prepare", take_prepare},
                {"ready", take_ready},
                {"env", take_env},
                {"after", take_after},
                {"restart", take_restart},
                {"aliases", take_aliases},
                {"stop_signal", entry_take_stop_signal},
                {"mounts", entry_take_mounts},
                {"writable", entry_take_writable},
                {"entrypoint", entry_take_entrypoint},
                {"user", entry_take_user},
                {"workdir", entry_take_workdir},
                {"stdin_open", entry_take_stdin_open}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (strcmp(member->string, keys[i].key) == 0) {
            return keys[i].take(entry, member);
        }
    }
    struct json_place place = json_place_of(&entry->source->places, member);
    problems_add(&entry->source->problems, place.file, place.key_line, place.key_column,
                 "%.60s: unknown key \"%.60s\"; expected \"command\", \"leader\", \"prepare\", \"ready\", \"env\", "
                 "\"env_file\", \"variables\", "
                 "\"after\", \"restart\", \"aliases\", \"stop_signal\", \"mounts\", \"writable\", \"image\", "
                 "\"entrypoint\", \"user\", \"workdir\" or \"stdin_open\"",
                 entry->item->string, member->string);
    return false;
}

static bool take_system(struct entry entry) {
    const cJSON *item = entry.item, *command = cJSON_IsObject(item) ? json_get(item, "command") : item;
    const cJSON *image = json_get(item, "image");
    bool has_settings = false;
    char error[512];
    if (image != NULL && !entry_take_image(&entry, image)) {
        return false;
    }
    for (const cJSON *member = cJSON_IsObject(item) ? item->child : NULL; member != NULL; member = member->next) {
        if (member != command && member != image && !take_member(&entry, member)) {
            return false;
        }
        has_settings = has_settings || member != command;
    }
    if (image != NULL) {
        return entry_finish_image(&entry, command);
    }
    if (!is_text(command)) {
        return fail(entry.source, command != NULL ? command : item, item->string,
                    "a command such as \"sh server.sh\", or an object with \"command\" or \"image\"");
    }
    entry_finish_mounts(&entry);
    return commands_set(item->string, command->valuestring, entry.folder, has_settings ? &entry.settings : NULL, error,
                        sizeof error) ||
           entry_fail(&entry, command, error);
}

/* ---- The file ---- */

static bool fill_variables(struct entry *entry, cJSON *item, const char *path, struct text *errors) {
    struct text written = {0}, warnings = {0};
    json_print(item, &written);
    entry->settings.written_hash = hash_text(written.bytes);
    const bool is_good = entry_fill_variables(item, path, &entry->source->places, &warnings, errors);
    for (const char *line = warnings.bytes; line != NULL && *line != '\0'; line += strcspn(line, "\n") + 1) {
        fprintf(stderr, "spacelike: warning: %s: %.*s\n", path, (int)strcspn(line, "\n"), line);
    }
    text_free(&written);
    text_free(&warnings);
    return is_good;
}

bool programs_file_read(const char *path, void (*taken)(const char *system), struct text *errors) {
    struct source source;
    const char *error;
    size_t length = 0;
    source_init(&source);
    const char *text = source_read_file(&source, path, &length, &error);
    cJSON *tree = NULL;
    if (text == NULL) {
        text_add(errors, "%s: %s\n", path, error);
    } else {
        tree = json_parse(text, length, problems_add_file(&source.problems, path, false), &source.places,
                          &source.problems);
    }
    bool is_good = tree != NULL && ((cJSON_IsObject(tree) && tree->child != NULL) ||
                                    fail(&source, tree, "", "an object with a command for each system"));
    for (cJSON *item = is_good ? tree->child : NULL; item != NULL && is_good; item = item->next) {
        struct entry entry = {.source = &source, .root = tree, .item = item, .folder = source_path(&source, path, ".")};
        is_good = (!entry_has_variables(item) || fill_variables(&entry, item, path, errors)) && take_system(entry);
        if (is_good) {
            taken(item->string);
        }
    }
    problems_print(&source.problems, errors);
    cJSON_Delete(tree);
    source_free(&source);
    return is_good;
}
