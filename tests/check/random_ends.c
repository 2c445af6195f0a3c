#include "tests/check/random_ends.h"

#include "tests/check/ended.h"
#include "tests/check/stored.h"

#include <stdio.h>

#define S SIM_SECOND
enum { MOST_FAULTS = 3, CLIENTS = ENDED_SYSTEMS * ENDED_CLIENTS, KEYS = 3, AUDIT_S = 90 };

/* ---- Runs ---- */

static uint32_t facts_shown;

static void inspect(const void *state, struct inspector *to) {
    (void)state;
    to->number(to, "dirt", 4);
    for (uint32_t i = 0; i < facts_shown; i++) {
        if (i % 3 == 0) {
            to->number(to, "term", i);
        } else if (i % 3 == 1) {
            to->node(to, "leader", i == 1 ? 0 : NODE_NONE);
        } else {
            to->text(to, facts_shown == 4 ? "ballot" : "role", "first");
        }
    }
}

static const char *id_text(int64_t id) {
    static char text[32];
    snprintf(text, sizeof text, "id-%d", (int)id);
    return text;
}

/* A node has seven out of eight writes. */
static void tell_writes(const void *state, void (*tell)(void *context, uint64_t session, uint64_t sequence),
                        void *context) {
    (void)state;
    for (const struct operation *it = ended.history.operations; it < ended.history.operations + ended.history.count;
         it++) {
        if (it->sequence % 8 != 7) {
            tell(context, cluster_node_count(ended.cluster) + it->process, it->sequence);
        }
    }
}

static bool claim_stands(const struct claim *claim, const void *params, size_t nodes) {
    (void)params;
    return claim->unless == NULL || nodes > 2;
}

static struct fault_config draw_fault(struct draw *draw, struct selector *targets, uint32_t nodes) {
    static const enum fault_kind kinds[] = {FAULT_CRASH,     FAULT_CRASH,       FAULT_PAUSE,     FAULT_PARTITION,
                                            FAULT_PARTITION, FAULT_CLOCK_DRIFT, FAULT_LOSE_DISK, FAULT_MEMBER_REMOVE};
    static const enum partition_form forms[] = {PARTITION_HALVES, PARTITION_RING, PARTITION_BRIDGE};
    struct fault_config fault = {.name = "fault", .kind = ONE_OF(draw, kinds)};
    fault.at = (one_in(draw, 4) ? 78 + number_below(draw, 20) : number_below(draw, 12)) * S;
    fault.length = one_in(draw, 8) ? SIM_NEVER : (1 + number_below(draw, 8)) * S;
    for (int i = 0; i < 2; i++) {
        targets[i] = (struct selector){.kind = SELECT_NODE, .index = number_below(draw, nodes)};
    }
    fault.targets = (struct selector_group){targets, 1 + number_below(draw, 2)};
    if (fault.kind == FAULT_PARTITION) {
        fault.form = ONE_OF(draw, forms);
        targets[0] = (struct selector){.kind = SELECT_SYSTEM, .index = number_below(draw, ENDED_SYSTEMS)};
        fault.targets.count = 1;
    }
    return fault;
}

static const struct system_config *system_of(node_id node) {
    return cluster_system(ended.cluster, cluster_system_of(ended.cluster, node));
}

static node_id draw_node(struct draw *draw, uint32_t system) {
    const struct system_config *config = cluster_system(ended.cluster, system);
    return config->first_node + number_below(draw, config->nodes);
}

/* Elections are frequent in the first seconds, or all the time. */
static void act(struct draw *draw) {
    uint32_t elections_until = one_in(draw, 3) ? ENDED_S : number_below(draw, 20);
    bool suspects = one_in(draw, 2), crashes = one_in(draw, 3);
    for (uint32_t second = 0; second < ENDED_S; second++) {
        ended_run(second * S);
        node_id node = number_below(draw, cluster_node_count(ended.cluster));
        if (!cluster_is_up(ended.cluster, node) || cluster_is_paused(ended.cluster, node)) {
            continue;
        }
        if (system_of(node)->model->has_leader && second < elections_until && one_in(draw, 2)) {
            node_probe(ended.nodes[node], PROBE_ROLE, ROLE_LEADER, second + 1, 0);
        } else if (suspects && one_in(draw, 15)) {
            node_id about = draw_node(draw, cluster_system_of(ended.cluster, node));
            node_probe(ended.nodes[node], PROBE_SUSPECT, about, number_below(draw, 3), 0);
        } else if (crashes && second > 20 && one_in(draw, 25)) {
            node_report_exit(ended.nodes[node], system_of(node)->name);
            cluster_crash(ended.cluster, node);
        }
    }
}

