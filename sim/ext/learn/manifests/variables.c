/* Variables in Compose files: ${NAME}, $NAME, ${NAME:-default}, ${NAME:?message}, ${NAME:+other}, the last three
 * also without the colon, and $$. Values come from the environment, or else from the file .env. A Dockerfile has the
 * same forms, with quotes and an escape character in place of $$.
 *
 * Sources: the Compose Specification, "Interpolation"; the Dockerfile reference, "Environment replacement". */
#include "sim/ext/learn/manifests/reading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_DEPTH = 16, MOST_VALUE_BYTES = 1 << 20, MOST_NOTED = 20 };

static const char name_letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";

struct replacing {
    struct reading_state *state;
    const struct keyed *place;
    const char *at;
    bool is_needed;
    bool is_for_structure;    /* no run will read this text again */
    bool is_single;           /* it stops after one variable */
    struct docker_word *word; /* NULL: the text is Compose's */
    struct text out;
};

static const char *find_in_scope(struct reading_state *state, const struct variable_scope *scope, const char *name) {
    if (scope == NULL) {
        return NULL;
    }
    const char *value = find_in_scope(state, scope->outer, name);
    state->steps += scope->variables.count;
    return value != NULL ? value : reading_find(&scope->variables, name);
}

const char *variables_get(struct reading_state *state, const char *name) {
    const char *value = getenv(name);
    return value != NULL ? value : find_in_scope(state, state->scope, name);
}

static const char *value_of(const struct replacing *replacing, const char *name) {
    if (!replacing->is_for_structure && strcmp(name, "COMPOSE_PROJECT_NAME") == 0) {
        replacing->state->uses_project_name = true;
    }
    return replacing->word != NULL ? find_in_scope(replacing->state, replacing->word->scope, name)
                                   : variables_get(replacing->state, name);
}

/* ---- References ---- */

static const char *add_reference(struct reading_state *state, struct reference reference) {
    struct arena *arena = &state->manifests->arena;
    state->references = arena_array_reserve(arena, state->references, state->reference_count,
                                            &state->reference_capacity, sizeof *state->references);
    state->references[state->reference_count] = reference;
    return arena_format(arena, "%c%u%c", REFERENCE_MARK, state->reference_count++, REFERENCE_END);
}

const char *variables_pass(struct reading_state *state, const char *name) {
    const char *value = variables_get(state, name);
    if (value == NULL || !state->keeps_references) {
        return value;
    }
    state->uses_project_name = state->uses_project_name || strcmp(name, "COMPOSE_PROJECT_NAME") == 0;
    return add_reference(state, (struct reference){arena_format(&state->manifests->arena, "${%s}", name), value, name});
}

const struct reference *variables_take_reference(const struct reading_state *state, const char **text) {
    char *end;
    if (**text != REFERENCE_MARK && **text != REFERENCE_BARE_MARK) {
        return NULL;
    }
    const unsigned long index = strtoul(*text + 1, &end, 10);
    if (*end != REFERENCE_END || index >= state->reference_count) {
        return NULL;
    }
    *text = end + 1;
    return &state->references[index];
}

bool variables_has_reference(const struct reading_state *state, const char *text) {
    while (text != NULL && *text != '\0') {
        if (variables_take_reference(state, &text) != NULL) {
            return true;
        }
        text++;
    }
    return false;
}

const char *variables_resolve(struct reading_state *state, const char *text) {
    struct text out = {0};
    if (!variables_has_reference(state, text)) {
        return text;
    }
    while (*text != '\0' && out.length <= MOST_VALUE_BYTES) {
        const struct reference *reference = variables_take_reference(state, &text);
        if (reference != NULL) {
            text_add(&out, "%s", reference->value);
        } else {
            text_add_bytes(&out, text++, 1);
        }
    }
    state->steps += out.length;
    const char *resolved = arena_text(&state->manifests->arena, out.bytes);
    text_free(&out);
    return resolved;
}

/* ---- In a text ---- */

static void add_bytes(struct replacing *replacing, const char *bytes, size_t length) {
    if (replacing->out.length + length > MOST_VALUE_BYTES) {
        reading_fail(replacing->state, replacing->place,
                     "the value is too long once its variables are expanded; expected at most 1 MiB");
    }
    if (reading_spend(replacing->state, replacing->place, length)) {
        text_add_bytes(&replacing->out, bytes, length);
    }
}

static void add_value(struct replacing *replacing, const char *name, const char *value) {
    struct reading_state *state = replacing->state;
    if (value != NULL) {
        add_bytes(replacing, value, strlen(value));
    } else if (replacing->word != NULL) {
        replacing->word->unset = arena_text(&state->manifests->arena, name);
    } else if (replacing->is_needed && state->unset.count < MOST_NOTED && name_table_get(&state->unset, name) == NULL) {
        name_table_put(&state->unset, arena_text(&state->manifests->arena, name), state);
        text_add(&state->manifests->notes, "The variable %s is not set, so %s counts as not given.\n", name,
                 replacing->place->path);
    }
}

static void replace_part(struct replacing *replacing, uint32_t depth, bool is_used);

