/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_report.h"

#include <string.h>

#include "agent/core/model/ha_alert.h"
#include "agent/core/model/ha_job.h"
#include "agent/core/model/ha_weight.h"
#include "agent/core/util/ha_sorted.h"

#define GIB (1ull << 30)

static const HaField migration_fields[] = {
    {HA_AT(HaMigration, total_bytes), HA_FIELD_BYTES, .doc = "data to transfer"},
    {HA_AT(HaMigration, processed_bytes), HA_FIELD_BYTES, .doc = "data transferred so far"},
    {HA_AT(HaMigration, remaining_bytes), HA_FIELD_BYTES, .doc = "data left in this pass"},
    {HA_AT(HaMigration, dirty_bytes_per_s), HA_FIELD_BYTES, .doc = "the guest's dirty rate"},
    {HA_AT(HaMigration, bandwidth_bytes_per_s), HA_FIELD_BYTES, .doc = "transfer rate"},
    {HA_AT(HaMigration, downtime_ms), HA_FIELD_NUMBER, .doc = "expected downtime"},
    {HA_AT(HaMigration, iteration), HA_FIELD_NUMBER, .doc = "the current pass"},
    {HA_AT(HaMigration, elapsed_ms), HA_FIELD_NUMBER, .doc = "time since the migration began"},
    {HA_AT(HaMigration, postcopy), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {NULL},
};
const HaRecord ha_migration_record = {migration_fields, sizeof(HaMigration)};

static const HaField report_vm_fields[] = {
    {HA_AT(HaReportVm, name), HA_FIELD_LABEL},
    {HA_AT(HaReportVm, uuid), HA_FIELD_LABEL},
    {HA_AT(HaReportVm, state), HA_FIELD_WORD, .end = HA_VM_STATES},
    {HA_AT(HaReportVm, origin), HA_FIELD_WORD, HA_FIELD_OPTIONAL, .end = HA_ORIGINS},
    {HA_AT(HaReportVm, mem_bytes), HA_FIELD_BYTES},
    {HA_AT(HaReportVm, rss_bytes), HA_FIELD_BYTES},
    {HA_AT(HaReportVm, vcpus), HA_FIELD_NUMBER},
    {HA_AT(HaReportVm, cpu_permille), HA_FIELD_NUMBER, HA_FIELD_VIEW},
    {HA_AT(HaReportVm, disk_bytes_per_s), HA_FIELD_BYTES, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportVm, net_in_bytes_per_s), HA_FIELD_BYTES, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportVm, net_out_bytes_per_s), HA_FIELD_BYTES, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportVm, disk_latency_us), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportVm, failure), HA_FIELD_TEXT},
    {HA_AT(HaReportVm, definition), HA_FIELD_HASH},
    {HA_AT(HaReportVm, cpu), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaReportVm, snapshots), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportVm, cpu_weight_state), HA_FIELD_WORD, HA_FIELD_OPTIONAL | HA_FIELD_VIEW, .end = HA_WEIGHT_STATES,
        .word = ha_weight_state_word,
        .doc = "where cpu_weight comes from; ineffective: from the tier, but the host has no CPU controller"},
    {HA_AT(HaReportVm, cpu_weight), HA_FIELD_NUMBER, HA_FIELD_DETAIL | HA_FIELD_VIEW,
        .doc = "the running VM's share of a busy host's CPU time, relative to the other VMs there"},
    {HA_AT(HaReportVm, guest), HA_FIELD_WORD, HA_FIELD_OPTIONAL | HA_FIELD_VIEW, .end = HA_GUEST_STATES,
        .word = ha_guest_state_word, .doc = "the guest's health, if its group has health probes"},
    {HA_AT(HaReportVm, guest_since_s), HA_FIELD_TIME, HA_FIELD_DETAIL | HA_FIELD_VIEW, .doc = "Unix time"},
    {HA_AT(HaReportVm, guest_misses), HA_FIELD_NUMBER, HA_FIELD_DETAIL},
    {HA_AT(HaReportVm, guest_why), HA_FIELD_TEXT, HA_FIELD_DETAIL | HA_FIELD_VIEW, .doc = "the probes that fail"},
    {HA_AT(HaReportVm, guest_kept), HA_FIELD_TEXT, HA_FIELD_DETAIL | HA_FIELD_VIEW},
    {HA_AT(HaReportVm, differs), HA_FIELD_TEXT, HA_FIELD_VIEW},
    {HA_AT(HaReportVm, disks), HA_FIELD_KEY, HA_FIELD_CUSTOM, .list = HA_FIELD_UNLIMITED},
    {NULL},
};
const HaRecord ha_report_vm_record = {report_vm_fields, sizeof(HaReportVm), (GDestroyNotify)ha_report_vm_free};

