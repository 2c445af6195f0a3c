#include "sim/report/causes/suspected_cause_words.h"

#include "sim/report/design/fault_words.h"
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

static struct phrase fault_suspected_cause_words(const struct run *run, struct suspected_cause suspected_cause) {
    const struct fault_occurrence *also =
        suspected_cause.is_unproven ? begun_with(run, suspected_cause.fault) : suspected_cause.also;
    if (also == NULL) {
        return fault_event_words(run, suspected_cause.fault);
    }
    const bool is_later = also->start > suspected_cause.fault->start;
    return phrase_of("%s and %s", fault_event_words(run, is_later ? suspected_cause.fault : also).text,
                     fault_event_words(run, is_later ? also : suspected_cause.fault).text);
}

struct phrase suspected_cause_words(const struct run *run, struct suspected_cause suspected_cause, bool is_overall) {
    const char *when = is_overall ? " overall; it is worst when" : " when";
    switch (suspected_cause.kind) {
    case SUSPECTED_START:
        return phrase_of("%s the system starts", when);
    case SUSPECTED_FAULT:
        if (suspected_cause.is_unproven) {
            when = is_overall ? " overall; it is worst after" : " after";
        }
        return phrase_of("%s %s", when, fault_suspected_cause_words(run, suspected_cause).text);
    case SUSPECTED_PHASE:
        return phrase_of("%s the load rises to %s times the usual", when, phrase_count(suspected_cause.rate).text);
    case SUSPECTED_LOAD:
        return phrase_fill(" at {} {request|requests} a second", phrase_count(suspected_cause.rate).text,
                           suspected_cause.rate == 1, "");
    case SUSPECTED_TIME:
        return phrase_of("%s; it is worst around %s", is_overall ? " overall" : "",
                         phrase_clock(suspected_cause.at).text);
    default:
        return phrase_of("%s", "");
    }
}
