/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl-qdiskd - gives corosync the vote of a shared disk, where qd_rule says so. hactl-qdiskd(8),
 * docs/internals/quorum-disk.md.
 *
 * It runs in the foreground, and ends when corosync does or something is wrong that waiting can't mend; a service
 * manager starts it again. While corosync counts on its word a timer of the kernel would kill it: so a daemon that
 * stood still can't say yes when others have stopped waiting for it. At all other times, its first moment too, the
 * unit's watchdog ends a daemon that stands still.
 */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/signalfd.h>
#include <sysexits.h>
#include <time.h>
#include <unistd.h>

#include "agent/base/io_notify.h"
#include "quorum/qd_corosync.h"
#include "quorum/qd_io.h"

#define LOCK_PATH "/run/hactl-qdiskd.lock"
#define LOCK_PAUSE_MS 10
#define GUESTS_DIR "/run/libvirt/qemu" /* a file NAME.pid for each VM that runs */
#define GUARD_MS                                                                                                       \
    100 /* a yes is said so long before its time is over, so that the timer never meets a living daemon                \
         */
#define CONF_PAUSE_S 4
#define PAUSE_MS 20   /* between two rounds, at least */
#define ALIVE_MS 1000 /* the unit's WatchdogSec is ten times as long */

typedef struct {
    QdConf *conf;
    QdDisk *disk;
    QdIo *io;
    QdCorosync *corosync;
    QdRule rule;
    int signals;
    timer_t killer;
    gint64 round_ms, voted_ms;
    QdVote vote;
    gboolean holds, yields, disk_failed; /* as it was said last */
} Daemon;

static gint64 now_ms(void)
{
    struct timespec now;
    g_assert(clock_gettime(CLOCK_BOOTTIME, &now) == 0);
    return (gint64)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void tell_alive(void)
{
    static gint64 told_ms;
    gint64 now = now_ms();
    if (now < told_ms + ALIVE_MS)
        return;
    told_ms = now;
    io_notify_alive(); /* FALSE: nobody watches, as without systemd */
}

/* ---- the dead man's timer ---- */

static gboolean make_killer(Daemon *daemon, GError **error)
{
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGKILL};
    if (timer_create(CLOCK_BOOTTIME, &event, &daemon->killer) == 0)
        return TRUE;
    g_set_error(error, QD_ERROR, QD_ERROR_AWAY, "cannot create a timer: %s", g_strerror(errno));
    return FALSE;
}

/* @at_ms: 0 disarms it. */
static void set_killer(Daemon *daemon, gint64 at_ms)
{
    struct itimerspec at = {.it_value = {.tv_sec = at_ms / 1000, .tv_nsec = at_ms % 1000 * 1000000}};
    g_assert(timer_settime(daemon->killer, TIMER_ABSTIME, &at, NULL) == 0);
}

/* ---- what happens ---- */

static guint guests(void)
{
    g_autoptr(GDir) dir = g_dir_open(GUESTS_DIR, 0, NULL);
    guint n = 0;
    for (const char *name; dir && (name = g_dir_read_name(dir));)
        n += g_str_has_suffix(name, ".pid");
    return n;
}

static void say(Daemon *daemon)
{
    const QdRule *rule = &daemon->rule;
    if (rule->holds && !daemon->holds)
        g_message("this partition has the quorum disk's vote");
    if (!rule->holds && daemon->holds)
        g_message("this partition no longer has, or no longer needs, the quorum disk's vote");
    if (rule->yields && !daemon->yields)
        g_message("this partition is yielding: the other half has the quorum disk's vote, or a better claim to it");
    daemon->holds = rule->holds;
    daemon->yields = rule->yields;
}

static void on_ring(QdRing ring, QdNodes members, gpointer data)
{
    Daemon *daemon = data;
    qd_rule_ring(&daemon->rule, now_ms(), ring, members);
}

static void on_quorate(gboolean quorate, gpointer data)
{
    Daemon *daemon = data;
    if (!quorate)
        qd_rule_lost(&daemon->rule, daemon->rule.ring);
}

