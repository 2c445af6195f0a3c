/* What a program may do. It sees all files that the user may read, and writes only in its own folder. It has no
 * real network: no sockets, except between its own processes, and the simulated ones of servers and their clients. It
 * cannot address other processes.
 *
 * This keeps programs apart from each other and from the network. It does not protect against a malicious program,
 * which can read the user's files and exploit kernel bugs. */
#define _GNU_SOURCE
#include "sim/process/internal.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/fs.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

/* ---- System calls ---- */

#define LOAD(member) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, member))
#define IF(call, then) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (call), 0, 1), BPF_STMT(BPF_RET | BPF_K, (then))
#define ASKS(call) IF(SYS_##call, SECCOMP_RET_TRACE)
#define FAILS(call, error) IF(SYS_##call, SECCOMP_RET_ERRNO | (error))
/* Gives this answer if the call's second argument has one of two values. */
#define BY_COMMAND(call, first, second, then)                                                                          \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 6), LOAD(args[1]), IF(first, then), IF(second, then),           \
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
/* The call stops unless it is marked with DIRECT_CALL. */
#define MOSTLY_ASKS(call)                                                                                              \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 4),                                                             \
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[0]) + 4),                                \
        IF(DIRECT_CALL, SECCOMP_RET_ALLOW), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE)

static const struct sock_filter filter[] = {
    LOAD(arch),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
    LOAD(nr),
    BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, 0x40000000, 0, 1), /* the same calls under the numbers of the x32 interface */
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
    /* calls.c handles these calls. */
    ASKS(futex),
    MOSTLY_ASKS(read),
    ASKS(epoll_wait),
    MOSTLY_ASKS(epoll_pwait),
    ASKS(epoll_pwait2),
    ASKS(clock_gettime),
    ASKS(gettimeofday),
    ASKS(time),
    ASKS(nanosleep),
    ASKS(clock_nanosleep),
    ASKS(poll),
    ASKS(ppoll),
    ASKS(select),
    ASKS(pselect6),
    ASKS(readv),
    ASKS(sched_yield),
    ASKS(getrandom),
    ASKS(open),
    ASKS(openat),
    ASKS(getpid),
    ASKS(sched_getaffinity),
    ASKS(kill),
    ASKS(tkill),
    ASKS(tgkill),
    ASKS(wait4),
    ASKS(waitid),
    ASKS(pause),
    ASKS(rt_sigsuspend),
    ASKS(rt_sigtimedwait),
    ASKS(timerfd_create),
    ASKS(timerfd_settime),
    ASKS(timerfd_gettime),
    ASKS(setitimer),
    ASKS(getitimer),
    ASKS(alarm),
    ASKS(timer_create),
    ASKS(timer_settime),
    ASKS(timer_gettime),
    ASKS(timer_getoverrun),
    ASKS(timer_delete),
    ASKS(exit),
    ASKS(exit_group),
    /* Ways around this filter. */
    FAILS(io_uring_setup, ENOSYS),
    FAILS(ptrace, EPERM),
    FAILS(process_vm_readv, EPERM),
    FAILS(process_vm_writev, EPERM),
    FAILS(pidfd_open, EPERM),
    FAILS(pidfd_getfd, EPERM),
    FAILS(rt_sigqueueinfo, EPERM),
    FAILS(rt_tgsigqueueinfo, EPERM),
    FAILS(personality, EPERM),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
};

/* A program also gets one of the next two filters, and a server the third. The strictest answer counts. */
static const struct sock_filter node_filter[] = {LOAD(nr), FAILS(socket, EACCES),
                                                 BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};

