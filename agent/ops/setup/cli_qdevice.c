/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks that set up corosync-qdevice on a host. Their input and output are described in su_server.h. */
#include "agent/ops/setup/cli_task.h"

#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>

#include "agent/setup/su_host.h"
#include "agent/setup/su_server.h"
#include "agent/setup/su_service.h"

#define UNIT "corosync-qdevice.service"
#define DROP_IN_DIR "/etc/systemd/system/corosync-qdevice.service.d"
#define DROP_IN (DROP_IN_DIR "/hactl.conf")
#define CERTUTIL "corosync-qdevice-net-certutil"
#define DB "/etc/corosync/qdevice/net/nssdb"
#define CA_FILE "/etc/corosync/qdevice/net/hactl-ca.crt" /* both exist only during an import or export */
#define KEY_FILE (DB "/hactl.p12")
#define CONNECT_S 10
#define TOOL_MS 150000u /* the key derivation of PKCS #12 is slow by design */
#define RUN(ret_out, error, ...) su_host_run((const char *const[]){__VA_ARGS__, NULL}, TOOL_MS, ret_out, error)

static gboolean is_installed(void)
{
    g_autofree char *path = g_find_program_in_path(CERTUTIL);
    return path != NULL;
}

static void say(GString *output, const char *key, gboolean yes)
{
    g_string_append_printf(output, "%s=%s\n", key, yes ? "yes" : "no");
}

static gboolean say_sbd(GString *output, GError **error)
{
    static const char *const files[] = {"/etc/sysconfig/sbd", "/etc/default/sbd"};
    static const char *const keys[] = {"SBD_WATCHDOG_TIMEOUT", "SBD_DEVICE"};
    for (guint i = 0; i < G_N_ELEMENTS(files) && !*error; i++) {
        g_autofree char *text = su_host_read(files[i], error);
        for (guint j = 0; text && j < G_N_ELEMENTS(keys); j++) {
            g_autofree char *value = su_server_value(text, keys[j]);
            if (value)
                g_string_append_printf(output, "%s=%s\n", keys[j], value);
        }
    }
    return !*error;
}

/* @input: the server's address; without one, only "installed" and "used" are reported. */
gboolean cli_task_qdevice_inspect(const char *input, GString *output, GError **error)
{
    g_autofree char *domains = NULL;
    g_autoptr(GError) unresolved = NULL;
    say(output, "installed", is_installed());
    say(output, "used", g_file_test(DROP_IN, G_FILE_TEST_EXISTS));
    if (!*input)
        return TRUE;
    say(output, "own", su_host_is_own_address(input, NULL, NULL, &unresolved));
    if (unresolved) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot resolve %s; give the server's IP address, or add its name to /etc/hosts on every host", input);
        return FALSE;
    }
    if (!RUN(&domains, error, "virsh", "--connect", "qemu:///system", "list", "--all", "--uuid"))
        return FALSE;
    g_string_append_printf(output, "domains=%s\n", g_strdelimit(domains, "\n", ' '));
    return say_sbd(output, error);
}

/* @input: the server's address. */
gboolean cli_task_qdevice_reach(const char *input, GString *output G_GNUC_UNUSED, GError **error)
{
    g_autoptr(GSocketClient) client = g_socket_client_new();
    g_autoptr(GSocketConnectable) server = g_network_address_new(input, SU_SERVER_PORT);
    g_autoptr(GError) failed = NULL;
    g_socket_client_set_timeout(client, CONNECT_S);
    g_socket_client_set_enable_proxy(client, FALSE);
    g_autoptr(GSocketConnection) connection = g_socket_client_connect(client, server, NULL, &failed);
    if (!connection)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot reach TCP port %d of %s (%s); check that corosync-qnetd is running there, and open the port in the "
            "firewalls",
            SU_SERVER_PORT, input, failed->message);
    return connection != NULL;
}

/* ---- the certificate ---- */

