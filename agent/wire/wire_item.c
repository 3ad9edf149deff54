/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_item.h"

#include <string.h>

#include "agent/core/model/ha_disk.h"
#include "agent/wire/wire_alert.h"
#include "agent/wire/wire_beat.h"
#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_cpu.h"
#include "agent/wire/wire_end.h"
#include "agent/wire/wire_fact.h"
#include "agent/wire/wire_fence.h"
#include "agent/wire/wire_group.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_pool.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_transfer.h"

/* ---- core types to messages ---- */

static guint64 bytes_clamp(guint64 bytes)
{
    return MIN(bytes, WIRE_BYTES_MAX);
}

/* Generated structs have char *, and never write through it. */
char *wire_item_label(WireArena *arena, const char *text, gsize max)
{
    if (text != NULL && g_utf8_validate(text, -1, NULL) && wire_text_label("", text, max, NULL))
        return (char *)text;
    return wire_arena_keep(arena, wire_text_repair_label(text, max));
}

void wire_item_put_migration(const HaMigration *migration, Hactl__Migration *ret_message)
{
    hactl__migration__init(ret_message);
    WIRE_SET(ret_message, total_bytes, bytes_clamp(migration->total_bytes));
    WIRE_SET(ret_message, processed_bytes, bytes_clamp(migration->processed_bytes));
    WIRE_SET(ret_message, remaining_bytes, bytes_clamp(migration->remaining_bytes));
    WIRE_SET(ret_message, dirty_bytes_per_s, bytes_clamp(migration->dirty_bytes_per_s));
    WIRE_SET(ret_message, bandwidth_bytes_per_s, bytes_clamp(migration->bandwidth_bytes_per_s));
    WIRE_SET(ret_message, downtime_ms, migration->downtime_ms);
    WIRE_SET(ret_message, iteration, migration->iteration);
    WIRE_SET(ret_message, elapsed_ms, migration->elapsed_ms);
    if (migration->postcopy)
        WIRE_SET(ret_message, postcopy, TRUE);
    if (*migration->step)
        ret_message->step = (char *)migration->step;
}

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

static void put_vm(WireArena *arena, const HaReportVm *vm, char *name, Hactl__ReportVm *message)
{
    hactl__report_vm__init(message);
    message->name = name;
    message->uuid = wire_item_label(arena, vm->uuid, WIRE_LABEL_MAX);
    message->failure = vm->failure ? wire_item_prose(arena, vm->failure) : NULL;
    message->definition = vm->definition;
    message->cpu = vm->cpu;
    message->differs = vm->differs ? wire_item_prose(arena, vm->differs) : NULL;
    put_disks(arena, vm->disks, message);
    if (vm->guest != HA_GUEST_UNKNOWN) {
        WIRE_SET(message, guest, vm->guest);
        WIRE_SET(message, guest_since_s, MAX(vm->guest_since_s, 0));
        WIRE_SET(message, guest_misses, vm->guest_misses);
        message->guest_why = wire_item_prose(arena, vm->guest_why);
        message->guest_kept = wire_item_prose(arena, vm->guest_kept);
    }
    if (vm->snapshots)
        WIRE_SET(message, snapshots, vm->snapshots);
    if (vm->written_known)
        WIRE_SET(message, written_bytes_per_s, bytes_clamp(vm->written_bytes_per_s));
    message->state = vm->state;
    WIRE_SET(message, mem_bytes, bytes_clamp(vm->mem_bytes));
    WIRE_SET(message, rss_bytes, bytes_clamp(vm->rss_bytes));
    WIRE_SET(message, vcpus, vm->vcpus);
    WIRE_SET(message, cpu_permille, vm->cpu_permille);
    if (is_migrating(&vm->migration)) {
        message->migration = wire_arena_array(arena, 1, sizeof *message->migration);
        wire_item_put_migration(&vm->migration, message->migration);
    }
}

/* A name that its repair made empty or equal to another's is left out: the decoder would refuse the whole report. */
static gboolean name_is_new(GHashTable *seen, char *name)
{
    return name != NULL && g_hash_table_add(seen, name);
}

static void put_vms(WireArena *arena, const GPtrArray *vms, Hactl__Report *message)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    Hactl__ReportVm *structs = wire_arena_array(arena, vms->len, sizeof *structs);
    message->vms = wire_arena_pointers(arena, vms->len);
    for (guint i = 0; i < vms->len && message->n_vms < HA_VMS_MAX; i++) {
        const HaReportVm *vm = g_ptr_array_index(vms, i);
        char *name = wire_item_label(arena, vm->name, WIRE_LABEL_MAX);
        if (!name_is_new(seen, name))
            continue;
        put_vm(arena, vm, name, &structs[i]);
        message->vms[message->n_vms++] = &structs[i];
    }
}

