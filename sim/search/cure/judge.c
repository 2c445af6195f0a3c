#include "sim/search/cure/judge.h"

#include "sim/analysis/design_facts.h"
#include "sim/check/progress/majority.h"
#include "sim/diagnose/curable.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/measure/clients/loss.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"

#include <math.h>

#define LEAST_LOAD 0.25       /* of the requests of the scenario's own run; with fewer, a run shows nothing */
#define MANY_REQUESTS 20      /* a period does not lose that many by chance */
#define NOTICED_FAILURES 0.01 /* of all requests */
#define SETTLED_FAILURES 0.05 /* of a served region's requests, once the failover is over */

static const struct judgement cured = {.effect = CHANGE_CURES, .kind = FINDING_KINDS};

static struct judgement judge_by(enum change_effect effect, const struct run_finding *finding) {
    return (struct judgement){effect, finding_words(finding), finding->fact.kind};
}

static struct phrase add_name(struct phrase names, const char *name) {
    return phrase_of("%s%s%s", names.text, names.text[0] != '\0' ? ", " : "", name);
}

/* A cure leaves none of these. */
static bool is_serious(const struct run_finding *finding) {
    return finding->fact.level < FINDING_WARNING ||
           (finding->fact.level == FINDING_WARNING && finding_kinds[finding->fact.kind].rules_out);
}

/* ---- Guarantees ---- */

/* Stale reads do not show that anybody needs linearizability. */
static bool is_demanded_by(const struct cure_goal *goal, const struct run_finding *finding, const struct check *check) {
    const bool is_optional = finding->fact.kind == FINDING_STALE_READS && !curable_is_expected(goal->scenario, check);
    return !is_optional && curable_refutes(&finding->fact, check);
}

static bool is_needed(const struct cure_goal *goal, const struct check *check) {
    const struct findings *findings = &goal->report.findings;
    if (!check_understands(check, &goal->scenario->workloads[0])) {
        return false;
    }
    for (uint32_t i = 0; i < findings->count && !goal->is_named; i++) {
        if (is_serious(&findings->items[i]) && is_demanded_by(goal, &findings->items[i], check)) {
            return true;
        }
    }
    return is_demanded_by(goal, &goal->finding, check);
}

struct phrase judge_needed_guarantees(const struct cure_goal *goal) {
    struct phrase names = {""};
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (is_needed(goal, check)) {
            names = add_name(names, check->name);
        }
    }
    return names;
}

/* A claim that bad clocks have broken counts too: a change that drops it would only hide the violation. */
static bool is_lost(const struct scenario *scenario, const struct scenario *changed, const struct check *check) {
    if (check->is_timely || !claimed_is_to_clients(check->name) || !check_understands(check, &scenario->workloads[0]) ||
        curable_is_guaranteed(changed, check)) {
        return false;
    }
    if (curable_is_guaranteed(scenario, check)) {
        return true;
    }
    return claimed_or_implied(scenario, check->name) && !claimed_or_implied(changed, check->name);
}

enum second_copy { COPY_NEVER, COPY_USUALLY, COPY_ALWAYS };

/* Whether a write waits for a second copy. A leader's `copies` 0 stands for the nodes beyond a majority. */
static enum second_copy find_second_copy(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (traits_parameter(system->model, "write_level") != NULL) {
        const bool is_one = traits_apply(&traits, "write_level=counts") ? traits_write_count(system) == 1
                                                                        : traits_apply(&traits, "write_level=one");
        return is_one ? COPY_NEVER : COPY_ALWAYS;
    }
    if (traits_apply(&traits, "acks=all")) {
        return traits_integer(system, "min_insync") > 1 ? COPY_ALWAYS : COPY_USUALLY;
    }
    if (traits_apply(&traits, "mirrors=quorum confirm=durable") || traits_integer(system, "wait") > 0) {
        return COPY_ALWAYS;
    }
    const bool has_no_minority = system->nodes <= 2 && traits_apply(&traits, "replication=semi_sync copies=0");
    if (!system->model->has_leader || has_no_minority || !traits_have(&traits, TRAIT_QUORUM)) {
        return COPY_NEVER;
    }
    const bool gives_up =
        traits_integer(system, "semi_sync_timeout") > 0 || traits_apply(&traits, "failover=lease standby=named");
    return gives_up ? COPY_USUALLY : COPY_ALWAYS;
}

