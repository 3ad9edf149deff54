/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_revision.h"

#include <stdio.h>
#include <string.h>

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_view.h"
#include "agent/core/requests/ha_apply.h"

char *cli_revision_of(guint64 id)
{
    return g_strdup_printf("%" G_GUINT64_FORMAT ".%" G_GUINT64_FORMAT, ha_note_term(id), id & G_MAXUINT32);
}

static guint64 id_of(const char *revision)
{
    char *end = NULL;
    guint64 term = g_ascii_strtoull(revision, &end, 10);
    return (term << 32) + (*end == '.' ? g_ascii_strtoull(end + 1, NULL, 10) : 0);
}

static gboolean changes(const Hactl__Note *note, const char *subject)
{
    for (gsize i = 0; i < note->n_changes; i++)
        if (g_str_has_prefix(note->changes[i], subject) && g_str_has_prefix(note->changes[i] + strlen(subject), ": "))
            return TRUE;
    return FALSE;
}

static char *describe(const char *subject, const Hactl__Note *message)
{
    g_autofree char *sentence = cli_view_sentence(message), *clock = cli_format_clock(message->time_s, 0);
    g_autofree char *text = g_strdup_printf("%s: %s  %s", subject, clock, sentence);
    return cli_format_clean(text);
}

GPtrArray *cli_revision_conflicts(const char *revision, Hactl__Note *const *notes, gsize n, const Hactl__Apply *apply)
{
    GPtrArray *conflicts = g_ptr_array_new_with_free_func(g_free);
    guint64 since = id_of(revision);
    for (gsize i = 0; i < apply->n_lines; i++) {
        const Hactl__ApplyLine *line = apply->lines[i];
        const Hactl__Note *last = NULL;
        gboolean writes = line->kind == HA_APPLY_ADD || line->kind == HA_APPLY_CHANGE || line->kind == HA_APPLY_REMOVE;
        for (gsize k = n; writes && !last && k-- > 0;)
            if (notes[k]->id > since && changes(notes[k], line->subject))
                last = notes[k];
        if (last && g_strcmp0(last->revision, revision) != 0)
            g_ptr_array_add(conflicts, describe(line->subject, last));
    }
    return conflicts;
}

gboolean cli_revision_check(const CliRun *run, const HaManifest *manifest, const Hactl__Apply *apply, GError **error)
{
    if (!manifest->revision)
        return TRUE;
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.has_changes = call.changes = TRUE;
    call.has_lines = TRUE;
    call.lines = HA_EVENTS_TOLD_MAX;
    g_autoptr(WireResult) result = cli_client_call(&call, run->verb->name, CLI_CALL_TIMEOUT_MS, error);
    if (!result)
        return FALSE;
    g_autoptr(GPtrArray) conflicts = cli_revision_conflicts(manifest->revision, result->notes, result->n_notes, apply);
    for (guint i = 0; i < conflicts->len; i++)
        fprintf(stderr, "changed since the export: %s\n", (const char *)conflicts->pdata[i]);
    if (!conflicts->len || run->options.dry_run)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: the manifest would revert %u change%s made since it was exported, so nothing was applied; export it again "
        "and redo your edits, or use --overwrite to revert anyway",
        run->verb->name, conflicts->len, conflicts->len == 1 ? "" : "s");
    return FALSE;
}
