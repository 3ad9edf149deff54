/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Definitions travel by the group: a new one is multicast before the request that needs it; who lacks one asks, and
 * whoever has it answers, the lowest node id first. */
#include "agent/daemon/hd_definitions.h"

#include "agent/core/ha_keep.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/daemon/hd_pending.h"
#include "agent/daemon/hd_turn.h"
#include "agent/definition/io_definition_judge.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_trust.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#define WANT_AGAIN_MS 3000
#define PER_TURN 16u
#define SWEEP_MS 600000

typedef struct HdDefinitions {
    GPtrArray *owed; /* char*: hashes that a peer lacks and this host will send unless another is quicker */
    HdTurn turn;
    GHashTable *asked;  /* char*: the hashes that this host asked for last, and has not received */
    gint64 want_ms;     /* not before: asking for missing definitions */
    guint64 epoch;      /* of the configuration that was last looked at */
    gint64 swept_ms;    /* the store was last swept; 0 never */
    GHashTable *mounts; /* the mount points of shared filesystems that were ever seen */
    int mounts_fd;      /* the kernel signals each change of the mount table on it; -1: read the table every time */
    GHashTable *images; /* hash -> GPtrArray of char*: what its disks are based on by their headers */
} HdDefinitions;

/* Recovered elsewhere it is all the same, and a restart gets around it: as with a device of the host. */
static void judge_trust(HaNeeds *needs)
{
    static const IoDefinitionHost host = {.is_shared = io_mount_is_shared, .is_trusted = io_mount_is_trusted};
    const char *dir = needs->host_device ? NULL : io_definition_untrusted(needs, &host);
    if (dir)
        needs->host_device = g_strdup_printf(
            "%s, a filesystem that libvirt does not recognize as shared (see shared_filesystems in " IO_MOUNT_QEMU_CONF
            ")",
            dir);
}

static void tell_core(HdDaemon *daemon, const char *hash)
{
    g_autoptr(GError) error = NULL;
    gsize len;
    g_autofree char *xml = io_definition_store_get(daemon->store, hash, &len, &error);
    HaNeeds *needs = xml ? io_definition_parse(xml, len, io_mount_is_shared, &error) : NULL;
    if (needs) {
        judge_trust(needs);
        const GPtrArray *images = g_hash_table_lookup(daemon->own.definitions->images, needs->hash);
        for (guint i = 0; images && i < images->len; i++)
            g_ptr_array_add(needs->disks, g_strdup(images->pdata[i]));
        hd_step(daemon, &(HaEvent){.kind = HA_EVENT_NEEDS, .needs = needs});
    } else
        g_warning("definition %s cannot be used: %s", hash, error->message);
}

static gboolean is_same(const GPtrArray *a, const GPtrArray *b)
{
    for (guint i = 0; i < MIN(a->len, b->len); i++)
        if (!g_str_equal(a->pdata[i], b->pdata[i]))
            return FALSE;
    return a->len == b->len;
}

void hd_definitions_set_images(HdDaemon *daemon, const char *hash, GPtrArray *names)
{
    const GPtrArray *before = g_hash_table_lookup(daemon->own.definitions->images, hash);
    gboolean news = before ? !is_same(before, names) : names->len > 0;
    g_hash_table_replace(daemon->own.definitions->images, g_strdup(hash), names);
    if (news && ha_view_needs(ha_core_view(daemon->core), hash))
        tell_core(daemon, hash);
}

/* Returns: TRUE if one is new. */
static gboolean read_mounts(HdDaemon *daemon)
{
    g_autofree char *table = NULL;
    gboolean found = FALSE;
    g_auto(GStrv) points = io_mount_shared_points(g_file_get_contents(IO_MOUNT_TABLE, &table, NULL, NULL) ? table : "");
    for (char **point = points; *point; point++)
        found |= g_hash_table_add(daemon->own.definitions->mounts, g_strdup(*point));
    return found;
}

static gboolean has_new_mount(HdDaemon *daemon)
{
    struct pollfd changes = {.fd = daemon->own.definitions->mounts_fd, .events = POLLPRI};
    return (changes.fd < 0 || poll(&changes, 1, 0) != 0) && read_mounts(daemon);
}

