/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_leave.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/io/libvirt/io_secret.h"
#include "agent/ops/setup/cli_server.h"
#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/setup/su_forget.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_libvirt.h"
#include "agent/setup/su_pki_file.h"
#include "agent/setup/su_service.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>

#define LEFT SU_CONF_PATH ".left"

static gboolean end_services(const char *const *units, GError **error)
{
    if (!su_service_stop(units, error))
        return FALSE;
    for (guint i = 0; units[i]; i++) {
        const char *const argv[] = {"systemctl", "disable", "--quiet", units[i], NULL};
        su_host_run(argv, IO_RUN_NO_TIMEOUT, NULL, NULL); /* one that is not installed is not enabled */
    }
    return TRUE;
}

static gboolean delete_ceph_keys(GError **error)
{
    g_autoptr(GDir) directory = g_dir_open(HA_RBD_CONF_DIR, 0, NULL);
    gboolean ok = TRUE;
    for (const char *file = NULL; directory && (file = g_dir_read_name(directory));) {
        g_autofree char *path = g_build_filename(HA_RBD_CONF_DIR, file, NULL), *pool = ha_rbd_name_of_conf(path);
        g_autofree char *usage = pool ? g_strconcat(HA_RBD_STEM, pool, NULL) : NULL;
        GError **first = ok ? error : NULL;
        ok &= !pool || (io_secret_store_ceph(usage, NULL, NULL, first) && su_pki_file_delete("", path, first));
    }
    return ok;
}

static gboolean delete_secrets(GError **error)
{
    g_autoptr(GPtrArray) kept = g_ptr_array_new_with_free_func(g_free);
    gboolean ok = su_forget_cluster("", kept, error);
    ok &= su_pki_file_delete("", SU_KEY_PATH, ok ? error : NULL);
    if (ok)
        printf("deleted: the cluster's keys and certificates, its fence passwords, and Pacemaker's configuration\n");
    for (guint i = 0; i < kept->len; i++)
        printf("warning: the fence password file %s was kept, because it is not a local file in /etc/hactl; delete it "
               "if nothing else uses it\n",
            (const char *)kept->pdata[i]);
    return ok;
}

static gboolean put_conf_aside(GError **error)
{
    if (g_rename(SU_CONF_PATH, LEFT) == 0 || errno == ENOENT)
        return TRUE;
    g_set_error(
        error, SU_ERROR, SU_ERROR_HOST, "cannot rename " SU_CONF_PATH ": %s; move it away yourself", g_strerror(errno));
    return FALSE;
}

/* The secrets go before corosync stops: `hactl node remove` ends soon afterwards, and the admin may cut the power. */
gboolean cli_leave(GError **error)
{
    static const char *const managers[] = {"hactld.service", "pacemaker.service", NULL};
    static const char *const membership[] = {"hactl-qdiskd.service", "corosync.service", NULL};
    gboolean tls = su_service_has_systemd() && su_forget_ends_tls("");
    if (!end_services(managers, error))
        return FALSE;
    gboolean ok = delete_ceph_keys(error); /* while libvirt still answers */
    ok &= !tls || su_libvirt_disable(ok ? error : NULL);
    ok &= delete_secrets(ok ? error : NULL);
    gboolean stopped = end_services(membership, ok ? error : NULL);
    ok &= stopped;
    ok &= stopped && cli_server_leave(ok ? error : NULL);
    ok &= stopped && cli_watchdog_host_leave(ok ? error : NULL);
    ok &= stopped && put_conf_aside(ok ? error : NULL);
    ok &= !tls || su_libvirt_restart(ok ? error : NULL);
    if (ok)
        printf("this host has left its cluster; its corosync.conf is kept as " LEFT "\n");
    return ok;
}