static const struct sock_filter host_filter[] = {
    LOAD(nr),
    MOSTLY_ASKS(write),
    MOSTLY_ASKS(close),
    ASKS(close_range),
    ASKS(dup2),
    ASKS(dup3),
    BY_COMMAND(fcntl, F_SETFL, F_SETOWN, SECCOMP_RET_TRACE),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_ioctl, 0, 6),
    LOAD(args[1]),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, FIONBIO, 2, 0),
    BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, SIOCGIFNAME, 0, 2),
    BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, SIOCGIFMAP, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    ASKS(writev),
    ASKS(sendto),
    ASKS(sendmsg),
    ASKS(sendfile),
    ASKS(recvfrom),
    ASKS(recvmsg),
    ASKS(socket),
    ASKS(bind),
    ASKS(listen),
    ASKS(connect),
    ASKS(accept),
    ASKS(accept4),
    ASKS(getsockname),
    ASKS(getpeername),
    ASKS(getsockopt),
    ASKS(setsockopt),
    ASKS(uname),
    ASKS(getrusage),
    ASKS(statfs),
    ASKS(fstatfs),
    ASKS(sysinfo),
    ASKS(times),
    ASKS(getppid),
    ASKS(gettid),
    ASKS(getcwd),
    /* Libraries use other calls if these are missing. */
    FAILS(sendmmsg, ENOSYS),
    FAILS(recvmmsg, ENOSYS),
    FAILS(splice, ENOSYS),
    FAILS(copy_file_range, ENOSYS),
    FAILS(io_setup, ENOSYS),
    FAILS(openat2, ENOSYS),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
};

static const struct sock_filter volume_filter[] = {
    LOAD(nr),
    ASKS(pwrite64),
    ASKS(pwritev),
    ASKS(pwritev2),
    ASKS(fsync),
    ASKS(fdatasync),
    ASKS(sync),
    ASKS(syncfs),
    ASKS(sync_file_range),
    ASKS(msync),
    ASKS(truncate),
    ASKS(ftruncate),
    ASKS(fallocate),
    ASKS(creat),
    ASKS(rename),
    ASKS(renameat),
    ASKS(renameat2),
    ASKS(link),
    ASKS(linkat),
    ASKS(symlink),
    ASKS(symlinkat),
    ASKS(mkdir),
    ASKS(mkdirat),
    ASKS(unlink),
    ASKS(unlinkat),
    ASKS(rmdir),
    ASKS(mknod),
    ASKS(mknodat),
    ASKS(stat),
    ASKS(lstat),
    ASKS(fstat),
    ASKS(newfstatat),
    /* Libraries use other calls if these are missing. */
    FAILS(statx, ENOSYS),
    BY_COMMAND(ioctl, FICLONE, FICLONERANGE, SECCOMP_RET_ERRNO | EOPNOTSUPP),
    /* Only a shared mapping changes a file, and only once it is writable. */
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_mprotect, 0, 2),
    LOAD(args[2]),
    BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, PROT_WRITE, 4, 5),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_mmap, 0, 4),
    LOAD(args[3]),
    BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, MAP_ANONYMOUS, 2, 0),
    BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, MAP_SHARED, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRACE),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
};

