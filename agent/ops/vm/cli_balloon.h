/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_balloon - free page reporting in a domain's XML. Pure.
 *
 * A Linux guest then tells QEMU which pages it has freed, and QEMU discards them, so a migration need not send them.
 * Post-copy is no obstacle: the target's QEMU ignores the reports until all memory has arrived.
 */
#pragma once

#include <glib.h>
#include <libxml/tree.h>

/** cli_balloon_default - enable it in a new VM, unless it is unsuitable, or the definition has its own choice. */
void cli_balloon_default(xmlNode *root);

/** cli_balloon_set - enable or disable it, and add a balloon device if necessary.
 * Returns: (transfer full); NULL with CLI_EXIT_REFUSED if it is unsuitable for the VM. */
GBytes *cli_balloon_set(GBytes *xml, gboolean on, GError **error);