static const HaField report_storage_fields[] = {
    {HA_AT(HaReportStorage, key), HA_FIELD_KEY, .doc = "identifies the pool"},
    {HA_AT(HaReportStorage, ok), HA_FIELD_YES_NO, .doc = "the host can reach it"},
    {HA_AT(HaReportStorage, reason), HA_FIELD_TEXT, .doc = "why it is unreachable"},
    {HA_AT(HaReportStorage, total_bytes), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportStorage, free_bytes), HA_FIELD_NUMBER, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, shared), HA_FIELD_YES_NO, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, read_only), HA_FIELD_YES_NO, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, inode), HA_FIELD_NUMBER, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, born_s), HA_FIELD_NUMBER, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, full_in_s), HA_FIELD_NUMBER, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, filling), HA_FIELD_YES_NO, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, fault), HA_FIELD_WORD, HA_FIELD_DETAIL, .end = HA_POOL_FAULTS},
    {HA_AT(HaReportStorage, latency_us), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportStorage, latency_high_us), HA_FIELD_NUMBER, HA_FIELD_DETAIL},
    {HA_AT(HaReportStorage, queued_us), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportStorage, good_age_ms), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportStorage, hangs), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReportStorage, slow), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {NULL},
};
const HaRecord ha_report_storage_record = {
    report_storage_fields, sizeof(HaReportStorage), (GDestroyNotify)ha_report_storage_free};

static const HaField cpu_fields[] = {
    {HA_AT(HaReportCpu, key), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaReportCpu, text), HA_FIELD_TEXT},
    {NULL},
};
static const HaRecord cpu_record = {cpu_fields, sizeof(HaReportCpu), (GDestroyNotify)ha_report_cpu_free};

static const HaField report_end_fields[] = {
    {HA_AS("vm", HaReportEnd, name), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaReportEnd, how), HA_FIELD_WORD, .end = HA_ENDS},
    {HA_AT(HaReportEnd, time_s), HA_FIELD_NUMBER},
    {NULL},
};
const HaRecord ha_report_end_record = {report_end_fields, sizeof(HaReportEnd), (GDestroyNotify)ha_report_end_free};

static const HaField sensor_fields[] = {
    {HA_AT(HaReportSensor, name), HA_FIELD_LABEL, HA_FIELD_EXACT, .max = HA_ALERT_WORD_MAX},
    {HA_AT(HaReportSensor, ok), HA_FIELD_YES_NO},
    {HA_AT(HaReportSensor, reason), HA_FIELD_TEXT},
    {NULL},
};
static const HaRecord sensor_record = {sensor_fields, sizeof(HaReportSensor), (GDestroyNotify)ha_report_sensor_free};

