/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Snapshots of a stopped VM, with real images and a cluster that the test plays. Byte N of the pattern marks step N. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_lineage.h"
#include "agent/definition/io_overlay.h"
#include "agent/disk/dk_snapshot.h"
#include "agent/disk/dk_snapshot_rule.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define UUID "11111111-2222-3333-4444-555555555555"

typedef struct {
    char *root, *dir;
    HkPlaces *places;
    char *xml, *published;
    guint writes, dies_at; /* the host dies at this write; 0: never */
    gboolean dies_after;   /* that write is still made */
    gboolean dead;
    DkSnapshotCluster cluster;
    GString *remarks;
    GError *error; /* of the last operation */
} World;

/* A dead host can do nothing. A VM that was started is what ends an operation as abruptly. */
static gboolean read_definition(gpointer data, DkNext *ret_next, char **ret_xml, GError **error)
{
    const World *world = data;
    *ret_next = (DkNext){.stopped = !world->dead,
        .definition = world->dead ? g_strdup("other") : io_definition_hash(world->xml, strlen(world->xml))};
    *ret_xml = g_strdup(world->xml);
    return TRUE;
}

static gboolean publish(gpointer data, const char *xml, GError **error)
{
    World *world = data;
    g_free(world->published);
    world->published = g_strdup(xml);
    return TRUE;
}

static gboolean define(gpointer data, const DkNext *next, const char *hash, GError **error)
{
    World *world = data;
    g_autofree char *current = io_definition_hash(world->xml, strlen(world->xml));
    if (!g_str_equal(current, next->definition)) {
        g_set_error(error, DK_JOB_ERROR, DK_JOB_ERROR_UNKNOWN, "changed");
        return FALSE;
    }
    world->dead = ++world->writes == world->dies_at;
    if (!world->dead || world->dies_after) {
        g_free(world->xml);
        world->xml = g_strdup(world->published);
    }
    if (world->dead)
        g_set_error(error, DK_JOB_ERROR, DK_JOB_ERROR_FAILED, "no power");
    return !world->dead;
}

static gboolean check(gpointer data, GError **error)
{
    return TRUE;
}

static void progress(gpointer data, const char *text)
{
}

static gboolean is_shared(const char *path)
{
    return TRUE;
}

static const HkPlaces *others(gpointer data, GError **error)
{
    return ((const World *)data)->places;
}

static char *tool(const char *const *argv)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s: %s", run->error, run->out);
    return g_strdup(run->out);
}
#define TOOL(...) g_free(tool((const char *const[]){__VA_ARGS__, NULL}))

static void replace(World *world, const char *from, const char *to)
{
    GString *xml = g_string_new(world->xml);
    assert_int_equal(g_string_replace(xml, from, to, 1), 1);
    g_free(world->xml);
    world->xml = g_string_free(xml, FALSE);
}

static void add_disk(World *world, const char *target, const char *format)
{
    g_autofree char *path = g_strdup_printf("%s/%s.%s", world->dir, target, format);
    g_autofree char *disk = g_markup_printf_escaped("<disk type='file' device='disk'><driver name='qemu' type='%s'/>"
                                                    "<source file='%s'/><target dev='%s'/></disk></devices>",
        format, path, target);
    TOOL("qemu-img", "create", "-q", "-f", format, path, "4M");
    replace(world, "</devices>", disk);
}

/* @base: nullable: another VM is based on it. */
static void set_places(World *world, const char *base)
{
    g_clear_pointer(&world->places, hk_places_free);
    world->places = hk_places_new("boot", "node1");
    const HkPlace *clone = hk_places_add(world->places, "clone", "", HK_PLACE_NOWHERE, NULL);
    if (base)
        g_ptr_array_add(clone->disks, g_strconcat("read:", base, NULL));
}

