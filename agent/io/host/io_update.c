/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_update.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "agent/base/io_tool.h"
#include "agent/base/io_transient.h"

#define PROGRAM "/usr/lib/hactl/host-update"
#define START_MS 30000
#define STARTS_S 30 /* from the order to the program's lock */

/* ---- what came of it ---- */

static void take_line(HaUpdateSaid *said, const char *key, const char *value)
{
    if (strcmp(key, "order") == 0) {
        said->order = g_ascii_strtoll(value, NULL, 10);
    } else if (strcmp(key, "failed") == 0) {
        said->state = HA_UPDATE_SAID_FAILED;
        g_free(said->why);
        said->why = g_strdup(value);
    } else if (strcmp(key, "reboot") == 0) {
        g_free(said->reboot);
        said->reboot = g_strdup(value);
    } else if (strcmp(key, "change") == 0) {
        g_ptr_array_add(said->changes, g_strdup(value));
    } else if (strcmp(key, "kept") == 0) {
        g_ptr_array_add(said->kept, g_strdup(value));
    }
}

HaUpdateSaid *io_update_parse(const char *text)
{
    g_autoptr(HaUpdateSaid) said = ha_update_said_new();
    g_autofree char *sound = g_utf8_make_valid(text, -1);
    g_auto(GStrv) lines = g_strsplit(sound, "\n", -1);
    said->state = HA_UPDATE_SAID_DONE;
    for (guint i = 0; lines[i]; i++) {
        char *blank = strchr(lines[i], ' ');
        if (!blank || !blank[1])
            continue;
        *blank = '\0';
        take_line(said, lines[i], blank + 1);
    }
    said->n_changes = said->changes->len;
    said->n_kept = said->kept->len;
    return said->order > 0 ? g_steal_pointer(&said) : NULL;
}

static char *contents(const char *dir, const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? text : NULL;
}

/* The program has it for as long as it runs. */
static gboolean is_locked(const char *dir)
{
    g_autofree char *path = g_build_filename(dir, "lock", NULL);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    gboolean locked = fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) != 0;
    if (fd >= 0)
        close(fd);
    return locked;
}

static gboolean is_young(const char *dir)
{
    g_autofree char *path = g_build_filename(dir, "order", NULL);
    GStatBuf found;
    return g_stat(path, &found) == 0 && ABS(g_get_real_time() / G_USEC_PER_SEC - found.st_mtime) < STARTS_S;
}

HaUpdateSaid *io_update_read(const char *dir)
{
    g_autofree char *order = contents(dir, "order"), *outcome = contents(dir, "outcome");
    gint64 id = order ? g_ascii_strtoll(order, NULL, 10) : 0;
    g_autoptr(HaUpdateSaid) said = outcome ? io_update_parse(outcome) : NULL;
    if (id <= 0 || (said && said->order == id))
        return id > 0 ? g_steal_pointer(&said) : NULL;
    HaUpdateSaid *now = ha_update_said_new();
    now->order = id;
    now->state = is_locked(dir) || is_young(dir) ? HA_UPDATE_SAID_RUNS : HA_UPDATE_SAID_FAILED;
    if (now->state == HA_UPDATE_SAID_FAILED)
        now->why = g_strdup_printf("the update command ended without a result because the host went down or the "
                                   "command was killed (%s/output shows how far it got)",
            dir);
    return now;
}

/* ---- to begin ---- */

typedef struct {
    char *dir;
    gint64 id;
} Begun;

static void note_failure(const char *dir, gint64 id, const char *why)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *path = g_build_filename(dir, "outcome", NULL);
    g_autofree char *line = g_strdelimit(g_strdup(why), "\n", ' ');
    g_autofree char *text = g_strdup_printf("order %" G_GINT64_FORMAT "\nfailed %s\n", id, line);
    if (!g_file_set_contents(path, text, -1, &error))
        g_warning("cannot record the result of this host's update: %s", error->message);
}

static void on_started(const IoToolResult *result, gpointer data)
{
    Begun *begun = data;
    if (result->error) {
        g_autofree char *why =
            g_strdup_printf("cannot start the update command: %s", *result->err ? result->err : result->error);
        note_failure(begun->dir, begun->id, why);
    }
    g_free(begun->dir);
    g_free(begun);
}

static gboolean put(const char *dir, const char *name, const char *text, GError **error)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    return g_file_set_contents(path, text, -1, error);
}

static gboolean note_order(const char *dir, const HaUpdateOrder *order, GError **error)
{
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT "\n", order->id);
    if (g_mkdir_with_parents(dir, 0700) != 0) {
        g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_FAILED, "cannot create %s: %s", dir, g_strerror(errno));
        return FALSE;
    }
    return put(dir, "command", order->command ? order->command : "", error) && put(dir, "order", id, error);
}

void io_update_begin(const char *dir, const HaUpdateOrder *order)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, order->id);
    const IoTransient unit = {.name = "hactl-update",
        .description = "hactl: update of this host",
        .options = {"--property=KillMode=process"},
        .fallback = IO_TRANSIENT_DETACHED};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const[]){PROGRAM, id, NULL});
    if (!note_order(dir, order, &error)) {
        g_warning("cannot update this host: %s", error->message);
        return;
    }
    Begun *begun = g_new0(Begun, 1);
    *begun = (Begun){g_strdup(dir), order->id};
    io_tool_run((const char *const *)argv, NULL, START_MS, on_started, begun);
}

static void on_rebooting(const IoToolResult *result, gpointer data G_GNUC_UNUSED)
{
    if (result->error)
        g_warning("cannot reboot this host: %s", *result->err ? result->err : result->error);
}

void io_update_reboot(void)
{
    static const char *const argv[] = {"systemctl", "reboot", NULL};
    io_tool_run(argv, NULL, START_MS, on_rebooting, NULL);
}
