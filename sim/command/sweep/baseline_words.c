#include "sim/command/sweep/baseline_words.h"

#include "sim/analysis/service/periods.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/report/pacelc_words.h"
#include "sim/report/period_words.h"
#include "sim/run/setting.h"
#include "sim/study/sweep/record.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

const char *baseline_change_word(enum baseline_change change) {
    static const char *const words[] = {[BASELINE_DIFFERS] = "differs",
                                        [BASELINE_WORSE] = "worse",
                                        [BASELINE_BETTER] = "better",
                                        [BASELINE_CHANGED] = "changed",
                                        [BASELINE_GONE] = "no longer has values",
                                        [BASELINE_WARNED] = "worse",
                                        [BASELINE_UNDECIDED] = "undecided",
                                        [BASELINE_REMOVED] = "no longer measured"};
    return words[change];
}

bool baseline_fails(const struct baseline_finding *finding) {
    return finding->change == BASELINE_WORSE || finding->change == BASELINE_DIFFERS ||
           finding->change == BASELINE_GONE || finding->change == BASELINE_WARNED;
}

static uint32_t count_worse(const struct baseline_result *result) {
    uint32_t worse = 0;
    for (uint32_t i = 0; i < result->finding_count; i++) {
        worse += baseline_fails(&result->findings[i]);
    }
    return worse;
}

static uint32_t count_of(const struct baseline_result *result, enum baseline_change change) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->finding_count; i++) {
        count += result->findings[i].change == change;
    }
    return count;
}

/* ---- Figures ---- */

/* `rest` follows the number of the period in a window's name. A changed scenario may no longer have the region. */
static struct phrase place_words(const struct choice_setting *setting, const char *rest) {
    if (strncmp(rest, RECORD_FROM_REGION, strlen(RECORD_FROM_REGION)) != 0) {
        return phrase_of("%s", rest);
    }
    const char *name = rest + strlen(RECORD_FROM_REGION);
    for (const struct choice_region *it = setting->regions; it < setting->regions + setting->region_count; it++) {
        if (strcmp(it->name.text, name) == 0) {
            return phrase_of(" in %s", it->place.text);
        }
    }
    return phrase_of(" in %s", name);
}

static void name_cell(const struct scenario *scenario, const struct baseline_finding *finding,
                      struct baseline_words *words) {
    struct choice_setting setting = {0};
    choice_setting_add(&setting, scenario);
    const struct fault_periods periods = periods_find(scenario);
    char *rest;
    const unsigned long period = strtoul(finding->window + strlen(RECORD_TABLE), &rest, 10);
    const enum access access = metric_name_of(finding->metric).first == METRIC_READ ? ACCESS_READ : ACCESS_WRITE;
    const char *noun = setting.nouns[access].text[0] != '\0' ? setting.nouns[access].text : "request";
    if (strcmp(finding->metric, "outage.longest") == 0) {
        words->figure = phrase_of("the longest stall");
    } else if (metric_ends_with(finding->metric, METRIC_OUTAGE, METRIC_LONGEST)) {
        words->figure = phrase_of("the longest stall of %ss%s", noun, place_words(&setting, rest).text);
    } else {
        words->figure = phrase_of("the share of %ss served%s", noun, place_words(&setting, rest).text);
    }
    words->when = phrase_of("in period %lu", period);
    if (period >= 1 && period <= periods.count + periods.phase_count) {
        words->when = periods_describe(scenario, &periods, (uint32_t)period - 1).during;
    }
}

static struct phrase time_words(const struct scenario *scenario, const char *window) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (strcmp(scenario->faults[i].name, window) == 0) {
            return phrase_of("during the fault %s", window);
        }
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        if (strcmp(scenario->phases[i].name, window) == 0) {
            return phrase_of("during the phase %s", window);
        }
    }
    if (strcmp(window, "all") == 0) {
        return phrase_of("in the whole run");
    }
    return strcmp(window, "normal") == 0 ? phrase_of("outside the faults") : phrase_of("in %s", window);
}

