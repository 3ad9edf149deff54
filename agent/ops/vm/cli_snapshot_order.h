/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_snapshot_order - run a snapshot command's work in a separate process on the VM's host, so that neither Ctrl-C nor
 * a timeout stops it halfway.
 *
 *   hactl snapshot --task "snapshot-start"--> that host: hactl __snapshot ID
 *                  --task "snapshot-wait"---> ...reads the state that it leaves in ST_DISK_RUNS
 *
 * That process is a job, whose ID the first task returns. The second is polled only if the host runs 0.10.0. The
 * request (order) and the state are key files. Hosts of different versions exchange them, so keys are only ever added.
 */
#ifndef CLI_SNAPSHOT_ORDER_H
#define CLI_SNAPSHOT_ORDER_H

#include "agent/cli/cli_error.h"

typedef struct {
    char *id;  /* a UUID */
    char *act; /* create, revert, delete, forget, rescan */
    char *vm, *name, *by;
    char *title;       /* the command, for errors */
    char *description; /* nullable */
    char *use;         /* nullable: the file that a rescan is to choose */
    gboolean freeze;
    gboolean start; /* after a revert, also if the VM was stopped */
    guint later;    /* a revert may delete this many later snapshots */
} CliSnapshotOrder;

typedef struct {
    gboolean alive; /* the process is running */
    gboolean over;
    CliExit exit;
    char *text;    /* nullable: the progress; when it is over, the result or the error */
    char *remarks; /* nullable: lines */
} CliSnapshotState;

void cli_snapshot_order_clear(CliSnapshotOrder *order);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliSnapshotOrder, cli_snapshot_order_clear)
void cli_snapshot_state_clear(CliSnapshotState *state);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliSnapshotState, cli_snapshot_state_clear)

/* Pure. The outputs of the parsers start zeroed, and are to be cleared also after a failure. */
char *cli_snapshot_order_format(const CliSnapshotOrder *order);
gboolean cli_snapshot_order_parse(const char *text, CliSnapshotOrder *ret_order, GError **error);
char *cli_snapshot_state_format(const CliSnapshotState *state);
gboolean cli_snapshot_state_parse(const char *text, CliSnapshotState *ret_state, GError **error);

/** cli_snapshot_order_take - for `hactl __snapshot`: read the order @id, and count as alive until the process ends. */
gboolean cli_snapshot_order_take(const char *id, CliSnapshotOrder *ret_order, GError **error);
/** cli_snapshot_state_tell - leave @state for the command that waits. */
void cli_snapshot_state_tell(const char *id, const CliSnapshotState *state);

#endif
