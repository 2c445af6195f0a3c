#include "sim/report/findings/cure_hint.h"

static bool is_about_system(enum finding_kind kind) {
    switch (kind) {
    case FINDING_VIOLATED:
    case FINDING_EXCUSED:
    case FINDING_NEEDLESS_FAILOVER:
    case FINDING_REPLICA_LAGS:
    case FINDING_SINGLE_POINT:
        return true;
    default:
        return finding_kinds[kind].is_of_service;
    }
}

const struct run_finding *curable_find(const struct findings *findings, const char *name) {
    /* Clients with such a deadline cannot wait for a slow leader, so fewer elections alone would not serve them. */
    const struct run_finding *failures = findings_find(findings, FINDING_REQUESTS_FAIL);
    const bool is_hurried = failures != NULL && text_is_same(failures->limit.parameter, "deadline");
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (name == NULL && is_hurried && it->fact.kind == FINDING_NEEDLESS_FAILOVER) {
            continue;
        }
        if (name == NULL && it->fact.level != FINDING_NOTE &&
            (is_about_system(it->fact.kind) || it->limit.setting[0] != '\0')) {
            return it;
        }
        if (name != NULL && (text_is_same(finding_kinds[it->fact.kind].name, name) ||
                             (it->fact.kind == FINDING_VIOLATED && text_is_same(it->fact.about, name)))) {
            return it;
        }
    }
    return NULL;
}

const struct check *curable_broken_rule(const struct scenario *scenario, const struct findings *findings) {
    const struct check *broken = nullptr;
    for (uint32_t i = 0; i < findings->count && broken == nullptr; i++) {
        broken = curable_rule_broken_by(scenario, &findings->items[i].fact);
    }
    return broken;
}

bool curable_by_settings(const struct scenario *scenario, const struct findings *findings) {
    const struct run_finding *worst = curable_find(findings, NULL);
    return worst != NULL && curable_scenario(scenario) && curable_broken_rule(scenario, findings) == NULL &&
           !curable_is_beyond_any_design(scenario, &worst->fact);
}
