#include "sim/command/hunt/hunt_findings.h"

#include "sim/check/checks.h"
#include "sim/run/checks/claimed.h"

static void add_failures(const struct hunt_result *result, struct findings *findings) {
    for (const struct hunt_finding *it = result->findings; it < result->findings + result->finding_count; it++) {
        char check[64];
        const char *name = fingerprint_check_name(&it->trial.fingerprint, check, sizeof check);
        findings_add(findings, &(struct run_finding){.fact.kind = FINDING_VIOLATED,
                                                     .subject = phrase_of("%s", name != NULL ? name : "the run")});
    }
}

static struct phrase untried_faults(const struct hunt_coverage *reached) {
    struct phrase names = {""};
    for (uint32_t i = 0; i < fault_hunted_count(); i++) {
        if (!hunt_coverage_has_drawn(reached, fault_hunted(i))) {
            names =
                phrase_of("%s%s%s", names.text, names.text[0] != '\0' ? ", " : "", fault_kind_name(fault_hunted(i)));
        }
    }
    return names;
}

static void add_other_designs(const struct named_designs *designs, struct findings *findings) {
    if (designs->count > 1) {
        const struct phrase subject =
            phrase_of("the other designs, only \"%s\"; choose one with --design", designs->names[designs->chosen]);
        findings_add(findings, &(struct run_finding){.fact.kind = FINDING_NOT_TRIED, .subject = subject});
    }
}

/* Users take these two for granted, but a hunt checks them only if they are guaranteed or expected. */
static const char *const granted_checks[] = {"no-lost-writes", "linearizable"};
enum { GRANTED_CHECKS = sizeof granted_checks / sizeof granted_checks[0] };

static bool is_untried(const struct scenario *scenario, const struct hunt_result *result, const char *check) {
    if (scenario->workload_count == 0 || (text_is_same(check, "no-lost-writes") &&
                                          swarm_is_blind_to(scenario->systems[scenario->workloads[0].target].model))) {
        return false;
    }
    return check_understands(check_find(check), &scenario->workloads[0]) &&
           !check_set_has(&result->checks_judged, check) && !check_set_has(&result->checks_empty, check);
}

/* A hunt draws its own faults, so those of the scenario do not decide what is guaranteed. */
static bool is_guaranteed(const struct scenario *scenario, const char *check) {
    struct scenario calm = *scenario;
    calm.fault_count = 0;
    return claimed_holds(&calm, check);
}

static struct phrase unchecked_words(const struct scenario *scenario, const char *check) {
    if (is_guaranteed(scenario, check)) {
        return phrase_of("the design guarantees %s, but no run of the hunt could judge it; try more seeds", check);
    }
    return phrase_of(
        "the design does not guarantee %s, so the hunt did not check it; to check it, add it to \"expect\"", check);
}

static void add_unchecked(const struct scenario *scenario, const struct hunt_result *result,
                          struct findings *findings) {
    for (const char *const *name = granted_checks; name < granted_checks + GRANTED_CHECKS; name++) {
        if (is_untried(scenario, result, *name)) {
            findings_add_detail(findings, FINDING_NOT_CHECKED, *name, unchecked_words(scenario, *name));
        }
    }
}

bool hunt_findings_miss_guarantee(const struct hunt_options *options, const struct hunt_result *result) {
    bool misses = false;
    for (size_t i = 0; i < GRANTED_CHECKS && options->given != NULL; i++) {
        misses = misses || (is_untried(options->given, result, granted_checks[i]) &&
                            is_guaranteed(options->given, granted_checks[i]));
    }
    return misses;
}

void hunt_findings(const struct hunt_options *options, const struct hunt_result *result, bool has_passed,
                   struct findings *findings) {
    findings_begin(findings, options->seed_first);
    add_failures(result, findings);
    if (options->given != NULL) {
        add_other_designs(&options->given->designs, findings);
    }
    if (!has_passed) {
        return;
    }
    if (options->given != NULL) {
        add_unchecked(options->given, result, findings);
    }
    const struct phrase untried = untried_faults(&result->reached);
    const bool has_programs = options->given != NULL && scenario_has_programs(options->given);
    if (untried.text[0] != '\0' && !has_programs) { /* programs have other faults, and their own list */
        findings_add(findings, &(struct run_finding){.fact.kind = FINDING_NOT_TRIED,
                                                     .subject = phrase_of("these faults: %s", untried.text)});
    }
}
