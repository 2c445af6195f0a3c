#include "viz/window/columns.h"

#include "sim/base/memory.h"
#include "sim/study/choice/words.h"
#include "viz/canvas/paragraph.h"
#include "viz/charts/node_mark.h"
#include "viz/choice/service_table.h"
#include "viz/run/request_marks.h"
#include "viz/session/narration.h"
#include "viz/session/scores.h"
#include "viz/window/player_internal.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum {
    WORDS_HEIGHT = 76,
    NARROW_WORDS_HEIGHT = 84,
    SCORES_HEAD = 24,
    COST_HEIGHT = 26,
    MOST_SCORES = 8,
    LOGS_HEIGHT = 190
};

#define LASTING_ANSWER (5 * SIM_SECOND) /* later, an answer no longer says how things are */

/* ---- State ---- */

bool column_is_narrated(const struct player *player, uint32_t index) {
    const struct loaded_run *loaded = player->session->runs[index];
    if (loaded->recording == NULL || player->view.is_part) {
        return false;
    }
    /* Alone, the stage of a feed has room to tell of a post itself. */
    return player->session->run_count > 1 ||
           (loaded->recording->request_count > 0 && loaded->scenario->workloads[0].kind != WORKLOAD_FEED);
}

struct phrase column_name(const struct player *player, uint32_t index) {
    const struct scenario *scenario = player->session->runs[index]->scenario;
    return phrase_of("%s", scenario->designs.count > 0 ? designs_chosen_name(scenario) : "");
}

static struct side side_of(const struct player *player, uint32_t index) {
    const struct loaded_run *loaded = player->session->runs[index];
    return (struct side){loaded->scenario, loaded->recording, loaded->facts, player_now(player)};
}

void columns_focus(struct player *player, uint32_t index) {
    if (index != player->focus) {
        follow_forget(player);
        player->follow.has_chosen = false;
    }
    player->focus = index;
    player->loaded = player->session->runs[index];
    player->script = player->columns[index].script;
    player->view.node = player->view.node < player->loaded->facts->node_count ? player->view.node : 0;
}

void columns_free(struct player *player) {
    for (struct run_column *it = player->columns; it < player->columns + DOCUMENT_SIDES; it++) {
        stage_script_free(it->script);
        fade_free(it->fade);
        choice_free(it->service);
        *it = (struct run_column){.area = it->area};
    }
}

void columns_renew(struct player *player) {
    struct choice *earlier = player->columns[0].service; /* it keeps its room, so that the stage does not jump */
    player->columns[0].service = NULL;
    columns_free(player);
    if (player->session->runs[0]->is_preview) {
        player->columns[0].service = earlier;
    } else {
        choice_free(earlier);
    }
    for (uint32_t i = 0; i < player->session->run_count; i++) {
        const struct loaded_run *loaded = player->session->runs[i];
        if (!loaded->is_preview) {
            player->columns[i].service = choice_of_run(loaded->run, &loaded->report);
        }
        player->columns[i].fade = fade_new(player->session->runs[i]->facts->node_count);
        player->columns[i].can_send = recording_is_possible(player->session->runs[i]->scenario);
    }
    staging_renew(player);
}

void columns_seek(struct player *player, sim_time at) {
    at = at < 0 ? 0 : at < player->playhead.duration ? at : player->playhead.duration;
    for (uint32_t i = 0; i < player->session->run_count; i++) {
        playback_seek(player->session->runs[i]->playback, at);
        player->columns[i].flights.count = 0;
    }
    player->playhead.at = (double)at;
    player->follow.has_chosen = player->playhead.has_stepped = player->playhead.has_ended = false;
    player->view.moment = STORY_LINES;
    visible_range_follow(player);
}

/* ---- The user's own requests ---- */

static bool is_transit(const struct recorded_message *message, const struct message_transit *transit) {
    return message->sent == transit->sent && message->from == transit->from && message->to == transit->to &&
           strcmp(message->type, transit->type) == 0;
}

/* NULL: none of the messages in flight is of the user's requests. free() the result. */
static bool *find_own_messages(const struct recording *recording, const struct moment *moment) {
    bool *is_own = memory_new((size_t)moment->transit_count + 1, sizeof *is_own), has_any = false;
    for (const struct recorded_request *it = recording->requests; it < recording->requests + recording->request_count;
         it++) {
        for (const struct recorded_message *message = it->messages; message < it->messages + it->message_count;
             message++) {
            const bool is_in_flight = message->sent <= moment->at && moment->at <= message->ends;
            for (uint32_t i = 0; i < moment->transit_count && is_in_flight; i++) {
                is_own[i] = is_own[i] || is_transit(message, &moment->transits[i]);
                has_any = has_any || is_own[i];
            }
        }
    }
    if (!has_any) {
        free(is_own);
    }
    return has_any ? is_own : NULL;
}

