#include "sim/report/causes/suspected_cause_words.h"

#include "sim/report/fault_words.h"
#include "sim/run/words/names.h"

/* Another fault that began at the same moment, so that "after" is just as true of it. NULL: none. */
static const struct fault_occurrence *begun_with(const struct run *run, const struct fault_occurrence *fault) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start == fault->start && it->fault != fault->fault &&
            fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            return it;
        }
    }
    return NULL;
}

static struct phrase fault_occasion_words(const struct run *run, struct occasion occasion) {
    const struct fault_occurrence *also = occasion.is_unproven ? begun_with(run, occasion.fault) : occasion.also;
    if (also == NULL) {
        return fault_event_words(run, occasion.fault);
    }
    const bool is_later = also->start > occasion.fault->start;
    return phrase_of("%s and %s", fault_event_words(run, is_later ? occasion.fault : also).text,
                     fault_event_words(run, is_later ? also : occasion.fault).text);
}

struct phrase occasion_words(const struct run *run, struct occasion occasion, bool is_overall) {
    const char *when = is_overall ? " overall; it is worst when" : " when";
    switch (occasion.kind) {
    case OCCASION_START:
        return phrase_of("%s the system starts", when);
    case OCCASION_FAULT:
        if (occasion.is_unproven) {
            when = is_overall ? " overall; it is worst after" : " after";
        }
        return phrase_of("%s %s", when, fault_occasion_words(run, occasion).text);
    case OCCASION_PHASE:
        return phrase_of("%s the load rises to %s times the usual", when, phrase_count(occasion.rate).text);
    case OCCASION_LOAD:
        return phrase_fill(" at {} {request|requests} a second", phrase_count(occasion.rate).text, occasion.rate == 1,
                           "");
    case OCCASION_TIME:
        return phrase_of("%s; it is worst around %s", is_overall ? " overall" : "", phrase_clock(occasion.at).text);
    default:
        return phrase_of("%s", "");
    }
}
