#include "sim/run/words/names.h"

#include "sim/check/linear/witness.h"
#include "sim/run/words/short_times.h"
#include "sim/scenario/places/regions.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED_NODES = 64 }; /* of a system */

bool names_by_place(const struct scenario *scenario, node_id node) {
    const struct system_config *own = scenario_system_of(scenario, node);
    if (own->regions == NULL || own->nodes > MOST_NAMED_NODES || scenario->design != NULL) {
        return false;
    }
    return own->regions[node - own->first_node] != CONFIG_NO_REGION;
}

struct phrase names_node(const struct scenario *scenario, node_id node) {
    const struct system_config *own = scenario_system_of(scenario, node);
    const uint32_t member = node - own->first_node;
    if (!names_by_place(scenario, node)) {
        return phrase_of("%s/%u", own->name, member + 1);
    }
    uint32_t number = 0, neighbours = 0, placed_systems = 0;
    for (uint32_t i = 0; i < own->nodes; i++) {
        if (own->regions[i] == own->regions[member]) {
            neighbours++;
            number += i <= member;
        }
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        placed_systems += scenario->systems[i].regions != NULL;
    }
    const char *place = region_place(&scenario->network, own->regions[member]);
    const struct phrase name = neighbours > 1 ? phrase_of("%s %u", place, number) : phrase_of("%s", place);
    return placed_systems > 1 ? phrase_of("%s in %s", own->name, name.text) : name;
}

struct phrase names_target(const struct scenario *scenario, node_id node) {
    const struct system_config *own = scenario_system_of(scenario, node);
    const struct phrase name = names_node(scenario, node);
    if (!names_by_place(scenario, node)) {
        return name;
    }
    const char *place = region_place(&scenario->network, own->regions[node - own->first_node]);
    return strcmp(name.text, place) == 0 ? phrase_of("the node in %s", place) : name;
}

struct phrase names_next(const struct scenario *scenario, node_id before, node_id node) {
    if (before == NODE_NONE) {
        return names_node(scenario, node);
    }
    const struct system_config *own = scenario_system_of(scenario, node);
    if (own != scenario_system_of(scenario, before) || names_by_place(scenario, node) ||
        names_by_place(scenario, before)) {
        return phrase_of(", %s", names_node(scenario, node).text);
    }
    return phrase_of(", %u", node - own->first_node + 1);
}

struct phrase names_members(const struct scenario *scenario, node_id node, uint64_t members) {
    const struct system_config *own = scenario_system_of(scenario, node);
    struct phrase list = {""};
    node_id before = NODE_NONE;
    for (uint32_t i = 0; i < own->nodes && i < 64; i++) {
        if ((members >> i & 1) != 0) {
            list = phrase_of("%s%s", list.text, names_next(scenario, before, own->first_node + i).text);
            before = own->first_node + i;
        }
    }
    return before == NODE_NONE ? phrase_of("nobody") : list;
}

static size_t word_length(const char *text) {
    size_t length = 0;
    while (isalnum((unsigned char)text[length]) || (text[length] != '\0' && strchr("-_/", text[length]) != NULL) ||
           (text[length] == '.' && isdigit((unsigned char)text[length + 1]))) {
        length++;
    }
    return length;
}

static bool follows(const char *text, const char *word, const char *before) {
    return (size_t)(word - text) >= strlen(before) && strncmp(word - strlen(before), before, strlen(before)) == 0;
}

/* In a counter, 0 is a number like any other. */
static bool has_only_versions(const struct history *history) {
    for (uint32_t i = 0; i < history->count; i++) {
        if (history->operations[i].kind != OP_READ && history->operations[i].kind != OP_WRITE) {
            return false;
        }
    }
    return history->count > 0;
}

/* "": the word has no other name. */
static struct phrase name_of_word(const struct run *run, const char *text, const char *word, size_t length) {
    const struct scenario *scenario = run->scenario;
    const char *slash = memchr(word, '/', length);
    for (uint32_t i = 0; i < scenario->system_count && slash != NULL; i++) {
        const struct system_config *system = &scenario->systems[i];
        char *end;
        const unsigned long number = strtoul(slash + 1, &end, 10);
        if (end == word + length && number >= 1 && number <= system->nodes &&
            strlen(system->name) == (size_t)(slash - word) && strncmp(system->name, word, strlen(system->name)) == 0) {
            return names_node(scenario, system->first_node + (node_id)number - 1);
        }
    }
    if (strspn(word, "0123456789") != length || scenario->design != NULL) {
        return (struct phrase){""};
    }
    const struct history *history = load_history(run->load);
    const int64_t value = strtoll(word, NULL, 10);
    if (value == 0 && (follows(text, word, " read ") || follows(text, word, " the value "))) {
        return phrase_of("%s", has_only_versions(history) ? "nothing" : "");
    }
    const uint32_t version = follows(text, word, "key ") ? 0 : witness_version(history, value);
    return version > 0 ? phrase_of("version %u", version) : (struct phrase){""};
}

/* Clients delete a key by writing 0. Returns the number of bytes at `at` that it has put into other words. */
static size_t add_deletion(const char *at, struct text *out) {
    static const char *const words[][2] = {
        {"write 0,", "delete,"}, {"write of 0 to key", "delete of key"}, {"wrote 0 to key", "deleted key"}};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strncmp(at, words[i][0], strlen(words[i][0])) == 0) {
            text_add(out, "%s", words[i][1]);
            return strlen(words[i][0]);
        }
    }
    return 0;
}

void names_add(const struct run *run, const char *text, bool has_values, struct text *out) {
    bool is_quoted = false; /* quotes hold what people type */
    for (const char *at = text; *at != '\0';) {
        const size_t replaced = is_quoted || !has_values ? 0 : add_deletion(at, out);
        if (replaced > 0) {
            at += replaced;
            continue;
        }
        const size_t word = is_quoted ? 0 : word_length(at), length = word > 0 ? word : 1;
        const bool may_have_name = word > 0 && (has_values || memchr(at, '/', word) != NULL);
        const struct phrase name = may_have_name ? name_of_word(run, text, at, word) : (struct phrase){""};
        if (name.text[0] != '\0') {
            if (isdigit((unsigned char)*at) && follows(text, at, "the value ")) { /* the name says that it is one */
                out->length -= strlen("the value ");
            }
            text_add(out, "%s", name.text);
        } else {
            text_add_bytes(out, at, length);
        }
        is_quoted = *at == '"' ? !is_quoted : is_quoted;
        at += length;
    }
}

void names_replace(const struct run *run, char *text, size_t size) {
    struct text changed = {0};
    names_add(run, text, true, &changed);
    if (changed.length > 0 && changed.length < size) {
        memcpy(text, changed.bytes, changed.length);
        text[changed.length] = '\0';
    }
    text_free(&changed);
    short_times(text);
}
