/* SPDX-License-Identifier: GPL-2.0-or-later */
/* UEFI variables and a TPM's content travel by the group, as definitions do: the host that runs the VM multicasts them
 * when they change, and who joins says what it has, and is told what is newer. So do the checkpoints of backups,
 * and the list of former disks. */
#include "agent/daemon/hd_firmware.h"
#include "agent/daemon/hd_pending.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/daemon/hd_turn.h"

#include "agent/core/ha_keep.h"
#include "agent/image/io_apparmor.h"
#include "agent/image/io_former.h"
#include "agent/io/storage/io_former_copy.h"
#include "agent/local/io_checkpoints.h"
#include "agent/local/io_firmware.h"

#include <string.h>

#define SETTLE_MS 1000    /* a file that a guest writes is read when it has rested so long */
#define WATCH_MS 250u     /* between two looks at the files of VMs that run here */
#define RESTLESS_MAX 8u   /* looks: after so many it is read all the same; a change meanwhile is noticed */
#define PATIENCE_MS 10000 /* with hosts that say nothing: an older hactld, or one without such VMs */
#define READS_MAX 16u     /* a look: each takes some ms, and reports must get through */
#define PER_TURN 4u
#define SWEEP_MS 600000

/* A VM's, as this host sees it. */
typedef struct {
    HaFirmware *known;  /* nullable: the newest that was heard of; its content is on the disk */
    char *stamp, *hash; /* nullable: of this host's own files, when they were last read */
    guint64 awaited;    /* version: another host has it, and is to send it; 0 none */
    gint64 here_ms;     /* Unix: the VM runs here since; 0: it doesn't */
    guint restless;     /* looks at which the files were still being written */
    gboolean ran_here;
    char *failure; /* nullable: why the files cannot be replicated, or the AppArmor profile cannot be changed */
} Entry;

typedef struct HdFirmware {
    GHashTable *entries; /* uuid -> Entry */
    GPtrArray *owed;     /* char*: uuids of which a peer has an older one */
    HdTurn turn;
    gboolean hello;    /* is to be said */
    gint64 hello_ms;   /* monotonic: it was */
    GHashTable *heard; /* node ids that have said theirs since somebody came */
    gboolean current;  /* this host has the newest that its partition has */
    gint64 swept_ms;
    guint watch_source; /* while a VM here has such files */
} HdFirmware;

static void entry_free(gpointer data)
{
    Entry *entry = data;
    ha_firmware_free(entry->known);
    g_free(entry->stamp);
    g_free(entry->hash);
    g_free(entry->failure);
    g_free(entry);
}

static Entry *entry_of(HdFirmware *firmware, const char *uuid)
{
    Entry *entry = g_hash_table_lookup(firmware->entries, uuid);
    if (!entry) {
        entry = g_new0(Entry, 1);
        g_hash_table_insert(firmware->entries, g_strdup(uuid), entry);
    }
    return entry;
}

static void remember(Entry *entry, const HaFirmware *firmware)
{
    ha_firmware_free(entry->known);
    entry->known = ha_firmware_new(firmware->uuid, firmware->version, firmware->node, firmware->hash, NULL);
}

static void unpack_former(const HaFirmware *copy)
{
    g_autoptr(GError) error = NULL;
    if (!io_former_copy_unpack(copy, &error))
        g_warning("cannot store a VM's list of former disks on this host: %s", error->message);
}

static void store(Entry *entry, const HaFirmware *copy)
{
    g_autoptr(GError) error = NULL;
    if (!io_firmware_write(ST_FIRMWARE, copy, &error))
        g_warning(
            "cannot store the UEFI variables and TPM state of VM %s on this host: %s", copy->uuid, error->message);
    unpack_former(copy);
    remember(entry, copy);
}

static gboolean send_some(gpointer data);

