/* The options of sockets, with the defaults and limits of socket(7), tcp(7), udp(7), ip(7) and ipv6(7). Every option is
 * kept and read back, also one that has no effect here. */
#define _GNU_SOURCE
#include "sim/ext/programs/process/server/socket.h"

#include <errno.h>
#include <limits.h>
#include <linux/netlink.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>
#include <string.h>
#include <sys/socket.h>

enum form {
    FORM_FLAG,
    FORM_NUMBER,
    FORM_HOPS,   /* -1 restores the default */
    FORM_BUFFER, /* the kernel doubles it, and keeps it between `least` and `most` */
    FORM_STRUCT, /* of `least` bytes */
    FORM_FACT    /* it cannot be set */
};

/* An option that is not listed is a number with the default 0. */
static const struct rule {
    int level, name;
    enum form form;
    int otherwise, least, most;
} rules[] = {
    {SOL_SOCKET, SO_KEEPALIVE, FORM_FLAG, 0, 0, 0},
    {SOL_SOCKET, SO_REUSEADDR, FORM_FLAG, 0, 0, 0},
    {SOL_SOCKET, SO_REUSEPORT, FORM_FLAG, 0, 0, 0},
    {SOL_SOCKET, SO_BROADCAST, FORM_FLAG, 0, 0, 0},
    {SOL_SOCKET, SO_OOBINLINE, FORM_FLAG, 0, 0, 0},
    {SOL_SOCKET, SO_SNDBUF, FORM_BUFFER, SOCKET_BUFFER, 4608, 2 * SOCKET_BUFFER},
    {SOL_SOCKET, SO_RCVBUF, FORM_BUFFER, SOCKET_BUFFER, 2304, 2 * SOCKET_BUFFER},
    {SOL_SOCKET, SO_RCVLOWAT, FORM_NUMBER, 1, INT_MIN, INT_MAX},
    {SOL_SOCKET, SO_SNDLOWAT, FORM_FACT, 1, 0, 0},
    {SOL_SOCKET, SO_LINGER, FORM_STRUCT, 0, sizeof(struct linger), 0},
    {SOL_SOCKET, SO_RCVTIMEO, FORM_STRUCT, 0, sizeof(struct timeval), 0},
    {SOL_SOCKET, SO_SNDTIMEO, FORM_STRUCT, 0, sizeof(struct timeval), 0},
    {SOL_SOCKET, SO_ERROR, FORM_FACT, 0, 0, 0},
    {SOL_SOCKET, SO_TYPE, FORM_FACT, 0, 0, 0},
    {SOL_SOCKET, SO_DOMAIN, FORM_FACT, 0, 0, 0},
    {SOL_SOCKET, SO_PROTOCOL, FORM_FACT, 0, 0, 0},
    {SOL_SOCKET, SO_ACCEPTCONN, FORM_FACT, 0, 0, 0},
    {IPPROTO_TCP, TCP_NODELAY, FORM_FLAG, 0, 0, 0},
    {IPPROTO_TCP, TCP_CORK, FORM_FLAG, 0, 0, 0},
    {IPPROTO_TCP, TCP_QUICKACK, FORM_FLAG, 1, 0, 0},
    {IPPROTO_TCP, TCP_KEEPIDLE, FORM_NUMBER, 7200, 1, INT16_MAX},
    {IPPROTO_TCP, TCP_KEEPINTVL, FORM_NUMBER, 75, 1, INT16_MAX},
    {IPPROTO_TCP, TCP_KEEPCNT, FORM_NUMBER, 9, 1, INT8_MAX},
    {IPPROTO_TCP, TCP_SYNCNT, FORM_NUMBER, 6, 1, INT8_MAX},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, FORM_NUMBER, 0, 0, INT_MAX},
    {IPPROTO_TCP, TCP_LINGER2, FORM_NUMBER, 60, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_MAXSEG, FORM_NUMBER, 536, 0, INT16_MAX},
    {IPPROTO_TCP, TCP_INFO, FORM_FACT, 0, 0, 0},
    {IPPROTO_UDP, UDP_SEGMENT, FORM_NUMBER, 0, 0, UINT16_MAX},
    {IPPROTO_IP, IP_TTL, FORM_HOPS, DEFAULT_HOPS, 1, UINT8_MAX},
    {IPPROTO_IP, IP_MULTICAST_TTL, FORM_HOPS, 1, 0, UINT8_MAX},
    {IPPROTO_IP, IP_MULTICAST_LOOP, FORM_FLAG, 1, 0, 0},
    {IPPROTO_IP, IP_MTU_DISCOVER, FORM_NUMBER, IP_PMTUDISC_WANT, 0, IP_PMTUDISC_OMIT},
    {IPPROTO_IP, IP_MTU, FORM_FACT, 0, 0, 0},
    {IPPROTO_IPV6, IPV6_V6ONLY, FORM_FLAG, 0, 0, 0},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, FORM_HOPS, DEFAULT_HOPS, 0, UINT8_MAX},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, FORM_HOPS, 1, 0, UINT8_MAX},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, FORM_FLAG, 1, 0, 0},
    {IPPROTO_IPV6, IPV6_TCLASS, FORM_HOPS, 0, 0, UINT8_MAX},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, FORM_NUMBER, IPV6_PMTUDISC_WANT, 0, IPV6_PMTUDISC_OMIT},
};

