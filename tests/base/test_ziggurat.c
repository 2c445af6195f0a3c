/* Checks the tables of the ziggurat through the samples that they produce: the sizes of the layers, the tail and the
 * moments. */
#include "sim/base/ziggurat.h"
#include "tests/base/fit.h"
#include "tests/support/check_main.h"

#include <gsl/gsl_cdf.h>
#include <math.h>
#include <stdlib.h>

enum { SAMPLES = 4000000 };

static double *draw_samples(double (*sampler)(struct draw *), uint64_t entity) {
    double *samples = malloc(SAMPLES * sizeof *samples);
    ck_assert_ptr_nonnull(samples);
    uint64_t key = draw_key(1, DRAW_TEST, entity);
    for (uint64_t i = 0; i < SAMPLES; i++) {
        struct draw draw = draw_at(key, i);
        samples[i] = sampler(&draw);
    }
    return samples;
}

static double exponential_cdf(double x, const void *context) {
    (void)context;
    return gsl_cdf_exponential_P(x, 1);
}

static double normal_cdf(double x, const void *context) {
    (void)context;
    return gsl_cdf_ugaussian_P(x);
}

/* Probability of a count at least as far from its mean, by the normal approximation of the binomial distribution. */
static void check_share(const double *samples, double from, double share) {
    double count = 0;
    for (size_t i = 0; i < SAMPLES; i++) {
        count += fabs(samples[i]) > from;
    }
    double z = (count - SAMPLES * share) / sqrt(SAMPLES * share * (1 - share));
    ck_assert_msg(fabs(z) < gsl_cdf_ugaussian_Qinv(FIT_LEVEL / 2), "beyond %g: %g of %g expected", from, count,
                  SAMPLES * share);
}

START_TEST(exponential_samples_follow_their_law_into_the_tail) {
    double *samples = draw_samples(ziggurat_exponential, 1);
    check_share(samples, 7.69711747013105, exp(-7.69711747013105)); /* where the bottom layer ends */
    check_share(samples, 10, exp(-10));
    ck_assert_double_gt(fit_ks(samples, SAMPLES, exponential_cdf, NULL), FIT_LEVEL);
    free(samples);
}
END_TEST

START_TEST(normal_samples_follow_their_law_into_the_tail) {
    double *samples = draw_samples(ziggurat_normal, 2);
    check_share(samples, 3.654152885361009, 2 * gsl_cdf_ugaussian_Q(3.654152885361009));
    check_share(samples, 4.3, 2 * gsl_cdf_ugaussian_Q(4.3));
    ck_assert_double_gt(fit_ks(samples, SAMPLES, normal_cdf, NULL), FIT_LEVEL);
    free(samples);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("ziggurat");
    TCase *tests = tcase_create("ziggurat");
    tcase_set_timeout(tests, 60);
    tcase_add_test(tests, exponential_samples_follow_their_law_into_the_tail);
    tcase_add_test(tests, normal_samples_follow_their_law_into_the_tail);
    suite_add_tcase(suite, tests);
    return suite;
}
