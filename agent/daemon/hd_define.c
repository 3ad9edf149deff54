/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_define.h"

#include <gio/gio.h>
#include <string.h>

#include "agent/daemon/hd_autostart.h"
#include "agent/daemon/hd_definitions.h"
#include "agent/daemon/hd_images.h"
#include "agent/daemon/hd_pools.h"
#include "agent/definition/io_definition_pci.h"
#include "agent/image/io_local_images.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/mount/io_mount.h"

/* A request that waits for libvirt's word, the definition that it has, or what it says of one; then for that of the
 * disks' own headers. */
typedef struct {
    HdDaemon *daemon;
    guint64 pending_id;
    HaRequest *request;
    GBytes *xml;    /* nullable: to be checked */
    gboolean taken; /* the domain is this host's libvirt's */
} AskLibvirt;

static AskLibvirt *ask_libvirt_new(HdDaemon *daemon, IoControlClient *client, HaRequest *request, GBytes *xml)
{
    AskLibvirt *ask = g_new0(AskLibvirt, 1);
    ask->pending_id = hd_wait(daemon, client, hd_new_id())->id;
    ask->daemon = daemon;
    ask->request = request;
    ask->xml = xml;
    return ask;
}

static void ask_libvirt_free(AskLibvirt *ask)
{
    ha_request_free(ask->request);
    g_clear_pointer(&ask->xml, g_bytes_unref);
    g_free(ask);
}

static gpointer copy_text(gconstpointer text, gpointer data G_GNUC_UNUSED)
{
    return g_strdup(text);
}

/* The cluster would start it under a name without them: another domain to libvirt. */
static gboolean has_outer_blanks(const char *name)
{
    g_autofree char *trimmed = g_strstrip(g_strdup(name));
    return !g_str_equal(trimmed, name);
}

/* @ask: its xml is as it is to be kept, and is kept here. */
static void send_definition(AskLibvirt *ask, IoControlClient *client)
{
    gsize len;
    const char *text = g_bytes_get_data(ask->xml, &len);
    g_autofree char *hash = io_definition_hash(text, len);
    const HaNeeds *needs = ha_view_needs(ha_core_view(ask->daemon->core), hash);
    g_autofree char *name = g_strdup(needs->name);
    if (ask->request->kind == HA_REQUEST_VM_ADD) {
        g_free(ask->request->vm);
        ask->request->vm = g_strdup(name);
        g_free(ask->request->disk_host);
        ask->request->disk_host =
            needs->local_disk ? io_local_images_record(ask->daemon->self, needs->disks, NULL) : NULL;
    }
    hd_pools_name(ask->daemon, needs);
    hd_cast(ask->daemon, wire_cast_definition(hash, ask->xml));
    HdPending *pending = hd_ask_leader(ask->daemon, client, ask->request, hash);
    pending->intercept = ask->taken ? hd_take_over : NULL;
    pending->taken = g_steal_pointer(&name);
    pending->hash = g_steal_pointer(&hash);
}

static void on_images(const GPtrArray *names, gpointer data)
{
    AskLibvirt *ask = data;
    IoControlClient *client = hd_end_wait(ask->daemon, ask->pending_id);
    ask->request->images = names ? g_ptr_array_copy((GPtrArray *)names, copy_text, NULL) : NULL;
    if (client)
        send_definition(ask, client);
    ask_libvirt_free(ask);
}

/* @before: its request goes on. @given: what the admin or libvirt gave. @machine: nullable, of io_definition_fill. */
static void send_with_definition(
    AskLibvirt *before, IoControlClient *client, GBytes *given, const char *machine, gboolean taken)
{
    HdDaemon *daemon = before->daemon;
    g_autoptr(GError) error = NULL;
    g_autoptr(GBytes) xml = io_definition_fill(given, machine, &error);
    g_autofree char *text = xml ? g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml)) : NULL;
    g_autoptr(HaNeeds) needs = text ? io_definition_parse(text, strlen(text), io_mount_is_shared, &error) : NULL;
    if (!needs || !hd_definitions_learn(daemon, needs->hash, xml, &error)) {
        hd_answer_now(client, HA_ANSWER_REFUSED, error->message);
        return;
    }
    AskLibvirt *ask = ask_libvirt_new(daemon, client, g_steal_pointer(&before->request), g_steal_pointer(&xml));
    ask->taken = taken;
    if (!hd_images_ask(daemon, needs->hash, text, on_images, ask))
        on_images(NULL, ask);
}