static struct rule rule_of(int level, int name) {
    for (const struct rule *it = rules; it < rules + sizeof rules / sizeof rules[0]; it++) {
        if (it->level == level && it->name == name) {
            return *it;
        }
    }
    return (struct rule){level, name, FORM_NUMBER, 0, INT_MIN, INT_MAX};
}

static bool has_level(const struct socket *socket, int level) {
    if (socket->is_netlink) {
        return level == SOL_SOCKET || level == SOL_NETLINK;
    }
    return level == SOL_SOCKET || level == IPPROTO_IP || (level == IPPROTO_IPV6 && socket->is_six) ||
           level == (socket->is_datagram ? IPPROTO_UDP : IPPROTO_TCP);
}

/* ---- Values ---- */

static const struct option *find(const struct socket *socket, int level, int name) {
    for (uint32_t i = 0; i < socket->option_count; i++) {
        if (socket->options[i].level == level && socket->options[i].name == name) {
            return &socket->options[i];
        }
    }
    return NULL;
}

int socket_number(const struct socket *socket, int level, int name) {
    const struct option *option = find(socket, level, name);
    int number;
    if (option == NULL) {
        return rule_of(level, name).otherwise;
    }
    memcpy(&number, option->value, sizeof number);
    return number;
}

bool socket_has_option(const struct socket *socket, int level, int name) {
    return find(socket, level, name) != NULL;
}

bool socket_resets_at_close(const struct socket *socket) {
    const struct option *option = find(socket, SOL_SOCKET, SO_LINGER);
    struct linger linger = {0};
    if (option != NULL) {
        memcpy(&linger, option->value, sizeof linger);
    }
    return linger.l_onoff != 0 && linger.l_linger == 0;
}

/* The kernel has rounded the time up to its own tick. Rounding on to a multiple of all ticks in use gives the same
 * result on every machine. */
static struct timeval kernel_patience(int theirs, int name) {
    const suseconds_t step = 20000;
    struct timeval time = {0};
    getsockopt(theirs, SOL_SOCKET, name, &time, &(socklen_t){sizeof time});
    time.tv_usec = (time.tv_usec + step - 1) / step * step;
    return time;
}

sim_time socket_patience(const struct socket *socket, int theirs, int name) {
    const struct option *option = socket != NULL ? find(socket, SOL_SOCKET, name) : NULL;
    struct timeval time = socket != NULL ? (struct timeval){0} : kernel_patience(theirs, name);
    if (option != NULL) {
        memcpy(&time, option->value, sizeof time);
    }
    if (time.tv_sec < 0) {
        return 0;
    }
    bool is_limited = (time.tv_sec > 0 || time.tv_usec > 0) && time.tv_sec < INT32_MAX;
    return is_limited ? time.tv_sec * SIM_SECOND + time.tv_usec * SIM_MICROSECOND : SIM_NEVER;
}

void options_copy(struct socket *to, const struct socket *from) {
    to->option_count = from->option_count;
    memcpy(to->options, from->options, sizeof to->options);
}

/* ---- Setting ---- */

