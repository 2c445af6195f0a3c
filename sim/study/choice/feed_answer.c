#include "sim/study/choice/feed_answer.h"

#include "sim/study/choice/best.h"
#include "sim/study/choice/fan_out_rows.h"
#include "sim/study/choice/words.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED = 3, FEW_POSTS = 30 }; /* the count of fewer posts varies by a fifth or more */

static const double same_share = 0.02; /* figures that differ less are the same, as in choice_is_faster */
static const double same_time_share = 0.1;

bool choice_is_of_feeds(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice->rows[i].feed.fanout.text[0] == '\0') {
            return false;
        }
    }
    return choice->row_count > 0;
}

static bool has_fanout(const struct choice_row *row, const char *fanout) {
    return text_is_same(row->feed.fanout.text, fanout);
}

/* NULL: there is none. */
static const struct choice_row *find_fanout(const struct choice *choice, const char *fanout) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (has_fanout(&choice->rows[i], fanout)) {
            return &choice->rows[i];
        }
    }
    return NULL;
}

/* A name of several words is quoted, so that it stands out in a sentence. */
static struct phrase name_of(const struct choice *choice, uint32_t row) {
    const char *name = choice_bare_name(choice, row);
    return strchr(name, ' ') != NULL ? phrase_of("“%s”", name) : phrase_of("%s", name);
}

struct phrase feed_names(const struct choice *choice, uint64_t designs) {
    if (__builtin_popcountll(designs) > MOST_NAMED) {
        return phrase_of("%d designs", __builtin_popcountll(designs));
    }
    struct phrase list = {""};
    for (uint64_t left = designs; left != 0; left &= left - 1) {
        const char *joint = (left & (left - 1)) == 0 ? " and " : ", ";
        list = phrase_of("%s%s%s", list.text, left == designs ? "" : joint,
                         name_of(choice, (uint32_t)__builtin_ctzll(left)).text);
    }
    return list;
}

/* ---- The headline ---- */

/* The row among `designs` with the least figure; `row_count`: none has one. */
static uint32_t find_least(const struct choice *choice, uint64_t designs, enum fan_out_line line) {
    uint32_t best = choice->row_count;
    double least = (double)INFINITY;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const double figure = fan_out_figure(choice, &choice->rows[i], line);
        if ((designs >> i & 1) != 0 && figure < least) {
            least = figure;
            best = i;
        }
    }
    return best;
}

/* Those among `designs` whose work is that of `row`. */
static uint64_t find_equals(const struct choice *choice, uint64_t designs, uint32_t row) {
    const double own = fan_out_figure(choice, &choice->rows[row], LINE_WORK);
    uint64_t equals = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const double difference = fabs(fan_out_figure(choice, &choice->rows[i], LINE_WORK) - own);
        equals |= (uint64_t)(difference <= same_share * own) << i;
    }
    return equals & designs;
}

/* How the pages of the `winners` compare with the fastest of the other designs. */
static struct phrase compare_pages(const struct choice *choice, uint64_t winners) {
    uint64_t rivals = ~winners & ~best_ruled_out(choice);
    for (uint32_t i = 0; i < choice->row_count; i++) {
        rivals &= ~((uint64_t)choice->rows[i].fan_out.is_slowest_late << i);
    }
    const uint32_t own = find_least(choice, winners, LINE_PAGE_TIME);
    const uint32_t rival = find_least(choice, rivals, LINE_PAGE_TIME);
    if (own == choice->row_count || rival == choice->row_count) {
        return (struct phrase){""};
    }
    const double own_s = fan_out_figure(choice, &choice->rows[own], LINE_PAGE_TIME);
    const double rival_s = fan_out_figure(choice, &choice->rows[rival], LINE_PAGE_TIME);
    const char *whose = __builtin_popcountll(winners) == 1 ? "its" : "their";
    const struct phrase name = name_of(choice, rival);
    if (own_s > (1 + same_time_share) * rival_s) {
        return phrase_of(", but a page can take %s, against %s with %s", choice_time(own_s).text,
                         choice_time(rival_s).text, name.text);
    }
    if (rival_s > (1 + same_time_share) * own_s) {
        return phrase_of(", and %s pages are the fastest", whose);
    }
    return phrase_of(", and %s pages are as fast as with %s", whose, name.text);
}

