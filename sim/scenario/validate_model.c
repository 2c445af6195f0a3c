/* Whether a model's tables are valid. A test checks the built-in models; a plug-in is checked when it is loaded. */
#include "sim/base/visible.h"
#include "sim/check/own_checks.h"
#include "sim/machine/config.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/validate_fields.h"
#include "sim/spacelike/invariants.h"

#include <stdio.h>
#include <string.h>

enum { MOST_NAMES = 4096, MOST_BYTES = 1 << 30, MOST_INVARIANT_BYTES = 39 };

static bool fail(const struct model *model, struct text *error, const char *what, const char *name) {
    text_add(error, "model %s: ", model->name != NULL ? model->name : "without a name");
    text_add(error, what, name);
    text_add(error, "\n");
    return false;
}

/* Whether scenario files and metrics can hold the name without quoting. */
static bool is_name(const char *name, const char *also) {
    size_t length = name != NULL ? strlen(name) : 0;
    if (length == 0 || length > 60 || name[0] < 'a' || name[0] > 'z') {
        return false;
    }
    for (const char *at = name; *at != '\0'; at++) {
        bool is_word = (*at >= 'a' && *at <= 'z') || (*at >= '0' && *at <= '9') || *at == '_' || *at == '-';
        if (!is_word && strchr(also, *at) == NULL) {
            return false;
        }
    }
    return true;
}

static bool is_visible_line(const char *text) {
    struct text visible = {0};
    text_add_visible(&visible, text);
    const bool is_same = visible.length > 0 && strcmp(visible.bytes, text) == 0;
    text_free(&visible);
    return is_same;
}

static size_t bytes_of(enum parameter_type type) {
    switch (type) {
    case PARAM_FLAG:
        return sizeof(bool);
    case PARAM_CHOICE:
        return sizeof(int32_t);
    case PARAM_DURATION_RANGE:
        return 2 * sizeof(sim_time);
    case PARAM_DISTRIBUTION:
        return sizeof(const struct dist *);
    case PARAM_NODES:
        return sizeof(uint64_t);
    case PARAM_RANKS:
        return sizeof(const uint32_t *);
    case PARAM_REAL:
    case PARAM_SHARE:
    case PARAM_COUNT:
    case PARAM_DURATION:
    case PARAM_BYTES:
        return sizeof(int64_t);
    }
    return 0;
}

static bool check_parameter(const struct model *model, size_t place, struct text *error) {
    const struct parameter *parameter = &model->parameters[place];
    const char *name = parameter->name;
    size_t bytes = bytes_of(parameter->type);
    if (!is_name(name, "")) {
        return fail(model, error, "the name of parameter \"%.60s\" must consist of lower-case letters, digits, _ and -",
                    name);
    }
    for (size_t i = 0; i < place; i++) {
        if (strcmp(model->parameters[i].name, name) == 0) {
            return fail(model, error, "there are two parameters \"%s\"", name);
        }
    }
    if (bytes == 0) {
        return fail(model, error, "parameter \"%s\" has an unknown type", name);
    }
    if (parameter->offset > model->params_bytes || model->params_bytes - parameter->offset < bytes) {
        return fail(model, error, "parameter \"%s\" lies outside params_bytes", name);
    }
    if (parameter->meaning == NULL) {
        return fail(model, error, "parameter \"%s\" has no description", name);
    }
    if (parameter->preset == NULL) {
        return fail(model, error, "parameter \"%s\" has no default", name);
    }
    if (parameter->type == PARAM_CHOICE && (parameter->choices == NULL || parameter->choices[0] == NULL)) {
        return fail(model, error, "parameter \"%s\" is a choice without choices", name);
    }
    return true;
}

static bool check_messages(const struct model *model, struct text *error) {
    size_t length = strlen(model->name);
    for (size_t i = 0; model->messages != NULL && model->messages[i].name != NULL; i++) {
        const struct message_type *type = &model->messages[i];
        if (i >= MOST_NAMES) {
            return fail(model, error, "the table of %s has no end marker", "messages");
        }
        if (!is_name(type->name, ".") || strncmp(type->name, model->name, length) != 0 || type->name[length] != '.') {
            return fail(model, error, "message \"%.60s\" is not named after its model, such as \"model.word\"",
                        type->name);
        }
        if (type->meaning == NULL) {
            return fail(model, error, "message \"%s\" has no description", type->name);
        }
        for (size_t j = 0; j < i; j++) {
            if (strcmp(model->messages[j].name, type->name) == 0) {
                return fail(model, error, "there are two messages \"%s\"", type->name);
            }
        }
    }
    return true;
}

