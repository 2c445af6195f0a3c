/* The changes that are tried on a failing list of steps. */
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/search/steps/reduction.h"

enum { MOST_FOR_PAIRS = 70, MOST_FOR_DETAILS = 200 }; /* steps; longer lists are not worth these attempts */

static bool try_shorter(struct reduction *reduction) {
    return !reduction->is_over && reduction->candidate.count < reduction->best.count &&
           reduction_try(reduction, reduction->best.count - 1);
}

/* A change that removes no step. It counts for the result even if the replays have run out, but it must not delay a
 * stop. */
static bool try_plainer(struct reduction *reduction) {
    return (stop_signal() == 0 || reduction->best.count <= MOST_FOR_DETAILS) &&
           reduction_try(reduction, reduction->best.count);
}

/* ---- Steps by their place ---- */

static void remove_span(struct step_trace *trace, uint32_t from, uint32_t until) {
    memmove(trace->steps + from, trace->steps + until, (trace->count - until) * sizeof *trace->steps);
    trace->count -= until - from;
}

/* From the end, because late steps depend on early ones. */
static void remove_chunks(struct reduction *reduction, uint32_t size) {
    for (uint32_t end = reduction->best.count; end > 0 && !reduction->is_over;) {
        const uint32_t from = end > size ? end - size : 0;
        reduction_copy_best(reduction);
        remove_span(&reduction->candidate, from, end);
        try_shorter(reduction);
        end = from < reduction->best.count ? from : reduction->best.count;
    }
}

static void remove_pairs(struct reduction *reduction) {
    for (uint32_t first = 0; first < reduction->best.count; first++) {
        for (uint32_t second = first + 1; second < reduction->best.count && !reduction->is_over; second++) {
            reduction_copy_best(reduction);
            remove_span(&reduction->candidate, second, second + 1);
            remove_span(&reduction->candidate, first, first + 1);
            try_shorter(reduction);
        }
    }
}

/* ---- Steps by their kind ---- */

/* Removes the chosen steps among those from `from` to `until`. */
struct step_filter {
    bool (*chooses)(const struct script_step *step, const struct script_step *like);
    struct script_step like;
    uint32_t from, until;
};

static bool try_filter(struct reduction *reduction, const struct step_filter *filter) {
    if (reduction->is_over) {
        return false;
    }
    reduction->candidate.count = 0;
    for (uint32_t i = 0; i < reduction->best.count; i++) {
        const struct traced_step *it = &reduction->best.steps[i];
        if (i < filter->from || i >= filter->until || !filter->chooses(&it->step, &filter->like)) {
            trace_add(&reduction->candidate, it);
        }
    }
    return try_shorter(reduction);
}

static bool is_request_step(const struct script_step *step, const struct script_step *like) {
    (void)like;
    return step->kind == SCRIPT_REQUEST;
}

static bool is_for_other_key(const struct script_step *step, const struct script_step *like) {
    return step->kind == SCRIPT_REQUEST && step->options[SCRIPT_KEY] != like->options[SCRIPT_KEY];
}

static bool is_fault_step(const struct script_step *step, const struct script_step *like) {
    (void)like;
    return script_is_fault(step);
}

static bool is_disk_step(const struct script_step *step, const struct script_step *like) {
    return (step->kind == SCRIPT_STALL || step->kind == SCRIPT_SYNC) &&
           (like->node == NODE_NONE || like->node == step->node);
}

static bool is_step_at_node(const struct script_step *step, const struct script_step *like) {
    return step->node == like->node;
}

static bool is_timeout_step(const struct script_step *step, const struct script_step *like) {
    (void)like;
    return step->kind == SCRIPT_TIMEOUT;
}

/* Tries the filter on each span of this size. */
static void filter_chunks(struct reduction *reduction, struct step_filter filter, uint32_t size) {
    for (filter.until = reduction->best.count; filter.until > 0;) {
        filter.from = filter.until > size ? filter.until - size : 0;
        try_filter(reduction, &filter);
        filter.until = filter.from < reduction->best.count ? filter.from : reduction->best.count;
    }
}

/* The steps of one kind can often go where the others cannot: the rest keeps the nodes in step. */
static void remove_kinds(struct reduction *reduction, uint32_t size) {
    filter_chunks(reduction, (struct step_filter){.chooses = is_request_step}, size);
    filter_chunks(reduction, (struct step_filter){.chooses = is_fault_step}, size);
    filter_chunks(reduction, (struct step_filter){.chooses = is_timeout_step}, size);
}

static void remove_other_keys(struct reduction *reduction) {
    enum { LAST_REQUESTS = 8 };
    for (uint32_t i = reduction->best.count, tried = 0; i-- > 0 && tried < LAST_REQUESTS;) {
        const struct script_step like = reduction->best.steps[i].step;
        tried += like.kind == SCRIPT_REQUEST;
        if (like.kind == SCRIPT_REQUEST &&
            try_filter(reduction, &(struct step_filter){is_for_other_key, like, 0, UINT32_MAX})) {
            return;
        }
    }
}

/* ---- Disks ---- */