/* Whether a fault has begun or ended since then. */
static bool has_network_changed(const struct side *side, sim_time since) {
    for (const struct recorded_fault *it = side->recording->faults;
         it < side->recording->faults + side->recording->fault_count; it++) {
        const sim_time next = it->from > since ? it->from : it->until;
        if (next > since && next <= side->now) {
            return true;
        }
    }
    return false;
}

static void add_answers(const struct side *side, struct stage_extras *extras) {
    for (uint32_t place = 0; place < side->recording->place_count && extras->answer_count < CHOICE_MOST_REGIONS;
         place++) {
        const struct recorded_request *request = narration_last_request(side, place);
        if (request == NULL) {
            continue;
        }
        const struct own_answer answer = narration_answer(side, request);
        const bool is_old = request->ended <= side->now && side_overwrite(side, side->now).write != request &&
                            (side->now - request->ended > LASTING_ANSWER || has_network_changed(side, request->ended));
        extras->answers[extras->answer_count++] = (struct stage_answer){
            endpoint_region(side->scenario, request->client), answer.text,
            phrase_of("%.*s", (int)strcspn(answer.text.text, ",…"), answer.text.text), is_old ? INK_FAINT : answer.ink};
    }
}

/* Where the messages of the newest request have been stays, until the network changes. free() the result. */
static struct message_transit *add_trail(const struct side *side, struct stage_extras *extras) {
    const struct recorded_request *request = narration_last_request(side, MOST_PLACES);
    if (request == NULL) {
        return NULL;
    }
    struct message_transit *trail = memory_new((size_t)request->message_count + 1, sizeof *trail);
    for (const struct recorded_message *it = request->messages; it < request->messages + request->message_count; it++) {
        bool is_new = it->ends <= side->now && it->from != it->to && !has_network_changed(side, it->ends);
        for (uint32_t i = 0; i < extras->trail_count && is_new; i++) {
            is_new =
                trail[i].from != it->from || trail[i].to != it->to || (trail[i].fate != FATE_ARRIVES) != it->is_lost;
        }
        if (is_new) {
            trail[extras->trail_count++] =
                (struct message_transit){it->sent, it->ends, it->from,
                                         it->to,   it->type, .fate = it->is_lost ? FATE_LOST_ON_THE_WAY : FATE_ARRIVES};
        }
    }
    extras->trail = trail;
    extras->trail_ink = request->is_write ? value_ink(request->number) : INK_BLUE;
    return trail;
}

/* ---- Words ---- */

void column_words(const struct player *player, uint32_t index, struct phrase *headline, struct phrase *sentence) {
    const struct side side = side_of(player, index);
    narration_of(&side, headline, sentence);
    if (player->session->run_count > 1) {
        *headline = phrase_of("%s: %s", column_name(player, index).text, headline->text);
    }
}

struct phrase column_cost(const struct player *player, uint32_t index) {
    const struct phrase cost = score_cost_words(player->session->runs[index], player_now(player));
    const struct phrase name = column_name(player, index);
    return cost.text[0] != '\0' ? phrase_of("%s %s", name.text[0] != '\0' ? name.text : "It", cost.text) : cost;
}

/* Its height does not depend on the words, so that the stage below does not jump. */
static double draw_words(struct canvas *canvas, const struct player *player, uint32_t index, struct rect area) {
    const double height = area.width < 560 ? NARROW_WORDS_HEIGHT : WORDS_HEIGHT;
    struct phrase headline, sentence;
    column_words(player, index, &headline, &sentence);
    const bool is_short = canvas_measure(canvas, TYPE_TITLE, headline.text) <= area.width;
    const uint32_t lines = canvas_paragraph(canvas, area.x, area.y + (is_short ? 11 : 7), area.width, 16, 2,
                                            is_short ? TYPE_TITLE : TYPE_STRONG, INK_TEXT, headline.text);
    const double top = lines > 1 ? 40 : 34;
    const bool fits = canvas_paragraph_lines(canvas, area.width, TYPE_BODY, sentence.text) * 16 <= height - top + 8;
    const double leading = fits ? 16 : 13;
    canvas_paragraph(canvas, area.x, area.y + top, area.width, leading, (uint32_t)((height - top + 8) / leading),
                     fits ? TYPE_BODY : TYPE_AXIS, INK_FAINT, sentence.text);
    return height;
}

/* ---- The table of the users ---- */

