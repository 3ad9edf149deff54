/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_layout.h"

#include <string.h>

#include "agent/core/model/ha_recommended.h"
#include "agent/setup/su_lines.h"
#include "agent/setup/su_members.h"
#include "agent/setup/su_server.h"

#define DISK_MODEL "hactl" /* quorum/qd_corosync.h */
#define NONE G_MAXUINT     /* no such line */
#define DIGEST_CHARS 16u

typedef struct {
    guint open, close;
    guint name_line, id_line, link_lines[SU_LINKS_MAX];
    guint links; /* a bit for each link number */
    guint32 id;
    guint votes;
    char *name;
} Block;

/* Where in the text what is that may have to change. */
typedef struct {
    GStrv lines;
    GArray *nodes; /* Block */
    guint nodelist_close, totem_open, version_line, quorum_open, two_node, expected, device_open, device_close,
        device_votes, token, coefficient, consensus;
    guint64 version, expected_votes;
    guint token_ms, votes_of_device;
    gboolean ties; /* auto_tie_breaker is on */
    gboolean pair; /* two_node is on */
    char *model, *algorithm, *server;
} Layout;

static void block_clear(gpointer data)
{
    g_free(((Block *)data)->name);
}

static void layout_clear(Layout *layout)
{
    g_strfreev(layout->lines);
    g_array_unref(layout->nodes);
    g_free(layout->model);
    g_free(layout->algorithm);
    g_free(layout->server);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Layout, layout_clear)

/* ---- read ---- */

static void see_edge(Layout *layout, const SuLine *line)
{
    gboolean open = line->kind == SU_LINE_OPEN;
    if (strcmp(line->section, "nodelist.node") == 0) {
        if (open)
            g_array_append_val(layout->nodes, ((Block){.open = line->number, .close = NONE, .votes = 1}));
        else if (layout->nodes->len)
            g_array_index(layout->nodes, Block, layout->nodes->len - 1).close = line->number;
    } else if (strcmp(line->section, "nodelist") == 0 && !open)
        layout->nodelist_close = line->number;
    else if (strcmp(line->section, "totem") == 0 && open)
        layout->totem_open = line->number;
    else if (strcmp(line->section, "quorum") == 0 && open)
        layout->quorum_open = line->number;
    else if (strcmp(line->section, "quorum.device") == 0)
        *(open ? &layout->device_open : &layout->device_close) = line->number;
}

static void keep(char **text, const char *value)
{
    g_free(*text);
    *text = g_strdup(value);
}

static void see_quorum(Layout *layout, const SuLine *line)
{
    if (strcmp(line->key, "two_node") == 0) {
        layout->two_node = line->number;
        layout->pair = strcmp(line->value, "0") != 0;
    } else if (strcmp(line->key, "auto_tie_breaker") == 0)
        layout->ties = strcmp(line->value, "0") != 0;
    else if (strcmp(line->key, "expected_votes") == 0) {
        layout->expected = line->number;
        layout->expected_votes = g_ascii_strtoull(line->value, NULL, 10);
    }
}

static guint number_of(const SuLine *line)
{
    return (guint)g_ascii_strtoull(line->value, NULL, 10);
}

static void see_node(Block *node, const SuLine *line)
{
    if (strcmp(line->key, "name") == 0) {
        keep(&node->name, line->value);
        node->name_line = line->number;
    } else if (strcmp(line->key, "nodeid") == 0) {
        node->id = number_of(line);
        node->id_line = line->number;
    } else if (strcmp(line->key, "quorum_votes") == 0)
        node->votes = number_of(line);
    else if (g_pattern_match_simple("ring?_addr", line->key) && (guint)(line->key[4] - '0') < SU_LINKS_MAX) {
        node->links |= 1u << (line->key[4] - '0');
        node->link_lines[line->key[4] - '0'] = line->number;
    }
}

static void see_totem(Layout *layout, const SuLine *line)
{
    if (strcmp(line->key, "config_version") == 0) {
        layout->version_line = line->number;
        layout->version = g_ascii_strtoull(line->value, NULL, 10);
    } else if (strcmp(line->key, "token") == 0) {
        layout->token = line->number;
        layout->token_ms = number_of(line);
    } else if (strcmp(line->key, "token_coefficient") == 0)
        layout->coefficient = line->number;
    else if (strcmp(line->key, "consensus") == 0)
        layout->consensus = line->number;
}

