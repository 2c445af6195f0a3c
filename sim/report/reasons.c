#include "sim/report/reasons.h"

#include "sim/measure/data/stale_ceiling.h"
#include "sim/report/template.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/words/names.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char unconfirmed_effect[] = "this run lacks the effect, and the unchanged one did not run";

/* Templates (template.h). The first figure chooses between singular and plural, and add_field has the fields. */
/* NOLINTBEGIN(bugprone-suspicious-missing-comma): each element has a designator */
static const char *const sentences[REASON_CODES] = {
    [REASON_NONE] = "",
    [REASON_QUOTED] = "{name}",
    [REASON_NO_CHANCE] = "there was nothing to judge: no {name}{remedy}",
    [REASON_NO_VERDICT] = "no verdict was reached",
    [REASON_UNCLEAR_SHARING] = "these operations use several systems, and other clients also use one of them, so it is "
                               "unknown which clients share data",
    [REASON_MAY_BE_OUTDATED] = "a value may have been outdated for up to {value}: " STALE_CEILING_REASON,
    [REASON_WEAK_READS] =
        "the settings allow stale reads, and constant delays can hide them: add a fault or a \"jitter\"",
    [REASON_HIDDEN_LOSS] = "{number} acknowledged {write is|writes are} missing at the end if clients stop at the "
                           "fault at {exact}; here, later writes only hide the loss; the first: {write}",
    [REASON_MAY_HIDE_LOSS] = "{number} acknowledged {write is|writes are} missing at the end if clients stop at the "
                             "fault at {exact}; here, later writes may hide such a loss",
    [REASON_NOT_REPEATED] =
        "requests fail, and the run could not be repeated with all of them; add the check to \"expect\"",
    [REASON_PRODUCT_IS_SAFER] = "the model lacks {name}",
    [REASON_CLAIM_WITHOUT_CHANCE] = "no chance to fail",
    [REASON_BEYOND_CLAIM] = "not claimed under the fault \"{name}\", which begins at {clock}",
    [REASON_VIOLATED_BEYOND_CLAIM] = "violated, but not claimed under the fault \"{name}\", which begins at {clock}",
    [REASON_BEYOND_CLAIMED_STEPS] = "not claimed after \"{name}\" in line {number}",
    [REASON_FAULTS_AT_END] = "the run must end with 3.5 s without faults",
    [REASON_CLIENTS_AT_END] = "the run must end with 3.5 s without clients",
    [REASON_NO_ASSERTIONS_WRITTEN] =
        "the program opened the file for assertions, which stayed empty; does it flush its lines?",
    [REASON_CLOCK_DRIFTS] =
        "the clock of {name} drifts by {count} ppm from {clock} on, which exceeds " CLAIMED_DRIFT_PARAMETER,
    [REASON_CLOCKS_DIFFER] = "the nodes' clocks differ by {name} or more",
    [REASON_CLOCKS_DIFFER_AFTER] = "after {second_name} the nodes' clocks differ by {name} or more",
    [REASON_DISKS_LIE] = "the fault \"{name}\" at {clock} destroys writes that the disks had acknowledged",
    [REASON_DEPENDENCY_LOSES_WRITE] = "{name} loses a write that it acknowledged at {exact}",
    [REASON_DEPENDENCY_IS_STALE] = "a reply of {name} at {second_exact} lacks a write that it acknowledged at {exact}",
    [REASON_DEPENDENCY_LOSES_MESSAGE] = "{name} loses a message that it acknowledged at {exact}",
    [REASON_DEPENDENCY_REFUSES] = "{name} refuses a request at {exact}, and each of its retries",
    [REASON_DEPENDENCY_REPEATS] = "{name} gets a request again at {exact}, and does not recognise it",
    [REASON_CONSUMER_CRASHES] = "{name} crashes by {exact}, and does not acknowledge in one step with its work",
    [REASON_MESSAGE_REDELIVERED] =
        "{name} gets a message again at {exact}, and does not acknowledge in one step with its work",
    [REASON_CLIENT_RETRIES] = "{name} retries its request of {exact}",
    [REASON_NODES_HALTED] = "a full disk has halted {name}, and nothing restarts it",
    [REASON_OVERLOAD] = "{name} is overloaded from {clock} on, with {second_name} {share} busy",
    [REASON_SLOW_MESSAGE] = "a message from {name} to {second_name} takes {time}, too long for a timeout of {seconds}",
    [REASON_SLOW_SYNC] = "a sync at {name} takes {time}, too long for a timeout of {seconds}",
    [REASON_SLOW_SERVICE] = "{name} works on one message for {time}, too long for a timeout of {seconds}",
    [REASON_REPLIES_LATE] = "{count} {reply comes|replies come} after the caller has given up",
    [REASON_MESSAGES_LOST] = "the network or a full queue drops {count} {message|messages}",
    [REASON_FAILS_FROM_START] = "{share} of the requests fail from the start, without a fault",
    [REASON_SLOW_ROUND_TRIP] = "a round trip outlasts the election timeout",
    [REASON_NEEDS_MORE_TIME] = "it holds if the run goes on for another {time}",
    [REASON_EXCUSE_UNKNOWN] = "violated, but the run could not be repeated to see whether it broke an assumption; add "
                              "the check to \"expect\"",
    [REASON_NO_SAMPLES] = "it has no samples",
    [REASON_NO_INPUTS] = "it has no samples: no input reached a node with service times",
    [REASON_TABLE_NEVER_CHANGES] = "no endpoint always changes this table; the check at-least-once can name one",
    [REASON_FAILURES_ARE_SLOWER] = "a failed request counts as slower than that, and {share} fail",
    [REASON_STALENESS_UNKNOWN] = STALE_CEILING_REASON,
    [REASON_LOSS_UNDERCOUNTED] = "later writes hide losses, which show if clients stop at the fault at {exact}",
    [REASON_LOSS_NOT_REPEATED] = "later writes can hide a loss, and the run could not be repeated without them",
    [REASON_UNFINISHED_BREAKS_LIMIT] = "{unfinished}",
    [REASON_UNFINISHED_MAY_BREAK_LIMIT] = "{unfinished}; give the run a longer \"duration\"",
    [REASON_UNFINISHED_MAY_FAIL] =
        "{unfinished}; give the run a longer \"duration\", or the clients a shorter \"deadline\"",
    [REASON_CLOSED_LOAD_OUTAGE] =
        "none succeeds for {share} of the time, and blocked clients hardly ask. Limit the metric "
        "\"availability\", which goes by time, or give the workload \"arrivals\" with a rate",
    [REASON_CLOSED_LOAD_BLOCKED] = "clients are blocked for at least {share} of their time, and hardly "
                                   "ask then. Give the workload \"arrivals\" with a rate",
    [REASON_SHORT_OUTAGE] = "it is a stop, and the metric leaves out those below {seconds}",
    [REASON_SHORT_OUTAGES_POOLED] =
        "the metric leaves out stops below {seconds}; set \"outage_after\" to the limit, or less",
    [REASON_REGION_UNSERVED] =
        "the metric is the time in which any region is served, but {name} is served for {share} of it. To "
        "count requests, limit the metric \"nines\", or \"{second_name}.availability\"",
    [REASON_SOME_REQUESTS_FAIL] =
        "the metric is the time in which some requests succeed, but {share} of them fail. To count "
        "requests, limit the metric \"nines\"",
    [REASON_GAP] = "the model lacks {name}",
    [REASON_NO_FAULT] = "the run has no fault",
    [REASON_NO_COPY_OF_ANY_KEY] = "no copy of any key is left",
    [REASON_NO_COPY_OF_SOME_KEYS] = "no copy of some keys is left",
    [REASON_NO_COPY_OF_SOME_DATA] = "no copy of some data is left",
    [REASON_NO_REQUEST_AFTER_LOSS] = "no client that is left sends a request after the loss",
    [REASON_CLIENTS_STOP_EARLY] = "the clients stop before they are served again",
    [REASON_RECOVERS] = "{requests} fail or wait for {time}",
    [REASON_NEVER_RECOVERS] = "{part_of}{requests} fail or wait, even {time} later",
    [REASON_OVERLOADED_AFTER_LOSS] =
        "a light load is served again, but at the real one {part_of}{requests} fail or wait, even {time} later",
    [REASON_BACKLOG_AFTER_LOSS] = "what is left cannot keep up with the load, so a backlog grows",
    [REASON_UNSERVED_BEFORE_LOSS] = "no request is served before the loss",
    [REASON_KIND_UNTRIED] = "no {requests} are tried after the loss",
    [REASON_RECONNECT_ASSUMED] =
        "only the assumed {time} until users reconnect break the limit; state yours in \"reconnect\"",
    [REASON_REQUESTS_TOO_RARE] = "the service may have been back in time, between two requests",
    [REASON_LOSES_TOO_MUCH] = "one node of the model stands for several servers, so the run destroys more than is lost",
    [REASON_NO_PRICE_OF_REQUESTS] =
        "the product is billed by the request; \"prices\" needs \"million_reads\" and \"million_writes\"",
    [REASON_NO_PRICE_OF_SERVERS] = "\"prices\" has no \"node_hour\"; if servers are free, state 0",
    [REASON_SERVER_OVERLOADED] =
        "the nodes on the server of {name} need {share} of its cores, but the run gives each node its own",
    [REASON_WRITES_LOST] = "{count} acknowledged {write is|writes are} lost",
    [REASON_WRITES_LOST_OF_UNKNOWN_AGE] = "{count} acknowledged {write is|writes are} lost, of unknown age",
    [REASON_LOSS_UNKNOWN] = "the nodes that are left cannot tell what they have",
    [REASON_ACKNOWLEDGES_EARLY] = "writes can be lost before they are copied",
    [REASON_CRASH_HIDES_LOSS] =
        "what a node has sent before its crash still arrives, which hides a loss; \"survive\" tests it",
    [REASON_NO_LIVE_COPY] = "no node that is up has a copy of some keys",
    [REASON_NEEDS_CASE] = "only other runs can tell; compare and test make them, and --case chooses one",
    [REASON_NOT_GUARANTEED] = "it held in this run, but the design does not guarantee it",
    [REASON_OTHER_LABEL] = "{name}, since {second_name}",
    [REASON_NO_CLIENTS] = "there are no clients",
    [REASON_STATE_NOT_REACHED] = "not with this seed; try others with test --seeds 1-20",
    [REASON_LINES_MET] = "{number} {is|are} met",
    [REASON_STORED_ELSEWHERE] = "stored in {places}",
    [REASON_ALSO_STORED_ELSEWHERE] = "also stored in {places}",
    [REASON_STORED_NOWHERE] = "stored by no node",
    [REASON_EFFECT_UNCONFIRMED] = unconfirmed_effect,
    [REASON_EFFECT_INTERRUPTED] = unconfirmed_effect,
    [REASON_STOPPED] = "the run was stopped",
    [REASON_OUTLIVES_PRODUCT] = "a node has come back that stays down in its product",
    [REASON_SETTING_DROPPED] = "the model drops \"{name}\", so the run does not test what the scenario says",
    [REASON_STEPS_UNJUDGED] = "no check judged the steps",
    [REASON_SILENT_WORKLOAD] = "a workload sent no request",
    [REASON_NO_SUCCESS] = "no request succeeded",
    [REASON_NO_WORKLOAD] = "the scenario has no clients",
    [REASON_ANSWERS_UNJUDGED] = "no check judged the answers",
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */

static struct phrase unfinished_words(const struct reason *reason) {
    if (reason->figures[0] == 0) {
        return phrase_of("%s at the end of the run", reason->names[0]);
    }
    return phrase_fill("{} {request hangs|requests hang} at the end of the run, for up to {*}",
                       phrase_count(reason->figures[0]).text, reason->figures[0] == 1,
                       phrase_seconds(reason->figures[1]).text);
}

static void add_places(const char *const *places, struct text *out) {
    for (const char *const *it = places; *it != nullptr; it++) {
        text_add(out, "%s%s", it == places ? "" : it[1] != nullptr ? ", " : " and ", *it);
    }
}

/* The fields that are more than one of the reason's members. */
static void add_clause(const struct reason *reason, const char *field, struct text *out) {
    constexpr double nearly_all = 0.9;
    char time[VERDICT_TIME_BYTES];
    if (text_is_same(field, "remedy") && reason->names[1] != nullptr) {
        text_add(out, "; %s", reason->names[1]);
    } else if (text_is_same(field, "write")) {
        text_add(out, "%s of key %" PRIu64 ", acknowledged at %s", operation_name(reason->operation), reason->key,
                 verdict_time(time, reason->times[1]));
    } else if (text_is_same(field, "unfinished")) {
        text_add(out, "%s", unfinished_words(reason).text);
    } else if (text_is_same(field, "requests")) {
        const char *place = reason->names[0];
        const char *endpoint = reason->names[1];
        text_add(out, "%s%s%s%s%s", operation_plural(reason->operation), endpoint != nullptr ? " to " : "",
                 endpoint != nullptr ? endpoint : "", place != nullptr ? " from " : "", place != nullptr ? place : "");
    } else if (text_is_same(field, "part_of") && reason->figures[0] < nearly_all) {
        text_add(out, "%s of the ", phrase_share(reason->figures[0]).text);
    } else if (text_is_same(field, "places")) {
        add_places(reason->places, out);
    }
}

static void add_field(const void *context, const char *field, struct text *out) {
    const struct reason *reason = context;
    char text[VERDICT_TIME_BYTES];
    if (text_is_same(field, "name") || text_is_same(field, "second_name")) {
        text_add(out, "%s", reason->names[text_is_same(field, "second_name")]);
    } else if (text_is_same(field, "number")) {
        text_add(out, "%.0f", reason->figures[0]);
    } else if (text_is_same(field, "count")) {
        text_add(out, "%s", phrase_count(reason->figures[0]).text);
    } else if (text_is_same(field, "share")) {
        text_add(out, "%s", phrase_share(reason->figures[0]).text);
    } else if (text_is_same(field, "seconds")) {
        text_add(out, "%s", phrase_seconds(reason->figures[0]).text);
    } else if (text_is_same(field, "value")) {
        text_add(out, "%s", units_print(text, sizeof text, reason->unit, reason->figures[0]));
    } else if (text_is_same(field, "time")) {
        text_add(out, "%s", phrase_time(reason->times[0]).text);
    } else if (text_is_same(field, "clock")) {
        text_add(out, "%s", phrase_clock(reason->times[0]).text);
    } else if (text_is_same(field, "exact") || text_is_same(field, "second_exact")) {
        text_add(out, "%s", verdict_time(text, reason->times[text_is_same(field, "second_exact")]));
    } else {
        add_clause(reason, field, out);
    }
}

void reason_add_words(const struct reason *reason, struct text *out) {
    assert(reason->code < REASON_CODES && sentences[reason->code] != nullptr);
    template_add(sentences[reason->code], reason->figures[0] == 1, add_field, reason, out);
}

struct phrase reason_words(const struct reason *reason) {
    [[gnu::cleanup(text_free)]] struct text words = {};
    reason_add_words(reason, &words);
    return phrase_of("%s", words.length > 0 ? words.bytes : "");
}

struct phrase unchecked_claim_words(const struct unchecked_claim *claim) {
    return phrase_of("%s%s", claim->is_excused ? "violated, but " : "", reason_words(&claim->reason).text);
}

/* ---- Checks ---- */

struct check_detail check_detail(const struct run *run, const struct run_check *check) {
    struct check_result told = check->result;
    char time[VERDICT_TIME_BYTES];
    if (check->reason.code != REASON_NONE) {
        told.detail[0] = '\0';
        verdict_add(&told, "%s", reason_words(&check->reason).text);
    }
    if (told.verdict == VERDICT_VIOLATED && check->judged_until != nullptr) {
        verdict_add(&told, "\nOnly the time before %s counts: the claim does not cover the fault \"%s\".",
                    verdict_time(time, check->judged_until->start),
                    run->scenario->faults[check->judged_until->fault].name);
    }
    if (told.verdict == VERDICT_VIOLATED && check->harm != nullptr) {
        verdict_add(&told, "\nHarm follows: %s is violated at %s.", check->harm->name,
                    verdict_time(time, check->harm->result.at));
    } else if (told.verdict == VERDICT_VIOLATED && run_check_is_step(check)) {
        verdict_add(&told, "\nNo other check fails after it in this run.");
    }
    struct check_detail detail = {.first_line = (int)strcspn(told.detail, "\n")};
    snprintf(detail.text, sizeof detail.text, "%s", told.detail);
    return detail;
}

struct check_detail check_detail_with_names(const struct run *run, const struct run_check *check) {
    struct check_detail detail = check_detail(run, check);
    names_replace(run, detail.text, sizeof detail.text);
    detail.first_line = (int)strcspn(detail.text, "\n");
    return detail;
}

/* ---- The whole run ---- */

#define MORE_REQUESTS "Give the run a longer \"duration\", or look at the workload's \"arrivals\" and \"from\"."

const char missing_load_advice[] =
    "nothing was measured, because the clients sent no request after the warm-up. " MORE_REQUESTS;

struct phrase missing_evidence_words(const struct run *run) {
    const struct reason *reason = result_missing_evidence(run->result);
    return reason != nullptr ? reason_words(reason) : (struct phrase){""};
}

static struct phrase unjudged_steps_advice(const struct run_result *result) {
    static const char advice[] = "Add a line \"check NAME\", or expected lines.";
    if (result->unchecked_count == 0) {
        return phrase_of("Nothing was tested, because no claim applies to these steps. %s", advice);
    }
    return phrase_of("Nothing was tested (%s: %s). %s", result->unchecked[0].name,
                     unchecked_claim_words(&result->unchecked[0]).text, advice);
}

struct phrase missing_evidence_advice(const struct run *run) {
    const struct reason *reason = run_skips_claims(run) ? nullptr : result_missing_evidence(run->result);
    switch (reason != nullptr ? reason->code : REASON_NONE) {
    case REASON_STEPS_UNJUDGED:
        return unjudged_steps_advice(run->result);
    case REASON_SILENT_WORKLOAD:
        if (run->scenario->workload_count == 1) {
            return phrase_of("Nothing was tested, because the clients sent no request. " MORE_REQUESTS);
        }
        return phrase_of("The workload \"%s\" was not tested, because it sent no request. " MORE_REQUESTS,
                         reason->names[0]);
    case REASON_NO_SUCCESS:
        return phrase_of(
            "Nothing was tested, because %s. Look at the load, the timeouts and the faults. If this is what "
            "the scenario should show, say so in \"expect\".",
            reason_words(reason).text);
    case REASON_NO_WORKLOAD:
        return phrase_of(
            "Nothing was tested, because %s. Add a \"workload\", or say in \"expect\" what the run should show.",
            reason_words(reason).text);
    case REASON_ANSWERS_UNJUDGED:
        return phrase_of("No check judged the answers, because nothing is guaranteed about them. Say what should hold, "
                         "such as \"expect\": [{\"check\": \"%s\"}].",
                         reason->names[0]);
    default:
        return (struct phrase){""};
    }
}

struct phrase seed_sensitivity_words(const struct seed_sensitivity *sensitivity) {
    assert(!sensitivity->has_failed || sensitivity->last_seed != sensitivity->first_seed);
    if (sensitivity->last_seed == sensitivity->first_seed) {
        return (struct phrase){""};
    }
    if (!sensitivity->has_failed) {
        return phrase_of("repeated with seeds %" PRIu64 " to %" PRIu64 ": no expectation fails",
                         sensitivity->first_seed, sensitivity->last_seed);
    }
    return phrase_of("seed %" PRIu64 " holds, but only by luck: seed %" PRIu64 " fails", sensitivity->first_seed,
                     sensitivity->last_seed);
}
