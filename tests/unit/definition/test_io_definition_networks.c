/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host's own names of networks, put into what starts or arrives there. */
#include "agent/definition/io_definition_networks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define BRIDGE(mac, name) "<interface type='bridge'><mac address='" mac "'/><source bridge='" name "'/></interface>"
#define NETWORK(mac, more) "<interface type='network'><mac address='" mac "'/><source " more "/></interface>"
#define DOMAIN(devices) "<domain type='kvm'><name>web1</name><devices>" devices "</devices></domain>"
#define ONE "52:54:00:00:00:01"
#define TWO "52:54:00:00:00:02"

static void says(const char *xml, const char *want)
{
    if (!xml || !strstr(xml, want))
        fail_msg("no %s in %s", want, xml ? xml : "nothing");
}

static void a_start_takes_the_hosts_names(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaNetworks) here = ha_networks_parse("node3", "br-guest=br-lan default=lan");
    g_autofree char *xml = io_definition_networks(
        DOMAIN(BRIDGE(ONE, "br-guest") NETWORK(TWO, "network='default' portid='1' bridge='virbr0'")), here);
    says(xml, "<source bridge=\"br-lan\"/>");
    says(xml, "<source network=\"lan\"/>");
    assert_null(io_definition_networks(DOMAIN(BRIDGE(ONE, "br0")), here));
    assert_null(io_definition_networks(DOMAIN(BRIDGE(ONE, "br-guest")), NULL));
    assert_null(io_definition_networks("nonsense", here));
}

/* From a host with a name of its own to another, and home: never by what the last one put in. */
static void a_move_begins_with_the_definition(void **state G_GNUC_UNUSED)
{
    static const char definition[] = DOMAIN(BRIDGE(ONE, "br-guest"));
    g_autoptr(HaNetworks) node2 = ha_networks_parse("node2", "br-guest=br-two");
    g_autoptr(HaNetworks) node3 = ha_networks_parse("node3", "br-guest=br-lan");
    g_autofree char *first = io_definition_networks_moved(DOMAIN(BRIDGE(ONE, "br-guest")), definition, NULL, node3);
    says(first, "bridge=\"br-lan\"");
    g_autofree char *second = io_definition_networks_moved(first, definition, node3, node2);
    says(second, "bridge=\"br-two\"");
    g_autofree char *home = io_definition_networks_moved(second, definition, node2, NULL);
    says(home, "bridge=\"br-guest\"");
    assert_null(io_definition_networks_moved(home, definition, NULL, NULL));

    /* without the definition, and for a card that was attached since, the host's own list is turned round */
    g_autofree char *unknown = io_definition_networks_moved(first, NULL, node3, node2);
    says(unknown, "bridge=\"br-two\"");
    g_autofree char *attached = io_definition_networks_moved(DOMAIN(BRIDGE(TWO, "br-lan")), definition, node3, NULL);
    says(attached, "bridge=\"br-guest\"");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_start_takes_the_hosts_names),
        cmocka_unit_test(a_move_begins_with_the_definition),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
