/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_pool_named.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/model/ha_pool_fault.h"
#include "agent/wire/wire_manifest.h"

#define SECTOR_BYTES 512U

char *cli_pool_named_key(const Hactl__ViewPool *pool)
{
    g_autoptr(HaPoolSpec) spec = wire_record_read(&wire_pool_spec, pool->spec);
    return ha_pool_spec_key(spec);
}

const Hactl__ViewPool *cli_pool_named_find(const Hactl__View *view, const char *name_or_key)
{
    for (gsize i = 0; i < view->n_pools; i++) {
        g_autofree char *key = cli_pool_named_key(view->pools[i]);
        if (g_str_equal(view->pools[i]->spec->name, name_or_key) || g_str_equal(key, name_or_key))
            return view->pools[i];
    }
    return NULL;
}

typedef struct {
    guint64 size_bytes; /* 0: not known */
    guint64 free_bytes;
    gboolean has_free;
} Space;

/* By the first host that has the pool. A bare mount point would give the figures of that host's own disk. */
static Space space_of(const Hactl__View *view, const Hactl__ViewPool *pool)
{
    g_autofree char *key = cli_pool_named_key(pool);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__Report *report = view->nodes[i]->report;
        for (gsize k = 0; report && k < report->n_storage; k++) {
            const Hactl__ReportStorage *one = report->storage[k];
            if (!g_str_equal(one->key, key) || !one->ok || one->fault == HA_POOL_FOREIGN)
                continue;
            if (one->total_bytes && (one->shared || one->has_device_sectors))
                return (Space){one->total_bytes, one->free_bytes, TRUE};
            if (one->has_device_sectors)
                return (Space){.size_bytes = one->device_sectors * SECTOR_BYTES};
        }
    }
    return (Space){0};
}

static void add_row(CliTable *table, const Hactl__View *view, const Hactl__ViewPool *pool)
{
    Space space = space_of(view, pool);
    cli_table_row(table);
    cli_table_cell(table, CLI_PLAIN, pool->spec->name);
    cli_table_cell(table, CLI_PLAIN, ha_pool_kind_word(wire_pool_kind(pool->spec)));
    cli_table_cell(table, CLI_PLAIN, pool->spec->source);
    cli_table_cell(table, CLI_PLAIN, pool->spec->path);
    cli_table_take(table, CLI_PLAIN, space.size_bytes ? cli_format_mib(space.size_bytes >> 20) : NULL);
    cli_table_take(table, CLI_PLAIN, space.has_free ? cli_format_mib(space.free_bytes >> 20) : NULL);
    cli_table_take(table, CLI_PLAIN, g_strdup_printf("%zu", pool->n_vms));
}

void cli_pool_named_table(const CliStyle *style, const Hactl__View *view, const Hactl__ViewPool *only, GString *out)
{
    static const char *const texts[] = {"NAME", "KIND", "SOURCE", "PATH"};
    static const char *const numbers[] = {"SIZE", "FREE", "VMS"};
    g_autoptr(CliTable) table = cli_table_new(style);
    for (guint i = 0; i < G_N_ELEMENTS(texts); i++)
        cli_table_column(table, texts[i], CLI_COLUMN_LEFT);
    for (guint i = 0; i < G_N_ELEMENTS(numbers); i++)
        cli_table_column(table, numbers[i], CLI_COLUMN_RIGHT);
    for (gsize i = 0; i < view->n_pools; i++)
        if (!only || only == view->pools[i])
            add_row(table, view, view->pools[i]);
    cli_table_append(table, out, 0);
}

guint cli_pool_named_problems(const CliStyle *style, const Hactl__View *view, GString *out)
{
    guint n = 0;
    for (gsize i = 0; i < view->n_concerns; i++) {
        const Hactl__Concern *concern = view->concerns[i];
        if (!g_str_equal(concern->id, HA_POOL_SETUP_FACT) || !concern->subject || !concern->text)
            continue;
        g_autofree char *text = cli_format_clean(concern->text);
        cli_style_append(style, out, CLI_BAD, "%s", concern->subject);
        g_string_append_printf(out, ": %s\n", text);
        n++;
    }
    return n;
}

void cli_pool_named_json(JsonBuilder *json, const Hactl__View *view, const Hactl__ViewPool *pool)
{
    if (!pool) {
        json_builder_add_null_value(json);
        return;
    }
    Space space = space_of(view, pool);
    json_builder_begin_object(json);
    cli_json_text(json, "name", pool->spec->name);
    cli_json_text(json, "kind", ha_pool_kind_word(wire_pool_kind(pool->spec)));
    cli_json_text(json, "source", pool->spec->source);
    cli_json_text(json, "path", pool->spec->path);
    cli_json_text(json, "options", pool->spec->options);
    cli_json_known(json, "size_bytes", space.size_bytes > 0, (gint64)space.size_bytes);
    cli_json_known(json, "free_bytes", space.has_free, (gint64)space.free_bytes);
    json_builder_set_member_name(json, "vms");
    json_builder_begin_array(json);
    for (gsize i = 0; i < pool->n_vms; i++)
        json_builder_add_string_value(json, pool->vms[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
}
