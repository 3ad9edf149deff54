/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A libvirt that answers slowly fails no start as long as the operation has time. */
#include <dlfcn.h>
#include <libvirt/libvirt.h>

#include "agent/migrate/mig_host.h"
#include "resource-agents/start/ra_guard.h"
#include "tests/unit/support/ra_reason.h"
#include "tests/unit/support/ra_world.h"

#define UUID "00000000-0000-0000-0000-000000000001"
#define WEB1                                                                                                           \
    "<domain type='test'><name>web1</name><uuid>" UUID "</uuid><memory>1024</memory><vcpu>1</vcpu>"                    \
    "<os><type>hvm</type></os></domain>"
#define SLOW_MS (MIG_HOST_CALL_MS + 500)

/* These stand before libvirt's own, which they call. Each delay is for one call, unless it is for a peer. */
static gint lookup_ms, list_ms, create_ms, peer_ms, failures_left;

static void delay(gint *ms)
{
    g_usleep((gulong)g_atomic_int_and((guint *)ms, 0) * 1000);
}

virDomainPtr virDomainLookupByName(virConnectPtr conn, const char *name)
{
    virDomainPtr (*real)(virConnectPtr, const char *) = dlsym(RTLD_NEXT, "virDomainLookupByName");

    delay(&lookup_ms);
    if (g_atomic_int_get(&failures_left) == 0)
        return real(conn, name);
    g_atomic_int_add(&failures_left, -1);
    return real(NULL, name); /* as with a connection that has ended */
}

int virConnectListAllDomains(virConnectPtr conn, virDomainPtr **domains, unsigned int flags)
{
    int (*real)(virConnectPtr, virDomainPtr **, unsigned int) = dlsym(RTLD_NEXT, "virConnectListAllDomains");

    delay(&list_ms);
    g_usleep((gulong)g_atomic_int_get(&peer_ms) * 1000);
    return real(conn, domains, flags);
}

virDomainPtr virDomainCreateXML(virConnectPtr conn, const char *xml, unsigned int flags)
{
    virDomainPtr (*real)(virConnectPtr, const char *, unsigned int) = dlsym(RTLD_NEXT, "virDomainCreateXML");

    delay(&create_ms);
    return real(conn, xml, flags);
}

static RaEnv env_with(const World *world, gint64 timeout_s)
{
    g_autofree char *id = store(world, WEB1), *meminfo = g_build_filename(world->proc, "meminfo", NULL);
    RaEnv env = env_for(world, "test:///default", "web1", id);

    assert_true(g_file_set_contents(meminfo, "MemTotal: 67108864 kB\n", -1, NULL));
    env.end_us = env.begin_us + timeout_s * G_TIME_SPAN_SECOND;
    return env;
}

static void slow_answers_are_waited_for(void **state)
{
    g_auto(RaEnv) env = env_with(*state, 120);

    lookup_ms = list_ms = SLOW_MS;
    assert_int_equal(ra_start(&env), RA_OK);
    assert_int_equal(lookup_ms + list_ms, 0);
}

static void a_lost_connection_is_opened_again(void **state)
{
    g_auto(RaEnv) env = env_with(*state, 120);

    failures_left = 2;
    assert_int_equal(ra_start(&env), RA_OK);
    assert_int_equal(failures_left, 0);
}

/* There is no CIB here, so a migration may be on record, and the start depends on the peer's answer. */
static void a_slow_peer_is_waited_for(void **state)
{
    g_auto(RaEnv) env = env_with(*state, 120);
    g_autofree char *why = NULL;

    g_free(env.peers);
    env.peers = g_strdup("default");
    peer_ms = RA_GUARD_LIBVIRT_MS + 500;
    gboolean may_start = ra_guard(&env, UUID, WEB1, env.end_us, &why);
    g_atomic_int_set(&peer_ms, 0);
    if (!may_start)
        fail_msg("%s", why);
}

/* The last test: it leaves a thread behind. */
static void a_timeout_is_called_a_timeout(void **state)
{
    g_auto(RaEnv) env = env_with(*state, 8);
    g_autofree char *reason = NULL;

    create_ms = 3600000;
    assert_int_equal(run_action(ra_start, &env, &reason), RA_ERR_GENERIC);
    assert_true(g_str_has_prefix(reason, "the start timed out: libvirt"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(slow_answers_are_waited_for),
        WORLD_TEST(a_lost_connection_is_opened_again),
        WORLD_TEST(a_slow_peer_is_waited_for),
        WORLD_TEST(a_timeout_is_called_a_timeout),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
