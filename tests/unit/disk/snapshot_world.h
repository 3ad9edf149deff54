/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A stopped VM with real images, and a cluster that can die at any write of the VM's definition. */
#ifndef SNAPSHOT_WORLD_H
#define SNAPSHOT_WORLD_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/definition/io_definition.h"
#include "agent/disk/dk_snapshot.h"
#include "agent/disk/dk_snapshot_rule.h"
#include "agent/image/io_former.h"
#include "agent/image/io_lineage.h"
#include "agent/image/io_overlay.h"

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

static inline gboolean will_create(gpointer data, const char *path, GError **error)
{
    assert_false(g_file_test(path, G_FILE_TEST_EXISTS));
    return TRUE;
}

static inline gboolean record_former(const char *uuid, const char *const *entries, GError **error)
{
    g_autofree char *key = io_former_key(uuid), *before = io_former_read(uuid);
    g_autofree char *after = io_former_apply(before, entries);
    return io_former_write(key, after, error);
}

/* A dead host can do nothing. A VM that was started is what ends an operation as abruptly. */
static inline gboolean read_definition(gpointer data, DkNext *ret_next, char **ret_xml, GError **error)
{
    const World *world = data;
    *ret_next = (DkNext){.stopped = !world->dead,
        .definition = world->dead ? g_strdup("other") : io_definition_hash(world->xml, strlen(world->xml))};
    *ret_xml = g_strdup(world->xml);
    return TRUE;
}

static inline gboolean publish(gpointer data, const char *xml, GError **error)
{
    World *world = data;
    g_free(world->published);
    world->published = g_strdup(xml);
    return TRUE;
}

static inline gboolean define(gpointer data, const DkNext *next, const char *hash, GError **error)
{
    World *world = data;
    g_autofree char *current = io_definition_hash(world->xml, strlen(world->xml));
    if (!g_str_equal(current, next->definition)) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_UNKNOWN, "changed");
        return FALSE;
    }
    world->dead = ++world->writes == world->dies_at;
    if (!world->dead || world->dies_after) {
        g_free(world->xml);
        world->xml = g_strdup(world->published);
    }
    if (world->dead)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "no power");
    return !world->dead;
}

static inline gboolean check(gpointer data, GError **error)
{
    return TRUE;
}

static inline void progress(gpointer data, const char *text)
{
}

static inline gboolean is_shared(const char *path)
{
    return TRUE;
}

static inline const HkPlaces *others(gpointer data, GError **error)
{
    return ((const World *)data)->places;
}

static inline char *tool(const char *const *argv)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s: %s", run->error, run->out);
    return g_strdup(run->out);
}
#define TOOL(...) g_free(tool((const char *const[]){__VA_ARGS__, NULL}))

static inline void replace(World *world, const char *from, const char *to)
{
    GString *xml = g_string_new(world->xml);
    assert_int_equal(g_string_replace(xml, from, to, 1), 1);
    g_free(world->xml);
    world->xml = g_string_free(xml, FALSE);
}

static inline void add_disk(World *world, const char *target, const char *format)
{
    g_autofree char *path = g_strdup_printf("%s/%s.%s", world->dir, target, format);
    g_autofree char *disk = g_markup_printf_escaped("<disk type='file' device='disk'><driver name='qemu' type='%s'/>"
                                                    "<source file='%s'/><target dev='%s'/></disk></devices>",
        format, path, target);
    TOOL("qemu-img", "create", "-q", "-f", format, path, "4M");
    replace(world, "</devices>", disk);
}

/* @base: nullable: another VM is based on it. */
static inline void set_places(World *world, const char *base)
{
    g_clear_pointer(&world->places, hk_places_free);
    world->places = hk_places_new("boot", "node1");
    const HkPlace *clone = hk_places_add(world->places, "clone", "", HK_PLACE_NOWHERE, NULL);
    if (base)
        g_ptr_array_add(clone->disks, g_strconcat("read:", base, NULL));
}

