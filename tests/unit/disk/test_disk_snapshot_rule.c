/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The record of snapshots in a definition, and the decisions about them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_mark.h"
#include "agent/disk/dk_snapshot_rule.h"
#include "agent/image/io_overlay.h"

#include <string.h>

#define DOMAIN                                                                                                         \
    "<domain><name>web</name><uuid>11111111-2222-3333-4444-555555555555</uuid><memory>65536</memory><devices>"         \
    "<disk type='file' device='disk'><driver type='qcow2'/><source file='/p/top'/><target dev='vda'/></disk>"          \
    "<graphics type='vnc' passwd='secret'/></devices></domain>"
#define DESCRIPTION "<b> & \"c\" 'd' \xc3\xa4"

/* @why: (transfer full). @part: NULL: there is to be no refusal. */
static void assert_refusal(char *why, const char *part)
{
    g_autofree char *text = why;
    if (!part != !text || (part && !strstr(text, part)))
        fail_msg("expected \"%s\", got \"%s\"", part ? part : "nothing", text ? text : "nothing");
}

static char *with_snapshot(void)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(DOMAIN);
    IoSnapshot *snapshot = io_snapshots_add(snapshots, "a");
    snapshot->description = g_strdup(DESCRIPTION);
    snapshot->created_s = 5000000000;
    snapshot->frozen = TRUE;
    snapshot->firmware_hash = g_strdup("sum");
    snapshot->firmware = g_bytes_new("\0\1\2", 3);
    io_snapshot_add_disk(snapshot, "vda", "/p/a & b", "/p/top");
    return io_snapshots_write(DOMAIN, snapshots);
}

static char *replaced(const char *xml, const char *from, const char *to)
{
    GString *text = g_string_new(xml);
    assert_int_equal(g_string_replace(text, from, to, 1), 1);
    return g_string_free(text, FALSE);
}

static void the_record_is_read_back(void **state)
{
    g_autofree char *xml = with_snapshot();
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(xml);
    const IoSnapshot *snapshot = io_snapshots_find(snapshots, "a", NULL);
    assert_string_equal(snapshot->description, DESCRIPTION);
    assert_true(snapshot->created_s == 5000000000 && snapshot->frozen && !snapshot->running);
    assert_memory_equal(g_bytes_get_data(snapshot->firmware, NULL), "\0\1\2", 3);
    assert_string_equal(io_snapshot_disk(snapshot, "vda")->image, "/p/a & b");
    g_autofree char *again = io_snapshots_write(xml, snapshots);
    assert_string_equal(again, xml);
}

static void an_unknown_state_of_the_guest_stays_unknown(void **state)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(DOMAIN);
    io_snapshots_add(snapshots, "found")->guest_unknown = TRUE;
    io_snapshots_add(snapshots, "taken")->running = TRUE;
    g_autofree char *xml = io_snapshots_write(DOMAIN, snapshots), *summary = io_snapshots_summary(xml);
    g_autoptr(IoSnapshots) told = io_snapshots_read(summary);
    const IoSnapshot *found = io_snapshots_find(told, "found", NULL), *taken = io_snapshots_find(told, "taken", NULL);
    assert_true(found->guest_unknown && found->running && !found->frozen);
    assert_true(!taken->guest_unknown && taken->running);
}

static void the_record_goes_no_further_than_it_must(void **state)
{
    g_autofree char *xml = with_snapshot(), *summary = io_snapshots_summary(xml);
    g_autofree char *clone = replaced(xml, "<uuid>1", "<uuid>9");
    g_autofree char *started = io_definition_mark(xml, strlen(xml), "hash", NULL);
    g_autoptr(IoSnapshots) told = io_snapshots_read(summary), cloned = io_snapshots_read(clone);
    assert_null(strstr(summary, "secret"));
    assert_null(io_snapshots_find(told, "a", NULL)->firmware);
    assert_non_null(io_snapshots_find(told, "a", NULL)->firmware_hash);
    assert_int_equal(cloned->list->len, 0);
    assert_null(strstr(started, IO_SNAPSHOTS_URI));
}

static gboolean is_shared(const char *path)
{
    return TRUE;
}

static void the_leader_sees_edits_that_would_lose_it(void **state)
{
    static const struct {
        const char *from, *to;
        gboolean record, tops; /* which of them changes */
    } edits[] = {{"65536", "99999", FALSE, FALSE}, {"\n      ", "\r\n", FALSE, FALSE},
        {"name=\"a\"", "name=\"b\"", TRUE, FALSE}, {"file=\"/p/top\"", "file=\"/p/a\"", FALSE, TRUE},
        {"\"qcow2\"", "\"raw\"", FALSE, TRUE}, {"</disk>", "<backingStore/></disk>", FALSE, TRUE},
        {"dev=\"vda\"", "dev=\"vdb\"", FALSE, TRUE}};
    g_autofree char *xml = with_snapshot();
    g_autoptr(HaNeeds) old = io_definition_parse(xml, strlen(xml), is_shared, NULL);
    g_autoptr(HaNeeds) none = io_definition_parse(DOMAIN, strlen(DOMAIN), is_shared, NULL);
    assert_null(none->snapshots);
    for (gsize i = 0; i < G_N_ELEMENTS(edits); i++) {
        g_autofree char *edited = replaced(xml, edits[i].from, edits[i].to);
        g_autoptr(HaNeeds) needs = io_definition_parse(edited, strlen(edited), is_shared, NULL);
        assert_int_equal(!g_str_equal(old->snapshots, needs->snapshots), edits[i].record);
        assert_int_equal(!g_str_equal(old->snapshot_tops, needs->snapshot_tops), edits[i].tops);
    }
}

