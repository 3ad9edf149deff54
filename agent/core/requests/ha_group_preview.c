/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_group_preview.h"

#include "agent/core/ha_core_private.h"

void ha_group_preview_clear(HaGroupPreview *preview)
{
    g_clear_pointer(&preview->text, g_free);
    g_clear_pointer(&preview->warning, g_free);
}

gboolean ha_group_preview_takes(HaRequestKind kind)
{
    return kind == HA_REQUEST_GROUP_SET || kind == HA_REQUEST_GROUP_DELETE || kind == HA_REQUEST_GROUP_VMS ||
           kind == HA_REQUEST_RULE_SET || kind == HA_REQUEST_RULE_REMOVE;
}

static void effect_free(gpointer effect)
{
    ha_effect_free(effect);
}

/* These requests only read the view, and end in one answer or one write, which is recorded in the struct itself. So the
 * real code can run on a shallow copy whose effects are dropped, and a dry run cannot differ from the request. */
HaGroupPreview ha_group_preview(const HaCore *core, const HaRequest *request)
{
    g_assert(ha_group_preview_takes(request->kind));
    g_autoptr(GPtrArray) effects = g_ptr_array_new_with_free_func(effect_free);
    HaCore copy = *core;
    copy.write_text = copy.write_warning = NULL;
    copy.write_notes = NULL;
    ha_request_do(&copy, request, effects);

    g_clear_pointer(&copy.write_notes, g_ptr_array_unref);
    HaGroupPreview preview = {HA_ANSWER_OK, copy.write_text, copy.write_warning};
    for (guint i = 0; i < effects->len; i++) {
        HaEffect *effect = effects->pdata[i];
        if (effect->kind != HA_EFFECT_ANSWER)
            continue;
        preview.answer = effect->answer;
        g_free(preview.text);
        preview.text = g_steal_pointer(&effect->text);
    }
    return preview;
}
