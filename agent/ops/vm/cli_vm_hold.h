/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_vm_hold - keep a VM where it is while a command changes it.
 *
 * While the hold lasts, hactl does not migrate the VM (a drain waits, and names the command), and refuses to start or
 * remove it, to move its storage, and to give a second command the hold. The hold is a lock of this process, which this
 * host's hactld reports (agent/core/storage/ha_vm_hold.h): it has no time limit, and ends when the process does.
 *
 * The resource agent also refuses Pacemaker's own migrations, but the VM can still fail over, be stopped or restarted.
 * So call cli_vm_hold_check before each step that cannot be undone, and address the domain by its UUID.
 *
 * Work on the VM's host is a task: cli_remote_run(title, hold->node, ...) with a row in cli_task_rows.h. A task reaches
 * libvirt with dk_host_look() and DkHost.conn (agent/disk/dk_host.h). It goes on if the command is killed; a block job
 * then still keeps the VM from migrating (agent/migrate/mig_busy.h).
 */
#ifndef CLI_VM_HOLD_H
#define CLI_VM_HOLD_H

#include <glib.h>

typedef struct {
    char *vm, *title;
    char *self;      /* the host on which this command runs; as `node` of a request, it gets past the hold */
    char *node;      /* the host on which the VM runs or is paused; NULL: it is stopped */
    gboolean paused; /* it is on @node, but its guest is not running */
    int fd;          /* private */
} CliVmHold;

/**
 * cli_vm_hold_take - hold a VM that is either on a host, or stopped and meant to be. Needs root.
 * @title: the command as it was typed, "vm disk add web1": for errors, and for those who have to wait.
 * @patience_s: for how long to try again after a refusal.
 *
 * Read the VM's definition afterwards, not before. This function and the next wait for up to two minutes while the VM's
 * state is unknown; this one also for up to 30 s while Pacemaker finishes a start or stop.
 * Returns: (transfer full); NULL with a CLI_ERROR: no such VM; it is being migrated, started, stopped or changed; a
 * storage move is under way; a host runs a hactl that would not respect the hold.
 */
CliVmHold *cli_vm_hold_take(const char *vm, const char *title, guint patience_s, GError **error);

/** cli_vm_hold_stopped - the command has stopped the VM: wait until Pacemaker has finished that. */
gboolean cli_vm_hold_stopped(CliVmHold *hold, guint patience_s, GError **error);

/** cli_vm_hold_check - does the hold still stand, and is the VM still on hold->node, or still stopped?
 * Returns: FALSE with a CLI_ERROR. */
gboolean cli_vm_hold_check(const CliVmHold *hold, GError **error);

/**
 * cli_vm_hold_record - add a "vm-changed" event: "VM web1: TEXT; requested by anna@node1".
 * @text: one line, "disk vdb was added"; it is cut to 255 bytes. The change is made, so a failure is only a warning.
 */
void cli_vm_hold_record(const CliVmHold *hold, const char *text);

/** cli_vm_hold_free - end the hold. The leader knows of it on return, so the VM can be started at once. */
void cli_vm_hold_free(CliVmHold *hold);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliVmHold, cli_vm_hold_free)

#endif
