/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_quorum.h"

#include <string.h>

void su_quorum_times(guint detect_ms, SuQuorumDisk *ret_disk)
{
    ret_disk->timeout_ms = MAX(detect_ms / 11 * 4, 400);
    ret_disk->sync_timeout_ms = MAX(detect_ms, 1000);
}

/* "NAME {" opens a section; corosync wants each brace on a line of its own. */
static gboolean opens(const char *line, const char *name)
{
    gsize len = strlen(name);
    return g_str_has_prefix(line, name) && line[len + strspn(line + len, " \t")] == '{';
}

/* With wait_for_all a half that was without quorum for a moment waits for the other half as well as for the disk. */
static gboolean excludes_device(const char *line)
{
    static const char *const keys[] = {
        "two_node", "auto_tie_breaker", "last_man_standing", "allow_downscale", "expected_votes", "wait_for_all", NULL};
    for (guint i = 0; keys[i]; i++)
        if (g_str_has_prefix(line, keys[i]))
            return TRUE;
    return FALSE;
}

char *su_quorum_conf(const char *conf, const SuQuorumDisk *disk, GError **error)
{
    g_autofree char *section = g_strdup_printf(
        "    device {\n        model: %s\n        votes: 1\n        timeout: %u\n        sync_timeout: %u\n        "
        "disk: "
        "%s\n    }\n",
        disk->model, disk->timeout_ms, disk->sync_timeout_ms, disk->disk);
    return su_quorum_with_device(conf, section, error);
}

char *su_quorum_with_device(const char *conf, const char *section, GError **error)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_auto(GStrv) lines = g_strsplit(conf, "\n", -1);
    guint depth = 0, device = 0; /* device: the depth at which an old one began */
    gboolean in_quorum = FALSE, found = FALSE;
    for (guint i = 0; lines[i] && (lines[i + 1] || *lines[i]); i++) {
        g_autofree char *line = g_strstrip(g_strdup(lines[i]));
        gboolean comment = *line == '#', open = !comment && g_str_has_suffix(line, "{"), close = *line == '}';
        gboolean dropped =
            device || (in_quorum && depth == 1 && !comment && (opens(line, "device") || excludes_device(line)));
        if (in_quorum && depth == 1 && opens(line, "device"))
            device = depth + 1;
        if (depth == 0 && opens(line, "quorum"))
            in_quorum = TRUE;
        if (close && depth == 1 && in_quorum) {
            if (!found)
                g_string_append(out, section);
            found = TRUE;
            in_quorum = FALSE;
        }
        if (close && device == depth)
            device = 0;
        depth += open ? 1 : 0;
        depth -= close && depth > 0 ? 1 : 0;
        if (!dropped)
            g_string_append_printf(out, "%s\n", lines[i]);
    }
    if (found)
        return g_string_free(g_steal_pointer(&out), FALSE);
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "corosync.conf has no quorum section; add one that contains \"provider: corosync_votequorum\"");
    return NULL;
}
