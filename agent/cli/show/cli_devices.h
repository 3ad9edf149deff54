/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_devices - the disks and network interfaces of a VM's definition, as tables and as JSON. Pure.
 */
#ifndef CLI_DEVICES_H
#define CLI_DEVICES_H

#include <json-glib/json-glib.h>
#include <libxml/tree.h>

#include "agent/cli/cli_style.h"

/* Every text is nullable, and all but source are borrowed from the document. */
typedef struct {
    const char *target; /* "vda" */
    const char *device; /* "disk", "cdrom" */
    const char *bus, *format;
    const char *type; /* "file", "block", "network", "volume" */
    char *source;     /* NULL: an empty drive */
    gboolean read_only;
    guint64 size_bytes; /* as the guest sees it; 0 until the caller has measured it */
} CliDevicesDisk;

typedef struct {
    const char *mac, *model;
    const char *type;   /* "bridge", "network", "direct" */
    const char *source; /* the bridge, the libvirt network or the host's interface */
    const char *vlan;   /* its first tag */
} CliDevicesNic;

typedef struct {
    xmlDoc *document;
    GArray *disks; /* CliDevicesDisk, in the definition's order */
    GArray *nics;  /* CliDevicesNic, likewise */
} CliDevices;

/** cli_devices_parse - @xml: a domain. Returns: (transfer full); NULL with CLI_EXIT_FAILED if it is none. */
CliDevices *cli_devices_parse(GBytes *xml, GError **error);
void cli_devices_free(CliDevices *devices);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliDevices, cli_devices_free)

void cli_devices_show(const CliStyle *style, const CliDevices *devices, GString *out);

/** cli_devices_json - the object of docs/schema/vm-devices.json. */
void cli_devices_json(JsonBuilder *json, const char *vm, const CliDevices *devices);

#endif
