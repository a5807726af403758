/*
 * Virtual time for programs that know nothing of it. Loaded before the C library (LD_PRELOAD), this answers questions
 * about the time from a page of memory that the simulator writes, and turns every wait that ends by itself into one
 * that the simulator ends. Random numbers come from the seed of the run.
 *
 * The page: monotonic clock, wall clock, seed, number of slots in use, number of times that the simulator has told
 * the program something (8 bytes each), then the slots, one for each thread that has ever waited: the instant at which its wait ends by the monotonic clock (0: it does not wait), and the number of the bell that
 * wakes it. A bell is a named pipe beside the page.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define SLOTS 254
#define SOMETIMES 2
#define SECOND 1000000000LL
#define WALL_BEGINS (100000000 * SECOND) /* a smaller number is an instant of the monotonic clock */
#define PATIENT 200000                   /* questions about the time until the clock moves by itself */
#define LOOKS 10                         /* looks at idle files until one of them takes a millisecond */
#define LOOKS_OF_LOOPS 1000              /* the same for epoll: event loops look while they still have work */

struct slot {
    _Atomic int64_t until;
    _Atomic int32_t taken;
    int32_t bell;
};
static struct page {
    volatile int64_t monotonic, wall, seed;
    _Atomic int64_t used;
    volatile int64_t step;
    struct slot slots[SLOTS];
    char unused[8192 - 5 * sizeof(int64_t) - SLOTS * sizeof(struct slot)];
    _Atomic int64_t reports; /* from here on, see Mailbox.java */
    _Atomic int64_t idle_after, sent;
} *page;

/* Locks that threads of this process wait for; the bell ringer lets them go. */
static struct {
    void *lock;
    enum kind { CONDITION, SEMAPHORE, FUTEX } kind;
    _Atomic int over;
} locks[SLOTS];

static __thread int mine = -1, bell_fd = -1;
static pthread_key_t at_exit;
static _Atomic int ringer = -1;
static pthread_mutex_t starting = PTHREAD_MUTEX_INITIALIZER;
static __thread int64_t asked, asked_in;
static _Atomic int64_t latest, drawn;
static int is_whole_node;
static int64_t received, sent_before;
extern char __libc_single_threaded __attribute__((weak));

static void *real(const char *name, const char *version) {
    void *found = version ? dlvsym(RTLD_NEXT, name, version) : NULL;
    return found ? found : dlsym(RTLD_NEXT, name);
}

