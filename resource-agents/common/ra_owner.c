/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_owner.h"

#include "agent/definition/io_definition_store.h"
#include "agent/migrate/mig_host.h"
#include "agent/probe/io_owner.h"

#include <libvirt/libvirt.h>

#define START_MS 15000 /* the check that no other host runs the VM has been made, and must not get old */
#define MEND_MS 5000
#define CLEANUP_MS 10000
#define STEP_MS 50

char *ra_owner_start(const RaEnv *env, const char *xml, gint64 until_us, GError **error)
{
    g_autoptr(GString) remarks = g_string_new(NULL);
    gint64 end_us = MIN(until_us, g_get_monotonic_time() + START_MS * 1000);
    char *labelled = io_owner_take(xml, io_definition_owner_is_shared, end_us, remarks, error);

    if (remarks->len)
        g_printerr("%s: %s", env->vm, remarks->str);
    return labelled;
}

/* The rest of the operation needs time too. */
static gint64 at_most(const RaEnv *env, gint limit_ms)
{
    return g_get_monotonic_time() + (gint64)MIN(limit_ms, ra_env_left_ms(env->end_us) / 4) * 1000;
}

/* The files are open in the source's QEMU, so their owner is right already. */
char *ra_owner_move(const RaEnv *env, char *xml)
{
    g_autofree char *definition = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autofree char *needed =
        definition ? io_definition_owner_label(definition, io_definition_owner_is_shared, NULL) : NULL;

    if (!needed || env->abroad || !io_definition_owner_is_dynamic())
        return xml;
    g_autoptr(GError) error = NULL;
    g_autoptr(MigHost) host = xml ? NULL : mig_host_open(env->libvirt_uri, MIG_HOST_OPEN_MS, &error);
    g_autofree char *live = host ? mig_host_xml(host, env->vm, MIG_HOST_CALL_MS, &error) : NULL;
    if (error) {
        g_printerr("%s: leaving the ownership of the disk images to libvirt: %s\n", env->vm, error->message);
        return NULL;
    }
    char *labelled = io_definition_owner_label(xml ? xml : live, io_definition_owner_is_shared, NULL);
    if (!labelled)
        return xml;
    g_free(xml);
    return labelled;
}

void ra_owner_mend(const RaEnv *env)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *xml = io_definition_store_read(env->definitions_dir, env->definition, NULL, &error);

    if (xml)
        g_free(ra_owner_start(env, xml, at_most(env, MEND_MS), &error));
    if (error)
        g_printerr("%s: cannot check the ownership of the disk images: %s\n", env->vm, error->message);
}

/* A libvirtd that is down cleans up when it is back. Then the monitor of the running copy has to mend the owner. */
void ra_owner_mend_after_end(const RaEnv *env)
{
    gint64 until_us = at_most(env, CLEANUP_MS);
    g_autoptr(MigHost) host = mig_host_open(env->libvirt_uri, ra_env_left_ms(until_us), NULL);
    MigLook look = {0};

    while (host && g_get_monotonic_time() < until_us &&
           mig_host_glance(host, env->vm, &look, ra_env_left_ms(until_us), NULL) && look.present &&
           look.state != VIR_DOMAIN_SHUTOFF)
        g_usleep(STEP_MS * 1000);
    ra_owner_mend(env);
}
