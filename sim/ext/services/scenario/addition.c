/* What services add to the reader of scenarios. */
#include "sim/check/checks.h"
#include "sim/ext/services/measure/design_metrics.h"
#include "sim/ext/services/scenario/design_reader.h"
#include "sim/scenario/read/additions.h"

#include <inttypes.h>

/* Whether a handler can be at this step only once at a time, and keeps its thread there. */
static bool takes_a_thread(const struct service_design *design, const struct design_step *step) {
    for (uint32_t at = step->parent; at != DESIGN_NONE; at = design->steps[at].parent) {
        enum step_kind kind = design->steps[at].kind;
        if (kind == STEP_BACKGROUND || kind == STEP_PARALLEL || kind == STEP_REPEAT) {
            return false;
        }
    }
    return true;
}

static void doubt_batches(const struct reader *reader, struct text *doubts) {
    const struct service_design *design = reader->scenario->design;
    for (uint32_t i = 0; design != NULL && i < design->step_count; i++) {
        const struct design_step *step = &design->steps[i];
        if (step->kind != STEP_BATCH || !takes_a_thread(design, step)) {
            continue;
        }
        const struct handler *handler = &design->handlers[step->handler];
        const struct system_config *system = &design->systems[handler->system];
        const struct service_params *params = system->params;
        int64_t threads = params->threads == 0 && handler->endpoint == 0 ? 1 : params->threads;
        if (threads > 0 && threads < step->counts[0]) {
            warning_place(reader, json_get(json_get(reader->source->tree, "systems"), system->name), doubts);
            text_add(doubts,
                     "warning: a batch of %u in \"%s\" never fills, because each handler in it keeps a thread, and "
                     "\"%s\" has %" PRId64 "; set \"threads\" in its \"params\" to at least %u\n",
                     step->counts[0], handler->name, system->name, threads, step->counts[0]);
        }
    }
}

static bool read_for_services(struct reader *reader, const struct reading_step *step) {
    if (step->kind == READING_SYSTEM) {
        step->system->is_service = system_is_service(step->system);
    } else if (step->kind == READING_SYSTEMS) {
        read_services(reader, step->item);
    } else if (step->kind == READING_MIX) {
        return read_api(reader, step->item, step->workload);
    } else if (step->kind == READING_TABLES) {
        read_tables(reader, step->item);
    } else if (step->kind == READING_AIM) {
        read_aim(reader, step->item, step->fault);
    } else if (step->kind == READING_CHECK) {
        read_subject(reader, step->item, check_find(step->expectation->subject), step->expectation);
    } else if (step->kind == READING_METRIC && reader->source->problems.count == 0) {
        step->expectation->is_vacuous = design_metric_is_vacuous(reader->scenario->design, step->expectation->subject);
    } else if (step->kind == READING_ENDPOINT) {
        read_scripted_endpoint(reader, step->endpoint);
    } else if (step->kind == READING_WARNINGS) {
        doubt_batches(reader, step->warnings);
    }
    return false;
}

const struct reader_addition reader_of_services = {
    .types = (const struct object_type *const[]){&step_type, &table_type, NULL}, .read = read_for_services};
