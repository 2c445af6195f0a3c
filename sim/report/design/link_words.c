#include "sim/report/design/link_words.h"

#include "sim/run/words/names.h"

#include <string.h>

static uint64_t senders_cut_from(const uint64_t *cuts, uint32_t count, node_id to) {
    uint64_t senders = 0;
    for (node_id from = 0; from < count; from++) {
        senders |= (cuts[from] >> to & 1) << from;
    }
    return senders;
}

bool links_are_partial(const struct run *run, const struct fault_occurrence *occurrence) {
    const enum partition_form form = run->scenario->faults[occurrence->fault].form;
    const uint32_t count = run->scenario->node_count;
    if (occurrence->cuts == NULL || occurrence->target_count == 0 ||
        (form != PARTITION_GROUPS && form != PARTITION_ONE_WAY && form != PARTITION_LINKS)) {
        return false;
    }
    const struct system_config *system =
        cluster_system(run->cluster, cluster_system_of(run->cluster, occurrence->targets[0]));
    uint32_t touched = 0;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        touched += (occurrence->cuts[node] | senders_cut_from(occurrence->cuts, count, node)) != 0;
    }
    return form == PARTITION_LINKS || (touched > 0 && touched < system->nodes);
}

/* "store/2, 3, 4" */
static void add_nodes(const struct scenario *scenario, uint64_t nodes, struct text *out) {
    for (node_id before = NODE_NONE; nodes != 0; nodes &= nodes - 1) {
        const node_id node = (node_id)__builtin_ctzll(nodes);
        text_add(out, "%s", names_next(scenario, before, node).text);
        before = node;
    }
}

/* Names the links of the node that has most, and removes them from `cuts`. Returns their number. */
static uint32_t name_next(const struct run *run, uint64_t *cuts, bool is_two_way, struct text *out) {
    const uint32_t count = run->scenario->node_count;
    node_id hub = 0;
    uint64_t others = 0;
    for (node_id node = 0; node < count; node++) {
        const uint64_t ends = is_two_way ? cuts[node] & senders_cut_from(cuts, count, node) : cuts[node];
        if (__builtin_popcountll(ends) > __builtin_popcountll(others)) {
            hub = node;
            others = ends;
        }
    }
    if (others == 0) {
        return 0;
    }
    text_add(out, is_two_way ? "%sbetween %s and " : "%sfrom %s to ", out->length > 0 ? ", and " : "",
             names_node(run->scenario, hub).text);
    add_nodes(run->scenario, others, out);
    cuts[hub] &= ~others;
    for (node_id node = 0; node < count; node++) {
        cuts[node] &= ~((others >> node & 1) << hub);
    }
    return (uint32_t)__builtin_popcountll(others);
}

struct phrase link_words(const struct run *run, const struct fault_occurrence *occurrence, size_t most_bytes,
                         bool *is_one) {
    uint64_t cuts[64];
    struct text names = {0};
    uint32_t links = 0, more;
    memcpy(cuts, occurrence->cuts, run->scenario->node_count * sizeof *cuts);
    while ((more = name_next(run, cuts, true, &names)) > 0 || (more = name_next(run, cuts, false, &names)) > 0) {
        links += more;
    }
    *is_one = links == 1;
    struct phrase words = phrase_of("the link%s %s", *is_one ? "" : "s", names.bytes != NULL ? names.bytes : "");
    if (links > 1 && strlen(words.text) > most_bytes) {
        words = phrase_of("%u links", links);
    }
    text_free(&names);
    return words;
}
