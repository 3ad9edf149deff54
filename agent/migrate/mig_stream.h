/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_stream - how much memory a single encrypted connection can carry.
 *
 * GnuTLS changes its key after 2^24 records, and QEMU writes two records for each page. At the second change, after
 * 64 GiB, GnuTLS frees a key that QEMU's thread for the target's replies still uses. Before QEMU 10.1 the source's QEMU
 * can then crash at the next reply, which comes at the switchover. Parallel connections carry no replies.
 *
 * Pure.
 */
#pragma once

#include "agent/migrate/mig_policy.h"

#define MIG_STREAM_MAX_BYTES                                                                                           \
    (56ull << 30) /* the rest is for what is sent between two samples, and in the switchover                           \
                   */
#define MIG_STREAM_SPENT                                                                                               \
    "the migration was aborted because QEMU before 10.1 can crash after 64 GiB on one encrypted connection; use the "  \
    "transport parallel"

/**
 * mig_stream_is_spent - would the connection exceed MIG_STREAM_MAX_BYTES if the migration ended now?
 * @postcopy: it may switch to post-copy, which can't be aborted and may send all of the memory again.
 */
gboolean mig_stream_is_spent(const MigSample *sample, gboolean postcopy);
