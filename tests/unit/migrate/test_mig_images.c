/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks that can't go along: the check, the plans and the move itself refuse the same ones, in the same words. */
#include "agent/migrate/mig_images.h"

#include "agent/core/plan/ha_compat.h"
#include "agent/definition/io_definition.h"
#include "agent/migrate/mig_moved.h"
#include "agent/mount/io_mount.h"
#include "tests/unit/support/plan_fixture.h"

#define DISK(target, inner) "<disk type='file' device='disk'><target dev='" target "'/>" inner "</disk>"
#define SOURCE "<source file='/tmp/a.img'/>"
#define BASE "<backingStore type='file'><format type='raw'/><source file='/tmp/base.img'/></backingStore>"
#define QED "<driver type='qed'/>"
#define QCOW2 "<driver type='qcow2'/>"

#define ENCRYPTED "disk vda is encrypted and cannot be copied live; copy it while the VM is off"
#define OTHER_FORMAT(target)                                                                                           \
    "disk " target " has format qed, but only raw and qcow2 can be copied; convert it with "                           \
    "'qemu-img convert' while the VM is off"
#define BASED                                                                                                          \
    "the VM's definition names a backing image for disk vda, but the copy has none; remove the disk's <backingStore> " \
    "with 'hactl vm edit'"

typedef struct {
    const char *running, *next; /* disks; next NULL: the same */
    const char *against;        /* NULL: they go along */
} Row;

static const Row rows[] = {
    {DISK("vda", SOURCE), NULL, NULL},
    {DISK("vda", QCOW2 SOURCE "<backingStore/>"), NULL, NULL},
    {DISK("vda", SOURCE "<encryption format='luks'/>"), NULL, ENCRYPTED},
    {DISK("vda", "<source file='/tmp/a.img'><encryption format='luks'/></source>"), NULL, ENCRYPTED},
    {DISK("vda", QED SOURCE), NULL, OTHER_FORMAT("vda")},
    {DISK("vda", SOURCE) DISK("vdb", QED "<source file='/tmp/b.img'/>"), NULL, OTHER_FORMAT("vdb")},
    {DISK("vda", SOURCE) DISK("vdb", QED "<source file='/tmp/b.img'/><readonly/>"), NULL, NULL},
    {DISK("vda", QCOW2 SOURCE BASE), NULL, BASED},
    /* a changed definition waits for the next start */
    {DISK("vda", QCOW2 SOURCE BASE), DISK("vda", QCOW2 SOURCE), NULL},
    {DISK("vda", QCOW2 SOURCE), DISK("vda", QCOW2 SOURCE BASE), BASED},
    {DISK("vda", QED SOURCE), DISK("vda", QCOW2 SOURCE), OTHER_FORMAT("vda")},
    {DISK("vda", QCOW2 SOURCE), DISK("vda", QED SOURCE), NULL},
};

static char *xml_of(const char *disks)
{
    return g_strdup_printf("<domain type='kvm'><name>vm1</name><uuid>0b9a1c52-6f0e-4d55-9d0c-1f6f3f2a7c11</uuid>"
                           "<memory unit='MiB'>512</memory><vcpu>1</vcpu><os><type>hvm</type></os>"
                           "<devices>%s</devices></domain>",
        disks);
}

/* Makes it known to @view, as a definition that asks nothing else of a host. Returns: (transfer full) its hash. */
static char *define(HaView *view, const char *disks)
{
    g_autofree char *xml = xml_of(disks);
    HaNeeds *needs = io_definition_parse(xml, strlen(xml), io_mount_is_shared, NULL);
    assert_non_null(needs);
    g_ptr_array_set_size(needs->storage, 0);
    char *hash = g_strdup(needs->hash);
    ha_view_put_needs(view, needs);
    return hash;
}

static HaView *cluster_of(const Row *row)
{
    HaView *view = fixture_new(2);
    HaConfigVm *vm = fixture_add(view, "vm1", "node1", 512);
    HaReportVm *report = (HaReportVm *)ha_view_where(view, "vm1").report;
    g_free(report->definition);
    report->definition = define(view, row->running);
    g_free(vm->definition);
    vm->definition = row->next ? define(view, row->next) : g_strdup(report->definition);
    return view;
}

