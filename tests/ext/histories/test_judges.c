/* Recorded histories that their judges reject, with the location of each mistake. Some are too long to store as
 * files. */
#include "sim/ext/histories/recorded/judge.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

/* A file, and the location and text of its error; NULL if the file is valid. */
static const struct {
    enum judge_model model;
    const char *file, *error;
} refused[] = {
    {JUDGE_COUNTER, "0 :ok :add :a", "1:12: an increment of a counter is a whole number"},
    {JUDGE_COUNTER, "0 :ok :read \"5\"", "1:13: a read of a counter returns a whole number"},
    {JUDGE_COUNTER, "0 :ok :frob 1", "1:7: this model has no :f \"frob\"; expected add or read"},
    {JUDGE_BANK, "0 :ok :read {0 :a}", "1:16: a balance is a whole number"},
    {JUDGE_BANK, "0 :ok :read 5", "1:13: a read of a bank returns a map from accounts to balances"},
    {JUDGE_UNIQUE_IDS, "0 :ok :generate nil", "1:1: a generated id must have a value"},
    {JUDGE_UNIQUE_IDS, "{:process 0, :type :ok, :value 1}", "1:1: an operation of this model needs an :f: generate"},
    {JUDGE_SET, "0 :ok :read 5", "1:13: a read of a set returns a list or set of its elements"},
    {JUDGE_QUEUE, "0 :ok :drain 5", "1:14: a drain returns the list of the elements that it took"},
    {JUDGE_QUEUE, "0 :ok :send [[:send 7 100]]", "1:13: records of partitions are a log, not a queue: --model log"},
    {JUDGE_QUEUE, "0 :ok :poll [[:poll {7 [[0 1]]}]]",
     "1:13: records of partitions are a log, not a queue: --model log"},
    {JUDGE_CAS_REGISTER, "0 :ok :cas 5", "1:12: the value of a cas is a pair [EXPECTED NEW]"},
    {JUDGE_CAS_REGISTER, "0 :ok :cas [1 2 3]", "1:12: the value of a cas is a pair [EXPECTED NEW]"},
    {JUDGE_CAS_REGISTER, "0 :ok :cas nil", "1:12: the value of a cas is a pair [EXPECTED NEW]"},
    {JUDGE_REGISTER, "0 :ok :cas [1 2]",
     "1:7: this model has no :f \"cas\"; expected read or write (cas: --model cas-register)"},
    {JUDGE_MUTEX, "0 :ok :steal nil", "1:7: this model has no :f \"steal\"; expected acquire or release"},
    {JUDGE_KV, "0 :ok :cas [1 2]", "1:7: this model has no :f \"cas\"; expected get, put or append"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn 5", "1:12: expected a list of micro-operations such as [[:r :x nil] [:w :y 2]]"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn [5]",
     "1:13: expected a micro-operation such as [:r KEY VALUE] or [:w KEY VALUE]"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn [[:r]]",
     "1:13: expected a micro-operation such as [:r KEY VALUE] or [:w KEY VALUE]"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn [[:r 1 2 3]]",
     "1:13: expected a micro-operation such as [:r KEY VALUE] or [:w KEY VALUE]"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn [[:x 1 2]]",
     "1:13: expected a micro-operation such as [:r KEY VALUE] or [:w KEY VALUE]"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn [[:append 1 2]]",
     "1:14: this model has reads and writes (appends: --model list-append)"},
    {JUDGE_MULTI_REGISTER, "0 :ok :txn [[:range [1 2] nil]]",
     "1:14: this model has reads and writes (appends: --model list-append)"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:r 1 1] [:range 5 nil]]",
     "1:30: expected the first and the last key of the range, whole numbers such as [3 9]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [1] nil]]",
     "1:21: expected the first and the last key of the range, whole numbers such as [3 9]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [1 :b] nil]]",
     "1:21: expected the first and the last key of the range, whole numbers such as [3 9]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [:a 2] nil]]",
     "1:21: expected the first and the last key of the range, whole numbers such as [3 9]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [1 2] 5]]",
     "1:27: expected the content of the range, such as [[4 10] [7 12]], or [] if it was empty"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [3 9] [[4 1] 5]]]",
     "1:34: expected a key of the range with its value, such as [3 10]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [3 9] [[2 1]]]]",
     "1:28: expected a key of the range with its value, such as [3 10]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [3 9] [[10 1]]]]",
     "1:28: expected a key of the range with its value, such as [3 10]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [3 9] [[4]]]]",
     "1:28: expected a key of the range with its value, such as [3 10]"},
    {JUDGE_RW_REGISTER, "0 :ok :txn [[:range [3 9] [[3 1] [9 1]]]]", NULL},
    {JUDGE_LIST_APPEND, "0 :ok :txn [[:w 1 2]]",
     "1:14: this model has reads and appends (writes: --model rw-register)"},
    {JUDGE_LIST_APPEND, "0 :ok :txn [[:r 1 5]]", "1:19: a read of this model returns a list"},
    {JUDGE_LIST_APPEND, "0 :ok :txn {:x 1}",
     "1:12: expected a list of micro-operations such as [[:r :x nil] [:append :y 2]]"},
    {JUDGE_LIST_APPEND, "0 :ok :txn [[:range [1 2] nil]]",
     "1:14: this model has reads and appends (writes: --model rw-register)"},
    {JUDGE_LONG_FORK, "0 :ok :txn [[:w 1 2] [:r 1 2]]",
     "1:1: an operation of this model is a read of a group or one write"},
    {JUDGE_LOG, "0 :ok :poll 5", "1:13: expected a list such as [[:send 7 100]] or [[:poll {7 [[0 100]]}]]"},
    {JUDGE_LOG, "0 :ok :poll [5]",
     "1:14: expected [:send PARTITION VALUE], [:send PARTITION [OFFSET VALUE]] or [:poll {...}]"},
    {JUDGE_LOG, "0 :ok :poll [[]]",
     "1:14: expected [:send PARTITION VALUE], [:send PARTITION [OFFSET VALUE]] or [:poll {...}]"},
    {JUDGE_LOG, "0 :ok :poll [[:poll 5]]", "1:21: a poll returns a map from partitions to lists of [OFFSET VALUE]"},
    {JUDGE_LOG, "0 :ok :poll [[:poll {7 5}]]", "1:24: expected a list of records, each [OFFSET VALUE]"},
    {JUDGE_LOG, "0 :ok :poll [[:poll {7 [5]}]]", "1:25: a polled record is a pair [OFFSET VALUE]"},
    {JUDGE_LOG, "0 :ok :poll [[:poll {7 [[-1 5]]}]]", "1:26: an offset is a whole number of at least 0"},
    {JUDGE_LOG, "0 :ok :poll [[:poll {7 [[:a 5]]}]]", "1:26: an offset is a whole number of at least 0"},
    {JUDGE_LOG, "0 :ok :send [[:send 7]]",
     "1:14: expected [:send PARTITION VALUE], [:send PARTITION [OFFSET VALUE]] or [:poll {...}]"},
    {JUDGE_LOG, "0 :ok :poll [[:poll {} 5]]",
     "1:14: expected [:send PARTITION VALUE], [:send PARTITION [OFFSET VALUE]] or [:poll {...}]"},
    {JUDGE_LOG, "0 :ok :send [[:send 7 [-2 5]]]", "1:24: an offset is a whole number of at least 0"},
    {JUDGE_LOG, "0 :ok :frob nil",
     "1:7: this model has no :f \"frob\"; expected send, poll, txn, assign, subscribe or crash"},
};

