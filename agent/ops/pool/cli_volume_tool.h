/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_volume_tool - qemu-img, for cli_volume.c and its backends. */
#ifndef CLI_VOLUME_TOOL_H
#define CLI_VOLUME_TOOL_H

#include <glib.h>

/** cli_volume_tool - run qemu-img, as QEMU's user if root is denied one of the files, and without a timeout.
 * Ctrl-C ends only `convert`. @words: its command and arguments; paths are absolute. Returns: (transfer full) its
 * output; NULL with its message. */
char *cli_volume_tool(const char *const *words, GError **error);
/** cli_volume_tool_login - the same with libvirt's @secret (nullable), for an address of dk_address.h. */
char *cli_volume_tool_login(const char *const *words, const char *secret, GError **error);

#endif
