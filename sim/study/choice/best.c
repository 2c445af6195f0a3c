#include "sim/study/choice/best.h"

#include "sim/study/choice/fan_out_rows.h"
#include "sim/study/choice/words.h"

#include <assert.h>
#include <math.h>
#include <string.h>

_Static_assert(DESIGNS_MOST < 64, "a set of designs has a bit for each");

static const char *const question_names[BEST_QUESTIONS] = {"fastest_reads",       "fastest_writes", "never_stale",
                                                           "serves_every_region", "least_work",     "fastest_delivery"};

static const struct run_finding *find_ruling(const struct choice_row *row) {
    for (const struct run_finding *it = row->findings.items; it < row->findings.items + row->findings.count; it++) {
        const bool is_grave =
            finding_kinds[it->fact.kind].rules_out && it->fact.level != FINDING_NOTE && !finding_is_slight(&it->fact);
        if (is_grave || it->fact.fails_alone || it->fact.level == FINDING_FAILURE) {
            return it;
        }
    }
    return NULL;
}

bool best_rules_out(const struct choice_row *row) {
    return row->runs == 0 || find_ruling(row) != NULL;
}

struct phrase best_ruling_words(const struct choice_row *row) {
    const struct run_finding *ruling = find_ruling(row);
    if (ruling == NULL) {
        return phrase_of("%s", row->runs == 0 ? "no run has ended" : "");
    }
    if (ruling->fact.kind == FINDING_VIOLATED) {
        return phrase_of("%s fails", ruling->subject.text);
    }
    return phrase_of("%s", finding_kinds[ruling->fact.kind].name);
}

static bool has_silent_region(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    for (uint32_t region = 0; region < choice->setting.region_count; region++) {
        const struct row_cell *cells = row->periods[period].cells[region];
        if (!choice->setting.regions[region].is_foreign && isnan(cells[ACCESS_READ].failed) &&
            isnan(cells[ACCESS_WRITE].failed)) {
            return true;
        }
    }
    return false;
}

bool best_lacks_requests(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    for (uint32_t i = 0; i < choice->setting.region_count * ACCESS_COUNT && !choice->periods[period].is_phase; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        if (!choice->setting.regions[region].is_foreign && isnan(row->periods[period].cells[region][access].failed) &&
            !isnan(row->periods[NORMAL_PERIOD].cells[region][access].failed)) {
            return true;
        }
    }
    return has_silent_region(choice, row, period);
}

/* It follows from the table, and not from the findings of single seeds. */
static bool serves_those_who_ask(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const struct row_period *cells = &row->periods[period];
    if (cells->stop_s >= OUTAGE_S || cells->others_failed >= NOT_SERVED_SHARE) {
        return false;
    }
    return choice_worst_failed(choice, cells) <= MANY_FAILURES;
}

/* The cell of its slowest region. Its median is NAN if the design does not serve these requests in every region. */
static struct row_cell slowest_cell(const struct choice *choice, const struct choice_row *row, uint32_t period,
                                    enum access access) {
    struct row_cell worst = choice_worst(choice, &row->periods[period], access);
    if (best_rules_out(row) || !row->periods[period].has_happened || !(worst.failed < NOT_SERVED_SHARE)) {
        worst.median_s = (double)NAN;
    }
    for (uint32_t region = 0; region < choice->setting.region_count; region++) {
        const struct row_cell *cell = &row->periods[period].cells[region][access];
        worst.median_s = cell->failed > 0 && isnan(cell->median_s) ? (double)NAN : worst.median_s;
    }
    return worst;
}

static bool is_of_feeds(enum best_question question) {
    return question == BEST_WORK || question == BEST_DELIVERY;
}

/* The figure in the form of a cell, so that it is compared by the same rule. NAN: the design does not compete. */
static struct row_cell fan_out_score(const struct choice *choice, const struct choice_row *row,
                                     enum best_question question) {
    if (best_rules_out(row) || row->fan_out.is_slowest_late) {
        return (struct row_cell){.median_s = (double)NAN};
    }
    double figure = row->fan_out.slowest_s, noise = row->delivery_noise_s;
    if (question == BEST_WORK) {
        figure = fan_out_figure(choice, row, LINE_WORK);
        noise = fan_out_work_is_time(choice) ? row->processor_noise_s : row->work_noise;
    }
    return (struct row_cell){.median_s = figure, .median_leeway = {fmax(noise, 0), fmax(noise, 0)}};
}

static struct row_cell score_of(const struct choice *choice, const struct choice_row *row, enum best_question question,
                                uint32_t period) {
    if (is_of_feeds(question)) {
        return fan_out_score(choice, row, question);
    }
    return slowest_cell(choice, row, period, question == BEST_READS ? ACCESS_READ : ACCESS_WRITE);
}

