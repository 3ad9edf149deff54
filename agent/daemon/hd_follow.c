/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A snapshot, a block copy or a commit changes a running VM's disks behind the cluster's back. The definition follows
 * while the host lives: a start elsewhere after its death would boot the old image, and ruin the new one. */
#include "agent/daemon/hd_autostart.h"
#include "agent/base/io_task.h"
#include "agent/daemon/hd_definitions.h"
#include "agent/daemon/hd_former.h"

#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/requests/ha_define.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/definition/io_definition_differ.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/definition/io_definition_follow.h"
#include "agent/image/io_trail.h"
#include "agent/io/libvirt/io_disk_events.h"
#include "agent/migrate/mig_qemu.h"

#include <string.h>
#include <sys/stat.h>

#define FOLLOW_MS 5000
#define SETTLE_MS 10000 /* after a change of a domain or of the CIB, ... */
#define CALM_MS 60000   /* ... and then between two looks */
#define STALE_MS 15000  /* a definition normally follows at the first or second attempt */

/* A definition that lags behind the disks of its running VM. */
typedef struct {
    gint64 since_ms;
    char *disks; /* "vda=/srv/a vdb=/srv/b" */
    char *why;
    gboolean seen; /* in the current pass */
} Stale;

typedef struct HdFollow {
    GHashTable *stale;       /* VM -> Stale */
    GHashTable *differs;     /* VM -> what was changed in it past the cluster */
    GHashTable *disks;       /* domain -> GPtrArray of char*: HaReportVm.disks */
    GHashTable *asked;       /* VM -> GStrv: its definition before and after the last request */
    IoDiskEvents *events;    /* nullable */
    gboolean looking, again; /* libvirt is being asked; a disk has changed since */
    gint64 next_ms;
    gint64 looked_ms, unsettled_ms; /* when libvirt was last asked; when there last was a reason to ask it */
    struct timespec written;        /* libvirt's directory of running domains */
} HdFollow;

static void stale_free(gpointer data)
{
    Stale *stale = data;
    g_free(stale->disks);
    g_free(stale->why);
    g_free(stale);
}

static Stale *stale_of(const HdDaemon *daemon, const char *vm)
{
    return g_hash_table_lookup(daemon->own.follow->stale, vm);
}

static void note_refusal(HdDaemon *daemon, const char *vm, const char *why)
{
    Stale *stale = stale_of(daemon, vm);
    if (!stale || !why || g_strcmp0(stale->why, why) == 0)
        return;
    g_warning("cannot update the definition of %s to its current disks: %s", vm, why);
    g_free(stale->why);
    stale->why = g_strdup(why);
}

static void note_stale(HdDaemon *daemon, const char *vm, const char *disks)
{
    Stale *stale = stale_of(daemon, vm);
    if (!stale) {
        stale = g_new0(Stale, 1);
        stale->since_ms = hd_now_ms();
        g_hash_table_insert(daemon->own.follow->stale, g_strdup(vm), stale);
    }
    if (g_strcmp0(stale->disks, disks) != 0)
        g_message("the disks of the running VM %s have changed: %s", vm, disks);
    g_free(stale->disks);
    stale->disks = g_strdup(disks);
    stale->seen = TRUE;
}

static gboolean is_over(gpointer vm G_GNUC_UNUSED, gpointer value, gpointer data G_GNUC_UNUSED)
{
    Stale *stale = value;
    gboolean seen = stale->seen;
    stale->seen = FALSE;
    return !seen;
}

/* Returns: (transfer full) the same definition when the VM was started with the one of its next start. */
static char *followed(HdDaemon *daemon, const char *next_hash, const char *started_hash, const char *live, char **words)
{
    g_autofree char *next = io_definition_store_get(daemon->store, next_hash, NULL, NULL);
    g_autofree char *started = io_definition_store_get(daemon->store, started_hash, NULL, NULL);
    return next && started ? io_definition_follow(next, started, live, words) : NULL;
}