/* What qualifies the least work: posts that the runs lack, or else the pages. */
static struct phrase qualify(const struct choice *choice, uint64_t winners) {
    const struct choice_row *row = &choice->rows[__builtin_ctzll(winners)];
    if (isnan(row->fan_out.writes)) {
        return phrase_of(", but nobody has posted");
    }
    return compare_pages(choice, winners);
}

static struct phrase describe_only(const struct choice *choice) {
    const struct choice_row *row = &choice->rows[0];
    const char *subject = has_fanout(row, "rates") ? "fan-out by rates" : row->feed.fanout.text;
    if (isnan(row->fan_out.writes) || isnan(row->fan_out.reads)) {
        return phrase_of("%s needs both posts and loads to show its trade-off", subject);
    }
    return phrase_of("%s writes %s timelines for a post, and reads %s items for a page", subject,
                     fan_out_value(choice, row, LINE_WRITES).text, fan_out_value(choice, row, LINE_READS).text);
}

static struct phrase find_headline(const struct choice *choice) {
    uint32_t runs = UINT32_MAX;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        runs = choice->rows[i].runs < runs ? choice->rows[i].runs : runs;
    }
    if (runs == 0) {
        return phrase_of("Push, pull or both? The first runs have not ended yet");
    }
    if (choice->row_count == 1) {
        return describe_only(choice);
    }
    if (best_lacks_celebrities(choice)) {
        return phrase_of("No design can be recommended, because no celebrity has posted");
    }
    const uint64_t best = best_designs(choice, BEST_WORK, NORMAL_PERIOD);
    const uint32_t least = find_least(choice, best, LINE_WORK);
    if (least == choice->row_count) {
        return phrase_of("No design can be recommended: each is ruled out, or has not finished its work");
    }
    const uint64_t winners = find_equals(choice, best, least);
    const struct phrase names = feed_names(choice, winners);
    const bool is_one = __builtin_popcountll(winners) == 1;
    if ((uint32_t)__builtin_popcountll(winners) == choice->row_count) {
        return phrase_of("%s do the same work here", names.text);
    }
    if (winners != best) {
        return phrase_of("%s did the least work, but with %u seed%s, %s lead over %s may be chance", names.text, runs,
                         runs == 1 ? "" : "s", is_one ? "its" : "their", feed_names(choice, best & ~winners).text);
    }
    const uint32_t idlest = find_least(choice, UINT64_MAX, LINE_WORK);
    if (find_equals(choice, winners, idlest) == 0) {
        const char *reason = best_rules_out(&choice->rows[idlest]) ? "is ruled out" : "has not finished its work";
        return phrase_of("%s %s, so %s %s the least work here", name_of(choice, idlest).text, reason, names.text,
                         is_one ? "does" : "do");
    }
    return phrase_of("%s %s the least work %s%s", names.text, is_one ? "does" : "do", runs == 1 ? "in one run" : "here",
                     qualify(choice, winners).text);
}

struct phrase feed_headline(const struct choice *choice) {
    assert(choice_is_of_feeds(choice));
    return phrase_capital(find_headline(choice).text, NULL);
}

/* ---- Why ---- */

