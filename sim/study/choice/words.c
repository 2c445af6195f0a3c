#include "sim/study/choice/words.h"

#include "sim/report/pacelc_words.h"
#include "sim/study/choice/best.h"
#include "sim/study/choice/enough_seeds.h"
#include "sim/study/choice/fan_out_rows.h"

#include <assert.h>
#include <math.h>
#include <string.h>

bool choice_has_access(const struct choice *choice, enum access access) {
    return choice->setting.nouns[access].text[0] != '\0';
}

bool choice_has_staleness(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count * choice->period_count; i++) {
        if (!isnan(choice->rows[i / choice->period_count].periods[i % choice->period_count].stale)) {
            return true;
        }
    }
    return false;
}

bool choice_has_labels(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice_label(&choice->rows[i]).text[0] != '\0') {
            return true;
        }
    }
    return false;
}

struct row_cell choice_worst(const struct choice *choice, const struct row_period *period, enum access access) {
    const double none = (double)NAN;
    struct row_cell worst = {.failed = none, .waited = none, .median_s = none, .p99_s = none, .stop_s = none};
    for (uint32_t i = 0; i < choice->setting.region_count; i++) {
        const struct row_cell *cell = &period->cells[i][access];
        const struct leeway leeway =
            leeway_of_greater(worst.median_s, worst.median_leeway, cell->median_s, cell->median_leeway);
        worst = (struct row_cell){.failed = fmax(worst.failed, cell->failed),
                                  .waited = fmax(worst.waited, cell->waited),
                                  .median_s = fmax(worst.median_s, cell->median_s),
                                  .p99_s = fmax(worst.p99_s, cell->p99_s),
                                  .stop_s = fmax(worst.stop_s, cell->stop_s),
                                  .median_leeway = leeway};
    }
    return worst;
}

double choice_worst_failed(const struct choice *choice, const struct row_period *period) {
    return fmax(choice_worst(choice, period, ACCESS_READ).failed, choice_worst(choice, period, ACCESS_WRITE).failed);
}

/* A lost write weighs as much as a design that fails altogether. */
double choice_harm(const struct choice *choice, uint32_t period) {
    double harm = 0;
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        const struct row_period *it = &row->periods[period];
        harm += fmax(it->failed, 0) + fmax(it->stale, 0) + (it->lost_writes > 0);
    }
    return harm;
}

uint32_t choice_count_faults(const struct choice *choice) {
    uint32_t count = 0;
    for (uint32_t period = 1; period < choice->period_count; period++) {
        count += !choice->periods[period].is_phase;
    }
    return count;
}

uint32_t choice_worst_period(const struct choice *choice) {
    uint32_t worst = NORMAL_PERIOD;
    for (uint32_t period = 1; period <= choice_count_faults(choice); period++) {
        bool has_happened = false;
        for (uint32_t i = 0; i < choice->row_count; i++) {
            has_happened |= choice->rows[i].periods[period].has_happened;
        }
        if (has_happened && (worst == NORMAL_PERIOD || choice_harm(choice, period) > choice_harm(choice, worst))) {
            worst = period;
        }
    }
    return worst;
}

/* "A, B and C", after all `count` names have been added. */
static void add_name(struct phrase *list, const char *name, uint32_t index, uint32_t count) {
    *list = phrase_of("%s%s%s", list->text, index == 0 ? "" : index + 1 == count ? " and " : ", ", name);
}

/* ---- Headings ---- */

static uint32_t least_runs(const struct choice *choice) {
    uint32_t least = choice->rows[0].runs;
    for (uint32_t i = 1; i < choice->row_count; i++) {
        least = choice->rows[i].runs < least ? choice->rows[i].runs : least;
    }
    return least;
}

static struct phrase clock_words(double at_s) {
    return phrase_clock((sim_time)round(fmin(at_s, 1e9) * 1e9)); /* a stored table may have any number */
}

