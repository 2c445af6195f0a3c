#include "sim/command/hunt/why/why_cures.h"

#include "sim/analysis/feed_facts.h"
#include "sim/base/memory.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/hunt/failing.h"
#include "sim/command/hunt/why/why_cure.h"
#include "sim/command/hunt/why/why_price.h"
#include "sim/command/hunt/why/why_report.h"
#include "sim/command/hunt/why/why_settings.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/report/report_guesses.h"
#include "sim/command/report/report_sections.h"
#include "sim/command/report/report_service.h"
#include "sim/host/stop.h"
#include "sim/report/summary/summary.h"

#include <inttypes.h>
#include <stdlib.h>

struct answer {
    struct cure_search search;
    struct prices prices; /* only with offers */
    struct guess_search guesses;
    struct call_cures calls; /* only for --json: what each timeout and retry setting changes */
    struct text saved;       /* the path of --out; empty: nothing was saved */
    bool fails;
    bool is_partial; /* a signal or --for has ended the work */
};

/* ---- Words ---- */

/* "": there is a cure. */
static struct phrase explain_lack(const struct cure_search *search) {
    const struct cure_goal *goal = &search->goal;
    const struct system_config *target = &goal->scenario->systems[goal->scenario->workloads[0].target];
    const struct phrase needed = judge_needed_guarantees(goal);
    if (cure_search_has_cure(search) || search->obstacle == CURE_NO_FINDING) {
        return (struct phrase){""};
    }
    if (search->is_stuck) {
        return phrase_of("A healthy majority elects no leader, even with more time, although a fresh cluster does. The "
                         "model guarantees %s. So the cause is a bug in the model, not a setting",
                         search->broken_rule);
    }
    if (search->obstacle == CURE_BROKEN_RULE) {
        return phrase_of(
            "The model guarantees %s with these settings. So the cause is a bug in the model, not a setting",
            search->broken_rule);
    }
    if (search->obstacle == CURE_PARTITION) {
        return phrase_of("No design serves both sides of a partition and stays linearizable");
    }
    if (search->is_stopped) {
        return phrase_of(WHY_STOPPED);
    }
    if (search->obstacle == CURE_TOO_RARE) {
        return phrase_of("Only %u of %u seeds have this finding, so a change could pass by luck. Make it more common "
                         "with a longer run, or with more faults",
                         search->failing_seeds, search->seeds);
    }
    if (system_is_feed(target) && finding_kinds[goal->finding.fact.kind].denies_service) {
        return phrase_of("None of the small changes that were tried cures it. A feed that serves each region by itself "
                         "is another design: see "
                         "scenarios/feed/fully-local.json");
    }
    if (search->offer_count > 0 && search->obstacle == CURE_NO_OBSTACLE) {
        return phrase_of("Each change that helps leaves a part of the problem, or causes another one");
    }
    if (search->obstacle == CURE_OUT_OF_BUDGET) {
        return phrase_of("The search reached its limit of runs before it had tried the largest changes. With a shorter "
                         "scenario or a lighter load, it can try more");
    }
    return phrase_of("The search changed one or two settings at a time. No change cures it%s%s",
                     needed.text[0] != '\0' ? " and guarantees " : "", needed.text);
}

static struct phrase describe_tests(const struct cure_search *search, const struct tried_change *offer) {
    const struct phrase needed = judge_needed_guarantees(&search->goal);
    if (offer->judgement.effect == CHANGE_TRADE) {
        return phrase_of("The new problem: %s", offer->judgement.reason.text);
    }
    struct phrase words = phrase_of("The cure held with %u seeds", search->test_seeds);
    if (offer->judgement.effect == CHANGE_HELPS) {
        words = phrase_of("The change helped in a comparison of %d seeds", CURE_LEAST_SEEDS);
    }
    if (offer->has_later_fault) {
        words = phrase_of("%s, also when the faults came later", words.text);
    }
    if (offer->aims > 0) {
        words =
            phrase_of("%s%s hit other nodes", words.text, offer->has_later_fault ? " or" : ", also when the faults");
    }
    if (offer->has_margin) {
        words = phrase_of("%s, and with each changed duration halved", words.text);
    }
    if (needed.text[0] != '\0' && offer->judgement.effect == CHANGE_CURES) {
        words = phrase_of("The model guarantees %s. %s, and in %u runs with random faults", needed.text, words.text,
                          offer->hunted_runs);
    }
    return words;
}

