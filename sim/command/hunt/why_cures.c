#include "sim/command/hunt/why_cures.h"

#include "sim/account/feed_facts.h"
#include "sim/base/memory.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/progress.h"
#include "sim/command/base/stopped.h"
#include "sim/command/hunt/failing.h"
#include "sim/command/hunt/why_cure.h"
#include "sim/command/hunt/why_price.h"
#include "sim/command/hunt/why_settings.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/report/report_guesses.h"
#include "sim/command/report/report_service.h"
#include "sim/command/report/report_simulated.h"
#include "sim/host/stop.h"
#include "sim/run/summary.h"

#include <inttypes.h>
#include <stdlib.h>

struct answer {
    struct cure_search search;
    struct prices prices; /* only with offers */
    struct guess_search guesses;
    struct setting_search calls; /* only for --json: what each timeout and retry setting changes */
    struct text saved;           /* the path of --out; empty: nothing was saved */
    bool fails;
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
    if (search->obstacle == CURE_BROKEN_RULE) {
        return phrase_of(
            "The model guarantees %s with these settings. So the cause is a bug in the model, not a setting",
            search->broken_rule);
    }
    if (search->obstacle == CURE_TOO_RARE) {
        return phrase_of("Only %u of %u seeds have this finding, so a change could pass by luck. Make it more common "
                         "with a longer run, or with more faults",
                         search->failing_seeds, search->seeds);
    }
    if (search->obstacle == CURE_PARTITION) {
        return phrase_of("No design serves both sides of a partition and stays linearizable");
    }
    if (system_is_feed(target) && finding_kinds[goal->finding.kind].denies_service) {
        return phrase_of("None of the small changes that were tried cures it. A feed that serves each region by itself "
                         "is another design: see "
                         "scenarios/feed/fully-local.json");
    }
    if (search->obstacle == CURE_OUT_OF_BUDGET) {
        return phrase_of("The search has used up its runs, and left the largest changes untried. A shorter run, or a "
                         "lighter load, lets it try more");
    }
    return phrase_of("The search changed one or two settings at a time. No change cures it%s%s",
                     needed.text[0] != '\0' ? " and guarantees " : "", needed.text);
}

static struct phrase describe_tests(const struct cure_search *search, const struct tried_change *offer) {
    const struct phrase needed = judge_needed_guarantees(&search->goal);
    if (offer->judgement.effect == CHANGE_TRADE) {
        return phrase_of("It is a trade: %s", offer->judgement.reason.text);
    }
    struct phrase words = phrase_of("It held in %u seeds", search->test_seeds);
    if (offer->aims > 0) {
        words = phrase_of("%s, with the faults aimed at other nodes", words.text);
    }
    if (offer->has_margin) {
        words = phrase_of("%s, with half of each changed time", words.text);
    }
    if (needed.text[0] != '\0') {
        words = phrase_of("The model guarantees %s. %s, and in %u hunted runs", needed.text, words.text,
                          offer->hunted_runs);
    }
    return words;
}

/* "spacelike run shop.json --seed 1 --set ...", with the user's settings and those of the change. */
static void add_run_command(const struct scenario *scenario, const struct change *change, struct text *out) {
    summary_replay_of(scenario->path, scenario->seed, scenario->origin.sets, scenario->origin.set_count, out);
    for (uint32_t i = 0; change != NULL && i < change->set_count; i++) {
        summary_add_option(out, "--set", change->sets[i]);
    }
}

/* ---- For people ---- */

static void print_sentence(const char *words, size_t indent) {
    struct text sentence = {0};
    text_add(&sentence, "%s.", words);
    printf("%*s", (int)indent, "");
    report_wrapped(stdout, sentence.bytes, indent, indent);
    text_free(&sentence);
}

static void print_heading(const char *words) {
    report_heading(&(struct report_style){.colour = wants_colour(stdout)}, stdout, words);
}

static void print_table(const struct prices *prices, const struct node_down *down) {
    printf("\n");
    report_simulated(prices->choice, true, stdout);
    for (uint32_t period = 0; period < prices->choice->period_count && report_has_service(prices->choice); period++) {
        report_period(prices->choice, period, stdout);
    }
    if (report_has_service(prices->choice) && choice_has_noise(prices->choice)) {
        printf("  ~ varies much between seeds\n");
    }
    if (down->period == 0) {
        printf("  No node was crashed after the run, because its faults or its load do not leave time for that.\n");
    }
}

