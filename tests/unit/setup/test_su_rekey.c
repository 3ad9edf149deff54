/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `hactl pki replace` on two directories that stand for hosts, with a model of corosync and of libvirt's daemon. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/setup/su_pki.h"
#include "agent/setup/su_pki_file.h"
#include "agent/setup/su_rekey.h"
#include "agent/setup/su_rekey_step.h"
#include "agent/setup/su_seal.h"

#include "tests/unit/support/cert_bench.h"
#include "tests/unit/support/root_bench.h"

#include <string.h>

#define HOSTS 2
#define BITS 1024U /* quick to generate */
#define CONF "totem {\n    crypto_cipher: aes256\n    crypto_hash: sha256\n}\n"

static const char *const nodes[] = {"node1", "node2", NULL};

typedef struct {
    char *root[HOSTS];
    char *daemon_trusts[HOSTS], *daemon_cert[HOSTS]; /* as libvirt's daemon last loaded them */
    char *ring_key;
    GString *wire;       /* all that was sent */
    guint calls, die_at; /* from this call on nothing happens, as if the command were killed; 0: never */
    const char *refuse;  /* nullable: a step that node2 fails */
    gboolean reload_fails, member_joins;
} Cluster;

static char *key_file(const Cluster *cluster, guint host)
{
    gsize len = 0;
    g_autofree char *key = su_pki_file_read(cluster->root[host], SU_KEY_PATH, &len);
    return g_base64_encode((const guchar *)key, len);
}

static void load_daemon(Cluster *cluster, guint host)
{
    g_free(cluster->daemon_trusts[host]);
    g_free(cluster->daemon_cert[host]);
    cluster->daemon_trusts[host] = root_text(cluster->root[host], SU_PKI_LIBVIRT_CA);
    cluster->daemon_cert[host] = root_text(cluster->root[host], SU_PKI_SERVER_CERT);
}

static gboolean accepts(const char *trusted, const char *cert)
{
    g_auto(GStrv) authorities = su_cert_split(trusted);
    for (guint i = 0; authorities[i]; i++)
        if (su_cert_is_by(cert, authorities[i]))
            return TRUE;
    return FALSE;
}

static void assert_migration_works(const Cluster *cluster)
{
    for (guint from = 0; from < HOSTS; from++) {
        guint to = 1 - from;
        g_autofree char *client = root_text(cluster->root[from], SU_PKI_CLIENT_CERT);
        g_autofree char *trusted = root_text(cluster->root[from], SU_PKI_LIBVIRT_CA);
        g_autofree char *memory = root_text(cluster->root[from], SU_PKI_MEMORY_CLIENT_CERT);
        g_autofree char *memory_trusted = root_text(cluster->root[to], SU_PKI_MEMORY_CA);
        assert_true(accepts(cluster->daemon_trusts[to], client));
        assert_true(accepts(trusted, cluster->daemon_cert[to]));
        assert_true(accepts(memory_trusted, memory));
    }
}

static gboolean fails(gboolean so, GError **error)
{
    if (so)
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "injected");
    return so;
}

static gboolean is_dead(Cluster *cluster, GError **error)
{
    cluster->calls++;
    return fails(cluster->die_at && cluster->calls >= cluster->die_at, error);
}

static char *step(gpointer data, const char *node, const char *order, GError **error)
{
    Cluster *cluster = data;
    guint at = strcmp(node, nodes[0]) == 0 ? 0 : 1;
    const char *const names[] = {node, NULL};
    const SuRekeyHost host = {.root = cluster->root[at], .names = names, .seal_bits = BITS};
    gboolean reload = FALSE;
    if (is_dead(cluster, error) || fails(at == 1 && cluster->refuse && strstr(order, cluster->refuse), error))
        return NULL;
    char *answer = su_rekey_step(&host, order, &reload, error);
    g_string_append_printf(cluster->wire, "%s%s", order, answer ? answer : "");
    if (reload) {
        load_daemon(cluster, at);
        assert_migration_works(cluster);
        assert_int_equal(su_pki_owner(host.root), SU_PKI_OWNER_HACTL);
    }
    return answer;
}

