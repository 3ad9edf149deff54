/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_carry_rule.h"

static RaCarryVerdict judge_copy(const RaCarryOther *source)
{
    if (source->marks[RA_CARRY_LEFT])
        return RA_CARRY_ARRIVED;
    if (source->marks[RA_CARRY_TO])
        return RA_CARRY_THEIRS;
    /* Its note is gone, so the VM stayed. A host without anything was set up anew: this may be all that is left. */
    return source->has_vm || source->image ? RA_CARRY_WORTHLESS : RA_CARRY_UNKNOWN;
}

static RaCarryVerdict judge_source(const RaCarryOther *target)
{
    if (target->has_vm)
        return target->arrives ? RA_CARRY_UNKNOWN : RA_CARRY_THEIRS;
    /* A target that stayed up would still have the VM, or would have taken its note away when it stopped the VM. */
    if (target->marks[RA_CARRY_FROM])
        return target->rebooted && target->image ? RA_CARRY_DOUBT : RA_CARRY_OURS;
    /* Whoever sees the VM run takes the note away; whoever clears up a copy removes that first. */
    return target->image ? RA_CARRY_THEIRS : RA_CARRY_OURS;
}

RaCarryVerdict ra_carry_judge(RaCarryMark mark, const RaCarryOther *other)
{
    switch (mark) {
    case RA_CARRY_FROM:
        return other->answers ? judge_copy(other) : RA_CARRY_UNKNOWN;
    case RA_CARRY_TO:
        return other->answers ? judge_source(other) : RA_CARRY_UNKNOWN;
    case RA_CARRY_LEFT:
        return RA_CARRY_THEIRS;
    case RA_CARRY_STAYS:
        return RA_CARRY_OURS;
    case RA_CARRY_MARKS:
        break;
    }
    g_assert_not_reached();
}
