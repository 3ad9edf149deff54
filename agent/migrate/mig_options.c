/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_options.h"

#include "agent/migrate/mig_error.h"

#include <string.h>

#define ZSTD_SINCE MIG_VERSION(9, 4)               /* libvirt */
#define PARALLEL_POSTCOPY_SINCE MIG_VERSION(10, 1) /* QEMU */
#define PARALLEL_SAFE_SINCE MIG_VERSION(9, 0)      /* QEMU */
#define STREAM_SAFE_SINCE MIG_VERSION(10, 1)       /* QEMU; see mig_stream.h */
#define CONNECTIONS_MAX 255u

#define SLOW_LINK_MBPS 1000u
#define CONNECTION_MBPS 5000u /* what one core encrypts and sends */
#define CONNECTIONS_CHOSEN_MAX 8u
#define ZSTD_GAIN 1.5 /* less is not worth the cores */
#define ZSTD_RATIO 3u /* by which memory in use shrinks: more cores would wait for the link */
#define PARALLEL_FROM_MIBPS 100u
#define PARALLEL_FROM_BYTES (1ull << 30)  /* less is sent in a second or two anyway */
#define OUTGROWS_FROM_BYTES (16ull << 30) /* a busy guest of this size fills a fragile connection in four passes */
#define CALM_SHARE 4 /* a guest that changes less than this part of what the link carries comes to an end by itself */

void mig_wish_init(MigWish *wish)
{
    *wish = (MigWish){
        .transport = HA_TRANSPORT_PLAIN,
        .connections = MIG_CONNECTIONS,
        .throttle_percent = MIG_THROTTLE_PERCENT,
        .throttle_more_percent = MIG_THROTTLE_MORE_PERCENT,
    };
}

/* ---- what goes together ---- */

static gboolean is_parallel(HaTransport transport)
{
    return transport == HA_TRANSPORT_PARALLEL || transport == HA_TRANSPORT_ZSTD;
}

static unsigned long older_qemu(const MigWish *wish)
{
    return MIN(wish->source.qemu, wish->target.qemu);
}

/* Before QEMU 9.0 the source's QEMU can crash, and the guest with it, if one connection fails while another is still
 * being made. That is rare, but speed alone is not worth it. */
static gboolean parallel_is_safe(const MigWish *wish)
{
    return older_qemu(wish) >= PARALLEL_SAFE_SINCE;
}

/* QEMU exceeds a limit by up to 15 MiB/s with parallel connections, which matters where the limit is low. */
static gboolean suits_parallel(const MigWish *wish)
{
    return parallel_is_safe(wish) && (wish->bandwidth_mibps == 0 || wish->bandwidth_mibps >= PARALLEL_FROM_MIBPS);
}

static gboolean is_fragile(const MigWish *wish, HaTransport transport)
{
    return wish->encrypt && !is_parallel(transport) && older_qemu(wish) < STREAM_SAFE_SINCE;
}

static gboolean may_outgrow(const MigWish *wish, HaTransport transport)
{
    return is_fragile(wish, transport) && (wish->outgrew || wish->mem_bytes >= OUTGROWS_FROM_BYTES);
}

/* Before QEMU 10.1 the target's QEMU dies at the end of such a switch, and libvirt 9.0 reports success. */
static gboolean parallel_permits_postcopy(const MigWish *wish)
{
    return older_qemu(wish) >= PARALLEL_POSTCOPY_SINCE;
}

static gboolean both_know_zstd(const MigWish *wish)
{
    return MIN(wish->source.libvirt, wish->target.libvirt) >= ZSTD_SINCE;
}

/* What the migration may send. Returns: MiB/s; 0: not known. */
static guint64 rate_mibps(const MigWish *wish)
{
    guint64 link_mibps = (guint64)wish->link_mbps * 1000000 / 8 >> 20;

    return link_mibps && wish->bandwidth_mibps ? MIN(link_mibps, wish->bandwidth_mibps)
                                               : MAX(link_mibps, wish->bandwidth_mibps);
}

