/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker's real scheduler makes of the rules that hactl writes: what moves, what starts, what is left alone. */
#include "tests/unit/support/cib_lab.h"

#define HASH "3333333333333333333333333333333333333333333333333333333333333333"
#define NO_PARAMETERS "f2317cad3d54cec5d7d7aa7d0bf35cf8" /* Pacemaker's digest of none */
#define KEY "1:0:0:aaaaaaaa-0000-0000-0000-000000000000"
#define GONE 1u
#define SCHEDULER_MAX_S "100" /* on a busy machine; it takes far less than one */

/* ---- a cluster in a line: "web1=node1 web2=node2 db1=-"; VMs are in the group of their letters ---- */

static char *group_of(const char *vm)
{
    return g_strndup(vm, strcspn(vm, "0123456789"));
}

static void add_history(GString *cib, const char *vm, const char *at, const char *node)
{
    gboolean here = g_strcmp0(at, node) == 0;
    g_string_append_printf(cib,
        "<lrm_resource id='%s' type='vm' class='ocf' provider='hactl'><lrm_rsc_op id='%s_last_0' "
        "operation_key='%s_%s_0' operation='%s' transition-key='" KEY "' transition-magic='0:%d;" KEY
        "' call-id='1' rc-code='%d' op-status='0' interval='0' crm_feature_set='3.16.1' op-digest='" NO_PARAMETERS
        "'/></lrm_resource>",
        vm, vm, vm, here ? "start" : "monitor", here ? "start" : "monitor", here ? 0 : 7, here ? 0 : 7);
}

static void add_state(GString *cib, guint i, gboolean gone, char *const *vms)
{
    g_autofree char *node = g_strdup_printf("node%u", i);
    g_string_append_printf(cib,
        "<node_state id='%u' uname='%s' in_ccm='%s' crmd='%s' join='%s' expected='member'><lrm id='%u'><lrm_resources>",
        i, node, gone ? "false" : "true", gone ? "offline" : "online", gone ? "down" : "member", i);
    for (; *vms; vms++) {
        g_auto(GStrv) parts = g_strsplit(*vms, "=", 2);
        add_history(cib, parts[0], parts[1], node);
    }
    g_string_append(cib, "</lrm_resources></lrm></node_state>");
}

/* @gone: the number of a node that is lost, 0 none. Fencing is off, so that a lost node's VMs are recovered at once. */
static Lab *cluster(guint n_nodes, const char *line, guint gone, GPtrArray *groups)
{
    g_auto(GStrv) vms = g_strsplit(line, " ", -1);
    g_autoptr(GString) cib = g_string_new(
        "<cib crm_feature_set='3.16.1' validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0' "
        "have-quorum='1'><configuration><crm_config><cluster_property_set id='o'>"
        "<nvpair id='o-f' name='stonith-enabled' value='false'/>"
        "<nvpair id='hactl-term' name='hactl-term' value='4:node1'/></cluster_property_set></crm_config><nodes>");
    for (guint i = 1; i <= n_nodes; i++)
        g_string_append_printf(cib,
            "<node id='%u' uname='node%u'><utilization id='u%u'><nvpair id='u%u-m' name='memory' value='1'/>"
            "<nvpair id='u%u-c' name='vcpu' value='1'/></utilization></node>",
            i, i, i, i, i);
    g_string_append(cib, "</nodes><resources/><constraints/></configuration><status>");
    for (guint i = 1; i <= n_nodes; i++)
        add_state(cib, i, i == gone, vms);
    g_string_append(cib, "</status></cib>");

    Lab *lab = lab_new(cib->str);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    for (guint i = 0; i < groups->len; i++)
        g_ptr_array_add(changes, ha_change_group_set(groups->pdata[i]));
    for (char **vm = vms; *vm; vm++) {
        g_auto(GStrv) parts = g_strsplit(*vm, "=", 2);
        HaChange *add = ha_change_new(HA_CHANGE_VM_ADD, parts[0], NULL, HASH);
        add->group = group_of(parts[0]);
        add->running = TRUE;
        add->mem_mib = add->vcpus = 1;
        g_ptr_array_add(changes, add);
    }
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    /* The histories know no parameter: neither does the configuration. */
    assert_int_equal(lab->cib->cmds->remove(
                         lab->cib, "//primitive/instance_attributes", NULL, cib_sync_call | cib_xpath | cib_multiple),
        pcmk_ok);
    return lab;
}

