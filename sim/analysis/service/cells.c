#include "sim/analysis/service/cells.h"

void unserved_add(struct unserved_requests *sum, struct unserved_requests more) {
    if (more.count == 0) {
        return;
    }
    if (sum->count == 0 || more.first < sum->first) {
        sum->first = more.first;
    }
    if (more.last > sum->last) {
        sum->last = more.last;
    }
    sum->count += more.count;
    sum->waited += more.waited;
}

void cell_add(struct cell *sum, const struct cell *more) {
    sum->asked += more->asked;
    sum->failed += more->failed;
    sum->waited += more->waited;
    sum->held += more->held;
    unserved_add(&sum->unserved, more->unserved);
    sum->in_outage += more->in_outage;
    sum->failed_in_control += more->failed_in_control;
    sum->settled_asked += more->settled_asked;
    sum->settled_failed += more->settled_failed;
}

double cell_failed_share(const struct cell *cell) {
    return cell->asked > 0 ? cell->failed / cell->asked : 0;
}

struct cell cells_sum(const struct period_cells *period, uint32_t regions, int kind) {
    struct cell sum = {0};
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        if ((regions >> region & 1) != 0 && (kind == OUTAGE_OF_ALL || kind == (int)access)) {
            cell_add(&sum, &period->cells[region][access]);
        }
    }
    return sum;
}

struct cell cells_total(const struct period_cells *period) {
    struct cell total = cells_sum(period, UINT32_MAX, OUTAGE_OF_ALL);
    cell_add(&total, &period->others);
    return total;
}

double cells_stale_share(struct stale_reads reads) {
    return reads.reads > 0 ? (double)reads.stale / (double)reads.reads : 0;
}

bool cells_lose_all_copies(const struct run_cells *cells) {
    for (uint32_t i = NORMAL_PERIOD + 1; i < cells->period_count; i++) {
        if (cells->periods[i].causes.loses_all_copies) {
            return true;
        }
    }
    return false;
}