static void vary_model(struct draw *draw, struct model *model) {
    static const struct claim claims[] = {
        {"detection", "*", "there are only two nodes"}, {"membership", "*", NULL}, {.check = NULL}};
    model->has_leader = one_in(draw, 2);
    model->inspect = inspect;
    model->holds = one_in(draw, 4) ? NULL : model->holds;
    model->writes = one_in(draw, 4) ? tell_writes : NULL;
    model->id_text = one_in(draw, 3) ? id_text : NULL;
    model->claims = one_in(draw, 4) ? NULL : claims + number_below(draw, 3);
    model->claim_stands = one_in(draw, 2) ? claim_stands : NULL;
}

void random_end(struct draw *draw) {
    static struct fault_config faults[MOST_FAULTS];
    static struct selector targets[MOST_FAULTS][2];
    struct ended_setup setup = ended_usual();
    setup.nodes[0] = 1 + number_below(draw, 3);
    setup.nodes[1] = one_in(draw, 4) ? 9 : 2 + number_below(draw, 3);
    setup.faults = faults;
    setup.fault_count = number_below(draw, MOST_FAULTS + 1);
    for (uint32_t i = 0; i < setup.fault_count; i++) {
        faults[i] = draw_fault(draw, targets[i], setup.nodes[0] + setup.nodes[1]);
    }
    setup.network.base.loss = one_in(draw, 12) ? 0.5 : 0;
    setup.network.base.duplicate = one_in(draw, 12) ? 0.5 : 0;
    vary_model(draw, &setup.models[0]);
    vary_model(draw, &setup.models[1]);
    facts_shown = number_below(draw, 6);
    ended_begin_with(&setup);
    ended_limit(1, one_in(draw, 2) ? 0 : (5 + number_below(draw, 20)) * S);
    ended.is_removed[number_below(draw, 8)] = true;
    act(draw);
    ended_finish();
}

/* ---- Operations ---- */

/* Adds an operation. One in `trouble` fails or gets no reply. */
static struct operation *add(struct draw *draw, uint32_t client, enum operation_kind kind, uint32_t second,
                             uint32_t trouble) {
    enum outcome outcome = !one_in(draw, trouble) ? OUTCOME_OK : one_in(draw, 3) ? OUTCOME_FAIL : OUTCOME_INFO;
    sim_time completed = (second + number_below(draw, 4)) * S;
    completed = outcome == OUTCOME_INFO && one_in(draw, 2) ? SIM_NEVER : completed;
    struct operation *operation = ended_add(client, kind, outcome, second * S, completed);
    operation->served_by = outcome == OUTCOME_INFO ? NODE_NONE : draw_node(draw, operation->workload);
    operation->attempts = one_in(draw, 3 * trouble) ? 2 : 1;
    operation->key = number_below(draw, KEYS);
    operation->sequence = ended.history.count;
    return operation;
}

static bool happens(struct draw *draw, const struct operation *operation) {
    return operation->outcome == OUTCOME_OK || (operation->outcome == OUTCOME_INFO && one_in(draw, 2));
}

/* Draws a client, usually of `usual_system`, so that this system's history is dense. */
static uint32_t draw_client(struct draw *draw, uint32_t usual_system) {
    uint32_t system = one_in(draw, 6) ? 1 - usual_system : usual_system;
    return system * ENDED_CLIENTS + number_below(draw, ENDED_CLIENTS);
}

