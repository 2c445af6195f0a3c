/* What a node shows on the stage: its version of the followed key, its hints, and the operations that it coordinates.
 */
#include "models/quorum/quorum.h"

#include <inttypes.h>
#include <stdio.h>

enum rank { RANK_RULE, RANK_HINT, RANK_OPERATION }; /* the sentence with the highest rank is shown */
enum { COLOUR_READ = 1, COLOUR_WRITE = 3 };

static void say(struct inspector *to, enum rank rank, const char *text, const char *note) {
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE, .text = text, .note = note, .index = rank});
}

static void mark_version(struct inspector *to, const struct quorum_data *data, const char *role, bool is_hint) {
    const struct quorum_version *newest = data != NULL ? quorum_newest(data) : NULL;
    char title[64], text[24] = "none", note[128];
    snprintf(title, sizeof title, "Key %" PRIu64 " on each node", to->key);
    snprintf(note, sizeof note, "%s", role);
    if (newest != NULL && newest->value == 0) {
        snprintf(text, sizeof text, "deleted");
    } else if (newest != NULL) {
        snprintf(text, sizeof text, "%" PRId64, newest->value);
    }
    if (newest != NULL && data->count > 1) {
        snprintf(note, sizeof note, "%s · %u siblings", role, data->count);
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_VERSION,
                                      .text = text,
                                      .note = note,
                                      .title = title,
                                      .legend = "green: the newest timestamp · purple: older · dashed: a hint",
                                      .index = newest != NULL ? (uint64_t)newest->stamp ^ UINT64_C(1) << 63 : 0,
                                      .is_hollow = is_hint});
}

static void mark_copies(const struct quorum *quorum, struct inspector *to) {
    uint16_t homes[QUORUM_MOST_REPLICAS];
    uint32_t count = quorum_ring_walk(quorum_ring_of_reads(quorum), quorum->placement, to->key, quorum->replicas, homes,
                                      quorum->replicas);
    const struct quorum_cell *cell = node_table_find(&quorum->table, to->key);
    char role[96] = "no longer a replica", text[128];
    bool is_home = false;
    for (uint32_t i = 0; i < count; i++) {
        if (homes[i] == quorum->self) {
            snprintf(role, sizeof role, "replica %u of %u on the ring", i + 1, count);
            is_home = true;
        }
    }
    if (is_home || cell != NULL) {
        mark_version(to, cell != NULL ? cell->data : NULL, role, false);
    }
    for (uint32_t home = 0; home < quorum->nodes && quorum->hint_count > 0; home++) {
        const struct quorum_cell *hint = node_table_find(&quorum->hints[home], to->key);
        if (hint != NULL) {
            snprintf(role, sizeof role, "a hint for %s", to->name(to, home));
            mark_version(to, hint->data, role, true);
            snprintf(text, sizeof text, "%s keeps a write of key %" PRIu64 " for %s", to->name(to, quorum->self),
                     to->key, to->name(to, home));
            say(to, RANK_HINT, text, "That replica did not reply. It gets the write when it can be reached again.");
        }
    }
}

static void mark_operation(const struct quorum *quorum, struct inspector *to,
                           const struct quorum_operation *operation) {
    static const char *const verbs[] = {[QUORUM_QUERYING] = "looks up",
                                        [QUORUM_WRITING] = "writes",
                                        [QUORUM_READING] = "reads",
                                        [QUORUM_REPAIRING] = "repairs"};
    bool is_write = operation->phase == QUORUM_WRITING || operation->phase == QUORUM_REPAIRING;
    uint64_t reached = 0, needed = 0;
    for (uint32_t i = 0; i < operation->listed; i++) {
        if ((operation->answered >> i & 1) != 0 && operation->targets[i] < 64) {
            reached |= UINT64_C(1) << operation->targets[i];
        }
    }
    for (uint32_t i = 0; i < operation->group_count; i++) {
        needed += operation->groups[i].needed;
    }
    char text[128], note[96];
    snprintf(text, sizeof text, "%s; replies", verbs[operation->phase]);
    to->mark(to, &(struct stage_mark){.kind = STAGE_TALLY,
                                      .text = text,
                                      .note = operation->is_answered ? "the client has its answer" : NULL,
                                      .title = "Operations on this key",
                                      .legend = "one dot for each node, filled if it has replied",
                                      .whole = needed,
                                      .members = reached,
                                      .colour = is_write ? COLOUR_WRITE : COLOUR_READ});
    if (!operation->is_answered) {
        snprintf(text, sizeof text, "%s %s key %" PRIu64, to->name(to, quorum->self), verbs[operation->phase], to->key);
        snprintf(note, sizeof note, "It has %d of the %" PRIu64 " replies that it needs.",
                 __builtin_popcountll(reached), needed);
        say(to, RANK_OPERATION, text, note);
    }
}

void quorum_mark_stage(const struct quorum *quorum, struct inspector *to) {
    char text[96], note[64] = "";
    if (quorum->hint_count + quorum->hints_dropped > 0) {
        snprintf(note, sizeof note, "%" PRIu64 " hints, %" PRIu64 " dropped", quorum->hint_count,
                 quorum->hints_dropped);
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_BADGE, .note = note, .legend = "in a node: its value of the key"});
    mark_copies(quorum, to);
    for (uint32_t i = 0; i < quorum->operation_count; i++) {
        if (quorum->operations[i].phase != QUORUM_FREE && quorum->operations[i].request.key == to->key) {
            mark_operation(quorum, to, &quorum->operations[i]);
        }
    }
    snprintf(text, sizeof text, "Key %" PRIu64 " has %u replicas", to->key, quorum->replicas);
    say(to, RANK_RULE, text, "A read is sure to see a write only if one node replies to both.");
}