/* The disk goes on by itself until the step at `place`, and stalls only there. */
static bool try_later_stall(struct reduction *reduction, uint32_t stall, uint32_t place) {
    const struct traced_step moved = reduction->best.steps[stall];
    reduction->candidate.count = 0;
    for (uint32_t i = 0; i < reduction->best.count; i++) {
        const struct traced_step *it = &reduction->best.steps[i];
        if (i == place) {
            trace_add(&reduction->candidate, &moved);
            reduction->candidate.steps[reduction->candidate.count - 1].at = 0;
        }
        if (i < stall || i >= place || !is_disk_step(&it->step, &moved.step)) {
            trace_add(&reduction->candidate, it);
        }
    }
    return try_shorter(reduction);
}

/* A stall matters for the last writes before a crash, or before the end. */
static void move_stall(struct reduction *reduction, uint32_t stall) {
    enum { MOST_PLACES = 12 };
    const struct traced_step *steps = reduction->best.steps;
    const node_id node = steps[stall].step.node;
    uint32_t end = stall + 1;
    while (end < reduction->best.count &&
           (steps[end].step.node != node || steps[end].step.kind < SCRIPT_KILL || steps[end].step.kind > SCRIPT_WIPE)) {
        end++;
    }
    if (try_filter(reduction, &(struct step_filter){is_disk_step, steps[stall].step, stall, end})) {
        return;
    }
    for (uint32_t place = end, tried = 0; --place > stall && tried < MOST_PLACES;) {
        const struct script_step *step = &reduction->best.steps[place].step;
        if (step->node == node && step->kind != SCRIPT_SYNC) {
            tried++;
            if (try_later_stall(reduction, stall, place)) {
                return;
            }
        }
    }
}

static void free_disks(struct reduction *reduction) {
    enum { MOST_STALLS = 16 };
    if (try_filter(reduction, &(struct step_filter){is_disk_step, {.node = NODE_NONE}, 0, UINT32_MAX})) {
        return;
    }
    for (node_id node = 0; node < reduction->node_count; node++) {
        try_filter(reduction, &(struct step_filter){is_disk_step, {.node = node}, 0, UINT32_MAX});
    }
    for (uint32_t i = reduction->best.count, tried = 0; i-- > 0 && tried < MOST_STALLS;) {
        if (i < reduction->best.count && reduction->best.steps[i].step.kind == SCRIPT_STALL) {
            move_stall(reduction, i);
            tried++;
        }
    }
}

/* ---- The scenario ---- */

/* Tries `candidate` in another scenario, and takes the tree. */
static bool try_in_tree(struct reduction *reduction, cJSON *tree) {
    struct step_replay *before = reduction->replay;
    reduction->replay = replay_new(reduction->scenario, tree, reduction->check);
    const bool fails = reduction->replay != NULL && try_plainer(reduction);
    replay_free(fails ? before : reduction->replay);
    reduction->replay = fails ? reduction->replay : before;
    cJSON_Delete(fails ? reduction->tree : tree);
    reduction->tree = fails ? tree : reduction->tree;
    return fails;
}

static node_id node_without(node_id node, node_id first, node_id second) {
    return node == NODE_NONE ? node : node - (node > first) - (node > second && second != first);
}

static uint64_t targets_without(uint64_t targets, node_id first, node_id second) {
    uint64_t kept = 0;
    for (uint64_t left = targets; left != 0; left &= left - 1) {
        const node_id node = (node_id)__builtin_ctzll(left);
        kept |= node != first && node != second ? UINT64_C(1) << node_without(node, first, second) : 0;
    }
    return kept;
}

/* Without two nodes, a majority is smaller by one. `second` may be `first`. */
static bool try_without_nodes(struct reduction *reduction, node_id first, node_id second) {
    const uint32_t left = reduction->node_count - (first == second ? 1 : 2);
    reduction->candidate.count = 0;
    for (uint32_t i = 0; i < reduction->best.count; i++) {
        struct traced_step it = reduction->best.steps[i];
        it.step.targets = targets_without(it.step.targets, first, second);
        const bool has_lost_targets = script_is_of_operator(&it.step) && it.step.targets == 0;
        if (it.step.node != first && it.step.node != second && it.step.from != first && it.step.from != second &&
            !has_lost_targets) {
            it.step.node = node_without(it.step.node, first, second);
            it.step.from = node_without(it.step.from, first, second);
            trace_add(&reduction->candidate, &it);
        }
    }
    cJSON *tree = cJSON_Duplicate(reduction->tree, true);
    cJSON_ReplaceItemInObjectCaseSensitive(json_get(tree, "systems")->child, "nodes", cJSON_CreateNumber(left));
    const bool fails = try_in_tree(reduction, tree);
    reduction->node_count = fails ? left : reduction->node_count;
    return fails;
}