static void start(HdDaemon *daemon)
{
    HdFirmware *firmware = daemon->own.firmware;
    g_autoptr(GPtrArray) uuids = io_firmware_list(ST_FIRMWARE);
    firmware->entries = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, entry_free);
    firmware->turn = (HdTurn){.send_some = send_some, .data = daemon};
    firmware->owed = g_ptr_array_new_with_free_func(g_free);
    firmware->heard = g_hash_table_new(g_direct_hash, g_direct_equal);
    io_firmware_vouch(ST_FIRMWARE_CURRENT, FALSE);
    for (guint i = 0; i < uuids->len; i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(HaFirmware) copy = io_firmware_read(ST_FIRMWARE, uuids->pdata[i], &error);
        if (copy) {
            unpack_former(copy); /* it may have come from a backup, or reached an older hactld */
            remember(entry_of(firmware, copy->uuid), copy);
        } else if (error) {
            g_warning("%s; it will be fetched from the other hosts again", error->message);
        }
    }
}

static void stop(HdDaemon *daemon)
{
    HdFirmware *firmware = daemon->own.firmware;
    hd_turn_cancel(&firmware->turn);
    g_clear_handle_id(&firmware->watch_source, g_source_remove);
    g_hash_table_unref(firmware->entries);
    g_ptr_array_unref(firmware->owed);
    g_hash_table_unref(firmware->heard);
}

static const HaNeeds *needs_of(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    return needs && io_firmware_has(needs) ? needs : NULL;
}

/* ---- what changed here ---- */

static void send_one(HdDaemon *daemon, const HaFirmware *firmware)
{
    g_autoptr(GPtrArray) one = g_ptr_array_new();
    g_ptr_array_add(one, (gpointer)firmware);
    hd_cast(daemon, wire_cast_firmwares(one));
}

void hd_firmware_put(HdDaemon *daemon, const char *key, const char *hash, GBytes *content)
{
    Entry *entry = entry_of(daemon->own.firmware, key);
    guint64 version = MAX((guint64)g_get_real_time() / 1000, entry->known ? entry->known->version + 1 : 1);
    g_autoptr(HaFirmware) next = ha_firmware_new(key, version, daemon->self, hash, content);
    store(entry, next);
    send_one(daemon, next);
}

/* @error: nullable. */
static void note_failure(Entry *entry, const char *vm, const GError *error)
{
    if (error && g_strcmp0(entry->failure, error->message) != 0)
        g_warning("%s: %s", vm, error->message);
    g_free(entry->failure);
    entry->failure = error ? g_strdup(error->message) : NULL;
}

/* Reads the files when they changed. Returns: (transfer full) their content, NULL when nothing new can be read now. */
static GBytes *read_files(Entry *entry, const HaNeeds *needs, const char *stamp)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *hash = NULL, *after = NULL;
    gint64 changed_ms = 0;
    g_autoptr(GBytes) content = io_firmware_pack(needs, &hash, &error);
    after = io_firmware_stamp(needs, &changed_ms);
    if (strcmp(after, stamp) != 0) /* written meanwhile */
        return NULL;
    note_failure(entry, needs->name, error);
    g_free(entry->stamp);
    g_free(entry->hash);
    entry->stamp = g_steal_pointer(&after);
    entry->hash = g_steal_pointer(&hash);
    return g_steal_pointer(&content);
}

static HaFirmwareLook look_of(HdDaemon *daemon, Entry *entry, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(ha_core_view(daemon->core), vm->name);
    HaFirmwareLook look = {.self = daemon->self, .now_ms = g_get_real_time() / 1000};
    look.runs_here = where.state != HA_VM_ABSENT && where.state != HA_VM_UNKNOWN && where.node &&
                     g_str_equal(where.node, daemon->self);
    entry->here_ms = !look.runs_here ? 0 : entry->here_ms ? entry->here_ms : look.now_ms;
    entry->ran_here |= look.runs_here;
    look.ran_here = entry->ran_here;
    return look;
}