/* Copies of each key or message. The models of logs, queues and stores in memory have no trait for that. */
static uint32_t count_all_copies(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (count_copies(system) > 0) {
        return count_copies(system);
    }
    if (traits_parameter(system->model, "min_insync") != NULL) {
        return (uint32_t)traits_integer(system, "replication");
    }
    return traits_apply(&traits, "mirrors=quorum") ? system->nodes : 1 + (uint32_t)traits_integer(system, "copies");
}

/* "": acknowledged writes are as safe as before. */
static struct phrase find_new_risk(const struct system_config *before, const struct system_config *after) {
    const struct traits old = {.model = before->model, .params = before->params};
    const struct traits now = {.model = after->model, .params = after->params};
    if (find_second_copy(after) < find_second_copy(before)) {
        return phrase_of("a write can be acknowledged without a second copy");
    }
    if (after->disk_delay > before->disk_delay ||
        (traits_apply(&old, "persist=always") && !traits_apply(&now, "persist=always"))) {
        return phrase_of("a write is acknowledged before its sync, so a power failure can lose it");
    }
    if (traits_apply(&now, "unclean_election=true") && !traits_apply(&old, "unclean_election=true")) {
        return phrase_of("a replica that lags can become leader, and then acknowledged messages are lost");
    }
    return (struct phrase){""};
}

/* What the changed scenario gives up. */
static struct judgement judge_drawbacks(const struct cure_goal *goal, const struct change *change,
                                        const struct scenario *changed) {
    struct judgement judgement = cured;
    for (uint32_t i = 0; i < changed->system_count; i++) {
        const size_t voters = majority_rule(&changed->systems[i]).voters;
        if (voters < majority_rule(&goal->scenario->systems[i]).voters) {
            judgement.effect = CHANGE_TRADE;
            judgement.reason =
                phrase_of("%s has only %zu voter%s left", changed->systems[i].name, voters, voters == 1 ? "" : "s");
        }
    }
    for (const struct check *check = checks; check->name != NULL; check++) {
        /* With a longer timeout, what happens in the end still happens, if later than the check allows. */
        const bool can_be_late = check->is_eventual || check->needs == CHECK_NEEDS_PATIENCE;
        const bool is_only_later = change->is_of_limit && can_be_late && !curable_is_expected(goal->scenario, check);
        if (is_only_later || !is_lost(goal->scenario, changed, check) || judgement.effect == CHANGE_FALSE) {
            continue;
        }
        const bool is_wanted = curable_is_expected(goal->scenario, check) &&
                               !(goal->needs_trade && text_is_same(check->name, "linearizable"));
        if (is_wanted || judgement.effect == CHANGE_CURES) {
            judgement.effect = is_wanted ? CHANGE_FALSE : CHANGE_TRADE;
            judgement.reason = phrase_of("the model no longer guarantees %s", check->name);
        }
    }
    for (uint32_t i = 0; i < changed->system_count && judgement.effect != CHANGE_FALSE; i++) {
        const struct phrase risk = find_new_risk(&goal->scenario->systems[i], &changed->systems[i]);
        if (risk.text[0] != '\0') {
            judgement.reason =
                judgement.effect == CHANGE_TRADE ? phrase_of("%s; %s", risk.text, judgement.reason.text) : risk;
            judgement.effect = CHANGE_TRADE;
        }
    }
    return judgement;
}

static bool is_about_loss(const struct run_finding *finding) {
    return finding->fact.kind == FINDING_COPIES_DESTROYED || finding->fact.kind == FINDING_WORK_LOST ||
           phrase_ends_with(finding->fact.about, ".lost") ||
           curable_refutes(&finding->fact, check_find("no-lost-writes")) ||
           curable_refutes(&finding->fact, check_find("at-least-once"));
}

