/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The sentences of released versions are understood, and those that they search for are kept. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/util/ha_wording.h"

static const struct {
    gboolean (*read)(const char *text);
    const char *text;
    gboolean expected;
} sentences[] = {
    {ha_wording_requests_stop, "stop asked by root@node1", TRUE},            /* 99384ec */
    {ha_wording_requests_stop, "restart asked by root@node1: update", TRUE}, /* f817999 */
    {ha_wording_requests_stop, "stop requested by root@node1", TRUE},        /* 2a5494c */
    {ha_wording_requests_stop, "restart requested by root@node1", TRUE},     /* 2a5494c */
    {ha_wording_requests_stop, "start asked by root@node1", FALSE},
    {ha_wording_requests_stop, "stopped for its restart, now starting again", FALSE},
    {ha_wording_vm_down, "QEMU exited (neither host has it: the guest ended meanwhile)", TRUE},    /* 99384ec */
    {ha_wording_vm_down, "QEMU exited (the VM has stopped and is running on neither host)", TRUE}, /* 2a5494c */
    {ha_wording_vm_down, "no route (the VM is still running on the source host)", FALSE},
    {ha_wording_locates_vm, "no route (it still runs on the source)", TRUE},                /* 99384ec */
    {ha_wording_locates_vm, "no route (the VM is still running on the source host)", TRUE}, /* 2a5494c */
    {ha_wording_locates_vm, "no route", FALSE},
    {ha_wording_names_host, "rebooted itself 3 s after its migration to node2", TRUE},
    {ha_wording_names_host, "running -> paused", FALSE},
    {ha_wording_names_group, "group web deleted", TRUE},
    {ha_wording_names_user, "by root@node1", TRUE},
    {ha_wording_storage_hangs, "no answer within 5000 ms: the storage hangs", TRUE},   /* 119ca50 */
    {ha_wording_storage_hangs, "no response within 5000 ms: the storage hangs", TRUE}, /* 2a5494c */
    {ha_wording_storage_hangs, "Permission denied", FALSE},
    {ha_wording_line_starts, "to group default, is started", TRUE},      /* 99384ec */
    {ha_wording_line_starts, "to group default, will be started", TRUE}, /* 2a5494c */
    {ha_wording_line_starts, "to group default, stays stopped", FALSE},
    {ha_wording_line_starts, "will be shut down", FALSE},
    {ha_wording_line_defines, "group a to b, new definition at its next start (memory)", TRUE}, /* 99384ec */
    {ha_wording_line_defines, "group a -> b", FALSE},
    {ha_wording_line_migrating, "is being moved (queued); wait until 'hactl status' shows no move", TRUE}, /* 99384ec */
    {ha_wording_line_migrating, "is being migrated (queued); wait until 'hactl status' shows no migration", TRUE},
    {ha_wording_line_migrating, "is running, but the manifest lists it as stopped", FALSE},
    {ha_wording_no_action, "nothing to do yet, but if fencing takes minutes, run 'hactl fence check'", TRUE},
    {ha_wording_no_action, "see 'crm_mon -1'", FALSE},
    {ha_wording_advises_restart, "fix the reported cause, or allow a stop and start with --restart", TRUE},
    {ha_wording_unmigratable, "libvirt cannot migrate a VM with this setting; remove it", TRUE},
    {ha_wording_already_shutting_down, "the cluster is already shutting down", TRUE}, /* 2a5494c */
    {ha_wording_unknown_order, "job cancel: hactld there does not know this order; upgrade hactl on that host", TRUE},
};

static void released_sentences_are_understood(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(sentences); i++) {
        if (!sentences[i].read(sentences[i].text) != !sentences[i].expected)
            fail_msg("misread: %s", sentences[i].text);
        assert_false(sentences[i].read(NULL));
    }
}

static void a_partial_drain_names_whole_vms(void **state)
{
    g_autoptr(GPtrArray) vms =
        ha_wording_staying("testdb1: it has a host device: 01:00.0; detach it; Windows 10: no room");
    assert_int_equal(vms->len, 2);
    assert_string_equal(vms->pdata[0], "testdb1");
    assert_string_equal(vms->pdata[1], "Windows 10");
    assert_null(ha_wording_staying(NULL));
}

