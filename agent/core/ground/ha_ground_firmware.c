/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM whose host cannot send its UEFI variables or TPM state to the others (ha_firmware.h). */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    g_autofree char *what = NULL;

    ha_remedy_split(fact->text, HA_SPLIT_LAST, &what);
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, fact->subject,
        ha_remedy("stop the VM, copy its NVRAM file to shared storage, and enter the new path with `hactl vm edit {}`"),
        "a failover would lose its latest UEFI variables and TPM state: %s", what);
}

const HaGround ha_ground_firmware = {.id = HA_GROUND_FIRMWARE, .judge_fact = judge_fact};
