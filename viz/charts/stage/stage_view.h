/* The stage: a sentence, the cluster, and beside it the protocol's own state. It knows marks, but no
 * protocol. */
#ifndef VIZ_CHARTS_STAGE_STAGE_VIEW_H
#define VIZ_CHARTS_STAGE_STAGE_VIEW_H

#include "sim/run/setting.h"
#include "viz/charts/charts.h"
#include "viz/run/stage/stage.h"
#include "viz/run/violation/counterexample.h"

/* What a window adds to the cluster. */
struct stage_extras {
    const char *verbs[2]; /* of the buttons in each card with users: "Write", "Read"; NULL: cards have none */
    /* What the user's last request from a region has got. */
    struct stage_answer {
        uint32_t region;
        struct phrase text, shorter;
        enum ink ink;
    } answers[CHOICE_MOST_REGIONS];
    uint32_t answer_count;
    const struct message_transit *trail; /* messages of the user's last request that have arrived, or are lost */
    uint32_t trail_count;
    enum ink trail_ink;
    uint64_t stepped_down;       /* a bit for each node that gave up leading for lack of a majority */
    uint32_t pointed_region;     /* its links get labels, if there are too many for all; or CONFIG_NO_REGION */
    const sim_time *round_trips; /* like the network's, but with its single links; NULL: the network's */
};

struct stage_view {
    struct canvas *canvas;
    const struct facts *facts;
    const struct moment *moment;
    const struct stage *stage;
    bool has_controls;  /* it is in a window, where the user can choose another key */
    const bool *is_own; /* by message of the moment: it belongs to the user's request. NULL: there is no such request */
    const struct counterexample *violation; /* that happens at this moment, and whose words stand above; or NULL */
    bool hides_routine;                     /* leave out heartbeats, and the messages for other requests */
    const struct stage_extras *extras;      /* or NULL */
    const struct story_line *line; /* the moment of the story that it shows, and whose words stand above; or NULL */
};

void stage_draw(const struct stage_view *view, struct rect area);
/* Its two columns, for a window. The second returns the height that it takes. */
void stage_draw_main(const struct stage_view *view, struct rect area);
double stage_draw_details(const struct stage_view *view, struct rect area);
bool stage_loses_buttons(const struct stage_view *view, struct rect area); /* its cards have no room for them */
/* What stage_draw_main draws below the sentence. */
void stage_draw_scene(const struct stage_view *view, struct rect area);
/* The messages of its moment, and the marks of its violation, on top of nodes that are drawn in `area`. */
void stage_draw_marks(const struct stage_view *view, struct rect area);
/* Only the cluster. `system` may be CLUSTER_VIEW_ALL, and the view's stage may be NULL. Then it returns false, and
 * draws nothing, if the area is too small. */
bool stage_draw_cluster(const struct stage_view *view, uint32_t system, struct rect area);
/* Only the logs, slots or replicas. False: the stage has none. */
bool stage_draw_state(const struct stage_view *view, struct rect area);

#endif
