/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_witness - detect that a migration has completed before libvirt's call returns.
 *
 * When the guest runs on the target, libvirt terminates its QEMU on this host and sleeps for 200 ms before it checks
 * again. A process that has exited cannot run a second instance, whatever the call returns, so Pacemaker may already
 * proceed.
 */
#pragma once

#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_qemu.h"

typedef struct {
    const char *vm, *uuid; /* borrowed */
    MigHost *target;       /* borrowed */
    MigQemu qemu;          /* none: it sees nothing, or nothing more */
    gboolean arrived;
} MigWitness;

/** mig_witness_init - before the migration begins. @uuid: NULL: it sees nothing. @qemu_dir: NULL: MIG_QEMU_DIR. */
void mig_witness_init(MigWitness *witness, const char *vm, const char *uuid, MigHost *target, const char *qemu_dir);
void mig_witness_clear(MigWitness *witness);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(MigWitness, mig_witness_clear)

/** mig_witness_sees - is there a process whose end it waits for? */
gboolean mig_witness_sees(const MigWitness *witness);

/**
 * mig_witness_look - has the process here ended, and does the guest run there, whole and under its uuid?
 *
 * That end is waited for, @wait_ms at most. The target is asked once, when it has come. What it leaves open is for
 * mig_settle.
 */
gboolean mig_witness_look(MigWitness *witness, gint wait_ms);
