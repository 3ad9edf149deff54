/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/create/cli_source.h"

#include "agent/base/io_run.h"
#include "agent/base/io_user.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/create/cli_image_head.h"
#include "agent/ops/create/cli_image_map.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/image/io_image.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define CHECK_MS 600000U
#define CHECK_CORRUPT 2 /* qemu-img check's exit codes */
#define CHECK_LEAKS 3

/* Offsets: QEMU's docs/interop/qcow2.txt, and ECMA-119 section 8.4. */
#define QCOW2_VERSION 4U
#define QCOW2_ENCRYPTION 32U
#define ISO_DESCRIPTOR 32768U
#define ISO_BLOCKS (ISO_DESCRIPTOR + 84U)
#define ISO_BLOCK_BYTES (ISO_DESCRIPTOR + 130U)
#define MBR_SIGNATURE 510U

typedef struct {
    const char *path; /* as the admin typed it */
    guint64 file_bytes;
    guint8 bytes[CLI_IMAGE_HEAD_BYTES]; /* zeros behind the end of the file */
} Head;

void cli_source_free(CliSource *source)
{
    g_free(source->path);
    g_free(source);
}

static gboolean refuse(const Head *head, const char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s %s", head->path, why);
    return FALSE;
}

static gboolean read_head(Head *head, GError **error)
{
    struct stat st = {0};
    if (g_regex_match_simple("^(https?|ftp)://", head->path, G_REGEX_CASELESS, G_REGEX_MATCH_DEFAULT))
        return refuse(head, "is a URL; download the file first", error);
    int fd = io_user_open(head->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    gboolean ok =
        fd >= 0 && fstat(fd, &st) == 0 && (!S_ISREG(st.st_mode) || pread(fd, head->bytes, sizeof head->bytes, 0) >= 0);
    int code = errno;
    if (fd >= 0)
        close(fd);
    if (!ok) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_FAILED, "cannot read %s: %s; check the path", head->path, g_strerror(code));
        return FALSE;
    }
    head->file_bytes = (guint64)st.st_size;
    return S_ISREG(st.st_mode) || refuse(head, "is not a regular file; give the path of an image file", error);
}

static gboolean has(const Head *head, gsize offset, const char *magic)
{
    return memcmp(head->bytes + offset, magic, strlen(magic)) == 0;
}

static guint64 big_endian(const Head *head, gsize offset, gsize len)
{
    guint64 value = 0;
    for (gsize i = 0; i < len; i++)
        value = value << 8U | head->bytes[offset + i];
    return value;
}

static gboolean is_iso(const Head *head)
{
    return has(head, ISO_DESCRIPTOR + 1, "CD001") || has(head, ISO_DESCRIPTOR + 1, "BEA01");
}

