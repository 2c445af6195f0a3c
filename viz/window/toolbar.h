/* What every view of the window has: Back, Undo, Save and Help, a notice, and the question about unsaved changes. */
#ifndef VIZ_WINDOW_TOOLBAR_H
#define VIZ_WINDOW_TOOLBAR_H

#include "viz/canvas/canvas.h"

enum { TOOLBAR_HEIGHT = 48, TOOLBAR_ITEM = 1000 }; /* the kind of its targets, whose `at` is a tool */

#define TOOLBAR_QUESTION "Your changes are not saved."

enum tool {
    TOOL_BACK,
    TOOL_OTHER,
    TOOL_UNDO,
    TOOL_SAVE,
    TOOL_HELP,
    TOOL_SAVE_AND_LEAVE,
    TOOL_DISCARD,
    TOOL_STAY,
    TOOL_COUNT
};

/* What a view asks of the window or page around it. */
enum wish { WISH_NONE, WISH_LEAVE, WISH_OTHER, WISH_SAVE, WISH_SAVE_AND_LEAVE, WISH_DISCARD };

struct toolbar {
    bool can_go_back, can_undo, can_save;
    const char *other; /* a button that opens another view; NULL: none */
};

/* Pixels per unit in a window of this size, so that text grows with it. */
double toolbar_scale(double width, double height);
double toolbar_player_scale(double width, double height); /* less, so that a larger player also shows more */

double toolbar_width(struct canvas *canvas, const struct toolbar *toolbar);
/* Draws Back on the left and the others on the right, and returns the room between them. */
struct rect toolbar_draw(struct canvas *canvas, struct rect area, const struct toolbar *toolbar);
const char *toolbar_tool_name(enum tool tool, const char *other);

enum button_look { BUTTON_PLAIN, BUTTON_MAIN, BUTTON_OFF };
double button_width(struct canvas *canvas, const char *label);
void button_draw(struct canvas *canvas, struct rect box, const char *label, enum button_look look);

/* These cover the picture. A card stands below its anchor, or else above it; its rectangle is returned. */
struct rect toolbar_draw_card(struct canvas *canvas, struct rect anchor, double width, double height, enum ink frame);
void toolbar_draw_notice(struct canvas *canvas, struct rect area,
                         const char *notice); /* the area must have no control */
void toolbar_draw_question(struct canvas *canvas);

bool toolbar_is_backdrop(const struct canvas_target *target); /* a click on it only closes what is open */

struct help_line {
    const char *topic, *words; /* a list ends with a NULL topic */
};
void toolbar_draw_help(struct canvas *canvas, const char *title, const struct help_line *lines);

#endif
