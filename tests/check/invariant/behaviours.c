/* The rules about steps on behaviours that nobody has designed. No legal one may be accused, by a rule or an invariant.
 * With one guard of the specification left out, the rule for that guard must find it.
 *
 * usage: behaviours COUNT */
#include "tests/check/invariant/behaviours.h"

#include "sim/base/hash.h"
#include "tests/support/amount.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_TRIES = 40000 };

uint32_t pick(struct behaviour *behaviour, uint32_t count) {
    behaviour->random += UINT64_C(0x9e3779b97f4a7c15);
    return (uint32_t)(hash_mix(behaviour->random) % count);
}

void tell(struct behaviour *behaviour, uint32_t node, enum probe_kind kind, uint64_t a, uint64_t b, uint64_t c) {
    const struct probe probe = {behaviour->now, node, kind, {{a, b, c}}, 0};
    steps_judge(behaviour->invariants, &probe);
    if (kind < PROBE_VOTERS) {
        invariants_judge(behaviour->invariants, &probe);
    }
}

bool passes(const struct behaviour *behaviour, int guard, bool holds) {
    return holds || behaviour->left_out == guard;
}

static const char *name_of(const void *context, node_id node) {
    static const char *const names[MOST_SERVERS] = {"s1", "s2", "s3", "s4", "s5"};
    (void)context;
    return names[node];
}

struct outcome {
    struct check_result steps, invariant; /* the first invariant that is violated, or the last one */
    bool has_decided;
};

static struct outcome judge(const struct specification *specification, uint64_t seed, int left_out) {
    struct arena arena;
    struct behaviour behaviour = {.random = hash_mix(seed), .left_out = left_out};
    behaviour.nodes = 1 + pick(&behaviour, MOST_SERVERS);
    arena_init(&arena, "behaviour", (size_t)4 << 20);
    behaviour.invariants = invariants_new(&arena, 0, behaviour.nodes, name_of, NULL);
    steps_begin(behaviour.invariants, NULL);
    specification->behave(&behaviour);
    behaviour.now++;
    tell(&behaviour, 0, PROBE_DURABLE, 0, 0, 0); /* the last step has ended */
    struct outcome outcome = {.steps = steps_result(behaviour.invariants, specification->check)};
    for (int kind = 0; kind < INVARIANT_COUNT && outcome.invariant.verdict != VERDICT_VIOLATED; kind++) {
        outcome.invariant = invariants_result(behaviour.invariants, (enum invariant_kind)kind);
        const bool is_of_decisions = kind == INVARIANT_STATE_MACHINE_SAFETY || kind == INVARIANT_AGREEMENT;
        outcome.has_decided = outcome.has_decided || (is_of_decisions && outcome.invariant.looked_at > 0);
    }
    arena_free_all(&arena);
    return outcome;
}

static void print_comment(uint64_t seed, const char *detail) {
    printf("# seed %" PRIu64 ": %.*s\n", seed, (int)strcspn(detail, "\n"), detail);
}

static bool accuses_none(const struct specification *specification, uint64_t count) {
    uint64_t decided = 0, steps = 0;
    for (uint64_t seed = 1; seed <= count; seed++) {
        const struct outcome outcome = judge(specification, seed, 0);
        if (outcome.steps.verdict == VERDICT_VIOLATED || outcome.invariant.verdict == VERDICT_VIOLATED) {
            print_comment(seed,
                          (outcome.steps.verdict == VERDICT_VIOLATED ? &outcome.steps : &outcome.invariant)->detail);
            return false;
        }
        decided += outcome.has_decided;
        steps += outcome.steps.looked_at;
    }
    printf("# %" PRIu64 " steps were judged, and %" PRIu64 " behaviours decided something\n", steps, decided);
    return decided > count / 2;
}

static bool catches(const struct specification *specification, int guard) {
    char wanted[80];
    snprintf(wanted, sizeof wanted, "; %s): ", specification->guards[guard].rule);
    for (uint64_t seed = 1; seed <= MOST_TRIES; seed++) {
        const struct outcome outcome = judge(specification, seed, guard);
        if (strstr(outcome.steps.detail, wanted) != NULL ||
            strstr(outcome.invariant.detail, specification->guards[guard].rule) != NULL) {
            print_comment(seed,
                          (outcome.steps.verdict == VERDICT_VIOLATED ? &outcome.steps : &outcome.invariant)->detail);
            return true;
        }
    }
    return false;
}

int main(int count, char **arguments) {
    const struct specification *const all[] = {&raft_specification, &paxos_specification};
    const uint64_t behaviours = amount_of_rounds(count > 1 ? (uint32_t)strtoul(arguments[1], NULL, 10) : 1000);
    int cases = 0;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        const bool is_fair = accuses_none(all[i], behaviours);
        printf("%s %d - %s: none of %" PRIu64 " legal behaviours is accused\n", is_fair ? "ok" : "not ok", ++cases,
               all[i]->name, behaviours);
        for (int guard = 1; all[i]->guards[guard].words != NULL; guard++) {
            const bool is_caught = catches(all[i], guard);
            printf("%s %d - %s: caught without the guard that %s\n", is_caught ? "ok" : "not ok", ++cases, all[i]->name,
                   all[i]->guards[guard].words);
        }
    }
    printf("1..%d\n", cases);
    return 0;
}