static uint32_t score_rows(const struct loaded_run *loaded) {
    return loaded->facts->marks != NULL ? (uint32_t)fmin(loaded->facts->marks->lane_count, MOST_SCORES) : 0;
}

static double score_row_height(const struct loaded_run *loaded) {
    return score_rows(loaded) > 4 ? 15 : 17;
}

double scores_height(const struct loaded_run *loaded) {
    return score_rows(loaded) > 0 ? SCORES_HEAD + score_rows(loaded) * score_row_height(loaded) + 4 : 0;
}

/* If there are many regions, it draws those that are most affected in the whole run. */
void scores_draw(struct canvas *canvas, const struct loaded_run *loaded, sim_time now, struct rect area) {
    static const double ends[SCORE_COLUMNS] = {1, 2, 3.12, 4}; /* in columns */
    const struct facts *facts = loaded->facts;
    const char *const headings[SCORE_COLUMNS] = {facts->pages != NULL  ? "page"
                                                 : facts->has_services ? "request"
                                                                       : "read",
                                                 facts->pages != NULL ? "post" : "write", "not served", "stale"};
    static const char *const titles[] = {"Median times, last 2 s", "Median, last 2 s", "Median, 2 s", NULL};
    const double column = fmin((area.width - 96) / SCORE_COLUMNS, 92), row = score_row_height(loaded);
    const double names = area.width - SCORE_COLUMNS * column;
    const bool is_small = score_rows(loaded) > 4 || column < 76;
    uint32_t members[CHOICE_MOST_REGIONS];
    const uint32_t count = request_lanes_choose(facts->marks, MOST_SCORES, members);
    canvas_text(canvas, area.x, area.y + 10, ANCHOR_START, TYPE_STRONG, INK_TEXT,
                canvas_first_fitting(canvas, names + column - 48, TYPE_STRONG, titles));
    canvas_line(canvas, area.x, area.y + SCORES_HEAD - 2.5, area.x + area.width, area.y + SCORES_HEAD - 2.5,
                pen_line(INK_GRID, 1));
    for (int i = 0; i < SCORE_COLUMNS; i++) {
        canvas_text(canvas, area.x + names + ends[i] * column, area.y + 10, ANCHOR_END, TYPE_AXIS, INK_FAINT,
                    headings[i]);
    }
    for (uint32_t i = 0; i < count; i++) {
        const double y = area.y + SCORES_HEAD + (i + 0.5) * row;
        canvas_text_within(canvas, area.x, y, names, ANCHOR_START, is_small ? TYPE_AXIS : TYPE_BODY, INK_TEXT,
                           request_lane_name(facts->marks, members[i]).text);
        if (__builtin_popcount(members[i]) > 1) {
            continue;
        }
        const struct score score = score_of_lane(loaded, (uint32_t)__builtin_ctz(members[i]), now);
        for (int k = 0; k < SCORE_COLUMNS; k++) {
            const enum ink bad = k == SCORE_STALE ? INK_PURPLE : INK_VERMILION,
                           good = k <= SCORE_WRITE ? INK_TEXT : INK_FAINT;
            const enum type_style plain = is_small ? TYPE_AXIS : TYPE_BODY;
            const bool is_tight = canvas_measure(canvas, TYPE_SMALL_STRONG, score.texts[k].text) > column - 3;
            canvas_text(canvas, area.x + names + ends[k] * column, y, ANCHOR_END,
                        score.is_bad[k] ? is_tight ? TYPE_AXIS : TYPE_SMALL_STRONG : plain,
                        score.is_bad[k] ? bad : good, score.texts[k].text);
        }
    }
}

/* ---- The stage ---- */

/* Draws a ring around the selected message if it is in flight. */
static void ring_message(struct canvas *canvas, const struct player *player) {
    const struct caused_message *message = follow_chosen(player);
    uint32_t count;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    for (uint32_t i = 0; i < count && message != NULL; i++) {
        const struct canvas_target *target = &targets[i];
        if ((target->kind == TARGET_EVENT || target->kind == TARGET_MESSAGE) && target->node == message->transit.to &&
            target->at == message->transit.ends) {
            canvas_circle(canvas, target->rect.x + target->rect.width / 2, target->rect.y + target->rect.height / 2, 8,
                          pen_line(INK_TEXT, 1.5));
            return;
        }
    }
}

