/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_vm_name.h"
#include "agent/io/libvirt/io_cpu.h"
#include "agent/io/libvirt/io_cpu_common.h"
#include "agent/definition/io_definition_adopt.h"
#include "agent/definition/io_definition_differ.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/definition/io_definition_follow.h"
#include "agent/definition/io_definition_mark.h"
#include "agent/definition/io_definition_store.h"
#include "agent/io/libvirt/io_libvirt_private.h"
#include "agent/io/libvirt/io_libvirt_volume.h"
#include "agent/io/libvirt/io_machine.h"

#include <gio/gio.h>
#include <libvirt/virterror.h>
#include <string.h>

#define RESUME_LOOKS 10u
#define RESUME_LOOK_MS 100u
#define REQUESTS_MAX 16u /* at once, those that are stuck included; each has a thread and a connection of its own */

/* ---- in the thread ---- */

typedef struct {
    char *uri;
    char *vm;
    char *text; /* nullable: the hash of io_libvirt_mark, the XML of io_libvirt_check, or io_libvirt_check_cpu's */
} Input;

typedef struct {
    char *xml;
    GError *error;
} Output;

static void input_free(gpointer data)
{
    Input *input = data;

    g_free(input->uri);
    g_free(input->vm);
    g_free(input->text);
    g_free(input);
}

static void output_free(gpointer data)
{
    Output *output = data;

    g_free(output->xml);
    g_clear_error(&output->error);
    g_free(output);
}

static void fail(Output *output, const Input *input, const char *what)
{
    g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_FAILED, "%s %s on libvirt at %s failed: %s", what, input->vm,
        input->uri, io_libvirt_why());
}

static Output *with_domain(const Input *input, void (*work)(const Input *input, virDomainPtr domain, Output *output))
{
    Output *output = g_new0(Output, 1);
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(input->uri, &reason);

    if (conn == NULL) {
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return output;
    }
    virDomainPtr domain = virDomainLookupByName(conn, input->vm);
    if (domain) {
        work(input, domain, output);
        virDomainFree(domain);
    } else if (virGetLastErrorCode() == VIR_ERR_NO_DOMAIN)
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
            "libvirt on this host has no domain %s; run 'virsh list --all' to see its domains", input->vm);
    else
        fail(output, input, "looking up");
    virConnectClose(conn);
    return output;
}

static void abort_outgoing(const Input *input, virDomainPtr domain, Output *output)
{
    if (io_libvirt_ask_job(domain, NULL) != IO_LIBVIRT_JOB_OUTGOING)
        return;
    if (virDomainAbortJob(domain) == 0)
        return;
    g_autofree char *reason = g_strdup(io_libvirt_why());
    if (io_libvirt_ask_job(domain, NULL) == IO_LIBVIRT_JOB_OUTGOING) /* else it ended by itself meanwhile */
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "canceling the migration of %s failed: %s; the migration continues (it cannot be canceled during "
            "post-copy)",
            input->vm, reason);
}

/* Whose pause an admin may end: those of a migration, a save or a snapshot end with it. */
static gboolean may_go_on(int state, int reason)
{
    return state == VIR_DOMAIN_PMSUSPENDED ||
           (state == VIR_DOMAIN_PAUSED &&
               (reason == VIR_DOMAIN_PAUSED_USER || reason == VIR_DOMAIN_PAUSED_IOERROR ||
                   reason == VIR_DOMAIN_PAUSED_WATCHDOG || reason == VIR_DOMAIN_PAUSED_FROM_SNAPSHOT));
}

/* A guest whose disk still fails stops at its next write. */
static gboolean stops_again(virDomainPtr domain)
{
    int state = VIR_DOMAIN_RUNNING, reason = 0;
    for (guint i = 0; i < RESUME_LOOKS && state == VIR_DOMAIN_RUNNING; i++) {
        g_usleep(RESUME_LOOK_MS * 1000);
        if (virDomainGetState(domain, &state, &reason, 0) < 0)
            return FALSE;
    }
    return state == VIR_DOMAIN_PAUSED && reason == VIR_DOMAIN_PAUSED_IOERROR;
}

