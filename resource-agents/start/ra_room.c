/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_room.h"

#include "agent/core/model/ha_report.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/base/io_pages.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_gate.h"
#include "resource-agents/start/ra_room_rule.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <libxml/tree.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define GATE ".gate" /* held by whoever makes a claim; no VM's id begins with a dot */

struct RaRoomClaim {
    int fd;
    char *path;
};

void ra_room_release(RaRoomClaim *claim)
{
    if (claim == NULL)
        return;
    g_unlink(claim->path);
    close(claim->fd);
    g_free(claim->path);
    g_free(claim);
}

/* ---- what is known of the host ---- */

static guint64 total_bytes(const RaEnv *env)
{
    g_autofree char *path = g_build_filename(env->proc_dir, "meminfo", NULL);
    g_autofree char *text = NULL;

    if (!g_file_get_contents(path, &text, NULL, NULL))
        return 0;
    const char *line = strstr(text, "MemTotal:");
    return line ? g_ascii_strtoull(line + strlen("MemTotal:"), NULL, 10) * 1024 : 0;
}

static guint64 reserve_bytes(const RaEnv *env, guint64 total)
{
    return env->reserve_mib ? env->reserve_mib << 20 : ha_report_reserve_default(total);
}

static RaRoom room_of(const RaEnv *env)
{
    guint64 total = total_bytes(env);
    guint64 reserve = reserve_bytes(env, total);
    g_autofree char *sys = g_build_filename(env->proc_dir, "../sys", NULL);

    reserve += io_pages_free_bytes(sys);
    return (RaRoom){.total_mib = total >> 20, .reserve_mib = MIN(reserve, total) >> 20};
}

static GPtrArray *uses_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ra_room_use_free);
}

static GPtrArray *running(MigHost *host, gint timeout_ms, GError **error)
{
    g_autoptr(GPtrArray) domains = mig_host_domains(host, timeout_ms, error);

    if (domains == NULL)
        return NULL;
    GPtrArray *uses = uses_new();
    for (guint i = 0; i < domains->len; i++) {
        const MigHostDomain *domain = g_ptr_array_index(domains, i);
        g_autofree char *id = ha_vm_name_id(domain->name);
        g_ptr_array_add(uses, ra_room_use_new(id, domain->mem_mib));
    }
    return uses;
}

/* An admin's own word for the node, which hactl's planner takes as well. */
static guint64 permitted_mib(const RaEnv *env, const char *node)
{
    xmlDoc *nodes = node ? ra_cib_read_nodes(ra_env_patience_ms(env)) : NULL;
    guint64 mib = nodes ? ra_cib_node_memory(nodes, node) : 0;

    if (nodes)
        xmlFreeDoc(nodes);
    return mib;
}

/* ---- claims ---- */

/* Behind the gate. Returns: NULL for a claim that nobody holds: it is removed. */
static RaRoomUse *read_claim(const char *dir, const char *id)
{
    char text[32] = "";
    g_autofree char *path = g_build_filename(dir, id, NULL);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    RaRoomUse *use = NULL;

    if (fd < 0)
        return NULL;
    if (flock(fd, LOCK_EX | LOCK_NB) == 0)
        g_unlink(path);
    else if (read(fd, text, sizeof text - 1) > 0)
        use = ra_room_use_new(id, g_ascii_strtoull(text, NULL, 10));
    close(fd);
    return use;
}

static GPtrArray *read_claims(const char *dir)
{
    GPtrArray *claims = uses_new();
    g_autoptr(GDir) entries = g_dir_open(dir, 0, NULL);
    const char *name;

    while (entries && (name = g_dir_read_name(entries))) {
        RaRoomUse *use = *name == '.' ? NULL : read_claim(dir, name);
        if (use)
            g_ptr_array_add(claims, use);
    }
    return claims;
}

