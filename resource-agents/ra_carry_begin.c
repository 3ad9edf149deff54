/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Everything that is checked and made before a VM leaves with its disks. */
#include "resource-agents/ra_carry.h"

#include "agent/io/definition/io_definition_store.h"
#include "agent/migrate/mig_images.h"
#include "resource-agents/ra_carry_mark.h"
#include "resource-agents/ra_patience.h"

#include <libvirt/libvirt.h>

void ra_carry_clear(RaCarry *carry)
{
    g_clear_pointer(&carry->disks, g_ptr_array_unref);
    g_clear_pointer(&carry->xml, g_free);
}

void ra_carry_wish(const RaCarry *carry, MigWish *wish)
{
    if (carry->disks == NULL)
        return;
    wish->disks.copy = MIG_COPY_FULL;
    wish->disks.targets = (const char *const *)carry->disks->pdata;
    if (carry->xml)
        wish->target_xml = carry->xml;
}

typedef struct {
    const RaEnv *env;
    MigHost *here, *there;
    const MigDomain *domain;
} Begin;

/* What an earlier try left, when the target could not be reached: no VM is there, and the note says whose it is. */
static gboolean clear_leftover(const Begin *begin, GError **error)
{
    MigLook look = {0};

    if (!mig_host_glance(begin->there, begin->env->vm, &look, MIG_HOST_CALL_MS, error))
        return FALSE;
    if (!look.present || look.state == VIR_DOMAIN_SHUTOFF)
        return mig_images_drop(begin->there, begin->domain, begin->domain->disks->len, error);
    g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_EXIST, "%s still has the VM of an earlier migration",
        begin->env->migrate_target);
    return FALSE;
}

static gboolean note_there(const Begin *begin, const char *mark, GError **error)
{
    g_autoptr(GError) why = NULL;
    gboolean there = FALSE;

    if (mig_host_file_make(begin->there, mark, NULL, 0, &why))
        return TRUE;
    if (mig_host_file_find(begin->there, mark, &there, NULL) && there)
        return clear_leftover(begin, error);
    g_propagate_prefixed_error(error, g_steal_pointer(&why), "%s: ", begin->env->migrate_target);
    return FALSE;
}

/* The notes first, this host's before the other's: an image without one is a disk. */
static gboolean make_all(const Begin *begin, GError **error)
{
    const char *target = begin->env->migrate_target;
    const MigDisk *first = begin->domain->disks->pdata[0];
    g_autofree char *mark = ra_carry_mark_there(begin->env, RA_CARRY_FROM, target, first->file);

    if (!ra_carry_mark_put(begin->env, RA_CARRY_TO, target, error))
        return FALSE;
    if (!note_there(begin, mark, error)) {
        ra_carry_mark_drop(begin->env, RA_CARRY_TO, target);
        return FALSE;
    }
    ra_carry_mark_drop(begin->env, RA_CARRY_STAYS, target); /* cleared up just now */
    if (mig_images_are_free(begin->there, target, begin->domain, error) &&
        mig_images_make(begin->here, begin->there, begin->domain, error))
        return TRUE;
    mig_host_file_drop(begin->there, mark, NULL);
    ra_carry_mark_drop(begin->env, RA_CARRY_TO, target);
    return FALSE;
}

/* @xml: of the running VM. @renamed: nullable: the same with the target's names. */
static char *prepare(Begin *begin, const char *uri, const char *xml, const char *renamed, RaCarry *carry)
{
    const RaEnv *env = begin->env;
    g_autofree char *definition = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autoptr(MigDomain) domain = mig_images_of(xml);
    g_autoptr(GError) error = NULL;
    char *against = domain && domain->disks->len ? mig_images_against(domain, definition) : NULL;

    if (domain == NULL || domain->disks->len == 0 || against)
        return against;
    begin->domain = domain;
    begin->there = ra_patience_open(env, uri, &error);
    gboolean ok = begin->there && make_all(begin, &error);
    g_clear_pointer(&begin->there, mig_host_close);
    if (!ok)
        return g_strdup(error->message);
    carry->disks = mig_images_targets(domain);
    carry->xml = mig_images_xml(domain, renamed ? renamed : xml);
    return NULL;
}

char *ra_carry_begin(const RaEnv *env, const char *uri, const char *xml, RaCarry *carry)
{
    g_autoptr(GError) error = NULL;
    Begin begin = {.env = env, .here = ra_patience_open(env, env->libvirt_uri, &error)};
    g_autofree char *running = begin.here ? mig_host_xml(begin.here, env->vm, MIG_HOST_CALL_MS, &error) : NULL;
    char *against = NULL;

    if (env->node == NULL)
        against = g_strdup("Pacemaker does not say what this host is called");
    else if (running == NULL)
        against = g_strdup(error->message);
    else
        against = prepare(&begin, uri, running, xml, carry);
    g_clear_pointer(&begin.here, mig_host_close);
    return against;
}
