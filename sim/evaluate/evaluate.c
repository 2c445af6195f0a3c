#include "sim/evaluate/evaluate.h"

#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/evaluate/control_run.h"
#include "sim/judge/loss_risk.h"
#include "sim/judge/region_limits.h"
#include "sim/judge/short_limits.h"
#include "sim/run/words/names.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* Busy times are counted exactly, so few looks do. The threads and pools of services need many. */
enum { LOOKS = 200 };

static void (*const detectors[])(const struct inquiry *, struct findings *) = {
    detect_verdicts, detect_service,   detect_data,    detect_systems, detect_design,  detect_survival,
    detect_feeds,    detect_failovers, detect_machine, detect_retries, detect_scenario};

enum twin_use { TWIN_IF_AFFORDABLE, TWIN_IF_NEEDED, TWIN_NEVER };

struct accountant {
    struct run_watcher watcher; /* first, so that a look finds the rest */
    struct run *run;
    struct choice_setting setting;
    struct run_account *account;
    struct table_measuring *table;
    struct fullness_watch *fullness;
    struct backlogs *backlogs;
    struct twin twin;
    enum twin_use twin_use;
    struct twin_source source;
};

static sim_time next_look(const struct accountant *accountant) {
    const sim_time at_fullness = fullness_next(accountant->fullness), at_backlogs = backlogs_next(accountant->backlogs);
    return at_fullness < at_backlogs ? at_fullness : at_backlogs;
}

static void look(struct run_watcher *watcher) {
    struct accountant *accountant = (struct accountant *)watcher;
    if (watcher->at == fullness_next(accountant->fullness)) {
        fullness_step(accountant->fullness);
    }
    backlogs_look(accountant->backlogs);
    watcher->at = world_is_stopped(accountant->run->world) ? SIM_NEVER : next_look(accountant);
}

static struct accountant *begin(const struct scenario *scenario, const struct run_options *options,
                                const struct choice_setting *setting, bool is_compared, struct run_account *account) {
    struct accountant *it = memory_new(1, sizeof *it);
    struct run_options watching = *options;
    watching.watches_logs = true;
    if (setting != NULL) {
        it->setting = *setting;
    } else {
        choice_setting_add(&it->setting, scenario);
    }
    it->run = run_prepare(scenario, &watching);
    hit_list_watch(it->run);
    it->account = account;
    it->table = table_begin(it->run, &it->setting, is_compared, &account->cells);
    it->fullness = fullness_begin(it->run, scenario->design != NULL ? FULLNESS_MOST_LOOKS : LOOKS);
    it->backlogs = backlogs_new(it->run);
    it->watcher = (struct run_watcher){next_look(it), look};
    it->run->watcher = &it->watcher;
    return it;
}

struct run *account_prepare(const struct scenario *scenario, const struct run_options *options,
                            const struct choice_setting *setting, struct run_account *account,
                            struct accountant **accountant) {
    *accountant = begin(scenario, options, setting, false, account);
    return (*accountant)->run;
}

/* A subject stays as people type it, because scripts read it. */
static void use_names(const struct run *run, struct findings *findings) {
    for (struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        struct phrase name = it->subject;
        names_replace(run, name.text, sizeof name.text);
        if (strcmp(name.text, it->subject.text) != 0) {
            it->subject_name = name;
        }
        names_replace(run, it->detail.text, sizeof it->detail.text);
    }
}

/* Whether a backlog or one of the scenario's limits is measured against the twin. */
static bool is_twin_a_measure(const struct accountant *accountant, const struct backlog_growth *growth) {
    const struct scenario *scenario = accountant->run->scenario;
    return growth->words.text[0] != '\0' || backlogs_have_risen(accountant->backlogs) || scenario->denied.count > 0 ||
           short_limits_exist(scenario);
}

/* Trouble that only the twin has is a note. So the twin matters if the run has trouble to explain, or if nothing else
 * shows what is normal. */
static bool can_twin_matter(const struct accountant *accountant, const struct backlog_growth *growth) {
    const struct failure_shares *failures = &accountant->account->cells.overall;
    return failures->share > 0 || failures->worst_share > MANY_FAILURES || /* a few can be "no-recovery" */
           is_twin_a_measure(accountant, growth) || table_calm_start(accountant->table, accountant->run).ended == 0;
}

static bool start_shows_normal(const struct accountant *accountant) {
    enum { AMPLE_REQUESTS = 100 };
    const struct calm_start start = table_calm_start(accountant->table, accountant->run);
    return start.ended >= AMPLE_REQUESTS && start.failed == 0 && start.is_typical;
}

static bool wants_twin(const struct accountant *accountant, const struct backlog_growth *growth) {
    return accountant->twin_use == TWIN_IF_NEEDED
               ? is_twin_a_measure(accountant, growth) || !start_shows_normal(accountant)
               : accountant->twin_use == TWIN_IF_AFFORDABLE;
}

