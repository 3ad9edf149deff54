/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_actions.h"

#include "agent/base/io_xml.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_patient.h"
#include "agent/definition/io_definition_pci.h"
#include "agent/definition/io_definition_store.h"
#include "agent/image/io_lineage.h"
#include "agent/image/io_trail.h"
#include "agent/migrate/mig_error.h"
#include "agent/state/hk_ticket.h"
#include "resource-agents/vm/ra_adopt.h"
#include "resource-agents/migrate/ra_carry.h"
#include "resource-agents/common/ra_checkpoints.h"
#include "resource-agents/common/ra_cause.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/start/ra_disk.h"
#include "resource-agents/common/ra_firmware.h"
#include "resource-agents/start/ra_guard.h"
#include "resource-agents/start/ra_lease.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_lock.h"
#include "resource-agents/start/ra_missing.h"
#include "resource-agents/common/ra_networks.h"
#include "resource-agents/common/ra_off.h"
#include "resource-agents/common/ra_owner.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/start/ra_pool.h"
#include "resource-agents/start/ra_ready.h"
#include "resource-agents/start/ra_room.h"
#include "resource-agents/vm/ra_settle.h"
#include "resource-agents/common/ra_state.h"

#include <string.h>

#define RESERVE_MS 3000
#define DEFINITION_WAIT_MS 10000
#define CREATE_MS 15000 /* kept for the creation itself; at most half of the time */
#define AGAIN_MS 1000  /* the least time in which another attempt makes sense */
#define TRIES 2

/* An arriving VM either runs here soon, or its migration fails and it is gone. */
static gboolean look_when_arrived(const RaEnv *env, MigHost *host, MigLook *look, GError **error)
{
    for (;;) {
        if (!ra_local_look(env, host, look, error))
            return FALSE;
        if (ra_state_judge(look, NULL) != RA_STATE_ARRIVING || !ra_env_wait(env->end_us - RESERVE_MS * 1000))
            return TRUE;
    }
}

static RaExit accept_present(const RaEnv *env, const MigLook *look, const char *uuid)
{
    if (uuid && g_ascii_strcasecmp(uuid, look->uuid) != 0) {
        ra_exit_reason("this host already has a different domain named %s (UUID %s)", env->vm, look->uuid);
        return RA_ERR_GENERIC;
    }
    return RA_OK;
}

/* libvirtd may still be starting, just as this node is, or be restarted between two calls. */
static MigHost *open_and_look(const RaEnv *env, MigLook *look, GError **error)
{
    gint64 until_us = g_get_monotonic_time() + (gint64)ra_env_answer_ms(env) * 1000;

    for (;;) {
        g_autoptr(GError) failure = NULL;
        g_autoptr(MigHost) host = ra_local_open(env, until_us, &failure);

        if (host && look_when_arrived(env, host, look, &failure))
            return g_steal_pointer(&host);
        if (!ra_env_wait(until_us - AGAIN_MS * 1000)) {
            g_propagate_error(error, g_steal_pointer(&failure));
            return NULL;
        }
    }
}

/* Until when anything may be waited for, so that the domain can still be created. */
static gint64 create_by_us(const RaEnv *env)
{
    gint64 now_us = g_get_monotonic_time();

    return MAX(env->end_us - (RESERVE_MS + CREATE_MS) * 1000, now_us + (env->end_us - now_us) / 2);
}

/* The last thing before the domain is created: it may take its time for a member's libvirt that does not answer. */
static RaExit ask_others(const RaEnv *env, const char *uuid, const char *xml)
{
    g_autofree char *why = NULL;

    if (ra_guard(env, uuid, xml, create_by_us(env), &why))
        return RA_OK;
    ra_exit_reason("%s", why);
    return RA_ERR_GENERIC;
}

static gboolean nothing_is_asked(const char *path G_GNUC_UNUSED)
{
    return TRUE;
}

/* A definition whose size can't be read is libvirt's to refuse; so is one of huge pages where they don't suffice: it
 * takes nothing of the memory that ordinary VMs share. */
static RaExit claim_room(const RaEnv *env, MigHost *host, const char *xml, RaRoomClaim **ret_claim)
{
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), nothing_is_asked, NULL);
    g_autofree char *why = needs ? ra_pool_check(env, needs->storage) : NULL;
    if (needs && why == NULL)
        why = ra_carry_check(env, xml);
    if (needs && why == NULL)
        why = ra_disk_check(env, xml);
    guint64 mem_mib = needs && !needs->huge_pages ? needs->mem_mib : 0;
    RaExit code = why ? RA_ERR_INSTALLED : ra_room_claim(env, host, mem_mib, ret_claim, &why);

    if (code != RA_OK)
        ra_exit_reason("%s", why);
    return code;
}

/* hactld ends a child of libvirt's that hangs before it becomes QEMU (io_forked.h): nothing ran, and the next may do
 * better. */