/* "Tokyo is cut off"; "": that is too long for the heading of a column. */
static struct phrase short_fault_words(const struct period_words *words) {
    enum { MOST_BYTES = 24 };
    const char *fault = strchr(words->during.text, ' ');
    return phrase_of("%s", fault != NULL && strlen(fault + 1) <= MOST_BYTES ? fault + 1 : "");
}

bool choice_is_idle(const struct choice *choice, uint32_t period) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (row->periods[period].has_touched || row->periods[period].idle_faults == 0 ||
            findings_find(&row->findings, FINDING_IDLE_FAULT) == NULL) {
            return false;
        }
    }
    return true;
}

/* "": it is too long, or another period has it too. */
static struct phrase short_period_name(const struct choice *choice, uint32_t period) {
    const struct period_words *words = &choice->periods[period];
    struct phrase name = period == NORMAL_PERIOD ? phrase_of("normally") : short_fault_words(words);
    for (uint32_t other = 1; other < choice->period_count; other++) {
        if (other != period && strcmp(choice->periods[other].during.text, words->during.text) == 0) {
            name.text[0] = '\0';
        }
    }
    return name;
}

struct phrase choice_period_name(const struct choice *choice, uint32_t period) {
    const struct period_words *words = &choice->periods[period];
    const struct phrase name = short_period_name(choice, period);
    if (name.text[0] != '\0') {
        return name;
    }
    if (words->starts_differ) {
        const char *fault = words->has_stretches ? "worst time after fault" : "fault";
        return phrase_of("%s number %u", words->is_phase ? "period" : fault, period);
    }
    if (words->is_phase) {
        return phrase_of("phase at %s", clock_words(words->from_s).text);
    }
    return phrase_of("%s %s", words->has_stretches ? "worst time after" : "fault at", clock_words(words->from_s).text);
}

struct phrase choice_period_heading(const struct choice *choice, uint32_t period) {
    const struct period_words *words = &choice->periods[period];
    if (period == NORMAL_PERIOD) {
        return phrase_of("Normally");
    }
    const struct phrase length = phrase_of(", for %s", phrase_seconds(words->length_s).text);
    const struct phrase name = choice_period_name(choice, period);
    const bool needs_name = choice->period_count > 2 && strstr(words->during.text, name.text) == NULL;
    return phrase_of(
        "%s%s%s", phrase_capital(words->during.text, NULL).text, words->length_s > 0 ? length.text : "",
        needs_name || words->has_stretches ? phrase_of(" (%s)", needs_name ? name.text : "the worst time").text : "");
}

struct phrase choice_period_detail(const struct choice *choice, uint32_t period) {
    const struct period_words *words = &choice->periods[period];
    if (period != NORMAL_PERIOD && strcmp(words->span.text, words->during.text) != 0) {
        return words->span;
    }
    const bool is_told = !words->is_phase && short_period_name(choice, period).text[0] == '\0';
    return phrase_of("%s", words->has_stretches && !is_told ? "at the worst time" : "");
}

bool choice_has_regions(const struct choice_setting *setting) {
    return setting->region_count > 1 || setting->regions[0].name.text[0] != '\0';
}

struct phrase choice_region_heading(const struct choice *choice, uint32_t region) {
    return choice_has_regions(&choice->setting) ? choice->setting.regions[region].place : phrase_of("all users");
}

static struct phrase users_words(const struct choice_setting *setting) {
    enum { MOST_NAMED = 5 }; /* the table's headings name them all */
    struct phrase list = {""};
    double clients = 0;
    const uint32_t homes = choice_count_homes(setting);
    if (!choice_has_regions(setting)) {
        return list;
    }
    if (homes > MOST_NAMED) {
        bool has_others = false; /* their column may stand for many regions */
        for (uint32_t i = 0; i < homes; i++) {
            has_others = has_others || setting->regions[i].name.text[0] == '\0';
        }
        return phrase_of("Users in %u %ss%s · ", homes - has_others, choice_place_noun(setting),
                         has_others ? " and elsewhere" : "");
    }
    for (uint32_t i = 0; i < setting->region_count; i++) {
        clients += setting->regions[i].clients;
    }
    for (uint32_t i = 0, named = 0; i < setting->region_count; i++) {
        const struct choice_region *region = &setting->regions[i];
        if (region->is_foreign) {
            continue;
        }
        const bool has_share = setting->region_count > 1 && region->clients > 0;
        const struct phrase name =
            has_share ? phrase_of("%s (%s)", region->place.text, phrase_share(region->clients / clients).text)
                      : region->place;
        add_name(&list, name.text, named++, homes);
    }
    return phrase_of("Users in %s · ", list.text);
}

