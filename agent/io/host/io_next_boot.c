/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_next_boot.h"

#include <libvirt/libvirt.h>
#include <string.h>

#include "agent/base/io_run.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/model/ha_fact.h"
#include "agent/state/hk_places.h"
#include "agent/mount/io_device_below.h"
#include "agent/mount/io_mount.h"

static void say(GPtrArray *facts, gboolean missed, char *subject, char *text)
{
    g_ptr_array_add(facts, ha_fact_new(HA_NEXT_BOOT, subject, text, missed));
    g_free(subject);
    g_free(text);
}

/* ---- what `systemctl show` says: blocks of KEY=VALUE, an empty line between them ---- */

/* Returns: (transfer full); "" when the block has no such line. */
static char *value_of(const char *block, const char *key)
{
    gsize len = strlen(key);

    for (const char *line = block; line; line = strchr(line, '\n') ? strchr(line, '\n') + 1 : NULL) {
        if (strncmp(line, key, len) == 0 && line[len] == '=')
            return g_strndup(line + len + 1, strcspn(line + len + 1, "\n"));
    }
    return g_strdup("");
}

static gboolean is(const char *block, const char *key, const char *value)
{
    g_autofree char *found = value_of(block, key);

    return strcmp(found, value) == 0;
}

/* ---- daemons ---- */

#define PACEMAKER "pacemaker.service"
#define HACTLD "hactld.service"
#define LIBVIRT "libvirtd.service", "libvirtd.socket", "virtqemud.service", "virtqemud.socket"

static gboolean is_off(const char *block)
{
    return is(block, "UnitFileState", "disabled") || is(block, "UnitFileState", "masked");
}

/* By whichever of its units. Returns: FALSE, with the first that is installed, when none starts it. */
static gboolean libvirt_starts(char **blocks, char **ret_unit)
{
    static const char *const units[] = {LIBVIRT};

    for (guint i = 0; blocks[i]; i++) {
        g_autofree char *id = value_of(blocks[i], "Id");
        gboolean its = FALSE;
        for (guint j = 0; j < G_N_ELEMENTS(units); j++)
            its |= strcmp(id, units[j]) == 0;
        if (!its || !is(blocks[i], "LoadState", "loaded"))
            continue;
        if (!is_off(blocks[i]))
            return TRUE;
        if (*ret_unit == NULL)
            *ret_unit = g_steal_pointer(&id);
    }
    return *ret_unit == NULL; /* it is none of systemd's */
}

void io_next_boot_units(const char *shown, GPtrArray *facts)
{
    g_auto(GStrv) blocks = g_strsplit(shown, "\n\n", -1);
    g_autofree char *libvirt = NULL;

    for (guint i = 0; blocks[i]; i++) {
        if (is(blocks[i], "Id", PACEMAKER) && is_off(blocks[i])) /* some want to look first */
            say(facts, FALSE, g_strdup(PACEMAKER),
                g_strdup("Pacemaker will not start automatically, so the host will not rejoin the cluster; run "
                         "'systemctl enable pacemaker'"));
        if (is(blocks[i], "Id", HACTLD) && is_off(blocks[i]))
            say(facts, TRUE, g_strdup(HACTLD),
                g_strdup("hactld will not start automatically; run 'systemctl enable hactld'"));
    }
    if (!libvirt_starts(blocks, &libvirt))
        say(facts, TRUE, g_strdup("libvirt"),
            g_strdup_printf(
                "libvirt will not start automatically, so no VM can start; run 'systemctl enable %s'", libvirt));
}

static void look_at_units(GPtrArray *facts)
{
    const char *argv[] = {
        "systemctl", "show", "--property=Id,LoadState,UnitFileState", PACEMAKER, HACTLD, LIBVIRT, NULL};
    g_autofree char *shown = io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL);

    if (shown)
        io_next_boot_units(shown, facts);
}

/* ---- mounts ---- */

/* Others than systemd have them mounted at each boot. */
static gboolean is_cared_for(const char *block, const char *where, const char *cib)
{
    g_autofree char *own = g_strdup_printf("value=\"%s\"", where), *slashed = g_strdup_printf("value=\"%s/\"", where);

    return is(block, "Type", "zfs") || is(block, "Type", "autofs") ||
           (cib && (strstr(cib, own) || strstr(cib, slashed)));
}