static char *conflicts_of(HdDaemon *daemon, const char *next_hash, const char *started_hash, const char *live)
{
    g_autofree char *next = io_definition_store_get(daemon->store, next_hash, NULL, NULL);
    g_autofree char *started = io_definition_store_get(daemon->store, started_hash, NULL, NULL);
    return next && started ? io_definition_follow_conflicts(next, started, live) : NULL;
}

/* Returns: (transfer full) its hash; NULL when it can't be kept. */
static char *keep(HdDaemon *daemon, const char *vm, const char *xml)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GBytes) bytes = g_bytes_new(xml, strlen(xml));
    g_autofree char *hash = io_definition_hash(xml, strlen(xml));
    if (!hd_definitions_learn(daemon, hash, bytes, &error)) {
        if (!stale_of(daemon, vm))
            g_warning("the definition with the current disks of %s cannot be stored: %s", vm, error->message);
        note_refusal(daemon, vm, error->message);
        return NULL;
    }
    hd_cast(daemon, wire_cast_definition(hash, bytes));
    return g_steal_pointer(&hash);
}

/* "vda=/srv/a vdb=/srv/b" as "disks:vda,vdb": an asker is one word. */
static char *asker(const char *words)
{
    GString *text = g_string_new(HA_DEFINE_BY_DISKS);
    g_auto(GStrv) disks = g_strsplit(words, " ", -1);
    for (guint i = 0; disks[i]; i++)
        if (strchr(disks[i], '='))
            g_string_append_printf(text, "%s%.*s", i ? "," : "", (int)strcspn(disks[i], "="), disks[i]);
    return g_string_free(text, FALSE);
}

typedef struct {
    char *uuid;   /* nullable */
    GStrv former; /* what is left for the hosts to record */
    GError *error;
} Trail;

static void trail_free(gpointer data)
{
    Trail *trail = data;
    g_free(trail->uuid);
    g_strfreev(trail->former);
    g_clear_error(&trail->error);
    g_free(trail);
}

static gpointer write_trail(gpointer input)
{
    char *const *definitions = input;
    Trail *trail = g_new0(Trail, 1);
    trail->uuid = io_trail_uuid(definitions[1]);
    trail->former = io_trail_entries_left(definitions[0], definitions[1]);
    io_trail_leave_all(definitions[0], definitions[1], &trail->error);
    return trail;
}

static void on_trail_written(gpointer result, gpointer daemon)
{
    Trail *trail = result;
    if (trail->uuid)
        hd_former_record(daemon, trail->uuid, (const char *const *)trail->former);
    if (trail->error)
        g_warning("%s", trail->error->message);
    trail_free(trail);
}

/* Before the definition follows, so that no entry stands in the way of a failover. */
static void use_again(HdDaemon *daemon, const char *before, const char *after)
{
    g_auto(GStrv) entries = io_trail_entries_used(before, after);
    g_autofree char *uuid = io_trail_uuid(after);
    if (*entries)
        hd_former_record(daemon, uuid, (const char *const *)entries);
}

static void on_trail_overdue(gpointer data)
{
    g_warning("the storage is not responding, so a change to a VM's disks is not recorded there yet");
}

/* Only after the definition has followed, so that the trail never stands in the way of a failover. */
static void leave_trail(HdDaemon *daemon, const char *vm)
{
    static const IoTaskHandler handler = {on_trail_written, on_trail_overdue, NULL};
    GStrv definitions = g_strdupv(g_hash_table_lookup(daemon->own.follow->asked, vm));
    g_autoptr(GError) error = NULL;
    g_hash_table_remove(daemon->own.follow->asked, vm);
    if (definitions)
        io_task_run("trail", write_trail, definitions, (GDestroyNotify)g_strfreev, trail_free, STALE_MS, &handler,
            daemon, &error);
    if (error)
        g_warning("cannot record on the storage that the disks of %s have changed: %s", vm, error->message);
}

/* When it is taken, the running domain is marked with what it now runs by. */
static gboolean on_defined(HdDaemon *daemon, const HdPending *pending, const WireAnswer *answer)
{
    if (answer->answer != HA_ANSWER_OK)
        note_refusal(daemon, pending->taken, answer->text);
    else
        leave_trail(daemon, pending->taken);
    return hd_take_over(daemon, pending, answer);
}

