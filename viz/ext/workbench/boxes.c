#include "viz/ext/workbench/boxes.h"

#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/ext/services/design/journal.h"
#include "sim/report/design/fault_words.h"
#include "sim/run/words/names.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NODES = 64 }; /* listed in one box */

struct face {
    struct phrase number, detail;
    bool is_bad;
};

/* ---- Times and hits in the second of the glance ---- */

struct times {
    double *seconds;
    size_t count;
};

static void add_time(struct times *times, const struct architecture *architecture, sim_time began, sim_time ended) {
    if (ended > architecture->from && ended <= architecture->until) {
        times->seconds = memory_grow(times->seconds, times->count, sizeof *times->seconds);
        times->seconds[times->count++] = fact_seconds(ended - began);
    }
}

/* Frees the times. NAN: there are none. */
static double p99_of(struct times times) {
    if (times.count == 0) {
        return NAN;
    }
    sort_numbers(times.seconds, times.count);
    const double p99 = quantile_at(times.seconds, times.count, 0.99);
    free(times.seconds);
    return p99;
}

static double p99_of_users(const struct glance *glance, uint32_t workload) {
    const struct history *history = load_history(glance->run->load);
    struct times times = {0};
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked <= glance->architecture->until; i++) {
        const struct operation *it = &history->operations[i];
        if (it->workload == workload && time_series_counts(glance->run, it) &&
            measures_is_served(glance->run->measures, it)) {
            add_time(&times, glance->architecture, it->invoked, it->completed);
        }
    }
    return p99_of(times);
}

static double p99_of_service(const struct glance *glance, uint32_t system) {
    const struct journal *journal = journal_of(glance->run->cluster);
    struct times times = {0};
    for (uint32_t i = 0; journal != NULL && journal->design->services[system] != NULL && i < journal->task_count &&
                         journal->tasks[i].arrived <= glance->architecture->until;
         i++) {
        const struct task_record *it = &journal->tasks[i];
        if (it->origin == TASK_CALLED && it->id != 0 && journal->design->handlers[it->handler].system == system &&
            (it->result == RESULT_OK || it->result == RESULT_REJECTED)) {
            add_time(&times, glance->architecture, it->arrived, it->ended);
        }
    }
    return p99_of(times);
}

static bool model_value(const struct glance *glance, uint32_t system, const char *metric, double *value) {
    const struct interval second = {glance->architecture->from, glance->architecture->until + 1};
    const char *model = glance->systems[system].part->model;
    return glance->run->ended > 0 && strncmp(metric, model, strlen(model)) == 0 && metric[strlen(model)] == '.' &&
           measures_value_of(glance->run->measures, system, metric, &(struct window){.intervals = &second, .count = 1},
                             value);
}