static void pin(const Lab *lab, const char *vm, const char *node)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_SET, vm, node, NULL));
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
}

static void stop(const Lab *lab, const char *vm)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_ROLE_SET, vm, NULL, NULL));
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
}

/* "Migrate web1 ( node1 -> node2 )", a line each, without what the scheduler says besides. */
static char *summary(const char *output)
{
    g_auto(GStrv) lines = g_strsplit(output, "\n", -1);
    GString *text = g_string_new(NULL);
    gboolean in_summary = FALSE;
    for (char **line = lines; *line; line++) {
        if (strstr(*line, "Transition Summary"))
            in_summary = TRUE;
        else if (strstr(*line, "Executing Cluster Transition"))
            break;
        char *words = in_summary ? strstr(*line, "* ") : NULL;
        if (!words)
            continue;
        char *why = strstr(words, " due to ");
        if (why)
            *why = '\0';
        g_auto(GStrv) parts = g_strsplit_set(g_strstrip(words + 2), " ", -1);
        for (char **part = parts; *part; part++)
            if (**part)
                g_string_append_printf(text, "%s%s", part == parts ? "" : " ", *part);
        g_string_append_c(text, '\n');
    }
    return g_string_free(text, FALSE);
}

/* Frees @lab. Returns: (transfer full) what Pacemaker would do. */
static char *judge(Lab *lab)
{
    xmlNode *cib = query(lab);
    g_autofree char *path = g_build_filename(lab->dir, "verify.xml", NULL);
    g_autofree char *out = NULL;
    const char *argv[] = {"timeout", SCHEDULER_MAX_S, "crm_simulate", "--xml-file", path, "--simulate", NULL};
    assert_true(xmlSaveFile(path, cib->doc) > 0);
    xmlFreeDoc(cib->doc);
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL,
        &out, NULL, NULL, NULL));
    g_unlink(path);
    void *state = lab;
    lab_teardown(&state);
    return summary(out);
}

/* Frees @lab. */
static void expect(Lab *lab, const char *want)
{
    g_autofree char *got = judge(lab);
    assert_string_equal(got, want);
}

/* ---- groups ---- */

static GPtrArray *groups_new(void)
{
    GPtrArray *groups = g_ptr_array_new_with_free_func((GDestroyNotify)ha_group_free);
    g_ptr_array_add(groups, ha_group_new("db"));
    g_ptr_array_add(groups, ha_group_new("web"));
    return groups;
}

static HaGroup *db(GPtrArray *groups)
{
    return groups->pdata[0];
}

static HaGroup *web(GPtrArray *groups)
{
    return groups->pdata[1];
}

static void affinity(GPtrArray *groups, HaAffinity kind, HaRuleStrength strength)
{
    web(groups)->affinity = kind;
    web(groups)->affinity_strength = strength;
}

/* ---- what was found out ---- */

static void tiers_begin_in_their_order(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    db(groups)->tier = 1;
    web(groups)->tier = 5;
    expect(cluster(2, "web1=- db1=-", 0, groups), "Start db1 ( node1 )\nStart web1 ( node2 )\n");
    db(groups)->tier = 5;
    web(groups)->tier = 1;
    expect(cluster(2, "db1=- web1=-", 0, groups), "Start web1 ( node1 )\nStart db1 ( node2 )\n");
}

