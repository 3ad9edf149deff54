/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_host - one hypervisor, reached over libvirt; every call has a deadline.
 *
 * libvirt's calls block for as long as the other end likes. Each MigHost therefore has a thread of its own, which holds
 * the connection; the caller waits for it with a deadline. A host that missed one is stuck: every later call fails at
 * once, and the thread is left behind (it may come back never). Callers that must go on open another.
 *
 * A MigHost serves one caller at a time. All timeouts are in milliseconds, > 0.
 */
#pragma once

#include "agent/migrate/mig_arrival.h"
#include "agent/migrate/mig_options.h"
#include "agent/migrate/mig_policy.h"

#include <glib.h>

#define MIG_HOST_CALL_MS 5000
#define MIG_HOST_OPEN_MS 8000
#define MIG_HOST_FILE_MS 20000            /* libvirt looks at every image of the directory first */
#define MIG_HOST_PATIENCE_MS 60000        /* the longest that MigPatience extends one call */
#define MIG_HOST_DOWNTIME_MAX_MS 2000000u /* what QEMU takes */

typedef struct MigHost MigHost;

typedef enum {
    MIG_JOB_NONE,
    MIG_JOB_OUTGOING, /* a migration away from here */
    MIG_JOB_INCOMING, /* a migration to here; the domain is not running yet */
    MIG_JOB_OTHER     /* backup, snapshot, dump */
} MigJob;

/** One look at a domain. Without @present, nothing else is set. */
typedef struct {
    gboolean present;
    gboolean persistent;
    char uuid[37];
    int state;  /* virDomainState */
    int reason; /* depends on state */
    MigJob job;
} MigLook;

/** A domain that runs, arrives or is paused: its memory is in use. */
typedef struct {
    char *name;
    guint64 mem_mib; /* the most it may take */
} MigHostDomain;

typedef enum {
    MIG_WAIT_DONE,   /* it succeeded */
    MIG_WAIT_FAILED, /* it failed; the error says why */
    MIG_WAIT_PENDING /* it is still at it */
} MigWait;

/**
 * mig_host_open - connect.
 * @uri: libvirt connection URI.
 *
 * Returns: a new host, free with mig_host_close; NULL and @error MIG_ERROR_UNREACHABLE or MIG_ERROR_TIMEOUT.
 */
MigHost *mig_host_open(const char *uri, gint timeout_ms, GError **error);

/** How long a caller keeps waiting for a call that has exceeded its own timeout. A busy libvirt answers late, and asking
 * again on a new connection would only go to the back of its queue. */
typedef struct {
    gint64 until_us;       /* monotonic: the end of the operation's time; G_MAXINT64: it has none */
    const gint *stop;      /* nullable, borrowed: the wait ends when this becomes non-zero */
    const char *stop_path; /* nullable, copied: or when this file exists */
} MigPatience;

/** mig_host_open_patient - mig_host_open with MIG_HOST_OPEN_MS, extended by @patience, which then applies to all calls.
 * @patience: NULL for an operation without a deadline. */
MigHost *mig_host_open_patient(const char *uri, const MigPatience *patience, GError **error);

/** mig_host_set_patience - extend the timeout of later calls, each up to MIG_HOST_PATIENCE_MS. NULL: no longer. */
void mig_host_set_patience(MigHost *host, const MigPatience *patience);

/** mig_host_check_answered - for calls that return no error of their own.
 * Returns: FALSE with the MIG_ERROR_TIMEOUT of the call that made the host stuck. */
gboolean mig_host_check_answered(MigHost *host, GError **error);

/** mig_host_is_calling - is a call still in progress? One that timed out may yet take effect until this is FALSE. */
gboolean mig_host_is_calling(MigHost *host);

/** mig_host_close - give the host up. A stuck thread, or a migration still running, is left behind, not waited for. */
void mig_host_close(MigHost *host);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(MigHost, mig_host_close)

/** mig_host_leave_when - a call that is not answered at once misses its deadline as soon as @is_moot says so, which is
 * asked every few milliseconds, in the caller's thread. */
void mig_host_leave_when(MigHost *host, gboolean (*is_moot)(gpointer), gpointer data);

/**
 * mig_host_look - see a domain's state, identity and job.
 * @ret_look: set on success; a domain that is not there is a success with present == FALSE.
 */