/* The C library's function of that name. */
#define REAL(name) \
    ({ \
        static __typeof__(&name) found; \
        if (!found) found = (__typeof__(&name))real(#name, NULL); \
        found; \
    })

static void leave(void *unused) {
    (void)unused;
    if (mine >= 0) {
        close(bell_fd);
        page->slots[mine].until = 0;
        page->slots[mine].taken = 0;
        mine = -1;
    }
}

static void forked(void) {
    is_whole_node = 0;
    mine = -1;
    bell_fd = -1;
    ringer = -1;
}

/* Linux shows a process's first environment, so a forked node overwrites its name there. Its server has left room. */
void anachron_rename(const char *name) {
    char *first = getenv("ANACHRON_NODE");
    if (first && strlen(name) <= strlen(first)) strcpy(first, name);
    is_whole_node = 1;
}

/* A forked node calls it again, with its own environment. */
__attribute__((constructor)) void anachron_attach(void) {
    const char *path = getenv("ANACHRON_CLOCK");
    int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
    if (file < 0) return;
    void *shared = mmap(NULL, sizeof(struct page), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    if (shared == MAP_FAILED) return;
    pthread_key_create(&at_exit, leave);
    pthread_atfork(NULL, NULL, forked);
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* no program outlives its simulator */
    page = shared;
}

/* A loop that only looks at the clock would never end: after many questions the clock moves a little with each. */
static int64_t monotonic(void) {
    int64_t now = page->monotonic;
    if (asked_in != page->step) {
        asked_in = page->step;
        asked = 0;
    }
    if (latest > now) now = latest; /* this clock never goes back */
    if (++asked > PATIENT) latest = now += 10000;
    return now;
}
static int64_t wall(void) { return page->wall + monotonic() - page->monotonic; }
static int64_t nanos(const struct timespec *t) { return t->tv_sec * SECOND + t->tv_nsec; }

/* The slot of this thread, with its bell; -1 if there is none left. */
static int slot(void) {
    if (mine >= 0) return mine;
    for (int i = 0; i < SLOTS; i++) {
        int32_t free = 0;
        if (!__atomic_compare_exchange_n(&page->slots[i].taken, &free, 1, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST))
            continue;
        char path[PATH_MAX];
        snprintf(path, sizeof path, "%s.%d", getenv("ANACHRON_CLOCK"), i);
        mkfifo(path, 0600);
        int low = open(path, O_RDWR | O_CLOEXEC | O_NONBLOCK);
        if (low < 0) return -1;
        int high = fcntl(low, F_DUPFD_CLOEXEC, 200); /* small numbers stay as the program expects them */
        if (high >= 0) close(low);
        bell_fd = high >= 0 ? high : low;
        page->slots[i].bell = i;
        int64_t used = page->used;
        while (used <= i && !__atomic_compare_exchange_n(&page->used, &used, i + 1, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST))
            ;
        mine = i;
        pthread_setspecific(at_exit, page);
        return i;
    }
    return -1;
}

/* A node with one thread and no child knows when it is idle, which saves the simulator its looks at /proc. */
static void report_if_idle(struct pollfd *files, nfds_t count) {
    siginfo_t child;
    if (is_whole_node && &__libc_single_threaded && __libc_single_threaded && REAL(poll)(files, count, 0) == 0
            && waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT) < 0) {
        page->reports = SOMETIMES;
        page->idle_after = received;
    }
}

/* A longer input may still be on its way. */
static void count_input(void) {
    int64_t sent = page->sent;
    if (sent != sent_before && sent - sent_before <= PIPE_BUF) received = sent;
    sent_before = sent;
}

/* Waits for these files until that instant of the monotonic clock. */
static int await(struct pollfd *files, nfds_t count, int64_t until, const sigset_t *mask) {
    int my = slot();
    if (my < 0) { /* too many threads wait: this one by the real clock */
        struct timespec little = {0, 1000000};
        return REAL(ppoll)(files, count, &little, mask);
    }
    struct pollfd all[count + 1];
    if (count) memcpy(all, files, count * sizeof *files);
    all[count] = (struct pollfd){.fd = bell_fd, .events = POLLIN};
    for (;;) {
        struct timespec at_once = {0, 0};
        int over = page->monotonic >= until;
        if (!over) {
            page->slots[my].until = until;
            report_if_idle(all, count + 1);
        }
        int ready = REAL(ppoll)(all, count + 1, over ? &at_once : NULL, mask);
        page->slots[my].until = 0;
        if (ready < 0) return ready;
        if (ready > 0 && is_whole_node) count_input();
        if (all[count].revents) {
            char rung[64];
            if (read(bell_fd, rung, sizeof rung) < 0) errno = 0;
            ready--;
        }
        if (count) memcpy(files, all, count * sizeof *files);
        if (ready > 0 || over) return ready;
    }
}

static int64_t after(int64_t delay) {
    return delay > INT64_MAX / 2 ? INT64_MAX / 2 : page->monotonic + delay;
}

/* Questions about the time */

int clock_gettime(clockid_t clock, struct timespec *to) {
    int64_t now;
    if (!page) return REAL(clock_gettime)(clock, to);
    switch (clock) {
        case CLOCK_REALTIME:
        case CLOCK_REALTIME_COARSE:
        case CLOCK_TAI: now = wall(); break;
        case CLOCK_MONOTONIC:
        case CLOCK_MONOTONIC_COARSE:
        case CLOCK_MONOTONIC_RAW:
        case CLOCK_BOOTTIME: now = monotonic(); break;
        default: return REAL(clock_gettime)(clock, to);
    }
    to->tv_sec = now / SECOND;
    to->tv_nsec = now % SECOND;
    return 0;
}

int gettimeofday(struct timeval *restrict to, void *restrict zone) {
    if (!page) return REAL(gettimeofday)(to, zone);
    int64_t now = wall();
    to->tv_sec = now / SECOND;
    to->tv_usec = now % SECOND / 1000;
    return 0;
}

time_t time(time_t *to) {
    if (!page) return REAL(time)(to);
    time_t now = wall() / SECOND;
    if (to) *to = now;
    return now;
}

/* Sleep. Threads of one program wait for each other with very short sleeps, which take no virtual time at first. */

#define SHORT 1000000
#define SHORT_SLEEPS 1000

static int doze(int64_t delay) {
    static __thread int64_t sleeps, slept_in;
    if (delay <= 0) return 0;
    if (slept_in != page->step) {
        slept_in = page->step;
        sleeps = 0;
    }
    if (delay < SHORT && ++sleeps < SHORT_SLEEPS) return sched_yield();
    return await(NULL, 0, after(delay), NULL);
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *span, struct timespec *rest) {
    if (!page) return REAL(clock_nanosleep)(clock, flags, span, rest);
    int64_t delay = nanos(span);
    if (flags & TIMER_ABSTIME) delay -= clock == CLOCK_REALTIME ? page->wall : page->monotonic;
    return doze(delay) < 0 ? errno : 0;
}

int nanosleep(const struct timespec *span, struct timespec *rest) {
    if (!page) return REAL(nanosleep)(span, rest);
    if (rest) *rest = (struct timespec){0, 0};
    return doze(nanos(span));
}

int usleep(useconds_t micros) {
    struct timespec span = {micros / 1000000, micros % 1000000 * 1000L};
    return nanosleep(&span, NULL);
}

unsigned sleep(unsigned seconds) {
    struct timespec span = {seconds, 0};
    return nanosleep(&span, NULL) ? seconds : 0;
}

/* Files with a time limit. A program that only ever looks, and never waits, would never come to rest. */

static int64_t patience(int64_t delay, int ready, int enough) {
    static __thread int looks;
    static __thread int64_t looked_in;
    if (delay != 0) return delay;
    if (looked_in != page->step) {
        looked_in = page->step;
        looks = 0;
    }
    return ready == 0 && ++looks % enough == 0 ? 1000000 : 0;
}

int ppoll(struct pollfd *files, nfds_t count, const struct timespec *limit, const sigset_t *mask) {
    if (!page || !limit) return REAL(ppoll)(files, count, limit, mask);
    int ready = nanos(limit) ? 0 : REAL(ppoll)(files, count, limit, mask);
    int64_t delay = patience(nanos(limit), ready, LOOKS);
    return delay ? await(files, count, after(delay), mask) : ready;
}

int poll(struct pollfd *files, nfds_t count, int millis) {
    if (!page || millis < 0) return REAL(poll)(files, count, millis);
    struct timespec limit = {millis / 1000, millis % 1000 * 1000000L};
    return ppoll(files, count, &limit, NULL);
}

int pselect(int size, fd_set *in, fd_set *out, fd_set *bad, const struct timespec *limit, const sigset_t *mask) {
    if (!page || !limit) return REAL(pselect)(size, in, out, bad, limit, mask);
    struct pollfd files[FD_SETSIZE];
    nfds_t count = 0;
    for (int file = 0; file < size; file++) {
        short events = (in && FD_ISSET(file, in) ? POLLIN : 0) | (out && FD_ISSET(file, out) ? POLLOUT : 0)
                | (bad && FD_ISSET(file, bad) ? POLLPRI : 0);
        if (events) files[count++] = (struct pollfd){.fd = file, .events = events};
    }
    if (ppoll(files, count, limit, mask) < 0) return -1;
    if (in) FD_ZERO(in);
    if (out) FD_ZERO(out);
    if (bad) FD_ZERO(bad);
    int ready = 0;
    for (nfds_t i = 0; i < count; i++) {
        short now = files[i].revents, wanted = files[i].events;
        if (wanted & POLLIN && now & (POLLIN | POLLHUP | POLLERR)) ready++, FD_SET(files[i].fd, in);
        if (wanted & POLLOUT && now & (POLLOUT | POLLERR)) ready++, FD_SET(files[i].fd, out);
        if (wanted & POLLPRI && now & POLLPRI) ready++, FD_SET(files[i].fd, bad);
    }
    return ready;
}

int select(int size, fd_set *in, fd_set *out, fd_set *bad, struct timeval *limit) {
    if (!page || !limit) return REAL(select)(size, in, out, bad, limit);
    struct timespec exact = {limit->tv_sec, limit->tv_usec * 1000L};
    return pselect(size, in, out, bad, &exact, NULL);
}

int epoll_pwait(int files, struct epoll_event *events, int size, int millis, const sigset_t *mask) {
    if (!page || millis < 0) return REAL(epoll_pwait)(files, events, size, millis, mask);
    int first = millis ? 0 : REAL(epoll_pwait)(files, events, size, 0, mask);
    int64_t delay = patience(millis * 1000000LL, first, LOOKS_OF_LOOPS);
    if (!delay) return first;
    int64_t until = after(delay);
    for (;;) {
        int ready = REAL(epoll_pwait)(files, events, size, 0, mask);
        if (ready != 0 || page->monotonic >= until) return ready;
        struct pollfd any = {.fd = files, .events = POLLIN};
        if (await(&any, 1, until, mask) < 0) return -1;
    }
}

int epoll_wait(int files, struct epoll_event *events, int size, int millis) {
    if (!page || millis < 0) return REAL(epoll_wait)(files, events, size, millis);
    return epoll_pwait(files, events, size, millis, NULL);
}

/* Locks with a time limit: another thread listens to the bell and lets those go whose time is over. */

static void *ring(void *unused) {
    (void)unused;
    ringer = slot();
    for (;;) {
        struct pollfd bell = {.fd = bell_fd, .events = POLLIN};
        char rung[64];
        REAL(ppoll)(&bell, 1, NULL, NULL);
        if (read(bell_fd, rung, sizeof rung) <= 0) continue;
        for (int i = 0; i < SLOTS; i++) {
            int64_t until = page->slots[i].until;
            if (!locks[i].lock || !until || until > page->monotonic) continue;
            locks[i].over = 1;
            switch (locks[i].kind) {
                case SEMAPHORE: sem_post(locks[i].lock); break;
                case FUTEX: REAL(syscall)(SYS_futex, locks[i].lock, FUTEX_WAKE_PRIVATE, INT_MAX); break;
                default: pthread_cond_broadcast(locks[i].lock);
            }
        }
    }
    return NULL;
}

/* Ruby waits again until its clock shows more than the end of a wait, which here is the moment at which it wakes. */
static void move_on(void) {
    static __thread int64_t over, over_in;
    if (over_in != page->step) {
        over_in = page->step;
        over = 0;
    }
    if (++over > 2) latest = (latest > page->monotonic ? latest : page->monotonic) + 1000;
}

static int wait_for_lock(void *lock, enum kind kind, const struct timespec *limit) {
    pthread_mutex_lock(&starting);
    if (ringer < 0) {
        pthread_t thread;
        sigset_t all, before;
        sigfillset(&all);
        pthread_sigmask(SIG_SETMASK, &all, &before);
        if (pthread_create(&thread, NULL, ring, NULL) == 0) pthread_detach(thread);
        pthread_sigmask(SIG_SETMASK, &before, NULL);
        while (ringer < 0) sched_yield();
    }
    pthread_mutex_unlock(&starting);
    int my = slot();
    if (my < 0) return -1;
    int64_t until = nanos(limit);
    if (until > WALL_BEGINS) until += page->monotonic - page->wall;
    if (until <= page->monotonic) {
        move_on();
        return -1;
    }
    locks[my].over = 0;
    locks[my].kind = kind;
    locks[my].lock = lock;
    page->slots[my].bell = ringer;
    page->slots[my].until = until;
    return my;
}

static int let_go(int my) {
    page->slots[my].until = 0;
    page->slots[my].bell = my;
    locks[my].lock = NULL;
    return locks[my].over;
}

int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex, const struct timespec *limit) {
    static __typeof__(&pthread_cond_timedwait) wait;
    if (!wait) wait = (__typeof__(wait))real("pthread_cond_timedwait", "GLIBC_2.3.2");
    if (!page) return wait(cond, mutex, limit);
    int my = wait_for_lock(cond, CONDITION, limit);
    if (my < 0) {
        pthread_mutex_unlock(mutex); /* as a wait does: others get their turn */
        sched_yield();
        pthread_mutex_lock(mutex);
        return ETIMEDOUT;
    }
    int failed = pthread_cond_wait(cond, mutex);
    return let_go(my) ? ETIMEDOUT : failed;
}

