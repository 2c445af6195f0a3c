#include "sim/study/choice/words.h"

#include "sim/measure/data/stale_ceiling.h"
#include "sim/run/words/fault_words.h"

#include <assert.h>
#include <math.h>
#include <string.h>

bool choice_has_access(const struct choice *choice, enum access access) {
    return choice->setting.nouns[access].text[0] != '\0';
}

struct row_cell choice_worst(const struct choice *choice, const struct row_period *period, enum access access) {
    struct row_cell worst = {(double)NAN, (double)NAN, (double)NAN, (double)NAN};
    for (uint32_t i = 0; i < choice->setting.region_count; i++) {
        const struct row_cell *cell = &period->cells[i][access];
        worst = (struct row_cell){fmax(worst.failed, cell->failed), fmax(worst.waited, cell->waited),
                                  fmax(worst.median_s, cell->median_s), fmax(worst.p99_s, cell->p99_s)};
    }
    return worst;
}

double choice_worst_failed(const struct choice *choice, const struct row_period *period) {
    return fmax(choice_worst(choice, period, ACCESS_READ).failed, choice_worst(choice, period, ACCESS_WRITE).failed);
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

bool choice_is_touched(const struct choice *choice, uint32_t period) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (row->periods[period].has_touched) {
            return true;
        }
    }
    return false;
}

static bool is_late(const struct choice *choice, uint32_t period) {
    return choice->periods[period].late_s > 0 && choice_is_touched(choice, period);
}

uint32_t choice_first_late(const struct choice *choice) {
    uint32_t period = 0;
    while (period < choice->period_count && !is_late(choice, period)) {
        period++;
    }
    return period;
}

static struct phrase clock_words(double at_s) {
    return phrase_clock((sim_time)round(fmin(at_s, 1e9) * 1e9)); /* a stored table may have any number */
}

struct phrase choice_late_fault(const struct choice *choice) {
    const uint32_t period = choice_first_late(choice);
    assert(period < choice->period_count);
    return phrase_of("the fault at %s", clock_words(choice->periods[period].late_s).text);
}

struct phrase choice_period_heading(const struct choice *choice, uint32_t period) {
    const struct period_words *words = &choice->periods[period];
    if (period == NORMAL_PERIOD) {
        return phrase_of("Normally");
    }
    const struct phrase length = phrase_of(", for %s", phrase_seconds(words->length_s).text);
    const char *caveat = is_late(choice, period) ? " (the run ends too soon)" : "";
    if (least_runs(choice) > 0 && !choice_is_touched(choice, period)) {
        caveat = " (this fault hit nothing)";
    }
    return phrase_of("%s%s%s", phrase_capital(words->during.text, NULL).text, words->length_s > 0 ? length.text : "",
                     caveat);
}

static bool has_regions(const struct choice_setting *setting) {
    return setting->region_count > 1 || setting->regions[0].name.text[0] != '\0';
}

struct phrase choice_region_heading(const struct choice *choice, uint32_t region) {
    return has_regions(&choice->setting) ? choice->setting.regions[region].place : phrase_of("all users");
}

static struct phrase users_words(const struct choice_setting *setting) {
    enum { MOST_NAMED = 5 }; /* the table's headings name them all */
    struct phrase list = {""};
    double clients = 0;
    const uint32_t homes = choice_count_homes(setting);
    if (!has_regions(setting)) {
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

struct phrase choice_conditions(const struct choice *choice) {
    const char *load =
        choice->setting.load.text[0] != '\0' ? choice->setting.load.text : "each design has its own load";
    const uint32_t runs = least_runs(choice);
    const struct phrase seeds = runs < choice->wanted_seeds
                                    ? phrase_of("%u of %llu seeds", runs, (unsigned long long)choice->wanted_seeds)
                                    : phrase_of("%u seed%s", runs, runs == 1 ? "" : "s");
    return phrase_of("%s%s · %s%s", users_words(&choice->setting).text, load, seeds.text,
                     choice->is_estimated ? " · round trips are estimated" : "");
}

/* Whether any design has a letter for partitions. */
static bool has_partition_letters(const struct choice *choice) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (strncmp(row->label.text, "P?/", 3) != 0) {
            return true;
        }
    }
    return false;
}

struct phrase choice_label(const struct choice *choice, const struct choice_row *row) {
    return has_partition_letters(choice) ? row->label : phrase_of("%s", row->label.text + strlen("P?/"));
}

