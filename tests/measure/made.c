#include "tests/measure/made.h"

void made_begin(struct made *made, int64_t warmup_ms, int64_t ended_ms) {
    *made = (struct made){0};
    arena_init(&made->arena, "test", (size_t)1 << 30);
    made->history.arena = &made->arena;
    made->workload = (struct workload_config){.name = "", .policy.deadline = SIM_SECOND};
    made->config = (struct measures_config){.workloads = &made->workload,
                                            .workload_count = 1,
                                            .warmup = warmup_ms * SIM_MILLISECOND,
                                            .duration = ended_ms * SIM_MILLISECOND};
    made->evidence = (struct evidence){.history = &made->history,
                                       .config = &made->config,
                                       .ended = made->config.duration,
                                       .inspected = made->config.duration};
    made->interval = (struct interval){made->config.warmup, made->evidence.ended};
    made->all = (struct window){"all", &made->interval, 1};
}

void made_end(struct made *made) {
    arena_free_all(&made->arena);
}

uint32_t made_add(struct made *made, enum operation_kind kind, enum outcome outcome, int64_t invoked_ms,
                  int64_t completed_ms, uint64_t key, int64_t value) {
    return history_add(&made->history,
                       (struct operation){
                           .invoked = invoked_ms * SIM_MILLISECOND,
                           .completed = completed_ms == OPEN ? SIM_NEVER : completed_ms * SIM_MILLISECOND,
                           .key = key,
                           .value = kind == OP_READ ? 0 : value,
                           .result = kind == OP_READ && outcome == OUTCOME_OK ? value : 0,
                           .process = made->history.count,
                           .sequence = 1,
                           .served_by = NODE_NONE,
                           .kind = (uint8_t)kind,
                           .outcome = (uint8_t)outcome,
                           .attempts = 1,
                       });
}

struct operation *made_operation(struct made *made, uint32_t index) {
    return &made->history.operations[index];
}

struct filter made_filter(const struct made *made) {
    return (struct filter){&made->evidence, &made->all, FILTER_ANY, FILTER_ANY, FILTER_ANY};
}

struct staleness made_staleness(const struct made *made) {
    struct key_histories key_histories = key_histories_make(&made->evidence);
    struct staleness staleness = staleness_measure(&made->evidence, &key_histories);
    key_histories_free(&key_histories);
    return staleness;
}

struct samples made_trials(const struct made *made) {
    struct key_histories key_histories = key_histories_make(&made->evidence);
    struct samples trials = staleness_trials(&made->evidence, &key_histories);
    key_histories_free(&key_histories);
    return trials;
}

void made_fill(struct tally *tally, const struct evidence *evidence) {
    for (uint32_t i = 0; i < evidence->history->count; i++) {
        const struct operation *it = &evidence->history->operations[i];
        tally_add_operation(tally, (struct tally_subject){.kind = it->kind, .workload = it->workload}, evidence, it,
                            false);
    }
}

struct tally_choice made_choice(const struct filter *filter, sim_time outage_after) {
    struct tally *tally = tally_new(TALLY_MOST_EXACT, outage_after);
    for (uint32_t i = 0; i < filter->window->count; i++) {
        tally_add_border(tally, filter->window->intervals[i].from);
        tally_add_border(tally, filter->window->intervals[i].until);
    }
    made_fill(tally, filter->evidence);
    return (struct tally_choice){.tally = tally, .window = filter->window, .filter = filter};
}
