/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a start needs of its host: memory, storage, the VM's UEFI variables; and what a stop leaves for the next one. */
#include <fcntl.h>
#include <libvirt/libvirt.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "agent/local/io_firmware.h"
#include "agent/core/storage/ha_pool_known.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/start/ra_pool.h"
#include "tests/unit/support/ra_world.h"

#include "tests/unit/support/loop_device.h"

/* libvirt's test driver keeps its domains until its last connection is closed, and the agent leaves that to a thread.
 */
static RaExit start_anew(const RaEnv *env)
{
    gint64 end_us = g_get_monotonic_time() + 120 * G_TIME_SPAN_SECOND;

    for (;;) {
        virConnectPtr conn = virConnectOpen(env->libvirt_uri);
        assert_non_null(conn);
        int running = virConnectNumOfDomains(conn);
        virConnectClose(conn);
        if (running == 1) /* the driver's own */
            return ra_start(env);
        assert_true(g_get_monotonic_time() < end_us);
        g_usleep(10 * G_TIME_SPAN_MILLISECOND);
    }
}

static void write_meminfo(const World *world, guint64 mib)
{
    g_autofree char *path = g_build_filename(world->proc, "meminfo", NULL);
    g_autofree char *text = g_strdup_printf("MemTotal:       %" G_GUINT64_FORMAT " kB\nMemFree: 1 kB\n", mib * 1024);

    g_file_set_contents(path, text, -1, NULL);
}

static char *store_web1(const World *world)
{
    return store(world, "<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001</uuid>"
                        "<memory unit='MiB'>1024</memory><vcpu>1</vcpu><os><type>hvm</type></os></domain>");
}

/* The test driver's `test` takes 8 GiB; a host of more than 8 GiB keeps 2 for itself, or 5 %. */
static void start_needs_memory(void **state)
{
    g_autofree char *id = store_web1(*state);
    const struct {
        guint64 host_mib, reserve_mib;
        RaExit want;
    } rows[] = {
        {16384, 0, RA_OK},
        {11264, 0, RA_OK},
        {11263, 0, RA_ERR_INSTALLED},
        {11263, 2047, RA_OK},
        {11264, 2049, RA_ERR_INSTALLED},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);

        write_meminfo(*state, rows[i].host_mib);
        env.reserve_mib = rows[i].reserve_mib;
        assert_int_equal(start_anew(&env), rows[i].want);
    }
}

/* ---- which disk ---- */

/* What hactld would have written: node2 ran the VM on @right. */
static void remember(const World *world, const char *key, const HaDevice *right)
{
    g_autofree char *dir = g_build_filename(world->dir, "definitions", NULL);
    g_autofree char *path = g_build_filename(world->dir, "pools", NULL);
    g_autoptr(GString) text = g_string_new(NULL);

    ha_device_remember(text, key, &(HaDevice){0}, FALSE, right);
    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents(path, text->str, -1, NULL));
}

static void no_start_on_another_disk_of_the_same_path(void **state)
{
    const World *world = *state;
    g_auto(LoopDevice) disk = {.fd = -1};
    g_auto(RaEnv) env = env_for(world, "test:///default", "web1", "");
    g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func(g_free);

    if (!loop_device_attach(&disk, "shop", 0))
        skip();
    g_ptr_array_add(keys, g_strconcat("block:", disk.path, NULL));
    g_free(env.definitions_dir);
    env.definitions_dir = g_build_filename(world->dir, "definitions", NULL);
    g_autofree char *unknown = ra_pool_check(&env, keys);
    assert_null(unknown); /* and hactld does not run to learn more from */
    remember(world, keys->pdata[0], &(HaDevice){.sectors = 9, .marks = {77}});
    g_autofree char *why = ra_pool_check(&env, keys);
    assert_non_null(why);
    assert_non_null(strstr(why, "not the same disk"));
    remember(world, keys->pdata[0], &(HaDevice){.sectors = LOOP_BYTES / 512});
    g_autofree char *right = ra_pool_check(&env, keys);
    assert_null(right);
}

/* ---- UEFI variables ---- */

#define UUID_WEB1 "00000000-0000-0000-0000-000000000001"

static char *store_uefi(const World *world, const char *nvram)
{
    g_autofree char *xml = g_strdup_printf(
        "<domain type='test'><name>web1</name><uuid>" UUID_WEB1 "</uuid><memory unit='MiB'>1024</memory>"
        "<os><type>hvm</type><loader type='pflash' readonly='yes'>/code.fd</loader><nvram>%s</nvram></os></domain>",
        nvram);

    return store(world, xml);
}

