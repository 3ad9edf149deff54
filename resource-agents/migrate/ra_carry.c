/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_carry.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition_store.h"
#include "agent/migrate/mig_images.h"
#include "agent/migrate/mig_side.h"
#include "resource-agents/common/ra_disk_host.h"
#include "resource-agents/migrate/ra_carry_files.h"
#include "resource-agents/migrate/ra_carry_mark.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <string.h>

#define OPEN_MS 3000 /* a host that is off is found out by its silence */
#define END_MS 10000 /* for QEMU to end there after a migration that failed */
#define AGAIN_S 60   /* a target that could not clear up is asked anew */
#define MONITOR_S 11
#define GIVE_UP_S 86400 /* it is gone for good, or clears up by itself when it is back */

/* The paths of the disks by the cluster's definition. Returns: (transfer full) char*. */
static GPtrArray *paths_of(const RaEnv *env, const char *xml)
{
    g_autofree char *own = xml ? NULL : io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autoptr(MigDomain) domain = mig_images_of(xml ? xml : own);
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0; domain && i < domain->disks->len; i++)
        g_ptr_array_add(paths, g_strdup(((const MigDisk *)domain->disks->pdata[i])->file));
    return paths;
}

static MigHost *open_node(const RaEnv *env, const char *node)
{
    g_autofree char *uri = ra_env_target_uri(env, node);

    return mig_host_open(uri, OPEN_MS, NULL);
}

/* ---- what becomes of the images ---- */

static RaCarryFiles *record_of(const RaEnv *env, RaCarryMark mark, const char *node)
{
    g_autofree char *text = ra_carry_mark_read(env, mark, node);

    return ra_carry_files_parse(text);
}

/* Returns: FALSE when it runs there, or nobody can tell. */
static gboolean is_gone(const RaEnv *env, MigHost *there)
{
    gint64 until_us = g_get_monotonic_time() + END_MS * 1000;
    MigLook look = {0};

    while (mig_host_glance(there, env->vm, &look, MIG_HOST_CALL_MS, NULL)) {
        if (!look.present || look.state == VIR_DOMAIN_SHUTOFF)
            return TRUE;
        if (look.state == VIR_DOMAIN_RUNNING || !ra_env_wait(until_us))
            return FALSE;
    }
    return FALSE;
}

/* One note takes the other's place, with its record. */
static void note(const RaEnv *env, const char *node, RaCarryMark before, RaCarryMark now)
{
    g_autoptr(GError) error = NULL;

    if (before != now && !ra_carry_mark_change(env, before, now, node, &error))
        g_printerr("%s: %s\n", env->vm, error->message);
}

/* @there: nullable. */
static void end_stays(const RaEnv *env, const char *node, MigHost *there)
{
    g_autoptr(RaCarryFiles) files = record_of(env, RA_CARRY_STAYS, node);

    if (there && is_gone(env, there) && ra_carry_files_drop(env, files, node, there))
        ra_carry_mark_drop(env, RA_CARRY_STAYS, node);
}

/* The target's note first: as long as it is there, this host's is needed. Returns: as ra_carry_end. */
static char *end_left(const RaEnv *env, const char *node, MigHost *there, const RaCarryFiles *files)
{
    g_autoptr(GPtrArray) defined = paths_of(env, NULL);
    const GPtrArray *paths = files->paths->len ? files->paths : defined;
    gboolean told = there && paths->len && ra_carry_files_release(env, files, paths->pdata[0], node, there);
    char *names = ra_carry_files_set_aside(env, files, defined);

    ra_disk_host_forget(env);
    if (told)
        ra_carry_mark_drop(env, RA_CARRY_LEFT, node);
    return names;
}

/* The images here are the disks. */
static void end_arrived(const RaEnv *env, RaCarryMark mark, const char *node)
{
    ra_carry_mark_drop_images(env);
    ra_carry_mark_drop(env, mark, node);
}

/* ---- after a migration ---- */

