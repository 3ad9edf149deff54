/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_shutdown - the plan of `hactl shutdown`, as a view shows it. Pure. */
#ifndef CLI_SHUTDOWN_H
#define CLI_SHUTDOWN_H

#include <json-glib/json-glib.h>

#include "agent/cli/cli_style.h"
#include "agent/core/model/ha_shutdown.h"
#include "proto/hactl.pb-c.h"

typedef struct {
    gint64 within_s;
    GPtrArray *groups; /* HaGroup* */
    HaShutdownPlan *plan;
    const GPtrArray *steps; /* HaShutdownStep*, of @plan */
    GPtrArray *hosts;       /* const char*: those that power off */
    GPtrArray *warnings;    /* char*: "WHAT; REMEDY" */
} CliShutdown;

/** cli_shutdown_new - @view: nullable; must outlive the result. Returns: (transfer full). */
CliShutdown *cli_shutdown_new(const Hactl__View *view, gint64 within_s);
void cli_shutdown_free(CliShutdown *shutdown);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliShutdown, cli_shutdown_free)

/** cli_shutdown_check - can the whole cluster be shut down? Returns: FALSE, and an error without a subject. */
gboolean cli_shutdown_check(const Hactl__View *view, GError **error);

/** cli_shutdown_check_answer - will this host power off? Not if it came after the hosts began to.
 * @view: from before the request. @boot: this host's boot ID. Returns: FALSE, and an error without a subject. */
gboolean cli_shutdown_check_answer(const Hactl__View *view, const char *boot, const char *answer, GError **error);

void cli_shutdown_show(const CliStyle *style, const CliShutdown *shutdown, GString *out);
/** cli_shutdown_json - the members within_s, steps, hosts and warnings. @shutdown: nullable. */
void cli_shutdown_json(JsonBuilder *json, const CliShutdown *shutdown);

#endif
