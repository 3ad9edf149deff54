/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_change.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/state/st_file.h"

#include <gio/gio.h>

#define WAIT_S 180
#define AGAIN_MS 1000
#define ASK_S 60u

typedef enum {
    STEP_DONE,
    STEP_WAIT, /* the error says for what */
    STEP_FAILED,
} Step;

static Step wait_for(GError **error, const char *format, ...) G_GNUC_PRINTF(2, 3);
static Step wait_for(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_propagate_error(error, g_error_new_valist(CLI_ERROR, CLI_EXIT_REFUSED, format, args));
    va_end(args);
    return STEP_WAIT;
}

/* ---- the lock ---- */

static Step take_turn(CliLvmChange *change, GError **error)
{
    g_autoptr(GError) failure = NULL;
    if (!change->turn)
        change->turn = cli_lvm_turn_take(ST_LVM_LOCKS, change->pool, &failure);
    if (change->turn)
        return STEP_DONE;
    if (g_error_matches(failure, G_IO_ERROR, G_IO_ERROR_BUSY))
        return wait_for(error,
            "%s: another command on this host is changing the pool %s; try again when it has finished", change->title,
            change->pool);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s", change->title, failure->message);
    return STEP_FAILED;
}

static Step await_holder(const CliLvmChange *change, const CliLvmMark *mark, GError **error)
{
    switch (cli_lvm_hosts_holder(change->hosts, mark)) {
    case CLI_LVM_HOLDER_GONE:
        return STEP_DONE;
    case CLI_LVM_HOLDER_AWAY:
        return wait_for(error,
            "%s: %s left the cluster while it was changing the pool %s; start the cluster on that host, or power it "
            "off and run 'stonith_admin --confirm %s'",
            change->title, mark->node, change->pool, mark->node);
    case CLI_LVM_HOLDER_ASK:
        break;
    }
    g_autofree char *question = g_strjoin(" ", change->pool, mark->token, NULL), *answer = NULL;
    if (!cli_remote_run(change->title, mark->node, "lvm-ended", question, ASK_S, &answer, error))
        return STEP_WAIT;
    if (g_str_equal(answer, "yes"))
        return STEP_DONE;
    return wait_for(error, "%s: a command on %s is changing the pool %s; try again when it has finished", change->title,
        mark->node, change->pool);
}

static Step take_mark(CliLvmChange *change, GError **error)
{
    g_auto(CliLvmMark) mark = cli_lvm_mark_parse(change->hosts->cib, change->pool);
    gboolean swapped = FALSE;
    if (g_strcmp0(mark.token, change->turn->token) == 0) /* from an earlier attempt */
        return STEP_DONE;
    Step step = await_holder(change, &mark, error);
    if (step != STEP_DONE)
        return step;
    if (!change->mark)
        change->mark = cli_lvm_mark_held(change->turn->token, change->hosts->self);
    change->expected = mark.version;
    if (!cli_lvm_mark_swap(change->pool, mark.text, change->mark, &swapped, error)) {
        g_prefix_error(error, "%s: ", change->title);
        return STEP_WAIT;
    }
    return swapped ? STEP_DONE
                   : wait_for(error, "%s: another command is changing the pool %s; try again when it has finished",
                         change->title, change->pool);
}

static Step read_hosts(CliLvmChange *change, GError **error)
{
    cli_lvm_hosts_free(change->hosts);
    change->hosts = cli_lvm_hosts_read(change->title, error);
    if (!change->hosts)
        return STEP_FAILED;
    if (!change->hosts->quorate) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_NOT_QUORATE,
            "%s: this host does not have quorum, so it must not change the pool %s; run 'hactl status' to see why",
            change->title, change->pool);
        return STEP_FAILED;
    }
    g_autofree char *obstacle = cli_lvm_hosts_obstacle(change->hosts);
    return obstacle ? wait_for(error, "%s: %s", change->title, obstacle) : STEP_DONE;
}

static Step attempt(CliLvmChange *change, GError **error)
{
    Step step = take_turn(change, error);
    if (step == STEP_DONE)
        step = read_hosts(change, error);
    if (step == STEP_DONE)
        step = take_mark(change, error);
    if (step == STEP_DONE) /* a host may have joined and been lost between the first look and the mark */
        step = read_hosts(change, error);
    if (step == STEP_DONE && !cli_lvm_hosts_survey(change->hosts, change->title, change->pool, TRUE, error))
        step = STEP_WAIT;
    return step;
}

static gboolean lock(CliLvmChange *change, GError **error)
{
    g_autoptr(CliBusy) busy = cli_busy_new(change->title, WAIT_S);
    g_autofree char *what = g_strdup_printf("the lock on the pool %s", change->pool);
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)WAIT_S * 1000;
    for (;;) {
        g_autoptr(GError) why = NULL;
        Step step = attempt(change, &why);
        if (step == STEP_DONE)
            return TRUE;
        if (step == STEP_FAILED || cli_error_exit(why) == CLI_EXIT_INTERRUPTED || cli_interrupt_now_ms() >= until_ms ||
            !cli_interrupt_pause(cli_interrupt_now_ms() + AGAIN_MS)) {
            g_propagate_error(error, g_steal_pointer(&why));
            return FALSE;
        }
        cli_busy_with(busy, what);
    }
}

