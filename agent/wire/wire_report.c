/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_report.h"

#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_wording.h"
#include "agent/wire/wire_alert.h"
#include "agent/wire/wire_pool.h"
#include "agent/wire/wire_text.h"

/* ---- a running migration: its step is an array ---- */

static void put_step(WireArena *arena, gconstpointer object, gpointer out)
{
    const HaMigration *migration = object;
    ((Hactl__Migration *)out)->step = *migration->step ? (char *)migration->step : NULL;
}

static gboolean check_step(gconstpointer in, GError **error)
{
    const Hactl__Migration *message = in;
    return !message->step || wire_text_label("step", message->step, HA_STEP_BYTES - 1, error);
}

static void read_step(gconstpointer in, gpointer object)
{
    const Hactl__Migration *message = in;
    if (message->step)
        g_strlcpy(((HaMigration *)object)->step, message->step, HA_STEP_BYTES);
}

WireType wire_migration = {"migration", &ha_migration_record, &hactl__migration__descriptor, .put = put_step,
    .check = check_step, .read = read_step};

/* ---- a VM: its disks travel in two lists, and a dirty rate of 0 differs from an unknown one ---- */

static gboolean is_migrating(const HaMigration *m)
{
    guint64 any = m->total_bytes | m->processed_bytes | m->remaining_bytes | m->dirty_bytes_per_s |
                  m->bandwidth_bytes_per_s | m->downtime_ms | m->iteration | m->elapsed_ms;
    return any != 0;
}

/* What is too long for a key is no disk that anybody else names. */
static void put_disks(WireArena *arena, const GPtrArray *disks, Hactl__ReportVm *message)
{
    message->disks = wire_arena_pointers(arena, disks->len);
    message->images = wire_arena_pointers(arena, disks->len);
    for (guint i = 0; i < disks->len; i++) {
        const char *name = ha_disk_name(disks->pdata[i]);
        if (!wire_text_label("", name, WIRE_KEY_MAX, NULL))
            continue;
        if (ha_disk_is_read(disks->pdata[i]))
            message->images[message->n_images++] = (char *)name;
        else
            message->disks[message->n_disks++] = (char *)name;
    }
}

static void put_vm(WireArena *arena, gconstpointer object, gpointer out)
{
    const HaReportVm *vm = object;
    Hactl__ReportVm *message = out;
    put_disks(arena, vm->disks, message);
    if (vm->written_known)
        WIRE_SET(message, written_bytes_per_s, MIN(vm->written_bytes_per_s, WIRE_BYTES_MAX));
    if (is_migrating(&vm->migration))
        message->migration = wire_record_put(arena, &wire_migration, &vm->migration);
}

static gboolean check_keys(const char *what, char *const *keys, gsize n, GError **error)
{
    for (gsize i = 0; i < n; i++)
        if (!wire_text_label(what, keys[i], WIRE_KEY_MAX, error))
            return FALSE;
    return TRUE;
}

static gboolean check_vm(gconstpointer in, GError **error)
{
    const Hactl__ReportVm *message = in;
    return wire_text_at_most("written_bytes_per_s", message->written_bytes_per_s, WIRE_BYTES_MAX, error) &&
           check_keys("disks", message->disks, message->n_disks, error) &&
           check_keys("images", message->images, message->n_images, error) &&
           (!message->migration || wire_record_check(&wire_migration, message->migration, error));
}

static void read_vm(gconstpointer in, gpointer object)
{
    const Hactl__ReportVm *message = in;
    HaReportVm *vm = object;
    for (gsize i = 0; i < message->n_disks; i++)
        g_ptr_array_add(vm->disks, g_strdup(message->disks[i]));
    for (gsize i = 0; i < message->n_images; i++)
        g_ptr_array_add(vm->disks, g_strconcat(HA_DISK_READ, message->images[i], NULL));
    vm->written_known = message->has_written_bytes_per_s;
    vm->written_bytes_per_s = message->written_bytes_per_s;
    if (message->migration)
        wire_record_take_into(&wire_migration, message->migration, &vm->migration, NULL);
}

static WireType wire_vm = {
    NULL, &ha_report_vm_record, &hactl__report_vm__descriptor, .put = put_vm, .check = check_vm, .read = read_vm};

WireType wire_vm_in_view = {NULL, &ha_report_vm_record, &hactl__view_vm__descriptor, .only = HA_FIELD_VIEW};

/* ---- a VM that ended: hactl 0.2 refuses a `how` above HA_END_CRASHED ---- */

static void put_end(WireArena *arena, gconstpointer object, gpointer out)
{
    Hactl__ReportEnd *message = out;
    if (message->how > HA_END_CRASHED)
        WIRE_SET(message, newer_how, message->how);
    message->how = MIN(message->how, HA_END_CRASHED);
    message->time_s = MAX(message->time_s, 0);
}

static gboolean check_end(gconstpointer in, GError **error)
{
    return wire_text_below("newer_how", ((const Hactl__ReportEnd *)in)->newer_how, HA_ENDS, error);
}

static void read_end(gconstpointer in, gpointer object)
{
    const Hactl__ReportEnd *message = in;
    ((HaReportEnd *)object)->how = (HaVmEnd)MAX(message->how, message->newer_how);
}

static WireType wire_end = {
    NULL, &ha_report_end_record, &hactl__report_end__descriptor, .put = put_end, .check = check_end, .read = read_end};

/* ---- a fact: an empty subject is not sent ---- */

static void read_fact(gconstpointer in, gpointer object)
{
    HaFact *fact = object;
    if (!fact->subject)
        fact->subject = g_strdup("");
    if (!fact->cause && g_strcmp0(fact->id, "fence-login") == 0)
        fact->cause = ha_wording_login_cause(fact->text);
}

WireType wire_fact = {NULL, &ha_fact_record, &hactl__fact__descriptor, .read = read_fact};

/* ---- the report ---- */

/* A repaired path would name another place, so such a heartbeat is left out. */
static void put_report(WireArena *arena, gconstpointer object, gpointer out)
{
    Hactl__Report *message = out;
    gsize n = 0;
    for (gsize i = 0; i < message->n_beats; i++)
        if (wire_text_label("", message->beats[i]->place, WIRE_KEY_MAX, NULL))
            message->beats[n++] = message->beats[i];
    message->n_beats = n;
}

static gboolean check_report(gconstpointer in, GError **error)
{
    const Hactl__Report *message = in;
    for (gsize i = 0; i < message->n_transfers; i++)
        if (!message->transfers[i]->vm) {
            g_set_error(error, WIRE_ERROR, WIRE_ERROR_TEXT, "transfers[%" G_GSIZE_FORMAT "] names no VM", i);
            return FALSE;
        }
    return TRUE;
}

WireType wire_report = {NULL, &ha_report_record, &hactl__report__descriptor, .put = put_report, .check = check_report,
    .parts = {&wire_vm, &wire_pool, &wire_end, &wire_fact, &wire_alert}};

HaReport *wire_report_take(const Hactl__Report *message, GError **error)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Report whole = *message;
    HaReport *report = wire_pool_join(arena, &whole, error) ? wire_record_take(&wire_report, &whole, error) : NULL;
    if (report != NULL)
        ha_report_sort(report);
    else if (ha_node_name_check(message->node))
        g_prefix_error(error, "report of %s: ", message->node);
    else
        g_prefix_error(error, "report: ");
    return report;
}