static uint32_t first_step_after(const struct journal *journal, sim_time at) {
    uint32_t low = 0, high = journal != NULL ? journal->step_count : 0;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (journal->steps[middle].began <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* A store is a cache if steps that read from it do something about a miss. NAN: it is none, or had no reads. */
static double hits_of(const struct glance *glance, uint32_t system) {
    const struct journal *journal = journal_of(glance->run->cluster);
    double hits = 0, reads = 0;
    for (uint32_t i = first_step_after(journal, glance->architecture->from);
         journal != NULL && i < journal->step_count && journal->steps[i].began <= glance->architecture->until; i++) {
        const struct step_record *it = &journal->steps[i];
        const struct design_step *step = &journal->design->steps[it->step];
        if (step->kind == STEP_READ && step->other.count > 0 && it->ended != SIM_NEVER &&
            journal->design->tables[step->table].system == system) {
            reads++;
            hits += it->value != 0;
        }
    }
    if (reads > 0) {
        return hits / reads;
    }
    return model_value(glance, system, "cache.hit.share.mean", &hits) ||
                   model_value(glance, system, "feed.hit.share.mean", &hits)
               ? hits
               : NAN;
}

/* ---- Users ---- */

static struct phrase rate_words(double rate) {
    return phrase_of("%s/s", phrase_count(rate >= 10 ? round(rate) : round(rate * 10) / 10).text);
}

static const char *part_name(const struct workload_config *workload) {
    return workload->name[0] != '\0' ? workload->name : "clients";
}

/* NULL: the workload is idle. */
static const struct architecture_call *call_of_users(const struct glance *glance, uint32_t workload) {
    const struct architecture *architecture = glance->architecture;
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        const struct architecture_call *call = &architecture->calls[i];
        if (call->from < glance->first_system &&
            strcmp(architecture->parts[call->from].name, part_name(&glance->run->scenario->workloads[workload])) == 0) {
            return call->rate > 0 || call->waiting > 0 ? call : NULL;
        }
    }
    return NULL;
}

static struct face face_of_users(const struct glance *glance, uint32_t workload, double slow_s) {
    const struct architecture_call *call = call_of_users(glance, workload);
    if (call == NULL) {
        return (struct face){phrase_of("0/s"), phrase_of("no requests"), false};
    }
    const struct phrase rate = rate_words(call->rate),
                        succeed = phrase_of("%s succeed", phrase_share(architecture_succeeded(call)).text);
    const double p99 = p99_of_users(glance, workload);
    if (architecture_fails(call) || (call->stuck > 0 && !architecture_waits(call))) {
        return (struct face){succeed, phrase_of("of %s", rate_words(call->begun > 0 ? call->begun : call->rate).text),
                             true};
    }
    if (architecture_waits(call)) {
        return (struct face){phrase_of("%s wait", phrase_count(call->waiting).text),
                             phrase_of("%s get a reply", rate.text), true};
    }
    if (p99 >= slow_s) {
        return (struct face){phrase_of("p99 %s", phrase_seconds(p99).text), rate, true};
    }
    const double rejected = glance->architecture->parts[call->from].rejected;
    if (rejected > 0) {
        return (struct face){rate, phrase_of("%s rejected", phrase_share(rejected).text), false};
    }
    return (struct face){rate, call->rate > 0 ? succeed : phrase_of("no reply yet"), false};
}

/* ---- Systems ---- */

static struct phrase usual_detail(const struct glance *glance, uint32_t index) {
    const struct glance_system *it = &glance->systems[index];
    if (it->fault != NULL) {
        return fault_state_words(glance->run, it->fault);
    }
    if (it->part->most_busy >= fmax(0.5, 1.5 * it->part->busy)) { /* the mean would hide it */
        return phrase_of("%s is %.0f%% busy", names_node(glance->run->scenario, it->part->busiest).text,
                         100 * fmin(it->part->most_busy, 1));
    }
    if (it->part->busy >= (it->leader != NODE_NONE ? 0.2 : 0.005)) {
        return phrase_of("%.0f%% of the cores busy", 100 * fmin(it->part->busy, 1));
    }
    if (it->leader != NODE_NONE) {
        return phrase_of("%s leads", names_node(glance->run->scenario, it->leader).text);
    }
    return phrase_of("%s", "");
}

static bool find_trouble(const struct glance *glance, uint32_t index, struct face *face) {
    const struct glance_system *it = &glance->systems[index];
    const bool is_cause = architecture_is_cause(glance->architecture, glance->first_system + index);
    double behind;
    *face = (struct face){.detail = usual_detail(glance, index), .is_bad = true};
    if (it->working == 0) {
        face->number = phrase_of(glance->nodes[it->part->first_node] == NODE_IS_DOWN ? "down" : "paused");
        face->detail =
            it->waiting >= 1
                ? phrase_fill("{} {call waits|calls wait}", phrase_count(it->waiting).text, it->waiting < 2, "")
                : phrase_of("since %s", phrase_clock(it->fault != NULL ? it->fault->start : 0).text);
    } else if (it->lacks_leader) {
        face->number = phrase_of("no leader");
    } else if (it->has_backlog) {
        face->number = phrase_of("%s wait", phrase_count(it->backlog).text);
        face->detail = phrase_of("backlog since %s, %s", phrase_clock(it->backlog_since).text,
                                 it->backlog < it->backlog_before ? "shrinking" : "growing");
    } else if (it->part->is_saturated) {
        face->number = phrase_of("%.0f%% busy", 100 * fmin(it->part->busy, 1));
        face->detail = it->has_waiting ? phrase_of("%s calls wait", phrase_count(it->waiting).text)
                                       : phrase_of("at %s", rate_words(it->asked).text);
    } else if (it->failed >= 0.01) {
        face->number = phrase_of("%s fail", phrase_share(it->failed).text);
        face->is_bad = is_cause;
    } else if (it->has_waiting) {
        face->number = phrase_of("%s wait", phrase_count(it->waiting).text);
        face->is_bad = is_cause;
    } else if ((model_value(glance, index, "queue.depth.max", &behind) ||
                model_value(glance, index, "log.lag.max", &behind)) &&
               journal_of(glance->run->cluster) == NULL && behind >= fmax(10, it->asked / 2)) {
        face->number = phrase_of("%s wait", phrase_count(behind).text);
    } else {
        return false;
    }
    return true;
}

static struct face face_of_system(const struct glance *glance, uint32_t index, double slow_s) {
    const struct glance_system *it = &glance->systems[index];
    struct face face;
    if (find_trouble(glance, index, &face)) {
        return face;
    }
    const double hits = hits_of(glance, index), p99 = p99_of_service(glance, index);
    const struct phrase rate = rate_words(it->asked > 0 ? it->asked : it->part->served);
    face.is_bad = p99 >= slow_s;
    if (!isnan(hits)) {
        face.number = phrase_of("%s hits", phrase_share(hits).text);
    } else if (!isnan(p99)) {
        face.number = phrase_of("p99 %s", phrase_seconds(p99).text);
    } else {
        face.number = rate;
        return face;
    }
    face.detail = face.detail.text[0] != '\0' ? face.detail : rate;
    return face;
}

/* ---- JSON ---- */

static void begin_box(struct json_writer *json, const char *id, const struct face *face) {
    json_begin_object(json, id);
    json_put_string(json, "number", face->number.text);
    json_put_string(json, "detail", face->detail.text);
    json_put_string(json, "tone", face->is_bad ? "bad" : "plain");
    json_begin_array(json, "nodes");
}

static void put_arrow(struct json_writer *json, const char *from, const char *to,
                      const struct architecture_call *call) {
    json_begin_object(json, phrase_of("%s>%s", from, to).text);
    json_put_number(json, "rate", round(call->rate * 100) / 100);
    json_put_number(json, "failing", architecture_fails(call) ? round(call->failed * 1000) / 1000 : 0);
    json_put_number(json, "waiting", architecture_waits(call) ? call->waiting : 0);
    json_put_string(json, "words",
                    architecture_waits(call) ? phrase_of("%s wait", phrase_count(call->waiting).text).text
                                             : rate_words(call->rate).text);
    json_end(json);
}

static void put_arrows(const struct glance *glance, struct json_writer *json) {
    const struct architecture *architecture = glance->architecture;
    const struct scenario *scenario = glance->run->scenario;
    json_begin_object(json, "arrows");
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct architecture_call *call = call_of_users(glance, i);
        put_arrow(json, phrase_of("users:%u", i).text, scenario->systems[scenario->workloads[i].target].name,
                  call != NULL ? call : &(struct architecture_call){0});
    }
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        const struct architecture_call *call = &architecture->calls[i];
        if (call->from >= glance->first_system) {
            put_arrow(json, architecture->parts[call->from].name, architecture->parts[call->to].name, call);
        }
    }
    json_end(json);
}

void boxes_put(const struct glance *glance, double slow_s, struct json_writer *json) {
    static const char *const states[] = {[NODE_IS_UP] = "up",   [NODE_IS_LEADER] = "leader", [NODE_IS_SLOW] = "slow",
                                         [NODE_IS_CUT] = "cut", [NODE_IS_PAUSED] = "slow",   [NODE_IS_DOWN] = "down"};
    const struct scenario *scenario = glance->run->scenario;
    json_begin_object(json, "boxes");
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct face face = face_of_users(glance, i, slow_s);
        begin_box(json, phrase_of("users:%u", i).text, &face);
        json_end(json);
        json_end(json);
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        const struct face face = face_of_system(glance, i, slow_s);
        begin_box(json, system->name, &face);
        for (uint32_t node = 0; node < system->nodes && node < MOST_NODES; node++) {
            json_put_string(json, NULL, states[glance->nodes[system->first_node + node]]);
        }
        json_end(json);
        json_end(json);
    }
    json_end(json);
    put_arrows(glance, json);
}
