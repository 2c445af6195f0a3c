/* Human-readable description of a model: parameters, messages, timers, claims and operations. */
#include "sim/base/units.h"
#include "sim/format/describe.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/explain/model_groups.h"
#include "sim/scenario/explain/model_words.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/read/reader.h"

#include <stdio.h>
#include <string.h>

enum { RANGE_BYTES = 512 };

static const char *type_name(enum parameter_type type) {
    switch (type) {
    case PARAM_COUNT:
        return "whole number";
    case PARAM_REAL:
        return "number";
    case PARAM_SHARE:
        return "share";
    case PARAM_FLAG:
        return "true or false";
    case PARAM_CHOICE:
        return "choice";
    case PARAM_DURATION:
        return "duration";
    case PARAM_DURATION_RANGE:
        return "two durations";
    case PARAM_BYTES:
        return "size";
    case PARAM_RANKS:
    case PARAM_NODES:
        return "list of regions or nodes";
    case PARAM_DISTRIBUTION:
        return "duration, two durations, or a distribution (spacelike explain distribution)";
    }
    return "";
}

static const char *range_end(const struct parameter *parameter, double value, char *text, size_t size) {
    bool is_time = parameter->type == PARAM_DURATION || parameter->type == PARAM_DURATION_RANGE ||
                   parameter->type == PARAM_DISTRIBUTION;
    if (is_time && value * 1e9 < 9e18) {
        return units_write_duration(text, size, (int64_t)(value * 1e9 + 0.5));
    }
    snprintf(text, size, "%.15g%s", value, parameter->type == PARAM_BYTES ? "B" : "");
    return text;
}

static const char *range_of(const struct parameter *parameter, char *text, size_t size) {
    char low[64], high[64];
    text[0] = '\0';
    if (parameter->type == PARAM_CHOICE) {
        size_t length = 0;
        for (size_t i = 0; parameter->choices[i] != NULL && length < size; i++) {
            length += (size_t)snprintf(text + length, size - length, "%s%s", i > 0 ? ", " : "", parameter->choices[i]);
        }
    } else if (parameter->low == 0 && parameter->high == 0) {
        snprintf(text, size, "%s", parameter->type == PARAM_SHARE ? "0 to 1" : "");
    } else if (parameter->high < parameter->low) {
        snprintf(text, size, "from %s", range_end(parameter, parameter->low, low, sizeof low));
    } else {
        snprintf(text, size, "%s to %s", range_end(parameter, parameter->low, low, sizeof low),
                 range_end(parameter, parameter->high, high, sizeof high));
    }
    return text;
}

/* "duration from 1ms to 1h; default "50ms"" */
static void describe_kind(const struct description *to, const struct parameter *parameter) {
    struct text kind = {0};
    char range[RANGE_BYTES];
    bool has_meanings = parameter->type == PARAM_CHOICE && parameter->choice_meanings != NULL;
    range_of(parameter, range, sizeof range);
    text_add(&kind, "%s%s%s", type_name(parameter->type), has_meanings || range[0] == '\0' ? "" : ": ",
             has_meanings ? "" : range);
    if (parameter->preset != NULL) {
        text_add(&kind, "; default %s", parameter->preset);
    }
    describe_words(to, DESCRIBE_COLUMN, kind.bytes);
    text_free(&kind);
    for (size_t i = 0; has_meanings && parameter->choices[i] != NULL; i++) {
        struct text choice = {0};
        text_add(&choice, "- %s: %s", parameter->choices[i], parameter->choice_meanings[i]);
        describe_words(to, DESCRIBE_COLUMN, choice.bytes);
        text_free(&choice);
    }
}

