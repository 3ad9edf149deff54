/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_guests.h"

#include <string.h>

#include "agent/core/model/ha_guest.h"
#include "agent/core/model/ha_guest_watch.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/base/io_tool.h"

#define PROGRAM "/usr/lib/hactl/hactl-guest"
#define ASK_MS 30000u
#define KEEP_MS 60000u
#define DUMP_MS 600000u /* a guest's memory */

typedef struct {
    HaGuest *guest;
    gboolean asked;    /* the reason of its present illness was looked for */
    gboolean examined; /* that has ended */
    char *kept;        /* nullable: what came of it */
} Patient;

typedef struct HdGuests {
    HdDaemon *daemon;
    GPtrArray *patients; /* Patient*, in no order: a host has hundreds at most */
    IoTool *ask, *keep;  /* nullable: under way */
    char *kept_vm;       /* whose reason is looked for */
    gint64 wards_ms;     /* not before: writing the file `panics` again */
} HdGuests;

static void patient_free(gpointer data)
{
    Patient *patient = data;
    ha_guest_free(patient->guest);
    g_free(patient->kept);
    g_free(patient);
}

static void start(HdDaemon *daemon)
{
    HdGuests *guests = daemon->own.guests;
    guests->daemon = daemon;
    guests->patients = g_ptr_array_new_with_free_func(patient_free);
}

static void stop(HdDaemon *daemon)
{
    HdGuests *guests = daemon->own.guests;
    if (guests->ask)
        io_tool_cancel(guests->ask);
    if (guests->keep)
        io_tool_cancel(guests->keep);
    g_ptr_array_unref(guests->patients);
    g_free(guests->kept_vm);
}

static Patient *find(const HdGuests *guests, const char *vm)
{
    for (guint i = 0; i < guests->patients->len; i++) {
        Patient *patient = guests->patients->pdata[i];
        if (strcmp(patient->guest->name, vm) == 0)
            return patient;
    }
    return NULL;
}

static Patient *patient_of(HdGuests *guests, const char *vm)
{
    Patient *patient = find(guests, vm);
    if (!patient) {
        patient = g_new0(Patient, 1);
        patient->guest = ha_guest_new(vm);
        ha_guest_reset(patient->guest, hd_now_ms());
        g_ptr_array_add(guests->patients, patient);
    }
    return patient;
}

/* ---- whom to ask ---- */

static const HaConfig *config_of(const HdGuests *guests)
{
    return ha_core_view(guests->daemon->core)->config;
}

static const HaGroup *group_of(const HdGuests *guests, const char *vm)
{
    return ha_guest_watch_group(config_of(guests), vm);
}

static void forget(HdGuests *guests, const HaReport *report)
{
    for (guint i = guests->patients->len; i-- > 0;) {
        const Patient *patient = guests->patients->pdata[i];
        if (!ha_report_find_vm(report, patient->guest->name) || !group_of(guests, patient->guest->name))
            g_ptr_array_remove_index_fast(guests->patients, i);
    }
}

/* A panic does not wait for the end of health_delay_s. */
static gboolean is_due(HdGuests *guests, const HaReportVm *vm, const HaGroup *group)
{
    const HaGuest *guest = patient_of(guests, vm->name)->guest;
    gboolean panicked = vm->state == HA_VM_CRASHED && ha_strings_find(group->health, "panic");
    return (panicked && guest->state != HA_GUEST_ILL) || ha_guest_due(guest, group, hd_now_ms());
}

static GString *questions(HdGuests *guests, const HaReport *report)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        const HaGroup *group = group_of(guests, vm->name);
        if (!group || !ha_guest_watch_may_ask(config_of(guests), vm) || !is_due(guests, vm, group))
            continue;
        for (guint j = 0; j < group->health->len; j++)
            g_string_append_printf(text, "%s\t%s\n", vm->name, (const char *)group->health->pdata[j]);
    }
    return text;
}

/* ---- answers ---- */

static void take_line(HdGuests *guests, const char *line)
{
    g_auto(GStrv) parts = g_strsplit(line, "\t", 5);
    Patient *patient = g_strv_length(parts) == 5 ? find(guests, parts[0]) : NULL;
    if (!patient || strcmp(parts[2], "skip") == 0)
        return;
    char *writes = NULL;
    gboolean answers = strcmp(parts[2], "yes") == 0;
    if (ha_guest_begin(patient->guest, g_ascii_strtoll(parts[3], &writes, 10), hd_now_ms()))
        return; /* it boots */
    ha_guest_take(patient->guest, parts[1], answers, *parts[4] ? parts[4] : NULL);
    if (!answers && strcmp(parts[1], "agent") == 0)
        ha_guest_take_silence(
            patient->guest, strcmp(parts[2], "closed") == 0, g_ascii_strtoull(writes, NULL, 10), hd_now_ms());
}

