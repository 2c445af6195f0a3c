#include "sim/design/nesting.h"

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
