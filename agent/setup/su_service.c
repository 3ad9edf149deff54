/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_service.h"

#include "agent/setup/su_host.h"

gboolean su_service_has_systemd(void)
{
    return g_file_test("/run/systemd/system", G_FILE_TEST_IS_DIR);
}

gboolean su_service_start(const char *unit, GError **error)
{
    const char *argv[] = {"systemctl", "enable", "--now", "--quiet", unit, NULL};
    return su_host_run(argv, IO_RUN_NO_TIMEOUT, NULL, error);
}

gboolean su_service_is(const char *what, const char *unit)
{
    g_autofree char *verb = g_strconcat("is-", what, NULL);
    const char *argv[] = {"systemctl", verb, "--quiet", unit, NULL};
    return su_host_run(argv, IO_RUN_QUICK_MS, NULL, NULL);
}

/* Also one that is not active yet: shortly after a boot its start may be under way, or still queued. */
static gboolean can_stop(const char *unit)
{
    const char *argv[] = {"systemctl", "show", "--value", "--property=LoadState", unit, NULL};
    g_autofree char *state = io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL);
    return g_strcmp0(state, "loaded\n") == 0 || su_service_is("active", unit);
}

gboolean su_service_stop(const char *const *units, GError **error)
{
    for (guint i = 0; units[i]; i++) {
        const char *argv[] = {"systemctl", "stop", units[i], NULL};
        if (can_stop(units[i]) && !su_host_run(argv, IO_RUN_NO_TIMEOUT, NULL, error))
            return FALSE;
    }
    return TRUE;
}
