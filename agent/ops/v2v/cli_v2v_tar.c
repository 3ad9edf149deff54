/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_tar.h"

#include "agent/cli/cli_error.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#define HEADERS_MAX 4096U
#define EXTENSION_BYTES_MAX 65536U

typedef struct {
    char name[100], mode[8], uid[8], gid[8], size[12], mtime[12], checksum[8], type, link[100], magic[6], version[2];
    char user[32], group[32], major[8], minor[8], prefix[155], padding[12];
} Header;
G_STATIC_ASSERT(sizeof(Header) == CLI_V2V_TAR_BLOCK);

static void member_free(gpointer data)
{
    CliV2vMember *member = data;
    g_free(member->name);
    g_free(member);
}

static gboolean read_at(int fd, void *buffer, gsize len, guint64 offset, GError **error)
{
    gssize got = pread(fd, buffer, len, (off_t)offset);
    if (got == (gssize)len)
        return TRUE;
    g_set_error(error, CLI_ERROR, got < 0 ? CLI_EXIT_FAILED : CLI_EXIT_REFUSED, "%s; copy or export it again",
        got < 0 ? g_strerror(errno) : "the OVA is truncated");
    return FALSE;
}

GBytes *cli_v2v_tar_read(int fd, const CliV2vMember *member, GError **error)
{
    g_autofree char *data = g_malloc0(member->bytes + 1);
    return read_at(fd, data, member->bytes, member->offset, error)
               ? g_bytes_new_take(g_steal_pointer(&data), member->bytes)
               : NULL;
}

/* Octal, or from 8 GiB on binary with the first bit set. */
static guint64 field_number(const char *field, gsize len)
{
    guint64 value = 0;
    if ((guchar)field[0] != 0x80) {
        g_autofree char *text = g_strndup(field, len);
        return g_ascii_strtoull(text, NULL, 8);
    }
    for (gsize i = 1; i < len; i++)
        value = value << 8 | (guchar)field[i];
    return value;
}

static gboolean is_intact(const Header *header)
{
    Header blanked = *header;
    guint64 sum = 0;
    memset(blanked.checksum, ' ', sizeof blanked.checksum);
    for (gsize i = 0; i < sizeof blanked; i++)
        sum += ((const guchar *)&blanked)[i];
    return sum == field_number(header->checksum, sizeof header->checksum);
}

static GPtrArray *refuse_header(const Header *header, guint64 offset, GError **error)
{
    static const char *const magics[][2] = {
        {"\x1f\x8b", "tar -xf"}, {"\xfd\x37zXZ", "tar -xf"}, {"PK\x03\x04", "unzip"}};
    for (gsize i = 0; offset == 0 && i < G_N_ELEMENTS(magics); i++) {
        if (memcmp(header->name, magics[i][0], strlen(magics[i][0])) != 0)
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the OVA is compressed; unpack it into an empty directory with '%s FILE', and import the .ovf file",
            magics[i][1]);
        return NULL;
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "the file is damaged or not an OVA: there is no tar header at byte %" G_GUINT64_FORMAT
        "; copy or export it again",
        offset);
    return NULL;
}

static char *name_of(const Header *header)
{
    gboolean prefixed = memcmp(header->magic, "ustar", sizeof header->magic) == 0 && *header->prefix;
    return g_strdup_printf("%.155s%s%.100s", prefixed ? header->prefix : "", prefixed ? "/" : "", header->name);
}

/* A pax header has lines of "LENGTH KEY=VALUE". Returns: (transfer full) nullable. */
static char *pax_value(const char *text, const char *key)
{
    g_autofree char *pattern = g_strconcat(" ", key, "=", NULL);
    const char *found = strstr(text, pattern), *value = found ? found + strlen(pattern) : NULL;
    return value ? g_strndup(value, strcspn(value, "\n")) : NULL;
}

/* GNU's 'L' and pax's 'x' describe the member that follows them. */
static gboolean read_extension(int fd, char type, const CliV2vMember *extension, CliV2vMember *next, GError **error)
{
    g_autofree char *text = g_malloc0(EXTENSION_BYTES_MAX + 1);
    if (!read_at(fd, text, MIN(extension->bytes, EXTENSION_BYTES_MAX), extension->offset, error))
        return FALSE;
    g_autofree char *size = type == 'x' ? pax_value(text, "size") : NULL;
    next->name = type == 'x' ? pax_value(text, "path") : g_strdup(text);
    next->bytes = size ? g_ascii_strtoull(size, NULL, 10) : 0;
    return TRUE;
}

GPtrArray *cli_v2v_tar_list(int fd, guint64 file_bytes, GError **error)
{
    g_autoptr(GPtrArray) members = g_ptr_array_new_with_free_func(member_free);
    CliV2vMember next = {0};
    guint64 offset = 0;
    for (guint i = 0; i < HEADERS_MAX && offset < file_bytes; i++) {
        static const Header end;
        Header header = {0};
        g_autofree char *name = g_steal_pointer(&next.name);
        if (!read_at(fd, &header, offset ? sizeof header : MIN(sizeof header, file_bytes), offset, error))
            return NULL;
        if (offset > 0 && memcmp(&header, &end, sizeof end) == 0)
            break;
        if (!is_intact(&header))
            return refuse_header(&header, offset, error);
        name = name ? name : name_of(&header);
        CliV2vMember member = {.offset = offset + sizeof header,
            .bytes = next.bytes ? next.bytes : field_number(header.size, sizeof header.size)};
        next.bytes = 0;
        if (member.offset > file_bytes || member.bytes > file_bytes - member.offset) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
                "the OVA is truncated: it ends in the middle of %s; copy or export it again", name);
            return NULL;
        }
        if ((header.type == 'L' || header.type == 'x') && !read_extension(fd, header.type, &member, &next, error))
            return NULL;
        if (header.type == '0' || header.type == '\0') {
            member.name = g_strdup(name + (g_str_has_prefix(name, "./") ? 2 : 0));
            g_ptr_array_add(members, g_memdup2(&member, sizeof member));
        }
        offset = member.offset + (member.bytes + sizeof header - 1) / sizeof header * sizeof header;
    }
    g_free(next.name);
    return g_steal_pointer(&members);
}