static void describe_common_name(const struct description *to, const struct common_name *common, bool takes_two) {
    struct text words = {0};
    if (strcmp(common->name, common->own) != 0) {
        text_add(&words, "also %s%s", common->name, common->form != COMMON_SAME ? ": " : "");
    }
    if (common->form == COMMON_ONE_OR_TWO) {
        text_add(&words,
                 takes_two ? "one duration means from that to twice as long" : "of two durations, the shorter counts");
    } else if (common->form == COMMON_ONE_MORE) {
        text_add(&words, "one more, because it counts the first node too");
    }
    describe_words(to, DESCRIBE_COLUMN, words.bytes);
    text_free(&words);
}

static bool is_decisive(const struct model *model, const struct parameter *parameter) {
    for (const struct model_trait *it = model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        if (it->kind == TRAIT_DECISIVE && strcmp(it->parameter, parameter->name) == 0) {
            return true;
        }
    }
    return false;
}

static void explain_parameter(const struct model *model, const struct parameter *parameter,
                              const struct description *to) {
    describe_term(to, parameter->name, parameter->meaning);
    if (strcmp(parameter->name, "bug") == 0) {
        struct text words = {0};
        text_add(&words, "for the list: spacelike explain %s.bugs", model->name);
        describe_words(to, DESCRIBE_COLUMN, words.bytes);
        text_free(&words);
        return;
    }
    describe_kind(to, parameter);
    const struct common_name *common = common_name_of(model->name, parameter->name);
    if (common != NULL) {
        describe_common_name(to, common, parameter->type == PARAM_DURATION_RANGE);
    }
}

/* Prints the decisive parameters, or the others. Returns whether there are any. */
static bool explain_group(const struct model *model, bool are_decisive, const char *title,
                          const struct description *to) {
    bool has_any = false;
    for (const struct parameter *parameter = model->parameters; parameter->name != NULL; parameter++) {
        if (is_decisive(model, parameter) == are_decisive) {
            text_add(to->out, "%s", has_any ? "" : title);
            explain_parameter(model, parameter, to);
            has_any = true;
        }
    }
    return has_any;
}

static void explain_parameters(const struct model *model, const struct description *to) {
    if (model->parameters == NULL || model->parameters[0].name == NULL) {
        text_add(to->out, "\nNo parameters.\n");
        return;
    }
    const bool has_decisive = explain_group(model, true, "\nParameters that matter most\n", to);
    explain_group(model, false, has_decisive ? "\nOther parameters\n" : "\nParameters\n", to);
}

bool scenario_explain_bugs(const struct model *model, const char *topic, size_t width, struct text *out) {
    const struct description to = {out, width};
    const struct parameter *bug = traits_parameter(model, "bug");
    const size_t length = strlen(model->name);
    if (bug == NULL || strncmp(topic, model->name, length) != 0 || strcmp(topic + length, ".bugs") != 0) {
        return false;
    }
    describe_term(&to, bug->name, bug->meaning);
    describe_kind(&to, bug);
    return true;
}

const char *explain_parameter_type(const struct parameter *parameter) {
    static const char *const types[] = {
        [PARAM_COUNT] = "count",
        [PARAM_REAL] = "real",
        [PARAM_SHARE] = "share",
        [PARAM_FLAG] = "flag",
        [PARAM_CHOICE] = "choice",
        [PARAM_DURATION] = "duration",
        [PARAM_BYTES] = "bytes",
        [PARAM_DURATION_RANGE] = "duration range",
        [PARAM_DISTRIBUTION] = "distribution",
        [PARAM_RANKS] = "ranks",
        [PARAM_NODES] = "nodes",
    };
    return types[parameter->type];
}

void explain_list_operations(const struct model *model, const char *names[static OPERATION_COUNT + 1]) {
    size_t count = 0;
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        if ((model->operations & 1u << kind) != 0) {
            names[count++] = operation_name((enum operation_kind)kind);
        }
    }
    names[count] = NULL;
}

static void explain_names(const char *title, const char *const *names, const struct description *to) {
    if (names == NULL || names[0] == NULL) {
        return;
    }
    struct text list = {0};
    for (size_t i = 0; names[i] != NULL; i++) {
        text_add(&list, "%s%s", i > 0 ? ", " : "", names[i]);
    }
    text_add(to->out, "\n%s\n", title);
    describe_words(to, 2, list.bytes);
    text_free(&list);
}

