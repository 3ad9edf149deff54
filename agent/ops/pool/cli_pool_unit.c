/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_unit.h"

#include "agent/cli/cli_format.h"

#include <string.h>

#define HEADER "# Written by hactl for pool %s. Changes are overwritten.\n"

char *cli_pool_unit_name(const HaPoolSpec *pool)
{
    GString *name = g_string_new(NULL);
    for (const char *at = pool->path + 1; *at; at++)
        if (*at == '-' || (*at == '.' && name->len == 0))
            g_string_append_printf(name, "\\x%02x", (guint)*at);
        else
            g_string_append_c(name, *at == '/' ? '-' : *at);
    return g_string_free(g_string_append(name, ".mount"), FALSE);
}

/* systemd itself orders an NFS mount after network-online.target. remote-fs.target only wants the unit, so a failed
 * mount holds nothing up once it has timed out. */
char *cli_pool_unit_text(const HaPoolSpec *pool)
{
    return g_strdup_printf(HEADER "[Unit]\n"
                                  "Description=hactl pool %s\n"
                                  "Documentation=man:hactl(8)\n"
                                  "# Mounted before these start VMs, and unmounted after they have stopped.\n"
                                  "Before=remote-fs.target libvirtd.service virtqemud.service libvirt-guests.service\n"
                                  "Before=virt-guest-shutdown.target pacemaker.service hactl-handover.service\n"
                                  "\n"
                                  "[Mount]\n"
                                  "What=%s\n"
                                  "Where=%s\n"
                                  "Type=nfs\n"
                                  "Options=%s%shard\n"
                                  "# If the server is down, the host boots without the pool, and hactld retries.\n"
                                  "TimeoutSec=%u\n"
                                  "\n"
                                  "[Install]\n"
                                  "WantedBy=remote-fs.target\n",
        pool->name, pool->name, pool->source, pool->path, pool->options ? pool->options : "", pool->options ? "," : "",
        CLI_POOL_UNIT_TIMEOUT_S);
}

gboolean cli_pool_unit_is_own(const HaPoolSpec *pool, const char *text)
{
    g_autofree char *header = g_strdup_printf(HEADER, pool->name);
    return text && g_str_has_prefix(text, header);
}

/* Returns: (transfer full) the last complaint of mount or mount.nfs, without the program's name; NULL if there is none.
 */
static char *complaint_in(const char *journal)
{
    g_auto(GStrv) lines = g_strsplit(journal ? journal : "", "\n", -1);
    const char *last = NULL;
    for (char **line = lines; *line; line++)
        if ((g_str_has_prefix(*line, "mount.nfs") || g_str_has_prefix(*line, "mount:")) && strstr(*line, ": "))
            last = strstr(*line, ": ") + 2;
    return last ? g_strdelimit(cli_format_clean(last), ";", ',') : NULL;
}

static const char *remedy_for(const char *complaint)
{
    /* Parts of the messages of mount.nfs(8). */
    static const struct {
        const char *words, *remedy;
    } rows[] = {
        {"access denied", "check the path, and export it to the addresses of all hosts"},
        {"No such file or directory", "check the path, and export it to the addresses of all hosts"},
        {"Operation not permitted", "export the path to the addresses of all hosts"},
        {"resolve server", "correct the server's name, or use its address"},
        {"incorrect mount option", "correct the mount options"},
        {"not supported", "check the NFS version in the mount options"},
        {"No such device", "install a kernel that has the NFS client"},
        {"Connection", "check that the NFS server is running, and that this host can reach its TCP port 2049"},
        {"unreachable", "check this host's network connection to the server"},
        {"No route", "check this host's network connection to the server"},
    };
    for (guint i = 0; complaint && i < G_N_ELEMENTS(rows); i++)
        if (strstr(complaint, rows[i].words))
            return rows[i].remedy;
    return NULL;
}

char *cli_pool_unit_failure(const HaPoolSpec *pool, const char *result, const char *journal)
{
    if (g_strcmp0(result, "timeout") == 0)
        return g_strdup_printf("cannot mount %s: the server did not respond within %u s; %s", pool->source,
            CLI_POOL_UNIT_TIMEOUT_S, remedy_for("Connection"));
    g_autofree char *complaint = complaint_in(journal);
    if (remedy_for(complaint))
        return g_strdup_printf("cannot mount %s: %s; %s", pool->source, complaint, remedy_for(complaint));
    g_autofree char *name = cli_pool_unit_name(pool);
    g_autofree char *typed = g_strescape(name, NULL);
    return g_strdup_printf("cannot mount %s%s%s; run 'journalctl -u %s' on that host for details", pool->source,
        complaint ? ": " : "", complaint ? complaint : "", typed);
}
