/* A choice as JSON. One table for each kind of object serves for writing and for reading. */
#include "sim/base/memory.h"
#include "sim/study/choice/best.h"
#include "sim/study/choice/words.h"

#include <math.h>

enum member_type { MEMBER_TEXT, MEMBER_FLAG, MEMBER_COUNT, MEMBER_SHARE, MEMBER_AMOUNT };

struct member {
    const char *name;
    enum member_type type;
    size_t offset;
};

#define OF_CHOICE(field) offsetof(struct choice, field)
#define OF_REGION(field) offsetof(struct choice_region, field)
#define OF_ROW(field) offsetof(struct choice_row, field)
#define OF_PERIOD(field) offsetof(struct row_period, field)
#define OF_CELL(field) offsetof(struct row_cell, field)
#define LARGEST 1e9 /* of a number that is read */

static const struct member of_choice[] = {
    {"finding", MEMBER_TEXT, OF_CHOICE(finding)},
    {"remark", MEMBER_TEXT, OF_CHOICE(remark)},
    {"survival", MEMBER_TEXT, OF_CHOICE(survival)},
    {"read", MEMBER_TEXT, OF_CHOICE(setting.nouns[ACCESS_READ])},
    {"write", MEMBER_TEXT, OF_CHOICE(setting.nouns[ACCESS_WRITE])},
    {"load", MEMBER_TEXT, OF_CHOICE(setting.load)},
    {"foreign_share", MEMBER_SHARE, OF_CHOICE(setting.foreign_share)},
    {"fault", MEMBER_TEXT, OF_CHOICE(setting.fault)},
    {"fault_there", MEMBER_TEXT, OF_CHOICE(setting.fault_there)},
    {"fault_s", MEMBER_AMOUNT, OF_CHOICE(setting.fault_s)},
    {"defaults", MEMBER_TEXT, OF_CHOICE(defaults)},
    {"closed", MEMBER_FLAG, OF_CHOICE(is_closed)},
    {"estimated", MEMBER_FLAG, OF_CHOICE(is_estimated)},
    {"longest_way_s", MEMBER_AMOUNT, OF_CHOICE(longest_way.time_s)},
    {"longest_way_from", MEMBER_TEXT, OF_CHOICE(longest_way.from)},
    {"longest_way_to", MEMBER_TEXT, OF_CHOICE(longest_way.to)},
    {0},
};

static const struct member of_heading[] = {
    {"during", MEMBER_TEXT, offsetof(struct period_words, during)},
    {"from_s", MEMBER_AMOUNT, offsetof(struct period_words, from_s)},
    {"length_s", MEMBER_AMOUNT, offsetof(struct period_words, length_s)},
    {"late_s", MEMBER_AMOUNT, offsetof(struct period_words, late_s)},
    {"phase", MEMBER_FLAG, offsetof(struct period_words, is_phase)},
    {"starts_differ", MEMBER_FLAG, offsetof(struct period_words, starts_differ)},
    {"stretches", MEMBER_FLAG, offsetof(struct period_words, has_stretches)},
    {"harms_disks", MEMBER_FLAG, offsetof(struct period_words, harms_disks)},
    {"spares_clients", MEMBER_FLAG, offsetof(struct period_words, spares_clients)},
    {0},
};

static const struct member of_region[] = {
    {"name", MEMBER_TEXT, OF_REGION(name)},
    {"place", MEMBER_TEXT, OF_REGION(place)},
    {"clients", MEMBER_COUNT, OF_REGION(clients)},
    {"cut_off", MEMBER_FLAG, OF_REGION(is_cut_off)},
    {"foreign", MEMBER_FLAG, OF_REGION(is_foreign)},
    {"zone", MEMBER_FLAG, OF_REGION(is_zone)},
    {0},
};