/* Whatever they ask for together: a running VM stays. */
static void soft_rules_move_nothing(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    affinity(groups, HA_AFFINITY_APART, HA_RULE_SOFT);
    g_ptr_array_add(web(groups)->only_on, g_strdup("node2"));
    g_ptr_array_add(web(groups)->prefer, g_strdup("node2"));
    web(groups)->prefer_strength = HA_RULE_HARD;
    expect(cluster(3, "web1=node1 web2=node1 web3=node1 web4=node1 web5=node1", 0, groups), "");
    affinity(groups, HA_AFFINITY_TOGETHER, HA_RULE_SOFT);
    expect(cluster(3, "web1=node1 web2=node2 web3=node3", 0, groups), "");
}

/* Seven are on their way to node2; each asks for it as much as the rule itself does. */
static void what_others_want_moves_nobody_softly_together(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    affinity(groups, HA_AFFINITY_TOGETHER, HA_RULE_SOFT);
    Lab *lab = cluster(
        3, "web1=node1 web2=node2 web3=node2 web4=node2 web5=node2 web6=node2 web7=node2 web8=node2", 0, groups);
    for (char vm[] = "web2"; vm[3] <= '8'; vm[3]++)
        pin(lab, vm, "node2");
    expect(lab, "");
}

static void soft_rules_choose_and_yield(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    g_ptr_array_add(web(groups)->prefer, g_strdup("node3"));
    expect(cluster(3, "web1=-", 0, groups), "Start web1 ( node3 )\n");
    expect(cluster(3, "web1=-", 3, groups), "Start web1 ( node1 )\n"); /* node3 is lost */
    affinity(groups, HA_AFFINITY_APART, HA_RULE_SOFT);
    g_ptr_array_set_size(web(groups)->prefer, 0);
    expect(cluster(2, "web1=- web2=- web3=-", 0, groups),
        "Start web1 ( node1 )\nStart web2 ( node2 )\nStart web3 ( node1 )\n");
}

static void hard_only_on_holds(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    g_ptr_array_add(web(groups)->only_on, g_strdup("node1"));
    web(groups)->only_on_strength = HA_RULE_HARD;
    expect(cluster(3, "web1=- web2=-", 0, groups), "Start web1 ( node1 )\nStart web2 ( node1 )\n");
    expect(cluster(3, "web1=-", GONE, groups), ""); /* it rather stays stopped */
}

/* A running VM is neither stopped nor moved for the rule. The leader repairs it. */
static void hard_apart_moves_and_stops_nobody(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    affinity(groups, HA_AFFINITY_APART, HA_RULE_HARD);
    expect(cluster(3, "web1=- web2=- web3=-", 0, groups),
        "Start web1 ( node1 )\nStart web2 ( node2 )\nStart web3 ( node3 )\n");
    g_autofree char *lost = judge(cluster(3, "web1=- web2=node2 web3=node3", GONE, groups));
    assert_true(g_regex_match_simple("^Start web1 [^\n]*\n$", lost, 0, 0));
    expect(cluster(3, "web1=node3 web2=node2 web3=node3", 0, groups), "");
    expect(cluster(3, "web1=node1 web2=node2 web3=node3", 0, groups), "");
}

/* Pacemaker's time doubled with every VM of the group: 40 would have taken years. */
static void a_large_group_apart_is_scheduled(void **state)
{
    static const HaRuleStrength strengths[] = {HA_RULE_SOFT, HA_RULE_HARD};
    g_autoptr(GPtrArray) groups = groups_new();
    g_autoptr(GString) vms = g_string_new("web1=-");
    for (guint i = 2; i <= 40; i++)
        g_string_append_printf(vms, " web%u=node%u", i, i);
    for (gsize i = 0; i < G_N_ELEMENTS(strengths); i++) {
        affinity(groups, HA_AFFINITY_APART, strengths[i]);
        expect(cluster(40, vms->str, 0, groups), "Start web1 ( node1 )\n");
    }
}