/* Returns: what is wrong with it; NULL: systemd mounts it. */
static const char *fault_of(const char *block)
{
    if (is(block, "FragmentPath", ""))
        return "it was mounted manually";
    return is(block, "WantedBy", "") && is(block, "RequiredBy", "") && is(block, "TriggeredBy", "")
               ? "it is not mounted automatically (noauto)"
               : NULL;
}

/* The mount that the path lies on. Returns: borrowed; NULL: the root, or one that somebody else cares for. */
static const char *block_of(char **blocks, const char *path, const char *cib, char **ret_where)
{
    const char *best = NULL;

    for (guint i = 0; blocks[i]; i++) {
        g_autofree char *where = value_of(blocks[i], "Where");
        if (strlen(where) < 2 || !io_mount_is_above(where, path))
            continue;
        if (is_cared_for(blocks[i], where, cib))
            return NULL;
        if (*ret_where && strlen(where) < strlen(*ret_where))
            continue;
        best = blocks[i];
        g_free(*ret_where);
        *ret_where = g_steal_pointer(&where);
    }
    return best;
}

void io_next_boot_mounts(const char *shown, const char *cib, const GPtrArray *paths, GPtrArray *facts)
{
    g_auto(GStrv) blocks = g_strsplit(shown, "\n\n", -1);

    for (guint i = 0; i < paths->len; i++) {
        g_autofree char *where = NULL;
        const char *block = block_of(blocks, paths->pdata[i], cib, &where), *fault = block ? fault_of(block) : NULL;
        if (fault)
            say(facts, TRUE, g_strconcat("mount:", where, NULL),
                g_strdup_printf("%s, which holds VM disks, will be missing: %s; add the mount to /etc/fstab as "
                                "'findmnt %s' shows it",
                    where, fault, where));
    }
}

static void look_at_mounts(const GPtrArray *paths, GPtrArray *facts)
{
    const char *argv[] = {
        "systemctl", "show", "--property=Where,Type,FragmentPath,WantedBy,RequiredBy,TriggeredBy", "*.mount", NULL};
    const char *query[] = {"cibadmin", "--query", "--local", "--xpath", "//primitive[@type='Filesystem']", NULL};
    g_autofree char *shown = paths->len ? io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL) : NULL;
    guint before = facts->len;

    if (shown)
        io_next_boot_mounts(shown, NULL, paths, facts);
    if (facts->len == before)
        return;
    g_autofree char *cib =
        io_run_output(query, NULL, IO_RUN_QUICK_MS, NULL); /* Pacemaker mounts cluster filesystems itself */
    g_ptr_array_set_size(facts, (gint)before);
    io_next_boot_mounts(shown, cib, paths, facts);
}

/* ---- iSCSI ---- */

/* Returns: (transfer full) the target by which the device is here; NULL: it is none of iSCSI's. */
static char *target_of(const char *root, const char *kernel)
{
    g_autofree char *path = g_strconcat(root, "/sys/class/block/", kernel, NULL), *link = g_file_read_link(path, NULL);
    const char *session = link ? strstr(link, "/session") : NULL;
    g_autofree char *name = session ? g_strndup(session + 1, strcspn(session + 1, "/")) : NULL;
    g_autofree char *file = name ? g_strdup_printf("%s/sys/class/iscsi_session/%s/targetname", root, name) : NULL;
    char *target = NULL;

    if (file && g_file_get_contents(file, &target, NULL, NULL))
        g_strchomp(target);
    return target;
}

/* A record of open-iscsi is a file, or a folder of them, one for each interface. */
static void read_records(const char *path, guint depth, GString *ret_text)
{
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    g_autofree char *text = NULL;

    if (dir == NULL && g_file_get_contents(path, &text, NULL, NULL))
        g_string_append_printf(ret_text, "%s\n", text);
    for (const char *name = dir && depth ? g_dir_read_name(dir) : NULL; name; name = g_dir_read_name(dir)) {
        g_autofree char *below = g_build_filename(path, name, NULL);
        read_records(below, depth - 1, ret_text);
    }
}