static void a_snapshot_needs_no_restart(void **state)
{
    g_autofree char *xml = with_snapshot(), *started = replaced(DOMAIN, "/p/top", "/p/a");
    g_autofree char *edited = replaced(xml, "65536", "99999");
    assert_true(dk_snapshot_same_otherwise(started, xml));
    assert_false(dk_snapshot_same_otherwise(started, edited));
    assert_false(dk_snapshot_same_otherwise(started, DOMAIN));
}

static void names_and_descriptions(void **state)
{
    static const char *const bad[] = {"", "-a", "a b", "a/b", "a\n", "\xc3\xa4", "\xff"};
    for (gsize i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_refusal(dk_snapshot_check_text(bad[i], NULL), "name is not valid");
    assert_refusal(dk_snapshot_check_text("2026-12_v1.2", DESCRIPTION), NULL);
    assert_refusal(dk_snapshot_check_text("a", "two\nlines"), "description");
    assert_refusal(dk_snapshot_check_text("a", "\xef\xbf\xbf"), "description");
    g_autofree char *first = io_overlay_name("/p/web.qcow2", 1), *second = io_overlay_name(first, 0xab);
    assert_string_equal(second, "web.snap-000000ab.qcow2");
    assert_false(io_overlay_is("/p/web.qcow2"));
}

static void only_shared_qcow2_files(void **state)
{
    static const struct {
        const char *inside;
        gboolean shared;
        const char *part;
    } disks[] = {{"<driver type='qcow2'/><source file='/p/a'/>", TRUE, NULL},
        {"<driver type='qcow2'/><source file='/p/a'/>", FALSE, "not on shared storage"},
        {"<source file='/p/a'/>", TRUE, "format raw"}, {"<driver type='qcow2'/><source dev='/dev/vg/a'/>", TRUE, "LVM"},
        {"<driver type='qcow2'/><source file='/p/a'><encryption/></source>", TRUE, "encrypted"}};
    for (gsize i = 0; i < G_N_ELEMENTS(disks); i++) {
        g_autofree char *xml = g_strdup_printf("<disk type='%s'>%s<target dev='vda'/></disk>",
            strstr(disks[i].inside, "dev=") ? "block" : "file", disks[i].inside);
        g_autoptr(DkDisk) disk = dk_disk_parse(xml);
        assert_refusal(dk_snapshot_check_disk("web", disk, disks[i].shared), disks[i].part);
    }
}

static GPtrArray *chain_of(const char *words)
{
    g_auto(GStrv) paths = g_strsplit(words, " ", -1);
    g_autofree char *xml = io_snapshots_set_chain(DOMAIN, "vda", (const char *const *)paths, NULL);
    return dk_chain_of_xml(xml, "vda");
}

static void where_the_overlay_is(void **state)
{
    static const struct {
        const char *chain;
        DkOverlay where;
    } table[] = {{"/o /i", DK_OVERLAY_TOP}, {"/x /o /i /b", DK_OVERLAY_INNER}, {"/i", DK_OVERLAY_ABSENT},
        {"/x /i", DK_OVERLAY_ABSENT}, {"/o /x /i", DK_OVERLAY_LOST}, {"/o", DK_OVERLAY_LOST}, {"/x", DK_OVERLAY_LOST}};
    const IoSnapshotDisk disk = {(char *)"vda", (char *)"/i", (char *)"/o"};
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autoptr(GPtrArray) chain = chain_of(table[i].chain);
        assert_int_equal(dk_snapshot_overlay(chain, &disk), table[i].where);
    }
}

static void the_headers_must_tell_the_chain(void **state)
{
    g_autoptr(GPtrArray) used = chain_of("/a /b"), other = chain_of("/a /c"), shorter = chain_of("/a");
    g_autoptr(GPtrArray) longest = chain_of("/1 /2 /3 /4 /5 /6 /7 /8 /9 /10 /11 /12 /13 /14 /15 /16");
    assert_refusal(dk_snapshot_check_chain("vda", used, used), NULL);
    assert_refusal(dk_snapshot_check_chain("vda", used, other), "headers");
    assert_refusal(dk_snapshot_check_chain("vda", used, shorter), "headers");
    assert_refusal(dk_snapshot_check_chain("vda", longest, longest), "limit");
    ((DkLink *)used->pdata[0])->unformatted = TRUE;
    assert_refusal(dk_snapshot_check_chain("vda", used, used), "headers");
}

static void a_merge_cannot_outgrow_the_disk(void **state)
{
    const DkLink overlay = {.size_bytes = 100, .used_bytes = 30};
    assert_int_equal(dk_snapshot_merge_bytes(&overlay, &(DkLink){.size_bytes = 100, .used_bytes = 10}), 30);
    assert_int_equal(dk_snapshot_merge_bytes(&overlay, &(DkLink){.size_bytes = 100, .used_bytes = 90}), 10);
    assert_int_equal(dk_snapshot_merge_bytes(&overlay, &(DkLink){.size_bytes = 100, .used_bytes = 101}), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_record_is_read_back),
        cmocka_unit_test(an_unknown_state_of_the_guest_stays_unknown),
        cmocka_unit_test(the_record_goes_no_further_than_it_must),
        cmocka_unit_test(the_leader_sees_edits_that_would_lose_it),
        cmocka_unit_test(a_snapshot_needs_no_restart),
        cmocka_unit_test(names_and_descriptions),
        cmocka_unit_test(only_shared_qcow2_files),
        cmocka_unit_test(where_the_overlay_is),
        cmocka_unit_test(the_headers_must_tell_the_chain),
        cmocka_unit_test(a_merge_cannot_outgrow_the_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
