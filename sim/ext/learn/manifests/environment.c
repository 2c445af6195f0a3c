/* The variables of a Compose service. "environment" takes precedence over "env_file", whichever file has them.
 *
 * Source: the Compose Specification, "Services". */
#include "sim/ext/learn/manifests/reading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Compose reads a scalar without quotes as a number, a truth value or a date if it can, and prints that: 3.10 is 3.1.
 */
static const char *as_printed(struct reading_state *state, const char *text) {
    struct arena *arena = &state->manifests->arena;
    char digits[40], *end;
    size_t used = 0;
    if (text_has_word("True TRUE False FALSE", text)) {
        return text[0] == 'T' ? "true" : "false";
    }
    if (text[0] == '\0' || strchr("0123456789+-.", text[0]) == NULL || strlen(text) >= sizeof digits) {
        return text;
    }
    if (strlen(text) == 10 && strspn(text, "0123456789-") == 10 && text[4] == '-' && text[7] == '-') {
        return arena_format(arena, "%s 00:00:00 +0000 UTC", text);
    }
    for (const char *at = text; *at != '\0'; at++) {
        digits[used] = *at;
        used += *at != '_';
    }
    digits[used] = '\0';
    const long long whole = strtoll(digits, &end, 0);
    if (*end == '\0') {
        return whole == INT64_MAX || whole == INT64_MIN ? text : arena_format(arena, "%lld", whole);
    }
    const double number = strtod(digits, &end);
    const bool is_number = *end == '\0' && strspn(digits, "0123456789+-.eE") == used && number - number == 0;
    return is_number ? arena_format(arena, "%.15g", number) : text;
}

static void remove_name(struct named_texts *texts, const char *name) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < texts->count; i++) {
        texts->items[kept] = texts->items[i];
        kept += strcmp(texts->items[i].name, name) != 0;
    }
    texts->count = kept;
}

void environment_read_list(struct reading_state *state, const struct keyed *at, struct named_texts *to,
                           struct named_texts *unset) {
    const bool is_mapping = reading_has(at) && at->value->shape == SHAPE_MAPPING;
    const uint32_t count = reading_count(state, at, is_mapping ? SHAPE_MAPPING : SHAPE_LIST);
    if (reading_is_replaced(at)) {
        to->count = unset->count = 0;
    }
    state->keeps_references = state->runs_services;
    for (uint32_t i = 0; i < count && reading_spend(state, at, to->count + unset->count); i++) {
        const struct keyed member = reading_member(at, i);
        const char *text = member.value->text, *name = at->value->members[i].key;
        text = is_mapping && member.value->is_plain ? as_printed(state, text) : text;
        text = variables_replace(state, &member, text, state->runs_services);
        if (text == NULL) {
            break;
        }
        if (!is_mapping) {
            const size_t length = strcspn(text, "=");
            name = arena_format(&state->manifests->arena, "%.*s", (int)length, text);
            name = variables_resolve(state, name);
            if (strchr(name, '=') != NULL) {
                reading_note(state, "%s is left out, because one variable has both its name and its value.",
                             member.path);
                continue;
            }
            text = text[length] == '=' ? text + length + 1 : variables_pass(state, name);
        } else if (!reading_has(&member)) {
            text = reading_is_replaced(&member) ? NULL : variables_pass(state, name);
        }
        if (text == NULL && reading_is_replaced(&member) && state->runs_services) {
            reading_note(state, "%s is removed; Compose keeps it if the earlier file has a list there.", member.path);
        }
        remove_name(text != NULL ? unset : to, name);
        if (name[0] != '\0' && (text != NULL || !reading_is_replaced(&member))) {
            reading_put(state, &member, text != NULL ? to : unset, name, text);
        }
    }
    state->keeps_references = false;
}

/* A path, or a list of paths or of mappings with a "path". */
void environment_read_files(struct reading_state *state, const struct keyed *item, const char *folder,
                            const char *user) {
    const struct keyed at = reading_get(state, item, "env_file");
    const bool is_list = reading_has(&at) && at.value->shape == SHAPE_LIST;
    const uint32_t count = is_list ? reading_count(state, &at, SHAPE_LIST) : reading_has(&at);
    if (reading_is_replaced(&at)) {
        state->scope->variables.count = state->scope->files.count = 0;
    }
    for (uint32_t i = 0; i < count && reading_spend(state, &at, 10000); i++) {
        const struct keyed entry = is_list ? reading_member(&at, i) : at;
        const bool is_long = entry.value->shape == SHAPE_MAPPING;
        const struct keyed path = is_long ? reading_get(state, &entry, "path") : entry;
        const char *name = reading_text(state, &path),
                   *required = is_long ? reading_text_at(state, &entry, "required") : NULL;
        const struct variable_file file = {.path = name != NULL ? compose_path(state, folder, name) : NULL,
                                           .is_raw = is_long && reading_text_at(state, &entry, "format") != NULL,
                                           .is_optional = required != NULL && strcmp(required, "false") == 0};
        if (name != NULL && !env_file_read(state, file) && !file.is_optional) {
            reading_note(state, "The file of %s cannot be read, so %s of %s may be missing.", path.path,
                         state->runs_services ? "variables" : "calls", user);
        }
    }
}

void environment_read(struct reading_state *state, struct deployed *service) {
    struct variable_scope *project = state->scope, given = {0}, files = {.outer = &given};
    const struct keyed *place = service->definitions[0].item;
    struct named_texts unset = {0};
    for (uint32_t i = 0; i < service->definition_count; i++) {
        const struct keyed list = reading_get(state, service->definitions[i].item, "environment");
        state->scope = service->definitions[i].scope;
        environment_read_list(state, &list, &given.variables, &unset);
    }
    state->scope = &files;
    for (uint32_t i = 0; i < service->definition_count; i++) {
        given.outer = service->definitions[i].scope;
        environment_read_files(state, service->definitions[i].item, service->definitions[i].folder, service->name);
    }
    state->scope = project;
    for (uint32_t i = 0; i < unset.count && reading_spend(state, place, files.variables.count); i++) {
        remove_name(&files.variables, unset.items[i].name);
    }
    service->environment = service->from_files = (struct named_texts){0};
    service->env_files = files.files;
    service->unset = unset;
    for (uint32_t i = 0; i < files.variables.count && reading_spend(state, place, given.variables.count); i++) {
        const struct named_text *it = &files.variables.items[i];
        reading_put(state, place, &service->environment, it->name, it->text);
        if (reading_find(&given.variables, it->name) == NULL) {
            reading_put(state, place, &service->from_files, it->name, it->text);
        }
    }
    for (uint32_t i = 0; i < given.variables.count; i++) {
        reading_put(state, place, &service->environment, given.variables.items[i].name, given.variables.items[i].text);
    }
}
