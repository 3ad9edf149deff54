/* SPDX-License-Identifier: GPL-2.0-or-later */
/* quorum status, check: who votes, and how corosync counts it. They ask corosync and the disk, and no hactld. */
#include "agent/commands/cmd.h"

#include "agent/cli/show/cli_json.h"
#include "agent/ops/setup/cli_quorum.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/cli/show/cli_table.h"
#include "agent/local/io_cmap.h"

#include <stdio.h>

#define LOOK_MS 1500 /* every daemon writes its slot several times meanwhile */

typedef struct {
    QdConf *conf;
    QdCount count;
    QdSight slots[QD_NODES_MAX];
    QdNodes writing;  /* their slots changed while this program looked */
    char *disk_error; /* nullable */
    QdNodes served;   /* members that have the quorum server's vote */
    QdNodes absent;   /* with a server: hosts that are not members */
} Picture;

static void picture_clear(Picture *picture)
{
    qd_conf_free(picture->conf);
    g_free(picture->disk_error);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Picture, picture_clear)

static gboolean look_at_disk(Picture *picture, GError **error)
{
    QdSight first[QD_NODES_MAX];
    g_autoptr(QdDisk) disk = qd_disk_open(picture->conf->disk, FALSE, error);
    if (!disk || !qd_disk_read(disk, 0, first, error))
        return FALSE;
    g_usleep(LOOK_MS * 1000UL);
    if (!qd_disk_read(disk, 0, picture->slots, error))
        return FALSE;
    for (guint i = 0; i < QD_NODES_MAX; i++)
        if (first[i].digest != picture->slots[i].digest)
            picture->writing |= (QdNodes)1 << i;
    return TRUE;
}

/* corosync keeps the last flags of a host that has left, and knows nothing of one that it has never seen. */
static gboolean look_at_server(Picture *picture, GError **error)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(error);
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        QdCount count = {0};
        if (node->member && !qd_corosync_count(node->node_id, &count, error))
            return FALSE;
        picture->absent |= node->member ? 0 : QD_NODE(node->node_id);
        picture->served |= count.cast ? QD_NODE(node->node_id) : 0;
    }
    return cmap != NULL;
}

static gboolean look(Picture *picture, GError **error)
{
    g_autoptr(GError) failed = NULL;
    picture->conf = qd_conf_read(error);
    if (!picture->conf || !qd_corosync_count(picture->conf->node_id, &picture->count, error))
        return FALSE;
    if (picture->conf->disk && !look_at_disk(picture, &failed))
        picture->disk_error = g_strdup(failed->message);
    return !picture->conf->server || look_at_server(picture, error);
}

/* ---- status ---- */

static const char *vote_of(const Picture *picture, guint i)
{
    const QdSight *sight = &picture->slots[i];
    if (!(picture->writing & ((QdNodes)1 << i)))
        return sight->block == QD_BLOCK_OK && sight->slot.lease_ms == 0 ? "left" : "silent";
    if (sight->block != QD_BLOCK_OK)
        return "unreadable";
    if (sight->slot.holds)
        return "holds";
    guint members = (guint)__builtin_popcount(sight->slot.members),
          all = (guint)__builtin_popcount(picture->conf->nodes);
    return 2 * members > all ? "majority" : sight->slot.claim ? "claims" : "yields";
}

/* vote_of's words are JSON's; the table spells them out. */
static const char *vote_text(const char *word)
{
    static const char *const texts[][2] = {{"majority", "in the majority"}, {"holds", "holds the vote"},
        {"claims", "claims the vote"}, {"yields", "yields the vote"}, {"silent", "not writing"}, {"left", "stopped"}};
    for (guint i = 0; i < G_N_ELEMENTS(texts); i++)
        if (g_str_equal(word, texts[i][0]))
            return texts[i][1];
    return word;
}