static void see_item(Layout *layout, const SuLine *line)
{
    Block *node = layout->nodes->len ? &g_array_index(layout->nodes, Block, layout->nodes->len - 1) : NULL;
    if (strcmp(line->section, "nodelist.node") == 0 && node)
        see_node(node, line);
    else if (strcmp(line->section, "totem") == 0)
        see_totem(layout, line);
    else if (strcmp(line->section, "quorum") == 0)
        see_quorum(layout, line);
    else if (strcmp(line->section, "quorum.device") == 0 && strcmp(line->key, "model") == 0)
        keep(&layout->model, line->value);
    else if (strcmp(line->section, "quorum.device") == 0 && strcmp(line->key, "votes") == 0) {
        layout->device_votes = line->number;
        layout->votes_of_device = number_of(line);
    } else if (strcmp(line->section, "quorum.device.net") == 0 && strcmp(line->key, "algorithm") == 0)
        keep(&layout->algorithm, line->value);
    else if (strcmp(line->section, "quorum.device.net") == 0 && strcmp(line->key, "host") == 0)
        keep(&layout->server, line->value);
}

static void see(const SuLine *line, gpointer data)
{
    if (line->kind == SU_LINE_ITEM)
        see_item(data, line);
    else
        see_edge(data, line);
}

static Layout read_layout(const char *conf)
{
    Layout layout = {.lines = g_strsplit(conf, "\n", -1),
        .nodes = g_array_new(FALSE, TRUE, sizeof(Block)),
        .nodelist_close = NONE,
        .totem_open = NONE,
        .version_line = NONE,
        .quorum_open = NONE,
        .two_node = NONE,
        .expected = NONE,
        .device_open = NONE,
        .device_close = NONE,
        .device_votes = NONE,
        .token = NONE,
        .coefficient = NONE,
        .consensus = NONE};
    g_array_set_clear_func(layout.nodes, block_clear);
    su_lines_each(conf, see, &layout);
    return layout;
}

static gboolean check_form(const Layout *layout, GError **error)
{
    gboolean named = layout->nodelist_close != NONE && layout->totem_open != NONE && layout->quorum_open != NONE;
    for (guint i = 0; i < layout->nodes->len; i++) {
        const Block *node = &g_array_index(layout->nodes, Block, i);
        named &= node->name && node->id && node->close != NONE;
    }
    if (!named)
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "corosync.conf lacks a totem, quorum or nodelist section, or has a node without a name or nodeid; add the "
            "missing parts on every host, then run 'corosync-cfgtool -R'");
    return named;
}

/* ---- change ---- */

/* Lines that are gone are empty pointers' stand-in: a text that no line of a file can be. */
static const char gone[] = "\n";

static void set(Layout *layout, guint line, char *text)
{
    g_free(layout->lines[line]);
    layout->lines[line] = text;
}

static void drop(Layout *layout, guint first, guint last)
{
    for (guint i = first; i <= last; i++)
        set(layout, i, g_strdup(gone));
}

static void put_below(Layout *layout, guint line, const char *text)
{
    set(layout, line, g_strdup_printf("%s\n%s", layout->lines[line], text));
}

/* The key and its indentation stay. */
static void set_value(Layout *layout, guint line, const char *value)
{
    const char *old = layout->lines[line];
    set(layout, line, g_strdup_printf("%.*s: %s", (int)strcspn(old, ":"), old, value));
}

static void raise_version(Layout *layout)
{
    g_autofree char *text = g_strdup_printf("    config_version: %" G_GUINT64_FORMAT, layout->version + 1);
    if (layout->version_line != NONE)
        set(layout, layout->version_line, g_steal_pointer(&text));
    else
        put_below(layout, layout->totem_open, text);
}

static void drop_device(Layout *layout)
{
    if (layout->device_close != NONE)
        drop(layout, layout->device_open, layout->device_close);
    g_clear_pointer(&layout->model, g_free);
}

static gboolean has_server(const Layout *layout)
{
    return g_strcmp0(layout->model, SU_SERVER_MODEL) == 0;
}