static void explain_messages(const struct model *model, const struct description *to) {
    if (model->messages == NULL || model->messages[0].name == NULL) {
        return;
    }
    text_add(to->out, "\nMessages\n");
    for (const struct message_type *type = model->messages; type->name != NULL; type++) {
        describe_term(to, type->name, type->meaning);
    }
}

static void explain_metrics(const struct model *model, const struct description *to) {
    if (model->metrics == NULL || model->metrics[0].name == NULL) {
        return;
    }
    text_add(to->out, "\n");
    describe_words(to, 0,
                   "Metrics, each with .count, .sum, .mean, .min, .p50, .p99, .max and .variation (between nodes)");
    for (const struct model_metric *metric = model->metrics; metric->name != NULL; metric++) {
        char name[128];
        snprintf(name, sizeof name, "%s.%s", model->name, metric->name);
        describe_term(to, name, metric->meaning);
    }
}

/* ---- Claims ---- */

static bool is_same_text(const char *a, const char *b) {
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static const char *faults_of(const struct claim *claim) {
    return claim->faults == NULL || claim->faults[0] == '\0' ? "none" : claim->faults;
}

void explain_faults(const char *names, struct text *out) {
    text_add(out, "%s", names);
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        if (fault_is_borne(names, (enum fault_kind)kind) && !fault_is_named(names, (enum fault_kind)kind)) {
            text_add(out, " %s", fault_kind_name((enum fault_kind)kind));
        }
    }
}

/* True if an earlier claim differs from `claims[at]` only in its check, so that both have already been listed
 * together. */
static bool is_listed(const struct claim *claims, size_t at, bool compares_unless) {
    for (size_t i = 0; i < at; i++) {
        bool is_same = is_same_text(claims[i].faults, claims[at].faults);
        if (is_same && (!compares_unless || is_same_text(claims[i].unless, claims[at].unless))) {
            return true;
        }
    }
    return false;
}

/* Gives each of the conditions, which semicolons separate, a line of its own. */
static void explain_conditions(const struct model *model, const char *unless, const struct description *to) {
    describe_words(to, 6, strchr(unless, ';') != NULL ? "unless one of these is true:" : "unless:");
    for (const char *at = unless; *at != '\0'; at += strspn(at, "; ")) {
        const int length = (int)strcspn(at, ";");
        const char *name = strncmp(at, "or ", 3) == 0 ? at + 3 : at;
        struct text line = {0};
        char first[64];
        snprintf(first, sizeof first, "%.*s", (int)strcspn(name, "; "), name);
        const char *rest = name + strlen(first);
        if (traits_parameter(model, first) != NULL && strncmp(rest, " is ", 4) == 0) {
            const bool is_other = strncmp(rest, " is not ", 8) == 0;
            rest += is_other ? 8 : 4;
            text_add(&line, "- %.*sthe parameter \"%s\" is %s%.*s", (int)(name - at), at, first,
                     is_other ? "anything but " : "", (int)(at + length - rest), rest);
        } else {
            text_add(&line, "- %.*s", length, at);
        }
        describe_words(to, 6, line.bytes);
        text_free(&line);
        at += length;
    }
}

/* The checks that are claimed under the same faults and the same condition. */
static void explain_checks(const struct model *model, size_t first, const struct description *to) {
    const struct claim *claims = model->claims;
    struct text line = {0};
    for (size_t i = first; claims[i].check != NULL; i++) {
        if (is_same_text(claims[i].faults, claims[first].faults) &&
            is_same_text(claims[i].unless, claims[first].unless)) {
            text_add(&line, "%s%s", line.length > 0 ? ", " : "", claims[i].check);
        }
    }
    describe_words(to, 4, line.bytes);
    text_free(&line);
    if (claims[first].unless != NULL) {
        explain_conditions(model, claims[first].unless, to);
    }
}

