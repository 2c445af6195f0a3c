#include "sim/scenario/real_server.h"

#include <string.h>

bool real_server_is(const cJSON *system) {
    const char *model = cJSON_GetStringValue(json_get(system, "model"));
    const char *role = cJSON_GetStringValue(json_get(json_get(system, "params"), "role"));
    return model != NULL && role != NULL && strcmp(model, "program") == 0 && strcmp(role, "server") == 0;
}
