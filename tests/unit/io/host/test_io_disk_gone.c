/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Images that are deleted, renamed or replaced while somebody has them open: this process stands for QEMU. */
#include "agent/io/host/io_disk_gone.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include <fcntl.h>
#include <unistd.h>

#include "tests/unit/support/tree.h"

#define FDS "/proc/self/fd"

static void expect(const char *xml, const char *part)
{
    g_autofree char *text = io_disk_gone_text(xml, FDS);
    if (!text != !part || (text && !strstr(text, part)))
        fail_msg("%s", text ? text : "all is there");
}

static void an_image_that_is_no_longer_there(void **state G_GNUC_UNUSED)
{
    /* where this process has nothing else open */
    g_autofree char *dir = g_mkdtemp(g_strdup("/dev/shm/hactl-gone-XXXXXX"));
    g_autofree char *top = g_build_filename(dir, "web.img", NULL), *base = g_build_filename(dir, "golden.img", NULL);
    g_autofree char *old = g_build_filename(dir, "old.img", NULL), *iso = g_build_filename(dir, "none.iso", NULL);
    g_autofree char *xml = g_strdup_printf(
        "<domain><name>web 1</name><devices><disk type='file' device='cdrom'><source file='%s'/></disk>"
        "<disk type='block' device='disk'><source dev='/dev/none'/><target dev='vdb'/></disk>"
        "<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='%s'/><backingStore "
        "type='file'>"
        "<source file='%s'/><backingStore/></backingStore><target dev='vda'/></disk></devices></domain>",
        iso, top, base);
    assert_true(g_file_set_contents(top, "a", -1, NULL) && g_file_set_contents(base, "b", -1, NULL));
    int top_fd = open(top, O_RDWR | O_CLOEXEC), base_fd = open(base, O_RDONLY | O_CLOEXEC);
    assert_true(top_fd >= 0 && base_fd >= 0);

    g_autofree char *back = g_strdup_printf("mv --backup=numbered %s %s", old, top),
                    *fetch = g_strdup_printf("/proc/$!/fd/0 %s", top);
    g_autofree char *copy = g_strdup_printf("cp --backup=numbered --sparse=always /proc/self/fd/%d %s", base_fd, base);
    expect(xml, NULL);
    assert_int_equal(g_rename(top, old), 0);
    expect(xml, "web.img was deleted or renamed while the VM was running; ");
    expect(xml, back);
    assert_true(g_file_set_contents(top, "another", -1, NULL));
    expect(xml, "web.img was replaced by another file");
    expect(xml, back);
    assert_int_equal(g_unlink(old), 0);
    assert_int_equal(g_unlink(top), 0);
    assert_true(g_file_set_contents(top, "a", -1, NULL));
    expect(xml, "web.img was replaced by another file");
    assert_int_equal(g_unlink(top), 0);
    close(top_fd);
    assert_true(g_file_set_contents(top, "a", -1, NULL));
    top_fd = open(top, O_RDWR | O_CLOEXEC);
    assert_int_equal(g_unlink(top), 0);
    expect(xml, "hactl vm stop \"web 1\"");
    expect(xml, fetch);
    close(top_fd);
    assert_true(g_file_set_contents(top, "a", -1, NULL));
    top_fd = open(top, O_RDWR | O_CLOEXEC);
    expect(xml, NULL);
    assert_int_equal(g_unlink(base), 0);
    expect(xml, "backing image ");
    expect(xml, copy);
    close(top_fd);
    close(base_fd);
    remove_tree(dir);
}

/* The open file stands for one on a detached mount, whose path lacks the mount point. */
static void an_image_on_storage_that_was_unmounted(void **state G_GNUC_UNUSED)
{
    g_autofree char *dir = g_mkdtemp(g_strdup("/dev/shm/hactl-gone-XXXXXX")), *mount = g_dir_make_tmp(NULL, NULL);
    g_autofree char *held = g_build_filename(dir, "web.img", NULL), *path = g_strconcat(mount, held, NULL);
    g_autofree char *remount = g_strdup_printf("'mount %s'", mount), *home = g_path_get_dirname(path);
    g_autofree char *xml =
        g_strdup_printf("<domain><name>web</name><devices><disk><source file='%s'/></disk></devices></domain>", path);
    int fd = open(held, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

    expect(xml, remount);
    assert_true(g_mkdir_with_parents(home, 0700) == 0 && g_file_set_contents(path, "a", -1, NULL));
    expect(xml, "the same storage is mounted there now, then run 'hactl vm restart web'");
    close(fd);
    remove_tree(dir);
    remove_tree(mount);
}

/* In place of libvirt's: a paused domain whose disk exists, and is not open in this process. */
static int paused_for;

int virDomainGetState(virDomainPtr domain G_GNUC_UNUSED, int *state, int *reason, unsigned flags G_GNUC_UNUSED)
{
    *state = VIR_DOMAIN_PAUSED;
    *reason = paused_for;
    return 0;
}

char *virDomainGetXMLDesc(virDomainPtr domain G_GNUC_UNUSED, unsigned flags G_GNUC_UNUSED)
{
    return strdup("<domain><name>web</name><devices><disk type='file' device='disk'><source file='/proc/self/exe'/>"
                  "</disk></devices></domain>");
}

static void a_starting_vm_has_not_opened_its_images_yet(void **state G_GNUC_UNUSED)
{
    paused_for = VIR_DOMAIN_PAUSED_STARTING_UP;
    assert_null(io_disk_gone_domain(NULL, FDS));
    paused_for = VIR_DOMAIN_PAUSED_MIGRATION;
    assert_null(io_disk_gone_domain(NULL, FDS));
    paused_for = VIR_DOMAIN_PAUSED_USER;
    g_autofree char *text = io_disk_gone_domain(NULL, FDS);
    assert_non_null(text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_image_that_is_no_longer_there),
        cmocka_unit_test(an_image_on_storage_that_was_unmounted),
        cmocka_unit_test(a_starting_vm_has_not_opened_its_images_yet),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