static int set_up(void **state)
{
    World *world = *state = g_new0(World, 1);
    g_autofree char *pattern = g_build_filename(
        g_access("/dev/shm", W_OK) == 0 ? "/dev/shm" : g_get_tmp_dir(), "hactl-snapshot-XXXXXX", NULL); /* no fsync */
    world->root = g_strdup(g_mkdtemp_full(pattern, 0755));
    world->dir = g_build_filename(world->root, "a pool, 'x' & <y>", NULL);
    assert_int_equal(g_mkdir(world->dir, 0755), 0);
    world->xml =
        g_strdup("<domain><name>web</name><uuid>" UUID "</uuid><memory>65536</memory><devices></devices></domain>");
    world->remarks = g_string_new(NULL);
    world->cluster =
        (DkSnapshotCluster){read_definition, publish, define, check, NULL, progress, is_shared, others, NULL, world};
    add_disk(world, "vda", "qcow2");
    set_places(world, NULL);
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;
    TOOL("rm", "-r", world->root);
    g_free(world->root);
    g_free(world->dir);
    hk_places_free(world->places);
    g_free(world->xml);
    g_free(world->published);
    g_string_free(world->remarks, TRUE);
    g_clear_error(&world->error);
    g_free(world);
    return 0;
}

/* ---- the operations, and what they leave ---- */

static DkSnapshotOrder order_for(World *world, const char *name)
{
    g_clear_error(&world->error);
    world->dead = FALSE;
    world->writes = 0;
    return (DkSnapshotOrder){.cluster = &world->cluster, .vm = "web", .name = name, .remarks = world->remarks};
}

static gboolean create(World *world, const char *name)
{
    const DkSnapshotOrder order = order_for(world, name);
    gboolean frozen = FALSE;
    return dk_snapshot_create(&order, NULL, TRUE, &frozen, &world->error);
}

static gboolean erase(World *world, const char *name)
{
    const DkSnapshotOrder order = order_for(world, name);
    return dk_snapshot_delete(&order, &world->error);
}

static gboolean revert(World *world, const char *name)
{
    const DkSnapshotOrder order = order_for(world, name);
    return dk_snapshot_revert(&order, G_MAXUINT, &world->error);
}

static void assert_done(const World *world, gboolean ok)
{
    if (!ok)
        fail_msg("%s", world->error->message);
}

static void assert_refused(const World *world, gboolean ok, const char *part)
{
    assert_false(ok);
    if (world->error->code != DK_JOB_ERROR_REFUSED || !strstr(world->error->message, part))
        fail_msg("expected \"%s\", got \"%s\"", part, world->error->message);
}

static char *top_of(const World *world, const char *target)
{
    g_autoptr(GPtrArray) chain = dk_chain_of_xml(world->xml, target);
    return g_strdup(((const DkLink *)chain->pdata[0])->path);
}

/* Each step writes a cluster of its own, and the first one. */
static void write_step(const World *world, const char *target, guint step)
{
    g_autofree char *top = top_of(world, target), *first = g_strdup_printf("write -P %u 0 64k", step);
    g_autofree char *own = g_strdup_printf("write -P %u %uk 64k", step, step * 64);
    TOOL("qemu-io", "-f", "qcow2", "-c", first, "-c", own, top);
}

static void assert_steps(const World *world, const char *target, guint last)
{
    g_autofree char *top = top_of(world, target), *raw = g_build_filename(world->root, "raw", NULL), *bytes = NULL;
    TOOL("qemu-img", "convert", "-f", "qcow2", "-O", "raw", top, raw);
    assert_true(g_file_get_contents(raw, &bytes, NULL, NULL));
    assert_int_equal(bytes[0], last);
    for (gsize step = 1; step < 32; step++)
        assert_int_equal(bytes[step << 16], step <= last ? step : 0);
}

/* An overlay and its mark count as one. */
static guint count_files(const World *world)
{
    g_autoptr(GDir) dir = g_dir_open(world->dir, 0, NULL);
    guint n = 0;
    for (const char *name; (name = g_dir_read_name(dir));) {
        const char *mark = strstr(name, ".hactl-");
        g_autofree char *overlay =
            mark ? g_strdup_printf("%s/%.*s", world->dir, (int)(mark - name - 1), name + 1) : NULL;
        n += !overlay || g_str_has_suffix(name, "-copy") || !g_file_test(overlay, G_FILE_TEST_EXISTS);
    }
    return n;
}

