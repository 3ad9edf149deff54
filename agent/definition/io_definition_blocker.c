/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_blocker.h"

#include "agent/core/util/ha_block_words.h"

/* A passed-through CPU gets the host's invtsc unless it is migratable, which is the default. Emulation has none. */
static gboolean has_invtsc(const xmlNode *root)
{
    const xmlNode *cpu = io_xml_child(root, "cpu"), *feature = io_xml_find(cpu, "feature", "name", "invtsc");

    if (!io_xml_attr_is(root, "type", "kvm"))
        return FALSE;
    if (feature)
        return !io_xml_attr_is(feature, "policy", "disable") && !io_xml_attr_is(feature, "policy", "forbid");
    return io_xml_attr_is(cpu, "migratable", "off");
}

static const char *of_machine(const xmlNode *root)
{
    const xmlNode *tsc = io_xml_find(io_xml_child(root, "clock"), "timer", "name", "tsc");
    const char *security = io_xml_attr(io_xml_child(root, "launchSecurity"), "type");

    if (has_invtsc(root) && io_xml_attr_int(tsc, "frequency", 0) <= 0)
        return "a CPU that has invtsc and no TSC frequency; disable invtsc, or add <timer name='tsc' frequency='HZ'/> "
               "to <clock> with a frequency that all hosts support";
    if (io_xml_attr_is(io_xml_path(root, "features", "hyperv", NULL), "mode", "passthrough"))
        return "a VM with <hyperv mode='passthrough'>; list the Hyper-V features one by one";
    if (security && g_str_has_prefix(security, "sev"))
        return "a VM whose memory is encrypted with SEV; set evacuation=live-or-restart in its group, so that a drain "
               "restarts the VM";
    return NULL;
}

static const char *of_disk(const xmlNode *disk)
{
    static const char *const formats[] = {"qcow", "vdi", "vhdx", "vmdk", "vpc", NULL};
    const char *format = io_xml_attr(io_xml_child(disk, "driver"), "type");

    if (io_xml_child(disk, "transient"))
        return "a <transient/> disk; use a qcow2 overlay on shared storage instead";
    if (format && g_strv_contains(formats, format))
        return "a disk in qcow (version 1), VDI, VHD, VHDX or VMDK format; convert it to qcow2 or raw with qemu-img";
    return NULL;
}

/* Without a <model> it is the legacy one. */
static gboolean is_master(const xmlNode *shmem)
{
    const xmlNode *model = io_xml_child(shmem, "model");

    return model && !io_xml_attr_is(model, "type", "ivshmem") && io_xml_attr_is(shmem, "role", "master");
}

static const char *of_device(const xmlNode *device)
{
    if (io_xml_is(device, "disk"))
        return of_disk(device);
    if (io_xml_is(device, "shmem") && !is_master(device))
        return "this <shmem> device; remove it, or give it role='master' and the model ivshmem-plain";
    if (io_xml_is(device, "filesystem") && io_xml_attr(io_xml_child(device, "source"), "socket"))
        return "a virtiofs share; remove it, and mount the directory in the guest over the network";
    if (io_xml_is(device, "video") &&
        io_xml_attr_is(io_xml_path(device, "model", "acceleration", NULL), "accel3d", "yes"))
        return "a video device with 3D acceleration; set accel3d='no'";
    return NULL;
}

char *io_definition_blocker(const xmlNode *root)
{
    const xmlNode *devices = io_xml_child(root, "devices");
    const char *words = of_machine(root);

    for (const xmlNode *node = devices ? devices->children : NULL; node && !words; node = node->next)
        words = of_device(node);
    return words ? g_strconcat(HA_BLOCK_UNMIGRATABLE, words, NULL) : NULL;
}
