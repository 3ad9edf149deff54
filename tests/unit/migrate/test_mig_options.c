/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_options.h"
#include "agent/migrate/mig_zstd.h"

#include "agent/migrate/mig_error.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#define ALWAYS (VIR_MIGRATE_LIVE | VIR_MIGRATE_PEER2PEER | VIR_MIGRATE_ABORT_ON_ERROR)
#define DEBIAN_12 .source = {9000000, 7002022}, .target = {9000000, 7002022}
#define DEBIAN_13 .source = {11003000, 10000013}, .target = {11003000, 10000013}
#define QEMU_10_1 .source = {11006000, 10001000}, .target = {11006000, 10001000}
#define CALM .written_known = TRUE, .written_bytes_per_s = 8 << 20, .idle_cores = 2, .zstd_mibps = 300
#define THROTTLE .throttle = TRUE, .throttle_percent = 20, .throttle_more_percent = 10

static const char *const one_disk[] = {"vda", NULL};
static const char *const two_disks[] = {"vda", "vdb", NULL};
static const char *const no_disk[] = {NULL};

/* @flags besides ALWAYS, or @refusal: a part of the message. */
typedef struct {
    const char *what;
    MigWish wish;
    unsigned int flags;
    const char *params;
    const char *refusal;
} Row;

static void add_param(GString *text, const virTypedParameter *param)
{
    g_string_append_printf(text, "%s%s=", text->len ? " " : "", param->field);
    switch (param->type) {
    case VIR_TYPED_PARAM_INT:
        g_string_append_printf(text, "%d", param->value.i);
        return;
    case VIR_TYPED_PARAM_ULLONG:
        g_string_append_printf(text, "%llu", param->value.ul);
        return;
    case VIR_TYPED_PARAM_STRING:
        g_string_append(text, param->value.s);
        return;
    default:
        fail_msg("%s has a type that no parameter of a migration has", param->field);
    }
}

static void check(const Row *row)
{
    g_auto(MigOptions) options = {0};
    g_autoptr(GError) error = NULL;
    g_autoptr(GString) params = g_string_new(NULL);

    if (!mig_options_make(&row->wish, &options, &error)) {
        assert_true(g_error_matches(error, MIG_ERROR, MIG_ERROR_REFUSED));
        if (row->refusal == NULL || strstr(error->message, row->refusal) == NULL)
            fail_msg("%s: %s", row->what, error->message);
        return;
    }
    if (row->refusal)
        fail_msg("%s is accepted", row->what);
    for (int i = 0; i < options.n_params; i++)
        add_param(params, &options.params[i]);
    if (options.flags != (row->flags | ALWAYS) || strcmp(params->str, row->params) != 0)
        fail_msg("%s: flags %#x, not %#x; %s", row->what, options.flags, row->flags | ALWAYS, params->str);
}

static void check_all(const Row *rows, gsize n)
{
    for (gsize i = 0; i < n; i++)
        check(&rows[i]);
}