/* After a power failure. With one constraint for all of them the scheduler would compute for years. */
static void a_large_group_apart_is_started_from_cold(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    g_autoptr(GString) vms = g_string_new("web1=-");
    for (guint i = 2; i <= 48; i++)
        g_string_append_printf(vms, " web%u=-", i);
    affinity(groups, HA_AFFINITY_APART, HA_RULE_SOFT);
    g_autofree char *got = judge(cluster(4, vms->str, 0, groups));
    for (guint node = 1; node <= 4; node++) {
        g_autofree char *end = g_strdup_printf("( node%u )\n", node);
        g_auto(GStrv) parts = g_strsplit(got, end, -1);
        assert_int_equal(g_strv_length(parts) - 1, 12);
    }
}

static void the_rule_of_an_earlier_version_is_cut_into_blocks(void **state)
{
    static const char whole[] = "<rsc_colocation id='hactl-rule-apart-web' score='-13' influence='false'>"
                                "<resource_set id='hactl-rule-apart.0-web'><resource_ref id='hactl-vms-web'/>"
                                "</resource_set></rsc_colocation>";
    g_autoptr(GPtrArray) groups = groups_new();
    g_autoptr(GString) vms = g_string_new("web1=node1");
    for (guint i = 2; i <= 11; i++)
        g_string_append_printf(vms, " web%u=node%u", i, i % 2 + 1);
    affinity(groups, HA_AFFINITY_APART, HA_RULE_SOFT);
    Lab *lab = cluster(3, vms->str, 0, groups);
    g_autoptr(xmlDoc) old = xmlReadMemory(whole, sizeof whole - 1, "old", NULL, 0);
    int flags = cib_sync_call | cib_xpath | cib_multiple;
    assert_int_equal(lab->cib->cmds->remove(lab->cib, "//rsc_colocation", NULL, flags), pcmk_ok);
    assert_int_equal(lab->cib->cmds->create(lab->cib, "constraints", xmlDocGetRootElement(old), cib_sync_call), pcmk_ok);
    g_autoptr(HaConfig) before = decode(lab);
    assert_true(before->by_template);
    g_autoptr(HaConfig) after = apply(lab, ha_change_new(HA_CHANGE_POLICY_COPY, NULL, NULL, NULL));
    assert_false(after->by_template);
    assert_absent(lab, "//rsc_colocation[@id='hactl-rule-apart-web']");
    assert_present(lab, "//rsc_colocation[@id='hactl-rule-block2-web']/resource_set[count(resource_ref)=6]");
    expect(lab, "");
}

static void hard_together_starts_as_one_and_stops_alone(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    affinity(groups, HA_AFFINITY_TOGETHER, HA_RULE_HARD);
    Lab *pinned = cluster(2, "web1=node1 web2=node1", 0, groups);
    pin(pinned, "web2", "node2");
    expect(pinned, "Migrate web2 ( node1 -> node2 )\n");
    expect(cluster(2, "web1=node1 web2=node2", 0, groups), "");
    Lab *stopped = cluster(2, "web1=node1 web2=node1", 0, groups);
    stop(stopped, "web1");
    expect(stopped, "Stop web1 ( node1 )\n");
    expect(cluster(3, "web1=- web2=- web3=-", 0, groups),
        "Start web1 ( node1 )\nStart web2 ( node1 )\nStart web3 ( node1 )\n");
}

/* Each host has room for one VM, and node1 is lost. Returns: (transfer full) what becomes of the others. */
static char *lose_one_of(GPtrArray *groups, const char *strategy)
{
    Lab *lab = cluster(3, "web1=node1 web2=node2 db1=node3", GONE, groups);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    HaChange *change = ha_change_new(HA_CHANGE_PROPERTY_SET, NULL, NULL, strategy);
    change->name = g_strdup("placement-strategy");
    g_ptr_array_add(changes, change);
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    return judge(lab);
}

