/* The headline of a choice follows from three rules:
 *
 * 1. A flawed design is named first, and takes no part in the rest.
 * 2. If the faults stop some designs and not others, it says which keep serving, and at what price.
 * 3. Otherwise it compares their normal speed.
 *
 * It ends with the other designs that may lose writes, and with a fault that comes too late to be judged. It only tells
 * designs apart by a difference that is beyond the seeds' noise. */
#include "sim/study/choice/words.h"

#include "sim/base/memory.h"
#include "sim/statistics/statistics.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define CONFIDENCE 0.95
#define NOTICEABLE 1.1 /* a design is only faster by this factor */

struct contest {
    const struct choice *choice;
    const struct choice_row *rows[DESIGNS_MOST]; /* those without a flaw */
    uint32_t count;
};

/* ---- Flaws ---- */

static bool loses_writes(const struct choice *choice, const struct choice_row *row) {
    for (uint32_t i = 0; i < choice->period_count; i++) {
        if (row->periods[i].lost_writes > 0 || row->periods[i].causes.loses_all_copies) {
            return true;
        }
    }
    return row->covered_loss_runs > 0;
}

static bool loses_a_quorum(const struct choice *choice, const struct choice_row *row) {
    for (uint32_t i = 0; i < choice->period_count; i++) {
        if (row->periods[i].causes.loses_a_quorum) {
            return true;
        }
    }
    return false;
}

enum flaw { FLAW_EXPECTATION, FLAW_OVERLOAD, FLAW_FAILURES, FLAW_LOSS, FLAW_LOST_DATA, FLAW_CLAIM, FLAW_NONE };

static enum flaw flaw_of(const struct choice *choice, const struct choice_row *row) {
    if (row->failed_runs > 0) {
        return FLAW_EXPECTATION;
    }
    if (row->periods[NORMAL_PERIOD].failed > 0) {
        return row->overload.text[0] != '\0' ? FLAW_OVERLOAD : FLAW_FAILURES;
    }
    if (loses_writes(choice, row)) {
        return FLAW_LOSS;
    }
    if (loses_a_quorum(choice, row)) {
        return FLAW_LOST_DATA;
    }
    return row->excused_runs > 0 ? FLAW_CLAIM : FLAW_NONE;
}

static struct phrase flaw_words(const struct choice *choice, enum flaw flaw) {
    static const char *const patterns[FLAW_NONE] = {
        "{*} {breaks|break} an expectation or a check",
        "{*} {is|are} overloaded and {fails|fail} {}requests without a fault",
        "{*} {fails|fail} {}requests without a fault",
        "{*} {loses|lose} acknowledged writes",
        "{*} {loses|lose} data on a write quorum of nodes",
        "{*} {breaks|break} a guarantee, in a case that {its|their} claim excludes"};
    const struct choice_row *last = NULL;
    uint32_t count = 0;
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (flaw_of(choice, row) == flaw) {
            last = row;
            count++;
        }
    }
    if (last == NULL) {
        return (struct phrase){""};
    }
    const struct phrase who = count == 1 ? phrase_of("“%s”", last->name.text) : phrase_of("%u designs", count);
    const struct phrase share = phrase_of("%s of its ", phrase_share(last->periods[NORMAL_PERIOD].failed).text);
    return phrase_fill(patterns[flaw], count == 1 && !choice->is_closed ? share.text : "", count == 1, who.text);
}

/* Without this, a design whose loss the runs cannot show would pass for a durable one. */
static struct phrase with_doubts(const struct contest *contest, struct phrase headline) {
    const struct choice_row *last = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < contest->count; i++) {
        if (choice_may_lose_writes(contest->choice, contest->rows[i])) {
            last = contest->rows[i];
            count++;
        }
    }
    if (last == NULL) {
        return headline;
    }
    const struct phrase who = count == 1 ? phrase_of("“%s”", last->name.text) : phrase_of("%u designs", count);
    return phrase_of("%s. %s may lose acknowledged writes", headline.text, who.text);
}