/* Without PEER2PEER and LIVE nothing is ever begun; neither are mt, zlib and TUNNELLED, which no wish can name. */
static void streams(void **state)
{
    static const Row rows[] = {
        {"plain", {DEBIAN_12, .transport = HA_TRANSPORT_PLAIN}, 0, "", NULL},
        {"with a way and a limit", {.transport = HA_TRANSPORT_PLAIN, .stream_uri = "tcp://n2", .bandwidth_mibps = 50},
            0, "migrate_uri=tcp://n2 bandwidth=50", NULL},
        {"parallel, 1", {DEBIAN_12, .transport = HA_TRANSPORT_PARALLEL, .connections = 1}, VIR_MIGRATE_PARALLEL,
            "parallel.connections=1", NULL},
        {"parallel, 255", {DEBIAN_12, .transport = HA_TRANSPORT_PARALLEL, .connections = 255}, VIR_MIGRATE_PARALLEL,
            "parallel.connections=255", NULL},
        {"parallel, 0", {DEBIAN_12, .transport = HA_TRANSPORT_PARALLEL}, 0, NULL, "1 to 255"},
        {"parallel, 256", {DEBIAN_12, .transport = HA_TRANSPORT_PARALLEL, .connections = 256}, 0, NULL, "1 to 255"},
        {"connections that plain has no use for", {.transport = HA_TRANSPORT_PLAIN, .connections = 2}, 0, "", NULL},
        {"xbzrle is never parallel", {DEBIAN_13, .transport = HA_TRANSPORT_XBZRLE, .connections = 2},
            VIR_MIGRATE_COMPRESSED, "compression=xbzrle", NULL},
        {"zstd on Debian 12", {DEBIAN_12, .transport = HA_TRANSPORT_ZSTD, .connections = 2}, 0, NULL, "libvirt 9.4"},
        {"zstd towards Debian 12",
            {.source = {11003000, 10000013},
                .target = {9000000, 7002022},
                .transport = HA_TRANSPORT_ZSTD,
                .connections = 2},
            0, NULL, "libvirt 9.4"},
        {"zstd away from Debian 12",
            {.source = {9000000, 7002022},
                .target = {11003000, 10000013},
                .transport = HA_TRANSPORT_ZSTD,
                .connections = 2},
            0, NULL, "libvirt 9.4"},
        {"zstd, the last libvirt without it",
            {.source = {9003000, 8000000},
                .target = {9004000, 8000000},
                .transport = HA_TRANSPORT_ZSTD,
                .connections = 2},
            0, NULL, "libvirt 9.4"},
        {"zstd, the first with it",
            {.source = {9004000, 8000000},
                .target = {9004000, 8000000},
                .transport = HA_TRANSPORT_ZSTD,
                .connections = 2},
            VIR_MIGRATE_PARALLEL | VIR_MIGRATE_COMPRESSED, "parallel.connections=2 compression=zstd", NULL},
        {"zstd, versions unknown", {.transport = HA_TRANSPORT_ZSTD, .connections = 2}, 0, NULL, "libvirt 9.4"},
        {"zstd", {DEBIAN_13, .transport = HA_TRANSPORT_ZSTD, .connections = 2, .encrypt = TRUE},
            VIR_MIGRATE_PARALLEL | VIR_MIGRATE_COMPRESSED | VIR_MIGRATE_TLS, "parallel.connections=2 compression=zstd",
            NULL},
        {"zstd that a policy names, on Debian 12",
            {DEBIAN_12, .transport = HA_TRANSPORT_ZSTD, .yields = TRUE, .connections = 2, .link_mbps = 1000},
            VIR_MIGRATE_COMPRESSED, "compression=xbzrle", NULL},
        {"zstd that a policy names, on Debian 13",
            {DEBIAN_13, .transport = HA_TRANSPORT_ZSTD, .yields = TRUE, .connections = 2, .link_mbps = 1000},
            VIR_MIGRATE_PARALLEL | VIR_MIGRATE_COMPRESSED, "parallel.connections=2 compression=zstd", NULL},
        {"rdma that a policy names, without a card", {.transport = HA_TRANSPORT_RDMA, .yields = TRUE}, 0, "", NULL},
        {"zstd without parallel", {DEBIAN_13, .transport = HA_TRANSPORT_ZSTD}, 0, NULL, "1 to 255"},
        {"rdma without a card", {.transport = HA_TRANSPORT_RDMA, .locks_memory = TRUE}, 0, NULL, "no RDMA device"},
        {"rdma without a hard limit", {.transport = HA_TRANSPORT_RDMA, .has_rdma = TRUE}, 0, NULL, "hard_limit"},
        {"rdma",
            {.transport = HA_TRANSPORT_RDMA, .has_rdma = TRUE, .locks_memory = TRUE, .stream_uri = "tcp://10.0.5.2"}, 0,
            "migrate_uri=rdma://10.0.5.2", NULL},
        {"rdma with TLS", {.transport = HA_TRANSPORT_RDMA, .has_rdma = TRUE, .locks_memory = TRUE, .encrypt = TRUE}, 0,
            NULL, "encrypt"},
    };
    check_all(rows, G_N_ELEMENTS(rows));
}

