/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_doubt.h"

#include "agent/core/util/ha_vm_name.h"
#include "agent/migrate/mig_qemu.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define SETTLE_MS 3600000 /* a migration may take long; then the next one goes on */
#define UNSEEN_S 90       /* a doubt lasts so long while libvirt does not answer */
#define EVENT_S 3         /* libvirt's event of a VM's end may come after the sample that lacks the VM */

struct IoDoubt {
    char *run_dir;
    IoAgents *agents;
    GHashTable *until; /* VM -> gint64*: monotonic, the end of its last doubt */
};

static void on_settled(const char *vm G_GNUC_UNUSED, const IoToolResult *result)
{
    if (*result->err) /* without a word: it still migrates, or was in no doubt */
        g_message("%s", result->err);
    else if (result->outcome == IO_TOOL_BROKEN)
        g_message("%s", result->error);
}

IoDoubt *io_doubt_new(const char *run_dir, const char *agent)
{
    IoDoubt *doubt = g_new0(IoDoubt, 1);

    doubt->run_dir = g_strdup(run_dir);
    doubt->agents = io_agents_new(agent, IO_DOUBT_AGENTS_MAX, on_settled);
    doubt->until = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    return doubt;
}

void io_doubt_free(IoDoubt *doubt)
{
    if (doubt == NULL)
        return;
    io_agents_free(doubt->agents);
    g_hash_table_unref(doubt->until);
    g_free(doubt->run_dir);
    g_free(doubt);
}

static char *file_of(const IoDoubt *doubt, const char *directory, const char *vm)
{
    g_autofree char *dir = st_file_below(doubt->run_dir, directory);

    return st_file_of(dir, vm);
}

/* Whoever migrates or settles a VM has its file locked. */
static gboolean is_busy(const IoDoubt *doubt, const char *vm)
{
    g_autofree char *path = file_of(doubt, ST_SETTLE, vm);
    int fd = open(path, O_RDWR | O_CLOEXEC);
    gboolean busy = fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) < 0 && errno == EWOULDBLOCK;

    if (fd >= 0)
        close(fd);
    return busy;
}

char *io_doubt_target(const IoDoubt *doubt, const char *vm)
{
    g_autofree char *path = file_of(doubt, ST_MOVES, vm);
    char *text = NULL;

    if (!g_file_get_contents(path, &text, NULL, NULL))
        return NULL;
    text[strcspn(text, " \n")] = '\0';
    return text;
}

char *io_doubt_held(const IoDoubt *doubt, const char *vm)
{
    char *target = io_doubt_target(doubt, vm);
    MigQemu qemu = {.fd = -1};

    if (target && !(mig_qemu_open(&qemu, NULL, vm, NULL) && mig_qemu_is_stopped(&qemu)))
        g_clear_pointer(&target, g_free);
    mig_qemu_clear(&qemu);
    return target;
}

void io_doubt_leaves(IoDoubt *doubt, const char *vm, const char *node)
{
    g_autofree char *path = file_of(doubt, ST_MOVES, vm), *dir = g_path_get_dirname(path);
    g_autofree char *text = g_strconcat(node, "\n", NULL), *known = io_doubt_target(doubt, vm);
    g_autoptr(GError) error = NULL;

    if (g_strcmp0(known, node) == 0 || is_busy(doubt, vm))
        return;
    g_mkdir_with_parents(dir, 0700);
    if (!g_file_set_contents(path, text, -1, &error))
        g_warning("cannot record that %s is migrating to %s: %s", vm, node, error->message);
}

void io_doubt_over(IoDoubt *doubt, const char *vm)
{
    g_autofree char *path = file_of(doubt, ST_MOVES, vm);
    gint64 *until_us = g_hash_table_lookup(doubt->until, vm);
    gint64 soon_us = g_get_monotonic_time() + EVENT_S * G_TIME_SPAN_SECOND;

    if (g_file_test(path, G_FILE_TEST_EXISTS) && !is_busy(doubt, vm))
        g_unlink(path);
    if (until_us && *until_us > soon_us && !is_busy(doubt, vm))
        *until_us = soon_us;
}

static gboolean is_confirmed(const IoDoubt *doubt, const HaReportEnd *end)
{
    g_autofree char *path = file_of(doubt, ST_ENDED, end->name), *text = st_file_read(path);

    return text && end->time_s <= g_ascii_strtoll(text, NULL, 10) + EVENT_S;
}

gboolean io_doubt_hides(const IoDoubt *doubt, const HaReportEnd *end)
{
    const gint64 *until_us = g_hash_table_lookup(doubt->until, end->name);
    gint64 ago_us = g_get_real_time() - end->time_s * G_USEC_PER_SEC;

    return until_us && g_get_monotonic_time() - ago_us < *until_us && end->how != HA_END_SHUT_DOWN &&
           !is_confirmed(doubt, end);
}

static void note_doubt(IoDoubt *doubt, const char *vm)
{
    gint64 until_us = g_get_monotonic_time() + UNSEEN_S * G_TIME_SPAN_SECOND;

    g_hash_table_insert(doubt->until, g_strdup(vm), g_memdup2(&until_us, sizeof until_us));
}

void io_doubt_settle(IoDoubt *doubt, const char *vm, const char *definition, const char *seen_on)
{
    g_autofree char *seen = g_strconcat("HACTL_SEEN_ON=", seen_on, NULL);

    note_doubt(doubt, vm);
    if (ha_vm_name_check(vm) && io_agents_can_call(doubt->agents, vm) && !is_busy(doubt, vm))
        io_agents_call(doubt->agents, &(IoAgentCall){"settle", vm, definition, SETTLE_MS, {seen}});
}