static bool check_names(const struct model *model, const char *table, const char *const *names, struct text *error) {
    for (size_t i = 0; names != NULL && names[i] != NULL; i++) {
        if (i >= MOST_NAMES) {
            return fail(model, error, "the table of %s has no end marker", table);
        }
        if (!is_name(names[i], "")) {
            return fail(model, error,
                        "\"%.60s\", the name of a timer or record, must consist of lower-case letters, digits, _ and -",
                        names[i]);
        }
    }
    return true;
}

static bool is_fault(const char *name, size_t length) {
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        const char *known = fault_kind_name((enum fault_kind)kind);
        if (strlen(known) == length && strncmp(known, name, length) == 0) {
            return true;
        }
    }
    return length == 1 && name[0] == '*';
}

static bool check_fault_names(const struct model *model, const char *names, struct text *error) {
    for (const char *at = names; *at != '\0' && strcmp(at, SPACELIKE_OF_CLIENTS) != 0;) {
        size_t length = strcspn(at, " ");
        if (!is_fault(at, length)) {
            return fail(model, error, "a claim names the unknown kind of fault \"%.60s\"", at);
        }
        at += length + strspn(at + length, " ");
    }
    return true;
}

static bool check_claim(const struct model *model, const struct claim *claim, struct text *error) {
    if (check_find(claim->check) == NULL) {
        return fail(model, error, "it claims the unknown check \"%.60s\"; list one of your own in `invariants`",
                    claim->check);
    }
    if (claim->faults == NULL) {
        return fail(model, error, "the claim of %s names no faults; \"*\" means all", claim->check);
    }
    return check_fault_names(model, claim->faults, error);
}

static bool check_boundary(const struct model *model, const struct boundary *boundary, struct text *error) {
    bool is_claimed = false;
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        is_claimed = is_claimed || strcmp(claim->check, boundary->check) == 0;
    }
    if (!is_claimed) {
        return fail(model, error, "a boundary names the check \"%.60s\", which the model does not claim",
                    boundary->check);
    }
    if ((boundary->faults == NULL && boundary->params == NULL) || boundary->why == NULL) {
        return fail(model, error, "the boundary of %s needs faults or parameters, and the reason", boundary->check);
    }
    return boundary->faults == NULL || check_fault_names(model, boundary->faults, error);
}

/* Hunts name a crash of the process by a fingerprint that begins like this. */
static bool is_taken_by_crashes(const char *name) {
    static const char crash[] = "crash";
    return strncmp(name, crash, strlen(crash)) == 0;
}

/* The invariants become checks, so that claims and scenarios can name them. */
static bool add_invariants(const struct model *model, struct text *error) {
    for (size_t i = 0; model->invariants != NULL && model->invariants[i].name != NULL; i++) {
        const char *name = model->invariants[i].name;
        if (!is_name(name, "") || strlen(name) > MOST_INVARIANT_BYTES || is_taken_by_crashes(name)) {
            return fail(
                model, error,
                "the name of invariant \"%.60s\" must consist of at most 39 lower-case letters, digits, _ and -, "
                "and must not begin with \"crash\"",
                name);
        }
        if (model->invariants[i].memory_bytes > 64 << 10) {
            return fail(model, error, "the invariant \"%s\" has more than 64 KiB as memory_bytes", name);
        }
        if (model->invariants[i].runs_at_end &&
            (model->invariants[i].check == NULL || model->invariants[i].runs_after_crash)) {
            return fail(model, error,
                        "the invariant \"%s\" runs at the end, so it needs a check, and cannot run after crashes",
                        name);
        }
        for (size_t j = 0; j < i; j++) {
            if (strcmp(model->invariants[j].name, name) == 0) {
                return fail(model, error, "there are two invariants \"%s\"", name);
            }
        }
    }
    for (size_t i = 0; model->rare_states != NULL && model->rare_states[i] != NULL; i++) {
        if (!is_visible_line(model->rare_states[i])) {
            return fail(model, error, "each of its %s must be one line of visible text", "rare_states");
        }
    }
    const char *name = NULL, *problem = own_checks_add(model, &name);
    if (problem != NULL) {
        text_add(error, "model %s: its invariant \"%s\" %s\n", model->name, name, problem);
    }
    return problem == NULL;
}

