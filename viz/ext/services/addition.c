/* What services add to the plain data of a run. Their facts are here: endpoints, backlog and consumers. */
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/ext/services/design/journal.h"
#include "viz/ext/services/design_architecture.h"
#include "viz/ext/services/design_glance.h"
#include "viz/run/additions.h"

#include <math.h>
#include <stdlib.h>

static void take_consumers(struct facts *facts, const struct run *run) {
    const struct journal *journal = journal_of(run->cluster);
    const double seconds = fmax(fact_seconds(run->ended), 1e-9);
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (journal->design->handlers[task->handler].endpoint == 0 && task->origin <= TASK_MESSAGE &&
            task->ended != SIM_NEVER) {
            facts->nodes[task->node].is_inner = true;
            facts->nodes[task->node].rate += 1 / seconds;
        }
    }
}

/* If there are too many endpoints, the least requested ones share the last entry. */
static void take_endpoints(struct facts *facts, const struct service_design *design) {
    uint32_t *requests = memory_new(design->endpoint_count + 1, sizeof *requests), called = 0;
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        const struct operation *operation = &facts->operations[i];
        called += operation->kind == OP_REQUEST && operation->offset > 0 && requests[operation->offset]++ == 0;
    }
    const uint32_t most = called <= FACT_MOST_ENDPOINTS ? called : FACT_MOST_ENDPOINTS - 1;
    for (uint32_t e = 1; e <= design->endpoint_count; e++) {
        uint32_t place = 0;
        for (uint32_t k = 1; k <= design->endpoint_count; k++) {
            place += requests[k] > requests[e] || (k < e && requests[k] == requests[e]);
        }
        if (place < most) {
            facts->endpoints[facts->endpoint_count++] = (struct fact_endpoint){design->endpoints[e - 1], e};
        }
    }
    if (most < called) {
        facts->endpoints[facts->endpoint_count++] = (struct fact_endpoint){"other endpoints", 0};
    }
    free(requests);
}

static void take_backlog(struct facts *facts, const struct run *run) {
    const struct time_series course = time_series_of(run, NULL);
    if (course.has_backlog) {
        facts->course = memory_new(1, sizeof *facts->course);
        *facts->course = course;
    }
}

static void add_to_facts(struct facts *facts, const struct run *run) {
    if (run->scenario->design != NULL) {
        take_backlog(facts, run);
        take_consumers(facts, run);
        take_endpoints(facts, run->scenario->design);
    }
}

const struct picture_addition pictures_of_services = {.add_to_facts = add_to_facts,
                                                      .add_to_glance = design_glance_add,
                                                      .find_backlog = design_architecture_find_backlog,
                                                      .add_line = design_architecture_add_line,
                                                      .finish_architecture = design_architecture_finish};
