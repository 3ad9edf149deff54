/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_disk_users.h"

#include "agent/base/io_user.h"
#include "agent/base/io_xml.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_vm_defaults.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/image/io_images.h"
#include "agent/image/io_lineage.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <dirent.h>
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <string.h>

#define TASK_S 300U

typedef struct {
    const char *const *paths;
    GHashTable *users;
} Search;

static GHashTable *users_new(void)
{
    return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

static void add_user(const Search *search, const char *path, const char *user)
{
    if (!g_hash_table_contains(search->users, path))
        g_hash_table_insert(search->users, g_strdup(path), g_strdup(user));
}

/* ---- one domain ---- */

static gboolean is_same(const char *named, const char *path)
{
    if (ha_rbd_is_url(path))
        return named && ha_disk_same(named, path);
    if (!named || !g_path_is_absolute(named))
        return FALSE;
    g_autofree char *one = io_definition_path_name(named), *other = io_definition_path_name(path);
    return g_str_equal(named, path) || (one && other && io_lineage_same(one, other));
}

static gboolean is_source(const xmlNode *source, const char *path)
{
    g_autofree char *file = g_path_get_basename(path);
    g_autofree char *remote = io_xml_attr(source, "protocol") ? io_definition_disk_name(source->parent) : NULL;
    return is_same(remote, path) || is_same(io_xml_attr(source, "file"), path) ||
           is_same(io_xml_attr(source, "dev"), path) || io_xml_attr_is(source, "volume", file);
}

gboolean cli_disk_users_names(const char *xml, const char *path)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);
    for (; disk; disk = io_xml_next(disk, "disk")) {
        if (is_source(io_xml_path(disk, "mirror", "source", NULL), path))
            return TRUE;
        for (const xmlNode *image = disk; image; image = io_xml_child(image, "backingStore"))
            if (is_source(io_xml_child(image, "source"), path))
                return TRUE;
    }
    return FALSE;
}

static GPtrArray *read_bases(const char *xml, const char *user, GError **error)
{
    GPtrArray *bases = io_images_read_all(xml);
    if (!bases)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "cannot read the backing chain of %s, because its storage does not respond; run 'hactl pool check'", user);
    return bases;
}

static gboolean look_at(const Search *search, const char *xml, const char *user, GError **error)
{
    g_autoptr(GPtrArray) bases = read_bases(xml, user, error);
    if (!bases)
        return FALSE;
    for (const char *const *path = search->paths; *path; path++) {
        gboolean used = cli_disk_users_names(xml, *path);
        for (guint i = 0; !used && i < bases->len; i++)
            used = is_same(ha_disk_name(bases->pdata[i]), *path);
        if (used)
            add_user(search, *path, user);
    }
    return TRUE;
}

/* ---- a host's libvirt ---- */

static gboolean fail_libvirt(const char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "cannot list the disks of libvirt's domains: %s; run 'systemctl status libvirtd' on that host", why);
    return FALSE;
}

static gboolean look_at_domain(const Search *search, virDomainPtr domain, unsigned flags, GError **error)
{
    g_autofree char *xml = virDomainGetXMLDesc(domain, flags);
    g_autofree char *user = g_strdup_printf("the libvirt domain %s", virDomainGetName(domain));
    if (xml)
        return look_at(search, xml, user, error);
    return virGetLastErrorCode() == VIR_ERR_NO_DOMAIN || fail_libvirt(virGetLastErrorMessage(), error);
}

static gboolean look_at_libvirt(const Search *search, GError **error)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(cli_vm_libvirt_uri(), &reason);
    if (!conn)
        return fail_libvirt(reason, error);
    virDomainPtr *domains = NULL;
    int n = virConnectListAllDomains(conn, &domains, 0);
    gboolean ok = n >= 0 || fail_libvirt(virGetLastErrorMessage(), error);
    for (int i = 0; i < n; i++) {
        ok = ok && look_at_domain(search, domains[i], 0, error) &&
             (virDomainIsPersistent(domains[i]) != 1 ||
                 look_at_domain(search, domains[i], VIR_DOMAIN_XML_INACTIVE, error));
        virDomainFree(domains[i]);
    }
    free((void *)domains);
    virConnectClose(conn);
    return ok;
}

/* Input: a path on each line. Output: a line "used PATH<tab>USER" for each that a domain of this host uses. */
gboolean cli_task_disk_users(const char *input, GString *output, GError **error)
{
    g_auto(GStrv) paths = g_strsplit(input, "\n", -1);
    g_autoptr(GHashTable) users = users_new();
    if (!look_at_libvirt(&(Search){(const char *const *)paths, users}, error))
        return FALSE;
    for (char **path = paths; *path; path++)
        if (g_hash_table_contains(users, *path))
            g_string_append_printf(output, "used %s\t%s\n", *path, (const char *)g_hash_table_lookup(users, *path));
    return TRUE;
}

