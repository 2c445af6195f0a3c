#include "sim/judge/measurement.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/product_gaps.h"
#include "sim/analysis/service/unserved.h"
#include "sim/check/trait_values.h"
#include "sim/judge/hidden_loss.h"
#include "sim/judge/result.h"
#include "sim/measure/cut_off.h"
#include "sim/measure/data/stale_ceiling.h"
#include "sim/measure/direction.h"
#include "sim/measure/evidence.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/region_names.h"

#include <math.h>
#include <stdcountof.h>
#include <string.h>

/* A figure while it is worked out. */
struct measuring {
    const struct run *run;
    const struct expectation *limit; /* for a table, it has only the metric's name */
    const struct window *window;
    struct cut_off cut_off;
    struct measurement figure;
};

static constexpr double endless = (double)INFINITY;

static void raise_figure(struct measurement *figure, double value, struct reason reason) {
    if (!figure->is_known) {
        *figure = (struct measurement){.is_known = true};
    }
    bounds_raise(&figure->bounds, value, reason);
    figure->value = fmax(figure->value, value);
}

/* ---- What has not ended ---- */

static struct reason reason_of(enum reason_code code, const struct cut_off *cut_off) {
    return (struct reason){code, .figures = {(double)cut_off->hanging, cut_off->longest_s}, .names = {cut_off->reason}};
}

/* Whether so many more samples, all of them long, could move this statistic of the others without limit. */
static bool can_move(uint64_t statistic, double unended, double ended) {
    if (statistic == METRIC_P50) {
        return unended >= ended;
    }
    if (statistic == METRIC_P99) {
        return 99 * unended >= ended;
    }
    return (statistic & (METRIC_SUM | METRIC_MEAN | METRIC_MAX)) != 0;
}

/* A model reports one of its own times only when that has ended. So only the clients can show that some have not. */
static struct cut_off cut_off_of_model(const struct measuring *it) {
    const struct measures *measures = it->run->measures;
    const struct metric_name name = metric_name_of(it->limit->subject);
    double ended;
    if (!it->figure.is_known || name.before_last != METRIC_TIME || metric_is_known(name.own) ||
        !measures_value(measures, metric_with_statistic(name.whole, "count").name, it->window, &ended)) {
        return (struct cut_off){};
    }
    struct cut_off cut_off = measures_cut_off(measures, "nines", it->window);
    if (!cut_off.is_hidden) {
        cut_off = measures_cut_off(measures, "outage.longest", it->window);
    }
    cut_off.best = it->figure.value;
    cut_off.worst = can_move(name.last, fmax((double)cut_off.hanging, 1), ended) ? endless : it->figure.value;
    return cut_off;
}

static void widen_to_share(struct measuring *it, double share, struct reason reason) {
    const bool is_in_nines = metric_name_of(it->limit->subject).last == METRIC_NINES;
    if (share < 1 && it->figure.is_known) {
        bounds_widen(&it->figure.bounds, is_in_nines ? measures_nines(1 - share) : share, reason);
    }
}

static void add_unfinished(struct measuring *it) {
    constexpr double longest_run_s = 1e6; /* beyond it, a time stands for one that never ends */
    if (metric_unit(it->limit->subject) != UNIT_SECONDS) {
        if (it->cut_off.reason != nullptr) {
            widen_to_share(it, it->cut_off.worst, reason_of(REASON_UNFINISHED_MAY_FAIL, &it->cut_off));
            widen_to_share(it, it->cut_off.best, reason_of(REASON_UNFINISHED_MAY_FAIL, &it->cut_off));
        }
        return;
    }
    const struct cut_off cut_off = it->cut_off.reason != nullptr ? it->cut_off : cut_off_of_model(it);
    if (cut_off.reason != nullptr) {
        const bool has_end = cut_off.worst < fmax(longest_run_s, 2 * cut_off.best);
        raise_figure(&it->figure, cut_off.best, reason_of(REASON_UNFINISHED_BREAKS_LIMIT, &cut_off));
        bounds_widen(&it->figure.bounds, has_end ? fmax(cut_off.worst, it->figure.value) : endless,
                     reason_of(REASON_UNFINISHED_MAY_BREAK_LIMIT, &cut_off));
    }
}

static void widen_down_to_share(struct measuring *it, double share, struct reason reason) {
    const struct bound high = it->figure.bounds.high;
    widen_to_share(it, share, reason);
    it->figure.bounds.high = high;
}

static void add_closed_load(struct measuring *it) {
    constexpr double much_blocking = 0.05; /* of the clients' time. Less can be the wait for a few slow replies */
    const struct cut_off *cut_off = &it->cut_off;
    if (cut_off->outage_share > 0) {
        widen_down_to_share(it, 1 - fmin(cut_off->outage_share, cut_off->blocked_share),
                            (struct reason){REASON_CLOSED_LOAD_OUTAGE, .figures = {cut_off->outage_share}});
    }
    const bool is_mostly_outage = cut_off->blocked_share <= cut_off->outage_share + much_blocking;
    if (metric_is_availability_of_kind(it->limit->subject) && cut_off->blocked_share > much_blocking) {
        widen_down_to_share(it, 1 - cut_off->blocked_share,
                            cut_off->outage_share > 0 && is_mostly_outage
                                ? (struct reason){REASON_CLOSED_LOAD_OUTAGE, .figures = {cut_off->outage_share}}
                                : (struct reason){REASON_CLOSED_LOAD_BLOCKED, .figures = {cut_off->blocked_share}});
    }
}