static void encryption_and_zero_copy(void **state)
{
    static const Row rows[] = {
        {"TLS", {.transport = HA_TRANSPORT_PLAIN, .encrypt = TRUE}, VIR_MIGRATE_TLS, "", NULL},
        {"TLS, another name", {.transport = HA_TRANSPORT_PLAIN, .encrypt = TRUE, .certificate_host = "n2"},
            VIR_MIGRATE_TLS, "tls.destination=n2", NULL},
        {"a name without TLS", {.transport = HA_TRANSPORT_PLAIN, .certificate_host = "n2"}, 0, NULL, "certificate"},
        {"TLS and parallel", {DEBIAN_12, .transport = HA_TRANSPORT_PARALLEL, .connections = 2, .encrypt = TRUE},
            VIR_MIGRATE_TLS | VIR_MIGRATE_PARALLEL, "parallel.connections=2", NULL},
        {"TLS and xbzrle", {DEBIAN_12, .transport = HA_TRANSPORT_XBZRLE, .encrypt = TRUE},
            VIR_MIGRATE_TLS | VIR_MIGRATE_COMPRESSED, "compression=xbzrle", NULL},
        {"zero-copy without parallel", {.transport = HA_TRANSPORT_PLAIN, .zero_copy = TRUE}, 0, NULL, "parallel"},
        {"zero-copy and zstd", {DEBIAN_13, .transport = HA_TRANSPORT_ZSTD, .connections = 2, .zero_copy = TRUE}, 0,
            NULL, "without compression"},
        {"zero-copy and TLS",
            {.transport = HA_TRANSPORT_PARALLEL, .connections = 2, .zero_copy = TRUE, .encrypt = TRUE}, 0, NULL,
            "encrypt"},
        {"zero-copy", {.transport = HA_TRANSPORT_PARALLEL, .connections = 2, .zero_copy = TRUE},
            VIR_MIGRATE_PARALLEL | VIR_MIGRATE_ZEROCOPY, "parallel.connections=2", NULL},
    };
    check_all(rows, G_N_ELEMENTS(rows));
}

