/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_cpu.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_view.h"
#include "agent/core/model/ha_versions.h"
#include "agent/io/libvirt/io_cpu_common.h"
#include "agent/io/libvirt/io_libvirt.h"

#include <string.h>
#include <unistd.h>

void cli_cpu_free(CliCpu *cpu)
{
    g_free(cpu->xml);
    g_free(cpu->arch);
    g_free(cpu->virt);
    g_free(cpu->older);
    g_ptr_array_unref(cpu->nodes);
    g_ptr_array_unref(cpu->silent);
    g_free(cpu);
}

static const char *uri(void)
{
    const char *set = g_getenv(IO_LIBVIRT_URI_ENV);
    return set && *set ? set : IO_LIBVIRT_URI;
}

static guint32 libvirt_of(const Hactl__ViewNode *node)
{
    return node->report && node->report->hypervisor ? ha_versions_parse(node->report->hypervisor).libvirt : 0;
}

/* Returns: (transfer full) the host with the oldest libvirt; NULL: none has an older one than this host. */
static char *find_older(const Hactl__View *view)
{
    const Hactl__ViewNode *own = cli_view_node(view, view->self), *oldest = own;
    for (gsize i = 0; own && i < view->n_nodes; i++)
        if (libvirt_of(view->nodes[i]) && libvirt_of(view->nodes[i]) < libvirt_of(oldest))
            oldest = view->nodes[i];
    return oldest != own ? g_strdup(oldest->node) : NULL;
}

/* The names of the hosts that did not count in a line, then the XML. */
char *cli_cpu_format(const CliCpu *cpu)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < cpu->silent->len; i++)
        g_string_append_printf(text, "%s ", (const char *)cpu->silent->pdata[i]);
    g_string_append_printf(text, "\n%s", cpu->xml);
    return g_string_free(text, FALSE);
}

static char *ask_hactld(const GPtrArray *nodes, gboolean *counts, const char *what, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_BASELINE;
    g_autoptr(WireResult) result = cli_client_call(&call, what, CLI_REQUEST_TIMEOUT_MS, error);
    if (!result)
        return NULL;
    const ProtobufCBinaryData *told = result->definition ? &result->definition->xml : NULL;
    g_autofree char *text = told ? g_strndup((const char *)told->data, told->len) : g_strdup("");
    char *xml = strchr(text, '\n');
    if (!xml) {
        cli_client_set_mismatch(what, error);
        return NULL;
    }
    *xml++ = '\0';
    g_auto(GStrv) silent = g_strsplit(text, " ", -1);
    for (guint i = 0; i < nodes->len; i++)
        counts[i] = !g_strv_contains((const char *const *)silent, nodes->pdata[i]);
    return g_strdup(xml);
}

static char *ask_libvirt(const GPtrArray *texts, gboolean *counts, const char *what, GError **error)
{
    g_autoptr(GError) why = NULL;
    char *xml = io_cpu_common(uri(), texts, counts, &why);
    if (!xml)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s; run 'virsh domcapabilities' on each host to see which CPU models it supports", what, why->message);
    return xml;
}

CliCpu *cli_cpu_common(const char *what, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(what, error);
    if (!result)
        return NULL;
    g_autoptr(CliCpu) cpu = g_new0(CliCpu, 1);
    g_autoptr(GPtrArray) texts = g_ptr_array_new();
    cpu->nodes = g_ptr_array_new_with_free_func(g_free);
    cpu->silent = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < result->view->n_nodes; i++) {
        const Hactl__ViewNode *node = result->view->nodes[i];
        char *text = node->report ? node->report->own_cpu : NULL;
        g_ptr_array_add(text ? cpu->nodes : cpu->silent, g_strdup(node->node));
        if (text)
            g_ptr_array_add(texts, text);
    }
    if (!texts->len) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: no host has reported which CPU model it can provide to VMs; run 'virsh domcapabilities' on the hosts "
            "to check libvirt",
            what);
        return NULL;
    }
    g_auto(GStrv) words = g_strsplit(texts->pdata[0], " ", 3);
    g_autofree gboolean *counts = g_new(gboolean, texts->len);
    gboolean may_ask = geteuid() == 0 || g_getenv(IO_LIBVIRT_URI_ENV);
    cpu->xml = may_ask ? ask_libvirt(texts, counts, what, error) : ask_hactld(cpu->nodes, counts, what, error);
    if (!cpu->xml)
        return NULL;
    for (guint i = texts->len; i-- > 0;)
        if (!counts[i])
            g_ptr_array_add(cpu->silent, g_ptr_array_steal_index(cpu->nodes, i));
    cpu->older = find_older(result->view);
    cpu->arch = g_strdup(words[0]);
    cpu->virt = g_strdup(words[1]);
    return g_steal_pointer(&cpu);
}

void cli_cpu_warn(const CliCpu *cpu, const char *what)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < cpu->silent->len; i++)
        g_string_append_printf(
            text, "%s%s", i ? ", " : "the CPU model may not work on ", (const char *)cpu->silent->pdata[i]);
    g_string_append(text, ", whose CPU was not taken into account (hactld has not reported it, or only a newer libvirt "
                          "recognizes it); run this command again when that is fixed");
    if (cpu->silent->len)
        cli_error_warn(what, text->str);
    if (!cpu->older)
        return;
    g_autofree char *older = g_strdup_printf("%s has an older libvirt, which may not recognize all features of this "
                                             "CPU model; run this command on that host",
        cpu->older);
    cli_error_warn(what, older);
}

GBytes *cli_cpu_put(GBytes *xml, const char *wish, const char *what, GError **error)
{
    if (strcmp(wish, "cluster") != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: invalid value \"%s\" for --cpu; use --cpu=cluster, or set any other CPU model with 'hactl vm edit VM'",
            what, wish);
        return NULL;
    }
    g_autoptr(CliCpu) cpu = cli_cpu_common(what, error);
    if (!cpu)
        return NULL;
    GBytes *changed = cli_domain_set_cpu(xml, cpu->xml, cpu->virt, error);
    if (changed)
        cli_cpu_warn(cpu, what);
    else
        g_prefix_error(error, "%s: ", what);
    return changed;
}

gboolean cli_cpu_change(const char *vm, const char *wish, const char *what, GError **error)
{
    g_autofree char *hash = NULL;
    g_autoptr(GBytes) old = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, what, &hash, error);
    g_autoptr(GBytes) new = old ? cli_cpu_put(old, wish, what, error) : NULL;
    return new &&cli_definition_change(vm, hash, new, TRUE, what, error); /* its disks are as they were */
}
