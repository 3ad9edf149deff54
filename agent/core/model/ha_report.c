/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_report.h"

#include <string.h>

#include "agent/core/model/ha_alert.h"
#include "agent/core/model/ha_sorted.h"

#define GIB (1ull << 30)

void ha_migration_set_step(HaMigration *migration, const char *text)
{
    gsize len = 0;
    for (const char *at = text; *at; at = g_utf8_next_char(at)) {
        gsize bytes = (gsize)(g_utf8_next_char(at) - at);
        if (g_unichar_iscntrl(g_utf8_get_char(at)))
            continue;
        if (len + bytes >= sizeof migration->step)
            break;
        memcpy(migration->step + len, at, bytes);
        len += bytes;
    }
    migration->step[len] = '\0';
}

HaReportVm *ha_report_vm_new(const char *name)
{
    HaReportVm *vm = g_new0(HaReportVm, 1);
    vm->name = g_strdup(name);
    vm->disks = g_ptr_array_new_with_free_func(g_free);
    return vm;
}

void ha_report_vm_free(HaReportVm *vm)
{
    if (!vm)
        return;
    g_free(vm->guest_why);
    g_free(vm->guest_kept);
    g_free(vm->name);
    g_free(vm->uuid);
    g_free(vm->failure);
    g_free(vm->definition);
    g_free(vm->cpu);
    g_free(vm->differs);
    g_ptr_array_unref(vm->disks);
    g_free(vm);
}

HaReportStorage *ha_report_storage_new(const char *key, gboolean ok, const char *reason)
{
    HaReportStorage *storage = g_new0(HaReportStorage, 1);
    storage->key = g_strdup(key);
    storage->ok = ok;
    storage->reason = g_strdup(reason);
    return storage;
}

void ha_report_storage_free(HaReportStorage *storage)
{
    if (!storage)
        return;
    g_free(storage->key);
    g_free(storage->reason);
    ha_device_free(storage->device);
    g_free(storage);
}

const char *ha_report_storage_problem(const HaReportStorage *storage)
{
    static const char *const faults[HA_POOL_FAULTS] = {
        [HA_POOL_FOREIGN] = "the storage is not the same as on the other hosts; check that it is mounted",
        [HA_POOL_READ_ONLY] = "the storage is mounted read-only on this host, but not on the others",
    };
    if (storage->ok && storage->device && storage->fault == HA_POOL_FOREIGN)
        return "the disk is not the same as on the other hosts, or has changed; specify the correct disk by its "
               "/dev/disk/by-id path";
    return storage->ok ? faults[storage->fault] : storage->reason ? storage->reason : "no reason given";
}

HaReportCpu *ha_report_cpu_new(const char *key, const char *text)
{
    HaReportCpu *cpu = g_new0(HaReportCpu, 1);
    cpu->key = g_strdup(key);
    cpu->text = g_strdup(text);
    return cpu;
}

void ha_report_cpu_free(HaReportCpu *cpu)
{
    g_free(cpu->key);
    g_free(cpu->text);
    g_free(cpu);
}

HaReportBeat *ha_report_beat_new(const char *place, const char *node)
{
    HaReportBeat *beat = g_new0(HaReportBeat, 1);
    beat->place = g_strdup(place);
    beat->node = g_strdup(node);
    return beat;
}

void ha_report_beat_free(HaReportBeat *beat)
{
    g_free(beat->place);
    g_free(beat->node);
    g_free(beat);
}

HaReportEnd *ha_report_end_new(const char *name, HaVmEnd how, gint64 time_s)
{
    HaReportEnd *end = g_new0(HaReportEnd, 1);
    end->name = g_strdup(name);
    end->how = how;
    end->time_s = time_s;
    return end;
}

void ha_report_end_free(HaReportEnd *end)
{
    g_free(end->name);
    g_free(end);
}

HaReportSensor *ha_report_sensor_new(const char *name, gboolean ok, const char *reason)
{
    HaReportSensor *sensor = g_new0(HaReportSensor, 1);
    sensor->name = g_strdup(name);
    sensor->ok = ok;
    sensor->reason = g_strdup(reason);
    return sensor;
}

void ha_report_sensor_free(HaReportSensor *sensor)
{
    g_free(sensor->name);
    g_free(sensor->reason);
    g_free(sensor);
}

HaReport *ha_report_new(const char *node, guint32 node_id)
{
    HaReport *report = g_new0(HaReport, 1);
    report->node = g_strdup(node);
    report->node_id = node_id;
    report->libvirt = HA_LIBVIRT_AWAY;
    report->bridges = g_ptr_array_new_with_free_func(g_free);
    report->storage = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_storage_free);
    report->vms = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_vm_free);
    report->cpus = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_cpu_free);
    report->cpu_lacks = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_cpu_free);
    report->ends = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_end_free);
    report->transfers = g_ptr_array_new_with_free_func((GDestroyNotify)ha_transfer_free);
    report->sensors = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_sensor_free);
    report->alerts = ha_alerts_new();
    report->beats = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_beat_free);
    report->facts = ha_facts_new();
    return report;
}

void ha_report_free(HaReport *report)
{
    if (!report)
        return;
    g_free(report->node);
    g_free(report->version);
    g_free(report->libvirt_error);
    g_free(report->hypervisor);
    g_free(report->full);
    g_ptr_array_unref(report->bridges);
    g_ptr_array_unref(report->storage);
    g_ptr_array_unref(report->vms);
    g_ptr_array_unref(report->cpus);
    g_ptr_array_unref(report->cpu_lacks);
    g_free(report->own_cpu);
    g_ptr_array_unref(report->ends);
    g_ptr_array_unref(report->transfers);
    g_ptr_array_unref(report->sensors);
    g_ptr_array_unref(report->alerts);
    g_ptr_array_unref(report->beats);
    g_ptr_array_unref(report->facts);
    g_free(report);
}

void ha_report_sort(HaReport *report)
{
    ha_strings_sort(report->bridges);
    ha_sorted_sort(report->storage);
    ha_sorted_sort(report->vms);
    ha_sorted_sort(report->cpus);
    ha_sorted_sort(report->cpu_lacks);
    ha_sorted_sort(report->ends);
    ha_sorted_sort(report->transfers);
    ha_sorted_sort(report->sensors);
    ha_facts_sort(report->facts);
}

const HaReportVm *ha_report_find_vm(const HaReport *report, const char *name)
{
    return ha_sorted_find(report->vms, name);
}

gboolean ha_report_has_bridge(const HaReport *report, const char *bridge)
{
    return ha_strings_find(report->bridges, bridge);
}

const HaReportStorage *ha_report_find_storage(const HaReport *report, const char *key)
{
    return ha_sorted_find(report->storage, key);
}

const HaReportCpu *ha_report_find_cpu(const GPtrArray *cpus, const char *key)
{
    return ha_sorted_find(cpus, key);
}

const HaReportSensor *ha_report_find_sensor(const HaReport *report, const char *name)
{
    return ha_sorted_find(report->sensors, name);
}

guint64 ha_report_reserve_default(guint64 total_bytes)
{
    return MIN(MAX(2 * GIB, total_bytes / 20), total_bytes / 4);
}
