/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_members.h"

#include <string.h>

#include "agent/setup/su_lines.h"

#define NODES_MAX 128u
#define LINKS_MAX 8u

static void member_free(SuMember *member)
{
    g_free(member->name);
    g_free(member->addresses);
    g_free(member);
}

void su_members_free(SuMembers *members)
{
    if (!members)
        return;
    g_free(members->cluster);
    g_ptr_array_unref(members->nodes);
    g_free(members);
}

static SuMembers *members_new(void)
{
    SuMembers *members = g_new0(SuMembers, 1);
    members->nodes = g_ptr_array_new_with_free_func((GDestroyNotify)member_free);
    return members;
}

static gint by_name(gconstpointer a, gconstpointer b)
{
    return strcmp((*(const SuMember *const *)a)->name, (*(const SuMember *const *)b)->name);
}

/* @addresses: char*, at least one; with a NULL behind them afterwards. */
static void add(SuMembers *members, const char *name, GPtrArray *addresses)
{
    SuMember *member = g_new0(SuMember, 1);
    g_ptr_array_add(addresses, NULL);
    member->name = g_strdup(name ? name : addresses->pdata[0]);
    member->addresses = g_strjoinv(",", (char **)addresses->pdata);
    g_ptr_array_add(members->nodes, member);
}

/* ---- written ---- */

typedef struct {
    SuMembers *members;
    GPtrArray *addresses; /* char*: of the node whose lines are read */
    char *name;           /* nullable: the same */
} Reader;

static void end_node(Reader *reader)
{
    if (reader->addresses->len > 0)
        add(reader->members, reader->name, reader->addresses);
    g_ptr_array_set_size(reader->addresses, 0);
    g_clear_pointer(&reader->name, g_free);
}

static void read_line(const SuLine *line, gpointer data)
{
    Reader *reader = data;
    gboolean node = strcmp(line->section, "nodelist.node") == 0;
    if (node && line->kind != SU_LINE_ITEM)
        end_node(reader);
    else if (node && strcmp(line->key, "name") == 0) {
        g_free(reader->name);
        reader->name = g_strdup(line->value);
    } else if (node && g_str_has_prefix(line->key, "ring") && g_str_has_suffix(line->key, "_addr"))
        g_ptr_array_add(reader->addresses, g_strdup(line->value));
    else if (line->kind == SU_LINE_ITEM && strcmp(line->key, "cluster_name") == 0) {
        g_free(reader->members->cluster);
        reader->members->cluster = g_strdup(line->value);
    }
}

SuMembers *su_members_of_conf(const char *conf)
{
    Reader reader = {.members = members_new(), .addresses = g_ptr_array_new_with_free_func(g_free)};
    su_lines_each(conf, read_line, &reader);
    end_node(&reader); /* the last brace may be missing */
    g_ptr_array_unref(reader.addresses);
    g_ptr_array_sort(reader.members->nodes, by_name);
    return reader.members;
}

/* ---- running ---- */

/* The value in "key (type) = value"; (transfer full), NULL when there is no such line. */
static char *cmap_value(const char *cmap, const char *key)
{
    g_autofree char *begin = g_strconcat(key, " (", NULL);
    for (const char *line = cmap; line; line = strchr(line, '\n') ? strchr(line, '\n') + 1 : NULL) {
        const char *equals = g_str_has_prefix(line, begin) ? strstr(line, ") = ") : NULL;
        if (equals)
            return g_strstrip(g_strndup(equals + 4, strcspn(equals + 4, "\n")));
    }
    return NULL;
}

static char *node_value(const char *cmap, guint node, const char *leaf)
{
    g_autofree char *key = g_strdup_printf("nodelist.node.%u.%s", node, leaf);
    return cmap_value(cmap, key);
}

SuMembers *su_members_of_tools(const char *cmap, const char *quorum)
{
    SuMembers *members = members_new();
    const char *votes = quorum ? strstr(quorum, "Expected votes:") : NULL;
    members->cluster = cmap_value(cmap, "totem.cluster_name");
    members->votes = votes ? (guint)g_ascii_strtoull(votes + strlen("Expected votes:"), NULL, 10) : 0;
    for (guint i = 0; i < NODES_MAX; i++) {
        g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *name = node_value(cmap, i, "name");
        for (guint j = 0; j < LINKS_MAX; j++) {
            g_autofree char *leaf = g_strdup_printf("ring%u_addr", j);
            char *address = node_value(cmap, i, leaf);
            if (address)
                g_ptr_array_add(addresses, address);
        }
        if (addresses->len > 0)
            add(members, name, addresses);
    }
    g_ptr_array_sort(members->nodes, by_name);
    return members;
}

/* ---- questions ---- */

const SuMember *su_members_find(const SuMembers *members, const char *name)
{
    for (guint i = 0; i < members->nodes->len; i++) {
        const SuMember *member = members->nodes->pdata[i];
        if (strcmp(member->name, name) == 0)
            return member;
    }
    return NULL;
}

gboolean su_members_alone(const SuMembers *members)
{
    for (guint i = 0; i < members->nodes->len; i++) {
        const char *address = ((const SuMember *)members->nodes->pdata[i])->addresses;
        if (!g_str_has_prefix(address, "127.") && !g_str_has_prefix(address, "::1") &&
            !g_str_has_prefix(address, "localhost"))
            return FALSE;
    }
    return TRUE;
}

char *su_members_text(const SuMembers *members)
{
    g_autoptr(GString) text = g_string_new(NULL);
    g_string_append_printf(text, "'%s' with ", members->cluster ? members->cluster : "(unnamed)");
    for (guint i = 0; i < members->nodes->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", ((const SuMember *)members->nodes->pdata[i])->name);
    return g_strdup(members->nodes->len ? text->str : "a cluster without a node list");
}

static char *nodes_differ(const SuMembers *written, const SuMembers *runs)
{
    for (guint i = 0; i < written->nodes->len; i++) {
        const SuMember *node = written->nodes->pdata[i], *other = su_members_find(runs, node->name);
        if (other && strcmp(other->addresses, node->addresses) != 0)
            return g_strdup_printf("%s is using the address %s, but the configured address is %s", node->name,
                other->addresses, node->addresses);
    }
    return NULL;
}

static gboolean same_names(const SuMembers *written, const SuMembers *runs)
{
    for (guint i = 0; i < written->nodes->len; i++)
        if (!su_members_find(runs, ((const SuMember *)written->nodes->pdata[i])->name))
            return FALSE;
    return written->nodes->len == runs->nodes->len;
}

char *su_members_differ(const SuMembers *written, const SuMembers *runs)
{
    if (g_strcmp0(written->cluster, runs->cluster) != 0 || !same_names(written, runs)) {
        g_autofree char *is = su_members_text(runs), *should = su_members_text(written);
        return g_strdup_printf("the running cluster is %s, but the configured cluster is %s", is, should);
    }
    char *nodes = nodes_differ(written, runs);
    if (nodes || runs->votes == 0 || runs->votes >= written->nodes->len)
        return nodes;
    return g_strdup_printf("corosync expects %u vote%s, but %u hosts are configured", runs->votes,
        runs->votes == 1 ? "" : "s", written->nodes->len);
}
