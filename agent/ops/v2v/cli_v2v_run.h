/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_v2v_run - run virt-v2v in a temporary directory, show its steps, and stop it on an interrupt (cli_interrupt.h).
 */
#ifndef CLI_V2V_RUN_H
#define CLI_V2V_RUN_H

#include "agent/ops/v2v/cli_v2v_source.h"

#define CLI_V2V_INTERRUPTED "interrupted, and nothing was imported; run the command again"

typedef struct {
    const CliV2vSource *source;
    const char *dir;     /* of cli_v2v_dir_new */
    const char *drivers; /* nullable: the virtio-win ISO or directory, absolute */
    const char *title;   /* for warnings */
    gboolean quiet;      /* print no steps */
} CliV2vRun;

/** cli_v2v_check_tools - are virt-v2v and the programs that it runs installed? Returns: FALSE, naming the packages. */
gboolean cli_v2v_check_tools(GError **error);

/** cli_v2v_dir_new - make a private directory in @parent, if that has @bytes free and the 1 GiB that virt-v2v asks for.
 * Returns: (transfer full) its absolute path. */
char *cli_v2v_dir_new(const char *parent, guint64 bytes, GError **error);
/** cli_v2v_dir_remove - remove it with its content, or warn. */
void cli_v2v_dir_remove(const char *dir, const char *title);

/** cli_v2v_verify - have virt-v2v verify the checksums and list the disks. Returns: FALSE also if it misses a disk. */
gboolean cli_v2v_verify(const CliV2vRun *v2v, GError **error);

/** cli_v2v_convert - write qcow2 images into the run's directory. Returns: (transfer full) virt-v2v's domain XML. */
GBytes *cli_v2v_convert(const CliV2vRun *v2v, GError **error);

#endif
