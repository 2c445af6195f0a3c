#include "sim/ext/services/measure/metric_published.h"

#include "sim/ext/services/measure/published.h"

#include <stdlib.h>

static bool is_published_chosen(const struct query *query, const struct journal *journal,
                                const struct published_fate *fate) {
    return (query->filter.system == FILTER_ANY || query->filter.system == published_system(journal, fate)) &&
           window_has(query->filter.window, journal->changes[fate->change - 1].sent);
}

static bool is_published_counted(const struct query *query, const struct journal *journal,
                                 const struct published_fate *fate) {
    bool is_known = true;
    switch (query->argument) {
    case MESSAGES_LOST:
        return fate->handled == 0 && !fate->is_running && !published_is_held(journal, fate, &is_known) && is_known;
    case MESSAGES_DOUBLED:
        return fate->handled > 1;
    case MESSAGES_BEGUN_AGAIN:
        return fate->cut > 0 && fate->handled + fate->cut > 1;
    case MESSAGES_REORDERED:
        return fate->is_late;
    case MESSAGES_WAITING:
        return fate->handled == 0 && (fate->is_running || published_is_held(journal, fate, &is_known));
    default:
        return true;
    }
}

/* NULL if the run has no services, or the query is about one workload. */
static const struct journal *journal_for(const struct query *query) {
    return query->filter.workload == FILTER_ANY ? journal_of(query->measures->cluster) : NULL;
}

void metric_published_count(const struct query *query, uint32_t *count, uint32_t *wanted) {
    const struct journal *journal = journal_for(query);
    struct published published = published_trace(journal);
    if (query->argument == MESSAGES_REORDERED) {
        published_mark_late(journal, &published);
    }
    for (uint32_t i = 0; i < published.count; i++) {
        if (is_published_chosen(query, journal, &published.fates[i])) {
            *count += value_is_evidence(query, true, published.fates[i].handled + published.fates[i].cut > 0);
            *wanted += is_published_counted(query, journal, &published.fates[i]);
        }
    }
    free(published.fates);
}

void metric_published_add_ages(const struct query *query, struct ages *ages) {
    const struct journal *journal = journal_for(query);
    struct published published = published_trace(journal);
    for (uint32_t i = 0; i < published.count; i++) {
        const struct published_fate *fate = &published.fates[i];
        if (is_published_chosen(query, journal, fate)) {
            sim_time until = fate->handled > 0 ? fate->at : SIM_NEVER;
            value_add_age(query, ages, journal->changes[fate->change - 1].sent, until);
        }
    }
    free(published.fates);
}
