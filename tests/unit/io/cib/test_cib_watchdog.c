/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watchdog fencing in the CIB: what is written, and what hactl concludes from a CIB and the hosts' reports. */
#include "agent/base/io_run.h"
#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/fencing/ha_power.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ha_fence.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/cib/io_cib_watchdog.h"
#include "agent/io/cib/io_fence_log.h"
#include "agent/local/io_cib_xml.h"
#include "tests/unit/support/core_fixture.h"

#include <string.h>

#define PAIR(name, value) "<nvpair id='p-" name "' name='" name "' value='" value "'/>"
#define DEVICE(id, agent, host, more)                                                                                  \
    "<primitive id='" id "' class='stonith' type='" agent "'><instance_attributes id='" id "-i'><nvpair id='" id       \
    "-h' name='pcmk_host_list' value='" host "'/>" more "</instance_attributes></primitive>"
#define BMC(id, host) DEVICE(id, "fence_ipmilan", host, "")
#define PDU DEVICE("pdu", "fence_apc", "node1,node2", "")
#define SBD(more) DEVICE("disk", "fence_sbd", "node1,node2,node3", more)
#define LEVELS(levels) "<fencing-topology>" levels "</fencing-topology>"
#define LEVEL(id, target, index, devices)                                                                              \
    "<fencing-level id='" id "' " target " index='" index "' devices='" devices "'/>"
#define WAIT(value) PAIR("have-watchdog", "true") PAIR("stonith-watchdog-timeout", value)
#define ONLINE(n)                                                                                                      \
    "<node_state id='" n "' uname='node" n "' in_ccm='true' crmd='online' join='member' expected='member'/>"
#define SKIP IO_CIB_WATCHDOG_SKIP
#define DISK "/dev/disk/by-id/wwn-1"

static const HaRing recommended = {.token_ms = 1500, .consensus_ms = 1800};

static xmlDoc *cib_of(const char *properties, const char *resources, const char *rest)
{
    g_autofree char *text = g_strdup_printf(
        "<cib validate-with='pacemaker-3.8' have-quorum='1' epoch='1' admin_epoch='0' num_updates='0'><configuration>"
        "<crm_config><cluster_property_set id='cib-bootstrap-options'>%s</cluster_property_set></crm_config><nodes>"
        "<node id='1' uname='node1'/><node id='2' uname='node2'/><node id='3' uname='node3'/></nodes>"
        "<resources>%s</resources><constraints/>%s</configuration><status>" ONLINE("1") ONLINE("2")
            ONLINE("3") "</status></cib>",
        properties, resources, rest);
    xmlDoc *doc = io_xml_parse_whole(text);
    assert_non_null(doc);
    return doc;
}

static HaView *view_of(xmlDoc *cib, const HaSbd *sbd)
{
    HaView *view = fixture_new(3);
    HaConfig *config = io_cib_decode(io_xml_root(cib), NULL);
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        ha_sbd_fill(sbd, fixture_report(view, node->node)->facts);
        ha_facts_sort(fixture_report(view, node->node)->facts);
    }
    ha_view_put_config(view, config);
    return view;
}

static HaSbd running(guint32 timeout_s, const char *disk)
{
    return (HaSbd){recommended, TRUE, TRUE, timeout_s, disk, "iTCO_wdt"};
}

static void assert_power(xmlDoc *cib, HaSbd sbd, const char *node, const char *word, guint32 recovery_s)
{
    g_autoptr(HaView) view = view_of(cib, &sbd);
    HaPower power = ha_power_recovery(view, node);
    assert_string_equal(ha_power_word(power.way), word);
    assert_int_equal(power.recovery_s, recovery_s);
    if (recovery_s) {
        g_autofree char *text = ha_power_text(power);
        g_autofree char *pattern = g_strdup_printf("VMs begin to start * within %u s *overloaded", recovery_s);
        assert_true(g_pattern_match_simple(pattern, text));
    }
}

static void assert_levels(xmlDoc *cib, const char *node, const char *expected)
{
    g_autoptr(HaConfig) config = io_cib_decode(io_xml_root(cib), NULL);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < config->fence_levels->len; i++) {
        const HaFenceLevel *level = config->fence_levels->pdata[i];
        for (guint j = 0; g_str_equal(level->node, node) && j < level->devices->len; j++)
            g_string_append_printf(text, "%u:%s ", level->index, (const char *)level->devices->pdata[j]);
    }
    assert_string_equal(g_strchomp(text->str), expected);
}

