/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_notify.h"

#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define TIMES 4u /* in the time after which the program is taken for dead */

static gboolean send_state(const char *state, int flags)
{
    const char *path = g_getenv("NOTIFY_SOCKET");
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (!path || !(*path == '/' || *path == '@') ||
        g_strlcpy(address.sun_path, path, sizeof address.sun_path) >= sizeof address.sun_path)
        return FALSE;
    socklen_t len = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + strlen(path));
    if (*path == '@')
        address.sun_path[0] = '\0'; /* an abstract name */
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return FALSE;
    ssize_t sent = sendto(fd, state, strlen(state), MSG_NOSIGNAL | flags, (struct sockaddr *)&address, len);
    close(fd);
    return sent == (ssize_t)strlen(state);
}

gboolean io_notify_send(const char *state)
{
    return send_state(state, 0);
}

gboolean io_notify_alive(void)
{
    return send_state("WATCHDOG=1", MSG_DONTWAIT);
}

static gboolean on_turn(gpointer data)
{
    io_notify_alive();
    return G_SOURCE_CONTINUE;
}

void io_notify_begin(void)
{
    const char *text = g_getenv("WATCHDOG_USEC");
    guint64 usec = text ? g_ascii_strtoull(text, NULL, 10) : 0;
    io_notify_send("READY=1");
    if (usec)
        g_timeout_add((guint)CLAMP(usec / 1000 / TIMES, 1, G_MAXUINT), on_turn, NULL);
}