struct phrase choice_key(const struct choice *choice) {
    bool has_neither = false, has_open = false;
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        has_neither = has_neither || strchr(row->label.text, '-') != NULL;
        has_open = has_open || (row->runs > 0 && strchr(choice_label(choice, row).text, '?') != NULL);
    }
    const struct phrase partition =
        phrase_of("In a partition, PA serves every side; PC does not, and so avoids conflicting writes%s. ",
                  has_neither ? "; P- is neither" : "");
    return phrase_of("%sNormally, EL can be stale; EC is consistent.%s",
                     has_partition_letters(choice) ? partition.text : "",
                     has_open ? " A question mark means too little evidence." : "");
}

static struct phrase counting_words(const struct choice *choice) {
    if (choice->is_closed) {
        return phrase_of(
            "“Wait” is the share of the clients' time in requests that fail or time out; it counts against "
            "both kinds.%s",
            choice->period_count > 1 ? " “Normal again” counts from the end of the fault." : "");
    }
    return phrase_of("%s", choice->period_count == 1
                               ? ""
                               : "A request also fails if it has to wait for the end of the fault. What fails or is "
                                 "stale until the design is normal again counts for that fault.");
}

struct phrase choice_method(const struct choice *choice) {
    struct phrase words = counting_words(choice);
    bool has_stretches = false, spares_clients = false;
    for (uint32_t i = 1; i < choice->period_count; i++) {
        has_stretches = has_stretches || choice->periods[i].has_stretches;
        spares_clients = spares_clients || choice->periods[i].spares_clients;
    }
    if (spares_clients) {
        words = phrase_of("%s In \"%s\", \"from\" and \"to\" default to \"all\", which spares the clients' "
                          "messages; " ALL_WITH_CLIENTS " includes them.",
                          words.text, fault_kind_name(FAULT_DEGRADE));
    }
    if (choice_first_late(choice) < choice->period_count) {
        words = phrase_of("%s Requests open at the end are left out; raise \"duration\".", words.text);
    }
    if (has_stretches) {
        words = phrase_of("%s Cells show a period's worst stretch.", words.text);
    }
    return words;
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

struct phrase choice_failures(const struct choice *choice, const struct row_cell *cell) {
    if (!(cell->failed > 0)) {
        return (struct phrase){""};
    }
    const bool waits = choice->is_closed || 2 * cell->waited > cell->failed;
    return phrase_of("%s %s", brief_share(cell->failed).text, waits ? "wait" : "fail");
}

/* "92/148 ms", or "434 ms/2.5 s". */
static struct phrase times_words(const struct row_cell *cell) {
    const struct phrase median = choice_time(cell->median_s), p99 = choice_time(cell->p99_s);
    const size_t digits = strcspn(median.text, " ");
    if (isnan(cell->p99_s)) {
        return median;
    }
    return phrase_of("%.*s/%s", (int)(phrase_ends_with(p99.text, median.text + digits) ? digits : strlen(median.text)),
                     median.text, p99.text);
}

struct phrase choice_cell(const struct choice *choice, const struct row_cell *cell) {
    const struct phrase failures = choice_failures(choice, cell);
    if (failures.text[0] == '\0') {
        return times_words(cell);
    }
    return isnan(cell->median_s) || cell->failed > PACELC_AVAILABLE_AT
               ? failures
               : phrase_of("%s, %s", times_words(cell).text, failures.text);
}

static bool was_ever_stale(const struct choice_row *row) {
    for (uint32_t i = 0; i < MOST_PERIODS; i++) {
        if (row->periods[i].stale > 0) {
            return true;
        }
    }
    return false;
}

struct phrase choice_stale(const struct choice_row *row, uint32_t period) {
    const double stale = row->periods[period].stale;
    if (isnan(stale) || stale > 0) {
        return isnan(stale) ? phrase_of("-") : stale < 0.001 || stale > 0.9 ? brief_share(stale) : phrase_share(stale);
    }
    return phrase_of("%s", row->is_never_stale && row->claims_linearizable && !was_ever_stale(row) ? "never" : "none");
}

struct phrase choice_oldest(const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    return it->stale > 0 && it->oldest_s > 0 ? phrase_of("up to %s", phrase_seconds(it->oldest_s).text)
                                             : (struct phrase){""};
}

static const char *deadline_words(const struct choice *choice, uint32_t period) {
    return period + 1 < choice->period_count ? "by the next fault" : "by the end";
}

struct phrase choice_recovery(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const double recovery_s = row->periods[period].recovery_s;
    if (!isfinite(recovery_s)) {
        return isnan(recovery_s) ? phrase_of("-") : phrase_of("not %s", deadline_words(choice, period));
    }
    return recovery_s < 0.05 ? phrase_of("at once") : phrase_of("%.1f s", recovery_s); /* less would show as 0.0 s */
}

/* A stall is the price of read leases, so with these even a short one is shown. */
double choice_pause(const struct choice_row *row, uint32_t period) {
    const double shortest_s = row->has_holders ? 0.05 : 0.5, pause_s = row->periods[period].pause_s;
    return pause_s > shortest_s ? pause_s : 0;
}

/* ---- Rows ---- */

#define NOTICEABLE_FIRST_SHARE 0.01 /* from here on, such requests can decide the p99 */

static void add_remark(struct remarks *remarks, struct phrase remark) {
    assert(remarks->count < MOST_REMARKS);
    remarks->items[remarks->count++] = remark;
}

void remarks_join(const struct remarks *remarks, struct text *out) {
    for (uint32_t i = 0; i < remarks->count; i++) {
        text_add(out, "%s%s.", out->length > 0 ? " " : "", remarks->items[i].text);
    }
}

/* A mean over the runs. */
static struct phrase mean_words(double mean) {
    return phrase_count(mean >= 10 ? round(mean) : mean >= 0.1 ? round(10 * mean) / 10 : mean);
}

static double least_failed(const struct choice *choice, const struct row_period *period, enum access access) {
    double least = (double)NAN;
    for (uint32_t i = 0; i < choice->setting.region_count; i++) {
        least = fmin(least, period->cells[i][access].failed);
    }
    return least;
}

/* What the runs show about an outage: when it began, or that the leader was back before another one could serve. */
static struct phrase outage_ending(const struct row_period *period) {
    if (period->down_from_s > 0) {
        return phrase_of(", from %s to the end", clock_words(period->down_from_s).text);
    }
    return phrase_of("%s", period->causes.is_short_failover ? ", which may be too short for a failover" : "");
}

/* " for 6 s"; "": a stored table lacks the length, or the start of the outage tells it. */
static struct phrase outage_length(const struct choice_row *row, uint32_t period, int kind) {
    const struct outage *outage = &row->periods[period].outages[kind];
    if (!(outage->length_s > 0) || row->periods[period].down_from_s > 0) {
        return (struct phrase){""};
    }
    const char *bound = row->runs > 1 ? "up to " : "";
    return phrase_of(" for %s%s", outage->is_open ? "at least " : bound, phrase_seconds(outage->length_s).text);
}

/* The kind of request of which more than this share fails in every region; OUTAGE_OF_ALL: each kind that clients send;
 * OUTAGE_KINDS: none. */
static int failing_kind(const struct choice *choice, const struct row_period *period, double share) {
    int kind = OUTAGE_KINDS;
    bool is_each = true;
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (least_failed(choice, period, access) > share) {
            kind = (int)access;
        } else if (choice_has_access(choice, access)) {
            is_each = false;
        }
    }
    return is_each && kind != OUTAGE_KINDS ? OUTAGE_OF_ALL : kind;
}

