/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copies of disks (agent/disk): hactl's orders reach the host that they are for, and every copy has somebody who does
 * it. The work itself is that of `hactl __disk`, outside hactld's service: it outlives hactld, and writes where hactld
 * may not. */
#include "agent/core/util/ha_wording.h"
#include "agent/daemon/hd_pending.h"

#include "agent/core/storage/ha_vm_hold.h"
#include "agent/daemon/hd_former.h"
#include "agent/daemon/hd_job.h"
#include "agent/daemon/hd_outside.h"
#include "agent/daemon/hd_snapshot.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/disk/dk_copy.h"
#include "agent/disk/dk_report.h"
#include "agent/disk/dk_state.h"
#include "agent/base/io_tool.h"
#include "agent/base/io_transient.h"
#include "agent/probe/io_look.h"

#include <string.h>
#include <sys/stat.h>

#define DISK_FACT "disk-copies" /* this hactld takes orders about them */
#define BEGIN_MS 40000u         /* below HD_REQUEST_MS */
#define LOOK_MS 5000u
#define START_MS 20000u

typedef struct {
    HdDaemon *daemon;
    guint64 request_id;
    char *path; /* LOOK's */
} Order;

static void answer(HdDaemon *daemon, guint64 request_id, HaAnswer kind, const char *text, const char *warning)
{
    const WireAnswer told = {
        .request_id = request_id, .answer = kind, .text = (char *)text, .warning = (char *)warning, .epoch = 0};
    if (request_id)
        hd_cast(daemon, wire_cast_answer(&told));
}

/* ---- the work ---- */

static void on_started(const IoToolResult *result, gpointer data G_GNUC_UNUSED)
{
    if (result->error)
        g_warning("cannot start or resume a disk copy: %s", result->error);
}

static void start(const DkCopy *copy)
{
    g_autofree char *name = g_strconcat("hactl-disk-", copy->id, NULL);
    const IoTransient unit = {.name = name,
        .options = {"--property=Restart=on-failure", "--property=RestartSec=3", "--property=KillMode=mixed",
            "--property=After=libvirtd.service"},
        .fallback = IO_TRANSIENT_DETACHED};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const[]){"hactl", "__disk", "run", copy->vm, NULL});
    io_tool_run((const char *const *)argv, NULL, START_MS, on_started, NULL);
}

/* Its own host's; or the host's on which the VM was started since. */
static gboolean is_ours(const HdDaemon *daemon, const DkCopy *copy)
{
    HaWhere where = ha_view_where(ha_core_view(daemon->core), copy->vm);
    return g_str_equal(copy->node, daemon->self) ||
           (where.state == HA_VM_RUNNING && g_strcmp0(where.node, daemon->self) == 0);
}

static void start_copies(HdDaemon *daemon)
{
    if (!daemon->quorate || !ha_core_view(daemon->core)->config)
        return;
    g_autoptr(GPtrArray) copies = dk_copy_list(ST_DISK_COPIES);
    for (guint i = 0; i < copies->len; i++) {
        const DkCopy *copy = copies->pdata[i];
        if (is_ours(daemon, copy) && !dk_copy_is_locked(ST_DISK_RUNS, copy->vm))
            start(copy);
    }
}

/* ---- orders ---- */

/* The report goes first: the leader must know of the copy before the admin, whose next command may start the VM. */
static void on_handed_back(const IoToolResult *result, gpointer data)
{
    g_autofree Order *order = data;
    g_autofree char *said = g_strdup(result->err);
    g_strchomp(said);
    const char *why = g_str_has_prefix(said, "hactl: ") ? said + strlen("hactl: ") : said;
    hd_report_now(order->daemon);
    if (result->error)
        answer(order->daemon, order->request_id, result->exit_code == 5 ? HA_ANSWER_REFUSED : HA_ANSWER_FAILED,
            *why ? why : result->error, NULL);
    else
        answer(order->daemon, order->request_id, HA_ANSWER_OK, result->out, *said ? said : NULL);
    start_copies(order->daemon);
}

static void hand_on(HdDaemon *daemon, const WireDiskOrder *wanted)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    Order *order = g_new0(Order, 1);
    *order = (Order){daemon, wanted->request_id, NULL};
    g_strv_builder_add_many(builder, "__disk", "--", NULL);
    g_strv_builder_addv(builder, (const char **)wanted->words);
    g_auto(GStrv) words = g_strv_builder_end(builder);
    hd_outside_run(
        "--description=hactl storage move", (const char *const *)words, NULL, BEGIN_MS, on_handed_back, order);
}

static void say_looked(Order *order, const char *text)
{
    answer(order->daemon, order->request_id, HA_ANSWER_OK, text, NULL);
    g_free(order->path);
    g_free(order);
}

