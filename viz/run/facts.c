#include "viz/run/facts.h"

#include "sim/analysis/feed_facts.h"
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/measure/cut_off.h"
#include "sim/measure/evidence.h"
#include "sim/measure/feeds/fan_out.h"
#include "sim/measure/feeds/pages.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/story/service_story.h"
#include "sim/run/words/names.h"
#include "sim/scenario/places/regions.h"
#include "viz/canvas/theme.h"
#include "viz/run/additions.h"
#include "viz/run/fact_sides.h"
#include "viz/run/place_words.h"
#include "viz/run/request_marks.h"
#include "viz/run/violation/counterexample.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { STALE_BUCKETS = 800 };

/* ---- From a run ---- */

static void take_nodes(struct facts *facts, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    facts->node_count = scenario->node_count;
    facts->nodes = memory_new(facts->node_count, sizeof *facts->nodes);
    facts->system_count = scenario->system_count;
    facts->systems = memory_new(scenario->system_count, sizeof *facts->systems);
    facts->has_leader = memory_new(scenario->system_count, sizeof *facts->has_leader);
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        facts->systems[s] = scenario->systems[s].name;
        facts->has_leader[s] = scenario->systems[s].model->has_leader && scenario->systems[s].nodes > 1;
    }
    for (node_id id = 0; id < facts->node_count; id++) {
        struct fact_node *node = &facts->nodes[id];
        node->round = story_round_name(run->scenario, id);
        node->name = cluster_name(run->cluster, id);
        const struct phrase label = names_node(scenario, id);
        if (strlen(label.text) < sizeof node->label) {
            memcpy(node->label, label.text, strlen(label.text) + 1);
        }
        node->system = cluster_system_of(run->cluster, id);
        node->region = cluster_region_of(run->cluster, id);
        node->queue = cluster_queue(run->cluster, id);
        node->has_queue = node->queue.utilisation > 0;
    }
    facts->regions = scenario->network.notes != NULL ? scenario->network.notes->labels : scenario->network.regions;
    facts->network = &scenario->network;
    facts->region_count = scenario->network.region_count;
    facts->client_count = scenario->endpoint_count - scenario->node_count;
    facts->client_regions = run->cluster_config.client_regions;
}

/* The name of a reply begins with that of its request. */
static void add_message(struct facts *facts, const char *name, uint32_t first) {
    struct fact_message message = {.name = name};
    uint32_t families = 0;
    for (uint32_t i = 0; i < facts->message_count; i++) {
        const struct fact_message *other = &facts->messages[i];
        families = other->family >= families ? other->family + 1 : families;
        if (strcmp(other->name, name) == 0) {
            return;
        }
    }
    message.family = families;
    for (uint32_t i = first; i < facts->message_count && !message.is_answer; i++) {
        if (strncmp(name, facts->messages[i].name, strlen(facts->messages[i].name)) == 0) {
            message.family = facts->messages[i].family;
            message.is_answer = true;
        }
    }
    facts->messages = memory_resize(facts->messages, facts->message_count + 1, sizeof *facts->messages);
    facts->messages[facts->message_count++] = message;
}

static void take_messages(struct facts *facts, const struct scenario *scenario) {
    add_message(facts, "request", 0);
    add_message(facts, "reply", 0);
    facts->messages[1].family = 0;
    facts->messages[1].is_answer = true;
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        const struct message_type *type = scenario->systems[s].model->messages;
        for (uint32_t first = facts->message_count; type != NULL && type->name != NULL; type++) {
            add_message(facts, type->name, first);
        }
    }
}

/* A fault that takes out one region has its name, as in the table of service. */
static struct phrase words_of_fault(const struct run *run, const struct fault_occurrence *occurrence) {
    const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
    const bool isolates = fault->kind == FAULT_PARTITION && fault->form == PARTITION_ISOLATE;
    const struct selector_group victims = isolates ? fault->groups[0] : fault->targets;
    if ((isolates || fault->kind == FAULT_CRASH) && victims.count == 1 && victims.members[0].kind == SELECT_REGION) {
        return phrase_of("%s is %s", run->scenario->network.regions[victims.members[0].index],
                         isolates ? "cut off" : "down");
    }
    return fault_event_words(run, occurrence);
}

