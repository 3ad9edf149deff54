/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_run - move one VM live, and say where it is afterwards.
 *
 * In order: look where the VM is; attach to a migration that is already under way; else check and begin one; watch it;
 * ask both hosts and judge. Asked twice, it gives the same answer: a VM that has already arrived is a success
 * (Pacemaker's new controller runs migrate_to again when the old one died). On every failure the VM is left running
 * where it was.
 */
#pragma once

#include "agent/migrate/mig_outcome.h"
#include "agent/migrate/mig_watch.h"

typedef struct {
    const char *vm;          /* libvirt's name of the domain */
    const char *uuid;        /* its identity; NULL: not known */
    const char *local_uri;   /* libvirt here */
    const char *target_uri;  /* libvirt there, as both we and libvirt here reach it */
    const char *stream_host; /* the target's address for memory and disks; NULL: the one that target_uri names */
    MigWish wish;            /* what is so, rather than wished, is found out here. Post-copy is left out where the
                                transport or the target rules it out */
    MigLimits limits;
    const char *against; /* nullable: what is known to stand in the way: nothing is begun, one under way goes on */
    gint64 end_us;              /* monotonic; the judgement is given by then, later than limits.deadline_ms allows */
    const gint *stop;           /* see MigWatch */
    const char *stop_path;      /* likewise */
    MigTurnFn take_link;        /* nullable: it may copy at once; see MigWatch */
    void (*end_turn)(gpointer);                     /* nullable: all of it is sent, or will not be; told twice */
    gpointer turn_data;
    MigSpeedFn speed; /* at most wish.bandwidth_mibps; NULL: that alone */
    gpointer speed_data;
    MigProgressFn progress;
    gpointer progress_data;
    MigVetoFn veto; /* nullable */
    gpointer veto_data;
    gboolean (*is_lost)(gpointer); /* nullable: is the target's host lost, and certainly off? */
    gpointer lost_data;
} MigRequest;

typedef struct {
    MigOutcome outcome;
    char *reason;   /* why it is not on the target; NULL on MIG_OUTCOME_ON_TARGET */
    gboolean begun; /* a migration was under way at some time */
    gboolean switched; /* the source had stopped for the switch-over, or libvirt says that the VM went: the target may
                          have the newer disks, wherever the VM is */
    MigSample last; /* with the pass, the step and the transport */
    gboolean witnessed; /* its process here was seen to end, and the guest to run there: nobody need ask again */
    MigFigures figures; /* the target's, where it was witnessed; all 0: none */
} MigReport;

/**
 * mig_run - do it. Blocks until end_us at the latest.
 * @ret_report: always set; clear with mig_report_clear.
 */
void mig_run(const MigRequest *request, MigReport *ret_report);
void mig_report_clear(MigReport *report);

/**
 * mig_run_learn - ask the hosts what the options depend on. What can't be found out counts as early, slow and small.
 * @local: where the VM runs. The link and the idle cores are this host's.
 */
void mig_run_learn(MigWish *wish, MigHost *local, MigHost *target, const char *vm);

/**
 * mig_run_stream_uri - where the guest's memory is to flow: to the host that the libvirt URI names.
 * @target_uri: e.g. qemu+tcp://node2/system.
 *
 * libvirt's default is the target's own hostname, which need not resolve here, nor lie on the network chosen.
 * Pure. Returns: "tcp://node2", owned by the caller; NULL when the URI names no host.
 */
char *mig_run_stream_uri(const char *target_uri);

/** mig_run_host_of - the name or address in a libvirt URI. Returns: (transfer full); NULL: none. */
char *mig_run_host_of(const char *uri);

/** mig_run_host_uri - the same for a name or an address. Returns: (transfer full). */
char *mig_run_host_uri(const char *host);
