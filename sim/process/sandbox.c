/* What a program may do. It sees all files that the user may read, and writes only in its own folder. It has no
 * network: no sockets, except pairs between its own processes. It cannot address other processes.
 *
 * This keeps programs apart from each other and from the network. It does not protect against a malicious program,
 * which can read the user's files and exploit kernel bugs. */
#define _GNU_SOURCE
#include "sim/process/internal.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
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

static const struct sock_filter filter[] = {
    LOAD(arch),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
    LOAD(nr),
    /* calls.c handles these calls. */
    ASKS(futex),
    ASKS(read),
    ASKS(epoll_wait),
    ASKS(epoll_pwait),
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
    /* The network, and ways around this filter. */
    FAILS(socket, EACCES),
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
    const struct sock_fprog program = {.len = sizeof filter / sizeof filter[0],
                                       .filter = (struct sock_filter *)(uintptr_t)filter};
    struct rlimit no_dump = {0, 0}, most_files = {1024, 1024};
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET((size_t)sched_getcpu(), &one);
    /* Only one thread runs at a time, so a second processor would only cost time. Addresses are the same in each run.
     */
    return sched_setaffinity(0, sizeof one, &one) != 0                                           ? "sched_setaffinity"
           : personality(ADDR_NO_RANDOMIZE) == -1                                                ? "personality"
           : setrlimit(RLIMIT_CORE, &no_dump) != 0 || setrlimit(RLIMIT_NOFILE, &most_files) != 0 ? "setrlimit"
           : prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0                                         ? "prctl"
           : !guard_files(plan)                                        ? "landlock_restrict_self"
           : prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0 ? "seccomp"
                                                                       : NULL;
}