/* Turns the value into the one that the kernel would keep. Returns 0 or a negative error. */
static long adjust(const struct rule *rule, struct option *given) {
    struct timeval time;
    int number;
    memcpy(&number, given->value, sizeof number);
    memcpy(&time, given->value, sizeof time);
    switch (rule->form) {
    case FORM_FACT:
        return -ENOPROTOOPT;
    case FORM_STRUCT:
        if (given->size < (uint32_t)rule->least) {
            return -EINVAL;
        }
        given->size = (uint32_t)rule->least;
        return given->size == sizeof time && (time.tv_usec < 0 || time.tv_usec >= 1000000) ? -EDOM : 0;
    case FORM_FLAG:
        number = number != 0;
        break;
    case FORM_BUFFER:
        number = number < 0 || number > rule->most / 2 ? rule->most : 2 * number;
        number = number > rule->least ? number : rule->least;
        break;
    default:
        number = rule->form == FORM_HOPS && number == -1 ? rule->otherwise : number;
        if (number < rule->least || number > rule->most) {
            return -EINVAL;
        }
        break;
    }
    memcpy(given->value, &number, sizeof number);
    return 0;
}

/* The first probe comes a whole idle time after keepalive is switched on. A new idle time counts from the last packet.
 */
static void time_probes(const struct process *process, struct socket *socket, const struct option *given) {
    if (given->level == SOL_SOCKET && given->name == SO_KEEPALIVE &&
        socket_number(socket, SOL_SOCKET, SO_KEEPALIVE) == 0 && socket->state == SOCKET_OPEN) {
        socket->probe_at = process->now + socket_number(socket, IPPROTO_TCP, TCP_KEEPIDLE) * SIM_SECOND;
    } else if (given->level == IPPROTO_TCP && given->name == TCP_KEEPIDLE) {
        socket->probe_at = process->now;
    }
}

long option_set(const struct process *process, const struct thread *thread, struct socket *socket, int theirs) {
    const uint64_t *words = thread->words;
    struct option given = {(int)words[1], (int)words[2], (uint32_t)words[4], {0}};
    const struct rule rule = rule_of(given.level, given.name);
    if (!has_level(socket, given.level)) {
        return -ENOPROTOOPT;
    }
    bool is_text = (given.level == SOL_SOCKET && given.name == SO_BINDTODEVICE) ||
                   (given.level == IPPROTO_TCP && given.name == TCP_CONGESTION);
    if ((given.size < sizeof(int) && given.level != IPPROTO_IP && !is_text) ||
        (given.level == IPPROTO_IPV6 && given.name == IPV6_V6ONLY && socket->own.port != 0)) {
        return -EINVAL;
    }
    given.size = given.size < OPTION_BYTES ? given.size : OPTION_BYTES;
    if (!memory_get(process, thread->group, words[3], given.value, given.size)) {
        return -EFAULT;
    }
    given.size = given.size > sizeof(int) || is_text ? given.size : sizeof(int);
    long error = adjust(&rule, &given);
    const struct option *known = find(socket, given.level, given.name);
    if (error != 0 || (known == NULL && socket->option_count == MOST_OPTIONS)) {
        return error != 0 ? error : -ENOMEM;
    }
    time_probes(process, socket, &given);
    socket->options[known != NULL ? (size_t)(known - socket->options) : socket->option_count++] = given;
    if (rule.form == FORM_BUFFER) {
        socket_size_buffers(socket, theirs);
    }
    return 0;
}

/* ---- Reading ---- */

static int mtu_of(const struct process *process, const struct socket *socket) {
    return socket_is_local(process, socket) ? LOOPBACK_MTU - 1 : ETHERNET_MTU;
}

int socket_segment_size(const struct process *process, const struct socket *socket) {
    return mtu_of(process, socket) - WIRE_HEADERS;
}

static uint8_t state_of(const struct socket *socket) {
    if (socket->state != SOCKET_OPEN) {
        return socket->state == SOCKET_LISTENING    ? TCP_LISTEN
               : socket->state == SOCKET_CONNECTING ? TCP_SYN_SENT
                                                    : TCP_CLOSE;
    }
    if (!socket->has_sent_last) {
        return socket->has_last ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
    }
    if (!socket->has_last) {
        return socket->is_last_acknowledged ? TCP_FIN_WAIT2 : TCP_FIN_WAIT1;
    }
    return socket->is_last_acknowledged ? TCP_CLOSE : socket->has_ended_first ? TCP_CLOSING : TCP_LAST_ACK;
}

