/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_reason - run an action of the agent, and read its exit reason as Pacemaker does. */
#ifndef RA_REASON_H
#define RA_REASON_H

#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "agent/core/problem/ha_exit_reason.h"
#include "resource-agents/common/ra_env.h"

#define REASON_PREFIX "ocf-exit-reason:"
#define REASON_BYTES 127

/* @ret_reason: (transfer full) the last one, cut as in the CIB and decoded; "" if there is none. */
static inline RaExit run_action(RaExit (*action)(const RaEnv *env), const RaEnv *env, char **ret_reason)
{
    char text[8192] = "";
    int kept = dup(STDERR_FILENO), file = memfd_create("stderr", MFD_CLOEXEC);

    dup2(file, STDERR_FILENO);
    RaExit code = action(env);
    fflush(stderr);
    dup2(kept, STDERR_FILENO);
    const char *last = pread(file, text, sizeof text - 1, 0) > 0 ? g_strrstr(text, REASON_PREFIX) : NULL;
    const char *reason = last ? last + strlen(REASON_PREFIX) : "";
    *ret_reason = g_strndup(reason, MIN(strcspn(reason, "\n"), REASON_BYTES));
    g_assert(!strchr(*ret_reason, '\''));
    ha_exit_reason_decode(*ret_reason);
    close(kept);
    close(file);
    return code;
}

#endif
