/* Clocks that programs read without a system call. Linux maps a small library, the vDSO, into every process. Its
 * functions return the time. This file overwrites them with code that returns the simulated time and advances the clock
 * slightly on each read. So a busy wait ends, and two reads in a row differ.
 *
 * The time is stored in a page that the process shares with us. */
#define _GNU_SOURCE
#include "sim/ext/programs/process/tracer/internal.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* The replacement functions, preceded by the address of the struct shared_page. They use the C calling convention.
 * Clocks that are not listed here, such as those of processor time, need the system call, which calls.c answers. */
__asm__(".pushsection .rodata\n"
        ".balign 8\n"
        ".hidden clock_code, clock_code_gettime, clock_code_gettimeofday, clock_code_time, clock_code_getcpu\n"
        ".hidden clock_code_getrandom, clock_code_end\n"
        ".globl clock_code, clock_code_gettime, clock_code_gettimeofday, clock_code_time, clock_code_getcpu\n"
        ".globl clock_code_getrandom, clock_code_end\n"
        "clock_code:\n"
        "  .quad 0\n"
        /* Advances the clock by one read, and returns the monotonic time in rax. Sets the carry flag if the system call
         * is needed. */
        "clock_code_look:\n"
        "  movq clock_code(%rip), %r11\n"
        "  movq 16(%r11), %rax\n" /* same computation as clock_after_look */
        "  movq %rax, %rdx\n"
        "  shrq $10, %rdx\n"
        "  leaq 1(%rax, %rdx), %rax\n"
        "  cmpq %rax, 24(%r11)\n"
        "  jb 1f\n"
        "  movq %rax, 16(%r11)\n"
        "  addq (%r11), %rax\n"
        "  clc\n"
        "1: ret\n"
        /* int clock_gettime(clockid_t clock, struct timespec *time) */
        "clock_code_gettime:\n"
        "  cmpl $7, %edi\n"
        "  ja 3f\n"
        "  movl $0xf3, %eax\n" /* realtime, monotonic, raw, both coarse ones and boottime */
        "  btl %edi, %eax\n"
        "  jnc 3f\n"
        "  call clock_code_look\n"
        "  jc 3f\n"
        "  testl %edi, %edi\n"
        "  je 1f\n"
        "  cmpl $5, %edi\n"
        "  jne 2f\n"
        "1: addq 8(%r11), %rax\n"
        "2: xorl %edx, %edx\n"
        "  movl $1000000000, %ecx\n"
        "  divq %rcx\n"
        "  movq %rax, (%rsi)\n"
        "  movq %rdx, 8(%rsi)\n"
        "  xorl %eax, %eax\n"
        "  ret\n"
        "3: movl $228, %eax\n"
        "  syscall\n"
        "  ret\n"
        /* int gettimeofday(struct timeval *time, void *zone) */
        "clock_code_gettimeofday:\n"
        "  testq %rdi, %rdi\n"
        "  je 1f\n"
        "  call clock_code_look\n"
        "  jc 2f\n"
        "  addq 8(%r11), %rax\n"
        "  xorl %edx, %edx\n"
        "  movl $1000000000, %ecx\n"
        "  divq %rcx\n"
        "  movq %rax, (%rdi)\n"
        "  movq %rdx, %rax\n"
        "  xorl %edx, %edx\n"
        "  movl $1000, %ecx\n"
        "  divq %rcx\n"
        "  movq %rax, 8(%rdi)\n"
        "1: xorl %eax, %eax\n"
        "  ret\n"
        "2: movl $96, %eax\n"
        "  syscall\n"
        "  ret\n"
        /* time_t time(time_t *time) */
        "clock_code_time:\n"
        "  movq clock_code(%rip), %r11\n"
        "  movq (%r11), %rax\n"
        "  addq 8(%r11), %rax\n"
        "  addq 16(%r11), %rax\n"
        "  xorl %edx, %edx\n"
        "  movl $1000000000, %ecx\n"
        "  divq %rcx\n"
        "  testq %rdi, %rdi\n"
        "  je 1f\n"
        "  movq %rax, (%rdi)\n"
        "1: ret\n"
        /* long getcpu(unsigned *cpu, unsigned *node, void *unused): always reports the first processor */
        "clock_code_getcpu:\n"
        "  testq %rdi, %rdi\n"
        "  je 1f\n"
        "  movl $0, (%rdi)\n"
        "1: testq %rsi, %rsi\n"
        "  je 2f\n"
        "  movl $0, (%rsi)\n"
        "2: xorl %eax, %eax\n"
        "  ret\n"
        /* Newer kernels offer random numbers in the vDSO. If this function fails, libraries use the system call. */
        "clock_code_getrandom:\n"
        "  movq $-38, %rax\n" /* -ENOSYS */
        "  ret\n"
        "clock_code_end:\n"
        ".popsection\n");

extern const uint8_t clock_code[], clock_code_gettime[], clock_code_gettimeofday[], clock_code_time[],
    clock_code_getcpu[], clock_code_getrandom[], clock_code_end[];

