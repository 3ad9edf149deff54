/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_libvirt.h"

#include <string.h>

#include "agent/core/util/ha_vm_name.h"
#include "agent/migrate/mig_moving.h"
#include "agent/setup/su_cluster.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_pki.h"
#include "agent/setup/su_service.h"

#define QEMU_CONF "/etc/libvirt/qemu.conf"
#define REST_S 300 /* for so long VMs may take to arrive */
#define SYSTEMCTL(error, ...)                                                                                          \
    su_host_run((const char *[]){"systemctl", __VA_ARGS__, NULL}, IO_RUN_NO_TIMEOUT, NULL, error)

/* @ret_changed: (transfer full) qemu.conf with the certificates' names; NULL when it has them. */
static gboolean name_certificates(char **ret_changed, GError **error)
{
    g_autoptr(GError) failed = NULL;
    g_autofree char *text = su_host_read(QEMU_CONF, &failed);
    if (failed) {
        g_propagate_error(error, g_steal_pointer(&failed));
        return FALSE;
    }
    *ret_changed = su_pki_qemu_conf(text ? text : "");
    return TRUE;
}

/* Before anything is changed, so that the command can be typed once more. */
static gboolean await_rest(GError **error)
{
    g_autofree char *vm = mig_moving("qemu:///system");
    for (guint waited_s = 0; vm; waited_s++) {
        if (waited_s == REST_S) {
            g_autofree char *typed = ha_vm_name_typed(vm);
            g_set_error(error, SU_ERROR, SU_ERROR_HOST,
                "libvirt must be restarted on this host, but %s is migrating, and a restart could leave it running on "
                "both hosts. Wait until the migration has ended (see 'hactl vm show %s'), then run this command again",
                vm, typed);
            return FALSE;
        }
        g_usleep(G_USEC_PER_SEC);
        g_free(vm);
        vm = mig_moving("qemu:///system");
    }
    return TRUE;
}

/* systemd starts no socket of a service that runs, and an open one would wake it at once: all are stopped first. */
static gboolean restart(const char *daemon, GError **error)
{
    g_autofree char *service = g_strconcat(daemon, ".service", NULL), *socket = g_strconcat(daemon, ".socket", NULL);
    g_autofree char *tls = g_strconcat(daemon, "-tls.socket", NULL);
    gboolean served = SYSTEMCTL(error, "stop", socket, service) && su_service_start(tls, error);
    return SYSTEMCTL(served ? error : NULL, "start", socket, service) && served; /* in any case: VMs need it */
}

/* A daemon that runs takes new certificates without a restart. */
static gboolean reload(const char *daemon)
{
    g_autofree char *uri = g_strconcat(daemon, ":///system", NULL);
    const char *argv[] = {"virt-admin", "--connect", uri, "server-update-tls", daemon, NULL};
    return su_host_run(argv, IO_RUN_QUICK_MS, NULL, NULL);
}

/* Has libvirt a daemon for each kind of thing? virtqemud reads qemu.conf then. */
static gboolean is_parted(void)
{
    return !su_service_is("enabled", "libvirtd.socket") && su_service_is("enabled", "virtqemud.socket");
}

static const char *who_listens(gboolean parted)
{
    return parted ? "virtproxyd" : "libvirtd";
}

static gboolean restart_well(const char *daemon, GError **error)
{
    if (restart(daemon, error))
        return TRUE;
    g_prefix_error(error,
        "%s is not listening for connections from the other hosts; see 'journalctl -u %s' for the cause of this "
        "error: ",
        daemon, daemon);
    return FALSE;
}

gboolean su_libvirt_serve(gboolean *ret_restarted, GError **error)
{
    g_autofree char *conf = NULL;
    gboolean parted = is_parted();
    const char *daemon = who_listens(parted);
    g_autofree char *tls = g_strconcat(daemon, "-tls.socket", NULL);
    if (!name_certificates(&conf, error))
        return FALSE;
    gboolean restarted = (conf && !parted) || !su_service_is("active", tls) || !reload(daemon);
    if ((restarted || conf) && !await_rest(error))
        return FALSE;
    if (conf && !su_host_write(QEMU_CONF, conf, strlen(conf), 0644, error))
        return FALSE;
    if (parted && conf && !SYSTEMCTL(error, "try-restart", "virtqemud.service"))
        return FALSE;
    *ret_restarted = restarted;
    return !restarted || restart_well(daemon, error);
}

gboolean su_libvirt_listens(void)
{
    g_autofree char *tls = g_strconcat(who_listens(is_parted()), "-tls.socket", NULL);
    return !su_service_is("enabled", tls) || su_service_is("active", tls);
}

gboolean su_libvirt_reload(void)
{
    const char *daemon = who_listens(is_parted());
    g_autofree char *service = g_strconcat(daemon, ".service", NULL), *tls = g_strconcat(daemon, "-tls.socket", NULL);
    return !su_service_is("enabled", tls) || !su_service_is("active", service) || reload(daemon);
}

gboolean su_libvirt_open(GError **error)
{
    return await_rest(error) && restart_well(who_listens(is_parted()), error);
}

gboolean su_libvirt_close(GError **error)
{
    g_autofree char *tls = g_strconcat(who_listens(is_parted()), "-tls.socket", NULL);
    return !su_service_is("active", tls) || SYSTEMCTL(error, "stop", tls);
}

gboolean su_libvirt_refresh(GError **error)
{
    const char *daemon = who_listens(is_parted());
    g_autofree char *tls = g_strconcat(daemon, "-tls.socket", NULL);
    /* Without the socket the daemon may listen by itself (--listen). If it does not, the reload fails, harmlessly. */
    if (reload(daemon) || (!su_service_is("enabled", tls) && !su_service_is("active", tls)))
        return TRUE;
    return su_libvirt_open(error);
}

gboolean su_libvirt_disable(GError **error)
{
    g_autofree char *tls = g_strconcat(who_listens(is_parted()), "-tls.socket", NULL);
    return SYSTEMCTL(error, "disable", "--now", "--quiet", tls);
}

gboolean su_libvirt_restart(GError **error)
{
    g_autofree char *service = g_strconcat(who_listens(is_parted()), ".service", NULL);
    return await_rest(error) && SYSTEMCTL(error, "try-restart", service);
}
