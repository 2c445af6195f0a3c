/* Human-readable help for the scenario language: its parts, keys, fault kinds and checks. It is generated from the
 * reader's tables. */
#include "sim/check/checks.h"
#include "sim/format/describe.h"
#include "sim/measure/systems/states.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/upgrade.h"

#include <stdio.h>
#include <string.h>

/* Keys that hold collections, each with its singular. */
static const char *const plurals[][2] = {{"systems", "system"}, {"workloads", "workload"}, {"phases", "phase"},
                                         {"faults", "fault"},   {"expect", "expectation"}, {"links", "link"},
                                         {"targets", "target"}, {"uses", "use"},           {"guesses", "guess"}};
enum { PLURALS = sizeof plurals / sizeof plurals[0], MOST_REFERENCES = 32 };

static const char *singular(const char *name) {
    for (size_t i = 0; i < PLURALS; i++) {
        if (text_is_same(plurals[i][0], name)) {
            return plurals[i][1];
        }
    }
    return name;
}

static const struct object_type *type_called(const char *name) {
    if (strcmp(name, scenario_type.name) == 0) {
        return &scenario_type;
    }
    for (size_t i = 0; scenario_object_type(i) != NULL; i++) {
        if (text_is_same(scenario_object_type(i)->name, name)) {
            return scenario_object_type(i);
        }
    }
    return NULL;
}

/* ---- Fields ---- */

/* Other parts of the language that a description mentions, each once. */
struct references {
    const struct object_type *types[MOST_REFERENCES];
    size_t count;
};

static void refer_to(struct references *references, const struct object_type *type) {
    for (size_t i = 0; i < references->count; i++) {
        if (references->types[i] == type) {
            return;
        }
    }
    if (type != NULL && references->count < MOST_REFERENCES) {
        references->types[references->count++] = type;
    }
}

/* The part that the field holds: its own type, or the type to which its schema refers. */
const struct object_type *field_part(const struct field *field) {
    static const char mark[] = "#/$defs/";
    if (field->type == FIELD_DIST) {
        return &dist_type;
    }
    if (field->object != NULL) {
        return type_called(field->object->name);
    }
    const char *at = field->schema != NULL ? strstr(field->schema, mark) : NULL;
    if (at == NULL) {
        return NULL;
    }
    char name[64];
    at += strlen(mark);
    snprintf(name, sizeof name, "%.*s", (int)strcspn(at, "\""), at);
    return type_called(singular(name));
}

static void describe_field(const struct description *to, const struct field *field, struct references *references) {
    char expected[1024];
    struct text kind = {0}, meaning = {0};
    field_expectation(field, expected, sizeof expected);
    text_add(&kind, "(%s%s%s%s%s", expected, field->type == FIELD_SHARE ? ", or such as \"5%\"" : "",
             field->preset != NULL ? "; default " : "", field->preset != NULL ? field->preset : "",
             field->is_required ? "; required" : "");
    text_add(&kind, ")");
    field_add_meaning(field, &meaning);
    describe_term(to, field->name, meaning.bytes);
    describe_words(to, DESCRIBE_COLUMN, kind.bytes);
    text_free(&kind);
    text_free(&meaning);
    refer_to(references, field_part(field));
}

static void describe_references(const struct description *to, const struct references *references) {
    struct text line = {0};
    for (size_t i = 0; i < references->count; i++) {
        text_add(&line, "%s%s", i == 0 ? "More: spacelike explain " : ", ", references->types[i]->name);
    }
    if (line.length > 0) {
        text_add(to->out, "\n");
        describe_words(to, 0, line.bytes);
    }
    text_free(&line);
}

static void describe_fields(const struct description *to, const struct object_type *type,
                            struct references *references) {
    for (; type != NULL; type = type->also) {
        for (const struct field *field = type->fields; field->name != NULL; field++) {
            describe_field(to, field, references);
        }
    }
}

static void describe_heading(const struct description *to, const char *name, const char *what) {
    struct text line = {0};
    text_add(&line, "%s: %s", name, what);
    describe_words(to, 0, line.bytes);
    text_add(to->out, "\n");
    text_free(&line);
}

