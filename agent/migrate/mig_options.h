/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_options - build the flags and typed parameters that are passed to libvirt when a migration begins.
 *
 * libvirt and QEMU accept some combinations of options that lose the guest at the switchover, and others that have no
 * effect or fail only after the target's QEMU was started. This module refuses all of these before anything is begun.
 * Options that have to be chosen at the start (throttling, post-copy, compression, parallel connections) cannot be
 * added later.
 *
 * Pure: the same request (MigWish) gives the same options.
 */
#pragma once

#include "agent/core/settings/ha_transport.h"

#include <glib.h>
#include <libvirt/libvirt.h>

#define MIG_VERSION(major, minor) ((major)*1000000ul + (minor)*1000ul) /* as libvirt counts: 9.4.0 is 9004000 */

#define MIG_CONNECTIONS 2u            /* parallel ones, at least; each takes a core */
#define MIG_THROTTLE_PERCENT 20u      /* of its time that a guest loses at first, as QEMU has it */
#define MIG_THROTTLE_MORE_PERCENT 10u /* and more of each time that this was not enough */

typedef enum {
    MIG_COPY_NONE, /* both hosts have the same disks */
    MIG_COPY_FULL,
    MIG_COPY_TOP /* the topmost image alone; its backing chain is on the target */
} MigCopy;

/** Versions as virConnectGetLibVersion and virConnectGetVersion give them; 0: not known, hence an early one. */
typedef struct {
    unsigned long libvirt;
    unsigned long qemu;
} MigVersions;

/** The disks that go along. Strings are borrowed. */
typedef struct {
    MigCopy copy;
    const char *const *targets; /* vda, vdb; NULL-terminated; NULL: all that are neither shared nor read-only */
    guint port;                 /* the target's NBD server; 0: libvirt chooses. Not with @uri */
    const char *uri;            /* tcp://ADDRESS:PORT; NULL: libvirt chooses */
    gboolean synchronous;       /* each write goes to both: for guests that write faster than the copy */
} MigDisks;

/** What is wished of one migration. mig_wish_init gives the defaults. Strings are borrowed. */
typedef struct {
    HaTransport transport;
    gboolean yields;   /* where it can't be had, that of HA_TRANSPORT_AUTO is taken */
    guint connections; /* with PARALLEL and ZSTD */
    gboolean throttle; /* QEMU may slow the guest so that the migration ends */
    guint throttle_percent;
    guint throttle_more_percent;
    gboolean resume;              /* the same wish once more, for its post-copy that broke */
    gboolean postcopy;            /* armed: the watcher may switch to it. Never before it was armed */
    guint64 postcopy_mibps;       /* 0: no limit */
    guint64 bandwidth_mibps;      /* 0: no limit; disks included */
    gboolean limit_apart;         /* that limit only bears on the transport: the caller tells libvirt the present one */
    gboolean encrypt;             /* by QEMU's certificates */
    const char *certificate_host; /* the name in the target's certificate; NULL: the address that is connected to */
    gboolean zero_copy;

    const char *stream_uri; /* tcp://ADDRESS; NULL: the target decides */
    gboolean persistent;    /* the guest is, and is to be so on the target */
    gboolean settles;       /* it is to be so there, whatever it is here */
    gboolean by_client;     /* we reach both hosts, and they need not reach each other's libvirt. It ends with
                               us; a persistent guest is so no more. It stands still there until it is resumed: libvirt
                               lets the source go on when it misses the target's answer */
    const char *target_xml; /* the guest as it is to run there; NULL: as here */
    const char *target_persistent_xml; /* and as it starts there the next time */
    MigDisks disks;

    /* What is so, rather than wished. */
    MigVersions source, target;
    guint link_mbps;       /* 0: not known */
    guint64 mem_bytes;     /* the guest's; 0: not known */
    gboolean locks_memory; /* the domain has <memtune><hard_limit> */
    gboolean has_rdma;     /* this host has a card for it */
    gboolean written_known;
    guint64 written_bytes_per_s; /* different pages that the guest changes */
    double idle_cores;           /* of this host */
    guint zstd_mibps;            /* what one of them compresses; 0: not known */
    gboolean outgrew;            /* an attempt had more to send than one encrypted connection carries */
} MigWish;

typedef struct {
    unsigned int flags; /* virDomainMigrateFlags */
    virTypedParameterPtr params;
    int n_params, capacity;
    HaTransport transport; /* never AUTO */
} MigOptions;

/** mig_wish_init - nothing is wished: one plain stream, no throttling, no disks. */
void mig_wish_init(MigWish *wish);

/**
 * mig_options_transport - the transport that @wish comes to: its own, or for HA_TRANSPORT_AUTO the one that suits link
 * and guest. Compressed streams where both hosts know them, this one's idle cores compress clearly more than the link
 * and the limit let through, and the guest is sure to end; not with post-copy. Else parallel streams from 1 GiB and
 * QEMU 9.0 up, unless the link is slow or the limit low. Up to 1 Gbit/s, and not with post-copy: the changes of pages
 * alone. Else plain. Never RDMA. But parallel streams rather than a fragile one for a guest that may outgrow it. The
 * same where @wish yields, and the hosts or the guest lack what it names, or may outgrow it.
 */
HaTransport mig_options_transport(const MigWish *wish);

/** mig_options_may_use_cores - could the idle cores change the transport or the number of connections? */
gboolean mig_options_may_use_cores(const MigWish *wish);

/** mig_options_may_compress - could HA_TRANSPORT_AUTO come to zstd? Only then do the dirty rate and zstd_mibps matter.
 */
gboolean mig_options_may_compress(const MigWish *wish);

/** mig_options_is_fragile - does @wish come to one connection that carries only so much (mig_stream.h)? */
gboolean mig_options_is_fragile(const MigWish *wish);

/** mig_options_connections - how many parallel connections suit the link and the hosts of @wish. */
guint mig_options_connections(const MigWish *wish);

/**
 * mig_options_make - refuse, or make the options.
 * @ret_options: set on success; clear with mig_options_clear.
 *
 * Returns: FALSE with MIG_ERROR_REFUSED, whose message names what does not go together, and a way out.
 */
gboolean mig_options_make(const MigWish *wish, MigOptions *ret_options, GError **error);
void mig_options_clear(MigOptions *options);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(MigOptions, mig_options_clear)

/** mig_options_permit_resume - can the target resume a post-copy? libvirt 11.2 and 11.3 crash when asked to. */
gboolean mig_options_permit_resume(const MigWish *wish);

/** mig_options_permit_postcopy - may @wish's transport and disks be combined with post-copy, on these versions? */
gboolean mig_options_permit_postcopy(const MigWish *wish);

/** mig_options_call_mibps - the limit to pass with the migration. libvirt gives all of it to each disk that it copies,
 * so it is divided among them. The memory's limit can be raised afterwards; a disk's stays. Returns: 0: none. */
guint64 mig_options_call_mibps(const MigWish *wish);