/* A disk and qnetd's default algorithm decide between two halves, and an odd number has none; qnetd's "last man
 * standing" has a vote less than there are hosts. */
static void follow_device(Layout *layout, guint nodes)
{
    gboolean halves = g_strcmp0(layout->model, DISK_MODEL) == 0 ||
                      (has_server(layout) && (!layout->algorithm || strcmp(layout->algorithm, "ffsplit") == 0));
    if (halves && nodes % 2 == 1)
        drop_device(layout);
    else if (g_strcmp0(layout->algorithm, "lms") == 0 && layout->model && layout->device_votes != NONE)
        set(layout, layout->device_votes, g_strdup_printf("        votes: %u", nodes - 1));
}

static void follow(Layout *layout, guint before, guint nodes)
{
    follow_device(layout, nodes);
    gboolean pair = nodes == 2 && !layout->model && !layout->ties;
    if (layout->two_node != NONE)
        drop(layout, layout->two_node, layout->two_node);
    if (pair)
        put_below(layout, layout->quorum_open, "    two_node: 1");
    if (layout->expected != NONE)
        set(layout, layout->expected,
            g_strdup_printf("    expected_votes: %" G_GUINT64_FORMAT, layout->expected_votes + nodes - before));
}

static char *text_of(const Layout *layout)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; layout->lines[i]; i++)
        if (strcmp(layout->lines[i], gone) != 0)
            g_string_append_printf(text, "%s%s", layout->lines[i], layout->lines[i + 1] ? "\n" : "");
    return g_string_free(text, FALSE);
}

static guint find(const Layout *layout, const char *name)
{
    for (guint i = 0; i < layout->nodes->len; i++)
        if (g_strcmp0(g_array_index(layout->nodes, Block, i).name, name) == 0)
            return i;
    return NONE;
}

/* Never one that a host had before, if that can be; a quorum disk has places for SU_NODES_MAX. */
static guint32 new_id(const Layout *layout)
{
    guint32 highest = 0, free = 1;
    for (guint i = 0; i < layout->nodes->len; i++)
        highest = MAX(highest, g_array_index(layout->nodes, Block, i).id);
    if (highest < SU_NODES_MAX)
        return highest + 1;
    for (guint i = 0; i < layout->nodes->len; i++)
        if (g_array_index(layout->nodes, Block, i).id == free) {
            free++;
            i = NONE; /* from the beginning */
        }
    return free;
}

static guint links_of(const Layout *layout)
{
    return layout->nodes->len ? g_array_index(layout->nodes, Block, 0).links : 0;
}

/* The addresses go to the cluster's link numbers, in ascending order: a cluster may have links 0 and 2. */
static char *node_text(const SuNode *node, guint32 id, guint links)
{
    GString *text = g_string_new("    node {\n");
    for (guint link = 0, i = 0; link < SU_LINKS_MAX && i < node->addresses->len; link++)
        if (!links || links & (1u << link))
            g_string_append_printf(text, "        ring%u_addr: %s\n", link, (char *)node->addresses->pdata[i++]);
    g_string_append_printf(text, "        name: %s\n        nodeid: %u\n    }", node->name, id);
    return g_string_free(text, FALSE);
}

static void insert(Layout *layout, const SuNode *node, guint32 id)
{
    g_autofree char *text = node_text(node, id, links_of(layout));
    set(layout, layout->nodelist_close, g_strdup_printf("%s\n%s", text, layout->lines[layout->nodelist_close]));
}

char *su_layout_add(const char *conf, const SuNode *node, guint32 id, GError **error)
{
    g_auto(Layout) layout = read_layout(conf);
    g_autoptr(SuCluster) cluster = su_cluster_of_conf(conf);
    guint before = layout.nodes->len;
    if (!check_form(&layout, error) || !su_cluster_check_node(cluster, node, error))
        return NULL;
    if (before >= SU_NODES_MAX) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "the cluster already has the maximum of %u hosts; remove a host first", before);
        return NULL;
    }
    insert(&layout, node, id ? id : new_id(&layout));
    follow(&layout, before, before + 1);
    raise_version(&layout);
    return text_of(&layout);
}

