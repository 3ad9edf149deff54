/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_apply_pass.h"

#include <string.h>

HaApplyLine *ha_apply_say(HaApplyPass *pass, HaApplyKind kind, const char *section, const char *name, char *text)
{
    HaApplyLine *line = g_new0(HaApplyLine, 1);
    line->kind = kind;
    line->subject = g_strconcat(section, name ? "." : NULL, name, NULL);
    line->text = text;
    g_ptr_array_add(pass->apply->lines, line);
    pass->apply->n_refusals += kind == HA_APPLY_REFUSE;
    return line;
}

HaApplyLine *ha_apply_refuse_vm(HaApplyPass *pass, const char *vm, char *text)
{
    return ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_VMS, vm, text);
}

void ha_apply_set(HaApplyPass *pass, HaChange *change)
{
    g_ptr_array_add(pass->apply->changes, change);
}

gboolean ha_apply_is_removed(const HaApplyPass *pass, HaChangeKind kind, const char *name)
{
    for (guint i = 0; i < pass->late->len; i++) {
        const HaChange *change = pass->late->pdata[i];
        if (change->kind == kind && strcmp(kind == HA_CHANGE_VM_REMOVE ? change->vm : change->group, name) == 0)
            return TRUE;
    }
    return FALSE;
}

gboolean ha_apply_touches(const HaApplyPass *pass, const char *group)
{
    for (guint i = 0; i < pass->apply->changes->len; i++) {
        const HaChange *change = pass->apply->changes->pdata[i];
        if ((change->kind == HA_CHANGE_GROUP_SET && strcmp(change->policy->name, group) == 0) ||
            (change->kind == HA_CHANGE_VM_GROUP_SET && strcmp(change->group, group) == 0))
            return TRUE;
    }
    return FALSE;
}
