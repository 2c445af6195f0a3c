/* Shared by the parts of a player. */
#ifndef VIZ_WINDOW_PLAYER_INTERNAL_H
#define VIZ_WINDOW_PLAYER_INTERNAL_H

#include "sim/trace/spans.h"
#include "viz/charts/stage/stage_view.h"
#include "viz/run/fade.h"
#include "viz/run/flights.h"
#include "viz/run/message_causes.h"
#include "viz/run/pace.h"
#include "viz/window/cut.h"
#include "viz/window/player.h"
#include "viz/window/user_action.h"

enum { SEARCH_BYTES = 64, NOTICE_BYTES = 256, LINE = 17, MOST_RUNS = 9, TIME_BYTES = 48, SHOWN_TRANSITS = 110 };

enum page { PAGE_STATE, PAGE_STORY, PAGE_REPORT, PAGE_NODE, PAGE_BREAK, PAGE_MESSAGE, PAGE_LOG, PAGE_COUNT };
enum drag { DRAG_NOTHING, DRAG_PLAYHEAD, DRAG_LINE };

/* The part of the run that the timeline shows. */
struct visible_range {
    sim_time from, until;
};

struct player {
    struct player_options options;
    struct loaded_run *runs[MOST_RUNS]; /* the original run, and those with the user's changes */
    uint32_t run_count;
    struct loaded_run *loaded; /* the displayed run */
    struct fade *fade;
    double at; /* in nanoseconds, with a fractional part */
    int speed; /* index into the speeds 1, 2, 5, 10, ...; see speed_of */
    struct pace pace;
    bool is_paced;    /* the speed is that of `pace`, not `speed` */
    bool has_ended;   /* it has played to the end, and has not moved since ending_show */
    bool has_stepped; /* the last move was by a single event */
    double played;    /* real seconds of playing, which move the requests between systems */
    struct flights flights;
    struct stage_script *script;  /* of the displayed run and system; NULL: it has no stage */
    struct stage_wish wish;       /* the key that the user has chosen */
    uint32_t system;              /* the only system in the cluster view, or CLUSTER_VIEW_ALL */
    bool is_part;                 /* something around the player has chosen that system, and shows the rest */
    bool shows_menu, was_playing; /* was_playing: before the menu opened */
    struct canvas_target menu_of; /* the node or the user, as it was drawn */
    bool is_playing, shows_space_time, shows_help;
    bool shows_routine;      /* heartbeats and the requests of other clients */
    bool shows_report;       /* in place of the nodes, if the window is too narrow for both */
    bool shows_causes;       /* what led to the violation, instead of the whole story */
    bool shows_architecture; /* instead of the cluster view, for a run with several systems */
    struct visible_range visible;
    struct canvas_target axis;    /* the timeline's axis, as drawn last */
    struct canvas_patch under[2]; /* the pixels under the playhead and the mouse cursor */
    uint32_t under_count;
    struct visible_range drawn; /* the time range of the timeline as last drawn */
    double panel_age;           /* seconds since the page beside the cluster view was drawn */
    double news_age;            /* seconds since the turning-point search was last polled */
    bool has_news;
    double asked_at;  /* playhead position when the turning-point search started */
    bool has_pointer; /* the pointer is over the timeline */
    sim_time pointed; /* the time under the pointer */
    enum page page;
    node_id node;    /* the node that the side panel shows */
    bool has_chosen; /* an event of the space-time diagram is chosen, and its past is shown */
    node_id chosen_node;
    sim_time chosen_at, frozen_at; /* the diagram does not move while an event is chosen */
    struct message_causes *causes; /* causes of the messages around the selected one; or NULL */
    uint32_t message;              /* the selected message; MESSAGE_NONE: none */
    struct spans way;              /* critical path of an operation */
    bool shows_way;                /* shows the critical path instead of the cluster view */
    enum drag drag;
    double drag_y; /* where the drag began: the playhead keeps moving if the pointer leaves the timeline */
    struct stroke stroke;
    bool is_linking;           /* the next click chooses the other end of a link */
    char notice[NOTICE_BYTES]; /* the result of the last action */
    bool is_searching;
    bool is_asking; /* whether to save before leaving */
    enum wish wish_of_click;
    char search[SEARCH_BYTES], found[192]; /* the search text, and its result */
};

/* Kinds of clickable items, stored in `at` of the target. */
enum item {
    ITEM_PAGE,
    ITEM_MOMENT,
    ITEM_RUN,
    ITEM_KEY,
    ITEM_CLUSTER_VIEW,
    ITEM_LINK,
    ITEM_MENU,
    ITEM_DIAGRAM,
    ITEM_ROUTINE,
    ITEM_VERDICT,
    ITEM_TOOL = TOOLBAR_ITEM
};

double player_speed(const struct player *player); /* simulated seconds per real second */
const char *player_print_time(const struct player *player, sim_time at, char text[TIME_BYTES]); /* "27.5 s" */

const struct counterexample *player_violation_now(const struct player *player); /* NULL: none happens just now */

/* ---- Parts of the picture ---- */

double bar_height(struct canvas *canvas, const struct player *player, double width);
void bar_draw(struct canvas *canvas, const struct player *player, struct rect area);

bool panel_has_page(const struct player *player, enum page page);
enum page panel_page(const struct player *player); /* the chosen one, or the story if this view lacks that */
void panel_draw(const struct stage_view *view, const struct player *player, struct rect area,
                const struct trace_slice *slice);
void report_page_draw(struct canvas *canvas, const struct player *player, struct rect area);

void node_page_draw(struct canvas *canvas, const struct player *player, struct rect area,
                    const struct moment_node *node, const struct trace_slice *slice);