static const struct member of_row[] = {
    {"name", MEMBER_TEXT, OF_ROW(name)},
    {"setup", MEMBER_TEXT, OF_ROW(setup)},
    {"scores", MEMBER_TEXT, OF_ROW(scores)},
    {"defaults", MEMBER_TEXT, OF_ROW(defaults)},
    {"kind", MEMBER_TEXT, OF_ROW(kind)},
    {"simulated", MEMBER_TEXT, OF_ROW(simulated)},
    {"clients", MEMBER_TEXT, OF_ROW(clients)},
    {"cost_per_million_ops", MEMBER_AMOUNT, OF_ROW(cost)},
    {"decisive", MEMBER_TEXT, OF_ROW(decisive)},
    {"never_stale", MEMBER_FLAG, OF_ROW(is_never_stale)},
    {"quorums_overlap", MEMBER_FLAG, OF_ROW(quorums_overlap)},
    {"stale_reason", MEMBER_TEXT, OF_ROW(stale_reason)},
    {"claims_linearizable", MEMBER_FLAG, OF_ROW(claims_linearizable)},
    {"needs_clocks", MEMBER_FLAG, OF_ROW(needs_clocks)},
    {"read_leases", MEMBER_FLAG, OF_ROW(has_holders)},
    {"orders_by_clocks", MEMBER_FLAG, OF_ROW(orders_by_clocks)},
    {"risks_last_writes", MEMBER_FLAG, OF_ROW(risks_last_writes)},
    {"has_latency_goal", MEMBER_FLAG, OF_ROW(has_latency_goal)},
    {"goal_read_median_s", MEMBER_AMOUNT, OF_ROW(goal_median_s[ACCESS_READ])},
    {"goal_write_median_s", MEMBER_AMOUNT, OF_ROW(goal_median_s[ACCESS_WRITE])},
    {"goal_read_p99_s", MEMBER_AMOUNT, OF_ROW(goal_p99_s[ACCESS_READ])},
    {"goal_write_p99_s", MEMBER_AMOUNT, OF_ROW(goal_p99_s[ACCESS_WRITE])},
    {"nearest_timeout_s", MEMBER_AMOUNT, OF_ROW(nearest_timeout_s)},
    {"electing_quorum", MEMBER_COUNT, OF_ROW(electing_quorum)},
    {"runs", MEMBER_COUNT, OF_ROW(runs)},
    {"failed", MEMBER_COUNT, OF_ROW(failed_runs)},
    {"failure", MEMBER_TEXT, OF_ROW(failure)},
    {"covered_loss_runs", MEMBER_COUNT, OF_ROW(covered_loss_runs)},
    {"doubted_loss_runs", MEMBER_COUNT, OF_ROW(doubted_loss_runs)},
    {"excused", MEMBER_COUNT, OF_ROW(excused_runs)},
    {"excuse", MEMBER_TEXT, OF_ROW(excused)},
    {"duties", MEMBER_TEXT, OF_ROW(duties)},
    {"stops_without", MEMBER_TEXT, OF_ROW(fatal_places)},
    {"overload", MEMBER_TEXT, OF_ROW(overload)},
    {"staleness_bound_s", MEMBER_AMOUNT, OF_ROW(staleness_bound_s)},
    {"first_share", MEMBER_AMOUNT, OF_ROW(first_share)},
    {"stale_at_most", MEMBER_SHARE, OF_ROW(stale_at_most)},
    {"not_modelled", MEMBER_TEXT, OF_ROW(gaps)},
    {"label", MEMBER_TEXT, OF_ROW(label)},
    {"stale", MEMBER_SHARE, OF_ROW(periods[NORMAL_PERIOD].stale)},
    {"oldest_s", MEMBER_AMOUNT, OF_ROW(periods[NORMAL_PERIOD].oldest_s)},
    {"rest_reads", MEMBER_SHARE, OF_ROW(served[SIDE_REST][ACCESS_READ])},
    {"rest_writes", MEMBER_SHARE, OF_ROW(served[SIDE_REST][ACCESS_WRITE])},
    {"cut_off_reads", MEMBER_SHARE, OF_ROW(served[SIDE_CUT_OFF][ACCESS_READ])},
    {"cut_off_writes", MEMBER_SHARE, OF_ROW(served[SIDE_CUT_OFF][ACCESS_WRITE])},
    {"pause_s", MEMBER_AMOUNT, OF_ROW(pause_s)},
    {"reads_per_load", MEMBER_AMOUNT, OF_ROW(fan_out.reads)},
    {"writes_per_post", MEMBER_AMOUNT, OF_ROW(fan_out.writes)},
    {0},
};

static const char *const fact_names[FACTS_OF_DESIGN] = {
    "nodes",   "leader",  "other_systems", "written_settings", "filled_settings", "differences", "elections",
    "timeout", "clients", "keys",          "round_trips",      "machine",         "transport"};

