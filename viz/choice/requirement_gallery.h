/* The table of requirements as a gallery, with the runs and the words of `spacelike compare`. */
#ifndef VIZ_CHOICE_REQUIREMENT_GALLERY_H
#define VIZ_CHOICE_REQUIREMENT_GALLERY_H

#include "sim/study/requirements/table.h"
#include "viz/gallery/gallery.h"

/* Without a kind if the scenario has no requirements. With a seed in `reading`, it runs only that one. */
struct gallery requirement_gallery_open(const char *path, const char *text, const struct scenario_options *reading);

const struct requirement_table *requirement_gallery_table(struct gallery gallery); /* NULL: it has none yet */

#endif