static gboolean reload(gpointer data, GError **error)
{
    Cluster *cluster = data;
    if (is_dead(cluster, error) || fails(cluster->reload_fails, error))
        return FALSE;
    g_autofree char *other = key_file(cluster, 1);
    g_free(cluster->ring_key);
    cluster->ring_key = key_file(cluster, 0);
    assert_string_equal(cluster->ring_key, other); /* otherwise the cluster splits */
    return TRUE;
}

static gboolean check_members(gpointer data, GError **error)
{
    Cluster *cluster = data;
    return !is_dead(cluster, error) && !fails(cluster->member_joins, error);
}

static void say(gpointer data, const char *text)
{
}

static const SuRekeyOps ops = {.step = step, .reload = reload, .check_members = check_members, .say = say};

static gboolean replace(Cluster *cluster, GError **error)
{
    cluster->calls = 0;
    g_autoptr(SuRekey) rekey = su_rekey_new("prod", nodes, &ops, cluster, error);
    return rekey && su_rekey_prepare(rekey, error) && su_rekey_finish(rekey, error);
}

/* With the authorities' names as the released versions made them. */
static int set_up(void **state)
{
    Cluster *cluster = g_new0(Cluster, 1);
    SuPki *pki = g_new0(SuPki, 1);
    g_autofree char *key = g_strnfill(SU_KEY_BYTES_MIN, 'k');
    pki->libvirt = su_cert_authority("hactl libvirt prod", NULL);
    pki->memory = su_cert_authority("hactl memory prod", NULL);
    for (guint i = 0; i < HOSTS; i++) {
        gboolean made;
        assert_int_equal(root_set_up((void **)&cluster->root[i]), 0);
        assert_true(
            su_pki_install(cluster->root[i], pki, (const char *const[]){nodes[i], NULL}, SU_PKI_IF_DUE, &made, NULL));
        root_put(cluster->root[i], SU_CONF_PATH, CONF);
        root_put(cluster->root[i], SU_KEY_PATH, key);
        load_daemon(cluster, i);
    }
    su_pki_free(pki);
    cluster->ring_key = key_file(cluster, 0);
    cluster->wire = g_string_new(NULL);
    *state = cluster;
    return 0;
}

static int tear_down(void **state)
{
    g_autofree Cluster *cluster = *state;
    for (guint i = 0; i < HOSTS; i++) {
        assert_int_equal(root_tear_down((void **)&cluster->root[i]), 0);
        g_free(cluster->daemon_trusts[i]);
        g_free(cluster->daemon_cert[i]);
    }
    g_free(cluster->ring_key);
    g_string_free(cluster->wire, TRUE);
    return 0;
}

static void assert_hosts_are_well(const Cluster *cluster)
{
    for (guint i = 0; i < HOSTS; i++)
        assert_int_equal(su_pki_state(cluster->root[i], (const char *const[]){nodes[i], NULL}), SU_PKI_WELL);
}

static void assert_key_files_are_in_use(const Cluster *cluster)
{
    for (guint i = 0; i < HOSTS; i++) {
        g_autofree char *key = key_file(cluster, i);
        assert_string_equal(key, cluster->ring_key);
    }
}

static void assert_replaces(Cluster *cluster)
{
    g_autofree char *client = root_text(cluster->root[0], SU_PKI_CLIENT_CERT);
    g_autofree char *client_key = root_text(cluster->root[0], SU_PKI_CLIENT_KEY);
    g_autofree char *memory = root_text(cluster->root[0], SU_PKI_MEMORY_CLIENT_CERT);
    g_autofree char *ring_key = g_strdup(cluster->ring_key);
    assert_true(replace(cluster, NULL));
    for (guint i = 0; i < HOSTS; i++) {
        g_autofree char *memory_trusted = root_text(cluster->root[i], SU_PKI_MEMORY_CA);
        assert_false(accepts(cluster->daemon_trusts[i], client));
        assert_false(accepts(memory_trusted, memory));
        assert_false(accepts(cluster->daemon_trusts[i], memory));
        assert_false(su_pki_replacing(cluster->root[i]));
        assert_int_equal(root_mode(cluster->root[i], SU_KEY_PATH), 0400);
    }
    g_autofree char *new_key = root_text(cluster->root[0], SU_PKI_CLIENT_KEY);
    assert_string_not_equal(new_key, client_key);
    assert_string_not_equal(cluster->ring_key, ring_key);
    assert_key_files_are_in_use(cluster);
    assert_hosts_are_well(cluster);
}

