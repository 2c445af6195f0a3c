/* Latency, availability, outages and time series of histories made by hand. */
#include "sim/measure/clients/operations.h"
#include "sim/measure/clients/outage.h"
#include "sim/measure/clients/series.h"
#include "tests/measure/made.h"
#ifndef CORE_ALONE
#include "sim/ext/models/measure/admitted_requests.h"
#endif

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

/* A run of 11 s with a warm-up of 1 s. Four reads succeed (after 10, 20, 30 and 2000 ms; the last one misses its
 * deadline of 1 s), one fails, and one has an unknown outcome. Two are open at the end, one of them with time left.
 * There is also one write. */
static void make_history(struct made *made) {
    made_begin(made, 1000, 11000);
    made_add(made, OP_READ, OUTCOME_OK, 999, 1500, 1, 0); /* during the warm-up */
    made_add(made, OP_READ, OUTCOME_OK, 1000, 1010, 1, 0);
    made_add(made, OP_READ, OUTCOME_OK, 2000, 2020, 1, 0);
    made_add(made, OP_WRITE, OUTCOME_OK, 2500, 2540, 1, 7);
    made_add(made, OP_READ, OUTCOME_OK, 3000, 3030, 1, 0);
    made_add(made, OP_READ, OUTCOME_OK, 4000, 6000, 1, 7);
    made_add(made, OP_READ, OUTCOME_FAIL, 5000, 5001, 1, 0);
    made_add(made, OP_READ, OUTCOME_INFO, 6000, 7000, 1, 0);
    made_add(made, OP_READ, OUTCOME_INFO, 10000, OPEN, 1, 0);
    made_add(made, OP_READ, OUTCOME_INFO, 10001, OPEN, 1, 0);
}

START_TEST(a_failure_is_slower_than_any_success) {
    struct made made;
    make_history(&made);
    struct filter filter = made_filter(&made);
    struct tally_choice choice = made_choice(&filter, SIM_SECOND);
    double value;
    filter.kind = OP_READ;
    ck_assert(operations_time_to_succeed(&choice, 1001, &value));
    ck_assert_double_eq(value, 0.515);
    ck_assert(operations_time_to_succeed(&choice, 500, &value));
    ck_assert_double_eq(value, 0.020);
    ck_assert(operations_time_to_succeed(&choice, 1000, &value));
    ck_assert_double_eq(value, 2);
    ck_assert(operations_latency(&choice, 400, &value)); /* the third of seven, of which three fail */
    ck_assert_double_eq(value, 0.030);
    ck_assert(operations_latency(&choice, 500, &value));
    ck_assert_double_eq(value, 2);
    ck_assert(!operations_latency(&choice, 600, &value));
    ck_assert(!operations_latency(&choice, 1001, &value));
    filter.kind = OP_WRITE;
    ck_assert(operations_latency(&choice, 500, &value));
    ck_assert_double_eq(value, 0.040);
    filter.kind = OP_APPEND;
    ck_assert(!operations_latency(&choice, 500, &value));
    tally_free(choice.tally);
    made_end(&made);
}
END_TEST

START_TEST(availability_leaves_out_what_still_had_time) {
    struct made made;
    make_history(&made);
    struct filter filter = made_filter(&made);
    struct tally_choice choice = made_choice(&filter, SIM_SECOND);
    filter.kind = OP_READ;
    double share;
    ck_assert(operations_availability(&choice, &share));
    ck_assert_double_eq(share, 3.0 / 7.0);
    ck_assert_uint_eq(tally_count(&choice).done, 4);
    filter.kind = OP_CAS;
    ck_assert(!operations_availability(&choice, &share));
    tally_free(choice.tally);
    made_end(&made);
}
END_TEST

static bool outages_of(const struct filter *filter, struct outages *outages) {
    struct tally_choice choice = made_choice(filter, SIM_SECOND);
    bool was_asked = tally_outages(&choice, outages);
    tally_free(choice.tally);
    return was_asked;
}