/* The member "fan_out" of a feed's row. */
static const struct member of_fan_out[] = {
    {"writes_per_post", MEMBER_AMOUNT, OF_ROW(fan_out.writes)},
    {"reads_per_load", MEMBER_AMOUNT, OF_ROW(fan_out.reads)},
    {"work_per_request", MEMBER_AMOUNT, OF_ROW(fan_out.work)},
    {"work_noise", MEMBER_AMOUNT, OF_ROW(work_noise)},
    {"processor_per_request_s", MEMBER_AMOUNT, OF_ROW(fan_out.processor_s)},
    {"processor_noise_s", MEMBER_AMOUNT, OF_ROW(processor_noise_s)},
    {"hit_share", MEMBER_SHARE, OF_ROW(fan_out.hit_share)},
    {"delivery_median_s", MEMBER_AMOUNT, OF_ROW(fan_out.median_s)},
    {"delivery_max_s", MEMBER_AMOUNT, OF_ROW(fan_out.slowest_s)},
    {"delivery_noise_s", MEMBER_AMOUNT, OF_ROW(delivery_noise_s)},
    {"delivery_open", MEMBER_FLAG, OF_ROW(fan_out.is_slowest_late)},
    {"delivery_first_copy", MEMBER_FLAG, OF_ROW(fan_out.is_first_copy)},
    {"fanout", MEMBER_TEXT, OF_ROW(feed.fanout)},
    {"user_count", MEMBER_AMOUNT, OF_ROW(feed.users)},
    {"celebrity_count", MEMBER_AMOUNT, OF_ROW(feed.celebrities)},
    {"fetched_authors", MEMBER_AMOUNT, OF_ROW(feed.fetched_authors)},
    {"loads_per_post", MEMBER_AMOUNT, OF_ROW(feed.loads_per_post)},
    {"threshold", MEMBER_AMOUNT, OF_ROW(threshold)},
    {"data", MEMBER_TEXT, OF_ROW(data_places)},
    {0},
};

static const struct member of_class[] = {
    {"count", MEMBER_AMOUNT, offsetof(struct fan_out_class, count)},
    {"users", MEMBER_AMOUNT, offsetof(struct fan_out_class, others)},
    {"mean_s", MEMBER_AMOUNT, offsetof(struct fan_out_class, mean_s)},
    {"least_users", MEMBER_AMOUNT, offsetof(struct fan_out_class, least)},
    {"most_users", MEMBER_AMOUNT, offsetof(struct fan_out_class, most)},
    {0},
};

static const char *const group_names[FAN_OUT_GROUPS] = {"by_celebrities", "by_others"};
static const struct member of_group[] = {
    {"count", MEMBER_AMOUNT, offsetof(struct fan_out_group, posts)},
    {"writes_per_post", MEMBER_AMOUNT, offsetof(struct fan_out_group, writes)},
    {"delivery_median_s", MEMBER_AMOUNT, offsetof(struct fan_out_group, median_s)},
    {"delivery_max_s", MEMBER_AMOUNT, offsetof(struct fan_out_group, slowest_s)},
    {"delivery_open", MEMBER_FLAG, offsetof(struct fan_out_group, is_slowest_late)},
    {0},
};

/* A row repeats these of its main period, with the writes of all periods. */
static const struct member of_main_period[] = {
    {"fault_stale", MEMBER_SHARE, OF_PERIOD(stale)},      {"fault_oldest_s", MEMBER_AMOUNT, OF_PERIOD(oldest_s)},
    {"recovery_s", MEMBER_AMOUNT, OF_PERIOD(recovery_s)}, {"lost_writes", MEMBER_AMOUNT, OF_PERIOD(lost_writes)},
    {"split_keys", MEMBER_AMOUNT, OF_PERIOD(split_keys)}, {0},
};

static const struct member of_service[] = {
    {"happened", MEMBER_FLAG, OF_PERIOD(has_happened)},
    {"failed", MEMBER_SHARE, OF_PERIOD(failed)},
    {"others_failed", MEMBER_SHARE, OF_PERIOD(others_failed)},
    {"stale", MEMBER_SHARE, OF_PERIOD(stale)},
    {"oldest_s", MEMBER_AMOUNT, OF_PERIOD(oldest_s)},
    {"stale_after", MEMBER_SHARE, OF_PERIOD(stale_after)},
    {"stop_s", MEMBER_AMOUNT, OF_PERIOD(stop_s)},
    {"stop_open", MEMBER_FLAG, OF_PERIOD(is_stop_open)},
    {"stop_unsure", MEMBER_FLAG, OF_PERIOD(is_stop_unsure)},
    {"pause_s", MEMBER_AMOUNT, OF_PERIOD(pause_s)},
    {"outage_s", MEMBER_AMOUNT, OF_PERIOD(outages[OUTAGE_OF_ALL].length_s)},
    {"outage_open", MEMBER_FLAG, OF_PERIOD(outages[OUTAGE_OF_ALL].is_open)},
    {"read_outage_s", MEMBER_AMOUNT, OF_PERIOD(outages[ACCESS_READ].length_s)},
    {"read_outage_open", MEMBER_FLAG, OF_PERIOD(outages[ACCESS_READ].is_open)},
    {"write_outage_s", MEMBER_AMOUNT, OF_PERIOD(outages[ACCESS_WRITE].length_s)},
    {"write_outage_open", MEMBER_FLAG, OF_PERIOD(outages[ACCESS_WRITE].is_open)},
    {"recovery_s", MEMBER_AMOUNT, OF_PERIOD(recovery_s)},
    {0},
};

