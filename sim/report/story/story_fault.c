/* Describes what faults do, and what they affected. */
#include "sim/base/units.h"
#include "sim/report/design/link_words.h"
#include "sim/report/story/story.h"
#include "sim/run/words/phrase.h"

#include <stdio.h>
#include <string.h>

/* "store/1 and store/4", "store/1, store/2 and 7 more" */
static void list_targets(const struct run *run, const struct fault_occurrence *occurrence, char *text, size_t size) {
    enum { SHOWN = 3 };
    uint32_t count = occurrence->target_count;
    uint32_t shown = count <= SHOWN ? count : SHOWN - 1;
    size_t at = 0;
    text[0] = '\0';
    for (uint32_t i = 0; i < shown && at < size; i++) {
        const char *joint = i == 0 ? "" : i + 1 == count ? " and " : ", ";
        at += (size_t)snprintf(text + at, size - at, "%s%s", joint, cluster_name(run->cluster, occurrence->targets[i]));
    }
    if (occurrence->client_count > 0 && at < size) {
        snprintf(text + at, size - at, "%s%u %s", count > 0 ? " and " : "", count - shown + occurrence->client_count,
                 count > shown                   ? "more"
                 : occurrence->client_count == 1 ? "client"
                                                 : "clients");
    } else if (count > shown && at < size) {
        snprintf(text + at, size - at, " and %u more", count - shown);
    } else if (count == 0) {
        snprintf(text, size, "no node");
    }
}

/* Replaces the "{}" in the text of the fault's kind by its targets, or by the messages that it stops. */
void story_fault(const struct run *run, const struct fault_occurrence *occurrence, char *text, size_t size) {
    const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
    const char *story = occurrence->is_deaf ? "stops messages in one direction, to {}" : fault_story(fault);
    const char *gap = strstr(story, "{}");
    char hit[128] = "";
    const struct fault_argument *first = fault_kinds[fault->kind].arguments;
    if (first != NULL && first->type == ARGUMENT_MESSAGE) {
        snprintf(hit, sizeof hit, "%s", fault->message != NULL ? fault->message : "some");
    } else {
        list_targets(run, occurrence, hit, sizeof hit);
    }
    if (links_are_partial(run, occurrence)) {
        bool is_one;
        snprintf(text, size, "cuts %s", link_words(run, occurrence, size - sizeof "cuts ", &is_one).text);
    } else if (gap == NULL) {
        snprintf(text, size, "%s", story);
    } else {
        snprintf(text, size, "%.*s%s%s", (int)(gap - story), story, hit, gap + strlen("{}"));
    }
    const char *awaited = fault->on.message != NULL ? fault->on.message : fault->after_text;
    if (awaited != NULL) {
        size_t used = strlen(text);
        snprintf(text + used, size - used, " after \"%s\"", awaited);
    } else if (fault->on.is_call) {
        size_t used = strlen(text);
        snprintf(text + used, size - used, " %s a %s", fault_side_names[fault->on.side],
                 fault_call_names[fault->on.call]);
    }
}

void story_touched(const struct fault_config *fault, const struct fault_occurrence *occurrence, bool counts_nodes,
                   char *text, size_t size) {
    const struct fault_description *kind = &fault_kinds[fault->kind];
    const uint64_t nodes = kind->acts_on == FAULT_ON_LINKS ? 0 : occurrence->nodes;
    const struct {
        uint64_t count;
        const char *one, *many;
    } touched[] = {
        {counts_nodes ? nodes : 0, "node affected", "nodes affected"},
        {occurrence->messages_stopped, "message was dropped", "messages were dropped"},
        {occurrence->messages_changed, "message changed", "messages changed"},
        {occurrence->disk_writes, kind->write, kind->writes},
    };
    size_t at = 0;
    text[0] = '\0';
    for (size_t i = 0; i < sizeof touched / sizeof touched[0] && at < size; i++) {
        if (touched[i].count > 0) {
            at += (size_t)snprintf(text + at, size - at, "%s%s %s", at == 0 ? "" : ", ",
                                   phrase_count((double)touched[i].count).text,
                                   touched[i].count == 1 ? touched[i].one : touched[i].many);
        }
    }
    if (at == 0 && nodes == 0) {
        const bool is_of_members = fault->kind == FAULT_MEMBER_ADD || fault->kind == FAULT_MEMBER_REMOVE;
        snprintf(text, size, "%s", is_of_members ? "it changed no member" : "it affected nothing");
    }
}
