/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hosts come and go in a corosync.conf that is in use. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <string.h>

#include "agent/setup/su_layout.h"
#include "agent/setup/su_members.h"
#include "agent/setup/su_quorum.h"

#define N(...) ((char *[]){__VA_ARGS__, NULL})

static char *conf_of(char *const *nodes)
{
    g_autoptr(SuCluster) cluster = su_cluster_new("prod", nodes, NULL);
    return su_cluster_conf(cluster);
}

static char *add(const char *conf, const char *text)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(SuNode) node = su_node_new(text, NULL);
    char *changed = su_layout_add(conf, node, 0, &error);
    if (!changed)
        fail_msg("%s", error->message);
    return changed;
}

static void has(const char *conf, const char *text)
{
    if (!strstr(conf, text))
        fail_msg("no '%s' in: %s", text, conf);
}

static void two_become_three_and_two_again(void **state)
{
    g_autofree char *two = conf_of(N("node1=10.0.0.1", "node2=10.0.0.2"));
    g_autofree char *three = add(two, "node3=10.0.0.3");
    g_autofree char *again = su_layout_remove(three, "node1", NULL);
    g_autoptr(SuMembers) members = su_members_of_conf(again);
    assert_null(strstr(three, "two_node"));
    has(three, "        ring0_addr: 10.0.0.3\n        name: node3\n        nodeid: 3\n    }\n}\n");
    has(again, "quorum {\n    two_node: 1\n");
    assert_int_equal(members->nodes->len, 2);
    assert_null(su_members_find(members, "node1"));
    assert_int_equal(su_layout_version(two), 1);
    assert_int_equal(su_layout_version(three), 2);
    assert_int_equal(su_layout_version(again), 3);
    assert_null(su_layout_remove(again, "node2", NULL)); /* one is no cluster */
}

static void what_an_admin_wrote_stays(void **state)
{
    static const char conf[] =
        "# ours\ntotem {\n  version: 2\n  token: 5000 \n}\nquorum {\n  provider: corosync_votequorum\n"
        "  expected_votes: 3\n}\nnodelist {\n  node {\n    name: a\n    nodeid: 7\n    ring0_addr: 10.0.0.1\n  }\n"
        "  # the new one\n  node {\n    name: b\n    nodeid: 32\n    ring0_addr: 10.0.0.2\n  }\n"
        "  node {\n    name: c\n    nodeid: 1\n    ring0_addr: 10.0.0.3\n  }\n}\nlogging {\n  debug: off\n}";
    g_autofree char *more = add(conf, "d=10.0.0.4");
    has(more, "# ours\ntotem {\n    config_version: 1\n  version: 2\n  token: 5000 \n}\n");
    has(more, "    expected_votes: 4\n");
    has(more, "        name: d\n        nodeid: 2\n");
    has(more, "  # the new one\n");
    assert_true(g_str_has_suffix(more, "logging {\n  debug: off\n}"));
}

static char *with_device(const char *conf, const char *device)
{
    g_auto(GStrv) parts = g_strsplit(conf, "    provider: corosync_votequorum\n", 2);
    return g_strconcat(parts[0], "    provider: corosync_votequorum\n", device, parts[1], NULL);
}

static void quorum_devices_follow(void **state)
{
    static const char disk[] = "    device {\n        model: hactl\n        votes: 1\n        disk: /srv/q\n    }\n";
    static const char net[] = "    device {\n        model: net\n        votes: 3\n        net {\n"
                              "            algorithm: lms\n            host: q\n        }\n    }\n";
    g_autofree char *four = conf_of(N("a=10.0.0.1", "b=10.0.0.2", "c=10.0.0.3", "d=10.0.0.4"));
    g_autofree char *by_disk = with_device(four, disk), *by_net = with_device(four, net);
    g_autofree char *three = su_layout_remove(by_disk, "d", NULL), *model = su_layout_device(three);
    g_autofree char *five = add(by_net, "e=10.0.0.5");
    assert_null(model);
    assert_null(strstr(three, "disk:"));
    has(five, "        votes: 4\n");
    has(five, "            host: q\n");

    g_autofree char *fewer = su_layout_remove(by_net, "d", NULL), *two = su_layout_remove(fewer, "c", NULL);
    assert_null(strstr(two, "two_node")); /* the device is the third vote */
    has(two, "        votes: 1\n");
}

