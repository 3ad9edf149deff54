/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Before a start: another host's domain of the same name, defined there by hand, in libvirt's test driver. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "resource-agents/start/ra_guard.h"
#include "tests/unit/support/tree.h"

#define OURS "6695eb01-f6a4-8304-79aa-97f2502e193f"
#define OTHER "6695eb01-f6a4-8304-79aa-97f2502e1940"

static char *domain(const char *name, const char *uuid, const char *disk)
{
    return g_strdup_printf("<domain type='test'><name>%s</name><uuid>%s</uuid><memory>8192</memory>"
                           "<os><type>hvm</type></os><devices><disk type='file'><source file='%s'/>"
                           "<target dev='vda'/></disk></devices></domain>",
        name, uuid, disk);
}

static void a_namesake_on_our_disk_is_a_copy(void **state)
{
    static const struct {
        const char *name, *uuid, *disk;
        const char *part; /* NULL: it may start */
    } cases[] = {
        {"web1", OURS, "/srv/web1.img", "node2 has it already"},
        {"web1", OTHER, "/srv/web1.img", "node2 is running another domain with the same name and disk"},
        {"web1", OTHER, "/srv/other.img", NULL},
        {"web2", OTHER, "/srv/other.img", NULL},
    };
    char *dir = g_dir_make_tmp("hactl-guard-XXXXXX", NULL);
    g_autofree char *uri = g_strconcat("test://", dir, "/%s.xml", NULL);
    g_autofree char *host = g_build_filename(dir, "node2.xml", NULL);
    g_autofree char *run = g_build_filename(dir, "run", NULL), *xml = domain("web1", OURS, "/srv/web1.img");
    for (gsize i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *other = domain(cases[i].name, cases[i].uuid, cases[i].disk);
        g_autofree char *node = g_strdup_printf("<node>%s</node>", other), *why = NULL;
        gint64 now_us = g_get_monotonic_time();
        RaEnv env = {.vm = (char *)"web1",
            .resource = (char *)"web1",
            .peers = (char *)"node2",
            .migration_uri = uri,
            .run_dir = run,
            .begin_us = now_us};
        assert_true(g_file_set_contents(host, node, -1, NULL));
        gboolean may = ra_guard(&env, OURS, xml, now_us + 60 * G_USEC_PER_SEC, &why);
        if (may != !cases[i].part || (why && !strstr(why, cases[i].part)))
            fail_msg("case %zu: %s", i, why ? why : "may start");
        remove_tree(run);
    }
    remove_tree(dir);
    g_free(dir);
}

static void a_lost_host_is_asked_ahead(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-guard-XXXXXX", NULL), *why = NULL;
    g_autofree char *uri = g_strconcat("test://", dir, "/%s.xml", NULL), *xml = domain("web1", OURS, "/srv/web1.img");
    g_autofree char *host = g_build_filename(dir, "node2.xml", NULL), *node = g_strdup_printf("<node>%s</node>", xml);
    g_autofree char *shared = g_build_filename(dir, "guard", "node2", NULL);
    RaEnv env = {.vm = (char *)"web1",
        .resource = (char *)"web1",
        .peers = (char *)"node2-",
        .migration_uri = uri,
        .run_dir = dir,
        .begin_us = g_get_monotonic_time()};
    gint64 until_us = env.begin_us + 60 * G_USEC_PER_SEC;

    assert_true(g_file_set_contents(host, node, -1, NULL));
    ra_guard_prepare(&env);
    while (!g_file_test(shared, G_FILE_TEST_EXISTS))
        assert_true(ra_env_wait(until_us));
    assert_false(ra_guard(&env, OURS, xml, until_us, &why));
    assert_non_null(strstr(why, "node2 is considered lost but was not fenced"));
    remove_tree(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_namesake_on_our_disk_is_a_copy), cmocka_unit_test(a_lost_host_is_asked_ahead)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
