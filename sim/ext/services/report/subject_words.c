#include "sim/ext/services/report/subject_words.h"

#include "sim/check/checks.h"
#include "sim/ext/services/design/design.h"

#include <assert.h>
#include <string.h>

static enum check_effect effect_of(const char *name) {
    return strcmp(name, "at-least-once") == 0  ? EFFECT_LOST
           : strcmp(name, "at-most-once") == 0 ? EFFECT_TWICE
           : strcmp(name, "exactly-once") == 0 ? EFFECT_ONCE
                                               : EFFECT_NONE;
}

/* "counted twice in stats.clicks"; `how_often` is "", or begins with a space. */
static struct phrase effect_words(const struct service_design *design, uint32_t table, const char *how_often) {
    const struct design_table *it = &design->tables[table];
    for (uint32_t i = 0; i < design->step_count; i++) {
        if (design->steps[i].table == table && design->steps[i].kind == STEP_INCREMENT) {
            return phrase_of("counted%s in %s", how_often, it->name);
        }
    }
    if (it->kind == TABLE_PROVIDER) { /* a repeat that it ignores was sent, but does not count */
        return phrase_of("executed%s by %s", how_often, it->name);
    }
    return phrase_of("%s to %s%s", it->kind == TABLE_TOPIC ? "sent" : "written", it->name, how_often);
}

/* "orders", "notify requests"; "runs of tick" if a timer starts them. */
static struct phrase requests_words(const struct service_design *design, const struct check_subject *about,
                                    bool is_one) {
    const char *name = about->of.endpoint != 0 ? design->endpoints[about->of.endpoint - 1] : "request";
    const bool is_word =
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz")] == '\0' && check_word_takes_s(name + strlen(name));
    const char *pattern = is_word ? "{}{|s}" : "{} {request|requests}";
    for (uint32_t i = 0; i < design->ticker_count; i++) {
        pattern =
            design->handlers[design->tickers[i].handler].endpoint == about->of.endpoint ? "{run|runs} of {}" : pattern;
    }
    return phrase_fill(pattern, name, is_one, "");
}

static struct phrase table_pair(const struct service_design *design, const struct check_subject *about) {
    return phrase_of("%s and %s", design->tables[about->table].name, design->tables[about->other_table].name);
}

static struct phrase met_words(const struct scenario *scenario, const char *name, const struct check_subject *about) {
    const enum check_effect effect = effect_of(name);
    if (effect != EFFECT_NONE) {
        const char *how_often = effect == EFFECT_TWICE ? " twice" : effect == EFFECT_ONCE ? " once" : "";
        return phrase_of("%s %s is %s", effect == EFFECT_TWICE ? "no" : "every",
                         requests_words(scenario->design, about, true).text,
                         effect_words(scenario->design, about->table, how_often).text);
    }
    if (strcmp(name, "tables-agree") == 0) {
        return phrase_of("%s agree", table_pair(scenario->design, about).text);
    }
    if (strcmp(name, "all-or-none") == 0) {
        return phrase_of("every request takes effect in both %s, or in neither",
                         table_pair(scenario->design, about).text);
    }
    return phrase_of("%s", check_find(name)->met);
}

static struct phrase missed_words(const struct scenario *scenario, const char *name, const struct check_subject *about,
                                  enum check_effect effect, uint64_t count) {
    const struct phrase number = count > 0 ? phrase_count((double)count) : phrase_of("one");
    if (effect != EFFECT_NONE) {
        const char *how_often = effect == EFFECT_TWICE ? " twice" : effect == EFFECT_ONCE ? " exactly once" : "";
        return phrase_of("%s %s %s %s%s", number.text, requests_words(scenario->design, about, count <= 1).text,
                         count > 1 ? "are" : "is", effect == EFFECT_TWICE ? "" : "not ",
                         effect_words(scenario->design, about->table, how_often).text);
    }
    if (strcmp(name, "tables-agree") == 0) {
        return phrase_fill("{} {key differs|keys differ} between {*}", number.text, count <= 1,
                           table_pair(scenario->design, about).text);
    }
    if (strcmp(name, "all-or-none") == 0) {
        return phrase_fill("{} {request takes|requests take} effect in only one of {*}", number.text, count <= 1,
                           table_pair(scenario->design, about).text);
    }
    return phrase_fill(check_find(name)->missed, number.text, count <= 1, "");
}

/* "3 requests are executed by stripe, but not written to db.orders" */
static struct phrase half_done_words(const struct service_design *design, const struct check_subject *about,
                                     const struct check_result *result) {
    const uint32_t missing = result->missing_table;
    const uint32_t reached = missing == about->table ? about->other_table : about->table;
    return phrase_of("%s %s %s, but not %s", phrase_count((double)result->count).text,
                     result->count == 1 ? "request is" : "requests are", effect_words(design, reached, "").text,
                     effect_words(design, missing, "").text);
}

struct phrase subject_words(const struct check_wording *wording) {
    const struct scenario *scenario = wording->scenario;
    const struct check_result *result = wording->result;
    assert(scenario->design != NULL);
    if (wording->is_met) {
        return met_words(scenario, wording->name, wording->about);
    }
    if (result != NULL && strcmp(wording->name, "all-or-none") == 0) {
        return half_done_words(scenario->design, wording->about, result);
    }
    enum check_effect effect = effect_of(wording->name);
    if (result != NULL && effect == EFFECT_ONCE) {
        effect = result->kind == VIOLATION_LOST ? EFFECT_LOST : EFFECT_TWICE;
    }
    const uint64_t count = result != NULL ? result->count : 0;
    const struct phrase own = check_negate_goal(wording->goal, count, effect);
    return own.text[0] != '\0' ? own : missed_words(scenario, wording->name, wording->about, effect, count);
}
