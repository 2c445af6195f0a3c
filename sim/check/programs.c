#include "sim/check/programs.h"

#include "sim/base/text.h"
#include "sim/machine/application.h"
#include "sim/machine/inspect/step_watcher.h"

#include <stdio.h>

static sim_time now_of(const struct check_question *question) {
    return world_now(cluster_world(question->cluster));
}

/* A program that a late fault has restarted may still be starting, so it counts only if a test has waited for it. */
static void judge_readiness(const struct check_question *question, node_id id, struct check_result *result) {
    const struct cluster *cluster = question->cluster;
    const struct member member = application_member_of(cluster, id);
    if (result->verdict == VERDICT_HOLDS && member.lack != NULL && question->is_whole &&
        (!member.has_been_ready || (application_lacked_time(cluster) && cluster_is_up(cluster, id)))) {
        verdict_violate(result, VIOLATION_STUCK, now_of(question));
        verdict_name_node(result, id, now_of(question));
        verdict_add(result, "the program on %s is not ready%s: %s", cluster_name(cluster, id),
                    member.has_been_ready ? " again" : "", member.lack);
        if (!member.has_been_ready) {
            verdict_add(result, "\nif it needs even longer to start, raise \"duration\"");
        }
    }
    if (result->verdict == VERDICT_HOLDS && question->is_whole && application_always_fails(cluster, id)) {
        verdict_violate(result, VIOLATION_EXIT, now_of(question));
        verdict_name_node(result, id, now_of(question));
        verdict_add(result, "the program on %s fails after every start: it %s", cluster_name(cluster, id),
                    member.report);
    }
}

bool programs_judge_exits(const struct check_question *question, struct check_result *result) {
    struct exits exits = cluster_exits(question->cluster, question->system);
    const struct system_config *system = &question->systems[question->system];
    result->looked_at = system->nodes;
    if (exits.count == 0 && !text_has_word("program service", system->model->name)) {
        verdict_set_chances(result, 0); /* the nodes of other models never exit */
    }
    if (exits.count > 0) {
        verdict_violate(result, VIOLATION_EXIT, exits.first_at);
        result->count = exits.count;
        verdict_name_node(result, exits.first_node, exits.first_at);
        snprintf(result->detail, sizeof result->detail, "%s", exits.first_report);
    }
    for (uint32_t i = 0; i < question->systems[question->system].nodes; i++) {
        judge_readiness(question, question->systems[question->system].first_node + i, result);
    }
    return true;
}

static void judge_test(const struct check_question *question, node_id id, struct member test,
                       struct check_result *result) {
    const char *name = cluster_name(question->cluster, id);
    const bool is_stuck = test.test == TEST_RUNS && question->is_whole && application_lacked_time(question->cluster);
    if (test.test == TEST_PASSED || result->verdict == VERDICT_VIOLATED) {
        return;
    }
    result->detail[0] = '\0';
    if (test.test == TEST_FAILED) {
        verdict_violate(result, VIOLATION_EXIT, test.ended_at);
        verdict_add(result, "the test on %s %s", name, test.report);
    } else if (is_stuck) {
        verdict_violate(result, VIOLATION_STUCK, now_of(question));
        verdict_add(result, "the test on %s has not finished, although the run went on for %d minutes", name,
                    (int)(APPLICATION_OVERTIME / SIM_SECOND / 60));
    } else {
        result->verdict = VERDICT_INCONCLUSIVE;
        verdict_add(result, "the test on %s has not %s", name,
                    test.test == TEST_WAITS ? "begun, because others were not ready" : "finished");
        return;
    }
    verdict_name_node(result, id, result->at);
}

bool programs_judge_tests(const struct check_question *question, struct check_result *result) {
    const struct system_config *system = &question->systems[question->system];
    for (node_id id = system->first_node; id < system->first_node + system->nodes; id++) {
        const struct member member = application_member_of(question->cluster, id);
        if (member.test != TEST_NONE && member.has_verdict) {
            result->looked_at++;
            result->count += member.test == TEST_FAILED;
            judge_test(question, id, member, result);
        }
    }
    return result->looked_at > 0;
}

/* One that was not reached says nothing about a single run. A hunt reports it if no run reaches it. */
bool programs_judge_assertion(const struct check_question *question, struct check_result *result) {
    const struct assertion *assertion = application_assertion(question->cluster, question->assertion);
    result->looked_at = assertion->kind == ASSERTION_UNREACHABLE && assertion->reached == 0 ? 1 : assertion->reached;
    if (assertion->failures > 0) {
        verdict_violate(result, VIOLATION_WRONG, assertion->failed_at);
        result->count = assertion->failures;
        verdict_name_node(result, assertion->node, assertion->failed_at);
        verdict_add(result, "\"%s\" is %s on %s%s%s", assertion->name,
                    assertion->kind == ASSERTION_UNREACHABLE ? "reached" : "false",
                    cluster_name(question->cluster, assertion->node), assertion->details[0] != '\0' ? ": " : "",
                    assertion->details);
    }
    return result->looked_at > 0;
}

bool programs_find_unread(const struct cluster *cluster, struct check_result *result) {
    for (node_id id = 0; id < cluster_node_count(cluster); id++) {
        const struct member member = application_member_of(cluster, id);
        if (member.unread != NULL || member.has_partial_assertion) {
            result->verdict = VERDICT_INCONCLUSIVE;
            verdict_add(result, "the program on %s writes %s", cluster_name(cluster, id),
                        member.unread != NULL
                            ? member.unread
                            : "a line to the file for assertions that never ends; expected a newline and a flush");
            return true;
        }
    }
    return false;
}

node_id programs_find_silent(const struct cluster *cluster) {
    for (node_id id = 0; id < cluster_node_count(cluster); id++) {
        const struct member member = application_member_of(cluster, id);
        if (member.has_opened_assertions && !member.has_written_assertions) {
            return id;
        }
    }
    return NODE_NONE;
}

struct check_result programs_tell_failed_assertion(const struct cluster *cluster) {
    const struct failed_assertion *failed = cluster_failed_assertion(cluster);
    struct check_result result = {.looked_at = 1};
    verdict_violate(&result, VIOLATION_EXIT, failed->at);
    verdict_name_node(&result, failed->node, failed->at);
    verdict_add(&result, "%s finds that \"%s\" is false, at %s", cluster_name(cluster, failed->node), failed->condition,
                failed->place);
    return result;
}
