/* Internet sockets of programs. A program never gets a real one: it gets one end of a pair of Unix sockets, and we keep
 * the other end. So the kernel's own epoll, dup, fork and close work.
 *
 * sockets.c keeps the sockets of a machine, pairs.c their two ends, ports.c their ports, and options.c their options.
 * tcp.c and udp.c turn their bytes into packets. interfaces.c describes the machine's addresses. socket_calls.c answers
 * the system calls that make and connect sockets, and transfer.c those that read and write. */
#ifndef SIM_PROCESS_SERVER_SOCKET_H
#define SIM_PROCESS_SERVER_SOCKET_H

#include "sim/ext/programs/process/server/flight.h"
#include "sim/ext/programs/process/tracer/internal.h"

#include <netinet/in.h>
#include <sys/stat.h>
#include <sys/uio.h>

#define ADDRESS_ANY 0u
#define ADDRESS_LOOPBACK 0x7f000001u
#define ADDRESS_LOOPBACK6 0x7ffffffeu /* stands for ::1; other IPv6 addresses are mapped IPv4 ones */

struct endpoint {
    uint32_t address;
    uint32_t port;
};

enum socket_state {
    SOCKET_FRESH,
    SOCKET_LISTENING,
    SOCKET_CONNECTING,
    SOCKET_HALF_OPEN, /* a server's end, which waits for the third packet of the handshake */
    SOCKET_OPEN,
    SOCKET_BROKEN
};

enum { SOCKET_BUFFER = 212992 }; /* Linux's usual size of a socket's buffer, in bytes */
enum { LOOPBACK_INDEX = 1, ETHERNET_INDEX = 2, LOOPBACK_MTU = 65536, ETHERNET_MTU = 1500, DEFAULT_HOPS = 64 };

enum { OPTION_BYTES = 16, MOST_OPTIONS = 24 };
struct option {
    int level, name;
    uint32_t size;
    char value[OPTION_BYTES];
};

struct segment; /* one that has overtaken another */

struct socket {
    struct socket *next;
    struct socket *listener; /* not NULL: the connection waits there to be accepted */
    enum socket_state state;
    ino_t inode;     /* of the program's end; 0: none */
    int last_number; /* of the file by which the program has last used it */
    int end;         /* our end; -1: none */
    int error;       /* to be reported once */
    bool is_datagram, is_six, is_server;
    bool is_netlink;  /* it is a datagram socket, too */
    bool is_reported; /* connect has told the program of its success */
    bool is_closed;   /* the program can neither write nor receive more */
    bool is_refused;  /* its handshake has failed */
    bool may_retry;   /* connect has told the program of that */
    struct endpoint own, peer;
    struct endpoint bound; /* as given to bind */
    struct option options[MOST_OPTIONS];
    uint32_t option_count;
    uint32_t backlog, queued; /* a listener's limit, and its number of complete connections */

    uint64_t connection;
    struct text out;                /* the end of what the program has written, with all that is not acknowledged */
    uint64_t written, acknowledged; /* numbers of bytes */
    struct flight flight;           /* once it is open */
    uint64_t grown_window;          /* bytes; it never shrinks */
    uint64_t peer_passed;           /* bytes that the peer has passed on to its program */
    uint64_t urgent;                /* as in a packet */
    uint32_t small_buffer;          /* size of its send buffer, if the program has reduced it; otherwise 0 */
    uint32_t writes;                /* calls since our end was last read */
    bool has_sent_last, is_last_acknowledged;
    bool has_ended_first; /* its stream has ended before the peer's, so TIME_WAIT follows */
    struct text in;       /* received, but not passed on, because the program's buffer is full */
    uint64_t received;
    struct segment *early;
    uint64_t latest;    /* place of the data that arrived last */
    sim_time echo;      /* as in a packet */
    bool has_duplicate; /* likewise */
    bool has_last, has_passed_last, owes_ack;
    bool has_urgent_byte; /* one that was taken out of the stream, and waits for MSG_OOB */
    char urgent_byte;
    sim_time retry_at, wait, waits_since, heard_at;
    sim_time probe_at; /* earliest time of the next keepalive probe */
    uint32_t tries, probes;
};

struct network {
    struct socket *open;    /* oldest first */
    struct socket *retired; /* newest first: those whose connection is over */
    uint32_t retirements;   /* since unused ones were last freed */
    uint32_t ports_used;
    uint64_t last_used; /* the connection that has last sent new bytes to another machine */
    struct text looped; /* packets to the machine itself */
};

/* sockets.c */
struct socket *socket_add(const struct process *process);
void socket_move_to_end(const struct process *process, struct socket *socket);
struct socket *socket_find(const struct process *process, const struct stat *status); /* NULL: it is not one of ours */
bool socket_is_local(const struct process *process, const struct socket *socket);     /* its peer is on this machine */
void socket_send(struct process *process, struct wire wire, const char *bytes);
void socket_refuse(struct process *process, const struct wire *wire); /* a packet that no socket takes */

/* pairs.c */
/* Ends the thread's call by giving it its end of the socket. Returns the file's number, or a negative error. */
long socket_give(const struct process *process, const struct thread *thread, struct socket *socket, int flags);
/* The same, but the end replaces the file of the call's first argument. Returns 0 or a negative error. */
long socket_replace(const struct process *process, const struct thread *thread, struct socket *socket, int theirs);
void socket_size_buffers(struct socket *socket, int theirs); /* as SO_SNDBUF and SO_RCVBUF say */
struct held { /* the sockets that the program has open; the caller frees `inodes` */
    ino_t *inodes;
    size_t count;
};
struct held pairs_held(const struct process *process);
bool pairs_hold(const struct held *held, const struct socket *socket);
bool socket_is_orphan(const struct process *process, const struct socket *socket); /* the program has closed it */
void socket_close_end(struct socket *socket);
void socket_close_with_error(const struct process *process, struct socket *socket); /* poll reports POLLERR then */
int socket_take_error(struct socket *socket, int theirs);                           /* 0: none */

