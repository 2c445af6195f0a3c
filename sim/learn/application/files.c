/* Writes the texts of scenario.json, programs.json and install.sh. */
#include "sim/learn/application/container.h"
#include "sim/machine/fault_kind.h"

#include <string.h>

/* The first seed of a hunt strikes the first server, so systems are written in this order. */
enum rank { RANK_WORKER, RANK_SERVICE, RANK_PRODUCT, RANK_TEST, RANK_LEFT_OUT, RANK_COUNT };

static enum rank rank_of(const struct translation *translation, const struct container *container) {
    if (container->line == NULL) {
        return RANK_LEFT_OUT;
    }
    if (container->when != NULL) {
        return RANK_TEST;
    }
    if (container->is_product) {
        return RANK_PRODUCT;
    }
    for (uint32_t i = 0; i < translation->count; i++) {
        if (word_array_has(&translation->containers[i].after, container->service->name)) {
            return RANK_SERVICE;
        }
    }
    return container->port > 0 ? RANK_SERVICE : RANK_WORKER;
}

/* ---- programs.json ---- */

static void add_environment(struct text *out, const struct named_texts *variables, const char *indent) {
    for (uint32_t i = 0; i < variables->count; i++) {
        text_add(out, i == 0 ? ",\n%s  \"env\": {\n%s    " : ",\n%s%.0s    ", indent, indent);
        text_add_json(out, variables->items[i].name);
        text_add(out, ": ");
        text_add_json(out, variables->items[i].text);
    }
    if (variables->count > 0) {
        text_add(out, "\n%s  }", indent);
    }
}

/* A service that is left out is a comment, which the user can complete. */
static void add_program(struct text *out, const struct container *container, bool is_last) {
    const char *indent = container->line != NULL ? "  " : "  // ";
    for (uint32_t i = 0; i < container->marks.count; i++) {
        text_add(out, "  // NOT TRANSLATED: %s\n", container->marks.items[i]);
    }
    text_add(out, "%s\"%s\": {\n", indent, container->service->name);
    if (container->prepare != NULL) {
        text_add(out, "%s  \"prepare\": ", indent);
        text_add_json(out, container->prepare);
        text_add(out, ",\n");
    }
    text_add(out, "%s  \"command\": ", indent);
    text_add_json(out, container->line != NULL ? container->line : "");
    add_environment(out, &container->environment, indent);
    if (container->ready != NULL) {
        text_add(out, ",\n%s  \"ready\": {\"command\": ", indent);
        text_add_json(out, container->ready);
        text_add(out, "}");
    } else if (container->port > 0 && container->when == NULL) {
        text_add(out, ",\n%s  \"ready\": {\"port\": %u}", indent, container->port);
    }
    for (uint32_t i = 0; i < container->after.count; i++) {
        if (i == 0) {
            text_add(out, ",\n%s  \"after\": [", indent);
        }
        text_add(out, "\"%s\"%s", container->after.items[i], i + 1 < container->after.count ? ", " : "]");
    }
    if (container->restarts) {
        text_add(out, ",\n%s  \"restart\": true", indent);
    }
    text_add(out, "\n%s}%s\n", indent, is_last ? "" : ",");
}

/* ---- scenario.json ---- */

static void add_system(struct text *out, const struct container *container, bool is_last) {
    text_add(out,
             "    \"%s\": {\"model\": \"program\", \"nodes\": %u, \"params\": {\"role\": ", container->service->name,
             container->service->replicas);
    if (container->when != NULL) {
        text_add(out, "\"test\", \"when\": \"%s\"%s}", container->when,
                 container->has_no_verdict ? ", \"verdict\": false" : "");
    } else {
        text_add(out, "\"server\"}, \"disk\": {\"sync\": \"2ms\"}");
    }
    text_add(out, "}%s\n", is_last ? "" : ",");
}

static void begin_scenario(const struct translation *translation, struct text *out) {
    const char *name = strrchr(translation->project, '/') + 1;
    text_add(out, "{\n  \"version\": 1,\n  \"title\": ");
    text_add_json(out, arena_format(translation->arena, "The application %.60s survives faults", name));
    text_add(out, ",\n  \"duration\": \"10s\", // then the tests with \"when\": \"end\" begin\n"
                  "  \"network\": {\"latency\": {\"uniform\": [\"0.5ms\", \"2ms\"]}},\n"
                  "  \"systems\": { // the seeds of a hunt strike them in turn\n");
}

static void end_scenario(const struct translation *translation, const struct container *first, struct text *out) {
    text_add(out, "  }");
    if (first->when == NULL) {
        text_add(out, ",\n  \"faults\": [{\"at\": \"2s\", \"for\": \"1s\", \"%s\": \"%s/1\"}]",
                 fault_kind_name(FAULT_KILL_PROCESS), first->service->name);
    }
    if (translation->result->tests == 0) {
        text_add(out, ",\n  \"expect\": [{\"check\": \"no-exits\"}]");
    }
    text_add(out, "\n}\n");
}

/* ---- install.sh ---- */

static void write_install(const struct translation *translation, struct text *out) {
    const struct text *packages = &translation->result->packages;
    text_add(out,
             "#!/bin/sh\n# Installs what the programs need, on Debian or Ubuntu.\nset -e\ncd \"$(dirname \"$0\")\"\n");
    if (packages->length > 0) {
        text_add(out,
                 "missing=\n"
                 "for package in %.*s; do\n"
                 "    dpkg-query -W -f '${Status}' \"$package\" 2>/dev/null | grep -q 'ok installed' && continue\n"
                 "    case $package in nodejs | npm) command -v npm >/dev/null && continue ;; esac\n"
                 "    missing=\"$missing $package\"\n"
                 "done\n"
                 "if [ -n \"$missing\" ]; then\n"
                 "    [ \"$(id -u)\" = 0 ] && sudo= || sudo=sudo\n"
                 "    $sudo sh -c \"apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y$missing\"\n"
                 "fi\n",
                 (int)packages->length - 1, packages->bytes);
    }
    for (uint32_t i = 0; i < translation->install.count; i++) {
        text_add(out, "%s\n", translation->install.items[i]);
    }
}

void files_write(struct translation *translation) {
    struct application *result = translation->result;
    const struct container *first = NULL;
    unsigned written = 0;
    begin_scenario(translation, &result->scenario);
    text_add(&result->programs, "{\n");
    for (enum rank rank = 0; rank < RANK_COUNT; rank++) {
        for (uint32_t i = 0; i < translation->count; i++) {
            const struct container *container = &translation->containers[i];
            if (rank_of(translation, container) != rank) {
                continue;
            }
            result->has_variables = result->has_variables || container->environment.count > 0;
            first = first != NULL ? first : container;
            add_program(&result->programs, container, ++written >= result->systems);
            if (rank != RANK_LEFT_OUT) {
                add_system(&result->scenario, container, written == result->systems);
            }
            for (uint32_t k = 0; k < container->marks.count; k++) {
                text_add(&result->notes, "%s: %s\n", container->service->name, container->marks.items[k]);
            }
        }
    }
    text_add(&result->programs, "}\n");
    if (first != NULL) {
        end_scenario(translation, first, &result->scenario);
    }
    write_install(translation, &result->install);
}
