/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_v2v_guest - a VM of another hypervisor, as its OVF or VMX file describes it. Pure.
 *
 * Only what must be known before the conversion is read here. virt-v2v reads the same file again for the rest.
 */
#ifndef CLI_V2V_GUEST_H
#define CLI_V2V_GUEST_H

#include <glib.h>

typedef struct {
    char *file;         /* relative to the description, or absolute */
    gboolean gzipped;   /* qemu-img cannot read it, so its sizes are those that the description claims */
    guint64 file_bytes; /* 0: not stated */
    guint64 size_bytes; /* as the guest sees it; 0: not yet known */
    guint64 data_bytes; /* of a thin qcow2 copy */
} CliV2vDisk;

typedef struct {
    char *network;
    char *mac; /* nullable; in lower case */
} CliV2vNic;

typedef struct {
    char *name;       /* nullable */
    guint64 mem_mib;  /* 0: not stated */
    GPtrArray *disks; /* CliV2vDisk* */
    GPtrArray *nics;  /* CliV2vNic*, in the order in which virt-v2v writes them */
} CliV2vGuest;

CliV2vGuest *cli_v2v_guest_new(void);
void cli_v2v_guest_free(CliV2vGuest *guest);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliV2vGuest, cli_v2v_guest_free)

/** cli_v2v_guest_add_disk - Returns: (transfer none). */
CliV2vDisk *cli_v2v_guest_add_disk(CliV2vGuest *guest, const char *file);
/** cli_v2v_guest_add_nic - @mac: nullable; 12 hexadecimal digits, with or without separators, or it counts as none. */
void cli_v2v_guest_add_nic(CliV2vGuest *guest, const char *network, const char *mac);

/** cli_v2v_guest_of_ovf, cli_v2v_guest_of_vmx - Returns: (transfer full); NULL with CLI_EXIT_REFUSED. */
CliV2vGuest *cli_v2v_guest_of_ovf(GBytes *text, GError **error);
CliV2vGuest *cli_v2v_guest_of_vmx(GBytes *text, GError **error);

/**
 * cli_v2v_guest_map - apply the --network options.
 * @options: nullable. Each is SOURCE=TARGET, or a TARGET alone for the only network that is left.
 * Returns: (transfer full) a TARGET for each network card; NULL with CLI_EXIT_USAGE if a network has none or several,
 * or an option has no network.
 */
char **cli_v2v_guest_map(const CliV2vGuest *guest, char *const *options, GError **error);

#endif