static void draw_stage(struct stage_view view, const struct player *player, uint32_t index, struct rect area,
                       bool has_details) {
    const struct loaded_run *loaded = player->session->runs[index];
    const bool is_narrated = column_is_narrated(player, index), is_feed = loaded->facts->pages != NULL;
    const struct side side = side_of(player, index);
    struct stage_extras *extras = memory_new(1, sizeof *extras);
    struct message_transit *trail = is_narrated ? add_trail(&side, extras) : NULL;
    bool *is_own =
        is_narrated ? find_own_messages(loaded->recording, view.moment) : own_request_messages(player, view.moment);
    extras->pointed_region = player->pointer.region;
    extras->round_trips = loaded->round_trips;
    if (player->columns[index].can_send && !player->view.is_part && canvas_shows_controls(view.canvas)) {
        extras->verbs[0] = is_feed ? "Post" : "Write";
        extras->verbs[1] = is_feed ? "Load" : "Read";
    }
    if (is_narrated) {
        add_answers(&side, extras);
        for (node_id node = 0; node < loaded->facts->node_count; node++) {
            extras->stepped_down |= (uint64_t)side_has_stepped_down(&side, node) << node;
        }
    }
    view.extras = player->view.is_part ? NULL : extras;
    view.is_own = is_own;
    view.hides_routine = !player->view.shows_routine && !player->view.is_part && player->view.page != PAGE_MESSAGE;
    if (is_narrated) {
        stage_draw_scene(&view, area);
    } else {
        (has_details ? stage_draw : stage_draw_main)(&view, area);
    }
    free(is_own);
    free(trail);
    free(extras);
}

static bool has_buttons_in(const struct canvas *canvas, struct rect area) {
    uint32_t count;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (targets[i].kind == TARGET_SEND && rect_contains(area, targets[i].rect)) {
            return true;
        }
    }
    return false;
}

/* The line below the stage of a race: what the fault has cost, and the links. */
static void draw_cost(struct canvas *canvas, const struct player *player, uint32_t index, struct rect line,
                      bool has_buttons, enum below below) {
    const struct loaded_run *loaded = player->session->runs[index];
    struct point at = {line.x + line.width, line.y + line.height / 2};
    if (player->session->run_count > 1 && player->columns[index].script != NULL && loaded->facts->pages == NULL) {
        const bool has_versions = player->columns[index].script->has_versions;
        const char *const labels[] = {[BELOW_WHAT_FITS] = "Show the users",
                                      [BELOW_USERS] = has_versions ? "Show the replicas" : "Show the logs",
                                      [BELOW_LOGS] = has_versions ? "Hide the replicas" : "Hide the logs"};
        at.x = link_draw(canvas, at, ANCHOR_END, labels[below],
                         (struct widget_action){.item = ITEM_BELOW, .at = (below + 1) % (BELOW_LOGS + 1)})
                   .x -
               14;
    }
    for (int is_write = 0; is_write < 2 && !has_buttons; is_write++) {
        const char *const labels[2][2] = {{"Read…", "Write…"}, {"Load…", "Post…"}};
        at.x = link_draw(canvas, at, ANCHOR_END, labels[loaded->scenario->workloads[0].kind == WORKLOAD_FEED][is_write],
                         (struct widget_action){.item = ITEM_SENDERS, .until = is_write})
                   .x -
               14;
    }
    const struct phrase cost = column_cost(player, index);
    const bool is_short = canvas_measure(canvas, TYPE_STRONG, cost.text) <= at.x - line.x;
    const uint32_t lines = is_short ? 1 : canvas_paragraph_lines(canvas, at.x - line.x, TYPE_SMALL_STRONG, cost.text);
    canvas_paragraph(canvas, line.x, at.y - 6 * fmin(lines - 1.0, 2), at.x - line.x, 12, 3,
                     is_short ? TYPE_STRONG : TYPE_SMALL_STRONG, INK_TEXT, cost.text);
}

/* The buttons in the cards need the room more than the table does. BELOW_WHAT_FITS: nothing fits. */
static enum below choose_below(struct stage_view view, const struct player *player, uint32_t index, struct rect area) {
    const struct loaded_run *loaded = player->session->runs[index];
    if (player->view.below != BELOW_WHAT_FITS) {
        return player->view.below;
    }
    if (view.stage == NULL || !column_is_narrated(player, index) || loaded->facts->pages != NULL) {
        return BELOW_USERS;
    }
    struct stage_extras *extras = memory_new(1, sizeof *extras);
    extras->verbs[0] = "Write";
    view.extras = extras;
    area.height -= COST_HEIGHT + scores_height(loaded);
    const bool is_tight = stage_loses_buttons(&view, area);
    free(extras);
    return is_tight ? BELOW_WHAT_FITS : BELOW_USERS;
}