static const char *kind_noun(const struct choice *choice, int kind) {
    assert(kind < OUTAGE_KINDS);
    return kind < ACCESS_COUNT ? choice->setting.nouns[kind].text : "request";
}

static void add_outages(struct remarks *warnings, const struct choice *choice, const struct choice_row *row,
                        uint32_t period) {
    const struct row_period *it = &row->periods[period];
    const char *during = choice->periods[period].during.text;
    const int all = failing_kind(choice, it, PACELC_AVAILABLE_AT), most = failing_kind(choice, it, CHOICE_STOPPED);
    if (all != OUTAGE_KINDS) {
        add_remark(warnings,
                   phrase_of("Serves no %ss%s %s%s%s", kind_noun(choice, all), outage_length(row, period, all).text,
                             during, outage_ending(it).text,
                             row->has_latency_goal ? "; a goal for latency leaves out the requests that fail" : ""));
    }
    if (most != all) {
        const struct phrase where = phrase_of(" in every %s", choice_place_noun(&choice->setting));
        add_remark(warnings, phrase_of("Most %ss %s%s %s", kind_noun(choice, most), choice->is_closed ? "wait" : "fail",
                                       choice->setting.region_count > 1 ? where.text : "", during));
    }
}

static struct phrase regions_words(const struct choice *choice, uint32_t bits) {
    enum { MOST_NAMED = 3 };
    const uint32_t all = choice->setting.region_count;
    bits &= (1u << all) - 1;
    const uint32_t count = (uint32_t)__builtin_popcount(bits);
    struct phrase list = {""};
    if (count == all || count > MOST_NAMED) {
        return count == all ? phrase_of("%s", all > 1 ? " everywhere" : "")
                            : phrase_of(" in %u %ss", count, choice_place_noun(&choice->setting));
    }
    for (uint32_t region = 0, index = 0; region < all; region++) {
        if ((bits >> region & 1) != 0) {
            add_name(&list, choice->setting.regions[region].place.text, index++, count);
        }
    }
    return phrase_of(" in %s", list.text);
}

