#include "sim/ext/capacity/command/capacity_feeds.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/base/visible.h"
#include "sim/ext/capacity/study/feed_knee.h"
#include "sim/ext/capacity/study/feed_posts.h"
#include "sim/host/stop.h"
#include "sim/report/design/load_words.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"

#include <stdio.h>

/* Returns whether there is one. */
static bool tell_estimate(const struct scenario *design, uint64_t seed) {
    if (!feed_posts_can_be_weighed(design) || stop_signal() != 0) {
        return false;
    }
    const struct feed_estimate estimate = feed_knee_estimate(design, seed);
    if (estimate.load == 0) {
        return false;
    }
    struct text name = {0};
    char load[48];
    text_add(&name, "first estimate%s", designs_chosen_name(design) != NULL ? " for " : "");
    if (designs_chosen_name(design) != NULL) {
        text_add_visible(&name, designs_chosen_name(design));
    }
    fprintf(stderr, "%s: up to about %s, limited by the %s\n", name.bytes,
            load_dial_print(false, estimate.load, load, sizeof load), estimate.resource.text);
    text_free(&name);
    return true;
}

void capacity_tell_feed_estimates(const struct invocation *line, const struct scenario *scenario, uint64_t seed) {
    if (option_given(line, "--json") || !feed_posts_can_be_weighed(scenario)) {
        return;
    }
    struct scenario *designs[DESIGNS_MOST];
    struct text errors = {0}; /* the comparison of the designs reports them */
    const bool has_several = scenario->designs.count > 1 && !option_given(line, "--design");
    const uint32_t count = has_several ? derive_each_design(scenario, designs, &errors) : 0;
    bool has_told = count == 0 && tell_estimate(scenario, seed);
    for (uint32_t i = 0; i < count; i++) {
        has_told = tell_estimate(designs[i], seed) || has_told;
    }
    fprintf(stderr, "%s",
            has_told ? "The search follows. It finds less if the pushing workers give out earlier.\n\n" : "");
    derive_free_designs(designs, count);
    text_free(&errors);
}
