/* A product uses the transport that it really has, unless the file says how its messages travel. */
#include "sim/scenario/corrections.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/like.h"
#include "sim/scenario/read/reader.h"

static bool states_transport(const cJSON *item) {
    for (const cJSON *child = item != NULL ? item->child : NULL; child != NULL; child = child->next) {
        const bool is_of_transport =
            child->string != NULL && text_has_word("transport duplicate ordered", child->string);
        if (is_of_transport || states_transport(child)) {
            return true;
        }
    }
    return false;
}

/* TCP would remove the duplicates, and one dropped type of message would block all others. */
static bool has_fault_of_datagrams(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].duplicate > 0 || scenario->faults[i].message != NULL) {
            return true;
        }
    }
    return false;
}

void transport_fill(struct reader *reader) {
    cJSON *root = reader->source->tree;
    if (!correction_applies(root, "product-transport") || states_transport(json_get(root, "network"))) {
        return;
    }
    for (uint32_t i = 0; i < reader->scenario->system_count; i++) {
        const struct product *product = like_product(json_get(json_get(root, "systems"), reader->systems[i].name));
        if (product == NULL || product->uses_udp) {
            continue;
        }
        if (has_fault_of_datagrams(reader->scenario)) {
            derive_use_datagrams(root); /* so that the same scenario without its faults keeps the network */
            return;
        }
        reader->systems[i].uses_tcp = true;
    }
}