char *ra_carry_end(const RaEnv *env, MigOutcome outcome, gboolean switched)
{
    RaCarryMark mark = RA_CARRY_MARKS;
    g_autofree char *node = ra_carry_mark_find(env, &mark);
    gboolean went = outcome == MIG_OUTCOME_ON_TARGET || (outcome == MIG_OUTCOME_NOWHERE && switched);

    /* STAYS is an earlier move's, whose record says nothing of this one. */
    if (node == NULL || mark == RA_CARRY_FROM || (went ? mark == RA_CARRY_STAYS : outcome != MIG_OUTCOME_ON_SOURCE))
        return NULL;
    g_autoptr(RaCarryFiles) files = record_of(env, mark, node);
    note(env, node, mark, went ? RA_CARRY_LEFT : RA_CARRY_STAYS);
    g_autoptr(MigHost) there = open_node(env, node);
    if (went)
        return end_left(env, node, there, files);
    end_stays(env, node, there);
    return NULL;
}

void ra_carry_clear_earlier(const RaEnv *env, const char *node)
{
    g_autofree char *path = ra_carry_mark_path(env, RA_CARRY_STAYS, node);
    g_autoptr(MigHost) there = g_file_test(path, G_FILE_TEST_EXISTS) ? open_node(env, node) : NULL;

    end_stays(env, node, there);
}

static void ask_again(const RaEnv *env, const char *node)
{
    gint64 age_s = ra_carry_mark_age_s(env, RA_CARRY_STAYS, node);

    if (age_s > GIVE_UP_S)
        ra_carry_mark_drop(env, RA_CARRY_STAYS, node);
    else if (age_s % AGAIN_S < MONITOR_S)
        g_free(ra_carry_end(env, MIG_OUTCOME_ON_SOURCE, FALSE));
}

void ra_carry_runs(const RaEnv *env)
{
    RaCarryMark mark = RA_CARRY_MARKS;
    g_autofree char *node = ra_carry_mark_find(env, &mark);

    if (node == NULL)
        return;
    switch (mark) {
    case RA_CARRY_FROM:
    case RA_CARRY_LEFT: /* and has come back */
        end_arrived(env, mark, node);
        return;
    case RA_CARRY_TO:
        g_free(ra_carry_end(env, MIG_OUTCOME_ON_SOURCE, FALSE));
        return;
    case RA_CARRY_STAYS:
        ask_again(env, node);
        return;
    case RA_CARRY_MARKS:
        break;
    }
    g_assert_not_reached();
}

void ra_carry_stops(const RaEnv *env)
{
    RaCarryMark mark = RA_CARRY_MARKS;
    g_autofree char *node = ra_carry_mark_find(env, &mark);

    if (node && mark == RA_CARRY_FROM)
        end_arrived(env, mark, node);
    else if (node && mark == RA_CARRY_TO)
        note(env, node, mark, RA_CARRY_STAYS);
}

/* ---- before a start ---- */

static gboolean any_there(MigHost *there, const GPtrArray *paths, gboolean *ret_any)
{
    gboolean found = FALSE;

    *ret_any = FALSE;
    for (guint i = 0; i < paths->len && !*ret_any; i++) {
        if (!mig_host_file_find(there, paths->pdata[i], &found, NULL))
            return FALSE;
        *ret_any = found;
    }
    return TRUE;
}

static void ask(const RaEnv *env, const char *node, MigHost *there, const GPtrArray *paths, RaCarryOther *ret_other)
{
    RaCarryOther other = {0};
    MigLook look = {0};

    if (there == NULL || !mig_host_glance(there, env->vm, &look, MIG_HOST_CALL_MS, NULL))
        return;
    other.has_vm = look.present && look.state != VIR_DOMAIN_SHUTOFF;
    other.arrives = mig_side_of(&look, NULL) == MIG_SIDE_ARRIVING;
    for (guint mark = 0; mark < RA_CARRY_MARKS; mark++) {
        g_autofree char *path = ra_carry_mark_there(env, (RaCarryMark)mark, node, paths->pdata[0]);
        if (!mig_host_file_find(there, path, &other.marks[mark], NULL))
            return;
    }
    other.answers = any_there(there, paths, &other.image);
    if (other.answers)
        *ret_other = other;
}

/* What can't be found out counts as a reboot: so does the missing directory after one. */
static gboolean has_rebooted(const RaEnv *env, MigHost *there)
{
    g_autofree char *path = ra_carry_mark_awake(env);
    gboolean awake = FALSE;

    return !mig_host_file_find(there, path, &awake, NULL) || !awake;
}