static void expect_outages(const struct filter *filter, uint32_t count, int64_t longest_ms, int64_t total_ms) {
    struct outages outages;
    ck_assert(outages_of(filter, &outages));
    ck_assert_uint_eq(outages.count, count);
    ck_assert_int_eq(outages.longest, longest_ms * MS);
    ck_assert_int_eq(outages.total, total_ms * MS);
}

START_TEST(an_outage_lasts_from_the_last_success_to_the_next) {
    struct made made;
    made_begin(&made, 0, 20000);
    for (int64_t i = 0; i < 40; i++) { /* a request every 500 ms, with a reply after 10 ms, except from 5 s to 9.5 s */
        bool is_lost = i >= 10 && i < 19;
        made_add(&made, OP_WRITE, is_lost ? OUTCOME_INFO : OUTCOME_OK, i * 500, i * 500 + (is_lost ? 1000 : 10), 1, i);
    }
    struct filter filter = made_filter(&made);
    expect_outages(&filter, 1, 9510 - 4510, 9510 - 4510);
    made.interval.from = 6000 * MS; /* the window contains only part of the outage */
    made.interval.until = 9000 * MS;
    expect_outages(&filter, 1, 3000, 3000);
    made.interval.until = 6900 * MS; /* too short to count as an outage */
    expect_outages(&filter, 0, 0, 0);
    made_end(&made);
}
END_TEST

START_TEST(idle_time_is_no_outage) {
    struct made made;
    made_begin(&made, 0, 30000);
    made_add(&made, OP_READ, OUTCOME_OK, 3000, 3010, 1, 0); /* the first operation */
    made_add(&made, OP_READ, OUTCOME_OK, 9000, 9900, 1, 0); /* slow, after a rest */
    made_add(&made, OP_READ, OUTCOME_FAIL, 20000, 20001, 1, 0);
    made_add(&made, OP_READ, OUTCOME_FAIL, 21500, 21501, 1, 0);
    made_add(&made, OP_READ, OUTCOME_OK, 22000, 22500, 1, 0);
    made_add(&made, OP_READ, OUTCOME_FAIL, 25000, 25001, 1, 0); /* how long this trouble lasts is unknown */
    made_add(&made, OP_READ, OUTCOME_OK, 29000, 29010, 1, 0);
    struct filter filter = made_filter(&made);
    expect_outages(&filter, 1, 2500, 2500); /* the outage starts with the first request that got no reply */
    made_end(&made);
}
END_TEST

START_TEST(an_outage_ends_with_the_last_request) {
    struct made made;
    made_begin(&made, 0, 30000);
    made_add(&made, OP_READ, OUTCOME_OK, 1000, 1010, 1, 0);
    made_add(&made, OP_READ, OUTCOME_INFO, 1900, 4000, 1, 0);
    struct filter filter = made_filter(&made);
    expect_outages(&filter, 1, 4000 - 1010, 4000 - 1010);
    made_end(&made);
}
END_TEST

START_TEST(outages_reach_to_the_borders) {
    struct made made;
    made_begin(&made, 0, 10000);
    made_add(&made, OP_READ, OUTCOME_INFO, 500, 1500, 1, 0);
    made_add(&made, OP_READ, OUTCOME_OK, 2990, 3000, 1, 0);
    made_add(&made, OP_READ, OUTCOME_INFO, 3100, OPEN, 1, 0);
    struct filter filter = made_filter(&made);
    expect_outages(&filter, 2, 7000, 1000 + 7000); /* no request is open from 1500 to 2990 */
    filter.kind = OP_READ;
    struct interval before = {0, 400 * MS};
    struct window quiet = {NULL, &before, 1};
    filter.window = &quiet;
    struct outages outages;
    ck_assert(!outages_of(&filter, &outages));
    made_end(&made);
}
END_TEST