/* A design whose seeds differ much may not be beaten itself. But it is out if one that is no worse is beaten. */
static bool has_least(const struct choice *choice, const struct choice_row *row, enum best_question question,
                      uint32_t period) {
    const struct row_cell own = score_of(choice, row, question, period);
    struct row_cell scores[DESIGNS_MOST];
    for (uint32_t i = 0; i < choice->row_count; i++) {
        scores[i] = score_of(choice, &choice->rows[i], question, period);
    }
    for (uint32_t i = 0; i < choice->row_count; i++) {
        for (uint32_t rival = 0; rival < choice->row_count && scores[i].median_s <= own.median_s; rival++) {
            if (choice_is_faster(&scores[rival], &scores[i])) {
                return false;
            }
        }
    }
    return !isnan(own.median_s);
}

bool best_is_asked(enum best_question question, uint32_t period) {
    return period == NORMAL_PERIOD || !is_of_feeds(question);
}

static bool is_listed(const struct choice *choice, const struct choice_row *row, enum best_question question,
                      uint32_t period) {
    if (best_rules_out(row) || !row->periods[period].has_happened) {
        return false;
    }
    switch (question) {
    case BEST_NEVER_STALE:
        return choice_is_never_stale(row);
    case BEST_READS:
    case BEST_WRITES:
    case BEST_WORK:
    case BEST_DELIVERY:
        return best_is_asked(question, period) && has_least(choice, row, question, period);
    default:
        return serves_those_who_ask(choice, row, period) && !best_lacks_requests(choice, row, period);
    }
}

uint64_t best_ruled_out(const struct choice *choice) {
    uint64_t designs = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        designs |= (uint64_t)best_rules_out(&choice->rows[i]) << i;
    }
    return designs;
}

bool best_is_none_left(const struct choice *choice) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (find_ruling(row) == NULL) {
            return false;
        }
    }
    return choice->row_count > 0;
}

bool best_lacks_celebrities(const struct choice *choice) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        const bool has_posts = row->runs > 0 && fan_out_is_known(&row->fan_out) && !isnan(row->fan_out.writes);
        if (has_posts && row->feed.celebrities > 0 && row->fan_out.groups[FAN_OUT_CELEBRITIES].posts == 0) {
            return choice->row_count > 1;
        }
    }
    return false;
}

bool best_is_unknown(const struct choice *choice, uint32_t period) {
    if (best_lacks_celebrities(choice)) {
        return true;
    }
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (choice->periods[period].late_s > 0 && row->periods[period].has_touched) {
            return true;
        }
    }
    return false;
}

uint64_t best_designs(const struct choice *choice, enum best_question question, uint32_t period) {
    assert(question < BEST_QUESTIONS && period < choice->period_count);
    uint64_t designs = 0;
    for (uint32_t i = 0; i < choice->row_count && !best_is_unknown(choice, period); i++) {
        designs |= (uint64_t)is_listed(choice, &choice->rows[i], question, period) << i;
    }
    return designs;
}

static bool beats(const struct choice *choice, const struct choice_row *one, const struct choice_row *other,
                  uint32_t period) {
    const double least_share = 0.005; /* a smaller difference in failures may be chance */
    const struct row_period *own = &one->periods[period], *rival = &other->periods[period];
    const bool is_fresher = choice_is_never_stale(one) && !choice_is_never_stale(other);
    bool wins = own->failed < rival->failed - least_share || own->stale < rival->stale - least_share || is_fresher;
    bool loses = rival->failed < own->failed - least_share || rival->stale < own->stale - least_share ||
                 (choice_is_never_stale(other) && !choice_is_never_stale(one));
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        const struct row_cell own_time = choice_worst(choice, &one->periods[NORMAL_PERIOD], access);
        const struct row_cell rival_time = choice_worst(choice, &other->periods[NORMAL_PERIOD], access);
        wins |= choice_is_faster(&own_time, &rival_time);
        loses |= choice_is_faster(&rival_time, &own_time);
    }
    return wins && !loses;
}

uint64_t best_front(const struct choice *choice, uint32_t period) {
    uint64_t designs = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        bool is_out = best_rules_out(&choice->rows[i]) || choice->rows[i].periods[period].failed >= NOT_SERVED_SHARE;
        for (const struct choice_row *other = choice->rows; other < choice->rows + choice->row_count; other++) {
            is_out |= !best_rules_out(other) && beats(choice, other, &choice->rows[i], period);
        }
        designs |= (uint64_t)!is_out << i;
    }
    return designs;
}

/* ---- Words ---- */