/* Whether some system has fewer copies than before, and at most so many. */
static bool has_fewer_copies(const struct scenario *scenario, const struct scenario *changed, uint32_t most) {
    for (uint32_t i = 0; i < changed->system_count; i++) {
        const uint32_t copies = count_all_copies(&changed->systems[i]);
        if (copies < count_all_copies(&scenario->systems[i]) && copies <= most) {
            return true;
        }
    }
    return false;
}

/* To give up replication answers nothing. And a weaker design that loses less data has only been lucky. */
struct judgement judge_settings(const struct cure_goal *goal, const struct change *change,
                                const struct scenario *changed, bool *lacks_needed) {
    struct judgement judgement = judge_drawbacks(goal, change, changed);
    const bool is_weaker = judgement.effect != CHANGE_CURES || has_fewer_copies(goal->scenario, changed, UINT32_MAX);
    *lacks_needed = false;
    if (has_fewer_copies(goal->scenario, changed, 1) || (is_weaker && is_about_loss(&goal->finding))) {
        return (struct judgement){.effect = CHANGE_USELESS, .kind = FINDING_KINDS};
    }
    for (const struct check *check = checks; check->name != NULL && !*lacks_needed; check++) {
        *lacks_needed = is_needed(goal, check) && !curable_is_guaranteed(changed, check);
        if (*lacks_needed) {
            judgement.effect = judgement.effect == CHANGE_CURES ? CHANGE_HELPS : CHANGE_FALSE;
            judgement.reason = phrase_of("the model does not guarantee %s", check->name);
        }
    }
    return judgement;
}

/* ---- Service ---- */

static bool is_unserved(const struct cell *cell) {
    return cell->asked > 0 && cell_failed_share(cell) >= NOT_SERVED_SHARE;
}

static bool is_served_in_the_end(const struct cell *cell) {
    return cell->settled_failed <= SETTLED_FAILURES * cell->settled_asked;
}

uint32_t judge_unserved(const struct cure_goal *goal, const struct period_cells *cells, int access) {
    uint32_t columns = 0;
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        columns |= (uint32_t)!is_served_in_the_end(&cells->cells[region][access]) << region;
    }
    return columns;
}

/* Fewer failures can change the name of a finding, although the same clients still lack service. An outage is over if
 * some regions are served, and the others not at all. */
static bool still_denies_service(const struct cure_goal *goal, const struct run_cells *cells) {
    const struct run_finding *finding = &goal->finding;
    const struct period_cells *before = &goal->report.cells.periods[finding->fact.period];
    const struct period_cells *after = &cells->periods[finding->fact.period];
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const struct cell *cell = &after->cells[region][access];
            if (is_served_in_the_end(cell) || (finding->fact.kind == FINDING_OUTAGE && cell->is_cut_off)) {
                continue;
            }
            const bool is_meant = (finding->fact.unserved >> access & 1) != 0;
            if (is_meant && (finding->fact.kind == FINDING_OUTAGE || is_unserved(&before->cells[region][access]))) {
                return true;
            }
        }
    }
    return false;
}

/* An outage also ends if only some partitions are served, while requests for the others wait as long as before. */
static bool still_holds_requests(const struct cure_goal *goal, const struct run_cells *cells) {
    const struct period_cells *after = &cells->periods[goal->finding.fact.period];
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const struct cell *cell = &after->cells[region][access];
            if (!cell->is_cut_off && isfinite(cell->p99_s) &&
                cell->p99_s > SYMPTOM_CLEARLY_LESS * goal->symptom.amount) {
                return true;
            }
        }
    }
    return false;
}

/* Whether clients lack service although no partition cuts them off. */
static bool fails_connected_clients(const struct cure_goal *goal, const struct period_cells *cells) {
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            if (cells->cells[region][access].is_cut_off && (goal->cut_off >> region & 1) == 0) {
                return true;
            }
        }
    }
    return false;
}

