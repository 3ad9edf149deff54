/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_witness.h"

#include "agent/io/corosync/io_cpg.h"
#include "agent/local/io_cmap.h"
#include "agent/state/st_file.h"
#include "resource-agents/common/ra_qemu.h"

#include <gio/gio.h>
#include <string.h>

#define GROUP "hactl-guard"

/* A message has a line for each field. Later versions may add lines. */
enum { KIND, NONCE };
enum { ASK_NODE_ID = NONCE + 1, ASK_VM, ASK_UUID, ASK_FIELDS };
enum { ANSWER_WORD = NONCE + 1, ANSWER_FIELDS };

static GStrv fields_of(const guint8 *bytes, gsize len, const char *kind, guint n)
{
    g_autofree char *text = g_strndup((const char *)bytes, len);
    g_auto(GStrv) fields = g_strsplit(text, "\n", -1);

    return g_strv_length(fields) >= n && g_str_equal(fields[KIND], kind) ? g_steal_pointer(&fields) : NULL;
}

static void send_text(IoCpg *cpg, const char *text)
{
    g_autoptr(GError) error = NULL;

    if (!io_cpg_send(cpg, (const guint8 *)text, strlen(text), &error))
        g_printerr("%s\n", error->message);
}

/* ---- answering ---- */

static const char *find_process(const char *vm, const char *uuid)
{
    static const char *const words[] = {[RA_QEMU_GONE] = RA_WITNESS_ABSENT,
        [RA_QEMU_ALIVE] = RA_WITNESS_PRESENT,
        [RA_QEMU_EXITING] = RA_WITNESS_PRESENT,
        [RA_QEMU_UNKNOWN] = RA_WITNESS_UNKNOWN};
    pid_t pid = 0;

    return words[ra_qemu_find(&(RaQemu){"/proc", ST_RUN, vm, *uuid ? uuid : NULL}, &pid)];
}

typedef struct {
    IoCpg *cpg;
} Server;

static void on_question(guint32 from_node_id, const guint8 *bytes, gsize len, gpointer data)
{
    const Server *server = data;
    g_auto(GStrv) asked = fields_of(bytes, len, "ask", ASK_FIELDS);

    if (!asked || !*asked[ASK_VM] || g_ascii_strtoull(asked[ASK_NODE_ID], NULL, 10) != io_cpg_self_id(server->cpg))
        return;
    g_autofree char *text = g_strjoin("\n", "answer", asked[NONCE], find_process(asked[ASK_VM], asked[ASK_UUID]), NULL);
    send_text(server->cpg, text);
}

void ra_witness_serve(void)
{
    Server server = {0};

    server.cpg = io_cpg_new(GROUP, &(IoCpgHandler){NULL, NULL, on_question}, &server);
    for (;;)
        g_main_context_iteration(NULL, TRUE);
}

/* ---- asking ---- */

typedef struct {
    IoCpg *cpg;
    guint32 node_id;
    const char *nonce, *text;
    char *word; /* the answer */
    gboolean sent, over;
} Question;

/* A host that is not in the group has no witness, as with an earlier hactl. */
static void on_members(const guint32 *node_ids, guint n, guint64 ring_seq, gpointer data)
{
    Question *question = data;
    gboolean listens = FALSE;

    for (guint i = 0; i < n; i++)
        listens |= node_ids[i] == question->node_id;
    if (listens && !question->sent)
        send_text(question->cpg, question->text);
    question->sent |= listens;
    question->over |= !listens;
}

static void on_answer(guint32 from_node_id, const guint8 *bytes, gsize len, gpointer data)
{
    Question *question = data;
    g_auto(GStrv) said = fields_of(bytes, len, "answer", ANSWER_FIELDS);

    if (said && !question->word && from_node_id == question->node_id && g_str_equal(said[NONCE], question->nonce))
        question->word = g_strdup(said[ANSWER_WORD]);
}

static gboolean on_timeout(gpointer data)
{
    ((Question *)data)->over = TRUE;
    return G_SOURCE_CONTINUE;
}

static guint32 id_of(const IoCmap *cmap, const char *name)
{
    for (guint i = 0; i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (g_str_equal(node->name, name))
            return node->node_id;
    }
    return 0;
}

char *ra_witness_ask(const char *node, const char *vm, const char *uuid, GError **error)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(error);

    if (cmap == NULL)
        return NULL;
    guint32 node_id = id_of(cmap, node);
    g_autofree char *nonce = g_uuid_string_random();
    g_autofree char *text = g_strdup_printf("ask\n%s\n%u\n%s\n%s", nonce, node_id, vm, uuid);
    Question question = {.node_id = node_id, .nonce = nonce, .text = text};
    guint timer = g_timeout_add(RA_WITNESS_MS, on_timeout, &question);

    question.cpg = io_cpg_new(GROUP, &(IoCpgHandler){NULL, on_members, on_answer}, &question);
    while (!question.word && !question.over)
        g_main_context_iteration(NULL, TRUE);
    g_source_remove(timer);
    io_cpg_free(question.cpg);
    if (question.word == NULL)
        g_set_error(
            error, G_IO_ERROR, G_IO_ERROR_FAILED, "%s did not respond; run 'systemctl status hactl-guard' there", node);
    return question.word;
}
