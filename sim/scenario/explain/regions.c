#include "sim/scenario/explain/regions.h"

#include "sim/scenario/places/cables.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <stdlib.h>

void explain_places(const struct description *to) {
    text_add(to->out, "\n");
    describe_words(to, 0,
                   "These regions, and their cities, are known by name. For their estimated round trips: spacelike "
                   "explain regions us-east-1 Frankfurt japaneast");
    for (enum cloud cloud = CLOUD_AWS; cloud < CLOUD_NONE; cloud++) {
        text_add(to->out, "\n%s (\"%s\"):\n", cloud_titles[cloud], cloud_names[cloud]);
        for (const struct place *place = places; place < places + place_count; place++) {
            if (place->cloud == cloud) {
                text_add(to->out, "  %-25s%s%s\n", place->name, place->city,
                         place_is_restricted(place)      ? " (restricted access)"
                         : place_zones(place)[0] == '\0' ? " (no zones)"
                                                         : "");
            }
        }
    }
}

static bool read_coordinates(const char *text, struct coordinates *at) {
    char *comma = NULL, *end = NULL;
    at->latitude = strtod(text, &comma);
    at->longitude = comma > text && *comma == ',' ? strtod(comma + 1, &end) : 0;
    return end != NULL && end > comma + 1 && *end == '\0' && at->latitude >= -90 && at->latitude <= 90 &&
           at->longitude >= -180 && at->longitude <= 180;
}

bool explain_round_trips(const char *const *names, size_t count, struct text *out) {
    enum { TIME_WIDTH = 5 };
    assert(count <= EXPLAIN_MOST_REGIONS);
    struct coordinates ends[EXPLAIN_MOST_REGIONS] = {{0}};
    const struct place *found[EXPLAIN_MOST_REGIONS];
    sim_time times[EXPLAIN_MOST_REGIONS * EXPLAIN_MOST_REGIONS];
    int widest = 0;
    for (size_t i = 0; i < count; i++) {
        found[i] = place_of_name(names[i], CLOUD_NONE);
        if (found[i] != NULL) {
            ends[i] = found[i]->at;
        } else if (!read_coordinates(names[i], &ends[i])) {
            const char *close = place_suggest(names[i]);
            text_add(out,
                     "unknown region \"%.100s\"; expected a cloud region, its city, or coordinates such as 6.5,3.4",
                     names[i]);
            text_add(out, "%s%s%s", close != NULL ? "; did you mean \"" : "", close != NULL ? close : "",
                     close != NULL ? "\"?" : "");
            return false;
        }
        widest = (int)text_width(names[i]) > widest ? (int)text_width(names[i]) : widest;
    }
    cables_estimate(ends, (uint32_t)count, times);
    text_add(out, "Estimated round trips in ms:\n\n%*s", widest, "");
    for (size_t i = 0; i < count; i++) {
        const int width = (int)text_width(names[i]);
        text_add(out, "  %*s%s", width < TIME_WIDTH ? TIME_WIDTH - width : 0, "", names[i]);
    }
    for (size_t from = 0; from < count; from++) {
        text_add(out, "\n%s%*s", names[from], widest - (int)text_width(names[from]), "");
        for (size_t to = 0; to < count; to++) {
            const int width = (int)text_width(names[to]);
            text_add(out, "  %*.1f", width < TIME_WIDTH ? TIME_WIDTH : width,
                     (double)(from == to ? REGION_ROUND_TRIP : times[from * count + to]) / 1e6);
        }
        if (found[from] != NULL) {
            text_add(out, "   %s, %s", found[from]->city, found[from]->name);
        }
    }
    text_add(out,
             "\n\nHalf of all estimates are within %d%% of a measurement, and nine in ten within %d%%.\nMeasured times "
             "go into \"round_trip\": spacelike explain regions\n",
             CABLES_MEDIAN_ERROR_PERCENT, CABLES_P90_ERROR_PERCENT);
    return true;
}
