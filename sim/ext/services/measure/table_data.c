#include "sim/ext/services/measure/table_data.h"

#include "sim/base/memory.h"
#include "sim/measure/internal.h"

#include <stdlib.h>

/* ---- Where an answer comes from ---- */

enum answer { ANSWER_NONE, ANSWER_READ, ANSWER_OTHER };
enum { MOST_STEPS_SEEN = 1000 }; /* calls may form a cycle */

struct search {
    const struct service_design *design;
    bool *tables;
    uint32_t seen;
};

static enum answer either(enum answer one, enum answer other) {
    return one > other ? one : other;
}

/* The last step that finds something decides the answer. */
static enum answer answer_of(struct search *search, struct step_list list) {
    enum answer answer = ANSWER_NONE;
    for (uint32_t i = list.count; i-- > 0 && answer == ANSWER_NONE;) {
        const struct design_step *step = &search->design->steps[list.first + i];
        if (++search->seen > MOST_STEPS_SEEN || step->kind == STEP_INCREMENT || step->kind == STEP_TAKE) {
            return ANSWER_OTHER;
        }
        if (step->kind == STEP_BACKGROUND) {
            continue;
        }
        answer = answer_of(search, step->body);
        answer = either(answer, answer_of(search, step->other));
        for (uint32_t c = 0; c < step->callee_count; c++) {
            answer = either(answer, answer_of(search, search->design->handlers[step->callees[c]].steps));
        }
        if (step->kind == STEP_READ && step->table != DESIGN_NONE) {
            search->tables[step->table] = true;
            answer =
                either(answer, search->design->tables[step->table].kind == TABLE_VALUES ? ANSWER_READ : ANSWER_OTHER);
        }
        bool is_plain = step->kind == STEP_READ || step->kind == STEP_CALL || step->kind == STEP_HOLD ||
                        step->kind == STEP_TRANSACTION;
        answer = answer != ANSWER_NONE && (!is_plain || step->key != KEY_INHERITED) ? ANSWER_OTHER : answer;
    }
    return answer;
}

/* In a scenario with mistakes, whose metrics are listed for suggestions, a step may have no table. */
static bool stores_value(const struct design_step *step) {
    return step_has_effect(step) && (step->kind == STEP_WRITE || step->kind == STEP_INSERT);
}

bool table_data_sources(const struct service_design *design, const struct handler *handler, bool *tables) {
    bool is_read = answer_of(&(struct search){design, tables, 0}, handler->steps) == ANSWER_READ, is_written = false;
    for (uint32_t i = 0; is_read && i < design->step_count; i++) {
        is_written = is_written || (stores_value(&design->steps[i]) && tables[design->steps[i].table]);
    }
    return is_written;
}

/* ---- Staleness ---- */

/* By operation of the clients: whether it is a write to one of the tables. */
static bool *find_writes(const struct journal *journal, const struct history *all, const bool *tables) {
    bool *writes = memory_new(all->count, sizeof *writes);
    for (uint32_t i = 0; i < journal->change_count; i++) {
        const struct change_record *change = &journal->changes[i];
        const struct design_step *step = &journal->design->steps[change->step];
        uint32_t index = history_find(all, change->id);
        if (stores_value(step) && tables[step->table] && !change->is_refused && index < all->count &&
            change->value == (int64_t)change->id && change->key == all->operations[index].key) {
            writes[index] = true;
        }
    }
    return writes;
}

/* Where values expire or are deleted, an empty answer does not tell which version was read. */
static struct history as_registers(const struct history *all, const bool *writes, const struct history *reads,
                                   bool may_be_emptied) {
    struct history both = {.operations = memory_new((size_t)all->count + reads->count, sizeof *both.operations)};
    for (uint32_t r = 0, w = 0; r < reads->count || w < all->count;) {
        bool is_read =
            w == all->count || (r < reads->count && reads->operations[r].invoked < all->operations[w].invoked);
        struct operation it = is_read ? reads->operations[r++] : all->operations[w++];
        if (is_read ? it.expected == 0 && (it.result != 0 || !may_be_emptied) : writes[w - 1]) {
            it.kind = is_read ? OP_READ : OP_WRITE;
            it.outcome = it.expected != 0 ? OUTCOME_INFO : it.outcome;
            it.value = is_read ? 0 : (int64_t)history_id(all, w - 1);
            it.result = it.result == VALUE_INITIAL ? 0 : it.result;
            both.operations[both.count++] = it;
        }
    }
    return both;
}

