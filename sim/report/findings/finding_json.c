/* Findings as JSON, for scripts and for stored results. */
#include "sim/report/findings/finding_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LARGEST 1e15 /* of a number that is read */

static void put_sentence(const struct run_finding *finding, uint64_t runs, const char *key, struct json_writer *json) {
    struct text sentence = {0};
    finding_add_sentence(finding, runs, &sentence);
    json_put_string(json, key, sentence.bytes);
    text_free(&sentence);
}

static void put_if_set(struct json_writer *json, const char *key, bool is_set) {
    if (is_set) {
        json_put_bool(json, key, true);
    }
}

void run_finding_put(const struct run_finding *finding, uint64_t runs, struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_string(json, "name", finding_kinds[finding->fact.kind].name);
    json_put_string(json, "level", finding_level_names[finding->fact.level]);
    put_sentence(finding, runs, "text", json);
    json_put_string(json, "subject", finding->subject.text);
    if (finding->subject_name.text[0] != '\0') {
        json_put_string(json, "subject_name", finding->subject_name.text);
    }
    json_put_string(json, "when", finding->when.text);
    json_put_count(json, "period", finding->fact.period);
    if (finding_kinds[finding->fact.kind].unit != FINDING_NO_VALUE) {
        json_put_number(json, "least", finding->least);
        json_put_number(json, "most", finding->fact.value);
        json_put_bool(json, "is_bound", finding->fact.is_bound);
    }
    json_put_string(json, "detail", finding->detail.text);
    json_put_bool(json, "details_differ", finding->details_differ);
    put_if_set(json, "subjects_differ", finding->subjects_differ);
    put_if_set(json, "fails_alone", finding->fact.fails_alone);
    put_if_set(json, "is_of_aborts", finding->fact.is_of_aborts);
    put_if_set(json, "is_of_time", finding->fact.is_of_time);
    put_if_set(json, "is_told_by_detail", finding->is_told_by_detail);
    if (finding->fact.about[0] != '\0') {
        json_put_string(json, "about", finding->fact.about);
    }
    if (finding->limit.setting[0] != '\0') {
        json_begin_object(json, "limit");
        json_put_string(json, "setting", finding->limit.setting);
        json_put_string(json, "parameter", finding->limit.parameter);
        json_put_string(json, "text", finding->limit.words);
        json_end(json);
    }
    json_put_count(json, "runs", finding->runs);
    json_put_seed(json, "seed", finding->seed);
    json_end(json);
}

void findings_put(const struct findings *findings, struct json_writer *json) {
    json_begin_array_lines(json, "findings");
    for (uint32_t i = 0; i < findings->count; i++) {
        run_finding_put(&findings->items[i], findings->runs, json);
    }
    json_end(json);
}

/* Alarms stand only beside a verdict that is not "violated". Failures without a fault are one from 5% on. */
void findings_put_alarms(const struct findings *findings, enum verdict verdict, struct json_writer *json) {
    const double alarming_failures = 0.05;
    json_begin_array(json, "alarms");
    for (uint32_t i = 0; i < findings->count && verdict != VERDICT_VIOLATED; i++) {
        const struct run_finding *it = &findings->items[i];
        const bool is_slight = it->fact.kind == FINDING_FAILS_WITHOUT_FAULT && it->fact.value <= alarming_failures;
        if (finding_kinds[it->fact.kind].is_alarm && !is_slight) {
            put_sentence(it, findings->runs, NULL, json);
        }
    }
    json_end(json);
}

static struct phrase read_text(const cJSON *from, const char *key) {
    const cJSON *item = json_get(from, key);
    return phrase_of("%s", cJSON_IsString(item) ? item->valuestring : "");
}

static double read_number(const cJSON *from, const char *key, double most) {
    const cJSON *item = json_get(from, key);
    return cJSON_IsNumber(item) && item->valuedouble >= 0 && item->valuedouble <= most ? item->valuedouble : 0;
}