void random_end_registers(struct draw *draw) {
    static const enum operation_kind kinds[] = {OP_INCREMENT, OP_READ, OP_WRITE, OP_READ, OP_WRITE, OP_READ, OP_CAS};
    int64_t values[ENDED_SYSTEMS][KEYS] = {0}, older[ENDED_SYSTEMS][KEYS] = {0};
    uint32_t system = one_in(draw, 2), first_kind = !one_in(draw, 4), kind_count = 1 + number_below(draw, 6);
    uint32_t pause = 2 + number_below(draw, 20), errors = 2 + number_below(draw, 30);
    for (uint32_t second = 0; second < ENDED_S - 3 && ended.history.count < 60; second += number_below(draw, pause)) {
        uint32_t client = draw_client(draw, system);
        struct operation *operation = add(draw, client, kinds[first_kind + number_below(draw, kind_count)], second, 8);
        int64_t *value = &values[operation->workload][operation->key],
                *old = &older[operation->workload][operation->key];
        if (operation->kind == OP_READ) {
            operation->value = 1; /* it means nothing */
            operation->result = one_in(draw, 2) ? *old : *value;
            continue;
        }
        operation->value =
            operation->kind == OP_INCREMENT || one_in(draw, 8) ? number_below(draw, 3) : ended.history.count;
        operation->expected = *value;
        if (happens(draw, operation)) {
            *old = *old == 0 || one_in(draw, 4) ? *value : *old;
            *value = operation->value + (operation->kind == OP_INCREMENT ? *value : 0);
            operation->result = operation->kind == OP_INCREMENT ? *value : operation->kind == OP_CAS;
        }
    }
    for (uint32_t key = 0; key < KEYS; key++) {
        bool is_lost = one_in(draw, errors), is_empty = one_in(draw, errors);
        for (node_id node = 0; node < cluster_node_count(ended.cluster); node++) {
            uint32_t own = cluster_system_of(ended.cluster, node);
            int64_t value = is_lost || one_in(draw, errors) ? older[own][key] : values[own][key];
            ended.values[node][key] = is_empty ? 0 : value + one_in(draw, 8 * errors);
        }
    }
}

void random_end_progress(struct draw *draw) {
    static const enum operation_kind kinds[] = {OP_READ, OP_WRITE, OP_READ, OP_WRITE, OP_REQUEST, OP_RECEIVE};
    uint32_t system = one_in(draw, 2), stuck = number_below(draw, 6), kind_count = 2 + number_below(draw, 5);
    uint32_t pause = 2 + number_below(draw, 4), trouble = one_in(draw, 4) ? 1 : 40, broken_at = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(ended.cluster); i++) {
        sim_time end = cluster_occurrence(ended.cluster, i)->end;
        broken_at = end != SIM_NEVER && end / S > broken_at ? (uint32_t)(end / S) : broken_at;
    }
    for (uint32_t second = broken_at > 8 ? broken_at - 8 : 0; second < ENDED_S && ended.history.count < ENDED_MOST;) {
        uint32_t client = draw_client(draw, system) / 2 * 2;
        struct operation *operation = add(draw, client, kinds[number_below(draw, kind_count)], second, trouble);
        operation->key = 1 + number_below(draw, 2);
        bool is_write = operation->kind == OP_WRITE, is_second = operation->key == 2;
        const bool is_stuck[] = {false, true, is_write, is_second, client % 4 == 2, is_write && is_second};
        if (is_stuck[stuck] && operation->completed >= broken_at * S && operation->outcome == OUTCOME_OK) {
            operation->outcome = OUTCOME_INFO;
            operation->completed = one_in(draw, 2) ? SIM_NEVER : operation->completed;
        }
        second += second < broken_at ? one_in(draw, 4) : number_below(draw, pause);
    }
}

/* ---- Messages ---- */

enum { MOST_MESSAGES = 60, TOPICS = 2 };

static struct mail {
    const struct operation *sent[MOST_MESSAGES];
    uint32_t count, trouble, errors;
    bool is_taken[MOST_MESSAGES][CLIENTS]; /* by the consumer's group */
    struct consumer {
        uint64_t topic;
        int64_t group;
    } consumers[CLIENTS];
} mail;

static void send_one(struct draw *draw, struct operation *sent, uint64_t topic, int64_t expected) {
    sent->key = topic;
    sent->expected = expected;
    sent->value = mail.count + 1;
    sent->result = one_in(draw, mail.errors) ? 1 + number_below(draw, mail.count + 1) : sent->value;
    mail.sent[mail.count++] = sent;
}