/* Without a record it was the firmware that logged in. */
static gboolean is_manual(const char *root, const char *target)
{
    static const char *const places[] = {"/etc/iscsi/nodes/", "/var/lib/iscsi/nodes/"};
    g_autoptr(GString) text = g_string_new(NULL);

    for (guint i = 0; i < G_N_ELEMENTS(places); i++) {
        g_autofree char *path = g_strconcat(root, places[i], target, NULL);
        read_records(path, 2, text);
    }
    return strstr(text->str, "node.startup = manual") && !strstr(text->str, "node.startup = automatic") &&
           !strstr(text->str, "node.startup = onboot");
}

void io_next_boot_iscsi(const char *root, const GPtrArray *kernels, GPtrArray *facts)
{
    for (guint i = 0; i < kernels->len; i++) {
        g_autoptr(GPtrArray) below = io_device_below(root, kernels->pdata[i]);
        for (guint j = 0; j < below->len; j++) {
            g_autofree char *target = target_of(root, below->pdata[j]);
            if (target && is_manual(root, target))
                say(facts, TRUE, g_strconcat("iscsi:", target, NULL),
                    g_strdup_printf("there will be no automatic login to iSCSI target %s, which holds VM disks; run "
                                    "'iscsiadm -m node -T %s -o update -n node.startup -v automatic'",
                        target, target));
        }
    }
}

/* ---- libvirt's networks ---- */

static void look_at_network(virNetworkPtr network, GPtrArray *facts)
{
    const char *name = virNetworkGetName(network);
    int starts = 0;

    if (virNetworkIsPersistent(network) == 0)
        say(facts, TRUE, g_strconcat(HA_NEEDS_NETWORK, name, NULL),
            g_strdup_printf("libvirt network %s will be missing because it is transient; run 'virsh net-dumpxml %s "
                            ">/root/%s.xml && virsh net-define /root/%s.xml && virsh net-autostart %s'",
                name, name, name, name, name));
    else if (virNetworkGetAutostart(network, &starts) == 0 && !starts)
        say(facts, TRUE, g_strconcat(HA_NEEDS_NETWORK, name, NULL),
            g_strdup_printf("libvirt network %s will not be active; run 'virsh net-autostart %s'", name, name));
}

static void look_at_networks(GPtrArray *facts)
{
    virConnectPtr conn = virConnectOpenReadOnly("qemu:///system");
    virNetworkPtr *networks = NULL;
    int n = conn ? virConnectListAllNetworks(conn, &networks, VIR_CONNECT_LIST_NETWORKS_ACTIVE) : 0;

    for (int i = 0; i < n; i++) {
        look_at_network(networks[i], facts);
        virNetworkFree(networks[i]);
    }
    free(networks);
    if (conn)
        virConnectClose(conn);
}

/* ---- all ---- */

/* Thousands of disks lie in a few folders. */
static void add_dir(GPtrArray *dirs, const char *path)
{
    g_autofree char *dir = g_path_get_dirname(path);

    if (!g_ptr_array_find_with_equal_func(dirs, dir, g_str_equal, NULL))
        g_ptr_array_add(dirs, g_steal_pointer(&dir));
}

/* @paths: folders of images. @kernels: block devices, by the kernel's names. */
static void find_disks(GPtrArray *paths, GPtrArray *kernels)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);

    if (!places)
        return;
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = places->vms->pdata[i];
        for (guint j = 0; j < place->disks->len; j++) {
            const char *disk = ha_disk_name(place->disks->pdata[j]);
            if (g_str_has_prefix(disk, "/dev/"))
                g_ptr_array_add(kernels, io_device_kernel(disk));
            else if (*disk == '/')
                add_dir(paths, disk);
        }
    }
}

void io_next_boot_look(GPtrArray *facts)
{
    g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func(g_free),
                         kernels = g_ptr_array_new_with_free_func(g_free);

    if (!g_file_test("/run/systemd/system", G_FILE_TEST_IS_DIR))
        return;
    find_disks(paths, kernels);
    look_at_units(facts);
    look_at_mounts(paths, facts);
    if (g_file_test("/sys/class/iscsi_session", G_FILE_TEST_IS_DIR))
        io_next_boot_iscsi("", kernels, facts);
    look_at_networks(facts);
}