/* Snapshot a has step 1, b step 2 and c step 3; the VM has step 4. */
static void three_snapshots(World *world)
{
    static const char *const names[] = {"a", "b", "c"};
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        write_step(world, "vda", i + 1);
        assert_done(world, create(world, names[i]));
    }
    write_step(world, "vda", 4);
}

/* ---- tests ---- */

static void each_position_is_deleted(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    three_snapshots(world);
    assert_done(world, create(world, "d"));
    write_step(world, "vda", 5);
    assert_done(world, erase(world, "b"));
    assert_done(world, erase(world, "d"));
    assert_done(world, erase(world, "a"));
    assert_steps(world, "vda", 5);
    assert_done(world, revert(world, "c"));
    assert_steps(world, "vda", 3);
    assert_done(world, erase(world, "c"));
    assert_steps(world, "vda", 3);
    g_autofree char *last = top_of(world, "vda");
    assert_string_equal(last, first);
    assert_int_equal(count_files(world), 1);
    assert_null(strstr(world->xml, "metadata"));
    assert_string_equal(world->remarks->str, "");
}

static void a_revert_keeps_a_later_disk(void **state)
{
    World *world = *state;
    write_step(world, "vda", 1);
    assert_done(world, create(world, "a"));
    add_disk(world, "vdb", "qcow2");
    write_step(world, "vdb", 1);
    assert_done(world, create(world, "b"));
    write_step(world, "vda", 2);
    write_step(world, "vdb", 2);
    const DkSnapshotOrder order = order_for(world, "a");
    assert_refused(world, dk_snapshot_revert(&order, 0, &world->error), "another snapshot");
    assert_done(world, revert(world, "a"));
    assert_steps(world, "vda", 1);
    assert_steps(world, "vdb", 2);
    assert_int_equal(count_files(world), 4);
    assert_false(erase(world, "b"));
    assert_int_equal(world->error->code, DK_JOB_ERROR_UNKNOWN);
}

/* Before and after each of its three writes, in turn. */
static void a_deletion_is_repeated_after_a_crash(void **state)
{
    World *world = *state;
    static const char *const names[] = {"c", "a"};
    three_snapshots(world);
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        for (guint crash = 0; crash < 5; crash++) {
            world->dies_at = 1;
            world->dies_after = crash % 2;
            assert_false(erase(world, names[i]));
            assert_steps(world, "vda", 4);
            if (crash > 0)
                assert_refused(world, revert(world, "b"), "was interrupted");
        }
        world->dies_at = 0;
        assert_done(world, erase(world, names[i]));
    }
    assert_done(world, revert(world, "b"));
    assert_steps(world, "vda", 2);
    assert_int_equal(count_files(world), 2);
}

static void overlays_outlive_an_uncertain_write(void **state)
{
    World *world = *state;
    write_step(world, "vda", 1);
    world->dies_at = 1;
    world->dies_after = TRUE;
    assert_false(create(world, "a"));
    write_step(world, "vda", 2);
    assert_steps(world, "vda", 2);
    assert_false(revert(world, "a"));
    assert_steps(world, "vda", 1);
    assert_int_equal(count_files(world), 3);
    world->dies_at = 0;
    assert_done(world, erase(world, "a"));
    assert_int_equal(count_files(world), 1);
}

static void the_base_of_another_vm_stays_as_it_is(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    assert_done(world, create(world, "a"));
    g_autofree char *second = top_of(world, "vda");
    assert_done(world, create(world, "b"));
    set_places(world, first);
    assert_refused(world, erase(world, "a"), "the VM clone uses");
    set_places(world, second);
    assert_refused(world, erase(world, "a"), "the VM clone uses");
    assert_refused(world, erase(world, "b"), "the VM clone uses");
    assert_refused(world, revert(world, "a"), "the VM clone uses");
    assert_done(world, revert(world, "b"));
}

