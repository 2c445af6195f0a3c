#include "sim/command/base/varied_replicas.h"

#include "sim/base/memory.h"
#include "sim/base/shell.h"
#include "sim/report/design/assumed.h"
#include "sim/scenario/designs.h"

#include <stdio.h>
#include <stdlib.h>

void varied_replicas_add(struct varied_replicas *varied, const struct scenario *row) {
    const uint32_t replicas = assumed_replicas(row);
    if (replicas == 0) {
        return;
    }
    if (varied->path == NULL) { /* a rival may have another model */
        const bool has_rivals = row->designs.count > 1;
        varied->path =
            memory_format("%s.%s.params.n", has_rivals ? "designs" : "systems",
                          has_rivals ? designs_chosen_name(row) : row->systems[row->workloads[0].target].name);
        varied->least = replicas;
    }
    varied->least = replicas < varied->least ? replicas : varied->least;
    varied->most = replicas > varied->most ? replicas : varied->most;
}

void varied_replicas_finish(struct varied_replicas *varied) {
    if (varied->least < varied->most) {
        char *setting = memory_format("%s=%u", varied->path, varied->least);
        struct text word = {0};
        shell_word(&word, setting);
        fprintf(
            stderr,
            "warning: --vary also changes the assumed n, from %u to %u replicas of each key; to fix it, add --set %s\n",
            varied->least, varied->most, word.bytes);
        text_free(&word);
        free(setting);
    }
    free(varied->path);
    *varied = (struct varied_replicas){0};
}