/* What only a comparison has, besides those. */
static const struct member of_period[] = {
    {"touched", MEMBER_FLAG, OF_PERIOD(has_touched)},
    {"worst_region_failed", MEMBER_SHARE, OF_PERIOD(worst_region_failed)},
    {"worst_stop_s", MEMBER_AMOUNT, OF_PERIOD(worst_stop_s)},
    {"stop_spread_s", MEMBER_AMOUNT, OF_PERIOD(stop_spread_s)},
    {"idle_faults", MEMBER_COUNT, OF_PERIOD(idle_faults)},
    {"lost_writes", MEMBER_AMOUNT, OF_PERIOD(lost_writes)},
    {"split_keys", MEMBER_AMOUNT, OF_PERIOD(split_keys)},
    {"down_from_s", MEMBER_AMOUNT, OF_PERIOD(down_from_s)},
    {"loses_all_copies", MEMBER_FLAG, OF_PERIOD(causes.loses_all_copies)},
    {"loses_a_quorum", MEMBER_FLAG, OF_PERIOD(causes.loses_a_quorum)},
    {"short_for_failover", MEMBER_FLAG, OF_PERIOD(causes.is_short_failover)},
    {"detour_bits", MEMBER_COUNT, OF_PERIOD(causes.detours)},
    {"unrecovered_runs", MEMBER_COUNT, OF_PERIOD(unrecovered_runs)},
    {0},
};

static const struct member of_cell[] = {
    {"failed", MEMBER_SHARE, OF_CELL(failed)},
    {"waited", MEMBER_SHARE, OF_CELL(waited)},
    {"median_s", MEMBER_AMOUNT, OF_CELL(median_s)},
    {"p99_s", MEMBER_AMOUNT, OF_CELL(p99_s)},
    {"noise_s", MEMBER_AMOUNT, OF_CELL(noise_s)},
    {"median_spread_s", MEMBER_AMOUNT, OF_CELL(median_spread_s)},
    {"p99_spread_s", MEMBER_AMOUNT, OF_CELL(p99_spread_s)},
    {"failed_spread", MEMBER_AMOUNT, OF_CELL(failed_spread)},
    {"stop_s", MEMBER_AMOUNT, OF_CELL(stop_s)},
    {0},
};

/* The leeway of a median depends on the size of the whole comparison, so it is no part of its cell. */
static const char *const leeway_names[ACCESS_COUNT] = {"read_leeways", "write_leeways"};
static const struct member of_leeway[] = {
    {"down_s", MEMBER_AMOUNT, OF_CELL(median_leeway.down)},
    {"up_s", MEMBER_AMOUNT, OF_CELL(median_leeway.up)},
    {0},
};

static const char *const median_names[ACCESS_COUNT] = {"read_s", "write_s"};
static const char *const cell_names[ACCESS_COUNT] = {"reads", "writes"};
static const char *const curve_names[FAN_OUT_CURVES] = {"posts", "late_posts", "pages"};
static const char *const symptom_names[SYMPTOM_COUNT] = {"still_failing", "still_slow", "still_stale"};

/* ---- Writing ---- */

static void put_members(struct json_writer *json, const struct member *members, const void *object) {
    for (const struct member *member = members; member->name != NULL; member++) {
        const void *at = (const char *)object + member->offset;
        if (member->type == MEMBER_TEXT) {
            json_put_string(json, member->name, at);
        } else if (member->type == MEMBER_FLAG) {
            json_put_bool(json, member->name, *(const bool *)at);
        } else if (member->type == MEMBER_COUNT) {
            json_put_count(json, member->name, *(const uint32_t *)at);
        } else if (isinf(*(const double *)at)) {
            json_put_string(json, member->name, "never");
        } else {
            json_put_number(json, member->name, *(const double *)at);
        }
    }
}

