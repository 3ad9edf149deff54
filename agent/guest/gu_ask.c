/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/guest/gu_ask.h"

#include <gio/gio.h>
#include <libvirt/libvirt-qemu.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <string.h>

#include "agent/core/util/ha_probe.h"
#include "agent/guest/gu_network.h"
#include "agent/migrate/mig_quiet.h"

#define THREADS 16

typedef struct {
    virConnectPtr conn;
    char *vm;
    GPtrArray *probes; /* char* */
} Question;

static void question_free(Question *question)
{
    g_free(question->vm);
    g_ptr_array_unref(question->probes);
    g_free(question);
}

static char *libvirt_why(void)
{
    const char *why = virGetLastErrorMessage();
    return g_strdup(why && *why ? why : "libvirt gave no reason");
}

/* Lines of several threads come out whole. */
static void answer(
    const Question *question, const char *probe, const char *word, int id, guint64 writes, const char *why)
{
    g_autofree char *clean = g_strdelimit(g_strdup(why ? why : ""), "\t\n\r", ' ');
    g_autofree char *line =
        g_strdup_printf("%s\t%s\t%s\t%d %" G_GUINT64_FORMAT "\t%s\n", question->vm, probe, word, id, writes, clean);
    fputs(line, stdout);
    fflush(stdout);
}

static gboolean agent_answers(virDomainPtr domain, char **ret_why)
{
    if (mig_quiet_has_no_agent(domain)) {
        *ret_why = g_strdup(MIG_QUIET_NO_AGENT);
        return FALSE;
    }
    char *reply = virDomainQemuAgentCommand(domain, "{\"execute\":\"guest-ping\"}", GU_PATIENCE_S, 0);
    if (!reply)
        *ret_why = libvirt_why();
    gboolean answers = reply != NULL;
    free(reply);
    return answers;
}

static gboolean probe_answers(virDomainPtr domain, const char *text, char **ret_why)
{
    g_auto(HaProbe) probe = {0};
    if (!ha_probe_parse(text, &probe)) {
        *ret_why = g_strdup("this version of hactl does not support the probe");
        return FALSE;
    }
    switch (probe.kind) {
    case HA_PROBE_AGENT:
        return agent_answers(domain, ret_why);
    case HA_PROBE_PANIC: /* it runs: see look() */
        return TRUE;
    case HA_PROBE_TCP:
    case HA_PROBE_HTTP:
        return gu_network_answers(domain, &probe, ret_why);
    }
    g_assert_not_reached();
}

static gboolean has_panicked(int state, int reason)
{
    return state == VIR_DOMAIN_CRASHED && reason == VIR_DOMAIN_CRASHED_PANICKED;
}

/* Of all its disks together. */
static guint64 writes_of(virDomainPtr domain)
{
    virDomainBlockStatsStruct stats = {0};
    return virDomainBlockStats(domain, "", &stats, sizeof stats) == 0 && stats.wr_req > 0 ? (guint64)stats.wr_req : 0;
}

static void ask(const Question *question, virDomainPtr domain, const char *probe, int id)
{
    g_autofree char *why = NULL;
    if (probe_answers(domain, probe, &why))
        answer(question, probe, "yes", id, 0, NULL);
    else if (strcmp(probe, "agent") != 0)
        answer(question, probe, "no", id, 0, why);
    else
        answer(question, probe, g_strcmp0(why, MIG_QUIET_NO_AGENT) == 0 ? "closed" : "no", id, writes_of(domain), why);
}

static void look(gpointer data, gpointer unused)
{
    Question *question = data;
    int state = 0, reason = 0;
    (void)unused;
    virDomainPtr domain = virDomainLookupByName(question->conn, question->vm);
    gboolean known = domain && virDomainGetState(domain, &state, &reason, 0) == 0;
    gboolean runs = known && (state == VIR_DOMAIN_RUNNING || state == VIR_DOMAIN_BLOCKED);
    int id = domain ? (int)virDomainGetID(domain) : -1;
    for (guint i = 0; i < question->probes->len; i++) {
        const char *probe = question->probes->pdata[i];
        if (known && has_panicked(state, reason) && strcmp(probe, "panic") == 0)
            answer(question, probe, "no", id, 0, "the guest kernel has panicked");
        else if (!runs)
            answer(question, probe, "skip", id, 0, NULL);
        else
            ask(question, domain, probe, id);
    }
    if (domain)
        virDomainFree(domain);
    question_free(question);
}

int gu_ask(virConnectPtr conn)
{
    GThreadPool *pool = g_thread_pool_new(look, NULL, THREADS, FALSE, NULL);
    Question *question = NULL;
    char *line = NULL;
    size_t size = 0;
    while (getline(&line, &size, stdin) > 0) {
        g_auto(GStrv) parts = g_strsplit(g_strchomp(line), "\t", 2);
        if (!parts[0] || !parts[1])
            continue;
        if (question && strcmp(question->vm, parts[0]) != 0)
            g_thread_pool_push(pool, g_steal_pointer(&question), NULL);
        if (!question) {
            question = g_new0(Question, 1);
            question->conn = conn;
            question->vm = g_strdup(parts[0]);
            question->probes = g_ptr_array_new_with_free_func(g_free);
        }
        g_ptr_array_add(question->probes, g_strdup(parts[1]));
    }
    free(line);
    if (question)
        g_thread_pool_push(pool, question, NULL);
    g_thread_pool_free(pool, FALSE, TRUE);
    return 0;
}