static bool serves_fewer(const struct cure_goal *goal, const struct run_cells *cells, uint32_t period) {
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            if (is_unserved(&cells->periods[period].cells[region][access]) &&
                !is_unserved(&goal->report.cells.periods[period].cells[region][access])) {
                return true;
            }
        }
    }
    return false;
}

static bool denies_service_in(const struct findings *findings, uint32_t period) {
    for (uint32_t i = 0; i < findings->count; i++) {
        if (finding_kinds[findings->items[i].fact.kind].denies_service && findings->items[i].fact.period == period) {
            return true;
        }
    }
    return false;
}

/* Safety is worth lost service, so then that is only part of the price. Anything else may not be paid for with it: a
 * limit on latency, for one, leaves out the requests that fail. */
static bool is_paid_with_service(const struct cure_goal *goal, const struct run_report *report,
                                 const struct run_finding *finding, bool is_own_seed) {
    if (!finding_kinds[finding->fact.kind].denies_service || judge_needed_guarantees(goal).text[0] != '\0') {
        return false;
    }
    if (goal->finding.fact.kind == FINDING_OUTAGE && finding->fact.period == goal->finding.fact.period &&
        fails_connected_clients(goal, &report->cells.periods[finding->fact.period])) {
        return true;
    }
    const bool is_new = !denies_service_in(&goal->report.findings, finding->fact.period);
    const bool is_of_goal =
        goal->finding.fact.kind == FINDING_VIOLATED || goal->finding.fact.period == finding->fact.period;
    return serves_fewer(goal, &report->cells, finding->fact.period) || (is_own_seed && is_new && is_of_goal);
}

/* ---- Runs ---- */

const struct run_finding *judge_find_again(const struct cure_goal *goal, const struct findings *findings) {
    const struct run_finding *again = findings_find_alike(findings, &goal->finding);
    return again != NULL && again->fact.is_only_in_control && !goal->finding.fact.is_only_in_control ? NULL : again;
}

/* These name the regions that they are about, so they can move. */
static bool is_of_regions(enum finding_kind kind) {
    return kind == FINDING_REGION_DOWN || kind == FINDING_READS_DOWN || kind == FINDING_WRITES_DOWN ||
           kind == FINDING_SINGLE_POINT;
}

static bool is_elsewhere(const struct finding *one, const struct finding *other) {
    return one->kind == FINDING_SINGLE_POINT ? one->places != other->places : one->regions != other->regions;
}

/* A fault that hits nothing, and a timeout that a round trip can outlast, are no cure either. */
static bool spoils_cure(const struct cure_goal *goal, const struct run_finding *finding) {
    const bool is_old = findings_find_alike(&goal->report.findings, finding) != NULL;
    if (finding->fact.kind == FINDING_IDLE_FAULT || finding->fact.kind == FINDING_SHORT_TIMEOUT) {
        return !is_old;
    }
    if ((finding->fact.form == FOUND_NO_CELEBRITY) || /* judge_pool decides that over all seeds */
        (goal->needs_trade && curable_refutes(&finding->fact, check_find("linearizable")))) {
        return false;
    }
    return is_serious(finding) && !(is_old && goal->is_named);
}

/* Clients start when the system is ready. If that is late, they miss a fault or most of the run. */
static bool misses_load(const struct run_cells *before, const struct run_cells *after) {
    double asked_before = 0, asked_after = 0;
    for (uint32_t i = 0; i < after->period_count; i++) {
        const double usual = cells_total(&before->periods[i]).asked, asked = cells_total(&after->periods[i]).asked;
        if (after->periods[i].has_happened && asked == 0 && usual >= MANY_REQUESTS) {
            return true;
        }
        if (i != NORMAL_PERIOD || after->period_count == 1) { /* without a control run, it ends at the first fault */
            asked_before += usual;
            asked_after += asked;
        }
    }
    return asked_before >= MANY_REQUESTS && asked_after < LEAST_LOAD * asked_before;
}

