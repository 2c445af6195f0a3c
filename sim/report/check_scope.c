#include "sim/report/check_scope.h"

#include "sim/check/checks.h"
#include "sim/report/reasons.h"
#include "sim/scenario/read/load/usual_feed.h"

#include <string.h>

/* A check of what clients see, or of the data that they leave, is about the system that they call. */
static bool is_about(const struct run *run, const struct run_check *check, uint32_t system) {
    const struct scenario *scenario = run->scenario;
    const struct check *row = check_find(check->name);
    if (check->about != NULL) {
        return scenario->systems[system].is_service;
    }
    if (row->owner == CHECK_OF_SYSTEM || row->evidence == CHECK_MACHINES) {
        return check->system == system;
    }
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const uint32_t owner = row->owner == CHECK_OF_DATA ? run->data.first[w] : w;
        const bool is_judged =
            row->owner == CHECK_OF_RUN ? check_understands(row, &scenario->workloads[w]) : check->workload == owner;
        if (is_judged && scenario->workloads[w].target == system) {
            return true;
        }
    }
    return false;
}

bool check_scope_is_incidental(const struct run *run, const struct run_check *check) {
    const bool is_of_system = check->about == NULL && check->system < run->scenario->system_count;
    return is_of_system && !check->was_asked && check->result.verdict == VERDICT_HOLDS &&
           usual_feed_has_added(run->scenario, check->system) && is_about(run, check, check->system);
}

static bool has_held_check(const struct run *run, uint32_t system) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *it = &run->result->checks[i];
        if (it->result.verdict == VERDICT_HOLDS && is_about(run, it, system) && !check_scope_is_incidental(run, it)) {
            return true;
        }
    }
    return false;
}

void check_scope_add_systems(const struct run *run, struct text *out) {
    enum { MOST_NAMED = 4 };
    const struct scenario *scenario = run->scenario;
    uint32_t checked = 0, others = 0;
    for (uint32_t i = 0; scenario->system_count > 1 && i < scenario->system_count; i++) {
        if (has_held_check(run, i) && checked++ < MOST_NAMED) {
            text_add(out, "%s%s", checked == 1 ? "checked for " : ", ", scenario->systems[i].name);
        }
    }
    if (checked > MOST_NAMED) {
        text_add(out, " and %u more", checked - MOST_NAMED);
    }
    for (uint32_t i = 0; checked > 0 && i < scenario->system_count; i++) {
        if (workloads_call(scenario->workloads, scenario->workload_count, i) && !has_held_check(run, i)) {
            text_add(out, "%s%s", others++ == 0 ? ", but not for " : " or ", scenario->systems[i].name);
        }
    }
}

static bool has_same_reason(const struct unchecked_claim *one, const struct unchecked_claim *other) {
    return text_is_same(reason_words(&one->reason).text, reason_words(&other->reason).text);
}

/* Whether an earlier claim has the same reason, and with `by_name` also the same name. */
static bool repeats(const struct run *run, uint32_t index, bool by_name) {
    const struct unchecked_claim *own = &run->result->unchecked[index];
    for (const struct unchecked_claim *it = run->result->unchecked; it < own; it++) {
        if (has_same_reason(it, own) && (!by_name || text_is_same(it->name, own->name))) {
            return true;
        }
    }
    return false;
}

static void add_claims(const struct run *run, bool are_excused, struct text *out) {
    const char *joint = "";
    for (uint32_t i = 0; i < run->result->unchecked_count; i++) {
        if (run->result->unchecked[i].is_excused != are_excused || repeats(run, i, false)) {
            continue;
        }
        text_add(out, "%s%s", joint, run->result->unchecked[i].name);
        for (uint32_t k = i + 1; k < run->result->unchecked_count; k++) {
            if (has_same_reason(&run->result->unchecked[k], &run->result->unchecked[i]) && !repeats(run, k, true)) {
                text_add(out, ", %s", run->result->unchecked[k].name);
            }
        }
        text_add(out, " (%s)", unchecked_claim_words(&run->result->unchecked[i]).text);
        joint = "; ";
    }
}

bool check_scope_is_violated(const struct unchecked_claim *claim) {
    return claim->is_excused || claim->reason.code == REASON_VIOLATED_BEYOND_CLAIM;
}

uint32_t check_scope_count_excused(const struct run *run) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->result->unchecked_count; i++) {
        count += run->result->unchecked[i].is_excused;
    }
    return count;
}

void check_scope_add_excused(const struct run *run, struct text *out) {
    add_claims(run, true, out);
}

void check_scope_add_unchecked(const struct run *run, struct text *out) {
    add_claims(run, false, out);
}

const char *const claim_condition_words[CLAIM_CONDITIONS] = {
    [CONDITION_OF_CLOCKS] = "clocks are accurate",
    [CONDITION_OF_DEPENDENCIES] = "the systems that it uses lose no data, and return none that is old",
    [CONDITION_OF_CLIENTS] = "no client crashes or retries at a bad moment",
    [CONDITION_OF_REGION] = "a client stays in its region"};

/* The others have findings of their own. */
const char *check_scope_condition(const struct run *run, const struct run_check *check) {
    const bool is_regional = check->result.verdict == VERDICT_HOLDS && claim_is_regional(run->scenario, check->name);
    return is_regional ? claim_condition_words[CONDITION_OF_REGION] : nullptr;
}
