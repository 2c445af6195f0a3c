/* TCP: streams that arrive whole and in order, over packets that may be lost, repeated or overtaken. Timeouts and
 * numbers of tries are Linux's defaults (tcp(7)).
 *
 * flight.c decides which segments are sent when. Unlike in Linux, small writes do not wait for each other (Nagle's
 * algorithm), acknowledgements are not delayed, and one window stands for the buffers of both ends. */
#define _GNU_SOURCE
#include "sim/ext/programs/process/server/socket.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

enum {
    CHUNK = 65536, /* bytes that are taken from the program at once */
    /* The window: most bytes between the sending program's buffer and the receiving program's. */
    LEAST_WINDOW = 4 * CHUNK,
    MOST_WINDOW = 3 << 20,  /* half of tcp_rmem's 6 MiB; the rest is overhead */
    PLUG = 65536,           /* with this many bytes in its buffer, a socket is not writable */
    LONGEST_BACKLOG = 4096, /* somaxconn: listen(2) */
    ACCEPT_TRIES = 5,       /* tcp_synack_retries */
    DATA_TRIES = 15,        /* tcp_retries2 */
    ORPHAN_TRIES = 8        /* tcp_orphan_retries */
};
static const sim_time longest_wait = 120 * SIM_SECOND;
static const sim_time lingering = 60 * SIM_SECOND; /* TIME_WAIT, and tcp_fin_timeout */

struct segment {
    struct segment *next;
    struct wire wire; /* its bytes follow */
};

static void drop_front(struct text *text, size_t count) {
    if (count > 0) {
        memmove(text->bytes, text->bytes + count, text->length - count);
        text->length -= count;
    }
}

void tcp_free(struct socket *socket) {
    while (socket->early != NULL) {
        struct segment *early = socket->early;
        socket->early = early->next;
        free(early);
    }
    text_free(&socket->in);
    text_free(&socket->out);
    flight_free(&socket->flight);
}

/* ---- Sending ---- */

static bool is_window_full(const struct socket *socket) {
    uint64_t window = socket->grown_window > LEAST_WINDOW ? socket->grown_window : LEAST_WINDOW;
    window = socket->small_buffer > 0 ? socket->small_buffer : window;
    return !socket->has_sent_last && socket->written - socket->peer_passed >= window;
}

/* Linux keeps the buffers ahead of the congestion window, unless a program sets them, or does not read. */
static void grow_window(struct socket *socket, const struct wire *wire) {
    uint64_t wanted = 2 * (uint64_t)socket->flight.congestion.window * socket->flight.segment_bytes;
    wanted = wanted < socket->peer_passed ? wanted : socket->peer_passed;
    if (wanted > socket->grown_window && !wire->has_fixed_buffer && !socket_has_option(socket, SOL_SOCKET, SO_SNDBUF)) {
        socket->grown_window = wanted < MOST_WINDOW ? wanted : MOST_WINDOW;
    }
}

static bool has_unacknowledged_bytes(const struct socket *socket) {
    return socket->acknowledged < socket->written;
}

/* A full window needs an answer too, because the packet that opens it may be lost. */
static bool needs_answer(const struct socket *socket) {
    return has_unacknowledged_bytes(socket) || socket->has_sent_last != socket->is_last_acknowledged ||
           is_window_full(socket);
}

static void start_timer(const struct process *process, struct socket *socket, sim_time wait) {
    socket->wait = wait;
    socket->waits_since = process->now;
    socket->retry_at = process->now + wait;
    socket->tries = 0;
}

/* RFC 2018, 4: the block with the latest data, and those before it. */
static void list_blocks(const struct socket *socket, struct wire_block blocks[WIRE_BLOCKS]) {
    for (const struct segment *it = socket->early; it != NULL; it = it->next) {
        const uint32_t from = (uint32_t)(it->wire.at - socket->received),
                       to = from + it->wire.length + it->wire.is_last;
        if (from <= blocks[0].to) {
            blocks[0].to = to > blocks[0].to ? to : blocks[0].to;
        } else if (it->wire.at <= socket->latest || blocks[WIRE_BLOCKS - 1].to == 0) {
            memmove(blocks + 1, blocks, (WIRE_BLOCKS - 1) * sizeof *blocks);
            blocks[0] = (struct wire_block){from, to};
        } else {
            break;
        }
    }
}

