#include "sim/command/hunt/unjudged.h"

#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/command/base/plugin.h"
#include "sim/report/expectation.h"
#include "sim/search/hunt/goal.h"

#include <stdlib.h>
#include <string.h>

struct unjudged {
    struct text name;
    const char *options[2];
    size_t option_count;
    bool was_asked; /* the runs had the check, but gave it no verdict */
};

/* The hunt reports on its goals, whether it could judge them or not. */
static bool is_goal(const struct hunt_options *options, const struct hunt_result *result, const char *name) {
    bool is_found = false;
    for (uint32_t i = 0; i < result->goal_count && !is_found; i++) {
        struct text words = {0};
        hunt_goal_words(options, result, i, &words);
        is_found = words.length > 0 && strcmp(words.bytes, name) == 0;
        text_free(&words);
    }
    return is_found;
}

static bool is_drawn(const struct hunt_options *options, const char *check) {
    struct text errors = {0};
    struct scenario *drawn = swarm_draw(options->swarm, options->seed_first, &errors);
    const bool is_found = drawn != NULL && scenario_find_check(drawn, check) != NULL;
    scenario_free(drawn);
    text_free(&errors);
    return is_found;
}

/* ---- What a model claims ---- */

static const struct {
    const char *check, *probes;
} needs[] = {
    {"election-safety", "PROBE_ROLE"},
    {"leader-append-only", "PROBE_ROLE and PROBE_APPEND"},
    {"log-matching", "PROBE_APPEND"},
    {"leader-completeness", "PROBE_ROLE and PROBE_COMMIT"},
    {"state-machine-safety", "PROBE_COMMIT or PROBE_APPLY"},
    {"agreement", "PROBE_DECIDE"},
    {"validity", "PROBE_PROPOSE and PROBE_DECIDE"},
    {"mutual-exclusion", "PROBE_ENTER"},
    {"promises-kept", "PROBE_PROMISE, and PROBE_COUNT_VOTE or PROBE_COUNT_PROMISE"},
    {"raft-steps", "PROBE_VOTERS at boot, before the probes of its steps"},
    {"paxos-steps", "PROBE_QUORUMS at boot, before the probes of its steps"},
    {"lease-reads", "PROBE_LEASE_READ"},
    {"ring-steps", "PROBE_RING at each step of a change"},
    {"changes-end", "PROBE_VOTERS or PROBE_RING at each step of a change"},
};
enum { NEED_COUNT = sizeof needs / sizeof needs[0] };

/* Whether a hunted plug-in claims the check of this row, but no run has seen its probes. */
static bool lacks_probes(const struct hunt_options *options, const struct hunt_result *result, size_t row) {
    const struct model *model = options->swarm->model;
    return model != NULL && plugins_have(model) && check_claimed_by(model, needs[row].check) != NULL &&
           check_set_has(&result->checks_empty, needs[row].check) &&
           !check_set_has(&result->checks_judged, needs[row].check);
}

bool unjudged_lacks_probes(const struct hunt_options *options, const struct hunt_result *result) {
    bool lacks = false;
    for (size_t row = 0; row < NEED_COUNT; row++) {
        lacks = lacks || lacks_probes(options, result, row);
    }
    return lacks && result->totals.failed == 0; /* a failure may have ended the hunt before their turn */
}

static bool claims_liveness(const struct model *model) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        const bool is_liveness = check->needs == CHECK_NEEDS_RECOVERY || check->needs == CHECK_NEEDS_LASTING_CUT;
        if (is_liveness && check_claimed_by(model, check->name) != NULL) {
            return true;
        }
    }
    return false;
}

