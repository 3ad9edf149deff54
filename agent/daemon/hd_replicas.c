/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks Ceph and DRBD whether they can spare this host, and reports the answer (ha_replicas.h). */
#include "agent/daemon/hd_daemon.h"

#include "agent/base/io_task.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/core/storage/ha_replicas.h"
#include "agent/io/storage/io_ceph.h"
#include "agent/io/storage/io_drbd.h"

#define IDLE_MS 60000
#define UPDATING_MS 10000
#define COMMAND_MS 15000u
#define OVERDUE_MS 60000u

struct HdReplicas {
    HaReplicas said;
    IoTask *task;    /* nullable: a question is under way */
    gint64 asked_ms; /* when the last one began; 0: never */
    gint64 reboot;   /* what it was about */
};

typedef struct {
    char *node;
    gint64 now_s, reboot;
    gboolean checked; /* FALSE: the answer is not used, but a noout of before must still be cleared */
} Question;

static void question_free(gpointer data)
{
    g_free(((Question *)data)->node);
    g_free(data);
}

static void answer_free(gpointer data)
{
    g_free(((HaReplicas *)data)->why);
    g_free(data);
}

static gpointer work(gpointer input)
{
    const Question *question = input;
    HaReplicas *answer = g_new0(HaReplicas, 1);
    gboolean has_drbd = FALSE, has_ceph = FALSE;
    g_autofree char *drbd = io_drbd_ask("/proc", &has_drbd);
    IoCephQuestion ceph = {.proc = "/proc",
        .node = question->node,
        .now_s = question->now_s,
        .reboots = question->reboot && question->checked && !drbd,
        .timeout_ms = COMMAND_MS};
    answer->why = io_ceph_ask(&ceph, &has_ceph);
    if (!answer->why)
        answer->why = g_steal_pointer(&drbd);
    answer->present = has_drbd || has_ceph;
    answer->reboot = question->checked ? question->reboot : 0;
    return answer;
}

static void say(HdDaemon *daemon, gboolean present, const char *why, gint64 reboot)
{
    HaReplicas *said = &daemon->own.replicas->said;
    if (said->present == present && g_strcmp0(said->why, why) == 0 && said->reboot == reboot)
        return;
    g_free(said->why);
    *said = (HaReplicas){.present = present, .why = g_strdup(why), .reboot = reboot};
    hd_report_soon(daemon);
}

static void on_returned(gpointer data)
{
    ((HdDaemon *)data)->own.replicas->task = NULL;
}

static void on_done(gpointer result, gpointer data)
{
    const HaReplicas *answer = result;
    on_returned(data);
    say(data, answer->present, answer->why, answer->reboot);
    answer_free(result);
}

static void on_overdue(gpointer data)
{
    HdDaemon *daemon = data;
    say(daemon, daemon->own.replicas->said.present, "the query of Ceph and DRBD has timed out", 0);
}

/* Without the configuration it is unknown whether a reboot is due, and so whether noout must stay. */
static void ask_if_due(HdDaemon *daemon)
{
    static const IoTaskHandler handler = {.done = on_done, .overdue = on_overdue, .returned = on_returned};
    struct HdReplicas *self = daemon->own.replicas;
    const HaConfig *config = ha_core_view(daemon->core)->config;
    if (!config || self->task)
        return;
    g_autoptr(HaUpdate) update = ha_update_run_of(config);
    gint64 reboot = ha_replicas_own_reboot(ha_core_view(daemon->core), update, daemon->booted_s);
    gint64 period_ms = update && !update->halted ? UPDATING_MS : IDLE_MS;
    if (self->asked_ms && reboot == self->reboot && hd_now_ms() - self->asked_ms < period_ms)
        return;
    self->asked_ms = hd_now_ms();
    self->reboot = reboot;
    Question *question = g_new0(Question, 1);
    *question = (Question){.node = g_strdup(daemon->self),
        .now_s = hd_agreed_s(daemon, hd_now_s()),
        .reboot = reboot,
        .checked = ha_option_of(config, HA_OPTION_CHECK_STORAGE) != 0};
    g_autoptr(GError) error = NULL;
    self->task =
        io_task_run("replicas", work, question, question_free, answer_free, OVERDUE_MS, &handler, daemon, &error);
    if (!self->task)
        say(daemon, self->said.present, error->message, 0);
}

static void start(HdDaemon *daemon)
{
    daemon->own.replicas->said.why = g_strdup("hactld has just started, and has not looked for Ceph and DRBD yet");
}

static void stop(HdDaemon *daemon)
{
    io_task_drop(daemon->own.replicas->task);
    g_free(daemon->own.replicas->said.why);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    ha_replicas_fill(&daemon->own.replicas->said, report);
}

const HdPart hd_part_replicas = {.size = sizeof(struct HdReplicas),
    .start = start,
    .stop = stop,
    .tick = ask_if_due,
    .fill_report = fill_report,
    .config_changed = ask_if_due};
