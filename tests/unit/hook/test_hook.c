/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What libvirt's hook lets start, and what it refuses: by the rule, and as the program that libvirt calls. */
#include "agent/hook/hk_rule.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cmocka.h>

#define WEB "6695eb01-f6a4-8304-79aa-97f2502e193f"
#define OTHER "6695eb01-f6a4-8304-79aa-97f2502e1940"

static void what_would_be_a_second_copy_is_refused(void **state)
{
    static const struct {
        HkPlaceKind kind;
        const char *node, *uuid, *boot;
        const char *part; /* NULL: it may start */
        gboolean stale;
    } cases[] = {
        {HK_PLACE_AWAY, "node2", WEB, "b1", "is running on node2"},
        {HK_PLACE_AWAY, "node2", WEB, "b1", "hactl migrate web --to node1"},
        {HK_PLACE_AWAY, "node2", OTHER, "b1", NULL},
        {HK_PLACE_HERE, "node1", WEB, "b1", NULL},
        {HK_PLACE_NOWHERE, NULL, WEB, "b1", NULL},
        {HK_PLACE_UNKNOWN, "node2", WEB, "b1", "may be running on node2"},
        {HK_PLACE_UNKNOWN, NULL, WEB, "b1", "may be running on another host"},
        /* hactld ended, and the VM may have been moved since */
        {HK_PLACE_HERE, "node1", WEB, "b1", "systemctl start hactld", TRUE},
        {HK_PLACE_NOWHERE, NULL, WEB, "b1", "may be running on another host (this host has no current cluster status",
            TRUE},
        {HK_PLACE_AWAY, "node2", WEB, "b1", "is running on node2", TRUE},
        {HK_PLACE_HERE, "node1", OTHER, "b1", NULL, TRUE},
        /* a fenced host comes back, and libvirt starts what it ran */
        {HK_PLACE_HERE, "node1", WEB, "b2", "since it booted"},
        {HK_PLACE_NOWHERE, NULL, WEB, "b2", "since it booted"},
        {HK_PLACE_HERE, "node1", OTHER, "b2", NULL},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(HkPlaces) known = hk_places_new("b1", "node1");
        hk_places_add(known, "web", WEB, cases[i].kind, cases[i].node);
        g_autofree char *text = hk_places_format(known);
        g_autoptr(HkPlaces) places = hk_places_parse(text);
        g_autofree char *xml = g_strdup_printf("<domain><uuid>%s</uuid></domain>", cases[i].uuid);
        g_autoptr(HkDomain) domain = hk_domain_read("web", xml);
        g_autofree char *refusal = hk_rule_refusal(places, !cases[i].stale, cases[i].boot, domain);

        if (!cases[i].part != !refusal || (refusal && !strstr(refusal, cases[i].part)))
            fail_msg("case %zu: %s", i, refusal ? refusal : "may start");
    }
}

/* By an admin who mounted it to rescue something. */
static void a_disk_that_a_host_uses_is_left_to_it(void **state)
{
    g_autoptr(HkPlaces) known = hk_places_new("b1", "node1");
    hk_places_add(known, "web", WEB, HK_PLACE_NOWHERE, NULL)->used = g_strdup("node2 has \"/srv/a b\" mounted; umount");
    hk_places_add(known, "db", OTHER, HK_PLACE_NOWHERE, NULL);
    g_autofree char *text = hk_places_format(known);
    g_autoptr(HkPlaces) places = hk_places_parse(text);
    g_autoptr(HkDomain) web = hk_domain_read("web", "<domain><uuid>" WEB "</uuid></domain>");
    g_autoptr(HkDomain) db = hk_domain_read("db", "<domain><uuid>" OTHER "</uuid></domain>");
    g_autofree char *refusal = hk_rule_refusal(places, TRUE, "b1", web), *wanted = hk_rule_disk(places, web);

    assert_string_equal(refusal, "hactl: a host writes to its disk: node2 has \"/srv/a b\" mounted; umount");
    assert_string_equal(wanted, "a host writes to its disk: node2 has \"/srv/a b\" mounted; umount");
    assert_null(hk_rule_refusal(places, TRUE, "b1", db));
    assert_null(hk_rule_disk(places, db));
}

