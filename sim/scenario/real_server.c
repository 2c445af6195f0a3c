#include "sim/scenario/real_server.h"

#include <string.h>

static bool has_role(const cJSON *system, const char *wanted) {
    const char *model = cJSON_GetStringValue(json_get(system, "model"));
    const char *role = cJSON_GetStringValue(json_get(json_get(system, "params"), "role"));
    return model != NULL && role != NULL && strcmp(model, "program") == 0 && strcmp(role, wanted) == 0;
}

bool real_server_is(const cJSON *system) {
    return has_role(system, "server");
}

bool real_client_is(const cJSON *system) {
    return has_role(system, "client");
}

bool real_program_is_tested(const cJSON *system) {
    const char *model = cJSON_GetStringValue(json_get(system, "model"));
    return model != NULL && strcmp(model, "program") == 0 && !has_role(system, "test");
}

bool real_server_is_near(const cJSON *root) {
    const cJSON *system;
    cJSON_ArrayForEach(system, json_get(root, "systems")) {
        if (real_server_is(system) || real_client_is(system)) {
            return true;
        }
    }
    return false;
}

uint32_t real_server_count(const cJSON *root) {
    const cJSON *system;
    uint32_t count = 0;
    cJSON_ArrayForEach(system, json_get(root, "systems")) {
        count += real_server_is(system);
    }
    return count;
}