int pthread_cond_clockwait(pthread_cond_t *cond, pthread_mutex_t *mutex, clockid_t clock, const struct timespec *limit) {
    (void)clock;
    return pthread_cond_timedwait(cond, mutex, limit);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *limit) {
    if (!page) return REAL(sem_timedwait)(semaphore, limit);
    if (sem_trywait(semaphore) == 0) return 0;
    int my = wait_for_lock(semaphore, SEMAPHORE, limit);
    int failed = my < 0 ? 0 : sem_wait(semaphore);
    if (my >= 0 && !let_go(my)) return failed;
    errno = ETIMEDOUT;
    return -1;
}

int sem_clockwait(sem_t *semaphore, clockid_t clock, const struct timespec *limit) {
    (void)clock;
    return sem_timedwait(semaphore, limit);
}

/* Chance */

ssize_t getrandom(void *to, size_t size, unsigned flags) {
    if (!page) return REAL(getrandom)(to, size, flags);
    for (size_t i = 0; i < size; i++) {
        uint64_t mixed = (uint64_t)page->seed + 0x9E3779B97F4A7C15ULL * (uint64_t)++drawn;
        mixed = (mixed ^ (mixed >> 30)) * 0xBF58476D1CE4E5B9ULL;
        mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EBULL;
        ((unsigned char *)to)[i] = (unsigned char)(mixed >> 31);
    }
    return (ssize_t)size;
}

