/* What the views of the window share. */
#ifndef VIZ_WINDOW_SCREEN_H
#define VIZ_WINDOW_SCREEN_H

#include "viz/window/window.h"

struct screen {
    const struct window_options *options;
    struct SDL_Window *window;
    struct player *player; /* NULL while a run is loading */
    struct canvas *canvas; /* as drawn last */
    uint64_t asked_at, began_at,
        progress_at;            /* when progress was last reported, first reported for this run, and last drawn */
    bool is_stale, has_changed; /* is_stale: redraw everything; has_changed: redraw what changes with time */
    bool is_open, is_dragging, has_moved, wants_race;
    bool has_quit;              /* the user has closed the window itself, and not only left the player */
    bool is_closing;            /* the user has pressed its close button, which a view may question */
    double opened_at, named_at; /* on screen_now_ms */
    struct SDL_Cursor *hand;
    int pointer_x, pointer_y; /* in pixels */
    double zoom;              /* how much larger everything must be on a display with small pixels */
    bool is_shifted;          /* when the last key was pressed */
    char latin;               /* what the last key would type on a US keyboard */
};

struct screen_size {
    int across, down;     /* in pixels */
    double width, height; /* in points, which are as large as the pixels of an ordinary display */
    double density;       /* pixels per point */
};

union SDL_Event;
struct SDL_KeyboardEvent;
struct SDL_WindowEvent;

double screen_now_ms(void);
bool screen_stays_open(struct screen *screen); /* the time limit counts from the first call */
struct screen_size screen_size_of(const struct screen *screen);
/* False: none came in time. Positions are in pixels. Buttons other than the left one become events without a type, and
 * letters of other alphabets become the Latin ones at their keys. */
bool screen_next_event(struct screen *screen, union SDL_Event *event, int wait_ms);
void screen_hear_window(struct screen *screen, const struct SDL_WindowEvent *event);
enum player_key screen_key_of(const struct SDL_KeyboardEvent *event); /* characters arrive as text events instead */
void screen_show_hand(const struct screen *screen, bool is_hand);
void screen_new_canvas(struct screen *screen, double scale); /* an empty one, as large as the window */

/* Copies these parts of the canvas to the window, or the whole canvas if `count` is 0. */
void screen_put_pixels(struct screen *screen, const struct rect *parts, uint32_t count);

#endif
