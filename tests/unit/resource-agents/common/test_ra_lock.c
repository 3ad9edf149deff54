/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A start that meets a lock. qemu-io holds QEMU's own locks, and a lease stands in for an NFS delegation. */
#include <dlfcn.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <libvirt/libvirt.h>
#include <signal.h>
#include <utime.h>

#include "agent/core/plan/ha_bar.h"
#include "agent/core/storage/ha_lock.h"
#include "resource-agents/common/ra_lock.h"
#include "tests/unit/support/ra_reason.h"
#include "tests/unit/support/ra_world.h"

#define QCOW2 "<driver type='qcow2'/>"

static gint creations;

/* This stands before libvirt's own, which it calls. */
virDomainPtr virDomainCreateXML(virConnectPtr conn, const char *xml, unsigned int flags)
{
    virDomainPtr (*real)(virConnectPtr, const char *, unsigned int) = dlsym(RTLD_NEXT, "virDomainCreateXML");

    g_atomic_int_inc(&creations);
    return real(conn, xml, flags);
}

/* @backing: nullable, a qcow2 image. Returns: (transfer full) the path. */
static char *make_image(const World *world, const char *name, const char *backing)
{
    g_autofree char *tool = g_find_program_in_path("qemu-img");
    char *path = g_build_filename(world->dir, name, NULL);
    const char *argv[] = {tool, "create", "-qf", "qcow2", path, "1M", backing ? "-b" : NULL, backing, "-Fqcow2", NULL};
    int status = -1;

    if (tool == NULL)
        skip();
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, 0, NULL, NULL, NULL, NULL, &status, NULL));
    assert_int_equal(status, 0);
    return path;
}

/* qemu-io prompts when it has opened the image, and ends with its input. @mode: its options. */
static GSubprocess *hold(const char *path, const char *mode)
{
    GSubprocess *holder = g_subprocess_new(
        G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE, NULL, "qemu-io", mode, "qcow2", path, NULL);
    char prompt;

    assert_non_null(holder);
    assert_int_equal(g_input_stream_read(g_subprocess_get_stdout_pipe(holder), &prompt, 1, NULL, NULL), 1);
    return holder;
}

static void release(GSubprocess *holder)
{
    g_subprocess_force_exit(holder);
    g_subprocess_wait(holder, NULL, NULL);
    g_object_unref(holder);
}

static char *domain_with(const char *os, const char *devices)
{
    return g_strdup_printf("<domain type='test'><name>web1</name><uuid>00000000-0000-0000-0000-000000000001</uuid>"
                           "<memory>1024</memory><os><type>hvm</type>%s</os><devices>%s</devices></domain>",
        os, devices);
}

static char *domain_on(const char *path, const char *more)
{
    g_autofree char *disk =
        g_strdup_printf("<disk type='file'><source file='%s'/><target dev='vda'/>%s</disk>", path, more);

    return domain_with("", disk);
}

/* @locked: the file that is in the way; NULL for none. @xml: (transfer full). */
static void expect(char *xml, const char *locked)
{
    g_autofree char *reason = ra_lock_check(xml, g_get_monotonic_time() + 60 * G_TIME_SPAN_SECOND);
    g_autofree char *name = locked ? g_path_get_basename(locked) : NULL;

    if (locked ? !ha_bar_is_lock(reason) || !strstr(reason, name) : reason != NULL)
        fail_msg("%s: %s", xml, reason ? reason : "free");
    g_free(xml);
}

static void only_conflicting_locks_count(void **state)
{
    static const struct {
        const char *holder, *use;
        gboolean conflict;
    } rows[] = {
        {"-f", "", TRUE}, {"-f", "<readonly/>", TRUE}, {"-rf", "", TRUE}, {"-rf", "<readonly/>", FALSE},
        {"-rf", "<transient/>", FALSE}, {"-rf", "<shareable/>", TRUE},
        {"-rUf", "", FALSE}, /* as hactld and backup tools read an image */
    };
    g_autofree char *image = make_image(*state, "web1.qcow2", NULL);

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        GSubprocess *holder = hold(image, rows[i].holder);
        expect(domain_on(image, rows[i].use), rows[i].conflict ? image : NULL);
        release(holder);
        expect(domain_on(image, rows[i].use), NULL);
    }
    expect(domain_on("/nonexistent/web1.qcow2", QCOW2), NULL);
    expect(domain_on("/dev/null", QCOW2), NULL);
}