/* A goal pools all regions, so one with few users can miss it unnoticed. "": none does. */
static struct phrase slow_region_words(const struct choice *choice, const struct choice_row *row, enum access access) {
    for (int is_tail = 0; is_tail < 2 && choice->setting.region_count > 1 && row->failed_runs == 0; is_tail++) {
        const double limit_s = is_tail ? row->goal_p99_s[access] : row->goal_median_s[access];
        double worst_s = 0;
        uint32_t slow = 0;
        for (uint32_t region = 0; region < choice->setting.region_count && limit_s > 0; region++) {
            const struct row_cell *cell = &row->periods[NORMAL_PERIOD].cells[region][access];
            const double time_s = is_tail ? cell->p99_s : cell->median_s;
            slow |= (uint32_t)(time_s > limit_s) << region;
            worst_s = fmax(worst_s, time_s);
        }
        if (slow != 0) {
            return phrase_of("Misses the goal of %s%s: the %s of %ss reaches %s there", phrase_seconds(limit_s).text,
                             regions_words(choice, slow).text, is_tail ? "p99" : "median",
                             choice->setting.nouns[access].text, phrase_seconds(worst_s).text);
        }
    }
    return (struct phrase){""};
}

static void add_any(struct remarks *remarks, struct phrase remark) {
    if (remark.text[0] != '\0') {
        add_remark(remarks, remark);
    }
}

/* A search says by itself which losses its designs survive. */
bool choice_has_fatal_place(const struct choice_row *row) {
    return row->fatal_places.text[0] != '\0' && row->setup.text[0] == '\0';
}

static struct phrase covered_loss_words(const struct choice_row *row, const char *write) {
    if (row->covered_loss_runs > 0) {
        return phrase_of("Loses acknowledged %ss in %u of %u runs, where later %ss to the same keys hide that", write,
                         row->covered_loss_runs, row->runs, write);
    }
    if (row->doubted_loss_runs > 0) {
        return phrase_of("May lose acknowledged %ss: in %u of %u runs, some are missing if the clients stop at a fault",
                         write, row->doubted_loss_runs, row->runs);
    }
    return (struct phrase){""};
}

