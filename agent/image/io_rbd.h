/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_rbd - how this host logs in to the Ceph of a pool or a disk, and Ceph's tool `rbd` with that login. The key stays
 * in libvirt's file, and is never on a command line. */
#ifndef IO_RBD_H
#define IO_RBD_H

#include "agent/base/io_xml.h"

#include <json-glib/json-glib.h>

#define IO_RBD_SECTION "hactl" /* of a pool's configuration file, with the keys "user" and "secret" */
#define IO_RBD_QUICK_MS 60000U
#define IO_RBD_ROOT_ENV "HACTL_RBD_ROOT" /* for tests: a directory that stands in for / */

/* Each member is nullable; Ceph's defaults then apply. */
typedef struct {
    char *conf;     /* path */
    char *monitors; /* as Ceph's mon_host */
    char *user;     /* without "client." */
    char *key_file;
    char *pool, *image; /* in Ceph */
    char *name, *id;    /* of hactl's pool */
} IoRbd;

void io_rbd_free(IoRbd *rbd);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoRbd, io_rbd_free)

/** io_rbd_of_path - @path: of an RBD pool or one of its volumes (ha_rbd.h).
 * Returns: (transfer full); NULL with G_IO_ERROR_NOT_INITIALIZED, "WHAT; REMEDY", if this host lacks the pool. */
IoRbd *io_rbd_of_path(const char *path, GError **error);

/** io_rbd_of_disk - of a <disk> with the protocol rbd. Returns: (transfer full); NULL if this host lacks its key. */
IoRbd *io_rbd_of_disk(const xmlNode *disk, GError **error);

/** io_rbd_source_xml - libvirt's <source> for a volume of a pool. Returns: (transfer full). */
char *io_rbd_source_xml(const IoRbd *rbd);

/**
 * io_rbd_run - run `rbd` in the pool, and wait for it.
 * @words: its command and arguments, NULL-terminated.
 * Returns: (transfer full) its output; NULL with G_IO_ERROR, whose code stands for the errno with which it exited.
 */
char *io_rbd_run(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error);
/** io_rbd_run_on_image - the same, with rbd->image as the last argument. */
char *io_rbd_run_on_image(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error);
/** io_rbd_ask - io_rbd_run for a command that prints JSON. Returns: (transfer full). */
JsonNode *io_rbd_ask(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error);
/** io_rbd_list - the same for a list. Returns: (transfer full) JsonObject*. */
GPtrArray *io_rbd_list(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error);

/** io_rbd_is_missing - does @error (nullable) of these say that the image or snapshot does not exist? */
gboolean io_rbd_is_missing(const GError *error);
/** io_rbd_is_busy - or that a client has the image open? */
gboolean io_rbd_is_busy(const GError *error);

#endif