static void append_nodes(const CliRun *run, const Picture *picture, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "DISK STATE", CLI_COLUMN_LEFT);
    cli_table_column(table, "VMS", CLI_COLUMN_RIGHT);
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        const QdSight *sight = &picture->slots[i];
        gboolean writes = picture->writing & ((QdNodes)1 << i);
        if (!(picture->conf->nodes & ((QdNodes)1 << i)))
            continue;
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, picture->conf->names[i]);
        cli_table_cell(table, writes ? CLI_GOOD : CLI_WARN, vote_text(vote_of(picture, i)));
        cli_table_take(table, CLI_PLAIN, writes ? g_strdup_printf("%u", sight->slot.weight) : NULL);
    }
    cli_table_append(table, out, 0);
}

static void append_server(const CliRun *run, const Picture *picture, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    g_string_append_printf(out, "quorum server: %s, its vote %s for this host\n", picture->conf->server,
        picture->count.cast ? "counts" : "does not count");
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "SERVER", CLI_COLUMN_LEFT);
    for (guint id = 1; id <= QD_NODES_MAX; id++) {
        if (!(picture->conf->nodes & QD_NODE(id)))
            continue;
        gboolean served = (picture->served & QD_NODE(id)) != 0;
        const char *otherwise = picture->absent & QD_NODE(id) ? "host is offline" : "not voting";
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, picture->conf->names[id - 1]);
        cli_table_cell(table, served ? CLI_GOOD : CLI_WARN, served ? "voting" : otherwise);
    }
    cli_table_append(table, out, 0);
}