/* A change that only helps may keep the run's other findings, but must add no serious one, and must not move it. */
bool judge_is_harmless(const struct cure_goal *goal, const struct run_report *report, uint32_t early_faults) {
    const struct findings *findings = &report->findings;
    const bool fails_more = report->cells.overall.share > goal->report.cells.overall.share / SYMPTOM_CLEARLY_LESS &&
                            report->cells.overall.share > NOTICED_FAILURES;
    const bool may_cost_service = is_about_loss(&goal->finding) || judge_needed_guarantees(goal).text[0] != '\0' ||
                                  goal->finding.fact.kind == FINDING_NEEDLESS_FAILOVER;
    if (early_faults > goal->early_faults || misses_load(&goal->report.cells, &report->cells) ||
        (fails_more && !may_cost_service)) {
        return false;
    }
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        const bool is_new = findings_find_alike(&goal->report.findings, it) == NULL;
        if (is_new && (spoils_cure(goal, it) || (!may_cost_service && is_paid_with_service(goal, report, it, false)))) {
            return false;
        }
    }
    return true;
}

/* To ride out a stall, requests wait for the slow disk. A new disk makes the fault idle. */
static bool is_price_of_stall(const struct cure_goal *goal, const struct change *change,
                              const struct run_finding *finding) {
    if (finding->fact.kind == FINDING_IDLE_FAULT) {
        return change->ends_stall;
    }
    const bool is_of_stalls =
        goal->finding.fact.kind == FINDING_SLOW_SYNCS || goal->finding.fact.kind == FINDING_NEEDLESS_FAILOVER;
    return is_of_stalls && change->is_of_limit && finding->fact.period != NORMAL_PERIOD &&
           finding_kinds[finding->fact.kind].denies_service;
}

struct judgement judge_run(const struct cure_goal *goal, const struct change *change, const struct run_report *report,
                           struct cure_symptom symptom, uint32_t early_faults, bool is_own_seed) {
    const struct findings *findings = &report->findings;
    const struct run_finding *again = judge_find_again(goal, findings);
    const bool has_moved =
        again != NULL && is_of_regions(again->fact.kind) && is_elsewhere(&again->fact, &goal->finding.fact);
    const bool is_early = early_faults > goal->early_faults;
    const bool helps = symptom_is_lower(goal->symptom, symptom) && judge_is_harmless(goal, report, early_faults);
    const enum change_effect if_it_stays = helps ? CHANGE_HELPS : CHANGE_USELESS;
    if (again != NULL && !has_moved) {
        return judge_by(if_it_stays, again);
    }
    if (!has_moved && goal->metric == NULL && symptom.amount > 0 && symptom.amount >= goal->symptom.amount) {
        return (struct judgement){
            CHANGE_USELESS, phrase_of("%s is %s", symptom_name(goal).text, symptom_value_words(goal, symptom).text),
            FINDING_KINDS};
    }
    const struct run_finding *writes_down = findings_find(findings, FINDING_WRITES_DOWN);
    const bool gains_reads =
        goal->needs_trade && goal->finding.fact.kind == FINDING_REGION_DOWN && again == NULL && writes_down != NULL;
    if (!gains_reads && finding_kinds[goal->finding.fact.kind].denies_service &&
        still_denies_service(goal, &report->cells)) {
        return (struct judgement){if_it_stays, phrase_of("some of the same requests still fail"), FINDING_KINDS};
    }
    if (goal->finding.fact.kind == FINDING_OUTAGE && still_holds_requests(goal, &report->cells)) {
        return (struct judgement){if_it_stays, phrase_of("some requests still wait about as long"), FINDING_KINDS};
    }
    if (misses_load(&goal->report.cells, &report->cells)) {
        return (struct judgement){.effect = CHANGE_USELESS, .reason = phrase_of("the system is ready too late")};
    }
    if (is_early) {
        return (struct judgement){
            CHANGE_FALSE, phrase_of("it only delays the start: a fault strikes before the first leader is elected"),
            FINDING_KINDS};
    }
    struct judgement judgement = has_moved ? judge_by(CHANGE_TRADE, again) : cured;
    if (gains_reads) {
        judgement = judge_by(CHANGE_TRADE, writes_down);
    }
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (is_price_of_stall(goal, change, it)) {
            continue;
        }
        if (spoils_cure(goal, it)) { /* with trouble that was there before, it still helps */
            return judge_by(it->fact.level == FINDING_DOUBT ? CHANGE_USELESS : helps ? CHANGE_HELPS : CHANGE_FALSE, it);
        }
        const bool is_new_risk =
            it->fact.kind == FINDING_SINGLE_POINT && findings_find_alike(&goal->report.findings, it) == NULL;
        if (judgement.effect == CHANGE_CURES && (is_new_risk || is_paid_with_service(goal, report, it, is_own_seed))) {
            judgement = judge_by(CHANGE_TRADE, it);
        }
    }
    return judgement;
}

