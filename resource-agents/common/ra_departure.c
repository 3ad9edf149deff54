/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_departure.h"

#include "agent/state/st_file.h"

static GMutex writing;

/* The file is missing until the first host has left. */
static GKeyFile *load(const char *path)
{
    GKeyFile *file = g_key_file_new();

    g_key_file_load_from_file(file, path, G_KEY_FILE_NONE, NULL);
    return file;
}

static gboolean save(GKeyFile *file, const char *path, GError **error)
{
    g_autofree char *text = g_key_file_to_data(file, NULL, NULL);

    return st_file_write(path, text, error);
}

RaDeparture ra_departure_read(const char *path, guint32 node_id)
{
    g_autoptr(GKeyFile) file = load(path);
    g_autofree char *id = g_strdup_printf("%u", node_id);

    return (RaDeparture){
        g_key_file_get_int64(file, id, "earlier_us", NULL), g_key_file_get_int64(file, id, "left_us", NULL)};
}

gboolean ra_departure_note(const char *path, guint32 node_id, gboolean member, gint64 now_us, GError **error)
{
    g_autoptr(GMutexLocker) locker G_GNUC_UNUSED = g_mutex_locker_new(&writing);
    g_autoptr(GKeyFile) file = load(path);
    g_autofree char *id = g_strdup_printf("%u", node_id);
    gint64 left_us = g_key_file_get_int64(file, id, "left_us", NULL);

    if (left_us)
        g_key_file_set_int64(file, id, "earlier_us", left_us);
    g_key_file_set_int64(file, id, "left_us", member ? 0 : now_us);
    return save(file, path, error);
}

gboolean ra_departure_forget(const char *path, guint32 node_id, gint64 earlier_us, GError **error)
{
    g_autoptr(GMutexLocker) locker G_GNUC_UNUSED = g_mutex_locker_new(&writing);
    RaDeparture now = ra_departure_read(path, node_id);

    if (now.left_us || now.earlier_us != earlier_us)
        return TRUE;
    g_autoptr(GKeyFile) file = load(path);
    g_autofree char *id = g_strdup_printf("%u", node_id);
    g_key_file_set_int64(file, id, "earlier_us", 0);
    return save(file, path, error);
}

gboolean ra_departure_may_run(RaDeparture departure, gint64 wait_s, gint64 now_us)
{
    gint64 left_us = departure.left_us ? departure.left_us : now_us;

    return departure.earlier_us && left_us - departure.earlier_us < (gint64)RA_DEPARTURE_RECENT_S * G_USEC_PER_SEC &&
           now_us < left_us + wait_s * G_USEC_PER_SEC;
}