static struct phrase describe_symptom(const struct cure_goal *goal, const struct tried_change *offer) {
    const struct phrase name = symptom_name(goal);
    if (name.text[0] == '\0') {
        return name;
    }
    return phrase_of("With this seed, %s is %s instead of %s", name.text,
                     symptom_value_words(goal, offer->symptom).text, symptom_value_words(goal, goal->symptom).text);
}

static struct phrase name_change(const struct change *change) {
    const bool has_other_words = change->products[0] != '\0' && !phrase_ends_with(change->words, change->products);
    return has_other_words ? phrase_of("%s (in the product: %s)", change->words, change->products)
                           : phrase_of("%s", change->words);
}

/* A named metric stands in the place of a finding. */
static const char *name_goal(const struct cure_goal *goal) {
    return goal->metric != NULL && goal->expectation < 0 ? goal->metric : finding_kinds[goal->finding.fact.kind].name;
}

static struct phrase describe_patience(const struct patience *patience) {
    const struct phrase later = phrase_of(". The faults of its runs come %s later, after its first election",
                                          phrase_time(patience->change.delay).text);
    return phrase_of("requests wait out stalls of %s, and it notices a failed leader only after %s%s",
                     phrase_time(patience->stall).text, phrase_time(patience->timeout).text,
                     patience->change.delay > 0 ? later.text : "");
}

/* "spacelike run shop.json --seed 1 --set ...", with the user's settings and those of the change. */
static void add_run_command(const struct scenario *scenario, const struct change *change, struct text *out) {
    summary_replay_of(scenario->path, scenario->seed, scenario->origin.sets, scenario->origin.set_count, out);
    for (uint32_t i = 0; change != NULL && i < change->set_count; i++) {
        summary_add_option(out, "--set", change->sets[i]);
    }
}

/* ---- For people ---- */

static void print_table(const struct prices *prices) {
    for (uint32_t period = 0; period < prices->choice->period_count && report_has_service(prices->choice); period++) {
        report_period(prices->choice, period, stdout);
    }
    if (report_has_service(prices->choice) && choice_has_noise(prices->choice)) {
        printf("  A figure with ~ varies a lot between seeds\n");
    }
    if (!prices->has_node_down) {
        printf("  No node was crashed after the run, because its faults or its load do not leave time for that.\n");
    }
    report_survival(prices->choice, stdout);
}

static void print_offers(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    static const char *const headings[] = {[CHANGE_HELPS] = "Changes that only reduce the problem",
                                           [CHANGE_TRADE] = "Changes that remove the problem, but cause another",
                                           [CHANGE_CURES] = "Cures"};
    for (uint32_t i = 0; i < search->offer_count; i++) {
        const enum change_effect effect = search->offers[i]->judgement.effect;
        if (i == 0 || effect != search->offers[i - 1]->judgement.effect) {
            why_report_heading(headings[effect]);
        }
        const struct change *change = &search->offers[i]->change;
        const struct remarks price = prices_remarks(&answer->prices, search, i);
        const struct phrase name = phrase_of("%u %s", i + 2, name_change(change).text);
        const struct phrase symptom = describe_symptom(&search->goal, search->offers[i]);
        struct remarks remarks = {.items = {symptom}, .count = symptom.text[0] != '\0'};
        why_add_remark(&remarks, describe_tests(search, search->offers[i]));
        for (uint32_t k = 0; k < price.count; k++) {
            why_add_remark(&remarks, price.items[k]);
        }
        why_report_offer(name.text, &remarks, change->sets, change->set_count);
    }
}

static void print_aside(const char *heading, const struct change *change, struct phrase words) {
    why_report_heading(heading);
    why_report_offer(name_change(change).text, &(struct remarks){.items = {words}, .count = 1}, change->sets,
                     change->set_count);
}

static void print_false_cures(const struct cure_search *search) {
    if (search->false_count > 0) {
        why_report_heading("Not a cure");
    }
    for (uint32_t i = 0; i < search->false_count; i++) {
        const struct tried_change *it = search->false_cures[i];
        struct text line = {0};
        text_add(&line, "%s: %s", name_change(&it->change).text, it->judgement.reason.text);
        printf("  ");
        report_wrapped(stdout, line.bytes, 2, 4);
        text_free(&line);
    }
}

