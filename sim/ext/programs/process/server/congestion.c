#include "sim/ext/programs/process/server/congestion.h"

#include <assert.h>
#include <math.h>

enum { FIRST_WINDOW = 10 };                      /* RFC 6928 */
static const double steepness = 0.4, kept = 0.7; /* RFC 9438: C and beta */

struct congestion congestion_new(sim_time now) {
    return (struct congestion){
        .window = FIRST_WINDOW, .threshold = INFINITY, .peak_at = SIM_NEVER, .full_at = now - 1, .round_at = now - 1};
}

static bool is_starting(const struct congestion *it) {
    return it->window < it->threshold;
}

/* RFC 2861, 3: slow start soon returns to a window that was only unused. */
static void shrink_unused(struct congestion *it, double window) {
    if (window < it->window) {
        it->threshold = fmax(it->threshold, it->window * 3 / 4);
        it->window = window;
        it->peak_at = SIM_NEVER;
    }
}

void congestion_use(struct congestion *it, uint32_t flying, sim_time timeout, sim_time now) {
    const bool is_full = is_starting(it) ? 2.0 * flying > it->window : flying + 1.0 > it->window;
    it->most_used = flying > it->most_used ? flying : it->most_used;
    if (is_full) {
        it->full_at = it->judged_at = now;
        it->most_used = 0;
    } else if (now - it->judged_at >= timeout) {
        shrink_unused(it, (it->window + fmax(it->most_used, FIRST_WINDOW)) / 2);
        it->judged_at = now;
        it->most_used = 0;
    }
}

void congestion_rest(struct congestion *it, sim_time idle, sim_time timeout) {
    if (it->peak_at != SIM_NEVER) { /* RFC 9438, 5.8: the curve waits meanwhile */
        it->peak_at += idle;
    }
    it->judged_at += idle > timeout ? idle : 0;
    for (; idle > timeout && it->window > FIRST_WINDOW; idle -= timeout) {
        shrink_unused(it, fmax(it->window / 2, FIRST_WINDOW));
    }
}

/* RFC 9406, 4.2 and 4.3. As in Linux, slow start then ends at once. */
static void watch_delay(struct congestion *it, uint32_t count, sim_time trip, sim_time least_trip, sim_time now) {
    enum { LEAST_WINDOW = 16, SAMPLES = 8 };
    if (now - trip >= it->round_at) {
        it->round_at = now;
        it->round_trip = trip;
        it->round_segments = 0;
    }
    it->round_trip = trip < it->round_trip ? trip : it->round_trip;
    it->round_segments += count;
    const double allowed = fmin(fmax((double)least_trip / 8, 4.0 * SIM_MILLISECOND), 16.0 * SIM_MILLISECOND);
    if (it->window >= LEAST_WINDOW && it->round_segments > SAMPLES && (double)(it->round_trip - least_trip) > allowed) {
        it->threshold = it->window;
    }
}

static double rise_in(sim_time time) {
    const double seconds = (double)time / SIM_SECOND;
    return steepness * seconds * seconds * seconds;
}

/* By bisection, because the last bit of cbrt differs between C libraries. */
static sim_time time_to_rise(double segments) {
    sim_time time = 0;
    for (sim_time step = 64 * SIM_SECOND; step >= SIM_MILLISECOND; step /= 2) {
        time += rise_in(time + step) <= segments ? step : 0;
    }
    return time;
}

/* RFC 9438, 4.2 to 4.5 */
static void follow_curve(struct congestion *it, double count, sim_time least_trip, sim_time now) {
    if (it->peak_at == SIM_NEVER) {
        it->peak = fmax(it->peak, it->window);
        it->peak_at = now + time_to_rise(it->peak - it->window);
        it->reno = it->window;
    }
    const double share = fmin(count / it->window, 1);
    const double aim = fmin(fmax(it->peak + rise_in(now + least_trip - it->peak_at), it->window), 1.5 * it->window);
    it->reno += share * 3 * (1 - kept) / (1 + kept);
    it->window = fmax(it->window + share * (aim - it->window), it->reno);
}

void congestion_grow(struct congestion *it, uint32_t count, sim_time trip, sim_time least_trip, sim_time now) {
    assert(it->window >= 1 && trip >= least_trip);
    if (is_starting(it)) {
        watch_delay(it, count, trip, least_trip, now);
    }
    if (it->full_at < now - trip) { /* these segments have not tested the window */
        return;
    }
    if (is_starting(it)) {
        it->window = fmin(it->window + count, it->threshold);
    } else {
        follow_curve(it, count, least_trip, now);
    }
}

/* RFC 9438, 4.6 and 4.7. Linux rounds down to whole segments. */
void congestion_reduce(struct congestion *it) {
    it->peak = it->window < it->peak ? it->window * (1 + kept) / 2 : it->window;
    it->threshold = fmax(floor(floor(it->window) * kept), 2);
    it->window = it->threshold;
    it->peak_at = SIM_NEVER;
}
