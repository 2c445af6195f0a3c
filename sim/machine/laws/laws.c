/* Which laws are judged, their verdicts, and what they do at each step. */
#include "sim/machine/laws/state.h"

#include "sim/base/hash.h"
#include "sim/base/visible.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

const char *const law_names[LAW_COUNT] = {
    [LAW_VOUCHING] = "vouching",     [LAW_FINAL] = "final-fields",       [LAW_RESTART] = "restart",
    [LAW_DERIVED] = "derived-state", [LAW_REPLIES] = "matching-replies", [LAW_ORDER] = "write-order"};

enum law law_find(const char *name) {
    int law = 0;
    while (law < LAW_COUNT && strcmp(law_names[law], name) != 0) {
        law++;
    }
    return (enum law)law;
}

static const struct model_field *marked_state(const struct model *model, const void *params) {
    const struct model_field *marks = model_layout(model, params, LAYOUT_MARKS, 0);
    return marks != NULL ? marks : model_layout(model, params, LAYOUT_STATE, 0);
}

uint32_t laws_of_model(const struct model *model, const void *params) {
    const uint32_t marks = fields_marks(marked_state(model, params));
    uint32_t laws = model->laws != NULL ? model->laws->asserted : 0;
    laws |= (marks & (MARK_FINAL | MARK_GROWS)) != 0 ? 1u << LAW_FINAL : 0;
    laws |= (marks & MARK_DURABLE) != 0 ? 1u << LAW_RESTART : 0;
    laws |= model->laws != NULL && model->laws->list_durable != NULL ? 1u << LAW_RESTART : 0;
    laws |= model->laws != NULL && model->laws->vouches != NULL ? 1u << LAW_VOUCHING : 0;
    return laws;
}

static bool has_changing_entries(const struct model_field *state) {
    for (const struct model_field *it = state; it != NULL && it->name != NULL; it++) {
        if ((it->form == FORM_TABLE || it->form == FORM_LOG) && (field_marks(it) & (MARK_FINAL | MARK_GROWS)) != 0) {
            return true;
        }
    }
    return false;
}

void cluster_judge_laws(struct cluster *cluster, uint32_t laws) {
    assert(cluster->nodes[0].boots == 0);
    for (uint32_t s = 0; s < cluster->config->system_count; s++) {
        const struct system_config *system = &cluster->config->systems[s];
        const uint32_t judged = laws != 0 ? laws & laws_of_model(system->model, system->params) : 0;
        if (judged == 0) {
            continue;
        }
        if (cluster->laws == NULL) {
            cluster->laws = arena_alloc(cluster->arena, sizeof *cluster->laws);
            cluster->laws->systems =
                arena_alloc(cluster->arena, cluster->config->system_count * sizeof(struct system_laws));
            cluster->laws->nodes = arena_alloc(cluster->arena, cluster->node_count * sizeof(struct node_laws));
            cluster->marks_steps = true;
        }
        const struct model_field *marks = marked_state(system->model, system->params);
        cluster->laws->systems[s] =
            (struct system_laws){.judged = judged, .marks = marks, .needs_touched = has_changing_entries(marks)};
    }
}

/* ---- Verdicts ---- */

const struct own_verdict *cluster_law_verdict(const struct cluster *cluster, uint32_t system, enum law law) {
    return cluster->laws != NULL ? &cluster->laws->systems[system].verdicts[law] : NULL;
}

void laws_excuse(const struct node *node) {
    laws_of_system(node)->judged = 0;
}

bool node_judges_law(const struct node *node, enum law law) {
    if (law >= LAW_COUNT) {
        node_refuse(node, "node_judges_law", "law", law, LAW_COUNT);
    }
    if (!laws_include(node, 1u << law)) {
        return false;
    }
    laws_of_system(node)->verdicts[law].steps += world_now(node->cluster->world) > 0; /* booting tests nothing */
    return true;
}

void node_break_law(const struct node *node, enum law law, const char *format, ...) {
    const struct cluster *cluster = node->cluster;
    if (law >= LAW_COUNT || !laws_include(node, 1u << law) || laws_of_system(node)->verdicts[law].problem != NULL) {
        return;
    }
    char text[400];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    visible_make_line(text, strlen(text));
    struct own_verdict *verdict = &laws_of_system(node)->verdicts[law];
    *verdict = (struct own_verdict){.steps = verdict->steps + 1,
                                    .problem = arena_format(cluster->arena, "%s %s", cluster->names[node->id], text),
                                    .at = world_now(cluster->world),
                                    .node = node->id};
    node_note(node, "violates %s", law_names[law]);
    cluster_tell_violation(cluster, law_names[law]);
}

/* ---- Steps ---- */