static void means_of_an_end(void **state)
{
    static const Row rows[] = {
        {"throttling", {.transport = HA_TRANSPORT_PLAIN, THROTTLE}, VIR_MIGRATE_AUTO_CONVERGE,
            "auto_converge.initial=20 auto_converge.increment=10", NULL},
        {"to 99",
            {.transport = HA_TRANSPORT_PLAIN, .throttle = TRUE, .throttle_percent = 99, .throttle_more_percent = 1},
            VIR_MIGRATE_AUTO_CONVERGE, "auto_converge.initial=99 auto_converge.increment=1", NULL},
        {"by 0", {.transport = HA_TRANSPORT_PLAIN, .throttle = TRUE, .throttle_more_percent = 10}, 0, NULL, "1 to 99"},
        {"by 100",
            {.transport = HA_TRANSPORT_PLAIN, .throttle = TRUE, .throttle_percent = 100, .throttle_more_percent = 10},
            0, NULL, "1 to 99"},
        {"and by 100 more",
            {.transport = HA_TRANSPORT_PLAIN, .throttle = TRUE, .throttle_percent = 20, .throttle_more_percent = 100},
            0, NULL, "1 to 99"},
        {"percentages without throttling", {.transport = HA_TRANSPORT_PLAIN, .throttle_percent = 20}, 0, "", NULL},
        {"post-copy", {DEBIAN_12, .transport = HA_TRANSPORT_PLAIN, .postcopy = TRUE}, VIR_MIGRATE_POSTCOPY, "", NULL},
        {"post-copy with all that goes with it",
            {DEBIAN_12, .transport = HA_TRANSPORT_XBZRLE, .postcopy = TRUE, .postcopy_mibps = 90, .encrypt = TRUE,
                THROTTLE},
            VIR_MIGRATE_POSTCOPY | VIR_MIGRATE_COMPRESSED | VIR_MIGRATE_TLS | VIR_MIGRATE_AUTO_CONVERGE,
            "bandwidth.postcopy=90 compression=xbzrle auto_converge.initial=20 auto_converge.increment=10", NULL},
        {"post-copy that broke", {DEBIAN_12, .transport = HA_TRANSPORT_PLAIN, .postcopy = TRUE, .resume = TRUE},
            VIR_MIGRATE_POSTCOPY | VIR_MIGRATE_POSTCOPY_RESUME, "", NULL},
        {"nothing to resume", {.transport = HA_TRANSPORT_PLAIN, .resume = TRUE}, 0, NULL, "post-copy"},
        {"its bandwidth without it", {.transport = HA_TRANSPORT_PLAIN, .postcopy_mibps = 90}, 0, NULL, "post-copy"},
        {"post-copy and parallel, Debian 12",
            {DEBIAN_12, .transport = HA_TRANSPORT_PARALLEL, .connections = 2, .postcopy = TRUE}, 0, NULL,
            "crashes the VM"},
        {"post-copy and parallel, Debian 13",
            {DEBIAN_13, .transport = HA_TRANSPORT_PARALLEL, .connections = 2, .postcopy = TRUE}, 0, NULL,
            "crashes the VM"},
        {"post-copy and zstd, Debian 13",
            {DEBIAN_13, .transport = HA_TRANSPORT_ZSTD, .connections = 2, .postcopy = TRUE}, 0, NULL, "crashes the VM"},
        {"post-copy and parallel, one host early",
            {.source = {11006000, 10001000},
                .target = {11003000, 10000013},
                .transport = HA_TRANSPORT_PARALLEL,
                .connections = 2,
                .postcopy = TRUE},
            0, NULL, "crashes the VM"},
        {"post-copy and parallel, QEMU 10.1",
            {QEMU_10_1, .transport = HA_TRANSPORT_PARALLEL, .connections = 2, .postcopy = TRUE},
            VIR_MIGRATE_PARALLEL | VIR_MIGRATE_POSTCOPY, "parallel.connections=2", NULL},
        {"persistent", {.transport = HA_TRANSPORT_PLAIN, .persistent = TRUE},
            VIR_MIGRATE_PERSIST_DEST | VIR_MIGRATE_UNDEFINE_SOURCE, "", NULL},
    };
    check_all(rows, G_N_ELEMENTS(rows));
}