static struct phrase seeds_words(const struct choice *choice) {
    const uint32_t runs = least_runs(choice);
    if (enough_seeds_words(choice).text[0] != '\0') {
        return enough_seeds_words(choice);
    }
    if (runs < choice->wanted_seeds) {
        return phrase_of("%u of %llu seeds", runs, (unsigned long long)choice->wanted_seeds);
    }
    return phrase_of("%u seed%s", runs, runs == 1 ? "" : "s");
}

struct phrase choice_users(const struct choice *choice) {
    const struct choice_setting *setting = &choice->setting;
    const char *load = setting->load.text[0] != '\0' ? setting->load.text : "each design has its own load";
    double clients = 0;
    for (uint32_t i = 0; i < setting->region_count; i++) {
        clients += setting->regions[i].clients;
    }
    const struct phrase count = phrase_fill("{} {client|clients} · ", phrase_count(clients).text, clients == 1, "");
    return phrase_of("%s%s%s", users_words(setting).text, choice->is_closed && clients > 0 ? count.text : "", load);
}

struct phrase choice_conditions(const struct choice *choice) {
    return phrase_of("%s · %s", choice_users(choice).text, seeds_words(choice).text);
}

bool choice_has_filled_values(const struct choice *choice) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (strchr(row->simulated.text, '*') != NULL || strchr(row->clients.text, '*') != NULL) {
            return true;
        }
    }
    return false;
}

struct phrase choice_survival(const struct choice_row *row) {
    const struct run_finding *differs = findings_find(&row->findings, FINDING_SURVIVAL_DIFFERS);
    return differs != NULL ? phrase_of("not known: %s", differs->detail.text) : row->survives;
}

struct phrase choice_label(const struct choice_row *row) {
    return pacelc_shown_label(row->label.text);
}

struct phrase choice_key(const struct choice *choice) {
    bool has_partition = false;
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        has_partition = has_partition || choice_label(row).text[0] == 'P';
    }
    return phrase_of(
        "%sNormally, EL designs can return stale reads, and EC designs cannot.",
        has_partition ? "In a partition, PA serves every side; PC does not, and so avoids conflicting writes. " : "");
}

struct phrase choice_method(const struct choice *choice) {
    bool has_stretches = false;
    for (uint32_t i = 1; i < choice->period_count; i++) {
        has_stretches = has_stretches || choice->periods[i].has_stretches;
    }
    const char *counting = choice_count_faults(choice) > 0
                               ? "A request also fails if it must wait out a partition, or a stop of 3 s or more."
                               : "";
    if (choice->is_closed) {
        counting = "A share is that of the clients' time, in which requests that fail or time out block them.";
    }
    return phrase_of("%s%s", counting,
                     has_stretches ? " If faults repeat or overlap, a cell shows their worst time." : "");
}

/* ---- Cells ---- */

struct phrase choice_time(double time_s) {
    return isnan(time_s) ? phrase_of("-") : phrase_seconds(time_s);
}

/* Short enough for a cell, and never rounded to none or to all. */
static struct phrase brief_share(double share) {
    if (share < 0.001 || (share > 0.99 && share < 1)) {
        return phrase_of("%s", share < 0.001 ? "<0.1%" : ">99%");
    }
    return share >= 1 ? phrase_of("all") : phrase_of(share < 0.01 ? "%.1f%%" : "%.2g%%", 100 * share);
}

