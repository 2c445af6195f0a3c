/* The contents and behaviour of a window, independent of the window itself: a bar, a cluster view or space-time
 * diagram, a page beside it, and a timeline with a playhead. A window passes it keys, clicks and elapsed time, and
 * shows the canvas that it draws. */
#ifndef VIZ_WINDOW_PLAYER_H
#define VIZ_WINDOW_PLAYER_H

#include "viz/canvas/canvas.h"
#include "viz/window/keys.h"
#include "viz/window/loaded_run.h"
#include "viz/window/toolbar.h"

struct player;

struct player_options {
    const struct model_list *models; /* models for scenarios with the user's changes */
    struct run_options running;      /* options for their runs */
    bool has_back;                   /* there is a view to return to */
    bool offers_race;                /* it has a button for WISH_OTHER */
    bool keeps_region_names;         /* the page around it says "us-east", with the same sentences (region_names.h) */
    const char *notice;              /* stands above the verdict; NULL: none */
};

/* Takes ownership of the loaded run. Starts paused, just before the first trouble (pace.h). */
struct player *player_new(struct loaded_run *loaded, const struct player_options *options);
void player_free(struct player *player);

void player_seek(struct player *player, sim_time at);
void player_play(struct player *player, bool is_playing);
/* Shows only the nodes and messages of this system. NULL, or a name that the run lacks: all systems. */
void player_show_system(struct player *player, const char *name);
void player_follow_own_key(struct player *player, uint64_t key); /* only the user writes it, as in a race */
/* The user wants to leave. True: the player asks about unsaved changes first. */
bool player_asks_before_leaving(struct player *player);
enum wish player_take_wish(struct player *player); /* after a click: WISH_LEAVE, WISH_OTHER or WISH_NONE */
/* False if the user wants to close the window. */
bool player_press(struct player *player, enum player_key key);
/* A typed character: a key, or a letter of the search. */
bool player_type(struct player *player, char character);
/* Handles a click at a position on the canvas that player_draw last drew. */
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
/* Over the timeline: zooms in by `steps` around the pointer; negative steps zoom out. */
void player_wheel(struct player *player, const struct canvas *canvas, double x, double y, double steps);
/* Advances by `seconds` of real time. Returns true if the picture changes. */
bool player_tick(struct player *player, double seconds);

void player_draw(struct player *player, struct canvas *canvas);

/* Redraws the parts that time and the pointer have changed, on the canvas that player_draw drew last. Stores their
 * areas in `changed`, and returns their number. */
enum { PLAYER_PLACES = 9 };
uint32_t player_redraw(struct player *player, struct canvas *canvas, struct rect changed[PLAYER_PLACES]);

/* The title of the window: the scenario, the time, and the result of the last action. */
void player_title(const struct player *player, char *text, size_t size);
const struct loaded_run *player_loaded_run(const struct player *player); /* the displayed run */
sim_time player_now(const struct player *player);
/* Whether anything other than the time has changed, so that player_draw is needed instead of player_redraw. */
bool player_has_news(const struct player *player);
bool player_is_playing(const struct player *player);
bool player_is_moving(const struct player *player); /* needs new frames, because it is playing or a state is fading */

#endif
