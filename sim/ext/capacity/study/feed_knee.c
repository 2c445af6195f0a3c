#include "sim/ext/capacity/study/feed_knee.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/capacity/study/feed_posts.h"
#include "sim/host/stop.h"
#include "sim/measure/systems/pending_items.h"
#include "sim/report/design/load_words.h"
#include "sim/scenario/model_traits.h"

#include <math.h>

enum {
    LIGHT_LOAD = 100, /* requests a second */
    LIGHT_REQUESTS = 1500,
    MEASURED_POSTS = 400,
    LEAST_REQUESTS = 4000,
    MOST_REQUESTS = 20000,
    MOST_SHORT_RUNS = 12,
    LOOKS = 400
};

static const double unnoticed = 0.015;      /* share of the requests that may pile up or fail by chance */
static const double unnoticed_posts = 0.03; /* likewise, of the posts */
static const double aimed_share = 0.95, nearly_full = 0.91, overshoot = 1.08;
static const double precision = 1.08; /* bisection ends when two loads differ by this factor */
static const double least_settling_s = 1, most_settling_s = 5;

struct trial {
    struct scenario *scenario; /* NULL: it is not valid */
    struct utilisation utilisation;
    double unserved; /* the share of the requests, or of the posts, that pile up */
    bool holds;
    double slowest_s; /* of the posts that have been pushed */
};

/* ---- One run ---- */

struct backlog {
    double requests, posts; /* that clients wait for or have given up; that are still to be pushed */
    double slowest_s;
};

static struct backlog find_backlog(const struct run *run) {
    const struct pending_items *posts = measures_pending_items(run->measures);
    struct backlog backlog = {.requests = knee_count_unfinished(run)};
    for (const struct pending_item *it = posts->items; it < posts->items + posts->count; it++) {
        if ((it->pending & ~it->settled) != 0) {
            backlog.posts++;
        } else if (it->pending != 0) {
            backlog.slowest_s = fmax(backlog.slowest_s, (double)(it->last_settled - it->since) / SIM_SECOND);
        }
    }
    return backlog;
}

/* Workers and pools are elastic: a far worker is busy all the time, while a near one takes the other posts. */
static const struct resource *find_busiest(const struct utilisation *utilisation) {
    const struct resource *busiest = NULL;
    for (const struct resource *it = utilisation->resources; it < utilisation->resources + utilisation->count; it++) {
        if (it->kind < RESOURCE_POOL && (busiest == NULL || it->share > busiest->share)) {
            busiest = it;
        }
    }
    return busiest;
}

static double busiest_share(const struct utilisation *utilisation) {
    return find_busiest(utilisation) != NULL ? find_busiest(utilisation)->share : 0;
}