static void assert_said(const Row *row, HaBlock block, const char *reason, const char *remedy)
{
    assert_int_equal(block, row->against ? HA_BLOCK_LOCAL_DISK : HA_BLOCK_NONE);
    if (!row->against)
        return;
    g_autofree char *said = g_strdup_printf("%s; %s", reason, remedy);
    g_autofree char *wanted = g_strdup_printf("%s: %s", ha_block_text(block, NULL), row->against);
    assert_string_equal(said, wanted);
    assert_string_equal(remedy, strstr(row->against, "; ") + 2);
}

static void the_move_refuses(void **state G_GNUC_UNUSED)
{
    for (const Row *row = rows; row < rows + G_N_ELEMENTS(rows); row++) {
        g_autofree char *running = xml_of(row->running);
        g_autofree char *next = xml_of(row->next ? row->next : row->running);
        g_autoptr(MigDomain) domain = mig_images_of(running);
        g_autofree char *against = mig_images_against(domain, next);
        assert_string_equal(against ? against : "", row->against ? row->against : "");
    }
}

static void the_check_says_so_before(void **state G_GNUC_UNUSED)
{
    HaLimits with_disks = limits;
    with_disks.copies = TRUE;
    for (const Row *row = rows; row < rows + G_N_ELEMENTS(rows); row++) {
        g_autoptr(HaView) view = cluster_of(row);
        g_autoptr(HaCompat) compat = ha_compat_new(view, &with_disks, "vm1", "node2");
        assert_int_equal(compat->cases->len, row->against ? 1 : 0);
        const HaCompatCase *one = row->against ? compat->cases->pdata[0] : NULL;
        if (one)
            assert_said(row, one->block, one->reason, one->remedy);
    }
}

static void and_so_do_the_plans(void **state G_GNUC_UNUSED)
{
    HaLimits with_disks = limits;
    with_disks.copies = TRUE;
    for (const Row *row = rows; row < rows + G_N_ELEMENTS(rows); row++) {
        g_autoptr(HaView) view = cluster_of(row);
        g_autoptr(HaPlan) one = ha_plan_migrate(view, &with_disks, "vm1", "node2", NULL);
        g_autoptr(HaPlan) drain = ha_plan_drain(view, &with_disks, "node1", NULL, NULL);
        assert_said(row, at(one, 0)->block, at(one, 0)->detail, at(one, 0)->remedy);
        assert_said(row, at(drain, 0)->block, at(drain, 0)->detail, at(drain, 0)->remedy);
    }
}

static void a_copy_gets_the_layout_and_mode_but_not_the_owner(void **state G_GNUC_UNUSED)
{
    g_autofree char *layout = mig_images_layout(
        "<volume><target><path>/a</path><format type='qcow2'/><permissions><mode>0640</mode><owner>64055</owner>"
        "</permissions><clusterSize "
        "unit='B'>131072</clusterSize><features><extended_l2/></features></target></volume>");
    assert_string_equal(layout, "<clusterSize unit=\"B\">131072</clusterSize><features><extended_l2/></features>"
                                "<permissions><mode>0640</mode></permissions>");
}

static void old_images_elsewhere_are_renamed_only_by_ssh(void **state G_GNUC_UNUSED)
{
    g_auto(GStrv) command =
        mig_moved_ssh_command("qemu+ssh://admin@[fd00::3]:2222/system?keyfile=/k%201&no_verify=1", "/a b's", "/c;d");
    g_autofree char *text = g_strjoinv("|", command);
    assert_string_equal(text, "ssh|-o|BatchMode=yes|-o|StrictHostKeyChecking=no|-i|/k 1|-p|2222|-l|admin|--|"
                              "fd00::3|test ! -e '/c;d' && mv -n -- '/a b'\\''s' '/c;d'");
    assert_null(mig_moved_ssh_command("qemu+tls://other/system", "/a", "/b"));
    assert_null(mig_moved_ssh_command("qemu+ssh:///system", "/a", "/b"));
    assert_null(mig_moved_ssh_command("qemu+ssh://other/system?command=/bin/other-ssh", "/a", "/b"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_move_refuses),
        cmocka_unit_test(a_copy_gets_the_layout_and_mode_but_not_the_owner),
        cmocka_unit_test(old_images_elsewhere_are_renamed_only_by_ssh),
        cmocka_unit_test(the_check_says_so_before),
        cmocka_unit_test(and_so_do_the_plans),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
