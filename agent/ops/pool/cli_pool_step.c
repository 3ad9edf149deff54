/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_step.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"

#include <stdio.h>

void cli_pool_ceph_clear(CliPoolCeph *ceph)
{
    g_clear_pointer(&ceph->access, cli_rbd_access_free);
}

void cli_pool_step_say(const CliPoolStep *step, const char *format, ...)
{
    if (step->quiet)
        return;
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *line = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    puts(line);
    fflush(stdout);
}

gboolean cli_pool_step_run(const CliPoolStep *step, const char *node, const char *task, const HaPoolSpec *pool,
    char **ret_output, GError **error)
{
    g_autofree char *line = ha_pool_spec_line(pool);
    return cli_remote_run(step->title, node, task, line, CLI_POOL_STEP_S, ret_output, error);
}

gboolean cli_pool_step_run_all(const CliPoolStep *step, const char *task, const HaPoolSpec *pool, GError **error)
{
    for (gsize i = 0; i < step->view->n_nodes; i++)
        if (!cli_pool_step_run(step, step->view->nodes[i]->node, task, pool, NULL, error))
            return FALSE;
    return TRUE;
}

HaPoolSpec *cli_pool_step_input(const char *input, gboolean added, GError **error)
{
    g_autofree char *fault = NULL;
    HaPoolSpec *pool = ha_pool_spec_parse_line(input, added, &fault);
    if (!pool)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, fault);
    return pool;
}