static void names_that_are_no_ids_are_typed_in_quotes(void **state)
{
    g_autoptr(HkPlaces) known = hk_places_new("b1", "node1");
    hk_places_add(known, "Windows 10", WEB, HK_PLACE_AWAY, "node2");
    g_autofree char *text = hk_places_format(known);
    g_autoptr(HkPlaces) places = hk_places_parse(text);
    g_autoptr(HkDomain) domain = hk_domain_read("Windows 10", "<domain><uuid>" WEB "</uuid></domain>");
    g_autofree char *refusal = hk_rule_refusal(places, TRUE, "b1", domain);

    assert_non_null(strstr(refusal, "Windows 10 is managed by the cluster and is running on node2"));
    assert_non_null(strstr(refusal, "hactl migrate \"Windows 10\" --to node1"));
    assert_non_null(strstr(refusal, "touch /run/hactl/start/Windows_x0020_10'"));
}

/* virsh create of a file without a uuid, a domain prepared on each host, a copy whose disk was forgotten. */
static void a_disk_of_the_cluster_is_not_written_to_by_others(void **state)
{
    static const struct {
        HkPlaceKind kind;
        const char *name, *disk;
        const char *part; /* NULL: it may start */
    } cases[] = {
        {HK_PLACE_AWAY, "web", "<source file='/srv/a b.img'/>",
            "web is managed by the cluster and is running on node2"},
        {HK_PLACE_AWAY, "test", "<source file='/srv/a b.img'/>",
            "test would write to /srv/a b.img, a disk of the cluster VM web, which is running on node2"},
        {HK_PLACE_AWAY, "test", "<source file='/srv/a b.img'/>", "touch /run/hactl/start/test'"},
        {HK_PLACE_AWAY, "test", "<source file='/srv/other.img'/>", NULL},
        {HK_PLACE_AWAY, "test", "<source file='/srv/a b.img'/><readonly/>", NULL},
        {HK_PLACE_HERE, "test", "<source file='/srv/a b.img'/>", "which is running on this host"},
        {HK_PLACE_UNKNOWN, "test", "<source file='/srv/a b.img'/>", "which may be running on node2"},
        {HK_PLACE_NOWHERE, "rescue", "<source file='/srv/a b.img'/>", NULL},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(HkPlaces) known = hk_places_new("b1", "node1");
        HkPlace *place = hk_places_add(known, "web", WEB, cases[i].kind, "node2");
        g_ptr_array_add(place->disks, g_strdup("rbd:///pool/web"));
        g_ptr_array_add(place->disks, g_strdup("/srv/a b.img"));
        hk_places_add(known, "db", "6695eb01-f6a4-8304-79aa-97f2502e1941", HK_PLACE_AWAY, "node2");
        g_autofree char *text = hk_places_format(known);
        g_autoptr(HkPlaces) places = hk_places_parse(text);
        g_autofree char *xml =
            g_strdup_printf("<domain><uuid>" OTHER "</uuid><devices><disk>%s</disk></devices></domain>", cases[i].disk);
        g_autoptr(HkDomain) domain = hk_domain_read(cases[i].name, xml);
        g_autofree char *refusal = hk_rule_refusal(places, TRUE, "b1", domain);

        if (!cases[i].part != !refusal || (refusal && !strstr(refusal, cases[i].part)))
            fail_msg("case %zu: %s", i, refusal ? refusal : "may start");
    }
}

#define BASED(PATH) "<source file='/srv/c.qcow2'/><backingStore type='file'><source file='" PATH "'/></backingStore>"

static void a_stopped_vm_does_not_start_from_a_disk_that_it_has_left(void **state)
{
    static const struct {
        const char *disks;
        gboolean refused;
    } cases[] = {
        {"<source file='/srv/base.qcow2'/>", TRUE},
        {"<source file='/srv/old/c.qcow2'/>", TRUE},
        {BASED("/srv/base.qcow2"), FALSE},
        {"<source file='/srv/c.qcow2'/></disk><disk><source file='/srv/rescue.img'/>", FALSE},
    };
    g_autoptr(HkPlaces) places = hk_places_new("b1", "node1");
    HkPlace *web = hk_places_add(places, "web", WEB, HK_PLACE_NOWHERE, NULL);
    g_ptr_array_add(web->disks, g_strdup("/srv/c.qcow2"));
    g_ptr_array_add(web->disks, g_strdup("read:/srv/base.qcow2"));
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *xml =
            g_strdup_printf("<domain><uuid>" WEB "</uuid><devices><disk>%s</disk></devices></domain>", cases[i].disks);
        g_autoptr(HkDomain) domain = hk_domain_read("web", xml);
        g_autofree char *refusal = hk_rule_refusal(places, TRUE, "b1", domain);

        assert_true(cases[i].refused ? refusal && strstr(refusal, "the VM uses /srv/c.qcow2") : !refusal);
    }
}