/* The timer first, then the word: it can't arrive later. */
static gboolean vote(Daemon *daemon, GError **error)
{
    gint64 now = now_ms();
    QdVote word = qd_rule_vote(&daemon->rule, now + GUARD_MS);
    set_killer(daemon, word == QD_VOTE_YES ? daemon->rule.until_ms : 0);
    if (word == daemon->vote && now < daemon->voted_ms + daemon->rule.self.times.interval_ms)
        return TRUE;
    daemon->vote = word;
    daemon->voted_ms = now;
    return word == QD_VOTE_SILENT || qd_corosync_vote(daemon->corosync, word == QD_VOTE_YES, daemon->rule.ring, error);
}

static void begin_round(Daemon *daemon)
{
    QdSlot slot;
    qd_rule_weigh(&daemon->rule, guests());
    daemon->round_ms = now_ms();
    qd_rule_prepare(&daemon->rule, daemon->round_ms, &slot);
    qd_io_begin(daemon->io, &slot);
}

static void complain(Daemon *daemon, const char *what)
{
    if (!daemon->disk_failed)
        g_warning(
            "this host gets no vote from the quorum disk: %s (a majority of the hosts has quorum without it)", what);
    daemon->disk_failed = TRUE;
}

static gboolean end_round(Daemon *daemon, GError **error)
{
    QdView view;
    g_autoptr(GError) failed = NULL;
    switch (qd_io_end(daemon->io, &view, &failed)) {
    case QD_IO_BUSY:
        return TRUE;
    case QD_IO_FAILED:
        complain(daemon, failed->message);
        return TRUE;
    case QD_IO_DONE:
        break;
    }
    switch (qd_rule_round(&daemon->rule, daemon->round_ms, now_ms(), &view)) {
    case QD_ROUND_OK:
        if (daemon->disk_failed)
            g_message("the quorum disk is working again");
        daemon->disk_failed = FALSE;
        return TRUE;
    case QD_ROUND_LATE:
        complain(daemon, "the disk is slower than quorum.device.timeout in corosync.conf allows");
        return TRUE;
    case QD_ROUND_LOST:
        complain(daemon, "the disk is losing writes; check for a cache that is not write-through");
        return TRUE;
    case QD_ROUND_TWIN:
        break;
    }
    g_set_error(error, QD_ERROR, QD_ERROR_CONF,
        "another host is writing to the slot of node ID %u, so two hosts have the same ID; give each host a unique "
        "nodeid in corosync.conf",
        daemon->conf->node_id);
    return FALSE;
}

/* ---- the beginning ---- */

/* The lock lasts until the last write of a former daemon is over, whatever the disk does with it. */
static gboolean take_lock(GError **error)
{
    int fd = open(LOCK_PATH, O_CREAT | O_RDWR | O_CLOEXEC, 0600);
    while (fd >= 0) {
        if (flock(fd, LOCK_EX | LOCK_NB) == 0)
            return TRUE;
        if (errno != EWOULDBLOCK && errno != EINTR)
            break;
        tell_alive();
        g_usleep(LOCK_PAUSE_MS * 1000);
    }
    g_set_error(
        error, QD_ERROR, QD_ERROR_AWAY, "cannot lock %s: %s; run hactl-qdiskd as root", LOCK_PATH, g_strerror(errno));
    return FALSE;
}

static void be_prompt(void)
{
    struct sched_param param = {.sched_priority = 50};
    if (sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, &param) != 0)
        g_warning("cannot set real-time priority: %s; on a busy host the vote may be late", g_strerror(errno));
    if (mlockall(MCL_CURRENT | MCL_FUTURE) != 0)
        g_warning("cannot lock the daemon's memory: %s; on a host that is low on memory the vote may be late",
            g_strerror(errno));
}