/* ---- The library ---- */

/* All processes on a machine have the same vDSO. */
struct vdso {
    const uint8_t *bytes;
    uint64_t size; /* size of its pages */
    uint64_t end;  /* size of its own content */
    const Elf64_Sym *symbols;
    const char *names;
    uint32_t symbol_count;
};

static struct vdso vdso_read(void) {
    struct vdso vdso = {.bytes = (const uint8_t *)getauxval(AT_SYSINFO_EHDR)}; // NOLINT(performance-no-int-to-ptr)
    if (vdso.bytes == NULL) {
        return vdso;
    }
    const Elf64_Ehdr *header = (const void *)vdso.bytes;
    const Elf64_Phdr *parts = (const void *)(vdso.bytes + header->e_phoff);
    const Elf64_Dyn *entry = NULL;
    const uint32_t *hash = NULL;
    uint64_t base = 0;
    for (int i = 0; i < header->e_phnum; i++) {
        if (parts[i].p_type == PT_LOAD) {
            base = parts[i].p_offset - parts[i].p_vaddr;
            vdso.end = parts[i].p_offset + parts[i].p_memsz;
        } else if (parts[i].p_type == PT_DYNAMIC) {
            entry = (const void *)(vdso.bytes + parts[i].p_offset);
        }
    }
    uint64_t end_of_sections = header->e_shoff + (uint64_t)header->e_shnum * header->e_shentsize;
    uint64_t page = (uint64_t)sysconf(_SC_PAGESIZE);
    vdso.size = ((end_of_sections > vdso.end ? end_of_sections : vdso.end) + page - 1) / page * page;
    for (; entry != NULL && entry->d_tag != DT_NULL; entry++) {
        const void *place = vdso.bytes + base + entry->d_un.d_ptr;
        if (entry->d_tag == DT_SYMTAB) {
            vdso.symbols = place;
        } else if (entry->d_tag == DT_STRTAB) {
            vdso.names = place;
        } else if (entry->d_tag == DT_HASH) {
            hash = place;
        }
    }
    /* Without the classic hash table, assume that the symbol table ends where the string table begins. */
    vdso.symbol_count = hash != NULL ? hash[1]
                        : vdso.names > (const char *)vdso.symbols
                            ? (uint32_t)((size_t)(vdso.names - (const char *)vdso.symbols) / sizeof *vdso.symbols)
                            : 0;
    return vdso;
}

/* ---- Installing ---- */

/* Makes the stopped thread execute an extra system call, by writing two instructions at the address where it will
 * continue. */
static long make_call(const struct process *process, const struct thread *thread, long call, const uint64_t words[6]) {
    struct user_regs_struct before, during;
    const uint8_t code[3] = {0x0f, 0x05, 0xcc}; /* syscall; int3 */
    uint8_t kept[sizeof code];
    int status = 0;
    if (ptrace(PTRACE_GETREGS, thread->id, NULL, &before) != 0 ||
        !memory_get(process, thread->group, before.rip, kept, sizeof kept) ||
        !memory_put(process, thread->group, before.rip, code, sizeof code)) {
        return -EFAULT;
    }
    during = before;
    during.orig_rax = UINT64_MAX;
    during.rax = (uint64_t)call;
    during.rdi = words[0];
    during.rsi = words[1];
    during.rdx = words[2];
    during.r10 = words[3];
    during.r8 = words[4];
    during.r9 = words[5];
    long result = -EFAULT;
    bool is_stopped = ptrace(PTRACE_SETREGS, thread->id, NULL, &during) == 0;
    do { /* the filter may stop the call first */
        is_stopped =
            is_stopped && ptrace(PTRACE_CONT, thread->id, NULL, NULL) == 0 && thread_await_stop(thread->id, &status);
    } while (is_stopped && status >> 16 == PTRACE_EVENT_SECCOMP);
    if (is_stopped && WSTOPSIG(status) == SIGTRAP && ptrace(PTRACE_GETREGS, thread->id, NULL, &during) == 0) {
        result = (long)during.rax;
    }
    bool is_restored = memory_put(process, thread->group, before.rip, kept, sizeof kept) &&
                       ptrace(PTRACE_SETREGS, thread->id, NULL, &before) == 0;
    return is_restored ? result : -EFAULT;
}

/* Finds the addresses of the vDSO, and of the 16 random bytes that the kernel gives a new program. */
static void find_places(const struct thread *thread, uint64_t *library, uint64_t *random) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/auxv", (int)thread->group);
    FILE *file = fopen(path, "rbe");
    Elf64_auxv_t entry;
    *library = *random = 0;
    while (file != NULL && fread(&entry, sizeof entry, 1, file) == 1 && entry.a_type != AT_NULL) {
        if (entry.a_type == AT_SYSINFO_EHDR) {
            *library = entry.a_un.a_val;
        } else if (entry.a_type == AT_RANDOM) {
            *random = entry.a_un.a_val;
        }
    }
    if (file != NULL) {
        fclose(file);
    }
}

