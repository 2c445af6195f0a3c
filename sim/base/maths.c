/* Elementary functions from +, -, *, / and square root alone. The methods are the usual ones: the argument is split
 * exactly into a power of two and a remainder near 1 (or near 0), and a short series handles the remainder. See Muller
 * et al., Handbook of Floating-Point Arithmetic, 2nd edition, chapters 4 and 10; the split of ln 2 is fdlibm's. */
#include "sim/base/maths.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

/* ln 2 in two parts; the first has 32 significant bits, so that its product with an exponent is exact. */
#define LN2_HIGH 0x1.62e42feep-1
#define LN2_LOW 0x1.a39ef35793c76p-33

#define MATHS_INFINITY ((double)__builtin_inff())
#define MATHS_NAN ((double)__builtin_nanf(""))

/* A number stored as the unevaluated sum high + low. |low| is at most half a unit in the last place of `high`. */
struct pair {
    double high, low;
};

static uint64_t bits_of(double x) {
    uint64_t bits;
    memcpy(&bits, &x, sizeof bits);
    return bits;
}

static double from_bits(uint64_t bits) {
    double x;
    memcpy(&x, &bits, sizeof x);
    return x;
}

/* 2^exponent, for exponents of normal numbers. */
static double power_of_two(int exponent) {
    return from_bits((uint64_t)(exponent + 1023) << 52);
}

/* Splits a positive finite x into 2^exponent times a factor from sqrt(1/2) to sqrt(2), exactly. */
static double split(double x, int *exponent) {
    int shift = 0;
    if (x < 0x1p-1022) {
        x *= 0x1p54; /* a subnormal number becomes a normal one */
        shift = -54;
    }
    uint64_t bits = bits_of(x);
    *exponent = (int)(bits >> 52) - 1023 + shift;
    double factor = from_bits((bits & UINT64_C(0x000fffffffffffff)) | UINT64_C(0x3ff0000000000000));
    if (factor > 0x1.6a09e667f3bcdp+0) {
        factor *= 0.5;
        *exponent += 1;
    }
    return factor;
}

double maths_log(double x) {
    if (!(x > 0)) {
        return x == 0 ? -MATHS_INFINITY : MATHS_NAN;
    }
    if (x == MATHS_INFINITY) {
        return x;
    }
    int exponent;
    double f = split(x, &exponent) - 1; /* exact */
    /* log(1 + f) = 2 atanh(s) = 2 (s + s^3/3 + s^5/5 + ...), |s| < 0.172: the first term left out is below 2^-60. */
    double s = f / (2 + f);
    double z = s * s;
    double sum = 2.0 / 23;
    sum = sum * z + 2.0 / 21;
    sum = sum * z + 2.0 / 19;
    sum = sum * z + 2.0 / 17;
    sum = sum * z + 2.0 / 15;
    sum = sum * z + 2.0 / 13;
    sum = sum * z + 2.0 / 11;
    sum = sum * z + 2.0 / 9;
    sum = sum * z + 2.0 / 7;
    sum = sum * z + 2.0 / 5;
    sum = sum * z + 2.0 / 3;
    double rest = 2 * s + s * (z * sum);
    return exponent * LN2_HIGH + (exponent * LN2_LOW + rest);
}