/* Three nodes stay, as in the papers. With fewer, a right protocol may be wrong. */
static bool remove_some_nodes(struct reduction *reduction) {
    enum { LEAST = 3, MOST = 9 };
    const uint32_t count = reduction->node_count;
    for (node_id first = count; first-- > 0 && count > LEAST && reduction->scenario->system_count == 1;) {
        for (node_id second = 0; second <= first && !reduction->is_over; second++) {
            const bool is_allowed = second == first || (count >= LEAST + 2 && count <= MOST);
            if (is_allowed && try_without_nodes(reduction, first, second)) {
                return true;
            }
        }
    }
    return false;
}

/* ---- Rounds ---- */

bool reduction_drop_times(struct reduction *reduction) {
    bool has_times = false;
    reduction_copy_best(reduction);
    for (uint32_t i = 0; i < reduction->candidate.count; i++) {
        has_times = has_times || reduction->candidate.steps[i].at != 0;
        reduction->candidate.steps[i].at = 0;
    }
    return !has_times || try_plainer(reduction);
}

static void remove_in_one_round(struct reduction *reduction) {
    reduction_drop_times(reduction);
    free_disks(reduction);
    remove_other_keys(reduction);
    for (uint32_t size = reduction->best.count; size > 1 && !reduction->is_over;) {
        remove_kinds(reduction, size);
        size = ((size < reduction->best.count ? size : reduction->best.count) + 1) / 2;
        remove_chunks(reduction, size);
    }
    for (node_id node = 0; node < reduction->node_count; node++) {
        try_filter(reduction, &(struct step_filter){is_step_at_node, {.node = node}, 0, UINT32_MAX});
    }
    while (remove_some_nodes(reduction)) {
    }
}

void reduction_remove_steps(struct reduction *reduction) {
    for (uint32_t before = UINT32_MAX; reduction->best.count < before && !reduction->is_over;) {
        before = reduction->best.count;
        remove_in_one_round(reduction);
        if (reduction->best.count == before && before <= MOST_FOR_PAIRS) {
            remove_pairs(reduction);
        }
    }
}

/* ---- Details ---- */

/* Takes the option from the steps between `from` and `until`. */
static bool try_without_option(struct reduction *reduction, enum script_option option, uint32_t from, uint32_t until) {
    bool is_changed = false;
    reduction_copy_best(reduction);
    for (uint32_t i = from; i < until && i < reduction->candidate.count; i++) {
        struct script_step *step = &reduction->candidate.steps[i].step;
        if (step->kind != SCRIPT_TIMEOUT && script_has(step, option)) {
            step->given &= ~(1u << option);
            is_changed = true;
        }
    }
    return !is_changed || try_plainer(reduction);
}

static void make_fault_plain(struct reduction *reduction, uint32_t index) {
    reduction_copy_best(reduction);
    struct script_step *step = &reduction->candidate.steps[index].step;
    if (step->kind == SCRIPT_TEAR || step->kind == SCRIPT_KILL) {
        step->kind = SCRIPT_CRASH;
        step->given = 0;
        try_plainer(reduction);
    } else if (step->kind == SCRIPT_DUPLICATE) {
        step->kind = SCRIPT_DELIVER;
        try_plainer(reduction);
    }
}

/* From both ends, so that the parts can stay where they are. */
static void shorten_transaction(struct reduction *reduction, uint32_t index) {
    for (int is_first = 0; is_first < 2; is_first++) {
        while (index < reduction->best.count && reduction->best.steps[index].step.part_count > 1) {
            reduction_copy_best(reduction);
            reduction->candidate.steps[index].step.parts += is_first;
            reduction->candidate.steps[index].step.part_count--;
            if (!try_plainer(reduction)) {
                break;
            }
        }
    }
}

static void try_without_setting(struct reduction *reduction, const char *key) {
    cJSON *tree = cJSON_Duplicate(reduction->tree, true);
    cJSON_DeleteItemFromObjectCaseSensitive(tree, key);
    reduction_copy_best(reduction);
    try_in_tree(reduction, tree);
}

void reduction_tidy(struct reduction *reduction) {
    static const enum script_option options[] = {SCRIPT_BYTES,    SCRIPT_CLOCK,  SCRIPT_EXPECTED, SCRIPT_VALUE,
                                                 SCRIPT_SEQUENCE, SCRIPT_CLIENT, SCRIPT_KEY,      SCRIPT_DRAW};
    const uint32_t detailed = reduction->best.count <= MOST_FOR_DETAILS ? reduction->best.count : 0;
    for (uint32_t i = 0; i < detailed && i < reduction->best.count; i++) {
        make_fault_plain(reduction, i);
        shorten_transaction(reduction, i);
    }
    for (size_t k = 0; k < sizeof options / sizeof options[0]; k++) {
        const bool is_gone = try_without_option(reduction, options[k], 0, UINT32_MAX);
        for (uint32_t i = 0; i < detailed && !is_gone; i++) {
            try_without_option(reduction, options[k], i, i + 1);
        }
    }
    bool has_requests = false;
    for (uint32_t i = 0; i < reduction->best.count; i++) {
        has_requests = has_requests || reduction->best.steps[i].step.kind == SCRIPT_REQUEST;
    }
    try_without_setting(reduction, "seed");
    if (!has_requests) {
        try_without_setting(reduction, "workload");
    }
}
