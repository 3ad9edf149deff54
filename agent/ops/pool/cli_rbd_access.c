/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_rbd_access.h"

#include "agent/cli/cli_error.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/util/ha_decode.h"
#include "agent/image/io_rbd.h"
#include "agent/io/libvirt/io_secret.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>

#define FILE_BYTES_MAX (1U << 20)
#define SETTINGS_BYTES_MAX 16384U
#define CLIENT "client."
#define REFUSE(error, ...) (g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, __VA_ARGS__), FALSE)

void cli_rbd_access_free(CliRbdAccess *access)
{
    if (!access)
        return;
    g_free(access->settings);
    g_free(access->user);
    g_free(access->key);
    g_free(access);
}

/* ---- Ceph's files ---- */

/* Returns: (transfer full) GStrv: section, name and value of each setting. Ceph reads "mon host" as "mon_host". */
static GPtrArray *read_settings(const char *text)
{
    GPtrArray *settings = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev);
    g_autoptr(GString) joined = g_string_new(text);
    g_string_replace(joined, "\r\n", "\n", 0);
    g_string_replace(joined, "\\\n", "", 0);
    g_auto(GStrv) lines = g_strsplit_set(joined->str, "\r\n", -1);
    const char *section = "global";
    for (char **each = lines; *each; each++) {
        char *line = g_strstrip(*each), *end = strchr(line, *line == '[' ? ']' : '=');
        if (!end || *line == '#' || *line == ';')
            continue;
        *end = '\0';
        if (*line == '[') {
            section = g_strstrip(line + 1);
            continue;
        }
        const char *setting[] = {section, g_strdelimit(g_strchomp(line), " \t-", '_'), g_strchug(end + 1), NULL};
        g_ptr_array_add(settings, g_strdupv((char **)setting));
    }
    return settings;
}

static gboolean matches(const char *pattern, const char *text)
{
    return g_regex_match_simple(pattern, text, G_REGEX_DOLLAR_ENDONLY, 0);
}

gboolean cli_rbd_access_take_keyring(CliRbdAccess *access, const char *text, const char *file, GError **error)
{
    g_autoptr(GPtrArray) settings = read_settings(text);
    char **found = NULL;
    for (guint i = 0; i < settings->len; i++) {
        char **setting = settings->pdata[i];
        if (!g_str_has_prefix(setting[0], CLIENT) || !g_str_equal(setting[1], "key"))
            continue;
        if (found && !g_str_equal(found[0], setting[0]))
            return REFUSE(error,
                "%s has the keys of several clients; save only that of the VMs' client with 'ceph auth get "
                "client.libvirt -o FILE'",
                file);
        found = setting;
    }
    if (!found)
        return REFUSE(error,
            "%s is not the keyring of a Ceph client; save one with 'ceph auth get client.libvirt -o FILE'", file);
    char *key = found[2] + strspn(found[2], "\"'");
    key[strcspn(key, "\"' \t#;")] = '\0';
    if (!matches("^client\\.[A-Za-z0-9][A-Za-z0-9._-]{0,99}$", found[0]))
        return REFUSE(error,
            "the client's name in %s has other characters than letters, digits and ._-; use another client", file);
    if (!matches("^(?=.{16,200}$)([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$", key))
        return REFUSE(
            error, "the key in %s is damaged; save the keyring again with 'ceph auth get %s -o FILE'", file, found[0]);
    access->user = g_strdup(found[0] + strlen(CLIENT));
    access->key = g_strdup(key);
    return TRUE;
}

/* The more specific section wins, and within one the last line. */
gboolean cli_rbd_access_take_conf(CliRbdAccess *access, const char *text, const char *file, GError **error)
{
    g_autoptr(GPtrArray) settings = read_settings(text);
    g_autofree char *own = g_strconcat(CLIENT, access->user, NULL);
    const char *const sections[] = {own, "client", "global"};
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GString) kept = g_string_new(NULL);
    for (gsize k = 0; k < G_N_ELEMENTS(sections); k++)
        for (guint i = settings->len; i-- > 0;) {
            char **setting = settings->pdata[i];
            if (!g_str_equal(setting[0], sections[k]) || !*setting[2] ||
                !matches("^(fsid|mon_host|mon_dns_srv_name|(auth|cephx|ms|rbd)_\\w+)$", setting[1]) ||
                !g_hash_table_add(seen, setting[1]))
                continue;
            g_autofree char *line = g_strconcat(setting[1], " = ", setting[2], "\n", NULL);
            g_string_prepend(kept, line);
        }
    if (!g_hash_table_contains(seen, "mon_host") && !g_hash_table_contains(seen, "mon_dns_srv_name"))
        return REFUSE(
            error, "%s has no mon_host; use the file that 'ceph config generate-minimal-conf' prints instead", file);
    if (kept->len > SETTINGS_BYTES_MAX)
        return REFUSE(error,
            "%s has more than %u bytes of client settings; use the file that 'ceph config "
            "generate-minimal-conf' prints instead",
            file, SETTINGS_BYTES_MAX);
    access->settings = g_string_free(g_steal_pointer(&kept), FALSE);
    return TRUE;
}

