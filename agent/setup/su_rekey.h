/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_rekey - replace the cluster's certificate authorities and corosync's key while VMs run. It decides the order of
 * the steps (su_rekey_step.h), and reaches the hosts only through SuRekeyOps.
 *
 * Every phase ends on all hosts before the next begins, so any two hosts accept each other's certificates at any time:
 *
 *   1. Trust the authorities that are in use, and the new ones.
 *   2. Issue new certificates.
 *   3. Trust only the new authorities.
 *   4. Write the new key file on all hosts, and reload corosync. corosync 3.1 loads the new key beside the old one,
 *      then sends with it, then drops the old one (exec/cfg.c).
 *
 * A run does not resume an interrupted one. It starts from whatever the hosts use, with new secrets, because a host
 * that was removed in between knows those of the earlier run.
 */
#ifndef SU_REKEY_H
#define SU_REKEY_H

#include <glib.h>

typedef struct {
    /* Have @node run su_rekey_step. Returns: (transfer full) its answer; NULL with @error. */
    char *(*step)(gpointer data, const char *node, const char *order, GError **error);
    /* Reload corosync on all hosts, and verify that each has succeeded. */
    gboolean (*reload)(gpointer data, GError **error);
    /* Fail if corosync has a member that does not take part: the reload would cut it off. */
    gboolean (*check_members)(gpointer data, GError **error);
    /* A phase has ended. */
    void (*say)(gpointer data, const char *text);
} SuRekeyOps;

typedef struct SuRekey SuRekey;

/**
 * su_rekey_new - ask the hosts what they have. Changes nothing.
 * @cluster: its name. @nodes: NULL-terminated; all members of corosync.
 * Returns: (transfer full); NULL with the reason why the keys cannot be replaced.
 */
SuRekey *su_rekey_new(
    const char *cluster, const char *const *nodes, const SuRekeyOps *ops, gpointer data, GError **error);
void su_rekey_free(SuRekey *rekey);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuRekey, su_rekey_free)

/** su_rekey_plan - Returns: (transfer full) the phases, a line each. */
char *su_rekey_plan(const SuRekey *rekey);

/** su_rekey_omissions - Returns: (transfer full) a warning line for everything that is not replaced; may be "". */
char *su_rekey_omissions(const SuRekey *rekey);

/** su_rekey_covers_all - do all hosts get new certificates? */
gboolean su_rekey_covers_all(const SuRekey *rekey);

/** su_rekey_prepare - phases 1 to 3, and send the new key to the hosts. It is safe to interrupt. */
gboolean su_rekey_prepare(SuRekey *rekey, GError **error);

/** su_rekey_finish - phase 4. Avoid interrupting it: until the reload, a host that boots is not admitted. If a host
 * cannot write the new key, all get their previous one back. */
gboolean su_rekey_finish(SuRekey *rekey, GError **error);

#endif
