/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_wording - the only module that reads meaning out of hactl's own messages. Pure.
 *
 * Decisions use typed fields. But older hosts, and the events that they have stored, have only the text. The decoders
 * call the functions here to fill in the fields that such a message lacks. All texts are borrowed and nullable.
 *
 * Released versions search this version's messages for the constants below, so those must not be reworded.
 * unit.core_wording has the released sentences, and unit.wording rejects a search of a message in other files.
 */
#ifndef HA_WORDING_H
#define HA_WORDING_H

#include "agent/core/util/ha_types.h"

/* ---- events ---- */

#define HA_WORDING_STOP "stop"              /* the first word of the event of a requested stop */
#define HA_WORDING_RESTART "restart"        /* and of a requested restart */
#define HA_WORDING_STAYS "%s: %s"           /* a VM and why it stays, in the event of a partial drain */
#define HA_REBOOTED_TEXT "rebooted itself " /* begins the event of a guest that rebooted after its migration */
/* Part of the reason of a failed migration that the VM did not survive. It is also part of an exit reason. */
#define HA_NOTE_NOWHERE "the VM has stopped and is running on neither host"
#define HA_WORDING_ON_SOURCE "the VM is still running on the source host" /* and of one that it did survive */

/** ha_wording_requests_stop - is this vm-state event about a requested stop or restart? */
gboolean ha_wording_requests_stop(const char *text);
/** ha_wording_vm_down - does the reason of a failed migration say that the VM runs on neither host? */
gboolean ha_wording_vm_down(const char *reason);
/** ha_wording_staying - the VMs in the event of a partial drain. A part of a reason that looks like "NAME: " cannot be
 * told from a VM. Returns: (transfer full) char*; NULL if there are none. */
GPtrArray *ha_wording_staying(const char *text);

/* These only avoid a repetition in the sentence that is built around a text. */
gboolean ha_wording_locates_vm(const char *reason); /* of a failed migration: it says where the VM is */
gboolean ha_wording_names_host(const char *text);   /* of a vm-state event */
gboolean ha_wording_names_group(const char *text);  /* of a group event */
gboolean ha_wording_names_user(const char *text);   /* of an armed event */

/* ---- reports ---- */

#define HA_HANG_REASON "the storage hangs"           /* ends HaReportStorage.reason while a probe has not returned */
#define HA_WORDING_NOT_INSTALLED " is not installed" /* follows the name of a fence agent */

/** ha_wording_storage_hangs - is a pool unreachable because its probe has not returned? */
gboolean ha_wording_storage_hangs(const char *reason);

/* HaFact.cause of a "fence-login". The numbers are sent to other hosts. */
typedef enum {
    HA_LOGIN_UNKNOWN,
    HA_LOGIN_OTHER,
    HA_LOGIN_NO_FILE,
    HA_LOGIN_NO_AGENT,
    HA_LOGIN_NO_SBD_AGENT
} HaLoginCause;

/** ha_wording_login_cause - why a host cannot use a fence device. Returns: UNKNOWN only for NULL. */
HaLoginCause ha_wording_login_cause(const char *text);

/* ---- the plan of `hactl apply` ---- */

#define HA_WORDING_STARTS "will be started"
#define HA_WORDING_DEFINES "new definition"
#define HA_APPLY_MIGRATING "is being migrated" /* begins the refusal that ends by itself */

gboolean ha_wording_line_starts(const char *text);    /* of a VM that is added or changed */
gboolean ha_wording_line_defines(const char *text);   /* of a VM that is changed */
gboolean ha_wording_line_migrating(const char *text); /* of a refusal */

/* ---- blocked migrations ---- */

#define HA_BLOCK_SOON "wait a few seconds, then run the command again" /* the remedy of an HA_BLOCK_UNKNOWN */
#define HA_BLOCK_NOT_PROBED "not probed yet"                           /* ends the detail of an HA_BLOCK_NODE_STORAGE */
#define HA_BLOCK_NO_DISK "disk unavailable: "                          /* in the detail of an HA_BLOCK_NODE_BARRED */
#define HA_BLOCK_BACKUP "a backup job is running"                      /* the detail of an HA_BLOCK_BUSY */

/* Begins an HaNeeds.host_device that names a setting rather than a device: "...WHAT; REMEDY". */
#define HA_BLOCK_UNMIGRATABLE "libvirt cannot migrate "
/* Ends the remedies of the blocks that a restart on another host gets around. */
#define HA_BLOCK_OR_RESTART ", or allow a stop and start with --restart"

gboolean ha_wording_unmigratable(const char *detail);
gboolean ha_wording_advises_restart(const char *remedy);

/* What a block that ends by itself is waiting for. */
typedef enum {
    HA_AWAITS_NOTHING,
    HA_AWAITS_PACEMAKER, /* to finish the previous migration */
    HA_AWAITS_BACKUP,
    HA_AWAITS_UNBAN, /* the host lacked a local disk, and that ban is lifted once the VM runs */
    HA_AWAITS_PROBE, /* the host has not probed the VM's storage yet */
} HaAwaits;

HaAwaits ha_wording_block_awaits(HaBlock block, const char *detail, const char *remedy);

/* ---- remedies ---- */

#define HA_WORDING_NO_ACTION "nothing to do" /* begins the remedy of a problem that ends by itself */

gboolean ha_wording_no_action(const char *remedy);

/* ---- answers ---- */

#define HA_WORDING_LEFT "; VMs left: " /* and their number: a request that is carried out in steps is unfinished */
#define HA_SHUTDOWN_ALREADY "the cluster is already shutting down"    /* the whole answer when nothing was written */
#define DK_COPY_UNKNOWN_ORDER "hactld there does not know this order" /* every version answers so */

/** ha_wording_vms_left - Returns: 0 for any other answer, such as that of an older leader. */
guint ha_wording_vms_left(const char *answer);
gboolean ha_wording_already_shutting_down(const char *answer);
gboolean ha_wording_unknown_order(const char *answer);

#endif
