/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Images are given to QEMU's user before a start, and libvirt is told to leave their owner alone. Needs root. */
#include "agent/probe/io_owner.h"

#include "agent/definition/io_definition_follow.h"
#include "agent/base/io_user.h"
#include "agent/migrate/mig_images.h"

#include <glib/gstdio.h>
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cmocka.h>

#define UID 54321
#define CONF "user = \"+54321\"\ngroup = \"+54321\"\n"
#define LABEL "<seclabel model=\"dac\" relabel=\"no\"/>"

static char *dir;
static gboolean may_mount;

static void run(const char *script)
{
    const char *argv[] = {"sh", "-ec", script, NULL};
    int status = -1;
    assert_true(g_spawn_sync(dir, (char **)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, NULL));
    assert_int_equal(status, 0);
}

static void needs_root(void)
{
    if (geteuid() != 0)
        skip();
}

static uid_t owner_of(const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    struct stat file;
    assert_int_equal(stat(path, &file), 0);
    return file.st_uid;
}

static char *domain(const char *in_domain, const char *name, const char *format, const char *in_disk)
{
    return g_strdup_printf("<domain><name>web</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid>%s<devices><disk "
                           "type='file' device='disk'><driver type='%s'/><source file='%s/%s'/>%s<target dev='vda'/>"
                           "</disk></devices></domain>",
        in_domain, format, dir, name, in_disk);
}

static gboolean every_disk(const xmlNode *disk, gpointer data)
{
    return TRUE;
}

static char *take(const char *xml, GError **error)
{
    g_autoptr(GString) remarks = g_string_new(NULL);
    return io_owner_take(xml, every_disk, g_get_monotonic_time() + 60 * G_USEC_PER_SEC, remarks, error);
}

static gboolean is_labelled(const char *in_domain, const char *name, const char *format, const char *in_disk)
{
    g_autofree char *xml = domain(in_domain, name, format, in_disk), *started = take(xml, NULL);
    assert_non_null(started);
    return strstr(started, LABEL) != NULL;
}

static void the_whole_chain_is_given(void **state)
{
    needs_root();
    run("umask 077; truncate -s 1M base; qemu-img create -q -f qcow2 -F raw -b base middle;"
        "qemu-img create -q -f qcow2 -F qcow2 -b middle top");
    assert_true(is_labelled("", "top", "qcow2", ""));
    assert_true(owner_of("top") == UID && owner_of("middle") == UID && owner_of("base") == UID);
}

/* A guest can write a qcow2 header into its raw disk. */
static void a_header_counts_only_where_libvirt_reads_it(void **state)
{
    needs_root();
    run("umask 077; truncate -s 1M other; qemu-img create -q -f qcow2 -F raw -b other inner;"
        "qemu-img create -q -f qcow2 -F raw -b inner top");
    assert_true(is_labelled("", "inner", "raw", ""));
    assert_true(is_labelled("", "inner", "qcow2", "<backingStore/>"));
    assert_true(is_labelled("", "top", "qcow2", ""));
    assert_int_equal(owner_of("other"), 0);
}

static void the_rest_is_left_to_libvirt(void **state)
{
    needs_root();
    run("truncate -s 1M disk; qemu-img create -q -f qcow2 -o data_file=data split 1M");
    assert_false(is_labelled("", "missing", "raw", ""));
    assert_false(is_labelled("", "split", "qcow2", ""));
    assert_false(is_labelled("", "disk", "vmdk", ""));
    assert_false(is_labelled("", "disk", "raw", "<readonly/>"));
    assert_false(is_labelled("<seclabel type='static' model='dac'><label>+7:+7</label></seclabel>", "disk", "raw", ""));
    run("echo 'dynamic_ownership = 0' >>qemu.conf");
    assert_false(is_labelled("", "disk", "raw", ""));
    assert_int_equal(owner_of("disk"), 0);
}

/* A read-only mount refuses the change of owner, as a server that squashes root does. */
static void a_failed_change_of_owner_is_reported(void **state)
{
    g_autoptr(GError) error = NULL;
    if (!may_mount)
        skip();
    run("mkdir ro; umask 077; truncate -s 1M ro/base; qemu-img create -q -f qcow2 -F raw -b ro/base top;"
        "mount --bind -o ro ro ro");
    g_autofree char *xml = domain("", "top", "qcow2", ""), *started = take(xml, &error);
    run("umount ro");
    assert_null(started);
    assert_non_null(strstr(error->message, "chown 54321:54321"));
    assert_true(g_str_has_suffix(error->message, "ro/base'"));
}

static void the_label_stays_out_of_definitions_and_copies(void **state)
{
    g_autofree char *old = domain("", "old", "raw", ""), *now = domain("", "new", "raw", "");
    g_autofree char *live = io_definition_owner_label(now, every_disk, NULL);
    g_autofree char *next = io_definition_follow(old, old, live, NULL);
    assert_true(strstr(live, LABEL) && strstr(next, "/new") && !strstr(next, "seclabel"));
    assert_null(io_definition_owner_label(live, every_disk, NULL));

    g_autofree char *admins = io_definition_owner_label(old, every_disk, NULL);
    g_autofree char *kept = io_definition_follow(admins, admins, live, NULL);
    assert_non_null(strstr(kept, LABEL));

    g_autoptr(MigDomain) images = mig_images_of(live);
    g_autofree char *copied = mig_images_xml(images, live);
    assert_true(copied && !strstr(copied, "seclabel"));
}

/* The children keep the environment that they were started with, so all tests share one directory. */
static int set_up(void **state)
{
    run("rm -rf ./*; chmod 755 .; printf '" CONF "' >qemu.conf");
    return 0;
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_whole_chain_is_given),
        TEST(a_header_counts_only_where_libvirt_reads_it),
        TEST(the_rest_is_left_to_libvirt),
        TEST(a_failed_change_of_owner_is_reported),
        TEST(the_label_stays_out_of_definitions_and_copies),
    };
    may_mount = unshare(CLONE_NEWNS) == 0 && mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0;
    dir = g_dir_make_tmp("hactl-owner-XXXXXX", NULL);
    g_assert(dir);
    g_autofree char *conf = g_build_filename(dir, "qemu.conf", NULL);
    g_setenv(IO_USER_QEMU_CONF_ENV, conf, TRUE);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run("rm -rf ./*");
    return g_rmdir(dir) != 0 || failed;
}
