/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/collect/chk_collect_path.h"

#include <string.h>

#include "agent/state/hk_routes.h"
#include "agent/base/io_run.h"
#include "agent/setup/su_host.h"

#define PING_MS 8000u

typedef struct {
    char *name; /* "node2, 10.0.0.2" */
    guint mtu;
    IoRun *small, *large;
} Path;

static void path_free(Path *path)
{
    io_run_free(path->small);
    io_run_free(path->large);
    g_free(path->name);
    g_free(path);
}

/* @bytes: of the whole packet, which nobody on the way may divide. */
static IoRun *ping(const char *address, guint bytes)
{
    guint headers = strchr(address, ':') ? 48 : 28;
    g_autofree char *size = g_strdup_printf("%u", bytes - headers);
    const char *const argv[] = {
        "ping", "-q", "-n", "-c", "3", "-i", "0.2", "-w", "4", "-M", "do", "-s", size, address, NULL};
    return io_run_start(argv, NULL, PING_MS);
}

/* Of this host's card on the same link. Returns: 0: not known. */
static guint mtu_of_link(const SuMember *self, guint link)
{
    g_auto(GStrv) own = g_strsplit(self->addresses, ",", -1);
    guint mtu = 0;
    return link < g_strv_length(own) && su_host_is_own_address(own[link], NULL, &mtu, NULL) ? mtu : 0;
}

static void add(const char *node, const char *address, guint mtu, GPtrArray *paths)
{
    if (mtu < 576) /* what every network passes */
        return;
    Path *path = g_new0(Path, 1);
    path->name = g_strdup_printf("%s, %s", node, address);
    path->mtu = mtu;
    path->small = ping(address, 128);
    path->large = ping(address, mtu);
    g_ptr_array_add(paths, path);
}

static void begin(const SuMember *self, const SuMember *other, GPtrArray *paths)
{
    g_auto(GStrv) addresses = g_strsplit(other->addresses, ",", -1);
    for (guint link = 0; addresses[link]; link++)
        add(other->name, addresses[link], mtu_of_link(self, link), paths);
}

/* The network for moves, where it is another one: large packets are what it is there for. */
static void begin_moves(const char *routes, const SuMember *self, const SuMember *other, GPtrArray *paths)
{
    g_autofree char *own = hk_routes_find(routes, self->name), *address = hk_routes_find(routes, other->name);
    g_auto(GStrv) known = g_strsplit(other->addresses, ",", -1);
    guint mtu = 0;
    if (own && address && !g_strv_contains((const char *const *)known, address) &&
        su_host_is_own_address(own, NULL, &mtu, NULL))
        add(other->name, address, mtu, paths);
}

void chk_collect_path(const SuMembers *written, ChkFacts *facts)
{
    const SuMember *self = su_members_find(written, facts->node);
    g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func((GDestroyNotify)path_free);
    g_autofree char *routes = st_file_read(ST_ROUTES);
    for (guint i = 0; self && i < written->nodes->len; i++) {
        const SuMember *other = written->nodes->pdata[i];
        if (other == self)
            continue;
        begin(self, other, paths);
        begin_moves(routes, self, other, paths);
    }
    for (guint i = 0; i < paths->len; i++) {
        Path *path = paths->pdata[i];
        io_run_wait(path->small);
        io_run_wait(path->large);
        g_autofree char *mtu = g_strdup_printf("%u", path->mtu);
        if (!path->small->error && path->large->outcome == IO_TOOL_EXITED)
            chk_probe_put(facts->paths, path->name, path->large->error ? CHK_BAD : CHK_GOOD, mtu);
    }
}