gboolean mig_host_look(MigHost *host, const char *vm, MigLook *ret_look, gint timeout_ms, GError **error);

/** mig_host_glance - the same without its job, which is MIG_JOB_NONE: job statistics can wait long for a busy domain. */
gboolean mig_host_glance(MigHost *host, const char *vm, MigLook *ret_look, gint timeout_ms, GError **error);

/** mig_host_xml - the domain's XML as it would migrate; owned by the caller. */
char *mig_host_xml(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_live_xml - the same with the CPU that the guest got, instead of the one that was asked for. */
char *mig_host_live_xml(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_name_of - Returns: (transfer full) the domain with that uuid; NULL: none has it, or no answer. */
char *mig_host_name_of(MigHost *host, const char *uuid, gint timeout_ms);

/** mig_host_uuid - Returns: (transfer full) the uuid by which libvirt knows that host; NULL: no answer. */
char *mig_host_uuid(MigHost *host, gint timeout_ms);

/** mig_host_sample - the numbers of the running migration; fails when there is none. */
gboolean mig_host_sample(MigHost *host, const char *vm, MigSample *ret_sample, gint timeout_ms, GError **error);

/** mig_host_figures - of the migration that has brought the domain here; fails when none has, or libvirt knows nothing of
 * it any more. */
gboolean mig_host_figures(MigHost *host, const char *vm, MigFigures *ret_figures, gint timeout_ms, GError **error);

/** mig_host_domains - every active domain. Returns: (transfer full) MigHostDomain*; NULL and @error. */
GPtrArray *mig_host_domains(MigHost *host, gint timeout_ms, GError **error);
void mig_host_domain_free(MigHostDomain *domain);

/** mig_host_memory - how much the host has in all. */
gboolean mig_host_memory(MigHost *host, guint64 *ret_bytes, gint timeout_ms, GError **error);

/** mig_host_names - every domain, active or not; one call. Returns: (transfer full) char*; NULL and @error. */
GPtrArray *mig_host_names(MigHost *host, gint timeout_ms, GError **error);

/** mig_host_create - define and start a transient domain. Memory that `virsh managedsave` kept of it is thrown away. */
gboolean mig_host_create(MigHost *host, const char *xml, gint timeout_ms, GError **error);

/**
 * mig_host_shutdown - ask the guest to shut down, for good: on_poweroff=restart is set aside until its next start.
 * @acpi_only: do not use the guest agent, and return at once. An agent's call may return only when the guest is off; it
 * keeps one of libvirtd's workers until then, also when it misses the deadline here.
 */
gboolean mig_host_shutdown(MigHost *host, const char *vm, gboolean acpi_only, gint timeout_ms, GError **error);

/** mig_host_destroy - end the domain; MIG_ERROR_ABSENT when it is gone already. */
gboolean mig_host_destroy(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_undefine - forget a stopped domain there; its images and its firmware's variables stay. */
gboolean mig_host_undefine(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_suspend - have the guest stand still; its memory stays. */
gboolean mig_host_suspend(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_resume - let a paused domain go on. */
gboolean mig_host_resume(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_guest_answers - does the agent within the guest answer? */
gboolean mig_host_guest_answers(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/**
 * mig_host_addresses - the guest's IP addresses, from libvirt's leases, this host's ARP table and the guest agent.
 * Returns: owned by the caller, NULL-terminated, at least one; NULL with an error when nobody knows any.
 */
char **mig_host_addresses(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_busy - Returns: static: what else libvirt is doing with the domain (mig_busy.h); NULL: nothing, or no answer. */
const char *mig_host_busy(MigHost *host, const char *vm, gint timeout_ms);

/** mig_host_has_disk_error - has QEMU stopped the guest for one since it last went on? FALSE also when nobody says. */
gboolean mig_host_has_disk_error(MigHost *host, const char *vm, gint timeout_ms);

/** mig_host_abort_job - end the domain's job (a migration); the migrate call then fails with MIG_ERROR_ABORTED. */
gboolean mig_host_abort_job(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_permit_downtime - how long a running migration may interrupt the guest. */
gboolean mig_host_permit_downtime(MigHost *host, const char *vm, guint downtime_ms, gint timeout_ms, GError **error);

/** mig_host_set_speed - what a running migration may take of the link. @mibps: MiB/s; 0: all of it. */
gboolean mig_host_set_speed(MigHost *host, const char *vm, guint64 mibps, gint timeout_ms, GError **error);

/** mig_host_start_postcopy - have a migration that was begun for it switch over now, whatever is left. */
gboolean mig_host_start_postcopy(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_break_postcopy - end the transfer alone, so that it can be resumed; the guest stays in two halves. */
gboolean mig_host_break_postcopy(MigHost *host, const char *vm, gint timeout_ms, GError **error);

/** mig_host_versions - of libvirt and QEMU there. */
gboolean mig_host_versions(MigHost *host, MigVersions *ret_versions, gint timeout_ms, GError **error);

/** mig_host_written - mig_written.h. Returns: FALSE: nobody has counted, or no answer. */
gboolean mig_host_written(MigHost *host, const char *vm, guint64 *ret_bytes_per_s, gint timeout_ms);

/**
 * mig_host_compare_cpu - can this host run a guest with that CPU?
 * @cpu_xml: a <cpu> element.
 *
 * Returns: TRUE; FALSE with MIG_ERROR_INCOMPATIBLE (the message names the features), MIG_ERROR_UNSUPPORTED (it cannot
 * tell), or another error.
 */
gboolean mig_host_compare_cpu(MigHost *host, const char *arch, const char *machine, const char *virt_type,
    const char *cpu_xml, gint timeout_ms, GError **error);

/** mig_host_file_make - a file on that host that was not there, in a directory that is there. @format: qcow2, raw: a
 * thin image of that size; NULL: an empty file, and its directory is made, too. @layout: nullable: more elements for
 * the <target> of libvirt's volume XML. */
gboolean mig_host_file_make(
    MigHost *host, const char *path, const char *format, guint64 size_bytes, const char *layout, GError **error);

/** mig_host_file_xml - libvirt's volume XML of a file. Returns: (transfer full). */
char *mig_host_file_xml(MigHost *host, const char *path, GError **error);

/** mig_host_blocks - QEMU's answer to query-block. libvirt logs the domain as tainted. Returns: (transfer full). */
char *mig_host_blocks(MigHost *host, const char *vm, GError **error);

/** mig_host_has_sent_all - does QEMU itself say that the migration has completed? FALSE if it cannot be asked. */
gboolean mig_host_has_sent_all(MigHost *host, const char *vm);

/** mig_host_file_find - is it there? A directory that is not there is an error. */
gboolean mig_host_file_find(MigHost *host, const char *path, gboolean *ret_there, GError **error);

/** mig_host_file_drop - one that isn't there is a success. */
gboolean mig_host_file_drop(MigHost *host, const char *path, GError **error);

/** mig_host_checkpoint_define - give a running VM a checkpoint that it had before. @ret_broken: one of its bitmaps is
 * missing or inconsistent; it is defined all the same, so that it can be deleted. */
gboolean mig_host_checkpoint_define(MigHost *host, const char *vm, const char *xml, gboolean *ret_broken, gint timeout_ms, GError **error);

/** mig_host_checkpoint_delete - with its bitmaps. */
gboolean mig_host_checkpoint_delete(MigHost *host, const char *vm, const char *name, gint timeout_ms, GError **error);

typedef struct {
    guint64 free_bytes, total_bytes;
} MigRoom;

/** mig_host_file_room - of the file system on which @path would lie. */
gboolean mig_host_file_room(MigHost *host, const char *path, MigRoom *ret_room, gint timeout_ms, GError **error);

typedef struct {
    guint64 capacity_bytes;  /* as the guest sees it */
    guint64 allocated_bytes; /* of its topmost image */
} MigDiskSize;

/** mig_host_disk_size - @disk: vda. */
gboolean mig_host_disk_size(MigHost *host, const char *vm, const char *disk, MigDiskSize *ret_size, GError **error);

/**
 * mig_host_migrate_begin - start a live, peer-to-peer migration away from this host and return at once.
 * @target_uri: libvirt of the target, as libvirt here reaches it.
 * @options: taken; cleared when the call is over.
 *
 * The host is busy until mig_host_wait has returned something other than MIG_WAIT_PENDING; use another MigHost to
 * watch.
 */
void mig_host_migrate_begin(MigHost *host, const char *vm, const char *target_uri, MigOptions *options);
MigWait mig_host_wait(MigHost *host, gint timeout_ms, GError **error);