/* Other seeds could move the figure by more than a quarter. */
static bool is_noisy(double value, double spread) {
    return 4 * spread > value;
}

/* A share of under 0.1%, or of nearly all, is only printed as such. */
static bool has_noisy_failures(const struct row_cell *cell) {
    return cell->failed >= 0.001 && cell->failed <= 0.99 && is_noisy(cell->failed, cell->failed_spread);
}

static const char *noise_mark(bool is_marked) {
    return is_marked ? "~" : "";
}

static bool is_never_served(const struct choice *choice, const struct row_cell *cell) {
    return cell->failed >= 1 && (choice->is_closed ? isnan(cell->median_s) : !(cell->waited >= 1));
}

struct phrase choice_failures(const struct choice *choice, const struct row_cell *cell) {
    if (!(cell->failed > 0)) {
        return (struct phrase){""};
    }
    if (is_never_served(choice, cell)) {
        return phrase_of("not served");
    }
    const char *verb = 2 * cell->waited > cell->failed ? "wait" : "fail";
    const struct phrase share = choice->is_closed && cell->failed >= 1 ? phrase_of("100%%") : brief_share(cell->failed);
    return phrase_of("%s%s %s", noise_mark(has_noisy_failures(cell)), share.text, choice->is_closed ? "of time" : verb);
}

static struct phrase cell_times(const struct row_cell *cell) {
    const struct phrase median = choice_time(cell->median_s), p99 = choice_time(cell->p99_s);
    const char *mark = noise_mark(is_noisy(cell->median_s, cell->median_spread_s));
    const size_t digits = strcspn(median.text, " ");
    if (isnan(cell->p99_s)) {
        return phrase_of("%s%s", mark, median.text);
    }
    const size_t shown = phrase_ends_with(p99.text, median.text + digits) ? digits : strlen(median.text);
    return phrase_of("%s%.*s/%s%s", mark, (int)shown, median.text,
                     noise_mark(is_noisy(cell->p99_s, cell->p99_spread_s)), p99.text);
}

struct phrase choice_times(double median_s, double p99_s) {
    return cell_times(&(struct row_cell){.median_s = median_s, .p99_s = p99_s});
}

/* The few requests that succeed in a failing cell say little, and their times would widen the table. But a few long
 * waits can take most of the time of closed clients. */
static bool shows_times(const struct choice *choice, const struct row_cell *cell) {
    const double most_failed = choice->is_closed ? 1 : 0.9;
    return !(cell->failed > 0) || (!isnan(cell->median_s) && cell->failed <= most_failed);
}

struct phrase choice_cell(const struct choice *choice, const struct row_cell *cell) {
    struct phrase failures = choice_failures(choice, cell);
    if (choice->is_closed && cell->failed > 0 && !is_never_served(choice, cell)) {
        failures = phrase_of("blocked %s", failures.text);
    }
    if (!shows_times(choice, cell)) {
        return failures;
    }
    return phrase_of("%s%s%s", cell_times(cell).text, failures.text[0] != '\0' ? ", " : "", failures.text);
}

/* A shorter stop is of the size of a round trip, or of the time between two requests. */
bool choice_has_stop(const struct row_period *period) {
    return period->stop_s >= SHORT_STOP_S || (period->stop_s > 0 && (period->is_stop_open || period->is_stop_unsure));
}

struct phrase choice_worst_stop(const struct row_period *period) {
    if (period->worst_stop_s >= PAUSE_S && period->worst_stop_s >= 2 * period->stop_s) {
        return phrase_of("up to %s", phrase_seconds(period->worst_stop_s).text);
    }
    return (struct phrase){""};
}

static bool has_noisy_stop(const struct row_period *period) {
    return choice_has_stop(period) && !period->is_stop_open && !period->is_stop_unsure &&
           is_noisy(period->stop_s, period->stop_spread_s);
}

