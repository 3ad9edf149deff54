/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks behind cli_live.h, on the host that they are for. Each input is a GVariant array of strings, as text. */
#include "agent/ops/setup/cli_task.h"

#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/ops/vm/cli_live.h"
#include "agent/cli/cli_error.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition_follow.h"
#include "agent/definition/io_definition_mark.h"
#include "agent/definition/io_definition_owner.h"
#include "agent/definition/io_definition_patient.h"
#include "agent/disk/dk_domain.h"
#include "agent/disk/dk_host.h"
#include "agent/disk/dk_local.h"
#include "agent/io/storage/io_lvm.h"
#include "agent/state/st_file.h"

#include <libvirt/virterror.h>
#include <stdlib.h>

#define NO_UUID "00000000-0000-0000-0000-000000000001" /* for a connection without a domain */

G_DEFINE_AUTOPTR_CLEANUP_FUNC(virDomain, virDomainFree)

static gboolean G_GNUC_PRINTF(3, 4) fail(GError **error, CliExit code, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_propagate_error(error, g_error_new_valist(CLI_ERROR, (gint)code, format, args));
    va_end(args);
    return FALSE;
}

static char **read_words(const char *input, guint n_least, GError **error)
{
    g_autoptr(GVariant) list = g_variant_parse(G_VARIANT_TYPE_STRING_ARRAY, input, NULL, NULL, NULL);
    if (list && g_variant_n_children(list) >= n_least)
        return g_variant_dup_strv(list, NULL);
    fail(error, CLI_EXIT_FAILED, "the request cannot be read; install the same version of hactl on all hosts");
    return NULL;
}

static gboolean libvirt_silent(GError **error)
{
    return fail(error, CLI_EXIT_FAILED, "libvirt is not responding; run 'systemctl status libvirtd' on that host");
}

/* @ret_xml: (transfer full). */
static virDomainPtr find_running(DkHost *host, const char *uuid, char **ret_xml, GError **error)
{
    DkHostVm found = dk_host_look(host, uuid, ret_xml);
    virDomainPtr domain = found == DK_HOST_HERE ? virDomainLookupByUUIDString(host->conn, uuid) : NULL;
    if (found == DK_HOST_GONE)
        fail(error, CLI_EXIT_REFUSED, "the VM is no longer running on this host; check it with 'hactl vm list'");
    else if (!domain)
        libvirt_silent(error);
    return domain;
}

gboolean cli_task_vm_describe(const char *input, GString *output, GError **error)
{
    g_auto(DkHost) host = {0};
    g_autofree char *xml = NULL;
    g_auto(GStrv) words = read_words(input, 1, error);
    g_autoptr(virDomain) domain = words ? find_running(&host, words[0], &xml, error) : NULL;
    if (domain)
        g_string_append(output, xml);
    return domain != NULL;
}

/* ---- networks ---- */

/* Returns: (transfer full) what @node calls the bridge or network @name. */
static char *local_name(const char *node, const char *name)
{
    g_autofree char *list = st_file_read(ST_NETWORKS);
    g_autoptr(HaNetworks) networks = ha_networks_find(list, node);
    return g_strdup(ha_networks_there(networks, name));
}

static gboolean is_openvswitch(const char *name)
{
    const char *argv[] = {"ovs-vsctl", "--timeout=10", "--", "br-exists", name, NULL};
    g_autofree char *output = io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL);
    return output != NULL;
}

gboolean cli_task_vm_network(const char *input, GString *output, GError **error)
{
    g_auto(DkHost) host = {0};
    g_auto(GStrv) words = read_words(input, 2, error);
    if (!words)
        return FALSE;
    if (dk_host_look(&host, NO_UUID, NULL) == DK_HOST_SILENT)
        return libvirt_silent(error);
    g_autofree char *name = local_name(words[0], words[1]);
    g_autofree char *link = g_build_filename("/sys/class/net", name, NULL);
    g_autofree char *bridge = g_build_filename(link, "bridge", NULL);
    virNetworkPtr network = virNetworkLookupByName(host.conn, name);
    guint kinds = network && virNetworkIsActive(network) == 1 ? CLI_LIVE_NETWORK : 0;
    if (network)
        virNetworkFree(network);
    if (g_file_test(bridge, G_FILE_TEST_IS_DIR))
        kinds |= CLI_LIVE_BRIDGE;
    else if (g_file_test(link, G_FILE_TEST_IS_DIR) && is_openvswitch(name))
        kinds |= CLI_LIVE_OPENVSWITCH;
    g_string_append_printf(output, "%u", kinds);
    return TRUE;
}

/* ---- devices ---- */

/* What the resource agent does to a definition before a start. Returns: (transfer full). */
static char *for_this_host(const char *device, const char *node, const char *domain)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(device, -1, NULL);
    xmlNode *root = io_xml_root(doc), *source = io_xml_child(root, "source");
    const char *kind = io_xml_attr(root, "type");
    if (io_xml_is(root, "interface") && kind && io_xml_attr(source, kind)) {
        g_autofree char *name = local_name(node, io_xml_attr(source, kind));
        xmlSetProp(source, BAD_CAST kind, BAD_CAST name);
        return io_xml_dump(root);
    }
    gboolean relabels =
        io_xml_is(root, "disk") && io_definition_owner_is_dynamic() && io_definition_owner_is_default(domain);
    g_autofree char *labeled = relabels ? io_definition_owner_label(device, io_definition_owner_is_shared, NULL) : NULL;
    return io_definition_patient_device(labeled ? labeled : device);
}

