#include "sim/command/base/programs_file.h"

#include "sim/format/file.h"
#include "sim/process/commands.h"
#include "sim/scenario/source.h"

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

static bool take_system(struct source *source, const cJSON *item, const char *folder) {
    const cJSON *command = cJSON_IsObject(item) ? json_get(item, "command") : item, *leader = NULL;
    for (const cJSON *member = cJSON_IsObject(item) ? item->child : NULL; member != NULL; member = member->next) {
        struct json_place place = json_place_of(&source->places, member);
        leader = strcmp(member->string, "leader") == 0 ? member : leader;
        if (member != leader && member != command) {
            problems_add(&source->problems, place.file, place.key_line, place.key_column,
                         "%.60s: unknown key \"%.60s\"; expected \"command\" or \"leader\"", item->string,
                         member->string);
            return false;
        }
    }
    if (!is_text(command)) {
        return fail(source, command != NULL ? command : item, item->string,
                    "a command such as \"sh server.sh\", or an object with \"command\"");
    }
    if (leader != NULL && !is_text(leader)) {
        return fail(source, leader, item->string, "a part of the line that a new leader logs");
    }
    char error[512];
    if (!commands_set(item->string, command->valuestring, folder, cJSON_GetStringValue(leader), error, sizeof error)) {
        struct json_place place = json_place_of(&source->places, command);
        problems_add(&source->problems, place.file, place.line, place.column, "%.60s: %s", item->string, error);
        return false;
    }
    return true;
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
    for (const cJSON *item = is_good ? tree->child : NULL; item != NULL && is_good; item = item->next) {
        is_good = take_system(&source, item, source_path(&source, path, "."));
        if (is_good) {
            taken(item->string);
        }
    }
    problems_print(&source.problems, errors);
    cJSON_Delete(tree);
    source_free(&source);
    return is_good;
}
