#include "sim/run/summary_budget.h"

#include "sim/measure/budget.h"

#include <math.h>

static void add_time(struct text *out, const char *before, const char *key, sim_time time) {
    text_add(out, "%s\"%s\": ", before, key);
    text_add_json_number(out, time == SIM_NEVER ? NAN : (double)time / 1e9);
}

static void add_causes(const struct run *run, const struct budget *budget, struct text *out) {
    const char *separator = "";
    text_add(out, "\"spent_by\": {");
    for (uint32_t i = 0; i <= run->scenario->fault_count; i++) {
        if (budget->spent_by[i] > 0) {
            text_add(out, "%s", separator);
            text_add_json(out, i < run->scenario->fault_count ? run->scenario->faults[i].name : "");
            text_add(out, ": ");
            text_add_json_number(out, budget->spent_by[i]);
            separator = ", ";
        }
    }
    text_add(out, "}");
}

static void add_budget(const struct run *run, uint32_t workload, struct text *out) {
    const struct budget *budget = measures_budget(run->measures, workload);
    text_add(out, "\n    {\"workload\": ");
    text_add_json(out, run->scenario->workloads[workload].name);
    text_add(out, ", \"asked\": %llu, \"bad\": %llu, \"left\": [", (unsigned long long)budget->asked,
             (unsigned long long)budget->bad);
    for (uint32_t i = 0; i < budget->period_count; i++) {
        text_add(out, "%s", i == 0 ? "" : ", ");
        text_add_json_number(out, budget->period_left[i]);
    }
    text_add(out, "], ");
    add_causes(run, budget, out);
    text_add(out, ",\n     \"incidents\": [");
    for (uint32_t i = 0; i < budget->incident_count; i++) {
        const struct budget_incident *incident = &budget->incidents[i];
        add_time(out, i == 0 ? "{" : ", {", "at_s", incident->from);
        add_time(out, ", ", "until_s", incident->until);
        add_time(out, ", ", "noticed_s", incident->noticed);
        text_add(out, ", \"spent\": ");
        text_add_json_number(out, incident->spent);
        text_add(out, "}");
    }
    text_add(out, "],\n     \"alarms\": [");
    for (uint32_t i = 0; i < budget->alarm_count; i++) {
        const struct budget_alarm *alarm = &budget->alarms[i];
        add_time(out, i == 0 ? "{" : ", {", "at_s", alarm->from);
        add_time(out, ", ", "until_s", alarm->until);
        add_time(out, ", ", "window_s", alarm->window);
        text_add(out, ", \"false\": %s}", alarm->is_false ? "true" : "false");
    }
    text_add(out, "]}");
}

void summary_add_budgets(const struct run *run, struct text *out) {
    bool is_first = true;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        if (run->scenario->workloads[i].objective.share > 0) {
            text_add(out, is_first ? "  \"error_budgets\": [" : ",");
            add_budget(run, i, out);
            is_first = false;
        }
    }
    text_add(out, is_first ? "" : "\n  ],\n");
}