/* As in twin_repeat, only an interruption ends it early. */
static struct run_options options_of_twin(const struct run *run) {
    struct run_options options = run->options;
    options.progress = NULL;
    options.catches_assertions = false;
    return options;
}

static void carry_twin(struct accountant *accountant, struct parcel *parcel) {
    twin_carry(&accountant->twin, accountant->run, parcel);
    table_carry_twin(accountant->table, parcel);
}

sim_time account_branching_time(const struct run *run) {
    const bool can_branch = twin_is_needed(run) && run->player == NULL && !scenario_has_programs(run->scenario);
    const sim_time first = can_branch ? periods_find(run->scenario).items[0].from : 0;
    return first > 1 && first < run->scenario->duration ? first - 1 : 0;
}

void account_become_twin(struct accountant *accountant, struct text *out) {
    struct run *run = accountant->run;
    assert(world_now(run->world) == account_branching_time(run));
    run->options = options_of_twin(run);
    accountant->twin =
        twin_continue(run, accountant->backlogs, table_give_collector(accountant->table), accountant->table);
    if (accountant->twin.backlogs != NULL) {
        carry_twin(accountant, &(struct parcel){.out = out});
    }
}

void account_expect_twin(struct accountant *accountant, struct twin_source source) {
    accountant->source = source;
}

static bool fetch_twin(struct accountant *accountant) {
    struct text bytes = {0};
    const bool has_come =
        accountant->source.fetch != NULL && accountant->source.fetch(accountant->source.context, &bytes);
    if (has_come) {
        struct parcel parcel = parcel_open(bytes.bytes, bytes.length);
        carry_twin(accountant, &parcel);
        assert(parcel.at == parcel.end);
    }
    text_free(&bytes);
    return has_come;
}

static void compare_with_twin(struct accountant *accountant, struct inquiry *inquiry) {
    const struct run *run = accountant->run;
    const struct backlog_growth growth = backlogs_find_growth(accountant->backlogs, false);
    if (accountant->twin.backlogs == NULL && twin_is_needed(run) && wants_twin(accountant, &growth)) {
        inquiry->twin_obstacle = twin_obstacle(run, can_twin_matter(accountant, &growth));
        if (inquiry->twin_obstacle == NULL && !fetch_twin(accountant)) {
            accountant->twin = twin_repeat(run, &accountant->setting, accountant->table);
            inquiry->twin_obstacle = accountant->twin.backlogs == NULL ? "the second run was interrupted" : NULL;
        }
    }
    inquiry->backlog = twin_compare_backlogs(&accountant->twin, run, accountant->backlogs, growth);
}

void account_finish(struct accountant *accountant, struct fullness *kept) {
    struct run *run = accountant->run;
    struct run_account *account = accountant->account;
    struct fullness fullness = fullness_end(accountant->fullness);
    struct inquiry inquiry = {
        .run = run, .setting = &accountant->setting, .cells = &account->cells, .fullness = &fullness};
    run->watcher = NULL;
    table_take_run(accountant->table, run);
    if (run->was_stopped || world_is_stopped(run->world)) { /* the shares would be of a time that never came */
        fullness_free(&fullness);
    } else {
        compare_with_twin(accountant, &inquiry);
    }
    inquiry.has_twin = accountant->twin.backlogs != NULL;
    account->cost = inquiry.has_twin ? accountant->twin.cost : twin_cost_of(run);
    inquiry.hits = hit_list_of(run);
    inquiry.twin_hits = accountant->twin.hits;
    table_end(accountant->table, run, NULL);
    short_limits_judge(run, &account->cells);
    region_limits_judge(run, &accountant->setting, &account->cells);
    loss_risk_judge(run, &account->cells);
    findings_begin(&account->findings, run->seed);
    /* The times and the service of a script are its author's, so it has only the findings of the first detector. */
    for (size_t i = 0; i < (run->player != NULL ? 1 : sizeof detectors / sizeof detectors[0]); i++) {
        detectors[i](&inquiry, &account->findings);
    }
    use_names(run, &account->findings);
    if (levels_apply(run, &account->findings)) {
        run->verdict = VERDICT_VIOLATED;
    } else if (run->verdict == VERDICT_HOLDS && findings_count(&account->findings, FINDING_DOUBT) > 0) {
        run->verdict = VERDICT_INCONCLUSIVE;
    }
    if (run->options.names_limits) {
        culprits_name(&inquiry, account);
    }
    if (kept != NULL) {
        *kept = fullness;
    } else {
        fullness_free(&fullness);
    }
    twin_free(&accountant->twin);
    backlogs_free(accountant->backlogs);
    free(accountant);
}

void account_abandon(struct accountant *accountant) {
    struct fullness fullness = fullness_end(accountant->fullness);
    fullness_free(&fullness);
    accountant->run->watcher = NULL;
    table_abandon(accountant->table);
    twin_free(&accountant->twin);
    backlogs_free(accountant->backlogs);
    free(accountant);
}

