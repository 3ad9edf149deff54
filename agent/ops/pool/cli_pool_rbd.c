/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A pool in an existing Ceph. `pool add` stores the access (cli_rbd_access.h) on its own host, and every other host
 * fetches it from one that has it: the asking host sends a new public key, and gets the access encrypted with that. A
 * host that joins later does the same.
 */
#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_pool_all.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/pool/cli_pool_kind.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/probe/io_rados.h"
#include "agent/setup/su_seal.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define FETCH_S 30U
#define REFUSE(error, ...) (g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, __VA_ARGS__), FALSE)

static gboolean titled(gboolean ok, const CliPoolStep *step, GError **error)
{
    if (!ok)
        g_prefix_error(error, "%s: ", step->title);
    return ok;
}

/* ---- Ceph ---- */

static gboolean visit(const IoRadosVisit *wish, IoRadosFound *ret_found, GError **error)
{
    g_autoptr(GError) why = NULL;
    if (!io_rados_visit(wish, ret_found, &why))
        return REFUSE(error, "%s", why->message);
    return !wish->asks_blocklist || ret_found->may_blocklist ||
           REFUSE(error,
               "client.%s may not blocklist a failed host, so VMs could not write after a failover; as a Ceph admin, "
               "run "
               "'ceph auth caps client.%s mon \"profile rbd\" osd \"profile rbd pool=%s\"'",
               wish->rbd->user, wish->rbd->user, wish->rbd->pool);
}

/* With what this host has stored. */
static gboolean use_marker(const HaPoolSpec *pool, IoRadosAct act, IoRadosFound *ret_found, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(IoRbd) rbd = io_rbd_of_path(pool->path, &why);
    return rbd ? visit(&(IoRadosVisit){rbd, act}, ret_found, error) : REFUSE(error, "%s", why->message);
}

/* With an access that is not stored yet. @id: of the marker. */
static gboolean try_access(const CliRbdAccess *access, const HaPoolSpec *pool, const char *id, IoRadosAct act,
    IoRadosFound *ret_found, GError **error)
{
    g_autofree char *text = cli_rbd_access_conf(access, pool), *conf = NULL;
    int fd = g_file_open_tmp("hactl-ceph-XXXXXX.conf", &conf, error);
    if (fd < 0)
        return FALSE;
    close(fd);
    const IoRbd rbd = {.conf = conf, .user = access->user, .pool = pool->source, .name = pool->name, .id = (char *)id};
    gboolean ok = g_file_set_contents(conf, text, -1, error) &&
                  visit(&(IoRadosVisit){&rbd, act, TRUE, access->key}, ret_found, error);
    g_unlink(conf);
    return ok;
}

/* ---- from host to host ---- */

static char *digest_of(const CliRbdAccess *access)
{
    g_autofree char *text = access ? cli_rbd_access_format(access) : NULL;
    return text ? g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1) : NULL;
}

/* Input: the pool's line, and a public key. Output: the sealed access. */
gboolean cli_task_rbd_access(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    g_autoptr(CliRbdAccess) access = pool ? cli_rbd_access_stored(pool) : NULL;
    const char *public_key = strchr(input, '\n');
    if (!access || !public_key)
        return pool && REFUSE(error, "this host does not have the key of pool %s", pool->name);
    g_autofree char *text = cli_rbd_access_format(access), *sealed = su_seal(public_key + 1, text, error);
    if (sealed)
        g_string_append(output, sealed);
    return sealed != NULL;
}

/* @nodes: NULL-terminated; the first that has it answers. */
static gboolean fetch(const HaPoolSpec *pool, const char *const *nodes, GError **error)
{
    g_autofree char *private_key = NULL, *public_key = NULL, *sealed = NULL, *line = ha_pool_spec_line(pool);
    g_autoptr(GError) why = NULL;
    if (!su_seal_key_new(SU_SEAL_BITS, &private_key, &public_key, error))
        return FALSE;
    g_autofree char *input = g_strjoin("\n", line, public_key, NULL);
    for (; *nodes && !sealed; nodes++) {
        g_clear_error(&why);
        cli_remote_run("last asked", *nodes, "rbd-access", input, FETCH_S, &sealed, &why);
    }
    if (!sealed)
        return REFUSE(error,
            "no host has passed on the Ceph key (%s); run 'hactl pool add %s --rbd %s --conf FILE --keyring FILE'",
            why ? g_strdelimit(why->message, ";", ',') : "none was asked", pool->name, pool->source);
    g_autofree char *text = su_seal_open(private_key, sealed, error);
    g_autoptr(CliRbdAccess) access = text ? cli_rbd_access_parse(text, error) : NULL;
    return access && cli_rbd_access_store(access, pool, error);
}

/* ---- on one host ---- */

static gboolean inspect(const HaPoolSpec *pool, GError **error)
{
    g_autofree char *tool = g_find_program_in_path("rbd");
    return tool || REFUSE(error, "Ceph's tool rbd is not installed; run 'apt install ceph-common qemu-block-extra'");
}

static gboolean set_up(const HaPoolSpec *pool, GError **error)
{
    g_autoptr(CliRbdAccess) stored = cli_rbd_access_stored(pool);
    if (stored)
        return TRUE;
    g_autoptr(WireResult) result = cli_client_view("fetching the Ceph key", error);
    g_autoptr(GStrvBuilder) members = g_strv_builder_new();
    for (gsize i = 0; result && i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        if (node->runs_tasks && !g_str_equal(node->node, result->view->self))
            g_strv_builder_add(members, node->node);
    }
    g_auto(GStrv) nodes = g_strv_builder_end(members);
    return result && fetch(pool, (const char *const *)nodes, error);
}