static void backing_files_are_tested(void **state)
{
    g_autofree char *base = make_image(*state, "base.qcow2", NULL);
    g_autofree char *middle = make_image(*state, "middle.qcow2", "base.qcow2");
    g_autofree char *top = make_image(*state, "top.qcow2", middle), *other = make_image(*state, "other.qcow2", base);
    g_autofree char *named = g_strdup_printf("<backingStore type='file'><source file='%s'/></backingStore>", base);

    GSubprocess *holder = hold(other, "-f"); /* another VM on the same base */
    expect(domain_on(top, QCOW2), NULL);
    release(holder);
    holder = hold(base, "-f");
    expect(domain_on(top, QCOW2), base);
    expect(domain_on(top, named), base);
    expect(domain_on(top, QCOW2 "<backingStore/>"), NULL);
    expect(domain_on(top, "<driver type='raw'/>"), NULL); /* a guest writes what looks like a header there */
    release(holder);
}

static void leases_and_firmware_are_tested(void **state)
{
    const World *world = *state;
    g_autofree char *vars = make_image(world, "vars.qcow2", NULL), *key = make_image(world, "proc/web1", NULL);
    g_autofree char *nvram = g_strdup_printf("<nvram>%s</nvram>", vars);
    g_autofree char *lease =
        g_strdup_printf("<lease><lockspace>proc</lockspace><key>web1</key><target path='%s'/></lease>", world->dir);
    GSubprocess *holder = hold(vars, "-f");
    int fd = open(key, O_RDWR | O_CLOEXEC);

    assert_int_equal(fcntl(fd, F_SETLK, &(struct flock){.l_type = F_WRLCK, .l_len = 1}), 0); /* as virtlockd does */
    expect(domain_with(nvram, ""), vars);
    expect(domain_with("", lease), key);
    close(fd);
    release(holder);
}

static void refusals_of_libvirt_are_recognised(void **state)
{
    static const char *const rows[][2] = {
        {"qemu-system-x86_64: -device x: Failed to get \"write\" lock\nIs another process using the image [/a/b.img]?",
            "/a/b.img is locked"},
        {"qemu-kvm: -blockdev {}: Failed to get shared \"write\" lock", "Failed to get shared"},
        {"qemu-kvm: -blockdev {}: Failed to get \"consistent read\" lock", "consistent read"},
        {"qemu-kvm: -blockdev {}: Failed to lock byte 100", "byte 100"},
        {"qemu-kvm: -blockdev {}: Failed to lock byte 100: No locks available", NULL},
        {"resource busy: Lockspace resource '/a/b.img' is locked", "/a/b.img is locked"},
        {"resource busy: Lockspace resource 'web1' is locked", "'web1'"},
        {"resource busy: Failed to acquire lock: error -243", "-243"},
        {"resource busy: Failed to acquire lock: Lease is held by another host", "another host"},
        {"Failed to acquire lock: No such file or directory", NULL},
        {"Cannot access storage file '/lock': No such file or directory", NULL},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *reason = ra_lock_refusal(rows[i][0]);
        if (rows[i][1] ? !ha_bar_is_lock(reason) || !strstr(reason, rows[i][1]) : reason != NULL)
            fail_msg("row %zu: %s", i, reason ? reason : "not recognised");
    }
}

static void a_long_path_keeps_its_end(void **state)
{
    g_autofree char *directory = g_strnfill(200, 'd');
    g_autofree char *message = g_strdup_printf("Lockspace resource '/%s/web1.img' is locked", directory);
    g_autofree char *reason = ra_lock_refusal(message);

    assert_int_equal(strlen(reason), REASON_BYTES);
    assert_non_null(strstr(reason, "/web1.img is locked"));
}

/* ---- the start ---- */

static RaEnv env_on(const World *world, const char *image, gint64 timeout_s)
{
    g_autofree char *xml = domain_on(image, QCOW2), *id = store(world, xml);
    RaEnv env = env_for(world, "test:///default", "web1", id);

    env.end_us = env.begin_us + timeout_s * G_TIME_SPAN_SECOND;
    creations = 0;
    return env;
}

/* hactld's part, for as long as the test's directory is there. */
static gpointer keep_watching(gpointer data)
{
    g_autofree char *path = data;

    while (g_utime(path, NULL) == 0)
        g_usleep(100000);
    return NULL;
}