/* QEMU writes the variables of a VM that arrives by live migration as it goes on. */
static gboolean have_settled(Entry *entry, const HaFirmwareLook *look)
{
    gint64 rest_ms = look->now_ms - MAX(look->changed_ms, entry->here_ms);
    gboolean moving = look->runs_here && rest_ms >= 0 && rest_ms < SETTLE_MS && entry->restless < RESTLESS_MAX;
    entry->restless = moving ? entry->restless + 1 : 0;
    return !moving;
}

/* Returns: whether files were read. */
static gboolean look_at(HdDaemon *daemon, const HaConfigVm *vm, const HaNeeds *needs)
{
    Entry *entry = entry_of(daemon->own.firmware, needs->uuid);
    HaFirmwareLook look = look_of(daemon, entry, vm);
    if (!ha_firmware_speaks(entry->known, &look))
        return FALSE;
    g_autofree char *stamp = io_firmware_stamp(needs, &look.changed_ms);
    gboolean same = g_strcmp0(stamp, entry->stamp) == 0;
    look.hash = same ? entry->hash : NULL;
    if (!*stamp || (same && !ha_firmware_next(entry->known, &look)) || !have_settled(entry, &look))
        return FALSE;
    g_autoptr(GBytes) content = read_files(entry, needs, stamp);
    look.hash = content ? entry->hash : NULL;
    guint64 version = ha_firmware_next(entry->known, &look);
    if (version) {
        g_autoptr(HaFirmware) next = ha_firmware_new(needs->uuid, version, daemon->self, entry->hash, content);
        send_one(daemon, next);
    }
    return TRUE;
}

static void tell_lost(HdDaemon *daemon, const char *vm, guint n)
{
    HaRequest *request = ha_request_new(HA_REQUEST_DISK_MOVED, 0);
    request->vm = g_strdup(vm);
    request->node = g_strdup(daemon->self);
    request->why = g_strdup_printf("%u backup checkpoint%s dropped, because the bitmaps in its disks are missing or "
                                   "inconsistent, as after a crash; its next backup must be a full one",
        n, n == 1 ? " was" : "s were");
    hd_ask_leader(daemon, NULL, request, NULL);
    ha_request_free(request);
}

/* A backup program deletes the old checkpoints before a full backup. */
static void allow_deletion(Entry *entry, const HaReportVm *vm)
{
    g_autoptr(GError) error = NULL;
    io_apparmor_undeny_snapshots(IO_APPARMOR_DIR, vm->uuid, &error);
    if (!g_error_matches(error, G_FILE_ERROR, G_FILE_ERROR_AGAIN))
        note_failure(entry, vm->name, error);
}

/* Of a VM that runs here. Returns: whether files were read. */
static gboolean look_at_checkpoints(HdDaemon *daemon, const HaReportVm *vm)
{
    const IoCheckpoints at = io_checkpoints_of(vm->name, ST_RUN);
    g_autofree char *key = io_checkpoints_key(vm->uuid), *stamp = io_checkpoints_stamp(&at);
    g_autoptr(GError) error = NULL;
    Entry *entry = entry_of(daemon->own.firmware, key);
    HaFirmwareLook look = {
        .self = daemon->self, .hash = entry->hash, .now_ms = g_get_real_time() / 1000, .runs_here = TRUE};
    guint lost = entry->known && ha_core_leader(daemon->core) ? io_checkpoints_take_lost(&at) : 0;
    if (lost)
        tell_lost(daemon, vm->name, lost);
    if (*stamp || entry->known)
        allow_deletion(entry, vm);
    if ((!*stamp && !entry->known) || (g_strcmp0(stamp, entry->stamp) == 0 && !ha_firmware_next(entry->known, &look)))
        return FALSE;
    char *hash = NULL;
    g_autoptr(GBytes) content = io_checkpoints_pack(&at, &hash, &error);
    if (!content && !error)
        return FALSE;
    if (error) /* said once, until the files change */
        g_warning("cannot replicate the checkpoints of %s to other hosts: %s", vm->name, error->message);
    g_free(entry->stamp);
    g_free(entry->hash);
    entry->stamp = g_steal_pointer(&stamp);
    look.hash = entry->hash = hash;
    guint64 version = ha_firmware_next(entry->known, &look);
    g_autoptr(HaFirmware) next = version ? ha_firmware_new(key, version, daemon->self, hash, content) : NULL;
    if (next)
        send_one(daemon, next);
    return TRUE;
}

