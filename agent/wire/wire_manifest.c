/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_manifest.h"

#include "agent/wire/wire_result.h"
#include "agent/wire/wire_text.h"

/* A group without sites, start_s, failback and backups has the bytes that earlier versions send. HA_FIELD_OPTIONAL
 * would print "host" as null in JSON. */
static void put_group(WireArena *arena, gconstpointer object, gpointer out)
{
    Hactl__Group *message = out;
    message->has_apart_by = message->apart_by != HA_APART_BY_HOST;
    message->has_start_s = message->start_s != HA_START_DEFAULT_S;
    message->has_failback = message->failback != HA_FAILBACK_NO;
    message->has_failback_delay_s = message->failback_delay_s != HA_FAILBACK_DELAY_DEFAULT_S;
    message->has_backup_every_h = message->backup_every_h != 0;
    message->has_backup_keep = message->backup_keep != 0;
}

static gboolean check_group(gconstpointer in, GError **error)
{
    const Hactl__Group *message = in;
    return message->ready != HA_READY_TCP || wire_text_positive("ready_port", message->ready_port, error);
}

static void read_group(gconstpointer in, gpointer object)
{
    HaGroup *group = object;
    group->storage_loss_delay_s = MAX(group->storage_loss_delay_s, HA_STORAGE_DELAY_MIN_S);
    group->failback_delay_s = MAX(group->failback_delay_s, HA_FAILBACK_DELAY_MIN_S);
    ha_group_sort(group);
}

WireType wire_group = {"group", &ha_group_record, &hactl__group__descriptor, .put = put_group, .check = check_group, .read = read_group};

static void read_placement(gconstpointer in, gpointer object)
{
    ha_placement_sort(object);
}

WireType wire_placement = {"rule", &ha_placement_record, &hactl__placement__descriptor, .read = read_placement};

static gboolean check_networks(gconstpointer in, GError **error)
{
    const Hactl__Networks *message = in;
    for (gsize i = 0; i < message->n_names; i++)
        if (!ha_networks_name_check(message->names[i]->name) || !ha_networks_name_check(message->names[i]->value)) {
            g_set_error(error, WIRE_ERROR, WIRE_ERROR_TEXT,
                "names[%" G_GSIZE_FORMAT "] is not a valid network name mapping", i);
            return FALSE;
        }
    return TRUE;
}

static WireType wire_networks = {NULL, &ha_networks_record, &hactl__networks__descriptor, .check = check_networks};

/* A leader with hactl 1.0 then refuses the pool, instead of dropping the whole request. */
static void put_pool_kind(WireArena *arena, gconstpointer object, gpointer out)
{
    Hactl__PoolSpec *message = out;
    if (message->kind < WIRE_POOL_KINDS_RELEASED)
        return;
    message->has_newer_kind = TRUE;
    message->newer_kind = message->kind;
    message->kind = HA_POOL_KIND_DIR;
}

HaPoolKind wire_pool_kind(const Hactl__PoolSpec *message)
{
    gboolean known = message->has_newer_kind && message->newer_kind < HA_POOL_KINDS;
    return (HaPoolKind)(known ? message->newer_kind : message->kind);
}

static void read_pool_kind(gconstpointer in, gpointer object)
{
    ((HaPoolSpec *)object)->kind = wire_pool_kind(in);
}

WireType wire_pool_spec = {
    "pool", &ha_pool_spec_record, &hactl__pool_spec__descriptor, .put = put_pool_kind, .read = read_pool_kind};

static void read_manifest(gconstpointer in, gpointer object)
{
    ha_manifest_sort(object);
}

WireType wire_manifest = {"manifest", &ha_manifest_record, &hactl__manifest__descriptor, .read = read_manifest,
    .parts = {&wire_group, &wire_networks, &wire_placement, &wire_pool_spec}};

/* ---- results ---- */

GBytes *wire_manifest_build(const HaManifest *manifest)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Result result = HACTL__RESULT__INIT;
    result.manifest = wire_record_put(arena, &wire_manifest, manifest);
    return wire_result_pack(&result, TRUE);
}

static const HaField line_fields[] = {
    {HA_AT(HaApplyLine, kind), HA_FIELD_WORD, .end = HA_APPLY_KINDS},
    {HA_AT(HaApplyLine, subject), HA_FIELD_TEXT, HA_FIELD_EXACT},
    {HA_AT(HaApplyLine, text), HA_FIELD_TEXT},
    {HA_AT(HaApplyLine, starts), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaApplyLine, defines), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {HA_AT(HaApplyLine, migrating), HA_FIELD_YES_NO, HA_FIELD_OPTIONAL},
    {NULL},
};
static const HaRecord line_record = {line_fields, sizeof(HaApplyLine)};

static const HaField apply_fields[] = {
    {HA_AT(HaApply, lines), HA_FIELD_RECORD, .list = HA_FIELD_UNLIMITED, .record = &line_record},
    {NULL},
};
static const HaRecord apply_record = {apply_fields, sizeof(HaApply)};

WireType wire_apply = {"apply", &apply_record, &hactl__apply__descriptor};

void wire_apply_upgrade(Hactl__Apply *apply)
{
    for (gsize i = 0; i < apply->n_lines; i++) {
        Hactl__ApplyLine *line = apply->lines[i];
        gboolean added = line->kind == HA_APPLY_ADD, changed = line->kind == HA_APPLY_CHANGE;
        if (!g_str_has_prefix(line->subject, "vms."))
            continue;
        line->starts |= (added || changed) && ha_wording_line_starts(line->text);
        line->defines |= added || (changed && ha_wording_line_defines(line->text));
        line->migrating |= line->kind == HA_APPLY_REFUSE && ha_wording_line_migrating(line->text);
    }
}

GBytes *wire_apply_build(const HaApply *apply, const GPtrArray *missing)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Result result = HACTL__RESULT__INIT;
    result.apply = wire_record_put(arena, &wire_apply, apply);
    result.apply->n_missing = missing->len;
    result.apply->missing = (char **)missing->pdata;
    return wire_result_pack(&result, TRUE);
}