static void run_hactld(const World *world)
{
    char *path = g_build_filename(world->dir, "locks-watched", NULL);

    assert_true(g_file_set_contents(path, "", 0, NULL));
    g_thread_unref(g_thread_new("hactld", keep_watching, path));
}

static void assert_refused(const RaEnv *env, const char *words)
{
    g_autofree char *reason = NULL;

    assert_int_equal(run_action(ra_start, env, &reason), RA_ERR_INSTALLED);
    if (!ha_bar_heals_by_itself(reason) || !strstr(reason, words))
        fail_msg("%s", reason);
    assert_int_equal(creations, 0);
}

/* An agent that waited would outlast the test's timeout. */
static void with_hactld_the_start_is_refused_at_once(void **state)
{
    g_autofree char *image = make_image(*state, "web1.qcow2", NULL);
    g_auto(RaEnv) env = env_on(*state, image, 3600);
    GSubprocess *holder = hold(image, "-f");

    run_hactld(*state);
    assert_refused(&env, "web1.qcow2 is locked");
    release(holder);
    assert_int_equal(ra_start(&env), RA_OK);
}

static void libvirt_is_kept_out_of_a_blocking_open(void **state)
{
    g_autofree char *image = make_image(*state, "web1.qcow2", NULL);
    g_auto(RaEnv) env = env_on(*state, image, 3600);
    int fd = open(image, O_RDONLY | O_CLOEXEC);

    signal(SIGIO, SIG_IGN); /* a dead client does not answer the recall */
    if (fcntl(fd, F_SETLEASE, F_RDLCK) < 0)
        skip();
    run_hactld(*state);
    assert_refused(&env, "web1.qcow2 blocks");
    close(fd);
    assert_int_equal(ra_start(&env), RA_OK);
}

static gpointer release_later(gpointer holder)
{
    g_usleep(2 * G_TIME_SPAN_SECOND); /* the lease */
    gint early = g_atomic_int_get(&creations);
    release(holder);
    return GINT_TO_POINTER(early);
}

/* A hactld that was killed leaves its file behind. */
static void without_hactld_the_agent_waits(void **state)
{
    const World *world = *state;
    g_autofree char *image = make_image(world, "web1.qcow2", NULL);
    g_autofree char *left = g_build_filename(world->dir, "locks-watched", NULL);
    g_auto(RaEnv) env = env_on(world, image, 120);
    const struct timespec then[] = {{.tv_sec = time(NULL) - 5}, {.tv_sec = time(NULL) - 5}};

    assert_true(g_file_set_contents(left, "", 0, NULL));
    assert_int_equal(utimensat(AT_FDCWD, left, then, 0), 0);
    GThread *server = g_thread_new("server", release_later, hold(image, "-f"));
    assert_int_equal(ra_start(&env), RA_OK);
    assert_null(g_thread_join(server));
    assert_int_equal(creations, 1);
}

static void the_wait_ends_before_the_timeout(void **state)
{
    g_autofree char *image = make_image(*state, "web1.qcow2", NULL);
    g_auto(RaEnv) env = env_on(*state, image, 10);
    GSubprocess *holder = hold(image, "-f");

    assert_refused(&env, "web1.qcow2 is locked");
    assert_true(g_get_monotonic_time() < env.end_us);
    release(holder);
}

static void the_wait_ends_when_another_host_is_lost(void **state)
{
    g_autofree char *image = make_image(*state, "web1.qcow2", NULL), *xml = domain_on(image, "");
    g_auto(RaEnv) env = env_on(*state, image, 3600);

    g_free(env.peers);
    env.peers = g_strdup("node2- node3-");
    assert_true(ra_lock_wait(&env, xml, env.end_us, 2));
    assert_false(ra_lock_wait(&env, xml, env.end_us, 1));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(only_conflicting_locks_count),
        WORLD_TEST(backing_files_are_tested),
        WORLD_TEST(leases_and_firmware_are_tested),
        cmocka_unit_test(refusals_of_libvirt_are_recognised),
        cmocka_unit_test(a_long_path_keeps_its_end),
        WORLD_TEST(with_hactld_the_start_is_refused_at_once),
        WORLD_TEST(libvirt_is_kept_out_of_a_blocking_open),
        WORLD_TEST(without_hactld_the_agent_waits),
        WORLD_TEST(the_wait_ends_before_the_timeout),
        WORLD_TEST(the_wait_ends_when_another_host_is_lost),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