static gboolean has_files(HdDaemon *daemon, const HaReportVm *vm)
{
    g_autofree char *key = io_checkpoints_key(vm->uuid);
    return entry_of(daemon->own.firmware, key)->known || entry_of(daemon->own.firmware, vm->uuid)->stamp;
}

/* A failover loses what has not been sent, so this does not wait for the tick. Only a change makes it read a file. */
static gboolean watch(gpointer data)
{
    HdDaemon *daemon = data;
    const HaView *view = ha_core_view(daemon->core);
    gboolean speaks = view->config && daemon->quorate && daemon->own.firmware->current, any = FALSE;
    const HaReport *own = speaks ? ha_view_report(view, daemon->self) : NULL;
    for (guint i = 0, reads = 0; own && i < own->vms->len && reads < PER_TURN; i++) {
        const HaReportVm *vm = own->vms->pdata[i];
        const HaConfigVm *known = vm->uuid ? ha_config_find_vm(view->config, vm->name) : NULL;
        if (!known || !has_files(daemon, vm))
            continue;
        any = TRUE;
        reads += needs_of(view, known) && look_at(daemon, known, needs_of(view, known));
        reads += look_at_checkpoints(daemon, vm);
    }
    if (!any)
        daemon->own.firmware->watch_source = 0;
    return any;
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const HaView *view = ha_core_view(daemon->core);
    for (guint i = 0; view->config && i < report->vms->len; i++) {
        const HaConfigVm *vm = ha_config_find_vm(view->config, ((const HaReportVm *)report->vms->pdata[i])->name);
        const HaNeeds *needs = vm ? needs_of(view, vm) : NULL;
        const char *failure = needs ? entry_of(daemon->own.firmware, needs->uuid)->failure : NULL;
        if (failure)
            g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_FIRMWARE, vm->name, failure, 0));
    }
}

/* ---- what there is ---- */

/* Returns: (transfer full) char*: the uuids of the copies that the cluster's VMs have, or may have. */
static GPtrArray *keys_of(const HaView *view)
{
    GPtrArray *keys = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (needs && io_firmware_has(needs))
            g_ptr_array_add(keys, g_strdup(needs->uuid));
        if (needs && needs->uuid) {
            g_ptr_array_add(keys, io_checkpoints_key(needs->uuid));
            g_ptr_array_add(keys, io_former_key(needs->uuid));
        }
    }
    return keys;
}

static void say_hello(HdDaemon *daemon)
{
    g_autoptr(GPtrArray) keys = keys_of(ha_core_view(daemon->core));
    g_autoptr(GPtrArray) have = g_ptr_array_new_with_free_func((GDestroyNotify)ha_firmware_free);
    for (guint i = 0; i < keys->len; i++) {
        const HaFirmware *known = entry_of(daemon->own.firmware, keys->pdata[i])->known;
        g_ptr_array_add(have, ha_firmware_new(keys->pdata[i], known ? known->version : 0, known ? known->node : NULL,
                                  known ? known->hash : NULL, NULL));
        if (have->len == WIRE_FIRMWARES_MAX) {
            hd_cast(daemon, wire_cast_firmwares(have));
            g_ptr_array_set_size(have, 0);
        }
    }
    if (have->len)
        hd_cast(daemon, wire_cast_firmwares(have));
}