/* ports.c */
bool port_is_taken(const struct process *process, const struct socket *socket);
void port_bind_any(const struct process *process, struct socket *socket);             /* unless it has one */
struct socket *port_receiver(const struct process *process, const struct wire *wire); /* a listener, or for UDP */
uint32_t socket_source(const struct process *process, const struct socket *socket, uint32_t to);

/* options.c. Results are those of the system calls. */
long option_set(const struct process *process, const struct thread *thread, struct socket *socket, int theirs);
long option_tell(const struct process *process, const struct thread *thread, struct socket *socket, int theirs);
void options_copy(struct socket *to, const struct socket *from);
int socket_number(const struct socket *socket, int level, int name);      /* the option's value, or its default */
bool socket_has_option(const struct socket *socket, int level, int name); /* the program has set it */
int socket_segment_size(const struct process *process, const struct socket *socket);
bool socket_resets_at_close(const struct socket *socket);
/* SO_RCVTIMEO or SO_SNDTIMEO; SIM_NEVER: none. `socket` is NULL for a Unix socket or a pipe. */
sim_time socket_patience(const struct socket *socket, int theirs, int name);

/* tcp.c */
void tcp_listen(struct socket *socket, int theirs, uint32_t backlog);
void tcp_connect(struct process *process, struct socket *socket, int theirs);
bool tcp_deliver(struct process *process, const struct wire *wire);       /* false: the program cannot notice it */
void tcp_hand_over(const struct process *process, struct socket *socket); /* when the program has accepted it */
/* Sends what is due. `events` are those of poll for our end. True: a thread may now continue. */
bool tcp_collect(struct process *process, struct socket *socket, short events);
sim_time tcp_next(const struct socket *socket);
bool tcp_is_over(const struct socket *socket);
bool tcp_lingers(const struct process *process, const struct socket *retired); /* TIME_WAIT: it keeps its port */
void tcp_mark_urgent(struct socket *socket); /* the last byte that the program has written */
void tcp_reset(struct process *process, struct socket *socket);
void tcp_free(struct socket *socket);

/* udp.c. Results are those of the system calls. */
bool udp_deliver(struct process *process, const struct wire *wire);
bool udp_queue(const struct socket *socket, const struct wire *wire, const char *bytes); /* false: its buffer is full */
void udp_forget_error(int theirs);
long udp_send(struct process *process, const struct thread *thread, struct socket *socket, int theirs);
long udp_receive(const struct process *process, const struct thread *thread, struct socket *socket, int theirs);

/* ---- name_server.c ---- */

/* Replies to a datagram for an image's name server. False: it is for another address. */
bool name_server_takes(struct process *process, const struct wire *wire, const char *bytes);

/* interfaces.c. Results are those of the system calls. */
long netlink_bind(const struct process *process, const struct thread *thread, struct socket *socket);
long netlink_send(const struct process *process, const struct thread *thread, struct socket *socket);
bool interfaces_are_asked(const struct thread *thread); /* whether its call is an ioctl of netdevice(7) */
struct call_result interfaces_control(const struct process *process, const struct thread *thread);

/* addresses.c. Results are 0 or a negative error. */
long address_get(const struct process *process, const struct thread *thread, const struct socket *socket,
                 uint64_t place, uint64_t size, struct endpoint *found);
bool address_is_unspecified(const struct process *process, const struct thread *thread, uint64_t place); /* AF_UNSPEC */
struct in6_addr address_as_six(uint32_t address);
uint32_t address_of_six(const struct in6_addr *six);
long address_put(const struct process *process, const struct thread *thread, const struct socket *socket,
                 struct endpoint told, uint64_t place, uint64_t size_place);
/* For a real Unix socket: refuses names outside the node's own files. */
long address_check_local(struct process *process, const struct thread *thread, uint64_t place, uint64_t size);

/* transfer.c: the arguments of any call that reads or writes, in one form. */
enum { MOST_PIECES = 1024 };
struct transfer {
    struct iovec pieces[MOST_PIECES]; /* in the program's memory */
    size_t count, bytes;
    int flags;                                  /* MSG_... */
    uint64_t address, address_size, size_place; /* of the other side; 0: none */
    uint64_t control, control_size;             /* control messages: cmsg(3) */
};
bool transfer_get(const struct process *process, const struct thread *thread, struct transfer *transfer);
/* Copies up to `size` bytes from or to the pieces, beginning at byte `from` of them. Returns how many. */
size_t transfer_copy(const struct process *process, const struct thread *thread, const struct transfer *transfer,
                     size_t from, char *bytes, size_t size, bool is_to_program);

/* calls.c */
/* Waits until the call's file has these events of poll. After `patience`, the call fails. */
struct call_result host_await(struct process *process, short events, sim_time patience);

/* Each handles a call whose first argument is the file `theirs`. `socket` is NULL for other files. */
struct call_result socket_create(struct process *process, struct thread *thread);
struct call_result socket_call(struct process *process, struct thread *thread, struct socket *socket, int theirs);
struct call_result transfer_read(struct process *process, struct thread *thread, struct socket *socket, int theirs);
struct call_result transfer_write(struct process *process, struct thread *thread, struct socket *socket, int theirs,
                                  const struct stat *status);

#endif