static void take_faults(struct facts *facts, const struct run *run) {
    facts->fault_count = cluster_occurrence_count(run->cluster);
    facts->faults = memory_new(facts->fault_count, sizeof *facts->faults);
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
        sim_time end = occurrence->end < run->scenario->duration ? occurrence->end : run->scenario->duration;
        facts->faults[i] = (struct fact_fault){.name = fault->name,
                                               .kind = fault->kind,
                                               .from = occurrence->start,
                                               .until = end,
                                               .touched = fault_touched_total(fault, occurrence),
                                               .cuts = occurrence->cuts,
                                               .client_cuts = occurrence->client_cuts};
        for (uint32_t k = 0; k < occurrence->target_count && occurrence->cuts != NULL; k++) {
            facts->faults[i].hit |=
                occurrence->targets[k] < facts->node_count ? UINT64_C(1) << occurrence->targets[k] : 0;
        }
        snprintf(facts->faults[i].words, sizeof facts->faults[i].words, "%.95s", words_of_fault(run, occurrence).text);
        names_replace(run, facts->faults[i].words, sizeof facts->faults[i].words);
        story_touched(fault, occurrence, true, facts->faults[i].what, sizeof facts->faults[i].what);
    }
}

static void take_absences(struct facts *facts, const struct run *run) {
    const struct absence *absences = load_absences(run->load, &facts->absence_count);
    facts->absences = memory_new((size_t)facts->absence_count + 1, sizeof *facts->absences);
    for (uint32_t i = 0; i < facts->absence_count; i++) {
        facts->absences[i] =
            (struct fact_absence){.name = cluster_name(run->cluster, absences[i].consumer),
                                  .from = absences[i].from,
                                  .until = absences[i].until < facts->duration ? absences[i].until : facts->duration};
    }
}

static void take_stale_reads(struct facts *facts, const struct run *run) {
    sim_time width = 1; /* a power of ten, so that slices with round lengths consist of whole buckets */
    while (width * 10 * STALE_BUCKETS <= facts->duration) {
        width *= 10;
    }
    uint32_t count = 0;
    struct series_bucket *buckets = measures_series(run->measures, width, &count);
    facts->stale = memory_new(count, sizeof *facts->stale);
    facts->stale_count = count;
    for (uint32_t i = 0; i < count; i++) {
        facts->stale[i] = buckets[i].stale_reads;
    }
    free(buckets);
}

void facts_take_consistency(struct facts *facts, const struct scenario *scenario, fact_metric metric,
                            const void *context) {
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *workload = &scenario->workloads[w];
        if (workload->after_count == 0 || facts->consistency != NULL) {
            continue;
        }
        facts->consistency = memory_new(workload->after_count, sizeof *facts->consistency);
        for (uint32_t i = 0; i < workload->after_count; i++) {
            char name[128], offset[48];
            units_write_duration(offset, sizeof offset, workload->after[i]);
            snprintf(name, sizeof name, "%s%sconsistency.at.%s", workload->name, workload->name[0] != '\0' ? "/" : "",
                     offset);
            double share;
            if (metric(context, name, &share)) {
                facts->consistency[facts->consistency_count++] =
                    (struct fact_point){fact_seconds(workload->after[i]), share};
            }
        }
    }
}

void facts_take_staleness(struct facts *facts, fact_metric metric, const void *context) {
    facts->has_stale_share = metric(context, "read.stale.share", &facts->stale_share);
    facts->has_staleness = metric(context, "read.staleness.p99", &facts->staleness_p99_s) &&
                           metric(context, "read.staleness.max", &facts->staleness_most_s);
    if (!metric(context, "read.versions_behind.max", &facts->versions_most)) {
        facts->versions_most = 0;
    }
}