static struct trial run_briefly(const struct scenario *scenario, struct feed_plan plan, uint64_t seed) {
    struct trial it = {.scenario = feed_posts_weigh(scenario, plan, seed)};
    if (it.scenario == NULL) {
        return it;
    }
    struct run *run = evaluation_begin(
        it.scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    run_stop_judging(run);
    run_until(run, it.scenario->warmup);
    const struct backlog before = find_backlog(run);
    struct utilisation_watch *watch = utilisation_begin(run, LOOKS);
    while (utilisation_next(watch) != SIM_NEVER) {
        run_until(run, utilisation_next(watch));
        utilisation_step(watch);
    }
    it.utilisation = utilisation_end(watch);
    const struct backlog after = find_backlog(run);
    run_free(run);

    const struct system_config *feed = &scenario->systems[scenario->workloads[0].target];
    const double at_work = (double)feed->nodes * (double)traits_integer(feed, "workers");
    const double requests = plan.load * plan.measured_s, posts = fmax(requests * feed_posts_share(scenario), 1);
    const double requests_share = (after.requests - before.requests) / requests;
    const double posts_share = (after.posts - before.posts) / posts;
    it.unserved = fmin(fmax(fmax(requests_share, posts_share), 0), 1);
    it.holds = requests_share <= unnoticed && (posts_share <= unnoticed_posts || after.posts <= 2 * at_work);
    it.slowest_s = after.slowest_s;
    return it;
}

static void trial_free(struct trial *trial) {
    utilisation_free(&trial->utilisation);
    scenario_free(trial->scenario);
}

/* Sets `load` to one at which nothing is half full. The trial does not hold if there is none. */
static struct trial run_lightly(const struct scenario *scenario, uint64_t seed, double *load) {
    const double least = 1, step = 8;
    for (*load = LIGHT_LOAD;; *load /= step) {
        struct trial light =
            run_briefly(scenario, (struct feed_plan){*load, least_settling_s, LIGHT_REQUESTS / *load}, seed);
        light.holds = light.holds && busiest_share(&light.utilisation) < 0.5;
        if (light.holds || light.scenario == NULL || *load / step < least) {
            return light;
        }
        trial_free(&light);
    }
}

struct feed_estimate feed_knee_estimate(const struct scenario *scenario, uint64_t seed) {
    struct feed_estimate estimate = {0};
    double load;
    struct trial light = run_lightly(scenario, seed, &load);
    if (light.holds && busiest_share(&light.utilisation) > 0) {
        struct text words = {0};
        resource_words(find_busiest(&light.utilisation), &words);
        estimate = (struct feed_estimate){load / busiest_share(&light.utilisation), phrase_of("%s", words.bytes)};
        text_free(&words);
    }
    trial_free(&light);
    return estimate;
}

/* ---- The search ---- */

/* Takes over what the trial owns. */
static void narrow(struct knee *knee, struct trial *trial, double load) {
    knee->runs++;
    if (!trial->holds) {
        knee->failed = load;
        knee->unserved = trial->unserved;
        trial_free(trial);
        return;
    }
    knee_free(knee);
    knee->held = load;
    knee->utilisation = trial->utilisation;
    knee->brief = trial->scenario;
}

/* 0: the limit is found. */
static double next_load(const struct knee *knee) {
    const double share = busiest_share(&knee->utilisation), full = knee->held / share;
    const bool is_nearly_full = share >= nearly_full;
    if (knee->failed == 0) {
        return is_nearly_full ? overshoot * full : aimed_share * full;
    }
    const double enough = is_nearly_full ? 1.01 * overshoot * full : precision * knee->held;
    if (knee->failed <= enough) {
        return 0;
    }
    const double middle = sqrt(knee->held * knee->failed), served = knee->failed * (1 - knee->unserved);
    return fmax(middle, fmin(served, knee->failed / precision));
}

static struct feed_plan plan_for(const struct scenario *scenario, double load, double settling_s) {
    const double wanted = MEASURED_POSTS / fmax(feed_posts_share(scenario), 1e-9);
    const double requests = fmin(fmax(wanted, LEAST_REQUESTS), MOST_REQUESTS);
    return (struct feed_plan){load, settling_s, fmax(requests / load, settling_s)};
}

/* A short run must be much shorter than a whole one, which can judge more. */
static bool pays(const struct scenario *scenario, struct feed_plan plan) {
    return 2 * (plan.settling_s + plan.measured_s) <= (double)scenario->duration / SIM_SECOND;
}

static bool may_run(const struct capacity_options *options, uint64_t seed, double load) {
    char words[48];
    load_dial_print(false, load, words, sizeof words);
    return stop_signal() == 0 && (options->progress == NULL || options->progress(options->context, seed, words));
}

struct knee feed_knee_find(const struct scenario *scenario, const struct capacity_options *options, uint64_t seed) {
    struct load_dial dial = load_dial_of(scenario);
    struct knee knee = {0};
    if (!may_run(options, seed, LIGHT_LOAD)) {
        return knee;
    }
    if (options->most_operations > 0) {
        load_dial_afford(&dial, options->most_operations);
    }
    double load;
    struct trial trial = run_lightly(scenario, seed, &load);
    const double settling_s = fmin(fmax(trial.slowest_s, least_settling_s), most_settling_s);
    knee.settling_s = settling_s;
    narrow(&knee, &trial, load);
    bool goes_on = knee.held > 0 && busiest_share(&knee.utilisation) > 0 &&
                   pays(scenario, plan_for(scenario, next_load(&knee), settling_s));
    while (goes_on && knee.runs < MOST_SHORT_RUNS) {
        load = load_dial_round(&dial, next_load(&knee));
        if (load <= knee.held || load == knee.failed) {
            return knee;
        }
        if (!may_run(options, seed, load)) {
            break;
        }
        trial = run_briefly(scenario, plan_for(scenario, load, settling_s), seed);
        goes_on = trial.scenario != NULL;
        narrow(&knee, &trial, load);
    }
    knee_free(&knee);
    return (struct knee){.runs = knee.runs};
}

bool feed_knee_holds(const struct scenario *scenario, const struct capacity_options *options, uint64_t seed,
                     double load, double settling_s) {
    if (!may_run(options, seed, load)) {
        return false;
    }
    struct trial trial = run_briefly(scenario, plan_for(scenario, load, settling_s), seed);
    trial_free(&trial);
    return trial.holds;
}