/* Do @cores compress clearly more than could be sent without compression? */
static gboolean outruns_link(const MigWish *wish, double cores)
{
    return rate_mibps(wish) && cores * wish->zstd_mibps >= ZSTD_GAIN * (double)rate_mibps(wish);
}

gboolean mig_options_may_compress(const MigWish *wish)
{
    return both_know_zstd(wish) && suits_parallel(wish) && !wish->postcopy && rate_mibps(wish) && wish->idle_cores > 0;
}

/* A guest that writes much gets there sooner by the changes alone, which zstd can't send. */
static gboolean suits_zstd(const MigWish *wish)
{
    return mig_options_may_compress(wish) && outruns_link(wish, MIN(wish->idle_cores, wish->connections)) &&
           wish->written_known && wish->written_bytes_per_s < (rate_mibps(wish) << 20) / CALM_SHARE;
}

static gboolean is_slow(const MigWish *wish)
{
    return wish->link_mbps != 0 && wish->link_mbps <= SLOW_LINK_MBPS;
}

gboolean mig_options_may_use_cores(const MigWish *wish)
{
    gboolean by_size = wish->mem_bytes >= PARALLEL_FROM_BYTES || wish->outgrew;

    return parallel_is_safe(wish) && (is_parallel(wish->transport) || is_slow(wish) || by_size);
}

static HaTransport by_link(const MigWish *wish)
{
    gboolean slow = is_slow(wish);

    if (suits_zstd(wish) && (slow || wish->mem_bytes >= PARALLEL_FROM_BYTES))
        return HA_TRANSPORT_ZSTD;
    if (!slow && wish->mem_bytes >= PARALLEL_FROM_BYTES && suits_parallel(wish) &&
        (!wish->postcopy || parallel_permits_postcopy(wish)))
        return HA_TRANSPORT_PARALLEL;
    /* A guest that may need post-copy is given the one stream on which the switch was tried. */
    return !slow || wish->postcopy ? HA_TRANSPORT_PLAIN : HA_TRANSPORT_XBZRLE;
}

/* Returns: static: why these two hosts, or this guest, can't have it; NULL: they can. */
static const char *lack_of(const MigWish *wish, HaTransport transport)
{
    if (transport == HA_TRANSPORT_ZSTD && !both_know_zstd(wish))
        return "zstd needs libvirt 9.4 or later on both hosts; xbzrle works with earlier ones";
    if (transport == HA_TRANSPORT_RDMA && wish->encrypt)
        return "RDMA does not support the encryption that hactl.conf requires; use another transport";
    if (transport == HA_TRANSPORT_RDMA && !wish->has_rdma)
        return "this host has no RDMA device (see 'rdma link'); use another transport";
    if (transport == HA_TRANSPORT_RDMA && !wish->locks_memory)
        return "RDMA requires a memory limit (<memtune><hard_limit>) in the VM's definition";
    return NULL;
}

HaTransport mig_options_transport(const MigWish *wish)
{
    gboolean gives_way = wish->yields && (lack_of(wish, wish->transport) || may_outgrow(wish, wish->transport));

    if (wish->transport != HA_TRANSPORT_AUTO && !gives_way)
        return wish->transport;
    HaTransport fastest = by_link(wish);

    return may_outgrow(wish, fastest) ? HA_TRANSPORT_PARALLEL : fastest;
}

gboolean mig_options_is_fragile(const MigWish *wish)
{
    return is_fragile(wish, mig_options_transport(wish));
}