static gboolean import(const char *input, const char *key, const char *option, const char *path, GError **error)
{
    g_autofree char *text = su_server_value(input, key);
    gsize len;
    g_autofree guchar *data = g_base64_decode(text, &len);
    gboolean done = g_file_set_contents_full(path, (const char *)data, (gssize)len, 0, 0600, error) &&
                    RUN(NULL, error, CERTUTIL, option, "-c", path);
    g_unlink(path);
    return done;
}

/* @input: a certificate. It replaces the one that the host has. */
gboolean cli_task_qdevice_import(const char *input, GString *output G_GNUC_UNUSED, GError **error)
{
    g_autofree char *certificate = su_server_certificate(input, error);
    return certificate && RUN(NULL, error, "rm", "-rf", DB) && RUN(NULL, error, "mkdir", "-p", "-m", "700", DB) &&
           import(certificate, "ca", "-i", CA_FILE, error) && import(certificate, "key", "-m", KEY_FILE, error);
}

gboolean cli_task_qdevice_export(const char *input G_GNUC_UNUSED, GString *output, GError **error)
{
    g_autofree char *ca = NULL, *key = NULL;
    gsize len = 0;
    gboolean done = RUN(&ca, error, "certutil", "-d", DB, "-L", "-a", "-n", "QNet CA") &&
                    RUN(NULL, error, "pk12util", "-d", DB, "-o", KEY_FILE, "-W", "", "-n", "Cluster Cert") &&
                    g_file_get_contents(KEY_FILE, &key, &len, error);
    g_unlink(KEY_FILE);
    if (!done)
        return FALSE;
    g_autofree char *ca64 = g_base64_encode((const guchar *)ca, strlen(ca));
    g_autofree char *key64 = g_base64_encode((const guchar *)key, len);
    g_string_append_printf(output, "ca=%s\nkey=%s\n", ca64, key64);
    return TRUE;
}

/* ---- the service ---- */

/* It fails until systemd gives up when its section leaves corosync.conf, and could then not be started for a while. */
static gboolean forget_failure(GError **error)
{
    return !su_service_is("failed", UNIT) || RUN(NULL, error, "systemctl", "reset-failed", UNIT);
}

/* It is restarted, because it reads its certificate and most of its settings only once. */
gboolean cli_task_qdevice_start(const char *input G_GNUC_UNUSED, GString *output G_GNUC_UNUSED, GError **error)
{
    static const char drop_in[] = "# Written by 'hactl quorum server add'.\n"
                                  "[Unit]\n"
                                  "# A host that is alone needs the server's vote until its VMs have shut down.\n"
                                  "Before=pacemaker.service\n"
                                  "[Service]\n"
                                  "OOMScoreAdjust=-1000\n";
    if (!RUN(NULL, error, "mkdir", "-p", DROP_IN_DIR) ||
        !g_file_set_contents_full(DROP_IN, drop_in, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, error))
        return FALSE;
    /* The package's unit would not come back after 'systemctl stop corosync' and 'systemctl start corosync'. */
    return RUN(NULL, error, "systemctl", "add-wants", "--quiet", "--no-reload", "corosync.service", UNIT) &&
           RUN(NULL, error, "systemctl", "daemon-reload") && forget_failure(error) &&
           RUN(NULL, error, "systemctl", "restart", UNIT);
}

gboolean cli_task_qdevice_remove(const char *input G_GNUC_UNUSED, GString *output G_GNUC_UNUSED, GError **error)
{
    if (is_installed() && !RUN(NULL, error, "systemctl", "disable", "--now", "--quiet", UNIT))
        return FALSE;
    /* A database that an admin has made by hand is kept. */
    if (!forget_failure(error) ||
        (g_file_test(DROP_IN, G_FILE_TEST_EXISTS) && !RUN(NULL, error, "rm", "-rf", DB, DROP_IN)))
        return FALSE;
    g_rmdir(DROP_IN_DIR); /* unless the admin has files there */
    return RUN(NULL, error, "systemctl", "daemon-reload");
}