/* 2^(i/64) as pairs; tests/base/test_maths.c compares the results with the C library's. */
enum { STEPS = 64 };
/* clang-format off */
static const double step_high[STEPS] = {
    0x1p+0, 0x1.02c9a3e778061p+0, 0x1.059b0d3158574p+0, 0x1.0874518759bc8p+0, 0x1.0b5586cf9890fp+0,
    0x1.0e3ec32d3d1a2p+0, 0x1.11301d0125b51p+0, 0x1.1429aaea92de0p+0, 0x1.172b83c7d517bp+0, 0x1.1a35beb6fcb75p+0,
    0x1.1d4873168b9aap+0, 0x1.2063b88628cd6p+0, 0x1.2387a6e756238p+0, 0x1.26b4565e27cddp+0, 0x1.29e9df51fdee1p+0,
    0x1.2d285a6e4030bp+0, 0x1.306fe0a31b715p+0, 0x1.33c08b26416ffp+0, 0x1.371a7373aa9cbp+0, 0x1.3a7db34e59ff7p+0,
    0x1.3dea64c123422p+0, 0x1.4160a21f72e2ap+0, 0x1.44e086061892dp+0, 0x1.486a2b5c13cd0p+0, 0x1.4bfdad5362a27p+0,
    0x1.4f9b2769d2ca7p+0, 0x1.5342b569d4f82p+0, 0x1.56f4736b527dap+0, 0x1.5ab07dd485429p+0, 0x1.5e76f15ad2148p+0,
    0x1.6247eb03a5585p+0, 0x1.6623882552225p+0, 0x1.6a09e667f3bcdp+0, 0x1.6dfb23c651a2fp+0, 0x1.71f75e8ec5f74p+0,
    0x1.75feb564267c9p+0, 0x1.7a11473eb0187p+0, 0x1.7e2f336cf4e62p+0, 0x1.82589994cce13p+0, 0x1.868d99b4492edp+0,
    0x1.8ace5422aa0dbp+0, 0x1.8f1ae99157736p+0, 0x1.93737b0cdc5e5p+0, 0x1.97d829fde4e50p+0, 0x1.9c49182a3f090p+0,
    0x1.a0c667b5de565p+0, 0x1.a5503b23e255dp+0, 0x1.a9e6b5579fdbfp+0, 0x1.ae89f995ad3adp+0, 0x1.b33a2b84f15fbp+0,
    0x1.b7f76f2fb5e47p+0, 0x1.bcc1e904bc1d2p+0, 0x1.c199bdd85529cp+0, 0x1.c67f12e57d14bp+0, 0x1.cb720dcef9069p+0,
    0x1.d072d4a07897cp+0, 0x1.d5818dcfba487p+0, 0x1.da9e603db3285p+0, 0x1.dfc97337b9b5fp+0, 0x1.e502ee78b3ff6p+0,
    0x1.ea4afa2a490dap+0, 0x1.efa1bee615a27p+0, 0x1.f50765b6e4540p+0, 0x1.fa7c1819e90d8p+0};
static const double step_low[STEPS] = {
    0, -0x1.19083535b085dp-56, 0x1.d73e2a475b465p-55, 0x1.186be4bb284ffp-57, 0x1.8a62e4adc610bp-54,
    0x1.03a1727c57b53p-59, -0x1.6c51039449b3ap-54, -0x1.32fbf9af1369ep-54, -0x1.19041b9d78a76p-55,
    0x1.e5b4c7b4968e4p-55, 0x1.e016e00a2643cp-54, 0x1.dc775814a8495p-55, 0x1.9b07eb6c70573p-54, 0x1.2bd339940e9d9p-55,
    0x1.612e8afad1255p-55, 0x1.0024754db41d5p-54, 0x1.6f46ad23182e4p-55, 0x1.32721843659a6p-54,
    -0x1.63aeabf42eae2p-54, -0x1.5e436d661f5e3p-56, 0x1.ada0911f09ebcp-55, -0x1.ef3691c309278p-58,
    0x1.89b7a04ef80d0p-59, 0x1.3c1a3b69062f0p-56, 0x1.d4397afec42e2p-56, -0x1.4b309d25957e3p-54,
    -0x1.07abe1db13cadp-55, 0x1.9bb2c011d93adp-54, 0x1.6324c054647adp-54, 0x1.ba6f93080e65ep-54,
    -0x1.383c17e40b497p-54, -0x1.bb60987591c34p-54, -0x1.bdd3413b26456p-54, -0x1.bbe3a683c88abp-57,
    -0x1.16e4786887a99p-55, -0x1.0245957316dd3p-54, -0x1.41577ee04992fp-55, 0x1.05d02ba15797ep-56,
    -0x1.d4c1dd41532d8p-54, -0x1.fc6f89bd4f6bap-54, 0x1.6e9f156864b27p-54, 0x1.5cc13a2e3976cp-55,
    -0x1.75fc781b57ebcp-57, -0x1.d185b7c1b85d1p-54, 0x1.c7c46b071f2bep-56, -0x1.359495d1cd533p-54,
    -0x1.d2f6edb8d41e1p-54, 0x1.0fac90ef7fd31p-54, 0x1.7a1cd345dcc81p-54, -0x1.2805e3084d708p-57,
    -0x1.5584f7e54ac3bp-56, 0x1.23dd07a2d9e84p-55, 0x1.11065895048ddp-55, 0x1.2884dff483cadp-54,
    0x1.503cbd1e949dbp-56, -0x1.cbc3743797a9cp-54, 0x1.2ed02d75b3707p-55, 0x1.c2300696db532p-54,
    -0x1.1a5cd4f184b5cp-54, 0x1.39e8980a9cc8fp-55, -0x1.e9c23179c2893p-54, 0x1.dc7f486a4b6b0p-54,
    0x1.9d3e12dd8a18bp-54, 0x1.74853f3a5931ep-55};
/* clang-format on */

