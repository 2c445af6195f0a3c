#include "sim/ext/capacity/study/capacity_bytes.h"

#include "sim/format/parcel.h"

#include <assert.h>

/* All but the short run, whose text follows. */
static void carry(struct capacity *it, uint32_t node_count, struct parcel *parcel) {
    struct utilisation *utilisation = &it->utilisation;
    parcel_carry(parcel, it, sizeof *it);
    parcel_carry(parcel, &node_count, sizeof node_count);
    utilisation->resources =
        parcel_carry_array(parcel, utilisation->resources, utilisation->count, sizeof *utilisation->resources);
    utilisation->rates = parcel_carry_array(parcel, utilisation->rates, node_count, sizeof *utilisation->rates);
    it->full_at = parcel_carry_array(parcel, it->full_at, utilisation->count, sizeof *it->full_at);
    it->failure.bytes = parcel_carry_array(parcel, it->failure.bytes, it->failure.length, 1);
    it->failure.capacity = it->failure.length;
}

void capacity_pack(const struct capacity *capacity, const struct scenario *scenario, struct text *out) {
    struct capacity it = *capacity;
    it.findings = NULL;
    carry(&it, (it.brief != NULL ? it.brief : scenario)->node_count, &(struct parcel){.out = out});
    if (it.brief != NULL) {
        text_add(out, "%s", it.brief->resolved);
    }
}

struct capacity capacity_unpack(const char *bytes, size_t length, const struct scenario *scenario) {
    struct capacity it = {0};
    struct parcel parcel = parcel_open(bytes, length);
    carry(&it, 0, &parcel);
    assert((it.brief != NULL) == (parcel.at < parcel.end));
    if (it.brief != NULL) {
        const struct scenario_options options = {.models = scenario->origin.models, .has_seed = true, .seed = it.seed};
        it.brief = scenario_parse(parcel.at, (size_t)(parcel.end - parcel.at), scenario->path, &options, NULL);
        assert(it.brief != NULL);
    }
    return it;
}
