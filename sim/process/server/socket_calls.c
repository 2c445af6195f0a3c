/* The system calls that make sockets, connect them, and set their options. A call that has to wait is repeated when its
 * socket is ready. */
#define _GNU_SOURCE
#include "sim/process/server/socket.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>

/* The kernel executes this call only for Unix sockets. */
enum call_result socket_create(struct process *process, struct thread *thread) {
    int family = (int)thread->words[0], flags = (int)thread->words[1], protocol = (int)thread->words[2];
    int type = flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (family == AF_UNIX) {
        return CALL_GOES_ON;
    }
    if (family != AF_INET && family != AF_INET6) {
        return syscall_answer(thread, -EAFNOSUPPORT);
    }
    if ((type != SOCK_STREAM && type != SOCK_DGRAM) ||
        (protocol != 0 && protocol != (type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP))) {
        return syscall_answer(thread, -EPROTONOSUPPORT);
    }
    struct socket *socket = socket_add(process);
    socket->is_datagram = type == SOCK_DGRAM;
    socket->is_six = family == AF_INET6;
    long result = socket_give(process, thread, socket, flags);
    socket->is_closed = result < 0;
    return syscall_answer(thread, result);
}

/* ---- Connections ---- */

static bool is_held(const struct socket *socket) {
    struct pollfd asked = {.fd = socket->end};
    return socket->end >= 0 && poll(&asked, 1, 0) <= 0;
}

/* Only listeners keep a TCP port, as if every program had set SO_REUSEADDR. */
static bool is_taken(const struct process *process, const struct socket *socket) {
    const uint32_t addresses[] = {process->host->address, ADDRESS_LOOPBACK, ADDRESS_LOOPBACK6, socket->own.address};
    for (const struct socket *it = process->sockets; it != NULL; it = it->next) {
        bool keeps_port = it != socket && it->is_datagram == socket->is_datagram &&
                          (it->is_datagram || it->state == SOCKET_LISTENING) &&
                          socket_number(it, SOL_SOCKET, SO_REUSEPORT, 0) == 0;
        for (size_t i = 0; keeps_port && i < sizeof addresses / sizeof addresses[0]; i++) {
            const struct endpoint place = {addresses[i], socket->own.port};
            if (place.address != ADDRESS_ANY && socket_listens_at(it, place) && socket_listens_at(socket, place) &&
                is_held(it)) {
                return true;
            }
        }
    }
    return false;
}

static long bind_to(struct process *process, const struct thread *thread, struct socket *socket) {
    struct endpoint own;
    long error = address_get(process, thread, thread->words[1], thread->words[2], &own);
    if (error != 0 || socket->own.port != 0) {
        return error == -ENETUNREACH ? -EADDRNOTAVAIL : error != 0 ? error : -EINVAL;
    }
    if (own.address != ADDRESS_ANY && own.address != process->host->address && !wire_is_local(own.address)) {
        return -EADDRNOTAVAIL;
    }
    socket->own = own;
    if (own.port != 0 && is_taken(process, socket)) {
        socket->own = (struct endpoint){0};
        return -EADDRINUSE;
    }
    socket_bind_any_port(process, socket);
    return 0;
}

static long listen_at(struct process *process, struct socket *socket) {
    if (socket->is_datagram || socket->state > SOCKET_LISTENING) {
        return socket->is_datagram ? -EOPNOTSUPP : -EINVAL;
    }
    socket_bind_any_port(process, socket);
    if (is_taken(process, socket)) {
        return -EADDRINUSE;
    }
    socket->state = SOCKET_LISTENING;
    return 0;
}

static int take_error(struct socket *socket) {
    int error = socket->error;
    socket->error = 0;
    return error;
}

static long connect_again(struct socket *socket) {
    bool is_reported = socket->is_reported;
    switch (socket->state) {
    case SOCKET_CONNECTING:
        return -EALREADY;
    case SOCKET_BROKEN:
        return socket->error != 0 ? -take_error(socket) : -ECONNABORTED;
    default:
        socket->is_reported = true;
        return is_reported || socket->state == SOCKET_LISTENING ? -EISCONN : 0;
    }
}

static long connect_to(struct process *process, const struct thread *thread, struct socket *socket, int theirs) {
    struct endpoint peer;
    if (!socket->is_datagram && socket->state != SOCKET_FRESH) {
        return connect_again(socket);
    }
    long error = address_get(process, thread, thread->words[1], thread->words[2], &peer);
    if (error == -EAFNOSUPPORT && socket->is_datagram) { /* this is how a program ends the association */
        socket->state = SOCKET_FRESH;
        socket->own.address = ADDRESS_ANY;
        return 0;
    }
    if (error != 0) {
        return error;
    }
    peer.address = peer.address != ADDRESS_ANY ? peer.address : ADDRESS_LOOPBACK;
    socket->peer = peer;
    socket->own.address = socket_source(process, socket, peer.address);
    socket_bind_any_port(process, socket);
    if (socket->is_datagram) {
        socket->state = SOCKET_OPEN;
        return 0;
    }
    tcp_connect(process, socket, theirs);
    return -EINPROGRESS;
}

static long accept_from(struct process *process, const struct thread *thread, const struct socket *listener,
                        int theirs) {
    struct socket *socket = process->sockets;
    char token;
    while (socket != NULL && socket->listener != listener) {
        socket = socket->next;
    }
    if (socket == NULL) { /* after shutdown, the listener is readable without a connection */
        return listener->state == SOCKET_LISTENING && recv(theirs, &token, 1, MSG_DONTWAIT) < 0 ? -EAGAIN : -EINVAL;
    }
    long result = socket_give(process, thread, socket, thread->call == SYS_accept4 ? (int)thread->words[3] : 0);
    if (result >= 0) {
        recv(theirs, &token, 1, MSG_DONTWAIT);
        address_put(process, thread, socket, socket->peer, thread->words[1], thread->words[2]);
        tcp_hand_over(socket);
    }
    return result;
}