static gboolean has_marker(const HaPoolSpec *pool, const IoRadosFound *found, GError **error)
{
    return !found->missing || REFUSE(error,
                                  "the Ceph pool %s lacks the marker of pool %s, so it may be that of another Ceph; if "
                                  "it does hold the VMs' "
                                  "disks, run 'hactl pool add %s --rbd %s --force'",
                                  pool->source, pool->name, pool->name, pool->source);
}

static gboolean verify(const HaPoolSpec *pool, GError **error)
{
    IoRadosFound found = {0};
    return inspect(pool, error) && use_marker(pool, IO_RADOS_READ, &found, error) && has_marker(pool, &found, error);
}

static gboolean tear_down(const HaPoolSpec *pool, GError **error)
{
    return cli_rbd_access_delete(pool->name, error);
}

static gboolean has_driver(GError **error)
{
    const char *const argv[] = {"qemu-img", "create", "-f", "rbd", "-o", "help", NULL};
    g_autofree char *out = io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL);
    return out || REFUSE(error, "QEMU has no RBD driver; run 'apt install qemu-block-extra'");
}

/* Input: the pool's line, the admin's host, and the digest of the access there. */
gboolean cli_task_rbd_test(const char *input, GString *output, GError **error)
{
    g_auto(GStrv) lines = g_strsplit(input, "\n", 3);
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    g_autoptr(CliRbdAccess) stored = pool ? cli_rbd_access_stored(pool) : NULL;
    g_autofree char *digest = digest_of(stored);
    IoRadosFound found = {0};
    if (!pool || g_strv_length(lines) != 3)
        return pool && REFUSE(error, "the request is incomplete; use the same version of hactl on all hosts");
    return (g_strcmp0(digest, lines[2]) == 0 || fetch(pool, (const char *const[]){lines[1], NULL}, error)) &&
           has_driver(error) && verify(pool, error) && use_marker(pool, IO_RADOS_WRITE, &found, error);
}

/* ---- in the admin's hactl ---- */

static gboolean read_access(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(CliRbdAccess) present = pool->id ? cli_rbd_access_stored(pool) : NULL;
    CliRbdAccess *access = cli_rbd_access_read(step->ceph->conf, step->ceph->keyring, present, error);
    step->ceph->access = access;
    return access && (!present || g_str_equal(present->user, access->user) ||
                         REFUSE(error,
                             "the disks of the pool log in as client.%s, but the keyring is that of client.%s; use a "
                             "keyring of client.%s",
                             present->user, access->user, present->user));
}

/* One image must not have two names. */
static gboolean is_no_other_pool(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(GPtrArray) pools = cli_pool_all(step->view);
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *other = pools->pdata[i];
        IoRadosFound found = {0};
        if (other->kind != HA_POOL_KIND_RBD || !g_str_equal(other->source, pool->source) ||
            g_str_equal(other->name, pool->name))
            continue;
        if (!try_access(step->ceph->access, pool, other->id, IO_RADOS_READ, &found, error))
            return FALSE;
        if (!found.missing)
            return REFUSE(error, "the Ceph pool %s is already the pool %s; use that pool", pool->source, other->name);
    }
    return TRUE;
}

static gboolean prepare(HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    IoRadosFound found = {0};
    g_free(pool->path); /* an exported manifest has none */
    pool->path = ha_pool_spec_key(pool);
    return titled(read_access(pool, step, error) &&
                      try_access(step->ceph->access, pool, "none", IO_RADOS_READ, &found, error) &&
                      is_no_other_pool(pool, step, error),
        step, error);
}

static gboolean check_again(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    IoRadosFound found = {0};
    return titled(read_access(pool, step, error) &&
                      try_access(step->ceph->access, pool, pool->id, IO_RADOS_READ, &found, error) &&
                      (step->ceph->force || has_marker(pool, &found, error)) && is_no_other_pool(pool, step, error),
        step, error);
}

/* The write comes first, so that a key that cannot write replaces none that can. */
static gboolean take_access(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    IoRadosFound found = {0};
    return titled(try_access(step->ceph->access, pool, pool->id, IO_RADOS_WRITE, &found, error) &&
                      cli_rbd_access_store(step->ceph->access, pool, error),
        step, error);
}

static gboolean undo(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    IoRadosFound found = {0};
    return titled(try_access(step->ceph->access, pool, pool->id, IO_RADOS_READ, &found, error) &&
                      (found.missing || try_access(step->ceph->access, pool, pool->id, IO_RADOS_REMOVE, &found, error)),
        step, error);
}

static gboolean prove(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autofree char *line = ha_pool_spec_line(pool), *digest = digest_of(step->ceph->access);
    g_autofree char *input = g_strjoin("\n", line, step->view->self, digest, NULL);
    for (gsize i = 0; i < step->view->n_nodes; i++)
        if (!cli_remote_run(step->title, step->view->nodes[i]->node, "rbd-test", input, CLI_POOL_STEP_S, NULL, error))
            return FALSE;
    return TRUE;
}

const CliPoolKind cli_pool_kind_rbd = {
    .prepare = prepare,
    .check_again = check_again,
    .take_credentials = take_access,
    .prove = prove,
    .undo = undo,
    .inspect = inspect,
    .set_up = set_up,
    .verify = verify,
    .tear_down = tear_down,
};
