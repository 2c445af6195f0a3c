#include "viz/ext/workbench/board.h"

#include "sim/analysis/service/table.h"
#include "sim/report/findings/finding_list.h"
#include "sim/report/goals.h"
#include "viz/board/note.h"
#include "viz/ext/workbench/boxes.h"
#include "viz/ext/workbench/follow.h"
#include "viz/ext/workbench/lanes.h"
#include "viz/ext/workbench/step_times.h"
#include "viz/run/replay/pace.h"

#include <assert.h>

struct board board_of(const struct run *run, const struct facts *facts, const struct readings *readings) {
    struct board board = {.run = run, .facts = facts, .readings = readings, .course = table_time_series(run)};
    board.sentence = sentence_with_notes(run, facts->report, readings, &board.course);
    return board;
}

/* The time over which the sentence and the goals are measured, unless they name another. */
static struct phrase span_words(const struct board *board) {
    const struct scenario *scenario = board->run->scenario;
    return phrase_span(scenario->warmup, board->run->ended);
}

static void put_sentence(const struct board *board, struct json_writer *json) {
    json_begin_object(json, "sentence");
    sentence_put(&board->sentence, json);
    json_put_string(json, "span", span_words(board).text);
    json_put_bool(json, "can_follow", follow_is_possible(board->run, &board->course));
    json_end(json);
}

static void put_findings(const struct board *board, struct json_writer *json) {
    const struct findings *findings = board->facts->findings;
    assert(findings != NULL);
    json_put_string(json, "verdict",
                    findings_verdict(result_verdict(board->run->result), findings_count_warnings(findings)).text);
    findings_put(findings, json);
}

static void put_pace(const struct facts *facts, struct json_writer *json) {
    const struct pace pace = pace_of(facts);
    json_put_seconds(json, "duration", facts->duration);
    json_put_string(json, "length", phrase_clock(facts->duration).text);
    json_put_seconds(json, "begins", pace.begins);
    json_put_seconds(json, "opening", pace.opening);
    json_begin_array(json, "pace");
    for (uint32_t i = 0; i < pace.count; i++) {
        json_begin_object(json, NULL);
        json_put_seconds(json, "from", pace.parts[i].from);
        json_put_seconds(json, "to", pace.parts[i].until);
        json_put_number(json, "speed", pace.parts[i].speed);
        json_end(json);
    }
    json_end(json);
}

void board_put_run(const struct board *board, const struct run_outcome *now, const struct run_outcome *before,
                   struct json_writer *json) {
    json_begin_object(json, NULL);
    put_sentence(board, json);
    put_findings(board, json);
    goals_put(board->run, json, "goals");
    if (before != NULL) {
        change_put(before, now, json, "change");
    } else {
        json_put_null(json, "change");
    }
    put_pace(board->facts, json);
    lanes_put(board->run, board->facts, &board->course, before != NULL ? &before->course : NULL, json);
    step_times_put(board->run, json, "steps");
    json_end(json);
}

static void put_note(const struct glance *glance, struct json_writer *json) {
    const struct note note = note_of(glance);
    if (note.system == UINT32_MAX) {
        json_put_null(json, "note");
        return;
    }
    json_begin_object(json, "note");
    json_put_string(json, "box", glance->run->scenario->systems[note.system].name);
    json_put_string(json, "title", phrase_capital(note.title.text, glance->run->scenario).text);
    json_put_string(json, "words", note.words.text);
    json_end(json);
}

static void put_glance(const struct run *run, const struct readings *readings, sim_time at, double slow_s,
                       struct json_writer *json) {
    struct glance glance = glance_at(run, readings, at);
    json_begin_object(json, NULL);
    json_put_string(json, "clock", phrase_clock(at).text);
    json_put_string(json, "span", phrase_span(glance.architecture->from, glance.architecture->until).text);
    boxes_put(&glance, slow_s, json);
    put_note(&glance, json);
    json_end(json);
    glance_free(&glance);
}

void board_put_moment(const struct board *board, sim_time at, struct json_writer *json) {
    at = at < 0 ? 0 : at < board->run->ended ? at : board->run->ended;
    put_glance(board->run, board->readings, at, time_series_slow_s(board->course.calm_s), json);
}

void board_put_preview(const struct run *run, const struct readings *readings, struct json_writer *json) {
    const bool is_idle = run->scenario->workload_count > 0 && load_history(run->load)->count == 0;
    if (readings->count < 2 || is_idle) {
        json_put_null(json, NULL);
    } else {
        put_glance(run, readings, (readings->count - 1) * readings->gap, time_series_slow_s(1), json);
    }
}

void board_put_request(const struct board *board, sim_time at, struct json_writer *json) {
    follow_put(board->run, &board->sentence, at, json);
}