int getentropy(void *to, size_t size) { return getrandom(to, size, 0) < 0 ? -1 : 0; }

/* Rust waits for locks, and Ruby draws its numbers, by calls to the system that have no function of their own. */

static long wait_for_futex(long *in) {
    int operation = (int)in[1] & FUTEX_CMD_MASK;
    struct timespec limit = *(struct timespec *)in[3];
    if (*(int *)in[0] != (int)in[2]) {
        errno = EAGAIN;
        return -1;
    }
    if (operation == FUTEX_WAIT) {
        int64_t until = after(nanos(&limit));
        limit = (struct timespec){until / SECOND, until % SECOND};
    }
    int my = wait_for_lock((void *)in[0], FUTEX, &limit);
    long woken = my < 0 ? -1 : REAL(syscall)(SYS_futex, in[0], in[1], in[2], NULL, in[4], in[5]);
    int failed = errno;
    errno = my < 0 || let_go(my) ? ETIMEDOUT : failed;
    return errno == ETIMEDOUT ? -1 : woken;
}

long syscall(long number, ...) {
    long in[6];
    va_list all;
    va_start(all, number);
    for (int i = 0; i < 6; i++) in[i] = va_arg(all, long);
    va_end(all);
    if (page && number == SYS_getrandom) return getrandom((void *)in[0], (size_t)in[1], (unsigned)in[2]);
    int waits = (in[1] & FUTEX_CMD_MASK) == FUTEX_WAIT || (in[1] & FUTEX_CMD_MASK) == FUTEX_WAIT_BITSET;
    if (page && number == SYS_futex && waits && in[3]) return wait_for_futex(in);
    return REAL(syscall)(number, in[0], in[1], in[2], in[3], in[4], in[5]);
}