/* What the cluster heard last of web1's variables: node2's, of which this host has an old file. */
static HaFirmware *heard_of(const World *world, const char *node, const char *text)
{
    g_autofree char *path = g_build_filename(world->dir, "heard.fd", NULL), *hash = NULL;
    HaNeeds *needs = ha_needs_new();

    g_file_set_contents(path, text, -1, NULL);
    needs->nvram = g_strdup(path);
    g_autoptr(GBytes) content = io_firmware_pack(needs, &hash, NULL);
    ha_needs_free(needs);
    return ha_firmware_new(UUID_WEB1, 7, node, hash, content);
}

static void assert_text(const char *path, const char *want)
{
    g_autofree char *text = NULL;

    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    assert_string_equal(text, want);
}

static void vouch(const World *world)
{
    g_autofree char *path = g_build_filename(world->dir, "firmware-current", NULL);

    io_firmware_vouch(path, TRUE);
}

static void start_takes_the_newest_variables(void **state)
{
    const World *world = *state;
    g_autofree char *nvram = g_build_filename(world->dir, "web1_VARS.fd", NULL);
    g_autofree char *id = store_uefi(world, nvram);
    g_auto(RaEnv) env = env_for(world, "test:///default", "web1", id);
    g_autoptr(HaFirmware) theirs = heard_of(world, "node2", "newest");
    g_autoptr(HaFirmware) ours = heard_of(world, "node1", "told before");

    env.node = g_strdup("node1");
    vouch(world);
    g_file_set_contents(nvram, "old", -1, NULL);
    assert_int_equal(start_anew(&env), RA_OK); /* nobody heard of any */
    assert_text(nvram, "old");
    assert_true(io_firmware_write(env.firmware_dir, theirs, NULL));
    assert_int_equal(start_anew(&env), RA_OK);
    assert_text(nvram, "newest");
    assert_true(io_firmware_write(env.firmware_dir, ours, NULL));
    assert_int_equal(start_anew(&env), RA_OK); /* this host ran it last: its file is the newest there is */
    assert_text(nvram, "newest");
}

static gpointer hear_after_a_moment(gpointer data)
{
    const World *world = data;
    g_autofree char *dir = g_build_filename(world->dir, "firmware", NULL);
    g_autoptr(HaFirmware) theirs = heard_of(world, "node2", "newest");

    g_usleep(300000);
    assert_true(io_firmware_write(dir, theirs, NULL));
    vouch(world);
    return NULL;
}

/* A host that was away has the copies of then. */
static void start_waits_for_what_the_others_have(void **state)
{
    const World *world = *state;
    g_autofree char *nvram = g_build_filename(world->dir, "web1_VARS.fd", NULL);
    g_autofree char *id = store_uefi(world, nvram);
    g_auto(RaEnv) env = env_for(world, "test:///default", "web1", id);

    env.node = g_strdup("node1");
    g_file_set_contents(nvram, "old", -1, NULL);
    GThread *hactld = g_thread_new("hactld", hear_after_a_moment, (gpointer)world);
    assert_int_equal(start_anew(&env), RA_OK);
    g_thread_join(hactld);
    assert_text(nvram, "newest");
}

static gpointer tell_after_a_moment(gpointer data)
{
    const World *world = data;
    g_autofree char *dir = g_build_filename(world->dir, "firmware", NULL);
    g_autoptr(HaFirmware) told = heard_of(world, "node1", "last words");

    g_usleep(300000);
    assert_true(io_firmware_write(dir, told, NULL));
    return NULL;
}

static void stop_waits_until_the_variables_are_told(void **state)
{
    const World *world = *state;
    g_autofree char *nvram = g_build_filename(world->dir, "web1_VARS.fd", NULL);
    g_autofree char *id = store_uefi(world, nvram), *hash = NULL;
    g_auto(RaEnv) env = env_for(world, "test:///default", "web1", id);
    g_autoptr(HaFirmware) before = heard_of(world, "node1", "first words");

    env.node = g_strdup("node1");
    g_file_set_contents(nvram, "last words", -1, NULL);
    assert_true(io_firmware_write(env.firmware_dir, before, NULL));
    GThread *hactld = g_thread_new("hactld", tell_after_a_moment, (gpointer)world);
    assert_int_equal(ra_stop(&env), RA_OK);
    g_autoptr(HaFirmware) known = io_firmware_read(env.firmware_dir, UUID_WEB1, NULL);
    g_thread_join(hactld);
    assert_string_not_equal(known->hash, before->hash);
}