static struct phrase with_caveats(const struct contest *contest, struct phrase headline) {
    const struct choice *choice = contest->choice;
    headline = with_doubts(contest, headline);
    if (choice_first_late(choice) == choice->period_count) {
        return headline;
    }
    return phrase_of("%s. The run ends too soon to judge %s", headline.text, choice_late_fault(choice).text);
}

/* ---- Noise ---- */

/* The figures that are compared: the normal median of reads or writes in the slowest region, and the greatest share
 * that fails in any region during a fault that is not too late. */
enum figure_kind { FIGURE_READ_TIME = ACCESS_READ, FIGURE_WRITE_TIME = ACCESS_WRITE, FIGURE_FAILED };

/* The greatest value of any region, from values by column. A region's foreign requests count with their share. */
static double worst_region(const struct choice_setting *setting, const double *values) {
    double worst = (double)NAN;
    for (uint32_t column = 0; column < setting->region_count; column++) {
        const double own = values[column], foreign = values[choice_foreign_column(setting, column)];
        if (!setting->regions[column].is_foreign) {
            const double mixed = own + setting->foreign_share * (foreign - own);
            worst = fmax(worst, isnan(mixed) ? fmax(own, foreign) : mixed);
        }
    }
    return worst;
}

static double pooled_figure(const struct choice *choice, const struct choice_row *row, enum figure_kind figure) {
    double values[CHOICE_MOST_REGIONS] = {0}, worst = (double)NAN;
    if (figure != FIGURE_FAILED) {
        for (uint32_t column = 0; column < choice->setting.region_count; column++) {
            values[column] = row->periods[NORMAL_PERIOD].cells[column][figure].median_s;
        }
        return worst_region(&choice->setting, values);
    }
    const uint32_t judged = choice_first_late(choice);
    for (uint32_t i = ACCESS_COUNT; i < judged * ACCESS_COUNT; i++) {
        for (uint32_t column = 0; column < choice->setting.region_count; column++) {
            values[column] = row->periods[i / ACCESS_COUNT].cells[column][i % ACCESS_COUNT].failed;
        }
        worst = fmax(worst, worst_region(&choice->setting, values));
    }
    return worst;
}

static double run_figure(const struct choice *choice, const struct run_cells *cells, enum figure_kind figure) {
    double values[CHOICE_MOST_REGIONS] = {0}, worst = 0;
    if (figure != FIGURE_FAILED) {
        for (uint32_t column = 0; column < choice->setting.region_count; column++) {
            values[column] = cells->periods[NORMAL_PERIOD].cells[column][figure].median_s;
        }
        return fmax(worst, worst_region(&choice->setting, values));
    }
    const uint32_t judged = choice_first_late(choice);
    for (uint32_t i = ACCESS_COUNT; i < judged * ACCESS_COUNT; i++) {
        for (uint32_t column = 0; column < choice->setting.region_count; column++) {
            const struct cell *cell = &cells->periods[i / ACCESS_COUNT].cells[column][i % ACCESS_COUNT];
            values[column] = cell->asked > 0 ? cell->failed / cell->asked : (double)NAN;
        }
        worst = fmax(worst, worst_region(&choice->setting, values));
    }
    return worst;
}

/* A gross difference needs no second seed: twice the time, or half of all requests. */
static bool is_clearly_less(const struct choice *choice, const struct choice_row *a, const struct choice_row *b,
                            enum figure_kind figure) {
    const uint32_t runs = a->seeds == NULL ? 0 : a->runs < b->runs ? a->runs : b->runs;
    const double less = pooled_figure(choice, a, figure), more = pooled_figure(choice, b, figure);
    if (runs < 2) {
        return figure == FIGURE_FAILED ? more - less >= CHOICE_STOPPED : more >= 2 * less;
    }
    double *ours = memory_new(runs, sizeof *ours), *theirs = memory_new(runs, sizeof *theirs);
    for (uint32_t i = 0; i < runs; i++) {
        ours[i] = run_figure(choice, &a->seeds[i].figures.cells, figure);
        theirs[i] = run_figure(choice, &b->seeds[i].figures.cells, figure);
    }
    const bool is_less = statistics_paired_t(ours, theirs, runs, CONFIDENCE).high < 0;
    free(ours);
    free(theirs);
    return is_less;
}

