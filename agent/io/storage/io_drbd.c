/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_drbd.h"

#include <string.h>

#include "agent/base/io_run.h"

#define STATUS_MS 10000u
#define UNKNOWN_FORMAT "the output of drbdsetup status is not understood"

/* The output is words: a name without a colon begins a resource (at the start of a line) or a peer, and KEY:VALUE
 * describes it. Long lines are wrapped anywhere. */
typedef struct {
    const char *resource, *peer; /* nullable */
    gboolean has_role;           /* the resource has, as every real one does */
    gboolean has_peer, has_copy; /* the resource has a peer, and one whose disk is UpToDate */
    gboolean has_disk;           /* the peer has told the state of one */
    gboolean diskless;           /* the peer's last volume is, and it is not yet known to be a client by design */
} Reader;

static char *disk_objection(const Reader *reader, const char *state)
{
    return g_strdup_printf(
        "the disk of DRBD resource %s on %s is %s, not UpToDate", reader->resource, reader->peer, state);
}

static char *end_peer(Reader *reader)
{
    char *why = NULL;
    if (reader->peer && (reader->diskless || !reader->has_disk))
        why = disk_objection(reader, reader->diskless ? "Diskless" : "unknown");
    reader->has_peer |= reader->peer != NULL;
    reader->peer = NULL;
    reader->has_disk = reader->diskless = FALSE;
    return why;
}

static char *end_resource(Reader *reader)
{
    char *why = reader->resource && !reader->has_role ? g_strdup(UNKNOWN_FORMAT) : end_peer(reader);
    if (!why && reader->has_peer && !reader->has_copy)
        why = g_strdup_printf("this host has the only disk of DRBD resource %s", reader->resource);
    *reader = (Reader){0};
    return why;
}

static char *take_state(Reader *reader, const char *key, const char *value)
{
    reader->has_role |= strcmp(key, "role") == 0;
    if (!reader->peer)
        return reader->resource ? NULL : g_strdup(UNKNOWN_FORMAT);
    if (strcmp(key, "connection") == 0 && strcmp(value, "Connected") != 0)
        return g_strdup_printf("DRBD resource %s is not connected to %s (%s)", reader->resource, reader->peer, value);
    if (strcmp(key, "peer-client") == 0 && strcmp(value, "yes") == 0)
        reader->diskless = FALSE;
    if (strcmp(key, "peer-disk") != 0 && strcmp(key, "disk") != 0)
        return NULL;
    if (reader->diskless)
        return disk_objection(reader, "Diskless");
    reader->has_disk = TRUE;
    reader->has_copy |= strcmp(value, "UpToDate") == 0;
    reader->diskless = strcmp(value, "Diskless") == 0;
    return reader->diskless || strcmp(value, "UpToDate") == 0 ? NULL : disk_objection(reader, value);
}

/* @word: changed, and borrowed by @reader. */
static char *take_word(Reader *reader, char *word, gboolean begins_line)
{
    char *colon = strchr(word, ':');
    if (colon) {
        *colon = '\0';
        return take_state(reader, word, colon + 1);
    }
    char *why = begins_line ? end_resource(reader) : end_peer(reader);
    *(begins_line ? &reader->resource : &reader->peer) = word;
    return why ? why : reader->resource ? NULL : g_strdup(UNKNOWN_FORMAT);
}

char *io_drbd_objection(const char *status, gboolean *ret_present)
{
    g_autofree char *text = g_utf8_make_valid(status, -1);
    Reader reader = {0};
    char *why = NULL, *lines = NULL;
    *ret_present = FALSE;
    for (char *line = strtok_r(text, "\n", &lines); line && !why; line = strtok_r(NULL, "\n", &lines)) {
        char *words = NULL;
        if (*line == '#') /* "# No currently configured DRBD found." */
            continue;
        for (char *word = strtok_r(line, " \t", &words); word && !why; word = strtok_r(NULL, " \t", &words)) {
            *ret_present = TRUE;
            why = take_word(&reader, word, word == line);
        }
    }
    return why ? why : end_resource(&reader);
}

char *io_drbd_ask(const char *proc, gboolean *ret_present)
{
    static const char *const argv[] = {"drbdsetup", "status", "all", "--verbose", NULL};
    g_autofree char *module = g_build_filename(proc, "drbd", NULL);
    *ret_present = g_file_test(module, G_FILE_TEST_EXISTS); /* drbdsetup would try to load it */
    if (!*ret_present)
        return NULL;
    g_autoptr(IoRun) run = io_run(argv, NULL, STATUS_MS);
    if (run->error)
        return g_strdelimit(g_strdup_printf("DRBD cannot be queried (%s)", run->error), ";\n", ',');
    return io_drbd_objection(run->out, ret_present);
}
