#include "viz/window/window.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "viz/window/screen.h"

#include <ctype.h>
#include <math.h>
#include <SDL.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { IDLE_MS = 100, PROGRESS_MS = 100, LONGEST_FRAME_MS = 250 };

#define FRAME_MS (1000.0 / 60)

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

double screen_now_ms(void) {
    return (double)SDL_GetPerformanceCounter() * 1e3 / (double)SDL_GetPerformanceFrequency();
}

bool screen_stays_open(struct screen *screen) {
    const double seconds = screen->options->seconds;
    screen->opened_at = screen->opened_at > 0 ? screen->opened_at : screen_now_ms();
    screen->has_quit = screen->has_quit || (seconds > 0 && (screen_now_ms() - screen->opened_at) / 1e3 >= seconds);
    screen->is_open = screen->is_open && !screen->has_quit;
    return screen->is_open;
}

void screen_show_hand(const struct screen *screen, bool is_hand) {
    SDL_SetCursor(is_hand ? screen->hand : SDL_GetDefaultCursor());
}

void screen_put_pixels(struct screen *screen, const struct rect *parts, uint32_t count) {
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

struct screen_size screen_size_of(const struct screen *screen) {
    int width, height;
    SDL_GetWindowSize(screen->window, &width, &height);
    const SDL_Surface *surface = SDL_GetWindowSurface(screen->window);
    const int across = surface != NULL ? surface->w : width, down = surface != NULL ? surface->h : height;
    /* Letters grow only as far as the window has room for them. */
    const double zoom = fmax(fmin(screen->zoom, fmin(width / 1024.0, height / 640.0)), 1);
    const double density = zoom * across / fmax(width, 1);
    return (struct screen_size){across, down, across / density, down / density, density};
}

void screen_new_canvas(struct screen *screen, double scale) {
    const struct screen_size size = screen_size_of(screen);
    canvas_free(screen->canvas);
    screen->canvas =
        canvas_new_scaled(CANVAS_PNG, size.across, size.down, scale, screen->options->theme, screen->options->title);
}

static void new_canvas(struct screen *screen) {
    const struct screen_size size = screen_size_of(screen);
    screen_new_canvas(screen, toolbar_player_scale(size.width, size.height) * size.density);
}

/* Redraws everything after an input, otherwise only what time has changed. */
static void draw(struct screen *screen) {
    struct rect changed[PLAYER_PLACES];
    double start = screen_now_ms();
    uint32_t count = 0;
    if (screen->is_stale) {
        char title[512];
        player_title(screen->player, title, sizeof title);
        SDL_SetWindowTitle(screen->window, title);
        new_canvas(screen);
        player_draw(screen->player, screen->canvas);
    } else {
        count = player_redraw(screen->player, screen->canvas, changed);
    }
    if (screen->options->drawn != NULL) {
        frames_add(screen->options->drawn, screen_now_ms() - start);
    }
    if (screen->is_stale || count > 0) {
        screen_put_pixels(screen, changed, count);
    }
    screen->is_stale = screen->has_changed = false;
}

/* ---- While a run is loading ---- */

/* Esc stops the run. Other keys wait for its end, but clicks are dropped: they aim at a picture that will change. */
static int keeps_event(void *context, SDL_Event *event) {
    struct screen *screen = context;
    const bool is_escape = event->type == SDL_KEYDOWN && event->key.keysym.sym == SDLK_ESCAPE;
    if (event->type == SDL_QUIT || is_escape) {
        screen->has_quit = screen->has_quit || !is_escape;
        screen->is_open = false;
        return false;
    }
    return event->type == SDL_KEYDOWN || event->type == SDL_TEXTINPUT;
}

static bool has_new_size(const struct screen *screen) {
    const struct screen_size size = screen_size_of(screen);
    const double scale = canvas_scale(screen->canvas);
    return fabs(canvas_width(screen->canvas) * scale - size.across) >= 1 ||
           fabs(canvas_height(screen->canvas) * scale - size.down) >= 1;
}

bool window_progress(void *context, const struct run_progress *progress) {
    struct screen *screen = context;
    uint64_t now = SDL_GetTicks64();
    screen->began_at = now - screen->asked_at > 2 * PROGRESS_MS ? now : screen->began_at;
    screen->asked_at = now;
    bool is_short = now - screen->began_at < 2 * PROGRESS_MS; /* keep the old picture if the run is short */
    bool is_over = progress->now >= progress->duration;       /* the final checks follow; reported only once */
    if (screen->canvas != NULL && (is_short || (!is_over && now - screen->progress_at < PROGRESS_MS))) {
        return screen->is_open;
    }
    char text[128], events[32];
    double share = progress->duration > 0 ? (double)progress->now / (double)progress->duration : 0;
    screen->progress_at = now;
    SDL_PumpEvents();
    SDL_FilterEvents(keeps_event, screen);
    if (screen->canvas == NULL || has_new_size(screen)) {
        new_canvas(screen);
    }
    double width = canvas_width(screen->canvas), middle = canvas_height(screen->canvas) - 62;
    double left = width * 0.25, room = width * 0.5;
    const struct rect card = {left - 20, middle - 58, room + 40, 102}; /* the last picture stays around it */
    canvas_cover(screen->canvas, card);
    canvas_rounded(screen->canvas, (struct rect){card.x + 1, card.y + 1, card.width - 2, card.height - 2}, 10,
                   pen_line(INK_FAINT, 1.2));
    units_print_count(events, sizeof events, (double)progress->events);
    snprintf(text, sizeof text, "%.1f of %.1f s simulated, %s events   %s", (double)progress->now / 1e9,
             (double)progress->duration / 1e9, events, is_over ? "checking the results" : "Esc: stop");
    canvas_text_within(screen->canvas, left, middle - 34, room, ANCHOR_START, TYPE_TITLE, INK_TEXT,
                       screen->options->title);
    canvas_rect(screen->canvas, (struct rect){left, middle - 3, room, 6}, pen_fill(INK_GRID, 1));
    canvas_rect(screen->canvas, (struct rect){left, middle - 3, room * fmin(share, 1), 6}, pen_fill(INK_BLUE, 1));
    canvas_text_within(screen->canvas, left, middle + 22, room, ANCHOR_START, TYPE_BODY, INK_FAINT, text);
    screen_put_pixels(screen, NULL, 0);
    screen->is_stale = true;
    return screen->is_open;
}

/* ---- Answering ---- */

/* What the key at this position types on a US keyboard; 0: nothing that is a shortcut. */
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

bool screen_next_event(struct screen *screen, SDL_Event *event, int wait_ms) {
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
    } else if (event->type == SDL_TEXTINPUT && (unsigned char)event->text.text[0] > SDLK_DELETE) {
        event->text.text[0] = screen->latin;
        event->type = screen->latin != 0 ? event->type : SDL_FIRSTEVENT;
    } else if (event->type == SDL_TEXTINPUT) { /* only Shift reverses a key; Caps Lock does not */
        const int letter = (unsigned char)event->text.text[0];
        event->text.text[0] = (char)(screen->is_shifted ? toupper(letter) : tolower(letter));
    }
    return true;
}

