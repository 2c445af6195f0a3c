#include "sim/run/words/alarms.h"

#include "sim/measure/evidence.h"
#include "sim/measure/time/interval.h"
#include "sim/run/claimed.h"
#include "sim/run/claims.h"
#include "sim/run/covered_loss.h"
#include "sim/run/cut_off_doubt.h"
#include "sim/run/retrial.h"
#include "sim/run/words/course.h"

#include <assert.h>
#include <math.h>
#include <string.h>

static const double alarming_failures = 0.05; /* a share of the requests */

static void add(struct alarms *alarms, struct phrase clause) {
    assert(alarms->count < ALARMS_MOST);
    alarms->items[alarms->count++] = clause;
}

static void add_excused_claims(struct alarms *alarms, const struct run *run) {
    struct text names = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->unchecked_count; i++) {
        const struct unchecked_claim *claim = &run->unchecked[i];
        bool is_new = claim->is_excused;
        for (uint32_t k = 0; k < i && is_new; k++) {
            is_new = !run->unchecked[k].is_excused || !text_is_same(run->unchecked[k].name, claim->name);
        }
        if (is_new) {
            text_add(&names, "%s%s", count++ > 0 ? " and " : "", claim->name);
        }
    }
    if (count > 0) {
        add(alarms, phrase_fill("the {claim|claims} {} {is|are} violated with an excuse", names.bytes, count == 1, ""));
    }
    text_free(&names);
}

/* Without expectations, the verdict of a run rests on its claims. */
static void add_too_large(struct alarms *alarms, const struct run *run) {
    for (uint32_t i = 0; i < run->unchecked_count && run->scenario->expectation_count == 0; i++) {
        const struct check *check = check_find(run->unchecked[i].name);
        if (!check->is_always && !claims_can_afford(run, check)) {
            add(alarms, phrase_of("a run of this size tests %s only if \"expect\" names it", check->name));
            return;
        }
    }
}

static bool passes_as_durable(const struct run *run) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct run_expectation *judged = &run->expectations[i];
        const struct expectation *goal = judged->expectation;
        const bool is_check = goal->kind == EXPECT_CHECK && text_is_same(goal->subject, "no-lost-writes");
        const bool is_bound = goal->kind == EXPECT_METRIC && phrase_ends_with(goal->subject, "write.lost");
        if ((is_check || is_bound) && !goal->is_violated && !goal->is_effect && judged->verdict == VERDICT_HOLDS) {
            return true;
        }
    }
    return false;
}

/* What a node sent before its crash still arrives, so a run seldom shows this loss. */
static void add_spared_loss(struct alarms *alarms, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const uint32_t target = scenario->workloads[w].target;
        if (claimed_risks_last_writes(scenario, &scenario->systems[target]) &&
            !claimed_by(scenario, target, "no-lost-writes")) {
            add(alarms, phrase_of("%s acknowledges writes before they have a second copy, so a crash can lose them; "
                                  "this run is the best case",
                                  scenario->systems[target].name));
            return;
        }
    }
}

static void add_lost_writes(struct alarms *alarms, const struct run *run) {
    double lost = 0;
    struct covered_loss covered;
    if (measures_value(run->measures, "write.lost", measures_find_window(run->measures, "all"), &lost) && lost > 0) {
        add(alarms, phrase_fill("{} acknowledged {write is|writes are} lost", phrase_count(lost).text, lost == 1, ""));
    } else if (passes_as_durable(run)) { /* the expectation has looked for covered losses */
        add_spared_loss(alarms, run);
    } else if (covered_loss_count(run, &covered) && covered.writes > 0) {
        assert(covered.stop != SIM_NEVER);
        add(alarms,
            phrase_fill("{} acknowledged {write is|writes are} lost if clients stop at the fault at {*}, which "
                        "later writes can hide",
                        phrase_count(covered.writes).text, covered.writes == 1, phrase_clock(covered.stop).text));
    }
}

static void add_hanging(struct alarms *alarms, const struct run *run) {
    const struct cut_off requests = cut_off_doubt_requests(run);
    if (requests.is_hidden && !run->was_stopped) {
        add(alarms, phrase_fill("{} {request hangs|requests hang} at the end, for up to {*}",
                                phrase_count((double)requests.hanging).text, requests.hanging == 1,
                                phrase_seconds(requests.longest_s).text));
    }
}

/* An outage of all operations ends with any success, so reads can hide that no write succeeds. */
static bool add_hidden_outage(struct alarms *alarms, const struct run *run, const struct expectation *goal,
                              const struct window *window) {
    const char *slash = strrchr(goal->subject, '/'), *name = slash != NULL ? slash + 1 : goal->subject;
    const int prefix = (int)(name - goal->subject);
    double of_all, of_kind;
    if (!text_has_word("availability outage.longest outage.total outage.count mttr mtbf", name) ||
        !measures_value(run->measures, phrase_of("%.*soutage.longest", prefix, goal->subject).text, window, &of_all)) {
        return false;
    }
    const double least_s = fmax(2 * of_all, of_all + 1); /* a rare kind of operation notices a recovery later */
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const char *operation = evidence_is_asked(kind) ? operation_name((enum operation_kind)kind) : NULL;
        if (operation == NULL) {
            continue;
        }
        const struct phrase metric = phrase_of("%.*s%s.outage.longest", prefix, goal->subject, operation);
        if (measures_value(run->measures, metric.text, window, &of_kind) && of_kind > least_s &&
            (strcmp(name, "outage.longest") != 0 || !expectation_allows(goal, of_kind))) {
            add(alarms, phrase_of("no %s succeeds for %s, which %s shows and %s does not", operation,
                                  phrase_seconds(of_kind).text, metric.text, goal->subject));
            return true;
        }
    }
    return false;
}