static void produce(struct draw *draw, uint32_t client, uint32_t second) {
    uint32_t parts = one_in(draw, 3) ? 1 + number_below(draw, 3) : 0;
    struct operation *first = add(draw, client, parts > 0 ? OP_TRANSACTION : OP_SEND, second, mail.trouble);
    for (uint32_t i = 0; i < parts || i == 0; i++) {
        struct operation *sent =
            parts > 0 ? ended_add(client, OP_SEND, first->outcome, first->invoked, first->completed) : first;
        send_one(draw, sent, 1 + one_in(draw, 5), 1);
    }
}

/* The consumer receives up to two messages, works on them, and may send a result for each to the second topic. */
static void consume(struct draw *draw, uint32_t client, uint32_t second) {
    const struct consumer *consumer = &mail.consumers[client];
    struct operation *receipt = add(draw, client, OP_RECEIVE, second, 2 * mail.trouble);
    struct operation_part parts[2];
    uint32_t count = 0, wanted = receipt->outcome == OUTCOME_OK ? number_below(draw, 3) : 0;
    uint32_t taker = client / ENDED_CLIENTS * ENDED_CLIENTS + (uint32_t)consumer->group;
    receipt->key = consumer->topic;
    receipt->expected = consumer->group;
    for (uint32_t i = 0; i < mail.count && count < wanted; i++) {
        const struct operation *sent = mail.sent[i];
        bool is_due = !mail.is_taken[i][taker] && sent->outcome != OUTCOME_FAIL;
        if (sent->workload == receipt->workload && sent->key == consumer->topic &&
            is_due != one_in(draw, mail.errors)) {
            int64_t place = one_in(draw, mail.errors) ? number_below(draw, mail.count + 1) : sent->result;
            parts[count++] = (struct operation_part){OP_SEND, sent->key, sent->value, place};
            mail.is_taken[i][taker] = true;
            parts[count - 1].key += one_in(draw, 4 * mail.errors);
            parts[count - 1].value += one_in(draw, 4 * mail.errors);
        }
    }
    receipt->result = count > 0 ? cluster_parts_add(ended.cluster, parts, count) : 0;
    if (count == 0 && receipt->completed != SIM_NEVER) {
        receipt->completed += number_below(draw, 12) * S;
    }
    for (uint32_t i = 0; i < count; i++) {
        struct operation *work = add(draw, client, OP_HANDLE, second, mail.trouble);
        work->key = consumer->topic;
        work->expected = consumer->group;
        work->value = parts[i].value;
        if (consumer->topic == 1 && !one_in(draw, 3)) {
            send_one(draw, add(draw, client, OP_SEND, second, mail.trouble), 2, parts[i].value);
        }
    }
}

void random_end_messages(struct draw *draw) {
    uint32_t system = one_in(draw, 2), pause = 2 + number_below(draw, 12), most = one_in(draw, 8) ? 4 : 70;
    mail = (struct mail){.trouble = 3 + number_below(draw, 20)};
    mail.errors = one_in(draw, 2) ? 6 : 40;
    for (uint32_t client = 0; client < CLIENTS; client++) {
        mail.consumers[client].topic = client % ENDED_CLIENTS == 1 ? 1 : 1 + number_below(draw, TOPICS);
        mail.consumers[client].group = 1 + one_in(draw, 3);
    }
    for (uint32_t second = 0; second < ENDED_S - 3 && ended.history.count < most && mail.count < MOST_MESSAGES - 3;) {
        uint32_t client = draw_client(draw, system);
        (client % ENDED_CLIENTS == 0 ? produce : consume)(draw, client, second);
        second += second > 15 && second < 50 && pause % 2 == 0 ? 45 : number_below(draw, pause);
    }
    for (uint32_t i = 0; i < 6; i++) {
        node_id node = draw_node(draw, i % ENDED_SYSTEMS);
        uint64_t *held = ended.messages[node][1 + number_below(draw, TOPICS)];
        held[1] = held[2] = one_in(draw, 2) ? UINT64_MAX : draw_u64(draw);
    }
}

/* ---- Transactions ---- */

/* Applies one part of a transaction to the store's `values`, and returns its result. Some reads return the previous
 * value. */