/* "during the fault cut, for clients in Oregon" */
static struct phrase window_words(const struct scenario *scenario, const char *window) {
    const char *region = strstr(window, RECORD_FROM_REGION);
    if (region == NULL) {
        return time_words(scenario, window);
    }
    struct choice_setting setting = {0};
    choice_setting_add(&setting, scenario);
    const struct phrase name = phrase_of("%.*s", (int)(region - window), window);
    return phrase_of("%s, for clients%s", time_words(scenario, name.text).text, place_words(&setting, region).text);
}

struct baseline_words baseline_words_of(const struct scenario *scenario, const struct baseline_finding *finding) {
    struct baseline_words words = {.figure = phrase_of("%s", finding->metric),
                                   .when = phrase_of("%s", finding->window)};
    if (finding->change == BASELINE_WARNED) {
        words.figure = phrase_of("runs with the warning %s", finding->metric);
        words.was = phrase_of("none");
        words.is = phrase_share(finding->is);
        return words;
    }
    metric_print(words.was.text, sizeof words.was.text, finding->metric, finding->was);
    metric_print(words.is.text, sizeof words.is.text, finding->metric, finding->is);
    words.when = window_words(scenario, finding->window);
    if (record_is_of_table(finding->window)) {
        name_cell(scenario, finding, &words);
    } else if (metric_is_longest_election(finding->metric, METRIC_TIME | METRIC_LEADERLESS)) {
        words.figure = phrase_of("the time without a leader (%s)", finding->metric);
    }
    return words;
}

/* ---- Guarantees ---- */

static struct phrase kinds_words(uint32_t kinds) {
    struct phrase words = {""};
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        if ((kinds & 1u << kind) != 0) {
            words = phrase_of("%s%s%s", words.text, words.text[0] != '\0' ? " or " : "under ",
                              fault_kind_name((enum fault_kind)kind));
        }
    }
    return words;
}

bool baseline_lost_words(const struct baseline_scope *scope, uint32_t index, struct baseline_words *words) {
    enum { MOST_NAMED = 3 };
    const struct baseline_guarantee *own = &scope->lost[index];
    uint32_t count = 0;
    *words = (struct baseline_words){.when = kinds_words(own->kinds), .was = {"guaranteed"}, .is = {"not guaranteed"}};
    if (own->condition.text[0] != '\0') {
        words->is = phrase_of("only if %s", own->condition.text);
    }
    for (uint32_t i = 0; i < scope->lost_count; i++) {
        if (scope->lost[i].system != own->system || scope->lost[i].kinds != own->kinds ||
            strcmp(scope->lost[i].condition.text, own->condition.text) != 0) {
            continue;
        }
        if (i < index) {
            return false;
        }
        if (count++ < MOST_NAMED) {
            words->figure = phrase_of("%s%s%s", words->figure.text, count > 1 ? ", " : "", scope->lost[i].check);
        }
    }
    if (count > MOST_NAMED) {
        words->figure = phrase_of("%s and %u more", words->figure.text, count - MOST_NAMED);
    }
    return true;
}

/* A change may be in the half that has no letter, so that half needs words here. */
struct phrase baseline_label_words(const char *label) {
    const struct phrase shown = pacelc_shown_label(label);
    const char *partition = label[1] == '-' ? " (in a partition neither PA nor PC)" : "";
    return phrase_of("%s%s", shown.text[0] != '\0' ? shown.text : "none", partition);
}

const char *baseline_survivor(const struct baseline_outcome *outcome) {
    const struct scenario *scenario = outcome->scenario;
    return scenario->workload_count > 0 ? scenario->systems[scenario->workloads[0].target].name : "it";
}

/* ---- Lines ---- */

/* Too large a change to pass in silence, although the seeds cannot prove it. Where more is better, it has halved. */
static bool is_undecided_doubling(const struct baseline_finding *finding) {
    if (finding->change != BASELINE_UNDECIDED) {
        return false;
    }
    if (metric_more_is_better(finding->metric)) {
        return finding->was >= 2 * finding->is;
    }
    return finding->is >= 2 * finding->was && finding->is > 0;
}

bool baseline_is_listed(const struct baseline_outcome *outcome, const struct baseline_finding *finding) {
    if (finding->change == BASELINE_UNDECIDED) {
        return is_undecided_doubling(finding);
    }
    return finding->change != BASELINE_REMOVED || outcome->scope.dropped_count == 0;
}

