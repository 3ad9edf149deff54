/* SPDX-License-Identifier: GPL-2.0-or-later */
/* On what condition hactl's writes count: the leader's term, and no migration that has begun. Carried out by
 * Pacemaker's own CIB library on a file. */
#include "tests/unit/support/cib_lab.h"

static void test_term_lost(void **state)
{
    Lab *lab = *state;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm1", NULL, NULL));
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_SET, "vm1", "node1", NULL));
    /* Prepared while term 4 held; then another leader takes term 5. */
    g_autoptr(IoCibWrite) stale = prepare(lab, 4, changes);
    xmlNode *cib = query(lab);
    g_autoptr(IoCibWrite) term = io_cib_write_term(cib, 4, "node2", NULL);
    assert_null(term->remove_path);
    assert_int_equal(carry_out(lab, term), pcmk_ok);
    verify(lab);
    assert_int_equal(carry_out(lab, stale), -ENXIO);
    g_autoptr(HaConfig) config = decode(lab);
    assert_int_equal(config->term, 5);
    assert_string_equal(config->term_owner, "node2");
    assert_string_equal(ha_config_find_vm(config, "vm1")->pin, "node2");  /* nothing was removed */
    assert_string_equal(ha_config_find_vm(config, "vm1")->home, "node3"); /* nothing was set */

    /* A list that only removes is refused likewise. */
    g_autoptr(GPtrArray) removals = ha_change_list_new();
    g_ptr_array_add(removals, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm1", NULL, NULL));
    g_autoptr(IoCibWrite) removal = io_cib_write_changes(cib, 4, removals, NULL);
    assert_int_equal(carry_out(lab, removal), -ENXIO);
    assert_present(lab, "//rsc_location[@id='hactl-pin-vm1']");
    xmlFreeDoc(cib->doc);

    /* Once the cached CIB shows the new term, nothing is even sent. */
    cib = query(lab);
    g_autoptr(GError) error = NULL;
    assert_null(io_cib_write_changes(cib, 4, changes, &error));
    assert_true(g_error_matches(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_LOST));
    g_autoptr(GError) again = NULL;
    assert_null(io_cib_write_term(cib, 4, "node1", &again));
    assert_true(g_error_matches(again, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_LOST));
    xmlFreeDoc(cib->doc);
}

/* A cache that does not show the term just taken yet does not hinder its owner. */
static void test_term_cache_lags(void **state)
{
    Lab *lab = *state;
    xmlNode *before = query(lab);
    g_autoptr(IoCibWrite) term = io_cib_write_term(before, 4, "node1", NULL);
    assert_int_equal(carry_out(lab, term), pcmk_ok);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_SET, "vm1", "node1", NULL));
    g_autoptr(IoCibWrite) write = io_cib_write_changes(before, 5, changes, NULL);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    xmlFreeDoc(before->doc);
}

/* Pacemaker begins to migrate vm1, of its own accord, while a pin of it is on its way: nothing is set, nothing removed.
 * Another VM's pin is none of its business. */
static void test_pin_meets_migration(void **state)
{
    Lab *lab = *state;
    static const struct {
        HaChangeKind kind;
        const char *vm, *node;
        int rc;
    } table[] = {
        {HA_CHANGE_PIN_SET, "vm1", "node1", -ENXIO},
        {HA_CHANGE_PIN_CLEAR, "vm1", NULL, -ENXIO},
        {HA_CHANGE_PIN_SET, "vm1", "node3", pcmk_ok}, /* where it is on its way to */
        {HA_CHANGE_PIN_SET, "vm2", "node1", pcmk_ok},
    };
    IoCibWrite *writes[G_N_ELEMENTS(table)];
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autoptr(GPtrArray) changes = ha_change_list_new();
        g_ptr_array_add(changes,
            ha_change_new(table[i].kind, table[i].vm, table[i].node, "live drain since=1700000005 by=root@node1"));
        writes[i] = prepare(lab, 4, changes);
    }
    xmlDoc *begun = xmlReadDoc(BAD_CAST
        "<lrm_resource id='vm1'><lrm_rsc_op id='vm1_last_0' operation_key='vm1_migrate_to_0' "
        "operation='migrate_to' transition-key='9:9:0:0b1cd80c' transition-magic='-1:193;9:9:0:0b1cd80c' "
        "call-id='-1' rc-code='193' op-status='-1' interval='0' migrate_source='node2' migrate_target='node3'/>"
        "</lrm_resource>",
        NULL, NULL, 0);
    assert_int_equal(lab->cib->cmds->modify(lab->cib, "//node_state[@uname='node2']//lrm_resource[@id='vm1']",
                         xmlDocGetRootElement(begun), cib_sync_call | cib_xpath),
        pcmk_ok);
    xmlFreeDoc(begun);
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        assert_int_equal(carry_out(lab, writes[i]), table[i].rc);
        io_cib_write_free(writes[i]);
    }
    g_autoptr(HaConfig) config = decode(lab);
    assert_string_equal(ha_config_find_vm(config, "vm1")->pin, "node3");
    assert_string_equal(ha_config_find_vm(config, "vm2")->pin, "node1");
}