static void host_joined(HdDaemon *daemon)
{
    HdFirmware *firmware = daemon->own.firmware;
    GHashTableIter iter;
    gpointer entry;
    firmware->hello = TRUE; /* said when the configuration is known */
    firmware->current = FALSE;
    g_hash_table_remove_all(firmware->heard);
    g_hash_table_iter_init(&iter, firmware->entries);
    while (g_hash_table_iter_next(&iter, NULL, &entry))
        ((Entry *)entry)->awaited = 0;
}

static gboolean all_have_spoken(const HdDaemon *daemon)
{
    for (guint i = 0; i < daemon->member_ids->len; i++) {
        guint32 id = g_array_index(daemon->member_ids, guint32, i);
        if (id != daemon->self_id && !g_hash_table_contains(daemon->own.firmware->heard, GUINT_TO_POINTER(id)))
            return FALSE;
    }
    return TRUE;
}

static gboolean nothing_is_awaited(const HdFirmware *firmware)
{
    GHashTableIter iter;
    gpointer value;
    g_hash_table_iter_init(&iter, firmware->entries);
    while (g_hash_table_iter_next(&iter, NULL, &value)) {
        const Entry *entry = value;
        if (entry->awaited > (entry->known ? entry->known->version : 0))
            return FALSE;
    }
    return TRUE;
}

/* A host that was away may have older copies than the others. Until it has theirs it tells nothing, and VMs wait. */
static gboolean is_current(HdDaemon *daemon)
{
    HdFirmware *firmware = daemon->own.firmware;
    const HaView *view = ha_core_view(daemon->core);
    gboolean empty = !view->awaited && view->config->vms->len == 0; /* then no host has anything to say */
    firmware->current = firmware->current || empty || hd_now_ms() - firmware->hello_ms >= PATIENCE_MS ||
                        (all_have_spoken(daemon) && nothing_is_awaited(firmware));
    io_firmware_vouch(ST_FIRMWARE_CURRENT, firmware->current);
    return firmware->current;
}

/* ---- what others have ---- */

static gboolean send_some(gpointer data)
{
    HdDaemon *daemon = data;
    HdFirmware *firmware = daemon->own.firmware;
    for (guint i = 0; i < PER_TURN && firmware->owed->len; i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *uuid = g_ptr_array_steal_index(firmware->owed, 0);
        g_autoptr(HaFirmware) copy = io_firmware_read(ST_FIRMWARE, uuid, &error);
        if (copy)
            send_one(daemon, copy);
        else
            g_clear_pointer(&entry_of(firmware, uuid)->known, ha_firmware_free); /* another host has it, perhaps */
        if (error)
            g_warning("%s", error->message);
    }
    return firmware->owed->len > 0;
}

static void owe(HdDaemon *daemon, const char *uuid)
{
    HdFirmware *firmware = daemon->own.firmware;
    if (!g_ptr_array_find_with_equal_func(firmware->owed, uuid, g_str_equal, NULL))
        g_ptr_array_add(firmware->owed, g_strdup(uuid));
    hd_turn_await(&firmware->turn, hd_rank(daemon));
}

static void no_longer_owed(HdDaemon *daemon, guint32 sender, const char *uuid)
{
    HdFirmware *firmware = daemon->own.firmware;
    guint at = 0;
    if (!g_ptr_array_find_with_equal_func(firmware->owed, uuid, g_str_equal, &at))
        return;
    g_ptr_array_remove_index(firmware->owed, at);
    if (sender < daemon->self_id)
        hd_turn_defer(&firmware->turn, hd_rank(daemon));
}

/* A VM can arrive before this host has the last checkpoints from its source. Its shorter list must not replace them. */
static void restore_again(const HaView *view, const char *key)
{
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        g_autofree char *own = needs && needs->uuid ? io_checkpoints_key(needs->uuid) : NULL;
        const IoCheckpoints at = io_checkpoints_of(vm->name, ST_RUN);
        if (g_strcmp0(own, key) == 0)
            io_checkpoints_unset_restored(&at);
    }
}