/* e^(x + low) for a `low` that is small compared with 1. */
static double exp_of_sum(double x, double low) {
    bool is_moderate = __builtin_fabs(x) < 700;
    if (!is_moderate && !(x <= 710 && x >= -746)) {
        return x != x ? x : x > 0 ? MATHS_INFINITY : 0;
    }
    int steps = (int)(x * (STEPS * 0x1.71547652b82fep+0) + __builtin_copysign(0.5, x)); /* without a branch */
    double high = x - steps * (LN2_HIGH / STEPS); /* exact: the product is exact, and the subtraction cancels */
    double correction = steps * (LN2_LOW / STEPS) - low;
    double r = high - correction;
    correction = (high - r) - correction; /* the rounding error of r */
    /* Taylor's series, |r| < 0.0055: the first term left out is below 2^-54. */
    double square = r * r;
    double sum = (0.5 + r * (1.0 / 6)) + square * (1.0 / 24 + r * (1.0 / 120));
    double grown = r + (square * sum + correction);
    int step = steps & (STEPS - 1), exponent = (steps - step) / STEPS;
    double value = step_high[step] + (step_low[step] + step_high[step] * grown);
    if (is_moderate) {
        return value * power_of_two(exponent);
    }
    /* Scales in two steps, because 2^exponent alone may be out of range; only the last product can round. */
    int half = exponent / 2;
    return value * power_of_two(half) * power_of_two(exponent - half);
}

double maths_exp(double x) {
    return exp_of_sum(x, 0);
}

static struct pair fast_sum(double a, double b) { /* exact when |a| >= |b| or a = 0 (Dekker) */
    double sum = a + b;
    return (struct pair){sum, b - (sum - a)};
}

static struct pair product(double a, double b) { /* exact (Dekker and Veltkamp), without fused multiply-add */
    double p = a * b;
    double a_scaled = a * 0x1.0000002p27, b_scaled = b * 0x1.0000002p27;
    double a_high = a_scaled - (a_scaled - a), b_high = b_scaled - (b_scaled - b);
    double a_low = a - a_high, b_low = b - b_high;
    return (struct pair){p, ((a_high * b_high - p) + a_high * b_low + a_low * b_high) + a_low * b_low};
}

static struct pair product_of_pairs(struct pair a, struct pair b) {
    struct pair p = product(a.high, b.high);
    return fast_sum(p.high, p.low + (a.high * b.low + a.low * b.high));
}

/* The logarithm of a positive finite x, with a relative error near 2^-68. This precision is needed because a power
 * multiplies the logarithm's error by up to 745. */
static struct pair log_of(double x) {
    int exponent;
    double f = split(x, &exponent) - 1;
    struct pair divisor = fast_sum(2, f);
    struct pair s = {f / divisor.high, 0};
    struct pair back = product(s.high, divisor.high);
    s.low = (((f - back.high) - back.low) - s.high * divisor.low) / divisor.high;
    struct pair z = product_of_pairs(s, s);
    struct pair cube = product_of_pairs(product_of_pairs(s, z), (struct pair){2.0 / 3, 0x1.5555555555555p-55});
    double y = z.high;
    double sum = 2.0 / 25;
    sum = sum * y + 2.0 / 23;
    sum = sum * y + 2.0 / 21;
    sum = sum * y + 2.0 / 19;
    sum = sum * y + 2.0 / 17;
    sum = sum * y + 2.0 / 15;
    sum = sum * y + 2.0 / 13;
    sum = sum * y + 2.0 / 11;
    sum = sum * y + 2.0 / 9;
    sum = sum * y + 2.0 / 7;
    sum = sum * y + 2.0 / 5;
    double tail = s.high * (y * y * sum);
    struct pair rest = fast_sum(2 * s.high, cube.high);
    rest.low += 2 * s.low + cube.low + tail;
    struct pair total = fast_sum(exponent * LN2_HIGH, rest.high);
    return fast_sum(total.high, total.low + (rest.low + exponent * LN2_LOW));
}

double maths_pow(double base, double power) {
    if (power == 0 || base == 1) {
        return 1;
    }
    if (!(base >= 0) || power != power) {
        return MATHS_NAN;
    }
    if (base == 0 || base == MATHS_INFINITY) {
        return (base == 0) == (power > 0) ? 0 : MATHS_INFINITY;
    }
    struct pair log = log_of(base);
    /* |log| is at least 2^-53, so any power that passes the range check is below 2^63. */
    double estimate = log.high * power;
    if (estimate > 710) {
        return MATHS_INFINITY;
    }
    if (estimate < -746) {
        return 0;
    }
    if (power > -0x1p-900 && power < 0x1p-900) {
        return 1; /* the split products below would underflow */
    }
    struct pair exponent = product(log.high, power);
    return exp_of_sum(exponent.high, exponent.low + log.low * power);
}

double maths_sqrt(double x) {
    return __builtin_sqrt(x);
}

