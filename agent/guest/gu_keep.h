/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gu_keep - save diagnostic data before a guest is restarted.
 *
 * The files are in @dir, readable only by root. NAME-TIME.txt has the end of the serial console's output (if libvirt
 * logs it to a file), .ppm or .png a screenshot, and .dump a memory dump. The newest GU_KEEP_MAX and one dump are kept
 * for each VM, and at most GU_KEEP_ALL_MAX files for all VMs together.
 */
#ifndef GU_KEEP_H
#define GU_KEEP_H

#include <glib.h>
#include <libvirt/libvirt.h>

#define GU_KEEP_MAX 3u
#define GU_KEEP_ALL_MAX 200u
#define GU_KEEP_CONSOLE_BYTES (16u * 1024u)
#define GU_KEEP_PICTURE_BYTES_MAX (32u * 1024u * 1024u)

/** gu_keep - print one line that says what there is. @dump: its memory too, where there is room for twice as much.
 * Returns: the program's exit status. */
int gu_keep(virConnectPtr conn, const char *dir, const char *vm, gboolean dump);

#endif
