/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_patient.h"

#include <glib.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define DISK(attributes, driver, target)                                                                               \
    "<domain><name>a</name><devices><disk " attributes "><driver name='qemu' " driver "/><target " target              \
    "/></disk></devices></domain>"

static void a_vm_waits_for_its_disk(void **state)
{
    static const struct {
        const char *xml;
        gboolean patient;
    } cases[] = {
        {DISK("type='file' device='disk'", "type='raw'", "dev='vda' bus='virtio'"), TRUE},
        {DISK("type='network'", "", "dev='sda' bus='scsi'"), TRUE},
        {DISK("type='block'", "", "dev='vda'"), TRUE},
        {DISK("type='file'", "error_policy='report'", "dev='vda' bus='virtio'"), FALSE},
        {DISK("type='file'", "rerror_policy='ignore'", "dev='vda' bus='virtio'"), FALSE},
        {DISK("type='file' device='cdrom'", "", "dev='sda' bus='sata'"), FALSE},
        {DISK("type='file'", "", "dev='sda' bus='sd'"), FALSE},
        {DISK("type='vhostuser'", "", "dev='vda' bus='virtio'"), FALSE},
        {"<domain><name>a</name></domain>", FALSE},
        {"<domain", FALSE},
    };

    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *text = io_definition_patient(cases[i].xml);
        if ((text && strstr(text, "error_policy=\"stop\"")) != cases[i].patient)
            fail_msg("case %u: %s", i, text ? text : "unchanged");
    }
}

static void so_it_does_for_an_attached_disk(void **state)
{
    g_autofree char *disk =
        io_definition_patient_device("<disk type='file'><driver name='qemu'/><target dev='vdb' bus='virtio'/></disk>");
    g_autofree char *other = io_definition_patient_device("<controller type='scsi'/>");

    assert_non_null(strstr(disk, "error_policy=\"stop\""));
    assert_string_equal(other, "<controller type='scsi'/>");
}

static void a_reboot_is_one(void **state)
{
    static const char *const actions[] = {"destroy", "preserve", " destroy "};

    for (guint i = 0; i < G_N_ELEMENTS(actions); i++) {
        g_autofree char *xml = g_strdup_printf("<domain><on_reboot>%s</on_reboot></domain>", actions[i]);
        g_autofree char *text = io_definition_patient(xml);
        assert_non_null(text);
        assert_non_null(strstr(text, "<on_reboot>restart</on_reboot>"));
    }
    assert_null(io_definition_patient("<domain><on_reboot>restart</on_reboot></domain>"));
}

/* Definitions that an earlier hactl took as they were. */
static void blanks_are_no_part_of_a_name(void **state)
{
    g_autofree char *text = io_definition_patient("<domain><name>\n  web 1 </name><memory> 64 </memory></domain>");

    assert_non_null(strstr(text, "<name>web 1</name><memory>64</memory>"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_vm_waits_for_its_disk),
        cmocka_unit_test(so_it_does_for_an_attached_disk),
        cmocka_unit_test(a_reboot_is_one),
        cmocka_unit_test(blanks_are_no_part_of_a_name),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