static void put_object(struct json_writer *json, const struct member *members, const void *object) {
    json_begin_object(json, NULL);
    put_members(json, members, object);
    json_end(json);
}

static void put_counts(struct json_writer *json, const char *key, const uint32_t *counts, uint32_t count) {
    json_begin_array(json, key);
    for (uint32_t i = 0; i < count; i++) {
        json_put_count(json, NULL, counts[i]);
    }
    json_end(json);
}

static void put_cells(struct json_writer *json, const struct choice *choice, const struct row_period *period,
                      const char *const *names, const struct member *members) {
    for (int access = 0; access < ACCESS_COUNT; access++) {
        json_begin_array(json, names[access]);
        for (uint32_t region = 0; region < choice->setting.region_count; region++) {
            put_object(json, members, &period->cells[region][access]);
        }
        json_end(json);
    }
}

static void put_period(struct json_writer *json, const struct choice *choice, const struct row_period *period) {
    json_begin_object(json, NULL);
    put_members(json, of_service, period);
    put_members(json, of_period, period);
    put_counts(json, "leader_runs", period->leader_runs, choice->place_count);
    for (int symptom = 0; symptom < SYMPTOM_COUNT; symptom++) {
        json_begin_array(json, symptom_names[symptom]);
        for (uint32_t region = 0; region < choice->setting.region_count; region++) {
            json_put_bool(json, NULL, (period->lasting[symptom] >> region & 1) != 0);
        }
        json_end(json);
    }
    put_cells(json, choice, period, cell_names, of_cell);
    put_cells(json, choice, period, leeway_names, of_leeway);
    json_end(json);
}

static void put_main_period(struct json_writer *json, const struct choice *choice, const struct choice_row *row) {
    struct row_period main = {.stale = (double)NAN, .recovery_s = (double)NAN};
    if (row->main_period != NORMAL_PERIOD) {
        main = row->periods[row->main_period];
    }
    main.lost_writes = main.split_keys = 0;
    for (uint32_t i = 0; i < choice->period_count; i++) {
        main.lost_writes += row->periods[i].lost_writes;
        main.split_keys += row->periods[i].split_keys;
    }
    put_members(json, of_main_period, &main);
}

static void put_remarks(struct json_writer *json, const char *key, const struct remarks *remarks) {
    json_begin_array(json, key);
    for (uint32_t i = 0; i < remarks->count; i++) {
        json_put_string(json, NULL, remarks->items[i].text);
    }
    json_end(json);
}

static void put_fan_out(struct json_writer *json, const struct choice_row *row) {
    if (!fan_out_is_known(&row->fan_out)) {
        return;
    }
    json_begin_object(json, "fan_out");
    put_members(json, of_fan_out, row);
    for (int group = 0; group < FAN_OUT_GROUPS; group++) {
        json_begin_object(json, group_names[group]);
        put_members(json, of_group, &row->fan_out.groups[group]);
        json_end(json);
    }
    for (int curve = 0; curve < FAN_OUT_CURVES; curve++) {
        json_begin_array(json, curve_names[curve]);
        for (int class = 0; class < FAN_OUT_CLASSES; class ++) {
            if (row->fan_out.curves[curve][class].count > 0) {
                put_object(json, of_class, &row->fan_out.curves[curve][class]);
            }
        }
        json_end(json);
    }
    json_end(json);
}

static void put_facts(struct json_writer *json, const struct choice_row *row) {
    json_begin_object(json, "facts");
    for (int fact = 0; fact < FACTS_OF_DESIGN; fact++) {
        json_put_string(json, fact_names[fact], row->facts.of[fact].text);
    }
    json_end(json);
}

static void put_row(struct json_writer *json, const struct choice *choice, const struct choice_row *row) {
    const struct remarks warnings = choice_warnings(row), notes = choice_notes(choice, row);
    json_begin_object(json, NULL);
    put_members(json, of_row, row);
    if (row->survives_json != NULL) {
        json_put_raw(json, "survives", row->survives_json);
    }
    put_facts(json, row);
    put_main_period(json, choice, row);
    put_fan_out(json, row);
    for (int access = 0; access < ACCESS_COUNT; access++) {
        json_begin_array(json, median_names[access]);
        for (uint32_t region = 0; region < choice->setting.region_count; region++) {
            json_put_number(json, NULL, row->periods[NORMAL_PERIOD].cells[region][access].median_s);
        }
        json_end(json);
    }
    put_counts(json, "nodes", row->nodes, choice->place_count);
    put_remarks(json, "warnings", &warnings);
    put_remarks(json, "notes", &notes);
    findings_put(&row->findings, json);
    json_begin_array_lines(json, "periods");
    for (uint32_t i = 0; i < choice->period_count; i++) {
        put_period(json, choice, &row->periods[i]);
    }
    json_end(json);
    json_end(json);
}

