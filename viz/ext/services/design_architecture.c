#include "viz/ext/services/design_architecture.h"

#include "sim/base/memory.h"
#include "sim/ext/services/design/journal.h"
#include "sim/format/format_value.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Systems come after all clients. */
static uint32_t first_system_of(const struct architecture *architecture, const struct run *run) {
    assert(architecture->part_count >= run->scenario->system_count);
    return architecture->part_count - run->scenario->system_count;
}

/* ---- Lines ---- */

/* The consumer that has this dependency for its polls; NULL: none. */
static const struct handler *consumer_of(const struct service_design *design, uint32_t system, uint32_t use) {
    const struct service *service = design != NULL ? design->services[system] : NULL;
    for (uint32_t i = 0; service != NULL && i < service->handler_count; i++) {
        const struct handler *handler = &design->handlers[service->first_handler + i];
        if (handler->endpoint == 0 && handler->use == use) {
            return handler;
        }
    }
    return NULL;
}

/* Whether it is a dependency of a service that none of its steps needs. */
static bool is_unused(const struct service_design *design, uint32_t system, uint32_t use) {
    bool is_needed = design == NULL || design->services[system] == NULL;
    for (uint32_t i = 0; !is_needed && i < design->step_count; i++) {
        is_needed = design->steps[i].use == use && design->handlers[design->steps[i].handler].system == system;
    }
    return !is_needed;
}

/* Counts the times that a handler ended in this part of the run. */
static struct architecture_call runs_of(const struct architecture *architecture, const struct run *run,
                                        const struct handler *handler) {
    const struct journal *journal = journal_of(run->cluster);
    struct architecture_call runs = {0};
    for (uint32_t i = 0; i < journal->task_count && journal->tasks[i].arrived <= architecture->until; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (&journal->design->handlers[task->handler] == handler && task->origin <= TASK_MESSAGE &&
            task->ended > architecture->from && task->ended <= architecture->until) {
            runs.rate++;
            runs.failed += task->result != RESULT_OK && task->result != RESULT_REJECTED;
        }
    }
    return runs;
}

bool design_architecture_add_line(struct architecture *architecture, const struct run *run, uint32_t system,
                                  uint32_t use) {
    const struct handler *consumer = consumer_of(run->scenario->design, system, use);
    if (consumer == NULL) {
        return is_unused(run->scenario->design, system, use);
    }
    /* The line follows the messages, not the polls. */
    const uint32_t first_system = first_system_of(architecture, run),
                   source = run->scenario->systems[system].uses[use].system;
    const struct architecture_call runs = runs_of(architecture, run, consumer);
    struct architecture_call *call =
        architecture_call_between(architecture, first_system + source, first_system + system);
    call->rate += runs.rate;
    call->failed += runs.failed;
    return true;
}

/* ---- Key facts of a system ---- */

/* The greatest backlog of the system's topics that services consume. A log itself only knows what its consumers have
 * fetched, and not what they have finished. False: it has no such topic. */
bool design_architecture_find_backlog(const struct run *run, uint32_t system, const struct window *window,
                                      double *greatest) {
    const struct service_design *design = run->scenario->design;
    bool has_any = false;
    for (uint32_t i = 0; design != NULL && i < design->table_count; i++) {
        const struct design_table *table = &design->tables[i];
        char *name = memory_format("%s/backlog.max", table->name);
        double value;
        if (table->system == system && table->has_offsets && table->consumer_count > 0 &&
            measures_value(run->measures, name, window, &value) && (!has_any || value > *greatest)) {
            *greatest = value;
            has_any = true;
        }
        free(name);
    }
    return has_any;
}

/* Names the handlers of a service. Its consumers count as served, like its endpoints. */
static void add_handlers(struct architecture_part *part, const struct architecture *architecture, const struct run *run,
                         const struct service *service) {
    for (uint32_t i = 0; i < service->handler_count; i++) {
        const struct handler *handler = &run->scenario->design->handlers[service->first_handler + i];
        const struct architecture_call runs = runs_of(architecture, run, handler);
        char rate[AXIS_LABEL_BYTES], words[AXIS_LABEL_BYTES + 2];
        if (handler->endpoint == 0) {
            part->served += (runs.rate - runs.failed) / architecture_seconds(architecture);
            architecture_add_note(part, false, "consumes ", strrchr(handler->name, '.') + 1);
        } else {
            snprintf(words, sizeof words, " %s",
                     format_value(rate, sizeof rate, UNIT_RATE, runs.rate / architecture_seconds(architecture)));
            architecture_add_note(part, false, handler->name, words);
        }
    }
}

/* Names the steps on a system's tables and topics: "read links". */
static void add_steps(struct architecture_part *part, const struct service_design *design, uint32_t system) {
    for (uint32_t t = 0; t < design->table_count; t++) {
        const struct design_table *table = &design->tables[t];
        uint32_t kinds = 0;
        for (uint32_t i = 0; i < design->step_count && table->system == system && table->kind != TABLE_PROVIDER; i++) {
            kinds |= (uint32_t)(design->steps[i].table == t) << design->steps[i].kind;
        }
        for (uint32_t kind = 0; kind < STEP_KIND_COUNT; kind++) {
            char verb[16];
            if ((kinds >> kind & 1) != 0) {
                snprintf(verb, sizeof verb, "%s ", step_kind_name((enum step_kind)kind));
                architecture_add_note(part, false, verb, strrchr(table->name, '.') + 1);
            }
        }
    }
}

/* What a queue has served includes polls and acknowledgements, which have no lines. */
static void leave_out_polls(struct architecture *architecture, uint32_t first_system,
                            const struct service_design *design) {
    for (uint32_t t = 0; t < design->table_count; t++) {
        uint32_t part = first_system + design->tables[t].system;
        double served = 0;
        for (uint32_t i = 0; i < architecture->call_count; i++) {
            const struct architecture_call *call = &architecture->calls[i];
            served += call->to == part ? call->rate * (1 - call->failed) : 0;
        }
        if (design->tables[t].consumer_count > 0) {
            architecture->parts[part].served = served;
        }
    }
}

void design_architecture_finish(struct architecture *architecture, const struct run *run) {
    const struct service_design *design = run->scenario->design;
    if (design == NULL) {
        return;
    }
    const uint32_t first_system = first_system_of(architecture, run);
    for (uint32_t s = 0; s < design->system_count; s++) {
        struct architecture_part *part = &architecture->parts[first_system + s];
        if (design->services[s] != NULL) {
            add_handlers(part, architecture, run, design->services[s]);
        } else {
            add_steps(part, design, s);
        }
    }
    leave_out_polls(architecture, first_system, design);
}