static void print_offers(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    print_heading(cure_search_has_cure(search) ? "Cures" : "Trades");
    for (uint32_t i = 0; i < search->offer_count; i++) {
        const struct change *change = &search->offers[i]->change;
        const struct remarks remarks = prices_remarks(&answer->prices, search, i);
        printf("  %u %s", i + 2, change->words);
        if (change->products[0] != '\0') {
            printf(" (in the product: %s)", change->products);
        }
        printf("\n");
        print_sentence(describe_tests(search, search->offers[i]).text, 4);
        for (uint32_t k = 0; k < remarks.count; k++) {
            print_sentence(remarks.items[k].text, 4);
        }
    }
}

static void print_false_cures(const struct cure_search *search) {
    if (search->false_count > 0) {
        print_heading("Not a cure");
    }
    for (uint32_t i = 0; i < search->false_count; i++) {
        const struct tried_change *it = search->false_cures[i];
        struct text line = {0};
        text_add(&line, "%s: %s", it->change.words, it->judgement.reason.text);
        printf("  ");
        report_wrapped(stdout, line.bytes, 2, 4);
        text_free(&line);
    }
}

static void print_commands(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    struct text next = {0};
    for (uint32_t i = 0; i < search->offer_count; i++) {
        struct text options = {0};
        for (uint32_t k = 0; k < search->offers[i]->change.set_count; k++) {
            summary_add_option(&options, "--set", search->offers[i]->change.sets[k]);
        }
        printf("  %u%s\n", i + 2, options.bytes);
        text_free(&options);
    }
    if (answer->saved.length > 0) {
        text_add(&next, "spacelike compare ");
        shell_word(&next, answer->saved.bytes);
        printf("Wrote %s\n", answer->saved.bytes);
        report_next(next.bytes, stdout);
    } else if (cure_search_has_cure(search)) {
        add_run_command(search->goal.scenario, &search->offers[0]->change, &next);
        report_next(next.bytes, stdout);
    } else if (search->obstacle == CURE_BROKEN_RULE) {
        add_run_command(search->goal.scenario, NULL, &next);
        printf("next: %sspacelike shrink%s\n", program_folder(), next.bytes + strlen("spacelike run"));
    }
    text_free(&next);
}

static void print_last_line(const struct answer *answer) {
    const struct cure_search *search = &answer->search;
    const uint32_t cures = cure_search_has_cure(search) ? search->offer_count : 0;
    struct phrase rest = cures == 0 ? phrase_of(" · no cure") : phrase_of(" · %u cure%s", cures, cures == 1 ? "" : "s");
    if (search->untried > 0) {
        rest = phrase_of("%s · %u of %u changes tried", rest.text, search->tried, search->tried + search->untried);
    } else if (search->tried > 0) {
        rest = phrase_of("%s · %u changes tried", rest.text, search->tried);
    }
    report_last_line(answer->fails ? VERDICT_VIOLATED : VERDICT_HOLDS,
                     findings_count_warnings(&search->goal.account.findings), rest.text, stdout);
}