struct staleness table_data_staleness(const struct measures *measures, struct endpoint_choice choice) {
    const struct journal *journal = journal_of(measures->cluster);
    const struct service_design *design = journal->design;
    bool tables[DESIGN_MOST_TABLES] = {false}, may_be_emptied = false, *handlers = requests_handlers(design, choice);
    bool are_reads = measures->evidence.config->workload_count > 0;
    for (uint32_t i = 0; i < design->handler_count; i++) {
        are_reads = are_reads && (!handlers[i] || table_data_sources(design, &design->handlers[i], tables));
    }
    free(handlers);
    if (!are_reads) {
        return (struct staleness){0};
    }
    for (uint32_t i = 0; i < design->table_count; i++) {
        may_be_emptied = may_be_emptied || (tables[i] && design->tables[i].is_emptied);
    }
    bool *writes = find_writes(journal, measures->evidence.history, tables);
    struct history reads = requests_on_judged_keys(measures, choice);
    struct history both = as_registers(measures->evidence.history, writes, &reads, may_be_emptied);
    /* All workloads share the tables' keys. The last one stands for the calls between services. */
    struct measures_config config = *measures->evidence.config;
    uint32_t others = config.workload_count++;
    struct workload_config *workloads = memory_new(config.workload_count, sizeof *workloads);
    config.workloads = workloads;
    for (uint32_t i = 0; i < both.count; i++) {
        both.operations[i].workload =
            both.operations[i].workload < others ? both.operations[i].workload : (uint16_t)others;
    }
    struct evidence evidence = {.history = &both,
                                .config = &config,
                                .ended = measures->evidence.ended,
                                .inspected = measures->evidence.inspected};
    struct key_histories keys = key_histories_make(&evidence);
    struct staleness staleness = staleness_measure(&evidence, &keys);
    key_histories_free(&keys);
    free(workloads);
    free(both.operations);
    free(reads.operations);
    free(writes);
    return staleness;
}

/* ---- Replicas ---- */

static bool add_divergent(const struct measures *measures, uint32_t index, uint64_t *count) {
    const struct journal *journal = journal_of(measures->cluster);
    const struct design_table *table = &journal->design->tables[index];
    const struct effects *effects = measures_effects(measures, index);
    struct finals finals = final_values(measures);
    int64_t *values = memory_new(finals.most, sizeof *values);
    bool was_judged = false;
    for (uint32_t i = 0; i < effects->change_count;) {
        uint64_t key = journal->changes[effects->changes[i] - 1].key;
        bool is_busy = !journal_judges(journal, key), differs = false;
        for (; i < effects->change_count && journal->changes[effects->changes[i] - 1].key == key; i++) {
            is_busy = is_busy || journal->tasks[journal->changes[effects->changes[i] - 1].task].is_busy;
        }
        uint32_t held = is_busy ? 0 : finals.of(finals.context, table->system, table->first_key + key, false, values);
        int64_t common = held > 0 ? values[0] : 0;
        for (uint32_t v = 1; v < held; v++) { /* an empty replica may merely be the first at which the value expired */
            differs = differs || (values[v] != common && !(table->expires && (values[v] == 0 || common == 0)));
            common = common == 0 ? values[v] : common;
        }
        *count += differs;
        was_judged = was_judged || held > 0;
    }
    free(values);
    return was_judged;
}

bool table_data_divergent(const struct measures *measures, uint32_t system, uint64_t *count) {
    const struct journal *journal = journal_of(measures->cluster);
    bool was_judged = false;
    for (uint32_t i = 0; journal != NULL && i < journal->design->table_count; i++) {
        const struct design_table *table = &journal->design->tables[i];
        if (table->kind == TABLE_VALUES && (system == FILTER_ANY || system == table->system)) {
            was_judged = add_divergent(measures, i, count) || was_judged;
        }
    }
    return was_judged;
}