static void a_failed_login_has_a_cause(void **state)
{
    static const struct {
        const char *text;
        HaLoginCause cause;
    } rows[] = {
        {NULL, HA_LOGIN_UNKNOWN},
        {"no response within 20 s", HA_LOGIN_OTHER},
        {"cat: /etc/hactl/fence/n1: No such file or directory", HA_LOGIN_NO_FILE},
        {"its agent fence_ipmilan is not installed there", HA_LOGIN_NO_AGENT},              /* f817999 */
        {"the fence agent fence_ipmilan is not installed on that host", HA_LOGIN_NO_AGENT}, /* 2a5494c */
        {"the fence agent fence_sbd is not installed on that host", HA_LOGIN_NO_SBD_AGENT},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(ha_wording_login_cause(rows[i].text), rows[i].cause);
}

static void a_passing_block_is_recognized(void **state)
{
    static const struct {
        const char *detail, *remedy;
        HaBlock block;
        HaAwaits awaits;
    } rows[] = {
        {NULL, "wait some seconds, then type the command again", HA_BLOCK_UNKNOWN, HA_AWAITS_PACEMAKER}, /* f817999 */
        {NULL, "wait a few seconds, then run the command again", HA_BLOCK_UNKNOWN, HA_AWAITS_PACEMAKER}, /* 2a5494c */
        {"a backup job is running", NULL, HA_BLOCK_BUSY, HA_AWAITS_BACKUP},
        {"disk unavailable: its disk is on node3", NULL, HA_BLOCK_NODE_BARRED, HA_AWAITS_UNBAN},
        {"dir:/srv/vms: not probed yet", NULL, HA_BLOCK_NODE_STORAGE, HA_AWAITS_PROBE}, /* 99384ec */
        {"dir:/srv/vms: Permission denied", NULL, HA_BLOCK_NODE_STORAGE, HA_AWAITS_NOTHING},
        {NULL, NULL, HA_BLOCK_UNKNOWN, HA_AWAITS_NOTHING},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(ha_wording_block_awaits(rows[i].block, rows[i].detail, rows[i].remedy), rows[i].awaits);
}

static void an_answer_counts_the_vms_left(void **state)
{
    assert_int_equal(ha_wording_vms_left("240 changes written; VMs left: 800"), 800);
    assert_int_equal(ha_wording_vms_left("1 change written"), 0);
}

static void what_released_versions_search_for_is_kept(void **state)
{
    static const char *const rows[][2] = {
        {HA_WORDING_STOP, "stop"},
        {HA_WORDING_RESTART, "restart"},
        {HA_WORDING_STAYS, "%s: %s"},
        {HA_REBOOTED_TEXT, "rebooted itself "},
        {HA_NOTE_NOWHERE, "the VM has stopped and is running on neither host"},
        {HA_WORDING_ON_SOURCE, "the VM is still running on the source host"},
        {HA_HANG_REASON, "the storage hangs"},
        {HA_WORDING_NOT_INSTALLED, " is not installed"},
        {HA_WORDING_STARTS, "will be started"},
        {HA_WORDING_DEFINES, "new definition"},
        {HA_APPLY_MIGRATING, "is being migrated"},
        {HA_BLOCK_SOON, "wait a few seconds, then run the command again"},
        {HA_BLOCK_NOT_PROBED, "not probed yet"},
        {HA_BLOCK_NO_DISK, "disk unavailable: "},
        {HA_BLOCK_BACKUP, "a backup job is running"},
        {HA_BLOCK_UNMIGRATABLE, "libvirt cannot migrate "},
        {HA_BLOCK_OR_RESTART, ", or allow a stop and start with --restart"},
        {HA_WORDING_NO_ACTION, "nothing to do"},
        {HA_WORDING_LEFT, "; VMs left: "},
        {HA_SHUTDOWN_ALREADY, "the cluster is already shutting down"},
        {DK_COPY_UNKNOWN_ORDER, "hactld there does not know this order"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_string_equal(rows[i][0], rows[i][1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(released_sentences_are_understood),
        cmocka_unit_test(a_partial_drain_names_whole_vms),
        cmocka_unit_test(a_failed_login_has_a_cause),
        cmocka_unit_test(a_passing_block_is_recognized),
        cmocka_unit_test(an_answer_counts_the_vms_left),
        cmocka_unit_test(what_released_versions_search_for_is_kept),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