static bool add_filter(const struct sock_filter *rules, size_t bytes) {
    const struct sock_fprog program = {.len = (unsigned short)(bytes / sizeof *rules),
                                       .filter = (struct sock_filter *)(uintptr_t)rules};
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

static bool add_filters(const struct process_plan *plan) {
    return add_filter(filter, sizeof filter) &&
           (plan->host != NULL ? add_filter(host_filter, sizeof host_filter)
                               : add_filter(node_filter, sizeof node_filter)) &&
           (plan->volume == NULL || add_filter(volume_filter, sizeof volume_filter));
}

/* ---- Namespaces ---- */

static void write_own(const char *path, const char *text) {
    int file = open(path, O_WRONLY | O_CLOEXEC);
    if (file >= 0) {
        dprintf(file, "%s", text);
        close(file);
    }
}

/* Servers such as PostgreSQL refuse to run as root, so root appears as nobody. */
static void map_own(const char *path, unsigned id) {
    enum { NOBODY = 65534 };
    char line[48];
    snprintf(line, sizeof line, "%u %u 1", id == 0 ? NOBODY : id, id);
    write_own(path, line);
}

/* Where the kernel allows it, the program gets an empty network, as a second guard behind the filter. It also gets its
 * own System V memory, which would otherwise outlive it. */
static void leave_network(void) {
    uid_t user = geteuid();
    gid_t group = getegid();
    if (unshare(CLONE_NEWUSER) == 0) {
        write_own("/proc/self/setgroups", "deny");
        map_own("/proc/self/uid_map", user);
        map_own("/proc/self/gid_map", group);
    }
    unshare(CLONE_NEWNET);
    unshare(CLONE_NEWIPC);
}

/* Simulated sockets need this call, which some containers refuse. */
static bool can_borrow(void) {
    int own = (int)syscall(SYS_pidfd_open, getpid(), 0);
    return own >= 0 && syscall(SYS_pidfd_getfd, own, 0, 0) >= 0; /* exec closes both */
}

/* ---- Files ---- */

static bool allow(int rules, const char *path, uint64_t what) {
    struct landlock_path_beneath_attr rule = {.allowed_access = what, .parent_fd = open(path, O_PATH | O_CLOEXEC)};
    bool is_added =
        rule.parent_fd >= 0 && syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0;
    if (rule.parent_fd >= 0) {
        close(rule.parent_fd);
    }
    return is_added;
}

/* Kernels without Landlock leave the user's files writable. */
static bool guard_files(const struct process_plan *plan) {
    /* Rights of later versions, which older headers lack (landlock(7)). Without the first, a file cannot be renamed
     * into another folder. */
    const long version = syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
    const uint64_t referring = version >= 2 ? UINT64_C(1) << 13 : 0, truncating = version >= 3 ? UINT64_C(1) << 14 : 0;
    const uint64_t writing = referring | truncating | LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR |
                             LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_MAKE_CHAR |
                             LANDLOCK_ACCESS_FS_MAKE_DIR | LANDLOCK_ACCESS_FS_MAKE_REG | LANDLOCK_ACCESS_FS_MAKE_SOCK |
                             LANDLOCK_ACCESS_FS_MAKE_FIFO | LANDLOCK_ACCESS_FS_MAKE_BLOCK | LANDLOCK_ACCESS_FS_MAKE_SYM;
    struct landlock_ruleset_attr handled = {.handled_access_fs = writing};
    int rules = (int)syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
    if (rules < 0) {
        return errno == ENOSYS || errno == EOPNOTSUPP;
    }
    allow(rules, "/dev/null", LANDLOCK_ACCESS_FS_WRITE_FILE);
    allow(rules, plan->errors, LANDLOCK_ACCESS_FS_WRITE_FILE);
    bool is_done = allow(rules, plan->folder, writing) && syscall(SYS_landlock_restrict_self, rules, 0) == 0;
    close(rules);
    return is_done;
}

/* ---- The whole sandbox ---- */

const char *sandbox_enter(const struct process_plan *plan) {
    struct rlimit no_dump = {0, 0}, most_files = {MOST_FILES, MOST_FILES};
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET((size_t)sched_getcpu(), &one);
    if (plan->host != NULL && !can_borrow()) {
        return "pidfd_getfd";
    }
    if (plan->host != NULL) {
        leave_network();
    }
    /* Only one thread runs at a time, so a second processor would only cost time. Addresses are the same in each run.
     */
    return sched_setaffinity(0, sizeof one, &one) != 0   ? "sched_setaffinity"
           : personality(ADDR_NO_RANDOMIZE) == -1        ? "personality"
           : prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ? "prctl"
           : !guard_files(plan) ? "landlock_restrict_self" /* before the limit: we may have more files open */
           : setrlimit(RLIMIT_CORE, &no_dump) != 0 || setrlimit(RLIMIT_NOFILE, &most_files) != 0 ? "setrlimit"
           : !add_filters(plan)                                                                  ? "seccomp"
                                                                                                 : NULL;
}
