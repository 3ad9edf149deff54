/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_disk.h"

#include "agent/definition/io_snapshots.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"
#include "agent/image/io_trail.h"

#include "agent/ops/setup/cli_setup.h"
#include "agent/state/st_file.h"

#include <string.h>

#define FIRMWARE_US ((gint64)30 * G_USEC_PER_SEC)
#define FIRMWARE_POLL_US 100000

WireResult *cli_disk_order(const char *node, const char *const *words, const char *what, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    Hactl__DiskOrder order = HACTL__DISK_ORDER__INIT;
    order.node = (char *)node;
    order.words = (char **)words;
    order.n_words = g_strv_length((char **)words);
    call.kind = HACTL__CALL_KIND__CALL_DISK;
    call.disk_order = &order;
    g_autoptr(WireResult) result = cli_client_call(&call, what, CLI_REQUEST_TIMEOUT_MS, error);
    if (result && !result->answer) {
        cli_client_set_mismatch(what, error);
        return NULL;
    }
    return g_steal_pointer(&result);
}

/* One at a time, since an answer is short. */
GPtrArray *cli_disk_copies(const char *what, GError **error)
{
    g_autoptr(GPtrArray) copies = g_ptr_array_new_with_free_func((GDestroyNotify)dk_copy_free);
    const char *words[] = {"next", "", NULL};
    if (cli_setup_root(what, NULL)) /* root reads the records itself, also while hactld is stopped */
        return dk_copy_list(ST_DISK_COPIES);
    for (;;) {
        g_autoptr(WireResult) result = cli_disk_order(NULL, words, what, error);
        if (!result)
            return NULL;
        if (!result->answer->text || !*result->answer->text)
            return g_steal_pointer(&copies);
        DkCopy *copy = dk_copy_parse(result->answer->text, NULL);
        if (!copy || strcmp(copy->vm, words[1]) <= 0) {
            dk_copy_free(copy);
            cli_client_set_mismatch(what, error);
            return NULL;
        }
        g_ptr_array_add(copies, copy);
        words[1] = copy->vm;
    }
}

gboolean cli_disk_state(const char *node, const char *vm, DkState *ret_state, GError **error)
{
    const char *words[] = {"state", vm, NULL};
    g_autoptr(WireResult) result = cli_disk_order(node, words, "storage", error);
    if (!result)
        return FALSE;
    *ret_state = (DkState){0};
    if (result->answer->text)
        dk_state_parse(result->answer->text, ret_state);
    return TRUE;
}

gboolean cli_disk_record_former(const char *uuid, const char *const *entries, GError **error)
{
    for (; *entries; entries++) {
        const char *words[] = {"former", uuid, *entries, NULL};
        g_autoptr(WireResult) result = cli_disk_order(NULL, words, "recording the VM's former disks", error);
        if (!result)
            return FALSE;
    }
    return TRUE;
}

void cli_disk_accept(const char *title, const char *before, GBytes *after)
{
    g_autofree char *new = g_strndup(g_bytes_get_data(after, NULL), g_bytes_get_size(after));
    g_autofree char *uuid = io_trail_uuid(new);
    g_auto(GStrv) entries = io_trail_entries_used(before, new);
    g_autoptr(GError) error = NULL;
    if (!cli_disk_record_former(uuid, (const char *const *)entries, &error) || !io_trail_end_all(before, new, &error))
        cli_error_warn(title, error->message);
}

gboolean cli_disk_restore_firmware(const char *hash, const char *name, GError **error)
{
    const char *words[] = {"snapshot-firmware", hash, name, NULL};
    g_autoptr(WireResult) result = cli_disk_order(NULL, words, "restoring the UEFI variables and TPM state", error);
    g_auto(GStrv) sent = result && result->answer->text ? g_strsplit(result->answer->text, " ", 2) : NULL;
    gint64 until_us = g_get_monotonic_time() + FIRMWARE_US;

    if (result == NULL)
        return FALSE;
    while (sent && g_strv_length(sent) == 2 && g_get_monotonic_time() < until_us) {
        g_autoptr(HaFirmware) copy = io_firmware_read(ST_FIRMWARE, sent[0], NULL);
        if (copy && g_str_equal(copy->hash, sent[1]) && g_str_equal(copy->node, IO_SNAPSHOTS_FIRMWARE_NODE))
            return TRUE;
        g_usleep(FIRMWARE_POLL_US);
    }
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "the UEFI variables and TPM state did not reach the hosts");
    return FALSE;
}