static void on_libvirt_xml(const char *xml, const GError *error, gpointer data)
{
    AskLibvirt *ask = data;
    IoControlClient *client = hd_end_wait(ask->daemon, ask->pending_id);
    if (client && !xml) {
        hd_answer_now(client, HA_ANSWER_REFUSED, error->message);
    } else if (client && has_outer_blanks(ask->request->vm)) {
        g_autofree char *trimmed = g_strstrip(g_strdup(ask->request->vm));
        g_autofree char *text = g_strdup_printf("the libvirt domain's name begins or ends with whitespace; shut the "
                                                "domain down, then rename it with: virsh domrename '%s' '%s'",
            ask->request->vm, trimmed);
        hd_answer_now(client, HA_ANSWER_REFUSED, text);
    } else if (client) {
        g_autoptr(GBytes) bytes = g_bytes_new(xml, strlen(xml));
        g_autoptr(GBytes) recorded = io_definition_pci_accept(bytes, ""); /* the domain is this host's */
        send_with_definition(ask, client, recorded, NULL, TRUE);
    }
    ask_libvirt_free(ask);
}

void hd_define_from_libvirt(HdDaemon *daemon, IoControlClient *client, HaRequest *request)
{
    AskLibvirt *ask = ask_libvirt_new(daemon, client, request, NULL);
    io_libvirt_domain_xml(daemon->libvirt, request->vm, on_libvirt_xml, ask);
}

/* Without libvirt's word an alias stays one. */
static void on_libvirt_machine(const char *machine, const GError *error, gpointer data)
{
    AskLibvirt *ask = data;
    IoControlClient *client = hd_end_wait(ask->daemon, ask->pending_id);
    if (error)
        g_warning("%s", error->message);
    if (client)
        send_with_definition(ask, client, ask->xml, machine, FALSE);
    ask_libvirt_free(ask);
}

void hd_define_given(HdDaemon *daemon, IoControlClient *client, HaRequest *request, GBytes *xml)
{
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    AskLibvirt *ask = ask_libvirt_new(daemon, client, request, xml);
    io_libvirt_machine(daemon->libvirt, text, on_libvirt_machine, ask);
}

/* An alias stays the machine that the VM is. */
static void define(AskLibvirt *ask, IoControlClient *client)
{
    gsize len;
    const HaConfig *config = ha_core_view(ask->daemon->core)->config; /* Pacemaker may have gone meanwhile */
    const HaConfigVm *vm = config ? ha_config_find_vm(config, ask->request->vm) : NULL;
    char *old = vm && vm->definition ? io_definition_store_get(ask->daemon->store, vm->definition, &len, NULL) : NULL;
    g_autoptr(GBytes) stored = old ? g_bytes_new_take(old, len) : NULL;
    g_autofree char *machine = stored ? io_definition_machine_kept(stored, ask->xml) : NULL;
    if (machine || !io_definition_has_alias(ask->xml))
        send_with_definition(ask, client, ask->xml, machine, FALSE);
    else
        hd_define_given(ask->daemon, client, g_steal_pointer(&ask->request), g_steal_pointer(&ask->xml));
}

/* A libvirt that can't be asked is no reason to refuse: what hactl itself stands on is checked all the same. */
static void on_libvirt_checked(const GError *error, gpointer data)
{
    AskLibvirt *ask = data;
    IoControlClient *client = hd_end_wait(ask->daemon, ask->pending_id);
    if (client && g_error_matches(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA)) {
        g_autofree char *text =
            g_strdup_printf("libvirt does not accept the definition: %s; correct it", error->message);
        hd_answer_now(client, HA_ANSWER_REFUSED, text);
    } else if (client) {
        define(ask, client);
    }
    ask_libvirt_free(ask);
}

void hd_define_change(HdDaemon *daemon, IoControlClient *client, HaRequest *request, GBytes *xml)
{
    g_autofree char *text = g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml));
    AskLibvirt *ask = ask_libvirt_new(daemon, client, request, xml);
    io_libvirt_check(daemon->libvirt, request->vm, text, on_libvirt_checked, ask);
}
