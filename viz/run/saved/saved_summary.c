#include "viz/run/saved/saved_summary.h"

#include "sim/base/memory.h"
#include "viz/run/request_marks.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Values ---- */

const char *saved_text(const cJSON *object, const char *key) {
    const char *text = cJSON_GetStringValue(json_get(object, key));
    return text != NULL ? text : "";
}

double saved_amount(const cJSON *object, const char *key) {
    const double value = cJSON_GetNumberValue(json_get(object, key));
    return value >= 0 && value < 1e15 ? value : (double)NAN;
}

uint64_t saved_count(const cJSON *object, const char *key) {
    return (uint64_t)fmax(saved_amount(object, key), 0);
}

sim_time saved_time(const cJSON *object, const char *key, sim_time otherwise) {
    const double seconds = saved_amount(object, key);
    return seconds < 9e9 ? (sim_time)llround(seconds * 1e9) : otherwise;
}

node_id saved_node(const struct facts *facts, const char *name) {
    for (node_id id = 0; id < facts->node_count && name[0] != '\0'; id++) {
        if (strcmp(facts->nodes[id].name, name) == 0) {
            return id;
        }
    }
    return NODE_NONE;
}

/* ---- The verdict and the findings ---- */

enum verdict saved_verdict(const cJSON *summary) {
    if (strcmp(saved_text(summary, "verdict"), verdict_name(VERDICT_HOLDS)) == 0) {
        return VERDICT_HOLDS;
    }
    return strcmp(saved_text(summary, "verdict"), verdict_name(VERDICT_VIOLATED)) == 0 ? VERDICT_VIOLATED
                                                                                       : VERDICT_INCONCLUSIVE;
}

/* Its period only keeps it in the stored order. */
static void add_finding(struct findings *findings, enum finding_level level, const char *text) {
    if (text != NULL && text[0] != '\0') {
        const struct phrase words = phrase_of("%s", text);
        findings_pool_one(findings, &(struct run_finding){.fact.kind = FINDING_STORED,
                                                          .fact.level = level,
                                                          .fact.period = findings->count,
                                                          .detail = words,
                                                          .runs = 1});
    }
}

void saved_take_findings(const cJSON *summary, struct findings *findings) {
    const cJSON *item, *list = json_get(summary, "findings");
    const cJSON *alarms = list == NULL ? json_get(summary, "alarms") : NULL; /* all that the first releases have */
    findings_begin(findings, 0);
    cJSON_ArrayForEach(item, list) {
        for (int level = 0; level < FINDING_LEVELS; level++) {
            if (strcmp(saved_text(item, "level"), finding_level_names[level]) == 0) {
                add_finding(findings, (enum finding_level)level, saved_text(item, "text"));
            }
        }
    }
    cJSON_ArrayForEach(item, alarms) {
        add_finding(findings, FINDING_WARNING, cJSON_GetStringValue(item));
    }
}

/* ---- Events ---- */

static void tell(struct story *story, sim_time at, bool is_violation, struct phrase words) {
    struct story_line line = {.at = at, .is_violation = is_violation};
    snprintf(line.text, sizeof line.text, "%.*s", (int)sizeof line.text - 1, words.text);
    line.text[strcspn(line.text, "\n")] = '\0'; /* a counterexample may follow */
    story_insert(story, &line);
}

static sim_time end_of(const cJSON *item, const struct facts *facts) {
    const sim_time until = saved_time(item, "until_s", facts->duration);
    return until < facts->duration ? until : facts->duration;
}

static void take_fault(const cJSON *item, struct facts *facts) {
    struct fact_fault *fault = &facts->faults[facts->fault_count++];
    *fault = (struct fact_fault){.name = saved_text(item, "name"),
                                 .from = saved_time(item, "at_s", 0),
                                 .until = end_of(item, facts),
                                 .touched = saved_count(json_get(item, "touched"), "total")};
    for (int kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        if (strcmp(fault_kind_name((enum fault_kind)kind), saved_text(item, "kind")) == 0) {
            fault->kind = (enum fault_kind)kind;
        }
    }
    tell(&facts->story, fault->from, false,
         phrase_of("the fault %s (%s) begins", fault->name, saved_text(item, "kind")));
    if (fault->until > fault->from && fault->until < facts->duration) {
        tell(&facts->story, fault->until, false, phrase_of("the fault %s ends", fault->name));
    }
}

void saved_take_events(const cJSON *summary, struct facts *facts) {
    const cJSON *checks = json_get(summary, "checks"), *faults = json_get(summary, "faults");
    const cJSON *absences = json_get(summary, "absences"), *item;
    facts->story.without_lines = "no fault, and no violation";
    cJSON_ArrayForEach(item, checks) { /* first, because a story has only a few lines */
        if (saved_verdict(item) == VERDICT_VIOLATED) {
            facts->has_violation = true;
            tell(&facts->story, saved_time(item, "at_s", facts->duration), true,
                 phrase_of("%s is violated: %s", saved_text(item, "name"), saved_text(item, "detail")));
        }
    }
    facts->faults = memory_new((size_t)cJSON_GetArraySize(faults) + 1, sizeof *facts->faults);
    cJSON_ArrayForEach(item, faults) {
        take_fault(item, facts);
    }
    facts->absences = memory_new((size_t)cJSON_GetArraySize(absences) + 1, sizeof *facts->absences);
    cJSON_ArrayForEach(item, absences) {
        facts->absences[facts->absence_count++] = (struct fact_absence){
            .name = saved_text(item, "consumer"), .from = saved_time(item, "at_s", 0), .until = end_of(item, facts)};
    }
}

