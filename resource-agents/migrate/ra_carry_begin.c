/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Everything that is checked and made before a VM leaves with its disks. */
#include "resource-agents/migrate/ra_carry.h"

#include "agent/definition/io_definition_store.h"
#include "agent/migrate/mig_images.h"
#include "resource-agents/common/ra_disk_host.h"
#include "resource-agents/common/ra_patience.h"
#include "resource-agents/migrate/ra_carry_files.h"
#include "resource-agents/migrate/ra_carry_mark.h"

void ra_carry_clear(RaCarry *carry)
{
    g_clear_pointer(&carry->disks, g_ptr_array_unref);
    g_clear_pointer(&carry->xml, g_free);
    g_clear_pointer(&carry->guard, mig_room_guard_free);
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

/* The record first, then the target's marks, then its images: an image without a mark is a disk. What a failure leaves
 * is cleared up with the record, as after a migration that failed (ra_carry_end). */
static gboolean make_all(const Begin *begin, GError **error)
{
    const RaEnv *env = begin->env;
    g_autofree char *disk_host = NULL;

    if (!env->abroad && !ra_disk_host_read(env, &disk_host, error))
        return FALSE;
    g_autoptr(RaCarryFiles) files = ra_carry_files_new(env, begin->domain, disk_host);
    g_autofree char *record = ra_carry_files_format(files);
    if (!ra_carry_mark_put(env, RA_CARRY_TO, env->migrate_target, record, error))
        return FALSE;
    if (ra_carry_files_announce(env, files, env->migrate_target, begin->there, error) &&
        mig_images_make(begin->here, begin->there, begin->domain, error))
        return TRUE;
    g_prefix_error(error, "%s: ", env->migrate_target);
    /* A file that could not be created may be somebody else's, made since the plan. */
    if (ra_carry_files_withdraw(env, files, env->migrate_target, begin->there))
        ra_carry_mark_drop(env, RA_CARRY_TO, env->migrate_target);
    return FALSE;
}

/* @xml: of the running VM. @renamed: nullable: the same with the target's names. */
static char *prepare(Begin *begin, const char *uri, const char *xml, const char *renamed, RaCarry *carry)
{
    const RaEnv *env = begin->env;
    g_autofree char *definition = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autoptr(MigDomain) domain = mig_images_of(xml);
    g_autoptr(GError) error = NULL;

    if (domain == NULL || domain->disks->len == 0)
        return NULL;
    ra_carry_clear_earlier(env, env->migrate_target);
    begin->domain = domain;
    begin->there = ra_patience_open(env, uri, &error);
    const MigImagesMove move = {begin->here, begin->there, env->migrate_target, domain, definition, TRUE};
    gboolean ok = begin->there && mig_images_plan(&move, &error) && make_all(begin, &error);
    g_clear_pointer(&begin->there, mig_host_close);
    if (!ok)
        return g_strdup(error->message);
    carry->disks = mig_images_targets(domain);
    carry->xml = mig_images_xml(domain, renamed ? renamed : xml);
    carry->guard = env->abroad ? mig_room_guard_new(uri, domain) : NULL;
    return NULL;
}

char *ra_carry_begin(const RaEnv *env, const char *uri, const char *xml, RaCarry *carry)
{
    g_autoptr(GError) error = NULL;
    Begin begin = {.env = env, .here = ra_patience_open(env, env->libvirt_uri, &error)};
    g_autofree char *running = begin.here ? mig_host_xml(begin.here, env->vm, MIG_HOST_CALL_MS, &error) : NULL;
    char *against = NULL;

    if (env->node == NULL)
        against = g_strdup("Pacemaker did not provide the name of this host");
    else if (running == NULL)
        against = g_strdup(error->message);
    else
        against = prepare(&begin, uri, running, xml, carry);
    g_clear_pointer(&begin.here, mig_host_close);
    return against;
}
