#include "sim/check/own_checks.h"

#include "sim/machine/inspect/own_invariants.h"

#include <stdio.h>

_Static_assert((int)STEP_CHECK_END <= (int)OWN_CHECKS_VARIANT, "no other invariant has that bit");

/* These change only while plug-ins are loaded, and so never during a run. */
const struct check *checks = built_in_checks;
static struct check all_checks[CHECKS_MOST + 1];
static char missed_words[CHECKS_MOST][96];

static bool judge_own(const struct check_question *question, struct check_result *result) {
    const struct own_verdict *own = cluster_own_verdict(question->cluster, question->system, question->check->name);
    if (own == NULL) {
        return false;
    }
    result->looked_at = own->steps;
    if (own->problem != NULL) {
        verdict_violate(result, question->check->is_eventual ? VIOLATION_STUCK : VIOLATION_CONFLICT, own->at);
        verdict_name_node(result, own->node, own->at);
        verdict_add(result, "%s", own->problem);
    }
    if (own->problem != NULL && own->has_key) {
        verdict_name_key(result, own->key);
    }
    return true;
}

bool check_is_own(const struct check *check) {
    return check->judge == judge_own;
}

static const char *add_own_check(const struct model_invariant *invariant, bool is_claimed) {
    size_t count = 0;
    for (; checks[count].name != NULL; count++) {
        all_checks[count] = checks[count];
    }
    if (count == CHECKS_MOST) {
        return "is one too many";
    }
    snprintf(missed_words[count], sizeof missed_words[count], "%s is violated", invariant->name);
    all_checks[count] =
        (struct check){.name = invariant->name,
                       .meaning = invariant->meaning != NULL ? invariant->meaning : "A model's own invariant",
                       .met = invariant->meaning != NULL ? invariant->meaning : invariant->name,
                       .missed = missed_words[count],
                       .chance = invariant->runs_at_end ? "end that comes 3.5 s after the last fault"
                                                        : "step in which the invariant looked at a node's state",
                       .is_eventual = invariant->runs_at_end,
                       .judge = judge_own,
                       .counts = invariant->runs_at_end ? "final states" : "steps",
                       .variant = OWN_CHECKS_VARIANT,
                       .evidence = CHECK_PROBES,
                       .owner = CHECK_OF_SYSTEM,
                       .is_always = !is_claimed,
                       .ignores_reads = true};
    checks = all_checks;
    return NULL;
}

const char *own_checks_add(const struct model *model, const char **invariant) {
    for (const struct model_invariant *it = model->invariants; it != NULL && it->name != NULL; it++) {
        const struct check *known = check_find(it->name);
        const bool is_claimed = check_claimed_by(model, it->name) != NULL;
        const char *problem = NULL;
        if (known == NULL) {
            problem = add_own_check(it, is_claimed);
        } else if (!check_is_own(known)) {
            problem = "has the name of one of Spacelike's checks";
        } else if (known->is_always == is_claimed) {
            problem = "is also that of another model, but only one of the two has a claim for it";
        }
        if (problem != NULL) {
            *invariant = it->name;
            return problem;
        }
    }
    return NULL;
}