static void explain_claims(const struct model *model, const struct description *to) {
    const struct claim *claims = model->claims;
    if (claims == NULL || claims[0].check == NULL) {
        text_add(to->out, "\nIt guarantees nothing.\n");
        return;
    }
    text_add(to->out, "\nClaims\n");
    for (size_t i = 0; claims[i].check != NULL; i++) {
        if (is_listed(claims, i, false)) {
            continue;
        }
        bool is_all = strcmp(faults_of(&claims[i]), "*") == 0;
        text_add(to->out, "  under %s\n", is_all ? "all faults" : "these faults:");
        if (!is_all) {
            struct text faults = {0};
            explain_faults(faults_of(&claims[i]), &faults);
            describe_words(to, 6, faults.bytes);
            text_free(&faults);
        }
        text_add(to->out, "  it guarantees:\n");
        for (size_t k = i; claims[k].check != NULL; k++) {
            if (is_same_text(claims[k].faults, claims[i].faults) && !is_listed(claims, k, true)) {
                explain_checks(model, k, to);
            }
        }
    }
}

static void explain_boundaries(const struct model *model, const struct description *to) {
    if (model->boundaries == NULL || model->boundaries[0].check == NULL) {
        return;
    }
    text_add(to->out, "\nWhat breaks the guarantees\n");
    for (const struct boundary *boundary = model->boundaries; boundary->check != NULL; boundary++) {
        const char *faults = boundary->faults, *params = boundary->params;
        struct text line = {0};
        text_add(&line, "%s breaks with ", boundary->check);
        for (const char *at = faults; at != NULL && *at != '\0'; at++) {
            text_add(&line, *at == ' ' ? " and " : "%c", *at);
        }
        text_add(&line, "%s%s", faults != NULL && params != NULL ? " and " : "", params != NULL ? params : "");
        describe_words(to, 2, line.bytes);
        describe_words(to, 6, boundary->why);
        text_free(&line);
    }
}

static void explain_uses(const struct model *model, const struct description *to) {
    if (model->uses == NULL || model->uses[0].name == NULL) {
        return;
    }
    text_add(to->out, "\nOther systems that it calls, listed under \"uses\" in the scenario\n");
    for (const struct model_use *use = model->uses; use->name != NULL; use++) {
        text_add(to->out, "  %s%s\n", strcmp(use->name, "*") == 0 ? "any name" : use->name,
                 use->is_optional ? " (optional)" : "");
        describe_words(to, 6, use->meaning);
    }
}

void scenario_explain(const struct model *model, size_t width, struct text *out) {
    const struct description it = {out, width}, *to = &it;
    struct text line = {0};
    text_add(&line, "%s: %s", model->name, model->summary == NULL ? "" : model->summary);
    describe_words(to, 0, line.bytes);
    text_free(&line);
    if (model->source != NULL) {
        text_add(&line, "Source: %s", model->source);
        describe_words(to, 0, line.bytes);
        text_free(&line);
    }
    const char *better = model_better_as_service(model->name);
    if (better != NULL) {
        text_add(&line, "This older model gets no new features. Choose the model service if %s.", better);
        text_add(out, "\n");
        describe_words(to, 0, line.bytes);
        text_free(&line);
    }
    explain_parameters(model, to);
    explain_messages(model, to);
    explain_names("Timers", model->timers, to);
    explain_names("Records on disk", model->records, to);
    explain_metrics(model, to);
    explain_claims(model, to);
    explain_boundaries(model, to);
    const char *operations[OPERATION_COUNT + 1];
    explain_list_operations(model, operations);
    explain_names("Operations", operations, to);
    explain_uses(model, to);
    text_add(to->out, "\n");
    describe_words(to, 0,
                   model->has_leader
                       ? "This model has a leader. To send requests straight to it, set \"route\": \"leader\"."
                       : "This model has no leader.");
}