static bool metric_of_run(const void *context, const char *name, double *value) {
    const struct run *run = context;
    return measures_value(run->measures, name, measures_find_window(run->measures, "all"), value);
}

static void take_load(struct facts *facts, const struct scenario *scenario) {
    facts->phase_count = scenario->phase_count;
    facts->phases = memory_new(scenario->phase_count, sizeof *facts->phases);
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        const struct phase_config *phase = &scenario->phases[i];
        facts->phases[i] = (struct fact_phase){phase->name, phase->at, phase->at + phase->length};
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        sim_time until = scenario->workloads[i].until;
        until = until < scenario->duration ? until : scenario->duration;
        facts->load_ends = until > facts->load_ends ? until : facts->load_ends;
    }
}

struct facts *facts_of_prepared(const struct run *run) {
    struct facts *facts = memory_new(1, sizeof *facts);
    const struct scenario *scenario = run->scenario;
    facts->title = scenario->title;
    facts->has_services = scenario->design != NULL;
    facts->is_script = scenario->script != NULL;
    facts->question = scenario->question;
    facts->seed = run->seed;
    facts->duration = scenario->duration;
    facts->warmup = scenario->warmup;
    facts->verdict = result_verdict(run->result);
    take_nodes(facts, run);
    take_messages(facts, scenario);
    take_load(facts, scenario);
    return facts;
}

static void take_violation(struct facts *facts, const struct run *run) {
    const struct run_check *check = run_explained_violation(run);
    facts->has_violation = check != NULL;
    facts->violation = check != NULL ? &check->result : NULL;
}

static void take_budgets(struct facts *facts, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    facts->budgets = memory_new(scenario->workload_count, sizeof *facts->budgets);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        if (workload->objective.share > 0) {
            facts->budgets[facts->budget_count++] =
                (struct fact_budget){.budget = measures_budget(run->measures, i),
                                     .objective = &workload->objective,
                                     .whose = scenario->workload_count > 1 ? workload->name : NULL};
        }
    }
}

static bool is_used_by_a_system(const struct scenario *scenario, uint32_t system) {
    bool is_used = false;
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        for (uint32_t i = 0; i < scenario->systems[s].use_count; i++) {
            is_used = is_used || scenario->systems[s].uses[i].system == system;
        }
    }
    return is_used;
}

bool fact_is_real_server(const struct scenario *scenario, uint32_t system) {
    bool is_target = false;
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        is_target = is_target || scenario->workloads[w].target == system;
    }
    return strcmp(scenario->systems[system].model->name, "program") == 0 && !is_target &&
           !is_used_by_a_system(scenario, system);
}

static void take_inner_work(struct facts *facts, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    const double seconds = fmax(fact_seconds(run->ended), 1e-9);
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        const struct system_config *system = &scenario->systems[s];
        const bool is_server = fact_is_real_server(scenario, s), is_used = is_used_by_a_system(scenario, s);
        for (node_id id = system->first_node; id < system->first_node + system->nodes; id++) {
            facts->nodes[id].is_inner = is_server || is_used;
            facts->nodes[id].rate = is_server ? (double)NAN : (double)cluster_served(run->cluster, id) / seconds;
        }
    }
}

static void take_leaderships(struct facts *facts, const struct run *run) {
    facts->leaderships = memory_new(measures_leadership_count(run->measures), sizeof *facts->leaderships);
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *leadership = measures_leadership(run->measures, i);
        if (run->scenario->systems[facts->nodes[leadership->leader].system].nodes > 1) {
            facts->leaderships[facts->leadership_count++] = *leadership;
        }
    }
    facts->was_led = facts->leadership_count > 0;
}