static void judge(HdGuests *guests, Patient *patient)
{
    const HaGroup *group = group_of(guests, patient->guest->name);
    if (!group || !ha_guest_judge(patient->guest, group, hd_now_ms()))
        return;
    patient->asked = patient->examined = FALSE;
    if (patient->guest->state != HA_GUEST_ILL)
        hd_report_soon(guests->daemon);
}

/* Of those that the program did not come to before it was ended nothing is known. */
static void on_asked(const IoToolResult *result, gpointer data)
{
    HdGuests *guests = data;
    g_auto(GStrv) lines = g_strsplit(result->out ? result->out : "", "\n", -1);
    guests->ask = NULL;
    if (result->error)
        g_warning("cannot run the guest health probes: %s", result->error);
    for (char **line = lines; *line; line++)
        take_line(guests, *line);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) parts = g_strsplit(*line, "\t", 2);
        Patient *patient = parts[0] ? find(guests, parts[0]) : NULL;
        if (patient)
            judge(guests, patient);
    }
}

/* ---- the reason ---- */

static void on_kept(const IoToolResult *result, gpointer data)
{
    HdGuests *guests = data;
    Patient *patient = find(guests, guests->kept_vm);
    guests->keep = NULL;
    if (result->error)
        g_message("cannot save diagnostic data for the guest of %s: %s", guests->kept_vm, result->error);
    if (!patient)
        return;
    patient->examined = TRUE;
    g_free(patient->kept);
    patient->kept = result->error ? NULL : g_strchomp(g_strdup(result->out));
    hd_report_soon(guests->daemon);
}

static void keep_reason(HdGuests *guests, Patient *patient)
{
    const HaGroup *group = group_of(guests, patient->guest->name);
    gboolean dump = ha_guest_watch_dumps(group);
    const char *const argv[] = {PROGRAM, "keep", ST_GUESTS, patient->guest->name, dump ? "dump" : NULL, NULL};
    patient->asked = TRUE;
    g_free(guests->kept_vm);
    guests->kept_vm = g_strdup(patient->guest->name);
    guests->keep = io_tool_run(argv, NULL, dump ? DUMP_MS : KEEP_MS, on_kept, guests);
}

/* ---- each 2 s ---- */

static void write_wards(HdGuests *guests, const HaReport *report)
{
    g_autoptr(GError) error = NULL;
    if (!hd_is_due(&guests->wards_ms, HA_WARDS_EVERY_MS))
        return;
    g_autofree char *text = ha_guest_watch_wards(config_of(guests), report, hd_now_ms());
    if (!st_file_write(ST_PANICS, text, &error))
        g_warning("cannot tell the resource agent which VMs' kernel panics hactl handles: %s", error->message);
}

static void tick(HdDaemon *daemon)
{
    HdGuests *guests = daemon->own.guests;
    const HaView *view = ha_core_view(guests->daemon->core);
    const HaReport *report = view->config ? ha_view_report(view, view->self) : NULL;
    if (!report)
        return;
    forget(guests, report);
    write_wards(guests, report);
    for (guint i = 0; !guests->keep && i < guests->patients->len; i++) {
        Patient *patient = guests->patients->pdata[i];
        if (patient->guest->state == HA_GUEST_ILL && !patient->asked)
            keep_reason(guests, patient);
    }
    if (guests->ask)
        return;
    GString *text = questions(guests, report);
    g_autoptr(GBytes) input = g_string_free_to_bytes(text);
    static const char *const argv[] = {PROGRAM, "ask", NULL};
    if (g_bytes_get_size(input))
        guests->ask = io_tool_run(argv, input, ASK_MS, on_asked, guests);
}

void hd_guests_reset(HdDaemon *daemon, const char *vm)
{
    Patient *patient = find(daemon->own.guests, vm);
    if (patient)
        ha_guest_reset(patient->guest, hd_now_ms());
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    HdGuests *guests = daemon->own.guests;
    for (guint i = 0; i < report->vms->len; i++) {
        HaReportVm *vm = report->vms->pdata[i];
        const Patient *patient = find(guests, vm->name);
        if (!patient || !group_of(guests, vm->name))
            continue;
        const HaGuest *guest = patient->guest;
        vm->guest_kept = g_strdup(patient->kept);
        if (guest->state == HA_GUEST_UNKNOWN || (guest->state == HA_GUEST_ILL && !patient->examined))
            continue;
        vm->guest = guest->state;
        vm->guest_since_s = hd_now_s() - (hd_now_ms() - guest->since_ms) / 1000;
        vm->guest_misses = ha_guest_misses(guest, group_of(guests, vm->name));
        vm->guest_why = ha_guest_why(guest);
    }
}

const HdPart hd_part_guests = {
    .size = sizeof(HdGuests), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
