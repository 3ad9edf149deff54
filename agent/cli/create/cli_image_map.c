/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/create/cli_image_map.h"

#include "agent/base/io_run.h"

/* The map has a line for each extent, which for a large, fragmented image is more than io_run keeps. */
static const char script[] =
    "qemu-img map --output=json -f \"$1\" \"$0\" | awk '"
    "function value(key) { return substr($0, index($0, key) + length(key) + 2) + 0 } "
    "/\"data\": true/ && /\"offset\"/ { end = value(\"offset\") + value(\"length\"); if (end > last) last = end } "
    "END { printf \"%.0f\", last }'";

gboolean cli_image_map_length(const char *address, const char *format, guint64 *ret_bytes, GError **error)
{
    const char *const argv[] = {"bash", "-o", "pipefail", "-c", script, address, format, NULL};
    g_autofree char *out = io_run_output(argv, NULL, IO_RUN_NO_TIMEOUT, error);
    return out && g_ascii_string_to_unsigned(out, 10, 0, G_MAXUINT64, ret_bytes, error);
}