static gboolean check_unpacked(const Head *head, GError **error)
{
    static const struct {
        gsize offset;
        const char *magic, *what, *command;
    } packers[] = {
        {0, "\3757zXZ", "compressed with xz", "xz -dk"},
        {0, "\037\213\010", "compressed with gzip", "gzip -dk"},
        {0, "BZh", "compressed with bzip2", "bzip2 -dk"},
        {0, "\050\265\057\375", "compressed with zstd", "zstd -d"},
        {0, "PK\003\004", "a ZIP archive", "unzip"},
        {257, "ustar", "a tar archive", "tar -xf"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(packers); i++) {
        if (!has(head, packers[i].offset, packers[i].magic))
            continue;
        g_autofree char *typed = ha_vm_name_typed(head->path);
        g_autofree char *why = g_strdup_printf(
            "is %s; unpack it first, for example with: %s %s", packers[i].what, packers[i].command, typed);
        return refuse(head, why, error);
    }
    return TRUE;
}

static gboolean check_qcow2_header(const Head *head, GError **error)
{
    guint64 version = big_endian(head, QCOW2_VERSION, 4);
    if (version != 2 && version != 3)
        return refuse(head, "has an unsupported version of the qcow format; use a qcow2 or raw image", error);
    if (cli_image_head_names_files(head->bytes))
        return refuse(head,
            "refers to a backing file or an external data file, whose content would be copied into the VM; if you "
            "trust the image, make a self-contained copy with 'qemu-img convert'",
            error);
    if (big_endian(head, QCOW2_ENCRYPTION, 4) != 0)
        return refuse(head, "is encrypted; make an unencrypted copy with 'qemu-img convert'", error);
    return TRUE;
}

static gboolean check_raw_header(const Head *head, GError **error)
{
    if (has(head, 0, "KDMV") || has(head, 0, "# Disk Descriptor") || has(head, 0, "vhdxfile") ||
        has(head, 0, "conectix") || has(head, 64, "\177\020\332\276"))
        return refuse(head,
            "is a disk of another hypervisor, not a qcow2 or raw image; import it with 'hactl vm import', or convert "
            "it with 'qemu-img convert'",
            error);
    if (is_iso(head))
        return refuse(head, "is an ISO image; use --iso instead of --image", error);
    if (!has(head, MBR_SIGNATURE, "\125\252"))
        return refuse(head,
            "is neither a qcow2 image nor a raw image with a boot sector; check that the download succeeded", error);
    if (cli_image_head_length(head->bytes, "raw") > head->file_bytes)
        return refuse(head, "is truncated: a partition extends beyond the end of the file; download it again", error);
    return TRUE;
}

static gboolean check_qcow2_end(const Head *head, const char *path, GError **error)
{
    g_autoptr(GError) why = NULL;
    guint64 needed_bytes = 0;
    if (cli_image_map_length(path, "qcow2", &needed_bytes, &why))
        return needed_bytes <= head->file_bytes || refuse(head, "is truncated; download it again", error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot check %s: %s; check that the file is complete and readable",
        head->path, why->message);
    return FALSE;
}

/* qemu-img convert reads the missing part of a truncated image as zeros, and succeeds. */
static gboolean check_qcow2_tables(const Head *head, const char *path, GError **error)
{
    const char *const argv[] = {"qemu-img", "check", "-q", "-f", "qcow2", path, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, CHECK_MS);
    gboolean exited = run->outcome == IO_TOOL_EXITED;
    if (!run->error || (exited && run->exit_code == CHECK_LEAKS))
        return check_qcow2_end(head, path, error);
    if (exited && run->exit_code == CHECK_CORRUPT)
        return refuse(head, "is damaged or incomplete according to 'qemu-img check'; download it again", error);
    if (strstr(run->err, "\" lock"))
        return refuse(head, "is in use by another process; stop the VM that uses it", error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot check %s: %s; %s", head->path, run->error,
        exited ? "check that the file is complete and readable" : "check that qemu-utils is installed");
    return FALSE;
}

static CliSource *source_new(const Head *head, const char *format)
{
    CliSource *source = g_new0(CliSource, 1);
    g_autofree char *here = g_get_current_dir();
    source->path = g_path_is_absolute(head->path) ? g_strdup(head->path) : g_build_filename(here, head->path, NULL);
    source->format = format;
    source->size_bytes = source->held_bytes = head->file_bytes;
    return source;
}

CliSource *cli_source_image(const char *path, GError **error)
{
    Head head = {.path = path};
    if (!read_head(&head, error) || !check_unpacked(&head, error))
        return NULL;
    gboolean qcow2 = has(&head, 0, "QFI\373");
    g_autoptr(CliSource) source = source_new(&head, qcow2 ? "qcow2" : "raw");
    if (qcow2 ? !check_qcow2_header(&head, error) || !check_qcow2_tables(&head, source->path, error)
              : !check_raw_header(&head, error))
        return NULL;
    g_auto(IoImage) image = {0};
    g_autoptr(GError) why = NULL;
    if (!io_image_read_file(source->path, source->format, &image, &why)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_FAILED, "%s; check that the file is complete and readable", why->message);
        return NULL;
    }
    source->size_bytes = image.size_bytes;
    source->held_bytes = image.held_bytes;
    return g_steal_pointer(&source);
}

CliSource *cli_source_iso(const char *path, GError **error)
{
    Head head = {.path = path};
    if (!read_head(&head, error) || !check_unpacked(&head, error))
        return NULL;
    if (!is_iso(&head)) {
        refuse(&head, "is not an ISO image; check that the download succeeded, or use --image for a disk image", error);
        return NULL;
    }
    if (has(&head, ISO_DESCRIPTOR, "\001CD001") &&
        big_endian(&head, ISO_BLOCKS, 4) * big_endian(&head, ISO_BLOCK_BYTES, 2) > head.file_bytes) {
        refuse(&head, "is shorter than its header says; download it again", error);
        return NULL;
    }
    return source_new(&head, "raw");
}