static void describe_type(const struct description *to, const struct object_type *type) {
    struct references references = {0};
    describe_heading(to, type->name, type->what);
    describe_fields(to, type, &references);
    if (type == &system_type) {
        text_add(to->out, "\n");
        describe_words(to, 0,
                       "For the models: spacelike models. For the \"params\" of a model: spacelike explain MODEL.");
    }
    describe_references(to, &references);
}

/* ---- Faults ---- */

static const struct field *kind_of_fault(const struct object_type *faults, const char *name) {
    for (const struct field *field = faults->fields; field->is_alternative; field++) {
        if (strcmp(field->name, name) == 0) {
            return field;
        }
    }
    return NULL;
}

static void describe_faults(const struct description *to, const struct object_type *faults) {
    struct references references = {0};
    const struct field *field = faults->fields;
    describe_heading(to, "faults",
                     "an array of faults, such as [{\"at\": \"10s\", \"for\": \"5s\", \"crash\": \"leader\"}]. Each "
                     "fault has one of these kinds:");
    for (; field->is_alternative; field++) {
        describe_term(to, field->name, field->meaning);
    }
    text_add(to->out, "\nand a time:\n\n");
    for (; field->name != NULL; field++) {
        describe_field(to, field, &references);
    }
    text_add(to->out, "\nFor the values of a kind: spacelike explain KIND\n");
    refer_to(&references, &target_type);
    describe_references(to, &references);
}

static void describe_kind_of_fault(const struct description *to, const struct field *kind) {
    static const char *const spans[] = {[FAULT_LASTS] = "It lasts for the time \"for\", or until the end of the run.",
                                        [FAULT_BLINKS] = "It ends immediately, unless \"for\" gives it a duration.",
                                        [FAULT_INSTANT] = "It happens at one moment, so it needs no \"for\"."};
    struct references references = {0};
    struct text value = {0};
    enum fault_kind index = 0;
    while (strcmp(fault_kind_name(index), kind->name) != 0) {
        index++;
    }
    describe_heading(to, kind->name, kind->meaning);
    text_add(&value, "One of the \"faults\" of a scenario: {\"at\": \"10s\", \"%s\": %s}", kind->name,
             kind->object == NULL || kind->object->short_schema != NULL ? "\"store/1\"" : "{...}");
    if (kind->object != NULL) {
        text_add(&value, "%s %s", kind->object->short_schema != NULL ? ", or" : ", with", kind->object->what);
    }
    text_add(&value, ".");
    describe_words(to, 0, value.bytes);
    describe_words(to, 0,
                   index == FAULT_REPLACE ? "It lasts at least for the time \"for\"." : spans[fault_kinds[index].span]);
    text_free(&value);
    if (kind->object != NULL) {
        text_add(to->out, "\n");
        describe_fields(to, kind->object, &references);
    }
    refer_to(&references, &target_type);
    refer_to(&references, &fault_type);
    describe_references(to, &references);
}

/* ---- Checks ---- */

static void describe_checks(const struct description *to) {
    describe_heading(to, "checks", "the checks that \"expect\" can name, as in {\"check\": \"linearizable\"}:");
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->meaning != NULL) {
            describe_term(to, check->name, check->meaning);
        }
    }
}

/* ---- States that a run may reach ---- */

static void describe_states(const struct description *to) {
    describe_heading(
        to, "sometimes",
        "states that \"expect\" can require of at least one seed, as in {\"sometimes\": \"two-leaders\"}, or in "
        "{\"sometimes\": \"crash while partition\"}: the first state began during the second. A single run that does "
        "not reach the state is inconclusive; test --seeds 1-20 and sweeps judge all their seeds together. These "
        "states last for a while, so they can follow \"while\":");
    for (int lasts = 1; lasts >= 0; lasts--) {
        for (uint32_t state = 0; state < states_count(); state++) {
            if (states_lasts(state) == (lasts == 1)) {
                describe_term(to, states_name(state), states_meaning(state));
            }
        }
        text_add(to->out, lasts == 1 ? "\nand these happen at one moment:\n\n" : "");
    }
    text_add(to->out, "\n");
    describe_words(
        to, 0,
        "A kind of fault counts if it affected something in the run. Hunts report how many runs reached each state.");
}