static void no_secret_is_sent_in_clear(void **state)
{
    Cluster *cluster = *state;
    assert_replaces(cluster);
    assert_null(strstr(cluster->wire->str, "PRIVATE KEY"));
    assert_null(strstr(cluster->wire->str, cluster->ring_key));
}

static void it_can_be_killed_at_any_point_and_run_again(void **state)
{
    Cluster *cluster = *state;
    assert_replaces(cluster);
    guint calls = cluster->calls;
    assert_true(calls > 7 * HOSTS);
    for (guint at = 1; at <= calls; at++) {
        cluster->die_at = at;
        assert_false(replace(cluster, NULL));
        assert_migration_works(cluster);
        assert_hosts_are_well(cluster); /* so hactld does not renew anything in between */
        g_autofree char *first = key_file(cluster, 0), *second = key_file(cluster, 1);
        if (strcmp(first, second) != 0)
            assert_false(su_rekey_step_allows_reload(cluster->root[0], NULL) ||
                         su_rekey_step_allows_reload(cluster->root[1], NULL));
        cluster->die_at = 0;
        assert_replaces(cluster);
    }
}

static void repeated_failures_do_not_pile_up_authorities(void **state)
{
    Cluster *cluster = *state;
    cluster->refuse = "step=issue";
    for (guint i = 0; i < 5; i++)
        assert_false(replace(cluster, NULL));
    g_auto(GStrv) trusted = su_cert_split(cluster->daemon_trusts[0]);
    assert_int_equal(g_strv_length(trusted), 3); /* node2's, node1's before, and node1's now */

    /* A certificate that is repaired meanwhile leaves the list alone. */
    g_autoptr(SuPki) pki = su_pki_load(cluster->root[1], NULL);
    gboolean made = FALSE;
    root_remove(cluster->root[1], SU_PKI_CLIENT_CERT);
    assert_true(su_pki_install(cluster->root[1], pki, nodes + 1, SU_PKI_IF_DUE, &made, NULL) && made);
    load_daemon(cluster, 1);
    assert_migration_works(cluster);
}

static void a_failed_switch_is_undone(void **state)
{
    Cluster *cluster = *state;
    cluster->refuse = "step=switch";
    assert_false(replace(cluster, NULL));
    assert_key_files_are_in_use(cluster);
    cluster->refuse = NULL;
    cluster->member_joins = TRUE;
    assert_false(replace(cluster, NULL));
    assert_key_files_are_in_use(cluster);
}

static void nothing_changes_if_corosync_cannot_reload(void **state)
{
    Cluster *cluster = *state;
    cluster->reload_fails = TRUE;
    assert_false(replace(cluster, NULL));
    assert_false(su_pki_replacing(cluster->root[0]));
    assert_key_files_are_in_use(cluster);
}

static void the_later_of_two_runs_wins(void **state)
{
    Cluster *cluster = *state;
    g_autoptr(GError) error = NULL;
    g_autoptr(SuRekey) first = su_rekey_new("prod", nodes, &ops, cluster, NULL);
    assert_true(su_rekey_prepare(first, NULL));
    g_autoptr(SuRekey) second = su_rekey_new("prod", nodes, &ops, cluster, NULL);
    assert_true(su_rekey_prepare(second, NULL));
    assert_false(su_rekey_finish(first, &error));
    assert_non_null(strstr(error->message, "another 'hactl pki replace'"));
    assert_true(su_rekey_finish(second, NULL));
    assert_key_files_are_in_use(cluster);
}

static void authorities_that_expire_or_lack_their_keys_are_replaced(void **state)
{
    Cluster *cluster = *state;
    g_autoptr(SuPki) pki = su_pki_load(cluster->root[0], NULL);
    cert_date_authority(pki->libvirt, 1700000000, 2600000000);
    g_autofree char *text = su_pki_format(pki);
    root_put(cluster->root[0], SU_PKI_PATH, text);
    root_put(cluster->root[0], SU_PKI_LIBVIRT_CA, pki->libvirt->cert);
    root_remove(cluster->root[1], SU_PKI_PATH);
    assert_replaces(cluster);
}