static struct operation_part do_part(struct draw *draw, struct operation_part part, int64_t *values, int64_t *older) {
    if (part.kind == OP_READ) {
        part.value = one_in(draw, 6) ? older[part.key] : values[part.key];
    } else if (part.kind == OP_LOWER) {
        int64_t row = (int64_t)part.key - 1;
        while (row > part.expected && values[row] == 0) {
            row--;
        }
        part.value = row > part.expected ? row : 0;
        part.expected = values[row];
    } else {
        older[part.key] = values[part.key];
        values[part.key] =
            part.kind == OP_WRITE ? part.value : node_list_append(ended.nodes[0], values[part.key], part.value);
    }
    return part;
}

void random_end_transactions(struct draw *draw) {
    int64_t values[ENDED_SYSTEMS][2][KEYS + 1] = {0}, written = 0;
    uint32_t system = one_in(draw, 2), steps = number_below(draw, 12), rows = number_below(draw, 4);
    for (uint32_t step = 0; step < steps && cluster_is_up(ended.cluster, 0); step++) {
        uint32_t client = draw_client(draw, system), count = 1 + number_below(draw, 3);
        struct operation *operation = add(draw, client, one_in(draw, 10) ? OP_READ : OP_TRANSACTION, step, 5);
        struct operation_part asked[3], done[3];
        bool has_rows = rows >> operation->workload & 1;
        bool takes_effect = operation->kind == OP_TRANSACTION && happens(draw, operation);
        for (uint32_t i = 0; i < count; i++) {
            asked[i] = (struct operation_part){.kind = OP_READ, .key = 1 + number_below(draw, KEYS)};
            if (one_in(draw, 2)) {
                asked[i].kind = has_rows != one_in(draw, 100) ? OP_WRITE : OP_APPEND;
                asked[i].value = written += !one_in(draw, 60); /* a repeated value cannot be judged */
            } else if (has_rows && one_in(draw, 3)) {
                asked[i] = (struct operation_part){OP_LOWER, 3 + asked[i].key % 2, 0, (int64_t)asked[i].key / 3};
            }
            int64_t(*own)[KEYS + 1] = values[operation->workload];
            done[i] = takes_effect ? do_part(draw, asked[i], own[0], own[1]) : asked[i];
        }
        operation->value = cluster_parts_add(ended.cluster, asked, count);
        operation->result = cluster_parts_add(ended.cluster, done, count - (count > 1 && one_in(draw, 10)));
    }
}

/* ---- Counters and sets ---- */

static void answer(struct draw *draw, struct operation *read, uint32_t errors) {
    for (const struct operation *change = ended.history.operations; change < read; change++) {
        bool is_its = change->workload == read->workload && change->key == read->key &&
                      change->kind == (read->kind == OP_SUM ? OP_ADD : OP_PUT);
        if (is_its && (change->outcome != OUTCOME_FAIL) != one_in(draw, errors)) {
            read->result = read->kind == OP_SUM ? read->result + change->value
                                                : node_list_append(ended.nodes[0], read->result, change->value);
        }
    }
    read->result += one_in(draw, 4 * errors);
}

void random_end_replicated(struct draw *draw) {
    uint32_t system = one_in(draw, 2), errors = one_in(draw, 2) ? 15 : 80;
    bool is_set = one_in(draw, 2) && cluster_is_up(ended.cluster, 0);
    enum operation_kind reads = is_set ? OP_ELEMENTS : OP_SUM, changes = is_set ? OP_PUT : OP_ADD;
    for (uint32_t second = 70; second < AUDIT_S; second += number_below(draw, 4)) {
        uint32_t client = draw_client(draw, system);
        enum operation_kind kind = one_in(draw, 10) ? OP_READ : one_in(draw, 4) ? reads : changes;
        struct operation *operation = add(draw, client, kind, second, 4);
        operation->key = operation->key == 2 && one_in(draw, 2) ? 2 + number_below(draw, 4) : operation->key % 2;
        operation->value = is_set ? ended.history.count : draw_between(draw, -2, 4);
        operation->offset = kind == OP_READ ? PAGE_AUDITED : PAGE_KEPT;
        if (kind == reads) {
            answer(draw, operation, errors);
        }
    }
    uint32_t second = AUDIT_S;
    for (node_id read = 0; read < 2 * cluster_node_count(ended.cluster); read++) {
        struct operation *operation =
            add(draw, cluster_system_of(ended.cluster, read / 2) * ENDED_CLIENTS, reads, second, 5);
        operation->served_by = read / 2;
        operation->key = read % 2;
        operation->offset = PAGE_AUDITED;
        answer(draw, operation, errors);
        second += one_in(draw, 6);
    }
}