static gboolean check_there(const Layout *layout, const char *conf, const char *name, GError **error)
{
    if (!check_form(layout, error))
        return FALSE;
    if (find(layout, name) != NONE)
        return TRUE;
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    g_autofree char *text = su_members_text(members);
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT, "the cluster has no host %s; the cluster is %s", name, text);
    return FALSE;
}

char *su_layout_remove(const char *conf, const char *name, GError **error)
{
    g_auto(Layout) layout = read_layout(conf);
    guint before = layout.nodes->len;
    if (!check_there(&layout, conf, name, error))
        return NULL;
    if (before <= 2) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "a cluster needs at least two hosts, so that one can take over the other's VMs; to put another host in "
            "its place, run 'hactl node replace %s NODE=ADDRESS'",
            name);
        return NULL;
    }
    const Block *node = &g_array_index(layout.nodes, Block, find(&layout, name));
    drop(&layout, node->open, node->close);
    follow(&layout, before, before - 1);
    raise_version(&layout);
    return text_of(&layout);
}

static gboolean check_free(const char *without, const SuNode *node, GError **error)
{
    g_autoptr(SuCluster) others = su_cluster_of_conf(without);
    return su_cluster_check_node(others, node, error);
}

/* Returns: whether an address has changed. */
static gboolean rewrite(Layout *layout, const Block *old, const SuNode *node, guint32 id)
{
    g_autofree char *number = g_strdup_printf("%u", id);
    gboolean moved = FALSE;
    set_value(layout, old->name_line, node->name);
    set_value(layout, old->id_line, number);
    for (guint link = 0, i = 0; link < SU_LINKS_MAX && i < node->addresses->len; link++) {
        if (!(old->links & (1u << link)))
            continue;
        g_autofree char *before = g_strstrip(g_strdup(strchr(layout->lines[old->link_lines[link]], ':') + 1));
        moved |= strcmp(before, node->addresses->pdata[i]) != 0;
        set_value(layout, old->link_lines[link], node->addresses->pdata[i++]);
    }
    return moved;
}

/* The votes stay as they are: the list is shorter only for a moment. */
static char *without(const char *conf, const char *name)
{
    g_auto(Layout) layout = read_layout(conf);
    const Block *node = &g_array_index(layout.nodes, Block, find(&layout, name));
    drop(&layout, node->open, node->close);
    raise_version(&layout);
    return text_of(&layout);
}

gboolean su_layout_keeps_id(const char *conf, const char *name, const SuNode *node)
{
    g_autofree char *device = su_layout_device(conf);
    return strcmp(name, node->name) == 0 || g_strcmp0(device, DISK_MODEL) == 0;
}

char *su_layout_replace(const char *conf, const char *name, const SuNode *node, char **ret_between, GError **error)
{
    g_auto(Layout) layout = read_layout(conf);
    if (!check_there(&layout, conf, name, error))
        return NULL;
    g_autofree char *between = without(conf, name);
    if (!check_free(between, node, error))
        return NULL;
    const Block *old = &g_array_index(layout.nodes, Block, find(&layout, name));
    guint32 id = su_layout_keeps_id(conf, name, node) ? old->id : new_id(&layout);
    gboolean twice = rewrite(&layout, old, node, id) && id == old->id;
    layout.version += twice ? 1 : 0;
    raise_version(&layout);
    *ret_between = twice ? g_steal_pointer(&between) : NULL;
    return text_of(&layout);
}

static void set_totem(Layout *layout, guint line, const char *key, guint value)
{
    g_autofree char *text = g_strdup_printf("    %s: %u", key, value);
    if (line != NONE)
        set(layout, line, g_steal_pointer(&text));
    else
        put_below(layout, layout->totem_open, text);
}

char *su_layout_set_token(const char *conf, guint token_ms, GError **error)
{
    g_auto(Layout) layout = read_layout(conf);
    if (!check_form(&layout, error))
        return NULL;
    set_totem(&layout, layout.token, "token", token_ms);
    set_totem(&layout, layout.coefficient, "token_coefficient", HA_RECOMMENDED_TOKEN_COEFFICIENT_MS);
    if (layout.consensus != NONE)
        drop(&layout, layout.consensus, layout.consensus);
    g_autofree char *changed = text_of(&layout);
    if (strcmp(changed, conf) != 0)
        raise_version(&layout);
    return text_of(&layout);
}

