/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_fence_remove.h"

#include "agent/cli/cli_client.h"
#include "agent/core/ha_core.h"

gboolean cli_fence_remove(const char *name, gboolean force, const char *title, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    Hactl__FenceDevice device = HACTL__FENCE_DEVICE__INIT;
    device.name = (char *)name;
    request.kind = HA_REQUEST_FENCE_REMOVE;
    request.fence = &device;
    request.has_force = request.force = force;
    return cli_client_request(&request, NULL, title, error);
}