static void an_admins_authority_is_not_replaced(void **state)
{
    Cluster *cluster = *state;
    g_autoptr(GError) error = NULL;
    g_autoptr(SuCert) own = su_cert_authority("Example CA", NULL);
    g_autofree char *both = g_strconcat(cluster->daemon_trusts[1], own->cert, NULL);
    g_autofree char *ring_key = g_strdup(cluster->ring_key);
    root_put(cluster->root[1], SU_PKI_LIBVIRT_CA, both);
    assert_false(replace(cluster, &error));
    assert_non_null(strstr(error->message, "on node2 contains another certificate authority"));

    for (guint i = 0; i < HOSTS; i++)
        root_put(cluster->root[i], SU_PKI_LIBVIRT_CA, own->cert);
    g_autoptr(SuRekey) rekey = su_rekey_new("prod", nodes, &ops, cluster, NULL);
    g_autofree char *omissions = su_rekey_omissions(rekey);
    assert_non_null(strstr(omissions, "on node1, node2 are from another certificate authority"));
    assert_true(su_rekey_prepare(rekey, NULL) && su_rekey_finish(rekey, NULL));
    g_autofree char *trusted = root_text(cluster->root[1], SU_PKI_LIBVIRT_CA);
    assert_string_equal(trusted, own->cert);
    assert_string_not_equal(cluster->ring_key, ring_key);
}

static void corosync_conf_says_where_the_key_is(void **state)
{
    static const struct {
        const char *totem;
        SuRekeyKey key;
        const char *path;
    } cases[] = {
        {"", SU_REKEY_KEY_NONE, SU_KEY_PATH},
        {"crypto_hash: none\nsecauth: on", SU_REKEY_KEY_NONE, SU_KEY_PATH},
        {"secauth: on", SU_REKEY_KEY_FILE, SU_KEY_PATH},
        {"crypto_hash: sha1\nkeyfile: /k\nkey: x", SU_REKEY_KEY_FILE, "/k"},
        {"crypto_hash: sha1\nkey: x", SU_REKEY_KEY_INLINE, SU_KEY_PATH},
    };
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *conf = g_strdup_printf("totem {\n%s\n}\n", cases[i].totem), *path = NULL;
        assert_int_equal(su_rekey_key_of(conf, &path), cases[i].key);
        assert_string_equal(path, cases[i].path);
    }
}

static void only_the_addressee_opens_a_seal(void **state)
{
    g_autofree char *private = NULL, *public = NULL, *other = NULL, *other_public = NULL;
    assert_true(su_seal_key_new(BITS, &private, &public, NULL) && su_seal_key_new(BITS, &other, &other_public, NULL));
    g_autofree char *sealed = su_seal(public, "secret", NULL), *opened = su_seal_open(private, sealed, NULL);
    assert_string_equal(opened, "secret");
    assert_null(su_seal_open(other, sealed, NULL));
    char *body = strchr(sealed, '.') + 1;
    *body = *body == 'A' ? 'B' : 'A';
    assert_null(su_seal_open(private, sealed, NULL));
    assert_null(su_seal_open(private, "", NULL));
    assert_null(su_seal("no key", "secret", NULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(no_secret_is_sent_in_clear, set_up, tear_down),
        cmocka_unit_test_setup_teardown(it_can_be_killed_at_any_point_and_run_again, set_up, tear_down),
        cmocka_unit_test_setup_teardown(repeated_failures_do_not_pile_up_authorities, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_failed_switch_is_undone, set_up, tear_down),
        cmocka_unit_test_setup_teardown(nothing_changes_if_corosync_cannot_reload, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_later_of_two_runs_wins, set_up, tear_down),
        cmocka_unit_test_setup_teardown(authorities_that_expire_or_lack_their_keys_are_replaced, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_admins_authority_is_not_replaced, set_up, tear_down),
        cmocka_unit_test(corosync_conf_says_where_the_key_is),
        cmocka_unit_test(only_the_addressee_opens_a_seal),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