/* ---- Lanes ---- */

static bool is_in_region(const struct facts *facts, uint32_t client, const cJSON *region) {
    const uint32_t own = facts->client_regions[client];
    return strcmp(own != CONFIG_NO_REGION ? facts->network->regions[own] : "", saved_text(region, "name")) == 0;
}

static bool is_foreign(const cJSON *region) {
    return cJSON_IsTrue(json_get(region, "foreign")); /* a second column of the same clients */
}

bool saved_has_same_clients(const cJSON *summary, const struct facts *facts) {
    const cJSON *region, *regions = json_get(json_get(summary, "service"), "regions");
    const int count = cJSON_GetArraySize(regions);
    if (facts->client_regions == NULL || count == 0 || count > CHOICE_MOST_REGIONS || is_foreign(regions->child)) {
        return false;
    }
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        if (facts->operations[i].process >= facts->client_count) {
            return false;
        }
    }
    cJSON_ArrayForEach(region, regions) {
        uint64_t clients = 0;
        for (uint32_t i = 0; i < facts->client_count; i++) {
            clients += is_in_region(facts, i, region);
        }
        if (!is_foreign(region) && clients != saved_count(region, "clients")) {
            return false;
        }
    }
    return true;
}

/* The table only counts the requests that waited for a fault. They are those that outlast it, or a long stop. */
static void mark_waits(const cJSON *period, const struct request_lane *lane, struct request_marks *marks) {
    const double from_s = saved_amount(period, "from_s"), until_s = from_s + saved_amount(period, "length_s");
    for (struct request_mark *it = marks->items; it < marks->items + marks->count; it++) {
        const double at_s = fact_seconds(it->invoked), took_s = (double)it->took_s;
        const bool is_in_cell = &marks->lanes[it->lane] == lane && at_s >= from_s && at_s < until_s;
        if (is_in_cell && it->outcome == MARK_SERVED && (at_s + took_s > until_s || took_s >= OUTAGE_S)) {
            it->outcome = MARK_WAITED;
        }
    }
}

/* The greater of a figure of reads and that of writes. */
static double worse_in_column(const cJSON *period, int column, const char *key) {
    return fmax(saved_amount(cJSON_GetArrayItem(json_get(period, "reads"), column), key),
                saved_amount(cJSON_GetArrayItem(json_get(period, "writes"), column), key));
}

/* Returns the worst share so far. */
static double describe_harm(const cJSON *summary, int column, double worst, struct request_lane *lane,
                            struct request_marks *marks) {
    const cJSON *period, *periods = json_get(json_get(summary, "service"), "periods");
    cJSON_ArrayForEach(period, periods) {
        if (worse_in_column(period, column, "waited") > 0) {
            mark_waits(period, lane, marks);
        }
        const double share = worse_in_column(period, column, "failed");
        if (share > worst) {
            worst = share;
            lane->harm = phrase_of("up to %s", phrase_share(share).text);
            lane->harm_when = phrase_of("%s", saved_text(period, "during"));
        }
    }
    return worst;
}

static void describe_lanes(const cJSON *summary, const cJSON *regions, struct request_marks *marks) {
    for (struct request_lane *lane = marks->lanes; lane < marks->lanes + marks->lane_count; lane++) {
        double worst = 0;
        for (int column = 0; column < cJSON_GetArraySize(regions) && column < CHOICE_MOST_REGIONS; column++) {
            const char *place = saved_text(cJSON_GetArrayItem(regions, column), "place");
            if (marks->lane_count == 1 || strcmp(place, lane->name.text) == 0) {
                worst = describe_harm(summary, column, worst, lane, marks);
            }
        }
    }
}

static struct request_marks *mark_by_region(const cJSON *regions, const struct facts *facts) {
    const cJSON *region;
    struct request_marks *marks = memory_new(1, sizeof *marks);
    uint8_t *lanes = memory_new(facts->client_count, sizeof *lanes);
    cJSON_ArrayForEach(region, regions) {
        if (is_foreign(region)) {
            continue;
        }
        for (uint32_t i = 0; i < facts->client_count; i++) {
            if (is_in_region(facts, i, region)) {
                lanes[i] = (uint8_t)marks->lane_count;
            }
        }
        marks->lanes[marks->lane_count++].name = phrase_of("%s", saved_text(region, "place"));
    }
    request_marks_add_operations(marks, facts, lanes);
    free(lanes);
    return marks;
}

struct request_marks *saved_marks_of_operations(const cJSON *summary, const struct facts *facts) {
    if (facts->operation_count == 0) {
        return NULL;
    }
    const cJSON *regions = json_get(json_get(summary, "service"), "regions");
    const bool has_regions = cJSON_GetArraySize(regions) > 1 && saved_has_same_clients(summary, facts);
    struct request_marks *marks = has_regions ? mark_by_region(regions, facts) : request_marks_of_operations(facts);
    describe_lanes(summary, regions, marks);
    return marks;
}