static gboolean has_local_files(const HaNeeds *needs)
{
    for (guint i = 0; i < needs->storage->len; i++)
        if (g_str_has_prefix(needs->storage->pdata[i], HA_NEEDS_FILE))
            return TRUE;
    return needs->local_disk != NULL;
}

/* A host that booted before its file server has taken the images below the mount point for local ones. */
static void follow_mounts(HdDaemon *daemon)
{
    g_autoptr(GPtrArray) hashes = has_new_mount(daemon) ? io_definition_store_list(daemon->store) : NULL;
    for (guint i = 0; hashes && i < hashes->len; i++) {
        const HaNeeds *needs = ha_view_needs(ha_core_view(daemon->core), hashes->pdata[i]);
        if (needs && has_local_files(needs))
            tell_core(daemon, hashes->pdata[i]);
    }
}

static void no_longer_owed(HdDaemon *daemon, const char *hash)
{
    for (guint i = daemon->own.definitions->owed->len; i-- > 0;)
        if (g_str_equal(daemon->own.definitions->owed->pdata[i], hash))
            g_ptr_array_remove_index(daemon->own.definitions->owed, i);
}

gboolean hd_definitions_learn(HdDaemon *daemon, const char *hash, GBytes *xml, GError **error)
{
    gsize len;
    const char *text = g_bytes_get_data(xml, &len);
    no_longer_owed(daemon, hash);
    if (!io_definition_store_put(daemon->store, text, len, hash, NULL, error))
        return FALSE;
    if (!ha_view_needs(ha_core_view(daemon->core), hash))
        tell_core(daemon, hash);
    return TRUE;
}

gboolean hd_definitions_learn_all(HdDaemon *daemon, const GPtrArray *definitions, GError **error)
{
    g_autoptr(GPtrArray) hashes = g_ptr_array_new(), xmls = g_ptr_array_new();
    for (guint i = 0; i < definitions->len; i++) {
        const WireDefinition *definition = definitions->pdata[i];
        no_longer_owed(daemon, definition->hash);
        g_ptr_array_add(hashes, definition->hash);
        g_ptr_array_add(xmls, definition->xml);
    }
    if (!io_definition_store_put_all(daemon->store, hashes, xmls, error))
        return FALSE;
    for (guint i = 0; i < definitions->len; i++) {
        const WireDefinition *definition = definitions->pdata[i];
        if (!ha_view_needs(ha_core_view(daemon->core), definition->hash))
            tell_core(daemon, definition->hash);
    }
    return TRUE;
}

/* While the answer to a question is arriving, nobody else begins to give it, and the question is not repeated. */
static void take_definition(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    HdDefinitions *own = daemon->own.definitions;
    g_autoptr(GError) error = NULL;
    if (from < daemon->self_id && g_ptr_array_find_with_equal_func(own->owed, cast->definition.hash, g_str_equal, NULL))
        hd_turn_defer(&own->turn, hd_rank(daemon));
    if (g_hash_table_remove(own->asked, cast->definition.hash))
        own->want_ms = hd_now_ms() + WANT_AGAIN_MS;
    if (!hd_definitions_learn(daemon, cast->definition.hash, cast->definition.xml, &error))
        g_warning("cannot store definition %s: %s", cast->definition.hash, error->message);
}

static void take_definitions(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    g_autoptr(GError) error = NULL;
    const WireDefinition *last = cast->definitions->pdata[cast->definitions->len - 1];
    if (!hd_definitions_learn_all(daemon, cast->definitions, &error))
        g_warning("cannot store a batch of %u definitions: %s", cast->definitions->len, error->message);
    if (from == daemon->self_id)
        hd_stored(daemon, last->hash);
}

static void on_marked(const GError *error, gpointer data)
{
    if (error)
        g_warning("%s; the definition that the VM was started with is unknown until its next start", error->message);
}

void hd_mark(HdDaemon *daemon, const char *vm, const char *hash)
{
    io_libvirt_mark(daemon->libvirt, vm, hash, on_marked, NULL);
}

