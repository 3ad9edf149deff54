/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_live - what the commands that change a VM need from the libvirt of any host. Each function runs a task there
 * (cli_remote.h); cli_live_task.c is the other end. All fail with a CLI_ERROR that begins with @title.
 */
#ifndef CLI_LIVE_H
#define CLI_LIVE_H

#include "agent/ops/vm/cli_vm_hold.h"

/* A held VM, as it is now. */
typedef struct {
    CliVmHold *hold;
    char *uuid;
    char *next, *next_hash;       /* the definition for its next start */
    char *live;                   /* nullable: the running domain's XML */
    char *started, *started_hash; /* nullable: the definition that it runs with */
} CliLiveVm;

/** cli_live_open - hold the VM, and read it. Returns: (transfer full). */
CliLiveVm *cli_live_open(const char *vm, const char *title, GError **error);
void cli_live_free(CliLiveVm *vm);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliLiveVm, cli_live_free)

/**
 * cli_live_attach - attach devices to the running VM.
 * @mark: nullable: the hash of the definition that it runs with afterwards.
 * @ret_refusal: (transfer full) libvirt's reason; NULL if they were attached.
 * Returns: FALSE if the outcome is unknown.
 */
gboolean cli_live_attach(
    const CliLiveVm *vm, char *const *devices, const char *mark, char **ret_refusal, GError **error);

/** cli_live_disk_size - the size of a running VM's disk, after raising it to @bytes unless that is 0. Never shrinks it.
 */
gboolean cli_live_disk_size(const CliLiveVm *vm, const char *disk, guint64 bytes, guint64 *ret_bytes, GError **error);

/* What a name in a definition can stand for on a host. */
typedef enum {
    CLI_LIVE_BRIDGE = 1,
    CLI_LIVE_OPENVSWITCH = 2,
    CLI_LIVE_NETWORK = 4, /* an active libvirt network */
} CliLiveNetwork;

/** cli_live_network - @ret_kinds: a set of CliLiveNetwork. */
gboolean cli_live_network(const char *title, const char *node, const char *name, guint *ret_kinds, GError **error);

/** cli_live_rename - check that nothing on @node is against a rename; or, with @finish, rename the inactive domain that
 * its libvirt may still have from before the VM was added to the cluster. */
gboolean cli_live_rename(const CliLiveVm *vm, const char *node, const char *name, gboolean finish, GError **error);

#endif
