/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_cpu_common.h"

#include "agent/io/libvirt/io_cpu.h"
#include "agent/io/libvirt/io_libvirt_sample.h"

#include <libvirt/virterror.h>
#include <stdlib.h>
#include <string.h>

/* Returns: (transfer full) char*, a <cpu> each; NULL when they can't be compared. @ret_arch, @ret_virt: (transfer
 * full).
 */
static GPtrArray *questions_of(const GPtrArray *texts, char **ret_arch, char **ret_virt, GError **error)
{
    g_autoptr(GPtrArray) questions = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *first_arch = NULL, *first_virt = NULL;
    for (guint i = 0; i < texts->len; i++) {
        g_autofree char *arch = NULL, *virt = NULL;
        char *xml = NULL;
        if (!io_cpu_question(texts->pdata[i], &arch, &virt, &xml)) {
            g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "invalid CPU description \"%.64s\"",
                (const char *)texts->pdata[i]);
            return NULL;
        }
        g_ptr_array_add(questions, xml);
        if (i > 0 && (strcmp(arch, first_arch) != 0 || strcmp(virt, first_virt) != 0)) {
            g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                "some hosts run VMs with %s on %s, and others with %s on %s: VMs cannot migrate live between them",
                first_virt, first_arch, virt, arch);
            return NULL;
        }
        if (i == 0) {
            first_arch = g_steal_pointer(&arch);
            first_virt = g_steal_pointer(&virt);
        }
    }
    *ret_arch = g_steal_pointer(&first_arch);
    *ret_virt = g_steal_pointer(&first_virt);
    return g_steal_pointer(&questions);
}

/* ---- a libvirt that is older than others ---- */

char *io_cpu_blamed(const char *text)
{
    const virError *last = virGetLastError();
    gboolean amiss = last && last->domain == VIR_FROM_CPU && last->code == VIR_ERR_INTERNAL_ERROR && last->message;
    return amiss ? io_cpu_unknown(text, last->message) : NULL;
}

/* The feature goes, or the host whose model it is. Returns: FALSE: it failed for something else. */
static gboolean leave_out_unknown(GPtrArray *texts, gboolean *counts)
{
    gboolean found = FALSE;
    for (guint i = 0; i < texts->len; i++) {
        g_autofree char *name = counts[i] ? io_cpu_blamed(texts->pdata[i]) : NULL;
        char *less = name ? io_cpu_without(texts->pdata[i], name) : NULL;
        if (!name)
            continue;
        found = TRUE;
        counts[i] = less != NULL;
        if (less) {
            g_free(texts->pdata[i]);
            texts->pdata[i] = less;
        }
    }
    return found;
}

static char *ask(virConnectPtr conn, const GPtrArray *texts, const gboolean *counts, GError **error)
{
    g_autofree char *arch = NULL, *virt = NULL;
    g_autoptr(GPtrArray) all = questions_of(texts, &arch, &virt, error), some = g_ptr_array_new();
    if (!all)
        return NULL;
    for (guint i = 0; i < all->len; i++)
        if (counts[i])
            g_ptr_array_add(some, all->pdata[i]);
    char *xml = some->len ? virConnectBaselineHypervisorCPU(conn, NULL, arch, NULL, virt, (const char **)some->pdata,
                                some->len, VIR_CONNECT_BASELINE_CPU_MIGRATABLE)
                          : NULL;
    char *common = g_strdup(xml);
    if (!xml)
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "libvirt cannot find a CPU model that all hosts support: %s",
            some->len ? io_libvirt_why() : "it does not know any of the hosts' CPU models");
    free(xml);
    return common;
}

char *io_cpu_common(const char *uri, const GPtrArray *texts, gboolean *counts, GError **error)
{
    g_autofree char *reason = NULL;
    g_autoptr(GPtrArray) known = g_ptr_array_new_with_free_func(g_free);
    virConnectPtr conn = io_libvirt_open(uri, &reason);
    if (!conn) {
        g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return NULL;
    }
    for (guint i = 0; i < texts->len; i++) {
        g_ptr_array_add(known, g_strdup(texts->pdata[i]));
        counts[i] = TRUE;
    }
    for (;;) {
        g_autoptr(GError) why = NULL;
        char *common = ask(conn, known, counts, &why);
        if (common || !g_error_matches(why, G_IO_ERROR, G_IO_ERROR_FAILED) || !leave_out_unknown(known, counts)) {
            if (!common)
                g_propagate_error(error, g_steal_pointer(&why));
            virConnectClose(conn);
            return common;
        }
    }
}
