/* The content and behaviour of the window, independent of the window itself: a bar with tabs, the panel that builds the
 * system, one or two runs, and their timeline. A window or a page passes it keys, clicks and elapsed time, and shows
 * the canvas that it draws. */
#ifndef VIZ_WINDOW_PLAYER_H
#define VIZ_WINDOW_PLAYER_H

#include "viz/canvas/canvas.h"
#include "viz/gallery/gallery.h"
#include "viz/session/session.h"
#include "viz/window/keys.h"

struct player;

struct player_options {
    const struct model_list *models; /* models for scenarios with the user's changes */
    struct run_options running;      /* options for their runs */
    bool works_later;                /* a change only asks for runs, and the host calls player_work */
    bool has_back;                   /* it is part of a page, to which Back returns */
    bool keeps_region_names;         /* the page around it says "us-east", with the same sentences (region_names.h) */
    const char *notice;              /* stands above the verdict; NULL: none */
    const char *examples;            /* the folder of the scenarios that come with Spacelike; NULL: it offers none */
    uint32_t jobs;                   /* processes for the runs of the tab Compare; 0: it makes one run in each tick */
    bool compares_one_seed;          /* that of the scenario, instead of the usual twenty */
    struct gallery gallery;          /* takes the place of Compare, and is not freed; without a kind: none */
    const char *gallery_name;        /* of its tab */
};

/* Takes ownership of the loaded run. Starts paused, just before the first trouble (pace.h). NULL: a file that its
 * scenario needs has gone. */
struct player *player_new(struct loaded_run *loaded, const struct player_options *options);
/* Shows one or two designs of the text. NULL: `error` says why not, or else the progress function has stopped it. */
struct player *player_open(const char *path, const struct document_version *first, const struct player_options *options,
                           struct text *error);
void player_free(struct player *player);

enum tab {
    TAB_SYSTEM /* the panel, if the window is too narrow for both */,
    TAB_NODES,
    TAB_MESSAGES,
    TAB_COMPARE,
    TAB_REPORT,
    TAB_COUNT
};
void player_show_tab(struct player *player, enum tab tab);
bool player_has_requirements(const struct player *player);
void player_seek(struct player *player, sim_time at);
void player_play(struct player *player, bool is_playing);
/* Shows only the nodes and messages of this system, without the frame. NULL, or a name that the run lacks: all. */
void player_show_system(struct player *player, const char *name);

/* ---- Input. Positions are on the canvas that player_draw last drew. ---- */

/* The user wants to leave. True: the player asks about unsaved changes first. */
bool player_asks_before_leaving(struct player *player);
/* What the player asks of the window or page around it. WISH_SAVE is only for a page, which has no files. */
enum wish { WISH_NONE, WISH_LEAVE, WISH_SAVE };
enum wish player_take_wish(struct player *player);
/* These two return false if the user wants to close the window. */
bool player_press(struct player *player, enum player_key key);
bool player_type(struct player *player, char character); /* a key, or a byte of a text */
bool player_is_typing(const struct player *player);      /* into a field, which wants the text as it is */
void player_select_text(struct player *player);          /* all of that field */
void player_drop_file(struct player *player, const char *path);
void player_click(struct player *player, const struct canvas *canvas, double x, double y);
/*
 * Handles movement with the button pressed: drags the playhead, or draws a line over the cluster view. Returns true if
 * the picture changes.
 */
bool player_drag(struct player *player, const struct canvas *canvas, double x, double y);
/* The button was released. */
void player_release(struct player *player, const struct canvas *canvas);
/* The pointer moved with no button pressed; true if the picture changes. */
bool player_point(struct player *player, const struct canvas *canvas, double x, double y);
/* Over the timeline, it zooms in by `steps` around the pointer; negative steps zoom out. Elsewhere it scrolls. */
void player_wheel(struct player *player, const struct canvas *canvas, double x, double y, double steps);
void player_scroll(struct player *player, double x, double down); /* moves the content at `x` by `down` units */

/* ---- Time and frames ---- */

/* Advances by `seconds` of real time. Returns true if the picture changes. */
bool player_tick(struct player *player, double seconds);
/* Makes the runs that a change needs: first previews, which are quick, and at the next call the whole ones. Meanwhile,
 * the progress function may draw the player and give it input, but must not call this. */
enum session_need player_need(const struct player *player);
void player_work(struct player *player);

double player_scale(double width, double height); /* pixels per unit in such a window, so that text grows with it */
double player_height(const struct player *player, double width, double height); /* a phone scrolls two designs */
void player_draw(struct player *player, struct canvas *canvas);

/* Draws only what the tab shows now, on a canvas without controls. The window's own picture stays valid. */
void player_draw_tab(const struct player *player, struct canvas *canvas);

/* Redraws the parts that time and the pointer have changed, on the canvas that player_draw drew last. Stores their
 * areas in `changed`, and returns their number. */
enum { PLAYER_PLACES = 10 };
uint32_t player_redraw(struct player *player, struct canvas *canvas, struct rect changed[PLAYER_PLACES]);

/* What a click on the target does; "": nothing worth a word. With NULL: the scenario, the time, the result of the last
 * action, and what the picture says. */
void player_describe(const struct player *player, const struct canvas_target *target, struct text *words);
bool player_is_stroke_area(const struct player *player, const struct canvas_target *target); /* a finger draws there */
bool player_is_dragged(const struct player *player, const struct canvas_target *target);     /* or moves the playhead */
/* Whether the target is a field for text. If it is, `content` gets its text. */
enum field_state { FIELD_NONE, FIELD_WAITING, FIELD_TYPED };
enum field_state player_field(const struct player *player, const struct canvas_target *target, struct text *content);
/* The topmost target whose description begins with these words; NULL: there is none. */
const struct canvas_target *player_find(const struct player *player, const struct canvas *canvas, const char *words);

const struct session *player_session(const struct player *player);
const struct loaded_run *player_loaded_run(const struct player *player); /* of the column that was clicked last */
sim_time player_now(const struct player *player);
/* Whether anything other than the time has changed, so that player_draw is needed instead of player_redraw. */
bool player_has_news(const struct player *player);
bool player_is_playing(const struct player *player);
bool player_is_moving(const struct player *player); /* needs ticks: it plays, a state fades, or Compare fills in */

#endif