static void a_chain_that_was_changed_by_hand_is_left_alone(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    assert_done(world, create(world, "a"));
    g_autofree char *overlay = top_of(world, "vda"), *xml = world->xml;
    TOOL("qemu-img", "commit", "-q", overlay);
    world->xml = io_snapshots_set_chain(xml, "vda", (const char *const[]){first, NULL});
    assert_refused(world, revert(world, "a"), "outside hactl");
    assert_refused(world, erase(world, "a"), "--keep-files");
    const DkSnapshotOrder order = order_for(world, "a");
    assert_done(world, dk_snapshot_forget(&order, &world->error));
    assert_null(strstr(world->xml, "snapshot name"));
    assert_int_equal(count_files(world), 2);
}

static void only_own_files_are_deleted(void **state)
{
    World *world = *state;
    g_autofree char *other = g_build_filename(world->dir, "other.qcow2", NULL);
    assert_true(g_file_set_contents(other, "", 0, NULL));
    assert_done(world, create(world, "a"));
    g_autofree char *in_use = top_of(world, "vda"), *xml = NULL;
    assert_done(world, create(world, "b"));
    g_autoptr(IoSnapshots) record = io_snapshots_read(xml = world->xml);
    g_ptr_array_add(record->leftovers, g_strdup(other));
    g_ptr_array_add(record->leftovers, g_strdup(in_use));
    world->xml = io_snapshots_write(xml, record);
    assert_done(world, erase(world, "b"));
    assert_int_equal(count_files(world), 3);
    assert_non_null(strstr(world->remarks->str, "hactl did not create it"));
    assert_non_null(strstr(world->remarks->str, "the VM still uses it"));
}

static void a_refusal_leaves_no_file(void **state)
{
    World *world = *state;
    assert_done(world, create(world, "a"));
    assert_refused(world, create(world, "a"), "already has");
    g_autofree char *filler = g_strnfill(230000, 'x'), *large = g_strdup_printf("<title>%s</title><devices>", filler);
    replace(world, "<devices>", large);
    assert_refused(world, create(world, "b"), "too large");
    add_disk(world, "vdb", "raw");
    assert_refused(world, create(world, "b"), "format raw");
    assert_int_equal(count_files(world), 3);
}

static char *bitmaps_of(const World *world)
{
    g_autofree char *top = top_of(world, "vda");
    g_autoptr(GPtrArray) chain = dk_chain_read(top, NULL);
    const GPtrArray *bitmaps = ((const DkLink *)chain->pdata[0])->bitmaps;
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < bitmaps->len; i++) {
        assert_true(((const DkBitmap *)bitmaps->pdata[i])->valid);
        g_string_append(names, ((const DkBitmap *)bitmaps->pdata[i])->name);
    }
    return g_string_free(names, FALSE);
}

static void bitmaps_continue_but_not_across_a_revert(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    TOOL("qemu-img", "bitmap", "--add", first, "1");
    assert_done(world, create(world, "a"));
    g_autofree char *continued = bitmaps_of(world), *overlay = top_of(world, "vda");
    assert_string_equal(continued, "1");
    TOOL("qemu-img", "bitmap", "--add", overlay, "2");
    assert_done(world, erase(world, "a"));
    g_autofree char *merged = bitmaps_of(world);
    assert_true(g_str_equal(merged, "12") || g_str_equal(merged, "21"));
    assert_done(world, create(world, "b"));
    assert_done(world, revert(world, "b"));
    assert_done(world, erase(world, "b"));
    g_autofree char *reverted = bitmaps_of(world);
    assert_string_equal(reverted, "");
}

/* ---- definitions that are older than the storage ---- */

static gboolean rescan(World *world, const char *use)
{
    const DkSnapshotOrder order = order_for(world, "");
    g_autofree char *text = dk_snapshot_rescan(&order, use, &world->error);
    return text != NULL;
}

static gboolean may_start(const World *world)
{
    g_autoptr(IoLineage) lineage = io_lineage_read(world->xml);
    g_autofree char *refusal = ha_lineage_refusal(&lineage->model, "web");
    return refusal == NULL;
}