/* Pacemaker places a VM right after the one that it is with, whatever the rule's score, also where that one was lost.
 * Only where it counts memory does another VM lose its place to it: hactl leaves the strategy at its default. */
static void affinity_costs_no_running_vm_unless_memory_is_counted(void **state)
{
    static const struct {
        HaAffinity kind;
        HaRuleStrength strength;
    } rules[] = {
        {HA_AFFINITY_TOGETHER, HA_RULE_SOFT},
        {HA_AFFINITY_TOGETHER, HA_RULE_HARD},
        {HA_AFFINITY_APART, HA_RULE_SOFT},
        {HA_AFFINITY_APART, HA_RULE_HARD},
    };
    g_autoptr(GPtrArray) groups = groups_new();
    for (gsize i = 0; i < G_N_ELEMENTS(rules); i++) {
        affinity(groups, rules[i].kind, rules[i].strength);
        g_autofree char *uncounted = lose_one_of(groups, "default"), *counted = lose_one_of(groups, "utilization");
        assert_non_null(strstr(uncounted, "Start web1"));
        assert_null(strstr(uncounted, "Stop"));
        assert_non_null(strstr(counted, "Stop db1"));
    }
}

/* A drain under an order is live, those that wait are not restarted with those that they wait for. */
static void an_order_costs_no_running_vm(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    g_ptr_array_add(web(groups)->after, g_strdup("db"));
    Lab *drained = cluster(3, "db1=node1 web1=node1 web2=node2", 0, groups);
    pin(drained, "db1", "node2");
    pin(drained, "web1", "node3");
    expect(drained, "Migrate db1 ( node1 -> node2 )\nMigrate web1 ( node1 -> node3 )\n");
    Lab *stopped = cluster(3, "db1=node1 web1=node1 web2=node2", 0, groups);
    stop(stopped, "db1");
    pin(stopped, "web1", "node3");
    expect(stopped, "Stop db1 ( node1 )\nMigrate web1 ( node1 -> node3 )\n");
    expect(cluster(2, "db1=- web1=node2", 0, groups), "Start db1 ( node1 )\n"); /* web1 runs on */
    expect(cluster(2, "db1=- web1=-", 0, groups), "Start db1 ( node1 )\nStart web1 ( node2 )\n");
}

/* ---- sites ---- */

static void add_property(GPtrArray *changes, const char *name, const char *value)
{
    HaChange *change = ha_change_new(HA_CHANGE_PROPERTY_SET, NULL, NULL, value);
    change->name = g_strdup(name);
    g_ptr_array_add(changes, change);
}

/* @sites: a letter for each node, "-" for none. The cluster has the recommended health scores. */
static Lab *in_sites(const char *sites, const char *line, guint gone, GPtrArray *groups)
{
    Lab *lab = cluster((guint)strlen(sites), line, gone, groups);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    add_property(changes, "node-health-strategy", "progressive");
    add_property(changes, "node-health-base", "10000");
    for (guint i = 0; sites[i]; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i + 1), *site = g_strndup(sites + i, 1);
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_SITE_SET, NULL, node, sites[i] == '-' ? NULL : site));
    }
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    return lab;
}

static GPtrArray *apart_by_site(HaRuleStrength strength)
{
    GPtrArray *groups = groups_new();
    affinity(groups, HA_AFFINITY_APART, strength);
    web(groups)->apart_by = HA_APART_BY_SITE;
    return groups;
}

/* Whichever of the pair is lost, and although node4, the only other host of its site, has more VMs than node2. */
static void apart_by_site_recovers_in_another_site_than_the_other_vm(void **state)
{
    for (HaRuleStrength strength = HA_RULE_SOFT; strength <= HA_RULE_HARD; strength++) {
        g_autoptr(GPtrArray) groups = apart_by_site(strength);
        db(groups)->tier = 1;
        expect(in_sites("abba", "web1=- web2=node3 db1=node4", GONE, groups), "Start web1 ( node4 )\n");
        expect(in_sites("abba", "web1=node3 web2=- db1=node4", GONE, groups), "Start web2 ( node4 )\n");
        expect(in_sites("-bb-", "web1=- web2=node3 db1=node4", GONE, groups), "Start web1 ( node4 )\n");
        expect(in_sites("abcca", "web1=- web2=node2 web3=node3 db1=node5", GONE, groups), "Start web1 ( node5 )\n");
        expect(in_sites("aabb", "web1=- web2=-", 0, groups), "Start web1 ( node1 )\nStart web2 ( node3 )\n");
    }
}