static void describe_claims(const struct hunt_options *options, const struct hunt_result *result, struct text *out) {
    const struct model *model = options->swarm->model;
    for (size_t row = 0; row < NEED_COUNT && result->totals.failed == 0; row++) {
        if (lacks_probes(options, result, row)) {
            text_add(out, "  %s is inconclusive: %s claims it, but no run had its probes. Publish %s\n",
                     needs[row].check, model->name, needs[row].probes);
        }
    }
    for (const struct check *check = checks; model != NULL && check->name != NULL; check++) {
        if (check_is_absent(check) && check_claimed_by(model, check->name) != NULL) {
            text_add(out, "  %s is not judged; " EXTENSIONS_REMEDY "\n", check->name);
        }
    }
    if (model != NULL && !claims_liveness(model) && !check_set_has(&result->checks_judged, "progress") &&
        result->totals.failed == 0) {
        text_add(out, "  %s does not claim progress, so a run in which it stops serving passes\n", model->name);
    }
}

/* ---- What a scenario expects ---- */

/* Returns how many there are. Free the list with free_list. */
static size_t find(const struct hunt_options *options, const struct hunt_result *result, struct unjudged **list) {
    const struct scenario *scenario = options->given;
    size_t count = 0;
    *list = memory_new(scenario != NULL ? scenario->expectation_count : 0, sizeof **list);
    for (uint32_t i = 0; scenario != NULL && i < scenario->expectation_count; i++) {
        const struct expectation *expected = &scenario->expectations[i];
        bool must_hold = expected->kind == EXPECT_CHECK && !expected->is_violated && expected->seed_last == 0 &&
                         !expected->is_for_own_faults;
        struct unjudged one = {0};
        expectation_name(expected, &one.name);
        if ((must_hold && check_set_has(&result->checks_judged, expected->subject)) ||
            is_goal(options, result, one.name.bytes)) {
            text_free(&one.name);
            continue;
        }
        one.was_asked = must_hold && is_drawn(options, expected->subject);
        if (must_hold && !one.was_asked) {
            one.options[one.option_count++] = "--expect";
            one.options[one.option_count++] = one.name.bytes;
        } else if (!must_hold && goal_can_take(scenario->resolved, i)) {
            one.options[one.option_count++] = "--goals";
        }
        (*list)[count++] = one;
    }
    return count;
}

static void free_list(struct unjudged *list, size_t count) {
    for (size_t i = 0; i < count; i++) {
        text_free(&list[i].name);
    }
    free(list);
}

bool unjudged_has_open_check(const struct hunt_options *options, const struct hunt_result *result) {
    struct unjudged *list;
    const size_t count = find(options, result, &list);
    bool is_open = false;
    for (size_t i = 0; i < count; i++) {
        is_open = is_open || list[i].was_asked;
    }
    free_list(list, count);
    return is_open;
}

void unjudged_describe(const struct hunt_options *options, const struct hunt_result *result, struct text *out) {
    struct unjudged *list;
    size_t count = find(options, result, &list);
    describe_claims(options, result, out);
    text_add(out, "%s", count > 0 ? "the hunt did not check these expectations of the scenario:\n" : "");
    for (size_t i = 0; i < count; i++) {
        text_add(out, "  %s: %s", list[i].name.bytes,
                 list[i].was_asked ? "no run gave it enough to check"
                 : list[i].option_count > 0
                     ? "to check it, add"
                     : "it depends on the scenario's own faults, times or seeds; spacelike test checks it");
        for (size_t j = 0; j < list[i].option_count; j++) {
            text_add(out, " ");
            shell_word(out, list[i].options[j]);
        }
        text_add(out, "\n");
    }
    free_list(list, count);
}

void unjudged_json(const struct hunt_options *options, const struct hunt_result *result, const char *key,
                   struct json_writer *json) {
    struct unjudged *list;
    size_t count = find(options, result, &list);
    json_begin_array(json, key);
    for (size_t i = 0; i < count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "expectation", list[i].name.bytes);
        json_put_strings(json, "options", list[i].options, list[i].option_count);
        json_end(json);
    }
    for (size_t row = 0; row < NEED_COUNT && result->totals.failed == 0; row++) {
        if (lacks_probes(options, result, row)) {
            json_begin_object(json, NULL);
            json_put_string(json, "expectation", needs[row].check);
            json_put_strings(json, "options", NULL, 0);
            json_put_string(json, "missing_probes", needs[row].probes);
            json_end(json);
        }
    }
    json_end(json);
    free_list(list, count);
}