/* ---- Speed ---- */

static bool is_faster(const struct choice *choice, const struct choice_row *a, const struct choice_row *b,
                      enum access access) {
    const enum figure_kind figure = (enum figure_kind)access;
    return pooled_figure(choice, b, figure) > NOTICEABLE * pooled_figure(choice, a, figure) &&
           is_clearly_less(choice, a, b, figure);
}

static bool is_fastest(const struct contest *contest, const struct choice_row *row, enum access access) {
    for (uint32_t i = 0; i < contest->count; i++) {
        if (contest->rows[i] != row && !is_faster(contest->choice, row, contest->rows[i], access)) {
            return false;
        }
    }
    return true;
}

/* Whether one design reads faster than another, but writes more slowly. */
static bool has_trade_off(const struct contest *contest) {
    for (uint32_t i = 0; i < contest->count * contest->count; i++) {
        const struct choice_row *a = contest->rows[i / contest->count], *b = contest->rows[i % contest->count];
        if (is_faster(contest->choice, a, b, ACCESS_READ) && is_faster(contest->choice, b, a, ACCESS_WRITE)) {
            return true;
        }
    }
    return false;
}

/* How the designs differ in one kind of request. */
struct spread {
    const char *noun;
    double share;        /* of the requests */
    double stake_s;      /* what the difference adds to the mean of all requests; 0: it is not clear */
    struct phrase range; /* "from 1 ms (“Quorums”) to 92 ms" */
};

static struct spread find_spread(const struct contest *contest, enum access access) {
    const struct choice *choice = contest->choice;
    const double reads = choice->setting.read_share;
    struct spread spread = {.noun = choice->setting.nouns[access].text,
                            .share = access == ACCESS_READ ? reads : 1 - reads};
    if (!choice_has_access(choice, access == ACCESS_READ ? ACCESS_WRITE : ACCESS_READ)) {
        spread.share = 1; /* requests to services and transactions have no mix */
    } else if (!choice_has_access(choice, access)) {
        spread.share = 0;
    }
    const struct choice_row *fastest = NULL, *slowest = NULL;
    double least_s = (double)INFINITY, most_s = 0;
    for (uint32_t i = 0; i < contest->count; i++) {
        const double time_s = pooled_figure(choice, contest->rows[i], (enum figure_kind)access);
        fastest = time_s < least_s ? contest->rows[i] : fastest;
        slowest = time_s > most_s ? contest->rows[i] : slowest;
        least_s = fmin(least_s, time_s);
        most_s = fmax(most_s, time_s);
    }
    if (fastest == NULL || slowest == NULL || !is_faster(choice, fastest, slowest, access)) {
        return spread;
    }
    const struct phrase winner = phrase_of(" (“%s”%s)", fastest->name.text,
                                           fastest->periods[NORMAL_PERIOD].stale > 0 ? ", which can be stale" : "");
    spread.stake_s = spread.share * (most_s - least_s);
    spread.range = phrase_of("from %s%s to %s", phrase_seconds(least_s).text,
                             is_fastest(contest, fastest, access) ? winner.text : "", phrase_seconds(most_s).text);
    return spread;
}

/* About the kind of request in which the choice costs this workload most time. The other kind follows if it ranks the
 * designs differently, or if most requests are of that kind. */