static struct phrase hybrid_reason(const struct choice_row *row) {
    const double fetched = row->feed.fetched_authors;
    if (fetched == 0) {
        return phrase_of("Hybrid is the same as push here, because nobody has %s followers.",
                         phrase_count(row->threshold).text);
    }
    if (fetched >= row->feed.users) {
        return phrase_of("Hybrid fetches all posts here, because everybody has %s followers.",
                         phrase_count(row->threshold).text);
    }
    if (fetched == row->feed.celebrities && fetched > 1) {
        return phrase_of("Hybrid pushes ordinary posts, and fetches those of the %s celebrities.",
                         phrase_count(fetched).text);
    }
    if (fetched == 1) {
        return phrase_of("Hybrid pushes all posts but those of the most popular author.");
    }
    return phrase_of("Hybrid pushes all posts but those of the %s most popular authors.", phrase_count(fetched).text);
}

struct phrase feed_reasons(const struct choice *choice) {
    const struct choice_row *hybrid = find_fanout(choice, "hybrid");
    struct phrase more = {""};
    if (hybrid != NULL) {
        more = hybrid_reason(hybrid);
    }
    for (uint32_t i = 0; i < choice->row_count && hybrid != NULL; i++) {
        const struct choice_row *row = &choice->rows[i];
        if (has_fanout(row, "hybrid") && row->feed.fetched_authors != hybrid->feed.fetched_authors) {
            more = phrase_of("Hybrid pushes ordinary posts, and fetches those of popular authors.");
        }
    }
    return phrase_of("Push pays when someone posts. Pull pays when someone reads.%s%s", hybrid != NULL ? " " : "",
                     more.text);
}

struct phrase feed_rule(const struct choice_row *row) {
    if (has_fanout(row, "rates")) {
        return phrase_of("copies a post only to followers who read often");
    }
    if (row->feed.fetched_authors == 0) {
        return phrase_of("copies each post to every follower’s timeline");
    }
    if (row->feed.fetched_authors >= row->feed.users) {
        return phrase_of("asks every followed author, for each page");
    }
    return phrase_of("copies posts below %s followers, asks the rest", phrase_count(row->threshold).text);
}

struct phrase feed_conditions(const struct choice *choice) {
    const struct choice_row *first = &choice->rows[0];
    const double famous = first->fan_out.groups[FAN_OUT_CELEBRITIES].posts;
    const double others = first->fan_out.groups[FAN_OUT_OTHERS].posts;
    struct phrase posts = {""};
    if (first->runs > 0 && first->feed.celebrities > 0) {
        posts = phrase_of(" · %s post%s by celebrities and %s by others%s", phrase_count(famous).text,
                          famous == 1 ? "" : "s", phrase_count(others).text,
                          famous < FEW_POSTS ? ", so the cost of pushing is rough" : "");
    } else if (first->runs > 0) {
        posts = phrase_of(" · %s post%s%s", phrase_count(others).text, others == 1 ? "" : "s",
                          others < FEW_POSTS ? ", so the cost of pushing is rough" : "");
    }
    return phrase_of("%s%s", choice_conditions(choice).text, posts.text);
}

/* ---- The strip ---- */

static uint64_t find_competitors(const struct choice *choice) {
    uint64_t designs = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct choice_row *row = &choice->rows[i];
        const bool has_figures = isfinite(row->fan_out.writes + row->fan_out.reads) && !row->fan_out.is_slowest_late;
        designs |= (uint64_t)(has_figures && !best_rules_out(row)) << i;
    }
    return designs;
}

static double work_at(const struct choice_row *row, double loads) {
    return row->fan_out.writes + loads * row->fan_out.reads;
}

static uint64_t find_twins(const struct choice *choice, uint64_t designs, const struct fan_out_figures *own) {
    const double tiny = 0.001; /* reads count a thousand times at the strip's end */
    uint64_t twins = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct fan_out_figures *other = &choice->rows[i].fan_out;
        const bool writes_alike = fabs(other->writes - own->writes) <= same_share * own->writes;
        const bool reads_alike = fabs(other->reads - own->reads) <= tiny * own->reads;
        twins |= (uint64_t)(writes_alike && reads_alike) << i;
    }
    return twins & designs;
}

