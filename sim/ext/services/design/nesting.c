#include "sim/ext/services/design/nesting.h"

const struct design_step *design_transaction_of(const struct service_design *design, const struct design_step *step) {
    for (const struct design_step *inner = step; inner->is_in_transaction; inner = &design->steps[inner->parent]) {
        const struct design_step *outer = &design->steps[inner->parent];
        bool is_in_body = (uint32_t)(inner - design->steps) - outer->body.first < outer->body.count;
        if (outer->kind == STEP_TRANSACTION && outer->use == step->use && is_in_body) {
            return outer;
        }
    }
    return NULL;
}

static bool fills_from_elsewhere(const struct service_design *design, const struct design_step *read,
                                 struct step_list list, bool has_asked) {
    for (const struct design_step *step = design->steps + list.first; step < design->steps + list.first + list.count;
         step++) {
        has_asked = has_asked || (step->use != DESIGN_NONE && step->use != read->use && !step_has_effect(step));
        if ((has_asked && step->kind == STEP_WRITE && step->table == read->table) ||
            fills_from_elsewhere(design, read, step->body, has_asked)) {
            return true;
        }
    }
    return false;
}

bool design_reads_cache(const struct service_design *design, const struct design_step *step) {
    return step->kind == STEP_READ && fills_from_elsewhere(design, step, step->other, false);
}

bool design_has_cache(const struct service_design *design) {
    for (uint32_t i = 0; design != NULL && i < design->step_count; i++) {
        if (design_reads_cache(design, &design->steps[i])) {
            return true;
        }
    }
    return false;
}