static const HaField beat_fields[] = {
    {HA_AT(HaReportBeat, place), HA_FIELD_KEY, HA_FIELD_EXACT},
    {HA_AT(HaReportBeat, node), HA_FIELD_NODE},
    {HA_AT(HaReportBeat, life), HA_FIELD_NUMBER},
    {HA_AT(HaReportBeat, at_ms), HA_FIELD_NUMBER, .max = G_MAXINT64},
    {HA_AT(HaReportBeat, heard), HA_FIELD_NUMBER},
    {HA_AT(HaReportBeat, age_ms), HA_FIELD_NUMBER},
    {HA_AT(HaReportBeat, moves), HA_FIELD_YES_NO},
    {NULL},
};
static const HaRecord beat_record = {beat_fields, sizeof(HaReportBeat), (GDestroyNotify)ha_report_beat_free};

static const HaField card_fields[] = {
    {HA_AT(HaReportCard, name), HA_FIELD_LABEL},
    {HA_AT(HaReportCard, speed_bytes_per_s), HA_FIELD_BYTES},
    {HA_AT(HaReportCard, in_bytes_per_s), HA_FIELD_BYTES},
    {HA_AT(HaReportCard, out_bytes_per_s), HA_FIELD_BYTES},
    {HA_AT(HaReportCard, guests), HA_FIELD_YES_NO},
    {HA_AT(HaReportCard, addressed), HA_FIELD_YES_NO},
    {HA_AT(HaReportCard, migrations), HA_FIELD_YES_NO},
    {HA_AT(HaReportCard, bridges), HA_FIELD_LABEL, .list = HA_REPORT_BRIDGES_MAX},
    {HA_AT(HaReportCard, pools), HA_FIELD_KEY, .list = HA_REPORT_CARD_POOLS_MAX},
    {NULL},
};
const HaRecord ha_report_card_record = {card_fields, sizeof(HaReportCard), (GDestroyNotify)ha_report_card_free};