bool choice_row_has_noise(const struct choice *choice, const struct choice_row *row) {
    for (const struct row_period *period = row->periods; period < row->periods + choice->period_count; period++) {
        for (uint32_t k = 0; k < choice->setting.region_count * ACCESS_COUNT; k++) {
            const struct row_cell *cell = &period->cells[k / ACCESS_COUNT][k % ACCESS_COUNT];
            const bool has_noisy_time =
                is_noisy(cell->median_s, cell->median_spread_s) || is_noisy(cell->p99_s, cell->p99_spread_s);
            if (has_noisy_failures(cell) || (shows_times(choice, cell) && has_noisy_time)) {
                return true;
            }
        }
        if (has_noisy_stop(period)) {
            return true;
        }
    }
    return false;
}

bool choice_has_noise(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice_row_has_noise(choice, &choice->rows[i])) {
            return true;
        }
    }
    return false;
}

bool choice_has_cost(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice->rows[i].cost > 0) {
            return true;
        }
    }
    return false;
}

static bool was_ever_stale(const struct choice_row *row) {
    for (uint32_t i = 0; i < MOST_PERIODS; i++) {
        if (row->periods[i].stale > 0 || row->periods[i].stale_after > 0) {
            return true;
        }
    }
    return false;
}

bool choice_is_never_stale(const struct choice_row *row) {
    return row->is_never_stale && (row->claims_linearizable || row->quorums_overlap) && !was_ever_stale(row);
}

bool choice_needs_clocks(const struct choice_row *row) {
    return choice_is_never_stale(row) && (row->needs_clocks || row->orders_by_clocks);
}

/* "": the row has no "none seen" that needs a reason. */
static const char *unseen_reason(const struct choice_row *row) {
    return row->runs > 0 && row->periods[NORMAL_PERIOD].stale == 0 ? row->stale_reason.text : "";
}

static struct phrase list_design_names(const struct choice *choice, uint64_t designs) {
    if (designs == (UINT64_C(1) << choice->row_count) - 1) {
        return phrase_of("all");
    }
    struct phrase list = {""};
    for (uint64_t left = designs; left != 0; left &= left - 1) {
        list = phrase_of("%s%s“%s”", list.text, left == designs ? "" : ", ",
                         choice_bare_name(choice, (uint32_t)__builtin_ctzll(left)));
    }
    return list;
}

void choice_add_footnotes(const struct choice *choice, const char *joint, bool has_numbers, struct text *out) {
    for (uint32_t i = 0; i < choice->row_count && choice_has_staleness(choice); i++) {
        if (choice_needs_clocks(&choice->rows[i])) {
            text_add(out, CLOCKS_MARK " if clocks are accurate%s", joint);
            break;
        }
    }
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const char *reason = unseen_reason(&choice->rows[i]);
        uint64_t designs = 0;
        for (uint32_t other = 0; other < choice->row_count; other++) {
            designs |= (uint64_t)(strcmp(unseen_reason(&choice->rows[other]), reason) == 0) << other;
        }
        if (reason[0] != '\0' && (uint32_t)__builtin_ctzll(designs) == i) {
            const struct phrase list = has_numbers ? best_numbers(choice, designs) : list_design_names(choice, designs);
            const struct phrase which = phrase_of(" in %s", list.text);
            text_add(out, "Stale reads are possible%s: %s%s", choice->row_count > 1 ? which.text : "", reason, joint);
        }
    }
}

bool choice_is_faster(const struct row_cell *one, const struct row_cell *other) {
    const double greatest_share = 0.98;
    return leeway_separates(one->median_s, one->median_leeway, other->median_s, other->median_leeway) &&
           one->median_s < greatest_share * other->median_s &&
           strcmp(choice_time(one->median_s).text, choice_time(other->median_s).text) != 0;
}