guint mig_options_connections(const MigWish *wish)
{
    guint useful = parallel_is_safe(wish) ? MIN(wish->link_mbps / CONNECTION_MBPS, (guint)wish->idle_cores) : 0;
    MigWish compressed = *wish;

    compressed.connections = MIG_CONNECTIONS;
    while (compressed.connections < MIN((guint)wish->idle_cores, CONNECTIONS_CHOSEN_MAX) && wish->zstd_mibps &&
           (guint64)compressed.connections * wish->zstd_mibps < ZSTD_RATIO * rate_mibps(wish))
        compressed.connections++;
    if (mig_options_transport(&compressed) == HA_TRANSPORT_ZSTD)
        useful = MAX(useful, compressed.connections);
    return CLAMP(useful, MIG_CONNECTIONS, CONNECTIONS_CHOSEN_MAX);
}

gboolean mig_options_permit_resume(const MigWish *wish)
{
    return wish->target.libvirt < MIG_VERSION(11, 2) || wish->target.libvirt >= MIG_VERSION(11, 4);
}

gboolean mig_options_permit_postcopy(const MigWish *wish)
{
    HaTransport transport = mig_options_transport(wish);

    if (wish->disks.copy != MIG_COPY_NONE || may_outgrow(wish, transport))
        return FALSE;
    return transport != HA_TRANSPORT_RDMA && (!is_parallel(transport) || parallel_permits_postcopy(wish));
}

/* Returns: static: why the streams can't be as wished; NULL: they can. */
static const char *against_streams(const MigWish *wish, HaTransport transport)
{
    const char *lack = lack_of(wish, transport);

    if (is_parallel(transport) && (wish->connections == 0 || wish->connections > CONNECTIONS_MAX))
        return "the number of parallel connections must be 1 to 255; 2 are enough for most links";
    if (lack)
        return lack;
    if (wish->zero_copy && transport != HA_TRANSPORT_PARALLEL)
        return "zero-copy needs parallel connections without compression";
    if (wish->zero_copy && wish->encrypt)
        return "zero-copy cannot be combined with encryption; disable one of the two";
    if (wish->certificate_host && !wish->encrypt)
        return "a host name for the target's certificate requires encryption";
    return NULL;
}

static gboolean is_percentage(guint percent)
{
    return percent >= 1 && percent <= 99;
}

static const char *against_means(const MigWish *wish)
{
    if (wish->throttle && !(is_percentage(wish->throttle_percent) && is_percentage(wish->throttle_more_percent)))
        return "CPU throttling must be 1 to 99 percent; to disable it, turn auto_converge off";
    if (wish->postcopy && wish->disks.copy != MIG_COPY_NONE)
        return "post-copy is unsafe in a storage migration, because the guest would write to the disk copies too "
               "early; allow a longer downtime instead";
    if (wish->postcopy && may_outgrow(wish, mig_options_transport(wish)))
        return "encrypted post-copy can crash a VM of this size before QEMU 10.1; allow a longer downtime instead";
    if (wish->postcopy && !mig_options_permit_postcopy(wish))
        return "post-copy crashes the VM with parallel connections before QEMU 10.1, and is not available with RDMA; "
               "use the transport plain or xbzrle";
    if (wish->resume && !wish->postcopy)
        return "only a post-copy migration can be resumed";
    if (wish->postcopy_mibps && !wish->postcopy)
        return "a post-copy bandwidth limit requires post-copy";
    return NULL;
}

static const char *against_disks(const MigDisks *disks)
{
    if (disks->copy == MIG_COPY_NONE)
        return disks->targets || disks->port || disks->uri || disks->synchronous
                   ? "disk options were specified, but no storage migration was requested"
                   : NULL;
    if (disks->port && disks->uri)
        return "both a port and a URI were specified for copying the disks";
    if (disks->port > G_MAXUINT16)
        return "the port for copying the disks must be 1 to 65535";
    if (disks->targets && disks->targets[0] == NULL)
        return "a storage migration was requested, but no disk was specified";
    return NULL;
}

