/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_wording.h"

#include <string.h>

#include "agent/core/util/ha_vm_name.h"

/* Where a function knows two wordings, the second is that of the releases up to commit f817999. */

static gboolean begins(const char *text, const char *words)
{
    return text && g_str_has_prefix(text, words);
}

static gboolean ends(const char *text, const char *words)
{
    return text && g_str_has_suffix(text, words);
}

static gboolean contains(const char *text, const char *words)
{
    return text && strstr(text, words);
}

gboolean ha_wording_requests_stop(const char *text)
{
    return begins(text, HA_WORDING_STOP " requested by ") || begins(text, HA_WORDING_RESTART " requested by ") ||
           begins(text, "stop asked by ") || begins(text, "restart asked by ");
}

gboolean ha_wording_vm_down(const char *reason)
{
    return contains(reason, HA_NOTE_NOWHERE) || contains(reason, "neither host has it: the guest ended meanwhile");
}

GPtrArray *ha_wording_staying(const char *text)
{
    g_autoptr(GPtrArray) vms = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) parts = g_strsplit(text ? text : "", "; ", -1);
    for (char **part = parts; *part; part++) {
        const char *colon = strstr(*part, ": ");
        g_autofree char *vm = colon ? g_strndup(*part, (gsize)(colon - *part)) : NULL;
        if (vm && ha_vm_name_check(vm))
            g_ptr_array_add(vms, g_steal_pointer(&vm));
    }
    return vms->len ? g_steal_pointer(&vms) : NULL;
}

gboolean ha_wording_locates_vm(const char *reason)
{
    return contains(reason, HA_WORDING_ON_SOURCE) || contains(reason, "it still runs on the source") ||
           ha_wording_vm_down(reason);
}

gboolean ha_wording_names_host(const char *text)
{
    return begins(text, HA_REBOOTED_TEXT);
}

gboolean ha_wording_names_group(const char *text)
{
    return begins(text, "group ") || begins(text, "rule ");
}

gboolean ha_wording_names_user(const char *text)
{
    return begins(text, "by ");
}

gboolean ha_wording_storage_hangs(const char *reason)
{
    return ends(reason, HA_HANG_REASON);
}

HaLoginCause ha_wording_login_cause(const char *text)
{
    if (!text)
        return HA_LOGIN_UNKNOWN;
    if (contains(text, "No such file"))
        return HA_LOGIN_NO_FILE;
    if (contains(text, "fence_sbd" HA_WORDING_NOT_INSTALLED))
        return HA_LOGIN_NO_SBD_AGENT;
    return contains(text, HA_WORDING_NOT_INSTALLED) ? HA_LOGIN_NO_AGENT : HA_LOGIN_OTHER;
}

gboolean ha_wording_line_starts(const char *text)
{
    return contains(text, HA_WORDING_STARTS) || contains(text, "is started");
}

gboolean ha_wording_line_defines(const char *text)
{
    return contains(text, HA_WORDING_DEFINES);
}

gboolean ha_wording_line_migrating(const char *text)
{
    return begins(text, HA_APPLY_MIGRATING) || begins(text, "is being moved");
}

gboolean ha_wording_unmigratable(const char *detail)
{
    return begins(detail, HA_BLOCK_UNMIGRATABLE);
}

gboolean ha_wording_advises_restart(const char *remedy)
{
    return ends(remedy, HA_BLOCK_OR_RESTART);
}

HaAwaits ha_wording_block_awaits(HaBlock block, const char *detail, const char *remedy)
{
    if (block == HA_BLOCK_UNKNOWN &&
        (ends(remedy, HA_BLOCK_SOON) || ends(remedy, "wait some seconds, then type the command again")))
        return HA_AWAITS_PACEMAKER;
    if (block == HA_BLOCK_BUSY && g_strcmp0(detail, HA_BLOCK_BACKUP) == 0)
        return HA_AWAITS_BACKUP;
    if (block == HA_BLOCK_NODE_BARRED && contains(detail, HA_BLOCK_NO_DISK))
        return HA_AWAITS_UNBAN;
    return block != HA_BLOCK_NONE && contains(detail, HA_BLOCK_NOT_PROBED) ? HA_AWAITS_PROBE : HA_AWAITS_NOTHING;
}

gboolean ha_wording_no_action(const char *remedy)
{
    return begins(remedy, HA_WORDING_NO_ACTION);
}

guint ha_wording_vms_left(const char *answer)
{
    const char *left = answer ? strstr(answer, HA_WORDING_LEFT) : NULL;
    guint64 n = 0;
    if (!left || !g_ascii_string_to_unsigned(left + strlen(HA_WORDING_LEFT), 10, 0, G_MAXUINT, &n, NULL))
        return 0;
    return (guint)n;
}

gboolean ha_wording_already_shutting_down(const char *answer)
{
    return g_strcmp0(answer, HA_SHUTDOWN_ALREADY) == 0;
}

gboolean ha_wording_unknown_order(const char *answer)
{
    return contains(answer, DK_COPY_UNKNOWN_ORDER);
}
