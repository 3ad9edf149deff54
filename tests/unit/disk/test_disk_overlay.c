/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What snapshots need on a real host: a commit gets past AppArmor, and an outdated definition does not ruin an overlay.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/definition/io_overlay.h"
#include "agent/disk/dk_apparmor.h"

static void shell(const char *directory, const char *script)
{
    const char *argv[] = {"sh", "-ec", "cd \"$0\" && eval \"$1\"", directory, script, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, 10 * IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s: %s", script, run->error);
}

static int make_directory(void **state)
{
    *state = g_dir_make_tmp("overlay-XXXXXX", NULL);
    return *state ? 0 : -1;
}

static int remove_directory(void **state)
{
    shell(*state, "rm -r \"$0\"");
    g_free(*state);
    return 0;
}

static void only_the_rule_for_that_image_is_removed(void **state)
{
    const char *directory = *state;
    g_autofree char *link = g_build_filename(directory, "link", "a.qcow2", NULL);
    assert_true(dk_apparmor_undeny(directory, "1", link, NULL));
    shell(directory, "mkdir real; ln -s real link; touch real/a.qcow2; test ! -e libvirt-1.files\n"
                     "printf '  \"%s\" rk,\\n  deny \"/srv/golden\" w,\\n' \"$(pwd -P)/real/a.qcow2\" >wanted\n"
                     "{ printf '  deny \"%s\" w,\\n' \"$(pwd -P)/real/a.qcow2\"; cat wanted; } >libvirt-1.files");
    assert_true(dk_apparmor_undeny(directory, "1", link, NULL));
    shell(directory, "cmp wanted libvirt-1.files");
}

static char *unknown(const char *directory, const char *top, const char *more)
{
    g_autofree char *xml = g_strdup_printf("<domain>%s<devices><disk type='file'><driver type='qcow2'/>"
                                           "<source file='%s/%s'/></disk></devices></domain>",
        more, directory, top);
    g_autofree char *path = io_overlay_unknown(xml);
    return path ? g_path_get_basename(path) : NULL;
}

#define FIRST "vm.snap-00000001.qcow2"
#define SECOND "vm.snap-00000002.qcow2"

static void a_definition_from_before_a_snapshot_is_found_out(void **state)
{
    const char *directory = *state;
    shell(directory,
        "qemu-img create -q -f qcow2 vm.qcow2 1G; qemu-img create -q -f qcow2 -F qcow2 -b \"$0/vm.qcow2\" " FIRST);
    assert_null(unknown(directory, "vm.qcow2", ""));
    shell(directory, "head -c 2M /dev/urandom >data; qemu-img convert -n -f raw -O qcow2 data " FIRST "\n"
                     "qemu-img create -q -f qcow2 -F qcow2 -b \"$0/" FIRST "\" " SECOND);
    g_autofree char *found = unknown(directory, "vm.qcow2", "");
    assert_string_equal(found, FIRST);
    assert_null(unknown(directory, FIRST, ""));
    assert_null(unknown(directory, SECOND, ""));                                   /* the first is below it */
    assert_null(unknown(directory, "vm.qcow2", "<metadata>" FIRST "</metadata>")); /* it is being deleted */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_the_rule_for_that_image_is_removed, make_directory, remove_directory),
        cmocka_unit_test_setup_teardown(
            a_definition_from_before_a_snapshot_is_found_out, make_directory, remove_directory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