/* clone is based on golden.img; golden writes to it, which it should not. */
static void a_template_is_not_written_to_under_its_clones(void **state)
{
    static const struct {
        HkPlaceKind clone, golden;
        const char *name, *disk;
        const char *part, *wanted; /* past the cluster, and by its will; NULL: it may start */
    } cases[] = {
        {HK_PLACE_AWAY, HK_PLACE_NOWHERE, "test", "<source file='/srv/golden.img'/>",
            "would write to /srv/golden.img, a backing image of clone", "a backing image of clone"},
        {HK_PLACE_NOWHERE, HK_PLACE_NOWHERE, "test", "<source file='/srv/golden.img'/>", "that is stopped",
            "a backing image of clone"},
        {HK_PLACE_AWAY, HK_PLACE_AWAY, "test", BASED("/srv/golden.img"), "which is written to by golden",
            "which is written to by golden, which is running on node2"},
        {HK_PLACE_AWAY, HK_PLACE_NOWHERE, "test", BASED("/srv/golden.img"), NULL, NULL},
        {HK_PLACE_AWAY, HK_PLACE_UNKNOWN, "test", BASED("/srv/golden.img"), "which is written to by golden", NULL},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(HkPlaces) known = hk_places_new("b1", "node1");
        g_ptr_array_add(
            hk_places_add(known, "clone", WEB, cases[i].clone, "node2")->disks, g_strdup("read:/srv/golden.img"));
        g_ptr_array_add(
            hk_places_add(known, "golden", "6695eb01-f6a4-8304-79aa-97f2502e1941", cases[i].golden, "node2")->disks,
            g_strdup("/srv/golden.img"));
        if (cases[i].golden == HK_PLACE_NOWHERE) /* a template that only lies there */
            g_ptr_array_remove_index(known->vms, 1);
        g_autofree char *text = hk_places_format(known);
        g_autoptr(HkPlaces) places = hk_places_parse(text);
        g_autofree char *xml =
            g_strdup_printf("<domain><uuid>" OTHER "</uuid><devices><disk>%s</disk></devices></domain>", cases[i].disk);
        g_autoptr(HkDomain) domain = hk_domain_read(cases[i].name, xml);
        g_autofree char *refusal = hk_rule_refusal(places, TRUE, "b1", domain);
        g_autofree char *bar = hk_rule_disk(places, domain);

        if (!cases[i].part != !refusal || (refusal && !strstr(refusal, cases[i].part)))
            fail_msg("case %zu: %s", i, refusal ? refusal : "may start");
        if (!cases[i].wanted != !bar || (bar && !strstr(bar, cases[i].wanted)))
            fail_msg("case %zu, wanted: %s", i, bar ? bar : "may start");
    }
}

typedef struct {
    char *dir, *places, *starts;
} World;

static int set_up(void **state)
{
    World *world = g_new0(World, 1);

    world->dir = g_dir_make_tmp("test_hook.XXXXXX", NULL);
    world->places = g_build_filename(world->dir, "places", NULL);
    world->starts = g_build_filename(world->dir, "start", NULL);
    g_setenv("HACTL_PLACES", world->places, TRUE);
    g_setenv("HACTL_START_DIR", world->starts, TRUE);
    *state = world;
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;
    g_autofree char *command = g_strdup_printf("rm -rf '%s'", world->dir);

    assert_int_equal(system(command), 0);
    g_free(world->dir);
    g_free(world->places);
    g_free(world->starts);
    g_free(world);
    return 0;
}

/* Returns: may it go on? */
static gboolean call(const char *operation, const char *uuid, char **ret_said)
{
    g_autofree char *command = g_strdup_printf(
        "echo '<domain><name>web</name><uuid>%s</uuid></domain>' | " HOOK " web %s begin -", uuid, operation);
    const char *argv[] = {"/bin/sh", "-c", command, NULL};
    g_autofree char *out = NULL;
    int status = 0;

    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, 0, NULL, NULL, &out, ret_said, &status, NULL));
    assert_string_equal(out, "");
    return status == 0;
}

static void as_libvirt_calls_it(void **state)
{
    const World *world = *state;
    g_autofree char *boot = hk_places_boot(), *said = NULL;
    g_autoptr(HkPlaces) places = hk_places_new(boot, "node1");

    assert_true(call("prepare", WEB, NULL)); /* no cluster here */
    hk_places_add(places, "web", WEB, HK_PLACE_AWAY, "node2");
    g_autofree char *text = hk_places_format(places);
    assert_true(g_file_set_contents(world->places, text, -1, NULL));

    assert_false(call("prepare", WEB, &said));
    assert_non_null(strstr(said, "is running on node2"));
    assert_true(call("prepare", OTHER, NULL));
    assert_true(call("start", WEB, NULL));

    assert_true(call("migrate", WEB, NULL)); /* it arrives, once */
    assert_true(call("prepare", WEB, NULL));
    assert_false(call("prepare", WEB, NULL));
}