static void emit_range(struct process *process, struct socket *socket, enum wire_kind kind, struct stream_range range) {
    const bool is_last = range.to > socket->written;
    struct wire wire = {.connection = socket->connection,
                        .at = range.from,
                        .received = socket->received,
                        .passed = socket->received - socket->has_last - socket->in.length,
                        .urgent = socket->urgent,
                        .sent_at = process->now,
                        .echo = socket->echo,
                        .from = socket->own.address,
                        .to = socket->peer.address,
                        .length = (uint32_t)(range.to - is_last - range.from),
                        .from_port = (uint16_t)socket->own.port,
                        .to_port = (uint16_t)socket->peer.port,
                        .kind = (uint16_t)kind,
                        .is_to_server = !socket->is_server,
                        .has_duplicate = socket->has_duplicate,
                        .has_fixed_buffer = socket_has_option(socket, SOL_SOCKET, SO_RCVBUF),
                        .is_last = kind == WIRE_ACK ? socket->has_last : is_last};
    assert(range.from >= socket->acknowledged);
    list_blocks(socket, wire.blocks);
    socket->owes_ack = false;
    socket_send(process, wire,
                wire.length > 0 ? socket->out.bytes + socket->out.length - (socket->written - range.from) : NULL);
}

/* A packet without bytes. */
static void emit(struct process *process, struct socket *socket, enum wire_kind kind) {
    emit_range(process, socket, kind, (struct stream_range){socket->acknowledged, socket->acknowledged});
}

/* Sends what the congestion window allows. The timeout counts from the last copy of the oldest segment. */
static void transmit(struct process *process, struct socket *socket) {
    struct stream_range range;
    if (socket->retry_at == SIM_NEVER && needs_answer(socket)) {
        start_timer(process, socket, flight_timeout(&socket->flight));
    }
    while (flight_take(&socket->flight, socket->written + socket->has_sent_last, process->now, &range)) {
        emit_range(process, socket, WIRE_DATA, range);
        if (range.from == socket->acknowledged) {
            socket->retry_at = process->now + socket->wait;
        }
    }
}

static void fail(const struct process *process, struct socket *socket, int error) {
    shortcuts_forget_files(process);
    if (socket->state == SOCKET_HALF_OPEN) { /* the program never hears of it */
        socket->listener = NULL;
    }
    socket->is_refused = socket->state == SOCKET_CONNECTING;
    socket->state = SOCKET_BROKEN;
    socket->error = error;
    socket->retry_at = SIM_NEVER;
    socket_close_with_error(process, socket);
}

void tcp_reset(struct process *process, struct socket *socket) {
    if (socket->state != SOCKET_BROKEN) {
        emit(process, socket, WIRE_RESET);
        fail(process, socket, ECONNRESET);
    }
}

/* A socket is not writable while it listens or connects. */
static void plug_in(int theirs) {
    static const char plug[PLUG];
    send(theirs, plug, sizeof plug, MSG_DONTWAIT | MSG_NOSIGNAL);
}

static void unplug(const struct socket *socket) {
    char plug[PLUG];
    recv(socket->end, plug, sizeof plug, 0);
}

void tcp_listen(struct socket *socket, int theirs, uint32_t backlog) {
    if (socket->state == SOCKET_FRESH) {
        plug_in(theirs);
    }
    socket->state = SOCKET_LISTENING;
    socket->backlog = backlog < LONGEST_BACKLOG ? backlog : LONGEST_BACKLOG;
}

void tcp_connect(struct process *process, struct socket *socket, int theirs) {
    plug_in(theirs);
    socket->connection = draw_u64(&process->random);
    socket->state = SOCKET_CONNECTING;
    emit(process, socket, WIRE_CONNECT);
    start_timer(process, socket, SIM_SECOND);
}

void tcp_mark_urgent(struct socket *socket) {
    int unsent = 0;
    ioctl(socket->end, FIONREAD, &unsent);
    socket->urgent = socket->written + (uint64_t)unsent;
}