/* ---- Writes that overlap ---- */

/* A single leader's bounded reads make no claim that a check judges, but they have a bound too. */
sim_time measurement_claimed_staleness(const struct scenario *scenario, uint32_t index) {
    const struct system_config *system = &scenario->systems[index];
    const struct parameter *parameter = traits_parameter(system->model, "staleness_bound");
    sim_time bound = 0;
    if (parameter != nullptr && parameter->type == PARAM_DURATION &&
        traits_apply(&(struct traits){.model = system->model, .params = system->params}, "reads=bounded")) {
        memcpy(&bound, (const char *)system->params + parameter->offset, sizeof bound);
    } else if (claimed_by(scenario, index, "bounded-staleness")) {
        bound = trait_staleness_bound(scenario->systems, system);
    }
    return bound > 0 ? bound : SIM_NEVER;
}

/* Where the history cannot tell which write is newer, the claims of the models count. */
static void add_overlaps(struct measuring *it) {
    const struct scenario *scenario = it->run->scenario;
    const struct expectation *limit = it->limit;
    double most;
    if (!it->figure.is_known || !stale_ceiling_of_metric(it->run->measures, limit->subject, it->window, &most) ||
        most <= it->figure.value || claimed_holds(scenario, "linearizable")) {
        return;
    }
    if (metric_unit(limit->subject) == UNIT_SECONDS) {
        double claimed_s = it->figure.value;
        for (uint32_t i = 0; i < scenario->workload_count; i++) {
            claimed_s =
                fmax(claimed_s, (double)measurement_claimed_staleness(scenario, scenario->workloads[i].target) / 1e9);
        }
        most = fmin(most, claimed_s);
    }
    bounds_widen(&it->figure.bounds, most, (struct reason){.code = REASON_STALENESS_UNKNOWN});
}

/* ---- What only the table of service shows ---- */

static void add_short_outages(struct measuring *it) {
    const struct scenario *scenario = it->run->scenario;
    const double floor_s = (double)scenario->outage_after / 1e9;
    if (metric_has_owner(it->limit->subject) && scenario->workload_count > 1) {
        bounds_widen(&it->figure.bounds, fmax(floor_s, it->figure.value),
                     (struct reason){REASON_SHORT_OUTAGES_POOLED, .figures = {floor_s}});
    } else {
        raise_figure(&it->figure, unserved_measure_outages(it->run, it->limit),
                     (struct reason){REASON_SHORT_OUTAGE, .figures = {floor_s}});
    }
}

static void add_worst_region(struct measuring *it) {
    const struct choice_setting *setting = &it->run->analysis->setting;
    double served = 1;
    const uint32_t column = unserved_find_worst_region(it->run, it->limit, &served);
    if (column != UINT32_MAX) {
        const enum access access = setting->nouns[ACCESS_WRITE].text[0] != '\0' ? ACCESS_WRITE : ACCESS_READ;
        widen_down_to_share(
            it, served,
            (struct reason){REASON_REGION_UNSERVED, .figures = {served},
                            .names = {setting->regions[column].place.text, setting->nouns[access].text}});
    }
}

/* No time is an outage while some requests succeed, however many of the others fail. */
static void add_failures(struct measuring *it) {
    double nines;
    if (measures_value(it->run->measures, metric_sibling(it->limit->subject, "nines").name, it->window, &nines)) {
        const double failed = pow(10, -nines);
        if (1 - failed < it->figure.bounds.low.value - MANY_FAILURES) {
            bounds_widen(&it->figure.bounds, 1 - failed,
                         (struct reason){REASON_SOME_REQUESTS_FAIL, .figures = {failed}});
        }
    }
}

static void add_unserved(struct measuring *it) {
    const bool has_table = it->run->analysis != nullptr && analysis_has_ended(it->run->analysis);
    if (!it->figure.is_known || !has_table) {
        return;
    }
    if (limit_is_on_short_outages(it->run->scenario, it->limit)) {
        add_short_outages(it);
    }
    if (limit_is_on_uptime(it->limit)) {
        add_worst_region(it);
        add_failures(it);
    }
}

/* ---- Lost writes that later ones hide ---- */

static void add_hidden_loss(struct measuring *it) {
    if (!it->figure.is_known || !metric_is(it->limit->subject, "write.lost")) {
        return;
    }
    const struct hidden_loss loss = hidden_loss_measure(it->run, it->limit);
    if (loss.is_refused) {
        bounds_widen(&it->figure.bounds, endless, (struct reason){.code = REASON_LOSS_NOT_REPEATED});
    } else if (loss.writes > it->figure.value) {
        bounds_widen(&it->figure.bounds, loss.writes, (struct reason){REASON_LOSS_UNDERCOUNTED, .times = {loss.stop}});
    }
}