static double polynomial(const double *coefficients, double x) { /* of degree 7, the constant term first */
    double sum = coefficients[7];
    for (int i = 6; i >= 0; i--) {
        sum = sum * x + coefficients[i];
    }
    return sum;
}

double maths_normal_quantile(double p) {
    static const double a[8] = {3.3871328727963666080e0,  1.3314166789178437745e+2, 1.9715909503065514427e+3,
                                1.3731693765509461125e+4, 4.5921953931549871457e+4, 6.7265770927008700853e+4,
                                3.3430575583588128105e+4, 2.5090809287301226727e+3};
    static const double b[8] = {1.0,
                                4.2313330701600911252e+1,
                                6.8718700749205790830e+2,
                                5.3941960214247511077e+3,
                                2.1213794301586595867e+4,
                                3.9307895800092710610e+4,
                                2.8729085735721942674e+4,
                                5.2264952788528545610e+3};
    static const double c[8] = {1.42343711074968357734e0,  4.63033784615654529590e0, 5.76949722146069140550e0,
                                3.64784832476320460504e0,  1.27045825245236838258e0, 2.41780725177450611770e-1,
                                2.27238449892691845833e-2, 7.74545014278341407640e-4};
    static const double d[8] = {1.0,
                                2.05319162663775882187e0,
                                1.67638483018380384940e0,
                                6.89767334985100004550e-1,
                                1.48103976427480074590e-1,
                                1.51986665636164571966e-2,
                                5.47593808499534494600e-4,
                                1.05075007164441684324e-9};
    static const double e[8] = {6.65790464350110377720e0,  5.46378491116411436990e0,  1.78482653991729133580e0,
                                2.96560571828504891230e-1, 2.65321895265761230930e-2, 1.24266094738807843860e-3,
                                2.71155556874348757815e-5, 2.01033439929228813265e-7};
    static const double f[8] = {1.0,
                                5.99832206555887937690e-1,
                                1.36929880922735805310e-1,
                                1.48753612908506148525e-2,
                                7.86869131145613259100e-4,
                                1.84631831751005468180e-5,
                                1.42151175831644588870e-7,
                                2.04426310338993978564e-15};
    if (!(p >= 0 && p <= 1)) {
        return MATHS_NAN;
    }
    double q = p - 0.5;
    if (q >= -0.425 && q <= 0.425) {
        double r = 0.180625 - q * q;
        return q * polynomial(a, r) / polynomial(b, r);
    }
    double tail = q < 0 ? p : 1 - p;
    if (tail == 0) {
        return q < 0 ? -MATHS_INFINITY : MATHS_INFINITY;
    }
    double r = maths_sqrt(-maths_log(tail));
    double value =
        r <= 5 ? polynomial(c, r - 1.6) / polynomial(d, r - 1.6) : polynomial(e, r - 5) / polynomial(f, r - 5);
    return q < 0 ? -value : value;
}

double maths_gamma(double x) {
    if (!(x > 0)) {
        return MATHS_NAN;
    }
    if (x > 172) {
        return MATHS_INFINITY;
    }
    double divisor = 1; /* gamma(x) = gamma(x + n) / (x (x + 1) ... (x + n - 1)) */
    while (x < 16) {
        divisor *= x;
        x += 1;
    }
    double w = 1 / (x * x); /* Stirling's series; the first term left out is below 2^-58 */
    double series = (1.0 / 12 - w * (1.0 / 360 - w * (1.0 / 1260 - w * (1.0 / 1680 - w * (1.0 / 1188))))) / x;
    double root = maths_pow(x * 0x1.78b56362cef38p-2, x / 2); /* (x/e)^(x/2): its square may overflow */
    return root * (maths_sqrt(0x1.921fb54442d18p+2 / x) * maths_exp(series) / divisor) * root;
}

double maths_normal_density(double z) {
    return 0x1.9884533d43651p-2 * maths_exp(-0.5 * z * z);
}

/* P(Z > z) / density(z) for z >= 2 by Laplace's continued fraction 1/(z + 1/(z + 2/(z + 3/...))). */
static double mills_ratio(double z) {
    double fraction = z;
    for (int i = 150; i > 0; i--) {
        fraction = z + i / fraction;
    }
    return 1 / fraction;
}

double maths_normal_hazard(double z) {
    if (z >= 2) {
        return 1 / mills_ratio(z);
    }
    double density = maths_normal_density(z);
    if (z <= -2) {
        return density / (1 - density * mills_ratio(-z));
    }
    double term = z, sum = z; /* P(Z <= z) = 1/2 + density(z) (z + z^3/3 + z^5/(3*5) + ...) */
    for (int i = 3; i < 80; i += 2) {
        term *= z * z / i;
        sum += term;
    }
    return density / (0.5 - density * sum);
}
