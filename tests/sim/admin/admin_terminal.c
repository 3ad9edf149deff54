/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The linker's --wrap gives the client a socket pair for a connection, and lets the simulation run while it waits. */
#include "tests/sim/admin/admin.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agent/cli/cli_busy.h"
#include "agent/commands/cli_verbs.h"
#include "agent/sim/script/sim_verbs.h"
#include "agent/sim/sim_clock.h"

#define STEP_MS 50
#define PATIENCE_MS 1800000 /* until the admin presses Ctrl-C */
#define WATCH_MS 2000       /* the same for a command that never ends */

/* Only commands that talk to hactld and to nothing else may run here. */
static const char *const looking[] = {"status", "explain", "events", "capacity", "health", "failover list", "vm list",
    "vm show", "node list", "node show", "group list", "rule list", "group show", "alert list", "alert show",
    "migrate list", "migrate history", "job follow", NULL};
static const char *const changing[] = {"drain", "undrain", "migrate", "migrate cancel", "balance", "vm start",
    "vm stop", "vm restart", "group set", "rule add", "rule set", "rule enable", "rule disable", "rule remove",
    "alert raise", "alert clear", "alert ack", "alert mute", "alert unmute", "arm", "update", "update stop", NULL};

static Admin *typing; /* NULL between commands */
static gint64 interrupt_ms;

void admin_result_clear(AdminResult *result)
{
    g_clear_pointer(&result->output, g_free);
}

/* ---- what the client gets instead of the system ---- */

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
int __real_poll(struct pollfd *fds, nfds_t n, int timeout_ms);
int __wrap_poll(struct pollfd *fds, nfds_t n, int timeout_ms);
int __wrap_connect(int fd, const struct sockaddr *address, socklen_t len);
gint64 __wrap_g_get_monotonic_time(void);
gint64 __wrap_g_get_real_time(void);
void __wrap_cli_interrupt_catch(void);
void __wrap_cli_busy_with(CliBusy *busy, const char *what);

int __wrap_connect(int fd, const struct sockaddr *address, socklen_t len)
{
    int pair[2];
    if (admin_hactld_host(typing->sim) == SIM_NOBODY) {
        errno = ECONNREFUSED;
        return -1;
    }
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0 || dup2(pair[0], fd) < 0)
        g_error("cannot create a socket pair: %s", g_strerror(errno));
    close(pair[0]);
    admin_hactld_accept(pair[1]);
    return 0;
}

static void do_meanwhile(Admin *admin)
{
    g_autofree char *line = g_steal_pointer(&admin->meanwhile), *why = NULL;
    if (!sim_verbs_do(&(SimVerbs){.sim = admin->sim, .started = TRUE}, line, &why))
        g_error("%s", why);
}

/* The last descriptor of every wait is that of Ctrl-C (cli_interrupt.h). */
int __wrap_poll(struct pollfd *fds, nfds_t n, int timeout_ms)
{
    Sim *sim = typing->sim;
    gint64 until_ms = timeout_ms < 0 ? G_MAXINT64 : sim->now_ms + timeout_ms;
    for (;;) {
        if (typing->meanwhile && sim->now_ms >= typing->meanwhile_ms)
            do_meanwhile(typing);
        admin_hactld_serve(typing);
        int ready = __real_poll(fds, n, 0);
        if (sim->failed || sim->now_ms >= interrupt_ms) {
            fds[n - 1].revents = POLLIN;
            return 1;
        }
        if (ready || sim->now_ms >= until_ms)
            return ready;
        sim_run_until(sim, MIN(until_ms, sim->now_ms + STEP_MS));
    }
}

gint64 __wrap_g_get_monotonic_time(void)
{
    return typing ? sim_clock_mono_ms(typing->sim, 0) * 1000 : 0;
}

gint64 __wrap_g_get_real_time(void)
{
    guint host = typing ? admin_hactld_host(typing->sim) : SIM_NOBODY;
    return host == SIM_NOBODY ? 0 : sim_clock_unix_s(typing->sim, host) * G_USEC_PER_SEC;
}

/* A real Ctrl-C is to end this program. */
void __wrap_cli_interrupt_catch(void)
{
}

