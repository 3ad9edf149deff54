/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_turn.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define TOKEN_BYTES_MAX 64
#define LOOK_US 200000

/* LVM closes all descriptors but the standard ones, so the lock is on its standard input. The token is compared after
 * locking: the command may have been killed, and its turn declared ended, before this shell got to run. */
static const char JOIN[] = "exec <\"$0\" && flock --shared 0 && read -r token && [ \"$token\" = \"$1\" ] && shift && "
                           "exec \"$@\"; echo 'the lock on the volume group was lost' >&2; exit 1";

static gboolean fail(const char *path, GError **error)
{
    int failure = errno;
    g_set_error(error, G_IO_ERROR, failure == EWOULDBLOCK ? G_IO_ERROR_BUSY : G_IO_ERROR_FAILED, "cannot lock %s: %s",
        path, g_strerror(failure));
    return FALSE;
}

static gboolean begin(CliLvmTurn *turn, const char *path, GError **error)
{
    g_autofree char *line = g_strconcat(turn->token, "\n", NULL);
    turn->fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (turn->fd < 0 || flock(turn->fd, LOCK_EX | LOCK_NB) != 0 || ftruncate(turn->fd, 0) != 0 ||
        write(turn->fd, line, strlen(line)) != (gssize)strlen(line) || flock(turn->fd, LOCK_SH) != 0)
        return fail(path, error);
    return TRUE;
}

CliLvmTurn *cli_lvm_turn_take(const char *directory, const char *pool, GError **error)
{
    g_autofree char *path = g_build_filename(directory, pool, NULL);
    CliLvmTurn *turn = g_new0(CliLvmTurn, 1);
    turn->fd = -1;
    turn->token = g_strdup_printf("%08x%08x", g_random_int(), g_random_int());
    turn->before = g_strdupv((char *[]){"sh", "-c", (char *)JOIN, path, turn->token, NULL});
    if ((g_mkdir_with_parents(directory, 0700) == 0 || fail(path, error)) && begin(turn, path, error))
        return turn;
    cli_lvm_turn_free(turn);
    return NULL;
}

void cli_lvm_turn_free(CliLvmTurn *turn)
{
    if (!turn)
        return;
    if (turn->fd >= 0)
        close(turn->fd);
    g_free(turn->token);
    g_strfreev(turn->before);
    g_free(turn);
}

/* The token is replaced only under an exclusive lock, which is granted only after the turn before has ended. */
static gboolean has_ended(int fd, const char *token, gboolean *ret_ended)
{
    char text[TOKEN_BYTES_MAX] = "";
    if (flock(fd, LOCK_EX | LOCK_NB) == 0) {
        if (ftruncate(fd, 0) != 0)
            return FALSE;
    } else if (errno != EWOULDBLOCK || pread(fd, text, sizeof text - 1, 0) < 0) {
        return FALSE;
    }
    *ret_ended = !g_str_equal(g_strchomp(text), token);
    return TRUE;
}

gboolean cli_lvm_turn_await(
    const char *directory, const char *pool, const char *token, gint64 for_ms, gboolean *ret_ended, GError **error)
{
    gint64 until_us = g_get_monotonic_time() + for_ms * 1000;
    g_autofree char *path = g_build_filename(directory, pool, NULL);
    int fd = open(path, O_RDWR | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) {
        *ret_ended = TRUE;
        return TRUE;
    }
    gboolean known = (fd >= 0 && has_ended(fd, token, ret_ended)) || fail(path, error);
    while (known && !*ret_ended && g_get_monotonic_time() < until_us) {
        g_usleep(LOOK_US);
        known = has_ended(fd, token, ret_ended) || fail(path, error);
    }
    if (fd >= 0)
        close(fd);
    return known;
}