/* The fault that lasts now, or else the worst. */
static uint32_t period_now(const struct player *player, const struct choice *choice) {
    const struct run_cells *cells = &player->loaded->report.cells;
    for (uint32_t i = NORMAL_PERIOD + 1; i < cells->period_count && i < choice->period_count; i++) {
        const struct interval time = cells->periods[i].time;
        if (time.from <= player_now(player) && player_now(player) < time.until && !choice_is_idle(choice, i)) {
            return i;
        }
    }
    return choice_worst_period(choice);
}

/* The figures of the whole run, if the stage can spare the room. Returns the room above them. */
static struct rect draw_service(struct canvas *canvas, const struct player *player, struct rect area) {
    enum { LEAST_STAGE = 380, GAP = 6 };
    const struct choice *choice = player->columns[0].service;
    double height = 0;
    for (uint32_t i = 0; choice != NULL && i < choice->period_count; i++) {
        const struct service_table table = {choice, 1u << NORMAL_PERIOD | 1u << i, .only_measures = true};
        height = fmax(height, service_table_draw(canvas, area, table));
    }
    if (height == 0 || area.height - height - GAP < LEAST_STAGE) {
        return area;
    }
    if (!player->loaded->is_preview) {
        service_table_draw(
            canvas, (struct rect){area.x, area.y + area.height - height, area.width, height},
            (struct service_table){choice, .periods = 1u << NORMAL_PERIOD | 1u << period_now(player, choice)});
    }
    return (struct rect){area.x, area.y, area.width, area.height - height - GAP};
}

/* Returns the room above it. */
static struct rect draw_below_stage(const struct stage_view *view, const struct player *player,
                                    const struct loaded_run *loaded, struct rect area) {
    const bool shows_logs = player->view.below == BELOW_LOGS && view->stage != NULL && loaded->facts->pages == NULL;
    const double height = shows_logs ? LOGS_HEIGHT : scores_height(loaded);
    const struct rect below = {area.x, area.y + area.height - height, area.width, height};
    if (height > area.height * 0.5 || height == 0) {
        return area;
    }
    if (!shows_logs) {
        scores_draw(view->canvas, loaded, player_now(player), below);
    } else if (!stage_draw_state(view, below)) {
        canvas_text(view->canvas, below.x, below.y + 40, ANCHOR_START, TYPE_BODY, INK_FAINT,
                    "There is no log or copy to show.");
    }
    return (struct rect){area.x, area.y, area.width, area.height - height};
}

void column_draw(struct stage_view view, struct player *player, uint32_t index, struct rect area, bool has_pages) {
    struct canvas *canvas = view.canvas;
    const struct loaded_run *loaded = player->session->runs[index];
    const bool is_narrated = column_is_narrated(player, index), is_one = player->session->run_count == 1;
    if (!is_one && !is_narrated) {
        area.y += 22;
        area.height -= 22;
        canvas_text_within(canvas, area.x, area.y - 14, area.width, ANCHOR_START, TYPE_STRONG, INK_TEXT,
                           column_name(player, index).text);
    }
    const double words =
        is_narrated && view.violation == NULL && view.line == NULL ? draw_words(canvas, player, index, area) : 0;
    area = (struct rect){area.x, area.y + words, area.width, area.height - words};
    const enum below below = is_one ? BELOW_WHAT_FITS : choose_below(view, player, index, area);
    area = below == BELOW_WHAT_FITS ? area : draw_below_stage(&view, player, loaded, area);
    area = is_one && !player->view.is_part && view.violation == NULL ? draw_service(canvas, player, area) : area;
    area.height -= is_narrated ? COST_HEIGHT : 0;
    widget_target(
        canvas, area,
        (struct widget_action){.item = ITEM_CLUSTER_VIEW, .words = "Draw a line between nodes to cut the network"});
    const bool shows_flights =
        player->playhead.is_playing && player->playhead.clock != CLOCK_WAITS && !own_request_is_open(player);
    const struct moment shown =
        shows_flights ? flights_show(&player->columns[index].flights, view.moment) : *view.moment;
    view.moment = &shown;
    if (view.stage != NULL) {
        draw_stage(view, player, index, area, is_one && !has_pages);
    } else {
        cluster_view_draw_system(canvas, area, loaded->facts, &shown, player->view.system);
    }
    if (view.stage == NULL) {
        stage_draw_marks(&view, area);
    }
    if (is_narrated) {
        draw_cost(canvas, player, index, (struct rect){area.x, area.y + area.height, area.width, COST_HEIGHT},
                  has_buttons_in(canvas, area), below);
    }
    if (index == player->focus) {
        ring_message(canvas, player);
        canvas_path(canvas, player->pointer.stroke.points, player->pointer.stroke.count, false,
                    pen_line(INK_VERMILION, 3));
    }
}
