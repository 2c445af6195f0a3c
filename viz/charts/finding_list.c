#include "viz/charts/finding_list.h"

#include <math.h>

enum { LINE = 18, GAP = 12, LEAST_FOR_COLUMNS = 640, MOST_MEMBERS_WIDTH = 130 };

struct columns {
    double name, members; /* widths, with their gaps; 0: they stand on a line above the sentence */
};

enum ink finding_ink(enum finding_level level) {
    if (level == FINDING_NOTE) {
        return INK_FAINT;
    }
    return level == FINDING_FAILURE ? INK_VERMILION : INK_ORANGE;
}

struct phrase finding_list_names(const struct findings *findings) {
    struct phrase names = {""};
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.level != FINDING_NOTE && (it == findings->items || it[-1].fact.kind != it->fact.kind)) {
            names =
                phrase_of("%s%s%s", names.text, names.text[0] != '\0' ? ", " : "", finding_kinds[it->fact.kind].name);
        }
    }
    return names;
}

static struct phrase name_of(const struct run_finding *finding) {
    return phrase_capital(finding_level_names[finding->fact.level], NULL);
}

/* Many names would not be read, so they are only counted. */
static struct phrase members_of(const struct listed_findings *list, const struct finding_group *group) {
    enum { MOST_NAMED = 6 };
    if (list->names == NULL || group->count == list->pool_count) {
        return finding_group_members(group, list->pool_count);
    }
    if (group->count > MOST_NAMED) {
        return phrase_of("%u designs", group->count);
    }
    struct phrase names = {""};
    for (uint32_t i = 0; i < group->count; i++) {
        names = phrase_of("%s%s%s", names.text, i > 0 ? " · " : "", list->names[group->members[i]]);
    }
    return names;
}

static struct columns find_columns(struct canvas *canvas, const struct listed_findings *list, uint32_t count) {
    struct columns columns = {0, 0};
    for (const struct finding_group *it = list->groups->items; it < list->groups->items + count; it++) {
        const double members = canvas_measure(canvas, TYPE_STRONG, members_of(list, it).text);
        columns.name = fmax(columns.name, canvas_measure(canvas, TYPE_STRONG, name_of(&it->finding).text) + GAP);
        if (list->names == NULL && members > 0 && members <= MOST_MEMBERS_WIDTH) {
            columns.members = fmax(columns.members, members + GAP);
        }
    }
    return columns;
}

/* Returns its height, or 0 if the area is too low for it. */
static double draw_group(struct canvas *canvas, struct rect area, const struct listed_findings *list,
                         const struct finding_group *group, struct columns columns) {
    const struct phrase members = members_of(list, group);
    const bool has_column = canvas_measure(canvas, TYPE_STRONG, members.text) < columns.members;
    const double indent = columns.name + columns.members, above = columns.name > 0 ? 0 : LINE;
    struct text sentence = {0};
    if (!has_column && members.text[0] != '\0') {
        text_add(&sentence, "%s: ", members.text);
    }
    finding_add_sentence(&group->finding, group->runs, &sentence);
    const uint32_t lines = canvas_paragraph_lines(canvas, area.width - indent, TYPE_BODY, sentence.bytes);
    const double height = above + lines * LINE, y = area.y + LINE / 2.0;
    if (height <= area.height && !list->only_measures) {
        if (above > 0 || group == list->groups->items || !finding_shares_entry(&group[-1].finding, &group->finding)) {
            canvas_text_within(canvas, area.x, y, area.width, ANCHOR_START, TYPE_STRONG,
                               finding_ink(group->finding.fact.level), name_of(&group->finding).text);
        }
        if (has_column && members.text[0] != '\0') {
            canvas_text(canvas, area.x + columns.name, y, ANCHOR_START, TYPE_STRONG, INK_TEXT, members.text);
        }
        canvas_paragraph(canvas, area.x + indent, y + above, area.width - indent, LINE, lines, TYPE_BODY,
                         group->finding.fact.level == FINDING_NOTE ? INK_FAINT : INK_TEXT, sentence.bytes);
    }
    text_free(&sentence);
    return height <= area.height ? height : 0;
}

static void name_rest(struct canvas *canvas, struct rect area, const struct finding_group *rest, uint32_t count,
                      bool is_all) {
    struct phrase words = phrase_of(is_all ? "%u finding%s" : "and %u more finding%s", count, count == 1 ? "" : "s");
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || rest[i].finding.fact.kind != rest[i - 1].finding.fact.kind) {
            words = phrase_of("%s%s %s", words.text, i == 0 ? ":" : ",", finding_kinds[rest[i].finding.fact.kind].name);
        }
    }
    canvas_text_within(canvas, area.x, area.y + LINE / 2.0, area.width, ANCHOR_START, TYPE_BODY,
                       finding_ink(rest->finding.fact.level), words.text);
}

double finding_list_draw(struct canvas *canvas, struct rect area, struct listed_findings list) {
    const struct finding_group *groups = list.groups->items;
    uint32_t first = 0;
    while (list.skips_violations && first < list.groups->count && groups[first].finding.fact.kind == FINDING_VIOLATED) {
        first++;
    }
    uint32_t count = first;
    while (count < list.groups->count && (list.has_notes || groups[count].finding.fact.level != FINDING_NOTE)) {
        count++;
    }
    const struct columns columns =
        area.width >= LEAST_FOR_COLUMNS ? find_columns(canvas, &list, count) : (struct columns){0, 0};
    double used = 0;
    for (uint32_t i = first; i < count && area.height - used >= LINE; i++) {
        const double kept = i + 1 < count ? LINE : 0; /* for the number of the rest */
        const struct rect room = {area.x, area.y + used, area.width, area.height - used - kept};
        const double height = draw_group(canvas, room, &list, &groups[i], columns);
        if (height == 0) {
            if (!list.only_measures) {
                name_rest(canvas, room, &groups[i], count - i, i == first);
            }
            return used + LINE;
        }
        used += height;
    }
    return used;
}
