/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_power.h"
#include "agent/base/io_transient.h"

#include <string.h>

#include "agent/mount/io_mount.h"
#include "agent/state/st_file.h"

#define PROGRAM "/usr/lib/hactl/host-off"
#define SBD_PID "/run/sbd.pid"

HaPowerOff io_power_read(void)
{
    g_autofree char *text = st_file_read(ST_POWER_OFF);
    HaPowerOff state = ha_power_off_parse(text);
    ha_power_off_expire(&state, g_get_monotonic_time() / 1000);
    return state;
}

gboolean io_power_write(const HaPowerOff *state, GError **error)
{
    g_autofree char *text = ha_power_off_format(state);
    g_mkdir_with_parents(ST_RUN, 0755); /* if that fails, the write says why */
    return st_file_write(ST_POWER_OFF, text, error);
}

/* Without default dependencies the unit outlasts systemd's shutdown, so that it can cut that short. */
GStrv io_power_off_command(const HaPowerOff *state)
{
    gint64 left_s = MAX(state->end_ms - g_get_monotonic_time() / 1000, 0) / 1000;
    g_autofree char *seconds = g_strdup_printf("%" G_GINT64_FORMAT, left_s);
    /* With sbd, a host that leaves early could cost the others their quorum, and reset them. */
    gboolean together = state->until_s || g_file_test(SBD_PID, G_FILE_TEST_EXISTS);
    /* A corosync that only Pacemaker pulled in must not stop with it. */
    const IoTransient unit = {.name = "hactl-host-off",
        .description = "hactl: power-off of this host",
        .options = {"--property=DefaultDependencies=no", together ? "--property=Wants=corosync.service" : NULL}};
    return io_transient_command(&unit, (const char *const[]){PROGRAM, seconds, together ? "together" : "alone", NULL});
}

/* Both files write a blank as \040. Returns: (transfer full); NULL if the line is shorter, or a comment. */
static char *field_of(const char *line, guint index)
{
    line += strspn(line, " \t");
    if (*line == '#')
        return NULL;
    for (guint i = 0; i < index; i++) {
        line += strcspn(line, " \t");
        line += strspn(line, " \t");
    }
    g_autofree char *field = g_strndup(line, strcspn(line, " \t"));
    return *field ? g_strcompress(field) : NULL;
}

static gboolean is_mounted(const char *mountinfo, const char *point)
{
    g_auto(GStrv) lines = g_strsplit(mountinfo, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        g_autofree char *mounted = field_of(lines[i], 4);
        if (g_strcmp0(mounted, point) == 0)
            return TRUE;
    }
    return FALSE;
}

char *io_power_missing_mount(const char *fstab, const char *mountinfo, const char *path)
{
    g_auto(GStrv) lines = g_strsplit(fstab, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        g_autofree char *written = field_of(lines[i], 1), *options = field_of(lines[i], 3);
        if (!written || *written != '/')
            continue;
        g_autofree char *point = g_canonicalize_filename(written, NULL);
        g_auto(GStrv) words = g_strsplit(options ? options : "", ",", -1);
        if (io_mount_is_above(point, path) && !g_strv_contains((const char *const *)words, "noauto") &&
            !is_mounted(mountinfo, point))
            return g_steal_pointer(&point);
    }
    return NULL;
}