static void add_change(const struct baseline_outcome *outcome, const struct baseline_finding *finding,
                       struct text *out) {
    if (strcmp(finding->metric, "trace") == 0) {
        text_add(out, "not deterministic: the same version has another trace\n");
        return;
    }
    const struct baseline_words words = baseline_words_of(outcome->scenario, finding);
    text_add(out, "%s: %s", baseline_change_word(finding->change), words.figure.text);
    if (finding->change != BASELINE_WARNED) {
        text_add(out, " %s", words.when.text);
    }
    text_add(out, ": %s, was %s", words.is.text, words.was.text);
    if (finding->was != 0 && isfinite(finding->is)) {
        text_add(out, " (%+.1f%%)", 100 * (finding->is - finding->was) / fabs(finding->was));
    }
    text_add(out, "\n");
}

void baseline_add_doublings(const struct baseline_outcome *outcome, struct text *out) {
    for (uint32_t i = 0; i < outcome->result.finding_count; i++) {
        if (is_undecided_doubling(&outcome->result.findings[i])) {
            text_add(out, "  ");
            add_change(outcome, &outcome->result.findings[i], out);
        }
    }
}

/* The order of the lines. */
enum { RANK_OF_TABLE, RANK_OF_OTHERS, RANKS };

static int rank_of(const struct baseline_finding *finding) {
    return record_is_of_table(finding->window) ? RANK_OF_TABLE : RANK_OF_OTHERS;
}

static struct phrase lost_sentence(const struct baseline_guarantee *lost, const struct baseline_words *words) {
    if (lost->condition.text[0] != '\0') {
        return phrase_of("%s now guarantees %s %s", lost->system, words->figure.text, words->is.text);
    }
    return phrase_of("%s no longer guarantees %s%s%s", lost->system, words->figure.text,
                     words->when.text[0] != '\0' ? " " : "", words->when.text);
}

/* Latency and availability come first, and then the stops. Among equals, the greatest factor does. */
static double weight_of(const struct baseline_finding *finding) {
    const double change = fabs(finding->is - finding->was) / fmax(fabs(finding->is), fabs(finding->was));
    const double weight = isnan(change) ? 0 : fmin(change, 1);
    if (metric_has_word(finding->metric, METRIC_LATENCY) ||
        metric_name_of(finding->metric).last == METRIC_AVAILABILITY) {
        return 4 + weight;
    }
    return record_is_of_table(finding->window) ? 2 + weight : weight;
}

/* NULL: no figure fails the check. */
static const struct baseline_finding *find_worst(const struct baseline_result *result) {
    const struct baseline_finding *worst = NULL;
    for (const struct baseline_finding *it = result->findings; it < result->findings + result->finding_count; it++) {
        if (baseline_fails(it) && (worst == NULL || weight_of(it) > weight_of(worst))) {
            worst = it;
        }
    }
    return worst;
}

struct phrase baseline_brief(const struct baseline_outcome *outcome) {
    const struct baseline_scope *scope = &outcome->scope;
    const struct baseline_finding *worst = find_worst(&outcome->result);
    struct baseline_words words;
    if (scope->lost_count > 0 && baseline_lost_words(scope, 0, &words)) {
        return lost_sentence(&scope->lost[0], &words);
    }
    if (scope->survives_less.text[0] != '\0') {
        return phrase_of("%s %s", baseline_survivor(outcome), scope->survives_less.text);
    }
    if (worst != NULL) {
        return baseline_words_of(outcome->scenario, worst).figure;
    }
    if (outcome->labels.count > 0) {
        return phrase_of("the PACELC label");
    }
    if (scope->weakened_count > 0) {
        return phrase_of("the expectation \"%s\" is gone or weaker", scope->weakened[0]);
    }
    if (scope->dropped_count > 0) {
        return phrase_of("the %s %s is gone", scope->dropped[0].what, scope->dropped[0].name);
    }
    return outcome->lack;
}

