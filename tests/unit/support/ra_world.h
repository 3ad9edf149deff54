/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_world - a test environment for the resource agent, in a temporary directory: definitions, a fake /proc, and an
 * RaEnv. */
#ifndef RA_WORLD_H
#define RA_WORLD_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <glib/gstdio.h>

#include "resource-agents/vm/ra_actions.h"
#include "tests/unit/support/tree.h"

typedef struct {
    char *dir;
    char *proc; /* holds one harmless process, 1 */
} World;

static inline void write_cmdline(const World *world, const char *pid, const char *text, gsize len)
{
    g_autofree char *dir = g_build_filename(world->proc, pid, NULL);
    g_autofree char *path = g_build_filename(dir, "cmdline", NULL);

    g_mkdir_with_parents(dir, 0700);
    g_file_set_contents(path, text, (gssize)len, NULL);
}

static inline int set_up(void **state)
{
    World *world = g_new0(World, 1);

    world->dir = g_dir_make_tmp("test_ra_actions.XXXXXX", NULL);
    world->proc = g_build_filename(world->dir, "proc", NULL);
    write_cmdline(world, "1", "init", 5);
    *state = world;
    return 0;
}

static inline int tear_down(void **state)
{
    World *world = *state;

    remove_tree(world->dir);
    g_free(world->proc);
    g_free(world->dir);
    g_free(world);
    return 0;
}

/* Stores a definition; returns its hash. */
static inline char *store(const World *world, const char *xml)
{
    char *id = g_compute_checksum_for_string(G_CHECKSUM_SHA256, xml, -1);
    g_autofree char *path = g_strdup_printf("%s/%s.xml", world->dir, id);

    g_file_set_contents(path, xml, -1, NULL);
    return id;
}

static inline RaEnv env_for(const World *world, const char *uri, const char *vm, const char *definition)
{
    return (RaEnv){
        .resource = g_strdup(vm),
        .vm = g_strdup(vm),
        .definition = g_strdup(definition),
        .libvirt_uri = g_strdup(uri),
        .definitions_dir = g_strdup(world->dir),
        .firmware_dir = g_build_filename(world->dir, "firmware", NULL),
        .run_dir = g_strdup(world->dir),
        .sys_root = g_strdup(world->dir),
        .proc_dir = g_strdup(world->proc),
        .hooks_dir = g_build_filename(world->dir, "migrate.d", NULL),
        .hook_ms = 1000,
        .peers = g_strdup(""),
        .migration_uri = g_strdup("test:///%s"),
        .downtime_ms = 300,
        .begin_us = g_get_monotonic_time(),
        .end_us = g_get_monotonic_time() + 4000000,
    };
}

#define WORLD_TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

#endif