/* ---- Keys ---- */

static bool describe_key_of(const struct description *to, const struct object_type *type, const char *name,
                            struct references *references) {
    bool is_found = false;
    for (const struct object_type *part = type; part != NULL; part = part->also) {
        for (const struct field *field = part->fields; field->name != NULL; field++) {
            const char *old = upgrade_old_key(part->name, field->name);
            if (strcmp(field->name, name) == 0 || (old != NULL && strcmp(old, name) == 0)) {
                text_add(to->out, "%s\"%s\" of %s:\n", to->out->length > 0 ? "\n" : "", name, type->name);
                describe_field(to, field, references);
                is_found = true;
            }
        }
    }
    return is_found;
}

/* Describes a key, in every place where it may occur. */
static bool describe_key(const struct description *to, const struct object_type *faults, const char *name) {
    struct references references = {0};
    bool is_found = describe_key_of(to, &scenario_type, name, &references);
    for (size_t i = 0; scenario_object_type(i) != NULL; i++) {
        is_found = describe_key_of(to, scenario_object_type(i), name, &references) || is_found;
    }
    for (const struct field *kind = faults->fields; kind->is_alternative; kind++) {
        bool is_listed = kind->object != NULL && type_called(kind->object->name) != NULL;
        is_found = (!is_listed && describe_key_of(to, kind->object, name, &references)) || is_found;
    }
    describe_references(to, &references);
    return is_found;
}

bool scenario_explain_topic(const char *name, size_t width, struct text *out) {
    const struct description to = {out, width};
    const struct object_type *type = type_called(singular(name));
    const struct check *check = check_find(name);
    struct arena arena;
    arena_init(&arena, "kinds of faults", (size_t)1 << 26);
    const struct object_type *faults = fault_type_with_kinds(&arena);
    const struct field *kind = kind_of_fault(faults, name);
    bool is_found = true;
    if (kind != NULL) {
        describe_kind_of_fault(&to, kind);
    } else if (type == &fault_type) {
        describe_faults(&to, faults);
    } else if (type != NULL) {
        describe_type(&to, type);
    } else if (strcmp(name, "checks") == 0) {
        describe_checks(&to);
    } else if (strcmp(name, "sometimes") == 0) {
        describe_states(&to);
    } else if (check != NULL && check->meaning != NULL) {
        describe_heading(&to, check->name, check->meaning);
        char chance[256];
        snprintf(chance, sizeof chance, "It is inconclusive if the run has no %s.", check->chance);
        describe_words(&to, 0, chance);
        describe_words(&to, 0, "A check that \"expect\" can name. For all checks: spacelike explain checks");
    } else {
        is_found = describe_key(&to, faults, name);
    }
    arena_free_all(&arena);
    return is_found;
}

/* ---- Names ---- */

static void add_name(const char **names, size_t *count, size_t most, const char *name) {
    if (*count < most) {
        names[(*count)++] = name;
    }
}

size_t scenario_topics(const char **names, size_t most) {
    size_t count = 0;
    add_name(names, &count, most, scenario_type.name);
    add_name(names, &count, most, "checks");
    for (size_t i = 0; i < PLURALS; i++) {
        add_name(names, &count, most, plurals[i][0]);
    }
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        add_name(names, &count, most, fault_kind_name((enum fault_kind)kind));
    }
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->meaning != NULL) {
            add_name(names, &count, most, check->name);
        }
    }
    for (size_t i = 0; i == 0 || scenario_object_type(i - 1) != NULL; i++) {
        const struct object_type *type = i == 0 ? &scenario_type : scenario_object_type(i - 1);
        add_name(names, &count, most, type->name);
        for (; type != NULL; type = type->also) {
            for (const struct field *field = type->fields; field->name != NULL; field++) {
                add_name(names, &count, most, field->name);
            }
        }
    }
    return count;
}
