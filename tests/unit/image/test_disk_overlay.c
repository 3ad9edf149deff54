/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What snapshots need on a real host: a commit gets past AppArmor, and an outdated definition does not ruin an overlay.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/image/io_lineage.h"
#include "agent/image/io_apparmor.h"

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
    assert_true(io_apparmor_undeny(directory, "1", link, NULL));
    shell(directory, "mkdir real; ln -s real link; touch real/a.qcow2; test ! -e libvirt-1.files\n"
                     "printf '  \"%s\" rk,\\n  deny \"/srv/golden\" w,\\n' \"$(pwd -P)/real/a.qcow2\" >wanted\n"
                     "{ printf '  deny \"%s\" w,\\n' \"$(pwd -P)/real/a.qcow2\"; cat wanted; } >libvirt-1.files");
    assert_true(io_apparmor_undeny(directory, "1", link, NULL));
    shell(directory, "grep -v '^#' libvirt-1.files | cmp wanted -");
}

static void a_template_keeps_its_rule_when_the_snapshots_lose_theirs(void **state)
{
    shell(*state, "printf '  \"/p/vm.snap-00000002.qcow2\" rwk,\\n  \"/p/gold.snap-00000001.qcow2\" rk,\\n' >wanted\n"
                  "printf '  deny \"%s\" w,\\n' /p/gold.snap-00000001.qcow2 /p/gold.qcow2 /q/vm.qcow2 >>wanted\n"
                  "{ cat wanted; printf '  deny \"/p/vm%s.qcow2\" w,\\n' .snap-00000001 ''; } >libvirt-1.files");
    assert_true(io_apparmor_undeny_snapshots(*state, "1", NULL));
    shell(*state, "grep -v '^#' libvirt-1.files | cmp wanted -");
}

static char *domain(const char *directory, const char *top, const char *more)
{
    GString *xml = g_string_new(NULL);
    g_string_printf(xml,
        "<domain><devices><disk type='file'><driver type='qcow2'/><source file='@/%s'><seclabel/></source>"
        "<target dev='vda'/>%s</disk></devices></domain>",
        top, more);
    g_string_replace(xml, "@", directory, 0);
    return g_string_free(xml, FALSE);
}

#define BASE "vm.qcow2"
#define FIRST "vm.snap-00000001.qcow2"
#define SECOND "vm.snap-00000002.qcow2"
#define FRESH "find . -mindepth 1 -delete; qemu-img create -q -f qcow2 " BASE " 1G; touch -d -1hour " BASE "; "
#define ON(below, name) "qemu-img create -q -f qcow2 -F qcow2 -b " below " " name "; "
#define WRITE(name) "qemu-io -c 'write -q 900M 512' " name "; "
#define MARK(name, word) "touch ." name ".hactl-" word "; "
#define USED(below, name) ON(below, name) MARK(name, "current") WRITE(name)

