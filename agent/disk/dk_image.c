/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_image.h"

#include "agent/disk/dk_address.h"
#include "agent/disk/dk_file.h"
#include "agent/disk/dk_copy.h"
#include "agent/base/io_run.h"
#include "agent/base/io_user.h"
#include "agent/io/libvirt/io_secret.h"
#include "agent/io/storage/io_lvm.h"

#include <glib/gstdio.h>
#include <string.h>

#define TOOL_MS 30000u
#define MEASURE_MS 15000U /* the order to begin a copy has 40 s */
#define FRONT_BYTES (1u << 20)

static gboolean add_secret(GStrvBuilder *argv, const char *secret, GError **error)
{
    g_autofree char *path = io_secret_file(secret, error), *id = dk_address_secret_id(secret);

    if (path == NULL)
        return FALSE;
    g_autofree char *object = g_strdup_printf("secret,id=%s,format=base64,file=%s", id, path);
    g_strv_builder_add_many(argv, "--object", object, NULL);
    return TRUE;
}

static void add_user(GStrvBuilder *argv, const char *const *words)
{
    gboolean squashed = FALSE;
    IoUserPrefix prefix;
    IoUser qemu;

    for (; *words && !squashed; words++)
        squashed = g_path_is_absolute(*words) && dk_file_is_squashed(*words);
    if (!squashed || !io_user_qemu(&qemu))
        return;
    io_user_prefix(&qemu, &prefix);
    g_strv_builder_addv(argv, prefix.words);
}

GStrv dk_image_command(const char *const *words, const char *secret, const char *other_secret, GError **error)
{
    g_autoptr(GStrvBuilder) argv = g_strv_builder_new();

    add_user(argv, words);
    g_strv_builder_add_many(argv, "qemu-img", words[0], NULL);
    if ((secret && !add_secret(argv, secret, error)) ||
        (other_secret && g_strcmp0(secret, other_secret) != 0 && !add_secret(argv, other_secret, error)))
        return NULL;
    g_strv_builder_addv(argv, (const char **)words + 1);
    return g_strv_builder_end(argv);
}

/* qemu-img repeats the address, which is not what the admin typed. */
static void set_failure(const IoRun *tool, const DkImageAt *at, GError **error)
{
    g_autoptr(GString) text = g_string_new(tool->outcome == IO_TOOL_EXITED && *tool->err ? tool->err : tool->error);

    g_string_replace(text, at->address, at->name, 0);
    const char *last = g_strrstr(g_strchomp(text->str), "qemu-img: ");
    g_set_error_literal(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, last ? last : text->str);
}

static char *run_within(const char *const *words, const DkImageAt *at, guint timeout_ms, GError **error)
{
    g_auto(GStrv) argv = dk_image_command(words, at->secret, NULL, error);
    g_autoptr(IoLvmLoan) loan = argv ? io_lvm_borrow("", at->address, error) : NULL;
    g_autoptr(IoRun) tool = loan ? io_run((const char *const *)argv, NULL, timeout_ms) : NULL;

    if (tool && tool->error)
        set_failure(tool, at, error);
    return tool && !tool->error ? g_strdup(tool->out) : NULL;
}

static char *run(const char *const *words, const DkImageAt *at, GError **error)
{
    return run_within(words, at, TOOL_MS, error);
}

gboolean dk_image_read(DkImageAt at, IoImage *ret_image, GError **error)
{
    const char *words[] = {"info", "-U", "--backing-chain", "--output=json", "-f", at.format, at.address, NULL};

    dk_file_drop_chain_cache(at.address, at.format);
    g_autofree char *json = run(words, &at, error);
    if (json && io_image_parse(json, ret_image, error))
        return TRUE;
    g_prefix_error(error, "cannot inspect disk image %s: ", at.name);
    return FALSE;
}

void dk_image_measure(DkImageAt at, IoImage *image)
{
    const char *words[] = {"measure", "-U", "--output=json", "-O", "qcow2", "-f", at.format, at.address, NULL};
    g_autofree char *json = run_within(words, &at, MEASURE_MS, NULL);

    io_image_take_measure(image, json);
}

gboolean dk_image_create(const char *path, const char *format, const IoImage *like, GError **error)
{
    g_autofree char *size = g_strdup_printf("%" G_GUINT64_FORMAT, like->size_bytes);
    const char *options = strcmp(format, "qcow2") == 0 ? like->options : NULL;
    const char *words[] = {"create", "-q", "-f", format, path, size, options ? "-o" : NULL, options, NULL};
    g_autofree char *out = run(words, &(DkImageAt){.name = path, .address = path}, error);

    return out != NULL;
}

gboolean dk_image_is_blank(DkImageAt at, const char *scratch, gboolean *ret_blank, GError **error)
{
    g_autofree char *from = g_strconcat("if=", at.address, NULL), *to = g_strconcat("of=", scratch, NULL),
                    *front = NULL;
    const char *words[] = {"dd", "-U", "-f", "raw", "-O", "raw", "bs=1048576", "count=1", from, to, NULL};
    gsize len = 0;

    dk_file_drop_cache(at.address);
    g_autofree char *out = run(words, &at, error);
    gboolean ok = out && g_file_get_contents(scratch, &front, &len, error);
    g_unlink(scratch);
    if (!ok)
        return FALSE;
    gsize zeros = 0;
    while (zeros < MIN(len, FRONT_BYTES) && front[zeros] == 0)
        zeros++;
    *ret_blank = zeros == len;
    return TRUE;
}
