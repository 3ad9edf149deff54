/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_dir.h"

#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_pool_file.h"
#include "agent/ops/pool/cli_pool_kind.h"
#include "agent/ops/setup/cli_task.h"

#define CREATED "created"

/* The files are touched only in tasks, so that the admin's own hactl never hangs on the storage. */

gboolean cli_task_pool_mark(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    gboolean created = FALSE;
    if (!pool || !cli_pool_file_inspect(pool, error) || !cli_pool_file_mark(pool, &created, error))
        return FALSE;
    g_string_append(output, created ? CREATED : "");
    return TRUE;
}

gboolean cli_task_pool_unmark(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    return pool && cli_pool_file_unmark(pool, error);
}

gboolean cli_task_pool_test(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    return pool && cli_pool_file_inspect(pool, error) && cli_pool_file_test(pool, error);
}

gboolean cli_pool_dir_undo(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    return cli_pool_step_run(step, step->view->self, "pool-unmark", pool, NULL, error);
}

gboolean cli_pool_dir_prove(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autofree char *made = NULL;
    g_autoptr(GError) left = NULL;
    if (!cli_pool_step_run(step, step->view->self, "pool-mark", pool, &made, error))
        return FALSE;
    if (cli_pool_step_run_all(step, "pool-test", pool, error))
        return TRUE;
    if (g_str_equal(made, CREATED) && !cli_pool_dir_undo(pool, step, &left) &&
        cli_error_exit(left) != CLI_EXIT_INTERRUPTED)
        cli_error_warn("the marker file is left behind", left->message);
    return FALSE;
}

const CliPoolKind cli_pool_kind_dir = {
    .prove = cli_pool_dir_prove,
    .undo = cli_pool_dir_undo,
    .inspect = cli_pool_file_inspect,
    .verify = cli_pool_file_verify,
};