/* What is not simulated is 0. For a listener, two fields describe its queue. */
static struct tcp_info info_of(const struct process *process, const struct socket *socket) {
    uint32_t segment = (uint32_t)socket_segment_size(process, socket);
    const struct flight *flight = &socket->flight;
    return (struct tcp_info){.tcpi_state = state_of(socket),
                             .tcpi_retransmits = socket->retry_at != SIM_NEVER ? (uint8_t)socket->tries : 0,
                             .tcpi_probes = (uint8_t)socket->probes,
                             .tcpi_snd_mss = segment,
                             .tcpi_rcv_mss = segment,
                             .tcpi_unacked = socket->state == SOCKET_LISTENING ? socket->queued : flight->count,
                             .tcpi_sacked = socket->backlog,
                             .tcpi_last_ack_recv = (uint32_t)((process->now - socket->heard_at) / SIM_MILLISECOND),
                             .tcpi_rtt = (uint32_t)(flight->trip / SIM_MICROSECOND),
                             .tcpi_rttvar = (uint32_t)(flight->trip_deviation / SIM_MICROSECOND),
                             .tcpi_snd_cwnd = (uint32_t)flight->congestion.window,
                             .tcpi_pmtu = (uint32_t)mtu_of(process, socket)};
}

static int socket_fact(struct socket *socket, int name, int theirs) {
    switch (name) {
    case SO_ERROR:
        return socket_take_error(socket, theirs);
    case SO_TYPE:
        return socket->is_netlink ? SOCK_RAW : socket->is_datagram ? SOCK_DGRAM : SOCK_STREAM;
    case SO_DOMAIN:
        return socket->is_netlink ? AF_NETLINK : socket->is_six ? AF_INET6 : AF_INET;
    case SO_PROTOCOL:
        return socket->is_netlink ? NETLINK_ROUTE : socket->is_datagram ? IPPROTO_UDP : IPPROTO_TCP;
    case SO_ACCEPTCONN:
        return socket->state == SOCKET_LISTENING;
    default:
        return socket_number(socket, SOL_SOCKET, name);
    }
}

enum { INFO_BYTES = 232 }; /* of struct tcp_info in Linux 6.1, which has more fields than the C library's */

/* Fills `value`, which has INFO_BYTES zeros, and returns its size. */
static uint32_t read_option(const struct process *process, struct socket *socket, int theirs, const struct rule *rule,
                            char *value) {
    const struct option *known = find(socket, rule->level, rule->name);
    int number = rule->otherwise;
    if (known != NULL) {
        memcpy(value, known->value, known->size);
        return known->size;
    }
    if (rule->form == FORM_STRUCT) {
        return (uint32_t)rule->least;
    }
    if ((rule->level == IPPROTO_IP && rule->name == IP_OPTIONS) ||
        (rule->level == SOL_SOCKET && rule->name == SO_BINDTODEVICE)) {
        return 0;
    }
    if (rule->level == IPPROTO_TCP && rule->name == TCP_INFO) {
        const struct tcp_info info = info_of(process, socket);
        memcpy(value, &info, sizeof info < INFO_BYTES ? sizeof info : INFO_BYTES);
        return INFO_BYTES;
    }
    if (rule->level == IPPROTO_TCP && rule->name == TCP_CONGESTION) {
        memcpy(value, "cubic", sizeof "cubic");
        return OPTION_BYTES;
    }
    if (rule->level == SOL_SOCKET) {
        number = socket_fact(socket, rule->name, theirs);
    } else if (rule->level == IPPROTO_TCP && rule->name == TCP_MAXSEG && socket->state == SOCKET_OPEN) {
        number = socket_segment_size(process, socket);
    } else if (rule->level == IPPROTO_IP && rule->name == IP_MTU) {
        number = mtu_of(process, socket);
    }
    memcpy(value, &number, sizeof number);
    return sizeof number;
}

long option_tell(const struct process *process, const struct thread *thread, struct socket *socket, int theirs) {
    const uint64_t *words = thread->words;
    const struct rule rule = rule_of((int)words[1], (int)words[2]);
    char value[INFO_BYTES] = {0};
    uint32_t room;
    if (!has_level(socket, rule.level)) {
        return socket->is_six || socket->is_netlink ? -ENOPROTOOPT : -EOPNOTSUPP;
    }
    if (!memory_get(process, thread->group, words[4], &room, sizeof room)) {
        return -EFAULT;
    }
    uint32_t size = read_option(process, socket, theirs, &rule, value);
    size = room < size ? room : size;
    return memory_put(process, thread->group, words[3], value, size) &&
                   memory_put(process, thread->group, words[4], &size, sizeof size)
               ? 0
               : -EFAULT;
}