/* An outage is a time in which no request succeeds. So its metrics miss the failures of some clients, or some keys. */
static bool add_hidden_failures(struct alarms *alarms, const struct run *run, const struct expectation *goal,
                                const struct window *window) {
    const char *slash = strrchr(goal->subject, '/'), *name = slash != NULL ? slash + 1 : goal->subject;
    const char *outage = strstr(name, "outage.");
    const bool is_uptime = text_is_same(name, "availability") && goal->has_low;
    if (!is_uptime && !text_has_word("mttr mtbf", name) && (outage == NULL || !goal->has_high || goal->has_low)) {
        return false;
    }
    const int owner = (int)(name - goal->subject), kind = outage != NULL ? (int)(outage - name) : 0; /* lengths */
    const struct phrase share = phrase_of("%.*s%s", owner + kind, goal->subject, kind > 0 ? "availability" : "nines");
    double value, outage_s, of_kind_s;
    if (!measures_value(run->measures, share.text, window, &value) ||
        !measures_value(run->measures, phrase_of("%.*soutage.total", owner, goal->subject).text, window, &outage_s)) {
        return false;
    }
    if (kind > 0 && measures_value(run->measures, goal->subject, window, &of_kind_s)) {
        outage_s = fmax(outage_s, of_kind_s);
    }
    const double failed = kind > 0 ? 1 - value : pow(10, -value);
    const double hidden = failed - outage_s / ((double)window_length(window) / SIM_SECOND);
    const double noticeable = 0.01; /* an outage and its failures differ a little by chance */
    if (is_uptime ? hidden <= noticeable || 1 - failed >= goal->low : hidden <= alarming_failures) {
        return false;
    }
    add(alarms, phrase_of("%s of %s requests fail, which %s does not show: it counts only times in which all fail",
                          phrase_share(failed).text, kind > 0 ? phrase_of("the %.*s", kind - 1, name).text : "the",
                          goal->subject));
    return true;
}

/* Other clients are served meanwhile, or the limit would be inconclusive. */
static bool add_blocked_clients(struct alarms *alarms, const struct run *run, const struct expectation *goal,
                                const struct window *window) {
    if (!goal->has_low || !phrase_ends_with(goal->subject, ".availability")) {
        return false;
    }
    const double blocked = measures_cut_off(run->measures, goal->subject, window).blocked_share;
    if (blocked <= alarming_failures || 1 - blocked >= goal->low) {
        return false;
    }
    add(alarms, phrase_of("%s hides that clients are blocked for at least %s of their time", goal->subject,
                          phrase_share(blocked).text));
    return true;
}

/* Names the first limit that holds only because its metric hides an outage. */
static void add_blind_limit(struct alarms *alarms, const struct run *run) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct expectation *goal = run->expectations[i].expectation;
        if (goal->kind != EXPECT_METRIC || goal->is_effect || run->expectations[i].verdict != VERDICT_HOLDS) {
            continue;
        }
        struct window own;
        struct interval interval;
        const struct window *window = run_expectation_window(run, goal, &own, &interval);
        if (window != NULL &&
            (add_hidden_outage(alarms, run, goal, window) || add_hidden_failures(alarms, run, goal, window) ||
             add_blocked_clients(alarms, run, goal, window))) {
            return;
        }
    }
}

static void add_idle_faults(struct alarms *alarms, const struct run *run) {
    const uint32_t count = cluster_occurrence_count(run->cluster);
    for (uint32_t i = 0; i < count; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            return;
        }
    }
    if (count > 0) {
        add(alarms, phrase_of("no fault affected anything"));
    }
}

bool alarms_is_faded_find(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    return scenario->answer != NULL && strncmp(scenario->answer, FOUND_BY_HUNT, strlen(FOUND_BY_HUNT)) == 0 &&
           run->verdict == VERDICT_HOLDS && !scenario->is_changed && !run->was_stopped && !scenario->origin.has_seed;
}

/* The share of a window that lies before the first leader. Requests that fail then are no disaster; a note tells of
 * them. */
static double starting_share(const struct run *run, const struct window *window) {
    const sim_time started = course_started(run);
    sim_time starting = 0;
    for (uint32_t i = 0; i < window->count && window->intervals[i].from < started; i++) {
        const struct interval part = window->intervals[i];
        starting += (part.until < started ? part.until : started) - part.from;
    }
    const double most = 0.5; /* a start that takes longer is a disaster itself */
    const double share = (double)starting / (double)window_length(window);
    return share < most ? share : 0;
}

struct alarms alarms_of(const struct run *run, const char *growth) {
    struct alarms alarms = {0};
    if (run->verdict == VERDICT_VIOLATED) {
        return alarms;
    }
    const struct window *normal = measures_normal_window(run->measures, UINT32_MAX);
    const double failed = retrial_failed_share(run, normal);
    if (failed > alarming_failures && failed - starting_share(run, normal) > alarming_failures) {
        add(&alarms, phrase_of("%s of the requests fail in normal operation", phrase_share(failed).text));
    }
    if (growth != NULL && growth[0] != '\0') {
        add(&alarms, phrase_of("%s without end", growth));
    }
    add_hanging(&alarms, run);
    add_blind_limit(&alarms, run);
    add_lost_writes(&alarms, run);
    add_idle_faults(&alarms, run);
    add_excused_claims(&alarms, run);
    add_too_large(&alarms, run);
    if (alarms_is_faded_find(run)) {
        add(&alarms, phrase_of("it failed when a hunt saved it"));
    }
    return alarms;
}

void alarms_add(const struct alarms *alarms, struct text *out) {
    for (uint32_t i = 0; i < alarms->count; i++) {
        text_add(out, "%s%s", i > 0 ? ", and " : "", alarms->items[i].text);
    }
}