/* The row with the fewest items just above this number of loads. */
static uint32_t find_cheapest(const struct choice *choice, uint64_t designs, double loads) {
    const double above = loads * (1 + 1e-9);
    uint32_t best = (uint32_t)__builtin_ctzll(designs);
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if ((designs >> i & 1) != 0 && work_at(&choice->rows[i], above) < work_at(&choice->rows[best], above)) {
            best = i;
        }
    }
    return best;
}

/* Where one of `rivals`, which reads less, takes over. */
static double find_border(const struct choice *choice, uint64_t rivals, const struct fan_out_figures *own) {
    double border = (double)INFINITY;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct fan_out_figures *other = &choice->rows[i].fan_out;
        if ((rivals >> i & 1) != 0 && other->reads < own->reads) {
            border = fmin(border, (other->writes - own->writes) / (own->reads - other->reads));
        }
    }
    return border;
}

struct feed_strip feed_strip_of(const struct choice *choice) {
    struct feed_strip strip = {.low = 1, .high = 1000, .own = choice->rows[0].feed.loads_per_post};
    uint64_t left = find_competitors(choice);
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (fabs(row->feed.loads_per_post - strip.own) > same_share * strip.own) {
            strip.own = (double)NAN;
        }
        if (row->feed.users != choice->rows[0].feed.users) {
            return strip;
        }
    }
    while (strip.own < strip.low && strip.low > 1e-6) {
        strip.low /= 10;
    }
    while (strip.own > strip.high && strip.high < 1e9) {
        strip.high *= 10;
    }
    double from = __builtin_popcountll(left) > 1 ? strip.low : strip.high;
    while (from < strip.high) {
        assert(left != 0 && strip.count < DESIGNS_MOST);
        const struct fan_out_figures *own = &choice->rows[find_cheapest(choice, left, from)].fan_out;
        const uint64_t twins = find_twins(choice, left, own);
        left &= ~twins;
        const double until = fmax(from, fmin(find_border(choice, left, own), strip.high));
        strip.stretches[strip.count++] = (struct feed_stretch){from, until, twins};
        from = until;
    }
    return strip;
}

/* Two digits are more than the posts of a few runs can tell. */
static struct phrase about(double loads) {
    return phrase_of("about %s", phrase_count(strtod(phrase_of("%.2g", loads).text, NULL)).text);
}

struct phrase feed_stretch_words(const struct feed_strip *strip, uint32_t index) {
    assert(index < strip->count);
    const struct feed_stretch *it = &strip->stretches[index];
    if (strip->count == 1) {
        return phrase_of("from %s to %s", phrase_count(it->from).text, phrase_count(it->until).text);
    }
    if (index == 0) {
        return phrase_of("below %s", about(it->until).text);
    }
    if (index + 1 == strip->count) {
        return phrase_of("above %s", about(it->from).text);
    }
    return phrase_of("from %s to %s", about(it->from).text, about(it->until).text);
}

struct phrase feed_strip_method(const struct choice *choice) {
    const bool adapts = find_fanout(choice, "rates") != NULL || fan_out_label(choice, LINE_HITS) != NULL;
    return phrase_of("calculated from the first two rows%s", adapts ? ", which here change with the mix" : "");
}

void feed_strip_add_words(const struct choice *choice, struct text *out) {
    const struct feed_strip strip = feed_strip_of(choice);
    for (uint32_t i = 0; i < strip.count; i++) {
        text_add(out, "%s%s %s%s", i == 0 ? "Fewest reads and writes: " : "; ",
                 feed_names(choice, strip.stretches[i].designs).text, feed_stretch_words(&strip, i).text,
                 i == 0 ? " page loads for each post" : "");
    }
    if (strip.count > 0) {
        text_add(out, " (%s).", feed_strip_method(choice).text);
    }
    if (strip.count > 0 && !isnan(strip.own)) {
        text_add(out, " Your users load %s pages for each post.", phrase_count(strip.own).text);
    }
}