static void take_fan_out(struct facts *facts, const struct run *run) {
    const uint32_t system = run_called_system(run, 0);
    if (system != UINT32_MAX && system_is_feed(&run->scenario->systems[system])) {
        facts->fan_out = memory_new(1, sizeof *facts->fan_out);
        *facts->fan_out = fan_out_measure(run->measures, system, measures_find_window(run->measures, "all"), SIM_NEVER);
        facts->fan_out_threshold = feed_threshold(&run->scenario->systems[system]);
    }
}

static struct facts *facts_of_events(struct run *run) {
    struct facts *facts = facts_of_prepared(run);
    take_faults(facts, run);
    take_absences(facts, run);
    take_leaderships(facts, run);
    facts->operations = load_history(run->load)->operations;
    facts->operation_count = load_history(run->load)->count;
    take_violation(facts, run);
    story_tell_as(run, &(struct story_wish){.is_plain = true}, &facts->story);
    return facts;
}

struct facts *facts_of_preview(struct run *run) {
    struct facts *facts = facts_of_events(run);
    facts->marks = request_marks_of_run(run, facts);
    for (uint32_t i = 0; facts->marks != NULL && i < facts->marks->stop_count; i++) {
        struct lane_stop *stop = &facts->marks->stops[i];
        stop->is_unfinished = stop->from_s + stop->length_s > fact_seconds(world_now(run->world) - SIM_SECOND / 2);
    }
    return facts;
}

struct facts *facts_of_run(struct run *run) {
    struct facts *facts = facts_of_events(run);
    facts_take_hanging(facts);
    take_inner_work(facts, run);
    FOR_ADDITIONS(it, picture_additions, add_to_facts) {
        (*it)->add_to_facts(facts, run);
    }
    take_stale_reads(facts, run);
    facts_take_staleness(facts, metric_of_run, run);
    facts_take_consistency(facts, run->scenario, metric_of_run, run);
    facts_take_pacelc(facts, run);
    facts->sides = fact_sides_of(run);
    facts->marks = request_marks_of_run(run, facts);
    facts->pages = measures_pages(run->measures)->count > 0 ? measures_pages(run->measures) : NULL;
    take_fan_out(facts, run);
    take_budgets(facts, run);
    facts->log = outside_log(run->cluster);
    return facts;
}

void facts_take_report(struct facts *facts, const struct run *run, const struct run_report *report) {
    service_story_tell(run, report, (struct story_wish){.is_plain = true}, &facts->story);
    facts->report = report;
    facts->findings = &report->findings;
    if (facts->marks != NULL) {
        request_marks_describe(facts->marks, run->scenario, &report->cells);
    }
}

void facts_take_counterexample(struct facts *facts, const struct counterexample *it) {
    if (it != NULL && it->story.count > 0) {
        facts->story = it->story;
        place_words_in_story(facts, facts->story.lines, facts->story.count);
    }
}

void facts_free(struct facts *facts) {
    if (facts != NULL) {
        free(facts->systems);
        free(facts->fan_out);
        free(facts->has_leader);
        free(facts->nodes);
        free(facts->faults);
        free(facts->phases);
        free(facts->absences);
        free(facts->leaderships);
        free(facts->stale);
        free(facts->consistency);
        free(facts->messages);
        free(facts->budgets);
        free(facts->course);
        fact_sides_free(facts->sides);
        request_marks_free(facts->marks);
        free(facts);
    }
}

/* ---- Shared by several charts ---- */

double fact_seconds(sim_time time) {
    return (double)time / 1e9;
}

enum fact_group fact_group_of(const struct facts *facts, const struct operation *operation) {
    for (uint32_t i = 0; operation->kind == OP_REQUEST && operation->offset > 0 && i < facts->endpoint_count; i++) {
        if (facts->endpoints[i].number == operation->offset || facts->endpoints[i].number == 0) {
            return (enum fact_group)(GROUP_FIRST_ENDPOINT + i);
        }
    }
    return operation_kinds[operation->kind].reads ? GROUP_READS : GROUP_WRITES;
}

