#include "sim/scenario/validate_fields.h"

#include "sim/base/visible.h"
#include "sim/spacelike/protocol.h"

#include <stdio.h>

enum { MOST_FIELDS = 256, MOST_LAYOUTS = 4096, MOST_DEPTH = 8, MOST_LABEL_BYTES = 60 };

static bool has_size_of_form(const struct model_field *field) {
    const size_t bytes = field->bytes;
    switch (field->form) {
    case FORM_REAL:
    case FORM_TIME:
        return bytes == 8;
    case FORM_REQUEST:
        return bytes == sizeof(struct request);
    case FORM_REPLY:
        return bytes == sizeof(struct reply);
    case FORM_STRUCT:
        return bytes == field->fields->struct_bytes;
    case FORM_TABLE:
        return bytes == sizeof(struct node_table) || bytes == sizeof(struct durable_table) ||
               bytes == sizeof(struct timed_table);
    default:
        return field->form < FORM_TABLE && (bytes == 1 || bytes == 2 || bytes == 4 || bytes == 8);
    }
}

static bool is_short_line(const char *text) {
    struct text visible = {0};
    if (strlen(text) > MOST_LABEL_BYTES) {
        return false;
    }
    text_add_visible(&visible, text);
    const bool is_same = text[0] == '\0' || strcmp(visible.bytes, text) == 0;
    text_free(&visible);
    return is_same;
}

static bool has_short_words(const struct model_field *field) {
    bool are_short = is_short_line(field->name) && (field->label == NULL || is_short_line(field->label));
    for (size_t i = 0; are_short && field->form == FORM_CHOICE && field->choices != NULL && field->choices[i] != NULL;
         i++) {
        are_short = is_short_line(field->choices[i]);
    }
    return are_short;
}

/* NULL: nothing is wrong with the field itself. */
static const char *problem_of_field(const struct model_field *field, const struct model_field *first, bool has_tables) {
    const bool has_fields = field->form == FORM_STRUCT || field->form == FORM_TABLE;
    const size_t elements = field->count_bytes != 0 ? field->capacity : 1;
    if (!has_short_words(field)) {
        return "needs a name, a label and choices that are each one line of visible text, with at most 60 bytes";
    }
    if (field->is_value && field->form != FORM_SIGNED && field->form != FORM_UNSIGNED) {
        return "is a value, but no whole number";
    }
    if (field->struct_bytes != first->struct_bytes) {
        return "belongs to another struct than the first field of its table";
    }
    if (field->offset + elements * field->bytes > field->struct_bytes) {
        return "lies outside its struct";
    }
    if (has_fields && (field->fields == NULL || field->fields->name == NULL)) {
        return "needs a table of its own fields";
    }
    if (field->form == FORM_CHOICE && field->choices == NULL) {
        return "is a choice without choices";
    }
    if (!has_size_of_form(field)) {
        return "has a size that its form cannot have; an array needs ARRAY_FIELD, and a struct STRUCT_FIELD with the "
               "fields of that struct";
    }
    if (field->topic != TOPIC_NONE && field->form != FORM_UNSIGNED && field->form != FORM_SIGNED) {
        return "is a key, slot or term, but no whole number";
    }
    if (field->form == FORM_TABLE && (!has_tables || field->count_bytes != 0)) {
        return "is a table, which only the state itself can have";
    }
    return NULL;
}

static bool check_fields(const struct model *model, const struct model_field *fields, int depth, bool has_tables,
                         struct text *error) {
    for (size_t i = 0; fields[i].name != NULL; i++) {
        const struct model_field *it = &fields[i];
        const char *problem = i < MOST_FIELDS ? problem_of_field(it, fields, has_tables) : "is one too many";
        const bool has_fields = it->form == FORM_STRUCT || it->form == FORM_TABLE;
        if (problem == NULL && has_fields && depth == MOST_DEPTH) {
            problem = "is nested too deeply";
        }
        if (problem != NULL) {
            char name[MOST_LABEL_BYTES + 1];
            snprintf(name, sizeof name, "%s", it->name);
            visible_make_line(name, strlen(name));
            text_add(error, "model %s: the field \"%s\" %s\n", model->name, name, problem);
            return false;
        }
        if (has_fields && !check_fields(model, it->fields, depth + 1, false, error)) {
            return false;
        }
    }
    return true;
}

static const char *problem_of_layout(const struct model *model, const struct model_layout *layout) {
    uint32_t messages = 0, records = 0;
    while (model->messages != NULL && model->messages[messages].name != NULL) {
        messages++;
    }
    while (model->records != NULL && model->records[records] != NULL) {
        records++;
    }
    if (layout->kind > LAYOUT_FACTS) {
        return "has an unknown kind";
    }
    if (layout->kind == LAYOUT_FACTS && (layout->fields->choices == NULL || layout->fields->choices[0] == NULL)) {
        return "is for facts, but has no FACT_WORDS";
    }
    if (layout->kind == LAYOUT_MESSAGE && layout->number >= messages) {
        return "is for a message that the table `messages` lacks";
    }
    if (layout->kind == LAYOUT_RECORD && layout->number >= records) {
        return "is for a record that the table `records` lacks";
    }
    if (layout->kind == LAYOUT_STATE && layout->fields->name != NULL &&
        layout->fields->struct_bytes != model->state_bytes) {
        return "is for the state, but its struct does not have state_bytes";
    }
    return NULL;
}

bool layouts_check(const struct model *model, struct text *error) {
    for (size_t i = 0; model->layouts != NULL && model->layouts[i].fields != NULL; i++) {
        const struct model_layout *layout = &model->layouts[i];
        const char *problem = i < MOST_LAYOUTS ? problem_of_layout(model, layout) : "is one too many";
        if (problem != NULL) {
            text_add(error, "model %s: row %zu of its table `layouts` %s\n", model->name, i + 1, problem);
            return false;
        }
        if (!check_fields(model, layout->fields, 1, layout->kind == LAYOUT_STATE, error)) {
            return false;
        }
    }
    return true;
}
