#include "sim/search/why/cure.h"

#include "sim/base/memory.h"
#include "sim/host/stop.h"
#include "sim/scenario/derive.h"
#include "sim/search/trial/trial.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* From the most robust change to the least. */
static const enum setting_kind preferred[] = {SETTING_BUDGET,   SETTING_ATTEMPTS,  SETTING_CANCEL,   SETTING_HEDGE,
                                              SETTING_LIVENESS, SETTING_READINESS, SETTING_DEADLINE, SETTING_TIMEOUT};

struct curing {
    const struct scenario *scenario;
    const struct setting_search *search;
    const struct cure_test *test;
};

/* If `only` is NULL, the change is for all settings of this kind. */
static struct cure make_change(const struct setting_search *search, const struct setting *only, enum setting_kind kind,
                               const char *value) {
    struct cure cure = {.setting = only, .kind = kind};
    snprintf(cure.value, sizeof cure.value, "%s", value);
    for (uint32_t i = 0; i < search->count; i++) {
        const struct setting *setting = &search->settings[i];
        for (uint32_t k = 0; k < setting->path_count && (only != NULL ? setting == only : setting->kind == kind); k++) {
            cure.sets = (char **)memory_grow((void *)cure.sets, cure.set_count, sizeof *cure.sets);
            cure.sets[cure.set_count++] = memory_format("%s=%s", setting->paths[k], value);
        }
    }
    return cure;
}

struct cure cure_of_setting(const struct setting_search *search, const struct setting *setting) {
    return make_change(search, setting, setting->kind, setting->cure);
}

void cure_free(struct cure *cure) {
    for (uint32_t i = 0; i < cure->set_count; i++) {
        free(cure->sets[i]);
    }
    free((void *)cure->sets);
    *cure = (struct cure){0};
}

/* `holds`: the runs of the search are known to hold with this change. */
static bool try_change(const struct curing *curing, const struct cure *change, bool holds,
                       char defeat[SETTING_DEFEAT_BYTES]) {
    struct scenario *changed =
        derive_with_settings(curing->scenario, (const char *const *)change->sets, change->set_count, NULL);
    bool works = changed != NULL && stop_signal() == 0;
    for (uint32_t i = 0; i < curing->search->seed_count && works && !holds; i++) {
        changed->seed = curing->search->seeds[i];
        struct trial trial = trial_of_scenario(changed, true);
        works = trial.is_readable && !trial.lacks_memory && trial.fingerprint.text[0] == '\0';
    }
    works = works && curing->test->survives(curing->test->context, changed, change->kind, defeat);
    scenario_free(changed);
    if (stop_signal() != 0) { /* a part of a game day shows nothing */
        defeat[0] = '\0';
        return false;
    }
    return works;
}

bool cure_works(const struct scenario *scenario, const struct setting_search *search, const struct cure_test *test,
                const struct cure *cure) {
    char defeat[SETTING_DEFEAT_BYTES] = "";
    return try_change(&(struct curing){scenario, search, test}, cure, false, defeat);
}

/* Tries the change that made the runs hold, and then larger ones. Once there is a cure, longer waits are not worth it.
 */
static void try_setting(const struct curing *curing, struct setting *setting, struct cure *cure) {
    const struct setting_values values = setting_values_of(setting, setting->best.is_shorter);
    bool goes_on = cure->set_count == 0 || setting->kind == SETTING_ATTEMPTS;
    for (uint32_t step = setting->best.step; step < values.count && setting->cure[0] == '\0'; step++) {
        bool is_first = step == setting->best.step;
        char defeat[SETTING_DEFEAT_BYTES] = "";
        struct cure change = make_change(curing->search, setting, setting->kind, values.texts[step]);
        if ((is_first || goes_on) && try_change(curing, &change, is_first, is_first ? setting->defeat : defeat)) {
            memcpy(setting->cure, change.value, sizeof setting->cure);
        }
        if (setting->cure[0] != '\0' && cure->set_count == 0) {
            *cure = change;
        } else {
            cure_free(&change);
        }
    }
}

static void try_together(const struct curing *curing, enum setting_kind kind, const char *value, struct cure *cure) {
    char defeat[SETTING_DEFEAT_BYTES] = "";
    if (cure->set_count == 0) {
        *cure = make_change(curing->search, NULL, kind, value);
        if (cure->set_count < 2 || !try_change(curing, cure, false, defeat)) {
            cure_free(cure);
        }
    }
}

struct cure cure_find(const struct scenario *scenario, struct setting_search *search, const struct cure_test *test) {
    const struct curing curing = {scenario, search, test};
    struct cure cure = {0};
    for (size_t k = 0; k < sizeof preferred / sizeof *preferred; k++) {
        if (preferred[k] == SETTING_DEADLINE) { /* less load from all callers is better than a longer wait */
            try_together(&curing, SETTING_BUDGET, SETTING_USUAL_BUDGET, &cure);
            try_together(&curing, SETTING_ATTEMPTS, "1", &cure);
        }
        for (uint32_t i = 0; i < search->count; i++) {
            struct setting *setting = &search->settings[i];
            if (setting->kind == preferred[k] && setting->best.held == search->seed_count) {
                try_setting(&curing, setting, &cure);
            }
        }
    }
    return cure;
}
