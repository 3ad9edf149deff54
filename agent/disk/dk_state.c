/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_state.h"
#include "agent/state/st_file.h"

#include <string.h>

#define GROUP "state"

static const char *const words[DK_STATES] = {"copying", "waiting", "moved", "cancelled", "failed"};

void dk_state_clear(DkState *state)
{
    g_clear_pointer(&state->id, g_free);
    g_clear_pointer(&state->why, g_free);
    g_clear_pointer(&state->where, g_free);
}

const char *dk_state_word(DkStateKind kind)
{
    return words[kind];
}

gboolean dk_state_is_end(DkStateKind kind)
{
    return kind != DK_STATE_COPYING && kind != DK_STATE_WAITING;
}

gint64 dk_state_left_ms(const DkState *state, gint64 taken_ms)
{
    double done = (double)state->done_bytes, total = (double)state->total_bytes;

    if (done <= 0)
        return taken_ms;
    return total > done ? (gint64)((double)taken_ms * (total - done) / done) : 0;
}

char *dk_state_format(const DkState *state)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    g_key_file_set_string(file, GROUP, "id", state->id);
    g_key_file_set_string(file, GROUP, "state", words[state->kind]);
    g_key_file_set_uint64(file, GROUP, "done_bytes", state->done_bytes);
    g_key_file_set_uint64(file, GROUP, "total_bytes", state->total_bytes);
    g_key_file_set_uint64(file, GROUP, "pause_ms", state->pause_ms);
    g_key_file_set_boolean(file, GROUP, "in_step", state->in_step);
    if (state->why)
        g_key_file_set_string(file, GROUP, "why", state->why);
    if (state->where)
        g_key_file_set_string(file, GROUP, "where", state->where);
    return g_key_file_to_data(file, NULL, NULL);
}

gboolean dk_state_parse(const char *text, DkState *ret_state)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    if (!g_key_file_load_from_data(file, text, strlen(text), G_KEY_FILE_NONE, NULL))
        return FALSE;
    g_autofree char *word = g_key_file_get_string(file, GROUP, "state", NULL);
    g_autofree char *id = g_key_file_get_string(file, GROUP, "id", NULL);
    DkStateKind kind = DK_STATE_COPYING;
    while (kind < DK_STATES && g_strcmp0(words[kind], word) != 0)
        kind++;
    if (kind == DK_STATES || id == NULL)
        return FALSE;
    *ret_state = (DkState){
        .id = g_steal_pointer(&id),
        .kind = kind,
        .done_bytes = g_key_file_get_uint64(file, GROUP, "done_bytes", NULL),
        .total_bytes = g_key_file_get_uint64(file, GROUP, "total_bytes", NULL),
        .in_step = g_key_file_get_boolean(file, GROUP, "in_step", NULL),
        .pause_ms = (guint32)g_key_file_get_uint64(file, GROUP, "pause_ms", NULL),
        .why = g_key_file_get_string(file, GROUP, "why", NULL),
        .where = g_key_file_get_string(file, GROUP, "where", NULL),
    };
    return TRUE;
}

void dk_state_write(const char *run_dir, const char *vm, const DkState *state)
{
    g_autofree char *path = dk_copy_run_path(run_dir, vm, "state"), *text = dk_state_format(state);

    g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, NULL);
}

char *dk_state_read(const char *run_dir, const char *vm)
{
    g_autofree char *path = dk_copy_run_path(run_dir, vm, "state");

    return st_file_read(path);
}