static void restore(World *world, const char *xml)
{
    g_free(world->xml);
    world->xml = g_strdup(xml);
}

static void an_older_definition_changes_no_image(void **state)
{
    World *world = *state;
    assert_done(world, create(world, "a"));
    write_step(world, "vda", 1);
    g_autofree char *backup = g_strdup(world->xml);
    assert_done(world, create(world, "b"));
    write_step(world, "vda", 2);
    g_autofree char *latest = g_strdup(world->xml), *top = top_of(world, "vda");
    restore(world, backup);
    assert_refused(world, erase(world, "a"), "snapshot rescan");
    assert_refused(world, revert(world, "a"), "snapshot rescan");
    assert_refused(world, create(world, "c"), "snapshot rescan");
    assert_done(world, rescan(world, NULL));
    assert_string_equal(world->xml, latest);

    /* hactl 0.10.0 wrote no marks. */
    assert_true(io_overlay_mark(top, HA_OVERLAY_UNMARKED, NULL, NULL));
    restore(world, backup);
    assert_refused(world, rescan(world, NULL), "cannot tell");
    assert_refused(world, rescan(world, world->dir), "not a version");
    assert_done(world, rescan(world, top));
    assert_done(world, erase(world, "a"));
    assert_steps(world, "vda", 2);
}

static void a_lost_overlay_is_not_replaced_by_its_image(void **state)
{
    World *world = *state;
    assert_done(world, create(world, "a"));
    g_autofree char *top = top_of(world, "vda");
    assert_int_equal(g_unlink(top), 0);
    assert_refused(world, rescan(world, NULL), "restore the file");
}

static void a_merged_overlay_never_prevents_a_start(void **state)
{
    World *world = *state;
    add_disk(world, "vdb", "qcow2");
    assert_done(world, create(world, "a"));
    write_step(world, "vda", 1);
    write_step(world, "vdb", 1);
    g_autofree char *backup = g_strdup(world->xml);
    world->dies_at = 2;
    world->dies_after = TRUE;
    assert_false(erase(world, "a"));
    assert_true(may_start(world));
    world->dies_at = 0;
    const DkSnapshotOrder order = order_for(world, "a");
    assert_done(world, dk_snapshot_forget(&order, &world->error));
    assert_true(may_start(world));
    write_step(world, "vda", 2);
    restore(world, backup);
    assert_false(may_start(world));
    assert_done(world, rescan(world, NULL));
    assert_steps(world, "vda", 2);
    assert_steps(world, "vdb", 1);
}

static void a_revert_changes_the_generation_id(void **state)
{
    World *world = *state;
    replace(world, "<devices>", "<genid>" UUID "</genid><devices>");
    assert_done(world, create(world, "a"));
    assert_non_null(strstr(world->xml, "<genid>" UUID));
    assert_done(world, revert(world, "a"));
    assert_null(strstr(world->xml, "<genid>" UUID));
    assert_true(g_regex_match_simple("<genid>[-0-9a-f]{36}<", world->xml, 0, 0));
}

/* ---- random histories ---- */

/* A snapshot's name is "STEP-SERIAL". */
typedef struct {
    GRand *random;
    GPtrArray *backups;
    guint step, serial;
    char *clone, *clone_copy;
} History;

static gpointer draw(const History *history, const GPtrArray *array)
{
    return array->len ? array->pdata[g_rand_int_range(history->random, 0, (gint)array->len)] : NULL;
}

static gboolean is_done_unless_cloned(const World *world, const History *history, gboolean ok)
{
    if (!ok)
        assert_refused(world, ok, history->clone);
    return ok;
}

