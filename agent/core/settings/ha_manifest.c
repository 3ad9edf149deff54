/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_manifest.h"

#include "agent/core/util/ha_sorted.h"

#include <string.h>

static const HaField vm_fields[] = {
    {HA_AT(HaManifestVm, name), HA_FIELD_VM},
    {HA_AT(HaManifestVm, group), HA_FIELD_NAME},
    {HA_AT(HaManifestVm, hash), HA_FIELD_HASH},
    {HA_AT(HaManifestVm, role), HA_FIELD_WORD, .end = HA_ROLES},
    {NULL},
};
static const HaRecord vm_record = {vm_fields, sizeof(HaManifestVm), (GDestroyNotify)ha_manifest_vm_free};

static void host_free(HaManifestHost *host)
{
    g_free(host->name);
    g_free(host->site);
    g_free(host);
}

static const HaField host_fields[] = {
    {HA_AT(HaManifestHost, name), HA_FIELD_NODE},
    {HA_AT(HaManifestHost, site), HA_FIELD_SITE},
    {NULL},
};
static const HaRecord host_record = {host_fields, sizeof(HaManifestHost), (GDestroyNotify)host_free};

static const HaField manifest_fields[] = {
    {HA_AT(HaManifest, policies), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_POLICIES_MAX,
        .record = &ha_policy_record},
    {HA_AT(HaManifest, groups), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_GROUPS_MAX,
        .record = &ha_group_record},
    {HA_AT(HaManifest, vms), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_VMS_MAX,
        .record = &vm_record},
    {HA_AT(HaManifest, health), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_GRADINGS_MAX,
        .record = &ha_grading_record},
    {HA_AT(HaManifest, networks), HA_FIELD_RECORD, HA_FIELD_EXACT, .list = HA_NODES_MAX, .record = &ha_networks_record},
    {HA_AT(HaManifest, hosts), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_NODES_MAX,
        .record = &host_record},
    {HA_AT(HaManifest, pools), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_POOL_SPECS_MAX,
        .record = &ha_pool_spec_record},
    {HA_AT(HaManifest, rules), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_UNIQUE, .list = HA_PLACEMENTS_MAX,
        .record = &ha_placement_record},
    {HA_AT(HaManifest, revision), HA_FIELD_LABEL},
    {NULL},
};
const HaRecord ha_manifest_record = {manifest_fields, sizeof(HaManifest), (GDestroyNotify)ha_manifest_free};

HaManifest *ha_manifest_new(void)
{
    return ha_record_new(&ha_manifest_record);
}

void ha_manifest_free(HaManifest *manifest)
{
    ha_record_free(&ha_manifest_record, manifest);
}

HaManifestVm *ha_manifest_vm_new(const char *name)
{
    HaManifestVm *vm = g_new0(HaManifestVm, 1);
    vm->name = g_strdup(name);
    vm->group = g_strdup(HA_GROUP_DEFAULT);
    return vm;
}

void ha_manifest_vm_free(HaManifestVm *vm)
{
    ha_record_free(&vm_record, vm);
}

HaManifestHost *ha_manifest_add_host(HaManifest *manifest, const char *name, const char *site)
{
    HaManifestHost *host = g_new0(HaManifestHost, 1);
    host->name = g_strdup(name);
    host->site = g_strdup(site);
    g_ptr_array_add(manifest->hosts, host);
    return host;
}

void ha_manifest_sort(HaManifest *manifest)
{
    ha_sorted_sort(manifest->policies);
    ha_sorted_sort(manifest->groups);
    ha_sorted_sort(manifest->vms);
    ha_sorted_sort(manifest->health);
    ha_sorted_sort(manifest->networks);
    ha_sorted_sort(manifest->hosts);
    ha_sorted_sort(manifest->pools);
    ha_sorted_sort(manifest->rules);
}

static gboolean vm_equal(const HaManifestVm *a, const HaManifestVm *b)
{
    return strcmp(a->name, b->name) == 0 && strcmp(a->group, b->group) == 0 && g_strcmp0(a->hash, b->hash) == 0 &&
           a->role == b->role;
}

static gboolean host_equal(const HaManifestHost *a, const HaManifestHost *b)
{
    return strcmp(a->name, b->name) == 0 && g_strcmp0(a->site, b->site) == 0;
}

static gboolean pool_equal(const HaPoolSpec *a, const HaPoolSpec *b)
{
    return ha_record_equal(&ha_pool_spec_record, a, b);
}

static gboolean arrays_equal(const GPtrArray *a, const GPtrArray *b, GEqualFunc equal)
{
    gboolean same = a->len == b->len;
    for (guint i = 0; same && i < a->len; i++)
        same = equal(a->pdata[i], b->pdata[i]);
    return same;
}

gboolean ha_manifest_equal(const HaManifest *a, const HaManifest *b)
{
    return arrays_equal(a->policies, b->policies, (GEqualFunc)ha_policy_equal) &&
           arrays_equal(a->groups, b->groups, (GEqualFunc)ha_group_equal) &&
           arrays_equal(a->rules, b->rules, (GEqualFunc)ha_placement_equal) &&
           arrays_equal(a->vms, b->vms, (GEqualFunc)vm_equal) &&
           arrays_equal(a->hosts, b->hosts, (GEqualFunc)host_equal) &&
           arrays_equal(a->pools, b->pools, (GEqualFunc)pool_equal) &&
           arrays_equal(a->health, b->health, (GEqualFunc)ha_grading_equal) &&
           arrays_equal(a->networks, b->networks, (GEqualFunc)ha_networks_equal);
}