static gboolean never_was(const GError *error)
{
    return g_str_has_suffix(error->message, "prior to exec");
}

static RaExit creation_failed(const GError *error, const char *xml)
{
    g_autofree char *cause = ra_cause_of(error->message);

    if (g_error_matches(error, MIG_ERROR, MIG_ERROR_TIMEOUT))
        ra_exit_reason("the start timed out: %s", cause);
    else
        ra_exit_reason("%s%s", ra_missing_is(error->message, xml) ? HA_ROOM_MISSING : "", cause);
    return RA_ERR_GENERIC;
}

/* The XML for libvirt lacks the record of snapshots, which says what an interrupted deletion has merged. */
static IoLineage *read_images(const RaEnv *env, const char *xml)
{
    g_autofree char *stored = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);

    return io_lineage_read(stored ? stored : xml);
}

/* A void record would count again if its successor's name were reused. */
static void end_trails(const RaEnv *env, const HaLineage *images, const char *uuid)
{
    for (guint i = 0; i < images->disks->len; i++) {
        const HaImage *top = ((const HaLineageDisk *)images->disks->pdata[i])->chain->pdata[0];
        g_autoptr(GError) error = NULL;
        if (top->successor && !io_trail_end(uuid, top->path, &error))
            g_printerr("%s: %s\n", env->vm, error->message);
    }
}

static gboolean ask_libvirt(const RaEnv *env, MigHost *host, const IoLineage *images, const char *xml, GError **error)
{
    g_autofree char *patient = io_definition_patient(xml);
    g_autofree char *owned = ra_owner_start(env, patient ? patient : xml, create_by_us(env), error);

    if (owned == NULL || !ra_firmware_restore(env, xml, error))
        return FALSE;
    g_autofree char *tickets = ra_env_path(env, ST_TICKETS), *whole = io_lineage_spell_out(images, owned);
    hk_ticket_give(tickets, env->vm);
    return mig_host_create(host, whole, ra_env_answer_ms(env), error);
}

/* The locks, the last look at the others, and the creation. The others are asked even if an image is locked: that one
 * of them runs the VM is the better reason. @ret_locked: (transfer full) set if a lock is in the way; no exit reason has
 * been printed then. */
static RaExit try_create(const RaEnv *env, MigHost *host, const char *uuid, const char *xml, char **ret_locked)
{
    for (guint tries = 1;; tries++) {
        g_autofree char *locked = ra_lock_check(xml, create_by_us(env));
        g_autoptr(IoLineage) images = locked ? NULL : read_images(env, xml); /* opening a locked one may block */
        g_autofree char *outdated = images ? ha_lineage_refusal(&images->model, env->vm) : NULL;
        g_autoptr(GError) error = NULL;

        if (ask_others(env, uuid, xml) != RA_OK)
            return RA_ERR_GENERIC;
        if (outdated) {
            ra_exit_reason("%s", outdated);
            return RA_ERR_INSTALLED;
        }
        if (locked == NULL && ask_libvirt(env, host, images, xml, &error)) {
            end_trails(env, &images->model, uuid);
            return RA_OK;
        }
        if (error)
            ra_cause_log(error->message);
        *ret_locked = error ? ra_lock_refusal(error->message) : g_steal_pointer(&locked);
        if (*ret_locked)
            return RA_ERR_INSTALLED;
        if (tries == TRIES || !never_was(error))
            return creation_failed(error, xml);
    }
}

static RaExit create_domain(const RaEnv *env, MigHost *host, const char *uuid, const char *xml)
{
    gint64 until_us = create_by_us(env);
    guint hosts_lost = ra_peers_lost(env);

    for (gboolean first = TRUE;; first = FALSE) {
        g_autofree char *locked = NULL;
        RaExit code = try_create(env, host, uuid, xml, &locked);

        if (locked == NULL)
            return code;
        if (first && ra_lease_end(env, xml)) /* hactld may have learned of the loss after this start began */
            continue;
        if (!ra_lock_wait(env, xml, until_us, hosts_lost)) {
            ra_exit_reason("%s", locked);
            return code;
        }
    }
}

/* Pacemaker leaves such a VM alone, unless somebody hands it back without having asked there. */
static RaExit refuse_away(const RaEnv *env, xmlDoc *cib)
{
    const char *uri = ra_cib_meta_in(cib, env->resource, RA_CIB_AWAY);
    g_autofree char *typed = ha_vm_name_typed(env->vm);

    if (uri == NULL)
        return RA_OK;
    ra_exit_reason("the VM may be running outside the cluster; to check, run 'hactl migrate %s --to-uri \"%s\"'", typed, uri);
    return RA_ERR_INSTALLED;
}

/* libvirt would take the device from this host, whatever it is. */
static RaExit refuse_other_device(const RaEnv *env, const char *xml)
{
    g_autofree char *why = io_definition_pci_refusal(xml, env->sys_root);

    if (why == NULL)
        return RA_OK;
    ra_exit_reason(HA_ROOM_MISSING "%s", why);
    return RA_ERR_INSTALLED;
}

