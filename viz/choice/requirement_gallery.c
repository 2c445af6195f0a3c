/* The first tasks run the cases, in rounds of seeds. When all are taken, one more task for each cell explains it. */
#include "viz/choice/requirement_gallery.h"

#include "sim/base/memory.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "sim/study/requirements/runs.h"
#include "viz/canvas/paragraph.h"
#include "viz/choice/requirement_picture.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { MARGIN = 22, TOP = 12 };

struct survey {
    struct scenario *designs[DESIGNS_MOST];
    uint32_t design_count;
    struct requirement_runs runs;
    uint64_t taken_runs;
    struct requirement_table *table;
    struct phrase trouble; /* why there is no table; "": there will be one */
};

static bool has_table(const struct survey *survey) {
    return survey->trouble.text[0] == '\0' && survey->taken_runs == survey->runs.count;
}

/* ---- Runs ---- */

static uint64_t task_count(void *context) {
    const struct survey *survey = context;
    return survey->runs.count + (has_table(survey) ? (uint64_t)survey->design_count * survey->table->column_count : 0);
}

static uint32_t row_of_cell(const struct survey *survey, uint64_t task) {
    assert(has_table(survey) && task >= survey->runs.count);
    return (uint32_t)((task - survey->runs.count) / survey->table->column_count);
}

static struct case_result *result_of_cell(const struct survey *survey, uint64_t task) {
    const struct requirement_row *row = &survey->table->rows[row_of_cell(survey, task)];
    return &row->cells[(task - survey->runs.count) % survey->table->column_count].worst;
}

static void run(void *context, uint64_t task, struct text *out) {
    const struct survey *survey = context;
    if (task < survey->runs.count) {
        const struct requirement_run *it = &survey->runs.items[task];
        case_results_run(survey->designs[it->row], &it->which, it->seed, out);
        return;
    }
    struct case_result result = *result_of_cell(survey, task);
    case_results_explain(survey->designs[row_of_cell(survey, task)], &result);
    text_add_bytes(out, (const char *)&result.reason, sizeof result.reason);
}

/* A table without some case could pass a design that fails it, so a crash leaves none. */
static void take(void *context, uint64_t task, const char *bytes, size_t length) {
    struct survey *survey = context;
    if (task >= survey->runs.count) {
        if (length == sizeof(struct phrase)) {
            memcpy(&result_of_cell(survey, task)->reason, bytes, length);
        }
        return;
    }
    const struct requirement_run *it = &survey->runs.items[task];
    survey->taken_runs++;
    if (length == 0) {
        survey->trouble = phrase_of("a run of the case %s has crashed", it->which.name);
    } else {
        requirement_table_add(survey->table, it->row, bytes, length);
    }
    if (has_table(survey) && !requirement_runs_extend(&survey->runs, survey->table)) {
        requirement_table_finish(survey->table);
    }
}

/* ---- The picture ---- */

static struct phrase headline_of(const struct survey *survey) {
    if (survey->trouble.text[0] != '\0') {
        return phrase_of("There is no table of requirements: %s", survey->trouble.text);
    }
    return has_table(survey)
               ? survey->table->headline
               : phrase_of("Requirements: %s of %s runs are done", phrase_count((double)survey->taken_runs).text,
                           phrase_count((double)survey->runs.count).text);
}

static double height(void *context, struct canvas *canvas) {
    const struct survey *survey = context;
    if (has_table(survey)) {
        return requirement_picture_draw(canvas, survey->table);
    }
    const struct rect area = {MARGIN, TOP, canvas_width(canvas) - 2 * MARGIN, 0};
    return 2 * TOP +
           paragraph_draw(canvas, area,
                          (struct paragraph){headline_of(survey).text, TYPE_STRONG, INK_FAINT, UINT32_MAX, false});
}

static void draw(void *context, struct canvas *canvas) {
    height(context, canvas);
}

static void describe(void *context, const struct canvas_target *target, struct text *words) {
    assert(target == NULL);
    text_add(words, "%s", headline_of(context).text);
}

static void free_survey(void *context) {
    struct survey *survey = context;
    if (survey->table != NULL) {
        requirement_table_free(survey->table);
    }
    derive_free_designs(survey->designs, survey->design_count);
    free(survey->runs.items);
    free(survey);
}

const struct requirement_table *requirement_gallery_table(struct gallery gallery) {
    const struct survey *survey = gallery.state;
    return has_table(survey) ? survey->table : NULL;
}

struct gallery requirement_gallery_open(const char *path, const char *text, const struct scenario_options *reading) {
    static const struct gallery_kind kind = {.task_count = task_count,
                                             .run = run,
                                             .take = take,
                                             .height = height,
                                             .draw = draw,
                                             .describe = describe,
                                             .free = free_survey};
    struct survey *survey = memory_new(1, sizeof *survey);
    struct scenario *first = scenario_parse(text, strlen(text), path, reading, NULL);
    if (first != NULL && cases_has_requirements(first)) {
        survey->design_count = derive_each_design(first, survey->designs, NULL);
    }
    scenario_free(first);
    if (survey->design_count == 0) {
        free_survey(survey);
        return (struct gallery){0};
    }
    const char *refusal = requirement_table_refusal(survey->designs, survey->design_count);
    if (refusal != NULL) {
        survey->trouble = phrase_of("%s", refusal);
    } else {
        survey->runs = requirement_runs_list(survey->designs, survey->design_count,
                                             reading->has_seed ? reading->seed : 1, reading->has_seed ? 1 : 0);
        survey->table = requirement_table_new(survey->designs, survey->design_count);
    }
    return (struct gallery){&kind, survey};
}