bool laws_is_synced(const struct node *node) {
    const struct disk *disk = node->disk;
    const struct model_laws *own = node->system->model->laws;
    if (disk != NULL && (disk->durable != disk->last || disk->failed_count > 0)) {
        return false;
    }
    return own == NULL || own->owes_write == NULL || !own->owes_write(node, node->state);
}

void laws_touch_entry(const struct node *node, uint64_t key) {
    struct laws *laws = node->cluster->laws;
    const bool is_known = laws->touched_count > 0 && laws->touched[laws->touched_count - 1] == key;
    if (!is_known && laws->touched_count < LAW_MOST_TOUCHED) {
        laws->touched[laws->touched_count++] = key;
    }
}

static void touch_entries(void *node, enum field_topic topic, uint64_t first, uint64_t last, bool is_nested) {
    (void)is_nested;
    for (uint64_t i = 0; topic != TOPIC_TERM && i <= last - first && i < LAW_MOST_TOUCHED; i++) {
        laws_touch_entry(node, first + i);
    }
}

void laws_begin_step(const struct node *node, const struct packet *packet) {
    struct laws *laws = node->cluster->laws;
    struct node_laws *own = laws_of_node(node);
    laws->touched_count = laws->input_sent_at = 0;
    if (!laws_include(node, UINT32_MAX)) {
        return;
    }
    if (own->steps > 0 && laws_is_synced(node)) {
        own->synced_steps = own->steps;
    }
    own->steps++;
    if (packet != NULL && packet->type >= TYPE_FIRST_OF_MODELS && laws_include(node, 1u << LAW_REPLIES)) {
        laws->input_sent_at = number_map_find(&laws->sends, (uintptr_t)packet);
    }
    if (packet != NULL && laws_of_system(node)->needs_touched) {
        packet_each_topic(node->cluster, packet, touch_entries, (void *)node);
    }
}

void laws_note_write(const struct node *node, const struct written *written) {
    if (written->fields != NULL && laws_of_system(node)->needs_touched) {
        fields_each_topic(written->fields, written->bytes, written->size, touch_entries, (void *)node);
    }
}

void node_write_needs(const struct node *node, const char *action, const char *record, disk_ticket ticket) {
    NODE_LAW(node, LAW_ORDER, node_disk_done(node, ticket), "%s before %s is durable", action, record);
}

void laws_note_send(const struct node *node, const struct packet *packet, disk_ticket awaited) {
    struct laws *laws = node->cluster->laws;
    if (laws_include(node, 1u << LAW_REPLIES)) {
        *number_map_add(&laws->sends, node->cluster->arena, (uintptr_t)packet) = ++laws->moment;
    }
    if (laws_include(node, 1u << LAW_VOUCHING)) {
        vouching_judge(node, packet, awaited);
    }
}

void laws_end_step(const struct node *node) {
    const struct model_laws *own = node->system->model->laws;
    if (!node->is_up || !laws_include(node, UINT32_MAX)) {
        return;
    }
    facts_of_state(node, MARK_FINAL | MARK_GROWS, false, marks_judge);
    if (own != NULL && own->after_step != NULL) {
        node_enter(node, "laws", NULL);
        own->after_step(node, node->state);
        node_leave(node);
    }
}

/* A listing outlives the process. Its entries mostly share a few names. */
static const char *keep_name(const struct node *node, const char *name) {
    struct laws *laws = node->cluster->laws;
    if (laws->kept_name == NULL || strcmp(laws->kept_name, name) != 0) {
        laws->kept_name = arena_text(node->cluster->arena, name);
    }
    return laws->kept_name;
}

void node_show_entry(const struct node *node, const char *name, uint64_t key, const struct model_field *fields,
                     const void *entry) {
    if (!laws_include(node, UINT32_MAX)) {
        return;
    }
    if (node->cluster->laws->listing != NULL) {
        facts_of_entry(node, keep_name(node, name), key, fields, entry, MARK_DURABLE, restart_list);
    } else {
        facts_of_entry(node, name, key, fields, entry, MARK_FINAL | MARK_GROWS, marks_judge);
    }
}

uint64_t *node_law_memory(const struct node *node, const char *name, uint64_t key) {
    struct laws *laws = node->cluster->laws;
    assert(laws != NULL && "call node_law_memory only while a law is judged");
    const uint64_t id = hash_add(hash_add(hash_text(name), node->system_index), key);
    uint32_t *place = number_map_add(&laws->memory_places, node->cluster->arena, id);
    if (*place == 0) {
        laws->memories = arena_array_reserve(node->cluster->arena, laws->memories, laws->memory_count,
                                             &laws->memory_capacity, sizeof *laws->memories);
        laws->memories[laws->memory_count++] = 0;
        *place = laws->memory_count;
    }
    return &laws->memories[*place - 1];
}
