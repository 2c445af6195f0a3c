#include "sim/report/summary/summary_budget.h"

#include "sim/measure/clients/budget.h"

#include <math.h>

static void add_time(struct json_writer *json, const char *key, sim_time time) {
    json_put_number(json, key, time == SIM_NEVER ? NAN : (double)time / 1e9);
}

static void add_causes(const struct run *run, const struct budget *budget, struct json_writer *json) {
    json_begin_object(json, "spent_by");
    for (uint32_t i = 0; i <= run->scenario->fault_count; i++) {
        if (budget->spent_by[i] > 0) {
            json_put_number(json, i < run->scenario->fault_count ? run->scenario->faults[i].name : "",
                            budget->spent_by[i]);
        }
    }
    json_end(json);
}

static void add_budget(const struct run *run, uint32_t workload, struct json_writer *json) {
    const struct budget *budget = measures_budget(run->measures, workload);
    json_begin_object_lines(json, NULL);
    json_put_string(json, "workload", run->scenario->workloads[workload].name);
    json_put_count(json, "asked", budget->asked);
    json_put_count(json, "bad", budget->bad);
    json_begin_array(json, "left");
    for (uint32_t i = 0; i < budget->period_count; i++) {
        json_put_number(json, NULL, budget->period_left[i]);
    }
    json_end(json);
    add_causes(run, budget, json);
    json_begin_array(json, "incidents");
    for (uint32_t i = 0; i < budget->incident_count; i++) {
        const struct budget_incident *incident = &budget->incidents[i];
        json_begin_object(json, NULL);
        add_time(json, "at_s", incident->from);
        add_time(json, "until_s", incident->until);
        add_time(json, "noticed_s", incident->noticed);
        json_put_number(json, "spent", incident->spent);
        json_end(json);
    }
    json_end(json);
    json_begin_array(json, "alarms");
    for (uint32_t i = 0; i < budget->alarm_count; i++) {
        const struct budget_alarm *alarm = &budget->alarms[i];
        json_begin_object(json, NULL);
        add_time(json, "at_s", alarm->from);
        add_time(json, "until_s", alarm->until);
        add_time(json, "window_s", alarm->window);
        json_put_bool(json, "false", alarm->is_false);
        json_end(json);
    }
    json_end(json);
    json_end(json);
}

void summary_add_budgets(const struct run *run, struct json_writer *json) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        if (run->scenario->workloads[i].objective.share > 0) {
            if (count++ == 0) {
                json_begin_array_lines(json, "error_budgets");
            }
            add_budget(run, i, json);
        }
    }
    if (count > 0) {
        json_end(json);
    }
}