void screen_hear_window(struct screen *screen, const SDL_WindowEvent *event) {
    screen->is_closing = event->event == SDL_WINDOWEVENT_CLOSE;
    screen->is_stale = true;
}

enum player_key screen_key_of(const SDL_KeyboardEvent *event) {
    const SDL_Keycode key = event->keysym.sym;
    if ((event->keysym.mod & (KMOD_CTRL | KMOD_GUI)) != 0 && (key == SDLK_s || key == SDLK_z)) {
        return key == SDLK_s ? PLAYER_SAVE : PLAYER_ERASE;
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

static double unit_of(const struct screen *screen, int pixel) {
    return pixel / canvas_scale(screen->canvas);
}

static void click(struct screen *screen, int x, int y) {
    if (screen->canvas != NULL) {
        player_click(screen->player, screen->canvas, unit_of(screen, x), unit_of(screen, y));
        screen->is_stale = true;
    }
    screen->is_dragging = true;
}

/* Handles all pointer movements at once, because only the last position matters. */
static void move(struct screen *screen) {
    if (screen->has_moved && screen->canvas != NULL) {
        const double x = unit_of(screen, screen->pointer_x), y = unit_of(screen, screen->pointer_y);
        const bool has_changed = screen->is_dragging ? player_drag(screen->player, screen->canvas, x, y)
                                                     : player_point(screen->player, screen->canvas, x, y);
        screen->has_changed = screen->has_changed || has_changed;
    }
    screen->has_moved = false;
}

/* A button acts when it is released, so that the next view does not get that release. */
static void release(struct screen *screen) {
    move(screen);
    player_release(screen->player, screen->canvas);
    const enum wish wish = player_take_wish(screen->player);
    screen->wants_race = wish == WISH_OTHER;
    screen->is_open = screen->is_open && wish == WISH_NONE;
    screen->is_dragging = false;
    screen->is_stale = true;
}

static void handle_event(struct screen *screen, const SDL_Event *event) {
    switch (event->type) {
    case SDL_QUIT:
        screen->has_quit = !screen->is_closing || !player_asks_before_leaving(screen->player);
        screen->is_open = !screen->has_quit;
        break;
    case SDL_WINDOWEVENT:
        screen_hear_window(screen, &event->window);
        break;
    case SDL_KEYDOWN:
        if (screen_key_of(&event->key) != PLAYER_NOTHING) {
            screen->is_open = player_press(screen->player, screen_key_of(&event->key)) && screen->is_open;
            screen->is_stale = true;
        }
        break;
    case SDL_TEXTINPUT:
        screen->is_open = player_type(screen->player, event->text.text[0]) && screen->is_open;
        screen->is_stale = true;
        break;
    case SDL_MOUSEBUTTONDOWN:
        click(screen, event->button.x, event->button.y);
        break;
    case SDL_MOUSEBUTTONUP:
        release(screen);
        break;
    case SDL_MOUSEWHEEL:
        if (screen->canvas != NULL) {
            player_wheel(screen->player, screen->canvas, unit_of(screen, screen->pointer_x),
                         unit_of(screen, screen->pointer_y), event->wheel.preciseY);
            screen->is_stale = true;
        }
        break;
    case SDL_MOUSEMOTION:
        screen->has_moved = true;
        screen->pointer_x = event->motion.x;
        screen->pointer_y = event->motion.y;
        break;
    default:
        break;
    }
}

/* Waits until the next frame is due, or for a while if none is needed. */
static void handle_events(struct screen *screen, double drawn) {
    SDL_Event event;
    double until = screen_now_ms() + IDLE_MS, next = drawn + FRAME_MS;
    while (screen->is_open) {
        bool wants_frame = screen->is_stale || screen->has_changed || player_is_moving(screen->player);
        double left = (wants_frame && next < until ? next : until) - screen_now_ms();
        if (screen_next_event(screen, &event, left > 0 ? (int)left : 0)) {
            do {
                handle_event(screen, &event);
            } while (screen->is_open && screen_next_event(screen, &event, 0));
            move(screen);
        }
        if (left <= 0) {
            return;
        }
    }
}

bool window_show(struct screen *screen, struct player *player) {
    double before = screen_now_ms(), drawn = 0;
    screen->player = player;
    screen->is_open = screen->is_stale = true;
    screen->wants_race = false;
    while (screen_stays_open(screen)) {
        double now = screen_now_ms();
        /* The time that an injected fault takes to simulate must not be played. */
        screen->has_changed = player_tick(player, fmin(now - before, LONGEST_FRAME_MS) / 1e3) || screen->has_changed;
        screen->is_stale = screen->is_stale || player_has_news(player);
        before = now;
        if (screen->is_stale || screen->has_changed) {
            drawn = now;
            draw(screen);
            if (screen->options->shown != NULL) {
                frames_add(screen->options->shown, screen_now_ms() - now);
            }
        }
        handle_events(screen, drawn);
    }
    screen->player = NULL;
    screen->is_open = !screen->has_quit;
    return screen->wants_race;
}
