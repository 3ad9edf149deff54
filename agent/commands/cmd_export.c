/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/commands/support/cli_revision.h"
#include "agent/definition/io_definition.h"
#include "agent/local/io_firmware.h"
#include "agent/manifest/mf_write.h"
#include "agent/mount/io_mount.h"
#include "agent/wire/wire_manifest.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>

static HaManifest *fetch(const CliRun *run, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EXPORT;
    g_autoptr(WireResult) result = cli_client_call(&call, run->verb->name, CLI_CALL_TIMEOUT_MS, error);
    if (result && !result->manifest)
        cli_client_set_mismatch(run->verb->name, error);
    return result && result->manifest ? wire_record_take(&wire_manifest, result->manifest, error) : NULL;
}

/* Definitions may hold secrets: root's alone, as in hactld's own store. */
static gboolean write_definition(const CliRun *run, const char *vm, guint *with_firmware, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_DEFINITION;
    call.vm = (char *)vm;
    g_autoptr(WireResult) result = cli_client_call(&call, run->verb->name, CLI_CALL_TIMEOUT_MS, error);
    g_autofree char *name = g_strconcat(vm, ".xml", NULL);
    g_autofree char *path = g_build_filename(run->options.definitions, name, NULL);
    g_autoptr(GError) why = NULL;
    if (result && !result->definition)
        cli_client_set_mismatch(run->verb->name, error);
    if (!result || !result->definition)
        return FALSE;
    g_autoptr(HaNeeds) needs = io_definition_parse(
        (const char *)result->definition->xml.data, result->definition->xml.len, io_mount_is_shared, NULL);
    *with_firmware += needs && io_firmware_has(needs);
    if (g_file_set_contents_full(path, (const char *)result->definition->xml.data, (gssize)result->definition->xml.len,
            G_FILE_SET_CONTENTS_CONSISTENT, 0600, &why))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s; give --definitions a writable directory", run->verb->name,
        why->message);
    return FALSE;
}

static gboolean write_definitions(const CliRun *run, const HaManifest *manifest, GError **error)
{
    if (g_mkdir_with_parents(run->options.definitions, 0700) != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: cannot create %s: %s; give --definitions a writable directory", run->verb->name,
            run->options.definitions, g_strerror(errno));
        return FALSE;
    }
    guint with_firmware = 0;
    for (guint i = 0; i < manifest->vms->len; i++) {
        const HaManifestVm *vm = manifest->vms->pdata[i];
        if (vm->hash && !write_definition(run, vm->name, &with_firmware, error))
            return FALSE;
    }
    if (with_firmware)
        cli_error_warn(run->verb->name, "an export does not include the VMs' UEFI variables and TPM state; run 'hactl "
                                        "backup FILE' to save them too");
    return TRUE;
}

/* What was changed last: the same until something is changed again, so that two exports are alike. */
static char *revision_of(const CliRun *run)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.has_changes = call.changes = TRUE;
    call.has_lines = TRUE;
    call.lines = 1;
    g_autoptr(WireResult) result = cli_client_call(&call, run->verb->name, CLI_CALL_TIMEOUT_MS, NULL);
    const Hactl__Note *last = result && result->n_notes == 1 && result->notes[0]->n_changes ? result->notes[0] : NULL;
    return last ? cli_revision_of(last->id) : NULL;
}

static CliExit cmd_export(CliRun *run, GError **error)
{
    g_autofree char *revision = revision_of(run); /* first: what is changed in this moment is newer */
    g_autoptr(HaManifest) manifest = fetch(run, error);
    if (manifest)
        manifest->revision = g_steal_pointer(&revision);
    if (!manifest || (run->options.definitions && !write_definitions(run, manifest, error)))
        return CLI_EXIT_FAILED;
    g_autofree char *yaml = mf_write(manifest, run->options.definitions);
    fputs(yaml, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_export = {
    .subject = CLI_SUBJECT_FILE,
    .name = "export",
    .arguments = "",
    .summary = "Print the groups, migration policies and VMs as a manifest",
    .about = "The manifest refers to each VM definition by its SHA-256 hash, unless you give --definitions. To "
             "save the whole cluster, use 'hactl backup'.",
    .options =
        (const CliOption[]){
            {"definitions", CLI_VALUE_PATH, CLI_AT(definitions), "DIRECTORY",
                "Write each VM's libvirt XML to a file in DIRECTORY, readable only by root, and refer to the "
                "files"},
            {0},
        },
    .examples = "hactl export > cluster.yaml\n"
                "hactl export --definitions xml > cluster.yaml\n",
    .run = cmd_export,
};