/* ---- Options ---- */

static bool is_keepalive_time(const struct option *option) {
    return option->level == IPPROTO_TCP && (option->name == TCP_KEEPIDLE || option->name == TCP_KEEPINTVL);
}

/* Every option is kept, and read back. Those that act are read in tcp.c and sockets.c. */
static long set_option(const struct process *process, const struct thread *thread, struct socket *socket) {
    const uint64_t *words = thread->words;
    struct option given = {(int)words[1], (int)words[2], (uint32_t)words[4], {0}};
    int number;
    given.size = given.size < OPTION_BYTES ? given.size : OPTION_BYTES;
    if (!memory_get(process, thread->group, words[3], given.value, given.size)) {
        return -EFAULT;
    }
    memcpy(&number, given.value, sizeof number);
    if (is_keepalive_time(&given) && (number < 1 || number > INT16_MAX)) {
        return -EINVAL;
    }
    const struct option *known = socket_option(socket, given.level, given.name);
    if (known == NULL && socket->option_count == MOST_OPTIONS) {
        return -ENOMEM;
    }
    socket->options[known != NULL ? (size_t)(known - socket->options) : socket->option_count++] = given;
    return 0;
}

static int default_of(struct socket *socket, int name) {
    switch (name) {
    case SO_ERROR:
        return take_error(socket);
    case SO_TYPE:
        return socket->is_datagram ? SOCK_DGRAM : SOCK_STREAM;
    case SO_DOMAIN:
        return socket->is_six ? AF_INET6 : AF_INET;
    case SO_PROTOCOL:
        return socket->is_datagram ? IPPROTO_UDP : IPPROTO_TCP;
    case SO_ACCEPTCONN:
        return socket->state == SOCKET_LISTENING;
    case SO_SNDBUF:
    case SO_RCVBUF:
        return 212992;
    default:
        return 0;
    }
}

static long tell_option(const struct process *process, const struct thread *thread, struct socket *socket) {
    const uint64_t *words = thread->words;
    const struct option *known = socket_option(socket, (int)words[1], (int)words[2]);
    int number = (int)words[1] == SOL_SOCKET ? default_of(socket, (int)words[2]) : 0;
    char value[256] = {0};
    uint32_t room, size = known != NULL ? known->size : sizeof number;
    bool is_struct = (int)words[1] == SOL_SOCKET
                         ? (int)words[2] == SO_LINGER || (int)words[2] == SO_RCVTIMEO || (int)words[2] == SO_SNDTIMEO
                         : (int)words[1] == IPPROTO_TCP && (int)words[2] == TCP_INFO;
    memcpy(value, known != NULL ? (const void *)known->value : &number, size);
    if (!memory_get(process, thread->group, words[4], &room, sizeof room)) {
        return -EFAULT;
    }
    size = (int)words[1] == IPPROTO_IP && (int)words[2] == IP_OPTIONS ? 0 : is_struct ? sizeof value : size;
    size = room < size ? room : size;
    return memory_put(process, thread->group, words[3], value, size) &&
                   memory_put(process, thread->group, words[4], &size, sizeof size)
               ? 0
               : -EFAULT;
}

/* ---- All calls ---- */

static bool is_readable(int file) {
    struct pollfd asked = {.fd = file, .events = POLLIN};
    return poll(&asked, 1, 0) > 0;
}

static enum call_result call_local(struct process *process, struct thread *thread, int theirs) {
    if (thread->call == SYS_bind || thread->call == SYS_connect) {
        long error = address_check_local(process, thread, thread->words[1], thread->words[2]);
        return error != 0 ? syscall_answer(thread, error) : CALL_GOES_ON;
    }
    bool is_accept = thread->call == SYS_accept || thread->call == SYS_accept4;
    return is_accept && file_is_blocking(theirs) && !is_readable(theirs)
               ? host_await(process, thread, POLLIN, SIM_NEVER)
               : CALL_GOES_ON;
}

enum call_result socket_call(struct process *process, struct thread *thread, struct socket *socket, int theirs) {
    const uint64_t *words = thread->words;
    long result;
    if (socket == NULL) {
        return call_local(process, thread, theirs);
    }
    switch (thread->call) {
    case SYS_bind:
        return syscall_answer(thread, bind_to(process, thread, socket));
    case SYS_listen:
        return syscall_answer(thread, listen_at(process, socket));
    case SYS_connect:
        result = connect_to(process, thread, socket, theirs);
        return (result == -EINPROGRESS || result == -EALREADY) && file_is_blocking(theirs)
                   ? host_await(process, thread, POLLOUT, socket_patience(socket, SO_SNDTIMEO))
                   : syscall_answer(thread, result);
    case SYS_accept:
    case SYS_accept4:
        result = accept_from(process, thread, socket, theirs);
        return result == -EAGAIN && file_is_blocking(theirs)
                   ? host_await(process, thread, POLLIN, socket_patience(socket, SO_RCVTIMEO))
                   : syscall_answer(thread, result);
    case SYS_getsockname:
        return syscall_answer(thread, address_put(process, thread, socket, socket->own, words[1], words[2]));
    case SYS_getpeername:
        return syscall_answer(thread, socket->state != SOCKET_OPEN
                                          ? -ENOTCONN
                                          : address_put(process, thread, socket, socket->peer, words[1], words[2]));
    case SYS_getsockopt:
        return syscall_answer(thread, tell_option(process, thread, socket));
    default:
        return syscall_answer(thread, set_option(process, thread, socket));
    }
}