/* A seed that a double cannot hold is written as a string. */
static uint64_t read_seed(const cJSON *from) {
    const cJSON *item = json_get(from, "seed");
    return cJSON_IsString(item) ? strtoull(item->valuestring, NULL, 10) : (uint64_t)read_number(from, "seed", 0x1p53);
}

static struct finding_limit read_limit(const cJSON *from) {
    struct finding_limit limit = {.owner = 0};
    snprintf(limit.setting, sizeof limit.setting, "%.*s", LIMIT_NAME_BYTES - 1, read_text(from, "setting").text);
    snprintf(limit.parameter, sizeof limit.parameter, "%.*s", LIMIT_NAME_BYTES - 1, read_text(from, "parameter").text);
    snprintf(limit.words, sizeof limit.words, "%.*s", (int)sizeof limit.words - 1, read_text(from, "text").text);
    return limit;
}

/* A stored finding has only its words for these. */
static void read_key(struct run_finding *finding) {
    struct finding *fact = &finding->fact;
    const char *subject = finding->subject.text;
    fact->stops_all = fact->kind == FINDING_OUTAGE && text_is_same(subject, "request");
    if (fact->kind == FINDING_UNDECIDED && finding->detail.text[0] == '\0') {
        fact->form = FOUND_NO_EVIDENCE;
    } else if (fact->kind == FINDING_UNDECIDED && text_is_same(subject, "the largest fan-out")) {
        fact->form = FOUND_NO_CELEBRITY;
    } else if (fact->kind == FINDING_WORK_LOST && text_is_same(subject, "messages")) {
        fact->form = FOUND_MESSAGES;
    }
}

bool run_finding_read(const cJSON *from, struct run_finding *finding) {
    const struct phrase level = read_text(from, "level");
    *finding = (struct run_finding){.fact.kind = finding_kind_named(read_text(from, "name").text),
                                    .subject = read_text(from, "subject"),
                                    .subject_name = read_text(from, "subject_name"),
                                    .when = read_text(from, "when"),
                                    .fact.period = (uint32_t)read_number(from, "period", UINT32_MAX),
                                    .least = read_number(from, "least", LARGEST),
                                    .fact.value = read_number(from, "most", LARGEST),
                                    .fact.is_bound = cJSON_IsTrue(json_get(from, "is_bound")),
                                    .fact.fails_alone = cJSON_IsTrue(json_get(from, "fails_alone")),
                                    .fact.is_of_aborts = cJSON_IsTrue(json_get(from, "is_of_aborts")),
                                    .fact.is_of_time = cJSON_IsTrue(json_get(from, "is_of_time")),
                                    .is_told_by_detail = cJSON_IsTrue(json_get(from, "is_told_by_detail")),
                                    .detail = read_text(from, "detail"),
                                    .limit = read_limit(json_get(from, "limit")),
                                    .details_differ = cJSON_IsTrue(json_get(from, "details_differ")),
                                    .subjects_differ = cJSON_IsTrue(json_get(from, "subjects_differ")),
                                    .runs = (uint64_t)read_number(from, "runs", LARGEST),
                                    .seed = read_seed(from)};
    snprintf(finding->fact.about, sizeof finding->fact.about, "%.*s", FINDING_NAME_BYTES - 1,
             read_text(from, "about").text);
    if (finding->fact.kind == FINDING_KINDS && read_text(from, "text").text[0] != '\0') {
        const struct phrase text = read_text(from, "text");
        *finding = (struct run_finding){
            .fact.kind = FINDING_STORED, .subject = text, .detail = text, .runs = finding->runs, .seed = finding->seed};
    }
    while (finding->fact.level < FINDING_LEVELS && strcmp(finding_level_names[finding->fact.level], level.text) != 0) {
        finding->fact.level++;
    }
    read_key(finding);
    return finding->fact.kind < FINDING_KINDS && finding->fact.level < FINDING_LEVELS;
}