/* libvirt calls no hook for this, so a volume of an LVM pool is activated here. */
static gboolean attach(virDomainPtr domain, const char *device, GString *why_not)
{
    g_autoptr(GError) error = NULL;
    if (io_lvm_prepare("", device, &error) && virDomainAttachDeviceFlags(domain, device, VIR_DOMAIN_AFFECT_LIVE) == 0)
        return TRUE;
    g_string_append(why_not, error ? error->message : virGetLastErrorMessage());
    (void)io_lvm_release("", device, NULL); /* if it stays active, `hactl volume list` shows that */
    return FALSE;
}

/* Input: UUID, this host, the mark that the domain must have, its new mark, the devices. Output: why not. */
gboolean cli_task_vm_attach(const char *input, GString *output, GError **error)
{
    g_auto(DkHost) host = {0};
    g_autofree char *xml = NULL, *name = NULL;
    g_auto(GStrv) words = read_words(input, 5, error);
    g_autoptr(virDomain) domain = words ? find_running(&host, words[0], &xml, error) : NULL;
    if (!domain)
        return FALSE;
    g_autofree char *mark = io_definition_follow_mark(xml, &name);
    if (*words[2] && g_strcmp0(mark, words[2]) != 0)
        return fail(error, CLI_EXIT_REFUSED, "the VM was restarted or changed in the meantime");
    for (guint i = 4; words[i]; i++) {
        g_autofree char *device = for_this_host(words[i], words[1], xml);
        if (!attach(domain, device, output))
            return TRUE;
    }
    g_autofree char *element = *words[3] ? io_definition_mark_element(words[3]) : NULL;
    if (element && virDomainSetMetadata(domain, VIR_DOMAIN_METADATA_ELEMENT, element, IO_DEFINITION_MARK_PREFIX,
                       IO_DEFINITION_MARK_URI, VIR_DOMAIN_AFFECT_LIVE) < 0)
        return fail(
            error, CLI_EXIT_FAILED, "the device was attached, but recording that failed: %s", virGetLastErrorMessage());
    return TRUE;
}

static gboolean read_size(virDomainPtr domain, const char *disk, guint64 *ret_bytes, GError **error)
{
    virDomainBlockInfo info = {0};
    if (virDomainGetBlockInfo(domain, disk, &info, 0) < 0)
        return fail(error, CLI_EXIT_FAILED, "cannot read the size of disk %s: %s; check that its storage responds",
            disk, virGetLastErrorMessage());
    *ret_bytes = info.capacity;
    return TRUE;
}

/* Input: UUID, disk, bytes. Output: its size afterwards. */
gboolean cli_task_vm_disk_size(const char *input, GString *output, GError **error)
{
    g_auto(DkHost) host = {0};
    g_autofree char *xml = NULL;
    guint64 size = 0;
    g_auto(GStrv) words = read_words(input, 3, error);
    g_autoptr(virDomain) domain = words ? find_running(&host, words[0], &xml, error) : NULL;
    if (!domain)
        return FALSE;
    guint64 wanted = g_ascii_strtoull(words[2], NULL, 10);
    if (!read_size(domain, words[1], &size, error))
        return FALSE;
    /* QEMU sees the new size of a block device by itself, but the guest has to be told. */
    if (wanted && virDomainBlockResize(domain, words[1], MAX(wanted, size), VIR_DOMAIN_BLOCK_RESIZE_BYTES) < 0)
        return fail(error, CLI_EXIT_FAILED, "libvirt cannot grow disk %s: %s; remove the cause, then try again",
            words[1], virGetLastErrorMessage());
    if (wanted && !read_size(domain, words[1], &size, error))
        return FALSE;
    g_string_append_printf(output, "%" G_GUINT64_FORMAT, size);
    return TRUE;
}

/* ---- the name ---- */

/* libvirt starts no domain whose name or UUID belongs to another one that it knows. */
static gboolean check_rename(DkHost *host, virDomainPtr own, const char *old_name, const char *name, GError **error)
{
    g_autoptr(virDomain) namesake = virDomainLookupByName(host->conn, name);
    g_autofree char *typed = ha_vm_name_typed(old_name);
    if (own && virDomainIsActive(own) != 0)
        return fail(error, CLI_EXIT_REFUSED, "the VM is running on this host; stop it with 'hactl vm stop %s'", typed);
    if (namesake && !(own && g_str_equal(virDomainGetName(own), name)))
        return fail(error, CLI_EXIT_REFUSED, "libvirt has another domain named %s; choose another name", name);
    if (dk_local_has_moves(old_name))
        return fail(error, CLI_EXIT_REFUSED,
            "a storage migration of the VM was interrupted; start the VM once, which resolves it, or choose its disks "
            "with 'hactl storage claim %s'",
            typed);
    return TRUE;
}

/* Input: UUID, the old name, the new name, "check" or "finish". */
gboolean cli_task_vm_rename(const char *input, GString *output, GError **error)
{
    g_auto(DkHost) host = {0};
    g_auto(GStrv) words = read_words(input, 4, error);
    if (!words)
        return FALSE;
    if (dk_host_look(&host, words[0], NULL) == DK_HOST_SILENT)
        return libvirt_silent(error);
    g_autoptr(virDomain) own = virDomainLookupByUUIDString(host.conn, words[0]);
    if (!g_str_equal(words[3], "finish"))
        return check_rename(&host, own, words[1], words[2], error);
    if (!own || g_str_equal(virDomainGetName(own), words[2]))
        return TRUE;
    g_autofree char *typed = ha_vm_name_typed(virDomainGetName(own));
    return virDomainRename(own, words[2], 0) == 0 ||
           fail(error, CLI_EXIT_FAILED,
               "libvirt's own definition of the VM cannot be renamed (%s), so the VM cannot start on this host; remove "
               "that definition there with 'virsh undefine --keep-nvram --keep-tpm %s'",
               virGetLastErrorMessage(), typed);
}