static char *unknown_text(const RaEnv *env, RaCarryMark mark, const char *node)
{
    g_autofree char *typed = ha_vm_name_typed(env->vm);

    if (mark == RA_CARRY_FROM)
        return g_strdup_printf(
            "the disk here may be an incomplete copy, and the source host %s is not responding; start that host", node);
    return g_strdup_printf(
        "the disk may have moved to %s; start that host or, if it is lost, run 'hactl storage claim %s'", node, typed);
}

/* Pacemaker keeps only 127 bytes of a reason, and the command must be among them. */
static char *doubt_text(const RaEnv *env, const char *node)
{
    g_autofree char *typed = ha_vm_name_typed(env->vm);

    return g_strdup_printf(
        "the newer image may be here or on %s; run 'hactl storage claim %s' on the right host", node, typed);
}

/* Returns: (transfer full) why it can't start here; NULL: nothing against it. */
static char *act(const RaEnv *env, RaCarryMark mark, const char *node, MigHost *there, const GPtrArray *defined)
{
    g_autoptr(RaCarryFiles) files = record_of(env, mark, node);
    const GPtrArray *paths = files->paths->len ? files->paths : defined;
    RaCarryOther other = {0};

    if (paths->len == 0) /* the disks that it was about are no longer the VM's */
        return NULL;
    ask(env, node, there, paths, &other);
    other.rebooted =
        mark == RA_CARRY_TO && other.answers && files->paths->len && !strstr(node, "://") && has_rebooted(env, there);
    switch (ra_carry_judge(mark, &other)) {
    case RA_CARRY_OURS:
        note(env, node, mark, RA_CARRY_STAYS);
        end_stays(env, node, there);
        return NULL;
    case RA_CARRY_ARRIVED:
        end_arrived(env, mark, node);
        return NULL;
    case RA_CARRY_WORTHLESS: /* with STAYS the source deletes it; else an admin may have chosen, and be wrong */
        if (!other.marks[RA_CARRY_STAYS] && ra_carry_files_discard(env, defined))
            ra_carry_mark_drop(env, mark, node);
        break;
    case RA_CARRY_THEIRS:
        if (mark == RA_CARRY_FROM)
            break;
        note(env, node, mark, RA_CARRY_LEFT);
        g_free(end_left(env, node, there, files));
        break;
    case RA_CARRY_DOUBT:
        return doubt_text(env, node);
    case RA_CARRY_UNKNOWN:
        return unknown_text(env, mark, node);
    }
    return g_strdup_printf("the VM's disk is on %s", node);
}

static char *missing(const GPtrArray *paths)
{
    for (guint i = 0; i < paths->len; i++)
        if (g_access(paths->pdata[i], F_OK) != 0 && errno == ENOENT)
            return g_strdup_printf("disk image %s is not on this host", (const char *)paths->pdata[i]);
    return NULL;
}

static char *elsewhere(const RaEnv *env, const GPtrArray *paths)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *record = NULL;

    return ra_disk_host_read(env, &record, &error) ? ra_disk_host_check(env, record, paths) : g_strdup(error->message);
}

void ra_carry_tidy(const RaEnv *env)
{
    RaCarryMark mark = RA_CARRY_MARKS;
    g_autofree char *node = env->node ? ra_carry_mark_find(env, &mark) : NULL;

    if (node)
        g_free(ra_carry_check(env, NULL));
}

char *ra_carry_check(const RaEnv *env, const char *xml)
{
    g_autoptr(GPtrArray) paths = paths_of(env, xml);
    RaCarryMark mark = RA_CARRY_MARKS;
    g_autofree char *node = env->node ? ra_carry_mark_find(env, &mark) : NULL;
    g_autoptr(MigHost) there = node ? open_node(env, node) : NULL;
    g_autofree char *why = node ? act(env, mark, node, there, paths) : NULL;

    if (why == NULL)
        why = missing(paths);
    if (why == NULL && xml && paths->len)
        why = elsewhere(env, paths);
    return why ? g_strconcat(HA_ROOM_NO_DISK, why, NULL) : NULL;
}
