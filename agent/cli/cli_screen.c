/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_screen.h"
#include "agent/core/model/ha_job.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define MARK_BYTES 14u

static char escape[MARK_BYTES + 1] = "\033"; /* once guarded: a control character, and what only this process knows */

const char *cli_screen_escape(void)
{
    return escape;
}

gboolean cli_screen_turns(gunichar c)
{
    return c == 0x061C || c == 0x200E || c == 0x200F || (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
}

/* ---- the filter ---- */

static gboolean is_guarded(void)
{
    return escape[1] != '\0';
}

/* Returns: how many bytes of @at the mark takes; 0: it is none; -1: it may become one. */
static gssize mark_at(const char *at, gsize left)
{
    if (!is_guarded() || strncmp(at, escape, MIN(left, MARK_BYTES)) != 0)
        return 0;
    return left < MARK_BYTES ? -1 : (gssize)MARK_BYTES;
}

static void put(const CliScreen *screen, gunichar c, GString *out)
{
    if (c == '\r')
        return;
    if ((g_unichar_iscntrl(c) && c != '\n' && c != '\t') || (screen->terminal && cli_screen_turns(c)))
        g_string_append_printf(out, "<U+%04X>", c);
    else
        g_string_append_unichar(out, c);
}

void cli_screen_filter(CliScreen *screen, const char *data, gsize len, gboolean end, GString *out)
{
    g_autoptr(GString) all = screen->rest ? screen->rest : g_string_new(NULL);
    screen->rest = NULL;
    g_string_append_len(all, data, (gssize)len);
    for (gsize i = 0; i < all->len;) {
        const char *at = all->str + i;
        gsize left = all->len - i;
        gssize mark = mark_at(at, left);
        gunichar c = mark ? 0 : g_utf8_get_char_validated(at, (gssize)left);
        if (!end && (mark < 0 || c == (gunichar)-2)) {
            screen->rest = g_string_new_len(at, (gssize)left);
            return;
        }
        if (mark > 0) {
            g_string_append_c(out, '\033');
            i += (gsize)mark;
        } else if (mark < 0 || c >= (gunichar)-2) {
            g_string_append_printf(out, "<%02X>", (guchar)*at);
            i++;
        } else {
            put(screen, c, out);
            i += (gsize)(g_utf8_next_char(at) - at);
        }
    }
}

/* ---- the streams ---- */

typedef struct {
    CliScreen screen;
    int fd;
    GString *line; /* what is not in the log yet */
} Stream;

static int log_fd = -1;

static gboolean write_all(int fd, const char *data, gsize len)
{
    while (len > 0) {
        ssize_t n = write(fd, data, len);
        if (n < 0 && errno == EINTR)
            continue;
        if (n < 0)
            return FALSE;
        data += n;
        len -= (gsize)n;
    }
    return TRUE;
}

static gboolean write_log(Stream *stream, const GString *text)
{
    gboolean ok = TRUE;
    for (const char *at = text->str; log_fd >= 0 && *at; at++) {
        if (!stream->line)
            stream->line = g_string_new(stream->fd == STDERR_FILENO ? HA_JOB_ERR : HA_JOB_OUT);
        g_string_append_c(stream->line, *at);
        if (*at != '\n')
            continue;
        g_autoptr(GString) line = g_steal_pointer(&stream->line);
        ok &= write_all(log_fd, line->str, line->len);
    }
    return ok;
}

/* Returns: as fopencookie(3) has it, 0 for an error. */
static ssize_t on_write(void *cookie, const char *data, size_t len)
{
    Stream *stream = cookie;
    g_autoptr(GString) out = g_string_sized_new(len);
    cli_screen_filter(&stream->screen, data, len, FALSE, out);
    return write_log(stream, out) && write_all(stream->fd, out->str, out->len) ? (ssize_t)len : 0;
}

/* It lives as long as the process. Returns: NULL when there is no memory: then all stays as it was. */
static FILE *open_guarded(int fd, int buffering)
{
    static Stream streams[2];
    Stream *stream = &streams[fd == STDERR_FILENO];
    *stream = (Stream){.fd = fd, .screen = {.terminal = isatty(fd)}};
    FILE *file = fopencookie(stream, "w", (cookie_io_functions_t){.write = on_write});
    if (file)
        setvbuf(file, NULL, buffering, BUFSIZ);
    return file;
}

void cli_screen_guard(void)
{
    FILE *out = open_guarded(STDOUT_FILENO, isatty(STDOUT_FILENO) ? _IOLBF : _IOFBF);
    FILE *err = open_guarded(STDERR_FILENO, _IONBF);
    if (!out || !err)
        return;
    g_snprintf(escape, sizeof escape, "\032%08x%05x", g_random_int(), g_random_int() & 0xfffffu);
    stdout = out;
    stderr = err;
}

void cli_screen_log(int fd)
{
    fflush(stdout);
    FILE *out = open_guarded(STDOUT_FILENO, _IOLBF);
    stdout = out ? out : stdout;
    log_fd = fd;
}

void cli_screen_replay(const char *line)
{
    gboolean out = g_str_has_prefix(line, HA_JOB_OUT);
    fprintf(out ? stdout : stderr, "%s\n", line + (out || g_str_has_prefix(line, HA_JOB_ERR) ? strlen(HA_JOB_OUT) : 0));
    fflush(stdout);
}