static guint64 boot_id(void)
{
    g_autofree char *text = NULL;
    guint64 id = 0;
    if (g_file_get_contents("/proc/sys/kernel/random/boot_id", &text, NULL, NULL))
        for (const char *at = text; *at; at++)
            id = g_ascii_isxdigit(*at) ? id * 31 + (guint64)g_ascii_xdigit_value(*at) : id;
    /* Containers of one host share its boot; their hosts' names differ. */
    return id ^ ((guint64)g_str_hash(g_get_host_name()) << 32);
}

static gboolean open_disk(Daemon *daemon, QdLabel *ret_label, GError **error)
{
    const QdConf *conf = daemon->conf;
    if (!conf->disk) {
        g_set_error(error, QD_ERROR, QD_ERROR_CONF,
            "no quorum disk is configured in corosync.conf; run 'hactl quorum disk init DEVICE' on every host");
        return FALSE;
    }
    daemon->disk = qd_disk_open(conf->disk, TRUE, error);
    if (!daemon->disk || !qd_disk_read_label(daemon->disk, ret_label, error))
        return FALSE;
    if (strcmp(ret_label->cluster, conf->cluster) == 0)
        return TRUE;
    g_set_error(error, QD_ERROR, QD_ERROR_CONTENT,
        "%s belongs to cluster '%s', but this cluster is '%s'; use a separate quorum disk for each cluster", conf->disk,
        ret_label->cluster, conf->cluster);
    return FALSE;
}

/* A slot that another boot wrote may be a living twin's: it is watched for a moment. */
static gboolean begin_slot(Daemon *daemon, GError **error)
{
    QdSight slots[QD_NODES_MAX];
    for (;;) {
        if (!qd_disk_read(daemon->disk, daemon->rule.self.generation, slots, error))
            return FALSE;
        switch (qd_rule_begin(&daemon->rule, now_ms(), &slots[daemon->conf->node_id - 1])) {
        case QD_BEGIN_GO:
            return TRUE;
        case QD_BEGIN_WATCH:
            tell_alive();
            g_usleep(MIN(daemon->rule.self.times.interval_ms, ALIVE_MS) * 1000UL);
            continue;
        case QD_BEGIN_TWIN:
            g_set_error(error, QD_ERROR, QD_ERROR_CONF,
                "another host is writing to the slot of node ID %u (%s), so two hosts have the same ID; give each host "
                "a unique nodeid in corosync.conf",
                daemon->conf->node_id, daemon->conf->names[daemon->conf->node_id - 1]);
            return FALSE;
        case QD_BEGIN_FUTURE:
            g_set_error(error, QD_ERROR, QD_ERROR_CONTENT,
                "%s has a slot that is newer than its label, so it was restored from a copy; run 'hactl quorum disk "
                "init --force' to reinitialize it",
                daemon->conf->disk);
            return FALSE;
        }
    }
}

static void take_signals(Daemon *daemon)
{
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGINT);
    pthread_sigmask(SIG_BLOCK, &signals, NULL);
    daemon->signals = signalfd(-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK);
    g_assert(daemon->signals >= 0);
}

static gboolean begin(Daemon *daemon, GError **error)
{
    const QdCorosyncHandler handler = {.ring = on_ring, .quorate = on_quorate};
    QdLabel label = {0};
    daemon->conf = qd_conf_read(error);
    if (!daemon->conf || !take_lock(error) || !open_disk(daemon, &label, error) || !make_killer(daemon, error))
        return FALSE;
    const QdConf *conf = daemon->conf;
    QdSelf self = {
        .times = qd_times(conf->timeout_ms, conf->sync_timeout_ms),
        .node_id = conf->node_id,
        .nodes = conf->nodes,
        .generation = label.generation,
        .incarnation = ((guint64)g_random_int() << 32) | g_random_int() | 1,
        .boot = boot_id(),
    };
    qd_rule_init(&daemon->rule, &self);
    if (!begin_slot(daemon, error))
        return FALSE;
    be_prompt();
    take_signals(daemon); /* before there is a thread that could get them */
    daemon->io = qd_io_new(daemon->disk);
    daemon->corosync = qd_corosync_new(&handler, daemon, error);
    if (!daemon->corosync)
        return FALSE;
    g_message("node ID %u of cluster '%s' is using quorum disk %s", conf->node_id, conf->cluster, conf->disk);
    return TRUE;
}