static void on_found(const IoLookFound *found, gpointer data)
{
    Order *order = data;
    HaReportStorage there = {.ok = found->error == 0};
    if (there.ok)
        io_look_directory(found, order->path, &there);
    g_autoptr(HaDevice) device = there.ok && S_ISBLK(found->mode) ? io_look_device(found) : NULL;
    const char *name = device && device->name ? device->name : "";
    g_autofree char *text = g_strdup_printf(
        "%d %d %d %" G_GUINT64_FORMAT " %" G_GINT64_FORMAT " %" G_GUINT64_FORMAT " %s", there.ok, there.shared,
        there.read_only, there.inode, there.born_s, there.total_bytes, there.ok ? name : g_strerror(found->error));
    say_looked(order, text);
}

/* What comes after it is not told: the order is gone. */
static void on_overdue(gpointer data)
{
    say_looked(data, "0 0 0 0 0 0 the storage is not responding");
}

static void on_returned(gpointer data G_GNUC_UNUSED)
{
}

static void look(HdDaemon *daemon, const WireDiskOrder *wanted)
{
    static const IoLookHandler handler = {on_found, on_overdue, on_returned};
    g_autoptr(GError) error = NULL;
    Order *order = g_new0(Order, 1);
    g_autofree char *pool = NULL;
    /* A volume of an LVM pool is inactive, and a host that has the pool's LUN can activate it. */
    char *path =
        ha_lvm_parse(wanted->words[1], &pool, NULL) ? g_build_filename(ST_LVM, pool, NULL) : g_strdup(wanted->words[1]);
    *order = (Order){daemon, wanted->request_id, path};
    if (!io_look_begin(order->path, LOOK_MS, &handler, order, &error)) {
        answer(daemon, wanted->request_id, HA_ANSWER_FAILED, error->message, NULL);
        g_free(order->path);
        g_free(order);
    }
}

/* How far one has come is known to whoever does it alone. */
static void keep(const HdDaemon *daemon, const char *text)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(DkCopy) copy = dk_copy_parse(text, &error);
    if (copy && !g_str_equal(copy->node, daemon->self))
        dk_copy_write(ST_DISK_COPIES, copy, &error);
    if (error)
        g_warning("cannot record a disk copy: %s", error->message);
}

static void cancel(HdDaemon *daemon, const WireDiskOrder *wanted)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(DkCopy) copy = dk_copy_read(ST_DISK_COPIES, wanted->words[1], &error);
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, wanted->words[1], "cancel");
    if (copy && g_file_set_contents(path, copy->id, -1, &error))
        answer(daemon, wanted->request_id, HA_ANSWER_OK, copy->id, NULL);
    else
        answer(daemon, wanted->request_id, error ? HA_ANSWER_FAILED : HA_ANSWER_REFUSED,
            error ? error->message
                  : "none of the VM's disks is being copied; run 'hactl storage list' to see the running copies",
            NULL);
}

static const char *by_of(const WireDiskOrder *order)
{
    return order->by ? order->by : "an admin";
}

/* On every host, because the job may run on another one than the copy. The end of a job has its own event. */
static void cancel_move(HdDaemon *daemon, const WireDiskOrder *order)
{
    if (hd_job_cancel_moves(daemon, order->words[1], by_of(order)))
        return;
    g_autoptr(DkCopy) copy = dk_copy_read(ST_DISK_COPIES, order->words[1], NULL); /* cancel() reports a damaged one */
    if (!copy)
        return;
    g_autofree char *text =
        g_strdup_printf("%s asked to cancel the copy of disk %s of %s", by_of(order), copy->disk, copy->vm);
    hd_job_announce(daemon, copy->node, copy->vm, text);
}

static void cancel_job(HdDaemon *daemon, const WireDiskOrder *order, gboolean only_moves)
{
    g_autoptr(GError) error = NULL;
    gboolean ok = hd_job_cancel(daemon, order->words[1], by_of(order), only_moves, &error);
    answer(daemon, order->request_id, ok ? HA_ANSWER_OK : HA_ANSWER_FAILED, ok ? "signaled" : error->message, NULL);
}