void baseline_add_changes(const struct baseline_outcome *outcome, bool are_failures, const char *indent,
                          struct text *out) {
    const struct baseline_result *result = &outcome->result;
    if (are_failures && outcome->scope.survives_less.text[0] != '\0') {
        text_add(out, "%sworse: %s %s\n", indent, baseline_survivor(outcome), outcome->scope.survives_less.text);
    }
    for (uint32_t i = 0; i < outcome->scope.lost_count && are_failures; i++) {
        struct baseline_words words;
        if (baseline_lost_words(&outcome->scope, i, &words)) {
            text_add(out, "%sworse: %s\n", indent, lost_sentence(&outcome->scope.lost[i], &words).text);
        }
    }
    for (int rank = 0; rank < RANKS && !result->is_blind; rank++) {
        for (uint32_t i = 0; i < result->finding_count; i++) {
            const struct baseline_finding *it = &result->findings[i];
            if (baseline_fails(it) == are_failures && rank_of(it) == rank && baseline_is_listed(outcome, it)) {
                text_add(out, "%s", indent);
                add_change(outcome, it, out);
            }
        }
    }
    for (uint32_t i = 0; i < outcome->labels.count && are_failures; i++) {
        const struct baseline_label *it = &outcome->labels.items[i];
        text_add(out, "%schanged: PACELC label of %s: %s, was %s\n", indent, it->system,
                 baseline_label_words(it->is).text, baseline_label_words(it->was).text);
    }
}

void baseline_add_dropped(const struct baseline_outcome *outcome, struct text *out) {
    for (uint32_t i = 0; i < outcome->scope.dropped_count; i++) {
        const struct baseline_part *it = &outcome->scope.dropped[i];
        text_add(out, "%s: the %s %s is no longer compared%s\n", outcome->name, it->what, it->name,
                 i == 0 ? ", so no figure counts as better" : "");
    }
    for (uint32_t i = 0; i < outcome->scope.weakened_count; i++) {
        text_add(out, "%s: the expectation \"%s\" is gone or weaker\n", outcome->name, outcome->scope.weakened[i]);
    }
    if (outcome->scope.changed_fault != NULL && outcome->scope.dropped_count == 0) {
        text_add(out, "%s: \"%s\" has changed, so no figure under it counts as better\n", outcome->name,
                 outcome->scope.changed_fault);
    }
}

void baseline_add_heading(const struct baseline_outcome *outcome, struct text *out) {
    const struct baseline_result *result = &outcome->result;
    const char *name = outcome->name;
    if (!result->is_known) {
        text_add(out, "%s: not compared, because it is not in the baseline\n", name);
        return;
    }
    baseline_add_dropped(outcome, out);
    if (result->is_changed && result->knows_changes) {
        text_add(out, "%s: the scenario has changed since the baseline was saved\n", name);
    }
    if (result->is_blind) {
        text_add(out, "%s: not compared, because the baseline has too few seeds to tell a change from luck\n", name);
        return;
    }
    if (!baseline_is_same_name(result->kept_as, name)) {
        text_add(out, "%s: compared with %s, which had the same content\n", name, result->kept_as);
    }
    if (outcome->lack.text[0] != '\0') {
        text_add(out, "%s: %s\n", name, outcome->lack.text);
    }
    if (result->lacks_losses) {
        text_add(out, "%s: acknowledged writes are lost in " RECORD_UNCOVERED "; the baseline lacks that figure\n",
                 name);
    }
    const uint32_t undecided = count_of(result, BASELINE_UNDECIDED);
    text_add(out, "%s: %" PRIu64 " values compared", name, result->compared);
    const bool survives_less = outcome->scope.survives_less.text[0] != '\0';
    if (result->is_exact) {
        text_add(out, " exactly");
    } else if (result->finding_count + outcome->scope.dropped_count == 0 && !survives_less) {
        text_add(out, " within the bands");
    }
    text_add(out, ", %" PRIu32 " worse, %" PRIu32 " better", count_worse(result) + survives_less,
             count_of(result, BASELINE_BETTER));
    if (undecided > 0) {
        text_add(out, ", %" PRIu32 " moved but undecided", undecided);
    }
    if (outcome->scope.lost_count > 0) {
        text_add(out, "; %" PRIu32 " guarantee%s lost", outcome->scope.lost_count,
                 outcome->scope.lost_count == 1 ? "" : "s");
    }
    text_add(out, "\n");
}
