/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/manifest/mf_write.h"

#include <string.h>
#include <yaml.h>

#include "agent/core/util/ha_field.h"
#include "agent/manifest/mf_document.h"

typedef struct {
    yaml_emitter_t emitter;
    GString *out;
} Writer;

/* ---- events; none of them fails but for want of memory ---- */

static void emit(Writer *writer, yaml_event_t *event)
{
    if (!yaml_emitter_emit(&writer->emitter, event))
        g_error("libyaml: %s", writer->emitter.problem); /* a bug: every event here is well formed */
}

static int on_write(void *data, unsigned char *bytes, size_t len)
{
    g_string_append_len(((Writer *)data)->out, (const char *)bytes, (gssize)len);
    return 1;
}

static void put_text(Writer *writer, const char *text)
{
    yaml_event_t event;
    yaml_scalar_style_t style = mf_text_is_null(text) ? YAML_SINGLE_QUOTED_SCALAR_STYLE : YAML_ANY_SCALAR_STYLE;
    yaml_scalar_event_initialize(
        &event, NULL, NULL, (const yaml_char_t *)text, (int)strlen(text), TRUE, TRUE, style);
    emit(writer, &event);
}

static void begin_map(Writer *writer)
{
    yaml_event_t event;
    yaml_mapping_start_event_initialize(&event, NULL, NULL, TRUE, YAML_BLOCK_MAPPING_STYLE);
    emit(writer, &event);
}

static void end_map(Writer *writer)
{
    yaml_event_t event;
    yaml_mapping_end_event_initialize(&event);
    emit(writer, &event);
}

static void put_list(Writer *writer, const GPtrArray *names)
{
    yaml_event_t event;
    yaml_sequence_start_event_initialize(&event, NULL, NULL, TRUE, YAML_FLOW_SEQUENCE_STYLE);
    emit(writer, &event);
    for (guint i = 0; i < names->len; i++)
        put_text(writer, names->pdata[i]);
    yaml_sequence_end_event_initialize(&event);
    emit(writer, &event);
}

static void put_pair(Writer *writer, const char *key, const char *value)
{
    put_text(writer, key);
    put_text(writer, value);
}

/* ---- fields ---- */

static void put_field(Writer *writer, const HaField *field, gconstpointer object)
{
    g_autofree char *text = ha_field_text(field, object);
    put_text(writer, field->key);
    if (field->list)
        put_list(writer, *HA_FIELD_AT(GPtrArray *, object, field));
    else
        put_text(writer, text);
}

static void put_fields(Writer *writer, const HaField *fields, gconstpointer object, gconstpointer defaults)
{
    begin_map(writer);
    for (const HaField *field = fields; field->key; field++)
        if (!ha_field_equal(field, object, defaults))
            put_field(writer, field, object);
    end_map(writer);
}

/* ---- sections ---- */

static void put_policies(Writer *writer, const GPtrArray *policies)
{
    put_text(writer, "migration_policies");
    begin_map(writer);
    for (guint i = 0; i < policies->len; i++) {
        const HaPolicy *policy = policies->pdata[i];
        g_autoptr(HaPolicy) defaults = ha_policy_new(policy->name);
        put_text(writer, policy->name);
        put_fields(writer, ha_policy_fields, policy, defaults);
    }
    end_map(writer);
}

static void put_groups(Writer *writer, const GPtrArray *groups)
{
    put_text(writer, "groups");
    begin_map(writer);
    for (guint i = 0; i < groups->len; i++) {
        const HaGroup *group = groups->pdata[i];
        g_autoptr(HaGroup) defaults = ha_group_new(group->name);
        put_text(writer, group->name);
        put_fields(writer, ha_group_fields, group, defaults);
    }
    end_map(writer);
}

static void put_rules(Writer *writer, const GPtrArray *rules)
{
    put_text(writer, "rules");
    begin_map(writer);
    for (guint i = 0; i < rules->len; i++) {
        const HaPlacement *rule = rules->pdata[i];
        g_autoptr(HaPlacement) defaults = ha_placement_new(rule->name, HA_PLACEMENT_KINDS);
        put_text(writer, rule->name);
        put_fields(writer, ha_placement_fields, rule, defaults);
    }
    end_map(writer);
}