static void apart_by_site_survives_the_loss_of_a_site(void **state)
{
    for (HaRuleStrength strength = HA_RULE_SOFT; strength <= HA_RULE_HARD; strength++) {
        g_autoptr(GPtrArray) groups = apart_by_site(strength);
        expect(in_sites("abb", "web1=- web2=node3", GONE, groups), "Start web1 ( node2 )\n");
        expect(in_sites("abb", "web1=node2 web2=-", GONE, groups), "Start web2 ( node3 )\n");
        g_autofree char *three = judge(in_sites("abc", "web1=- web2=node2 web3=node3", GONE, groups));
        assert_true(g_regex_match_simple("^Start web1 [^\n]*\n$", three, 0, 0)); /* and no other VM moves */
        expect(in_sites("abb", "web1=node2 web2=node3", GONE, groups), "");
        expect(in_sites("abb", "web1=node2 web2=node3", 0, groups), ""); /* the site is back */
    }
}

static Lab *changed(Lab *lab, HaChange *change)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, change);
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    return lab;
}

/* A drain gives the host the same score as hardware alerts do. */
static Lab *repelling(Lab *lab, const char *node)
{
    return changed(lab, ha_change_new(HA_CHANGE_WISH_SET, NULL, node, "drain since=1 by=root"));
}

/* With fencing, Pacemaker plans the recovery while the VM still counts as active on the lost node1. */
static void expect_failover(Lab *lab, const char *node)
{
    g_autofree char *want = g_strdup_printf("Move web1 ( node1 -> %s )\n", node);
    HaChange *fencing = ha_change_new(HA_CHANGE_PROPERTY_SET, NULL, NULL, "true");
    fencing->name = g_strdup("stonith-enabled");
    xmlDoc *device = xmlReadDoc(BAD_CAST "<primitive id='bmc' class='stonith' type='fence_dummy'/>", NULL, NULL, 0);
    assert_int_equal(lab->cib->cmds->create(lab->cib, "resources", xmlDocGetRootElement(device), cib_sync_call), pcmk_ok);
    xmlFreeDoc(device);
    g_autofree char *got = judge(changed(lab, fencing));
    if (!strstr(got, want) || strstr(got, "web2"))
        fail_msg("%s", got);
}

static void a_pair_is_recovered_apart_before_the_host_is_fenced(void **state)
{
    for (HaRuleStrength strength = HA_RULE_SOFT; strength <= HA_RULE_HARD; strength++) {
        g_autoptr(GPtrArray) groups = apart_by_site(strength);
        expect_failover(in_sites("abba", "web1=node1 web2=node3", GONE, groups), "node4");
    }
}

static void a_hard_pair_outweighs_health_and_preferences(void **state)
{
    g_autoptr(GPtrArray) groups = apart_by_site(HA_RULE_HARD);
    const char *lost = "web1=node1 web2=node3";
    expect(repelling(in_sites("aabb", lost, GONE, groups), "node2"), "Start web1 ( node2 )\n");
    expect_failover(repelling(in_sites("aabb", lost, GONE, groups), "node2"), "node2");
    g_ptr_array_add(web(groups)->prefer, g_strdup("node4"));
    g_ptr_array_add(web(groups)->only_on, g_strdup("node4"));
    web(groups)->prefer_strength = HA_RULE_HARD;
    expect(in_sites("aabb", lost, GONE, groups), "Start web1 ( node2 )\n");
    expect_failover(repelling(repelling(in_sites("aabb", lost, GONE, groups), "node2"), "node3"), "node2");
    expect(repelling(in_sites("aabc", lost, 0, groups), "node1"), ""); /* and nothing moves without a failure */
}

