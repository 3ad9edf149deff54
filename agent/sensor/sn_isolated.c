/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sensor/sn_isolated.h"

#include <string.h>

#define UPPER "upper_"

static gboolean has(const char *net, const char *interface, const char *file)
{
    g_autofree char *path = g_build_filename(net, interface, file, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

/* Reading it fails while the interface is switched off. */
static gboolean has_carrier(const char *net, const char *interface)
{
    g_autofree char *path = g_build_filename(net, interface, "carrier", NULL);
    g_autofree char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) && *text == '1';
}

/* Taps are the VMs' ports. They keep the bridge's own carrier up, so the other ports have to be asked. */
static gboolean is_isolated_bridge(const char *net, const char *bridge)
{
    g_autofree char *path = g_build_filename(net, bridge, "brif", NULL);
    g_autoptr(GDir) ports = g_dir_open(path, 0, NULL);
    gboolean has_vms = FALSE;
    for (const char *port; ports && (port = g_dir_read_name(ports));) {
        if (has(net, port, "tun_flags"))
            has_vms = TRUE;
        else if (has_carrier(net, port))
            return FALSE;
    }
    return has_vms;
}

static void add_name(GString *isolated, const char *name)
{
    g_string_append_printf(isolated, "%s%s", isolated->len ? " " : "", name);
}

/* Adds the interfaces on top of @interface that have lost their carrier with it to @next, and those whose VMs are cut
 * off to @isolated. */
static void look_above(const char *net, const char *interface, GPtrArray *next, GString *isolated)
{
    g_autofree char *path = g_build_filename(net, interface, NULL);
    g_autoptr(GDir) entries = g_dir_open(path, 0, NULL);
    gboolean has_macvtap = FALSE;
    for (const char *entry; entries && (entry = g_dir_read_name(entries));) {
        if (!g_str_has_prefix(entry, UPPER))
            continue;
        const char *upper = entry + strlen(UPPER);
        if (has(net, upper, "macvtap"))
            has_macvtap = TRUE;
        else if (is_isolated_bridge(net, upper))
            add_name(isolated, upper);
        else if (!has_carrier(net, upper))
            g_ptr_array_add(next, g_strdup(upper));
    }
    if (has_macvtap)
        add_name(isolated, interface);
}

/* Returns: (transfer full) NULL if no VM is cut off. */
static char *isolated_by(const char *net, const char *card)
{
    g_autoptr(GPtrArray) down = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) isolated = g_string_new(NULL);
    g_ptr_array_add(down, g_strdup(card));
    for (guint i = 0; i < down->len; i++) /* the kernel permits no cycles */
        look_above(net, down->pdata[i], down, isolated);
    return isolated->len ? g_strdup(isolated->str) : NULL;
}

void sn_isolated_read(const char *net, GString *out)
{
    g_autoptr(GDir) dir = g_dir_open(net, 0, NULL);
    for (const char *card; dir && (card = g_dir_read_name(dir));) {
        g_autofree char *isolated = has(net, card, "device") && !has_carrier(net, card) ? isolated_by(net, card) : NULL;
        if (isolated)
            g_string_append_printf(out, "%s/isolates:%s\n", card, isolated);
    }
}