static void put_health(Writer *writer, const GPtrArray *gradings)
{
    put_text(writer, "health");
    begin_map(writer);
    for (guint i = 0; i < gradings->len; i++) {
        const HaGrading *grading = gradings->pdata[i];
        g_autoptr(HaGrading) defaults = ha_grading_new(grading->name);
        put_text(writer, grading->name);
        put_fields(writer, ha_grading_fields, grading, defaults);
    }
    end_map(writer);
}

static void put_networks(Writer *writer, const GPtrArray *all)
{
    put_text(writer, "networks");
    begin_map(writer);
    for (guint i = 0; i < all->len; i++) {
        const HaNetworks *networks = all->pdata[i];
        put_text(writer, networks->node);
        begin_map(writer);
        for (guint k = 0; k < networks->names->len; k++) {
            const HaConfigSetting *pair = networks->names->pdata[k];
            put_pair(writer, pair->name, pair->value);
        }
        end_map(writer);
    }
    end_map(writer);
}

static void put_hosts(Writer *writer, const GPtrArray *hosts)
{
    put_text(writer, "hosts");
    begin_map(writer);
    for (guint i = 0; i < hosts->len; i++) {
        const HaManifestHost *host = hosts->pdata[i];
        put_text(writer, host->name);
        begin_map(writer);
        if (host->site)
            put_pair(writer, "site", host->site);
        end_map(writer);
    }
    end_map(writer);
}

static void put_pools(Writer *writer, const GPtrArray *pools)
{
    put_text(writer, "pools");
    begin_map(writer);
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        put_text(writer, pool->name);
        begin_map(writer);
        put_pair(writer, ha_pool_kind_word(pool->kind), pool->source ? pool->source : pool->path);
        if (pool->source && pool->path && !ha_pool_spec_has_own_path(pool->kind))
            put_pair(writer, "path", pool->path);
        if (pool->options)
            put_pair(writer, "options", pool->options);
        end_map(writer);
    }
    end_map(writer);
}

static void put_vm(Writer *writer, const HaManifestVm *vm, const char *dir)
{
    g_autofree char *file = g_strconcat(vm->name, ".xml", NULL);
    g_autofree char *path = dir ? g_build_filename(dir, file, NULL) : NULL;
    put_text(writer, vm->name);
    begin_map(writer);
    put_pair(writer, "group", vm->group);
    if (vm->role != HA_ROLE_KEEP)
        put_pair(writer, "running", vm->role == HA_ROLE_RUNNING ? "yes" : "no");
    if (vm->hash)
        put_pair(writer, dir ? "xml" : "sha256", dir ? path : vm->hash);
    end_map(writer);
}

static void put_vms(Writer *writer, const GPtrArray *vms, const char *dir)
{
    put_text(writer, "vms");
    begin_map(writer);
    for (guint i = 0; i < vms->len; i++)
        put_vm(writer, vms->pdata[i], dir);
    end_map(writer);
}

char *mf_write(const HaManifest *manifest, const char *dir)
{
    yaml_event_t event;
    Writer writer = {.out = g_string_new(NULL)};
    g_assert(yaml_emitter_initialize(&writer.emitter));
    yaml_emitter_set_output(&writer.emitter, on_write, &writer);
    yaml_emitter_set_unicode(&writer.emitter, TRUE);
    yaml_emitter_set_width(&writer.emitter, -1);
    yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING);
    emit(&writer, &event);
    yaml_document_start_event_initialize(&event, NULL, NULL, NULL, TRUE);
    emit(&writer, &event);
    begin_map(&writer);
    put_pair(&writer, "version", "1"); /* MF_VERSION */
    if (manifest->revision)
        put_pair(&writer, "revision", manifest->revision);
    if (manifest->policies->len)
        put_policies(&writer, manifest->policies);
    if (manifest->groups->len)
        put_groups(&writer, manifest->groups);
    if (manifest->health->len)
        put_health(&writer, manifest->health);
    if (manifest->networks->len)
        put_networks(&writer, manifest->networks);
    if (manifest->hosts->len)
        put_hosts(&writer, manifest->hosts);
    if (manifest->pools->len)
        put_pools(&writer, manifest->pools);
    if (manifest->vms->len)
        put_vms(&writer, manifest->vms, dir);
    if (manifest->rules->len)
        put_rules(&writer, manifest->rules);
    end_map(&writer);
    yaml_document_end_event_initialize(&event, TRUE);
    emit(&writer, &event);
    yaml_stream_end_event_initialize(&event);
    emit(&writer, &event);
    yaml_emitter_delete(&writer.emitter);
    return g_string_free(writer.out, FALSE);
}