/* It may be a pipe. Returns: (transfer full) UTF-8; Ceph allows other bytes in comments. */
static char *read_text(const char *path, const char *option, GError **error)
{
    g_autofree char *data = g_malloc(FILE_BYTES_MAX + 1), *shown = g_filename_display_name(path);
    FILE *file = fopen(path, "re");
    gsize len = file ? fread(data, 1, FILE_BYTES_MAX + 1, file) : 0;
    int failure = !file || ferror(file) ? errno : len > FILE_BYTES_MAX ? EFBIG : 0;
    if (file)
        (void)fclose(file); /* it was only read */
    if (failure) {
        (void)REFUSE(error, "cannot read %s: %s; name the right file with %s", shown, g_strerror(failure), option);
        return NULL;
    }
    g_autofree char *decoded = ha_decode(data, len, &len);
    return g_utf8_make_valid(decoded, (gssize)len);
}

typedef gboolean (*Take)(CliRbdAccess *access, const char *text, const char *file, GError **error);

static gboolean take_file(CliRbdAccess *access, Take take, const char *path, const char *option, GError **error)
{
    g_autofree char *text = read_text(path, option, error), *shown = g_filename_display_name(path);
    return text && take(access, text, shown, error);
}

CliRbdAccess *cli_rbd_access_read(const char *conf, const char *keyring, const CliRbdAccess *present, GError **error)
{
    g_autoptr(CliRbdAccess) access = g_new0(CliRbdAccess, 1);
    if (present && !keyring)
        *access = (CliRbdAccess){.user = g_strdup(present->user), .key = g_strdup(present->key)};
    else if (!take_file(
                 access, cli_rbd_access_take_keyring, keyring ? keyring : CLI_RBD_KEYRING_DEFAULT, "--keyring", error))
        return NULL;
    if (present && !conf)
        access->settings = g_strdup(present->settings);
    else if (!take_file(access, cli_rbd_access_take_conf, conf ? conf : CLI_RBD_CONF_DEFAULT, "--conf", error))
        return NULL;
    return g_steal_pointer(&access);
}

/* ---- between hosts ---- */

char *cli_rbd_access_format(const CliRbdAccess *access)
{
    return g_strdup_printf("[global]\n%s[" CLIENT "%s]\nkey = %s\n", access->settings, access->user, access->key);
}

CliRbdAccess *cli_rbd_access_parse(const char *text, GError **error)
{
    const char *name = "the other host's answer";
    g_autoptr(CliRbdAccess) access = g_new0(CliRbdAccess, 1);
    return cli_rbd_access_take_keyring(access, text, name, error) && cli_rbd_access_take_conf(access, text, name, error)
               ? g_steal_pointer(&access)
               : NULL;
}

/* ---- on this host ---- */

char *cli_rbd_access_conf(const CliRbdAccess *access, const HaPoolSpec *pool)
{
    return g_strdup_printf("# Written by hactl. To change it on all hosts, repeat 'hactl pool add %s' with --conf.\n"
                           "[global]\n%s\n[" IO_RBD_SECTION "]\nuser = %s\nsecret = %s\n",
        pool->name, access->settings, access->user, pool->id ? pool->id : "none");
}

CliRbdAccess *cli_rbd_access_stored(const HaPoolSpec *pool)
{
    g_autoptr(IoRbd) rbd = io_rbd_of_path(pool->path, NULL);
    g_autoptr(CliRbdAccess) access = g_new0(CliRbdAccess, 1);
    if (!rbd || g_strcmp0(rbd->id, pool->id) != 0 || !g_file_get_contents(rbd->key_file, &access->key, NULL, NULL))
        return NULL;
    access->user = g_strdup(rbd->user);
    return take_file(access, cli_rbd_access_take_conf, rbd->conf, "--conf", NULL) ? g_steal_pointer(&access) : NULL;
}

static gboolean fail_file(const char *what, const char *path, const char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot %s %s: %s; check the host's file system", what, path, why);
    return FALSE;
}

/* QEMU's user reads the file, whatever root's umask is. */
static gboolean write_conf(const char *path, const char *text, GError **error)
{
    g_autoptr(GError) why = NULL;
    if (g_mkdir(HA_RBD_CONF_DIR, 0755) == 0 && g_chmod(HA_RBD_CONF_DIR, 0755) != 0)
        return fail_file("set the mode of", HA_RBD_CONF_DIR, g_strerror(errno), error);
    if (!g_file_set_contents_full(
            path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0644, &why))
        return fail_file("write", path, why->message, error);
    return g_chmod(path, 0644) == 0 || fail_file("set the mode of", path, g_strerror(errno), error);
}

static gboolean fail_libvirt(const GError *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s; run 'systemctl status libvirtd' on that host", why->message);
    return FALSE;
}

/* The file comes last: it says that the secret is this pool's. */
gboolean cli_rbd_access_store(const CliRbdAccess *access, const HaPoolSpec *pool, GError **error)
{
    g_autofree char *usage = g_strconcat(HA_RBD_STEM, pool->name, NULL), *path = ha_rbd_conf(pool->name);
    g_autofree char *text = cli_rbd_access_conf(access, pool);
    g_autoptr(GError) why = NULL;
    return io_secret_store_ceph(usage, pool->id, access->key, &why) ? write_conf(path, text, error)
                                                                    : fail_libvirt(why, error);
}

gboolean cli_rbd_access_delete(const char *name, GError **error)
{
    g_autofree char *usage = g_strconcat(HA_RBD_STEM, name, NULL), *path = ha_rbd_conf(name);
    g_autoptr(GError) why = NULL;
    if (!io_secret_store_ceph(usage, NULL, NULL, &why))
        return fail_libvirt(why, error);
    return g_unlink(path) == 0 || errno == ENOENT || fail_file("remove", path, g_strerror(errno), error);
}