struct judgement judge_pool(const struct findings *pool, struct judgement so_far) {
    for (const struct run_finding *it = pool->items; it < pool->items + pool->count; it++) {
        if (so_far.effect > CHANGE_FALSE && (it->fact.form == FOUND_NO_CELEBRITY) && it->runs == pool->runs) {
            return judge_by(CHANGE_FALSE, it);
        }
    }
    return so_far;
}

/* ---- Faults that are aimed elsewhere ---- */

static uint32_t find_unserved(const struct cure_goal *goal, const struct period_cells *cells) {
    return judge_unserved(goal, cells, ACCESS_READ) | judge_unserved(goal, cells, ACCESS_WRITE);
}

/* Whether the finding to cure is about the very clients that are cut off. Then a cure has to serve such clients. */
static bool is_for_cut_off_clients(const struct cure_goal *goal) {
    const uint32_t unserved = find_unserved(goal, &goal->report.cells.periods[goal->finding.fact.period]);
    return is_of_regions(goal->finding.fact.kind) && (unserved & goal->cut_off) != 0;
}

static bool fails_many(const struct cure_goal *goal, const struct period_cells *cells, uint32_t columns) {
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        const struct cell sum = cells_sum(cells, columns & 1u << region, OUTAGE_OF_ALL);
        if (cell_failed_share(&sum) > MANY_FAILURES) {
            return true;
        }
    }
    return false;
}

const struct run_finding *judge_aimed_run(const struct cure_goal *goal, const struct run_report *report,
                                          uint32_t cut_off) {
    const struct findings *findings = &report->findings;
    const struct run_finding *again = judge_find_again(goal, findings);
    const enum finding_kind kind = goal->finding.fact.kind;
    const uint32_t counted = is_for_cut_off_clients(goal) ? UINT32_MAX : ~cut_off;
    /* Only the metrics of a loss leave out clients. For another, the service of the other clients stands in. */
    const bool counts_cut_off = again != NULL && !text_has_word(METRIC_RTO " " METRIC_RPO, goal->finding.fact.about) &&
                                kind == FINDING_VIOLATED && (cut_off & ~goal->cut_off) != 0 &&
                                judge_needed_guarantees(goal).text[0] == '\0';
    if (!finding_kinds[kind].denies_service && !counts_cut_off) {
        return again;
    }
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (!finding_kinds[it->fact.kind].denies_service ||
            (it->fact.period != goal->finding.fact.period && !counts_cut_off)) {
            continue;
        }
        const struct period_cells *cells = &report->cells.periods[it->fact.period];
        const bool is_of_share = kind == FINDING_REQUESTS_FAIL || kind == FINDING_CLIENTS_WAIT;
        const bool stays = it == again && (counted == UINT32_MAX || (is_of_share && fails_many(goal, cells, counted)));
        const bool stops_counted =
            it->fact.kind == FINDING_OUTAGE && cells_sum(cells, counted, OUTAGE_OF_ALL).asked > 0;
        if (stays || stops_counted || (find_unserved(goal, cells) & counted) != 0) {
            return it;
        }
    }
    return NULL;
}
