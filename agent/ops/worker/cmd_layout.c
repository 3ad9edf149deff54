/* SPDX-License-Identifier: GPL-2.0-or-later */
/* __layout and __leave: what hactld has done on its host when a host comes or goes. Not for admins. */
#include "agent/cli/line/cli_verb.h"

#include "agent/ops/setup/cli_leave.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/setup/su_corosync.h"
#include "agent/setup/su_layout.h"
#include "agent/setup/su_members.h"
#include "agent/setup/su_service.h"

#include <stdio.h>
#include <string.h>

#define CONF_BYTES_MAX (256u * 1024u)
#define DISK_UNIT "hactl-qdiskd.service"

static gboolean refuse(const char *why, GError **error)
{
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "cannot apply the new corosync.conf on this host: %s", why);
    return FALSE;
}

/* It came over the group, from a member: what can't be meant is refused all the same. */
static gboolean check(const char *old, const char *conf, GError **error)
{
    g_autoptr(SuMembers) before = su_members_of_conf(old), after = su_members_of_conf(conf);
    g_autofree char *host = su_host_name();
    if (g_strcmp0(before->cluster, after->cluster) != 0)
        return refuse("it belongs to another cluster", error);
    if (su_members_find(before, host) && !su_members_find(after, host))
        return refuse("it does not list this host, which must leave the cluster instead", error);
    if (su_layout_version(conf) <= su_layout_version(old))
        return refuse("the current file differs and has the same or a higher version; check whether another change was "
                      "made in the meantime",
            error);
    return TRUE;
}

/* A disk that no longer votes: its daemon ends before corosync forgets it (docs/failover.md). */
static gboolean end_disk(const char *old, const char *conf, GError **error)
{
    static const char *const argv[] = {"systemctl", "disable", "--now", "--quiet", DISK_UNIT, NULL};
    g_autofree char *before = su_layout_device(old), *after = su_layout_device(conf);
    if (g_strcmp0(before, after) == 0 || g_strcmp0(before, "hactl") != 0 || !su_service_has_systemd())
        return TRUE;
    return su_host_run(argv, IO_RUN_NO_TIMEOUT, NULL, error);
}

static gboolean take(const char *conf, GError **error)
{
    g_autofree char *old = su_host_read(SU_CONF_PATH, error);
    if (!old)
        return *error ? FALSE : refuse(SU_CONF_PATH " does not exist", error);
    g_autofree char *has = su_layout_digest(old), *wanted = su_layout_digest(conf);
    if (strcmp(has, wanted) == 0)
        return TRUE;
    if (!check(old, conf, error) || !su_corosync_test(conf, FALSE, error) || !end_disk(old, conf, error) ||
        !su_host_write(SU_CONF_PATH, conf, strlen(conf), 0644, error))
        return FALSE;
    printf("corosync.conf: version %" G_GUINT64_FORMAT " applied\n", su_layout_version(conf));
    return TRUE;
}

gboolean cli_task_corosync_test(const char *input, GString *output G_GNUC_UNUSED, GError **error)
{
    return su_corosync_test(input, FALSE, error);
}

static CliExit cmd_layout(CliRun *run G_GNUC_UNUSED, GError **error)
{
    g_autofree char *conf = g_malloc0(CONF_BYTES_MAX + 1);
    if (!cli_setup_root("__layout", error))
        return CLI_EXIT_PERMISSION;
    gsize len = fread(conf, 1, CONF_BYTES_MAX, stdin);
    if (len == 0 || len == CONF_BYTES_MAX)
        refuse("it is empty or too large", error);
    return !*error && take(conf, error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

static CliExit cmd_leave(CliRun *run G_GNUC_UNUSED, GError **error)
{
    if (!cli_setup_root("__leave", error))
        return CLI_EXIT_PERMISSION;
    return cli_leave(error) ? CLI_EXIT_DONE : cli_setup_exit(error);
}

const CliVerb cmd_verb_internal_layout = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "__layout",
    .arguments = "",
    .run = cmd_layout,
};

const CliVerb cmd_verb_internal_leave = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "__leave",
    .arguments = "",
    .run = cmd_leave,
};
