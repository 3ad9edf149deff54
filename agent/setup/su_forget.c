/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_forget.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/core/model/ha_fence_device.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_pki_file.h"

#define QEMU_CONF "/etc/libvirt/qemu.conf"
#define PACEMAKER_DIR "/var/lib/pacemaker"

/* ---- certificates ---- */

static gboolean is_made_by_hactl(const char *root, const char *cert_path)
{
    g_autofree char *cert = su_pki_file_read(root, cert_path, NULL);
    g_autofree char *issuer = su_cert_issuer(cert);
    SuPkiOwner owner = su_pki_owner(root);
    return issuer ? owner != SU_PKI_OWNER_ADMIN && su_pki_is_hactls(cert) : owner == SU_PKI_OWNER_HACTL;
}

gboolean su_forget_ends_tls(const char *root)
{
    return is_made_by_hactl(root, SU_PKI_SERVER_CERT);
}

static gboolean delete_pair(const char *root, const char *cert, const char *key, GError **error)
{
    return !is_made_by_hactl(root, cert) ||
           (su_pki_file_delete(root, key, error) && su_pki_file_delete(root, cert, error));
}

static gboolean distrust(const char *root, GError **error)
{
    SuPkiOwner owner = su_pki_owner(root);
    if (owner != SU_PKI_OWNER_BOTH)
        return owner != SU_PKI_OWNER_HACTL || su_pki_file_delete(root, SU_PKI_LIBVIRT_CA, error);
    g_autofree char *text = su_pki_file_read(root, SU_PKI_LIBVIRT_CA, NULL);
    g_auto(GStrv) certs = su_cert_split(text);
    g_autoptr(GString) rest = g_string_new(NULL);
    for (guint i = 0; certs[i]; i++)
        if (!su_pki_is_own_authority(root, certs[i]))
            g_string_append(rest, certs[i]);
    return su_pki_file_write(root, SU_PKI_LIBVIRT_CA, rest->str, -1, 0644, 0, error);
}

/* The authorities go last, because they tell which files are hactl's. QEMU's directory stays: libvirt does not start
 * without it while qemu.conf names it. */
gboolean su_forget_certificates(const char *root, GError **error)
{
    static const char *const files[] = {SU_PKI_MEMORY_CLIENT_CERT, SU_PKI_MEMORY_CLIENT_KEY, SU_PKI_MEMORY_SERVER_CERT,
        SU_PKI_MEMORY_SERVER_KEY, SU_PKI_MEMORY_CA, SU_PKI_MEMORY_DH, SU_PKI_PATH, SU_PKI_REPLACEMENT};
    g_auto(SuPkiLock) lock = su_pki_file_lock(root);
    gboolean ok = delete_pair(root, SU_PKI_SERVER_CERT, SU_PKI_SERVER_KEY, error) &&
                  delete_pair(root, SU_PKI_CLIENT_CERT, SU_PKI_CLIENT_KEY, error) && distrust(root, error);
    for (guint i = 0; i < G_N_ELEMENTS(files); i++)
        ok &= su_pki_file_delete(root, files[i], ok ? error : NULL);
    return ok;
}

gboolean su_forget_other_than(const char *root, const SuPki *pki, GError **error)
{
    g_autoptr(SuPki) own = su_pki_load(root, NULL);
    gboolean other = own ? strcmp(own->libvirt->key, pki->libvirt->key) != 0
                         : su_pki_owner(root) == SU_PKI_OWNER_HACTL && su_pki_foreign(root, pki);
    return !(other || su_pki_replacing(root)) || su_forget_certificates(root, error);
}

static gboolean restore_qemu_conf(const char *root, GError **error)
{
    g_autofree char *whole = g_strconcat(root, QEMU_CONF, NULL);
    g_autofree char *text = su_pki_file_read(root, QEMU_CONF, NULL);
    g_autofree char *without = text ? su_pki_qemu_conf_without(text) : NULL;
    GStatBuf about;
    return !without || su_pki_file_write(root, QEMU_CONF, without, -1,
                           g_stat(whole, &about) == 0 ? (int)(about.st_mode & 0777) : 0600, 0, error);
}

/* ---- fence passwords ---- */

typedef struct {
    gboolean in_device; /* of hactl's */
    GPtrArray *paths;
} Passwords;

static const char *attribute(const char **names, const char **values, const char *name)
{
    for (guint i = 0; names[i]; i++)
        if (strcmp(names[i], name) == 0)
            return values[i];
    return "";
}

/* `hactl fence add ... password=@FILE` writes password_script="cat FILE", possibly with quotes. */
static void see_element(GMarkupParseContext *context, const char *element, const char **names, const char **values,
    gpointer data, GError **error)
{
    Passwords *passwords = data;
    g_auto(GStrv) argv = NULL;
    int argc = 0;
    if (strcmp(element, "primitive") == 0)
        passwords->in_device = g_str_has_prefix(attribute(names, values, "id"), HA_FENCE_PREFIX);
    else if (passwords->in_device && g_str_has_suffix(attribute(names, values, "name"), "_script") &&
             g_shell_parse_argv(attribute(names, values, "value"), &argc, &argv, NULL) && argc == 2 &&
             strcmp(argv[0], "cat") == 0 && g_path_is_absolute(argv[1]) &&
             !g_ptr_array_find_with_equal_func(passwords->paths, argv[1], g_str_equal, NULL))
        g_ptr_array_add(passwords->paths, g_strdup(argv[1]));
}

