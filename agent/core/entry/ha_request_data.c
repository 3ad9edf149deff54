/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_core.h"

static const HaField request_fields[] = {
    {HA_AT(HaRequest, id), HA_FIELD_NUMBER},
    {HA_AT(HaRequest, kind), HA_FIELD_WORD, .end = HA_REQUESTS},
    {HA_AT(HaRequest, node), HA_FIELD_NODE},
    {HA_AT(HaRequest, nodes), HA_FIELD_NODE, HA_FIELD_OPTIONAL, .list = HA_NODES_MAX},
    {HA_AT(HaRequest, vm), HA_FIELD_LABEL},
    {HA_AT(HaRequest, vms), HA_FIELD_LABEL, HA_FIELD_OPTIONAL | HA_FIELD_EXACT, .list = HA_VMS_MAX},
    {HA_AT(HaRequest, by), HA_FIELD_USER},
    {HA_AT(HaRequest, why), HA_FIELD_LABEL},
    {HA_AT(HaRequest, policy), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaRequest, transport), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaRequest, images), HA_FIELD_KEY, HA_FIELD_OPTIONAL | HA_FIELD_CUSTOM, .list = HA_REQUEST_IMAGES_MAX},
    {HA_AT(HaRequest, expected), HA_FIELD_HASH},
    {HA_AT(HaRequest, disk_host), HA_FIELD_TEXT, HA_FIELD_EXACT},
    {HA_AT(HaRequest, deadline_s), HA_FIELD_TIME},
    {HA_AT(HaRequest, for_s), HA_FIELD_NUMBER, HA_FIELD_OPTIONAL, .max = HA_ALERT_MUTE_MAX_S},
    {HA_AT(HaRequest, group_name), HA_FIELD_NAME},
    {HA_AT(HaRequest, from_group), HA_FIELD_NAME},
    {HA_AT(HaRequest, restart), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, returning), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, running), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, allow_local), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, prune), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, paced), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaRequest, stop), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, copies), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, suspends_rules), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaRequest, force), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, creating), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, strict), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, quorum_device), HA_FIELD_YES_NO},
    {HA_AT(HaRequest, group), HA_FIELD_RECORD, .record = &ha_group_record},
    {HA_AT(HaRequest, manifest), HA_FIELD_RECORD, .record = &ha_manifest_record},
    {HA_AT(HaRequest, fence), HA_FIELD_RECORD, .record = &ha_fence_spec_record},
    {HA_AT(HaRequest, alert), HA_FIELD_RECORD, .record = &ha_alert_record},
    {HA_AT(HaRequest, pool), HA_FIELD_RECORD, .record = &ha_pool_spec_record},
    {HA_AT(HaRequest, setting), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaRequest, value), HA_FIELD_KEY, HA_FIELD_EXACT},
    {HA_AT(HaRequest, placement), HA_FIELD_RECORD, .record = &ha_placement_record},
    {HA_AT(HaRequest, migrates), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {NULL},
};
const HaRecord ha_request_record = {request_fields, sizeof(HaRequest)};

HaRequest *ha_request_new(HaRequestKind kind, guint64 id)
{
    HaRequest *request = g_new0(HaRequest, 1);
    request->kind = kind;
    request->id = id;
    return request;
}

void ha_request_free(HaRequest *request)
{
    if (!request)
        return;
    ha_needs_free(request->needs);
    ha_update_free(request->update);
    ha_record_free(&ha_request_record, request);
}