static void neither_a_failing_site_nor_a_ban_draws_a_vm(void **state)
{
    for (HaRuleStrength strength = HA_RULE_SOFT; strength <= HA_RULE_HARD; strength++) {
        g_autoptr(GPtrArray) groups = apart_by_site(strength);
        expect(repelling(in_sites("abb", "web1=node2 web2=node3", 0, groups), "node1"), "");
        Lab *lab = in_sites("abc", "web1=node1 web2=node2", 0, groups);
        xmlDoc *ban = xmlReadDoc(BAD_CAST "<rsc_location id='ban' rsc='web2' node='node3' score='-INFINITY'/>", NULL, NULL, 0);
        assert_int_equal(lab->cib->cmds->create(lab->cib, "constraints", xmlDocGetRootElement(ban), cib_sync_call), pcmk_ok);
        xmlFreeDoc(ban);
        expect(lab, "");
    }
}

static void soft_rules_about_sites_move_nothing(void **state)
{
    g_autoptr(GPtrArray) groups = apart_by_site(HA_RULE_SOFT);
    g_autoptr(GString) vms = g_string_new("web1=node1");
    for (guint i = 2; i <= 40; i++)
        g_string_append_printf(vms, " web%u=node1", i);
    g_ptr_array_add(web(groups)->only_on, g_strdup("node2"));
    g_ptr_array_add(web(groups)->prefer, g_strdup("node2"));
    g_ptr_array_add(web(groups)->prefer_site, g_strdup("b"));
    web(groups)->prefer_strength = HA_RULE_HARD;
    Lab *lab = in_sites("ab", vms->str, 0, groups);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_SET, NULL, "node1", "drain since=1 by=root"));
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    expect(lab, "");
}

static void a_preferred_site_is_chosen_and_yields(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    g_ptr_array_add(web(groups)->prefer_site, g_strdup("b"));
    expect(in_sites("a-b", "web1=-", 0, groups), "Start web1 ( node3 )\n");
    expect(in_sites("a-b", "web1=-", 3, groups), "Start web1 ( node1 )\n");
}

/* A constraint that names a VM which is gone would make the configuration invalid. */
static void the_pairs_follow_the_members(void **state)
{
    g_autoptr(GPtrArray) groups = apart_by_site(HA_RULE_HARD), changes = ha_change_list_new();
    Lab *lab = in_sites("aab", "web1=- web2=node1 web3=-", 0, groups);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_VM_REMOVE, "web1", NULL, NULL));
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    expect(lab, "Start web3 ( node3 )\n");
}

/* ---- named rules ---- */

/* @text: as in the CIB; NULL removes the rule. */
static Lab *with_rule(Lab *lab, const char *name, const char *text)
{
    g_autofree char *property = g_strconcat(HA_PLACEMENT_PROPERTY, name, NULL);
    g_autoptr(HaPlacement) rule = ha_placement_parse(property, text);
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_placement(name, rule));
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
    return lab;
}

static Lab *with_shop(Lab *lab)
{
    with_rule(lab, "dbs", "apart hard vms=db1,db2");
    return with_rule(lab, "shop", "together hard vms=db1,web1");
}

/* Whichever of a pair is placed first, a lost VM learns where the other one runs. */
static void overlapping_rules_place_lost_vms(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    expect(with_shop(cluster(3, "db1=- web1=- db2=node1 db3=node2 db4=node2 db5=node2", 3, groups)),
        "Start db1 ( node2 )\nStart web1 ( node2 )\n");
    expect(with_shop(cluster(3, "db1=node1 web1=node1 db2=- db3=node2 db4=node2 db5=node2", 3, groups)),
        "Start db2 ( node2 )\n");
    expect(with_shop(cluster(3, "db1=- web1=node3 db2=node1 db3=node3", 0, groups)), "Start db1 ( node3 )\n");
}