struct remarks choice_warnings(const struct choice *choice, const struct choice_row *row) {
    struct remarks warnings = {.count = 0};
    const struct row_period *normal = &row->periods[NORMAL_PERIOD];
    const char *write = choice_has_access(choice, ACCESS_WRITE) ? choice->setting.nouns[ACCESS_WRITE].text : "write";
    if (row->failed_runs > 0) {
        add_remark(&warnings, phrase_of("Fails in %u of %u runs: %s", row->failed_runs, row->runs, row->failure.text));
    }
    if (row->excused_runs > 0) {
        add_remark(&warnings, phrase_of("In %u of %u runs, %s", row->excused_runs, row->runs, row->excused.text));
        add_remark(&warnings, phrase_of("Its claim excludes that case, so this changes the exit status only if "
                                        "\"expect\" has the check"));
    }
    if (normal->failed > 0) {
        add_remark(&warnings,
                   phrase_of(choice->is_closed ? "Failed requests take %s of the clients' time without a fault"
                                               : "%s of the requests fail without a fault",
                             phrase_share(normal->failed).text));
    }
    if (row->overload.text[0] != '\0') {
        add_remark(&warnings, phrase_of("It is overloaded. %s", row->overload.text));
    }
    if (choice_has_fatal_place(row)) {
        add_remark(&warnings, phrase_of("Stops if %s is lost, because no majority of its nodes is elsewhere",
                                        row->fatal_places.text));
    }
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT && row->runs > 0; access++) {
        add_any(&warnings, slow_region_words(choice, row, access));
    }
    for (uint32_t i = 0; i < choice->period_count; i++) {
        const struct row_period *it = &row->periods[i];
        const char *during = choice->periods[i].during.text;
        if (i != NORMAL_PERIOD) {
            add_outages(&warnings, choice, row, i);
        }
        if (it->causes.loses_all_copies) {
            add_remark(&warnings, phrase_of("Every copy of the earlier %ss is destroyed %s", write, during));
        } else if (it->causes.loses_a_quorum && !(it->lost_writes > 0) && row->covered_loss_runs == 0) {
            add_remark(&warnings, phrase_of("May lose acknowledged %ss %s: as many nodes lose data as a %s waits for. "
                                            "Later writes to the same keys can hide that",
                                            write, during, write));
        }
        if (it->lost_writes > 0) {
            add_remark(&warnings,
                       phrase_of("Loses %s%s acknowledged %s%s a run %s",
                                 choice->periods[i].harms_disks ? "at least " : "", mean_words(it->lost_writes).text,
                                 write, it->lost_writes == 1 ? "" : "s", during));
        }
        if (it->split_keys > 0) {
            add_remark(&warnings, phrase_of("%s %s conflicting writes %s", mean_words(it->split_keys).text,
                                            it->split_keys == 1 ? "key gets" : "keys get", during));
        }
    }
    add_any(&warnings, covered_loss_words(row, write));
    return warnings;
}

/* Tells several faults apart: ", after “Tokyo is cut off”". */
static struct phrase period_tag(const struct choice *choice, uint32_t period) {
    const char *fault = strchr(choice->periods[period].during.text, ' ');
    return choice->period_count > 2 && fault != NULL ? phrase_of(", after “%s”", fault + 1) : (struct phrase){""};
}

static struct phrase lasting_words(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    static const char *const symptoms[SYMPTOM_COUNT] = {"more failures", "slower", "staler"};
    const struct row_period *it = &row->periods[period];
    struct phrase list = {""};
    for (int symptom = 0; symptom < SYMPTOM_COUNT; symptom++) {
        if (it->lasting[symptom] != 0) {
            list = phrase_of("%s%s%s%s", list.text, list.text[0] != '\0' ? "; " : "", symptoms[symptom],
                             regions_words(choice, it->lasting[symptom]).text);
        }
    }
    const struct phrase some = phrase_of(" in %u of %u runs", it->unrecovered_runs, row->runs);
    return phrase_of("Not normal again %s%s%s: %s", deadline_words(choice, period),
                     it->unrecovered_runs < row->runs ? some.text : "", period_tag(choice, period).text, list.text);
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
    return count > 1
               ? phrase_of("Pools runs with different leaders %s: %s", choice->periods[period].during.text, list.text)
               : (struct phrase){""};
}

/* "": the others can elect a leader without any one place. */
static struct phrase election_words(const struct choice *choice, const struct choice_row *row) {
    uint32_t nodes = 0, count = 0;
    struct phrase list = {""};
    for (uint32_t place = 0; place < choice->place_count; place++) {
        nodes += row->nodes[place];
    }
    for (uint32_t place = 0; place < choice->place_count; place++) {
        if (row->nodes[place] > 0 && row->nodes[place] < nodes && nodes - row->nodes[place] < row->electing_quorum) {
            list = phrase_of("%s%s%s", list.text, count++ > 0 ? " or " : "", choice->places[place].text);
        }
    }
    return count == 0
               ? list
               : phrase_of("An election needs %u of %u nodes, so no leader can be elected while %s is cut off or down",
                           row->electing_quorum, nodes, list.text);
}

/* About the first fault in which a region's usual request takes a timeout longer than it does normally, because its
 * nearest node is out. */
