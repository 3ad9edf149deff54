/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_moved.h"

#include "agent/base/io_run.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SSH_MS 30000u

char *mig_moved_name(const char *path, gint64 now_s)
{
    g_autoptr(GDateTime) now = g_date_time_new_from_unix_local(now_s);
    g_autofree char *date = g_date_time_format(now, "%Y%m%d-%H%M%S");

    return g_strconcat(path, ".moved-", date, NULL);
}

/* Network file systems have no RENAME_NOREPLACE. */
int mig_moved_rename(const char *path, const char *name)
{
    if (access(name, F_OK) != 0)
        return rename(path, name);
    errno = EEXIST;
    return -1;
}

static void add_ssh_options(GStrvBuilder *words, GUri *uri, GHashTable *parameters)
{
    const char *key = g_hash_table_lookup(parameters, "keyfile");
    g_autofree char *port = g_strdup_printf("%d", g_uri_get_port(uri));

    g_strv_builder_add_many(words, "-o", "BatchMode=yes", NULL);
    if (g_strcmp0(g_hash_table_lookup(parameters, "no_verify"), "1") == 0)
        g_strv_builder_add_many(words, "-o", "StrictHostKeyChecking=no", NULL);
    if (key)
        g_strv_builder_add_many(words, "-i", key, NULL);
    if (g_uri_get_port(uri) > 0)
        g_strv_builder_add_many(words, "-p", port, NULL);
    if (g_uri_get_userinfo(uri))
        g_strv_builder_add_many(words, "-l", g_uri_get_userinfo(uri), NULL);
}

GStrv mig_moved_ssh_command(const char *uri, const char *path, const char *name)
{
    g_autoptr(GUri) parsed = g_uri_parse(uri, G_URI_FLAGS_ENCODED_QUERY, NULL);
    const char *host = parsed ? g_uri_get_host(parsed) : NULL;

    if (host == NULL || *host == '\0' || strcmp(g_uri_get_scheme(parsed), "qemu+ssh") != 0)
        return NULL;
    const char *query = g_uri_get_query(parsed);
    g_autoptr(GHashTable) parameters = g_uri_parse_params(query ? query : "", -1, "&;", G_URI_PARAMS_NONE, NULL);
    /* With these the libvirt behind the URI may be on another host than the one that ssh reaches. */
    if (parameters == NULL || g_hash_table_contains(parameters, "command") ||
        g_hash_table_contains(parameters, "socket"))
        return NULL;
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    g_autofree char *from = g_shell_quote(path), *to = g_shell_quote(name);
    g_autofree char *script = g_strdup_printf("test ! -e %s && mv -n -- %s %s", to, from, to);
    g_strv_builder_add(words, "ssh");
    add_ssh_options(words, parsed, parameters);
    g_strv_builder_add_many(words, "--", host, script, NULL);
    return g_strv_builder_end(words);
}

gboolean mig_moved_rename_at(const char *uri, const char *path, const char *name)
{
    g_auto(GStrv) command = mig_moved_ssh_command(uri, path, name);
    g_autoptr(IoRun) ssh = command ? io_run((const char *const *)command, NULL, SSH_MS) : NULL;

    if (ssh)
        fputs(ssh->err, stderr); /* the caller only says that the file was not renamed */
    return ssh && !ssh->error;
}