/* By Pacemaker's own schema and scheduler. */
static void assert_valid(xmlDoc *cib)
{
    g_autofree char *text = io_xml_dump(io_xml_root(cib));
    g_autoptr(IoRun) run = io_run((const char *const[]){"crm_verify", "-V", "--xml-pipe", NULL}, text, IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s%s", run->err, text);
}

static void enable(xmlDoc *cib, const char *disk)
{
    guint32 timeout_s = ha_sbd_timeout_recommended(&recommended, disk != NULL);
    const IoCibWatchdog wanted = {.times = ha_sbd_times(&recommended, disk != NULL, timeout_s), .disk = disk};
    assert_true(io_cib_watchdog_set(io_xml_root(cib), &wanted, NULL));
    assert_valid(cib);
}

static const char *property(xmlDoc *cib, const char *name)
{
    return io_xml_property(io_xml_path(io_xml_root(cib), "configuration", "crm_config", NULL), name);
}

static void the_wait_outlasts_every_reset(void **state G_GNUC_UNUSED)
{
    for (guint32 token_ms = 1000; token_ms <= 40000; token_ms += 500) {
        for (guint32 sync_ms = 0; sync_ms <= 90000; sync_ms += 1100) {
            const HaRing ring = {token_ms, token_ms * 6 / 5, sync_ms, FALSE};
            HaSbdTimes times = ha_sbd_times(&ring, FALSE, ha_sbd_timeout_recommended(&ring, FALSE));
            assert_true(times.timeout_s * 1000 >= sync_ms + 5000);
            assert_true(times.wait_s > ha_sbd_reset_s(&ring, times.timeout_s));
            assert_true(times.delay_s * 1000 > ha_sbd_detect_ms(&ring) + times.wait_s * 1000);
            assert_true(times.fencing_s * 1000 > times.wait_s * 1200 + token_ms + ring.consensus_ms);
        }
    }
}

static void without_a_disk_recovery_takes_26_s(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of(PAIR("have-watchdog", "true"), BMC("b1", "node1") BMC("b2", "node2") PDU, "");
    assert_power(cib, (HaSbd){recommended}, "node3", "no-device", 0);
    enable(cib, NULL);
    assert_string_equal(property(cib, "stonith-watchdog-timeout"), "20s");
    assert_null(property(cib, "stonith-timeout"));
    assert_string_equal(property(cib, "fence-reaction"), "panic");
    assert_levels(cib, "node1", "1:b1 2:pdu 3:" SKIP " 3:b1 3:pdu 4:watchdog");
    assert_levels(cib, "node3", "");
    assert_power(cib, running(10, NULL), "node3", "watchdog", 26);
    assert_power(cib, running(10, NULL), "node1", "device", 26); /* the BMC's 20 s */
    ;
}

static void a_bmc_is_tried_first(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of(PAIR("have-watchdog", "true"),
        BMC("b1", "node1") DEVICE("b2", "fence_redfish", "node2", PAIR("pcmk_reboot_timeout", "1min")), "");
    assert_power(cib, (HaSbd){recommended}, "node1", "only-bmc", 0);
    enable(cib, NULL);
    assert_levels(cib, "node1", "1:b1 2:" SKIP " 2:b1 3:watchdog");
    assert_power(cib, running(10, NULL), "node1", "watchdog", 46);
    assert_power(cib, running(10, NULL), "node2", "watchdog", 86); /* the admin's own timeout stays */
    assert_int_equal(io_cib_watchdog_bmc_timeout(io_xml_root(cib)), 20);
}

static void a_disk_replaces_the_wait(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of(WAIT("10"), BMC("b1", "node1"), "");
    enable(cib, DISK);
    assert_null(property(cib, "stonith-watchdog-timeout"));
    assert_string_equal(property(cib, "stonith-timeout"), "77s");
    assert_levels(cib, "node1", "1:b1 2:hactl-fence-sbd");
    assert_power(cib, running(30, DISK), "node1", "disk", 86);
    assert_power(cib, running(30, DISK), "node2", "disk", 66);
}

static void enabling_twice_and_disabling_leave_no_trace(void **state G_GNUC_UNUSED)
{
    const char *const disks[] = {NULL, DISK};
    for (guint i = 0; i < G_N_ELEMENTS(disks); i++) {
        g_autoptr(xmlDoc) cib = cib_of(PAIR("have-watchdog", "true"), BMC("b1", "node1") PDU, "");
        g_autofree char *before = io_xml_dump(io_xml_root(cib));
        assert_true(io_cib_watchdog_follow(io_xml_root(cib), NULL));
        g_autofree char *followed = io_xml_dump(io_xml_root(cib));
        assert_string_equal(followed, before);
        enable(cib, disks[i]);
        g_autofree char *once = io_xml_dump(io_xml_root(cib));
        enable(cib, disks[i]);
        assert_true(io_cib_watchdog_follow(io_xml_root(cib), NULL));
        g_autofree char *twice = io_xml_dump(io_xml_root(cib));
        assert_string_equal(twice, once);
        io_cib_watchdog_clear(io_xml_root(cib));
        g_autofree char *after = io_xml_dump(io_xml_root(cib));
        assert_string_equal(after, before);
    }
}

static void levels_follow_a_removed_device(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of(PAIR("have-watchdog", "true"), BMC("b1", "node1") PDU, "");
    enable(cib, NULL);
    xmlNode *bmc = io_xml_path(io_xml_root(cib), "configuration", "resources", "primitive", NULL);
    xmlUnlinkNode(bmc);
    xmlFreeNode(bmc);
    assert_true(io_cib_watchdog_follow(io_xml_root(cib), NULL));
    assert_levels(cib, "node1", "1:pdu 2:" SKIP " 2:pdu 3:watchdog");
}

static void an_admins_levels_are_extended(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of(PAIR("have-watchdog", "true"), BMC("b1", "node1") PDU,
        LEVELS(LEVEL("a", "target='node1'", "3", "b1,pdu") LEVEL("b", "target-pattern='node[23]'", "1", "pdu")));
    enable(cib, NULL);
    assert_levels(cib, "node1", "3:b1 3:pdu 4:" SKIP " 4:b1 4:pdu 5:watchdog");
    assert_levels(cib, "node3", "1:pdu 2:" SKIP " 2:pdu 3:watchdog");
    g_autofree char *text = io_xml_dump(io_xml_root(cib));
    assert_null(strstr(text, "target=\"node3\"")); /* it would hide the pattern's levels */

    g_autoptr(xmlDoc) full = cib_of("", PDU, LEVELS(LEVEL("a", "target='node1'", "9", "pdu")));
    g_autoptr(GError) error = NULL;
    assert_false(io_cib_watchdog_set(io_xml_root(full), &(IoCibWatchdog){.times = {10, 20, 25, 29}}, &error));
    assert_non_null(strstr(error->message, "no free fencing level"));
}

static void two_properties_are_not_enough(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) plain = cib_of(WAIT("20s"), BMC("b1", "node1"), "");
    assert_power(plain, running(10, NULL), "node1", "no-levels", 0);
    g_autoptr(xmlDoc) left_out =
        cib_of(WAIT("20s"), BMC("b1", "node1"), LEVELS(LEVEL("a", "target='node1'", "1", "b1")));
    assert_power(left_out, running(10, NULL), "node1", "no-levels", 0);
    g_autoptr(xmlDoc) impatient = cib_of(WAIT("80s"), "", "");
    assert_power(impatient, running(40, NULL), "node1", "timeout", 0);
    g_autoptr(xmlDoc) disk = cib_of("", SBD(""), "");
    assert_power(disk, running(30, DISK), "node1", "timeout", 0);
    assert_power(plain, (HaSbd){0}, "node2", "unknown", 0); /* an older version */
}

