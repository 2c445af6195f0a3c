#include "viz/window/sdl/window.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"

#include <ctype.h>
#include <math.h>
#include <SDL.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { IDLE_MS = 100, PROGRESS_MS = 100, PREVIEW_MS = 500, LONGEST_FRAME_MS = 250 };

#define FRAME_MS (1000.0 / 60)

struct screen {
    const struct window_options *options;
    SDL_Window *window;
    struct player *player;      /* NULL while the first run is loading */
    struct canvas *canvas;      /* as drawn last */
    bool is_stale, has_changed; /* is_stale: redraw everything; has_changed: redraw what changes with time */
    bool is_open, is_dragging, has_moved;
    bool is_closing; /* the user has pressed its close button, which the player may question */
    double opened_at, ticked_at, drawn_at, named_at, worked_at; /* in milliseconds */
    SDL_Cursor *hand;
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

/* ---- Opening ---- */

static bool fail(struct text *error, const char *why) {
    text_add(error, "cannot open a window: %s\n", why);
    return false;
}

/*
 * Creates a window no larger than the display. If the requested size does not fit, the window is maximised, because the
 * window manager knows best how much room there is.
 */
static SDL_Window *create_window(const struct window_options *options, bool has_display, double zoom) {
    const int width = (int)(options->width * zoom), height = (int)(options->height * zoom);
    SDL_Rect room = {0, 0, width, height};
    bool is_small = has_display && SDL_GetDisplayUsableBounds(0, &room) == 0 && (room.w < width || room.h < height);
    return SDL_CreateWindow(options->title, SDL_WINDOWPOS_CENTERED, SDL_WINDOWPOS_CENTERED,
                            room.w < width ? room.w : width, room.h < height ? room.h : height,
                            SDL_WINDOW_RESIZABLE | SDL_WINDOW_ALLOW_HIGHDPI | (is_small ? SDL_WINDOW_MAXIMIZED : 0));
}

/* X11 counts in pixels, however small they are. Other systems count in points, and give a window more pixels. */
static double zoom_of_display(const char *driver) {
    const double usual_dpi = 96, least = 1.5, most = 3; /* monitors report their size only roughly */
    SDL_Rect room;
    float dpi = 0;
    if (strcmp(driver, "x11") != 0 || SDL_GetDisplayUsableBounds(0, &room) != 0) {
        return 1;
    }
    double zoom = fmin(room.w / 1920.0, room.h / 1080.0); /* for a display that does not tell its size */
    if (SDL_GetDisplayDPI(0, NULL, &dpi, NULL) == 0) {
        zoom = dpi / usual_dpi;
    }
    return zoom < least ? 1 : fmin(round(4 * zoom) / 4, most);
}

static bool make_window(struct screen *screen, struct text *error) {
    const struct window_options *options = screen->options;
    /* SDL's defaults suit games. The environment can still override these. */
    SDL_SetHint(SDL_HINT_VIDEO_ALLOW_SCREENSAVER, "1");
    SDL_SetHint(SDL_HINT_VIDEO_X11_NET_WM_BYPASS_COMPOSITOR, "0");
    /* Otherwise SDL drops a click that it reads together with the focus. A busy window reads both at once. */
    SDL_SetHint(SDL_HINT_MOUSE_FOCUS_CLICKTHROUGH, "1");
    if (SDL_Init(SDL_INIT_VIDEO) != 0) {
        return fail(error, SDL_GetError());
    }
    /* Without a display, SDL chooses a driver that shows nothing, which is only useful for tests. */
    const char *driver = SDL_GetCurrentVideoDriver();
    bool shows_nothing = strcmp(driver, "offscreen") == 0 || strcmp(driver, "dummy") == 0;
    const char *wanted = SDL_getenv("SDL_VIDEODRIVER");
    if (shows_nothing && (wanted == NULL || wanted[0] == '\0')) {
        return fail(error, "there is no display");
    }
    screen->zoom = zoom_of_display(driver);
    screen->window = create_window(options, !shows_nothing, screen->zoom);
    if (screen->window == NULL || SDL_GetWindowSurface(screen->window) == NULL) {
        return fail(error, SDL_GetError());
    }
    SDL_SetWindowMinimumSize(screen->window, 640, 400);
    SDL_StartTextInput();
    screen->hand = SDL_CreateSystemCursor(SDL_SYSTEM_CURSOR_HAND);
    return true;
}

struct screen *window_open(const struct window_options *options, struct text *error) {
    struct screen *screen = memory_new(1, sizeof *screen);
    screen->options = options;
    screen->is_open = screen->is_stale = true;
    if (!make_window(screen, error)) {
        window_close(screen);
        return NULL;
    }
    return screen;
}

void window_close(struct screen *screen) {
    if (screen != NULL) {
        canvas_free(screen->canvas);
        SDL_FreeCursor(screen->hand);
        if (screen->window != NULL) {
            SDL_DestroyWindow(screen->window);
        }
        SDL_Quit();
        free(screen);
    }
}

/* ---- Showing ---- */

static double screen_now_ms(void) {
    return (double)SDL_GetPerformanceCounter() * 1e3 / (double)SDL_GetPerformanceFrequency();
}

static void screen_put_pixels(struct screen *screen, const struct rect *parts, uint32_t count) {
    const double scale = canvas_scale(screen->canvas);
    int stride, width = (int)round(canvas_width(screen->canvas) * scale),
                height = (int)round(canvas_height(screen->canvas) * scale);
    const unsigned char *pixels = canvas_pixels(screen->canvas, &stride);
    SDL_Surface *from = SDL_CreateRGBSurfaceWithFormatFrom((void *)(uintptr_t)pixels, width, height, 32, stride,
                                                           SDL_PIXELFORMAT_RGB888);
    SDL_Surface *to = SDL_GetWindowSurface(screen->window);
    SDL_Rect rects[PLAYER_PLACES] = {{0, 0, width, height}};
    for (uint32_t i = 0; i < count; i++) {
        const int left = (int)(parts[i].x * scale), top = (int)(parts[i].y * scale);
        rects[i] = (SDL_Rect){left, top, (int)fmin(ceil((parts[i].x + parts[i].width) * scale), width) - left,
                              (int)fmin(ceil((parts[i].y + parts[i].height) * scale), height) - top};
    }
    for (uint32_t i = 0; i < (count > 0 ? count : 1); i++) {
        SDL_Rect there = rects[i];
        SDL_BlitSurface(from, &rects[i], to, &there);
    }
    SDL_FreeSurface(from);
    SDL_UpdateWindowSurfaceRects(screen->window, rects, count > 0 ? (int)count : 1);
}

static struct screen_size screen_size_of(const struct screen *screen) {
    int width, height;
    SDL_GetWindowSize(screen->window, &width, &height);
    const SDL_Surface *surface = SDL_GetWindowSurface(screen->window);
    const int across = surface != NULL ? surface->w : width, down = surface != NULL ? surface->h : height;
    /* Letters grow only as far as the window has room for them. */
    const double zoom = fmax(fmin(screen->zoom, fmin(width / 1024.0, height / 640.0)), 1);
    const double density = zoom * across / fmax(width, 1);
    return (struct screen_size){across, down, across / density, down / density, density};
}

static void new_canvas(struct screen *screen) {
    const struct screen_size size = screen_size_of(screen);
    canvas_free(screen->canvas);
    screen->canvas =
        canvas_new_scaled(CANVAS_PNG, size.across, size.down, player_scale(size.width, size.height) * size.density,
                          screen->options->theme, screen->options->title);
}

static double unit_of(const struct screen *screen, int pixel) {
    return pixel / canvas_scale(screen->canvas);
}

/* The title is for screen readers: it says what the picture shows, and what a click would do. */
static void name(struct screen *screen) {
    const struct canvas_target *target =
        canvas_target_at(screen->canvas, unit_of(screen, screen->pointer_x), unit_of(screen, screen->pointer_y));
    struct text words = {0}, click = {0};
    player_describe(screen->player, NULL, &words);
    if (target != NULL && target->kind != TARGET_TIME && !player_is_stroke_area(screen->player, target)) {
        player_describe(screen->player, target, &click);
    }
    text_add(&words, "%s%s", click.length > 0 ? " | Click: " : "", click.length > 0 ? click.bytes : "");
    SDL_SetWindowTitle(screen->window, words.bytes);
    SDL_SetCursor(click.length > 0 ? screen->hand : SDL_GetDefaultCursor());
    screen->named_at = screen_now_ms();
    text_free(&words);
    text_free(&click);
}

/* Redraws everything after an input, otherwise only what time has changed. */
static void draw(struct screen *screen) {
    struct rect changed[PLAYER_PLACES] = {0};
    const double start = screen_now_ms();
    const bool is_whole = screen->is_stale || player_has_news(screen->player);
    uint32_t count = 0;
    if (is_whole) {
        new_canvas(screen);
        player_draw(screen->player, screen->canvas);
    } else {
        count = player_redraw(screen->player, screen->canvas, changed);
    }
    if (screen->options->drawn != NULL) {
        frames_add(screen->options->drawn, screen_now_ms() - start);
    }
    if (is_whole || count > 0) {
        screen_put_pixels(screen, changed, count);
    }
    if (is_whole || start - screen->named_at > 2 * IDLE_MS) {
        name(screen);
    }
    screen->is_stale = screen->has_changed = false;
}

/* ---- While the first run is loading ---- */

/* Esc stops the run. Other keys wait for its end, but clicks are dropped: they aim at a picture that will change. */
static int keeps_event(void *context, SDL_Event *event) {
    struct screen *screen = context;
    if (event->type == SDL_QUIT || (event->type == SDL_KEYDOWN && event->key.keysym.sym == SDLK_ESCAPE)) {
        screen->is_open = false;
        return false;
    }
    return event->type == SDL_KEYDOWN || event->type == SDL_TEXTINPUT || event->type == SDL_DROPFILE;
}

static void show_progress(struct screen *screen, const struct run_progress *progress) {
    const bool is_over = progress->now >= progress->duration; /* the final checks follow; reported only once */
    if (screen->canvas != NULL && !is_over && screen_now_ms() - screen->drawn_at < PROGRESS_MS) {
        return;
    }
    char text[128], events[32];
    double share = progress->duration > 0 ? (double)progress->now / (double)progress->duration : 0;
    SDL_PumpEvents();
    SDL_FilterEvents(keeps_event, screen);
    new_canvas(screen);
    double width = canvas_width(screen->canvas), middle = canvas_height(screen->canvas) / 2;
    double left = width * 0.25, room = width * 0.5;
    units_print_count(events, sizeof events, (double)progress->events);
    snprintf(text, sizeof text, "%.1f of %.1f s simulated, %s events   %s", (double)progress->now / 1e9,
             (double)progress->duration / 1e9, events, is_over ? "checking the results" : "Esc: stop");
    canvas_text_within(screen->canvas, left, middle - 34, room, ANCHOR_START, TYPE_TITLE, INK_TEXT,
                       screen->options->title);
    canvas_rect(screen->canvas, (struct rect){left, middle - 3, room, 6}, pen_fill(INK_GRID, 1));
    canvas_rect(screen->canvas, (struct rect){left, middle - 3, room * fmin(share, 1), 6}, pen_fill(INK_BLUE, 1));
    canvas_text_within(screen->canvas, left, middle + 22, room, ANCHOR_START, TYPE_BODY, INK_FAINT, text);
    screen_put_pixels(screen, NULL, 0);
    screen->drawn_at = screen_now_ms(); /* from the end, so that a slow display leaves time for the run */
}

/* ---- Answering ---- */

/* What the key at this position types on a US keyboard; 0: the key is no shortcut. */
static char latin_of(const SDL_Keysym *key) {
    const bool is_shifted = (key->mod & KMOD_SHIFT) != 0;
    if (key->scancode >= SDL_SCANCODE_A && key->scancode <= SDL_SCANCODE_Z) {
        return (char)((is_shifted ? 'A' : 'a') + (key->scancode - SDL_SCANCODE_A));
    }
    static const char signs[SDL_SCANCODE_SLASH + 1] = {[SDL_SCANCODE_LEFTBRACKET] = '[',
                                                       [SDL_SCANCODE_RIGHTBRACKET] = ']',
                                                       [SDL_SCANCODE_COMMA] = ',',
                                                       [SDL_SCANCODE_PERIOD] = '.',
                                                       [SDL_SCANCODE_SLASH] = '/'};
    if (key->scancode > SDL_SCANCODE_SLASH) {
        return 0;
    }
    return signs[key->scancode];
}

static void to_pixels(const struct screen *screen, Sint32 *x, Sint32 *y) {
    int width, height;
    SDL_GetWindowSize(screen->window, &width, &height);
    const double pixels = screen_size_of(screen).across / fmax(width, 1);
    *x = (Sint32)(*x * pixels);
    *y = (Sint32)(*y * pixels);
}

/* False: none came in time. Positions are in pixels. Buttons other than the left one become events without a type.
 * Letters of other alphabets become the Latin ones at their keys, unless the user types into a field. */
static bool screen_next_event(struct screen *screen, SDL_Event *event, int wait_ms) {
    if (!SDL_WaitEventTimeout(event, wait_ms)) {
        return false;
    }
    if (event->type == SDL_MOUSEBUTTONDOWN || event->type == SDL_MOUSEBUTTONUP) {
        to_pixels(screen, &event->button.x, &event->button.y);
        event->type = event->button.button == SDL_BUTTON_LEFT ? event->type : SDL_FIRSTEVENT;
    } else if (event->type == SDL_MOUSEMOTION) {
        to_pixels(screen, &event->motion.x, &event->motion.y);
    } else if (event->type == SDL_KEYDOWN) {
        SDL_Keysym *key = &event->key.keysym;
        screen->latin = latin_of(key);
        screen->is_shifted = (key->mod & KMOD_SHIFT) != 0;
        if (key->sym > SDLK_DELETE && (key->sym & SDLK_SCANCODE_MASK) == 0) {
            key->sym = (unsigned char)screen->latin;
        }
        if ((key->mod & (KMOD_CTRL | KMOD_GUI)) != 0) { /* X11 types a letter of another alphabet even then */
            screen->latin = 0;
        }
    } else if (player_is_typing(screen->player)) {
        return true;
    } else if (event->type == SDL_TEXTINPUT && (unsigned char)event->text.text[0] > SDLK_DELETE) {
        event->text.text[0] = screen->latin;
        event->type = screen->latin != 0 ? event->type : SDL_FIRSTEVENT;
    } else if (event->type == SDL_TEXTINPUT) { /* only Shift reverses a key; Caps Lock does not */
        const int letter = (unsigned char)event->text.text[0];
        event->text.text[0] = (char)(screen->is_shifted ? toupper(letter) : tolower(letter));
    }
    return true;
}

static enum player_key screen_key_of(const SDL_KeyboardEvent *event) {
    const SDL_Keycode key = event->keysym.sym;
    if ((event->keysym.mod & (KMOD_CTRL | KMOD_GUI)) != 0 && (key == SDLK_s || key == SDLK_z || key == SDLK_o)) {
        return key == SDLK_s ? PLAYER_SAVE : key == SDLK_o ? PLAYER_OPEN : PLAYER_ERASE;
    }
    static const struct {
        SDL_Keycode key;
        enum player_key means;
    } keys[] = {{SDLK_RIGHT, PLAYER_FORTH},  {SDLK_LEFT, PLAYER_BACK},      {SDLK_TAB, PLAYER_SWITCH},
                {SDLK_UP, PLAYER_CAUSE},     {SDLK_DOWN, PLAYER_EFFECT},    {SDLK_F1, PLAYER_HELP},
                {SDLK_RETURN, PLAYER_ENTER}, {SDLK_KP_ENTER, PLAYER_ENTER}, {SDLK_BACKSPACE, PLAYER_ERASE},
                {SDLK_DELETE, PLAYER_ERASE}, {SDLK_ESCAPE, PLAYER_ESCAPE}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (keys[i].key == key) {
            return keys[i].means;
        }
    }
    return PLAYER_NOTHING;
}

/* Handles all pointer movements at once, because only the last position matters. */
static void move(struct screen *screen) {
    if (screen->has_moved && screen->canvas != NULL) {
        const double x = unit_of(screen, screen->pointer_x), y = unit_of(screen, screen->pointer_y);
        const bool has_changed = screen->is_dragging ? player_drag(screen->player, screen->canvas, x, y)
                                                     : player_point(screen->player, screen->canvas, x, y);
        screen->has_changed = screen->has_changed || has_changed;
        name(screen);
    }
    screen->has_moved = false;
}

static void type(struct screen *screen, const char *text) {
    const size_t length = player_is_typing(screen->player) ? strlen(text) : 1;
    for (size_t i = 0; i < length; i++) {
        screen->is_open = player_type(screen->player, text[i]) && screen->is_open;
    }
}

static void press(struct screen *screen, const SDL_KeyboardEvent *event) {
    if (player_is_typing(screen->player) && event->keysym.sym == SDLK_v &&
        (event->keysym.mod & (KMOD_CTRL | KMOD_GUI)) != 0) {
        char *pasted = SDL_GetClipboardText();
        type(screen, pasted);
        SDL_free(pasted);
    } else if (event->keysym.sym == SDLK_a && (event->keysym.mod & (KMOD_CTRL | KMOD_GUI)) != 0) {
        player_select_text(screen->player);
    } else if (screen_key_of(event) != PLAYER_NOTHING) {
        screen->is_open = player_press(screen->player, screen_key_of(event)) && screen->is_open;
    }
}

/* True: the next input needs a new picture, because its targets may have changed. */
static bool handle_event(struct screen *screen, const SDL_Event *event) {
    if (event->type != SDL_MOUSEMOTION) {
        move(screen); /* before the event changes what the picture's targets stand for */
    }
    switch (event->type) {
    case SDL_QUIT:
        screen->is_open = screen->is_closing && player_asks_before_leaving(screen->player);
        screen->is_stale = true;
        return true;
    case SDL_WINDOWEVENT:
        screen->is_closing = event->window.event == SDL_WINDOWEVENT_CLOSE;
        screen->is_stale = true;
        return false;
    case SDL_DROPFILE:
        player_drop_file(screen->player, event->drop.file);
        SDL_free(event->drop.file);
        return true;
    case SDL_KEYDOWN:
        press(screen, &event->key);
        return player_has_news(screen->player);
    case SDL_TEXTINPUT:
        type(screen, event->text.text);
        return true;
    case SDL_MOUSEBUTTONDOWN:
        player_click(screen->player, screen->canvas, unit_of(screen, event->button.x),
                     unit_of(screen, event->button.y));
        screen->is_dragging = true;
        return true;
    case SDL_MOUSEBUTTONUP:
        player_release(screen->player, screen->canvas);
        screen->is_dragging = false;
        return true;
    case SDL_MOUSEWHEEL:
        player_wheel(screen->player, screen->canvas, unit_of(screen, screen->pointer_x),
                     unit_of(screen, screen->pointer_y), event->wheel.preciseY);
        return true;
    case SDL_MOUSEMOTION:
        screen->has_moved = true;
        screen->pointer_x = event->motion.x;
        screen->pointer_y = event->motion.y;
        if (screen->is_dragging) { /* a line needs all of its points */
            move(screen);
        }
        return false;
    default:
        return false;
    }
}

/* Waits until the next frame is due, or for a while if none is needed. It never waits during a run. */
static void handle_events(struct screen *screen) {
    const double idle_until = screen_now_ms() + IDLE_MS;
    SDL_Event event;
    bool is_done = false;
    while (screen->is_open && !is_done) {
        const bool wants_frame =
            screen->is_stale || screen->has_changed || screen->has_moved || player_is_moving(screen->player);
        const double left = (wants_frame ? screen->drawn_at + FRAME_MS : idle_until) - screen_now_ms();
        const bool waits = left > 1 && player_need(screen->player) == SESSION_READY;
        is_done = !screen_next_event(screen, &event, waits ? (int)left : 0) || handle_event(screen, &event);
    }
    move(screen);
    const double seconds = screen->options->seconds;
    if (player_take_wish(screen->player) == WISH_LEAVE ||
        (seconds > 0 && (screen_now_ms() - screen->opened_at) / 1e3 >= seconds)) {
        screen->is_open = false;
    }
}

static void show_frame(struct screen *screen) {
    const double now = screen_now_ms();
    /* The time that a change takes to simulate must not be played. */
    screen->has_changed =
        player_tick(screen->player, fmin(now - screen->ticked_at, LONGEST_FRAME_MS) / 1e3) || screen->has_changed;
    screen->ticked_at = now;
    if (screen->is_stale || screen->has_changed || player_has_news(screen->player)) {
        draw(screen);
        screen->drawn_at = now;
        if (screen->options->shown != NULL) {
            frames_add(screen->options->shown, screen_now_ms() - now);
        }
    }
}

bool window_progress(void *context, const struct run_progress *progress) {
    struct screen *screen = context;
    if (screen->player == NULL) {
        show_progress(screen, progress);
        return screen->is_open;
    }
    if (player_need(screen->player) == SESSION_NEEDS_PREVIEWS && screen_now_ms() - screen->worked_at < PREVIEW_MS) {
        return screen->is_open; /* the next input should meet the new picture, if that comes soon */
    }
    SDL_PumpEvents();
    while (screen->is_open &&
           (SDL_HasEvents(SDL_FIRSTEVENT, SDL_LASTEVENT) || screen_now_ms() - screen->ticked_at > PROGRESS_MS)) {
        if (!player_has_news(screen->player)) { /* otherwise the targets are those of an old picture */
            handle_events(screen);
        }
        show_frame(screen);
        screen->ticked_at = screen_now_ms();
    }
    return screen->is_open;
}

static void work(struct screen *screen, enum session_need need) {
    if (screen->is_open && player_need(screen->player) == need) {
        screen->worked_at = screen->ticked_at = screen_now_ms();
        player_work(screen->player);
        screen->ticked_at = screen_now_ms();
    }
}

void window_show(struct screen *screen, struct player *player) {
    screen->player = player;
    screen->is_stale = true;
    screen->opened_at = screen->ticked_at = screen_now_ms();
    while (screen->is_open) {
        show_frame(screen);
        work(screen, SESSION_NEEDS_RUNS);
        if (!player_has_news(player)) {
            handle_events(screen);
        }
        work(screen, SESSION_NEEDS_PREVIEWS);
    }
    screen->player = NULL;
}