static void print_commands(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    struct text next = {0};
    if (answer->saved.length > 0) {
        text_add(&next, "spacelike compare ");
        shell_word(&next, answer->saved.bytes);
        printf("Wrote %s\n", answer->saved.bytes);
        report_next(next.bytes, stdout);
    } else if (cure_search_has_cure(search)) {
        add_run_command(search->goal.scenario, &search->offers[0]->change, &next);
        report_next(next.bytes, stdout);
    } else if (search->obstacle == CURE_BROKEN_RULE) {
        add_run_command(search->goal.scenario, search->is_stuck ? &search->stuck_run : NULL, &next);
        printf("next: %sspacelike shrink%s\n", program_folder(), next.bytes + strlen("spacelike run"));
    }
    text_free(&next);
}

static void print_last_line(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    const uint32_t cures = cure_search_count_cures(search);
    struct phrase rest = cures == 0 ? phrase_of(" · no cure") : phrase_of(" · %u cure%s", cures, cures == 1 ? "" : "s");
    if (search->is_stopped) {
        rest = phrase_of("%s so far", rest.text);
    }
    if (search->untried > 0) {
        rest = phrase_of("%s · tried the %u most promising of %u changes", rest.text, search->tried,
                         search->tried + search->untried);
    } else if (search->tried > 0) {
        rest = phrase_of("%s · %u changes tried", rest.text, search->tried);
    }
    const bool lacks_evidence = findings_find_lack(&search->goal.report.findings) != NULL;
    const enum verdict otherwise = lacks_evidence ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS;
    report_last_line(answer->fails ? VERDICT_VIOLATED : otherwise,
                     last_line_of(&search->goal.report.findings, search->goal.scenario), rest.text, stdout);
}

static bool needs_no_search(const struct cure_search *search) {
    return search->obstacle == CURE_PARTITION || search->obstacle == CURE_BROKEN_RULE;
}

/* What the first run shows. The reader gets it before the search begins. */
static void print_goal(const struct cure_search *search) {
    struct text finding = {0};
    finding_add_with_limit(&search->goal.finding, 1, &finding);
    if (name_goal(&search->goal) != search->goal.metric) {
        text_add(&finding, " (finding %s)", name_goal(&search->goal));
    }
    progress_clear();
    why_report_goal(search->goal.scenario, finding.bytes);
    if (needs_no_search(search)) {
        why_report_no_cure(explain_lack(search).text);
    }
    fflush(stdout);
    text_free(&finding);
}

static void print_answer(const struct answer *answer, const struct invocation *line) {
    const struct cure_search *search = &answer->search;
    const struct scenario *scenario = search->goal.scenario;
    if (search->obstacle == CURE_NO_FINDING) {
        why_report_no_goal(scenario);
        report_guess_search(scenario, &answer->guesses, line);
        return;
    }
    if (!cure_search_has_cure(search) && !needs_no_search(search)) {
        why_report_no_cure(explain_lack(search).text);
    }
    if (search->offer_count > 0) {
        print_offers(answer);
    }
    if (search->patience.change.set_count > 0) {
        print_aside("The opposite change", &search->patience.change,
                    phrase_of("In %u seeds, the leader stayed and no request failed. But %s", search->patience.seeds,
                              describe_patience(&search->patience).text));
    }
    if (search->untested != NULL) {
        print_aside("Not confirmed", &search->untested->change,
                    phrase_of("It helps with this seed, but its tests have not ended"));
    }
    print_false_cures(search);
    if (answer->prices.is_whole) {
        print_table(&answer->prices);
    }
    report_guess_search(scenario, &answer->guesses, line);
    printf("\n");
    print_commands(answer);
    print_last_line(answer);
}

/* ---- As JSON ---- */

static void begin_change(const struct tried_change *tried, struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_string(json, "change", tried->change.words);
    json_put_strings(json, "set", tried->change.sets, tried->change.set_count);
    json_put_string(json, "but", tried->judgement.effect != CHANGE_CURES ? tried->judgement.reason.text : NULL);
}

static void put_symptom(const struct cure_goal *goal, const struct tried_change *offer, struct json_writer *json) {
    if (symptom_name(goal).text[0] == '\0') {
        json_put_null(json, "symptom");
        return;
    }
    json_begin_object(json, "symptom");
    json_put_string(json, "name", symptom_name(goal).text);
    json_put_number(json, "before", goal->symptom.value);
    json_put_number(json, "after", offer->symptom.value);
    json_end(json);
}

