/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_take.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/call/cli_verdict.h"
#include "agent/cli/cli_view.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/model/ha_size.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/local/io_conf.h"
#include "agent/job/job.h"
#include "agent/migrate/mig_address.h"
#include "agent/migrate/mig_take.h"
#include "agent/setup/su_host.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static gint stop;

/* Ctrl-C takes it back. */
static void on_progress(const MigSample *sample, gpointer data G_GNUC_UNUSED)
{
    struct pollfd interrupt = {.fd = cli_interrupt_fd(), .events = POLLIN};

    if (interrupt.fd >= 0 && poll(&interrupt, 1, 0) > 0)
        g_atomic_int_set(&stop, 1);
    job_progress(cli_format_share(sample->processed_bytes, sample->total_bytes));
    if (isatty(STDERR_FILENO) && sample->total_bytes)
        fprintf(stderr, "\r%5.1f %%", 100.0 * (double)sample->processed_bytes / (double)sample->total_bytes);
}

static gboolean will_create(const char *path, GError **error)
{
    return job_file(&(HaJobFile){(char *)path}, error);
}

static gboolean refuse(GError **error, char *why)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "vm add: %s", why);
    g_free(why);
    return FALSE;
}

/* Returns: borrowed; NULL: no VM of the cluster's is the same machine. */
static const char *twin_of(const Hactl__View *view, const char *uuid)
{
    for (size_t i = 0; i < view->n_vms; i++)
        if (uuid && view->vms[i]->managed && g_strcmp0(view->vms[i]->uuid, uuid) == 0)
            return view->vms[i]->name;
    return NULL;
}

/* Returns: (transfer full) nullable. */
static char *size_refusal(const Hactl__View *view)
{
    const char *argv[] = {
        "crm_attribute", "--query", "--quiet", "--name", ha_option_name(HA_OPTION_ALLOW_OVERSIZE), NULL};
    guint vms = 0;

    for (size_t i = 0; i < view->n_vms; i++)
        vms += view->vms[i]->managed != 0;
    g_autofree char *value = vms >= HA_SIZE_VMS ? io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL) : NULL;
    return ha_size_refusal_of_count(
        vms, vms + 1, ha_option_read(HA_OPTION_ALLOW_OVERSIZE, value ? g_strchomp(value) : NULL) != 0);
}

/* What the cluster would refuse afterwards is refused before. */
static gboolean is_wanted(const CliRun *run, const char *vm, GError **error)
{
    const char *uri = run->options.from_uri;
    g_autoptr(MigHost) far = mig_host_open_patient(uri, NULL, error);
    MigLook look = {0};

    if (!far || !mig_host_look(far, vm, &look, MIG_HOST_CALL_MS, error)) {
        g_prefix_error(error, "vm add: %s: ", uri);
        return FALSE;
    }
    if (!look.present)
        return refuse(
            error, g_strdup_printf("%s has no VM %s; run 'virsh -c \"%s\" list --all' to see its VMs", uri, vm, uri));
    g_autofree char *text = mig_host_xml(far, vm, MIG_HOST_CALL_MS, error);
    if (text == NULL)
        return FALSE;
    g_autoptr(GBytes) xml = g_bytes_new(text, strlen(text));
    g_autoptr(IoDefinitionVerdict) verdict = cli_verdict_of(xml, run->options.allow_local);
    g_autoptr(WireResult) result = cli_client_view("vm add", error);
    if (result == NULL)
        return FALSE;
    if (cli_view_vm(result->view, vm))
        return refuse(
            error, g_strdup_printf("the cluster already has a VM named %s; rename the VM that you are adding", vm));
    const char *twin = twin_of(result->view, look.uuid);
    if (twin)
        return refuse(error,
            g_strdup_printf("the cluster's VM %s has the same UUID %s, so libvirt would treat the two as the same VM",
                twin, look.uuid));
    char *too_many = size_refusal(result->view);
    if (too_many)
        return refuse(error, too_many);
    const HaFinding *worst = verdict->findings->len ? verdict->findings->pdata[0] : NULL;
    return !worst || worst->severity != HA_FINDING_ERROR ||
           refuse(error, g_strdup_printf("%s; %s", worst->text, worst->remedy));
}

/* As on the way out (ra_env.c): the other host has certificates for it only where its libvirt has. */
static gboolean encrypts(const char *uri)
{
    g_autoptr(HaConf) conf = io_conf_read(HA_CONF_PATH);

    return mig_address_is_tls(uri) && ha_conf_encrypts(conf, mig_address_certified(), TRUE);
}

gboolean cli_take(const CliRun *run, const char *vm, GError **error)
{
    g_autofree char *host = mig_address_certified() ? su_host_name() : NULL;
    MigTake take = {
        .vm = vm,
        .uri = run->options.from_uri,
        .copies = run->options.copy_storage,
        .encrypt = encrypts(run->options.from_uri),
        .certified = host,
        .stop = &stop,
        .progress = on_progress,
        .will_create = will_create,
    };
    g_auto(MigTakeLeft) left = {0};

    if (geteuid() != 0)
        return refuse(error, g_strdup("--from-uri requires root, to access libvirt on both hosts"));
    if (!is_wanted(run, vm, error) || !job_begin(&(JobSpec){vm}, error) ||
        !job_unfinished("the VM is not in the cluster; 'virsh list' on both hosts shows where it is", error))
        return FALSE;
    job_step("migrating the VM to this host");
    gboolean ok = mig_take(&take, &left, error);
    if (isatty(STDERR_FILENO))
        fputs("\r", stderr);
    if (!ok && !left.unsettled)
        job_settled();
    if (!ok) {
        g_prefix_error(error, "vm add %s: ", vm);
        return FALSE;
    }
    if (left.stale)
        fprintf(stderr,
            "hactl: warning: %s may still have the old, paused copy of the VM, which must not be resumed; run 'virsh "
            "destroy %s' and 'virsh undefine %s' on that host\n",
            take.uri, vm, vm);
    if (left.renamed)
        fprintf(stderr,
            "the old disk images are kept on the source host as %s; remove them when you no longer need them\n",
            left.renamed);
    if (left.unrenamed)
        fprintf(stderr,
            "the old disk images remain on the source host under their original names and are now outdated; remove or "
            "rename them there: %s\n",
            left.unrenamed);
    return TRUE;
}