/* The kernel would end running VMs to make room for one more. */
static void start_leaves_huge_pages_alone(void **state)
{
    g_autofree char *id = store_web1(*state);
    g_autofree char *dir = g_build_filename(((World *)*state)->dir, "sys/kernel/mm/hugepages/hugepages-2048kB", NULL);
    g_autofree char *pages = g_build_filename(dir, "free_hugepages", NULL);
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);

    write_meminfo(*state, 11264 + 1024);
    g_mkdir_with_parents(dir, 0700);
    g_file_set_contents(pages, "513\n", -1, NULL);
    assert_int_equal(start_anew(&env), RA_ERR_INSTALLED);
    g_file_set_contents(pages, "512\n", -1, NULL);
    assert_int_equal(start_anew(&env), RA_OK);
}

static char *store_with_disk(const World *world, const char *dir)
{
    g_autofree char *xml =
        g_strdup_printf("<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001</uuid>"
                        "<memory unit='MiB'>1024</memory><vcpu>1</vcpu><os><type>hvm</type></os><devices><disk "
                        "type='file' device='disk'><source file='%s/web1.img'/><target dev='vda'/></disk></devices>"
                        "</domain>",
            dir);

    return store(world, xml);
}

/* Hard, so that Pacemaker goes on to the next host at once. */
static void start_needs_its_storage(void **state)
{
    const World *world = *state;
    g_autofree char *pool = g_build_filename(world->dir, "images", NULL);
    g_autofree char *key = g_strconcat("file:", pool, NULL), *gone = g_build_filename(world->dir, "gone", NULL);
    g_autofree char *here = store_with_disk(world, pool), *elsewhere = store_with_disk(world, gone);
    g_autofree char *known = g_strdup_printf("2 0 4096 %s\n", key);
    g_auto(RaEnv) env = env_for(world, "test:///default", "web1", here);
    g_auto(RaEnv) lost = env_for(world, "test:///default", "web1", elsewhere);
    g_autofree char *definitions = g_build_filename(world->dir, "definitions", NULL);
    g_autofree char *text = g_build_filename(world->dir, "pools", NULL);

    g_autofree char *image = g_build_filename(pool, "web1.img", NULL);

    g_mkdir_with_parents(pool, 0700);
    assert_int_equal(start_anew(&env), RA_ERR_INSTALLED); /* another host has the disk */
    assert_true(g_file_set_contents(image, "", 0, NULL));
    assert_int_equal(start_anew(&env), RA_OK);
    assert_int_equal(start_anew(&lost), RA_ERR_INSTALLED);

    /* The other hosts have a shared filesystem there, and this one an ordinary directory: its mount is missing. */
    g_autofree char *link = g_build_filename(definitions, here, NULL);
    g_autofree char *from = g_strdup_printf("%s/%s.xml", world->dir, here), *to = g_strconcat(link, ".xml", NULL);
    g_mkdir_with_parents(definitions, 0700);
    assert_int_equal(g_rename(from, to), 0);
    g_free(env.definitions_dir);
    env.definitions_dir = g_steal_pointer(&definitions);
    assert_int_equal(start_anew(&env), RA_OK);
    g_file_set_contents(text, known, -1, NULL);
    assert_int_equal(start_anew(&env), RA_ERR_INSTALLED);
}

/* Of a start that goes on by its lock; what an agent that was killed left behind counts for nothing. */
static void start_counts_other_starts(void **state)
{
    g_autofree char *id = store_web1(*state);
    g_autofree char *dir = g_build_filename(((World *)*state)->dir, "starts", NULL);
    g_autofree char *claim = g_build_filename(dir, "web2", NULL);
    g_autofree char *own = g_build_filename(dir, "web1", NULL);
    g_auto(RaEnv) env = env_for(*state, "test:///default", "web1", id);

    write_meminfo(*state, 11264 + 500);
    g_mkdir_with_parents(dir, 0700);
    g_file_set_contents(claim, "501\n", -1, NULL);
    int fd = open(claim, O_RDONLY);
    assert_int_equal(flock(fd, LOCK_EX), 0);
    assert_int_equal(start_anew(&env), RA_ERR_INSTALLED);
    assert_false(g_file_test(own, G_FILE_TEST_EXISTS));
    close(fd);
    assert_int_equal(start_anew(&env), RA_OK);
    assert_false(g_file_test(claim, G_FILE_TEST_EXISTS));
    assert_false(g_file_test(own, G_FILE_TEST_EXISTS));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(start_needs_memory),
        WORLD_TEST(start_takes_the_newest_variables),
        WORLD_TEST(start_waits_for_what_the_others_have),
        WORLD_TEST(stop_waits_until_the_variables_are_told),
        WORLD_TEST(start_leaves_huge_pages_alone),
        WORLD_TEST(start_needs_its_storage),
        WORLD_TEST(no_start_on_another_disk_of_the_same_path),
        WORLD_TEST(start_counts_other_starts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
