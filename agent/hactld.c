/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactld - the node agent. hactld(8). Runs in the foreground; a service manager or ocf:hactl:agent starts it. */
#include <errno.h>
#include <glib-unix.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>
#include <unistd.h>

#include "agent/daemon/hd_daemon.h"
#include "agent/base/io_notify.h"
#include "agent/base/io_trim.h"

#define COROSYNC_PAUSE_MS 1000u
#define TRIM_S 15u /* everything has been connected by then */

typedef struct {
    const char *config; /* where hactl.conf lies */
    GMainLoop *loop;
    HdDaemon *daemon; /* NULL until corosync said who this host is */
    int status;
    gboolean complained;
} Program;

static gboolean on_signal(gpointer data)
{
    Program *program = data;
    g_main_loop_quit(program->loop);
    return G_SOURCE_CONTINUE;
}

static void write_pid(void)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *text = g_strdup_printf("%d\n", (int)getpid());
    if (!g_file_set_contents(ST_PID, text, -1, &error))
        g_warning("%s; ocf:hactl:agent will check the socket instead", error->message);
}

static gboolean on_trim(gpointer data)
{
    (void)data;
    io_trim_text();
    return G_SOURCE_REMOVE;
}

static void begin(Program *program, const IoCmap *cmap)
{
    g_autoptr(GError) error = NULL;
    program->daemon = hd_daemon_new(program->config, cmap, &error);
    if (!program->daemon) {
        g_printerr("hactld: %s\n", error->message);
        program->status = EX_UNAVAILABLE;
        g_main_loop_quit(program->loop);
        return;
    }
    write_pid();
    g_timeout_add_seconds(TRIM_S, on_trim, NULL);
    g_message("hactld %s started on %s (node ID %u)", HACTL_VERSION, io_cmap_self(cmap), cmap->self_id);
}

static gboolean on_try(gpointer data)
{
    Program *program = data;
    g_autoptr(GError) error = NULL;
    g_autoptr(IoCmap) cmap = io_cmap_read(&error);
    if (cmap) {
        begin(program, cmap);
        return G_SOURCE_REMOVE;
    }
    if (!program->complained)
        g_message("waiting for corosync: %s", error->message);
    program->complained = TRUE;
    return G_SOURCE_CONTINUE;
}

static int run(Program *program)
{
    program->loop = g_main_loop_new(NULL, FALSE);
    io_notify_begin(); /* without corosync too: it waits for it */
    g_unix_signal_add(SIGTERM, on_signal, program);
    g_unix_signal_add(SIGINT, on_signal, program);
    if (on_try(program))
        g_timeout_add(COROSYNC_PAUSE_MS, on_try, program);
    if (program->status == EXIT_SUCCESS)
        g_main_loop_run(program->loop);
    hd_daemon_free(program->daemon);
    if (program->daemon)
        unlink(ST_PID);
    g_main_loop_unref(program->loop);
    return program->status;
}

int main(int argc, char **argv)
{
    g_autofree char *config = g_strdup(HA_CONF_PATH);
    gboolean version = FALSE;
    const GOptionEntry entries[] = {
        {"config", 'c', 0, G_OPTION_ARG_FILENAME, &config, "Read FILE instead of " HA_CONF_PATH, "FILE"},
        {"version", 'V', 0, G_OPTION_ARG_NONE, &version, "Print the version and exit", NULL},
        {NULL},
    };
    g_autoptr(GOptionContext) context = g_option_context_new("- the hactl daemon that runs on every cluster host");
    g_autoptr(GError) error = NULL;
    Program program = {.status = EXIT_SUCCESS};

    setlocale(LC_ALL, "");
    if (!g_get_charset(NULL)) /* for the journal: what hosts say is in UTF-8 */
        setlocale(LC_CTYPE, "C.UTF-8");
    g_option_context_add_main_entries(context, entries, NULL);
    if (!g_option_context_parse(context, &argc, &argv, &error)) {
        g_printerr("hactld: %s; run 'hactld --help' to see the options\n", error->message);
        return EX_USAGE;
    }
    if (version) {
        printf("hactld %s\n", HACTL_VERSION);
        return EXIT_SUCCESS;
    }
    if (geteuid() != 0) {
        g_printerr("hactld: root privileges are required; run hactld as root\n");
        return EX_NOPERM;
    }
    program.config = config;
    return run(&program);
}