/* ---- the group ---- */

static gboolean fail(const CliLvmChange *change, const GError *cause, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s", change->title, cause->message);
    return FALSE;
}

gboolean cli_lvm_change_read(CliLvmChange *change, GError **error)
{
    g_autoptr(GError) cause = NULL;
    CliLvmGroup *group = cli_lvm_group_read(change->pool, change->device, &cause);
    if (!group)
        return fail(change, cause, error);
    cli_lvm_group_free(change->group);
    change->group = group;
    change->dirty = FALSE;
    return TRUE;
}

gboolean cli_lvm_change_run(CliLvmChange *change, const char *const *words, GError **error)
{
    g_autoptr(GError) cause = NULL;
    g_autofree char *out =
        io_lvm_run((const char *const *)change->turn->before, change->pool, change->device, words, &cause);
    change->dirty = TRUE;
    change->hangs |= g_error_matches(cause, G_IO_ERROR, G_IO_ERROR_TIMED_OUT);
    return out || fail(change, cause, error);
}

gboolean cli_lvm_change_remove(CliLvmChange *change, const char *volume, GError **error)
{
    g_autofree char *name = g_strconcat(change->group->name, "/", volume, NULL);
    return cli_lvm_change_run(change, (const char *const[]){"lvremove", "--yes", name, NULL}, error);
}

void cli_lvm_change_warn(const char *title, const CliLvmGroup *group, guint64 expected)
{
    if (!expected || expected == group->version)
        return;
    g_autofree char *warning =
        g_strdup_printf("the volume group %s was changed outside hactl (its metadata has the "
                        "version %" G_GUINT64_FORMAT " instead of %" G_GUINT64_FORMAT
                        "), which can give two volumes the same space; change it only with hactl",
            group->name, group->version, expected);
    cli_error_warn(title, warning);
}

static gboolean check_group(const CliLvmChange *change, const char *id, GError **error)
{
    g_autofree char *name = g_strconcat(HA_LVM_GROUP, change->pool, NULL);
    if (g_strcmp0(change->group->uuid, id) == 0 && g_str_equal(change->group->name, name))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: %s does not hold the volume group %s that was added as the pool %s; check which LUN this host has there",
        change->title, change->device, name, change->pool);
    return FALSE;
}

static gboolean remove_abandoned(CliLvmChange *change, GError **error)
{
    for (guint i = 0; i < change->group->volumes->len; i++) {
        const CliLvmVolume *volume = change->group->volumes->pdata[i];
        if (cli_lvm_hosts_abandoned(change->hosts, volume->name) && !cli_lvm_change_remove(change, volume->name, error))
            return FALSE;
    }
    return !change->dirty || cli_lvm_change_read(change, error);
}

/* ---- beginning and end ---- */

static gboolean take_stock(CliLvmChange *change, const char *id, GError **error)
{
    if (!check_group(change, id, error)) {
        g_clear_pointer(&change->group, cli_lvm_group_free); /* its version is not the pool's */
        return FALSE;
    }
    cli_lvm_change_warn(change->title, change->group, change->expected);
    return remove_abandoned(change, error);
}

CliLvmChange *cli_lvm_change_begin(
    const char *title, const char *pool, const char *device, const char *id, GError **error)
{
    CliLvmChange *change = g_new0(CliLvmChange, 1);
    change->title = g_strdup(title);
    change->pool = g_strdup(pool);
    change->device = g_strdup(device);
    if (cli_setup_root(title, error) && lock(change, error) && cli_lvm_change_read(change, error) &&
        (!id || take_stock(change, id, error)))
        return change;
    cli_lvm_change_end(change);
    return NULL;
}

static guint64 version_after(CliLvmChange *change)
{
    if (change->dirty && !cli_lvm_change_read(change, NULL))
        return 0; /* the next change is then not compared */
    return change->group ? change->group->version : change->expected;
}

static void unlock(CliLvmChange *change)
{
    g_autofree char *value = cli_lvm_mark_free(version_after(change));
    g_autoptr(GError) error = NULL;
    gboolean swapped;
    if (!cli_lvm_mark_swap(change->pool, change->mark, value, &swapped, &error))
        cli_error_warn(change->title, error->message);
}

void cli_lvm_change_end(CliLvmChange *change)
{
    if (!change)
        return;
    /* The write of an LVM process that timed out may still arrive. The mark stays until that process has ended. */
    if (change->mark && !change->hangs)
        unlock(change);
    cli_lvm_turn_free(change->turn);
    cli_lvm_hosts_free(change->hosts);
    cli_lvm_group_free(change->group);
    g_free(change->title);
    g_free(change->pool);
    g_free(change->device);
    g_free(change->mark);
    g_free(change);
}
