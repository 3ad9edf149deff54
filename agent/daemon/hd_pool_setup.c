/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps this host's setup of the named pools in line with the cluster's properties, also after it was off or has
 * joined. `hactl __task pool-sync` does the work (cli_pool_host.h), outside hactld's service, which may not write below
 * /etc. */
#include "agent/base/io_tool.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/daemon/hd_outside.h"
#include "agent/mount/io_mount.h"
#include "agent/wire/wire_text.h"

#include <string.h>

#define RETRY_MS 10000
#define RECHECK_MS 600000
#define RUN_MS 1800000U

typedef struct HdPoolSetup {
    gboolean running;
    char *wanted;     /* the input of the last run */
    char *mounts;     /* the shared mount points when it began */
    gint64 ended_ms;  /* when it ended */
    guint n_failures; /* of the task itself, in a row */
    GPtrArray *facts; /* HaFact*: what it could not do */
} HdPoolSetup;

/* A host that has just booted may still have its own, outdated copy of the CIB. */
static gboolean is_current(const HdDaemon *daemon, const HaView *view)
{
    const HaConfigNode *self = view->config ? ha_config_find_node(view->config, daemon->self) : NULL;
    return self && self->state == HA_NODE_ONLINE && view->quorate && view->config->dc && !view->awaited;
}

/* Invalid values are passed on too, so that the task does not take their pools for removed. */
static char *wanted_by(const HaConfig *config)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < config->properties->len; i++) {
        const HaConfigSetting *setting = config->properties->pdata[i];
        const char *name =
            g_str_has_prefix(setting->name, HA_POOL_PROPERTY) ? setting->name + strlen(HA_POOL_PROPERTY) : NULL;
        if (!ha_pool_name_valid(name))
            continue;
        g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse(name, setting->value, NULL);
        g_autofree char *value = pool ? ha_pool_spec_format(pool) : g_strdup("invalid");
        g_string_append_printf(text, "%s %s\n", name, value);
    }
    return g_string_free(text, FALSE);
}

static char *shared_mounts(void)
{
    g_autofree char *table = st_file_read(IO_MOUNT_TABLE);
    g_auto(GStrv) points = io_mount_shared_points(table ? table : "");
    return g_strjoinv("\n", points);
}

/* Is there a record of a trial, or of a pool that the cluster does not have? */
static gboolean has_stray_record(const HaConfig *config)
{
    g_autoptr(GDir) directory = g_dir_open(ST_NAMED_POOLS, 0, NULL);
    for (const char *file = NULL; directory && (file = g_dir_read_name(directory));) {
        g_autofree char *property = g_strconcat(HA_POOL_PROPERTY, file, NULL);
        gboolean record = ha_pool_name_valid(file) || g_str_has_suffix(file, ".trial");
        if (record && !ha_config_find_setting(config->properties, property))
            return TRUE;
    }
    return FALSE;
}

static void add_fact(HdPoolSetup *own, const GPtrArray *before, const char *pool, const char *problem)
{
    g_autofree char *text = wire_text_repair_prose(problem);
    const HaFact *old = ha_facts_find(before, HA_POOL_SETUP_FACT, pool);
    if (!old || g_strcmp0(old->text, text) != 0)
        g_warning("named pool %s: %s", *pool ? pool : "setup", text);
    g_ptr_array_add(own->facts, ha_fact_new(HA_POOL_SETUP_FACT, pool, text, 0));
}

static void on_done(const IoToolResult *result, gpointer data)
{
    HdDaemon *daemon = data;
    HdPoolSetup *own = daemon->own.pool_setup;
    own->running = FALSE;
    own->ended_ms = hd_now_ms();
    own->n_failures = result->error ? own->n_failures + 1 : 0;
    if (own->n_failures == 1) /* as when the host shuts down, or the package is being replaced */
        return;
    g_autoptr(GPtrArray) before = g_steal_pointer(&own->facts);
    g_auto(GStrv) lines = g_strsplit(result->error ? "" : result->out, "\n", -1);
    own->facts = ha_facts_new();
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) parts = g_strsplit(*line, " ", 2);
        if (ha_pool_name_valid(parts[0]) && parts[1])
            add_fact(own, before, parts[0], parts[1]);
    }
    if (result->error) {
        g_autofree char *text = g_strconcat(result->error, "; run 'journalctl -u hactld' for details", NULL);
        add_fact(own, before, "", text);
    }
    ha_facts_sort(own->facts);
}

static void run(HdDaemon *daemon)
{
    static const char *const words[] = {"__task", "--", "pool-sync", NULL};
    HdPoolSetup *own = daemon->own.pool_setup;
    g_autoptr(GBytes) input = g_bytes_new(own->wanted, strlen(own->wanted));
    own->running = TRUE;
    hd_outside_run("--description=hactl pool setup", words, input, RUN_MS, on_done, daemon);
}

static void tick(HdDaemon *daemon)
{
    HdPoolSetup *own = daemon->own.pool_setup;
    const HaView *view = ha_core_view(daemon->core);
    if (own->running || !is_current(daemon, view))
        return;
    g_autofree char *wanted = wanted_by(view->config);
    gboolean changed = !g_str_equal(wanted, own->wanted);
    gint64 age_ms = own->ended_ms ? hd_now_ms() - own->ended_ms : G_MAXINT64;
    if (!changed && age_ms < RETRY_MS)
        return;
    gboolean unfinished = own->facts->len || own->n_failures || has_stray_record(view->config);
    g_autofree char *mounts = *wanted ? shared_mounts() : NULL;
    if (!changed && !unfinished && (!*wanted || (age_ms < RECHECK_MS && g_strcmp0(mounts, own->mounts) == 0)))
        return;
    g_free(own->wanted);
    g_free(own->mounts);
    own->wanted = g_steal_pointer(&wanted);
    own->mounts = g_steal_pointer(&mounts);
    run(daemon);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const GPtrArray *facts = daemon->own.pool_setup->facts;
    for (guint i = 0; i < facts->len; i++)
        g_ptr_array_add(report->facts, ha_record_copy(&ha_fact_record, facts->pdata[i]));
}

static void start(HdDaemon *daemon)
{
    daemon->own.pool_setup->wanted = g_strdup("");
    daemon->own.pool_setup->facts = ha_facts_new();
}

static void stop(HdDaemon *daemon)
{
    HdPoolSetup *own = daemon->own.pool_setup;
    g_free(own->wanted);
    g_free(own->mounts);
    g_ptr_array_unref(own->facts);
}

const HdPart hd_part_pool_setup = {
    .size = sizeof(HdPoolSetup), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