/* The levels that one would write by hand: Pacemaker 2.1.5 gives up after 24 s, in the middle of the wait. */
static void old_pacemakers_need_the_padding(void **state G_GNUC_UNUSED)
{
#define QUICK DEVICE("b1", "fence_ipmilan", "node1", PAIR("pcmk_reboot_timeout", "20s"))
#define PLAIN LEVELS(LEVEL("a", "target='node1'", "1", "b1") LEVEL("b", "target='node1'", "2", "watchdog"))
    g_autoptr(xmlDoc) old = cib_of(WAIT("20s") PAIR("dc-version", "2.1.5-a3f44794f94"), QUICK, PLAIN);
    g_autoptr(xmlDoc) fixed = cib_of(WAIT("20s") PAIR("dc-version", "3.0.0-1"), QUICK, PLAIN);
    assert_power(old, running(10, NULL), "node1", "timeout", 0);
    assert_power(fixed, running(10, NULL), "node1", "watchdog", 46);
    enable(old, NULL);
    assert_power(old, running(10, NULL), "node1", "watchdog", 46);

    for (guint32 bmc_s = 1; bmc_s <= 200; bmc_s += 7) {
        for (guint32 timeout_s = 10; timeout_s <= HA_SBD_TIMEOUT_MAX_S; timeout_s += 22) {
            g_autoptr(xmlDoc) cib = cib_of(PAIR("stonith-enabled", "false"), BMC("b1", "node1") BMC("b2", "node1"), "");
            const IoCibWatchdog wanted = {ha_sbd_times(&recommended, FALSE, timeout_s), .bmc_timeout_s = bmc_s};
            assert_true(io_cib_watchdog_set(io_xml_root(cib), &wanted, NULL));
            assert_power(cib, running(timeout_s, NULL), "node1", "watchdog", 6 + 2 * bmc_s + 2 * timeout_s);
        }
    }
}

