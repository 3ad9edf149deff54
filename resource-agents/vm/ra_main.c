/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ocf:hactl:vm - a virtual machine, run by libvirt, as a cluster resource. ra_front.h starts it. */
#include "resource-agents/vm/ra_actions.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const struct {
    const char *name;
    RaExit (*run)(const RaEnv *env);
} actions[] = {
    {"start", ra_start},
    {"stop", ra_stop},
    {"monitor", ra_monitor},
    {"status", ra_monitor},
    {"migrate_to", ra_migrate_to},
    {"migrate_from", ra_migrate_from},
    {"reload-agent", ra_reload_agent},
    {"validate-all", ra_validate_all},
    {"shutdown", ra_shutdown}, /* hactld's, not Pacemaker's */
    {"settle", ra_settle},     /* the same */
    {"move", ra_move},         /* the same */
    {"send", ra_send},         /* hactl's */
};

static void print_usage(FILE *out)
{
    fputs("usage: vm {start|stop|monitor|migrate_to|migrate_from|reload-agent|validate-all|meta-data|usage}\n"
          "An OCF resource agent: Pacemaker calls it, with its parameters in the environment.\n",
        out);
}

static RaExit run_in_environment(RaExit (*run)(const RaEnv *env))
{
    g_auto(RaEnv) env = {0};
    g_autoptr(GError) error = NULL;

    if (!ra_env_read(&env, g_get_monotonic_time(), &error)) {
        ra_exit_reason("%s", error->message);
        return RA_ERR_ARGS;
    }
    RaExit code = run(&env);
    RaQemu qemu = ra_env_qemu(&env, NULL);

    if (run == ra_start || run == ra_migrate_from) /* also after a failure: the stop that follows has to find it */
        ra_qemu_remember(&qemu);
    return code;
}

static RaExit dispatch(const char *action)
{
    if (strcmp(action, "usage") == 0 || strcmp(action, "help") == 0) {
        print_usage(stdout);
        return RA_OK;
    }
    for (gsize i = 0; i < G_N_ELEMENTS(actions); i++) {
        if (strcmp(action, actions[i].name) == 0)
            return run_in_environment(actions[i].run);
    }
    print_usage(stderr);
    return RA_ERR_UNIMPLEMENTED;
}

int main(int argc, char **argv)
{
    signal(SIGPIPE, SIG_IGN);
    if (argc != 2) {
        print_usage(stderr);
        return RA_ERR_ARGS;
    }
    RaExit code = dispatch(argv[1]);

    /* A thread may hang in libvirt: end without waiting for anything of its. */
    fflush(stdout);
    fflush(stderr);
    _exit((int)code);
}