/* By the stored definition: the XML for libvirt lacks the record of snapshots. */
static RaExit refuse_half_reverted(const RaEnv *env)
{
    g_autofree char *stored = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autoptr(HaNeeds) needs = stored ? io_definition_parse(stored, strlen(stored), nothing_is_asked, NULL) : NULL;
    g_autofree char *why = ha_needs_start_refusal(needs);

    if (why == NULL)
        return RA_OK;
    ra_exit_reason("%s", why);
    return RA_ERR_INSTALLED;
}

static RaExit create(const RaEnv *env, MigHost *host)
{
    gint64 now_us = g_get_monotonic_time();
    gint64 until_us = MIN(now_us + DEFINITION_WAIT_MS * 1000, now_us + (env->end_us - now_us) / 2);
    g_autofree char *xml = NULL;
    g_autoptr(MigDomain) domain = NULL;
    g_autoptr(RaRoomClaim) claim = NULL;
    pid_t pid = 0;

    ra_guard_prepare(env);
    g_autoptr(xmlDoc) cib = ra_cib_read_primitive(env->resource, ra_env_patience_ms(env));
    if (ra_adopt_stays_off(env, cib))
        return RA_OK;
    RaExit code = refuse_away(env, cib);
    if (code == RA_OK)
        code = ra_local_definition(env, until_us, &xml, &domain);
    if (code == RA_OK)
        code = refuse_other_device(env, xml);
    if (code == RA_OK)
        code = refuse_half_reverted(env);
    if (code != RA_OK)
        return code;
    g_autofree char *renamed = ra_networks_start(env, xml);
    if (renamed) {
        g_free(xml);
        xml = g_steal_pointer(&renamed);
    }
    ra_firmware_wait(env, xml, until_us);
    RaQemu qemu = ra_env_qemu(env, domain->uuid);
    RaQemuState left = ra_qemu_await(&qemu, until_us, &pid);
    if (left == RA_QEMU_ALIVE || left == RA_QEMU_EXITING) {
        ra_exit_reason("libvirt does not know the VM, but its QEMU process %d is still running", (int)pid);
        return RA_ERR_GENERIC;
    }
    ra_lease_end(env, xml); /* before any look at the images, which a delegation would block */
    code = claim_room(env, host, xml, &claim);
    if (code != RA_OK)
        return code;
    ra_off_end(env); /* what was asked of the guest before is over */
    code = create_domain(env, host, domain->uuid, xml);
    if (code != RA_OK)
        return code;
    ra_checkpoints_restore(env, host);
    ra_ready_wait(env);
    return RA_OK;
}

static RaExit start_from(const RaEnv *env, MigHost *host, const MigLook *look)
{
    g_autofree char *uuid = ra_local_uuid(env);
    g_autoptr(GError) error = NULL;
    const char *note = NULL;

    RaState there = ra_state_judge(look, &note);

    switch (there) {
    case RA_STATE_RUNNING:
    case RA_STATE_SPLIT:
    case RA_STATE_IO_ERROR:
        if (there == RA_STATE_RUNNING && ra_state_is_ours(look, uuid))
            ra_carry_runs(env);
        return accept_present(env, look, uuid);
    case RA_STATE_ARRIVING:
        ra_exit_reason("timed out waiting for the VM's live migration to this host to finish");
        return RA_ERR_GENERIC;
    case RA_STATE_NOT_RUNNING:
        return create(env, host);
    case RA_STATE_PANICKED:
    case RA_STATE_FAILED:
        break;
    }
    if (accept_present(env, look, uuid) != RA_OK)
        return RA_ERR_GENERIC;
    if (!mig_host_destroy(host, env->vm, ra_env_answer_ms(env), &error)) {
        ra_exit_reason("%s, and %s", note, error->message);
        return RA_ERR_GENERIC;
    }
    return create(env, host);
}

RaExit ra_start(const RaEnv *env)
{
    g_autoptr(GError) error = NULL;
    MigLook look = {0};

    if (!ra_settle_is_marked(env) && ra_adopt(env))
        return RA_OK;
    if (env->problem) {
        ra_exit_reason("%s", env->problem);
        return RA_ERR_ARGS;
    }
    if (ra_settle_is_marked(env) && !ra_settle_now(env, env->begin_us + (env->end_us - env->begin_us) / 3)) {
        g_autofree char *held = ra_settle_held(env);
        g_autofree char *reason = held ? ra_settle_reason(held) : NULL;
        if (held) {
            ra_exit_reason("%s", reason);
            return RA_OK; /* it is here */
        }
    }
    g_autoptr(MigHost) host = open_and_look(env, &look, &error);
    if (host == NULL) {
        ra_exit_reason("%s", error->message);
        return RA_ERR_GENERIC;
    }
    return start_from(env, host, &look);
}
