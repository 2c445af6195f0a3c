/* A hash of the invariants' state: two executions with the same hash get the same verdicts from now on. Which node
 * reported something first, and when, is left out, since only the explanations use it. */
#include "sim/base/hash.h"
#include "sim/check/invariant/invariant_state.h"

/* The digest does not depend on the order of the facts, since their positions in the table are arbitrary. */
static uint64_t digest_table(const struct fact_table *table, uint64_t (*digest)(const struct fact *fact)) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < table->listed_capacity; i++) {
        sum += table->listed[i].is_used ? digest(&table->listed[i]) : 0;
    }
    for (uint32_t i = 0; i < table->capacity; i++) {
        sum += table->facts[i].is_used ? digest(&table->facts[i]) : 0;
    }
    return sum;
}

static uint64_t digest_fact(const struct fact *fact) {
    return hash_add(hash_add(hash_mix(fact->a), fact->b), fact->value);
}

/* For leaders of terms, the hash includes which node led. */
static uint64_t digest_leader(const struct fact *fact) {
    return hash_add(hash_mix(fact->a), fact->node);
}

static uint64_t digest_mirror(const struct invariants *invariants, const struct log_mirror *mirror) {
    uint64_t chain = mirror->length > 0 ? mirror_entry(invariants, mirror, mirror->length)->chain : 0;
    uint64_t hash = hash_add(hash_add(chain, mirror->length), (uint64_t)mirror->base << 32 | mirror->applied);
    return mirror->leads ? hash_add(hash, mirror->term) : hash;
}

uint64_t invariants_digest(const struct invariants *invariants) {
    uint64_t hash = digest_table(&invariants->leader_of, digest_leader);
    const struct fact_table *const tables[] = {&invariants->chain_of, &invariants->decided, &invariants->proposed,
                                               &invariants->state_of};
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        hash = hash_add(hash, digest_table(tables[i], digest_fact));
    }
    for (uint32_t i = 0; i < invariants->count; i++) {
        hash = hash_add(hash, digest_mirror(invariants, &invariants->mirrors[i]));
    }
    uint64_t works = 0;
    for (uint32_t i = 0; i < invariants->work_count; i++) {
        const struct work *work = &invariants->works[i];
        works += hash_add(hash_add(hash_mix(work->on), work->name), work->node);
    }
    uint32_t committed = invariants->committed_count;
    hash = hash_add(hash_add(hash, works), committed > 0 ? invariants->committed[committed - 1].entry.chain : 0);
    for (uint32_t i = 0; i < invariants->run_count; i++) {
        hash = hash_add(hash_add(hash, invariants->runs[i].last), invariants->runs[i].term);
    }
    for (uint32_t i = 0; i < invariants->applied_count; i++) {
        hash = hash_add(hash, invariants->applied[i].content);
    }
    return hash + promises_digest(invariants);
}