static void define(HdDaemon *daemon, const HaConfigVm *vm, const char *hash, const char *running, const char *by)
{
    HaRequest *request = ha_request_new(HA_REQUEST_VM_DEFINE, 0);
    request->vm = g_strdup(vm->name);
    request->expected = g_strdup(vm->definition);
    request->by = g_strdup(by);
    request->allow_local = TRUE; /* it runs on that disk already */
    HdPending *pending = hd_ask_leader(daemon, NULL, request, hash);
    pending->intercept = on_defined;
    pending->taken = g_strdup(vm->name);
    pending->hash = g_strdup(running);
    ha_request_free(request);
}

static gboolean is_stored(HdDaemon *daemon, const char *hash)
{
    g_autofree char *xml = hash ? io_definition_store_get(daemon->store, hash, NULL, NULL) : NULL;
    return xml != NULL;
}

/* A VM that was started with virsh and then found by a probe has no mark, and the definition that a mark names may have
 * been lost. While the disks agree, the current definition can stand in for it. Afterwards nothing tells a snapshot
 * from an edit for the next start. */
static void adopt(HdDaemon *daemon, const HaConfigVm *vm, const char *live)
{
    const HaView *view = ha_core_view(daemon->core);
    const HaNeeds *needs = ha_view_needs(view, vm->definition);
    HaWhere where = ha_view_where(view, vm->name);
    if (!needs || !where.report || g_strcmp0(where.node, daemon->self) != 0 ||
        g_strcmp0(needs->uuid, where.report->uuid) != 0 || !is_stored(daemon, vm->definition))
        return;
    g_autofree char *disks = NULL, *other = followed(daemon, vm->definition, vm->definition, live, &disks);
    if (other) {
        note_stale(daemon, vm->name, disks);
        note_refusal(daemon, vm->name, "hactl does not know which definition the VM was started with");
    } else if (ha_core_move(daemon->core, vm->name).state == HA_MOVE_NONE) {
        hd_mark(daemon, vm->name, vm->definition);
    }
}

/* `hactl snapshot` writes the definition and the mark itself. The leader's write could overtake a later one of its. */
static gboolean is_snapshot_at_work(const HdDaemon *daemon, const HaConfigVm *vm)
{
    const HaView *view = ha_core_view(daemon->core);
    const HaNeeds *needs = ha_view_needs(view, vm->definition);
    g_autofree char *hold = needs && needs->snapshots ? ha_vm_hold_text(view, vm->name, NULL) : NULL;
    return hold != NULL;
}

/* Returns: why the definition cannot be written now; NULL when it can. */
static const char *obstacle(HdDaemon *daemon, const HaConfigVm *vm, const char *next)
{
    if (!is_stored(daemon, vm->definition))
        return "the VM's definition is missing on its host";
    if (!next)
        return "the definition was edited and names a different image for that disk";
    if (is_snapshot_at_work(daemon, vm))
        return "another command is changing the VM";
    return ha_core_move(daemon->core, vm->name).state != HA_MOVE_NONE ? "the VM is being migrated" : NULL;
}

/* @present: the definition that the VM was started with, but with its current disks. @changed: those disks.
 * Returns: FALSE when the definition has nothing to catch up with. */