static inline int set_up(void **state)
{
    World *world = *state = g_new0(World, 1);
    g_autofree char *pattern = g_build_filename(
        g_access("/dev/shm", W_OK) == 0 ? "/dev/shm" : g_get_tmp_dir(), "hactl-snapshot-XXXXXX", NULL); /* no fsync */
    world->root = g_strdup(g_mkdtemp_full(pattern, 0755));
    world->dir = g_build_filename(world->root, "a pool, 'x' & <y>", NULL);
    assert_int_equal(g_mkdir(world->dir, 0755), 0);
    g_setenv("HACTL_FORMER_DISKS_DIR", world->root, TRUE);
    world->xml =
        g_strdup("<domain><name>web</name><uuid>" UUID "</uuid><memory>65536</memory><devices></devices></domain>");
    world->remarks = g_string_new(NULL);
    world->cluster = (DkSnapshotCluster){read_definition, publish, define, check, NULL, progress, is_shared, others,
        NULL, record_former, will_create, world};
    add_disk(world, "vda", "qcow2");
    set_places(world, NULL);
    return 0;
}

static inline int tear_down(void **state)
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

static inline DkSnapshotOrder order_for(World *world, const char *name)
{
    g_clear_error(&world->error);
    world->dead = FALSE;
    world->writes = 0;
    return (DkSnapshotOrder){.cluster = &world->cluster, .vm = "web", .name = name, .remarks = world->remarks};
}

static inline gboolean create(World *world, const char *name)
{
    const DkSnapshotOrder order = order_for(world, name);
    gboolean frozen = FALSE;
    return dk_snapshot_create(&order, NULL, TRUE, &frozen, &world->error);
}

static inline gboolean erase(World *world, const char *name)
{
    const DkSnapshotOrder order = order_for(world, name);
    return dk_snapshot_delete(&order, &world->error);
}

static inline gboolean revert(World *world, const char *name)
{
    const DkSnapshotOrder order = order_for(world, name);
    return dk_snapshot_revert(&order, G_MAXUINT, &world->error);
}

static inline void assert_done(const World *world, gboolean ok)
{
    if (!ok)
        fail_msg("%s", world->error->message);
}

static inline void assert_refused(const World *world, gboolean ok, const char *part)
{
    assert_false(ok);
    if (world->error->code != DK_COPY_ERROR_REFUSED || !strstr(world->error->message, part))
        fail_msg("expected \"%s\", got \"%s\"", part, world->error->message);
}

static inline char *top_of(const World *world, const char *target)
{
    g_autoptr(GPtrArray) chain = dk_chain_of_xml(world->xml, target);
    return g_strdup(((const DkLink *)chain->pdata[0])->path);
}

/* Each step writes a cluster of its own, and the first one. */
static inline void write_step(const World *world, const char *target, guint step)
{
    g_autofree char *top = top_of(world, target), *first = g_strdup_printf("write -P %u 0 64k", step);
    g_autofree char *own = g_strdup_printf("write -P %u %uk 64k", step, step * 64);
    TOOL("qemu-io", "-f", "qcow2", "-c", first, "-c", own, top);
}

static inline void assert_steps(const World *world, const char *target, guint last)
{
    g_autofree char *top = top_of(world, target), *raw = g_build_filename(world->root, "raw", NULL), *bytes = NULL;
    TOOL("qemu-img", "convert", "-f", "qcow2", "-O", "raw", top, raw);
    assert_true(g_file_get_contents(raw, &bytes, NULL, NULL));
    assert_int_equal(bytes[0], last);
    for (gsize step = 1; step < 32; step++)
        assert_int_equal(bytes[step << 16], step <= last ? step : 0);
}

/* An overlay and its mark count as one. */
static inline guint count_files(const World *world)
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
static inline void three_snapshots(World *world)
{
    static const char *const names[] = {"a", "b", "c"};
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        write_step(world, "vda", i + 1);
        assert_done(world, create(world, names[i]));
    }
    write_step(world, "vda", 4);
}

#endif
