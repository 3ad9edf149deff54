/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ocf:hactl:vm, as Pacemaker starts it. */
#include "agent/core/util/ha_vm_name.h"
#include "agent/local/io_notifier.h"
#include "resource-agents/common/ra_after.h"
#include "resource-agents/common/ra_env.h"
#include "resource-agents/common/ra_pace.h"
#include "resource-agents/vm/ra_front.h"
#include "resource-agents/vm/ra_meta.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

#define PROGRAM "/usr/lib/hactl/ocf-vm"
#define START_MS 20000 /* then another host is to try */
#define MOVE_MS 10000  /* the VM runs where it is */
#define TIMEOUT_MS 20000
#define ANSWER_MS 3000
#define PACE_MS 20000 /* from the beginning of an action */

static const char *variable(const char *name, const char *fallback)
{
    const char *value = g_getenv(name);

    return value && *value ? value : fallback;
}

/* Pacemaker gives the operation's timeout, in ms. */
static gint64 timeout_ms(void)
{
    const char *text = g_getenv("OCF_RESKEY_CRM_meta_timeout");

    return text ? g_ascii_strtoll(text, NULL, 10) : TIMEOUT_MS;
}

static gint64 patience_ms(const char *action)
{
    gint64 left_ms = MAX(timeout_ms() - ANSWER_MS, 0);

    if (strcmp(action, "start") == 0)
        return MIN(left_ms, START_MS);
    return strcmp(action, "migrate_to") == 0 ? MIN(left_ms, MOVE_MS) : left_ms;
}

int main(int argc, char **argv)
{
    const char *action = argc == 2 ? argv[1] : NULL, *resource = g_getenv("OCF_RESOURCE_INSTANCE");

    signal(SIGPIPE, SIG_IGN);
    if (action == NULL) {
        fputs("vm: exactly one action is required; run 'vm usage' to list the actions\n", stderr);
        return RA_ERR_ARGS;
    }
    if (strcmp(action, "meta-data") == 0) {
        fputs(ra_meta_xml, stdout);
        return fflush(stdout) == 0 ? 0 : 1;
    }
    RaFront front = {
        .program = PROGRAM,
        .proc_dir = "/proc",
        .action = action,
        .vm = resource ? ha_vm_name_of(resource, g_getenv("OCF_RESKEY_name")) : "",
        .end_us = g_get_monotonic_time() + patience_ms(action) * 1000,
        .run_dir = variable("HACTL_RUN_DIR", ST_RUN),
    };
    RaAfter after = {
        .run_dir = front.run_dir,
        .hooks_dir = variable("HACTL_HOOKS_DIR", IO_NOTIFIER_HOOKS_DIR),
        .proc_dir = front.proc_dir,
        .resource = resource,
        .vm = front.vm,
    };
    if (g_str_equal(action, "monitor")) {
        front.probe = g_str_equal(variable("OCF_RESKEY_CRM_meta_interval", "0"), "0");
        front.late_us = g_get_monotonic_time() + timeout_ms() * 2 / 3 * 1000;
    }
    if (ra_after_is_done(&after, front.probe ? "probe" : action))
        return front.probe ? RA_NOT_RUNNING : RA_OK;
    gint64 paced_us = g_get_monotonic_time() + MIN(timeout_ms() * 2 / 3, PACE_MS) * 1000;
    int code = ra_front_run(&front);
    if (!g_str_has_prefix(action, "migrate_")) /* a migration that is not on record yet can cost a restart */
        ra_pace_wait(front.run_dir, paced_us);
    return code;
}