static gboolean catch_up(HdDaemon *daemon, const HaConfigVm *vm, const char *started, const char *live,
    const char *present, const char *changed)
{
    g_autofree char *words = NULL, *next = followed(daemon, vm->definition, started, live, &words);
    g_autofree char *conflicts = conflicts_of(daemon, vm->definition, started, live);
    if (!next && !conflicts && is_stored(daemon, vm->definition))
        return FALSE;
    const char *why = obstacle(daemon, vm, next);
    note_stale(daemon, vm->name, !next && conflicts ? conflicts : changed);
    note_refusal(daemon, vm->name, why);
    /* With a new mark, a disk that cannot follow would look like an edit for the next start, and no longer be reported.
     */
    g_autofree char *mark = why ? NULL : conflicts ? g_strdup(started) : keep(daemon, vm->name, present);
    g_autofree char *next_hash = mark ? keep(daemon, vm->name, next) : NULL;
    g_autofree char *by = next_hash ? asker(words) : NULL;
    g_autofree char *before = next_hash ? io_definition_store_get(daemon->store, vm->definition, NULL, NULL) : NULL;
    if (before) {
        g_hash_table_replace(daemon->own.follow->asked, g_strdup(vm->name), g_strdupv((char *[]){before, next, NULL}));
        use_again(daemon, before, next);
        define(daemon, vm, next_hash, mark, by);
    }
    return TRUE;
}

static void follow(HdDaemon *daemon, const char *live)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GPtrArray) own = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *name = io_definition_disks_of(live, own), *marked = NULL, *changed = NULL;
    g_autofree char *started = io_definition_follow_mark(live, &marked);
    const HaConfigVm *vm = name ? ha_config_find_vm(view->config, name) : NULL;
    if (!vm || !vm->definition)
        return;
    if (!is_stored(daemon, started)) {
        adopt(daemon, vm, live);
        return;
    }
    g_autofree char *present = followed(daemon, started, started, live, &changed);
    if (!present || catch_up(daemon, vm, started, live, present, changed))
        return;
    /* The definition was written, and the domain's mark is still the old one: its next change would look like an edit.
     */
    gboolean moves = ha_core_move(daemon->core, name).state != HA_MOVE_NONE;
    g_autofree char *present_hash = moves || is_snapshot_at_work(daemon, vm) ? NULL : keep(daemon, name, present);
    if (present_hash)
        hd_mark(daemon, name, present_hash);
}

/* What the cluster does not take over, and would be lost at the next start. */
static void note_difference(HdDaemon *daemon, const char *live)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autofree char *name = NULL;
    g_autofree char *started_hash = io_definition_follow_mark(live, &name);
    const HaConfigVm *vm = started_hash && name && view->config ? ha_config_find_vm(view->config, name) : NULL;
    g_autofree char *next =
        vm && vm->definition ? io_definition_store_get(daemon->store, vm->definition, NULL, NULL) : NULL;
    g_autofree char *started = next ? io_definition_store_get(daemon->store, started_hash, NULL, NULL) : NULL;
    char *words = started ? io_definition_differ(next, started, live) : NULL;
    if (words)
        g_hash_table_replace(daemon->own.follow->differs, g_steal_pointer(&name), words);
}

/* The disk of another VM may be among them. */
static void note_disks(HdDaemon *daemon, const char *live)
{
    g_autoptr(GPtrArray) disks = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *name = io_definition_disks_of(live, disks);
    if (name && disks->len)
        g_hash_table_replace(daemon->own.follow->disks, g_steal_pointer(&name), g_steal_pointer(&disks));
}

/* Was the cluster given another definition since the VM was started? Then somebody has seen to it. */
static gboolean is_edited(const HaConfig *config, const HaReportVm *vm)
{
    const HaConfigVm *known = config ? ha_config_find_vm(config, vm->name) : NULL;
    return !known || (vm->definition && g_strcmp0(known->definition, vm->definition) != 0);
}

static void fill_stale(const HdDaemon *daemon, const char *vm, HaReport *report)
{
    const Stale *stale = stale_of(daemon, vm);
    if (!stale || hd_now_ms() - stale->since_ms < STALE_MS)
        return;
    g_autofree char *text =
        g_strdup_printf("%s (cause: %s)", stale->disks, stale->why ? stale->why : "the leader is not responding");
    g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_STALE, vm, text, 0));
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    for (guint i = 0; i < report->vms->len; i++) {
        HaReportVm *vm = report->vms->pdata[i];
        fill_stale(daemon, vm->name, report);
        const GPtrArray *disks = g_hash_table_lookup(daemon->own.follow->disks, vm->name);
        for (guint j = 0; disks && j < disks->len; j++)
            g_ptr_array_add(vm->disks, g_strdup(disks->pdata[j]));
        const char *words = g_hash_table_lookup(daemon->own.follow->differs, vm->name);
        if (vm->differs && is_edited(config, vm))
            g_clear_pointer(&vm->differs, g_free);
        char *both = words && vm->differs ? g_strdup_printf("%s; %s", words, vm->differs) : g_strdup(words);
        if (!both)
            continue;
        g_free(vm->differs);
        vm->differs = both;
    }
}

