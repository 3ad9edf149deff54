/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which disks a backup takes, and what becomes of the definition in a restore. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/ops/backup/cli_backup_domain.h"

#include <string.h>

#define UUID "0b0a6f0e-3c1d-4c59-8a55-6f1f6a2f7a01"
#define NEW_UUID "0b0a6f0e-3c1d-4c59-8a55-6f1f6a2f7a02"
#define DISK(device, target, format, more)                                                                             \
    "<disk type='file' device='" device "'><driver type='" format "'/><source file='/old/" target                      \
    "'/><target dev='" target "'/>" more "</disk>"
#define QCOW2(target, more) DISK("disk", target, "qcow2", more)
#define DOMAIN(head, devices)                                                                                          \
    "<domain><name>web1</name><uuid>" UUID "</uuid>" head "<devices>" devices "</devices></domain>"

static void every_disk_that_is_written_is_saved_or_refused(void **state)
{
    static const struct {
        const char *xml, *targets; /* or a part of the error */
        gboolean streams;
    } rows[] = {
        {DOMAIN("", QCOW2("vdb", "") QCOW2("vda", "") DISK("cdrom", "sda", "raw", "")), "vda vdb", TRUE},
        {DOMAIN("", QCOW2("vda", "") DISK("disk", "vdb", "raw", "")), "vda vdb"},
        {DOMAIN("", QCOW2("vda", "") QCOW2("vdb", "<readonly/>")), "vda"},
        {DOMAIN("", "<disk type='block'><driver type='qcow2'/><source dev='/dev/a'/><target dev='vda'/></disk>"),
            "vda"},
        {DOMAIN("", QCOW2("vda", "") QCOW2("vdb", "<shareable/>")), "vdb is shared"},
        {DOMAIN("", QCOW2("vda", "<encryption/>")), "vda is encrypted"},
        {DOMAIN("", DISK("lun", "sda", "raw", "")), "sda is a LUN"},
        {DOMAIN("", DISK("cdrom", "sda", "raw", "")), "no disk"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        gboolean streams = FALSE;
        g_auto(GStrv) targets = cli_backup_domain_disks(rows[i].xml, &streams, &error);
        g_autofree char *text = targets ? g_strjoinv(" ", targets) : NULL;
        if ((text ? !g_str_equal(text, rows[i].targets) : !strstr(error->message, rows[i].targets)) ||
            streams != rows[i].streams)
            fail_msg("row %zu: %s", i, text ? text : error->message);
    }
}

static void a_record_is_read_back_unless_it_is_damaged(void **state)
{
    g_autoptr(GBytes) content = g_bytes_new_static("a\0b", 3);
    g_autoptr(HaFirmware) saved = ha_firmware_new(UUID, 7, "node1", "hash", content), read = NULL, none = NULL;
    g_autofree char *record = cli_backup_domain_record(DOMAIN("\n<title>a\\b;</title>\n", ""), saved);
    g_autoptr(xmlDoc) doc = cli_backup_domain_read(record, &read, NULL);
    g_autoptr(xmlDoc) bare = cli_backup_domain_read(DOMAIN("", ""), &none, NULL);

    assert_true(doc && bare && !none);
    assert_true(g_bytes_equal(read->content, content) && g_str_equal(read->hash, "hash"));
    *strstr(record, "web1") = 'x';
    assert_null(cli_backup_domain_read(record, &none, NULL));
    assert_null(cli_backup_domain_read("", &none, NULL));
}

static gboolean nothing_exists(const char *path)
{
    return FALSE;
}

static char *restored(const char *uuid)
{
    static const char xml[] =
        DOMAIN("<metadata><s:snapshots xmlns:s='urn:hactl:snapshots:1'/><v:volumes xmlns:v='urn:hactl:volumes:1'/>"
               "<o:theirs xmlns:o='urn:other'/></metadata><os><nvram template='/t'>/nvram/web1_VARS.fd</nvram></os>",
            QCOW2("vda", "<backingStore><source file='/old/base'/></backingStore><boot order='1'/><serial>s1</serial>")
                DISK("cdrom", "sda", "raw", "") "<interface><mac address='52:54:00:00:00:01'/></interface>");
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);

    cli_backup_domain_put_disk(
        doc, "vda", "<disk type='block'><driver type='raw' cache='none'/><source dev='/dev/new'/></disk>");
    g_autoptr(GPtrArray) missing = cli_backup_domain_eject(doc, nothing_exists);
    assert_int_equal(missing->len, 1);
    cli_backup_domain_renew(doc, uuid ? "a&b" : "web1", uuid);
    return io_xml_dump(io_xml_root(doc));
}

static void nothing_of_the_old_storage_is_left(void **state)
{
    static const char *const kept[] = {"<disk type=\"block\"", "type=\"raw\" cache=\"none\"", "/dev/new", "<boot ",
        "<serial>", "theirs", UUID, "52:54", "web1_VARS"};
    g_autofree char *xml = restored(NULL);

    for (gsize i = 0; i < G_N_ELEMENTS(kept); i++)
        if (!strstr(xml, kept[i]))
            fail_msg("no %s in %s", kept[i], xml);
    assert_true(!strstr(xml, "/old/") && !strstr(xml, "urn:hactl"));
}

static void a_copy_is_another_vm(void **state)
{
    g_autofree char *xml = restored(NEW_UUID);

    assert_true(strstr(xml, NEW_UUID) && strstr(xml, "<name>a&amp;b<") && strstr(xml, "template=\"/t\""));
    assert_true(!strstr(xml, UUID) && !strstr(xml, "52:54") && !strstr(xml, "web1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_disk_that_is_written_is_saved_or_refused),
        cmocka_unit_test(a_record_is_read_back_unless_it_is_damaged),
        cmocka_unit_test(nothing_of_the_old_storage_is_left),
        cmocka_unit_test(a_copy_is_another_vm),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