static void a_new_address_takes_two_steps(void **state)
{
    g_autofree char *conf = conf_of(N("a=10.0.0.1,10.1.0.1", "b=10.0.0.2,10.1.0.2"));
    g_autoptr(SuNode) node = su_node_new("a=10.0.0.9,10.1.0.1", NULL);
    g_autoptr(SuNode) taken = su_node_new("a=10.0.0.2,10.1.0.1", NULL);
    g_autoptr(GError) error = NULL;
    g_autofree char *between = NULL, *after = su_layout_replace(conf, "a", node, &between, NULL);
    assert_false(su_cluster_conf_has_node(between, "a"));
    has(between, "two_node: 1");
    has(after, "        ring0_addr: 10.0.0.9\n        ring1_addr: 10.1.0.1\n        name: a\n        nodeid: 1\n");
    assert_int_equal(su_layout_version(between), 2);
    assert_int_equal(su_layout_version(after), 3);
    assert_null(su_layout_replace(conf, "a", taken, &between, &error));
    has(error->message, "same address 10.0.0.2");
}

static void what_does_not_fit_is_refused(void **state)
{
    static const struct {
        const char *node, *says;
    } cases[] = {{"a=10.0.0.9", "listed twice"}, {"c=10.0.0.1", "same address"}, {"c=10.0.0.3,10.1.0.3", "each link"}};
    g_autofree char *conf = conf_of(N("a=10.0.0.1", "b=10.0.0.2"));
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(SuNode) node = su_node_new(cases[i].node, NULL);
        assert_null(su_layout_add(conf, node, 0, &error));
        has(error->message, cases[i].says);
    }
    g_autoptr(GError) unknown = NULL;
    g_autoptr(GError) nameless = NULL;
    assert_null(su_layout_remove(conf, "c", &unknown));
    has(unknown->message, "no host c; the cluster is 'prod' with a, b");
    assert_null(su_layout_remove(
        "totem {\n}\nquorum {\n}\nnodelist {\n node {\n ring0_addr: 10.0.0.1\n }\n}\n", "x", &nameless));
    has(nameless->message, "without a name or nodeid");
}

static void a_digest_tells_what_has_to_agree(void **state)
{
    g_autofree char *conf = conf_of(N("a=10.0.0.1", "b=10.0.0.2", "c=10.0.0.3")), *more = add(conf, "d=10.0.0.4");
    g_autofree char *commented = g_strconcat("# mine\n", conf, NULL);
    g_autofree char *one = su_layout_digest(conf), *same = su_layout_digest(commented), *other = su_layout_digest(more);
    assert_string_equal(one, same);
    assert_string_not_equal(one, other);
}

static char *edited(const char *conf, const char *old, const char *text)
{
    GString *copy = g_string_new(conf);
    assert_true(g_string_replace(copy, old, text, 0) > 0);
    return g_string_free(copy, FALSE);
}

static char *with_disk(const char *conf)
{
    return su_quorum_conf(conf, &(SuQuorumDisk){"hactl", "/dev/q", 1200, 3300}, NULL);
}

static void link_numbers_follow_the_cluster(void **state)
{
    g_autofree char *usual = conf_of(N("a=10.0.0.1,10.1.0.1", "b=10.0.0.2,10.1.0.2"));
    g_autofree char *conf = edited(usual, "ring1_addr", "ring2_addr"), *more = add(conf, "c=10.0.0.3,10.1.0.3");
    g_autoptr(SuNode) node = su_node_new("d=10.0.0.4,10.1.0.4", NULL);
    g_autofree char *between = NULL, *other = su_layout_replace(conf, "b", node, &between, NULL);
    assert_int_equal(su_layout_links(conf), 0x5);
    has(more, "ring0_addr: 10.0.0.3\n        ring2_addr: 10.1.0.3\n");
    has(other, "ring0_addr: 10.0.0.4\n        ring2_addr: 10.1.0.4\n");
}

