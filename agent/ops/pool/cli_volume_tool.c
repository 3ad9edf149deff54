/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_volume_tool.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/disk/dk_image.h"

#include <glib-unix.h>

typedef struct {
    gboolean ended, interrupted;
    char *out, *failure; /* one of them, once it has ended */
} Run;

static void on_done(const IoToolResult *result, gpointer data)
{
    Run *run = data;
    run->ended = TRUE;
    if (result->error)
        run->failure = g_strdup(result->outcome == IO_TOOL_EXITED && *result->err ? result->err : result->error);
    else
        run->out = g_strdup(result->out);
}

static gboolean on_interrupt(gint fd, GIOCondition condition, gpointer data)
{
    ((Run *)data)->interrupted = TRUE;
    return G_SOURCE_REMOVE;
}

/* qemu-img inherits hactl's blocked SIGINT, so hactl has to end it. */
static void wait_for(const char *const *argv, gboolean interruptible, Run *run)
{
    if (interruptible && cli_interrupt_pending())
        return;
    g_autoptr(GMainContext) context = g_main_context_new();
    IoTool *tool = io_tool_run_in(context, argv, NULL, IO_RUN_NO_TIMEOUT, on_done, run);
    if (interruptible && cli_interrupt_fd() >= 0) {
        g_autoptr(GSource) source = g_unix_fd_source_new(cli_interrupt_fd(), G_IO_IN);
        g_source_set_callback(source, G_SOURCE_FUNC(on_interrupt), run, NULL);
        g_source_attach(source, context);
    }
    while (!run->ended && !run->interrupted)
        g_main_context_iteration(context, TRUE);
    if (!run->ended)
        io_tool_cancel(tool);
}

char *cli_volume_tool(const char *const *words, GError **error)
{
    return cli_volume_tool_login(words, NULL, error);
}

char *cli_volume_tool_login(const char *const *words, const char *secret, GError **error)
{
    g_autofree char *program = g_find_program_in_path("qemu-img");
    if (!program) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "qemu-img is not installed; install the package qemu-utils");
        return NULL;
    }
    g_auto(GStrv) argv = dk_image_command(words, secret, NULL, error);
    Run run = {0};
    if (!argv)
        return NULL;
    wait_for((const char *const *)argv, g_str_equal(words[0], "convert"), &run);
    if (!run.ended)
        g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED, "interrupted");
    else if (run.failure)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED, g_strdelimit(g_strstrip(run.failure), "\n", ' '));
    g_free(run.failure);
    return run.out;
}