static void disks_and_definitions(void **state)
{
    static const Row rows[] = {
        {"all disks", {.transport = HA_TRANSPORT_PLAIN, .disks = {.copy = MIG_COPY_FULL}}, VIR_MIGRATE_NON_SHARED_DISK,
            "", NULL},
        {"two disks, by a port",
            {.transport = HA_TRANSPORT_PLAIN,
                .bandwidth_mibps = 20,
                .disks = {.copy = MIG_COPY_FULL, .targets = two_disks, .port = 49200}},
            VIR_MIGRATE_NON_SHARED_DISK, "bandwidth=10 migrate_disks=vda migrate_disks=vdb disks_port=49200", NULL},
        {"the top of one, by a URI, to both at once",
            {.transport = HA_TRANSPORT_PLAIN,
                .encrypt = TRUE,
                .disks =
                    {.copy = MIG_COPY_TOP, .targets = one_disk, .uri = "tcp://10.0.5.2:49200", .synchronous = TRUE}},
            VIR_MIGRATE_NON_SHARED_INC | VIR_MIGRATE_NON_SHARED_SYNCHRONOUS_WRITES | VIR_MIGRATE_TLS,
            "migrate_disks=vda disks_uri=tcp://10.0.5.2:49200", NULL},
        {"with post-copy", {.transport = HA_TRANSPORT_PLAIN, .postcopy = TRUE, .disks = {.copy = MIG_COPY_FULL}}, 0,
            NULL, "would write to the disk copies too early"},
        {"encrypted, beside parallel connections",
            {.transport = HA_TRANSPORT_PARALLEL,
                .connections = 2,
                .encrypt = TRUE,
                .stream_uri = "tcp://[fd00::2]",
                .disks = {.copy = MIG_COPY_FULL}},
            VIR_MIGRATE_NON_SHARED_DISK | VIR_MIGRATE_PARALLEL | VIR_MIGRATE_TLS,
            "migrate_uri=tcp://[fd00::2] parallel.connections=2 tls.destination=fd00::2", NULL},
        {"a port and a URI",
            {.transport = HA_TRANSPORT_PLAIN, .disks = {.copy = MIG_COPY_FULL, .port = 1, .uri = "tcp://n2:1"}}, 0,
            NULL, "both a port and a URI"},
        {"a port that none is", {.transport = HA_TRANSPORT_PLAIN, .disks = {.copy = MIG_COPY_FULL, .port = 65536}}, 0,
            NULL, "65535"},
        {"disks without a copy", {.transport = HA_TRANSPORT_PLAIN, .disks = {.targets = one_disk}}, 0, NULL,
            "no storage migration was requested"},
        {"a copy of nothing", {.transport = HA_TRANSPORT_PLAIN, .disks = {.copy = MIG_COPY_FULL, .targets = no_disk}},
            0, NULL, "no disk was specified"},
        {"other names there", {.transport = HA_TRANSPORT_PLAIN, .target_xml = "<domain/>"}, 0,
            "destination_xml=<domain/>", NULL},
        {"of a persistent guest",
            {.transport = HA_TRANSPORT_PLAIN,
                .persistent = TRUE,
                .target_xml = "<a/>",
                .target_persistent_xml = "<b/>"},
            VIR_MIGRATE_PERSIST_DEST | VIR_MIGRATE_UNDEFINE_SOURCE, "destination_xml=<a/> persistent_xml=<b/>", NULL},
        {"of a persistent guest, until its next start",
            {.transport = HA_TRANSPORT_PLAIN, .persistent = TRUE, .target_xml = "<a/>"}, 0, NULL, "persistent"},
        {"a definition that nobody keeps", {.transport = HA_TRANSPORT_PLAIN, .target_persistent_xml = "<b/>"}, 0, NULL,
            "persistent"},
    };
    check_all(rows, G_N_ELEMENTS(rows));
}

