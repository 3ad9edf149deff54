/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_uplink.h"

#include <net/if.h>
#include <string.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"

/* The kernel's BR_STATE_*: what passes no frame. Listening and learning are on their way to forwarding. */
#define PORT_DISABLED 0
#define PORT_BLOCKING 4
#define UPPER "upper_"
#define CARRIES_BYTES 1000U /* without the fact, the loss of the bond evacuates all VMs */

/* Returns: @otherwise where the file is missing, or the kernel has no answer (the carrier of what is down). */
static guint64 number(const char *net, const char *interface, const char *file, guint64 otherwise)
{
    g_autofree char *path = g_build_filename(net, interface, file, NULL);
    g_autofree char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? g_ascii_strtoull(text, NULL, 0) : otherwise;
}

static gboolean has(const char *net, const char *interface, const char *file)
{
    g_autofree char *path = g_build_filename(net, interface, file, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

static gboolean is_up(const char *net, const char *interface)
{
    return (number(net, interface, "flags", 0) & IFF_UP) != 0;
}

/* Returns: static; NULL: frames can leave by it. */
static const char *obstacle(const char *net, const char *interface)
{
    guint64 state = number(net, interface, "brport/state", G_MAXUINT64);
    if (!is_up(net, interface))
        return "is down";
    if (number(net, interface, "carrier", 0) == 0)
        return "has no carrier";
    return state == PORT_DISABLED || state == PORT_BLOCKING ? "is blocked by the bridge" : NULL;
}

/* @ret_why: (transfer full), set when it leads nowhere. */
static gboolean bridge_leads_out(const char *net, const char *bridge, char **ret_why)
{
    g_autofree char *path = g_build_filename(net, bridge, "brif", NULL);
    g_autoptr(GDir) ports = g_dir_open(path, 0, NULL);
    g_autofree char *why = NULL;
    for (const char *port; ports && (port = g_dir_read_name(ports));) {
        const char *stands = has(net, port, "tun_flags") ? "" : obstacle(net, port);
        if (!stands && is_up(net, bridge))
            return TRUE;
        if (stands && *stands && !why)
            why = g_strdup_printf("%s %s", port, stands);
    }
    *ret_why = !is_up(net, bridge) ? g_strdup("the bridge is down")
               : why               ? g_steal_pointer(&why)
                                   : g_strdup("no network interface is attached to the bridge");
    return FALSE;
}

static void read_one(const char *net, const char *interface, GPtrArray *facts)
{
    g_autofree char *why = NULL;
    gboolean out;
    if (has(net, interface, "bridge")) {
        out = bridge_leads_out(net, interface, &why);
    } else {
        const char *stands = obstacle(net, interface);
        out = !stands;
        why = stands ? g_strdup_printf("the interface %s", stands) : NULL;
    }
    g_ptr_array_add(facts, ha_fact_new("uplink", interface, why, out));
}

static void read_bond(const char *net, const char *bond, GPtrArray *facts)
{
    g_autoptr(GPtrArray) above = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(above, g_strdup(bond));
    for (guint i = 0; i < above->len; i++) { /* the kernel permits no cycles */
        g_autofree char *path = g_build_filename(net, above->pdata[i], NULL);
        g_autoptr(GDir) entries = g_dir_open(path, 0, NULL);
        for (const char *entry; entries && (entry = g_dir_read_name(entries));)
            if (g_str_has_prefix(entry, UPPER) && !has(net, entry + strlen(UPPER), "macvtap"))
                g_ptr_array_add(above, g_strdup(entry + strlen(UPPER)));
    }
    g_ptr_array_add(above, NULL);
    g_autofree char *names = g_strjoinv(" ", (char **)above->pdata + 1);
    if (*names && strlen(names) <= CARRIES_BYTES)
        g_ptr_array_add(facts, ha_fact_new(HA_BOND_CARRIES, bond, names, 0));
}

void io_uplink_read(const char *root, GPtrArray *facts)
{
    g_autofree char *net = g_strconcat(root, "/sys/class/net", NULL);
    g_autoptr(GDir) dir = g_dir_open(net, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        if (strcmp(name, "lo") != 0 && !has(net, name, "tun_flags") && !has(net, name, "master"))
            read_one(net, name, facts);
        if (has(net, name, "bonding"))
            read_bond(net, name, facts);
    }
}

void io_uplink_look(GPtrArray *facts)
{
    io_uplink_read("", facts);
}