/* Sends what the program has written. True: its buffer may have been full, so that a thread waits for room. */
static bool drain(struct process *process, struct socket *socket, short events) {
    char bytes[CHUNK];
    const uint64_t before = socket->written;
    bool is_more = true;
    while (is_more && !socket->has_sent_last && !is_window_full(socket)) {
        ssize_t count = recv(socket->end, bytes, sizeof bytes, 0);
        bool has_unread = count < 0 && errno == ECONNRESET; /* the program has closed the socket before reading all */
        if (has_unread || (count == 0 && socket->is_closed && socket_resets_at_close(socket))) {
            tcp_reset(process, socket);
            return false;
        }
        if (count < 0) {
            break;
        }
        socket->written += (uint64_t)count;
        text_add_bytes(&socket->out, bytes, (size_t)count);
        if (count > 0 && !socket_is_local(process, socket)) {
            process->host->network->last_used = socket->connection;
        }
        socket->has_sent_last = count == 0;
        socket->has_ended_first = count == 0 && !socket->has_last;
        transmit(process, socket);
        is_more = count == CHUNK || (events & POLLRDHUP) != 0;
    }
    bool is_stuck = is_window_full(socket) || socket->has_sent_last; /* so the loop has not seen the close */
    if (is_stuck && ((events & POLLERR) != 0 ||
                     (socket->is_closed && socket_resets_at_close(socket) && socket_is_orphan(process, socket)))) {
        tcp_reset(process, socket);
        return false;
    }
    if (socket->retry_at == SIM_NEVER && needs_answer(socket)) {
        start_timer(process, socket, flight_timeout(&socket->flight));
    }
    const uint64_t taken = socket->written - before;
    bool may_have_been_full = taken >= CHUNK / 4 || (taken > 0 && socket->writes >= 16); /* small writes take more */
    may_have_been_full = may_have_been_full || (taken > 0 && socket->small_buffer > 0);
    socket->writes = is_window_full(socket) ? socket->writes : 0;
    return may_have_been_full;
}

/* ---- Receiving ---- */

static bool pass_on(struct socket *socket) {
    if (socket->end < 0) {
        return false;
    }
    ssize_t sent = socket->in.length > 0 ? send(socket->end, socket->in.bytes, socket->in.length, MSG_NOSIGNAL) : 0;
    drop_front(&socket->in, sent > 0 ? (size_t)sent : 0);
    if (socket->has_last && socket->in.length == 0 && !socket->has_passed_last) {
        socket->has_passed_last = true;
        shutdown(socket->end, SHUT_WR);
    }
    socket->owes_ack = socket->owes_ack || sent > 0;
    return sent > 0;
}

void tcp_hand_over(const struct process *process, struct socket *socket) {
    socket->listener->queued--;
    socket->listener = NULL;
    pass_on(socket);
    if (socket->state == SOCKET_BROKEN) {
        socket_close_with_error(process, socket);
    }
}

static void take(struct socket *socket, const struct wire *wire) {
    assert(wire->at <= socket->received);
    if (!socket->has_last && wire->at + wire->length >= socket->received) {
        size_t known = socket->received - wire->at;
        const char *bytes = (const char *)(wire + 1);
        if (wire->urgent > socket->received && wire->urgent <= wire->at + wire->length &&
            socket_number(socket, SOL_SOCKET, SO_OOBINLINE) == 0) {
            size_t place = wire->urgent - 1 - wire->at;
            text_add_bytes(&socket->in, bytes + known, place - known);
            socket->urgent_byte = bytes[place];
            socket->has_urgent_byte = true;
            known = place + 1;
        }
        text_add_bytes(&socket->in, bytes + known, wire->length - known);
        socket->has_last = wire->is_last;
        socket->received = wire->at + wire->length + wire->is_last;
    }
}