static void the_automatic_transport_suits_link_and_guest(void **state)
{
    static const struct {
        MigWish wish;
        HaTransport want;
    } rows[] = {
        {{DEBIAN_12, .link_mbps = 0, .mem_bytes = 64ull << 30}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_12, .link_mbps = 1000, .mem_bytes = 64ull << 30}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_12, .link_mbps = 1000, .mem_bytes = 64ull << 30, .postcopy = TRUE}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_12, .link_mbps = 1000, CALM}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_13, .link_mbps = 1000, CALM}, HA_TRANSPORT_ZSTD},
        {{.source = {11003000, 10000013}, .target = {9000000, 7002022}, .link_mbps = 1000, CALM}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_13, .link_mbps = 1000, CALM, .postcopy = TRUE}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_13, .link_mbps = 2500, CALM}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_13, .link_mbps = 200, CALM}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_13, .link_mbps = 1000, .written_known = TRUE, .idle_cores = 1}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_13, .link_mbps = 1000, .idle_cores = 8}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_12, .link_mbps = 2500, .mem_bytes = 64ull << 30}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_12, .link_mbps = 10000, .mem_bytes = 4ull << 30}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_12, .link_mbps = 10000, .mem_bytes = 16ull << 30}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_12, .link_mbps = 10000, .mem_bytes = 15ull << 30, .encrypt = TRUE}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_13, .link_mbps = 10000, .mem_bytes = 1ull << 30, .encrypt = TRUE}, HA_TRANSPORT_PARALLEL},
        {{DEBIAN_13, .mem_bytes = 4ull << 30, .bandwidth_mibps = 100}, HA_TRANSPORT_PARALLEL},
        {{DEBIAN_13, .mem_bytes = 4ull << 30, .bandwidth_mibps = 20}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_13, .link_mbps = 1000, CALM, .bandwidth_mibps = 20}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_13, .link_mbps = 0, .mem_bytes = 4ull << 30}, HA_TRANSPORT_PARALLEL},
        {{DEBIAN_13, .link_mbps = 10000, .mem_bytes = 512 << 20}, HA_TRANSPORT_PLAIN},
        {{DEBIAN_13, .link_mbps = 10000, .mem_bytes = 4ull << 30, .postcopy = TRUE}, HA_TRANSPORT_PLAIN},
        {{.source = {9000000, 7002022}, .target = {11003000, 10000013}, .mem_bytes = 4ull << 30}, HA_TRANSPORT_PLAIN},
        {{.source = {10000000, 8002000}, .target = {10000000, 8002000}, .link_mbps = 1000, CALM}, HA_TRANSPORT_XBZRLE},
        {{DEBIAN_12, .link_mbps = 25000, .mem_bytes = 16ull << 30, .postcopy = TRUE}, HA_TRANSPORT_PLAIN},
        {{QEMU_10_1, .link_mbps = 25000, .mem_bytes = 16ull << 30, .postcopy = TRUE}, HA_TRANSPORT_PARALLEL},
        {{.transport = HA_TRANSPORT_ZSTD, .link_mbps = 100}, HA_TRANSPORT_ZSTD},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(MigOptions) options = {0};
        MigWish wish = rows[i].wish;

        wish.connections = MIG_CONNECTIONS;
        assert_int_equal(mig_options_transport(&wish), rows[i].want);
        if (wish.transport != HA_TRANSPORT_AUTO)
            continue;
        assert_true(mig_options_make(&wish, &options, NULL)); /* it never chooses what it would refuse */
        assert_int_equal(options.transport, rows[i].want);
    }
}