static void put_storage(WireArena *arena, const GPtrArray *storage, Hactl__Report *message)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    Hactl__ReportStorage *structs = wire_arena_array(arena, storage->len, sizeof *structs);
    message->storage = wire_arena_pointers(arena, storage->len);
    for (guint i = 0; i < storage->len && message->n_storage < WIRE_STORAGE_ALL_MAX; i++) {
        const HaReportStorage *source = g_ptr_array_index(storage, i);
        char *key = wire_item_label(arena, source->key, WIRE_KEY_MAX);
        if (!name_is_new(seen, key))
            continue;
        hactl__report_storage__init(&structs[i]);
        structs[i].key = key;
        structs[i].ok = source->ok;
        structs[i].reason = wire_item_prose(arena, source->reason);
        wire_pool_put(source, &structs[i]);
        message->storage[message->n_storage++] = &structs[i];
    }
}

static void put_bridges(WireArena *arena, const GPtrArray *bridges, Hactl__Report *message)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    message->bridges = wire_arena_pointers(arena, bridges->len);
    for (guint i = 0; i < bridges->len && message->n_bridges < WIRE_BRIDGES_MAX; i++) {
        char *name = wire_item_label(arena, g_ptr_array_index(bridges, i), WIRE_LABEL_MAX);
        if (name_is_new(seen, name))
            message->bridges[message->n_bridges++] = name;
    }
}

void wire_item_put_report(
    WireArena *arena, const HaReport *report, guint64 joined, gboolean with_vms, Hactl__Report *ret_message)
{
    hactl__report__init(ret_message);
    ret_message->node = report->node;
    ret_message->node_id = report->node_id;
    ret_message->seq = report->seq;
    ret_message->joined = joined;
    ret_message->version = wire_item_label(arena, report->version, WIRE_LABEL_MAX);
    ret_message->full = report->full ? wire_item_prose(arena, report->full) : NULL;
    ret_message->libvirt = report->libvirt;
    ret_message->libvirt_error = wire_item_prose(arena, report->libvirt_error);
    ret_message->hypervisor = wire_item_label(arena, report->hypervisor, WIRE_LABEL_MAX);
    WIRE_SET(ret_message, cores, report->cores);
    WIRE_SET(ret_message, mem_total_bytes, bytes_clamp(report->mem_total_bytes));
    WIRE_SET(ret_message, mem_available_bytes, bytes_clamp(report->mem_available_bytes));
    WIRE_SET(ret_message, mem_reserve_bytes, bytes_clamp(report->mem_reserve_bytes));
    WIRE_SET(ret_message, cpu_permille, report->cpu_permille);
    WIRE_SET(ret_message, load1_permille, report->load1_permille);
    WIRE_SET(ret_message, psi_cpu_permille, report->psi_cpu_permille);
    WIRE_SET(ret_message, psi_memory_permille, report->psi_memory_permille);
    WIRE_SET(ret_message, psi_io_permille, report->psi_io_permille);
    WIRE_SET(ret_message, time_s, MAX(report->time_s, 0));
    WIRE_SET(ret_message, ipc_buffer_bytes, bytes_clamp(report->ipc_buffer_bytes));
    WIRE_SET(ret_message, definitions_missing, report->definitions_missing);
    if (report->leaving_s > 0)
        WIRE_SET(ret_message, leaving_s, report->leaving_s);
    if (report->newest_note)
        WIRE_SET(ret_message, newest_note, report->newest_note);
    if (report->history)
        WIRE_SET(ret_message, history, TRUE);
    put_bridges(arena, report->bridges, ret_message);
    put_storage(arena, report->storage, ret_message);
    wire_alert_put_report(arena, report, ret_message);
    ret_message->own_cpu = report->own_cpu ? wire_item_prose(arena, report->own_cpu) : NULL;
    if (!with_vms)
        return;
    put_vms(arena, report->vms, ret_message);
    ret_message->cpus = wire_cpu_put(arena, report->cpus, &ret_message->n_cpus);
    ret_message->cpu_lacks = wire_cpu_put(arena, report->cpu_lacks, &ret_message->n_cpu_lacks);
    ret_message->facts = wire_fact_put(arena, report->facts, &ret_message->n_facts);
    ret_message->beats = wire_beat_put(arena, report->beats, &ret_message->n_beats);
    ret_message->ends = wire_end_put(arena, report->ends, &ret_message->n_ends);
    ret_message->transfers = wire_transfers_put(arena, report->transfers, &ret_message->n_transfers);
}