static bool check_handlers(const struct model *model, struct text *error) {
    if (model->start == NULL) {
        return fail(model, error, "it has no handler %s", "start");
    }
    if (model->messages != NULL && model->messages[0].name != NULL && model->message == NULL) {
        return fail(model, error, "it has messages, but no handler %s", "message");
    }
    if (model->timers != NULL && model->timers[0] != NULL && model->timer == NULL) {
        return fail(model, error, "it has timers, but no handler %s", "timer");
    }
    if (model->operations != 0 && model->request == NULL) {
        return fail(model, error, "it has operations, but no handler %s", "request");
    }
    if (model->operations >> OPERATION_COUNT != 0) {
        return fail(model, error, "%s names unknown kinds of operations", "operations");
    }
    return true;
}

static bool check_uses(const struct model *model, struct text *error) {
    for (const struct model_use *use = model->uses; use != NULL && use->name != NULL; use++) {
        if (strcmp(use->name, "*") == 0 ? use[1].name != NULL : !is_name(use->name, "-_")) {
            return fail(model, error, "the use \"%.60s\" is not a name, or is \"*\" before the last row", use->name);
        }
        if (use->meaning == NULL || use->operations >> OPERATION_COUNT != 0) {
            return fail(model, error, "the use \"%.60s\" needs a description and known kinds of operations", use->name);
        }
        if (model->reply == NULL) {
            return fail(model, error, "it uses other systems, but has no handler %s", "reply");
        }
    }
    return true;
}

/* Defaults are read as in a scenario without parameters, and without the system's dependencies. The number of nodes
 * that a model needs is not checked here. */
static bool check_defaults(const struct model *model, struct text *error) {
    static const int sizes[] = {3, 1, 2, 4, 5};
    struct model alone = *model;
    alone.uses = NULL;
    const struct model *const models[] = {&alone};
    struct model_list list = {.models = models, .count = 1};
    struct scenario_options options = {.models = &list};
    struct text problems = {0};
    bool is_good = false;
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0] && !is_good; i++) {
        char text[256];
        int length = snprintf(text, sizeof text,
                              "{\"defaults\": \"textbook\", \"title\": \"-\", \"duration\": \"1s\", "
                              "\"systems\": {\"it\": {\"model\": \"%s\", \"nodes\": %d}}}",
                              model->name, sizes[i]);
        struct scenario *scenario =
            scenario_parse(text, (size_t)length, "defaults", &options, i == 0 ? &problems : &(struct text){0});
        is_good = scenario != NULL;
        scenario_free(scenario);
    }
    if (!is_good) {
        fail(model, error, "its defaults are invalid: %s", problems.bytes);
        error->length -= error->length > 0; /* the problem's text already ends with a newline */
    }
    text_free(&problems);
    return is_good;
}

bool model_check(const struct model *model, struct text *error) {
    if (!is_name(model->name, "")) {
        return fail(model, error, "its name must consist of lower-case letters, digits, _ and -%s", "");
    }
    if (model->summary == NULL) {
        return fail(model, error, "it has no %s", "summary");
    }
    if (model->state_bytes > MOST_BYTES || model->params_bytes > MOST_BYTES) {
        return fail(model, error, "state_bytes and params_bytes must be below %s", "1 GiB");
    }
    for (size_t i = 0; model->parameters != NULL && model->parameters[i].name != NULL; i++) {
        if (i >= MOST_NAMES) {
            return fail(model, error, "the table of %s has no end marker", "parameters");
        }
        if (!check_parameter(model, i, error)) {
            return false;
        }
    }
    if (!add_invariants(model, error)) {
        return false;
    }
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        if (!check_claim(model, claim, error)) {
            return false;
        }
    }
    for (const struct claim_bound *it = model->claim_bounds; it != NULL && it->check != NULL; it++) {
        if (!text_is_same(it->check, "*") && check_claimed_by(model, it->check) == NULL) {
            return fail(model, error, "its claim_bounds name \"%.60s\", which it does not claim", it->check);
        }
        if (it->most_nodes == 0 || it->time_apart < 0 || it->time_apart > 3600 * SIM_SECOND) {
            return fail(model, error,
                        "the bound of \"%.60s\" needs most_nodes of at least 1, and a time_apart of at most an hour",
                        it->check);
        }
    }
    for (const struct boundary *boundary = model->boundaries; boundary != NULL && boundary->check != NULL; boundary++) {
        if (!check_boundary(model, boundary, error)) {
            return false;
        }
    }
    return check_messages(model, error) && check_names(model, "timers", model->timers, error) &&
           check_names(model, "records", model->records, error) && check_handlers(model, error) &&
           check_uses(model, error) && layouts_check(model, error) && check_defaults(model, error);
}