static void go_on(const Input *input, virDomainPtr domain, Output *output)
{
    int state = 0, reason = 0;
    if (virDomainGetState(domain, &state, &reason, 0) < 0) {
        fail(output, input, "querying the state of");
        return;
    }
    if (state == VIR_DOMAIN_RUNNING)
        return;
    if (!may_go_on(state, reason))
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_BUSY,
            "%s was not paused by an administrator or by an I/O error, and libvirt will resume it automatically; run "
            "'virsh domstate \"%s\" --reason' to see the cause",
            input->vm, input->vm);
    else if ((state == VIR_DOMAIN_PMSUSPENDED ? virDomainPMWakeup(domain, 0) : virDomainResume(domain)) < 0)
        fail(output, input, "resuming");
    else if (stops_again(domain))
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "%s resumed, but paused again with an I/O error; restore its storage first (see 'hactl pool check'), "
            "or if the storage works, restart the VM with --force",
            input->vm);
}

static gpointer resume_work(gpointer input)
{
    return with_domain(input, go_on);
}

static gpointer cancel_work(gpointer input)
{
    Output *output = with_domain(input, abort_outgoing);

    if (g_error_matches(output->error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
        g_clear_error(&output->error); /* nothing here that could migrate */
    return output;
}

/* A running domain would go on using its pools, and could migrate only to hosts that have defined them too. */
static char *with_paths(const Input *input, virDomainPtr domain, const char *xml, GError **error)
{
    g_autoptr(GBytes) given = g_bytes_new(xml, strlen(xml));
    if (io_definition_has_volumes(given) && virDomainIsActive(domain) != 0) {
        g_autofree char *typed = ha_vm_name_typed(input->vm);
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_BUSY,
            "%s is running with a volume of a libvirt storage pool, which hactl can replace with its path only while "
            "the domain is shut off; run 'virsh shutdown %s', then add it again",
            input->vm, typed);
        return NULL;
    }
    g_autoptr(GBytes) resolved = io_libvirt_volumes_resolve(virDomainGetConnect(domain), given, error);
    return resolved ? io_definition_mark(g_bytes_get_data(resolved, NULL), g_bytes_get_size(resolved), NULL, error) : NULL;
}

static void dump(const Input *input, virDomainPtr domain, Output *output)
{
    if (virDomainIsActive(domain) == 0 && virDomainHasManagedSaveImage(domain, 0) == 1) {
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "%s has saved memory (from virsh managedsave), but the cluster would boot it from scratch, losing data "
            "that the guest had not written to disk; resume it first with 'virsh start \"%s\"', or discard the saved "
            "memory with 'virsh managedsave-remove \"%s\"'",
            input->vm, input->vm, input->vm);
        return;
    }
    char *xml = virDomainGetXMLDesc(domain, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);

    if (xml == NULL)
        fail(output, input, "reading the definition of");
    else
        output->xml = with_paths(input, domain, xml, &output->error);
    free(xml);
}

static gpointer xml_work(gpointer input)
{
    return with_domain(input, dump);
}

static void put_mark(const Input *input, virDomainPtr domain, Output *output)
{
    g_autofree char *element = io_definition_mark_element(input->text);

    if (virDomainIsActive(domain) != 1) /* it will bear the mark from its start */
        return;
    if (virDomainSetMetadata(domain, VIR_DOMAIN_METADATA_ELEMENT, element, IO_DEFINITION_MARK_PREFIX,
            IO_DEFINITION_MARK_URI, VIR_DOMAIN_AFFECT_LIVE) < 0)
        fail(output, input, "recording the definition's checksum in");
}

static gpointer mark_work(gpointer input)
{
    return with_domain(input, put_mark);
}

static gboolean take_autostart(virDomainPtr domain, const char *uuids)
{
    char uuid[VIR_UUID_STRING_BUFLEN] = "";

    return virDomainGetUUIDString(domain, uuid) == 0 && strstr(uuids, uuid) && virDomainSetAutostart(domain, 0) == 0;
}

/* It runs here or elsewhere: memory that was saved before fits its disks no more. */
static gboolean forget_saved(virDomainPtr domain, const char *uuids)
{
    char uuid[VIR_UUID_STRING_BUFLEN] = "";

    return virDomainGetUUIDString(domain, uuid) == 0 && strstr(uuids, uuid) &&
           virDomainManagedSaveRemove(domain, 0) == 0;
}