static void a_host_takes_the_place_of_another(void **state)
{
    static const struct {
        const char *node;
        gboolean disk;
        guint32 id;
        gboolean twice;
    } cases[] = {{"c=10.0.0.3", FALSE, 3, FALSE}, {"c=10.0.0.2", FALSE, 3, FALSE}, {"b=10.0.0.3", FALSE, 2, TRUE},
        {"c=10.0.0.3", TRUE, 2, TRUE}, {"c=10.0.0.2", TRUE, 2, FALSE}};
    g_autofree char *pair = conf_of(N("a=10.0.0.1", "b=10.0.0.2")), *disk = with_disk(pair);
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        const char *conf = cases[i].disk ? disk : pair;
        g_autoptr(SuNode) node = su_node_new(cases[i].node, NULL);
        g_autofree char *between = NULL, *after = su_layout_replace(conf, "b", node, &between, NULL);
        g_autoptr(SuMembers) members = su_members_of_conf(after);
        assert_int_equal(members->nodes->len, 2);
        assert_string_equal(su_members_find(members, node->name)->addresses, node->addresses->pdata[0]);
        assert_int_equal(su_layout_id(after, node->name), cases[i].id);
        assert_int_equal(between != NULL, cases[i].twice);
        assert_int_equal(su_layout_version(after), cases[i].twice ? 3 : 2);
        has(after, cases[i].disk ? "disk: /dev/q" : "two_node: 1");
        SuVotes votes = su_layout_votes(conf, after, (const char *[]){"a", NULL}, cases[i].disk);
        assert_int_equal(votes.present, votes.needed);
    }
    g_autoptr(SuNode) taken = su_node_new("a=10.0.0.9", NULL);
    g_autoptr(GError) error = NULL;
    char *between = NULL;
    assert_null(su_layout_replace(pair, "b", taken, &between, &error));
    has(error->message, "listed twice");
    g_clear_error(&error);
    assert_null(su_layout_remove(pair, "b", &error));
    has(error->message, "'hactl node replace b NODE=ADDRESS'");
}

#define DISK "device {\n model: hactl\n votes: 1\n }"
#define SPLIT "device {\n model: net\n votes: 1\n net {\n algorithm: ffsplit\n }\n }"
#define LAST "device {\n model: net\n net {\n algorithm: lms\n }\n }"