static void set_membership(Lab *lab, const char *in_ccm, const char *crmd)
{
    g_autofree char *text = g_strdup_printf("<node_state id='2' uname='node2' in_ccm='%s' crmd='%s'/>", in_ccm, crmd);
    xmlDoc *state = xmlReadDoc(BAD_CAST text, NULL, NULL, 0);
    assert_int_equal(lab->cib->cmds->modify(lab->cib, "//node_state[@uname='node2']", xmlDocGetRootElement(state),
                         cib_sync_call | cib_xpath),
        pcmk_ok);
    xmlFreeDoc(state);
}

/* vm1 is pinned to node2, which was lost. When it is back Pacemaker moves the VM there: the pin stays. */
static void test_lost_target_returns(void **state)
{
    Lab *lab = *state;
    static const struct {
        const char *in_ccm, *crmd;
        int rc;
    } table[] = {
        {"true", "online", -ENXIO},
        {"1700000005", "1700000006", -ENXIO}, /* since 2.1.7 */
        {"false", "offline", pcmk_ok},
        {"0", "0", pcmk_ok},
        {"true", "offline", pcmk_ok},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autoptr(GPtrArray) changes = ha_change_list_new();
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm1", "node2", NULL));
        g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
        set_membership(lab, table[i].in_ccm, table[i].crmd);
        assert_int_equal(carry_out(lab, write), table[i].rc);
        g_autoptr(HaConfig) config = decode(lab);
        assert_int_equal(ha_config_find_vm(config, "vm1")->pin == NULL, table[i].rc == pcmk_ok);
    }
}

#define NVPAIR(name, value) "<nvpair id='new' name='" name "' value='" value "'/>"
#define PERMANENT(value)                                                                                               \
    "//instance_attributes[@id='nodes-3']",                                                                            \
        "<instance_attributes id='nodes-3'>" NVPAIR("standby", value) "</instance_attributes>"
#define STATUS "<node_state id='3'><transient_attributes id='3'><instance_attributes id='status-3'>"
#define TRANSIENT(name, value)                                                                                         \
    "//node_state[@id='3']", STATUS NVPAIR(name, value) "</instance_attributes></transient_attributes></node_state>"
#define LOCATION(vm, node, score)                                                                                      \
    "//constraints",                                                                                                   \
        "<constraints><rsc_location id='new' rsc='" vm "' node='" node "' score='" score "'/></constraints>"

