#include "sim/check/relevance.h"

#include "sim/load/load.h"

static bool names_key(const struct check_result *result, uint64_t key) {
    for (uint32_t i = 0; i < result->key_count; i++) {
        if (result->keys[i] == key) {
            return true;
        }
    }
    return false;
}

static bool is_in_counterexample(const struct check_result *result, const struct operation *operation) {
    for (const struct verdict_event *it = result->events; it < result->events + result->event_count; it++) {
        const bool is_then = it->at == operation->invoked || it->at == operation->completed;
        if (it->is_client && it->who == operation->process && is_then) {
            return true;
        }
    }
    return false;
}

/* Whether an operation on a key or user of the counterexample changes what a client should see there. */
static bool bears_on(const struct check_result *result, const struct operation *operation) {
    if (operation->outcome == OUTCOME_FAIL) {
        return false;
    }
    if (operation->kind == OP_FOLLOW || operation->kind == OP_UNFOLLOW) {
        return result->key_count == 1 || names_key(result, (uint64_t)operation->value);
    }
    return operation->kind != OP_READ && operation->kind != OP_LOAD && operation->kind != OP_POST;
}

enum relevance relevance_of(const struct check_result *result, const struct operation *operation) {
    if (!names_key(result, operation->key)) {
        return RELEVANCE_NONE;
    }
    if (is_in_counterexample(result, operation)) {
        return RELEVANCE_NAMED;
    }
    return bears_on(result, operation) ? RELEVANCE_CHANGE : RELEVANCE_NONE;
}

const char *relevance_without_result(const struct operation *operation) {
    if (operation->outcome == OUTCOME_OK) {
        return NULL;
    }
    return operation->outcome == OUTCOME_FAIL ? "it is refused" : "its outcome is unknown";
}