static void named_affinities_move_and_stop_nothing(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    expect(with_shop(cluster(3, "db1=node1 db2=node1 web1=node2", 0, groups)), "");
    expect(with_shop(cluster(1, "db1=node1 db2=- web1=node1", 0, groups)), "Start db2 ( node1 )\n");
    expect(with_rule(cluster(1, "db1=- db2=-", 0, groups), "r", "not-on soft groups=db hosts=node1"),
        "Start db1 ( node1 )\nStart db2 ( node1 )\n");
}

static void only_an_enforced_ban_moves_a_vm(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    expect(with_rule(cluster(2, "db1=node1", 0, groups), "r", "not-on hard pending groups=db hosts=node1"), "");
    expect(with_rule(cluster(2, "db1=node1", 0, groups), "r", "not-on hard disabled groups=db hosts=node1"), "");
    expect(with_rule(cluster(2, "db1=node1", 0, groups), "r", "not-on hard groups=db hosts=node1"),
        "Migrate db1 ( node1 -> node2 )\n");
}

static void a_removed_rule_leaves_nothing(void **state)
{
    g_autoptr(GPtrArray) groups = groups_new();
    affinity(groups, HA_AFFINITY_APART, HA_RULE_HARD);
    Lab *lab = with_shop(cluster(3, "db1=node1 db2=node2 web1=node1 web2=node2", 0, groups));
    assert_present(lab, "//rsc_colocation[@id='hactl-rule-link.1-web']");
    assert_absent(lab, "//rsc_colocation[@id='hactl-rule-apart-web']");
    with_rule(with_rule(lab, "dbs", NULL), "shop", NULL);
    assert_present(lab, "//rsc_colocation[@id='hactl-rule-apart-web']");
    assert_absent(lab, "//*[contains(@id, 'sticky') or contains(@id, 'placement') or @id='hactl-rule-floor' or @with-rsc]");
    expect(lab, "");
}

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tiers_begin_in_their_order),
        cmocka_unit_test(soft_rules_move_nothing),
        cmocka_unit_test(what_others_want_moves_nobody_softly_together),
        cmocka_unit_test(soft_rules_choose_and_yield),
        cmocka_unit_test(hard_only_on_holds),
        cmocka_unit_test(hard_apart_moves_and_stops_nobody),
        cmocka_unit_test(a_large_group_apart_is_scheduled),
        cmocka_unit_test(a_large_group_apart_is_started_from_cold),
        cmocka_unit_test(the_rule_of_an_earlier_version_is_cut_into_blocks),
        cmocka_unit_test(hard_together_starts_as_one_and_stops_alone),
        cmocka_unit_test(affinity_costs_no_running_vm_unless_memory_is_counted),
        cmocka_unit_test(an_order_costs_no_running_vm),
        cmocka_unit_test(apart_by_site_recovers_in_another_site_than_the_other_vm),
        cmocka_unit_test(apart_by_site_survives_the_loss_of_a_site),
        cmocka_unit_test(a_pair_is_recovered_apart_before_the_host_is_fenced),
        cmocka_unit_test(a_hard_pair_outweighs_health_and_preferences),
        cmocka_unit_test(neither_a_failing_site_nor_a_ban_draws_a_vm),
        cmocka_unit_test(soft_rules_about_sites_move_nothing),
        cmocka_unit_test(a_preferred_site_is_chosen_and_yields),
        cmocka_unit_test(the_pairs_follow_the_members),
        cmocka_unit_test(overlapping_rules_place_lost_vms),
        cmocka_unit_test(named_affinities_move_and_stop_nothing),
        cmocka_unit_test(only_an_enforced_ban_moves_a_vm),
        cmocka_unit_test(a_removed_rule_leaves_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