/* With target_xml alone the guest runs as wished there, and starts anew with what the source had. */
static const char *against_xml(const MigWish *wish)
{
    gboolean stays_defined = wish->settles || (wish->persistent && !wish->by_client);

    if (stays_defined && wish->target_xml && !wish->target_persistent_xml)
        return "a persistent domain with different XML on the target host also needs a persistent definition";
    if (!stays_defined && wish->target_persistent_xml)
        return "a persistent definition cannot be used for a transient domain";
    return NULL;
}

static const char *against(const MigWish *wish, HaTransport transport)
{
    const char *reasons[] = {
        against_streams(wish, transport),
        against_means(wish),
        against_disks(&wish->disks),
        against_xml(wish),
    };

    for (gsize i = 0; i < G_N_ELEMENTS(reasons); i++)
        if (reasons[i])
            return reasons[i];
    return NULL;
}

/* ---- flags and parameters ---- */

static unsigned int transport_flags(HaTransport transport)
{
    switch (transport) {
    case HA_TRANSPORT_XBZRLE:
        return VIR_MIGRATE_COMPRESSED;
    case HA_TRANSPORT_PARALLEL:
        return VIR_MIGRATE_PARALLEL;
    case HA_TRANSPORT_ZSTD:
        return VIR_MIGRATE_PARALLEL | VIR_MIGRATE_COMPRESSED;
    case HA_TRANSPORT_AUTO:
    case HA_TRANSPORT_PLAIN:
    case HA_TRANSPORT_RDMA:
        return 0;
    case HA_TRANSPORTS:
        break;
    }
    g_assert_not_reached();
}

static unsigned int copy_flags(const MigDisks *disks)
{
    unsigned int flags = disks->synchronous ? VIR_MIGRATE_NON_SHARED_SYNCHRONOUS_WRITES : 0;

    switch (disks->copy) {
    case MIG_COPY_FULL:
        return flags | VIR_MIGRATE_NON_SHARED_DISK;
    case MIG_COPY_TOP:
        return flags | VIR_MIGRATE_NON_SHARED_INC;
    case MIG_COPY_NONE:
        return 0;
    }
    g_assert_not_reached();
}

/* Never UNSAFE: a storage that libvirt holds for unsafe is the admin's to fix. */
static unsigned int flags_of(const MigWish *wish, HaTransport transport)
{
    unsigned int flags = VIR_MIGRATE_LIVE | VIR_MIGRATE_ABORT_ON_ERROR;

    flags |= wish->by_client ? VIR_MIGRATE_PAUSED : VIR_MIGRATE_PEER2PEER;
    if (wish->throttle)
        flags |= VIR_MIGRATE_AUTO_CONVERGE;
    if (wish->postcopy)
        flags |= VIR_MIGRATE_POSTCOPY;
    if (wish->resume)
        flags |= VIR_MIGRATE_POSTCOPY_RESUME;
    if (wish->encrypt)
        flags |= VIR_MIGRATE_TLS;
    if (wish->zero_copy)
        flags |= VIR_MIGRATE_ZEROCOPY;
    if (wish->settles || (wish->persistent && !wish->by_client))
        flags |= VIR_MIGRATE_PERSIST_DEST;
    if (wish->persistent)
        flags |= VIR_MIGRATE_UNDEFINE_SOURCE;
    return flags | transport_flags(transport) | copy_flags(&wish->disks);
}

static void add_text(MigOptions *options, const char *name, const char *text)
{
    if (text)
        virTypedParamsAddString(&options->params, &options->n_params, &options->capacity, name, text);
}

static void add_int(MigOptions *options, const char *name, guint number)
{
    if (number)
        virTypedParamsAddInt(&options->params, &options->n_params, &options->capacity, name, (int)number);
}

static void add_speed(MigOptions *options, const char *name, guint64 mibps)
{
    if (mibps)
        virTypedParamsAddULLong(&options->params, &options->n_params, &options->capacity, name, mibps);
}