static void print_answer(const struct answer *answer, const struct invocation *line) {
    const struct cure_search *search = &answer->search;
    const struct scenario *scenario = search->goal.scenario;
    const struct phrase lack = explain_lack(search);
    if (search->obstacle == CURE_NO_FINDING) {
        printf("%s with seed %" PRIu64 " does not fail, so there is nothing to explain\n", scenario->path,
               scenario->seed);
        report_guess_search(scenario, &answer->guesses, line);
        return;
    }
    struct text finding = {0};
    text_add(&finding, "To cure: ");
    finding_add_line(&search->goal.finding, 1, &finding);
    finding.bytes[strcspn(finding.bytes, "\n")] = '\0';
    printf("%s · seed %" PRIu64 "\n", scenario->title, scenario->seed);
    report_wrapped(stdout, finding.bytes, 0, 2);
    text_free(&finding);
    if (lack.text[0] != '\0') {
        printf("\n");
        print_sentence(phrase_of("No cure. %s", lack.text).text, 0);
    }
    if (search->offer_count > 0) {
        print_table(&answer->prices, &search->node_down);
        print_offers(answer);
    }
    print_false_cures(search);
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

static void put_offers(const struct answer *answer, const char *key, uint32_t count, struct json_writer *json) {
    json_begin_array_lines(json, key);
    for (uint32_t i = 0; i < count; i++) {
        const struct tried_change *offer = answer->search.offers[i];
        const struct remarks remarks = prices_remarks(&answer->prices, &answer->search, i);
        begin_change(offer, json);
        json_put_string(json, "in_product", offer->change.products[0] != '\0' ? offer->change.products : NULL);
        json_put_count(json, "seeds", answer->search.test_seeds);
        json_put_count(json, "aims", offer->aims);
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

/* The members that the search of calls has too. */
static void put_shared_members(const struct answer *answer, struct json_writer *json) {
    const struct cure_search *search = &answer->search;
    const bool fails = answer->fails && search->obstacle != CURE_NO_FINDING;
    json_put_count(json, "schema", 1);
    json_put_string(json, "scenario", search->goal.scenario->path);
    json_put_seed(json, "seed", search->goal.scenario->seed);
    json_put_count(json, "failing_seeds", fails ? search->first_failing_seeds : 0);
    json_put_string(json, "failure", fails ? finding_words(&search->goal.account.findings.items[0]).text : NULL);
    why_settings_put_changes(&answer->calls, json);
    if (cure_search_has_cure(search)) {
        const struct change *change = &search->offers[0]->change;
        const char *last = change->sets[change->set_count - 1], *value = strchr(last, '=') + 1;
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
    const uint32_t cures = cure_search_has_cure(search) ? search->offer_count : 0;
    const struct phrase lack = explain_lack(search);
    struct json_writer json = {.file = stdout};
    json_begin_object_lines(&json, NULL);
    put_shared_members(answer, &json);
    json_put_string(&json, "finding",
                    search->obstacle != CURE_NO_FINDING ? finding_kinds[search->goal.finding.kind].name : NULL);
    findings_put(&search->goal.account.findings, &json);
    json_put_string(&json, "no_cure", lack.text[0] != '\0' ? lack.text : NULL);
    put_offers(answer, "cures", cures, &json);
    put_offers(answer, "trades", search->offer_count - cures, &json);
    json_begin_array_lines(&json, "false_cures");
    for (uint32_t i = 0; i < search->false_count; i++) {
        begin_change(search->false_cures[i], &json);
        json_end(&json);
    }
    json_end(&json);
    json_put_count(&json, "tried", search->tried);
    json_put_count(&json, "untried", search->untried);
    json_put_count(&json, "runs", search->runs);
    if (search->offer_count > 0) {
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
    const struct findings *findings = &search->goal.account.findings;
    struct phrase names = {""};
    for (uint32_t i = 0; i < findings->count; i++) {
        const char *name = finding_kinds[findings->items[i].kind].name;
        if (i == 0 || findings->items[i - 1].kind != findings->items[i].kind) {
            names = phrase_of("%s%s%s", names.text, i > 0 ? ", " : "", name);
        }
    }
    return usage_error("why", "--finding %s: the run has no such finding; it has %s", search->finding_name,
                       findings->count > 0 ? names.text : "none");
}

static bool save_comparison(struct answer *answer, const struct invocation *line) {
    if (!option_given(line, "--out")) {
        return true;
    }
    if (answer->search.offer_count == 0) {
        fprintf(stderr, "spacelike why: %s is not written, because there is nothing to compare\n",
                option_text(line, "--out"));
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
    if (search->obstacle == CURE_LACKS_A_RESULT || answer->calls.is_incomplete) {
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
    return guess_search_doubts(search->goal.scenario, &answer->guesses) ? EXIT_INCONCLUSIVE : EXIT_HELD;
}

static struct setting_search search_calls(const struct scenario *scenario, uint32_t jobs) {
    struct setting_search calls = setting_search_run(scenario, jobs);
    if (!calls.is_incomplete && calls.seed_count > 0) {
        /* The game day decides which of the changes cure. */
        struct why_cure found = why_cure_find(scenario, &calls, jobs);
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
    stop_watch();
    cure_search_run(search, scenario);
    answer->fails = findings_count(&search->goal.account.findings, FINDING_FAILURE) > 0;
    if (search->offer_count > 0 && stop_signal() == 0) {
        progress_print("comparing the %s", cure_search_has_cure(search) ? "cures" : "trades");
        answer->prices = prices_find(search);
    }
    if (answer->fails && option_given(line, "--json") && setting_search_applies(scenario) && stop_signal() == 0) {
        answer->calls = search_calls(scenario, search->jobs);
    }
    answer->guesses = guess_search_run(scenario, &(struct guess_judge){failing_judge, &answer->fails, false});
    const int stopped = stop_end();
    progress_clear();
    enum exit_status status = EXIT_INCONCLUSIVE;
    if (stopped != 0) {
        stopped_tell("stopped after %u changes", search->tried);
        stopped_begin_again(NULL, "%s", "");
    } else {
        status = show(answer, line);
    }
    guess_search_free(&answer->guesses);
    setting_search_free(&answer->calls);
    prices_free(&answer->prices);
    cure_search_free(search);
    text_free(&answer->saved);
    free(answer);
    stop_as(stopped);
    return status;
}
