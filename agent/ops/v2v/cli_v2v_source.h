/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_v2v_source - what `vm import` is given: an OVA, an OVF or VMX file with its disks, or a disk image. Reading it
 * takes seconds, changes nothing, and finds most kinds of damage. Checksums are left to virt-v2v, which verifies them
 * first.
 */
#ifndef CLI_V2V_SOURCE_H
#define CLI_V2V_SOURCE_H

#include "agent/ops/v2v/cli_v2v_guest.h"

typedef struct {
    const char *mode;       /* virt-v2v's -i: "ova", "vmx" or "disk" */
    char *input;            /* absolute: its argument */
    char *format;           /* nullable: its -if */
    CliV2vGuest *guest;     /* with a name, at least one disk, and the sizes of all disks */
    guint64 size_bytes;     /* of all disks, as the guest sees them */
    guint64 data_bytes;     /* of their thin copies */
    guint64 unpacked_bytes; /* of the files that virt-v2v has to unpack before it can read them */
} CliV2vSource;

void cli_v2v_source_free(CliV2vSource *source);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliV2vSource, cli_v2v_source_free)

/** cli_v2v_source_read - the suffix of @path says what it is. Returns: (transfer full); NULL with "WHY; REMEDY". */
CliV2vSource *cli_v2v_source_read(const char *path, GError **error);

#endif