static void take_in_order(struct socket *socket, const struct wire *wire) {
    struct segment **at = &socket->early;
    socket->latest = wire->at;
    socket->has_duplicate = wire->at + wire->length + wire->is_last <= socket->received;
    if (wire->at > socket->received) {
        while (*at != NULL && (*at)->wire.at < wire->at) {
            at = &(*at)->next;
        }
        struct segment *added = memory_new(1, sizeof *added + wire->length);
        added->wire = *wire;
        memcpy(added + 1, wire + 1, wire->length);
        added->next = *at;
        *at = added;
        return;
    }
    take(socket, wire);
    while (*at != NULL && (*at)->wire.at <= socket->received) {
        struct segment *early = *at;
        take(socket, &early->wire);
        *at = early->next;
        free(early);
    }
}

static void take_acknowledgement(const struct process *process, struct socket *socket, const struct wire *wire) {
    uint64_t end = socket->written;
    uint64_t upto = wire->received < end ? wire->received : end;
    bool has_progressed = upto > socket->acknowledged || wire->passed > socket->peer_passed;
    if (upto > socket->acknowledged) {
        socket->acknowledged = upto;
        if (end - upto <= socket->out.length / 2) { /* so that a large window is seldom moved */
            drop_front(&socket->out, socket->out.length - (end - upto));
        }
    }
    socket->peer_passed = wire->passed > socket->peer_passed ? wire->passed : socket->peer_passed;
    socket->is_last_acknowledged = socket->is_last_acknowledged || wire->received > end;
    socket->heard_at = process->now;
    socket->probes = 0;
    flight_acknowledge(&socket->flight, wire, process->now);
    grow_window(socket, wire);
    if (!needs_answer(socket)) {
        socket->retry_at = SIM_NEVER;
    } else if (has_progressed) {
        start_timer(process, socket, flight_timeout(&socket->flight));
    } else if (!has_unacknowledged_bytes(socket) && is_window_full(socket) && socket->tries > 0) {
        /* The peer lives, but its program does not read. Only an orphan gives up then, when its waits stop growing. */
        bool gives_up = socket->wait == longest_wait && socket_is_orphan(process, socket);
        socket->tries = gives_up ? DATA_TRIES : 0;
    }
}

static struct socket *find(struct socket *list, const struct wire *wire) {
    while (list != NULL && !(list->connection == wire->connection && list->is_server == wire->is_to_server)) {
        list = list->next;
    }
    return list;
}

static bool is_full(const struct socket *listener) {
    return listener->queued > listener->backlog;
}

/* False: no socket listens there. */
static bool admit(struct process *process, const struct wire *wire) {
    struct socket *listener = port_receiver(process, wire);
    if (listener == NULL || is_full(listener)) { /* with a full queue, the peer has to try again */
        return listener != NULL;
    }
    struct socket *socket = socket_add(process);
    socket->listener = listener;
    socket->state = SOCKET_HALF_OPEN;
    socket->is_server = socket->is_reported = true;
    socket->is_six = listener->is_six;
    socket->connection = wire->connection;
    socket->own = (struct endpoint){wire->to, wire->to_port};
    socket->peer = (struct endpoint){wire->from, wire->from_port};
    socket->echo = wire->sent_at;
    options_copy(socket, listener);
    emit(process, socket, WIRE_ACCEPT);
    start_timer(process, socket, SIM_SECOND);
    return true;
}

/* Completes the handshake (RFC 9293, 3.5). False: the listener's queue is full, so the packet is dropped. */
static bool establish(const struct process *process, struct socket *socket, const struct wire *wire) {
    if (socket->state == SOCKET_CONNECTING) {
        unplug(socket);
    } else {
        if (is_full(socket->listener)) {
            return false;
        }
        send(socket->listener->end, "", 1, MSG_NOSIGNAL); /* this wakes the program; its buffer takes a few hundred */
        socket->listener->queued++;
        socket_move_to_end(process, socket); /* the program accepts them in this order */
    }
    flight_begin(&socket->flight, (uint32_t)socket_segment_size(process, socket), wire, process->now);
    socket->state = SOCKET_OPEN;
    socket->retry_at = SIM_NEVER;
    return true;
}

static bool has_new_bytes(const struct socket *socket, const struct wire *wire) {
    return wire->kind == WIRE_DATA && !socket->has_last && wire->at + wire->length > socket->received;
}

bool tcp_lingers(const struct process *process, const struct socket *retired) {
    return retired->has_ended_first && retired->state == SOCKET_OPEN && process->now < retired->heard_at + lingering;
}

