/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_disk_events.h"

#include "agent/base/io_xml.h"
#include "agent/state/st_file.h"

#include <gio/gio.h>

struct IoDiskEvents {
    GFileMonitor *monitor;
    GHashTable *seen; /* status file -> its summary */
    void (*changed)(gpointer data);
    gpointer data;
};

static char *summary_of(const xmlNode *domain)
{
    static const char *const names[] = {"file", "dev", "name"};
    xmlNode *metadata = io_xml_child(domain, "metadata");
    g_autofree char *marks = metadata ? io_xml_dump(metadata) : NULL;
    GString *text = g_string_new(marks);

    for (const xmlNode *disk = io_xml_path(domain, "devices", "disk", NULL); disk; disk = io_xml_next(disk, "disk"))
        for (gsize i = 0; i < G_N_ELEMENTS(names); i++) {
            const char *value = io_xml_attr(io_xml_child(disk, "source"), names[i]);
            g_string_append_printf(text, "\n%s", value ? value : "");
        }
    return g_string_free(text, FALSE);
}

/* Returns: whether a domain that was known has changed. */
static gboolean read_status(IoDiskEvents *events, const char *path)
{
    g_autofree char *text = g_str_has_suffix(path, ".xml") ? st_file_read(path) : NULL;
    g_autoptr(xmlDoc) doc = text ? io_xml_parse(text, -1, NULL) : NULL;
    const char *before = g_hash_table_lookup(events->seen, path);

    if (doc == NULL) {
        g_hash_table_remove(events->seen, path);
        return FALSE;
    }
    if (before && !io_xml_attr_is(io_xml_root(doc), "state", "running"))
        return FALSE;
    char *now = summary_of(io_xml_child(io_xml_root(doc), "domain"));
    gboolean changed = before && !g_str_equal(before, now);
    g_hash_table_replace(events->seen, g_strdup(path), now);
    return changed;
}

/* libvirt renames a new file over the old one. */
static void on_event(GFileMonitor *monitor, GFile *file, GFile *renamed, GFileMonitorEvent kind, gpointer data)
{
    IoDiskEvents *events = data;

    if (read_status(events, g_file_peek_path(renamed ? renamed : file)))
        events->changed(events->data);
}

IoDiskEvents *io_disk_events_new(const char *directory, void (*changed)(gpointer data), gpointer data, GError **error)
{
    g_autoptr(GFile) watched = g_vfs_get_file_for_path(g_vfs_get_local(), directory);
    GFileMonitor *monitor = g_file_monitor_directory(watched, G_FILE_MONITOR_WATCH_MOVES, NULL, error);

    if (monitor == NULL)
        return NULL;
    IoDiskEvents *events = g_new(IoDiskEvents, 1);
    *events = (IoDiskEvents){monitor, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free), changed, data};
    g_signal_connect(monitor, "changed", G_CALLBACK(on_event), events);
    g_autoptr(GDir) listing = g_dir_open(directory, 0, NULL);
    for (const char *name; listing && (name = g_dir_read_name(listing));) {
        g_autofree char *path = g_build_filename(directory, name, NULL);
        read_status(events, path);
    }
    return events;
}

void io_disk_events_free(IoDiskEvents *events)
{
    g_file_monitor_cancel(events->monitor);
    g_object_unref(events->monitor);
    g_hash_table_unref(events->seen);
    g_free(events);
}
