#include "viz/window/seed_name.h"

#include <stddef.h>

static const char *const words[] = {
    "amber",   "anchor", "aspen",   "autumn", "badger", "basil",   "beacon", "birch",  "breeze", "bridge",  "canyon",
    "cedar",   "cinder", "cliff",   "clover", "comet",  "copper",  "coral",  "crane",  "dawn",   "delta",   "drift",
    "dune",    "eagle",  "ember",   "falcon", "fern",   "fjord",   "flint",  "fog",    "forest", "frost",   "garnet",
    "glacier", "grove",  "harbor",  "hazel",  "heron",  "hollow",  "indigo", "island", "ivory",  "jade",    "juniper",
    "kestrel", "lagoon", "lantern", "larch",  "lilac",  "lotus",   "maple",  "marble", "meadow", "mist",    "monsoon",
    "moss",    "nectar", "north",   "oak",    "ocean",  "olive",   "onyx",   "orchid", "osprey", "otter",   "pebble",
    "pine",    "plum",   "prairie", "quartz", "quill",  "rain",    "raven",  "reed",   "ridge",  "river",   "saffron",
    "sage",    "shore",  "sierra",  "slate",  "snow",   "sparrow", "spruce", "storm",  "summit", "thistle", "thunder",
    "tide",    "topaz",  "tundra",  "valley", "velvet", "violet",  "walnut", "willow", "wren",
};

enum {
    COUNT = sizeof words / sizeof words[0],
    /* The number of words, 97, is prime, so this step gives neighbouring seeds words that are far apart in the list. */
    STEP = 37
};

const char *seed_name(uint64_t seed) {
    return words[seed % COUNT * STEP % COUNT];
}