/* ---- what this host lacks ---- */

/* Its file too: one that was damaged or removed on this disk is fetched anew before somebody starts the VM. */
static gboolean has(const HdDaemon *daemon, const char *hash)
{
    g_autoptr(GError) error = NULL;
    if (!ha_view_needs(ha_core_view(daemon->core), hash) || !io_definition_store_has(daemon->store, hash))
        return FALSE;
    if (io_definition_store_intact(daemon->store, hash, &error))
        return TRUE;
    g_warning("%s; requesting it from the other hosts again", error->message);
    return FALSE;
}

static void set_storage_keys(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(HaNetworks) own = view->config ? ha_networks_of(view->config, daemon->self) : NULL;
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        for (guint j = 0; needs && j < needs->storage->len; j++)
            g_ptr_array_add(keys, ha_networks_key(own, needs->storage->pdata[j]));
    }
    g_autoptr(GPtrArray) pools = view->config ? ha_pool_specs_read(view->config) : ha_pool_specs_new();
    for (guint i = 0; i < pools->len; i++)
        g_ptr_array_add(keys, ha_pool_spec_key(pools->pdata[i]));
    if (view->config)
        io_storage_set_keys(daemon->storage, keys);
}

/* Also sets which storage is probed. */
static void ask_for_missing(HdDaemon *daemon)
{
    g_autoptr(GPtrArray) referred = ha_keep_list(ha_core_view(daemon->core));
    g_autoptr(GPtrArray) wanted = g_ptr_array_new();
    for (guint i = 0; i < referred->len; i++)
        if (!has(daemon, referred->pdata[i]))
            g_ptr_array_add(wanted, referred->pdata[i]);
    set_storage_keys(daemon);
    if (!wanted->len || !hd_is_due(&daemon->own.definitions->want_ms, WANT_AGAIN_MS))
        return;
    g_hash_table_remove_all(daemon->own.definitions->asked);
    for (guint i = 0; i < wanted->len; i++)
        g_hash_table_add(daemon->own.definitions->asked, g_strdup(wanted->pdata[i]));
    hd_cast(daemon, wire_cast_definition_wanted(wanted));
}

/* The result of an action changes no definition, and there are thousands of those. */
static void config_changed(HdDaemon *daemon)
{
    gboolean changed = daemon->own.definitions->epoch != hd_epoch(daemon);
    daemon->own.definitions->epoch = hd_epoch(daemon);
    if (!changed)
        return;
    ask_for_missing(daemon);
    follow_mounts(daemon); /* `hactl apply` adds VMs directly after the pool that it has mounted for them */
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const HaView *view = ha_core_view(daemon->core);
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        report->definitions_missing += vm->definition && !ha_view_needs(view, vm->definition);
    }
}

/* ---- what this host keeps ---- */

static void forget(HdDaemon *daemon, const char *hash)
{
    g_autoptr(GError) error = NULL;
    if (io_definition_store_remove(daemon->store, hash, &error))
        hd_step(daemon, &(HaEvent){.kind = HA_EVENT_NEEDS_GONE, .text = hash});
    else
        g_warning("%s", error->message);
}

/* One that was damaged on its disk is fetched anew before somebody needs it. */
static void touch(HdDaemon *daemon, const char *hash)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *xml = io_definition_store_get(daemon->store, hash, NULL, &error);
    if (xml && io_definition_store_touch(daemon->store, hash, &error))
        return;
    g_warning("%s", error->message);
    if (g_error_matches(error, IO_DEFINITION_ERROR, IO_DEFINITION_ERROR_HASH))
        forget(daemon, hash);
}

static void keep_or_not(HdDaemon *daemon, const char *hash, gboolean referred, gboolean certain)
{
    gint64 referred_s = io_definition_store_referred_s(daemon->store, hash);
    switch (ha_keep_judge(referred, certain, referred_s, hd_now_s())) {
    case HA_KEEP_LEAVE:
        break;
    case HA_KEEP_TOUCH:
        touch(daemon, hash);
        break;
    case HA_KEEP_REMOVE:
        g_message("removing definition %s, which has not been used for a month", hash);
        forget(daemon, hash);
        break;
    }
}