/* Not through a symbolic link or a mount, which could lead to storage that the other hosts use. */
static gboolean is_in_own_directory(const char *root, const char *path)
{
    g_autofree char *etc = g_strconcat(root, "/etc", NULL), *whole = g_strconcat(root, path, NULL);
    g_autofree char *real_etc = realpath(etc, NULL), *real = realpath(whole, NULL);
    g_autofree char *own = real_etc ? g_strconcat(real_etc, "/hactl/", NULL) : NULL;
    g_autofree char *dir = real ? g_path_get_dirname(real) : NULL;
    GStatBuf of_etc, of_dir;
    return own && dir && g_str_has_prefix(path, "/etc/hactl/") && g_str_has_prefix(real, own) &&
           g_stat(etc, &of_etc) == 0 && g_stat(dir, &of_dir) == 0 && of_etc.st_dev == of_dir.st_dev;
}

static gboolean delete_passwords(const char *root, GPtrArray *kept, GError **error)
{
    static const GMarkupParser parser = {.start_element = see_element};
    g_autofree char *cib = su_pki_file_read(root, SU_CIB_DIR "/cib.xml", NULL);
    g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func(g_free);
    Passwords passwords = {.paths = paths};
    g_autoptr(GMarkupParseContext) context = g_markup_parse_context_new(&parser, 0, &passwords, NULL);
    gboolean ok = !cib || g_markup_parse_context_parse(context, cib, -1, error);
    if (!ok)
        g_prefix_error(error, "cannot find the fence password files in " SU_CIB_DIR "/cib.xml: ");
    for (guint i = 0; i < paths->len; i++) {
        if (is_in_own_directory(root, paths->pdata[i]))
            ok &= su_pki_file_delete(root, paths->pdata[i], ok ? error : NULL);
        else if (su_pki_file_exists(root, paths->pdata[i]))
            g_ptr_array_add(kept, g_strdup(paths->pdata[i]));
    }
    return ok;
}

/* ---- Pacemaker's files ---- */

/* Returns: (transfer full) the paths, without @root, of the entries whose names begin with @prefix. */
static GStrv list(const char *root, const char *path, const char *prefix)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    g_autoptr(GDir) dir = g_dir_open(whole, 0, NULL);
    g_autoptr(GStrvBuilder) paths = g_strv_builder_new();
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *entry = g_build_filename(path, name, NULL);
        if (g_str_has_prefix(name, prefix))
            g_strv_builder_add(paths, entry);
    }
    return g_strv_builder_end(paths);
}

static gboolean delete_files(const char *root, const char *path, const char *prefix, GError **error)
{
    g_auto(GStrv) files = list(root, path, prefix);
    gboolean ok = TRUE;
    for (guint i = 0; files[i]; i++)
        ok &= su_pki_file_delete(root, files[i], ok ? error : NULL);
    return ok;
}

static gboolean delete_directory(const char *root, const char *path, GError **error)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    if (!delete_files(root, path, "", error))
        return FALSE;
    if (g_rmdir(whole) == 0)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST, "cannot delete %s: %s; delete it yourself", whole, g_strerror(errno));
    return FALSE;
}

/* The CIB can hold fence passwords, and each of the scheduler's inputs is a copy of it. A CIB that was put aside stays
 * if it is from a cluster that hactl never managed. */
static gboolean delete_cib(const char *root, GError **error)
{
    g_auto(GStrv) copies = list(root, PACEMAKER_DIR, "cib.before-hactl");
    g_auto(GStrv) secrets = list(root, PACEMAKER_DIR "/lrm/secrets", HA_FENCE_PREFIX);
    gboolean ok = delete_files(root, SU_CIB_DIR, "cib", error);
    ok &= delete_files(root, SU_CIB_DIR, "shadow.", ok ? error : NULL);
    ok &= delete_files(root, PACEMAKER_DIR "/pengine", "pe-", ok ? error : NULL);
    for (guint i = 0; copies[i]; i++) {
        g_autofree char *path = g_build_filename(copies[i], "cib.xml", NULL);
        g_autofree char *cib = su_pki_file_read(root, path, NULL);
        if (cib && strstr(cib, "\"hactl-"))
            ok &= delete_directory(root, copies[i], ok ? error : NULL);
    }
    for (guint i = 0; secrets[i]; i++)
        ok &= delete_directory(root, secrets[i], ok ? error : NULL);
    return ok;
}

gboolean su_forget_cluster(const char *root, GPtrArray *kept, GError **error)
{
    gboolean ok = su_forget_certificates(root, error);
    ok &= delete_passwords(root, kept, ok ? error : NULL);
    ok &= delete_cib(root, ok ? error : NULL);
    ok &= restore_qemu_conf(root, ok ? error : NULL);
    return ok;
}