static void print_json(const Picture *picture)
{
    const QdCount *count = &picture->count;
    gboolean readable = picture->conf->disk && !picture->disk_error;
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_bool(json, "quorate", count->quorate);
    cli_json_int(json, "votes", count->votes);
    cli_json_int(json, "expected_votes", count->expected);
    cli_json_int(json, "needed_votes", count->needed);
    cli_json_text(json, "disk", picture->conf->disk);
    cli_json_text(json, "disk_error", picture->disk_error);
    cli_json_bool(json, "disk_votes", count->cast && !picture->conf->server);
    cli_json_text(json, "server", picture->conf->server);
    cli_json_bool(json, "server_votes", count->cast && picture->conf->server);
    json_builder_set_member_name(json, "nodes");
    json_builder_begin_array(json);
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        if (!(picture->conf->nodes & ((QdNodes)1 << i)))
            continue;
        json_builder_begin_object(json);
        cli_json_text(json, "node", picture->conf->names[i]);
        cli_json_int(json, "node_id", i + 1);
        cli_json_text(json, "disk_state", readable ? vote_of(picture, i) : NULL);
        cli_json_bool(json, "server_votes", (picture->served & QD_NODE(i + 1)) != 0);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static CliExit cmd_quorum_status(CliRun *run, GError **error)
{
    g_auto(Picture) picture = {0};
    if (!cli_setup_root("quorum status", error))
        return CLI_EXIT_PERMISSION;
    if (!look(&picture, error))
        return cli_quorum_exit("quorum status", error);
    if (run->options.json) {
        print_json(&picture);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    const QdCount *count = &picture.count;
    cli_style_append(
        &run->style, out, count->quorate ? CLI_GOOD : CLI_BAD, "%s", count->quorate ? "quorate" : "not quorate");
    g_string_append_printf(out, ": %u of %u votes, %u needed\n", count->votes, count->expected, count->needed);
    if (picture.conf->server)
        append_server(run, &picture, out);
    else if (!picture.conf->disk)
        g_string_append(out, "quorum disk: none; run 'hactl quorum disk init DEVICE' to create one\n"
                             "quorum server: none; run 'hactl quorum server add ADDRESS' to use one instead\n");
    else if (picture.disk_error)
        g_string_append_printf(out, "quorum disk: %s\n", picture.disk_error);
    else
        g_string_append_printf(out, "quorum disk: %s, its vote %s\n", picture.conf->disk,
            count->cast ? "counts for this host" : "does not count for this host");
    if (picture.conf->disk && !picture.disk_error)
        append_nodes(run, &picture, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

/* ---- check ---- */

static guint complain(const char *what)
{
    printf("warning: %s\n", what);
    return 1;
}

static guint judge_nodes(const Picture *picture)
{
    guint found = 0;
    for (guint i = 0; i < QD_NODES_MAX; i++) {
        if (!(picture->conf->nodes & ~picture->writing & ((QdNodes)1 << i)))
            continue;
        g_autofree char *what =
            g_strdup_printf("%s is not writing to the quorum disk; check that the host is up, that hactl-qdiskd is "
                            "running on it, and that %s is the same disk on both hosts",
                picture->conf->names[i], picture->conf->disk);
        found += complain(what);
    }
    return found;
}

static guint judge_waiting(const QdConf *conf)
{
    return conf->waits_for_all
               ? complain("corosync is running with wait_for_all: a half of the cluster that briefly loses quorum does "
                          "not regain it until the other half returns; " SU_QUORUM_WAIT_FIX)
               : 0;
}

static guint judge_server(const Picture *picture)
{
    const QdConf *conf = picture->conf;
    guint found = judge_waiting(conf);
    for (guint id = 1; id <= QD_NODES_MAX; id++) {
        if (!(conf->nodes & ~picture->served & QD_NODE(id)))
            continue;
        g_autofree char *what =
            picture->absent & QD_NODE(id)
                ? g_strdup_printf("%s is offline or cut off from this host; see 'hactl status'", conf->names[id - 1])
                : g_strdup_printf("the quorum server %s is not voting for %s; check 'systemctl status corosync-qnetd' "
                                  "on the server, and 'systemctl status corosync-qdevice' on that host",
                      conf->server, conf->names[id - 1]);
        found += complain(what);
    }
    return found;
}

static guint judge(const Picture *picture)
{
    const QdConf *conf = picture->conf;
    guint found = 0;
    if (conf->server)
        return judge_server(picture);
    if (!conf->disk)
        return complain(
            "no quorum disk is configured in corosync.conf, and no quorum server; run 'hactl quorum disk init "
            "DEVICE' on every host, or 'hactl quorum server add ADDRESS' on one");
    if (picture->disk_error)
        return complain(picture->disk_error);
    if (!picture->count.alive)
        found += complain(
            "hactl-qdiskd on this host is not giving corosync a vote; run 'journalctl -u hactl-qdiskd' to see why");
    if (conf->timeout_ms / 4 * 9 > conf->detect_ms) {
        SuQuorumDisk disk;
        su_quorum_times(conf->detect_ms, &disk);
        g_autofree char *what =
            g_strdup_printf("quorum.device.timeout is %u ms: if one host loses power, the other briefly loses quorum; "
                            "set it to %u in corosync.conf, or run 'hactl quorum disk init %s' on every host",
                conf->timeout_ms, disk.timeout_ms, conf->disk);
        found += complain(what);
    }
    found += judge_waiting(conf);
    return found + judge_nodes(picture);
}

static CliExit cmd_quorum_check(CliRun *run, GError **error)
{
    g_auto(Picture) picture = {0};
    if (!cli_setup_root("quorum check", error))
        return CLI_EXIT_PERMISSION;
    if (!look(&picture, error))
        return cli_quorum_exit("quorum check", error);
    if (judge(&picture) > 0)
        return CLI_EXIT_WARNINGS;
    if (picture.conf->server)
        printf("the quorum server is working: %s votes for every host\n", picture.conf->server);
    else
        printf("the quorum disk is working: every host is writing to it, and corosync receives its vote\n");
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_quorum_status = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "quorum status",
    .arguments = "",
    .summary = "Show corosync's votes, and the state of the quorum server or disk",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl quorum status\n",
    .run = cmd_quorum_status,
};

const CliVerb cmd_verb_quorum_check = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "quorum check",
    .arguments = "",
    .summary = "Check the quorum server or disk on every host",
    .about = "The exit status is 11 if there is a problem.",
    .examples = "hactl quorum check\n",
    .run = cmd_quorum_check,
};
