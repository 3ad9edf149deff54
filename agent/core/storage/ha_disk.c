/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_disk.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/core/util/ha_sorted.h"

#include <string.h>

/* "PROTOCOL://HOSTS/NAME" without its hosts. Returns: FALSE for a path. */
static gboolean split(const char *disk, gsize *ret_protocol_len, const char **ret_hosts, const char **ret_name)
{
    const char *mark = *disk == '/' ? NULL : strstr(disk, "://");
    if (!mark)
        return FALSE;
    const char *name = strchr(mark + 3, '/');
    *ret_protocol_len = (gsize)(mark - disk);
    *ret_hosts = mark + 3;
    *ret_name = name ? name : mark + strlen(mark);
    return TRUE;
}

static gboolean has_host(const char *hosts, gsize hosts_len, const char *host, gsize host_len)
{
    for (const char *at = hosts, *end = hosts + hosts_len; at < end;) {
        gsize len = MIN(strcspn(at, ","), (gsize)(end - at));
        if (len == host_len && memcmp(at, host, len) == 0)
            return TRUE;
        at += len + 1;
    }
    return FALSE;
}

static gboolean meet(const char *a, gsize a_len, const char *b, gsize b_len)
{
    if (!a_len || !b_len) /* the hosts' own configuration names them */
        return TRUE;
    for (const char *at = a, *end = a + a_len; at < end;) {
        gsize len = MIN(strcspn(at, ","), (gsize)(end - at));
        if (has_host(b, b_len, at, len))
            return TRUE;
        at += len + 1;
    }
    return FALSE;
}

gboolean ha_disk_same(const char *a, const char *b)
{
    gsize a_protocol = 0, b_protocol = 0;
    const char *a_hosts = NULL, *b_hosts = NULL, *a_name = NULL, *b_name = NULL;
    if (!split(a, &a_protocol, &a_hosts, &a_name) || !split(b, &b_protocol, &b_hosts, &b_name))
        return strcmp(a, b) == 0;
    if (a_protocol != b_protocol || memcmp(a, b, a_protocol) != 0 || strcmp(a_name, b_name) != 0)
        return FALSE;
    /* The monitors that a definition names may be those of an RBD pool. */
    return meet(a_hosts, (gsize)(a_name - a_hosts), b_hosts, (gsize)(b_name - b_hosts)) ||
           ha_rbd_is_pooled(a) != ha_rbd_is_pooled(b);
}

/* ---- who reads ---- */

gboolean ha_disk_is_read(const char *disk)
{
    return g_str_has_prefix(disk, HA_DISK_READ);
}

const char *ha_disk_name(const char *disk)
{
    return ha_disk_is_read(disk) ? disk + strlen(HA_DISK_READ) : disk;
}

gboolean ha_disk_clash(const char *a, const char *b)
{
    return !(ha_disk_is_read(a) && ha_disk_is_read(b)) && ha_disk_same(ha_disk_name(a), ha_disk_name(b));
}

const char *ha_disk_common(const GPtrArray *a, const GPtrArray *b, const char **ret_other)
{
    for (guint i = 0; i < a->len; i++)
        for (guint j = 0; j < b->len; j++)
            if (ha_disk_clash(a->pdata[i], b->pdata[j])) {
                if (ret_other)
                    *ret_other = b->pdata[j];
                return a->pdata[i];
            }
    return NULL;
}

char *ha_disk_offence(const char *verb, const char *disk, const char *vm, const char *others)
{
    const char *name = ha_disk_name(disk);
    if (ha_disk_is_read(disk))
        return g_strdup_printf("uses the backing image %s, which is written to by %s", name, vm);
    if (ha_disk_is_read(others))
        return g_strdup_printf("%s to %s, a backing image of %s", verb, name, vm);
    return g_strdup_printf("%s to %s, a disk of %s", verb, name, vm);
}

gboolean ha_disk_among(const HaNeeds *needs, const char *disk)
{
    for (guint i = 0; needs && i < needs->disks->len; i++)
        if (ha_disk_same(ha_disk_name(needs->disks->pdata[i]), ha_disk_name(disk)) &&
            ha_disk_is_read(needs->disks->pdata[i]) == ha_disk_is_read(disk))
            return TRUE;
    return FALSE;
}

