/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_check.h"

#include "agent/core/ground/ha_ground_busy.h"
#include "agent/migrate/mig_error.h"
#include "agent/mount/io_mount.h"

#include <libvirt/libvirt.h>
#include <string.h>

static gboolean is_local(const char *path)
{
    return !io_mount_is_shared(path);
}

static gboolean goes_along(const char *path G_GNUC_UNUSED)
{
    return FALSE;
}

/* libvirt takes a VM in over its own stopped definition. Another machine of that name would make it fail late; one that
 * runs there is an alarm. @uuid: nullable. */
static gboolean check_target_is_free(MigHost *target, const char *vm, const char *uuid, GError **error)
{
    MigLook look = {0};

    if (!mig_host_look(target, vm, &look, MIG_HOST_CALL_MS, error))
        return FALSE;
    if (!look.present || (look.state == VIR_DOMAIN_SHUTOFF && uuid && g_ascii_strcasecmp(uuid, look.uuid) == 0))
        return TRUE;
    if (look.state == VIR_DOMAIN_PAUSED && look.reason == VIR_DOMAIN_PAUSED_STARTING_UP)
        g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED,
            "the target host already has a domain named %s, half started; see Troubleshooting in admin-guide.md", vm);
    else
        g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED, "the target host already has a domain named %s (UUID %s)", vm,
            look.uuid);
    return FALSE;
}

/* libvirt may lose its own word for it with the connection. */
static gboolean check_uuid_is_free(MigHost *target, const MigDomain *domain, GError **error)
{
    g_autofree char *owner = domain->uuid ? mig_host_name_of(target, domain->uuid, MIG_HOST_CALL_MS) : NULL;

    if (owner == NULL || strcmp(owner, domain->name) == 0)
        return TRUE;
    g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED,
        "the target host already uses UUID %s for domain %s; change the UUID of one of the two domains", domain->uuid, owner);
    return FALSE;
}

static gboolean compare_cpu(MigHost *target, const MigDomain *domain, GError **error)
{
    g_autoptr(GError) cpu_error = NULL;

    if (domain->cpu_xml == NULL)
        return TRUE;
    if (mig_host_compare_cpu(
            target, domain->arch, domain->machine, domain->virt_type, domain->cpu_xml, MIG_HOST_CALL_MS, &cpu_error))
        return TRUE;
    if (g_error_matches(cpu_error, MIG_ERROR, MIG_ERROR_UNSUPPORTED))
        return TRUE; /* this hypervisor cannot tell; the migration itself will */
    g_propagate_error(error, g_steal_pointer(&cpu_error));
    return FALSE;
}

/* A start with check='partial' accepts features that KVM does not offer, and leaves them out. So where the target lacks
 * something that the definition asks for, the CPU that the guest really has decides. */
static gboolean check_cpu(MigHost *local, MigHost *target, const MigDomain *domain, GError **error)
{
    g_autoptr(GError) asked = NULL;

    if (compare_cpu(target, domain, &asked))
        return TRUE;
    if (!g_error_matches(asked, MIG_ERROR, MIG_ERROR_INCOMPATIBLE)) {
        g_propagate_error(error, g_steal_pointer(&asked));
        return FALSE;
    }
    g_autofree char *xml = mig_host_live_xml(local, domain->name, MIG_HOST_CALL_MS, error);
    g_autoptr(MigDomain) live = xml ? mig_domain_parse(xml, strlen(xml), error) : NULL;

    return live && compare_cpu(target, live, error);
}

/* libvirt would wait half a minute for its lock, and name that. */
static gboolean check_idle(MigHost *local, const char *vm, GError **error)
{
    const char *busy = mig_host_busy(local, vm, MIG_HOST_CALL_MS);

    if (busy)
        g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED, HA_GROUND_BUSY_REASON "%s", busy);
    return busy == NULL;
}

gboolean mig_check_ready(MigHost *local, MigHost *target, const char *vm, gboolean with_disks, GError **error)
{
    if (!check_idle(local, vm, error))
        return FALSE;
    g_autofree char *xml = mig_host_xml(local, vm, MIG_HOST_CALL_MS, error);
    if (xml == NULL)
        return FALSE;
    g_autoptr(MigDomain) domain = mig_domain_parse(xml, strlen(xml), error);
    if (domain == NULL)
        return FALSE;

    g_autofree char *blocker = mig_domain_blocker(domain, with_disks ? goes_along : is_local);
    if (blocker) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED, "%s", blocker);
        return FALSE;
    }
    return check_target_is_free(target, vm, domain->uuid, error) && check_uuid_is_free(target, domain, error) &&
           check_cpu(local, target, domain, error);
}
