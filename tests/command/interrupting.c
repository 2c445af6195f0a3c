/* A model that interrupts its command at an exact moment: when the run with the number INTERRUPT_AT begins, counted
 * over all processes in the file INTERRUPT_COUNT. That run and all later ones never end, so the command must give them
 * up. */
#include "sim/spacelike.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int64_t value_of_key; /* all keys share it, and it outlives crashes */

static void start(struct node *node, void *state) {
    (void)state;
    FILE *count = fopen(getenv("INTERRUPT_COUNT"), "a");
    fputc('.', count);
    const long number = ftell(count), wanted = strtol(getenv("INTERRUPT_AT"), NULL, 10);
    fclose(count);
    value_of_key = 0;
    if (number >= wanted) {
        node_arm(node, number == wanted ? 0 : 1, SIM_MILLISECOND);
    }
}

static void recover(struct node *node, void *state) {
    (void)node, (void)state;
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    (void)state;
    if (timer == 0) {
        kill(getsid(0), SIGINT);
    }
    node_arm(node, 1, 1);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    (void)state;
    const struct operation_effect effect =
        operation_apply(request->kind, value_of_key, request->value, request->expected);
    value_of_key = effect.after;
    node_reply(node, request, (struct reply){.status = REPLY_OK, .value = effect.result});
}

static const struct model model = {.abi = SPACELIKE_ABI,
                                   .name = "interrupting",
                                   .summary = "Interrupts its command",
                                   .timers = (const char *const[]){"signal", "spin", NULL},
                                   .operations = 1u << OP_READ | 1u << OP_WRITE,
                                   .start = start,
                                   .recover = recover,
                                   .timer = on_timer,
                                   .request = on_request};
static const struct model *const models[] = {&model, NULL};
const struct plugin spacelike_plugin = {SPACELIKE_ABI, sizeof(struct model), models};
