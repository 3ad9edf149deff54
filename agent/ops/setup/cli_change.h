/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_change - the steps shared by all commands that change corosync.conf in a running cluster. */
#ifndef CLI_CHANGE_H
#define CLI_CHANGE_H

#include "agent/setup/su_layout.h"
#include "agent/wire/wire_control.h"

typedef struct {
    const char *title;       /* the command, for messages */
    char *host;              /* this one */
    char *conf;              /* its corosync.conf before the change */
    const Hactl__View *view; /* before the change */
    WireResult *result;      /* owns the view */
    GStrv members;           /* by corosync's own membership */
    gboolean device_votes;   /* the quorum device votes for them */
} CliChange;

/** cli_change_new - look at the cluster. @title: borrowed. Returns: NULL with the reason why nothing can be changed
 * from here now. */
CliChange *cli_change_new(const char *title, GError **error);
void cli_change_free(CliChange *change);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliChange, cli_change_free)

/** cli_change_is_written - does the file have @node already, with these addresses, as after an earlier attempt? */
gboolean cli_change_is_written(const CliChange *change, const SuNode *node);
/** cli_change_is_loaded - do all hosts have @wanted, and has their corosync loaded it? */
gboolean cli_change_is_loaded(const CliChange *change, const char *wanted);

/** cli_change_check_absent - can offline hosts be left with the old file? @but: nullable; one that needs no new file.
 */
gboolean cli_change_check_absent(const CliChange *change, const char *but, GError **error);

/** cli_change_check_fenced - cli_node_fenced_check, with Pacemaker's present status. */
gboolean cli_change_check_fenced(const CliChange *change, const char *node, GError **error);

/** cli_change_votes - su_layout_votes of the members. @leaves: nullable; a member that is about to stop. */
SuVotes cli_change_votes(const CliChange *change, const char *wanted, const char *leaves);

/** cli_change_absent - the listed hosts that are no members. @but: nullable. Returns: (transfer full) ascending. */
GStrv cli_change_absent(const CliChange *change, const char *but);

/**
 * cli_change_check_votes - does the cluster keep its quorum with @wanted?
 * @node: nullable; the host that is added, removed or replaced. @remedy: nullable; what to do otherwise.
 */
gboolean cli_change_check_votes(
    const CliChange *change, const char *wanted, const char *node, const char *remedy, GError **error);

/** cli_change_show - a dry run: test @wanted on the hosts, and print the difference. @leaves: as cli_layout_test's. */
gboolean cli_change_show(const CliChange *change, const char *wanted, const char *leaves, GError **error);

/**
 * cli_change_replaced - su_layout_replace for the file as it is, also if an earlier attempt has got halfway.
 * @ret_between: as there.
 */
char *cli_change_replaced(
    const CliChange *change, const char *name, const SuNode *node, char **ret_between, GError **error);

/** cli_change_spread - put @between (nullable) and then @wanted in force, but neither if corosync refuses @wanted. */
gboolean cli_change_spread(const CliChange *change, const char *between, const char *wanted, GError **error);

#endif