enum ink fact_group_ink(enum fact_group group) {
    static const enum ink inks[GROUP_COUNT] = {INK_BLUE, INK_ORANGE, INK_INDIGO, INK_BROWN,
                                               INK_TEAL, INK_OLIVE,  INK_SKY,    INK_FAINT};
    return inks[group];
}

const char *fact_group_name(const struct facts *facts, enum fact_group group) {
    if (group >= GROUP_FIRST_ENDPOINT) {
        return facts->endpoints[group - GROUP_FIRST_ENDPOINT].name;
    }
    bool seen[OPERATION_COUNT] = {false};
    uint32_t kinds = 0;
    uint8_t last = OP_WRITE;
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        uint8_t kind = facts->operations[i].kind;
        if (fact_group_of(facts, &facts->operations[i]) == group && !seen[kind]) {
            seen[kind] = true;
            last = kind;
            kinds++;
        }
    }
    const struct operation_description *only = &operation_kinds[last];
    const char *name = only->title != NULL ? only->title : only->plural;
    return kinds == 0 ? NULL : kinds == 1 ? name : group == GROUP_READS ? "reads" : "writes";
}

struct sample *fact_latencies(const struct facts *facts, enum fact_group group, bool with_warmup, size_t *count) {
    const uint32_t most = group < GROUP_FIRST_ENDPOINT + facts->endpoint_count ? facts->operation_count : 0;
    struct sample *samples = memory_new(most, sizeof *samples);
    *count = 0;
    for (uint32_t i = 0; i < most; i++) {
        const struct operation *operation = &facts->operations[i];
        if (operation->outcome == OUTCOME_OK && evidence_is_asked(operation->kind) &&
            fact_group_of(facts, operation) == group && (with_warmup || operation->invoked >= facts->warmup)) {
            samples[(*count)++] = (struct sample){fact_seconds(operation->invoked),
                                                  fact_seconds(operation->completed - operation->invoked)};
        }
    }
    return samples;
}

void facts_take_hanging(struct facts *facts) {
    int64_t *times = memory_new(facts->operation_count, sizeof *times);
    uint32_t count = 0;
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        const struct operation *it = &facts->operations[i];
        if (evidence_is_asked(it->kind) && it->outcome == OUTCOME_OK) {
            times[count++] = it->completed - it->invoked;
        }
    }
    sort_integers(times, count);
    const sim_time median = count > 0 ? times[(count - 1) / 2] : 0;
    const sim_time longest = count > 0 ? times[count - 1] : 0;
    facts->hangs_before = facts->duration - (sim_time)cut_off_patience((double)median, (double)longest);
    free(times);
}

static uint32_t column_of(sim_time at, sim_time from, sim_time until, uint32_t columns) {
    const double place = (double)(at - from) / (double)(until - from) * columns;
    return place < columns ? (uint32_t)place : columns - 1;
}

struct fact_outcomes *fact_outcomes(const struct facts *facts, sim_time from, sim_time until, uint32_t columns) {
    struct fact_outcomes *outcomes = memory_new(columns, sizeof *outcomes);
    const struct request_marks *marks = facts->marks;
    const uint32_t end = marks != NULL ? request_marks_first_from(marks, facts->begins + until) : 0;
    for (uint32_t i = marks != NULL ? request_marks_first_from(marks, facts->begins + from) : 0; i < end; i++) {
        const struct request_mark *mark = &marks->items[i];
        struct fact_outcomes *column = &outcomes[column_of(mark->invoked - facts->begins, from, until, columns)];
        column->ok += mark->outcome == MARK_SERVED ? mark->weight : 0;
        column->failed += mark->outcome == MARK_FAILED ? mark->weight : 0;
        column->waited += mark->outcome == MARK_WAITED ? mark->weight : 0;
    }
    return outcomes;
}

static sim_time end_of(struct slices slices) {
    return (sim_time)(slices.seconds * slices.count * 1e9 + 0.5);
}