static void a_guest_that_may_outgrow_one_encrypted_connection_gets_several(void **state)
{
#define BIG .encrypt = TRUE, .mem_bytes = 16ull << 30
    static const struct {
        MigWish wish;
        HaTransport want;
        gboolean fragile, postcopy;
    } rows[] = {
        {{DEBIAN_12, BIG, .link_mbps = 10000}, HA_TRANSPORT_PARALLEL, FALSE, FALSE},
        {{DEBIAN_12, BIG, .link_mbps = 1000}, HA_TRANSPORT_PARALLEL, FALSE, FALSE},
        {{DEBIAN_13, BIG, .link_mbps = 1000, CALM}, HA_TRANSPORT_ZSTD, FALSE, FALSE},
        {{DEBIAN_13, BIG, .postcopy = TRUE}, HA_TRANSPORT_PARALLEL, FALSE, FALSE},
        {{BIG}, HA_TRANSPORT_PARALLEL, FALSE, FALSE},
        {{DEBIAN_12, BIG, .transport = HA_TRANSPORT_PLAIN, .yields = TRUE}, HA_TRANSPORT_PARALLEL, FALSE, FALSE},
        {{DEBIAN_12, BIG, .transport = HA_TRANSPORT_XBZRLE, .yields = TRUE}, HA_TRANSPORT_PARALLEL, FALSE, FALSE},
        {{DEBIAN_12, BIG, .transport = HA_TRANSPORT_PLAIN}, HA_TRANSPORT_PLAIN, TRUE, FALSE},
        {{QEMU_10_1, BIG, .transport = HA_TRANSPORT_PLAIN, .yields = TRUE}, HA_TRANSPORT_PLAIN, FALSE, TRUE},
        {{DEBIAN_12, .mem_bytes = 64ull << 30, .postcopy = TRUE}, HA_TRANSPORT_PLAIN, FALSE, TRUE},
        {{DEBIAN_13, .encrypt = TRUE, .mem_bytes = 8ull << 30, .postcopy = TRUE}, HA_TRANSPORT_PLAIN, TRUE, TRUE},
        {{DEBIAN_12, .encrypt = TRUE, .outgrew = TRUE, .transport = HA_TRANSPORT_PLAIN, .yields = TRUE},
            HA_TRANSPORT_PARALLEL, FALSE, FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(MigOptions) options = {0};
        MigWish wish = rows[i].wish;

        wish.connections = MIG_CONNECTIONS;
        assert_int_equal(mig_options_transport(&wish), rows[i].want);
        assert_int_equal(mig_options_is_fragile(&wish), rows[i].fragile);
        assert_int_equal(mig_options_permit_postcopy(&wish), rows[i].postcopy);
        wish.postcopy = TRUE;
        assert_int_equal(mig_options_make(&wish, &options, NULL), rows[i].postcopy);
    }
}

static void connections_follow_the_link_and_the_idle_cores(void **state)
{
    static const struct {
        MigWish wish;
        guint want;
    } rows[] = {
        {{DEBIAN_13, .link_mbps = 0, .idle_cores = 32}, 2},
        {{DEBIAN_13, .link_mbps = 10000, .idle_cores = 32}, 2},
        {{DEBIAN_13, .link_mbps = 25000, .idle_cores = 32}, 5},
        {{DEBIAN_13, .link_mbps = 100000, .idle_cores = 32}, 8},
        {{DEBIAN_13, .link_mbps = 100000, .idle_cores = 3}, 3},
        {{DEBIAN_13, .link_mbps = 100000, .idle_cores = 0}, 2},
        {{DEBIAN_12, .link_mbps = 100000, .idle_cores = 32}, 2},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(mig_options_connections(&rows[i].wish), rows[i].want);
}

static void postcopy_is_permitted_where_it_would_be_accepted(void **state)
{
    for (int t = HA_TRANSPORT_AUTO; t <= HA_TRANSPORT_RDMA; t++) {
        MigWish wish = {
            DEBIAN_13, .transport = (HaTransport)t, .connections = 2, .has_rdma = TRUE, .locks_memory = TRUE};
        g_auto(MigOptions) options = {0};

        wish.postcopy = TRUE;
        assert_int_equal(mig_options_make(&wish, &options, NULL), mig_options_permit_postcopy(&wish));
        wish.disks.copy = MIG_COPY_FULL;
        assert_false(mig_options_permit_postcopy(&wish));
    }
}

/* A guest that leaves the cluster is defined where it comes to, and nowhere else; one that is taken in here is not. */
static void across_the_border(void **state)
{
    MigWish out, in;
    g_auto(MigOptions) sent = {0}, taken = {0};

    mig_wish_init(&out);
    out.settles = TRUE;
    mig_wish_init(&in);
    in.by_client = in.persistent = TRUE;
    in.target_xml = "<domain/>";
    assert_true(mig_options_make(&out, &sent, NULL));
    assert_int_equal(sent.flags, ALWAYS | VIR_MIGRATE_PERSIST_DEST);
    assert_true(mig_options_make(&in, &taken, NULL));
    assert_int_equal(taken.flags, (ALWAYS & ~VIR_MIGRATE_PEER2PEER) | VIR_MIGRATE_UNDEFINE_SOURCE | VIR_MIGRATE_PAUSED);
}

static void zstd_is_chosen_where_the_idle_cores_outrun_the_link(void **state)
{
    static const struct {
        guint link_mbps, limit_mibps;
        double idle_cores;
        guint zstd_mibps;
        HaTransport transport;
        guint connections;
    } rows[] = {
        {1000, 0, 2, 300, HA_TRANSPORT_ZSTD, 2},
        {1000, 0, 1, 300, HA_TRANSPORT_ZSTD, 2},
        {1000, 0, 1, 150, HA_TRANSPORT_XBZRLE, 2},
        {1000, 0, 0.8, 300, HA_TRANSPORT_ZSTD, 2},
        {1000, 0, 0.5, 300, HA_TRANSPORT_XBZRLE, 2},
        {1000, 0, 2, 60, HA_TRANSPORT_XBZRLE, 2},
        {1000, 0, 16, 60, HA_TRANSPORT_ZSTD, 6},
        {2500, 0, 4, 300, HA_TRANSPORT_ZSTD, 3},
        {10000, 0, 4, 300, HA_TRANSPORT_PARALLEL, 2},
        {10000, 0, 32, 300, HA_TRANSPORT_ZSTD, 8},
        {25000, 0, 32, 300, HA_TRANSPORT_PARALLEL, 5},
        {25000, 200, 32, 300, HA_TRANSPORT_ZSTD, 5},
        {0, 0, 32, 300, HA_TRANSPORT_PARALLEL, 2},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        MigWish wish = {DEBIAN_13, .mem_bytes = 8ULL << 30, .written_known = TRUE, .link_mbps = rows[i].link_mbps,
            .bandwidth_mibps = rows[i].limit_mibps, .idle_cores = rows[i].idle_cores, .zstd_mibps = rows[i].zstd_mibps};

        wish.connections = mig_options_connections(&wish);
        assert_int_equal(mig_options_transport(&wish), rows[i].transport);
        assert_int_equal(wish.connections, rows[i].connections);
    }
    assert_in_range(mig_zstd_mibps(), 1, G_MAXUINT16 - 1);
}

/* Measuring them takes time, which a small guest's migration would spend for nothing. */
static void idle_cores_are_measured_whenever_they_matter(void **state G_GNUC_UNUSED)
{
    static const HaTransport transports[] = {
        HA_TRANSPORT_AUTO, HA_TRANSPORT_PLAIN, HA_TRANSPORT_PARALLEL, HA_TRANSPORT_ZSTD};
    for (guint t = 0; t < G_N_ELEMENTS(transports); t++)
        for (guint link_mbps = 100; link_mbps <= 100000; link_mbps *= 10)
            for (guint64 mib = 128; mib <= 1 << 20; mib *= 2) {
                MigWish busy = {DEBIAN_13, CALM, .transport = transports[t], .encrypt = TRUE, .link_mbps = link_mbps,
                    .mem_bytes = mib << 20};
                MigWish idle = busy;
                busy.idle_cores = 0;
                idle.idle_cores = 64;
                busy.connections = mig_options_connections(&busy);
                idle.connections = mig_options_connections(&idle);
                HaTransport transport = mig_options_transport(&idle);
                gboolean parallel = transport == HA_TRANSPORT_PARALLEL || transport == HA_TRANSPORT_ZSTD;
                if (transport != mig_options_transport(&busy) || (parallel && idle.connections != busy.connections))
                    assert_true(mig_options_may_use_cores(&busy));
            }
    assert_false(mig_options_may_use_cores(
        &(MigWish){DEBIAN_13, .transport = HA_TRANSPORT_AUTO, .link_mbps = 10000, .mem_bytes = 512 << 20}));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(zstd_is_chosen_where_the_idle_cores_outrun_the_link),
        cmocka_unit_test(streams),
        cmocka_unit_test(encryption_and_zero_copy),
        cmocka_unit_test(means_of_an_end),
        cmocka_unit_test(disks_and_definitions),
        cmocka_unit_test(the_automatic_transport_suits_link_and_guest),
        cmocka_unit_test(a_guest_that_may_outgrow_one_encrypted_connection_gets_several),
        cmocka_unit_test(connections_follow_the_link_and_the_idle_cores),
        cmocka_unit_test(idle_cores_are_measured_whenever_they_matter),
        cmocka_unit_test(postcopy_is_permitted_where_it_would_be_accepted),
        cmocka_unit_test(across_the_border),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
