/* Changes the text of a scenario, and keeps its comments and layout. All changes refer to the original text. */
#ifndef SIM_LEARN_MANIFESTS_SCENARIO_EDIT_H
#define SIM_LEARN_MANIFESTS_SCENARIO_EDIT_H

#include "sim/scenario/source.h"

struct text_change {
    size_t at, removed; /* offset of the change, and number of bytes removed */
    uint32_t order;     /* order of changes at the same place */
    char *added;
};

struct scenario_edit {
    const char *text;
    struct source source; /* its tree has the items that the functions below take */
    size_t *lines;        /* start of each line */
    struct text_change *changes;
    uint32_t count;
};

/* `text` must be a valid scenario, and must outlive the edit. */
void scenario_edit_begin(struct scenario_edit *edit, const char *text);
void scenario_edit_end(struct scenario_edit *edit, struct text *out);

/* Sets a key to a new value, given as JSON. Any old value must be a number, or a string without escapes. */
__attribute__((format(printf, 4, 5))) void scenario_edit_set(struct scenario_edit *edit, const cJSON *object,
                                                             const char *key, const char *format, ...);
/* Removes the comment that follows a member's number or string in its line, if there is one. */
void scenario_edit_drop_comment(struct scenario_edit *edit, const cJSON *member);
/* Adds text at the beginning of an object or array. */
void scenario_edit_prepend(struct scenario_edit *edit, const cJSON *container, const char *text);
/* Adds whole lines before the line in which a member begins. */
void scenario_edit_add_lines(struct scenario_edit *edit, const cJSON *member, const char *lines);
/* Adds whole lines before the brace that ends the scenario; its last member gets a comma. */
void scenario_edit_append(struct scenario_edit *edit, const char *lines);

/* Writes each line of `sentences` as a comment, wrapped at 120 columns. Its first line begins with `first`, the others
 * with `further`. */
void scenario_edit_comment(struct text *out, const char *first, const char *further, const char *sentences);

#endif
