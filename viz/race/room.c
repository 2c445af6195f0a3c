#include "viz/race/room.h"

#include <math.h>

enum { STEP = 8, MOST_STEPS = 30 }; /* a label moves by steps, in each direction */

void room_take(struct room *room, struct rect box) {
    if (room->count < ROOM_MOST_BOXES) {
        room->taken[room->count++] = box;
    }
}

double room_covered(const struct room *room, struct rect box) {
    double area = 0;
    for (const struct rect *it = room->taken; it < room->taken + room->count; it++) {
        if (rect_overlaps(box, *it)) {
            area += (fmin(box.x + box.width, it->x + it->width) - fmax(box.x, it->x)) *
                    (fmin(box.y + box.height, it->y + it->height) - fmax(box.y, it->y));
        }
    }
    return area;
}

struct rect room_within(const struct room *room, struct rect box) {
    const struct rect area = room->area;
    box.x = fmax(fmin(box.x, area.x + area.width - box.width), area.x);
    box.y = fmax(fmin(box.y, area.y + area.height - box.height), area.y);
    return box;
}

/* It tries ever larger squares around the wanted spot, and stops once they are further away than a free one. */
struct rect room_find(const struct room *room, struct rect wanted) {
    struct rect best = wanted = room_within(room, wanted);
    double least = room_covered(room, best), nearest = 0;
    for (int ring = 1; ring <= MOST_STEPS && (least > 0 || ring * STEP < nearest); ring++) {
        for (int down = -ring; down <= ring; down++) {
            const int stride = down == -ring || down == ring ? 1 : 2 * ring;
            for (int across = -ring; across <= ring; across += stride) {
                const struct rect box = room_within(
                    room, (struct rect){wanted.x + across * STEP, wanted.y + down * STEP, wanted.width, wanted.height});
                const double covered = room_covered(room, box), distance = hypot(box.x - wanted.x, box.y - wanted.y);
                if (covered < least || (covered <= least && distance < nearest)) {
                    least = covered;
                    nearest = distance;
                    best = box;
                }
            }
        }
    }
    return best;
}