static void sweep(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (hd_now_ms() - daemon->own.definitions->swept_ms < SWEEP_MS)
        return;
    daemon->own.definitions->swept_ms = hd_now_ms();
    gboolean certain = ha_keep_certain(view);
    g_autoptr(GPtrArray) stored = io_definition_store_list(daemon->store);
    g_autoptr(GPtrArray) referred = ha_keep_list(view);
    for (guint i = 0; i < stored->len; i++)
        keep_or_not(daemon, stored->pdata[i], ha_strings_find(referred, stored->pdata[i]), certain);
}

/* ---- what others lack ---- */

static void send_definition(HdDaemon *daemon, const char *hash)
{
    g_autoptr(GError) error = NULL;
    gsize len;
    char *xml = io_definition_store_get(daemon->store, hash, &len, &error);
    if (!xml) {
        g_warning("cannot send definition %s to another host: %s", hash, error->message);
        return;
    }
    g_autoptr(GBytes) bytes = g_bytes_new_take(xml, len);
    hd_cast(daemon, wire_cast_definition(hash, bytes));
}

/* A few at a time: a newcomer may lack a thousand, and reports and answers must get through. */
static gboolean send_some(gpointer data)
{
    HdDaemon *daemon = data;
    for (guint i = 0; i < PER_TURN && daemon->own.definitions->owed->len; i++) {
        g_autofree char *hash = g_ptr_array_steal_index(daemon->own.definitions->owed, 0);
        send_definition(daemon, hash);
    }
    return daemon->own.definitions->owed->len > 0;
}

static void take_wanted(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    if (from == daemon->self_id)
        return;
    for (guint i = 0; i < cast->wanted->len; i++) {
        const char *hash = cast->wanted->pdata[i];
        if (io_definition_store_has(daemon->store, hash) &&
            !g_ptr_array_find_with_equal_func(daemon->own.definitions->owed, hash, g_str_equal, NULL))
            g_ptr_array_add(daemon->own.definitions->owed, g_strdup(hash));
    }
    if (daemon->own.definitions->owed->len)
        hd_turn_await(&daemon->own.definitions->turn, hd_rank(daemon));
}

static void tick(HdDaemon *daemon)
{
    ask_for_missing(daemon); /* whoever had what is missing may only now be back */
    follow_mounts(daemon);
    sweep(daemon);
}

static gboolean open_store(HdDaemon *daemon, GError **error)
{
    daemon->store = io_definition_store_new(ST_DEFINITIONS, error);
    return daemon->store != NULL;
}

static void start(HdDaemon *daemon)
{
    HdDefinitions *own = daemon->own.definitions;
    own->owed = g_ptr_array_new_with_free_func(g_free);
    own->turn = (HdTurn){.send_some = send_some, .data = daemon};
    own->asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    own->mounts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    own->images = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GPtrArray) hashes = io_definition_store_list(daemon->store);
    own->mounts_fd = open(IO_MOUNT_TABLE, O_RDONLY | O_CLOEXEC);
    read_mounts(daemon);
    for (guint i = 0; i < hashes->len; i++)
        tell_core(daemon, hashes->pdata[i]);
}

static void stop(HdDaemon *daemon)
{
    HdDefinitions *own = daemon->own.definitions;
    hd_turn_cancel(&own->turn);
    g_hash_table_unref(own->asked);
    g_ptr_array_unref(own->owed);
    g_hash_table_unref(own->mounts);
    if (own->mounts_fd >= 0)
        close(own->mounts_fd);
    g_hash_table_unref(own->images);
    io_definition_store_free(daemon->store);
}

const HdPart hd_part_definitions = {
    .size = sizeof(HdDefinitions),
    .open = open_store,
    .start = start,
    .stop = stop,
    .tick = tick,
    .fill_report = fill_report,
    .config_changed = config_changed,
    .casts = {{WIRE_CAST_DEFINITION, take_definition}, {WIRE_CAST_DEFINITIONS, take_definitions}, {WIRE_CAST_DEFINITION_WANTED, take_wanted}},
};