void choice_json(const struct choice *choice, struct json_writer *json) {
    json_begin_object_lines(json, "choice");
    best_put(choice, json);
    put_members(json, of_choice, choice);
    if (choice->has_auto_seeds) {
        json_put_bool(json, "auto_seeds", true);
    }
    json_begin_array_lines(json, "regions");
    for (uint32_t i = 0; i < choice->setting.region_count; i++) {
        put_object(json, of_region, &choice->setting.regions[i]);
    }
    json_end(json);
    json_begin_array(json, "places");
    for (uint32_t i = 0; i < choice->place_count; i++) {
        json_put_string(json, NULL, choice->places[i].text);
    }
    json_end(json);
    json_begin_array_lines(json, "periods");
    for (uint32_t i = 0; i < choice->period_count; i++) {
        json_begin_object(json, NULL);
        put_members(json, of_heading, &choice->periods[i]);
        json_put_bool(json, "divides_clients", choice->divides_clients[i]);
        json_end(json);
    }
    json_end(json);
    json_begin_array_lines(json, "rows");
    for (uint32_t i = 0; i < choice->row_count; i++) {
        put_row(json, choice, &choice->rows[i]);
    }
    json_end(json);
    json_end(json);
}

void choice_put_service(const struct choice *choice, struct json_writer *json) {
    json_put_raw(json, "survives", choice->rows[0].survives_json);
    json_begin_object_lines(json, "service");
    json_put_string(json, "simulated", choice->rows[0].simulated.text);
    json_put_string(json, "clients", choice->rows[0].clients.text);
    json_begin_array_lines(json, "regions");
    for (uint32_t i = 0; i < choice->setting.region_count; i++) {
        put_object(json, of_region, &choice->setting.regions[i]);
    }
    json_end(json);
    json_begin_array_lines(json, "periods");
    for (uint32_t i = 0; i < choice->period_count; i++) {
        json_begin_object(json, NULL);
        put_members(json, of_heading, &choice->periods[i]);
        put_members(json, of_service, &choice->rows[0].periods[i]);
        put_cells(json, choice, &choice->rows[0].periods[i], cell_names, of_cell);
        json_end(json);
    }
    json_end(json);
    put_fan_out(json, &choice->rows[0]);
    json_end(json);
}

/* ---- Reading. The file may have been edited, so a value out of range counts as missing. ---- */

static double number_up_to(const cJSON *item, double most) {
    return cJSON_IsNumber(item) && item->valuedouble >= 0 && item->valuedouble <= most ? item->valuedouble
                                                                                       : (double)NAN;
}

static void take_members(const cJSON *from, const struct member *members, void *object) {
    for (const struct member *member = members; member->name != NULL; member++) {
        const cJSON *item = json_get(from, member->name);
        void *at = (char *)object + member->offset;
        if (member->type == MEMBER_TEXT) {
            *(struct phrase *)at = phrase_of("%s", cJSON_IsString(item) ? item->valuestring : "");
        } else if (member->type == MEMBER_FLAG) {
            *(bool *)at = cJSON_IsTrue(item);
        } else if (member->type == MEMBER_COUNT) {
            *(uint32_t *)at = (uint32_t)fmax(number_up_to(item, LARGEST), 0);
        } else if (member->type == MEMBER_SHARE) {
            *(double *)at = number_up_to(item, 1);
        } else {
            *(double *)at = cJSON_IsString(item) ? (double)INFINITY : number_up_to(item, LARGEST);
        }
    }
}

static void take_counts(const cJSON *from, uint32_t counts[CHOICE_MOST_PLACES]) {
    for (int i = 0; i < CHOICE_MOST_PLACES; i++) {
        counts[i] = (uint32_t)fmax(number_up_to(cJSON_GetArrayItem(from, i), LARGEST), 0);
    }
}

