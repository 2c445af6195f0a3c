/* A product uses the transport that it really has, and any machine but the ideal one uses TCP, unless the file says how
 * its messages travel. */
#include "sim/scenario/derive.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/read/reader.h"

static const char packets[] = "program.packet"; /* what real servers send to each other */

static bool states_transport(const cJSON *item) {
    for (const cJSON *child = item != NULL ? item->child : NULL; child != NULL; child = child->next) {
        if (child->string != NULL && text_is_same(child->string, packets)) {
            continue;
        }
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

/* Whether a real server stands in for a product: the workload's clients reach it, and its packets keep their own
 * transport. */
static bool has_simulated_clients(const cJSON *root, const struct system_config *system) {
    const cJSON *params = json_get(json_get(json_get(root, "systems"), system->name), "params");
    const cJSON *path = json_get(json_get(json_get(root, "network"), "messages"), packets);
    return cJSON_IsTrue(json_get(params, "takes_operations")) && json_get(path, "transport") != NULL;
}

/* Real programs have a TCP of their own. */
static bool gets_tcp(const struct reader *reader, const struct system_config *system) {
    const cJSON *root = reader->source->tree;
    const struct product *product = like_product(json_get(json_get(root, "systems"), system->name));
    if (product != NULL && product->uses_udp) {
        return false;
    }
    if (has_simulated_clients(root, system)) {
        return true;
    }
    if (!reader->scenario->machine.is_ideal) {
        return system->model->check_system == NULL;
    }
    return product != NULL;
}

void transport_fill(struct reader *reader) {
    cJSON *root = reader->source->tree;
    if (states_transport(json_get(root, "network"))) {
        return;
    }
    for (uint32_t i = 0; i < reader->scenario->system_count; i++) {
        if (!gets_tcp(reader, &reader->systems[i])) {
            continue;
        }
        if (has_fault_of_datagrams(reader->scenario)) {
            derive_use_datagrams(root); /* so that the same scenario without its faults keeps the network */
            return;
        }
        reader->systems[i].uses_tcp = true;
    }
}
