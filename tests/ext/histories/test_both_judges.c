/* Counters, sets, ids, queues and logs are checked twice: in simulated runs, and in recorded histories. Both checks get
 * the same random histories here, and must reach the same verdicts.
 *
 * The histories stay within what both define in the same way. Each generator says what it leaves out. */
#include "sim/base/draw.h"
#include "sim/check/data/sets.h"
#include "sim/check/message/delivery.h"
#include "sim/ext/histories/recorded/judge.h"
#include "sim/ext/models/check/counters.h"
#include "sim/ext/models/check/unique_ids.h"
#include "tests/check/ended.h"
#include "tests/support/amount.h"

#include <inttypes.h>
#include <stdio.h>

#include "tests/support/check_main.h"

#define SETTLES (5 * SIM_SECOND)
#define FINAL_READS_AT (90 * SIM_SECOND)
enum { ROUNDS = 2000, STEPS = 10, KEY = 1, GROUP = 1 };

/* ---- One history, in both forms ---- */

/* The EDN of each operation in `ended.history`, without type and process. Empty: it is not recorded. */
static struct { struct text asked, answered; } written[ENDED_MOST];

static struct draw draw;

static bool one_in(uint64_t count) {
    return draw_below(&draw, count) == 0;
}

static enum outcome draw_outcome(void) {
    return !one_in(3) ? OUTCOME_OK : one_in(2) ? OUTCOME_FAIL : OUTCOME_INFO;
}

static bool has_happened(const struct operation *operation) {
    return operation->outcome == OUTCOME_OK || (operation->outcome == OUTCOME_INFO && one_in(2));
}

/* Operations follow each other without overlap. `value` is the EDN of the request. */
static struct operation *add(enum operation_kind kind, enum outcome outcome, const char *function, const char *value) {
    uint32_t index = ended.history.count;
    sim_time at = (index + 1) * SIM_SECOND;
    struct operation *operation = ended_add(0, kind, outcome, at, at + SIM_MILLISECOND);
    operation->key = KEY;
    operation->served_by = 0;
    if (function != NULL) {
        text_add(&written[index].asked, ":f :%s, :value %s", function, value);
        text_add(&written[index].answered, ":f :%s, :value %s", function, outcome == OUTCOME_OK ? "" : value);
    }
    return operation;
}

/* Where the EDN of the last operation's result goes, if it succeeded. */
static struct text *answer(void) {
    return &written[ended.history.count - 1].answered;
}

static struct operation *add_change(enum operation_kind kind, const char *function, int64_t value) {
    char digits[24];
    snprintf(digits, sizeof digits, "%" PRId64, value);
    struct operation *operation = add(kind, draw_outcome(), function, digits);
    operation->value = value;
    text_add(answer(), "%s", operation->outcome == OUTCOME_OK ? digits : "");
    return operation;
}

static void make_final(struct operation *read, node_id node) {
    read->invoked += FINAL_READS_AT - STEPS * SIM_SECOND;
    read->completed += FINAL_READS_AT - STEPS * SIM_SECOND;
    read->offset = PAGE_AUDITED;
    read->served_by = node;
    text_add(&written[ended.history.count - 1].asked, ", :final? true");
    text_add(answer(), ", :final? true");
}

static void take_edn(struct text *out) {
    static const char *const types[] = {[OUTCOME_OK] = "ok", [OUTCOME_FAIL] = "fail", [OUTCOME_INFO] = "info"};
    for (uint32_t i = 0; i < ended.history.count; i++) {
        if (written[i].asked.length > 0) {
            text_add(out, "{:type :invoke, :process %u, %s}\n{:type :%s, :process %u, %s}\n", i, written[i].asked.bytes,
                     types[ended.history.operations[i].outcome], i, written[i].answered.bytes);
        }
        text_free(&written[i].asked);
        text_free(&written[i].answered);
    }
}

/* ---- Systems that are usually right ---- */

/* Amounts are 1 or -1. With others, only the recorded check knows which sums the unknown additions can make. The nodes
 * agree in the end, because only the simulated check requires that: the recorded one, like Maelstrom's, judges each
 * final read alone. */
