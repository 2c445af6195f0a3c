/* A WebAssembly module cannot load shared libraries. */
#include "sim/command/base/plugin.h"

#include "models/registry.h"

#include <string.h>

const char plugin_help[] = "  --plugin FILE.so   load other models: not in the npm package, but in the program\n"
                           "                     built from source\n";

const struct model_list *built_in_models(void) {
    static struct model_list list;
    list = (struct model_list){.models = model_registry, .count = model_registry_count};
    return &list;
}

enum exit_status plugins_take(int *argc, char **argv) {
    for (int i = 1; i < *argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], "--plugin") == 0 || strncmp(argv[i], "--plugin=", 9) == 0) {
            return usage_error(argv[0], "--plugin: the npm package cannot load shared libraries; the program built "
                                        "from source can");
        }
    }
    return EXIT_HELD;
}

const char *plugins_description(void) {
    return "";
}
