/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_disk.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/hook/hk_rule.h"
#include "agent/mount/io_mount_use.h"
#include "agent/local/io_firmware.h"

/* By its own mounts, as they are now: hactld looks from time to time. */
static char *check_host(const HkDomain *domain)
{
    g_autoptr(GPtrArray) uses = io_mount_uses("");

    for (guint i = 0; i < domain->disks->len; i++) {
        const IoMountUse *use = io_mount_use_find(uses, domain->disks->pdata[i]);
        if (use && use->writes)
            return g_strdup_printf(HA_ROOM_USED "this host %s; %s", use->how, use->remedy);
    }
    return NULL;
}

char *ra_disk_check(const RaEnv *env, const char *xml)
{
    g_autofree char *path = ra_env_path(env, ST_PLACES);
    g_autofree char *vouch = ra_env_path(env, ST_PLACES_CURRENT), *boot = hk_places_boot();
    g_autoptr(HkDomain) domain = hk_domain_read(env->vm, xml);
    char *why = check_host(domain);

    if (why || !io_firmware_is_vouched(vouch))
        return why;
    g_autoptr(HkPlaces) places = hk_places_read(path);
    return places && g_str_equal(places->boot, boot) ? hk_rule_disk(places, domain) : NULL;
}