/* For a packet that belongs to no open connection. */
static void answer_stray(struct process *process, const struct wire *wire) {
    struct socket *retired = find(process->host->network->retired, wire);
    if (retired != NULL && tcp_lingers(process, retired)) {
        if (wire->kind == WIRE_RESET) {
            retired->has_ended_first = false;
        } else if (has_new_bytes(retired, wire)) {
            retired->has_ended_first = false;
            emit(process, retired, WIRE_RESET);
        } else if (wire->kind == WIRE_DATA) {
            if (wire->is_last && !retired->has_last) {
                retired->has_last = true;
                retired->received++;
                retired->heard_at = process->now;
            }
            emit(process, retired, WIRE_ACK);
        }
        return;
    }
    if (retired == NULL && wire->kind == WIRE_CONNECT && admit(process, wire)) {
        return;
    }
    bool is_late_ack = retired != NULL && retired->state == SOCKET_OPEN && wire->kind == WIRE_ACK;
    if (!is_late_ack) {
        socket_refuse(process, wire);
    }
}

bool tcp_deliver(struct process *process, const struct wire *wire) {
    struct socket *socket = find(process->host->network->open, wire);
    if (socket == NULL || socket->state == SOCKET_BROKEN) {
        (socket == NULL ? answer_stray : socket_refuse)(process, wire);
        return false;
    }
    if (wire->kind == WIRE_RESET) {
        fail(process, socket,
             socket->state == SOCKET_CONNECTING ? ECONNREFUSED
             : socket->has_last                 ? EPIPE
                                                : ECONNRESET);
        return true;
    }
    if (wire->kind != WIRE_ACK && wire->sent_at > socket->echo) {
        socket->echo = wire->sent_at;
    }
    bool is_new = socket->state != SOCKET_OPEN;
    if (wire->kind == WIRE_CONNECT || (wire->kind == WIRE_ACCEPT && !is_new)) { /* our answer was lost */
        emit(process, socket, is_new ? WIRE_ACCEPT : WIRE_ACK);
        return false;
    }
    if (is_new && !establish(process, socket, wire)) {
        return false;
    }
    bool is_noticed = is_new || is_window_full(socket) || wire->kind == WIRE_DATA;
    take_acknowledgement(process, socket, wire);
    socket->owes_ack = socket->owes_ack || wire->kind != WIRE_ACK;
    if (socket->is_closed && has_new_bytes(socket, wire)) {
        tcp_reset(process, socket);
        return true;
    }
    if (wire->kind == WIRE_DATA) {
        take_in_order(socket, wire);
        pass_on(socket);
    }
    transmit(process, socket);
    return is_noticed;
}

/* ---- Timers ---- */

static sim_time user_timeout(const struct socket *socket) { /* 0: none */
    return socket->state != SOCKET_HALF_OPEN ? socket_number(socket, IPPROTO_TCP, TCP_USER_TIMEOUT) * SIM_MILLISECOND
                                             : 0;
}

static sim_time probe_time(const struct socket *socket) {
    if (socket->state != SOCKET_OPEN || socket_number(socket, SOL_SOCKET, SO_KEEPALIVE) == 0) {
        return SIM_NEVER;
    }
    sim_time idle_at = socket->heard_at + socket_number(socket, IPPROTO_TCP, TCP_KEEPIDLE) * SIM_SECOND;
    return idle_at > socket->probe_at ? idle_at : socket->probe_at;
}

sim_time tcp_next(const struct socket *socket) {
    if (socket->retry_at == SIM_NEVER) {
        return probe_time(socket);
    }
    sim_time timeout = user_timeout(socket), next = socket->retry_at;
    if (socket->flight.count > 0) {
        next = socket->flight.loss_at < next ? socket->flight.loss_at : next;
        next = socket->flight.probe_at < next ? socket->flight.probe_at : next;
    }
    return timeout > 0 && socket->waits_since + timeout < next ? socket->waits_since + timeout : next;
}