double *fact_success_rates(const struct facts *facts, struct slices slices) {
    double *rates = memory_new(slices.count, sizeof *rates);
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        const struct operation *it = &facts->operations[i];
        if (evidence_is_asked(it->kind) && it->outcome == OUTCOME_OK && it->completed >= 0 &&
            it->completed <= end_of(slices)) {
            rates[column_of(it->completed, 0, end_of(slices), slices.count)]++;
        }
    }
    for (uint32_t c = 0; c < slices.count; c++) { /* the last may be shorter than the others */
        rates[c] /= slice_length(slices, c, fact_seconds(facts->duration));
    }
    return rates;
}

double *fact_stale_rates(const struct facts *facts, struct slices slices) {
    double *rates = memory_new(slices.count, sizeof *rates), duration = fact_seconds(facts->duration);
    for (uint32_t i = 0; i < facts->stale_count; i++) {
        uint32_t slice = (uint32_t)((i + 0.5) / facts->stale_count * duration / slices.seconds);
        rates[slice < slices.count ? slice : slices.count - 1] += facts->stale[i];
    }
    for (uint32_t c = 0; c < slices.count; c++) { /* the last may be shorter than the others */
        rates[c] /= slice_length(slices, c, duration);
    }
    return rates;
}

const char *fact_verdict(const struct facts *facts, enum ink *ink) {
    static const char *const texts[] = {
        [VERDICT_HOLDS] = "HOLDS", [VERDICT_VIOLATED] = "VIOLATED", [VERDICT_INCONCLUSIVE] = "INCONCLUSIVE"};
    static const enum ink inks[] = {
        [VERDICT_HOLDS] = INK_GREEN, [VERDICT_VIOLATED] = INK_VERMILION, [VERDICT_INCONCLUSIVE] = INK_ORANGE};
    if (fact_verdict_note(facts) != NULL) {
        *ink = inks[VERDICT_VIOLATED];
        return "VIOLATED, as expected";
    }
    const bool has_warning = facts->findings != NULL && findings_count(facts->findings, FINDING_WARNING) > 0;
    *ink = facts->verdict == VERDICT_HOLDS && has_warning ? INK_ORANGE : inks[facts->verdict];
    return texts[facts->verdict];
}

const char *fact_verdict_note(const struct facts *facts) {
    return facts->verdict == VERDICT_HOLDS && facts->has_violation ? "violated, as expected" : NULL;
}

struct fact_outcomes *fact_slice_outcomes(const struct facts *facts, struct slices slices) {
    return fact_outcomes(facts, 0, end_of(slices), slices.count);
}

const char *fact_fault_label(const struct fact_fault *fault) {
    return fault->words[0] != '\0' ? fault->words : fault->name;
}

bool fact_is_moment(const struct fact_fault *fault) {
    return fault->until <= fault->from;
}

bool fact_makes_sides(const struct fact_fault *fault, uint64_t among, uint64_t *behind) {
    if (fault->cuts == NULL || among == 0) {
        return false;
    }
    const uint64_t far = fault->cuts[__builtin_ctzll(among)] & among, near = among & ~far;
    for (uint64_t left = among; left != 0; left &= left - 1) {
        const int node = __builtin_ctzll(left);
        if ((fault->cuts[node] & among) != ((far >> node & 1) != 0 ? near : far)) {
            return false;
        }
    }
    if ((fault->hit & among) == far || (far != 0 && (fault->hit & among) == near)) {
        *behind = fault->hit & among;
    } else {
        *behind = __builtin_popcountll(far) <= __builtin_popcountll(near) ? far : near;
    }
    return true;
}

const char *fact_node_name(const struct facts *facts, node_id node) {
    assert(node < facts->node_count);
    return facts->nodes[node].label[0] != '\0' ? facts->nodes[node].label : facts->nodes[node].name;
}

const char *fact_round_name(const struct facts *facts, node_id node) {
    return node < facts->node_count && facts->nodes[node].round != NULL ? facts->nodes[node].round : "term";
}
