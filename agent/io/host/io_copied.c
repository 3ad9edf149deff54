/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_copied.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/setup/su_setting.h"

#include <string.h>

/* Returns: (transfer full) nullable: what is in the file, without its last line break. */
static char *text_of(const char *root, const char *file)
{
    g_autofree char *path = g_strconcat(root, file, NULL);
    char *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) ? g_strchomp(text) : NULL;
}

static void add(GPtrArray *facts, const char *subject, const char *name)
{
    if (name && *name)
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_COPIED, subject, name, 0));
}

/* Those of QEMU's own initiator have a name for each VM. */
static void read_iscsi(const char *root, GPtrArray *facts)
{
    g_autofree char *path = g_strconcat(root, "/sys/class/iscsi_session", NULL);
    g_autofree char *text = text_of(root, "/etc/iscsi/initiatorname.iscsi");
    g_autoptr(GDir) sessions = g_dir_open(path, 0, NULL);
    g_autofree char *name = text ? su_setting(text, "InitiatorName") : NULL;

    if (sessions && g_dir_read_name(sessions))
        add(facts, HA_GROUND_COPIED_ISCSI, name);
}

/* One in the host itself asks for no name. */
static void read_nvme(const char *root, GPtrArray *facts)
{
    g_autofree char *path = g_strconcat(root, "/sys/class/nvme", NULL), *name = text_of(root, "/etc/nvme/hostnqn");
    g_autoptr(GDir) controllers = g_dir_open(path, 0, NULL);

    for (const char *one; controllers && (one = g_dir_read_name(controllers));) {
        g_autofree char *file = g_strdup_printf("/sys/class/nvme/%s/transport", one), *way = text_of(root, file);
        if (way && strcmp(way, "pcie") != 0) {
            add(facts, HA_GROUND_COPIED_NVME, name);
            return;
        }
    }
}

void io_copied_read(const char *root, GPtrArray *facts)
{
    g_autofree char *machine = text_of(root, "/etc/machine-id");

    read_iscsi(root, facts);
    read_nvme(root, facts);
    add(facts, HA_GROUND_COPIED_MACHINE, machine);
}

void io_copied_look(GPtrArray *facts)
{
    io_copied_read("", facts);
}
