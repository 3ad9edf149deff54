/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_job_request.h"

#include "agent/core/ha_core_private.h"

/* A kind of event of its own would be rejected by hosts with an older hactl. The VM may not exist yet. */
void ha_job_request_record(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    HaNote *note = ha_note_new(request->vm ? HA_NOTE_VM_CHANGED : HA_NOTE_NODE_STATE);
    note->vm = g_strdup(request->vm);
    note->node = g_strdup(request->node);
    note->text = g_strdup(request->why);
    ha_speak(core, effects, note);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "recorded");
}