/* ---- the loop ---- */

static gboolean round_is_due(const Daemon *daemon)
{
    gint64 wait = qd_rule_hurries(&daemon->rule) ? PAUSE_MS : daemon->rule.self.times.interval_ms;
    return daemon->rule.has_ring && !qd_io_busy(daemon->io) && now_ms() >= daemon->round_ms + wait;
}

/* Returns: TRUE when it is told to end. */
static gboolean wait_for_news(Daemon *daemon)
{
    struct pollfd fds[] = {
        {daemon->signals, POLLIN, 0}, {qd_corosync_fd(daemon->corosync), POLLIN, 0}, {qd_io_fd(daemon->io), POLLIN, 0}};
    int wait_ms =
        qd_rule_hurries(&daemon->rule) ? PAUSE_MS : (int)MIN(daemon->rule.self.times.interval_ms / 4, GUARD_MS / 2);
    return poll(fds, G_N_ELEMENTS(fds), wait_ms) > 0 && (fds[0].revents & POLLIN);
}

static gboolean run(Daemon *daemon, GError **error)
{
    do {
        tell_alive();
        if (!qd_corosync_dispatch(daemon->corosync, error) || !end_round(daemon, error) || !vote(daemon, error))
            return FALSE;
        say(daemon);
        if (round_is_due(daemon))
            begin_round(daemon);
    } while (!wait_for_news(daemon));
    return TRUE;
}

/*
 * Where the hosts have a majority the others need not wait for this node's silence. Who lives by the disk's vote leaves
 * everything as it is: the next daemon goes on with it, as after an upgrade.
 */
static void leave(Daemon *daemon)
{
    gboolean holds = daemon->rule.holds;
    set_killer(daemon, 0);
    qd_corosync_free(daemon->corosync, !holds);
    if (holds)
        return;
    g_autoptr(GError) error = NULL;
    for (guint i = 0; qd_io_busy(daemon->io) && i < 100; i++) {
        QdView view;
        if (qd_io_end(daemon->io, &view, NULL) == QD_IO_BUSY)
            g_usleep(10000);
    }
    QdSlot slot;
    qd_rule_farewell(&daemon->rule, now_ms(), &slot);
    if (!qd_io_busy(daemon->io) && !qd_disk_write_slot(daemon->disk, &slot, &error))
        g_warning("%s", error->message);
}

static void on_log(const char *domain, GLogLevelFlags level, const char *message, gpointer data)
{
    fprintf(stderr, "%s%s\n", level & G_LOG_LEVEL_WARNING ? "warning: " : "", message);
}

/* Whoever starts it again does so at once: what only an admin can mend is said every few seconds, not ten times in one.
 */
static int give_up(Daemon *daemon, const GError *error)
{
    if (daemon->corosync)
        set_killer(daemon, 0); /* it says yes no more */
    fprintf(stderr, "hactl-qdiskd: %s\n", error->message);
    if (error->code == QD_ERROR_AWAY)
        return EX_UNAVAILABLE;
    g_usleep(CONF_PAUSE_S * G_USEC_PER_SEC);
    return EX_CONFIG;
}

int main(int argc, char **argv)
{
    if (argc > 1) {
        gboolean version = strcmp(argv[1], "--version") == 0;
        fprintf(version ? stdout : stderr, version ? "hactl-qdiskd %s\n" : "usage: hactl-qdiskd; see hactl-qdiskd(8)\n",
            HACTL_VERSION);
        return version ? EX_OK : EX_USAGE;
    }
    Daemon daemon = {.vote = QD_VOTE_SILENT};
    g_autoptr(GError) error = NULL;
    g_log_set_default_handler(on_log, NULL);
    if (!begin(&daemon, &error) || !run(&daemon, &error))
        return give_up(&daemon, error);
    leave(&daemon);
    return EX_OK;
}