static void take_firmwares(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    for (guint i = 0; i < cast->firmwares->len; i++) {
        const HaFirmware *one = cast->firmwares->pdata[i];
        Entry *entry = entry_of(daemon->own.firmware, one->uuid);
        if (entry->known && ha_firmware_is_newer(entry->known, one))
            owe(daemon, one->uuid);
        else if (one->content)
            no_longer_owed(daemon, from, one->uuid);
        if (!one->content) {
            entry->awaited = MAX(entry->awaited, one->version);
            g_hash_table_add(daemon->own.firmware->heard, GUINT_TO_POINTER(from));
        }
        if (!one->content || !ha_firmware_is_newer(one, entry->known))
            continue;
        store(entry, one);
        if (g_strcmp0(one->node, daemon->self) != 0)
            restore_again(ha_core_view(daemon->core), one->uuid);
    }
}

/* ---- what is kept ---- */

static void keep_or_not(HdDaemon *daemon, const char *uuid, gboolean referred, gboolean certain)
{
    g_autoptr(GError) error = NULL;
    switch (ha_keep_judge(referred, certain, io_firmware_referred_s(ST_FIRMWARE, uuid), hd_now_s())) {
    case HA_KEEP_LEAVE:
        return;
    case HA_KEEP_TOUCH:
        io_firmware_touch(ST_FIRMWARE, uuid, &error);
        break;
    case HA_KEEP_REMOVE:
        if (io_former_write(uuid, "", &error) && io_firmware_remove(ST_FIRMWARE, uuid, &error))
            g_hash_table_remove(daemon->own.firmware->entries, uuid);
        break;
    }
    if (error)
        g_warning("%s", error->message);
}

static void sweep(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (hd_now_ms() - daemon->own.firmware->swept_ms < SWEEP_MS)
        return;
    daemon->own.firmware->swept_ms = hd_now_ms();
    g_autoptr(GPtrArray) uuids = io_firmware_list(ST_FIRMWARE), keys = keys_of(view);
    g_autoptr(GHashTable) referred = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < keys->len; i++)
        g_hash_table_add(referred, keys->pdata[i]);
    gboolean certain = ha_keep_certain(view);
    for (guint i = 0; i < uuids->len; i++)
        keep_or_not(daemon, uuids->pdata[i], g_hash_table_contains(referred, uuids->pdata[i]), certain);
}

static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (!view->config || !daemon->quorate)
        return;
    if (daemon->own.firmware->hello) {
        say_hello(daemon);
        daemon->own.firmware->hello = FALSE;
        daemon->own.firmware->hello_ms = hd_now_ms();
    }
    if (!is_current(daemon))
        return;
    guint reads = 0;
    for (guint i = 0; i < view->config->vms->len && reads < READS_MAX; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = needs_of(view, vm);
        reads += needs && look_at(daemon, vm, needs);
    }
    const HaReport *own = ha_view_report(view, daemon->self);
    for (guint i = 0; own && i < own->vms->len && reads < READS_MAX; i++) {
        const HaReportVm *vm = own->vms->pdata[i];
        reads += vm->uuid && ha_config_find_vm(view->config, vm->name) && look_at_checkpoints(daemon, vm);
    }
    if (!daemon->own.firmware->watch_source && watch(daemon))
        daemon->own.firmware->watch_source = g_timeout_add(WATCH_MS, watch, daemon);
    sweep(daemon);
}

const HdPart hd_part_firmware = {
    .size = sizeof(HdFirmware),
    .start = start,
    .stop = stop,
    .tick = tick,
    .fill_report = fill_report,
    .change_reported = tick, /* a stop waits until the others have what the guest wrote last */
    .host_joined = host_joined,
    .casts = {{WIRE_CAST_FIRMWARES, take_firmwares}},
};