/* Released versions stored only the noise. */
static void take_cell(const cJSON *from, int region, int access, struct row_cell *cell) {
    take_members(cJSON_GetArrayItem(json_get(from, cell_names[access]), region), of_cell, cell);
    take_members(cJSON_GetArrayItem(json_get(from, leeway_names[access]), region), of_leeway, cell);
    if (isnan(cell->median_leeway.down) || isnan(cell->median_leeway.up)) {
        cell->median_leeway = (struct leeway){fmax(cell->noise_s, 0), fmax(cell->noise_s, 0)};
    }
}

static void take_period(const cJSON *from, struct row_period *period) {
    take_members(from, of_service, period);
    take_members(from, of_period, period);
    take_counts(json_get(from, "leader_runs"), period->leader_runs);
    for (int region = 0; region < CHOICE_MOST_REGIONS; region++) {
        for (int symptom = 0; symptom < SYMPTOM_COUNT; symptom++) {
            const bool lasts = cJSON_IsTrue(cJSON_GetArrayItem(json_get(from, symptom_names[symptom]), region));
            period->lasting[symptom] |= (uint32_t)lasts << region;
        }
        for (int access = 0; access < ACCESS_COUNT; access++) {
            take_cell(from, region, access, &period->cells[region][access]);
        }
    }
}

/* Released versions stored the normal medians, and the shares that each side of one fault was served. */
static void take_released_periods(const cJSON *from, const struct choice *choice, struct choice_row *row) {
    struct row_period *normal = &row->periods[NORMAL_PERIOD], *fault = &row->periods[choice->period_count - 1];
    take_members(from, of_main_period, fault);
    take_members(from, of_row, row); /* without a fault, that has replaced the normal staleness */
    normal->has_happened = fault->has_happened = fault->has_touched = true;
    for (int region = 0; region < CHOICE_MOST_REGIONS; region++) {
        const enum choice_side side = choice->setting.regions[region].is_cut_off ? SIDE_CUT_OFF : SIDE_REST;
        for (int access = 0; access < ACCESS_COUNT; access++) {
            fault->cells[region][access].failed = 1 - row->served[side][access];
            normal->cells[region][access].median_s =
                number_up_to(cJSON_GetArrayItem(json_get(from, median_names[access]), region), LARGEST);
        }
    }
}

static void take_stored_texts(const cJSON *texts, enum finding_level level, struct findings *findings) {
    const cJSON *item;
    cJSON_ArrayForEach(item, texts) {
        if (cJSON_IsString(item)) {
            const struct phrase text = phrase_of("%s", item->valuestring);
            findings_pool_one(findings, &(struct run_finding){.fact.kind = FINDING_STORED,
                                                              .fact.level = level,
                                                              .subject = text,
                                                              .detail = text,
                                                              .runs = findings->runs});
        }
    }
}

static void take_stored_count(enum finding_kind kind, double mean, struct findings *findings) {
    if (mean > 0) {
        findings_pool_one(findings, &(struct run_finding){.fact.kind = kind,
                                                          .fact.level = finding_kinds[kind].level,
                                                          .least = ceil(mean),
                                                          .fact.value = ceil(mean),
                                                          .runs = findings->runs});
    }
}

/* Released versions stored texts, and the earliest only a failure and two counts. "Best" needs to know which of them
 * rule the design out. */
static void take_findings(const cJSON *from, struct choice_row *row) {
    struct findings *findings = &row->findings;
    const cJSON *item, *lost = json_get(from, "lost_writes");
    findings->runs = row->runs;
    cJSON_ArrayForEach(item, json_get(from, "findings")) {
        struct run_finding finding;
        if (run_finding_read(item, &finding)) {
            findings_pool_one(findings, &finding);
        }
    }
    if (json_get(from, "findings") != NULL) {
        return;
    }
    take_stored_texts(json_get(from, "warnings"), FINDING_WARNING, findings);
    take_stored_texts(json_get(from, "notes"), FINDING_NOTE, findings);
    take_stored_count(FINDING_WRITES_LOST, number_up_to(lost, LARGEST), findings);
    if (json_get(from, "warnings") == NULL) {
        take_stored_count(FINDING_CONFLICTING_WRITES, number_up_to(json_get(from, "split_keys"), LARGEST), findings);
    }
    if (row->failed_runs > 0) {
        findings_pool_one(findings, &(struct run_finding){.fact.kind = FINDING_VIOLATED,
                                                          .fact.level = FINDING_FAILURE,
                                                          .subject = row->failure,
                                                          .runs = findings->runs});
    }
}

