/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Memory that a large CIB, manifest or simulation needed for a moment goes back to the kernel. */
#include "agent/base/io_trim.h"
#include "agent/daemon/hd_daemon.h"

struct HdTrim {
    gsize resident_bytes; /* of io_trim_heap() */
};

static void trim(HdDaemon *daemon)
{
    io_trim_heap(&daemon->own.trim->resident_bytes);
}

const HdPart hd_part_trim = {.size = sizeof(struct HdTrim), .tick = trim, .config_changed = trim};
