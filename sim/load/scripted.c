#include "sim/load/scripted.h"

#include "sim/load/internal.h"

int64_t load_scripted_value(const struct load *load, uint32_t client, enum operation_kind kind, uint32_t sequence) {
    const enum operation_value value = operation_kinds[kind].value;
    if (value == VALUE_IS_PLANNED || value == VALUE_IS_0) {
        return 0;
    }
    return value == VALUE_IS_1 ? 1 : load_value(load, client, sequence);
}

struct operation *load_begin_scripted(struct load *load, uint32_t client, struct request *request) {
    if (request->endpoint != 0) {
        request->id = HISTORY_FIRST_ID + load->history.count;
        load_note_request(load, load->history.count, request->key);
    }
    const struct operation operation = {.invoked = world_now(load->world),
                                        .completed = SIM_NEVER,
                                        .key = request->key,
                                        .value = request->value,
                                        .expected = request->expected,
                                        .process = client,
                                        .sequence = (uint32_t)request->sequence,
                                        .served_by = NODE_NONE,
                                        .kind = (uint8_t)request->kind,
                                        .outcome = OUTCOME_INFO,
                                        .attempts = 1,
                                        .offset = request->endpoint,
                                        .workload = (uint16_t)load->clients[client].workload};
    request->value = request->endpoint != 0 ? (int64_t)request->id : request->value;
    const uint32_t index = history_add(&load->history, operation);
    if (request->kind == OP_TRANSACTION) {
        load_note_messages(load, &operation);
    }
    return &load->history.operations[index];
}

size_t load_scripted_bytes(const struct load *load, const struct operation *operation) {
    return (1 + (operation->kind == OP_TRANSACTION ? load_count_messages(load, operation) : 0)) * sizeof *operation;
}

static void update_messages(struct load *load, const struct operation *operation) {
    if (operation->kind == OP_TRANSACTION) {
        load_end_messages(load, (uint32_t)(operation - load->history.operations));
    }
}

void load_retry_scripted(struct load *load, struct operation *operation) {
    if (operation->outcome != OUTCOME_OK) {
        operation->completed = SIM_NEVER;
        operation->attempts = operation->attempts < UINT16_MAX ? (uint16_t)(operation->attempts + 1) : UINT16_MAX;
        update_messages(load, operation);
    }
}

bool load_end_scripted(struct load *load, struct operation *operation, const struct reply *reply) {
    if (operation->outcome == OUTCOME_OK) {
        return false;
    }
    operation->completed = world_now(load->world);
    operation->served_by = reply->from;
    if (reply->status == REPLY_OK) {
        operation->outcome = OUTCOME_OK;
        operation->result = reply->value;
        operation->expected = reply->is_rejected ? 1 : operation->expected;
        load->ended.ok++;
    }
    update_messages(load, operation);
    return reply->status == REPLY_OK;
}