static struct phrase nearest_words(const struct choice *choice, const struct choice_row *row) {
    const double timeout_s = row->nearest_timeout_s;
    for (uint32_t period = 1; period < choice->period_count && timeout_s > 0; period++) {
        uint32_t slow = 0;
        for (uint32_t i = 0; i < choice->setting.region_count * ACCESS_COUNT; i++) {
            const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
            slow |= (uint32_t)(row->periods[period].cells[region][access].median_s > timeout_s &&
                               row->periods[NORMAL_PERIOD].cells[region][access].median_s < timeout_s)
                    << region;
        }
        slow &= row->periods[period].causes.detours;
        if (slow != 0) {
            return phrase_of(
                "Clients try their nearest node first at each request, which costs at least one timeout of %s%s %s",
                phrase_seconds(timeout_s).text, regions_words(choice, slow).text, choice->periods[period].during.text);
        }
    }
    return (struct phrase){""};
}

/* The heading tells of a period that hit no design at all. */
static struct phrase idle_words(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    if (it->idle_faults == 0 || !choice_is_touched(choice, period)) {
        return (struct phrase){""};
    }
    const struct phrase which =
        it->has_touched ? phrase_of("%u of the faults", it->idle_faults) : phrase_of("the fault");
    return phrase_of("%s, %s %s no node of this design", phrase_capital(choice->periods[period].during.text, NULL).text,
                     which.text, it->has_touched && it->idle_faults > 1 ? "hit" : "hits");
}

static bool shows_pause(const struct choice *choice, const struct choice_row *row) {
    for (uint32_t period = 1; period < choice->period_count; period++) {
        if (choice_pause(row, period) > 0) {
            return true;
        }
    }
    return false;
}

/* The table's "paused" does not say what pauses. "": both kinds of request do, or none. */
static struct phrase lone_pause_words(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    enum { MUCH_LONGER = 3 };
    const double pause_s = choice_pause(row, period);
    const struct outage *outages = row->periods[period].outages;
    const bool is_of_writes = outages[ACCESS_WRITE].length_s > outages[ACCESS_READ].length_s;
    const double other_s = outages[is_of_writes ? ACCESS_READ : ACCESS_WRITE].length_s;
    if (!(other_s > 0) || MUCH_LONGER * other_s >= pause_s) {
        return (struct phrase){""};
    }
    return phrase_of("Only %ss pause, for %s%s, %s", kind_noun(choice, is_of_writes ? ACCESS_WRITE : ACCESS_READ),
                     row->runs > 1 ? "up to " : "", phrase_seconds(pause_s).text, choice->periods[period].during.text);
}

static bool may_hide_loss(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    if (it->causes.loses_a_quorum || row->covered_loss_runs > 0) {
        return false; /* a warning says more */
    }
    return choice->periods[period].harms_disks && it->has_touched && !(it->lost_writes > 0) && !row->is_never_stale;
}

/* Whether only the messages in flight at a crash may have saved its last writes. */
static bool is_spared_loss(const struct choice *choice, const struct choice_row *row) {
    bool is_touched = false;
    for (uint32_t i = 0; i < choice->period_count; i++) {
        if (row->periods[i].lost_writes > 0 || row->periods[i].causes.loses_a_quorum) {
            return false;
        }
        is_touched = is_touched || row->periods[i].has_touched;
    }
    return row->risks_last_writes && row->covered_loss_runs == 0 && is_touched &&
           choice_has_access(choice, ACCESS_WRITE);
}

bool choice_may_lose_writes(const struct choice *choice, const struct choice_row *row) {
    for (uint32_t i = 0; i < choice->period_count; i++) {
        if (may_hide_loss(choice, row, i)) {
            return true;
        }
    }
    return row->doubted_loss_runs > 0 || is_spared_loss(choice, row);
}

/* A store such as Riak is known as PA, but a cut-off region fails until the other nodes count as down. */
static struct phrase late_service_words(const struct choice *choice, const struct choice_row *row) {
    double failed = 0;
    for (uint32_t i = 1; i < choice->period_count; i++) {
        failed = fmax(failed, choice_worst_failed(choice, &row->periods[i]));
    }
    if (strncmp(row->label.text, "P-", 2) != 0 || failed <= 1 - PACELC_AVAILABLE_AT || failed >= CHOICE_STOPPED) {
        return (struct phrase){""};
    }
    const char *place = choice_place_noun(&choice->setting);
    return phrase_of("It serves every %s, but is P-, because up to %s of a %s's requests fail; PA allows %s", place,
                     phrase_share(failed).text, place, phrase_share(1 - PACELC_AVAILABLE_AT).text);
}