static void look(gpointer data);

static void unsettle(HdDaemon *daemon)
{
    daemon->own.follow->unsettled_ms = hd_now_ms();
}

static void on_changed(const char *domains, const GError *error, gpointer data)
{
    HdDaemon *daemon = data;
    daemon->own.follow->looking = FALSE;
    if (daemon->own.follow->again)
        look(daemon);
    if (error || !ha_core_leader(daemon->core)) { /* libvirt's absence is reported by others */
        unsettle(daemon);
        return;
    }
    g_auto(GStrv) lives = g_strsplit(domains, IO_LIBVIRT_XML_END, -1);
    gboolean configured = ha_core_view(daemon->core)->config != NULL;
    g_hash_table_remove_all(daemon->own.follow->differs);
    g_hash_table_remove_all(daemon->own.follow->disks);
    for (guint i = 0; lives[i]; i++)
        if (*lives[i]) {
            note_difference(daemon, lives[i]);
            note_disks(daemon, lives[i]);
            if (configured)
                follow(daemon, lives[i]);
        }
    if (configured)
        g_hash_table_foreach_remove(daemon->own.follow->stale, is_over, NULL);
}

static void look(gpointer data)
{
    HdDaemon *daemon = data;
    HdFollow *own = daemon->own.follow;
    own->again = own->looking;
    if (own->looking || !daemon->quorate)
        return;
    own->looking = TRUE;
    own->looked_ms = hd_now_ms();
    io_libvirt_changed_disks(daemon->libvirt, ST_DEFINITIONS, on_changed, daemon);
}

/* libvirt replaces a file in that directory whenever a running domain changes. */
static gboolean is_calm(HdDaemon *daemon)
{
    HdFollow *own = daemon->own.follow;
    struct stat dir = {0};
    if (stat(MIG_QEMU_DIR, &dir) != 0 || dir.st_mtim.tv_sec != own->written.tv_sec ||
        dir.st_mtim.tv_nsec != own->written.tv_nsec || g_hash_table_size(own->stale) || !own->events)
        unsettle(daemon);
    own->written = dir.st_mtim;
    return hd_now_ms() - own->unsettled_ms >= SETTLE_MS && hd_now_ms() - own->looked_ms < CALM_MS;
}

static void tick(HdDaemon *daemon)
{
    if (daemon->quorate && hd_is_due(&daemon->own.follow->next_ms, FOLLOW_MS) && !is_calm(daemon))
        look(daemon);
}

static void start(HdDaemon *daemon)
{
    HdFollow *own = daemon->own.follow;
    own->stale = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, stale_free);
    own->differs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    own->disks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    own->asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_strfreev);
    g_autoptr(GError) error = NULL;
    own->events = io_disk_events_new(MIG_QEMU_DIR, look, daemon, &error);
    if (!own->events)
        g_warning("snapshots made with virsh are noticed only every %d s: %s", FOLLOW_MS / 1000, error->message);
}

static void stop(HdDaemon *daemon)
{
    g_hash_table_unref(daemon->own.follow->stale);
    g_hash_table_unref(daemon->own.follow->differs);
    g_hash_table_unref(daemon->own.follow->disks);
    g_hash_table_unref(daemon->own.follow->asked);
    g_clear_pointer(&daemon->own.follow->events, io_disk_events_free);
}

const HdPart hd_part_follow = {.size = sizeof(HdFollow),
    .start = start,
    .stop = stop,
    .tick = tick,
    .config_changed = unsettle,
    .fill_report = fill_report};