static struct run *run_to_end(struct accountant *accountant) {
    struct run *run = accountant->run;
    if (!run->was_stopped) {
        run_until(run, run->scenario->duration);
    }
    run_conclude(run);
    account_finish(accountant, NULL);
    return run;
}

/* Call it before the first fault. */
static void branch_twin(struct accountant *accountant) {
    struct run *run = accountant->run;
    struct snapshot *snapshot = run_save(run, NULL);
    accountant->twin = twin_continue(run, backlogs_copy(accountant->backlogs),
                                     requests_begin(run, &accountant->setting), accountant->table);
    run_restore(run, snapshot);
    snapshot_free(snapshot);
}

/* A lean run cannot be saved, and an observer would see the twin too. */
struct run *account_execute(const struct scenario *scenario, const struct run_options *options,
                            const struct choice_setting *setting, struct run_account *account) {
    struct accountant *accountant = begin(scenario, options, setting, false, account);
    struct run *run = accountant->run;
    const bool can_save = !run->options.is_lean && options->watch == NULL && !options->stop_at_violation;
    const sim_time at = can_save ? account_branching_time(run) : 0;
    if (at > 0) {
        run_until(run, at);
        if (twin_is_needed(run) && twin_is_small(run, at)) {
            const struct run_options own = run->options;
            run->options = options_of_twin(run);
            branch_twin(accountant);
            run->options = own;
        }
    }
    return run_to_end(accountant);
}

struct run *account_execute_alone(const struct scenario *scenario, const struct run_options *options,
                                  const struct choice_setting *setting, struct run_account *account) {
    struct accountant *accountant = begin(scenario, options, setting, false, account);
    accountant->twin_use = TWIN_NEVER;
    return run_to_end(accountant);
}

void account_make_trial(struct accountant *accountant) {
    accountant->twin_use = TWIN_IF_NEEDED;
}

struct run *account_execute_trial(const struct scenario *scenario, const struct run_options *options,
                                  const struct choice_setting *setting, struct run_account *account) {
    struct accountant *accountant = begin(scenario, options, setting, false, account);
    account_make_trial(accountant);
    return run_to_end(accountant);
}

bool account_blames_no_fault(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->kind == FINDING_STALE_READS && it->period == NORMAL_PERIOD) { /* a short start may have none */
            return true;
        }
    }
    return findings_find(findings, FINDING_FAILS_WITHOUT_FAULT) != NULL ||
           findings_find(findings, FINDING_BACKLOG_GROWS) != NULL;
}

/* The twin branches off at the first fault. Only the end of a run shows which writes are lost, so a copy of the run
 * ends before each further fault. */
static void measure_branches(struct accountant *accountant) {
    struct run *run = accountant->run;
    const struct fault_periods periods = periods_find(run->scenario);
    for (uint32_t i = 0; i < periods.count; i++) {
        if (periods.items[i].from > 0) {
            run_until(run, periods.items[i].from - 1);
        }
        if (i == 0) {
            branch_twin(accountant);
            continue;
        }
        struct snapshot *snapshot = run_save(run, NULL);
        run_finish_measures(run);
        table_take_damage(accountant->table, run, i);
        run_restore(run, snapshot);
        snapshot_free(snapshot);
    }
}

struct run *account_execute_compared(const struct scenario *scenario, const struct run_options *options,
                                     const struct choice_setting *setting, struct run_account *account) {
    assert(!options->is_lean);
    struct accountant *accountant = begin(scenario, options, setting, true, account);
    if (!scenario_has_programs(scenario)) { /* they cannot be saved */
        measure_branches(accountant);
    }
    return run_to_end(accountant);
}

const struct run_finding *account_failure(const struct run_account *account) {
    const struct findings *findings = &account->findings;
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->level == FINDING_FAILURE && it->kind != FINDING_VIOLATED) {
            return it;
        }
    }
    return NULL;
}

bool account_judges_limits(const struct scenario *scenario) {
    return short_limits_exist(scenario) || region_limits_exist(scenario) || loss_risk_matters(scenario);
}

struct run *account_judge(const struct scenario *scenario, const struct run_options *options,
                          struct run_finding *failure) {
    *failure = (struct run_finding){.kind = FINDING_KINDS};
    struct run_account *account = memory_new(1, sizeof *account);
    struct run *run = account_execute(scenario, options, NULL, account);
    if (account_failure(account) != NULL) {
        *failure = *account_failure(account);
    }
    free(account);
    return run;
}

void account_renew_verdict(const struct run *run, struct run_account *account) {
    struct findings *again = memory_new(1, sizeof *again);
    findings_begin(again, run->seed);
    detect_verdicts(&(struct inquiry){.run = run}, again);
    for (uint32_t i = 0; i < again->count; i++) {
        if (finding_kinds[again->items[i].kind].is_fixed) { /* the others are there, perhaps with another level */
            findings_add(&account->findings, &again->items[i]);
        }
    }
    free(again);
}
