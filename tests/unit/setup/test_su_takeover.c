/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What runs against what is written, and what becomes of a cluster that a host has already. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <string.h>

#include "agent/setup/su_cluster.h"
#include "agent/setup/su_takeover.h"

/* As Debian's package ships and starts it. */
#define PACKAGE_CONF                                                                                                   \
    "totem {\r\n\tcluster_name: debian\r\n}\r\nnodelist {\r\n\t# nodes\r\n\tnode {\r\n\t\tname: node1\r\n"             \
    "\t\tnodeid: 1\r\n\t\tring0_addr: 127.0.0.1\r\n\t}\r\n}\r\n"
#define PACKAGE_CMAP                                                                                                   \
    "nodelist.local_node_pos (u32) = 0\nnodelist.node.0.name (str) = node1\nnodelist.node.0.ring0_addr (str) = "       \
    "127.0.0.1\ntotem.cluster_name (str) = debian\n"
#define CMAP                                                                                                           \
    "nodelist.node.0.name (str) = node1\nnodelist.node.0.ring0_addr (str) = 10.0.0.1\n"                                \
    "nodelist.node.1.name (str) = node2\nnodelist.node.1.ring0_addr (str) = 10.0.0.2\ntotem.cluster_name (str) = "     \
    "prod\n"

static char *conf(void)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("prod", (char *[]){"node1=10.0.0.1", "node2=10.0.0.2", NULL}, NULL);
    return su_cluster_conf(cluster);
}

static void test_running_against_written(void **state)
{
    static const struct {
        const char *cmap, *quorum, *says; /* NULL: nothing differs */
    } rows[] = {
        {CMAP, "Expected votes:   2\n", NULL},
        {CMAP, NULL, NULL},
        {CMAP, "Expected votes:   1\n", "expects 1 vote,"},
        {PACKAGE_CMAP, "Expected votes:   1\n",
            "the running cluster is 'debian' with node1, but the configured cluster is 'prod' with node1, node2"},
        {"", NULL, "without a node list"},
    };
    g_autofree char *text = conf();
    g_autoptr(SuMembers) written = su_members_of_conf(text);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(SuMembers) runs = su_members_of_tools(rows[i].cmap, rows[i].quorum);
        g_autofree char *differ = su_members_differ(written, runs);
        if (!rows[i].says != !differ || (differ && !strstr(differ, rows[i].says)))
            fail_msg("row %u: '%s'", i, differ ? differ : "nothing");
    }
}

static void test_an_address_that_changed(void **state)
{
    g_autofree char *text = conf();
    g_autoptr(SuMembers) written = su_members_of_conf(text);
    g_autoptr(SuMembers) runs = su_members_of_tools(CMAP, NULL);
    SuMember *node = runs->nodes->pdata[1];
    g_free(node->addresses);
    node->addresses = g_strdup("10.0.0.9");
    g_autofree char *differ = su_members_differ(written, runs);
    assert_non_null(strstr(differ, "node2 is using the address 10.0.0.9, but the configured address is 10.0.0.2"));
}

static void test_takeover(void **state)
{
    static const char empty[] = "<cib><configuration><resources/></configuration></cib>";
    static const char full[] = "<cib><configuration><resources><group id='g'><primitive id='web1'/></group></resources>"
                               "</configuration></cib>";
    static const char ours[] = "<cib><nvpair name='cluster-name' value='prod'/><primitive id='web1'/></cib>";
    g_autofree char *same = conf();
    const struct {
        const char *written, *cmap, *cib;
        SuTakeover takeover;
    } rows[] = {
        {NULL, NULL, NULL, SU_TAKEOVER_REPLACE},
        {PACKAGE_CONF, PACKAGE_CMAP, empty, SU_TAKEOVER_REPLACE},
        {PACKAGE_CONF, PACKAGE_CMAP, full, SU_TAKEOVER_REFUSE},
        {PACKAGE_CONF, NULL, full, SU_TAKEOVER_REFUSE},
        {same, PACKAGE_CMAP, empty, SU_TAKEOVER_REPLACE}, /* written once, and never restarted */
        {same, PACKAGE_CMAP, full, SU_TAKEOVER_REFUSE},
        {same, CMAP, ours, SU_TAKEOVER_NONE},
        {same, NULL, ours, SU_TAKEOVER_NONE},
        {same, CMAP, full, SU_TAKEOVER_NONE},
        {NULL, NULL, "<cib><broken", SU_TAKEOVER_REPLACE},
    };
    g_autoptr(SuMembers) wanted = su_members_of_conf(same);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(SuMembers) written = rows[i].written ? su_members_of_conf(rows[i].written) : NULL;
        g_autoptr(SuMembers) runs = rows[i].cmap ? su_members_of_tools(rows[i].cmap, NULL) : NULL;
        g_auto(SuCib) cib = su_cib_read(rows[i].cib);
        if (su_takeover_judge(wanted, written, runs, &cib) != rows[i].takeover)
            fail_msg("row %u: another judgement", i);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_running_against_written),
        cmocka_unit_test(test_an_address_that_changed),
        cmocka_unit_test(test_takeover),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