struct phrase choice_stale(const struct choice_row *row, uint32_t period) {
    const double stale = row->periods[period].stale;
    if (!(stale > 0) && row->periods[period].stale_after > 0) {
        return phrase_of("only after");
    }
    if (isnan(stale) || stale > 0) {
        return isnan(stale) ? phrase_of("-") : stale < 0.001 || stale > 0.9 ? brief_share(stale) : phrase_share(stale);
    }
    return phrase_of("%s%s", choice_is_never_stale(row) ? "never" : "none seen",
                     choice_needs_clocks(row) ? CLOCKS_MARK : "");
}

struct phrase choice_oldest(const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    return it->oldest_s > 0 ? phrase_of("max age %s", phrase_seconds(it->oldest_s).text) : (struct phrase){""};
}

static const char *deadline_words(const struct choice *choice, uint32_t period) {
    const bool is_phase = choice->periods[period].is_phase;
    if (period + 1 == choice->period_count || choice->periods[period + 1].is_phase != is_phase) {
        return "by the end";
    }
    return is_phase ? "by the next phase" : "by the next fault";
}

struct phrase choice_recovery(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const double recovery_s = row->periods[period].recovery_s;
    if (!isfinite(recovery_s)) {
        return isnan(recovery_s) ? phrase_of("-") : phrase_of("not %s", deadline_words(choice, period));
    }
    if (recovery_s < 0.05 && row->periods[period].is_stop_unsure && row->periods[period].stop_s < SHORT_STOP_S) {
        return phrase_of("-"); /* too few requests to tell */
    }
    return recovery_s < 0.05 ? phrase_of("at once") : phrase_of("%.1f s", recovery_s); /* less would show as 0.0 s */
}

struct phrase choice_stop(const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    if (!(it->stop_s > 0)) {
        return phrase_of("%s", isnan(it->stop_s) || it->is_stop_unsure ? "-" : "none");
    }
    if (!choice_has_stop(it)) {
        return phrase_of("<0.1 s");
    }
    if (it->is_stop_unsure && !it->is_stop_open) {
        return phrase_of("at least %s", phrase_seconds(it->stop_s).text);
    }
    return phrase_of("%s%s", it->is_stop_open ? "over " : noise_mark(has_noisy_stop(it)),
                     phrase_seconds(it->stop_s).text);
}

struct phrase choice_stop_detail(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    if (choice_worst_stop(it).text[0] != '\0') {
        return choice_worst_stop(it);
    }
    if (it->is_stop_unsure) {
        return phrase_of("too few requests to tell");
    }
    uint32_t regions = 0, other_regions = 0, kinds = 0;
    for (uint32_t i = 0; i < choice->setting.region_count * ACCESS_COUNT && it->stop_s >= PAUSE_S; i++) {
        const struct row_cell *cell = &it->cells[i / ACCESS_COUNT][i % ACCESS_COUNT];
        if (2 * cell->stop_s >= it->stop_s) {
            regions |= 1u << i / ACCESS_COUNT;
            kinds |= 1u << i % ACCESS_COUNT;
        } else if (cell->failed < NOT_SERVED_SHARE) {
            other_regions |= 1u << i / ACCESS_COUNT;
        }
    }
    struct phrase words = {""};
    const bool has_both = choice_has_access(choice, ACCESS_READ) && choice_has_access(choice, ACCESS_WRITE);
    if (has_both && __builtin_popcount(kinds) == 1) {
        words = phrase_of("%ss", choice->setting.nouns[__builtin_ctz(kinds)].text);
    }
    if (regions == 0 || (other_regions & ~regions) == 0) {
        return words;
    }
    const int count = __builtin_popcount(regions);
    const struct phrase where = count == 1 ? choice_places(&choice->setting, regions)
                                           : phrase_of("%d %ss", count, choice_place_noun(&choice->setting));
    return phrase_of("%s%sin %s", words.text, words.text[0] != '\0' ? " " : "", where.text);
}

/* ---- Rows ---- */

#define NOTICEABLE_FIRST_SHARE 0.01 /* from here on, such requests can decide the p99 */

