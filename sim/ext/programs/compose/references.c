/* What is written keeps each ${NAME} of a command, a variable, a build argument or a secret, because the files are
 * meant to be committed. entry_variables.c and install.sh fill in the values. */
#include "sim/base/shell.h"
#include "sim/ext/programs/compose/container.h"

#include <ctype.h>
#include <string.h>

const char *references_keep(struct translation *translation, const struct keyed *at) {
    translation->state->keeps_references = true;
    const char *text = reading_text(translation->state, at);
    translation->state->keeps_references = false;
    return text;
}

const char *references_mark_bare(struct translation *translation, const char *command) {
    char *marked = arena_text(translation->arena, command), quote = '\0';
    for (char *at = marked; *at != '\0'; at += shell_pass_byte(at, &quote)) {
        if (*at == REFERENCE_MARK && quote == '\0') {
            *at = REFERENCE_BARE_MARK;
        }
    }
    return marked;
}

const char *references_for_people(struct translation *translation, const char *text) {
    struct text out = {0};
    while (*text != '\0') {
        const struct reference *reference = variables_take_reference(translation->state, &text);
        if (reference != NULL) {
            text_add(&out, "%s", reference->written);
        } else {
            text_add_bytes(&out, text++, 1);
        }
    }
    return translation_keep(translation, &out);
}

/* Leaves or enters single quotes. Two marks in a row could become an empty word, so they cancel out. */
static void turn_quotes(struct text *out, size_t *turned_at) {
    if (out->length > 0 && *turned_at == out->length) {
        out->bytes[--out->length] = '\0';
        *turned_at = 0;
    } else {
        text_add(out, "'");
        *turned_at = out->length;
    }
}

const char *references_for_list(struct translation *translation, const char *text, bool is_command) {
    struct text out = {0};
    char quote = '\0';
    size_t turned_at = 0;
    bool follows_reference = false;
    while (*text != '\0') {
        const bool turns = is_command && (*text == REFERENCE_MARK) != (quote != '\0');
        const struct reference *reference = variables_take_reference(translation->state, &text);
        if (reference != NULL && turns) {
            turn_quotes(&out, &turned_at);
            text_add(&out, "%s", reference->written);
            turn_quotes(&out, &turned_at);
        } else if (reference != NULL) {
            text_add(&out, "%s", reference->written);
        } else if (is_command && *text == '\'') {
            turned_at = follows_reference ? turned_at : 0; /* elsewhere, '' is a word of its own */
            turn_quotes(&out, &turned_at);
            text += shell_pass_byte(text, &quote);
        } else {
            for (const char *end = text + shell_pass_byte(text, &quote); text < end; text++) {
                text_add(&out, *text == '$' ? "$$" : "%c", *text);
            }
        }
        follows_reference = reference != NULL;
    }
    return translation_keep(translation, &out);
}

/* ---- In scripts ---- */

/* Adds the text up to the next reference, quoted, and returns that reference; NULL at the end. */
static const struct reference *add_until_reference(struct translation *translation, struct text *out, const char **word,
                                                   const char **mark) {
    const char *begin = *word;
    const struct reference *reference = NULL;
    for (*mark = *word; **word != '\0' && (reference = variables_take_reference(translation->state, word)) == NULL;) {
        *mark = ++*word;
    }
    if (*mark > begin) {
        shell_word(out, arena_format(translation->arena, "%.*s", (int)(*mark - begin), begin));
    }
    return reference;
}

/* A shell has the same forms as Compose, but more characters that are special in a default. */
static void add_for_shell(struct text *out, const char *written) {
    text_add(out, "\"");
    for (const char *at = written; *at != '\0'; at++) {
        const bool is_variable = at[0] == '$' && (at[1] == '{' || at[1] == '_' || isalpha((unsigned char)at[1]));
        at += at[0] == '$' && at[1] == '$';
        text_add(out, "%s%c", !is_variable && strchr("$`\"\\", *at) != NULL ? "\\" : "", *at);
    }
    text_add(out, "\"");
}

void references_add_shell_word(struct translation *translation, struct text *out, const char *word) {
    const char *mark;
    text_add(out, "%s", *word == '\0' ? "''" : "");
    for (const struct reference *it; (it = add_until_reference(translation, out, &word, &mark)) != NULL;) {
        add_for_shell(out, it->written);
    }
}

void references_add_script_word(struct translation *translation, struct text *script, const char *word,
                                struct word_array *arguments) {
    enum { FIRST_PARAMETER = 3 };
    const char *mark;
    text_add(script, "%s", *word == '\0' ? "''" : "");
    while (add_until_reference(translation, script, &word, &mark) != NULL) {
        text_add(script, *mark == REFERENCE_BARE_MARK ? "${%u}" : "\"${%u}\"", FIRST_PARAMETER + arguments->count);
        word_array_add(translation, arguments,
                       arena_format(translation->arena, "%c%.*s", REFERENCE_MARK, (int)(word - mark - 1), mark + 1));
    }
}

/* ---- Files of variables ---- */

const char *references_path(struct translation *translation, const struct variable_file *file) {
    const char *path = path_in_project(translation, &(struct definition){.folder = file->path}, ".");
    return file->path[0] == '/' && path_below(translation->project, path) == NULL
               ? path
               : path_from(translation, translation->folder, path);
}

static void add_files(struct translation *translation, const struct variable_scope *scope, struct word_array *paths) {
    if (scope != NULL) {
        add_files(translation, scope->outer, paths);
        for (uint32_t i = scope->files.count; i-- > 0;) {
            word_array_add(translation, paths, references_path(translation, &scope->files.items[i]));
        }
    }
}

struct word_array references_files(struct translation *translation, const struct container *container) {
    struct word_array paths = {0};
    add_files(translation, container->service->definitions[0].scope, &paths);
    return paths;
}