static void toggle_clone(const History *history, const IoSnapshot *snapshot)
{
    if (g_file_test(history->clone, G_FILE_TEST_EXISTS)) {
        TOOL("qemu-img", "compare", history->clone, history->clone_copy);
        assert_int_equal(g_unlink(history->clone), 0);
    } else if (snapshot) {
        const char *image = io_snapshot_disk(snapshot, "vda")->image;
        g_autofree char *other_path = g_strconcat(".", strrchr(image, '/'), NULL);
        TOOL("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", other_path, history->clone);
        TOOL("qemu-img", "convert", history->clone, history->clone_copy);
    }
}

static void restore_and_rescan(World *world, const History *history)
{
    g_autofree char *listed = io_snapshots_summary(world->xml);
    restore(world, draw(history, history->backups));
    if (may_start(world))
        assert_steps(world, "vda", history->step);
    assert_done(world, rescan(world, NULL));
    g_autofree char *recovered = io_snapshots_summary(world->xml);
    assert_string_equal(recovered, listed);
}

/* A backup is made while the deletion is interrupted. */
static void erase_with_crash(World *world, const History *history, const char *name)
{
    world->dies_at = (guint)g_rand_int_range(history->random, 0, 3);
    world->dies_after = g_rand_boolean(history->random);
    gboolean ok = erase(world, name);
    world->dies_at = 0;
    if (world->dead) {
        assert_true(may_start(world));
        g_ptr_array_add(history->backups, g_strdup(world->xml));
        ok = erase(world, name);
    }
    is_done_unless_cloned(world, history, ok);
}

static void take_random_step(World *world, History *history)
{
    g_autoptr(IoSnapshots) record = io_snapshots_read(world->xml);
    const IoSnapshot *snapshot = draw(history, record->list);
    g_autofree char *name = g_strdup_printf("%u-%u", history->step, history->serial++);
    gint kind = g_rand_int_range(history->random, 0, 10);
    if (kind < 3)
        restore_and_rescan(world, history);
    else if (!snapshot || (kind < 6 && record->list->len < 5))
        assert_done(world, create(world, name));
    else if (kind < 8)
        erase_with_crash(world, history, snapshot->name);
    else if (kind == 8)
        toggle_clone(history, snapshot);
    else if (is_done_unless_cloned(world, history, revert(world, snapshot->name)))
        history->step = (guint)g_ascii_strtoull(snapshot->name, NULL, 10);
}

/* HACTL_HISTORIES runs more seeds. */
static void no_history_loses_data(void **state)
{
    const char *wanted = g_getenv("HACTL_HISTORIES");
    for (guint32 seed = 1; seed <= (wanted ? g_ascii_strtoull(wanted, NULL, 10) : 3); seed++) {
        set_up(state);
        World *world = *state;
        g_autoptr(GRand) random = g_rand_new_with_seed(seed);
        g_autoptr(GPtrArray) backups = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *clone = g_build_filename(world->dir, "clone", NULL);
        g_autofree char *copy = g_build_filename(world->root, "copy", NULL);
        History history = {.random = random, .backups = backups, .clone = clone, .clone_copy = copy};
        print_message("seed %u\n", seed);
        for (guint i = 0; i < 24; i++) {
            g_ptr_array_add(backups, g_strdup(world->xml));
            take_random_step(world, &history);
            assert_true(may_start(world));
            assert_steps(world, "vda", history.step);
            if (g_rand_boolean(random))
                write_step(world, "vda", ++history.step);
        }
        toggle_clone(&history, NULL);
        tear_down(state);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_position_is_deleted, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_revert_keeps_a_later_disk, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_deletion_is_repeated_after_a_crash, set_up, tear_down),
        cmocka_unit_test_setup_teardown(overlays_outlive_an_uncertain_write, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_base_of_another_vm_stays_as_it_is, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_chain_that_was_changed_by_hand_is_left_alone, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_own_files_are_deleted, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_refusal_leaves_no_file, set_up, tear_down),
        cmocka_unit_test_setup_teardown(bitmaps_continue_but_not_across_a_revert, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_older_definition_changes_no_image, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_lost_overlay_is_not_replaced_by_its_image, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_merged_overlay_never_prevents_a_start, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_revert_changes_the_generation_id, set_up, tear_down),
        cmocka_unit_test(no_history_loses_data),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
