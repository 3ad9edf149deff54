/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_vm_add - hand a definition to the cluster, and wait for the VM. `vm add`, `vm create` and `vm import` end here.
 */
#ifndef CLI_VM_ADD_H
#define CLI_VM_ADD_H

#include "agent/cli/line/cli_options.h"

typedef enum {
    CLI_VM_ADD_NO,      /* the cluster certainly does not have the VM: volumes that were made for it may be discarded */
    CLI_VM_ADD_UNKNOWN, /* the request was sent and no clear answer came: the VM may exist, or appear later */
    CLI_VM_ADD_YES,     /* the cluster has it, whether or not it has started */
} CliVmAddState;

typedef struct {
    CliVmAddState state;
    char *name; /* nullable */
    char *text; /* set on success: "web1 was added and is running on node2" */
} CliVmAdded;

void cli_vm_added_clear(CliVmAdded *added);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliVmAdded, cli_vm_added_clear)

/**
 * cli_vm_add - add a VM, print the warnings about its definition, and wait until it runs.
 * @options: stopped, group, strict, allow_local, wait and timeout_s count. Without @xml also from_libvirt, from_uri and
 * cpu.
 * @xml: NULL: hactld takes the definition of options->from_libvirt from its own host's libvirt.
 * @title: the command, for messages: "vm create web1".
 * @added: zeroed by the caller. Its state is set on failure too.
 *
 * Catches Ctrl-C. If that was pressed earlier, nothing is sent.
 * Returns: FALSE with a CLI_ERROR.
 */
gboolean cli_vm_add(const CliOptions *options, GBytes *xml, const char *title, CliVmAdded *added, GError **error);

/** cli_vm_add_state_after - what a failed request has left. Pure. Returns: CLI_VM_ADD_NO or CLI_VM_ADD_UNKNOWN. */
CliVmAddState cli_vm_add_state_after(const GError *error);

/**
 * cli_vm_add_precheck - refuse what the cluster is sure to refuse, before any disk is copied: no quorum, an invalid
 * name, a name that a VM has (also one outside the cluster), an unknown group.
 * @name, @group: nullable.
 * Returns: FALSE with a CLI_ERROR that begins with @title.
 */
gboolean cli_vm_add_precheck(const char *name, const char *group, const char *title, GError **error);

#endif