struct phrase best_label(const struct choice *choice, enum best_question question) {
    const bool has_regions = choice->setting.region_count > 1;
    const char *place = choice_place_noun(&choice->setting);
    if (question == BEST_WORK) {
        return phrase_of("%s", fan_out_label(choice, LINE_WORK) != NULL ? "least work" : "");
    }
    if (question == BEST_DELIVERY) {
        return phrase_of("%s", fan_out_label(choice, LINE_DELIVERY) != NULL ? "fastest delivery, worst case" : "");
    }
    if (question == BEST_NEVER_STALE) {
        return phrase_of("%s", choice_has_staleness(choice) ? "never stale" : "");
    }
    if (question == BEST_SERVICE) {
        return has_regions ? phrase_of("serves every %s", place) : phrase_of("keeps serving");
    }
    const enum access access = question == BEST_READS ? ACCESS_READ : ACCESS_WRITE;
    if (!choice_has_access(choice, access)) {
        return (struct phrase){""};
    }
    const char *noun = choice->setting.nouns[access].text;
    return has_regions ? phrase_of("fastest %ss in the slowest %s", noun, place) : phrase_of("fastest %ss", noun);
}

struct phrase best_label_of_both(const struct choice *choice) {
    const struct phrase *nouns = choice->setting.nouns;
    const struct phrase where = phrase_of(" in the slowest %s", choice_place_noun(&choice->setting));
    return phrase_of("fastest %ss and %ss%s", nouns[ACCESS_READ].text, nouns[ACCESS_WRITE].text,
                     choice->setting.region_count > 1 ? where.text : "");
}

struct phrase best_numbers(const struct choice *choice, uint64_t designs) {
    const bool are_all = choice->row_count > 1 && designs == (UINT64_C(1) << choice->row_count) - 1;
    if (designs == 0 || are_all) {
        return phrase_of("%s", designs == 0 ? "none" : "all");
    }
    struct phrase list = {""};
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if ((designs >> i & 1) != 0) {
            list = phrase_of("%s%s%u", list.text, list.text[0] != '\0' ? " " : "", i + 1);
        }
    }
    return list;
}

const char *choice_bare_name(const struct choice *choice, uint32_t row) {
    const char *name = choice->rows[row].name.text;
    const struct phrase number = phrase_of("%u. ", row + 1);
    return strncmp(name, number.text, strlen(number.text)) == 0 ? name + strlen(number.text) : name;
}

struct phrase choice_title(const struct choice *choice) {
    if (choice->finding.text[0] != '\0') {
        return choice->finding;
    }
    const struct phrase designs =
        choice->row_count == 1 ? choice->rows[0].name : phrase_of("%u designs", choice->row_count);
    if (choice->period_count > 2) {
        const uint32_t count = choice->period_count - 1, faults = choice_count_faults(choice);
        const char *others = faults == 0 ? "phases" : "faults and phases";
        return phrase_of("%s, normally and during %u %s", designs.text, count, faults == count ? "faults" : others);
    }
    if (choice->period_count == 2) {
        return phrase_of("%s, normally and %s", designs.text, choice->periods[1].during.text);
    }
    return phrase_of("%s, without a fault", designs.text);
}

/* The released headline names the designs that are best in every period. */
static void add_headline(const struct choice *choice, struct text *out) {
    for (enum best_question question = 0; question < BEST_QUESTIONS; question++) {
        const struct phrase label = best_label(choice, question);
        uint64_t designs = UINT64_MAX;
        const char *joint = "";
        if (label.text[0] == '\0') {
            continue;
        }
        for (uint32_t period = 0; period < choice->period_count && best_is_asked(question, period); period++) {
            designs &= best_designs(choice, question, period);
        }
        text_add(out, "%s%s: %s", out->length > 0 ? ". " : "", phrase_capital(label.text, NULL).text,
                 designs == 0 ? "none" : "");
        for (uint32_t i = 0; i < choice->row_count; i++) {
            if ((designs >> i & 1) != 0) {
                text_add(out, "%s“%s”", joint, choice->rows[i].name.text);
                joint = ", ";
            }
        }
    }
}

void best_put(const struct choice *choice, struct json_writer *json) {
    struct text headline = {0};
    text_add(&headline, "%s", choice->finding.text);
    if (headline.length == 0) {
        add_headline(choice, &headline);
    }
    json_put_string(json, "headline", headline.bytes);
    text_free(&headline);
    json_begin_object_lines(json, "best");
    for (enum best_question question = 0; question < BEST_QUESTIONS; question++) {
        if (is_of_feeds(question) && !choice_has_fan_out(choice)) {
            continue;
        }
        json_begin_array(json, question_names[question]);
        for (uint32_t period = 0; period < choice->period_count && best_is_asked(question, period); period++) {
            const uint64_t designs = best_designs(choice, question, period);
            json_begin_array(json, NULL);
            for (uint32_t i = 0; i < choice->row_count; i++) {
                if ((designs >> i & 1) != 0) {
                    json_put_count(json, NULL, i + 1);
                }
            }
            json_end(json);
        }
        json_end(json);
    }
    json_end(json);
}

bool best_lacks_evidence(const struct choice *choice, uint32_t period) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (!best_rules_out(row) && best_lacks_requests(choice, row, period) &&
            serves_those_who_ask(choice, row, period)) {
            return best_designs(choice, BEST_SERVICE, period) == 0;
        }
    }
    return false;
}