/* Pacemaker gets a reason to migrate vm1 from node3 while the removal of its pin is on its way. */
static void test_source_closes(void **state)
{
    Lab *lab = *state;
    static const struct {
        const char *parent, *xml;
        int rc;
    } table[] = {
        {PERMANENT("on"), -ENXIO},
        {PERMANENT("True"), -ENXIO},
        {TRANSIENT("standby", "yes"), -ENXIO},
        {TRANSIENT("shutdown", "1700000005"), -ENXIO},
        {LOCATION("vm1", "node3", "-INFINITY"), -ENXIO},
        {LOCATION("vm1", "node3", "-1000000"), -ENXIO},
        {PERMANENT("off"), pcmk_ok},
        {TRANSIENT("standby", "no"), pcmk_ok},
        {TRANSIENT("shutdown", "0"), pcmk_ok},
        {LOCATION("vm1", "node3", "-50"), pcmk_ok},
        {LOCATION("vm1", "node1", "-INFINITY"), pcmk_ok},
        {LOCATION("vm2", "node3", "-INFINITY"), pcmk_ok},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autoptr(GPtrArray) changes = ha_change_list_new();
        HaChange *clear = ha_change_new(HA_CHANGE_PIN_CLEAR, "vm1", NULL, NULL);
        clear->name = g_strdup("node3");
        g_ptr_array_add(changes, clear);
        g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
        xmlDoc *added = xmlReadDoc(BAD_CAST table[i].xml, NULL, NULL, 0);
        assert_int_equal(
            lab->cib->cmds->modify(lab->cib, table[i].parent, xmlDocGetRootElement(added), cib_sync_call | cib_xpath),
            pcmk_ok);
        xmlFreeDoc(added);
        assert_int_equal(carry_out(lab, write), table[i].rc);
        g_autoptr(HaConfig) config = decode(lab);
        assert_int_equal(ha_config_find_vm(config, "vm1")->pin == NULL, table[i].rc == pcmk_ok);
        assert_int_equal(lab->cib->cmds->remove(lab->cib, "//*[@id='new']", NULL, cib_sync_call | cib_xpath), pcmk_ok);
        ha_config_free(apply(lab, ha_change_new(HA_CHANGE_PIN_SET, "vm1", "node2", NULL)));
    }
}

/* Term 4 is not taken for term 45, nor the other way round. */
static void test_term_prefix(void **state)
{
    Lab *lab = *state;
    xmlNode *cib = query(lab);
    for (guint64 term = 4; term < 45; term++) {
        g_autoptr(IoCibWrite) write = io_cib_write_term(cib, term, "node1", NULL);
        assert_int_equal(carry_out(lab, write), pcmk_ok);
        assert_int_equal(carry_out(lab, write), -ENXIO);
    }
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_SET, "vm1", "node1", NULL));
    g_autoptr(IoCibWrite) stale = io_cib_write_changes(cib, 4, changes, NULL);
    assert_int_equal(carry_out(lab, stale), -ENXIO);
    g_autoptr(IoCibWrite) current = io_cib_write_changes(cib, 45, changes, NULL);
    assert_int_equal(carry_out(lab, current), pcmk_ok);
    xmlFreeDoc(cib->doc);
}

/* A cluster that hactl has never led; two candidates prepare their claim, one gets it. */
static void test_first_term(void **state)
{
    Lab *lab = *state;
    assert_int_equal(lab->cib->cmds->remove(
                         lab->cib, "//cluster_property_set[@id='hactl-options']", NULL, cib_sync_call | cib_xpath),
        pcmk_ok);
    xmlNode *cib = query(lab);
    g_autoptr(IoCibWrite) one = io_cib_write_term(cib, 0, "node1", NULL);
    g_autoptr(IoCibWrite) two = io_cib_write_term(cib, 0, "node2", NULL);
    xmlFreeDoc(cib->doc);
    assert_int_equal(carry_out(lab, two), pcmk_ok);
    assert_int_equal(carry_out(lab, one), -ENXIO);
    verify(lab);
    g_autoptr(HaConfig) config = decode(lab);
    assert_int_equal(config->term, 1);
    assert_string_equal(config->term_owner, "node2");
}

/* The guard of a list that only removes changes nothing by itself: no epoch, no transition aborted for it. */
static void test_guard_is_free(void **state)
{
    Lab *lab = *state;
    g_autoptr(HaConfig) before = decode(lab);
    g_autoptr(HaConfig) after = apply(lab, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm2", NULL, NULL)); /* has none */
    assert_int_equal(after->epoch, before->epoch);
    assert_int_equal(after->num_updates, before->num_updates);
}

#define CASE(test) cmocka_unit_test_setup_teardown(test, lab_setup, lab_teardown)

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        CASE(test_term_lost),
        CASE(test_term_cache_lags),
        CASE(test_pin_meets_migration),
        CASE(test_lost_target_returns),
        CASE(test_source_closes),
        CASE(test_term_prefix),
        CASE(test_first_term),
        CASE(test_guard_is_free),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
