/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_env.h"

#include "agent/core/problem/ha_exit_reason.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/local/io_cmap.h"
#include "agent/local/io_conf.h"
#include "agent/local/io_notifier.h"
#include "agent/migrate/mig_policy.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define TIMEOUT_DEFAULT_MS 20000 /* Pacemaker's own default for an operation */
#define PATIENCE_MIN_MS 5000
#define PATIENCE_MAX_MS 300000 /* migrate_to has a day */
#define REPORT_MS 3000
#define TIMEOUT_MAX_MS (24 * 3600 * 1000)

static const char *variable(const char *name, const char *fallback)
{
    const char *value = g_getenv(name);

    return value && *value ? value : fallback;
}

static guint64 number(const char *name, guint64 fallback, guint64 max)
{
    guint64 value = 0;

    return g_ascii_string_to_unsigned(variable(name, ""), 10, 0, max, &value, NULL) ? value : fallback;
}

gboolean ra_env_is_definition(const char *text)
{
    return text && strlen(text) == 64 && strspn(text, "0123456789abcdef") == 64;
}

gboolean ra_env_is_uri_template(const char *text)
{
    const char *percent = strchr(text, '%');

    return percent && percent[1] == 's' && strchr(percent + 1, '%') == NULL;
}

char *ra_env_path(const RaEnv *env, const char *path)
{
    if (!g_str_has_prefix(path, ST_LIB))
        return st_file_below(env->run_dir, path);
    g_autofree char *lib_dir = g_path_get_dirname(env->definitions_dir);

    return g_build_filename(lib_dir, path + strlen(ST_LIB), NULL);
}

char *ra_env_text(const RaEnv *env, const char *path)
{
    g_autofree char *here = ra_env_path(env, path);

    return st_file_read(here);
}

char *ra_env_file(const RaEnv *env, const char *directory)
{
    g_autofree char *dir = ra_env_path(env, directory);

    return st_file_of(dir, env->vm);
}

RaQemu ra_env_qemu(const RaEnv *env, const char *uuid)
{
    return (RaQemu){env->proc_dir, env->run_dir, env->vm, uuid};
}

char *ra_env_target_uri(const RaEnv *env, const char *node)
{
    if (strstr(node, "://"))
        return g_strdup(node);
    g_autoptr(IoCmap) cmap = env->by_address ? io_cmap_read(NULL) : NULL;
    const char *host = node;

    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *one = g_ptr_array_index(cmap->nodes, i);
        if (one->address && strcmp(one->name, node) == 0)
            host = one->address;
    }
    return mig_address_uri(env->migration_uri, host);
}

static void note_problem(RaEnv *env, const char *format, ...) G_GNUC_PRINTF(2, 3);

static void note_problem(RaEnv *env, const char *format, ...)
{
    va_list args;

    if (env->problem)
        return;
    va_start(args, format);
    env->problem = g_strdup_vprintf(format, args);
    va_end(args);
}

static void read_io_policy(RaEnv *env)
{
    const char *text = variable("OCF_RESKEY_on_io_error", "resume");

    env->on_io_error = RA_IO_RESUME;
    if (strcmp(text, "keep") == 0)
        env->on_io_error = RA_IO_KEEP;
    else if (strcmp(text, "restart") == 0)
        env->on_io_error = RA_IO_RESTART;
    else if (strcmp(text, "resume") != 0)
        note_problem(env, "invalid on_io_error '%s'; use keep, resume or restart", text);
}

/* The group's migration policy comes with the operation and outranks the host's configuration, key by key; the text of
 * one move outranks both. */
void ra_env_outrank(RaEnv *env, const char *text)
{
    /* Its first words have no key; they would be read on as the last value before them. */
    const char *of_group = ha_policy_or_default(variable("OCF_RESKEY_CRM_meta_hactl_migration", ""));
    g_autofree char *both = g_strconcat(of_group, " move=", text ? text : "", NULL);
    g_autoptr(HaPolicy) policy = ha_policy_parse(HA_POLICY_DEFAULT, both);

    env->ladder = ha_ladder_of(policy->like);
    env->transport = policy->transport;
    env->insists = ha_policy_insists(text) != HA_TRANSPORT_AUTO;
    env->bandwidth_mibps = policy->bandwidth_mibps > 0 ? policy->bandwidth_mibps : env->conf_bandwidth_mibps;
    env->downtime_ms = policy->downtime_ms > 0 ? policy->downtime_ms : env->conf_downtime_ms;
    env->downtime_max_ms =
        MAX(policy->downtime_max_ms > 0 ? policy->downtime_max_ms : ha_ladder_pause_ms(env->ladder), env->downtime_ms);
    env->deadline_ms = (guint64)policy->deadline_s * 1000;
    env->auto_converge = policy->auto_converge && ha_ladder_slows(env->ladder);
}