static void make_counter(void) {
    int64_t sum = 0;
    for (int i = 0; i < STEPS; i++) {
        const struct operation *addition = add_change(OP_ADD, "add", one_in(4) ? -1 : 1);
        sum += has_happened(addition) != one_in(15) ? addition->value : 0;
    }
    for (node_id node = 0; node < ENDED_NODES; node++) {
        struct operation *read = add(OP_SUM, OUTCOME_OK, "read", "nil");
        read->result = sum;
        text_add(answer(), "%" PRId64, read->result);
        make_final(read, node);
    }
}

static struct operation *read_set(uint32_t elements) {
    struct operation *read = add(OP_ELEMENTS, OUTCOME_OK, "read", "nil");
    text_add(answer(), "[");
    for (int element = 1; element <= STEPS + 1; element++) {
        if (elements >> element & 1) {
            read->result = node_list_append(ended.nodes[0], read->result, element);
            text_add(answer(), "%d ", element);
        }
    }
    text_add(answer(), "]");
    return read;
}

/* The nodes agree in the end, because the recorded check takes only the last read as final. Failed additions have no
 * effect: the recorded check, like Jepsen's, accepts their elements. */
static void make_set(void) {
    uint32_t elements = 0;
    for (int element = 1; element <= STEPS; element++) {
        if (one_in(4)) { /* a stale read; it may have an element too soon, or one that nobody adds */
            read_set((elements & (uint32_t)draw_u64(&draw)) | (one_in(10) ? 2u << element : 0));
            continue;
        }
        const struct operation *addition = add_change(OP_PUT, "add", element);
        elements |= has_happened(addition) && !one_in(20) ? 1u << element : 0;
    }
    for (node_id node = 0; node < ENDED_NODES; node++) {
        make_final(read_set(elements), node);
    }
}

static void make_ids(void) {
    for (int i = 0; i < STEPS; i++) {
        struct operation *request = add(OP_ID, i == 0 ? OUTCOME_OK : draw_outcome(), "generate", "nil");
        const struct operation_part id = {.kind = OP_ID, .value = draw_between(&draw, 1, 40)};
        request->result = cluster_parts_add(ended.cluster, &id, 1);
        if (request->outcome == OUTCOME_OK) {
            text_add(answer(), "%" PRId64, id.value);
        }
    }
}

static void handle(int64_t message) {
    struct operation *work = add(OP_HANDLE, OUTCOME_OK, "dequeue", "nil");
    work->expected = GROUP;
    work->value = message;
    text_add(answer(), "%" PRId64, message);
}

