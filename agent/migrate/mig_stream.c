/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_stream.h"

gboolean mig_stream_is_spent(const MigSample *sample, gboolean postcopy)
{
    /* What is left of the first pass includes the empty pages, which take no room. */
    guint64 left_bytes = sample->iteration > 1 ? sample->memory_left_bytes : 0;

    return sample->memory_sent_bytes + (postcopy ? sample->total_bytes : left_bytes) > MIG_STREAM_MAX_BYTES;
}
