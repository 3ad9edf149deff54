/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_former_copy - a VM's list of former disks (io_former.h), packed to be replicated as firmware state is. */
#ifndef IO_FORMER_COPY_H
#define IO_FORMER_COPY_H

#include <glib.h>

#include "agent/core/storage/ha_firmware.h"

/** io_former_copy_pack - @ret_hash: (transfer full). Returns: (transfer full) the content of a copy. */
GBytes *io_former_copy_pack(const char *list, char **ret_hash, GError **error);
/** io_former_copy_unpack - make it this host's list. Any other kind of @copy is left alone, which is a success. */
gboolean io_former_copy_unpack(const HaFirmware *copy, GError **error);

#endif
