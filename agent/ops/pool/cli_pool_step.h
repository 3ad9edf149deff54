/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_step - the context of a command that adds or removes a named pool, and running its steps on the hosts
 * (cli_remote.h). */
#ifndef CLI_POOL_STEP_H
#define CLI_POOL_STEP_H

#include "agent/ops/pool/cli_rbd_access.h"
#include "proto/hactl.pb-c.h"

#define CLI_POOL_STEP_S 180U /* for one task on one host, which may first wait for hactld's own */

/* What an RBD pool needs besides its HaPoolSpec, and what must not reach the CIB. */
typedef struct {
    const char *conf, *keyring; /* nullable: the admin's files */
    gboolean force;             /* accept a Ceph pool that has lost its marker */
    CliRbdAccess *access;       /* owned: their content, once it is read */
} CliPoolCeph;

void cli_pool_ceph_clear(CliPoolCeph *ceph);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliPoolCeph, cli_pool_ceph_clear)

typedef struct {
    const char *title;       /* the command, with which errors begin */
    const Hactl__View *view; /* from before the change */
    gboolean dry_run;
    gboolean quiet;    /* standard output is for JSON */
    CliPoolCeph *ceph; /* needed for adding an RBD pool */
} CliPoolStep;

/** cli_pool_step_say - print a line of progress, unless the step is quiet. */
void cli_pool_step_say(const CliPoolStep *step, const char *format, ...) G_GNUC_PRINTF(2, 3);

/** cli_pool_step_run - run @task on @node, with the pool as its input. @ret_output: nullable; (transfer full). */
gboolean cli_pool_step_run(const CliPoolStep *step, const char *node, const char *task, const HaPoolSpec *pool,
    char **ret_output, GError **error);

/** cli_pool_step_run_all - the same on one host after another, until one fails. */
gboolean cli_pool_step_run_all(const CliPoolStep *step, const char *task, const HaPoolSpec *pool, GError **error);

/** cli_pool_step_input - in such a task: its pool. @added: it must have a path and an ID. Returns: (transfer full). */
HaPoolSpec *cli_pool_step_input(const char *input, gboolean added, GError **error);

#endif