static gboolean ask_host(const Search *search, const char *node, const char *title, GError **error)
{
    g_autofree char *input = g_strjoinv("\n", (char **)search->paths), *output = NULL;
    if (!cli_remote_run(title, node, "disk-users", input, TASK_S, &output, error))
        return FALSE;
    for (const char *const *path = search->paths; *path; path++) {
        g_autofree char *head = g_strdup_printf("used %s\t", *path);
        const char *line = strstr(output, head), *domain = line ? line + strlen(head) : NULL;
        g_autofree char *user = domain ? g_strdup_printf("%.*s on %s", (int)strcspn(domain, "\n"), domain, node) : NULL;
        if (user)
            add_user(search, *path, user);
    }
    return TRUE;
}

static gboolean ask_hosts(const Search *search, const Hactl__View *view, const char *title, GError **error)
{
    g_autofree char *unable = cli_remote_unable(view);
    if (unable) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, unable);
        return FALSE;
    }
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->runs_tasks && !ask_host(search, view->nodes[i]->node, title, error))
            return FALSE;
    return TRUE;
}

/* ---- the cluster's definitions ---- */

static char *fetch_xml(const char *vm, const char *title, GError **error)
{
    g_autoptr(GBytes) definition = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, title, NULL, error);
    return definition ? g_strndup(g_bytes_get_data(definition, NULL), g_bytes_get_size(definition)) : NULL;
}

GPtrArray *cli_disk_users_bases(const char *vm, const char *title, GError **error)
{
    g_autofree char *xml = fetch_xml(vm, title, error);
    GPtrArray *bases = xml ? read_bases(xml, vm, error) : NULL;
    if (xml && !bases)
        g_prefix_error(error, "%s: ", title);
    return bases;
}

static gboolean look_at_vm(const Search *search, const char *vm, const char *title, GError **error)
{
    g_autofree char *xml = fetch_xml(vm, title, error);
    if (!xml)
        return FALSE;
    g_autofree char *user = g_strdup_printf("VM %s", vm);
    if (look_at(search, xml, user, error))
        return TRUE;
    g_prefix_error(error, "%s: ", title);
    return FALSE;
}

/* ---- images that no VM has ---- */

typedef struct {
    const char *path;
    DIR *stream;
} Listing;

static int open_listing(void *data)
{
    Listing *listing = data;
    listing->stream = opendir(listing->path);
    return listing->stream ? 0 : -1;
}

/* A file of another format has no header that names a backing file. */
static gboolean look_at_file(const Search *search, const char *file, GError **error)
{
    if (g_strv_contains(search->paths, file) || !g_utf8_validate(file, -1, NULL))
        return TRUE;
    g_autofree char *user = g_strdup_printf("the image %s", file);
    g_autofree char *xml = g_markup_printf_escaped(
        "<domain><devices><disk type='file'><driver type='qcow2'/><source file='%s'/></disk></devices></domain>", file);
    return look_at(search, xml, user, error);
}

static gboolean look_at_directory(const Search *search, const char *directory, GError **error)
{
    Listing listing = {.path = directory};
    if (io_user_retry(open_listing, &listing) != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot read %s: %s; run 'hactl pool check'", directory,
            g_strerror(errno));
        return FALSE;
    }
    gboolean ok = TRUE;
    for (const struct dirent *entry; ok && (entry = readdir(listing.stream));) {
        g_autofree char *file = g_build_filename(directory, entry->d_name, NULL);
        if (entry->d_type == DT_REG || entry->d_type == DT_UNKNOWN)
            ok = look_at_file(search, file, error);
    }
    closedir(listing.stream);
    return ok;
}

static gboolean look_at_directories(const Search *search, GError **error)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (const char *const *path = search->paths; *path; path++) {
        g_autofree char *directory = g_path_get_dirname(*path);
        if (!ha_rbd_is_url(*path) && !g_str_has_prefix(directory, "/dev/") &&
            g_hash_table_add(seen, g_strdup(directory)) && !look_at_directory(search, directory, error))
            return FALSE;
    }
    return TRUE;
}

GHashTable *cli_disk_users_find(const char *vm, const char *const *paths, const char *title, GError **error)
{
    g_autoptr(GHashTable) users = users_new();
    const Search search = {paths, users};
    if (!*paths)
        return g_steal_pointer(&users);
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return NULL;
    if (!result->view->quorate || !result->view->pacemaker) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: cannot read the cluster's list of VMs; run 'hactl status' to see what is wrong", title);
        return NULL;
    }
    for (gsize i = 0; i < result->view->n_vms; i++) {
        const Hactl__ViewVm *other = result->view->vms[i];
        if (other->managed && g_strcmp0(other->name, vm) != 0 && !look_at_vm(&search, other->name, title, error))
            return NULL;
    }
    if (!ask_hosts(&search, result->view, title, error))
        return NULL;
    if (look_at_directories(&search, error))
        return g_steal_pointer(&users);
    g_prefix_error(error, "%s: ", title);
    return NULL;
}
