#include "sim/analysis/load/load_dial.h"

#include "sim/base/memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LEAST_OPERATIONS = 20, MOST_OPERATIONS = 2000000, MOST_CLIENTS = 100000, SET_DIGITS = 9 };

static double load_of(const struct workload_config *workload, bool counts_clients) {
    if (counts_clients) {
        return workload->arrivals == ARRIVALS_CLOSED ? workload->clients : 0;
    }
    return workload->arrivals == ARRIVALS_POISSON || workload->arrivals == ARRIVALS_UNIFORM ? workload->rate : 0;
}

static double sum_loads(const struct scenario *scenario, bool counts_clients) {
    double sum = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        sum += load_of(&scenario->workloads[i], counts_clients);
    }
    return sum;
}

#define MOST_RATE 1e9 /* operations a second in one workload: one in each nanosecond */

double load_dial_three_digits(double value) {
    char text[32];
    snprintf(text, sizeof text, "%.3g", value);
    return strtod(text, NULL);
}

struct load_dial load_dial_of(const struct scenario *scenario) {
    struct load_dial dial = {
        .scenario = scenario, .most_operations = MOST_OPERATIONS, .counts_clients = sum_loads(scenario, false) == 0};
    double operations = 0; /* at the scenario's own load */
    dial.own = sum_loads(scenario, dial.counts_clients);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        sim_time until = workload->until < scenario->duration ? workload->until : scenario->duration;
        operations += until > workload->from ? load_of(workload, false) * (double)(until - workload->from) / 1e9 : 0;
    }
    bool has_rate = operations > 0;
    dial.least = has_rate ? load_dial_three_digits(dial.own * LEAST_OPERATIONS / operations) : 1;
    dial.most = has_rate ? load_dial_three_digits(dial.own * MOST_OPERATIONS / operations) : MOST_CLIENTS;
    dial.least = dial.least < dial.own ? dial.least : dial.own;
    dial.most = dial.most < MOST_RATE ? dial.most : MOST_RATE;
    dial.most = dial.most > dial.own ? dial.most : dial.own;
    return dial;
}

void load_dial_afford(struct load_dial *dial, double operations) {
    if (!dial->counts_clients) {
        const double most = load_dial_three_digits(dial->most * operations / dial->most_operations);
        dial->most = most > dial->own ? most : dial->own;
    }
    dial->most_operations = operations;
}

bool load_dial_turns(const struct load_dial *dial, const struct workload_config *workload) {
    return load_of(workload, dial->counts_clients) > 0;
}

void load_dial_note(struct load_dial *dial, double load, uint64_t operations) {
    if (dial->counts_clients && operations > 0) {
        double affordable = (double)(uint64_t)(load * dial->most_operations / (double)operations);
        dial->most = affordable < load ? load : affordable < MOST_CLIENTS ? affordable : MOST_CLIENTS;
    }
}

double load_dial_round(const struct load_dial *dial, double load) {
    load = dial->counts_clients && load < dial->most ? (double)(uint64_t)(load + 0.5) : load_dial_three_digits(load);
    return load < dial->least ? dial->least : load > dial->most ? dial->most : load;
}

static void add_path(const struct workload_config *workload, struct text *out) {
    text_add(out, "%s%s.", workload->name[0] == '\0' ? "workload" : "workloads.", workload->name);
}

bool load_dial_setting(const struct load_dial *dial, const struct workload_config *workload, double load,
                       struct text *out) {
    double own = load_of(workload, dial->counts_clients) / dial->own * load;
    if (!load_dial_turns(dial, workload)) {
        return false;
    }
    add_path(workload, out);
    if (dial->counts_clients) {
        text_add(out, "clients=%.0f", own > 1 ? own : 1);
        return true;
    }
    text_add(out, "arrivals.%s=%.*f", workload->arrivals == ARRIVALS_POISSON ? "poisson" : "uniform", SET_DIGITS, own);
    while (out->bytes[out->length - 1] == '0') {
        out->length--;
    }
    out->length -= out->bytes[out->length - 1] == '.';
    text_add(out, "/s");
    return true;
}

struct scenario *load_dial_turn(const struct load_dial *dial, const struct model_list *models, double load,
                                uint64_t seed, struct text *errors) {
    const struct scenario *scenario = dial->scenario;
    struct text *texts = memory_new(2 * (size_t)scenario->workload_count + 1, sizeof *texts);
    const char **sets = (const char **)memory_new(2 * (size_t)scenario->workload_count + 1, sizeof *sets);
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (load_dial_setting(dial, &scenario->workloads[i], load, &texts[count])) {
            sets[count] = texts[count].bytes;
            count++;
        }
        const struct workload_config *workload = &scenario->workloads[i];
        if (load_dial_turns(dial, workload) && workload->from < dial->begins && dial->begins < workload->until) {
            add_path(workload, &texts[count]);
            text_add(&texts[count], "from=%" PRId64 "ns", dial->begins);
            sets[count] = texts[count].bytes;
            count++;
        }
    }
    if (dial->warmup > 0) {
        text_add(&texts[count], "warmup=%" PRId64 "ns", dial->warmup);
        sets[count] = texts[count].bytes;
        count++;
    }
    const struct scenario_options options = {
        .models = models, .sets = sets, .set_count = count, .has_seed = true, .seed = seed};
    struct scenario *turned =
        scenario_parse(scenario->resolved, strlen(scenario->resolved), scenario->path, &options, errors);
    for (uint32_t i = 0; i < count; i++) {
        text_free(&texts[i]);
    }
    free(texts);
    free((void *)sets);
    return turned;
}
