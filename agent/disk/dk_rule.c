/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_rule.h"

/* Whatever ran here is gone, and with it the copy's work: the next start takes what the definition says. */
static DkAct when_absent(const DkLook *look)
{
    if (look->next == DK_AT_TO)
        return DK_ACT_MOVED;
    /* Where an admin's definition names neither, the guest may have written to the copy last. */
    return look->next == DK_AT_OTHER && look->stopped ? DK_ACT_LEAVE : DK_ACT_BACK;
}

static DkAct when_over(const DkLook *look)
{
    if (look->next == DK_AT_FROM)
        return DK_ACT_DEFINE;
    return look->stopped ? DK_ACT_RESUME : DK_ACT_MOVED;
}

static DkAct when_copying(const DkLook *look)
{
    if (look->mirror == DK_MIRROR_ENDING)
        return DK_ACT_WAIT;
    if (look->cancelled || look->next != DK_AT_FROM || (look->in_step && !look->begun))
        return DK_ACT_ABORT;
    if (look->mirror == DK_MIRROR_READY)
        return DK_ACT_SWITCH;
    if (look->stopped)
        return DK_ACT_RESUME;
    return look->lags && !look->in_step ? DK_ACT_AGAIN : DK_ACT_WAIT;
}

gboolean dk_rule_lags(guint64 first_bytes, guint64 done_bytes)
{
    return first_bytes && done_bytes / 2 > first_bytes;
}

DkAct dk_rule_next(const DkLook *look)
{
    if (look->next == DK_AT_UNKNOWN || (look->present && look->live == DK_AT_UNKNOWN))
        return DK_ACT_WAIT;
    if (!look->present)
        return when_absent(look);
    switch (look->live) {
    case DK_AT_TO:
        return when_over(look);
    case DK_AT_FROM:
        if (look->mirror != DK_MIRROR_NONE)
            return when_copying(look);
        if (look->stopped)
            return DK_ACT_RESUME;
        return look->begun || look->cancelled || look->next != DK_AT_FROM ? DK_ACT_BACK : DK_ACT_COPY;
    case DK_AT_OTHER:
        return look->stopped ? DK_ACT_RESUME : DK_ACT_LEAVE;
    case DK_AT_UNKNOWN:
        break;
    }
    g_assert_not_reached();
}
