/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/create/cli_image_map.h"

#include "agent/base/io_run.h"

#include <string.h>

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

/* Only the table for humans names the files. Its numbers are hexadecimal, which not every awk reads. */
static const char parts_script[] =
    "qemu-img map -f vmdk \"$0\" | tail -n +2 | { declare -A last; "
    "while read -r _ length offset file; do "
    "known=${last[$file]:-0}; last[$file]=$((offset + length > known ? offset + length : known)); done; "
    "for file in \"${!last[@]}\"; do printf '%s %s\\n' \"${last[$file]}\" \"$file\"; done; }";

GStrv cli_image_map_parts(const char *descriptor, GError **error)
{
    const char *const argv[] = {"bash", "-o", "pipefail", "-c", parts_script, descriptor, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_NO_TIMEOUT);
    if (!run->error)
        return g_strsplit(g_strchomp(run->out), "\n", -1);
    if (strstr(run->err, "compressed clusters"))
        return g_new0(char *, 1);
    g_set_error_literal(error, G_SPAWN_ERROR, G_SPAWN_ERROR_FAILED, run->error);
    return NULL;
}