static void unsafe_setups_are_errors(void **state G_GNUC_UNUSED)
{
    const HaRing two_node = {1500, 1800, 0, TRUE}, qnetd = {1500, 1800, 30000, FALSE};
    const struct {
        const char *properties, *resources;
        HaSbd sbd;
        HaFindingSeverity severity;
        const char *says;
    } rows[] = {
        {WAIT("60s"), SBD(""), running(30, DISK), HA_FINDING_ERROR, "although sbd has a disk"},
        {WAIT("60s"), "", running(30, DISK), HA_FINDING_ERROR, "although sbd has a disk"},
        {WAIT("20s"), "", {two_node, TRUE, TRUE, 10, NULL, "x"}, HA_FINDING_ERROR, "when the other one fails"},
        {"", PDU, {two_node, TRUE, TRUE, 10, NULL, "x"}, HA_FINDING_ERROR, "when the other one fails"},
        {WAIT("20s"), "", {qnetd, TRUE, TRUE, 10, NULL, "x"}, HA_FINDING_ERROR, "distrusts the quorum"},
        {WAIT("10s"), "", running(5, NULL), HA_FINDING_ERROR, "can need 10 s"},
        {WAIT("20s"), "", {recommended}, HA_FINDING_ERROR, "sbd is not running"},
        {"", SBD(""), {recommended}, HA_FINDING_ERROR, "sbd is not running"},
        {"", SBD(""), running(10, NULL), HA_FINDING_ERROR, "reads no disk"},
        {WAIT("20s"), "", {recommended, TRUE, TRUE, 10, NULL, NULL}, HA_FINDING_ERROR, "without a watchdog device"},
        {WAIT("20s"), "", {recommended, FALSE, TRUE, 10, NULL, "x"}, HA_FINDING_WARNING, "not enabled"},
        {WAIT("20s"), "", {recommended, TRUE, TRUE, 10, NULL, "x", "node1.example.com"}, HA_FINDING_ERROR,
            "not its name in the cluster"},
        {WAIT("-1"), "", running(10, NULL), HA_FINDING_WARNING, "is negative"},
        {"", PDU, running(10, NULL), HA_FINDING_WARNING, "does not use it"},
        {"", PDU, {recommended, TRUE}, HA_FINDING_WARNING, "was not set up"},
        {WAIT("20s"), "", {recommended, TRUE, TRUE, 10, NULL, HA_SBD_SOFTDOG}, HA_FINDING_NOTE, "software watchdog"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(xmlDoc) cib = cib_of(rows[i].properties, rows[i].resources, "");
        g_autoptr(HaView) view = view_of(cib, &rows[i].sbd);
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        assert_int_equal(concerns->len, 3);
        const HaFinding *first = concerns->pdata[0];
        if (!strstr(first->text, rows[i].says) || first->severity != rows[i].severity)
            fail_msg("row %u: %s (%d)", i, first->text, first->severity);
        assert_int_equal(ha_power_recovery(view, "node1").way == HA_POWER_UNSAFE, rows[i].severity == HA_FINDING_ERROR);
    }
}

static void the_new_property_names_count_from_3_0_2(void **state G_GNUC_UNUSED)
{
    const struct {
        const char *version;
        gboolean known;
    } rows[] = {{"2.1.5-a3f4", FALSE}, {"3.0.1-1", FALSE}, {"3.0.2-x", TRUE}, {"3.1.0", TRUE}, {"4.0.0", TRUE}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *properties =
            g_strdup_printf(PAIR("dc-version", "%s") PAIR("stonith-enabled", "true") PAIR("fencing-enabled", "false")
                                PAIR("have-watchdog", "true") PAIR("fencing-watchdog-timeout", "1min"),
                rows[i].version);
        g_autoptr(xmlDoc) cib = cib_of(properties, PDU, "");
        g_autoptr(HaConfig) config = io_cib_decode(io_xml_root(cib), NULL);
        assert_int_equal(config->stonith_enabled, !rows[i].known);
        assert_int_equal(config->fence_watchdog, rows[i].known);
        assert_int_equal(config->watchdog_wait_s, rows[i].known ? 60 : 0);
        g_autofree char *remedy = rows[i].known ? ha_remedy_finish(ha_fence_remedy(config, "node1"), NULL, NULL) : NULL;
        assert_true(!remedy || strstr(remedy, "hactl config set fencing-enabled true"));
    }
}

static void a_device_that_fences_nothing_is_no_recovery(void **state G_GNUC_UNUSED)
{
    xmlDoc *cib = cib_of("", DEVICE("san", "fence_scsi", "node1", ""), "");
    assert_power(cib, (HaSbd){.ring = recommended}, "node1", "unsafe", 0);
    xmlFreeDoc(cib);
}

static gboolean warns_of_feeds(xmlDoc *cib)
{
    g_autoptr(HaView) view = view_of(cib, &(HaSbd){recommended});
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    for (guint i = 0; i < concerns->len; i++)
        if (strstr(((const HaFinding *)concerns->pdata[i])->remedy, "hactl fence combine pdu pdu2"))
            return TRUE;
    return FALSE;
}

static void combined_pdus_share_a_level(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of("", BMC("b1", "node1") PDU DEVICE("pdu2", "fence_apc", "node1", ""), "");
    xmlNode *root = io_xml_root(cib);
    assert_true(warns_of_feeds(cib));
    assert_true(io_cib_watchdog_combine(root, (const char *const[]){"pdu", "pdu2", NULL}, TRUE, NULL));
    assert_valid(cib);
    assert_levels(cib, "node1", "1:b1 2:pdu 2:pdu2");
    assert_levels(cib, "node2", "1:pdu");
    assert_false(io_cib_watchdog_combine(root, (const char *const[]){"pdu", "b1", NULL}, TRUE, NULL));
    enable(cib, NULL);
    assert_levels(cib, "node1", "1:b1 2:pdu 2:pdu2 3:" SKIP " 3:b1 3:pdu 3:pdu2 4:watchdog");
    assert_false(warns_of_feeds(cib));
    io_cib_watchdog_clear(root);
    xmlNode *removed = io_xml_find(io_xml_path(root, "configuration", "resources", NULL), "primitive", "id", "pdu2");
    xmlUnlinkNode(removed);
    xmlFreeNode(removed);
    assert_true(io_cib_watchdog_follow(root, NULL));
    assert_levels(cib, "node1", "1:b1 2:pdu 2:pdu2");
    assert_true(io_cib_watchdog_combine(root, (const char *const[]){"pdu", NULL}, FALSE, NULL));
    assert_levels(cib, "node1", "");
}

static void kdump_comes_before_the_bmc(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of("", BMC("b1", "node1") DEVICE("k", "fence_kdump", "node1", ""), "");
    enable(cib, DISK);
    assert_levels(cib, "node1", "1:k 2:b1 3:" IO_CIB_WATCHDOG_DEVICE);
}

static void the_fencings_of_a_site_add_up_unless_concurrent(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *properties;
        guint32 recovery_s;
    } rows[] = {
        {WAIT("20") PAIR("dc-version", "2.1.5"), 46},
        {WAIT("20") PAIR("dc-version", "2.1.5") PAIR("concurrent-fencing", "true"), 26},
        {WAIT("20") PAIR("dc-version", "3.0.0"), 26},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaSbd sbd = running(10, NULL);
        g_autoptr(xmlDoc) cib = cib_of(rows[i].properties, "", "");
        g_autoptr(HaView) view = view_of(cib, &sbd);
        for (guint j = 0; j < 2; j++)
            ((HaConfigNode *)view->config->nodes->pdata[j])->site = g_strdup("east");
        assert_int_equal(ha_power_recovery(view, "node1").recovery_s, rows[i].recovery_s);
    }
}