/* One producer and one consumer. No node has a message in the end. */
static void make_queue(void) {
    int64_t waiting[STEPS + 1] = {0};
    uint32_t count = 0;
    add(OP_RECEIVE, OUTCOME_OK, NULL, NULL)->expected = GROUP;
    for (int64_t message = 1; message <= STEPS; message++) {
        if (has_happened(add_change(OP_SEND, "enqueue", message)) != one_in(40)) {
            waiting[count++] = message;
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        if (i + 1 < count && one_in(30)) {
            handle(waiting[i + 1]);
            handle(waiting[i++]);
        } else {
            handle(waiting[i]);
        }
        if (one_in(50)) {
            handle(waiting[i]);
        }
    }
}

/* Sends have unknown outcomes, because the simulated checks of offsets look only at what consumers found. */
static void make_log(void) {
    for (int message = 1; message <= STEPS; message++) {
        char send[48];
        snprintf(send, sizeof send, "[[:send %d %d]]", KEY, message);
        add(OP_SEND, OUTCOME_INFO, "send", send)->value = message;
    }
    for (int i = 0; i < 4; i++) {
        struct operation_part parts[2];
        struct operation *poll = add(OP_RECEIVE, OUTCOME_OK, "poll", "[[:poll]]");
        int64_t offset = draw_between(&draw, 1, STEPS - 2);
        text_add(answer(), "[[:poll {%d [", KEY);
        for (int k = 0; k < 2; k++, offset++) {
            parts[k] =
                (struct operation_part){.kind = OP_SEND, .key = KEY, .value = offset + one_in(4), .expected = offset};
            text_add(answer(), "[%" PRId64 " %" PRId64 "]", offset, parts[k].value);
        }
        text_add(answer(), "]}]]");
        poll->expected = GROUP;
        poll->result = cluster_parts_add(ended.cluster, parts, 2);
    }
}

/* ---- The simulated checks ---- */

static enum verdict worse(enum verdict one, enum verdict other) {
    return one == VERDICT_HOLDS || other == VERDICT_VIOLATED ? other : one;
}

static enum verdict check_counter(void) {
    return counters_check(ended.cluster, &ended.history, 0, SETTLES).verdict;
}

static enum verdict check_set(void) {
    return sets_check(ended.cluster, &ended.history, 0, SETTLES).verdict;
}

static enum verdict check_ids(void) {
    return unique_ids_check(ended.cluster, &ended.history, 0, NULL).verdict;
}

static enum verdict check_delivery(enum delivery_promise promise) {
    return delivery_check(ended.cluster, &ended.history, ended.measures, 0, promise).verdict;
}

static enum verdict check_unordered_queue(void) {
    return worse(check_delivery(DELIVERY_AT_LEAST_ONCE), check_delivery(DELIVERY_AT_MOST_ONCE));
}

static enum verdict check_queue(void) {
    return worse(check_unordered_queue(), check_delivery(DELIVERY_IN_ORDER));
}

static enum verdict check_log(void) {
    return worse(delivery_check_places(ended.cluster, &ended.history, 0, PLACES_HOLD_ONE_MESSAGE).verdict,
                 delivery_check_places(ended.cluster, &ended.history, 0, PLACES_DIFFER).verdict);
}

/* ---- Comparing ---- */

static const struct {
    void (*make)(void);
    enum verdict (*check)(void);
    struct judge_options options;
} kinds[] = {
    {make_counter, check_counter, {.model = JUDGE_COUNTER, .is_final = true}},
    {make_set, check_set, {.model = JUDGE_SET}},
    {make_ids, check_ids, {.model = JUDGE_UNIQUE_IDS}},
    {make_queue, check_unordered_queue, {.model = JUDGE_QUEUE, .is_drained = true, .is_unordered = true}},
    {make_queue, check_queue, {.model = JUDGE_QUEUE, .is_drained = true}},
    {make_log, check_log, {.model = JUDGE_LOG}},
};

static enum verdict judge_edn(const struct text *edn, const struct judge_options *options) {
    struct recorded recorded;
    struct judgement judgement = {0};
    struct read_error error = {0};
    bool is_judged =
        recorded_read(&recorded, edn->bytes, edn->length, &error) && judge(&recorded, options, &judgement, &error);
    if (!is_judged) {
        ck_abort_msg("%s in\n%s", error.text, edn->bytes);
    }
    enum verdict verdict = judgement.verdict;
    judgement_free(&judgement);
    recorded_free(&recorded);
    return verdict;
}

START_TEST(simulated_and_recorded_checks_agree) {
    const uint32_t rounds = amount_of_rounds(ROUNDS);
    uint32_t held = 0, violated = 0;
    ended_begin(NULL);
    ended_finish();
    for (uint64_t round = 0; round < rounds; round++) {
        struct text edn = {0};
        draw = draw_at(draw_key(1, DRAW_TEST, (uint64_t)_i), round);
        ended_clear();
        kinds[_i].make();
        ended_judge();
        take_edn(&edn);
        enum verdict simulated = kinds[_i].check(), recorded = judge_edn(&edn, &kinds[_i].options);
        if (simulated != recorded) {
            ck_abort_msg("round %" PRIu64 ": simulated %s, recorded %s:\n%s", round, verdict_name(simulated),
                         verdict_name(recorded), edn.bytes);
        }
        held += simulated == VERDICT_HOLDS;
        violated += simulated == VERDICT_VIOLATED;
        text_free(&edn);
    }
    ck_assert_uint_gt(held, rounds / 10); /* agreement means little unless both verdicts are common */
    ck_assert_uint_gt(violated, rounds / 10);
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("both judges");
    TCase *tests = tcase_create("both judges");
    tcase_add_loop_test(tests, simulated_and_recorded_checks_agree, 0, (int)(sizeof kinds / sizeof kinds[0]));
    suite_add_tcase(suite, tests);
    return suite;
}
