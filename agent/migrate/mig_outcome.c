/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_outcome.h"

#include "agent/core/model/ha_note.h"

/* The source does not have it. */
static MigOutcome judge_gone(gboolean call_succeeded, MigSide target)
{
    switch (target) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_LEAVING: /* it has arrived, and somebody already moves it on */
    case MIG_SIDE_RETURNED:
        return MIG_OUTCOME_ON_TARGET;
    case MIG_SIDE_SPLIT:
        return MIG_OUTCOME_SPLIT;
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_STRANGER:
    case MIG_SIDE_LOST:
        return MIG_OUTCOME_NOWHERE;
    case MIG_SIDE_UNKNOWN:
        return call_succeeded ? MIG_OUTCOME_ON_TARGET : MIG_OUTCOME_UNCLEAR;
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LEFT:
        return MIG_OUTCOME_UNCLEAR;
    }
    g_assert_not_reached();
}

/* The source has it, and never stopped for the switch-over: the target was not released. */
static MigOutcome judge_stayed(MigSide target)
{
    switch (target) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_RETURNED:
        return MIG_OUTCOME_BOTH;
    case MIG_SIDE_SPLIT:
        return MIG_OUTCOME_SPLIT;
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_STRANGER:
    case MIG_SIDE_LOST:
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_ARRIVING: /* the target is still clearing up */
    case MIG_SIDE_LEFT:
        return MIG_OUTCOME_ON_SOURCE;
    }
    g_assert_not_reached();
}

/* The source had stopped for the switch-over. Whether the target was released only the target can tell: libvirt lets the
 * source go on whenever it misses the target's answer. A target that runs has the newer memory and the newer disks. */
static MigOutcome judge_after_switch(MigSide target)
{
    switch (target) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_RETURNED:
        return MIG_OUTCOME_ON_TARGET;
    case MIG_SIDE_SPLIT:
        return MIG_OUTCOME_SPLIT;
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_STRANGER:
        return MIG_OUTCOME_ON_SOURCE;
    case MIG_SIDE_LOST: /* it may have written: the source's memory no longer fits the disks */
        return MIG_OUTCOME_NOWHERE;
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LEFT:
        return MIG_OUTCOME_UNCLEAR;
    }
    g_assert_not_reached();
}

/* The source still migrates, or does not answer: only a target that runs it is conclusive. */
static MigOutcome judge_open(MigSide target)
{
    switch (target) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_RETURNED:
        return MIG_OUTCOME_ON_TARGET;
    case MIG_SIDE_SPLIT:
        return MIG_OUTCOME_SPLIT;
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_STRANGER:
    case MIG_SIDE_LOST:
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LEFT:
        return MIG_OUTCOME_UNCLEAR;
    }
    g_assert_not_reached();
}

MigOutcome mig_outcome_judge(gboolean call_succeeded, MigSide source, MigSide target)
{
    switch (source) {
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_STRANGER:
        return judge_gone(call_succeeded, target);
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
        return judge_stayed(target);
    case MIG_SIDE_RETURNED:
    case MIG_SIDE_LEFT:
        return judge_after_switch(target);
    case MIG_SIDE_SPLIT:
        return MIG_OUTCOME_SPLIT;
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LOST:
        return judge_open(target);
    }
    g_assert_not_reached();
}

const char *mig_outcome_text(MigOutcome outcome)
{
    switch (outcome) {
    case MIG_OUTCOME_ON_TARGET:
        return "the VM is running on the target host";
    case MIG_OUTCOME_ON_SOURCE:
        return HA_WORDING_ON_SOURCE;
    case MIG_OUTCOME_NOWHERE:
        return HA_NOTE_NOWHERE;
    case MIG_OUTCOME_BOTH:
        return "the VM is running on both hosts: keep both copies from writing to the storage and choose one manually";
    case MIG_OUTCOME_SPLIT:
        return "a post-copy migration is unfinished: do not destroy the domain on either host";
    case MIG_OUTCOME_UNCLEAR:
        return "it is unknown which host is running the VM";
    }
    g_assert_not_reached();
}