START_TEST(mistakes_are_named_where_they_are) {
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        struct judge_options options = {.model = refused[i].model, .level = LEVEL_SERIALIZABLE};
        struct recorded recorded;
        struct judgement judgement;
        struct read_error error = {0};
        char found[sizeof error.text + 30];
        ck_assert(recorded_read(&recorded, refused[i].file, strlen(refused[i].file), &error));
        bool is_judged = judge(&recorded, &options, &judgement, &error);
        snprintf(found, sizeof found, "%u:%u: %s", error.line, error.column, error.text);
        ck_assert_msg(is_judged ? refused[i].error == NULL
                                : refused[i].error != NULL && strcmp(found, refused[i].error) == 0,
                      "%s: %s", refused[i].file, is_judged ? "no error" : found);
        judgement_free(&judgement);
        recorded_free(&recorded);
    }
}
END_TEST

/* A value of the wrong kind. */
START_TEST(initial_values_are_scalars) {
    static const char *const wrong[] = {"", "1 2", "[1]", "\"a"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        struct judge_options options = {.model = JUDGE_REGISTER, .initial = wrong[i]};
        struct recorded recorded;
        struct judgement judgement;
        struct read_error error = {0};
        char expected[200];
        snprintf(expected, sizeof expected,
                 "found the initial value \"%s\"; expected one such as 0, nil, :a or \"text\"", wrong[i]);
        ck_assert(recorded_read(&recorded, "0 :ok :read 1", 13, &error));
        ck_assert(!judge(&recorded, &options, &judgement, &error));
        ck_assert_str_eq(error.text, expected);
        ck_assert_uint_eq(error.line, 0);
        judgement_free(&judgement);
        recorded_free(&recorded);
    }
}
END_TEST