/* Reads the rest of "${NAME:-default}", from just after the name through the closing brace. */
static void replace_braces(struct replacing *replacing, const char *name, uint32_t depth, bool is_used) {
    const char *value = value_of(replacing, name);
    bool has_colon = *replacing->at == ':';
    char sign = replacing->at[has_colon];
    bool has_value = value != NULL && !(has_colon && value[0] == '\0');
    if (name[0] != '\0' && (sign == '-' || sign == '?' || sign == '+') && depth < MOST_DEPTH) {
        replacing->at += has_colon + 1;
        replace_part(replacing, depth + 1, is_used && (sign == '+' ? has_value : sign == '-' && !has_value));
    }
    if (replacing->word != NULL && (name[0] == '\0' || *replacing->at != '}')) {
        replacing->word->is_unknown = true;
        return;
    }
    if (name[0] == '\0' || *replacing->at != '}') {
        reading_fail_expected(replacing->state, replacing->place,
                              "variables such as ${NAME} or ${NAME:-default}, or $$ for a dollar sign");
        return;
    }
    replacing->at++;
    if (is_used && sign == '?' && !has_value && replacing->is_needed) {
        reading_fail(replacing->state, replacing->place,
                     "the variable %s has no value; expected one in the environment or in .env", name);
    } else if (is_used && (sign == '}' || (sign != '+' && has_value))) {
        add_value(replacing, name, value);
    }
}

/* Reads a quotation mark of a Dockerfile, or a character that is quoted or escaped. False: the next one is neither. */
static bool read_quoting(struct replacing *replacing, char *quote, bool is_used) {
    const char *at = replacing->at, escape = replacing->word->escape;
    const bool is_escape =
        at[0] == escape && at[1] != '\0' && (*quote == '\0' || at[1] == escape || at[1] == '"' || at[1] == '$');
    if (*quote == '\0' && (*at == '"' || *at == '\'')) {
        *quote = *at;
    } else if (*at == *quote) {
        *quote = '\0';
    } else if (*quote == '\'') {
        add_bytes(replacing, at, is_used);
    } else if (is_escape) {
        add_bytes(replacing, ++replacing->at, is_used);
    } else {
        if (at[0] == '$' && at[1] != '\0' && strchr("$0123456789@*#?-!", at[1]) != NULL) { /* a shell's own variables */
            replacing->word->is_unknown = true;
        }
        return false;
    }
    replacing->at++;
    return true;
}

/* Puts a reference in place of the value that the variable at `written` has added, from `start` on. */
static void keep_reference(struct replacing *replacing, const char *written, size_t start) {
    struct arena *arena = &replacing->state->manifests->arena;
    const int length = (int)(replacing->at - written);
    const struct reference reference = {
        .written = written[1] == '{' ? arena_format(arena, "%.*s", length, written)
                                     : arena_format(arena, "${%.*s}", length - 1, written + 1),
        .value = arena_text(arena, replacing->out.length > start ? replacing->out.bytes + start : "")};
    const char *mark = add_reference(replacing->state, reference);
    replacing->out.length = start;
    reading_spend(replacing->state, replacing->place, 100);
    add_bytes(replacing, mark, strlen(mark));
}

/* Reads to the end of the text, or to the brace that ends a default. A part that is not used is only checked for
 * errors. */
static void replace_part(struct replacing *replacing, uint32_t depth, bool is_used) {
    uint32_t open = 0; /* braces in a default */
    char quote = '\0';
    const char *first = replacing->at;
    while (*replacing->at != '\0' && !(depth == 0 && replacing->is_single && replacing->at > first) &&
           !(depth > 0 && open == 0 && *replacing->at == '}') && !replacing->state->has_failed) {
        if (replacing->word != NULL && read_quoting(replacing, &quote, is_used)) {
            continue;
        }
        const char *at = replacing->at;
        bool has_braces = at[0] == '$' && at[1] == '{';
        const char *begin = at + 1 + has_braces;
        size_t length = at[0] == '$' && !(*begin >= '0' && *begin <= '9') ? strspn(begin, name_letters) : 0;
        if (length == 0 && !has_braces) {
            open = at[0] == '{' ? open + 1 : open - (at[0] == '}' && open > 0);
            add_bytes(replacing, at, is_used ? 1 : 0);
            replacing->at += at[0] == '$' && at[1] == '$' ? 2 : 1;
            continue;
        }
        char name[200];
        const size_t start = replacing->out.length;
        snprintf(name, sizeof name, "%.*s", (int)(length < sizeof name ? length : sizeof name - 1), begin);
        replacing->at = begin + length;
        if (has_braces) {
            replace_braces(replacing, name, depth, is_used);
        } else if (is_used) {
            add_value(replacing, name, value_of(replacing, name));
        }
        if (depth == 0 && replacing->word == NULL && replacing->state->keeps_references) {
            keep_reference(replacing, at, start);
        }
    }
}

static const char *replace_all(struct replacing *replacing) {
    struct reading_state *state = replacing->state;
    replace_part(replacing, 0, true);
    const char *text = replacing->out.length > 0 ? replacing->out.bytes : "";
    text = state->has_failed ? NULL : arena_text(&state->manifests->arena, text);
    text_free(&replacing->out);
    return text;
}

const char *variables_replace(struct reading_state *state, const struct keyed *at, const char *text, bool is_needed) {
    if (!reading_spend(state, at, strlen(text))) {
        return NULL;
    }
    if (strchr(text, '$') == NULL) {
        return text;
    }
    return replace_all(
        &(struct replacing){.state = state,
                            .place = at,
                            .at = text,
                            .is_needed = is_needed,
                            .is_for_structure = !state->keeps_references && !state->reads_variable_file});
}

const char *variables_replace_next(struct reading_state *state, const struct keyed *at, const char **text) {
    struct replacing replacing = {.state = state, .place = at, .at = *text, .is_needed = true, .is_single = true};
    const char *value = replace_all(&replacing);
    *text = replacing.at;
    return value;
}

const char *variables_replace_in_dockerfile(struct reading_state *state, const struct keyed *at, const char *text,
                                            struct docker_word *word) {
    text = replace_all(
        &(struct replacing){.state = state, .place = at, .at = text, .is_for_structure = true, .word = word});
    return text != NULL ? text : "";
}
