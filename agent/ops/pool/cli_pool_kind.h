/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_pool_kind - what differs between the kinds of named pools when they are added, set up and removed.
 *
 *   pool add:     prepare, inspect*  |  create, take_credentials, set_up*, prove, the property is written
 *                 (a dry run ends at the bar; after a failure beyond it: undo, tear_down*)
 *   again:        check_again  |  take_credentials, set_up*, prove
 *   pool remove:  the property is dropped, forget, tear_down*
 *   hactld:       set_up and verify for each property, tear_down for each pool that has lost its property
 *
 * A star means on every host. "Again" is adding a pool that exists. Every function is nullable.
 */
#ifndef CLI_POOL_KIND_H
#define CLI_POOL_KIND_H

#include "agent/ops/pool/cli_pool_step.h"

typedef struct {
    /* In the admin's hactl. Errors are CLI_ERRORs that begin with the step's title. */
    /** prepare - check what concerns the whole cluster, and set the pool's path if it has none. Changes nothing. */
    gboolean (*prepare)(HaPoolSpec *pool, const CliPoolStep *step, GError **error);
    /** create - what is done only once. The pool has a random ID, which this may replace. Cleans up after its own
     * failure. */
    gboolean (*create)(HaPoolSpec *pool, const CliPoolStep *step, GError **error);
    /** check_again - in place of `prepare`, for a pool that exists. */
    gboolean (*check_again)(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);
    /** take_credentials - store the admin's on this host, from which the others get them. `tear_down` deletes them. */
    gboolean (*take_credentials)(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);
    /** prove - show that all hosts see the same storage. Cleans up after its own failure. */
    gboolean (*prove)(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);
    /** undo - take back `create` and `prove`. The cluster has certainly not accepted the pool. */
    gboolean (*undo)(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);
    /** forget - remove from the CIB what `create` has put there. Never deletes data. */
    gboolean (*forget)(const HaPoolSpec *pool, const CliPoolStep *step, GError **error);

    /* As root on one host, in `hactl __task`, within CLI_POOL_STEP_S. Errors are "WHAT; REMEDY". They print nothing. */
    /** inspect - could this host set the pool up? Changes nothing. The pool has no ID yet. */
    gboolean (*inspect)(const HaPoolSpec *pool, GError **error);
    /** set_up - make the pool usable here, now and after a reboot. Idempotent, and quick if there is nothing to do. */
    gboolean (*set_up)(const HaPoolSpec *pool, GError **error);
    /** verify - does this host see the storage that has the pool's ID? */
    gboolean (*verify)(const HaPoolSpec *pool, GError **error);
    /** tear_down - take back `set_up`, also one that failed halfway. Idempotent. Never deletes data. */
    gboolean (*tear_down)(const HaPoolSpec *pool, GError **error);
} CliPoolKind;

extern const CliPoolKind cli_pool_kind_dir, cli_pool_kind_nfs;
extern const CliPoolKind cli_pool_kind_clone;
extern const CliPoolKind cli_pool_kind_lvm;
extern const CliPoolKind cli_pool_kind_rbd;

/** cli_pool_kind - Returns: static; NULL with CLI_EXIT_REFUSED if this hactl lacks the kind. */
const CliPoolKind *cli_pool_kind(const HaPoolSpec *pool, GError **error);

#endif