static RaRoomClaim *write_claim(const char *path, guint64 mem_mib)
{
    g_autofree char *text = g_strdup_printf("%" G_GUINT64_FORMAT "\n", mem_mib);
    int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);

    if (fd < 0)
        return NULL;
    if (flock(fd, LOCK_EX | LOCK_NB) < 0 || write(fd, text, strlen(text)) != (gssize)strlen(text)) {
        close(fd);
        return NULL;
    }
    RaRoomClaim *claim = g_new0(RaRoomClaim, 1);
    claim->fd = fd;
    claim->path = g_strdup(path);
    return claim;
}

/* Returns: (transfer full) RaRoomUse*, the claims made before ours; NULL when none can be made here. */
static GPtrArray *claim_behind_the_gate(const RaEnv *env, guint64 needed_mib, RaRoomClaim **ret_claim)
{
    g_autofree char *path = ra_env_file(env, ST_STARTS);
    g_autofree char *dir = g_path_get_dirname(path);

    gint64 until_us = g_get_monotonic_time() + (gint64)ra_env_patience_ms(env) * 1000;
    int gate = ra_gate_enter(dir, GATE, MIN(until_us, env->end_us), NULL);
    if (gate < 0)
        return NULL;
    GPtrArray *before = read_claims(dir);
    *ret_claim = write_claim(path, needed_mib);
    close(gate);
    return before;
}

/* Claims are read before libvirt is asked: a start that ends in between is seen by both, and counts once. */
RaExit ra_room_claim(const RaEnv *env, MigHost *host, guint64 needed_mib, RaRoomClaim **ret_claim, char **ret_why)
{
    RaRoom room = room_of(env);
    g_autoptr(GError) error = NULL;
    g_autoptr(RaRoomClaim) claim = NULL;
    g_autofree char *id = ha_vm_name_id(env->vm);

    *ret_claim = NULL;
    if (room.total_mib == 0 || needed_mib == 0)
        return RA_OK;
    g_autoptr(GPtrArray) starting = claim_behind_the_gate(env, needed_mib, &claim);
    if (starting == NULL)
        starting = uses_new();
    g_autoptr(GPtrArray) uses = running(host, ra_env_answer_ms(env), &error);
    if (uses == NULL) {
        *ret_why = g_strdup_printf("cannot determine the memory use of the other VMs on this host: %s", error->message);
        return RA_ERR_GENERIC;
    }
    ra_room_count(&room, id, uses, starting);
    room.permitted_mib = permitted_mib(env, env->node);
    if (!ra_room_fits(&room, needed_mib)) {
        *ret_why = ra_room_reason(&room, needed_mib);
        return RA_ERR_INSTALLED;
    }
    *ret_claim = g_steal_pointer(&claim);
    return RA_OK;
}

/* ---- on the target of a migration ---- */

static GPtrArray *running_at(const char *uri, guint64 *ret_total_bytes, GError **error)
{
    g_autoptr(MigHost) host = mig_host_open(uri, MIG_HOST_CALL_MS, error);

    if (host == NULL || (ret_total_bytes && !mig_host_memory(host, ret_total_bytes, MIG_HOST_CALL_MS, error)))
        return NULL;
    return running(host, MIG_HOST_CALL_MS, error);
}

char *ra_room_on_target(const RaEnv *env, const char *node)
{
    g_autofree char *uri = ra_env_target_uri(env, node), *id = ha_vm_name_id(env->vm);
    g_autoptr(GError) error = NULL;
    guint64 total = 0;
    g_autoptr(GPtrArray) here = running_at(env->libvirt_uri, NULL, &error), none = uses_new();
    g_autoptr(GPtrArray) there = here ? running_at(uri, &total, &error) : NULL;

    if (there == NULL) {
        g_printerr("%s: cannot check the free memory of %s: %s\n", env->vm, node, error->message);
        return NULL;
    }
    RaRoom room = {.total_mib = total >> 20, .reserve_mib = reserve_bytes(env, total) >> 20};
    room.permitted_mib = permitted_mib(env, node);
    ra_room_count(&room, id, there, none);
    for (guint i = 0; i < here->len; i++) {
        const RaRoomUse *use = here->pdata[i];
        if (g_str_equal(use->vm, id) && !ra_room_fits(&room, use->mem_mib))
            return ra_room_reason(&room, use->mem_mib);
    }
    return NULL;
}
