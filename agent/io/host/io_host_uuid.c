/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_host_uuid.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/base/io_xml.h"
#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <stdlib.h>
#include <string.h>

char *io_host_uuid_read(const char *capabilities)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(capabilities, -1, NULL);

    return io_xml_copy_content(io_xml_path(io_xml_root(doc), "host", "uuid", NULL));
}

void io_host_uuid_look(GPtrArray *facts)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(IO_LIBVIRT_URI, &reason);
    char *capabilities = conn ? virConnectGetCapabilities(conn) : NULL;
    g_autofree char *uuid = capabilities ? io_host_uuid_read(capabilities) : NULL;

    free(capabilities);
    if (conn)
        virConnectClose(conn);
    if (uuid)
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_UUID, "", uuid, 0));
}