/* Returns: the names of those domains for which @take was TRUE. */
static gpointer take_from_each(
    const Input *input, unsigned int which, gboolean (*take)(virDomainPtr domain, const char *uuids), const char *what)
{
    Output *output = g_new0(Output, 1);
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(input->uri, &reason);
    virDomainPtr *domains = NULL;

    if (conn == NULL) {
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return output;
    }
    int n = virConnectListAllDomains(conn, &domains, which);
    if (n < 0)
        fail(output, input, what);
    GString *names = g_string_new(NULL);
    for (int i = 0; i < n; i++) {
        if (take(domains[i], input->text))
            g_string_append_printf(names, "%s\n", virDomainGetName(domains[i]));
        virDomainFree(domains[i]);
    }
    free(domains);
    output->xml = g_string_free(names, FALSE);
    virConnectClose(conn);
    return output;
}

static gpointer autostart_work(gpointer input)
{
    return take_from_each(
        input, VIR_CONNECT_LIST_DOMAINS_AUTOSTART, take_autostart, "checking the autostart setting of");
}

static gpointer saved_work(gpointer input)
{
    return take_from_each(input, VIR_CONNECT_LIST_DOMAINS_MANAGEDSAVE, forget_saved, "listing the saved memory of");
}

/* Without a mark it is no VM of the cluster, most likely: its disks are to be known. */
static gboolean is_of_interest(const char *definitions, const char *live)
{
    g_autofree char *name = NULL, *hash = io_definition_follow_mark(live, &name);
    g_autofree char *xml = hash ? io_definition_store_read(definitions, hash, NULL, NULL) : NULL;
    g_autofree char *followed = xml ? io_definition_follow(xml, xml, live, NULL) : NULL;
    g_autofree char *differs = xml ? io_definition_differ(xml, xml, live) : NULL;

    return xml == NULL || followed || differs;
}

static gpointer disks_work(gpointer data)
{
    const Input *input = data;
    Output *output = g_new0(Output, 1);
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(input->uri, &reason);
    virDomainPtr *domains = NULL;

    if (conn == NULL) {
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return output;
    }
    int n = virConnectListAllDomains(conn, &domains, VIR_CONNECT_LIST_DOMAINS_ACTIVE);
    if (n < 0)
        fail(output, input, "listing the disks of");
    GString *changed = g_string_new(NULL);
    for (int i = 0; i < n; i++) {
        char *live = virDomainGetXMLDesc(domains[i], VIR_DOMAIN_XML_SECURE);

        if (live && is_of_interest(input->text, live))
            g_string_append_printf(changed, "%s" IO_LIBVIRT_XML_END, live);
        free(live);
        virDomainFree(domains[i]);
    }
    free(domains);
    output->xml = g_string_free(changed, FALSE);
    virConnectClose(conn);
    return output;
}

/* What the text says, and not what this host may lack just now. */
static gboolean blames_the_text(int code)
{
    return code == VIR_ERR_XML_ERROR || code == VIR_ERR_XML_DETAIL || code == VIR_ERR_XML_INVALID_SCHEMA ||
           code == VIR_ERR_CONFIG_UNSUPPORTED || code == VIR_ERR_OS_TYPE;
}

/* The one call that reads a definition as a start would, and leaves nothing behind. */
static gpointer check_work(gpointer data)
{
    const Input *input = data;
    Output *output = g_new0(Output, 1);
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(input->uri, &reason);

    if (conn == NULL) {
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return output;
    }
    char *native = virConnectDomainXMLToNative(conn, "qemu-argv", input->text, 0);
    if (native == NULL && blames_the_text(virGetLastErrorCode()))
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, io_libvirt_why());
    else if (native == NULL)
        fail(output, input, "checking the definition of");
    free(native);
    virConnectClose(conn);
    return output;
}

static gpointer machine_work(gpointer data)
{
    const Input *input = data;
    Output *output = g_new0(Output, 1);

    output->xml = io_machine_name(input->uri, input->text, &output->error);
    return output;
}

