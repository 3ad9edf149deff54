/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_nfs.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_dlm.h"
#include "agent/state/st_file.h"

#include <gio/gio.h>
#include <string.h>

#define MOUNTSTATS "/proc/self/mountstats"
#define NFS_PORT 2049
#define MOUNTS_MAX 64u /* in a report; a mount for each VM is possible, and they are alike then */

typedef struct {
    char *point, *type;
    char *options; /* ",rw,vers=4.2,...,"; NULL: not NFS */
    gint64 lease_s;
    gboolean used;
} Mount;

static void mount_free(gpointer data)
{
    Mount *mount = data;

    g_free(mount->point);
    g_free(mount->type);
    g_free(mount->options);
    g_free(mount);
}

/* "device nas:/vms mounted on /srv/vms with fstype nfs4 statvers=1.1"; blanks in a path are written as \040. */
static Mount *read_device(const char *line)
{
    static const char before[] = " mounted on ", with[] = " with fstype ";
    const char *at = *line == '\t' ? NULL : strstr(line, before);

    if (at == NULL)
        return NULL;
    at += strlen(before);
    g_autofree char *point = g_strndup(at, strcspn(at, " "));
    Mount *mount = g_new0(Mount, 1);
    mount->point = g_strcompress(point);
    at += strlen(point);
    at += g_str_has_prefix(at, with) ? strlen(with) : 0;
    mount->type = g_strndup(at, strcspn(at, " "));
    return mount;
}

/* Only NFS has these lines (fs/nfs/super.c, nfs_show_stats). */
static void read_detail(Mount *mount, const char *line)
{
    static const char options[] = "\topts:\t", lease[] = ",lease_time=";
    const char *at = g_str_has_prefix(line, "\tnfsv4:") ? strstr(line, lease) : NULL;

    if (at)
        mount->lease_s = g_ascii_strtoll(at + strlen(lease), NULL, 10);
    if (g_str_has_prefix(line, options) && strstr(line, ",vers=") && mount->options == NULL)
        mount->options = g_strconcat(",", line + strlen(options), ",", NULL);
}

static GPtrArray *read_mounts(const char *mountstats)
{
    GPtrArray *mounts = g_ptr_array_new_with_free_func(mount_free);
    g_auto(GStrv) lines = g_strsplit(mountstats, "\n", -1);

    for (char **line = lines; *line; line++) {
        Mount *mount = read_device(*line);
        if (mount)
            g_ptr_array_add(mounts, mount);
        else if (mounts->len)
            read_detail(mounts->pdata[mounts->len - 1], *line);
    }
    return mounts;
}

/* Of two mounts at one point the later one lies on top. */
static void mark_mount_of(GPtrArray *mounts, const char *path)
{
    Mount *best = NULL;

    for (guint i = 0; *path == '/' && i < mounts->len; i++) {
        Mount *mount = mounts->pdata[i];
        if (io_mount_is_above(mount->point, path) && (!best || strlen(mount->point) >= strlen(best->point)))
            best = mount;
    }
    if (best)
        best->used = TRUE;
}

static const char *locking_of(const char *options)
{
    if (strstr(options, ",vers=4"))
        return HA_NFS_LEASE;
    gboolean local =
        strstr(options, ",nolock,") || strstr(options, ",local_lock=all,") || strstr(options, ",local_lock=posix,");
    return local ? HA_NFS_LOCAL : HA_NFS_NLM;
}

/* @key: ",addr=". Returns: (transfer full); NULL if there is no such option. */
static char *option_of(const char *options, const char *key)
{
    const char *at = strstr(options, key);

    return at ? g_strndup(at + strlen(key), strcspn(at + strlen(key), ",")) : NULL;
}

/* mountstats lacks the server's address, and has no options of other file systems. Returns: as Mount.options. */
static char *all_options_of(const Mount *mount, const char *mounts)
{
    g_auto(GStrv) lines = g_strsplit(mounts, "\n", -1);

    for (guint i = g_strv_length(lines); i-- > 0;) {
        g_auto(GStrv) fields = g_strsplit(lines[i], " ", -1);
        g_autofree char *point = g_strv_length(fields) > 3 ? g_strcompress(fields[1]) : NULL;
        if (g_strcmp0(point, mount->point) == 0)
            return g_strconcat(",", fields[3], ",", NULL);
    }
    return g_strdup(",");
}

/* @text: nullable. */
static gboolean is_address_for_others(const char *text)
{
    g_autoptr(GInetAddress) address = text ? g_inet_address_new_from_string(text) : NULL;

    return address && !g_inet_address_get_is_any(address) && !g_inet_address_get_is_loopback(address);
}

