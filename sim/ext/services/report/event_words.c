#include "sim/ext/services/report/event_words.h"

#include "sim/ext/services/design/journal.h"
#include "sim/machine/event_request.h"

#include <stdio.h>
#include <string.h>

/* The bits of a key from 48 up say which table it is in. */
static const char *table_of(const struct service_design *design, uint64_t key) {
    for (uint32_t i = 0; i < design->table_count; i++) {
        if (key >> 48 != 0 && design->tables[i].first_key >> 48 == key >> 48) {
            return design->tables[i].name;
        }
    }
    return NULL;
}

static bool is_service(const struct service_design *design, node_id node) {
    return design->services[systems_find_node(design->systems, node)] != NULL;
}

static void name_request(const struct service_design *design, const struct request *request, char *text, size_t size) {
    const char *table = request->kind != OP_TRANSACTION ? table_of(design, request->key) : NULL;
    if (request->is_ping) {
        snprintf(text, size, "a health check");
    } else if (request->endpoint != 0) {
        snprintf(text, size, "a call of %s", design->endpoints[request->endpoint - 1]);
    } else {
        snprintf(text, size, "a request (%s%s%s)", operation_name(request->kind), table != NULL ? " " : "",
                 table != NULL ? table : "");
    }
}

/* Returns false if the event has no words of its own. */
static bool tell(const struct cluster *cluster, const struct service_design *design, const struct event *event,
                 char *text, size_t size) {
    static const char *const replies[] = {[REPLY_OK] = "a reply",
                                          [REPLY_FAIL] = "a refusal",
                                          [REPLY_REDIRECT] = "a redirect",
                                          [REPLY_UNKNOWN] = "an error"};
    const struct event_summary summary = cluster_event_summary(cluster, event);
    const struct request *request = event_request(event);
    char asked[120];
    if (request != NULL) {
        name_request(design, request, asked, sizeof asked);
    }
    if (request != NULL || summary.status >= 0) {
        snprintf(text, size, "%s gets %s from %s", cluster_name(cluster, summary.node),
                 request != NULL ? asked : replies[summary.status], cluster_name(cluster, summary.from));
        return true;
    }
    if (summary.kind == EVENT_SUMMARY_TIMER && is_service(design, summary.node) && strcmp(summary.name, "wait") == 0) {
        snprintf(text, size, "a wait ends in %s", cluster_name(cluster, summary.node));
        return true;
    }
    return false;
}

bool event_words(const struct cluster *cluster, sim_time at, const struct event *event, char *text, size_t size) {
    const struct journal *journal = journal_of(cluster);
    char words[220];
    if (journal == NULL || !tell(cluster, journal->design, event, words, sizeof words)) {
        return false;
    }
    snprintf(text, size, "%.9f s  %s", (double)at / 1e9, words);
    return true;
}