void message_page_draw(struct canvas *canvas, const struct player *player, struct rect area);
void break_page_draw(struct canvas *canvas, const struct player *player, struct rect area);

double timeline_panel_height(const struct player *player);
void timeline_strip_draw(struct canvas *canvas, struct player *player, struct rect area); /* for a small window */
void timeline_panel_draw(struct canvas *canvas, struct player *player, struct rect area); /* without its cursors */
/* The position of a time on this axis, and whether it is visible. */
double axis_x(const struct canvas_target *axis, sim_time at);
bool axis_has(const struct canvas_target *axis, sim_time at);

/* Draws the playhead and the mouse cursor on top of everything. cursors_erase restores the picture under them. */
void cursors_draw(struct player *player, struct canvas *canvas);
void cursors_erase(struct player *player, struct canvas *canvas); /* NULL: the canvas no longer exists */

/* The height of the rows that show each run, if there are several runs. */
double timeline_panel_runs_height(const struct player *player);
void timeline_panel_runs_draw(struct canvas *canvas, const struct player *player, struct rect area,
                              const struct canvas_target *axis);

/* The height of the row with the share of failing branches, which appears once the turning-point search has started. */
double timeline_panel_branches_height(const struct player *player, double window); /* for a window of this height */
void timeline_panel_branches_draw(struct canvas *canvas, const struct player *player, struct rect area,
                                  const struct canvas_target *axis);

void help_draw(struct canvas *canvas, struct rect area);

void menu_open(struct player *player, const struct canvas_target *target); /* of a user, or of the panel's node */
/* What the key does: to the user if `is_in_menu` and the menu is a user's, and otherwise to the panel's node. */
struct user_action menu_action(const struct player *player, enum player_key key, bool is_in_menu);
bool menu_close(struct player *player); /* false: it was not open */
void menu_draw(struct canvas *canvas, const struct player *player);

/* ---- The visible part of the run ---- */

/*
 * Multiplies the length of the visible range by `factor`. The time at the fraction `share` of the range stays in place.
 */
void visible_range_zoom(struct player *player, double factor, double share);
void visible_range_move(struct player *player, double share); /* moves the range by this share of its length */
void visible_range_all(struct player *player);
void visible_range_follow(struct player *player); /* moves the range if the playhead has left it */

/* ---- The toolbar ---- */

void tools_use(struct player *player, enum tool tool);

/* ---- Following a message ---- */

/* Selects the message that arrives at node `to` at time `ends`. Returns false if there is none. */
bool follow_choose(struct player *player, node_id to, sim_time ends);
const struct caused_message *follow_chosen(const struct player *player); /* NULL: none is selected */
void follow_cause(struct player *player);
void follow_effect(struct player *player);
void follow_show(struct player *player, uint32_t index); /* index in the causes */
void follow_way(struct player *player); /* shows the operation's critical path, or returns to the cluster view */
uint32_t follow_operation(const struct player *player, uint32_t index); /* index in the history; UINT32_MAX: none */
void follow_forget(struct player *player);

/* ---- The stage ---- */

void staging_renew(struct player *player); /* the script and the pace, after the run or the system has changed */
struct stage *staging_now(const struct player *player, const struct moment *moment); /* NULL: there is none */
uint64_t staging_key(const struct player *player); /* the key for an operation that the user sends */
void staging_step_key(struct player *player, bool is_back);
bool staging_find_key(struct player *player, const char *words); /* false: they are not like "key 17" */
bool staging_forget_key(struct player *player);                  /* false: the user has chosen none */
void staging_end_countdown(struct player *player, node_id node);
void staging_drop_message(struct player *player, const struct canvas_target *target);

/* ---- The user's own request ---- */

void own_request_trace(struct loaded_run *loaded);     /* repeats the run to find `sent_path` */
bool own_request_is_open(const struct player *player); /* from its start to its answer, both included */
/* For each message of the moment, whether it belongs to the request. NULL: none is open. free() the result. */
bool *own_request_messages(const struct player *player, const struct moment *moment);
void own_request_pause(struct player *player, sim_time since); /* at its answer, if the playhead has just passed it */

/* ---- Injecting faults by hand ---- */

void run_branches_do(struct player *player, const struct user_action *action);
void run_branches_show(struct player *player, uint32_t index);
void run_branches_drop(struct player *player); /* closes the displayed run, unless it is the first one */
bool run_branches_save(struct player *player);
void run_branches_seed(struct player *player, bool is_back); /* runs another seed, and closes all other runs */
enum action_kind action_of_key(enum player_key key);         /* ACTION_COUNT: none */

/* ---- The cause of a failure ---- */

void why_ask(struct player *player); /* searches for the turning point, and goes there */
void why_abandon(struct player *player);
void why_look(struct player *player, double seconds); /* polls the searches of all runs; `seconds` have passed */
/* The results so far; NULL: the search was not requested. */
const struct why_worker_news *why_known(const struct loaded_run *loaded);
sim_time why_decided_at(const struct loaded_run *loaded); /* -1: unknown, or there is no turning point */
/* "store/3 crashes"; NULL: unknown, or not a single event. */
const char *why_event(const struct loaded_run *loaded);
bool why_print_progress(const struct loaded_run *loaded, char *text, size_t size); /* false: no search is running */

/* ---- Going somewhere ---- */

/* The violation or trouble that the headline is about; or else the middle of a fault, or of the slowest request. */
sim_time ending_moment(const struct loaded_run *loaded);
void ending_show(struct player *player); /* stops there */

void find_story(struct player *player, bool is_back);
void find_fault(struct player *player, bool is_back);
void find_violation(struct player *player, bool is_back);
void find_words(struct player *player, bool is_back);

#endif