/* "waiting for ..." is printed by a thread that goes by the real clock. */
void __wrap_cli_busy_with(CliBusy *busy, const char *what)
{
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

/* ---- commands ---- */

/* Returns: NULL if the parser rejects @command. @ret_options: cleared by the caller in any case. */
static const CliVerb *parse(const char *command, CliOptions *ret_options)
{
    g_auto(GStrv) argv = NULL;
    g_autoptr(GError) error = NULL;
    guint words = 0;
    if (!g_shell_parse_argv(command, NULL, &argv, &error) || !argv[1])
        return NULL;
    const CliVerb *verb = cli_verb_find(cli_verbs(), argv + 1, &words, &error);
    return verb && cli_verb_parse(verb, argv + 1 + words, ret_options, &error) ? verb : NULL;
}

AdminCommand admin_terminal_classify(const char *command)
{
    g_auto(CliOptions) options = {0};
    const CliVerb *verb = parse(command, &options);
    if (!verb)
        return ADMIN_COMMAND_INVALID;
    if (g_str_equal(verb->name, "migrate") && (options.check_only || options.to_uri || options.copy_storage))
        return ADMIN_COMMAND_UNREACHED;
    if (g_strv_contains(changing, verb->name))
        return options.dry_run ? ADMIN_COMMAND_LOOKS : ADMIN_COMMAND_CHANGES;
    return g_strv_contains(looking, verb->name) ? ADMIN_COMMAND_LOOKS : ADMIN_COMMAND_UNREACHED;
}

gboolean admin_terminal_has_option(const char *command, const char *option)
{
    g_autofree char *longer = g_strjoin(" ", command, option, NULL);
    return admin_terminal_classify(longer) >= ADMIN_COMMAND_LOOKS;
}

static void redirect(int out, int err)
{
    if (fflush(NULL) != 0 || dup2(out, STDOUT_FILENO) < 0 || dup2(err, STDERR_FILENO) < 0)
        g_error("cannot redirect the output: %s", g_strerror(errno));
}

AdminResult admin_terminal_capture(int (*program)(int argc, char **argv), char **argv)
{
    int screen = memfd_create("screen", MFD_CLOEXEC), out = dup(STDOUT_FILENO), err = dup(STDERR_FILENO);
    redirect(screen, screen);
    AdminResult result = {.exit = (CliExit)program((int)g_strv_length(argv), argv)};
    redirect(out, err);

    off_t len = lseek(screen, 0, SEEK_END);
    result.output = g_malloc0((gsize)MAX(len, 0) + 1);
    if (len < 0 || pread(screen, result.output, (size_t)len, 0) != len)
        g_error("cannot read the output: %s", g_strerror(errno));
    close(screen);
    close(out);
    close(err);
    return result;
}

static int hactl(int argc, char **argv)
{
    guint words = 0;
    const CliVerb *verb = cli_verb_find(cli_verbs(), argv + 1, &words, NULL);
    return (int)cli_verb_run(cli_verbs(), verb, argv + 1 + words);
}

/* The trace of the simulation is held back while the client has the standard output. */
static void print_trace_since(const Sim *sim, const char *last)
{
    guint first = sim->trace->len;
    while (first > 0 && !g_str_equal(sim->trace->pdata[first - 1], last))
        first--;
    for (guint i = first; i < sim->trace->len; i++)
        puts(sim->trace->pdata[i]);
}

AdminResult admin_terminal_run(Admin *admin, const char *command)
{
    Sim *sim = admin->sim;
    g_auto(GStrv) argv = NULL;
    gboolean verbose = sim->verbose;
    if (admin_terminal_classify(command) < ADMIN_COMMAND_LOOKS || !g_shell_parse_argv(command, NULL, &argv, NULL))
        g_error("cannot run \"%s\" in the simulator", command);
    gboolean endless =
        g_strv_contains((const char *const *)argv, "--watch") || g_strv_contains((const char *const *)argv, "--follow");

    sim_trace(sim, "$ %s", command);
    g_autofree char *last = g_strdup(sim->trace->pdata[sim->trace->len - 1]);
    typing = admin;
    interrupt_ms = sim->now_ms + (endless ? WATCH_MS : PATIENCE_MS);
    sim->verbose = FALSE;
    AdminResult result = admin_terminal_capture(hactl, argv);
    sim->verbose = verbose;
    typing = NULL;
    admin_hactld_close();
    if (verbose)
        print_trace_since(sim, last);
    sim_trace(sim, "exit status %d\n%s", (int)result.exit, result.output[0] == '{' ? "(JSON)" : result.output);
    return result;
}