static gpointer check_cpu_work(gpointer data)
{
    const Input *input = data;
    Output *output = g_new0(Output, 1);
    g_autofree char *reason = NULL, *arch = NULL, *virt = NULL, *xml = NULL;

    if (!io_cpu_question(input->text, &arch, &virt, &xml)) {
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED, "invalid CPU description \"%.64s\"",
            input->text);
        return output;
    }
    virConnectPtr conn = io_libvirt_open(input->uri, &reason);
    if (conn == NULL) {
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_NOT_CONNECTED, reason);
        return output;
    }
    int result =
        virConnectCompareHypervisorCPU(conn, NULL, arch, NULL, virt, xml, VIR_CONNECT_COMPARE_CPU_FAIL_INCOMPATIBLE);
    g_autofree char *unknown = result < 0 ? io_cpu_blamed(input->text) : NULL;
    if (unknown)
        g_set_error(&output->error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, "the host's libvirt does not know %s", unknown);
    else if (result < 0 && virGetLastErrorCode() == VIR_ERR_CPU_INCOMPATIBLE)
        g_set_error_literal(&output->error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, io_libvirt_why());
    else if (result < 0)
        fail(output, input, "comparing");
    virConnectClose(conn);
    return output;
}

/* ---- on the main thread ---- */

typedef struct {
    IoLibvirt *io;
    IoTask *task; /* NULL: refused */
    guint refused_source;
    GError *refusal;
    const char *what;
    gboolean periodic; /* hactld asks this again and again */
    gboolean overdue;
    char *vm;
    IoLibvirtDone done; /* one of the two */
    IoLibvirtXmlDone xml_done;
    gpointer data;
} Request;

static void request_free(Request *request)
{
    g_clear_handle_id(&request->refused_source, g_source_remove);
    g_clear_error(&request->refusal);
    g_free(request->vm);
    g_free(request);
}

static void answer(Request *request, const char *xml, const GError *error)
{
    if (request->xml_done)
        request->xml_done(xml, error, request->data);
    else
        request->done(error, request->data);
}

static void on_done(gpointer result, gpointer data)
{
    Request *request = data;
    Output *output = result;

    g_ptr_array_remove_fast(request->io->requests, request);
    answer(request, output->error ? NULL : output->xml, output->error);
    output_free(output);
    request_free(request);
}

static void on_overdue(gpointer data)
{
    Request *request = data;
    g_autoptr(GError) error = g_error_new(
        G_IO_ERROR, G_IO_ERROR_TIMED_OUT, "%s %s: %s", request->what, request->vm, request->io->stuck_reason);

    request->overdue = TRUE;
    answer(request, NULL, error);
}

static void on_returned(gpointer data)
{
    Request *request = data;

    g_ptr_array_remove_fast(request->io->requests, request);
    request_free(request);
}

static gboolean on_refused(gpointer data)
{
    Request *request = data;

    request->refused_source = 0;
    g_ptr_array_remove_fast(request->io->requests, request);
    answer(request, NULL, request->refusal);
    request_free(request);
    return G_SOURCE_REMOVE;
}

static void refuse(Request *request, GError *refusal)
{
    request->refusal = refusal;
    request->refused_source = g_idle_add(on_refused, request);
}

static gboolean is_stuck_already(const IoLibvirt *io, const char *what)
{
    for (guint i = 0; i < io->requests->len; i++) {
        const Request *other = g_ptr_array_index(io->requests, i);

        if (other->overdue && g_str_equal(other->what, what))
            return TRUE;
    }
    return FALSE;
}