#define LOGGED(time, text) #time ".5 node2 pacemaker-fenced[9]:  notice: Operation " text "\n"

static void the_log_tells_which_device_fenced(void **state G_GNUC_UNUSED)
{
    g_autoptr(xmlDoc) cib = cib_of("", BMC("b1", "node1") PDU DEVICE("k", "fence_kdump", "node1", ""), "");
    g_autoptr(HaView) view = view_of(cib, &(HaSbd){recommended});
    HaReport *report = fixture_report(view, "node2");
    io_fence_log_parse(LOGGED(100, "'reboot' [1] targeting node1 using b1 returned 0")
                           LOGGED(500, "'off' [2] targeting node1 using k returned 1")
                               LOGGED(520, "'reboot' targeting node1 using b1 could not be executed: Timed Out")
                                   LOGGED(521, "'off' [4] targeting node1 using pdu returned 0")
                                       LOGGED(522, "'on' [5] targeting node1 using pdu returned 1"),
        report->facts);
    ha_facts_sort(report->facts);
    report->time_s = 600;
    g_autofree char *worked = ha_fence_used_names(view->config, report->facts, "node1", TRUE);
    g_autofree char *failed = ha_fence_used_failed(view, "node1", 200);
    assert_string_equal(worked, "pdu");
    assert_string_equal(failed, "b1");
    assert_null(ha_fence_used_failed(view, "node1", 60));
}

