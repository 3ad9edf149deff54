/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_actions - the actions of ocf:hactl:vm.
 *
 * Each takes the environment, acts on this host alone (migrate_to asks the target's libvirt besides), never changes the
 * CIB, needs no hactld, and returns what Pacemaker is to be told; on anything but plain success it has printed a
 * reason.
 */
#pragma once

#include "resource-agents/common/ra_env.h"

/** ra_start - have the VM running here. A VM that runs already is a success; one that is arriving is waited for. */
RaExit ra_start(const RaEnv *env);

/**
 * ra_stop - have the VM not running here: shut down, at the latest destroyed before the operation's timeout.
 *
 * Touches the local domain alone. An outgoing migration is aborted first. An open post-copy migration is an error.
 */
RaExit ra_stop(const RaEnv *env);

/** ra_stop_is_done - the VM's QEMU has ended here: would a stop find nothing else to see to? */
gboolean ra_stop_is_done(const RaEnv *env);

/**
 * ra_shutdown - ask the guest to shut down until it is off, its time is over, or it is to stay on (ra_off.h).
 * Called by hactld while Pacemaker has the VM as started; switches nothing off. A second call for a VM ends at once.
 */
RaExit ra_shutdown(const RaEnv *env);

/**
 * ra_settle - see to it that one copy is left of a VM that a migration may leave running on two hosts (ra_settle.h). One
 * that still migrates is attended until that has ended. Called by hactld, again and again until it succeeds.
 */
RaExit ra_settle(const RaEnv *env);

/** ra_monitor - does the VM run here? See ra_state.h; when libvirt does not answer, the QEMU process decides. */
RaExit ra_monitor(const RaEnv *env);

/** ra_migrate_to - move the VM from here to env->migrate_target; may be run again (mig_run.h). */
RaExit ra_migrate_to(const RaEnv *env);

/** ra_move - the mover (ha_mark.h): migrate the marked VM, and have Pacemaker adopt it on the target. Started by hactld,
 * and again by systemd if it dies. The outcome is in its record (st_mover.h). It alone may change the CIB. */
RaExit ra_move(const RaEnv *env);

/** ra_send - move it to a host outside the cluster, whose libvirt URI env->migrate_target is. Called by hactl, while
 * Pacemaker has it unmanaged. Returns: RA_OK: it runs there; RA_ERR_GENERIC: it stays; RA_ERR_PERM: it is not clear. */
RaExit ra_send(const RaEnv *env);

/** ra_migrate_from - wait until the VM runs here under its identity. */
RaExit ra_migrate_from(const RaEnv *env);

/** ra_reload_agent - accept changed reloadable parameters; a new definition takes effect at the next start. */
RaExit ra_reload_agent(const RaEnv *env);

/** ra_validate_all - do the parameters make sense? With OCF_CHECK_LEVEL 10: and is the definition here, and for this
 * VM? */
RaExit ra_validate_all(const RaEnv *env);