static void add_stream_uri(MigOptions *options, const char *uri)
{
    const char *address = uri ? strstr(uri, "://") : NULL;
    g_autofree char *rdma =
        address && options->transport == HA_TRANSPORT_RDMA ? g_strconcat("rdma", address, NULL) : NULL;

    add_text(options, VIR_MIGRATE_PARAM_URI, rdma ? rdma : uri);
}

static void add_transport(MigOptions *options, const MigWish *wish)
{
    if (is_parallel(options->transport))
        add_int(options, VIR_MIGRATE_PARAM_PARALLEL_CONNECTIONS, wish->connections);
    if (options->transport == HA_TRANSPORT_ZSTD || options->transport == HA_TRANSPORT_XBZRLE)
        add_text(options, VIR_MIGRATE_PARAM_COMPRESSION, ha_transport_word(options->transport));
    if (wish->throttle) {
        add_int(options, VIR_MIGRATE_PARAM_AUTO_CONVERGE_INITIAL, wish->throttle_percent);
        add_int(options, VIR_MIGRATE_PARAM_AUTO_CONVERGE_INCREMENT, wish->throttle_more_percent);
    }
}

/* With parallel connections libvirt leaves the name to QEMU, and gives the disks' connection an empty one. */
static void add_certificate_host(MigOptions *options, const MigWish *wish)
{
    gboolean needs_one = wish->encrypt && is_parallel(options->transport) && wish->disks.copy != MIG_COPY_NONE;
    g_autofree char *host = NULL;

    if (needs_one && wish->stream_uri)
        g_uri_split_network(wish->stream_uri, G_URI_FLAGS_PARSE_RELAXED, NULL, &host, NULL, NULL);
    add_text(options, VIR_MIGRATE_PARAM_TLS_DESTINATION, wish->certificate_host ? wish->certificate_host : host);
}

static void add_disks(MigOptions *options, const MigDisks *disks)
{
    for (const char *const *target = disks->targets; target && *target; target++)
        add_text(options, VIR_MIGRATE_PARAM_MIGRATE_DISKS, *target);
    add_int(options, VIR_MIGRATE_PARAM_DISKS_PORT, disks->port);
    add_text(options, VIR_MIGRATE_PARAM_DISKS_URI, disks->uri);
}

guint64 mig_options_call_mibps(const MigWish *wish)
{
    guint disks = wish->disks.targets ? g_strv_length((char **)wish->disks.targets) : 0;

    return wish->bandwidth_mibps && disks ? MAX(wish->bandwidth_mibps / disks, 1) : wish->bandwidth_mibps;
}

gboolean mig_options_make(const MigWish *wish, MigOptions *ret_options, GError **error)
{
    HaTransport transport = mig_options_transport(wish);
    const char *reason = against(wish, transport);

    if (reason) {
        g_set_error_literal(error, MIG_ERROR, MIG_ERROR_REFUSED, reason);
        return FALSE;
    }
    virInitialize(); /* without it libvirt's own free() of the parameters ends the program */
    MigOptions options = {.flags = flags_of(wish, transport), .transport = transport};
    add_stream_uri(&options, wish->stream_uri);
    add_speed(&options, VIR_MIGRATE_PARAM_BANDWIDTH, wish->limit_apart ? 0 : mig_options_call_mibps(wish));
    add_speed(&options, VIR_MIGRATE_PARAM_BANDWIDTH_POSTCOPY, wish->postcopy_mibps);
    add_transport(&options, wish);
    add_certificate_host(&options, wish);
    add_text(&options, VIR_MIGRATE_PARAM_DEST_XML, wish->target_xml);
    add_text(&options, VIR_MIGRATE_PARAM_PERSIST_XML, wish->target_persistent_xml);
    add_disks(&options, &wish->disks);
    *ret_options = options;
    return TRUE;
}

void mig_options_clear(MigOptions *options)
{
    virTypedParamsFree(options->params, options->n_params);
    options->params = NULL;
    options->n_params = options->capacity = 0;
}