START_TEST(series_has_counts_and_quantiles_of_each_bucket) {
    struct made made;
    make_history(&made);
    struct tally *tally = tally_new(TALLY_MOST_EXACT, SIM_SECOND);
    series_add_borders(tally, 2000 * MS, made.evidence.ended);
    made_fill(tally, &made.evidence);
    struct staleness staleness = made_staleness(&made);
    uint32_t count;
    struct series_bucket *buckets = series_make(&made.evidence, tally, &staleness, 2000 * MS, &count);
    ck_assert_uint_eq(count, 6);
    ck_assert_int_eq(buckets[5].from, 10000 * MS);
    ck_assert_uint_eq(buckets[0].ok[OP_READ], 2);
    ck_assert_double_eq(buckets[0].latency_p50[OP_READ], 0.010);
    ck_assert_double_eq(buckets[0].latency_p99[OP_READ], 0.501);
    ck_assert_uint_eq(buckets[1].ok[OP_READ], 2);
    ck_assert_uint_eq(buckets[1].ok[OP_WRITE], 1);
    ck_assert_double_eq(buckets[1].latency_p50[OP_WRITE], 0.040);
    ck_assert_uint_eq(buckets[1].stale_reads, 1); /* at 3 s it read 0, and 7 was acknowledged at 2.54 s */
    ck_assert_uint_eq(buckets[2].failed[OP_READ], 1);
    ck_assert_double_eq(buckets[2].latency_p50[OP_READ], 2.0);
    ck_assert_uint_eq(buckets[3].unknown[OP_READ], 1);
    ck_assert_double_eq(buckets[3].latency_p50[OP_READ], -1);
    ck_assert_uint_eq(buckets[5].unknown[OP_READ], 1); /* the other one still has time */
    free(buckets);
    staleness_free(&staleness);
    tally_free(tally);
    made_end(&made);
}
END_TEST

#ifndef CORE_ALONE
/* The limit is two requests a second per user. The third request of the first user exceeds the limit; that of the other
 * user is rejected by mistake. */
START_TEST(a_limit_is_that_of_each_user) {
    static const struct {
        int64_t at; /* ms */
        uint64_t user;
        enum outcome outcome;
    } requests[] = {{0, 1, OUTCOME_OK},    {10, 2, OUTCOME_OK},   {20, 1, OUTCOME_OK},  {40, 1, OUTCOME_OK},
                    {60, 2, OUTCOME_FAIL}, {80, 1, OUTCOME_FAIL}, {2000, 1, OUTCOME_OK}};
    const struct limit_config limit = {2, SIM_SECOND};
    struct made made;
    made_begin(&made, 0, 10000);
    for (size_t i = 0; i < sizeof requests / sizeof requests[0]; i++) {
        made_add(&made, OP_REQUEST, requests[i].outcome, requests[i].at, requests[i].at + 5, requests[i].user, 0);
    }
    struct filter filter = made_filter(&made);
    struct admitted_requests seen = admitted_requests_count(&limit, &filter);
    ck_assert(seen.asked == 7 && seen.let_in == 5);
    ck_assert(seen.over == 1 && seen.refused == 1 && seen.most == 3);
    ck_assert_uint_eq(seen.first, 3);
    made_end(&made);
}
END_TEST
#endif

static Suite *make_suite(void) {
    Suite *suite = suite_create("measure operations");
    TCase *tests = tcase_create("operations");
    tcase_add_test(tests, a_failure_is_slower_than_any_success);
    tcase_add_test(tests, availability_leaves_out_what_still_had_time);
    tcase_add_test(tests, an_outage_lasts_from_the_last_success_to_the_next);
    tcase_add_test(tests, idle_time_is_no_outage);
    tcase_add_test(tests, an_outage_ends_with_the_last_request);
    tcase_add_test(tests, outages_reach_to_the_borders);
    tcase_add_test(tests, series_has_counts_and_quantiles_of_each_bucket);
#ifndef CORE_ALONE
    tcase_add_test(tests, a_limit_is_that_of_each_user);
#endif
    suite_add_tcase(suite, tests);
    return suite;
}