/* @request: taken over, its io not yet set. @text: nullable. */
static void begin(IoLibvirt *io, IoTaskWork work, Request request, const char *vm, const char *text)
{
    static const IoTaskHandler handler = {on_done, on_overdue, on_returned};
    Request *kept = g_memdup2(&request, sizeof request);
    GError *error = NULL;

    kept->io = io;
    kept->vm = g_strdup(vm);
    g_ptr_array_add(io->requests, kept);
    /* One blocked domain blocks every listing. Repeated, these would take up all of our calls and libvirtd's workers. */
    if (request.periodic && is_stuck_already(io, request.what)) {
        refuse(kept, g_error_new(G_IO_ERROR, G_IO_ERROR_TIMED_OUT, "%s %s: %s", request.what, vm, io->stuck_reason));
        return;
    }
    if (io->requests->len > REQUESTS_MAX) {
        refuse(kept,
            g_error_new(G_IO_ERROR, G_IO_ERROR_BUSY,
                "%s %s: %u calls to libvirt are already in progress; check libvirtd", request.what, vm, REQUESTS_MAX));
        return;
    }
    Input *input = g_new0(Input, 1);
    input->uri = g_strdup(io->uri);
    input->vm = g_strdup(vm);
    input->text = g_strdup(text);
    kept->task =
        io_task_run("libvirt-request", work, input, input_free, output_free, io->deadline_ms, &handler, kept, &error);
    if (kept->task == NULL)
        refuse(kept, error);
}

void io_libvirt_drop_requests(IoLibvirt *io)
{
    for (guint i = 0; i < io->requests->len; i++) {
        Request *request = g_ptr_array_index(io->requests, i);

        io_task_drop(request->task);
        request_free(request);
    }
    g_ptr_array_set_size(io->requests, 0);
}

void io_libvirt_domain_xml(IoLibvirt *io, const char *vm, IoLibvirtXmlDone done, gpointer data)
{
    begin(io, xml_work, (Request){.what = "reading the definition of", .xml_done = done, .data = data}, vm, NULL);
}

void io_libvirt_no_autostart(IoLibvirt *io, const char *uuids, IoLibvirtXmlDone done, gpointer data)
{
    begin(io, autostart_work,
        (Request){.what = "disabling autostart for", .periodic = TRUE, .xml_done = done, .data = data},
        "the cluster's VMs", uuids);
}

void io_libvirt_forget_saved(IoLibvirt *io, const char *uuids, IoLibvirtXmlDone done, gpointer data)
{
    begin(io, saved_work,
        (Request){.what = "discarding the saved memory of", .periodic = TRUE, .xml_done = done, .data = data},
        "the cluster's VMs", uuids);
}

void io_libvirt_changed_disks(IoLibvirt *io, const char *definitions, IoLibvirtXmlDone done, gpointer data)
{
    begin(io, disks_work,
        (Request){.what = "checking the disks of", .periodic = TRUE, .xml_done = done, .data = data},
        "the running VMs", definitions);
}

void io_libvirt_mark(IoLibvirt *io, const char *vm, const char *hash, IoLibvirtDone done, gpointer data)
{
    begin(io, mark_work, (Request){.what = "recording the definition's checksum in", .done = done, .data = data}, vm,
        hash);
}

void io_libvirt_resume(IoLibvirt *io, const char *vm, IoLibvirtDone done, gpointer data)
{
    begin(io, resume_work, (Request){.what = "resuming", .done = done, .data = data}, vm, NULL);
}

void io_libvirt_check(IoLibvirt *io, const char *vm, const char *xml, IoLibvirtDone done, gpointer data)
{
    begin(io, check_work, (Request){.what = "checking the definition of", .done = done, .data = data}, vm, xml);
}

void io_libvirt_machine(IoLibvirt *io, const char *xml, IoLibvirtXmlDone done, gpointer data)
{
    begin(io, machine_work, (Request){.what = "querying the machine type of", .xml_done = done, .data = data},
        "a new VM", xml);
}

void io_libvirt_check_cpu(IoLibvirt *io, const char *text, IoLibvirtDone done, gpointer data)
{
    begin(io, check_cpu_work, (Request){.what = "comparing", .done = done, .data = data}, "a VM's CPU model", text);
}

void io_libvirt_cancel(IoLibvirt *io, const char *vm, IoLibvirtDone done, gpointer data)
{
    Request request = {.what = "canceling the migration of", .done = done, .data = data};
    GError *error = NULL;

    if (io_libvirt_marker_write(io, vm, &error)) {
        begin(io, cancel_work, request, vm, NULL);
        return;
    }
    Request *kept = g_memdup2(&request, sizeof request);
    kept->io = io;
    g_ptr_array_add(io->requests, kept);
    refuse(kept, error);
}