/* ---- Single requests ---- */

void random_end_requests(struct draw *draw) {
    static const enum operation_kind kinds[] = {OP_ECHO, OP_ID, OP_ID, OP_REQUEST, OP_REQUEST, OP_ORDER};
    uint32_t system = one_in(draw, 2), orders = 0;
    bool has_long_ids = one_in(draw, 3);
    for (uint32_t second = 75 + number_below(draw, 20); second < ENDED_S - 3; second += one_in(draw, 2)) {
        uint32_t client = draw_client(draw, system);
        enum operation_kind kind = ONE_OF(draw, kinds);
        struct operation *operation =
            add(draw, client, kind == OP_ORDER && orders + 1 == ENDED_KEYS ? OP_ECHO : kind, second, 5);
        operation->value = 10;
        operation->result = one_in(draw, 6) ? 0 : 10;
        if (operation->kind == OP_ID) {
            struct operation_part id = {.value = 1 + number_below(draw, 12)};
            id.key = has_long_ids && one_in(draw, 2);
            operation->result = cluster_parts_add(ended.cluster, &id, 1);
        } else if (operation->kind == OP_ORDER) {
            operation->key = ++orders;
            int64_t amount = one_in(draw, 4) ? 10 * number_below(draw, 3) : operation->result;
            for (node_id node = 0; node < cluster_node_count(ended.cluster); node++) {
                ended.values[node][orders] = amount;
            }
        }
    }
}

/* ---- Feeds ---- */

/* Fills a page with the newest posts of some of the users, and adds a few errors. */
static void fill_page(struct draw *draw, struct operation *load, uint32_t errors) {
    struct operation_part parts[4];
    uint32_t count = 0, hidden = one_in(draw, 2) ? 0 : number_below(draw, 32);
    load->value = 1 + number_below(draw, 4);
    for (uint32_t i = ended.history.count; i-- > 0 && count < load->value;) {
        const struct operation *post = &ended.history.operations[i];
        bool is_shown = post->kind == OP_POST && post->workload == load->workload && post->outcome != OUTCOME_FAIL &&
                        (hidden >> post->key & 1) == 0;
        if (is_shown != one_in(draw, is_shown ? errors : 10 * errors)) {
            parts[count] = (struct operation_part){OP_POST, post->key, post->value, post->result};
            parts[count++].expected += one_in(draw, errors) ? 2 : 0;
            i += one_in(draw, 2 * errors);
        }
    }
    load->result = count > 0 ? cluster_parts_add(ended.cluster, parts, count) : 0;
}

void random_end_feeds(struct draw *draw) {
    static const enum operation_kind kinds[] = {OP_POST,     OP_POST,    OP_FOLLOW, OP_FOLLOW,
                                                OP_UNFOLLOW, OP_RETRACT, OP_LOAD};
    uint32_t system = one_in(draw, 2), users = 2 + number_below(draw, 3), errors = one_in(draw, 2) ? 10 : 60;
    for (uint32_t second = 72; second < AUDIT_S + 2; second += number_below(draw, 3)) {
        uint32_t client = draw_client(draw, system);
        struct operation *operation = add(draw, client, second < AUDIT_S ? ONE_OF(draw, kinds) : OP_LOAD, second, 6);
        operation->key = 1 + number_below(draw, users);
        operation->value = 1 + number_below(draw, users);
        if (operation->kind == OP_POST) {
            operation->result = ended.history.count;
            operation->value = 100 + ended.history.count * 37 % 131;
        } else if (operation->kind == OP_RETRACT) {
            operation->value = ended.history.operations[number_below(draw, ended.history.count)].value;
        } else if (operation->kind == OP_LOAD) {
            operation->offset = second >= AUDIT_S ? PAGE_AUDITED : one_in(draw, 3) ? PAGE_DROPPED : PAGE_KEPT;
            fill_page(draw, operation, errors);
        }
    }
}