static struct phrase speed_words(const struct contest *contest) {
    const struct choice *choice = contest->choice;
    const struct phrase slowest_place = phrase_of(" in the slowest %s", choice_place_noun(&choice->setting));
    const char *where = choice->setting.region_count > 1 ? slowest_place.text : "";
    const struct spread reads = find_spread(contest, ACCESS_READ), writes = find_spread(contest, ACCESS_WRITE);
    const struct spread *first = writes.stake_s > reads.stake_s ? &writes : &reads;
    const struct spread *second = first == &reads ? &writes : &reads;
    if (first->stake_s == 0) {
        return phrase_of("normally, no design is clearly faster%s", where);
    }
    const struct phrase words = phrase_of("normally, a %s%s takes %s", first->noun, where, first->range.text);
    const bool is_majority = second->share > first->share;
    if (second->stake_s > 0 && (is_majority || has_trade_off(contest))) {
        return phrase_of("%s, and a %s %s", words.text, second->noun, second->range.text);
    }
    if (is_majority) {
        return phrase_of("%s, but most requests are %ss, which do not clearly differ", words.text, second->noun);
    }
    return words;
}

/* ---- Service ---- */

/* "": no fault has hit anything. */
static struct phrase faults_words(const struct choice *choice) {
    const uint32_t judged = choice_first_late(choice);
    uint32_t count = 0, last = 0;
    for (uint32_t i = 1; i < judged; i++) {
        if (choice_is_touched(choice, i)) {
            last = i;
            count++;
        }
    }
    if (count <= 1) {
        return count == 1 ? choice->periods[last].during : (struct phrase){""};
    }
    if (judged < choice->period_count) {
        return phrase_of("through the first faults");
    }
    if (choice->period_count == MOST_PERIODS) { /* the last period may have any number of further faults */
        return phrase_of("through all faults");
    }
    return count == 2 ? phrase_of("through both faults") : phrase_of("through all %u faults", count);
}

static double longest_pause(const struct choice *choice, const struct choice_row *row) {
    const uint32_t judged = choice_first_late(choice);
    double pause_s = 0;
    for (uint32_t period = 1; period < judged; period++) {
        pause_s = fmax(pause_s, choice_pause(row, period));
    }
    return pause_s;
}

/* One figure for all designs would hide that some stop for long, and the others do not. "": none stands out. */
static struct phrase long_pause_words(const struct contest *servers, double longest_s) {
    const double long_s = 10, far_less = 0.25;
    const struct choice_row *last = NULL;
    uint32_t count = 0;
    double others_s = 0;
    for (uint32_t i = 0; i < servers->count; i++) {
        const double own_s = longest_pause(servers->choice, servers->rows[i]);
        if (own_s > far_less * longest_s) {
            last = servers->rows[i];
            count++;
        } else {
            others_s = fmax(others_s, own_s);
        }
    }
    if (longest_s < long_s || last == NULL || count == servers->count) {
        return (struct phrase){""};
    }
    const struct phrase who = count == 1 ? phrase_of("“%s”", last->name.text) : phrase_of("%u of them", count);
    const struct phrase stop =
        phrase_fill(", but {*} first {stops|stop} for up to {}", phrase_seconds(longest_s).text, count == 1, who.text);
    return others_s > 0 ? phrase_of("%s; no other pause exceeds %s", stop.text, phrase_seconds(others_s).text) : stop;
}