/* ---- all at once ---- */

void ha_disk_use_free(HaDiskUse *use)
{
    g_free(use->name);
    g_free(use);
}

static void add_disks(GPtrArray *uses, const char *vm, const GPtrArray *disks)
{
    for (guint i = 0; i < disks->len; i++) {
        HaDiskUse *use = g_new0(HaDiskUse, 1);
        gsize protocol = 0;
        const char *hosts = NULL, *name = ha_disk_name(disks->pdata[i]);
        use->disk = disks->pdata[i];
        split(name, &protocol, &hosts, &name);
        use->name = g_strdup(name);
        use->vm = vm;
        g_ptr_array_add(uses, use);
    }
}

void ha_disk_uses_add(GPtrArray *uses, const char *vm, const HaNeeds *needs)
{
    if (needs)
        add_disks(uses, vm, needs->disks);
}

void ha_disk_uses_add_running(GPtrArray *uses, const HaView *view)
{
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        for (guint j = 0; report && j < report->vms->len; j++) {
            const HaReportVm *vm = report->vms->pdata[j];
            const HaConfigVm *known = ha_config_find_vm(view->config, vm->name);
            add_disks(uses, vm->name, vm->disks);
            if (vm->definition && known && g_strcmp0(known->definition, vm->definition) != 0)
                ha_disk_uses_add(uses, vm->name, ha_view_needs(view, vm->definition));
        }
    }
}

static void set_other(HaDiskUse *use, const HaDiskUse *other)
{
    if (use->other)
        return;
    use->other = other->vm;
    use->other_disk = other->disk;
}

void ha_disk_uses_judge(GPtrArray *uses)
{
    ha_sorted_sort(uses);
    for (guint i = 0; i < uses->len; i++) {
        HaDiskUse *a = uses->pdata[i];
        for (guint j = i + 1; j < uses->len; j++) {
            HaDiskUse *b = uses->pdata[j];
            if (strcmp(a->name, b->name) != 0)
                break;
            if ((a->other && b->other) || strcmp(a->vm, b->vm) == 0 || !ha_disk_clash(a->disk, b->disk))
                continue;
            set_other(a, b);
            set_other(b, a);
        }
    }
}

GPtrArray *ha_disk_uses(const HaView *view)
{
    GPtrArray *uses = g_ptr_array_new_with_free_func((GDestroyNotify)ha_disk_use_free);
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        ha_disk_uses_add(uses, vm->name, vm->definition ? ha_view_needs(view, vm->definition) : NULL);
    }
    ha_disk_uses_add_running(uses, view);
    ha_disk_uses_judge(uses);
    return uses;
}

/* ---- one definition ---- */

/* Returns: borrowed: another machine's use of it, where one of both writes; NULL: none. */
static const HaDiskUse *find_other(const GPtrArray *uses, const char *vm, const char *disk)
{
    for (guint i = 0; i < uses->len; i++) {
        const HaDiskUse *use = uses->pdata[i];
        if (strcmp(use->vm, vm) != 0 && ha_disk_clash(use->disk, disk))
            return use;
    }
    return NULL;
}

char *ha_disk_refusal(const HaView *view, const char *vm, const HaNeeds *needs, const HaNeeds *old)
{
    g_autoptr(GPtrArray) uses = ha_disk_uses(view);
    for (guint i = 0; i < needs->disks->len; i++) {
        const char *disk = needs->disks->pdata[i];
        const HaDiskUse *other = ha_disk_among(old, disk) ? NULL : find_other(uses, vm, disk);
        if (!other)
            continue;
        g_autofree char *offence = ha_disk_offence("would write", disk, other->vm, other->disk);
        gboolean based = ha_disk_is_read(disk) || ha_disk_is_read(other->disk);
        return g_strdup_printf("%s %s: %s; %s", vm, offence, based ? HA_DISK_BASE_HARM : HA_DISK_HARM,
            based ? HA_DISK_BASE_REMEDY : HA_DISK_REMEDY);
    }
    return NULL;
}
