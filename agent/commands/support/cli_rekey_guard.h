/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_rekey_guard - keep the cluster disarmed while `hactl pki replace` changes corosync's key.
 *
 * A host that loads the new key late drops out of the membership for a few seconds. The protection is an ordinary
 * `hactl disarm` with CLI_REKEY_GUARD_WHY as its reason, so `hactl status` names it, and Pacemaker ends it by itself if
 * the command dies. A later run takes it over. An admin's own disarm is never ended, only prolonged if it is too short.
 */
#ifndef CLI_REKEY_GUARD_H
#define CLI_REKEY_GUARD_H

#include "agent/cli/line/cli_verb.h"
#include "proto/hactl.pb-c.h"

#define CLI_REKEY_GUARD_WHY "hactl pki replace"
#define CLI_REKEY_GUARD_S 180

/** cli_rekey_guard_gap - what would fence a late host although the cluster is disarmed? Pure.
 * @has_dlm: this host has a DLM lockspace. Returns: static, a clause and its remedy; NULL: nothing. */
const char *cli_rekey_guard_gap(const Hactl__View *view, gboolean has_dlm);

/** cli_rekey_guard_request - fill in the request that disarms the cluster for CLI_REKEY_GUARD_S. Pure.
 * @ret_request: borrows from @view. Returns: FALSE if an admin has disarmed it for at least that long. */
gboolean cli_rekey_guard_request(const Hactl__View *view, Hactl__Request *ret_request);

/** cli_rekey_guard_absent - a host of @before that is not back in corosync and Pacemaker @now. Pure.
 * Returns: borrowed from @before; NULL if all are. */
const char *cli_rekey_guard_absent(const Hactl__View *before, const Hactl__View *now);

/** cli_rekey_guard_raise - disarm, or start the period anew. @patience_ms: for how long a refusal is waited out, as
 * while a VM migrates. */
gboolean cli_rekey_guard_raise(const CliRun *run, gint64 patience_ms, GError **error);

/** cli_rekey_guard_lower - arm, unless an admin has disarmed. Fails while that would fence a host that may be alive. */
gboolean cli_rekey_guard_lower(GError **error);

#endif
