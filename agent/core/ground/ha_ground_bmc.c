/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One BMC that is to fence two hosts: it switches one of them, whichever is lost. The lost one then counts as off, and
 * its VMs start elsewhere while they may still run there. */
#include "agent/core/ground/ha_ground_bmc.h"

#include "agent/core/ground/ha_ground.h"

/* NAT and virtual BMCs have several at one address. */
static const char *port_of(const HaFenceAccess *access)
{
    const char *usual = access->redfish ? "443" : "623";
    return access->port ? access->port : usual;
}

static gboolean is_one(const HaFenceAccess *a, const HaFenceAccess *b)
{
    return a->address && b->address && g_ascii_strcasecmp(a->address, b->address) == 0 &&
           g_strcmp0(port_of(a), port_of(b)) == 0 && g_strcmp0(a->system, b->system) == 0;
}

/* Returns: borrowed: a host of the second that the first does not fence; NULL: none. */
static const char *another(const GPtrArray *hosts, const GPtrArray *others)
{
    for (guint i = 0; i < others->len; i++)
        if (!g_ptr_array_find_with_equal_func((GPtrArray *)hosts, others->pdata[i], g_str_equal, NULL))
            return others->pdata[i];
    return NULL;
}

const HaFenceDevice *ha_ground_bmc_other(
    const HaConfig *config, const char *device, const HaFenceAccess *access, const GPtrArray *hosts)
{
    for (guint i = 0; i < config->fences->len; i++) {
        const HaFenceDevice *other = config->fences->pdata[i];
        if (other->access && g_strcmp0(other->name, device) != 0 && is_one(access, other->access) &&
            another(hosts, other->hosts))
            return other;
    }
    return NULL;
}

static void say(const HaGround *self, const HaFenceDevice *device, const HaFenceDevice *other, GPtrArray *concerns)
{
    const char *host = device->hosts->pdata[0], *others = another(device->hosts, other->hosts);
    HaRemedy remedy = ha_remedy("set the wrong device to the address of its own host's BMC, for example with "
                                "`crm_resource --resource %s --set-parameter ip --parameter-value ADDRESS`, then run "
                                "`hactl drain %s && hactl fence test %s` to verify which host it powers off",
        device->name, host, host);
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, device->name, remedy,
        "the device for %s has the same address as %s, the device for %s (%s): fencing one of these hosts would power "
        "off the other, and its VMs would then run twice",
        host, other->name, others, device->access->address);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const GPtrArray *devices = view->config->fences;
    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        const HaFenceDevice *other =
            device->access && device->hosts->len
                ? ha_ground_bmc_other(view->config, device->name, device->access, device->hosts)
                : NULL;
        if (other && g_strcmp0(other->name, device->name) < 0) /* a pair is said once, of the second */
            say(self, device, other, concerns);
    }
}

const HaGround ha_ground_bmc = {.id = "fence-shared", .judge = judge};
