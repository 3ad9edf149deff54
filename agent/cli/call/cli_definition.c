/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_definition.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_json.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_text.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* ---- files ---- */

/* What hactld would refuse anyway, in the words of the file. Returns: (transfer full) it as UTF-8. */
static GBytes *check_text(const char *data, gsize len, const char *path, GError **error)
{
    g_autofree char *why = NULL;
    GBytes *text = NULL;
    if (len > HA_DEFINITION_BYTES_MAX)
        why = g_strdup("is larger than 256 KiB; provide the VM's libvirt XML, as printed by 'virsh dumpxml --inactive NAME'");
    else if (len == 0)
        why = g_strdup("is empty; provide the VM's libvirt XML, as printed by 'virsh dumpxml --inactive NAME'");
    else
        text = io_definition_text(data, len, &why);
    if (!text)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s %s", path, why);
    return text;
}

static GBytes *read_stream(FILE *stream, const char *path, GError **error)
{
    g_autofree char *data = g_malloc(HA_DEFINITION_BYTES_MAX + 1);
    gsize len = fread(data, 1, HA_DEFINITION_BYTES_MAX + 1, stream);
    if (ferror(stream)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot read %s: %s; specify the path of the VM's libvirt XML",
            path, g_strerror(errno));
        return NULL;
    }
    return check_text(data, len, path, error);
}

GBytes *cli_definition_read(const char *path, GError **error)
{
    if (g_str_equal(path, "-"))
        return read_stream(stdin, "standard input", error);
    FILE *stream = fopen(path, "re");
    if (!stream) {
        g_set_error(error, CLI_ERROR, errno == EACCES ? CLI_EXIT_PERMISSION : CLI_EXIT_FAILED,
            "cannot read %s: %s; specify the path of the VM's libvirt XML", path, g_strerror(errno));
        return NULL;
    }
    GBytes *xml = read_stream(stream, path, error);
    fclose(stream);
    return xml;
}

/* ---- hactld ---- */

GBytes *cli_definition_fetch(
    const char *vm, CliDefinitionWhich which, const char *title, char **ret_hash, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_DEFINITION;
    call.vm = (char *)vm;
    call.has_running = call.running = which == CLI_DEFINITION_RUNNING;
    g_autoptr(WireResult) result = cli_client_call(&call, title, CLI_CALL_TIMEOUT_MS, error);
    if (!result)
        return NULL;
    if (!result->definition) {
        cli_client_set_mismatch(title, error);
        return NULL;
    }
    if (ret_hash)
        *ret_hash = g_strdup(result->definition->hash);
    return g_bytes_new(result->definition->xml.data, result->definition->xml.len);
}

gboolean cli_definition_change(
    const char *vm, const char *expected, GBytes *xml, gboolean allow_local, const char *title, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_VM_DEFINE;
    request.vm = (char *)vm;
    request.expected = (char *)expected;
    request.has_allow_local = TRUE;
    request.allow_local = allow_local;
    return cli_client_request(&request, xml, title, error);
}

char *cli_definition_store(GBytes *xml, const char *title, GError **error)
{
    Hactl__Definition definition = HACTL__DEFINITION__INIT, *list[] = {&definition};
    Hactl__Call call = HACTL__CALL__INIT;
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    g_autofree char *hash = io_definition_hash(text, len);
    definition.hash = hash;
    definition.xml = (ProtobufCBinaryData){len, (uint8_t *)text};
    call.kind = HACTL__CALL_KIND__CALL_STORE;
    call.has_keep = call.keep = TRUE;
    call.n_definitions = 1;
    call.definitions = list;
    g_autoptr(WireResult) result = cli_client_call(&call, title, CLI_REQUEST_TIMEOUT_MS, error);
    return result ? g_steal_pointer(&hash) : NULL;
}

/* ---- the end ---- */

char *cli_definition_changed_text(const char *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm);
    return g_strdup_printf(
        "the definition of %s was changed, which takes effect at the next start; if the VM is running, run "
        "'hactl vm restart %s' to apply it now", vm, typed);
}

void cli_definition_print(const CliRun *run, const char *vm, const char *text)
{
    cli_definition_print_exit(run, vm, text, CLI_EXIT_DONE);
}

void cli_definition_print_exit(const CliRun *run, const char *vm, const char *text, CliExit exit)
{
    if (!run->options.json) {
        printf("%s\n", text);
        return;
    }
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "verb", run->verb->name);
    json_builder_set_member_name(json, "vms");
    json_builder_begin_array(json);
    json_builder_begin_object(json);
    cli_json_text(json, "vm", vm);
    cli_json_int(json, "exit_code", exit);
    cli_json_text(json, "text", text);
    json_builder_end_object(json);
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}
