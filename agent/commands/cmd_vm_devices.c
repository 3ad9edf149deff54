/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm devices: the disks and network interfaces in the cluster's definition of a VM. */
#include "agent/commands/cmd.h"

#include "agent/base/io_run.h"
#include "agent/cli/show/cli_devices.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/image/io_image.h"

#include <stdio.h>

#define MEASURE_MS 5000U

/* A size stays unknown if this host cannot read the image: it may be on another host, or on storage that hangs. The
 * format is never probed, because a guest could forge the header of a raw image. */
static guint64 measure(const CliDevicesDisk *disk)
{
    if (!disk->source || !g_path_is_absolute(disk->source) ||
        !(g_str_equal(disk->type, "file") || g_str_equal(disk->type, "block")))
        return 0;
    const char *const argv[] = {"qemu-img", "info", "--force-share", "--backing-chain", "--output=json", "-f",
        disk->format ? disk->format : "raw", disk->source, NULL};
    g_autofree char *info = io_run_output(argv, NULL, MEASURE_MS, NULL);
    g_auto(IoImage) image = {0};
    return info && io_image_parse(info, &image, NULL) ? image.size_bytes : 0;
}

static CliExit cmd_vm_devices(CliRun *run, GError **error)
{
    const char *vm = run->options.args[0];
    g_autofree char *title = g_strdup_printf("vm devices %s", vm);
    g_autoptr(GBytes) xml = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, title, NULL, error);
    if (!xml)
        return CLI_EXIT_FAILED;
    g_autoptr(CliDevices) devices = cli_devices_parse(xml, error);
    if (!devices) {
        g_prefix_error(error, "%s: ", title);
        return CLI_EXIT_FAILED;
    }
    for (guint i = 0; i < devices->disks->len; i++) {
        CliDevicesDisk *disk = &g_array_index(devices->disks, CliDevicesDisk, i);
        disk->size_bytes = measure(disk);
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_devices_json(json, vm, devices);
        cli_json_print(json, TRUE);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_devices_show(&run->style, devices, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_vm_devices = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm devices",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "List a VM's disks and network interfaces",
    .about = "The list comes from the cluster's definition, which only root may read. A disk's size is shown if its "
             "image is a file or block device that this host can read.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl vm devices web1\n",
    .run = cmd_vm_devices,
};