static void add_remark(struct remarks *remarks, struct phrase remark) {
    assert(remarks->count < MOST_REMARKS);
    if (remark.text[0] != '\0') {
        remarks->items[remarks->count++] = remark;
    }
}

void remarks_join(const struct remarks *remarks, struct text *out) {
    for (uint32_t i = 0; i < remarks->count; i++) {
        text_add(out, "%s%s.", out->length > 0 ? " " : "", remarks->items[i].text);
    }
}

static void add_findings(struct remarks *remarks, const struct choice_row *row, bool are_notes) {
    for (const struct run_finding *it = row->findings.items; it < row->findings.items + row->findings.count; it++) {
        if ((it->fact.level == FINDING_NOTE) == are_notes) {
            struct text sentence = {0};
            finding_add_sentence(it, row->findings.runs, &sentence);
            add_remark(remarks, phrase_of("%s: %s", finding_kinds[it->fact.kind].name, sentence.bytes));
            text_free(&sentence);
        }
    }
}

struct remarks choice_warnings(const struct choice_row *row) {
    struct remarks warnings = {.count = 0};
    add_findings(&warnings, row, false);
    return warnings;
}

/* "": all runs had their leader in one place. */
static struct phrase leaders_words(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const uint32_t *runs = row->periods[period].leader_runs;
    struct phrase list = {""};
    uint32_t count = 0;
    for (uint32_t place = 0; place < choice->place_count; place++) {
        count += runs[place] > 0;
    }
    for (uint32_t place = 0, index = 0; place < choice->place_count; place++) {
        if (runs[place] > 0) {
            add_name(&list, phrase_of("%u in %s", runs[place], choice->places[place].text).text, index++, count);
        }
    }
    return count > 1 ? phrase_of("These figures combine runs with different leaders %s: %s",
                                 choice->periods[period].during.text, list.text)
                     : (struct phrase){""};
}

struct remarks choice_details(const struct choice *choice, const struct choice_row *row) {
    struct remarks details = {.count = 0};
    if (row->runs == 0) {
        return details;
    }
    add_remark(&details, row->duties);
    if (row->first_share >= NOTICEABLE_FIRST_SHARE) {
        add_remark(&details, phrase_of("%s of the requests are a client's first, which may have to be redirected to "
                                       "the leader. Fewer clients or a longer run make that rarer",
                                       phrase_share(row->first_share).text));
    }
    for (uint32_t i = 0; i < choice->period_count; i++) {
        const struct phrase leaders = leaders_words(choice, row, i);
        add_remark(&details, leaders);
        if (i == NORMAL_PERIOD && leaders.text[0] != '\0') {
            break; /* then they differ in the faults too */
        }
    }
    return details;
}

static void add_fan_out(struct remarks *remarks, const struct choice *choice, const struct choice_row *row) {
    struct phrase list = {""};
    if (row->runs == 0 || !fan_out_is_known(&row->fan_out)) {
        return;
    }
    for (enum fan_out_line line = 0; line < FAN_OUT_MAIN_LINES; line++) {
        if (fan_out_label(choice, line) != NULL) {
            list = phrase_of("%s%s%s: %s", list.text, list.text[0] != '\0' ? " · " : "",
                             fan_out_heading(choice, line).text, fan_out_cell(choice, row, line).text);
        }
    }
    add_remark(remarks, phrase_capital(list.text, NULL));
}

struct remarks choice_notes(const struct choice *choice, const struct choice_row *row) {
    struct remarks notes = choice_details(choice, row);
    add_fan_out(&notes, choice, row);
    add_findings(&notes, row, true);
    return notes;
}

uint32_t choice_leader_place(const struct choice *choice, const struct choice_row *row) {
    const uint32_t *runs = row->periods[NORMAL_PERIOD].leader_runs;
    uint32_t best = choice->place_count;
    for (uint32_t place = 0; place < choice->place_count; place++) {
        best = runs[place] > (best < choice->place_count ? runs[best] : 0) ? place : best;
    }
    return best;
}