static void drop(HdDaemon *daemon, char *const *words)
{
    dk_copy_remove(ST_DISK_COPIES, words[1], words[2]);
    hd_report_soon(daemon);
    if (!words[3] || !words[4] || !ha_core_is_leader(daemon->core))
        return;
    HaRequest *request = ha_request_new(HA_REQUEST_DISK_MOVED, hd_new_id());
    request->vm = g_strdup(words[1]);
    request->why = g_strdup(words[3]);
    request->by = g_strdup(words[4]);
    request->node = g_strdup(words[5]); /* of a copy that failed: the definition is unchanged */
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

/* Returns: (transfer full) the id of the copy, if @text is the state of one that has ended. @text: nullable. */
static char *ended_copy(const char *text)
{
    g_auto(DkState) state = {0};
    return text && dk_state_parse(text, &state) && dk_state_is_end(state.kind) ? g_strdup(state.id) : NULL;
}

/* The report goes first: the leader must know of the end before the admin, whose next command may start the VM. */
static void tell_state(HdDaemon *daemon, const WireDiskOrder *order)
{
    g_autofree char *text = dk_state_read(ST_DISK_RUNS, order->words[1]), *ended = ended_copy(text);
    if (ended)
        hd_report_now(daemon);
    answer(daemon, order->request_id, HA_ANSWER_OK, text ? text : "", NULL);
}

static void take_order(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    const WireDiskOrder *order = cast->disk_order;
    guint n = g_strv_length(order->words);
    const char *act = order->words[0];
    if (g_str_equal(act, "cancel") && n == 2)
        cancel_move(daemon, order);
    if (order->node && !g_str_equal(order->node, daemon->self))
        return;
    g_autofree char *held = g_str_equal(act, "begin") && n > 1
                                ? ha_vm_hold_refusal(ha_core_view(daemon->core), order->words[1], NULL)
                                : NULL;
    if (held) {
        answer(daemon, order->request_id, HA_ANSWER_REFUSED, held, NULL);
    } else if (g_str_equal(act, "begin") || g_str_equal(act, "plan") || g_str_equal(act, "reach")) {
        hand_on(daemon, order);
    } else if (g_str_equal(act, "look") && n == 2) {
        look(daemon, order);
    } else if (g_str_equal(act, "state") && n == 2) {
        tell_state(daemon, order);
    } else if (g_str_equal(act, "cancel") && n == 2) {
        cancel(daemon, order);
    } else if ((g_str_equal(act, "cancel-job") || g_str_equal(act, "cancel-move")) && n == 2) {
        cancel_job(daemon, order, g_str_equal(act, "cancel-move"));
    } else if (g_str_equal(act, "keep") && n == 2) {
        keep(daemon, order->words[1]);
    } else if (g_str_equal(act, "drop") && n >= 3) {
        drop(daemon, order->words);
    } else {
        answer(
            daemon, order->request_id, HA_ANSWER_REFUSED, DK_COPY_UNKNOWN_ORDER "; upgrade hactl on that host", NULL);
    }
}

/* ---- who asks ---- */

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    dk_report_fill(ST_DISK_COPIES, ST_DISK_RUNS, report);
    g_ptr_array_add(report->facts, ha_fact_new(DISK_FACT, "", NULL, 1));
}

static void answer_list(IoControlClient *client, const char *after)
{
    g_autoptr(GPtrArray) copies = dk_copy_list(ST_DISK_COPIES);
    const DkCopy *next = NULL;
    for (guint i = 0; i < copies->len; i++) {
        const DkCopy *copy = copies->pdata[i];
        if (strcmp(copy->vm, after) > 0 && (!next || strcmp(copy->vm, next->vm) < 0))
            next = copy;
    }
    g_autofree char *text = next ? dk_copy_summary(next) : NULL;
    hd_answer_now(client, HA_ANSWER_OK, text ? text : "");
}

/* No host answers this, so the caller has to learn here that hactld has not joined the group yet. */
static void send_to_all(HdDaemon *daemon, IoControlClient *client, const WireDiskOrder *order)
{
    g_autoptr(GBytes) frame = wire_cast_disk_order(order);
    g_autoptr(GError) error = NULL;
    gsize len = 0;
    const guint8 *bytes = frame ? g_bytes_get_data(frame, &len) : NULL;
    if (io_cpg_send(daemon->cpg, bytes, len, &error))
        hd_answer_now(client, HA_ANSWER_OK, "sent to every host");
    else
        hd_answer_now(client, HA_ANSWER_FAILED, error->message);
}

/* hactl has an order for one host, whose answer it gets, or for all. */
static void call_disk(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    const WireDiskOrder *order = call->disk_order;
    if (g_str_equal(order->words[0], "next")) {
        answer_list(client, order->words[1] ? order->words[1] : "");
        return;
    }
    if (g_str_equal(order->words[0], "former") && order->words[1]) {
        hd_former_record(daemon, order->words[1], (const char *const *)order->words + 2);
        hd_answer_now(client, HA_ANSWER_OK, "sent to every host");
        return;
    }
    if (hd_snapshot_call(daemon, client, order->words))
        return;
    const HaReport *report = order->node ? ha_view_report(ha_core_view(daemon->core), order->node) : NULL;
    if (order->node && (!report || !ha_facts_find(report->facts, DISK_FACT, ""))) {
        hd_answer_now(client, HA_ANSWER_REFUSED,
            report ? "hactl on that host is too old to copy disks; upgrade hactl on every host"
                   : "no host of that name is reporting; run 'hactl node list' to see the hosts");
        return;
    }
    g_autoptr(WireDiskOrder) sent =
        wire_disk_order_new(order->node ? hd_new_id() : 0, order->node, (const char *const *)order->words);
    sent->by = g_strdup(order->by);
    if (!sent->node) {
        send_to_all(daemon, client, sent);
        return;
    }
    hd_wait(daemon, client, sent->request_id);
    hd_cast(daemon, wire_cast_disk_order(sent));
}

const HdPart hd_part_disk = {
    .tick = start_copies,
    .fill_report = fill_report,
    .casts = {{WIRE_CAST_DISK_ORDER, take_order}},
    .calls = {{HACTL__CALL_KIND__CALL_DISK, call_disk}},
};