/* ---- Long histories ---- */

enum { APPENDS = 200 };

/* One process appends "1,", "2,", ... to a key, and reads the key after each append. The reads show `swapped` before
 * the element that was appended first. */
static void judge_appends(uint32_t swapped, struct judgement *judgement) {
    struct text file = {0}, value = {0};
    for (uint32_t i = 1; i <= APPENDS; i++) {
        size_t before = value.length;
        text_add(&value, "%u,", i);
        text_add(&file, "0 :invoke :append \"%u,\"\n0 :ok :append \"%u,\"\n0 :invoke :get nil\n", i, i);
        if (i == swapped) {
            text_add(&file, "0 :ok :get \"%.*s\"\n", (int)before, value.bytes);
        } else {
            text_add(&file, "0 :ok :get \"%s\"\n", value.bytes);
        }
    }
    struct judge_options options = {.model = JUDGE_KV};
    struct recorded recorded;
    struct read_error error = {0};
    ck_assert(recorded_read(&recorded, file.bytes, file.length, &error));
    ck_assert(judge(&recorded, &options, judgement, &error));
    ck_assert_uint_eq(judgement->looked_at, 2 * APPENDS);
    recorded_free(&recorded);
    text_free(&file);
    text_free(&value);
}

START_TEST(a_long_text_grows_by_appends) {
    struct judgement judgement;
    judge_appends(0, &judgement);
    ck_assert_int_eq(judgement.verdict, VERDICT_HOLDS);
    judgement_free(&judgement);
    judge_appends(APPENDS - 1, &judgement);
    ck_assert_int_eq(judgement.verdict, VERDICT_VIOLATED);
    ck_assert_uint_eq(judgement.finding_count, 1);
    /* each append takes 4 lines; the third line invokes its read */
    ck_assert_ptr_nonnull(strstr(judgement.findings[0].example.bytes, "None gets past\n  line 795: process 0 get"));
    judgement_free(&judgement);
}
END_TEST

/* The list has more versions than the initial table can hold. All of them must be read back unchanged. */
START_TEST(a_long_list_is_read_as_it_was_written) {
    struct text appends = {0}, list = {0}, file = {0};
    for (uint32_t i = 1; i <= 3000; i++) {
        text_add(&appends, "[:append %u %u]", i % 2, i);
        text_add(&list, "%u ", i % 2 == 1 ? i : i + 3000); /* values above 3000 were never written */
    }
    text_add(&file, "0 :ok :txn [%s]\n0 :invoke :txn nil\n0 :ok :txn [[:r 1 [%s]]]\n", appends.bytes, list.bytes);
    struct judge_options options = {.model = JUDGE_LIST_APPEND, .level = LEVEL_READ_COMMITTED};
    struct recorded recorded;
    struct judgement judgement;
    struct read_error error = {0};
    ck_assert(recorded_read(&recorded, file.bytes, file.length, &error));
    ck_assert(judge(&recorded, &options, &judgement, &error));
    ck_assert_uint_eq(judgement.finding_count, 1);
    ck_assert_str_eq(judgement.findings[0].name, "phantom");
    ck_assert_uint_eq(judgement.findings[0].count, 1500);
    judgement_free(&judgement);
    recorded_free(&recorded);
    text_free(&appends);
    text_free(&list);
    text_free(&file);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("judges");
    TCase *tcase = tcase_create("judges");
    tcase_add_test(tcase, mistakes_are_named_where_they_are);
    tcase_add_test(tcase, initial_values_are_scalars);
    tcase_add_test(tcase, a_long_text_grows_by_appends);
    tcase_add_test(tcase, a_long_list_is_read_as_it_was_written);
    suite_add_tcase(suite, tcase);
    return suite;
}
