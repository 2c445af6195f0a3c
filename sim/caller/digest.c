/* Hashes of the call state that can influence the rest of a run, for exploring every order of events. */
#include "sim/base/hash.h"
#include "sim/caller/caller.h"

uint64_t call_digest(const struct call *call) {
    const struct request *request = &call->request; /* a retry may send it again */
    const uint64_t words[] = {call->tag,
                              request->kind,
                              request->key,
                              (uint64_t)request->value,
                              (uint64_t)request->expected,
                              request->version,
                              request->session,
                              request->sequence,
                              (uint64_t)call->state,
                              (uint64_t)call->tries << 32 | call->hops,
                              (uint64_t)call->asked << 32 | call->asked_before,
                              (uint64_t)call_is_overtaken(call, call->sent) << 3 | (uint64_t)call->may_be_done << 2 |
                                  (uint64_t)timer_is_armed(&call->attempt) << 1 | timer_is_armed(&call->deadline)};
    return hash_words(call->tried, words, sizeof words / sizeof words[0]);
}

uint64_t caller_digest(const struct calls *calls, const struct caller *caller) {
    uint64_t hash = hash_add(hash_mix(caller->route.preferred), caller->route.turn);
    if (caller->route.count / 2 > 1) { /* otherwise, it never skips a node */
        hash = hash_add(hash_add(hash, caller->route.silent), caller->route.skipped);
    }
    if (caller->write_route != NULL) {
        const struct route *it = caller->write_route;
        hash = hash_add(hash_add(hash_add(hash_add(hash, it->preferred), it->silent), it->skipped), it->silent_nodes);
    }
    if (caller->policy->knows_leader && caller->route.gone_nodes != 0) {
        hash = hash_add(hash, ~caller->route.gone_nodes);
    }
    if (caller->route.silent_nodes != 0) {
        hash = hash_add(hash, caller->route.silent_nodes);
    }
    for (uint32_t i = 0; caller->avoided_until != NULL && i < caller->route.count; i++) {
        hash = caller->avoided_until[i] != 0 ? hash_add(hash, i) : hash;
    }
    for (uint32_t slot = caller->oldest; slot != UINT32_MAX; slot = calls_at(calls, slot)->next) {
        hash = hash_add(hash, call_digest(calls_at(calls, slot)));
    }
    return hash;
}
