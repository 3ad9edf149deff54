/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_rate.h"

#include "agent/state/st_file.h"
#include "resource-agents/common/ra_gate.h"
#include "resource-agents/migrate/ra_rate_rule.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define GATE ".lock"
#define GATE_MS 100 /* an agent that was stopped inside it must not stop the others */

static int enter(const RaRate *rate)
{
    return ra_gate_enter(rate->dir, GATE, g_get_monotonic_time() + GATE_MS * (gint64)1000, NULL);
}

static void leave(int gate)
{
    if (gate >= 0)
        close(gate);
}

static void withdraw(RaRate *rate)
{
    g_autofree char *path = g_build_filename(rate->dir, rate->name, NULL);

    g_unlink(path);
    leave(rate->fd);
    g_clear_pointer(&rate->name, g_free);
}

static void publish(RaRate *rate, const RaRateClaim *claim)
{
    if (rate->fd >= 0 && pwrite(rate->fd, claim, sizeof *claim, 0) == sizeof *claim)
        return;
    g_printerr("cannot write to %s: %s; together, concurrent migrations may exceed the host's bandwidth limit\n",
        rate->dir, g_strerror(errno));
    withdraw(rate);
}

void ra_rate_begin(RaRate *rate, const char *run_dir, guint64 own_mibps, guint64 host_mibps)
{
    *rate = (RaRate){.own_mibps = own_mibps, .host_mibps = host_mibps};
    if (host_mibps == 0)
        return;
    rate->dir = st_file_below(run_dir, ST_RATES);
    rate->name = g_uuid_string_random();
    int gate = enter(rate);
    rate->fd = ra_gate_enter(rate->dir, rate->name, 0, NULL);
    publish(rate, &(RaRateClaim){0});
    leave(gate);
}

void ra_rate_clear(RaRate *rate)
{
    if (rate->name)
        withdraw(rate);
    g_clear_pointer(&rate->dir, g_free);
}

/* Returns: FALSE: its agent has gone. */
static gboolean read_claim(const char *dir, const char *name, RaRateClaim *ret_claim)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    gboolean held = FALSE;

    leave(ra_gate_try(path, &held));
    if (!held) {
        g_unlink(path);
        return FALSE;
    }
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    gboolean known = fd >= 0 && read(fd, ret_claim, sizeof *ret_claim) == sizeof *ret_claim;

    leave(fd);
    return known;
}

/* Returns: (transfer full) RaRateClaim, by name, with @own at @ret_self. */
static GArray *read_claims(const RaRate *rate, const RaRateClaim *own, guint *ret_self)
{
    GArray *claims = g_array_new(FALSE, FALSE, sizeof(RaRateClaim));
    g_autoptr(GDir) dir = g_dir_open(rate->dir, 0, NULL);
    GSList *names = NULL;

    for (const char *name; dir && (name = g_dir_read_name(dir));)
        if (strcmp(name, GATE) != 0 && strcmp(name, rate->name) != 0)
            names = g_slist_insert_sorted(names, g_strdup(name), (GCompareFunc)strcmp);
    *ret_self = 0;
    for (const GSList *name = names; name; name = name->next) {
        RaRateClaim claim;

        if (!read_claim(rate->dir, name->data, &claim))
            continue;
        g_array_append_val(claims, claim);
        *ret_self += strcmp(name->data, rate->name) < 0;
    }
    g_slist_free_full(names, g_free);
    return g_array_insert_vals(claims, *ret_self, own, 1);
}

static guint64 share_of(RaRate *rate, RaRateClaim *claims, guint n, guint self, gint64 now_us)
{
    if (rate->with_disks && rate->disks_mibps == 0) { /* an even share, whatever the others need at this moment */
        rate->disks_mibps = CLAMP(rate->host_mibps / n, 1, claims[self].most);
        claims[self].wants = rate->disks_mibps;
        return rate->disks_mibps;
    }
    guint64 due = ra_rate_rule_due(claims, n, self, rate->host_mibps);
    guint64 unheld = ra_rate_rule_free(claims, n, self, rate->host_mibps);

    if (unheld >= due)
        rate->short_since_us = 0;
    else if (rate->short_since_us == 0)
        rate->short_since_us = now_us;
    return unheld < due && now_us - rate->short_since_us < RA_RATE_PATIENCE_MS * (gint64)1000 ? unheld : due;
}

guint64 ra_rate_alone(const RaRate *rate)
{
    guint64 lower = MIN(rate->own_mibps, rate->host_mibps);

    return lower ? lower : MAX(rate->own_mibps, rate->host_mibps);
}

guint64 ra_rate_take(RaRate *rate, const MigNeed *need, gint64 now_us)
{
    guint64 most = rate->own_mibps ? rate->own_mibps : G_MAXUINT64;
    RaRateClaim own = {
        MAX(need->wants_mibps, rate->disks_mibps), need->no_more ? MIN(need->wants_mibps, most) : most, 0};
    guint self = 0;

    if (rate->name == NULL)
        return ra_rate_alone(rate);
    int gate = enter(rate);
    g_autoptr(GArray) claims = read_claims(rate, &own, &self);
    RaRateClaim *all = &g_array_index(claims, RaRateClaim, 0);
    guint64 share = share_of(rate, all, claims->len, self, now_us);

    all[self].holds = MAX(share, need->has_mibps);
    publish(rate, &all[self]);
    leave(gate);
    return share;
}

guint64 ra_rate_speed(gpointer rate, const MigNeed *need)
{
    return ra_rate_take(rate, need, g_get_monotonic_time());
}