static void put_offers(const struct answer *answer, const char *key, enum change_effect effect,
                       struct json_writer *json) {
    json_begin_array_lines(json, key);
    for (uint32_t i = 0; i < answer->search.offer_count; i++) {
        const struct tried_change *offer = answer->search.offers[i];
        if (offer->judgement.effect != effect) {
            continue;
        }
        const struct remarks remarks = prices_remarks(&answer->prices, &answer->search, i);
        begin_change(offer, json);
        json_put_string(json, "in_product", offer->change.products[0] != '\0' ? offer->change.products : NULL);
        put_symptom(&answer->search.goal, offer, json);
        json_put_count(json, "seeds", effect == CHANGE_HELPS ? CURE_LEAST_SEEDS : answer->search.test_seeds);
        json_put_count(json, "aims", offer->aims);
        json_put_bool(json, "later", offer->has_later_fault);
        json_put_count(json, "hunted_runs", offer->hunted_runs);
        json_begin_array(json, "price");
        for (uint32_t k = 0; k < remarks.count; k++) {
            json_put_string(json, NULL, remarks.items[k].text);
        }
        json_end(json);
        json_end(json);
    }
    json_end(json);
}

/* `change` may be NULL. */
static void put_aside(const char *key, const struct change *change, const char *but, struct json_writer *json) {
    if (change == NULL || change->set_count == 0) {
        json_put_null(json, key);
        return;
    }
    json_begin_object(json, key);
    json_put_string(json, "change", change->words);
    json_put_strings(json, "set", change->sets, change->set_count);
    json_put_string(json, "but", but);
    json_end(json);
}

/* The members that the search of calls has too. */
static void put_shared_members(const struct answer *answer, struct json_writer *json) {
    const struct cure_search *search = &answer->search;
    const bool fails = answer->fails && search->obstacle != CURE_NO_FINDING;
    json_put_count(json, "schema", 1);
    json_put_string(json, "scenario", search->goal.scenario->path);
    json_put_seed(json, "seed", search->goal.scenario->seed);
    json_put_count(json, "failing_seeds", fails ? search->first_failing_seeds : 0);
    json_put_string(json, "failure", fails ? finding_words(&search->goal.report.findings.items[0]).text : NULL);
    json_put_bool(json, "stopped", answer->is_partial);
    why_settings_put_changes(&answer->calls, json);
    if (cure_search_has_cure(search)) {
        const struct change *change = &search->offers[0]->change;
        const char *last = change->sets[change->set_count - change->delay_sets - 1], *value = strchr(last, '=') + 1;
        json_begin_object(json, "cure");
        json_put_format(json, "setting", "%.*s", (int)(value - 1 - last), last);
        json_put_string(json, "value", value);
        json_put_strings(json, "set", change->sets, change->set_count);
        json_put_null(json, "survives");
        json_end(json);
    } else {
        json_put_null(json, "cure");
    }
    report_guess_search_json(search->goal.scenario, &answer->guesses, json);
}

static void print_json(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    const struct phrase lack = explain_lack(search);
    struct json_writer json = {.file = stdout};
    json_begin_object_lines(&json, NULL);
    put_shared_members(answer, &json);
    json_put_string(&json, "finding", search->obstacle != CURE_NO_FINDING ? name_goal(&search->goal) : NULL);
    findings_put(&search->goal.report.findings, &json);
    json_put_string(&json, "no_cure", lack.text[0] != '\0' ? lack.text : NULL);
    put_offers(answer, "cures", CHANGE_CURES, &json);
    put_offers(answer, "helps", CHANGE_HELPS, &json);
    put_offers(answer, "trades", CHANGE_TRADE, &json);
    json_begin_array_lines(&json, "false_cures");
    for (uint32_t i = 0; i < search->false_count; i++) {
        begin_change(search->false_cures[i], &json);
        json_end(&json);
    }
    json_end(&json);
    put_aside("other_way", &search->patience.change, describe_patience(&search->patience).text, &json);
    put_aside("unconfirmed", search->untested != NULL ? &search->untested->change : NULL, "its tests have not ended",
              &json);
    json_put_count(&json, "tried", search->tried);
    json_put_count(&json, "untried", search->untried);
    json_put_count(&json, "runs", search->runs);
    if (answer->prices.is_whole) {
        choice_json(answer->prices.choice, &json);
    }
    json_end(&json);
}

/* ---- The command ---- */

static void show_progress(const struct cure_search *search) {
    if (progress_is_due()) {
        progress_print("tried %u changes in %" PRIu64 " runs; %u cure it so far", search->tried, search->runs,
                       search->offer_count);
    }
}

