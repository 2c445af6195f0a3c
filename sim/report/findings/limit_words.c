#include "sim/report/findings/limit_words.h"

#include <stdio.h>
#include <string.h>

static struct phrase amount_words(enum unit unit, int64_t amount) {
    char text[48];
    if (unit == UNIT_BYTES) {
        return phrase_of("%s", units_print_bytes(text, sizeof text, (double)amount));
    }
    return unit == UNIT_SECONDS ? phrase_time(amount) : phrase_count((double)amount);
}

struct finding_limit limit_describe(const struct limit_setting *setting, const struct limit_hits *hits,
                                    int64_t helping) {
    struct finding_limit limit = {
        .is_of_clients = hits->kind == HIT_BY_CLIENT, .owner = hits->owner, .helping = helping};
    struct phrase need = phrase_of(setting->unit == UNIT_SECONDS ? "more time" : "more");
    if (hits->needed > 0) {
        need = phrase_of("about %s", amount_words(setting->unit, hits->needed).text);
    }
    if (limit.is_of_clients && setting->unit == UNIT_COUNT) {
        need = phrase_of("more attempts");
    }
    memcpy(limit.setting, setting->name, sizeof limit.setting);
    snprintf(limit.parameter, sizeof limit.parameter, "%s", hits->parameter);
    const struct phrase words = phrase_of("%s needs %s; %s%s allows %s", hits->what, need.text, setting->owner.text,
                                          setting->name, amount_words(setting->unit, hits->allowed).text);
    snprintf(limit.words, sizeof limit.words, "%.*s", (int)sizeof limit.words - 1, words.text);
    return limit;
}