/* What was saved fits the disks until the VM runs again, and the cluster sees to that at once. */
static void old_memory_does_not_meet_new_disks(void **state)
{
    const World *world = *state;
    g_autofree char *boot = hk_places_boot(), *said = NULL, *ticket = g_build_filename(world->starts, "web", NULL);
    g_autoptr(HkPlaces) places = hk_places_new(boot, "node1");

    hk_places_add(places, "web", WEB, HK_PLACE_NOWHERE, NULL);
    g_autofree char *text = hk_places_format(places);
    assert_true(g_file_set_contents(world->places, text, -1, NULL));
    assert_false(call("restore", WEB, &said));
    assert_non_null(strstr(said, "virsh managedsave-remove web"));
    assert_non_null(strstr(said, "hactl vm start web"));
    assert_true(call("restore", OTHER, NULL));

    assert_int_equal(g_mkdir_with_parents(world->starts, 0700), 0); /* the admin knows better: both steps pass, once */
    assert_true(g_file_set_contents(ticket, "", 0, NULL));
    assert_true(call("restore", WEB, NULL));
    assert_true(g_file_test(ticket, G_FILE_TEST_EXISTS));
    assert_true(call("prepare", WEB, NULL));
    assert_false(call("restore", WEB, NULL));
}

static void only_a_living_hactld_knows_where_a_vm_is(void **state)
{
    const World *world = *state;
    g_autofree char *boot = hk_places_boot(), *said = NULL;
    g_autofree char *path = g_build_filename(world->dir, "sock", NULL);
    g_autoptr(HkPlaces) places = hk_places_new(boot, "node1");
    struct sockaddr_un address = {.sun_family = AF_UNIX};

    hk_places_add(places, "web", WEB, HK_PLACE_HERE, "node1");
    g_autofree char *text = hk_places_format(places);
    assert_true(g_file_set_contents(world->places, text, -1, NULL));
    g_setenv("HACTL_SOCKET", path, TRUE);
    assert_false(call("prepare", WEB, &said));
    assert_non_null(strstr(said, "systemctl start hactld"));

    int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    g_strlcpy(address.sun_path, path, sizeof address.sun_path);
    assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof address), 0);
    assert_false(call("prepare", WEB, NULL)); /* left by one that was killed */
    assert_int_equal(listen(fd, 1), 0);
    assert_true(call("prepare", WEB, NULL));
    close(fd);
    g_unsetenv("HACTL_SOCKET");
}

static void a_migration_does_not_take_another_pci_device(void **state)
{
    const World *world = *state;
    g_autofree char *script = g_strdup_printf(
        "export HACTL_SYS_ROOT=%s; d=$HACTL_SYS_ROOT/sys/bus/pci/devices/0000:3b:02.0; mkdir -p $d\n"
        "arrive() { echo \"<domain><name>web</name><metadata><p:devices xmlns:p='urn:hactl:pci:1'>"
        "<device address='0000:3b:02.0' id='8086:154c'/></p:devices></metadata><devices><hostdev type='pci'><source>"
        "<address bus='0x3b' slot='2'/></source></hostdev></devices></domain>\" | " HOOK " web migrate begin -; }\n"
        "echo 0x8086 >$d/vendor; echo 0x154c >$d/device; arrive || exit 1\n"
        "echo 0xa182 >$d/device; said=$(arrive 2>&1) && exit 2; echo \"$said\" | grep -q 'is 8086:a182'",
        world->dir);

    assert_int_equal(system(script), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_would_be_a_second_copy_is_refused),
        cmocka_unit_test(a_stopped_vm_does_not_start_from_a_disk_that_it_has_left),
        cmocka_unit_test(a_template_is_not_written_to_under_its_clones),
        cmocka_unit_test(a_disk_of_the_cluster_is_not_written_to_by_others),
        cmocka_unit_test(a_disk_that_a_host_uses_is_left_to_it),
        cmocka_unit_test(names_that_are_no_ids_are_typed_in_quotes),
        cmocka_unit_test_setup_teardown(as_libvirt_calls_it, set_up, tear_down),
        cmocka_unit_test_setup_teardown(old_memory_does_not_meet_new_disks, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_a_living_hactld_knows_where_a_vm_is, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_migration_does_not_take_another_pci_device, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
