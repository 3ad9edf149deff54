/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_hook.h"

#include "agent/local/io_firmware.h"
#include "agent/local/io_notifier.h"
#include "agent/state/st_file.h"
#include "resource-agents/common/ra_hook_child.h"

typedef struct {
    const RaHook *hook;
    const char *phase, *result, *reason; /* the last two nullable */
} Call;

static void add(GStrvBuilder *builder, const char *name, const char *value)
{
    g_autofree char *pair = g_strdup_printf("%s=%s", name, value ? value : "");

    g_strv_builder_add(builder, pair);
}

/* None of Pacemaker's: tools of the cluster would take them for an agent's. */
static char **environment(const Call *call)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    const RaHook *hook = call->hook;
    const char *lang = g_getenv("LANG");

    add(builder, "PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    add(builder, "HOME", "/root");
    add(builder, "LANG", lang ? lang : "C.UTF-8");
    add(builder, "HACTL_PHASE", call->phase);
    add(builder, "HACTL_SIDE", hook->side);
    add(builder, "HACTL_VM", hook->vm);
    add(builder, "HACTL_UUID", hook->uuid);
    add(builder, "HACTL_FROM", hook->from);
    add(builder, "HACTL_TO", hook->to);
    add(builder, "HACTL_URGENT", hook->urgent ? "yes" : "no");
    add(builder, "HACTL_RESULT", call->result);
    add(builder, "HACTL_REASON", call->reason);
    return g_strv_builder_end(builder);
}

static gint time_of_one(const RaHook *hook)
{
    gint64 left_ms = (hook->until_us - g_get_monotonic_time()) / 1000;
    gint each_ms = hook->urgent ? MIN(hook->each_ms, RA_HOOK_URGENT_MS) : hook->each_ms;

    return (gint)MIN(left_ms, each_ms);
}

/* Returns: (transfer full) what is to be said of a program that did not agree; NULL: it did, or can't be run. */
static char *run_one(const Call *call, const char *path)
{
    const RaHook *hook = call->hook;
    g_autofree char *name = g_path_get_basename(path), *fault = io_notifier_fault(path), *said = NULL;
    const char *argv[] = {path, call->phase, hook->vm, hook->from, hook->to, NULL};
    g_auto(GStrv) env = environment(call);
    gint time_ms = time_of_one(hook);
    RaHookChild child = {.argv = argv, .env = env, .time_ms = time_ms, .stopped = hook->stopped, .data = hook->data};

    if (fault)
        return NULL;
    if (time_ms <= 0)
        return g_strdup_printf("no time was left to run hook %s", name);
    switch (ra_hook_child_run(&child, &said)) {
    case RA_HOOK_AGREED:
    case RA_HOOK_NOT_RUN:
        return NULL;
    case RA_HOOK_REFUSED:
        return g_strdup_printf("hook %s failed: %s", name, said);
    case RA_HOOK_HUNG:
        return g_strdup_printf("hook %s timed out after %d s and was killed%s%s", name, (time_ms + 500) / 1000,
            *said ? "; last output: " : "", said);
    case RA_HOOK_STOPPED:
        return g_strdup_printf("hook %s was killed because the migration was canceled", name);
    }
    g_assert_not_reached();
}

gboolean ra_hook_host_is_urgent(const char *run_dir)
{
    g_autofree char *leaving = st_file_below(run_dir, ST_LEAVING), *failing = st_file_below(run_dir, ST_FAILING);

    return g_file_test(leaving, G_FILE_TEST_EXISTS) || io_firmware_is_vouched(failing);
}

gboolean ra_hook_any(const char *dir)
{
    g_autoptr(GPtrArray) paths = io_notifier_list(dir);

    return paths->len > 0;
}

char *ra_hook_before(const RaHook *hook, guint *ret_run)
{
    const Call call = {.hook = hook, .phase = "before"};
    g_autoptr(GPtrArray) paths = io_notifier_list(hook->dir);
    char *against = NULL;
    guint i = 0;

    for (; i < paths->len && (!against || hook->urgent); i++) {
        g_autofree char *one = run_one(&call, paths->pdata[i]);

        if (one && !against)
            against = g_steal_pointer(&one);
    }
    *ret_run = i;
    return against;
}

char *ra_hook_after(const RaHook *hook, guint run, const char *result, const char *reason)
{
    const Call call = {.hook = hook, .phase = "after", .result = result, .reason = reason};
    g_autoptr(GPtrArray) paths = io_notifier_list(hook->dir);
    g_autoptr(GString) failed = g_string_new(NULL);

    for (guint i = 0; i < paths->len && i < run; i++) {
        g_autofree char *one = run_one(&call, paths->pdata[i]);

        if (one)
            g_string_append_printf(failed, "%s%s", failed->len ? "; " : "", one);
    }
    return failed->len ? g_strdup(failed->str) : NULL;
}
