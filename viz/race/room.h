/* The free room on a map, so that a label can find a spot where it covers nothing. */
#ifndef VIZ_RACE_ROOM_H
#define VIZ_RACE_ROOM_H

#include "viz/canvas/canvas.h"

enum { ROOM_MOST_BOXES = 160 };

struct room {
    struct rect area;
    struct rect taken[ROOM_MOST_BOXES]; /* further ones are forgotten */
    uint32_t count;
};

void room_take(struct room *room, struct rect box);
double room_covered(const struct room *room, struct rect box);     /* how much taken area the box would cover */
struct rect room_within(const struct room *room, struct rect box); /* moved into the area */
/* The free spot that is nearest to `wanted`. If there is none, the one that covers least. It is not taken yet. */
struct rect room_find(const struct room *room, struct rect wanted);

#endif