/* ---- votes ---- */

/* exec/votequorum.c: votequorum_readconfig() and calculate_quorum(). */
static SuVotes count(const Layout *layout, const char *const *present, gboolean device_votes)
{
    guint device = 0;
    if (layout->model)
        device = layout->device_votes != NONE ? layout->votes_of_device : MAX(layout->nodes->len, 1) - 1;
    SuVotes votes = {.present = device_votes ? device : 0, .expected = device};
    for (guint i = 0; i < layout->nodes->len; i++) {
        const Block *node = &g_array_index(layout->nodes, Block, i);
        votes.expected += node->votes;
        votes.present += node->name && g_strv_contains(present, node->name) ? node->votes : 0;
    }
    if (layout->expected_votes)
        votes.expected = MAX((guint)layout->expected_votes, votes.present);
    votes.needed = layout->pair && !layout->model && !layout->ties ? 1 : votes.expected / 2 + 1;
    return votes;
}

SuVotes su_layout_votes(const char *conf, const char *wanted, const char *const *present, gboolean device_votes)
{
    g_auto(Layout) old = read_layout(conf), next = read_layout(wanted);
    SuVotes after = count(&next, present, device_votes);
    SuVotes meanwhile = count(&old, present, FALSE); /* a disk's daemon stops before corosync reloads */
    if (after.present >= after.needed && g_strcmp0(old.model, DISK_MODEL) == 0 && !next.model &&
        meanwhile.present < meanwhile.needed)
        return meanwhile;
    if (next.ties && after.expected == meanwhile.expected && 2 * after.present == after.expected)
        after.needed = after.present; /* this half has won the tie, and nothing changes for it */
    return after;
}

char *su_layout_remove_device(const char *conf, GError **error)
{
    g_auto(Layout) layout = read_layout(conf);
    if (!check_form(&layout, error))
        return NULL;
    drop_device(&layout);
    layout.expected_votes = layout.nodes->len;
    follow(&layout, layout.nodes->len, layout.nodes->len);
    raise_version(&layout);
    return text_of(&layout);
}

char *su_layout_next_version(const char *conf, GError **error)
{
    g_auto(Layout) layout = read_layout(conf);
    if (!check_form(&layout, error))
        return NULL;
    raise_version(&layout);
    return text_of(&layout);
}

/* ---- questions ---- */

char *su_layout_server(const char *conf)
{
    g_auto(Layout) layout = read_layout(conf);
    return has_server(&layout) ? g_steal_pointer(&layout.server) : NULL;
}

guint64 su_layout_version(const char *conf)
{
    g_auto(Layout) layout = read_layout(conf);
    return layout.version;
}

guint su_layout_token(const char *conf)
{
    g_auto(Layout) layout = read_layout(conf);
    return layout.token_ms;
}

guint su_layout_links(const char *conf)
{
    g_auto(Layout) layout = read_layout(conf);
    return links_of(&layout);
}

guint32 su_layout_id(const char *conf, const char *name)
{
    g_auto(Layout) layout = read_layout(conf);
    guint at = find(&layout, name);
    return at == NONE ? 0 : g_array_index(layout.nodes, Block, at).id;
}

char *su_layout_device(const char *conf)
{
    g_auto(Layout) layout = read_layout(conf);
    return g_steal_pointer(&layout.model);
}

static void add_votes(const SuLine *line, gpointer text)
{
    if (line->kind == SU_LINE_ITEM && g_str_has_prefix(line->section, "quorum"))
        g_string_append_printf(text, "%s.%s=%s\n", line->section, line->key, line->value);
}

char *su_layout_digest(const char *conf)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    g_autoptr(GString) text = g_string_new(members->cluster);
    g_string_append_printf(text, "\n%" G_GUINT64_FORMAT "\n", su_layout_version(conf));
    for (guint i = 0; i < members->nodes->len; i++) {
        const SuMember *member = members->nodes->pdata[i];
        g_string_append_printf(text, "%s=%s\n", member->name, member->addresses);
    }
    su_lines_each(conf, add_votes, text);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text->str, -1);
    return g_strndup(sum, DIGEST_CHARS);
}