static const HaField report_fields[] = {
    {HA_AT(HaReport, node), HA_FIELD_NODE},
    {HA_AT(HaReport, node_id), HA_FIELD_NUMBER, HA_FIELD_POSITIVE},
    {HA_AT(HaReport, seq), HA_FIELD_NUMBER},
    {HA_AT(HaReport, version), HA_FIELD_LABEL},
    {HA_AT(HaReport, libvirt), HA_FIELD_WORD, .end = HA_LIBVIRT_OK + 1},
    {HA_AT(HaReport, libvirt_error), HA_FIELD_TEXT, .doc = "why libvirt is unreachable"},
    {HA_AT(HaReport, hypervisor), HA_FIELD_LABEL, .doc = "the versions of QEMU and libvirt"},
    {HA_AT(HaReport, cores), HA_FIELD_NUMBER, .doc = "number of CPU cores"},
    {HA_AT(HaReport, mem_total_bytes), HA_FIELD_BYTES, .doc = "the host's memory"},
    {HA_AT(HaReport, mem_available_bytes), HA_FIELD_BYTES, .doc = "memory that is available now"},
    {HA_AT(HaReport, mem_reserve_bytes), HA_FIELD_BYTES, .doc = "memory reserved for the host itself"},
    {HA_AT(HaReport, swapped_bytes), HA_FIELD_BYTES, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, cpu_permille), HA_FIELD_NUMBER, .doc = "of all cores, 0 to 1000"},
    {HA_AT(HaReport, load1_permille), HA_FIELD_NUMBER, .doc = "1-minute load average x 1000"},
    {HA_AT(HaReport, psi_cpu_permille), HA_FIELD_NUMBER, .doc = "CPU pressure over 10 s"},
    {HA_AT(HaReport, psi_memory_permille), HA_FIELD_NUMBER, .doc = "memory pressure over 10 s"},
    {HA_AT(HaReport, psi_io_permille), HA_FIELD_NUMBER, .doc = "I/O pressure over 10 s"},
    {HA_AT(HaReport, time_s), HA_FIELD_TIME},
    {HA_AT(HaReport, ipc_buffer_bytes), HA_FIELD_BYTES},
    {HA_AT(HaReport, definitions_missing), HA_FIELD_NUMBER},
    {HA_AT(HaReport, leaving_s), HA_FIELD_TIME, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, newest_note), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, knows_suspend), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, knows_start_s), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, knows_failback), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, knows_rules), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, knows_config), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, history), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaReport, full), HA_FIELD_TEXT},
    {HA_AT(HaReport, own_cpu), HA_FIELD_TEXT},
    {HA_AT(HaReport, bridges), HA_FIELD_LABEL, HA_FIELD_UNIQUE, .list = 1024, .doc = "the host's network bridges"},
    {HA_AT(HaReport, storage), HA_FIELD_RECORD, HA_FIELD_UNIQUE, .list = HA_REPORT_STORAGE_MAX,
        .record = &ha_report_storage_record, .doc = "the storage that the cluster's VMs need"},
    {HA_AT(HaReport, vms), HA_FIELD_RECORD, HA_FIELD_UNIQUE, .list = HA_VMS_MAX, .record = &ha_report_vm_record},
    {HA_AT(HaReport, cpus), HA_FIELD_RECORD, HA_FIELD_SORTED, .list = 64, .record = &cpu_record},
    {HA_AT(HaReport, cpu_lacks), HA_FIELD_RECORD, HA_FIELD_SORTED, .list = 64, .record = &cpu_record},
    {HA_AT(HaReport, ends), HA_FIELD_RECORD, HA_FIELD_SORTED, .list = 256, .record = &ha_report_end_record},
    {HA_AT(HaReport, transfers), HA_FIELD_RECORD, HA_FIELD_SORTED, .list = 256, .record = &ha_transfer_record},
    {HA_AT(HaReport, sensors), HA_FIELD_RECORD, HA_FIELD_SORTED, .list = 64, .record = &sensor_record},
    {HA_AT(HaReport, cards), HA_FIELD_RECORD, HA_FIELD_SORTED, .list = HA_REPORT_CARDS_MAX,
        .record = &ha_report_card_record},
    {HA_AT(HaReport, jobs), HA_FIELD_RECORD, .list = HA_JOBS_PER_REPORT, .record = &ha_job_record},
    {HA_AT(HaReport, alerts), HA_FIELD_RECORD, .list = HA_ALERTS_MAX, .record = &ha_alert_record},
    {HA_AT(HaReport, beats), HA_FIELD_RECORD, .list = 128, .record = &beat_record},
    {HA_AT(HaReport, facts), HA_FIELD_RECORD, .list = 1024, .record = &ha_fact_record},
    {NULL},
};
const HaRecord ha_report_record = {report_fields, sizeof(HaReport)};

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
    HaReportVm *vm = ha_record_new(&ha_report_vm_record);
    vm->name = g_strdup(name);
    return vm;
}

void ha_report_vm_free(HaReportVm *vm)
{
    ha_record_free(&ha_report_vm_record, vm);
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
    if (storage)
        ha_device_free(storage->device);
    ha_record_free(&ha_report_storage_record, storage);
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
    ha_record_free(&cpu_record, cpu);
}

HaReportCard *ha_report_card_new(const char *name)
{
    HaReportCard *card = ha_record_new(&ha_report_card_record);
    card->name = g_strdup(name);
    return card;
}

void ha_report_card_free(HaReportCard *card)
{
    ha_record_free(&ha_report_card_record, card);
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
    ha_record_free(&beat_record, beat);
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
    ha_record_free(&ha_report_end_record, end);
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
    ha_record_free(&sensor_record, sensor);
}

HaReport *ha_report_new(const char *node, guint32 node_id)
{
    HaReport *report = ha_record_new(&ha_report_record);
    report->node = g_strdup(node);
    report->node_id = node_id;
    report->libvirt = HA_LIBVIRT_AWAY;
    return report;
}

void ha_report_free(HaReport *report)
{
    ha_record_free(&ha_report_record, report);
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
    ha_sorted_sort(report->cards);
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
