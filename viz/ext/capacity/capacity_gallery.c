/* The capacity of each design without its faults, as a gallery. It is what `spacelike capacity --set faults=null`
 * finds. */
#include "sim/analysis/load/load_dial.h"
#include "sim/base/memory.h"
#include "sim/ext/capacity/study/ranges.h"
#include "sim/report/design/load_words.h"
#include "sim/report/design/simulated.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "viz/canvas/paragraph.h"
#include "viz/gallery/additions.h"
#include "viz/widgets/widgets.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { SEEDS = 20, MARGIN = 22, GAP = 8, ROW = 26, NAMES = 230, BAR = 220, NARROW = 700, ONE_LINE_FROM = 760 };

/* It has no pointers, so it can travel between processes. */
struct found_capacity {
    double load; /* 0: no limit was found */
    struct phrase figure, reason;
};

struct searches {
    struct scenario *designs[DESIGNS_MOST];
    struct found_capacity found[DESIGNS_MOST];
    uint32_t count;
    struct capacity_options options;
    bool has_fits; /* some design has our processor costs */
    bool is_wanted;
};

static const char *const no_faults[] = {"faults=null"};

/* ---- Searches ---- */

static uint64_t task_count(void *context) {
    const struct searches *searches = context;
    return searches->is_wanted ? searches->count : 0;
}

static struct found_capacity words_of(const struct capacity *capacity) {
    const struct phrase limit = capacity_limit_words(capacity);
    char load[48], own[48];
    load_dial_print(capacity->counts_clients, capacity->load, load, sizeof load);
    load_dial_print(capacity->counts_clients, capacity->own, own, sizeof own);
    if (capacity->outcome == CAPACITY_UNLIMITED) {
        return (struct found_capacity){0, phrase_of("at least %s", load), {"a run cannot afford a higher load"}};
    }
    const struct phrase reason = limit.text[0] != '\0' ? phrase_of("fills first: %s", limit.text)
                                                       : phrase_of("fails: %s", capacity->failure.bytes);
    if (capacity->outcome == CAPACITY_NONE) {
        return (struct found_capacity){0, {"none"}, reason};
    }
    return (struct found_capacity){capacity->load, phrase_of("%s", load),
                                   phrase_of("%s; the scenario has %s", reason.text, own)};
}

static void run(void *context, uint64_t task, struct text *out) {
    const struct searches *searches = context;
    struct found_capacity found = {0, {"no limit"}, {"its machines are infinitely fast"}};
    struct capacity capacity = {0};
    struct text errors = {0};
    if (capacity_has_costs(searches->designs[task])) {
        found = capacity_find(searches->designs[task], &searches->options, &capacity, &errors)
                    ? words_of(&capacity)
                    : (struct found_capacity){0, {"not known"}, phrase_of("%s", errors.length > 0 ? errors.bytes : "")};
        found.reason.text[strcspn(found.reason.text, "\n")] = '\0';
    }
    text_add_bytes(out, (const char *)&found, sizeof found);
    capacity_free(&capacity);
    text_free(&errors);
}

static void take(void *context, uint64_t task, const char *bytes, size_t length) {
    struct searches *searches = context;
    searches->found[task] = (struct found_capacity){0, {"not known"}, {"the search has crashed"}};
    if (length == sizeof searches->found[task]) {
        memcpy(&searches->found[task], bytes, length);
    }
}

/* ---- The picture ---- */

static struct phrase name_of(const struct scenario *design) {
    return design->designs.count > 0 ? phrase_of("%s", designs_chosen_name(design)) : simulated_kind(design);
}

/* Returns its height. */
static double draw_row(struct canvas *canvas, const struct searches *searches, uint32_t index, struct rect line) {
    const struct found_capacity *found = &searches->found[index];
    const double names = fmin(NAMES, line.width * 0.45);
    const struct rect bar = {line.x + names, line.y, fmin(BAR, line.width - names), ROW - 5};
    double most = 0;
    for (uint32_t i = 0; i < searches->count; i++) {
        most = fmax(most, searches->found[i].load);
    }
    const double name = paragraph_draw(
        canvas, (struct rect){line.x, line.y + 2, names - GAP, 0},
        (struct paragraph){name_of(searches->designs[index]).text, TYPE_STRONG, INK_TEXT, UINT32_MAX, false});
    canvas_rounded(canvas, bar, 4, pen_fill(INK_AREA, 1));
    if (found->load > 0) {
        canvas_rounded(canvas, (struct rect){bar.x, bar.y, fmax(bar.width * found->load / most, 1.5), bar.height}, 4,
                       pen_fill(INK_GREEN, 0.35));
    }
    canvas_text(canvas, bar.x + 6, bar.y + bar.height / 2, ANCHOR_START, TYPE_SMALL_STRONG, INK_TEXT,
                found->figure.text);
    const double left = line.width >= ONE_LINE_FROM ? names + bar.width + GAP : names;
    const double top = line.width >= ONE_LINE_FROM ? 2 : ROW - 2;
    const double reason =
        paragraph_draw(canvas, (struct rect){line.x + left, line.y + top, line.width - left, 0},
                       (struct paragraph){found->reason.text, TYPE_BODY, INK_FAINT, UINT32_MAX, false});
    return fmax(fmax(name, top + reason) + 4, ROW);
}