/* ---- Gaps of a product's model ---- */

static void add_gaps(struct measuring *it) {
    if (!it->figure.is_known || it->run->result == nullptr) { /* a replay has none */
        return;
    }
    struct bounds *bounds = &it->figure.bounds;
    for (const struct open_gap *gap = result_open_gaps(it->run); gap->harm != nullptr; gap++) {
        const bool raises = metric_more_is_better(it->limit->subject) == gap->harm->is_benefit;
        const double end = raises ? bounds->high.value : bounds->low.value;
        const double moved = gaps_move_figure(it->run, *gap, it->limit->subject, it->window, end);
        bounds_widen(bounds, moved, (struct reason){REASON_GAP, .names = {gap->harm->gap.text}});
    }
}

void measurement_add_gaps(const struct run *run, const struct expectation *limit, struct measurement *figure) {
    struct window own;
    struct interval interval;
    struct measuring it = {run, limit, run_expectation_window(run, limit, &own, &interval), .figure = *figure};
    if (it.window != nullptr && !limit->is_effect) {
        add_gaps(&it);
    }
    *figure = it.figure;
}

/* ---- The whole ---- */

static struct measurement measure(const struct run *run, const struct expectation *limit, const struct window *window,
                                  unsigned causes) {
    static const struct {
        enum widening cause;
        void (*add)(struct measuring *it);
    } steps[] = {{WIDEN_UNFINISHED, add_unfinished},   {WIDEN_CLOSED_LOAD, add_closed_load},
                 {WIDEN_OVERLAPS, add_overlaps},       {WIDEN_UNSERVED, add_unserved},
                 {WIDEN_HIDDEN_LOSS, add_hidden_loss}, {WIDEN_GAPS, add_gaps}};
    struct measuring it = {run, limit, window,
                           .cut_off = measures_cut_off_for(run->measures, &limit->scope, limit->subject, window)};
    it.figure.is_known = measures_value_for(run->measures, &limit->scope, limit->subject, window, &it.figure.value);
    it.figure.bounds = bounds_exactly(it.figure.value);
    if (!it.figure.is_known && it.cut_off.failed_share > 0) {
        raise_figure(&it.figure, endless,
                     (struct reason){REASON_FAILURES_ARE_SLOWER, .figures = {it.cut_off.failed_share}});
        causes &= WIDEN_GAPS;
    }
    for (size_t i = 0; i < countof(steps); i++) {
        if ((causes & steps[i].cause) != 0) {
            steps[i].add(&it);
        }
    }
    return it.figure;
}

struct expectation limit_for_clients(const struct run *run, const struct expectation *limit, const char *clients) {
    const struct network_config *network = &run->scenario->network;
    struct expectation narrow = *limit;
    if (clients != nullptr) {
        bool *marks = arena_alloc(world_state(run->world), network->region_count * sizeof *marks);
        const uint32_t region = region_index(network, clients);
        for (uint32_t place = 0; place < network->region_count; place++) {
            marks[place] = network_is_within(network, place, region);
        }
        narrow.scope.places = marks;
        narrow.clients = clients;
        narrow.is_for_each = false;
    }
    return narrow;
}

/* By the verdict, and then by the value. A region without samples is inconclusive. */
static bool is_worse(const struct measurement *one, const struct measurement *other, const struct expectation *limit) {
    const enum verdict own = one->is_known ? bounds_verdict(&one->bounds, limit) : VERDICT_INCONCLUSIVE;
    const enum verdict others = other->is_known ? bounds_verdict(&other->bounds, limit) : VERDICT_INCONCLUSIVE;
    if (own != others) {
        return own == VERDICT_VIOLATED || others == VERDICT_HOLDS;
    }
    return limit->has_high ? one->value > other->value : one->value < other->value;
}

static struct measurement measure_each(const struct run *run, const struct expectation *limit, unsigned causes) {
    const struct network_config *network = &run->scenario->network;
    struct measurement worst = {};
    for (uint32_t region = 0; region < network->region_count; region++) {
        if (network_region_of(network, region) == region && limit->scope.places[region]) {
            const struct expectation narrow = limit_for_clients(run, limit, network->regions[region]);
            const struct measurement figure = measurement_of_limit(run, &narrow, causes);
            if (worst.clients == nullptr || is_worse(&figure, &worst, limit)) {
                worst = figure;
                worst.clients = narrow.clients;
            }
        }
    }
    return worst;
}

struct measurement measurement_of_limit(const struct run *run, const struct expectation *limit, unsigned causes) {
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, limit, &own, &interval);
    if (limit->is_for_each) {
        return measure_each(run, limit, causes);
    }
    return window != nullptr ? measure(run, limit, window, limit->is_effect ? 0 : causes) : (struct measurement){};
}

struct measurement measurement_of_metric(const struct run *run, const char *metric, const struct window *window) {
    return measure(run, &(struct expectation){.kind = EXPECT_METRIC, .subject = metric}, window, WIDEN_IN_TABLES);
}