/* TCP_USER_TIMEOUT replaces the number of probes, but not their times: tcp(7). */
static void probe(struct process *process, struct socket *socket) {
    sim_time timeout = user_timeout(socket);
    if (timeout > 0 ? socket->probes > 0 && process->now - socket->heard_at >= timeout
                    : (int)socket->probes >= socket_number(socket, IPPROTO_TCP, TCP_KEEPCNT)) {
        emit(process, socket, WIRE_RESET);
        fail(process, socket, ETIMEDOUT);
        return;
    }
    socket->probes++;
    socket->probe_at = process->now + socket_number(socket, IPPROTO_TCP, TCP_KEEPINTVL) * SIM_SECOND;
    emit(process, socket, WIRE_DATA);
}

/* Whether the peer's window is full, but nothing waits for it to open. */
static bool has_sent_all(const struct socket *socket) {
    int unsent = 0;
    return socket->state == SOCKET_OPEN && !has_unacknowledged_bytes(socket) && !socket->has_sent_last &&
           !socket->is_closed && ioctl(socket->end, FIONREAD, &unsent) == 0 && unsent == 0;
}

static bool is_out_of_tries(const struct process *process, const struct socket *socket) {
    if (socket->state == SOCKET_CONNECTING) {
        return (int)socket->tries >= socket_number(socket, IPPROTO_TCP, TCP_SYNCNT);
    }
    if (socket->state == SOCKET_HALF_OPEN) {
        return socket->tries >= ACCEPT_TRIES;
    }
    return user_timeout(socket) == 0 &&
           (socket->tries >= DATA_TRIES || (socket->tries >= ORPHAN_TRIES && socket_is_orphan(process, socket)));
}

static void time_out(struct process *process, struct socket *socket) {
    socket->tries++;
    socket->wait = 2 * socket->wait < longest_wait ? 2 * socket->wait : longest_wait;
    socket->retry_at = process->now + socket->wait;
    if (socket->state != SOCKET_OPEN) {
        emit(process, socket, socket->is_server ? WIRE_ACCEPT : WIRE_CONNECT);
    } else if (socket->flight.count == 0) { /* the window is full */
        emit(process, socket, WIRE_DATA);
    } else {
        flight_time_out(&socket->flight);
        transmit(process, socket);
    }
}

/* A planned probe takes the place of the first timeout (RFC 8985, 7.2). */
static void retransmit(struct process *process, struct socket *socket) {
    struct flight *flight = &socket->flight;
    const sim_time timeout = user_timeout(socket);
    const bool is_due = socket->retry_at <= process->now;
    if (timeout > 0 && has_sent_all(socket)) {
        socket->waits_since = process->now;
    }
    if ((timeout > 0 && socket->waits_since + timeout <= process->now) ||
        (is_due && is_out_of_tries(process, socket))) {
        fail(process, socket, ETIMEDOUT);
    } else if (flight->count > 0 && flight->loss_at <= process->now) {
        flight_find_losses(flight, process->now);
        transmit(process, socket);
    } else if (flight->count > 0 && flight->probe_at != SIM_NEVER) {
        flight_probe(flight, socket->written + socket->has_sent_last);
        socket->retry_at = process->now + socket->wait;
        transmit(process, socket);
    } else if (is_due) {
        time_out(process, socket);
    }
}

bool tcp_collect(struct process *process, struct socket *socket, short events) {
    if (socket->state == SOCKET_LISTENING && socket->is_closed) { /* after shutdown, it must not show an error */
        unplug(socket);
    }
    bool has_changed = socket->state == SOCKET_OPEN && events != 0 && drain(process, socket, events);
    has_changed = (socket->in.length > 0 && pass_on(socket)) || has_changed;
    if (tcp_next(socket) <= process->now) {
        (socket->retry_at == SIM_NEVER ? probe : retransmit)(process, socket);
        has_changed = has_changed || socket->state == SOCKET_BROKEN;
    }
    if (socket->owes_ack && socket->state == SOCKET_OPEN) {
        emit(process, socket, WIRE_ACK);
    }
    return has_changed;
}

bool tcp_is_over(const struct socket *socket) {
    if (socket->state == SOCKET_BROKEN) {
        return socket->listener == NULL;
    }
    return socket->is_closed && (socket->state != SOCKET_OPEN || socket->is_last_acknowledged);
}