/* The kernel does not show its client owner, so this follows nfs4_init_uniform_client_string(). */
static HaFact *client_of(const Mount *mount, const IoNfsHost *host)
{
    guint32 minor = strstr(mount->options, ",vers=4.2,") ? 2 : strstr(mount->options, ",vers=4.1,") ? 1 : 0;
    g_autofree char *all = all_options_of(mount, host->mounts);
    g_autofree char *server = option_of(all, ",addr="), *address = option_of(mount->options, ",clientaddr=");
    g_autofree char *port = strstr(mount->options, ",proto=tcp") ? option_of(mount->options, ",port=") : NULL;
    g_autofree char *owner =
        g_strdup_printf("Linux NFSv4.%u %s%s%s", minor, host->uniquifier, *host->uniquifier ? "/" : "", host->name);
    guint16 number = port ? (guint16)g_ascii_strtoull(port, NULL, 10) : 0;
    HaNfsClient client = {minor, server, number ? number : NFS_PORT, address, owner};

    if (!minor || !server || !is_address_for_others(address) || strstr(mount->options, ",sec=krb5"))
        return NULL;
    g_autofree char *text = ha_nfs_client_format(&client);
    return ha_fact_new(HA_NFS_CLIENT_FACT, mount->point, text, 0);
}

static HaFact *fact_of(const Mount *mount)
{
    const char *soft = strstr(mount->options, ",soft,")      ? HA_NFS_SOFT
                       : strstr(mount->options, ",softerr,") ? HA_NFS_SOFTERR
                                                             : NULL;
    g_autofree char *words = g_strjoin(" ", locking_of(mount->options), soft, NULL);

    return ha_fact_new(HA_GROUND_NFS, mount->point, words, mount->lease_s);
}

/* OCFS2's own cluster stack has no locks across hosts, and shows no cluster_stack option. */
static HaFact *locks_of(const Mount *mount, const IoNfsHost *host)
{
    g_autofree char *all = all_options_of(mount, host->mounts);
    gboolean local = strstr(all, ",nobrl,") || strstr(all, ",localflocks,") ||
                     (g_str_equal(mount->type, "ocfs2") && !io_mount_uses_dlm(mount->type, all));

    return ha_fact_new(HA_GROUND_LOCKS, mount->point, mount->type,
        io_mount_is_unfit_smb(mount->type, all)                   ? HA_LOCKS_UNFIT_SMB
        : host->broken_dlm && io_mount_uses_dlm(mount->type, all) ? HA_LOCKS_BROKEN_DLM
        : local                                                   ? HA_LOCKS_LOCAL
                                                                  : HA_LOCKS_SHARED);
}

void io_nfs_find(const HkPlaces *places, const IoNfsHost *host, GPtrArray *facts)
{
    g_autoptr(GPtrArray) mounts = read_mounts(host->mountstats);

    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = places->vms->pdata[i];
        for (guint j = 0; j < place->disks->len; j++)
            mark_mount_of(mounts, ha_disk_name(place->disks->pdata[j]));
    }
    for (guint i = 0, n = 0; i < mounts->len && n < MOUNTS_MAX; i++) {
        const Mount *mount = mounts->pdata[i];
        if (!mount->used || !io_mount_type_is_shared(mount->type) || g_str_equal(mount->type, "autofs"))
            continue;
        HaFact *client = mount->options ? client_of(mount, host) : NULL;
        if (client)
            g_ptr_array_add(facts, client);
        g_ptr_array_add(facts, mount->options ? fact_of(mount) : locks_of(mount, host));
        n++;
    }
}

static char *read_uniquifier(void)
{
    static const char *const paths[] = {
        "/sys/fs/nfs/net/nfs_client/identifier", "/sys/module/nfs/parameters/nfs4_unique_id"};

    for (gsize i = 0; i < G_N_ELEMENTS(paths); i++) {
        g_autofree char *text = st_file_read(paths[i]);
        if (text && *g_strchomp(text) && !g_str_equal(text, "(null)"))
            return g_steal_pointer(&text);
    }
    return g_strdup("");
}

void io_nfs_look(GPtrArray *facts)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);
    g_autofree char *mountstats = st_file_read(MOUNTSTATS), *mounts = st_file_read("/proc/self/mounts");
    g_autofree char *uniquifier = read_uniquifier();

    /* Until hactld has written the places, no VM's disks are known. */
    if (places && mountstats && mounts)
        io_nfs_find(
            places, &(IoNfsHost){mountstats, mounts, g_get_host_name(), uniquifier, io_mount_dlm_is_broken("")}, facts);
}
