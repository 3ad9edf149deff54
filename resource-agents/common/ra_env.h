/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_env - what Pacemaker tells an agent: the OCF environment, its exit codes, its one line of explanation.
 */
#pragma once

#include "agent/core/settings/ha_ladder.h"
#include "agent/core/settings/ha_transport.h"
#include "agent/migrate/mig_address.h"
#include "agent/state/st_file.h"
#include "resource-agents/common/ra_qemu.h"

#include <glib.h>

/** OCF exit codes, and what Pacemaker makes of each when an action ends so. */
typedef enum {
    RA_OK = 0,
    RA_ERR_GENERIC = 1,       /* soft: this try failed; recovery as the operation's on-fail says */
    RA_ERR_ARGS = 2,          /* hard: not on this node with these parameters */
    RA_ERR_UNIMPLEMENTED = 3, /* no such action */
    RA_ERR_PERM = 4,          /* hard: not on this node */
    RA_ERR_INSTALLED = 5,     /* hard: something (a definition, memory) is missing on this node; others may have it */
    /* 6, OCF_ERR_CONFIGURED, would bar the VM from the whole cluster: never used */
    RA_NOT_RUNNING = 7 /* certainly not running here; "unknown" is never this one */
} RaExit;

/** What to do with a VM that QEMU has paused because its storage failed. */
typedef enum {
    RA_IO_KEEP,   /* leave it paused, report it as running with a remark */
    RA_IO_RESUME, /* the same, and try at each monitor to let it go on */
    RA_IO_RESTART /* report a failure, so that Pacemaker restarts it */
} RaIoPolicy;

typedef struct {
    char *resource;   /* its id in the CIB */
    char *vm;         /* the domain's name */
    char *definition; /* as given; NULL if not */
    char *problem;    /* the first parameter that makes no sense; NULL if all do */
    RaIoPolicy on_io_error;
    gboolean probe; /* a monitor that was not scheduled to recur */
    char *migrate_target;
    char *migrate_source;
    gboolean abroad; /* migrate_target is no node, but the libvirt URI of a host outside the cluster */
    gboolean copies; /* abroad: the disks go along that this host alone has */
    guint check_level;
    char *node;          /* this one, in the cluster's words; NULL if not given */
    guint64 reserve_mib; /* memory kept for the host itself; 0: the default */
    char *ready;         /* hactl-ready of a start (ra_ready.h); NULL if not given */
    gint64 begin_us;     /* monotonic: when the action began */
    gint64 end_us;       /* monotonic: Pacemaker kills us then */

    /* how to reach things */
    char *libvirt_uri;
    char *definitions_dir;
    char *firmware_dir; /* io_firmware.h */
    char *run_dir;
    char *sys_root; /* "", or where a test has its /sys */
    char *proc_dir;
    char *seen_on;           /* another host that is known to run it; NULL: none is */
    char *peers;             /* the other hosts: "node2 node3-", a minus marks a lost one; NULL: ask corosync */
    char *migration_uri;     /* template with one %s for the target's node name */
    gboolean by_address;     /* the template is ours: corosync's address of the node stands in for its name */
    gboolean encrypt;        /* the guests' memory travels encrypted */
    guint downtime_ms;       /* the interruption permitted at first */
    guint downtime_max_ms;   /* and at the end; not below downtime_ms */
    guint64 deadline_ms;     /* a migration is given up after it; 0: when the operation's time is over */
    guint64 bandwidth_mibps; /* 0: no limit */
    gboolean auto_converge;  /* QEMU may slow the guest */
    char *network;           /* hactl.conf's for moves; NULL: the cluster's */
    guint64 host_mibps;      /* for all moves of this host together; 0: no limit */
    const HaLadder *ladder;  /* static: what is done when the guest changes its memory too fast */
    HaTransport transport;
    gboolean insists; /* on it: it was typed for this move, and is no policy's wish */
    guint conf_downtime_ms;       /* of these, what hactl.conf alone says */
    guint64 conf_bandwidth_mibps;
    char *hooks_dir;         /* ra_hook.h */
    guint hook_ms;           /* the time of one of them */
} RaEnv;

#define RA_MIGRATION_URI_DEFAULT MIG_URI_TCP /* without certificates (mig_address.h) */

/**
 * ra_env_read - read the environment and /etc/hactl/hactl.conf.
 * @env: filled; clear with ra_env_clear.
 * @now_us: monotonic time at which the action began.
 *
 * Parameters that make no sense are noted in @env->problem, since stop and monitor must do without them.
 * Returns: TRUE; FALSE and @error only without a usable resource name.
 */
gboolean ra_env_read(RaEnv *env, gint64 now_us, GError **error);
void ra_env_clear(RaEnv *env);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaEnv, ra_env_clear)

/** ra_env_outrank - obey one move's own policy instead of the group's. @text: ha_policy_override's, with anything
 * around it; nullable. */
void ra_env_outrank(RaEnv *env, const char *text);

/** ra_env_left_ms - time until @end_us, at least 1. */
gint ra_env_left_ms(gint64 end_us);

#define RA_STEP_MS 200
/** ra_env_wait - one step of a polling loop: sleep for RA_STEP_MS. Returns: FALSE, at once, from @until_us on. */
gboolean ra_env_wait(gint64 until_us);

/** ra_env_patience_ms - how long one of an action's several questions may take: a quarter of the time that is left, and
 * from 5 s to 5 minutes. */
gint ra_env_patience_ms(const RaEnv *env);

/** ra_env_answer_ms - how long to wait for an answer that the action can't do without: the time that is left, but for
 * what it takes to report a timeout before Pacemaker does. */
gint ra_env_answer_ms(const RaEnv *env);

/** ra_env_target_uri - libvirt of node @node, by the template; owned by the caller. */
char *ra_env_target_uri(const RaEnv *env, const char *node);

/** ra_env_is_definition - is it a sha256 in lower-case hexadecimal? NULL is not. */
gboolean ra_env_is_definition(const char *text);

/** ra_env_is_uri_template - does it hold exactly one %s, and no other %? */
gboolean ra_env_is_uri_template(const char *text);

/** ra_env_path, ra_env_text - the location of a row of st_file_rows.h, which tests move with HACTL_RUN_DIR and
 * HACTL_DEFINITIONS_DIR, and its text (NULL if it cannot be read). Returns: (transfer full). */
char *ra_env_path(const RaEnv *env, const char *path);
char *ra_env_text(const RaEnv *env, const char *path);

/** ra_env_file - this VM's file in @directory, a row of st_file_rows.h. Returns: (transfer full). */
char *ra_env_file(const RaEnv *env, const char *directory);

/** ra_env_qemu - this VM's process. @uuid: nullable. The result borrows from both. */
RaQemu ra_env_qemu(const RaEnv *env, const char *uuid);

/** ra_exit_reason - tell the admin why, in one line; Pacemaker shows it with the action's result. */
void ra_exit_reason(const char *format, ...) G_GNUC_PRINTF(1, 2);
