#include "sim/ext/programs/process/host.h"

#include <ctype.h>

static void add_address(struct text *text, uint32_t address) {
    text_add(text, "%u.%u.%u.%u", address >> 24, address >> 16 & 255, address >> 8 & 255, address & 255);
}

void host_begin(struct host *host, const char *system, size_t index, uint32_t address) {
    host->address = address;
    text_add(&host->name, "%s-%zu", system, index + 1);
    text_add(&host->names, "127.0.0.1 localhost\n");
    text_add(&host->variables, "NODE=%zu\nHOST=%s\nADDRESS=", index + 1, host->name.bytes);
    add_address(&host->variables, address);
}

void host_add_peer(struct host *host, const char *system, size_t index, uint32_t address) {
    add_address(&host->names, address);
    text_add(&host->names, " %s-%zu %s\n", system, index + 1, system);
    text_add(&host->variables, index == 0 ? "\nHOSTS_" : " ");
    for (const char *at = system; index == 0 && *at != '\0'; at++) {
        text_add(&host->variables, "%c", isalnum((unsigned char)*at) ? *at : '_');
    }
    text_add(&host->variables, "%s%s-%zu", index == 0 ? "=" : "", system, index + 1);
}

void host_add_aliases(struct host *host, const char *const *names, uint32_t address) {
    for (; names != NULL && *names != NULL; names++) {
        add_address(&host->names, address);
        text_add(&host->names, " %s\n", *names);
    }
}

void host_free(struct host *host) {
    text_free(&host->name);
    text_free(&host->names);
    text_free(&host->variables);
}

bool wire_is_local(uint32_t address) {
    return address >> 24 == 127;
}

bool wire_refuse(const struct wire *wire, struct wire *reply) {
    bool is_datagram = wire->kind == WIRE_DATAGRAM;
    *reply = (struct wire){.connection = wire->connection,
                           .from = wire->to,
                           .to = wire->from,
                           .from_port = wire->to_port,
                           .to_port = wire->from_port,
                           .kind = is_datagram ? WIRE_UNREACHABLE : WIRE_RESET,
                           .is_to_server = !wire->is_to_server};
    /* Only so many closed sockets are remembered, so the end of a stream is no error. */
    if (wire->kind == WIRE_DATA && wire->length == 0 && wire->is_last) {
        reply->kind = WIRE_ACK;
        reply->received = wire->at + 1;
        reply->echo = wire->sent_at;
        reply->is_last = true;
    }
    if (wire->kind == WIRE_ACK) {
        return !wire->is_last;
    }
    return wire->kind != WIRE_RESET && wire->kind != WIRE_UNREACHABLE;
}
