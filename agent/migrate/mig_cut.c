/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_cut.h"

#include "agent/migrate/mig_qemu.h"

#include <netdb.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/pidfd.h>
#include <unistd.h>

struct MigCut {
    MigQemu qemu;
    struct addrinfo *target;
    GArray *before; /* Socket */
};

typedef struct {
    int fd; /* QEMU's */
    ino_t inode;
} Socket;

static GArray *sockets_of(const MigQemu *qemu)
{
    g_autofree char *dir = g_strdup_printf("/proc/%d/fd", (int)qemu->pid);
    g_autoptr(GDir) fds = g_dir_open(dir, 0, NULL);
    GArray *sockets = g_array_new(FALSE, FALSE, sizeof(Socket));

    for (const char *name = fds ? g_dir_read_name(fds) : NULL; name; name = g_dir_read_name(fds)) {
        /* By the link's text: a look at an image may hang with its storage. */
        g_autofree char *path = g_build_filename(dir, name, NULL), *link = g_file_read_link(path, NULL);
        if (link == NULL || !g_str_has_prefix(link, "socket:["))
            continue;
        Socket one = {(int)g_ascii_strtoll(name, NULL, 10), g_ascii_strtoull(link + strlen("socket:["), NULL, 10)};
        g_array_append_val(sockets, one);
    }
    return sockets;
}

MigCut *mig_cut_new(const char *vm, const char *uuid, const char *host, const char *qemu_dir)
{
    static const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    g_autoptr(MigCut) cut = g_new0(MigCut, 1);

    if (!mig_qemu_open(&cut->qemu, qemu_dir, vm, uuid) || getaddrinfo(host, NULL, &hints, &cut->target) != 0)
        return NULL;
    cut->before = sockets_of(&cut->qemu);
    return g_steal_pointer(&cut);
}

void mig_cut_free(MigCut *cut)
{
    mig_qemu_clear(&cut->qemu);
    g_clear_pointer(&cut->target, freeaddrinfo);
    g_clear_pointer(&cut->before, g_array_unref);
    g_free(cut);
}

static gboolean is_new(const MigCut *cut, ino_t inode)
{
    for (guint i = 0; i < cut->before->len; i++)
        if (g_array_index(cut->before, Socket, i).inode == inode)
            return FALSE;
    return TRUE;
}

static gboolean leads_to_target(const MigCut *cut, int fd)
{
    struct sockaddr_storage address = {0};
    socklen_t len = sizeof address;
    char peer[NI_MAXHOST], target[NI_MAXHOST];

    if (getpeername(fd, (struct sockaddr *)&address, &len) != 0 ||
        getnameinfo((struct sockaddr *)&address, len, peer, sizeof peer, NULL, 0, NI_NUMERICHOST) != 0)
        return FALSE;
    for (const struct addrinfo *one = cut->target; one; one = one->ai_next)
        if (getnameinfo(one->ai_addr, one->ai_addrlen, target, sizeof target, NULL, 0, NI_NUMERICHOST) == 0 &&
            strcmp(peer, target) == 0)
            return TRUE;
    return FALSE;
}

static gboolean is_silent(int fd, guint silent_ms)
{
    struct tcp_info info = {0};
    socklen_t len = sizeof info;

    return getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) == 0 &&
           MIN(info.tcpi_last_ack_recv, info.tcpi_last_data_recv) >= silent_ms;
}

guint mig_cut_silent(const MigCut *cut, guint silent_ms)
{
    g_autoptr(GArray) sockets = sockets_of(&cut->qemu);
    guint n = 0;

    for (guint i = 0; i < sockets->len; i++) {
        const Socket *one = &g_array_index(sockets, Socket, i);
        int fd = is_new(cut, one->inode) ? pidfd_getfd(cut->qemu.fd, one->fd, 0) : -1;
        if (fd < 0)
            continue;
        if (is_silent(fd, silent_ms) && leads_to_target(cut, fd) && shutdown(fd, SHUT_RDWR) == 0)
            n++;
        close(fd);
    }
    return n;
}