static void votes_are_counted_under_the_new_list(void **state)
{
    static const struct {
        guint hosts, present; /* the first ones */
        const char *quorum;   /* in its section */
        gboolean device_votes;
        char change; /* '+': add a host; '-', '=': remove or replace the last one */
        SuVotes votes;
    } cases[] = {
        {3, 3, "", FALSE, '+', {3, 3, 4}}, {3, 2, "", FALSE, '+', {2, 3, 4}},
        {2, 2, "two_node: 1", FALSE, '+', {2, 2, 3}}, {2, 1, "two_node: 1", FALSE, '+', {1, 2, 3}},
        {2, 1, "two_node: 1", FALSE, '=', {1, 1, 2}},
        {5, 3, "", FALSE, '+', {3, 4, 6}}, /* as with two hosts that have not joined yet */
        {3, 2, "expected_votes: 3", FALSE, '+', {2, 3, 4}}, {2, 2, DISK, TRUE, '+', {2, 2, 3}},
        {2, 1, DISK, TRUE, '+', {1, 2, 3}}, /* the disk goes */
        {4, 2, DISK, TRUE, '=', {3, 3, 5}},
        {4, 2, DISK, TRUE, '-', {2, 3, 5}}, /* the disk stops while four hosts are expected */
        {4, 3, DISK, TRUE, '-', {3, 2, 3}}, {2, 1, SPLIT, TRUE, '+', {1, 2, 3}}, {2, 2, SPLIT, TRUE, '+', {2, 2, 3}},
        {2, 1, SPLIT, TRUE, '=', {2, 2, 3}}, {2, 1, SPLIT, FALSE, '=', {1, 2, 3}}, /* the server is down */
        {4, 2, SPLIT, TRUE, '-', {2, 2, 3}}, /* the server votes until corosync reloads */
        {2, 1, LAST, TRUE, '+', {3, 3, 5}}, {2, 1, "auto_tie_breaker: 1", FALSE, '=', {1, 1, 2}},
        {3, 2, "auto_tie_breaker: 1", FALSE, '+', {2, 3, 4}},
        {5, 1, "", FALSE, '=', {1, 3, 5}}, /* a reload undoes 'corosync-quorumtool -e 1' */
    };
    static const char *const names[] = {"a", "b", "c", "d", "e"};
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        const char *present[G_N_ELEMENTS(names) + 1] = {0}, *last = names[cases[i].hosts - 1];
        g_autoptr(GString) conf = g_string_new(NULL);
        g_string_printf(conf, "totem {\n}\nquorum {\n %s\n}\nnodelist {\n", cases[i].quorum);
        for (guint j = 0; j < cases[i].hosts; j++) {
            g_string_append_printf(
                conf, "node {\n name: %s\n nodeid: %u\n ring0_addr: 10.0.0.%u\n}\n", names[j], j + 1, j + 1);
            present[j] = j < cases[i].present ? names[j] : NULL;
        }
        g_string_append(conf, "}\n");
        g_autoptr(SuNode) node = su_node_new("new=10.0.0.9", NULL);
        g_autofree char *between = NULL;
        g_autofree char *wanted = cases[i].change == '+'   ? su_layout_add(conf->str, node, 0, NULL)
                                  : cases[i].change == '-' ? su_layout_remove(conf->str, last, NULL)
                                                           : su_layout_replace(conf->str, last, node, &between, NULL);
        SuVotes votes = su_layout_votes(conf->str, wanted, present, cases[i].device_votes);
        if (memcmp(&votes, &cases[i].votes, sizeof votes) != 0)
            fail_msg("case %u: %u votes of %u, %u needed", i, votes.present, votes.expected, votes.needed);
    }
}

static void a_heavy_host_counts_with_its_votes(void **state)
{
    g_autofree char *equal = conf_of(N("a=10.0.0.1", "b=10.0.0.2", "c=10.0.0.3"));
    g_autofree char *conf = edited(equal, "name: a\n", "name: a\n quorum_votes: 3\n"), *more = add(conf, "d=10.0.0.4");
    SuVotes votes = su_layout_votes(conf, more, (const char *[]){"a", "b", NULL}, FALSE);
    assert_int_equal(votes.present, 4);
    assert_int_equal(votes.expected, 6);
}

static void the_token_changes_with_what_follows_from_it(void **state)
{
    g_autofree char *usual = conf_of(N("a=10.0.0.1", "b=10.0.0.2"));
    g_autofree char *same = su_layout_set_token(usual, 1500, NULL);
    g_autofree char *stock = edited(usual, "    token: 1500\n    token_coefficient: 0\n", "    consensus: 3600\n");
    assert_string_equal(same, usual);
    assert_int_equal(su_layout_token(stock), 0);
    const char *const confs[] = {usual, stock};
    for (guint i = 0; i < G_N_ELEMENTS(confs); i++) {
        g_autofree char *slow = su_layout_set_token(confs[i], 20000, NULL);
        assert_int_equal(su_layout_token(slow), 20000);
        assert_int_equal(su_layout_version(slow), 2);
        has(slow, "    token_coefficient: 0\n");
        assert_null(strstr(slow, "consensus"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_become_three_and_two_again),
        cmocka_unit_test(what_an_admin_wrote_stays),
        cmocka_unit_test(quorum_devices_follow),
        cmocka_unit_test(a_new_address_takes_two_steps),
        cmocka_unit_test(what_does_not_fit_is_refused),
        cmocka_unit_test(link_numbers_follow_the_cluster),
        cmocka_unit_test(a_host_takes_the_place_of_another),
        cmocka_unit_test(votes_are_counted_under_the_new_list),
        cmocka_unit_test(a_heavy_host_counts_with_its_votes),
        cmocka_unit_test(the_token_changes_with_what_follows_from_it),
        cmocka_unit_test(a_digest_tells_what_has_to_agree),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