/* What the designs that keep serving pay for it; "": nothing. */
static struct phrase price_words(const struct contest *servers) {
    const struct choice *choice = servers->choice;
    const uint32_t judged = choice_first_late(choice);
    uint32_t pausing = 0, lasting = 0, stale = 0;
    double pause_s = 0, failed = 0, failing_s = 0;
    for (uint32_t i = 0; i < servers->count; i++) {
        const struct choice_row *row = servers->rows[i];
        const double own_s = longest_pause(choice, row);
        bool lasts = false;
        for (uint32_t period = 1; period < judged; period++) {
            failing_s =
                fmax(failing_s, choice_worst_failed(choice, &row->periods[period]) * choice->periods[period].length_s);
            lasts = lasts || isinf(row->periods[period].recovery_s);
        }
        pausing += own_s > 0;
        lasting += lasts;
        pause_s = fmax(pause_s, own_s);
        failed = fmax(failed, pooled_figure(choice, row, FIGURE_FAILED));
        stale += row->periods[NORMAL_PERIOD].stale > 0;
    }
    /* A pause is one of all regions. It would hide one region that fails for ten times as long. */
    if (pausing > 0 && failing_s < 10 * pause_s) {
        const struct phrase outlier = long_pause_words(servers, pause_s);
        if (outlier.text[0] != '\0') {
            return outlier;
        }
        const struct phrase who = pausing < servers->count ? phrase_of(", %u of them", pausing) : phrase_of(",");
        return phrase_of("%s after a pause of %s%s", who.text,
                         pausing > 1 || servers->rows[0]->runs > 1 ? "up to " : "", phrase_seconds(pause_s).text);
    }
    if (failed > 1 - PACELC_AVAILABLE_AT) {
        const char *place = choice_place_noun(&choice->setting);
        const struct phrase share = phrase_share(failed);
        return choice->is_closed ? phrase_of(", but a %s's clients wait for up to %s of the time", place, share.text)
                                 : phrase_of(", but up to %s of a %s's requests fail", share.text, place);
    }
    if (lasting > 0) {
        return servers->count == 1
                   ? phrase_of(", but does not become normal again")
                   : phrase_of(", but %u %s not become normal again", lasting, lasting == 1 ? "does" : "do");
    }
    const char *read = choice->setting.nouns[ACCESS_READ].text;
    if (stale < servers->count) {
        return (struct phrase){""};
    }
    return stale > 1 ? phrase_of(", and they have stale %ss even without a fault", read)
                     : phrase_of(", and %s of its %ss are stale even without a fault",
                                 phrase_share(servers->rows[0]->periods[NORMAL_PERIOD].stale).text, read);
}

static bool are_clearly_apart(const struct contest *servers, const struct contest *stopped) {
    for (uint32_t i = 0; i < servers->count * stopped->count; i++) {
        if (!is_clearly_less(servers->choice, servers->rows[i / stopped->count], stopped->rows[i % stopped->count],
                             FIGURE_FAILED)) {
            return false;
        }
    }
    return true;
}

/* "Tokyo sent no write", if that leaves open whether a design serves it during a fault; otherwise "". */
static struct phrase silence_words(const struct contest *servers) {
    const struct choice *choice = servers->choice;
    const uint32_t judged = choice_first_late(choice);
    for (uint32_t i = 0; i < servers->count * judged; i++) {
        const struct row_period *periods = servers->rows[i / judged]->periods;
        const struct row_period *period = &periods[i % judged];
        for (uint32_t region = 0; region < choice->setting.region_count && period->has_touched; region++) {
            const struct row_cell *cells = period->cells[region];
            const bool is_mute = isnan(cells[ACCESS_READ].failed) && isnan(cells[ACCESS_WRITE].failed);
            for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
                if (is_mute ||
                    (isnan(cells[access].failed) && !isnan(periods[NORMAL_PERIOD].cells[region][access].failed))) {
                    return phrase_of("%s sent no %s", choice_region_heading(choice, region).text,
                                     is_mute ? "request" : choice->setting.nouns[access].text);
                }
            }
        }
    }
    return (struct phrase){""};
}