/* As many as fit; how many do not is said in their place. @texts: nullable. @bytes: of all lists of an event. */
static char **put_texts(WireArena *arena, const GPtrArray *texts, gsize *bytes, gsize *ret_n)
{
    guint n = 0;
    *ret_n = 0;
    if (!texts || !texts->len)
        return NULL;
    char **put = wire_arena_pointers(arena, texts->len + 1);
    for (; n < texts->len && n < WIRE_CHANGES_MAX - 1; n++) {
        put[n] = wire_item_prose(arena, texts->pdata[n]);
        *bytes += strlen(put[n]);
        if (*bytes > WIRE_CHANGES_BYTES_MAX)
            break;
    }
    *ret_n = n;
    if (n < texts->len)
        put[(*ret_n)++] = wire_arena_keep(arena, g_strdup_printf("and %u more", texts->len - n));
    return put;
}

void wire_item_put_note(WireArena *arena, const HaNote *note, Hactl__Note *ret_message)
{
    hactl__note__init(ret_message);
    ret_message->id = note->id;
    ret_message->kind = note->kind;
    ret_message->time_s = note->time_s;
    ret_message->vm = wire_item_label(arena, note->vm, WIRE_LABEL_MAX);
    ret_message->node = note->node;
    ret_message->from = note->from;
    ret_message->to = note->to;
    ret_message->text = wire_item_prose(arena, note->text);
    ret_message->others = wire_item_prose(arena, note->others);
    WIRE_SET(ret_message, value, note->value);
    if (note->reason <= HA_REASON_BALANCE)
        WIRE_SET(ret_message, reason, note->reason);
    else
        WIRE_SET(ret_message, newer_reason, note->reason);
    if (note->at_ms)
        WIRE_SET(ret_message, at_ms, note->at_ms);
    gsize bytes = 0;
    ret_message->changes = put_texts(arena, note->changes, &bytes, &ret_message->n_changes);
    ret_message->kept = put_texts(arena, note->kept, &bytes, &ret_message->n_kept);
    ret_message->revision = wire_item_label(arena, note->revision, WIRE_LABEL_MAX);
    ret_message->transfer = wire_transfer_put(arena, note->transfer);
}

Hactl__Note **wire_item_put_notes(WireArena *arena, const GPtrArray *notes, guint first, guint n)
{
    Hactl__Note *structs = wire_arena_array(arena, n, sizeof *structs);
    Hactl__Note **pointers = wire_arena_pointers(arena, n);
    for (guint i = 0; i < n; i++) {
        wire_item_put_note(arena, g_ptr_array_index(notes, first + i), &structs[i]);
        pointers[i] = &structs[i];
    }
    return pointers;
}

/* ---- messages to core types ---- */

