/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_witness.h"

#include "agent/migrate/mig_side.h"

#define CALL_MS 1000

void mig_witness_init(MigWitness *witness, const char *vm, const char *uuid, MigHost *target, const char *qemu_dir)
{
    *witness = (MigWitness){.vm = vm, .uuid = uuid, .target = target, .qemu.fd = -1};
    if (uuid)
        mig_qemu_open(&witness->qemu, qemu_dir, vm, uuid);
}

void mig_witness_clear(MigWitness *witness)
{
    mig_qemu_clear(&witness->qemu);
}

gboolean mig_witness_sees(const MigWitness *witness)
{
    return witness->qemu.fd >= 0;
}

gboolean mig_witness_look(MigWitness *witness, gint wait_ms)
{
    MigLook look = {0};

    if (!mig_witness_sees(witness) || !mig_qemu_await_end(&witness->qemu, wait_ms))
        return witness->arrived;
    mig_qemu_clear(&witness->qemu);
    witness->arrived = mig_host_look(witness->target, witness->vm, &look, CALL_MS, NULL) && look.job == MIG_JOB_NONE &&
                       mig_side_of(&look, witness->uuid) == MIG_SIDE_RUNNING;
    return witness->arrived;
}
