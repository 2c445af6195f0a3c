#include "viz/pictures/slides.h"

#include "sim/base/memory.h"
#include "viz/charts/stage/stage_view.h"
#include "viz/charts/story_view.h"
#include "viz/charts/violation.h"
#include "viz/run/replay/playback.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MARGIN = 28, HEADING = 80, FOOT = 26, SEARCHED_TRANSITS = 110 };

struct slides {
    const struct run *run;
    const struct facts *facts;
    const struct stage_log *log;
    struct counterexample *violation;
    struct playback *playback;
    struct stage_script *script; /* NULL: the run has no stage */
};

/* All slides follow the key that the story is about. */
static struct stage_wish wish_of(const struct story *story, const struct counterexample *violation) {
    if (violation != NULL) {
        return (struct stage_wish){
            .violation = &violation->result, .evidence = &violation->evidence, .evidence_at = violation->at};
    }
    for (const struct story_line *it = story->lines; it < story->lines + story->count; it++) {
        if (it->has_key) {
            return (struct stage_wish){.has_key = true, .key = it->key};
        }
    }
    return (struct stage_wish){0};
}

struct slides *slides_new(const struct run *run, const struct facts *facts, const struct stage_log *log,
                          struct counterexample *violation) {
    struct slides *slides = memory_new(1, sizeof *slides);
    const struct stage_wish wish = wish_of(&facts->story, violation);
    const uint32_t system = stage_main_system(run);
    struct playback *playback = playback_new_with(run->scenario, run->options.tie_salt, false);
    *slides = (struct slides){run,      facts,
                              log,      violation,
                              playback, system != UINT32_MAX ? stage_script_new(run, facts, log, system, &wish) : NULL};
    return slides;
}

void slides_free(struct slides *slides) {
    stage_script_free(slides->script);
    playback_free(slides->playback);
    free(slides);
}

static double draw_words(const struct stage_view *view, struct rect area) {
    if (view->violation == NULL) {
        return fmax(story_draw_heading(view->canvas, area, view->facts, view->line, true), HEADING);
    }
    const double height = violation_draw_words(view->canvas, area, view->violation, false);
    story_draw_key(view->canvas, (struct rect){area.x, area.y + height + 10, area.width, 0}, view->facts, view->line);
    return height + 26;
}

void slides_draw(struct slides *slides, struct canvas *canvas, uint32_t index) {
    const struct facts *facts = slides->facts;
    assert(index < facts->story.count);
    const struct story_line *line = &facts->story.lines[index];
    playback_seek(slides->playback, line->at);
    struct moment *moment = playback_moment(slides->playback);
    struct stage *stage = slides->script != NULL ? playback_stage(slides->playback, moment, slides->script) : NULL;
    struct stage_view view = {
        .canvas = canvas, .facts = facts, .moment = moment, .stage = stage, .hides_routine = true, .line = line};
    if (slides->violation != NULL && counterexample_is_told_by(slides->violation, line)) {
        struct trace_slice *slice = playback_slice(slides->playback, line->at, 0, SEARCHED_TRANSITS);
        counterexample_find_message(slides->violation, slice);
        trace_slice_free(slice);
        view.violation = slides->violation;
    }
    struct rect area = {MARGIN, MARGIN - 8, canvas_width(canvas) - 2 * MARGIN, canvas_height(canvas) - MARGIN - FOOT};
    canvas_text_within(canvas, area.x + area.width, area.y + area.height + FOOT / 2.0 + 4, area.width, ANCHOR_END,
                       TYPE_AXIS, INK_FAINT,
                       phrase_of("%s · seed %llu", facts->title, (unsigned long long)facts->seed).text);
    const double time = fmin(timeline_height(facts), area.height * 0.24), words = draw_words(&view, area);
    timeline_draw(canvas, (struct rect){area.x, area.y + area.height - time, area.width, time}, facts, line->at);
    area = (struct rect){area.x, area.y + words, area.width, area.height - words - time - 6};
    if (stage != NULL) {
        stage_draw(&view, area);
    } else {
        cluster_view_draw(canvas, area, facts, moment);
        stage_draw_marks(&view, area);
    }
    stage_free(stage);
    moment_free(moment);
}

bool slides_write(struct slides *slides, enum theme theme, struct text *out, struct text *error) {
    const struct story *story = &slides->facts->story;
    if (story->count == 0) {
        text_add(error, "there are no slides, because the story of this run has no moment: %s\n", story->without_lines);
        return false;
    }
    struct canvas *canvas = canvas_new(CANVAS_PDF, SLIDE_WIDTH, SLIDE_HEIGHT, theme, slides->facts->title);
    canvas_hide_controls(canvas);
    for (uint32_t i = 0; i < story->count; i++) {
        if (i > 0) {
            canvas_turn_page(canvas);
        }
        slides_draw(slides, canvas, i);
    }
    const bool is_drawn = canvas_finish(canvas, out, error);
    canvas_free(canvas);
    return is_drawn;
}