static gboolean take_migration(const Hactl__Migration *message, HaMigration *migration, GError **error)
{
    if (message == NULL)
        return TRUE;
    *migration = (HaMigration){
        .total_bytes = message->total_bytes,
        .processed_bytes = message->processed_bytes,
        .remaining_bytes = message->remaining_bytes,
        .dirty_bytes_per_s = message->dirty_bytes_per_s,
        .bandwidth_bytes_per_s = message->bandwidth_bytes_per_s,
        .downtime_ms = message->downtime_ms,
        .iteration = message->iteration,
        .elapsed_ms = message->elapsed_ms,
        .postcopy = message->postcopy,
    };
    if (message->step != NULL) {
        if (!wire_text_label("migration.step", message->step, sizeof migration->step - 1, error))
            return FALSE;
        g_strlcpy(migration->step, message->step, sizeof migration->step);
    }
    return wire_text_at_most("migration.total_bytes", migration->total_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("migration.processed_bytes", migration->processed_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("migration.remaining_bytes", migration->remaining_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("migration.dirty_bytes_per_s", migration->dirty_bytes_per_s, WIRE_BYTES_MAX, error) &&
           wire_text_at_most(
               "migration.bandwidth_bytes_per_s", migration->bandwidth_bytes_per_s, WIRE_BYTES_MAX, error);
}

/* An optional label. */
static gboolean label_check(const char *what, const char *text, GError **error)
{
    return text == NULL || wire_text_label(what, text, WIRE_LABEL_MAX, error);
}

/* An optional node's name. */
static gboolean node_check(const char *what, const char *text, GError **error)
{
    return text == NULL || wire_text_node(what, text, error);
}

static gboolean take_disks(const Hactl__ReportVm *message, HaReportVm *vm, GError **error)
{
    for (gsize i = 0; i < message->n_disks; i++) {
        if (!wire_text_label("disks", message->disks[i], WIRE_KEY_MAX, error))
            return FALSE;
        g_ptr_array_add(vm->disks, g_strdup(message->disks[i]));
    }
    for (gsize i = 0; i < message->n_images; i++) {
        if (!wire_text_label("images", message->images[i], WIRE_KEY_MAX, error))
            return FALSE;
        g_ptr_array_add(vm->disks, g_strconcat(HA_DISK_READ, message->images[i], NULL));
    }
    return TRUE;
}

static gboolean take_vm(const Hactl__ReportVm *message, HaReport *report, GError **error)
{
    if (!wire_text_label("name", message->name, WIRE_LABEL_MAX, error) || !label_check("uuid", message->uuid, error) ||
        (message->failure != NULL && !wire_text_prose("failure", message->failure, error)) ||
        (message->differs != NULL && !wire_text_prose("differs", message->differs, error)) ||
        (message->definition != NULL && !wire_text_hash("definition", message->definition, error)) ||
        !label_check("cpu", message->cpu, error) || !wire_text_below("state", message->state, HA_VM_STATES, error) ||
        !wire_text_at_most("mem_bytes", message->mem_bytes, WIRE_BYTES_MAX, error) ||
        !wire_text_at_most("rss_bytes", message->rss_bytes, WIRE_BYTES_MAX, error) ||
        !wire_text_below("guest", message->guest, HA_GUEST_STATES, error) ||
        !wire_text_at_most("guest_since_s", (guint64)message->guest_since_s, G_MAXINT64, error) ||
        !wire_text_prose("guest_why", message->guest_why, error) ||
        !wire_text_prose("guest_kept", message->guest_kept, error) ||
        !wire_text_at_most("written_bytes_per_s", message->written_bytes_per_s, WIRE_BYTES_MAX, error))
        return FALSE;
    HaReportVm *vm = ha_report_vm_new(message->name);
    g_ptr_array_add(report->vms, vm);
    g_free(vm->uuid);
    vm->uuid = g_strdup(message->uuid);
    vm->failure = g_strdup(message->failure);
    vm->definition = g_strdup(message->definition);
    vm->cpu = g_strdup(message->cpu);
    vm->differs = g_strdup(message->differs);
    vm->snapshots = message->snapshots;
    vm->guest = (HaGuestState)message->guest;
    vm->guest_since_s = message->guest_since_s;
    vm->guest_misses = message->guest_misses;
    vm->guest_why = g_strdup(message->guest_why);
    vm->guest_kept = g_strdup(message->guest_kept);
    vm->written_known = message->has_written_bytes_per_s;
    vm->written_bytes_per_s = message->written_bytes_per_s;
    vm->state = (HaVmState)message->state;
    vm->mem_bytes = message->mem_bytes;
    vm->rss_bytes = message->rss_bytes;
    vm->vcpus = message->vcpus;
    vm->cpu_permille = message->cpu_permille;
    return take_disks(message, vm, error) && take_migration(message->migration, &vm->migration, error);
}

static gboolean take_vms(const Hactl__Report *message, HaReport *report, GError **error)
{
    if (!wire_text_count("vms", message->n_vms, HA_VMS_MAX, error))
        return FALSE;
    for (gsize i = 0; i < message->n_vms; i++)
        if (!take_vm(message->vms[i], report, error)) {
            g_prefix_error(error, "vms[%" G_GSIZE_FORMAT "].", i);
            return FALSE;
        }
    return TRUE;
}

static gboolean take_one_storage(const Hactl__ReportStorage *message, HaReport *report, GError **error)
{
    if (!wire_text_label("key", message->key, WIRE_KEY_MAX, error) ||
        !wire_text_prose("reason", message->reason, error))
        return FALSE;
    HaReportStorage *storage = ha_report_storage_new(message->key, message->ok, message->reason);
    g_ptr_array_add(report->storage, storage);
    return wire_pool_take(message, storage, error);
}

static gboolean take_storage(const Hactl__Report *message, HaReport *report, GError **error)
{
    gsize first = message->n_storage;
    if (!wire_text_count("storage", first, WIRE_STORAGE_MAX, error) ||
        !wire_text_count("more_storage", message->n_more_storage, WIRE_STORAGE_ALL_MAX - WIRE_STORAGE_MAX, error))
        return FALSE;
    for (gsize i = 0; i < first + message->n_more_storage; i++)
        if (!take_one_storage(i < first ? message->storage[i] : message->more_storage[i - first], report, error)) {
            g_prefix_error(error, "storage[%" G_GSIZE_FORMAT "].", i);
            return FALSE;
        }
    return TRUE;
}

static gboolean take_bridges(const Hactl__Report *message, HaReport *report, GError **error)
{
    if (!wire_text_count("bridges", message->n_bridges, WIRE_BRIDGES_MAX, error))
        return FALSE;
    for (gsize i = 0; i < message->n_bridges; i++) {
        if (!wire_text_label("name", message->bridges[i], WIRE_LABEL_MAX, error)) {
            g_prefix_error(error, "bridges[%" G_GSIZE_FORMAT "].", i);
            return FALSE;
        }
        g_ptr_array_add(report->bridges, g_strdup(message->bridges[i]));
    }
    return TRUE;
}

static const char *vm_name(gconstpointer vm)
{
    return ((const HaReportVm *)vm)->name;
}

static const char *storage_key(gconstpointer storage)
{
    return ((const HaReportStorage *)storage)->key;
}

static const char *bridge_name(gconstpointer bridge)
{
    return bridge;
}

static gboolean no_doubles(
    const char *what, const GPtrArray *sorted, const char *(*name_of)(gconstpointer), GError **error)
{
    for (guint i = 1; i < sorted->len; i++) {
        const char *name = name_of(g_ptr_array_index(sorted, i));
        if (strcmp(name_of(g_ptr_array_index(sorted, i - 1)), name) == 0) {
            g_set_error(error, WIRE_ERROR, WIRE_ERROR_DOUBLE, "%s has \"%s\" twice", what, name);
            return FALSE;
        }
    }
    return TRUE;
}

static gboolean report_check(const Hactl__Report *message, GError **error)
{
    return wire_text_node("node", message->node, error) && wire_text_positive("node_id", message->node_id, error) &&
           wire_text_below("libvirt", message->libvirt, HA_LIBVIRT_OK + 1, error) &&
           label_check("version", message->version, error) &&
           wire_text_prose("libvirt_error", message->libvirt_error, error) &&
           wire_text_prose("full", message->full, error) && label_check("hypervisor", message->hypervisor, error) &&
           wire_text_at_most("mem_total_bytes", message->mem_total_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("mem_available_bytes", message->mem_available_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("mem_reserve_bytes", message->mem_reserve_bytes, WIRE_BYTES_MAX, error) &&
           wire_text_at_most("time_s", (guint64)message->time_s, G_MAXINT64, error) &&
           wire_text_at_most("leaving_s", (guint64)message->leaving_s, G_MAXINT64, error) &&
           wire_text_at_most("ipc_buffer_bytes", message->ipc_buffer_bytes, WIRE_BYTES_MAX, error);
}

static void take_host(const Hactl__Report *message, HaReport *report)
{
    report->seq = message->seq;
    report->version = g_strdup(message->version);
    report->libvirt = (HaLibvirtState)message->libvirt;
    report->libvirt_error = g_strdup(message->libvirt_error);
    report->hypervisor = g_strdup(message->hypervisor);
    report->full = g_strdup(message->full);
    report->own_cpu = g_strdup(message->own_cpu);
    report->cores = message->cores;
    report->mem_total_bytes = message->mem_total_bytes;
    report->mem_available_bytes = message->mem_available_bytes;
    report->mem_reserve_bytes = message->mem_reserve_bytes;
    report->cpu_permille = message->cpu_permille;
    report->load1_permille = message->load1_permille;
    report->psi_cpu_permille = message->psi_cpu_permille;
    report->psi_memory_permille = message->psi_memory_permille;
    report->psi_io_permille = message->psi_io_permille;
    report->time_s = message->time_s;
    report->ipc_buffer_bytes = message->ipc_buffer_bytes;
    report->definitions_missing = message->definitions_missing;
    report->leaving_s = message->leaving_s;
    report->newest_note = message->newest_note;
    report->history = message->history;
}

static HaReport *take_report(const Hactl__Report *message, GError **error)
{
    if (!report_check(message, error))
        return NULL;
    if (message->own_cpu && !wire_text_prose("own_cpu", message->own_cpu, error))
        return NULL;
    g_autoptr(HaReport) report = ha_report_new(message->node, message->node_id);
    take_host(message, report);
    if (!take_bridges(message, report, error) || !take_storage(message, report, error) ||
        !take_vms(message, report, error) ||
        !wire_cpu_take("cpus", message->cpus, message->n_cpus, report->cpus, error) ||
        !wire_cpu_take("cpu_lacks", message->cpu_lacks, message->n_cpu_lacks, report->cpu_lacks, error) ||
        !wire_end_take(message->ends, message->n_ends, report->ends, error) ||
        !wire_transfers_take(message->transfers, message->n_transfers, report->transfers, error) ||
        !wire_fact_take(message->facts, message->n_facts, report->facts, error) ||
        !wire_beat_take(message->beats, message->n_beats, report->beats, error) ||
        !wire_alert_take_report(message, report, error))
        return NULL;
    ha_report_sort(report);
    if (!no_doubles("bridges", report->bridges, bridge_name, error) ||
        !no_doubles("storage", report->storage, storage_key, error) || !no_doubles("vms", report->vms, vm_name, error))
        return NULL;
    return g_steal_pointer(&report);
}

HaReport *wire_item_take_report(const Hactl__Report *message, GError **error)
{
    HaReport *report = take_report(message, error);
    if (report == NULL && ha_node_name_check(message->node))
        g_prefix_error(error, "report of %s: ", message->node);
    else if (report == NULL)
        g_prefix_error(error, "report: ");
    return report;
}

static gboolean at_check(gint64 at_ms, GError **error)
{
    if (at_ms >= 0 && at_ms <= WIRE_UNIX_MS_MAX)
        return TRUE;
    g_set_error(
        error, WIRE_ERROR, WIRE_ERROR_RANGE, "note.at_ms is %" G_GINT64_FORMAT ", which is not a valid time", at_ms);
    return FALSE;
}

static gboolean texts_check(const char *what, char *const *texts, gsize n, GError **error)
{
    if (!wire_text_count(what, n, WIRE_CHANGES_MAX, error))
        return FALSE;
    for (gsize i = 0; i < n; i++)
        if (!wire_text_prose(what, texts[i], error))
            return FALSE;
    return TRUE;
}

/* Returns: (transfer full), nullable. */
static GPtrArray *take_texts(char *const *texts, gsize n)
{
    GPtrArray *taken = n ? g_ptr_array_new_with_free_func(g_free) : NULL;
    for (gsize i = 0; i < n; i++)
        g_ptr_array_add(taken, g_strdup(texts[i]));
    return taken;
}

static gboolean note_check(const Hactl__Note *message, GError **error)
{
    return wire_text_below("note.kind", message->kind, HA_NOTES, error) && label_check("note.vm", message->vm, error) &&
           node_check("note.node", message->node, error) && node_check("note.from", message->from, error) &&
           node_check("note.to", message->to, error) && wire_text_prose("note.text", message->text, error) &&
           wire_text_prose("note.others", message->others, error) &&
           wire_text_below("note.reason", message->reason, HA_REASONS, error) &&
           wire_text_below("note.newer_reason", message->newer_reason, HA_REASONS, error) &&
           at_check(message->at_ms, error) && label_check("note.revision", message->revision, error) &&
           texts_check("note.changes", message->changes, message->n_changes, error) &&
           texts_check("note.kept", message->kept, message->n_kept, error);
}

HaReason wire_item_reason(const Hactl__Note *message)
{
    return (HaReason)(message->has_newer_reason ? message->newer_reason : message->reason);
}

HaNote *wire_item_take_note(const Hactl__Note *message, GError **error)
{
    if (!note_check(message, error))
        return NULL;
    HaTransfer *transfer = NULL;
    if (!wire_transfer_take(message->transfer, &transfer, error))
        return NULL;
    HaNote *note = ha_note_new((HaNoteKind)message->kind);
    note->transfer = transfer;
    note->id = message->id;
    note->time_s = message->time_s;
    note->vm = g_strdup(message->vm);
    note->node = g_strdup(message->node);
    note->from = g_strdup(message->from);
    note->to = g_strdup(message->to);
    note->text = g_strdup(message->text);
    note->others = g_strdup(message->others);
    note->value = message->value;
    note->reason = wire_item_reason(message);
    note->at_ms = message->at_ms;
    note->revision = g_strdup(message->revision);
    note->changes = take_texts(message->changes, message->n_changes);
    note->kept = take_texts(message->kept, message->n_kept);
    return note;
}