static guint count_warnings(guint n_vms, guint32 timeout_s)
{
    HaSbd sbd = running(timeout_s, NULL);
    g_autoptr(xmlDoc) cib = cib_of(WAIT("60s"), "", "");
    g_autoptr(HaView) view = view_of(cib, &sbd);
    for (guint i = 0; i < n_vms; i++) {
        g_autofree char *name = g_strdup_printf("vm%04u", i);
        g_ptr_array_add(view->config->vms, ha_config_vm_new(name));
    }
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    guint warnings = 0;
    for (guint i = 0; i < concerns->len; i++)
        warnings += strstr(((const HaFinding *)concerns->pdata[i])->text, "this many VMs need") != NULL;
    return warnings;
}

static void a_cluster_that_outgrows_its_timeout_is_reported(void **state G_GNUC_UNUSED)
{
    assert_int_equal(count_warnings(200, 10), 0);
    assert_int_equal(count_warnings(201, 10), 3);
    assert_int_equal(count_warnings(201, 30), 0);
}

static void a_slow_agent_delays_fencing_through_the_disk(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *node, *error;
        gint64 took_ms;
        guint32 added_s;
    } rows[] = {{"node1", NULL, 300, 0}, {"node2", NULL, 14200, 28}, {"node3", "timed out", 20000, 28}};
    HaSbd sbd = running(30, DISK);
    g_autoptr(xmlDoc) cib = cib_of("", "", "");
    enable(cib, DISK);
    g_autoptr(HaView) view = view_of(cib, &sbd);
    HaPower unmeasured = ha_power_recovery(view, "node1");
    assert_int_equal(unmeasured.way, HA_POWER_BY_DISK);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        GPtrArray *facts = fixture_report(view, rows[i].node)->facts;
        g_ptr_array_add(facts, ha_fact_new("fence-login", IO_CIB_WATCHDOG_DEVICE, rows[i].error, rows[i].took_ms));
        ha_facts_sort(facts);
        assert_int_equal(ha_power_recovery(view, "node1").recovery_s, unmeasured.recovery_s + rows[i].added_s);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_slow_agent_delays_fencing_through_the_disk),
        cmocka_unit_test(a_cluster_that_outgrows_its_timeout_is_reported),
        cmocka_unit_test(the_wait_outlasts_every_reset),
        cmocka_unit_test(without_a_disk_recovery_takes_26_s),
        cmocka_unit_test(a_bmc_is_tried_first),
        cmocka_unit_test(a_disk_replaces_the_wait),
        cmocka_unit_test(enabling_twice_and_disabling_leave_no_trace),
        cmocka_unit_test(levels_follow_a_removed_device),
        cmocka_unit_test(an_admins_levels_are_extended),
        cmocka_unit_test(two_properties_are_not_enough),
        cmocka_unit_test(old_pacemakers_need_the_padding),
        cmocka_unit_test(unsafe_setups_are_errors),
        cmocka_unit_test(the_new_property_names_count_from_3_0_2),
        cmocka_unit_test(a_device_that_fences_nothing_is_no_recovery),
        cmocka_unit_test(combined_pdus_share_a_level),
        cmocka_unit_test(kdump_comes_before_the_bmc),
        cmocka_unit_test(the_fencings_of_a_site_add_up_unless_concurrent),
        cmocka_unit_test(the_log_tells_which_device_fenced),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