/* A line that can't be read keeps no VM from starting: what holds meanwhile is ha_conf's, and hactld tells of it. */
static void read_config(RaEnv *env)
{
    g_autoptr(HaConf) conf = io_conf_read(variable("HACTL_CONFIG", HA_CONF_PATH));
    const char *set = variable("OCF_RESKEY_migration_uri", ha_conf_text(conf, HA_CONF_MIGRATION_URI));
    gboolean certified = mig_address_certified();
    const char *uri = set ? set : certified ? MIG_URI_TLS : RA_MIGRATION_URI_DEFAULT;
    gboolean usable = ra_env_is_uri_template(uri);

    if (!usable)
        note_problem(env, "the migration URI '%s' must contain exactly one %%s, for the target host's name", uri);
    env->migration_uri = g_strdup(usable ? uri : RA_MIGRATION_URI_DEFAULT);
    env->by_address = !set && certified;
    env->encrypt = ha_conf_encrypts(conf, certified, mig_address_is_tls(env->migration_uri));
    guint64 downtime_ms = ha_conf_number(conf, HA_CONF_DOWNTIME_MS);
    env->conf_downtime_ms = downtime_ms > 0 ? (guint)MIN(downtime_ms, MIG_DOWNTIME_MAX_MS) : MIG_DOWNTIME_START_MS;
    env->conf_bandwidth_mibps = ha_conf_number(conf, HA_CONF_BANDWIDTH_MIBPS);
    env->reserve_mib = ha_conf_number(conf, HA_CONF_RESERVE_MIB);
    env->network = g_strdup(ha_conf_text(conf, HA_CONF_MOVES_NETWORK));
    env->host_mibps = ha_conf_number(conf, HA_CONF_HOST_MIBPS);
    if (env->abroad) /* whose QEMU has certificates of ours only where its libvirt has */
        env->encrypt = env->encrypt && mig_address_is_tls(env->migrate_target);
    ra_env_outrank(env, NULL);
    env->hook_ms = (guint)ha_conf_number(conf, HA_CONF_HOOK_S) * 1000;
}

gboolean ra_env_read(RaEnv *env, gint64 now_us, GError **error)
{
    const char *resource = variable("OCF_RESOURCE_INSTANCE", "");

    *env = (RaEnv){0};
    if (!ha_vm_name_check(resource)) {
        g_set_error(error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
            "OCF_RESOURCE_INSTANCE '%s' is not a valid VM name", resource);
        return FALSE;
    }
    env->resource = g_strdup(resource);
    env->vm = g_strdup(ha_vm_name_of(resource, variable("OCF_RESKEY_name", NULL)));
    env->definition = g_strdup(variable("OCF_RESKEY_definition", NULL));
    if (!ra_env_is_definition(env->definition))
        note_problem(env, "invalid definition '%s'; it must be a SHA-256 hash in lowercase hexadecimal",
            env->definition ? env->definition : "");
    read_io_policy(env);
    env->probe = number("OCF_RESKEY_CRM_meta_interval", 0, G_MAXUINT32) == 0;
    env->copies = g_getenv("HACTL_COPY_STORAGE") != NULL;
    env->check_level = (guint)number("OCF_CHECK_LEVEL", 0, 100);
    env->migrate_target = g_strdup(variable("OCF_RESKEY_CRM_meta_migrate_target", NULL));
    env->abroad = env->migrate_target && strstr(env->migrate_target, "://");
    env->migrate_source = g_strdup(variable("OCF_RESKEY_CRM_meta_migrate_source", NULL));
    env->node = g_strdup(variable("OCF_RESKEY_CRM_meta_on_node", NULL));
    env->ready = g_strdup(variable("OCF_RESKEY_CRM_meta_hactl_ready", NULL));
    env->begin_us = now_us;
    env->end_us = now_us + (gint64)number("OCF_RESKEY_CRM_meta_timeout", TIMEOUT_DEFAULT_MS, TIMEOUT_MAX_MS) * 1000;
    env->libvirt_uri = g_strdup(variable("HACTL_LIBVIRT_URI", "qemu:///system"));
    env->definitions_dir = g_strdup(variable("HACTL_DEFINITIONS_DIR", ST_DEFINITIONS));
    env->firmware_dir = g_strdup(variable("HACTL_FIRMWARE_DIR", ST_FIRMWARE));
    env->run_dir = g_strdup(variable("HACTL_RUN_DIR", ST_RUN));
    env->sys_root = g_strdup(variable("HACTL_SYS_ROOT", ""));
    env->proc_dir = g_strdup(variable("HACTL_PROC_DIR", "/proc"));
    env->hooks_dir = g_strdup(variable("HACTL_HOOKS_DIR", IO_NOTIFIER_HOOKS_DIR));
    env->seen_on = g_strdup(variable("HACTL_SEEN_ON", NULL));
    env->peers = g_strdup(g_getenv("HACTL_PEERS"));
    read_config(env);
    return TRUE;
}

void ra_env_clear(RaEnv *env)
{
    g_free(env->resource);
    g_free(env->vm);
    g_free(env->definition);
    g_free(env->problem);
    g_free(env->migrate_target);
    g_free(env->migrate_source);
    g_free(env->node);
    g_free(env->ready);
    g_free(env->libvirt_uri);
    g_free(env->definitions_dir);
    g_free(env->firmware_dir);
    g_free(env->run_dir);
    g_free(env->sys_root);
    g_free(env->proc_dir);
    g_free(env->hooks_dir);
    g_free(env->seen_on);
    g_free(env->peers);
    g_free(env->migration_uri);
    g_free(env->network);
    *env = (RaEnv){0};
}

gint ra_env_left_ms(gint64 end_us)
{
    return (gint)CLAMP((end_us - g_get_monotonic_time()) / 1000, 1, G_MAXINT);
}

gboolean ra_env_wait(gint64 until_us)
{
    if (g_get_monotonic_time() >= until_us)
        return FALSE;
    g_usleep(RA_STEP_MS * 1000);
    return TRUE;
}

gint ra_env_patience_ms(const RaEnv *env)
{
    return CLAMP(ra_env_left_ms(env->end_us) / 4, PATIENCE_MIN_MS, PATIENCE_MAX_MS);
}

gint ra_env_answer_ms(const RaEnv *env)
{
    gint left_ms = ra_env_left_ms(env->end_us);

    return left_ms - MIN(left_ms / 4, REPORT_MS);
}

void ra_exit_reason(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    fprintf(stderr, "ocf-exit-reason:%s\n", ha_exit_reason_encode(text));
}