static double height(void *context, struct canvas *canvas) {
    const struct searches *searches = context;
    const double margin = canvas_width(canvas) < NARROW ? GAP : MARGIN; /* as above it */
    struct rect line = {margin, 0, canvas_width(canvas) - 2 * margin, 0};
    if (!searches->is_wanted) {
        link_draw(canvas, (struct point){line.x, ROW / 2.0}, ANCHOR_START, "Find the capacity (it can take minutes)",
                  (struct widget_action){.words = "Find the capacity"});
        return ROW + GAP;
    }
    line.y += GAP + paragraph_draw(canvas, line,
                                   (struct paragraph){"Capacity, without faults", TYPE_TITLE, INK_TEXT, 2, false});
    for (uint32_t i = 0; i < searches->count; i++) {
        line.y += draw_row(canvas, searches, i, line);
    }
    const struct phrase note = phrase_of(
        "The highest load at which the expectations hold and no backlog grows.%s",
        searches->has_fits ? " The processor costs are estimates, and your software can differ severalfold." : "");
    return line.y + MARGIN +
           paragraph_draw(canvas, line, (struct paragraph){note.text, TYPE_AXIS, INK_FAINT, UINT32_MAX, false});
}

static void draw(void *context, struct canvas *canvas) {
    height(context, canvas);
}

static void describe(void *context, const struct canvas_target *target, struct text *words) {
    const struct searches *searches = context;
    if (target != NULL) {
        text_add(words, "%s", target->words);
        return;
    }
    for (uint32_t i = 0; i < searches->count && searches->is_wanted; i++) {
        text_add(words, "%s%s %s", i == 0 ? "Capacity: " : "; ", name_of(searches->designs[i]).text,
                 searches->found[i].figure.text);
    }
}

static enum gallery_action click(void *context, const struct canvas_target *target, struct text *scenario) {
    struct searches *searches = context;
    (void)target, (void)scenario;
    searches->is_wanted = true;
    return GALLERY_REDRAW;
}

static void free_searches(void *context) {
    struct searches *searches = context;
    derive_free_designs(searches->designs, searches->count);
    free(searches);
}

static struct gallery open_capacities(const char *path, const char *text, const struct scenario_options *reading,
                                      bool has_workers) {
    static const struct gallery_kind kind = {task_count, run, take, height, draw, describe, click, free_searches};
    struct searches *searches = memory_new(1, sizeof *searches);
    struct scenario_options healthy = *reading;
    healthy.sets = no_faults;
    healthy.set_count = 1;
    struct scenario *first = scenario_parse(text, strlen(text), path, &healthy, NULL);
    searches->count = first != NULL ? derive_each_design(first, searches->designs, NULL) : 0;
    scenario_free(first);
    searches->options = (struct capacity_options){.models = reading->models,
                                                  .first_seed = reading->has_seed ? reading->seed : 1,
                                                  .seed_count = reading->has_seed ? 1 : SEEDS,
                                                  .may_stop_early = true,
                                                  .skips_next = true};
    searches->is_wanted = has_workers;
    bool has_costs = false;
    for (uint32_t i = 0; i < searches->count; i++) {
        const struct scenario *design = searches->designs[i];
        searches->found[i].figure = phrase_of("searching…");
        searches->has_fits = searches->has_fits || machine_has_fitted_costs(design);
        searches->is_wanted = searches->is_wanted && !capacity_needs_whole_runs(design);
        has_costs = has_costs || capacity_has_costs(design);
    }
    if (!has_costs) {
        free_searches(searches);
        return (struct gallery){0};
    }
    return (struct gallery){&kind, searches};
}

const struct gallery_addition gallery_of_capacities = {.open = open_capacities};