/* A design that has survived the loss of one region may owe that to its placement. "": none depends on one. */
static struct phrase fatal_words(const struct contest *servers) {
    const struct choice_row *last = NULL;
    uint32_t count = 0;
    bool is_same = true;
    for (uint32_t i = 0; i < servers->count; i++) {
        const struct choice_row *row = servers->rows[i];
        if (choice_has_fatal_place(row)) {
            is_same = is_same && (last == NULL || strcmp(last->fatal_places.text, row->fatal_places.text) == 0);
            last = row;
            count++;
        }
    }
    if (last == NULL) {
        return (struct phrase){""};
    }
    const struct phrase place =
        is_same ? last->fatal_places : phrase_of("one particular %s", choice_place_noun(&servers->choice->setting));
    const struct phrase who = count == 1 ? phrase_of("“%s”", last->name.text) : phrase_of("But %u of them", count);
    return phrase_fill(". {*} {stops|stop} if {} is lost", place.text, count == 1, who.text);
}

static struct phrase contest_words(const struct contest *contest) {
    const struct choice *choice = contest->choice;
    const struct phrase faults = faults_words(choice);
    struct contest servers = {.choice = choice}, stopped = {.choice = choice};
    for (uint32_t i = 0; i < contest->count; i++) {
        const double failed = pooled_figure(choice, contest->rows[i], FIGURE_FAILED);
        if (isnan(failed) || faults.text[0] == '\0') {
            return speed_words(contest);
        }
        struct contest *group = failed < CHOICE_STOPPED ? &servers : &stopped;
        group->rows[group->count++] = contest->rows[i];
    }
    const struct phrase what = choice->setting.region_count > 1
                                   ? phrase_of("serving every %s %s", choice_place_noun(&choice->setting), faults.text)
                                   : phrase_of("serving %s", faults.text);
    if (servers.count == 0) {
        return phrase_of("no design keeps %s; %s", what.text, speed_words(contest).text);
    }
    const struct phrase silence = silence_words(&servers), price = price_words(&servers), fatal = fatal_words(&servers);
    if (silence.text[0] != '\0') {
        return phrase_of("these seeds do not tell which designs keep %s, because %s in that time; %s", what.text,
                         silence.text, speed_words(contest).text);
    }
    if (stopped.count == 0) {
        return price.text[0] != '\0'
                   ? phrase_of("all designs keep %s%s%s", what.text, price.text, fatal.text)
                   : phrase_of("all designs keep %s; %s%s", what.text, speed_words(contest).text, fatal.text);
    }
    if (!are_clearly_apart(&servers, &stopped)) {
        return phrase_of("these seeds do not tell which designs keep %s; %s", what.text, speed_words(contest).text);
    }
    return servers.count == 1
               ? phrase_of("only “%s” keeps %s%s%s", servers.rows[0]->name.text, what.text, price.text, fatal.text)
               : phrase_of("%u of %u designs keep %s%s%s", servers.count, contest->count, what.text, price.text,
                           fatal.text);
}

struct phrase choice_headline(const struct choice *choice) {
    struct contest contest = {.choice = choice};
    struct phrase flaws = {""};
    if (choice->finding.text[0] != '\0') {
        return choice->finding;
    }
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (row->runs == 0) {
            return phrase_of("%u designs on the same seeds", choice->row_count);
        }
        if (flaw_of(choice, row) == FLAW_NONE) {
            contest.rows[contest.count++] = row;
        }
    }
    for (enum flaw flaw = FLAW_EXPECTATION; flaw < FLAW_NONE; flaw++) {
        const struct phrase words = flaw_words(choice, flaw);
        flaws = phrase_of("%s%s%s", flaws.text, flaws.text[0] != '\0' && words.text[0] != '\0' ? "; " : "", words.text);
    }
    if (contest.count == 1 && choice->row_count > 2) {
        flaws = phrase_of("%s. That leaves “%s”", flaws.text, contest.rows[0]->name.text);
    }
    if (contest.count < 2) {
        return with_caveats(&contest,
                            flaws.text[0] != '\0' ? flaws : phrase_of("What “%s” costs", choice->rows[0].name.text));
    }
    const struct phrase words = contest_words(&contest);
    return with_caveats(&contest, flaws.text[0] != '\0' ? phrase_of("%s. Among the others, %s", flaws.text, words.text)
                                                        : phrase_capital(words.text, NULL));
}