struct remarks choice_notes(const struct choice *choice, const struct choice_row *row) {
    struct remarks notes = {.count = 0};
    if (row->runs == 0) {
        return notes;
    }
    if ((row->needs_clocks || row->orders_by_clocks) && strcmp(choice_stale(row, NORMAL_PERIOD).text, "never") == 0) {
        add_remark(&notes, phrase_of("Never stale only while %s",
                                     row->needs_clocks ? "clocks keep time"
                                                       : "the clients' clocks, which order the writes, are perfect"));
    }
    if (row->staleness_bound_s > 0) {
        add_remark(&notes, phrase_of("At most %s stale only while clocks keep time",
                                     phrase_seconds(row->staleness_bound_s).text));
    }
    if (row->stale_at_most > 0) {
        add_remark(&notes, phrase_of("The stale shares and ages are lower bounds. In normal operation, up to %s of the "
                                     "reads may be stale: " STALE_CEILING_REASON,
                                     phrase_share(row->stale_at_most).text));
    }
    if (row->has_holders && !shows_pause(choice, row)) {
        add_remark(&notes, phrase_of("If a holder of a read lease is cut off, writes stall until its lease ends"));
    }
    if (is_spared_loss(choice, row)) {
        add_remark(&notes, phrase_of("It acknowledges writes before they have a second copy, so a crash can lose them. "
                                     "These runs are the best case: what a node sent before its crash still arrives"));
    }
    add_any(&notes, late_service_words(choice, row));
    add_any(&notes, row->duties);
    add_any(&notes, row->gaps);
    if (row->decisive.text[0] != '\0') {
        add_remark(&notes, phrase_of("By default, %s", row->decisive.text));
    }
    if (!isnan(row->fan_out[ACCESS_READ]) || !isnan(row->fan_out[ACCESS_WRITE])) {
        const double reads = row->fan_out[ACCESS_READ], writes = row->fan_out[ACCESS_WRITE];
        add_remark(&notes,
                   phrase_of("Fan-out: %s timelines written for each post, %s lists and posts read for each load",
                             isnan(writes) ? "no" : phrase_count(writes).text,
                             isnan(reads) ? "no" : phrase_count(reads).text));
    }
    add_any(&notes, election_words(choice, row));
    add_any(&notes, nearest_words(choice, row));
    if (row->first_share >= NOTICEABLE_FIRST_SHARE) {
        add_remark(&notes, phrase_of("%s of the requests are a client's first, which may have to be redirected to the "
                                     "leader. Fewer clients or a longer run make that rarer",
                                     phrase_share(row->first_share).text));
    }
    bool pools_normally = false; /* then it does so in the faults too */
    for (uint32_t i = 0; i < choice->period_count; i++) {
        const struct row_period *it = &row->periods[i];
        const struct phrase leaders = leaders_words(choice, row, i);
        add_any(&notes, idle_words(choice, row, i));
        add_any(&notes, lone_pause_words(choice, row, i));
        if (it->others_failed > 0) {
            add_remark(&notes, phrase_of("%s of the follows, unfollows and retractions fail %s",
                                         phrase_share(it->others_failed).text, choice->periods[i].during.text));
        }
        if (may_hide_loss(choice, row, i)) {
            add_remark(&notes, phrase_of("Writes may be lost %s. Later writes to the same keys can hide that",
                                         choice->periods[i].during.text));
        }
        if (it->unrecovered_runs > 0) {
            add_remark(&notes, lasting_words(choice, row, i));
        }
        if (leaders.text[0] != '\0' && !pools_normally) {
            pools_normally = i == NORMAL_PERIOD;
            add_remark(&notes, leaders);
        }
    }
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

struct phrase choice_nodes(const struct choice *choice, const struct choice_row *row) {
    const uint32_t leader = choice_leader_place(choice, row);
    struct phrase list = {""};
    for (uint32_t place = 0; place < choice->place_count; place++) {
        if (row->nodes[place] > 0) {
            list = phrase_of("%s%s%s%s%s", list.text, list.text[0] != '\0' ? ", " : "",
                             row->nodes[place] > 1 ? phrase_of("%u in ", row->nodes[place]).text : "",
                             choice->places[place].text, place == leader ? " (leader)" : "");
        }
    }
    return list;
}
