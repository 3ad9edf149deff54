/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_name.h"

#include "agent/core/util/ha_vm_name.h"
#include "agent/local/io_cib_xml.h"

const char *io_cib_name_of(const xmlNode *primitive)
{
    return ha_vm_name_of(io_xml_attr(primitive, "id"), io_xml_value(primitive, "instance_attributes", "name"));
}

static const xmlNode *primitive_of(const xmlNode *cib, const char *id)
{
    return io_xml_find(io_xml_path(cib, "configuration", "resources", NULL), "primitive", "id", id);
}

/* Another tool may have made the VM with an id that hactl would not give, such as one with an umlaut. */
char *io_cib_name_id(const xmlNode *cib, const char *name)
{
    return ha_name_check(name) || primitive_of(cib, name) ? g_strdup(name) : ha_vm_name_id(name);
}

static void change_free(gpointer data)
{
    HaChange *change = data;
    g_free(change->vm);
    g_free(change);
}

GPtrArray *io_cib_name_changes(const xmlNode *cib, const GPtrArray *changes)
{
    GPtrArray *written = g_ptr_array_new_with_free_func(change_free);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        HaChange *one = g_memdup2(change, sizeof *change);
        one->vm = change->vm ? io_cib_name_id(cib, change->vm) : NULL;
        if (change->kind == HA_CHANGE_VM_ADD)
            one->name = g_strcmp0(one->vm, change->vm) == 0 ? NULL : change->vm;
        g_ptr_array_add(written, one);
    }
    return written;
}

char *io_cib_name_list(const xmlNode *cib, const char *ids)
{
    g_auto(GStrv) words = g_strsplit(ids, " ", -1);
    GString *names = g_string_new(NULL);
    for (char **id = words; *id; id++) {
        const xmlNode *primitive = primitive_of(cib, *id);
        ha_vm_name_list_add(names, primitive ? io_cib_name_of(primitive) : *id);
    }
    return g_string_free(names, FALSE);
}
