/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_local.h"

#include "agent/definition/io_definition_mark.h"
#include "agent/definition/io_definition_store.h"
#include "agent/migrate/mig_error.h"

#include <string.h>

MigHost *ra_local_open(const RaEnv *env, gint64 until_us, GError **error)
{
    for (gint open_ms = MIG_HOST_OPEN_MS;;) {
        g_autoptr(GError) attempt = NULL;
        MigHost *host = mig_host_open(env->libvirt_uri, MIN(ra_env_left_ms(until_us), open_ms), &attempt);

        if (host)
            return host;
        if (!ra_env_wait(until_us - RA_STEP_MS * 1000)) {
            g_propagate_error(error, g_steal_pointer(&attempt));
            return NULL;
        }
        if (g_error_matches(attempt, MIG_ERROR, MIG_ERROR_TIMEOUT))
            open_ms *= 2; /* a libvirtd that is always slower than the limit would never be reached */
    }
}

gboolean ra_local_look(const RaEnv *env, MigHost *host, MigLook *ret_look, GError **error)
{
    return mig_host_look(host, env->vm, ret_look, ra_env_answer_ms(env), error);
}

gboolean ra_local_is_emulated(const RaEnv *env)
{
    g_autofree char *xml = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autoptr(MigDomain) domain = xml ? mig_domain_parse(xml, strlen(xml), NULL) : NULL;

    return domain && g_strcmp0(domain->virt_type, "qemu") == 0;
}

char *ra_local_uuid(const RaEnv *env)
{
    g_autofree char *xml = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);

    if (xml == NULL)
        return NULL;
    g_autoptr(MigDomain) domain = mig_domain_parse(xml, strlen(xml), NULL);
    return domain && domain->uuid && strcmp(domain->name, env->vm) == 0 ? g_strdup(domain->uuid) : NULL;
}

static RaExit check_domain(const RaEnv *env, const char *xml, MigDomain **ret_domain)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(MigDomain) domain = mig_domain_parse(xml, strlen(xml), &error);

    if (domain == NULL) {
        ra_exit_reason("the definition %s cannot be used: %s", env->definition, error->message);
        return RA_ERR_ARGS;
    }
    if (strcmp(domain->name, env->vm) != 0) {
        ra_exit_reason("the definition %s is for domain '%s', not '%s'", env->definition, domain->name, env->vm);
        return RA_ERR_ARGS;
    }
    if (domain->uuid == NULL) {
        ra_exit_reason("the definition %s has no <uuid>; add one to identify the VM", env->definition);
        return RA_ERR_ARGS;
    }
    if (ret_domain)
        *ret_domain = g_steal_pointer(&domain);
    return RA_OK;
}

/* A node that has just joined fetches definitions from its peers, which takes seconds; a damaged one is fetched anew.
 */
static char *wait_for(const RaEnv *env, gint64 until_us, GError **error)
{
    for (;;) {
        g_autoptr(GError) reason = NULL;
        char *xml = io_definition_store_read(env->definitions_dir, env->definition, NULL, &reason);
        gboolean may_change = g_error_matches(reason, IO_DEFINITION_ERROR, IO_DEFINITION_ERROR_MISSING) ||
                              g_error_matches(reason, IO_DEFINITION_ERROR, IO_DEFINITION_ERROR_HASH);

        if (xml)
            return xml;
        if (!may_change || !ra_env_wait(until_us)) {
            g_propagate_error(error, g_steal_pointer(&reason));
            return NULL;
        }
    }
}

RaExit ra_local_definition(const RaEnv *env, gint64 until_us, char **ret_xml, MigDomain **ret_domain)
{
    g_autoptr(GError) error = NULL;

    if (!ra_env_is_definition(env->definition)) {
        ra_exit_reason("'%s' is not a SHA-256 hash in lowercase hexadecimal", env->definition ? env->definition : "");
        return RA_ERR_ARGS;
    }
    g_autofree char *xml = wait_for(env, until_us, &error);
    if (xml == NULL) {
        gboolean missing = g_error_matches(error, IO_DEFINITION_ERROR, IO_DEFINITION_ERROR_MISSING);
        ra_exit_reason("%s%s", error->message, missing ? " (is hactld running here?)" : "");
        return missing ? RA_ERR_INSTALLED : RA_ERR_GENERIC;
    }
    RaExit code = check_domain(env, xml, ret_domain);
    if (code == RA_OK && !(*ret_xml = io_definition_mark(xml, strlen(xml), env->definition, &error))) {
        ra_exit_reason("the definition %s cannot be used: %s", env->definition, error->message);
        return RA_ERR_ARGS;
    }
    return code;
}