static void take_fan_out(const cJSON *from, struct choice_row *row) {
    take_members(from, of_fan_out, row);
    for (int group = 0; group < FAN_OUT_GROUPS; group++) {
        take_members(json_get(from, group_names[group]), of_group, &row->fan_out.groups[group]);
    }
    for (int curve = 0; curve < FAN_OUT_CURVES; curve++) {
        for (int class = 0; class < FAN_OUT_CLASSES; class ++) {
            struct fan_out_class read;
            take_members(cJSON_GetArrayItem(json_get(from, curve_names[curve]), class), of_class, &read);
            if (isfinite(read.count + read.others + read.mean_s)) {
                read.least = fmin(read.least, read.others); /* earlier releases have only the mean */
                read.most = fmax(read.most, read.others);
                row->fan_out.curves[curve][class] = read;
            }
        }
    }
}

static struct phrase text_of(const cJSON *item) {
    return phrase_of("%s", cJSON_IsString(item) ? item->valuestring : "");
}

static void take_facts(const cJSON *from, struct choice_row *row) {
    const cJSON *survives = json_get(from, "survives");
    if (cJSON_IsObject(survives)) {
        char *printed = cJSON_PrintUnformatted(survives);
        row->survives_json = memory_text(printed);
        cJSON_free(printed);
    }
    row->survives = text_of(json_get(survives, "words"));
    for (int fact = 0; fact < FACTS_OF_DESIGN; fact++) {
        row->facts.of[fact] = text_of(json_get(json_get(from, "facts"), fact_names[fact]));
    }
    if (json_get(from, "facts") == NULL) { /* earlier releases have one line for all of them */
        row->facts.of[FACT_OF_DIFFERENCES] = row->simulated;
    }
}

static void take_row(const cJSON *from, bool is_released, struct choice *choice) {
    struct choice_row *row = &choice->rows[choice->row_count++];
    take_fan_out(json_get(from, "fan_out"), row);
    take_members(from, of_row, row);
    take_facts(from, row);
    take_counts(json_get(from, "nodes"), row->nodes);
    take_findings(from, row);
    for (uint32_t i = 0; i < choice->period_count; i++) {
        take_period(cJSON_GetArrayItem(json_get(from, "periods"), (int)i), &row->periods[i]);
    }
    if (is_released) {
        take_released_periods(from, choice, row);
        row->is_never_stale = row->claims_linearizable;
    }
    for (struct row_period *it = row->periods; it < row->periods + choice->period_count; it++) {
        if (isnan(it->worst_region_failed)) { /* earlier releases have only the cells */
            it->worst_region_failed = choice_worst_failed(choice, it);
        }
        if (isnan(it->stop_s) && it->pause_s > 0) {
            it->stop_s = it->pause_s;
        }
    }
}

struct choice *choice_of_json(const cJSON *root) {
    const cJSON *from = json_get(root, "choice"), *regions = json_get(from, "regions"), *rows = json_get(from, "rows"),
                *periods = json_get(from, "periods"), *places = json_get(from, "places"), *item;
    if (cJSON_GetArraySize(regions) > CHOICE_MOST_REGIONS || cJSON_GetArraySize(rows) < 1 ||
        cJSON_GetArraySize(rows) > DESIGNS_MOST || cJSON_GetArraySize(periods) > MOST_PERIODS ||
        cJSON_GetArraySize(places) > CHOICE_MOST_PLACES) {
        return NULL;
    }
    struct choice *choice = choice_new(0);
    take_members(from, of_choice, choice);
    choice->has_auto_seeds = cJSON_IsTrue(json_get(from, "auto_seeds"));
    cJSON_ArrayForEach(item, regions) {
        take_members(item, of_region, &choice->setting.regions[choice->setting.region_count++]);
    }
    cJSON_ArrayForEach(item, places) {
        choice->places[choice->place_count++] = phrase_of("%s", cJSON_IsString(item) ? item->valuestring : "");
    }
    cJSON_ArrayForEach(item, periods) {
        choice->divides_clients[choice->period_count] = cJSON_IsTrue(json_get(item, "divides_clients"));
        take_members(item, of_heading, &choice->periods[choice->period_count++]);
    }
    const bool is_released = choice->period_count == 0;
    if (is_released) {
        choice->periods[NORMAL_PERIOD].during = phrase_of("without a fault");
        choice->periods[1] = (struct period_words){.during = phrase_of("while %s", choice->setting.fault.text),
                                                   .length_s = choice->setting.fault_s};
        choice->period_count = choice->setting.fault.text[0] != '\0' ? 2 : 1;
    }
    cJSON_ArrayForEach(item, rows) {
        take_row(item, is_released, choice);
    }
    return choice;
}
