/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this host says while it leads, told to the admin's programs and counted for Prometheus. */
#include "agent/daemon/hd_daemon.h"

#include <errno.h>
#include <glib/gstdio.h>

#include "agent/io/io_note_json.h"

#define METRICS_MS 15000

void hd_tell(HdDaemon *daemon, const HaNote *note, guint64 term)
{
    if (note->id <= daemon->told_id || note->id >> 32 != term)
        return;
    daemon->told_id = note->id;
    hd_metrics_count(&daemon->counts, note);
    g_autofree char *sentence = ha_note_sentence(note);
    g_autofree char *json = io_note_json(note);
    io_messenger_tell(daemon->messenger, ha_note_weight(note), sentence, json);
}

void hd_metrics_write(HdDaemon *daemon)
{
    const char *path = daemon->settings.metrics_path;
    gint64 now_ms = hd_now_ms();
    if (!*path || now_ms < daemon->metrics_ms)
        return;
    daemon->metrics_ms = now_ms + METRICS_MS;
    g_autofree char *text = hd_metrics_text(daemon->core, &daemon->counts);
    g_autoptr(GError) error = NULL;
    if (!g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, &error))
        g_warning("[metrics] textfile: %s", error->message);
}

void hd_metrics_end(const HdDaemon *daemon)
{
    const char *path = daemon->settings.metrics_path;
    if (*path && g_unlink(path) < 0 && errno != ENOENT)
        g_warning("[metrics] textfile: cannot remove %s: %s; remove it by hand, or its outdated values will still be "
                  "exported",
            path, g_strerror(errno));
}