static void the_newest_image_is_found(void **state)
{
    static const struct {
        const char *script, *top;
        HaLineageState state;
        const char *image; /* nullable: any */
    } rows[] = {
        {ON(BASE, "-o cluster_size=2M " FIRST), BASE, HA_LINEAGE_CURRENT, BASE},
        {ON(BASE, "-o cluster_size=512 " FIRST) "touch " SECOND, BASE, HA_LINEAGE_CURRENT, BASE},
        {ON(BASE, FIRST) MARK(FIRST, "current"), BASE, HA_LINEAGE_CURRENT, FIRST},
        {USED(BASE, FIRST), BASE, HA_LINEAGE_OLDER, FIRST},
        {"ln -s . again; " USED("again/" BASE, FIRST), BASE, HA_LINEAGE_OLDER, FIRST},
        {USED(BASE, FIRST) ON(FIRST, SECOND) MARK(SECOND, "current"), BASE, HA_LINEAGE_OLDER, SECOND},
        {USED(BASE, FIRST) USED(FIRST, SECOND), SECOND, HA_LINEAGE_CURRENT, SECOND},
        {ON(BASE, FIRST) WRITE(FIRST), BASE, HA_LINEAGE_DOUBTFUL, FIRST},
        {USED(BASE, FIRST) "touch -d 1hour " BASE, BASE, HA_LINEAGE_DOUBTFUL, FIRST},
        {USED(BASE, FIRST) USED(BASE, SECOND), BASE, HA_LINEAGE_DOUBTFUL, NULL},
        {ON(BASE, FIRST) WRITE(FIRST) MARK(FIRST, "outdated"), BASE, HA_LINEAGE_CURRENT, BASE},
        {ON(BASE, FIRST) WRITE(FIRST) MARK(FIRST, "outdated"), FIRST, HA_LINEAGE_OLDER, BASE},
        {USED(BASE, "clone.snap-00000001.qcow2"), BASE, HA_LINEAGE_CURRENT, BASE},
        {USED(BASE, FIRST) "rm " BASE, FIRST, HA_LINEAGE_BROKEN, BASE},
        {ON(SECOND, "-u " FIRST " 1G") ON(FIRST, "-u " SECOND " 1G"), FIRST, HA_LINEAGE_CURRENT, FIRST},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        shell(*state, FRESH);
        shell(*state, rows[i].script);
        g_autofree char *xml = domain(*state, rows[i].top, "");
        g_autoptr(IoLineage) lineage = io_lineage_read(xml);
        HaLineageVerdict verdict = ha_lineage_judge(&lineage->model, lineage->model.disks->pdata[0]);
        g_autofree char *refusal = ha_lineage_refusal(&lineage->model, "vm");
        if (verdict.state != rows[i].state || (rows[i].image && !g_str_has_suffix(verdict.image->path, rows[i].image)))
            fail_msg("row %zu: state %d of %s", i, verdict.state, verdict.image->path);
        assert_true(!refusal || io_lineage_has_strays(xml, xml));
    }
}

static void libvirt_gets_the_whole_chain(void **state)
{
    static const struct {
        const char *script, *listed;
        guint added;
    } rows[] = {
        {ON(BASE, FIRST) ON(FIRST, SECOND), "", 2},
        {ON(BASE, FIRST) ON(FIRST, SECOND), "<backingStore/>", 0},
        {ON(BASE, FIRST) ON(BASE, SECOND),
            "<backingStore type='file'><format type='qcow2'/><source file='@/" FIRST "'/></backingStore>", 1},
        {ON(BASE, "guest.raw") ON("guest.raw", "-F raw " SECOND), "", 1},
        {ON(BASE, "-o data_file=data " FIRST) ON(FIRST, SECOND), "", 0},
        {ON(BASE, FIRST) ON(FIRST, SECOND) "rm " BASE, "", 0},
        {ON(SECOND, "-u " FIRST " 1G") ON(FIRST, "-u " SECOND " 1G"), "", 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        shell(*state, FRESH);
        shell(*state, rows[i].script);
        g_autofree char *xml = domain(*state, SECOND, rows[i].listed);
        g_autoptr(IoLineage) lineage = io_lineage_read(xml);
        g_autofree char *whole = io_lineage_spell_out(lineage, xml);
        g_auto(GStrv) labelled = g_strsplit(whole, "<seclabel/>", -1);
        if (g_strv_length(labelled) != rows[i].added + 2)
            fail_msg("row %zu: %s", i, whole);
    }
}

static void one_export_under_two_mounts_is_one_place(void **state)
{
    HaImage one = {.name = (char *)"a", .device = 1, .inode = 7, .shared = TRUE}, other = one;
    other.device = 2;
    assert_true(ha_image_same(&one, &other));
    other.name = (char *)"b";
    assert_false(ha_image_same(&one, &other));
    other.name = one.name;
    other.shared = FALSE;
    assert_false(ha_image_same(&one, &other));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_the_rule_for_that_image_is_removed, make_directory, remove_directory),
        cmocka_unit_test_setup_teardown(
            a_template_keeps_its_rule_when_the_snapshots_lose_theirs, make_directory, remove_directory),
        cmocka_unit_test_setup_teardown(the_newest_image_is_found, make_directory, remove_directory),
        cmocka_unit_test_setup_teardown(libvirt_gets_the_whole_chain, make_directory, remove_directory),
        cmocka_unit_test(one_export_under_two_mounts_is_one_place),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