static const struct replaced {
    const char *name; /* name of the library's function, without "__vdso_" */
    const uint8_t *code;
} replaced[] = {{"clock_gettime", clock_code_gettime},
                {"gettimeofday", clock_code_gettimeofday},
                {"time", clock_code_time},
                {"getcpu", clock_code_getcpu},
                {"getrandom", clock_code_getrandom}};

/* Writes a jump to the new code at the beginning of each function. */
static bool replace_functions(const struct process *process, pid_t group, const struct vdso *vdso, uint64_t library,
                              uint64_t code) {
    bool is_done = true;
    for (uint32_t i = 1; i < vdso->symbol_count; i++) {
        const char *name = vdso->names + vdso->symbols[i].st_name;
        name += strncmp(name, "__vdso_", 7) == 0 ? 7 : 0;
        for (size_t j = 0; j < sizeof replaced / sizeof replaced[0]; j++) {
            if (strcmp(name, replaced[j].name) == 0) {
                uint64_t from = library + vdso->symbols[i].st_value;
                int32_t distance = (int32_t)(code + (uint64_t)(replaced[j].code - clock_code) - (from + 5));
                uint8_t jump[5] = {0xe9};
                memcpy(jump + 1, &distance, sizeof distance);
                is_done = is_done && memory_put(process, group, from, jump, sizeof jump);
            }
        }
    }
    return is_done;
}

/* The scratch memory is still empty, so it serves as the file's name. */
static bool share_page(const struct process *process, const struct thread *thread, struct address_space *space) {
    const size_t size = sizeof *space->page;
    char path[64];
    long number = make_call(process, thread, SYS_memfd_create, (const uint64_t[6]){space->program.arguments});
    snprintf(path, sizeof path, "/proc/%d/fd/%ld", (int)thread->group, number);
    int file = open(path, O_RDWR | O_CLOEXEC);
    if (file < 0) {
        return false;
    }
    void *page =
        ftruncate(file, (off_t)size) == 0 ? mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0) : MAP_FAILED;
    close(file);
    long place = make_call(process, thread, SYS_mmap,
                           (const uint64_t[6]){0, size, PROT_READ | PROT_WRITE, MAP_SHARED, (uint64_t)number, 0});
    make_call(process, thread, SYS_close, (const uint64_t[6]){(uint64_t)number});
    space->page = page != MAP_FAILED ? page : NULL;
    space->program.page = (uint64_t)place;
    return space->page != NULL && place > 0;
}

bool clock_install(struct process *process, struct thread *thread, struct address_space *space) {
    uint64_t library, random, size = (uintptr_t)clock_code_end - (uintptr_t)clock_code;
    uint8_t bytes[16];
    find_places(thread, &library, &random);
    for (size_t i = 0; i < sizeof bytes; i++) {
        bytes[i] = (uint8_t)draw_u64(&process->random);
    }
    if (random != 0 && !memory_put(process, thread->group, random, bytes, sizeof bytes)) {
        return false;
    }
    long arguments = make_call(
        process, thread, SYS_mmap,
        (const uint64_t[6]){0, ARGUMENT_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, UINT64_MAX, 0});
    if (arguments <= 0) {
        return false;
    }
    space->program.arguments = (uint64_t)arguments;
    if (!share_page(process, thread, space)) {
        return false;
    }
    /* The processor's own counter is a clock, too: reading it now raises a signal, which counter.c handles. */
    make_call(process, thread, SYS_prctl, (const uint64_t[6]){PR_SET_TSC, PR_TSC_SIGSEGV, 0});
    struct vdso vdso = vdso_read();
    if (library == 0 || vdso.symbol_count == 0) {
        return true;
    }
    /* The code goes at the end of the last page. It either follows the library's content, or overwrites the list of
     * sections, which only debuggers read. */
    uint64_t place = library + (vdso.size - size) / 8 * 8;
    return make_call(process, thread, SYS_mprotect,
                     (const uint64_t[6]){library, vdso.size, PROT_READ | PROT_WRITE | PROT_EXEC}) == 0 &&
           memory_put(process, thread->group, place, clock_code, size) &&
           memory_put(process, thread->group, place, &space->program.page, sizeof space->program.page) &&
           replace_functions(process, thread->group, &vdso, library, place);
}

/* ---- The time ---- */

sim_time clock_after_look(sim_time moved) {
    return moved + 1 + moved / 1024;
}

void clocks_set(struct process *process) {
    for (uint32_t i = 0; i < process->space_count; i++) {
        struct shared_page *page = process->spaces[i].page;
        if (page != NULL) {
            page->monotonic = process->now + MONOTONIC_START;
            page->wall = process->wall - process->now + WALL_START - MONOTONIC_START;
            page->moved = process->moved;
            page->most = CLOCK_MOST;
        }
    }
}

void clocks_fetch(struct process *process) {
    for (uint32_t i = 0; i < process->space_count; i++) {
        const struct shared_page *page = process->spaces[i].page;
        if (page != NULL && page->moved > process->moved) {
            process->moved = page->moved;
        }
    }
    clocks_set(process);
}
