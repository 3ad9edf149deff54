/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_probe - test live migration between this host and another, in both directions, with a diskless guest of 16 MiB.
 *
 * The test needs everything that a real migration needs: names, ports, and the certificates of libvirt and QEMU. The
 * other host's libvirt performs the migration back, so no other program is needed there. The guest is removed
 * afterwards.
 */
#pragma once

#include <glib.h>

/* Every step starts or ends a QEMU. On a loaded host that compiles AppArmor profiles a start has taken two minutes. */
#define MIG_PROBE_STEP_MS 300000

typedef struct {
    const char *name;                     /* the guest's; no other domain's on either host */
    const char *local;                    /* libvirt here, e.g. qemu:///system */
    const char *there;                    /* the other host's libvirt, as this host reaches it */
    const char *here;                     /* this host's libvirt, as the other reaches it */
    gboolean encrypt;                     /* the guest's memory too */
    gint step_ms;                         /* for the start, for each migration, and for the clean-up */
    gboolean (*is_interrupted)(gpointer); /* nullable; called with NULL, often */
} MigProbe;

/** The step that failed. */
typedef enum {
    MIG_PROBE_OK,
    MIG_PROBE_START,   /* libvirt on this host did not start the guest: nothing is known about the network */
    MIG_PROBE_CONNECT, /* libvirt on the other host was not reached */
    MIG_PROBE_MIGRATE, /* one of the two migrations */
    MIG_PROBE_INTERRUPTED
} MigProbeResult;

/**
 * mig_probe - there and back. Blocks for some seconds on an idle host.
 * @ret_left: set to the URI of a libvirt where the guest could not be removed, or to NULL; borrowed from @probe.
 *
 * Returns: the step that failed, with a MIG_ERROR; MIG_ERROR_TIMEOUT if it only took too long.
 */
MigProbeResult mig_probe(const MigProbe *probe, const char **ret_left, GError **error);
