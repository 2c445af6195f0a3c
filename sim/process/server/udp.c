/* UDP. A datagram waits in the program's end of the pair, behind the address of its sender, and is dropped if that
 * buffer is full. There is no broadcast or multicast, and no error for a port on which nobody listens. */
#define _GNU_SOURCE
#include "sim/process/server/socket.h"

#include <errno.h>
#include <stddef.h>
#include <sys/socket.h>
#include <sys/syscall.h>

enum { MOST_BYTES = 65507 };

bool udp_deliver(struct process *process, const struct wire *wire) {
    struct endpoint from = {wire->from, wire->from_port};
    for (const struct socket *it = process->sockets; it != NULL; it = it->next) {
        if (it->is_datagram && socket_listens_at(it, (struct endpoint){wire->to, wire->to_port}) &&
            (it->state != SOCKET_OPEN || (it->peer.address == from.address && it->peer.port == from.port))) {
            struct iovec pieces[] = {{&from, sizeof from}, {(void *)(uintptr_t)(wire + 1), wire->length}};
            return sendmsg(it->end, &(struct msghdr){.msg_iov = pieces, .msg_iovlen = 2}, MSG_NOSIGNAL) > 0;
        }
    }
    return false;
}

long udp_send(struct process *process, const struct thread *thread, struct socket *socket) {
    struct transfer transfer;
    struct endpoint to = socket->peer;
    char bytes[MOST_BYTES];
    if (!transfer_get(process, thread, &transfer)) {
        return -EFAULT;
    }
    long error = transfer.address != 0 ? address_get(process, thread, transfer.address, transfer.address_size, &to)
                 : socket->state != SOCKET_OPEN ? -EDESTADDRREQ
                                                : 0;
    if (error != 0 || transfer.bytes > MOST_BYTES) {
        return error != 0 ? error : -EMSGSIZE;
    }
    size_t length = transfer_copy(process, thread, &transfer, 0, bytes, sizeof bytes, false);
    to.address = to.address != ADDRESS_ANY ? to.address : ADDRESS_LOOPBACK;
    socket_bind_any_port(process, socket);
    socket_send(process,
                (struct wire){.from = socket_source(process, socket, to.address),
                              .to = to.address,
                              .length = (uint32_t)length,
                              .from_port = (uint16_t)socket->own.port,
                              .to_port = (uint16_t)to.port,
                              .kind = WIRE_DATAGRAM},
                bytes);
    return (long)length;
}

long udp_receive(const struct process *process, const struct thread *thread, const struct socket *socket, int theirs) {
    struct transfer transfer;
    struct {
        struct endpoint from;
        char bytes[MOST_BYTES];
    } datagram;
    if (!transfer_get(process, thread, &transfer)) {
        return -EFAULT;
    }
    ssize_t count = recv(theirs, &datagram, sizeof datagram, MSG_DONTWAIT | (transfer.flags & MSG_PEEK));
    if (count < (ssize_t)sizeof datagram.from) {
        return count < 0 ? -errno : 0;
    }
    size_t length = (size_t)count - sizeof datagram.from;
    size_t given = transfer_copy(process, thread, &transfer, 0, datagram.bytes, length, true);
    if (thread->call == SYS_recvmsg) {
        const size_t no_control = 0;
        const int flags = given < length ? MSG_TRUNC : 0;
        uint64_t header = thread->words[1];
        memory_put(process, thread->group, header + offsetof(struct msghdr, msg_controllen), &no_control,
                   sizeof no_control);
        memory_put(process, thread->group, header + offsetof(struct msghdr, msg_flags), &flags, sizeof flags);
    }
    long error = address_put(process, thread, socket, datagram.from, transfer.address, transfer.size_place);
    return error != 0 ? error : (long)((transfer.flags & MSG_TRUNC) != 0 ? length : given);
}