static enum exit_status refuse_name(const struct cure_search *search) {
    const struct findings *findings = &search->goal.report.findings;
    struct phrase names = {""};
    for (uint32_t i = 0; i < findings->count; i++) {
        const char *name = finding_kinds[findings->items[i].fact.kind].name;
        if (i == 0 || findings->items[i - 1].fact.kind != findings->items[i].fact.kind) {
            names = phrase_of("%s%s%s", names.text, i > 0 ? ", " : "", name);
        }
    }
    if (search->goal.symptom.amount == 0) {
        return usage_error("why", "--finding %s: the metric is as good as it can be; expected one that can get better",
                           search->finding_name);
    }
    return usage_error("why", "--finding %s: the run has no such finding or metric; it has %s", search->finding_name,
                       findings->count > 0 ? names.text : "none");
}

static bool save_comparison(struct answer *answer, const struct invocation *line) {
    if (!option_given(line, "--out")) {
        return true;
    }
    if (answer->search.offer_count == 0 || stop_has_happened()) {
        fprintf(stderr, "spacelike why: %s is not written, because %s\n", option_text(line, "--out"),
                stop_has_happened() ? "the search was interrupted" : "there is nothing to compare");
        return true;
    }
    struct text content = {0};
    prices_write_scenario(&answer->prices, &content);
    const bool is_saved = outputs_write_scenario(line, option_text(line, "--out"), &content, &answer->saved);
    text_free(&content);
    return is_saved;
}

static enum exit_status show(struct answer *answer, const struct invocation *line) {
    const struct cure_search *search = &answer->search;
    if (search->obstacle == CURE_LACKS_A_RESULT && answer->is_partial) {
        return EXIT_INCONCLUSIVE;
    }
    if (search->obstacle == CURE_LACKS_A_RESULT || (answer->calls.is_incomplete && !answer->is_partial)) {
        fprintf(stderr, "spacelike why: no result, because the run crashed or had too little memory\n");
        return EXIT_OWN_FAULT;
    }
    if (search->obstacle == CURE_NO_FINDING && search->finding_name != NULL) {
        return refuse_name(search);
    }
    const bool is_saved = save_comparison(answer, line);
    if (option_given(line, "--json")) {
        print_json(answer);
    } else {
        print_answer(answer, line);
    }
    if (!is_saved) {
        return EXIT_INPUT;
    }
    if (answer->fails) {
        return EXIT_BROKE;
    }
    const struct run_finding *lack = findings_find_lack(&search->goal.report.findings);
    if (lack != NULL) {
        fprintf(stderr, "spacelike why: no verdict: %s\n", lack->subject.text);
        return EXIT_INCONCLUSIVE;
    }
    return guess_search_doubts(search->goal.scenario, &answer->guesses) ? EXIT_INCONCLUSIVE : EXIT_HELD;
}

static struct call_cures try_calls(struct cure_search *search) {
    struct call_cures calls = call_cures_try(search);
    if (!calls.is_incomplete && calls.seed_count > 0) {
        /* The game day decides which of the changes cure. */
        struct why_cure found = why_cure_find(&calls);
        calls.is_incomplete = found.is_incomplete;
        why_cure_free(&found);
    }
    return calls;
}

enum exit_status why_cures(const struct scenario *scenario, const struct invocation *line) {
    struct answer *answer = memory_new(1, sizeof *answer);
    struct cure_search *search = &answer->search;
    search->finding_name = option_text(line, "--finding");
    search->jobs = options_jobs(line);
    search->progress = show_progress;
    why_stop_watch(line);
    cure_search_begin(search, scenario);
    if (cure_search_has_goal(search) && !option_given(line, "--json")) {
        print_goal(search);
    }
    cure_search_run(search);
    answer->fails = findings_count(&search->goal.report.findings, FINDING_FAILURE) > 0;
    if (search->offer_count > 0) {
        progress_print("comparing the %s", cure_search_has_cure(search) ? "cures" : "changes");
        answer->prices = prices_find(search);
    }
    if (answer->fails && option_given(line, "--json") && call_settings_exist(scenario) && stop_signal() == 0) {
        answer->calls = try_calls(search);
    }
    answer->guesses = guess_search_run(scenario, &(struct guess_judge){failing_judge, &answer->fails, false});
    const struct why_stop stop = why_stop_end();
    answer->is_partial = stop.signal != 0 || stop.is_late;
    progress_clear();
    const enum exit_status status = show(answer, line);
    why_report_stop(stop, line, phrase_of("after %u change%s", search->tried, search->tried == 1 ? "" : "s").text);
    guess_search_free(&answer->guesses);
    prices_free(&answer->prices);
    cure_search_free(search);
    text_free(&answer->saved);
    free(answer);
    stop_as(stop.signal);
    return status;
}
