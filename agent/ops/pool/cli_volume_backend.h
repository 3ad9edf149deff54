/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_volume_backend - what cli_volume.c needs from each kind of pool. Errors are "WHAT; REMEDY", without the title. */
#ifndef CLI_VOLUME_BACKEND_H
#define CLI_VOLUME_BACKEND_H

#include "agent/ops/pool/cli_volume.h"

/** CliVolumeFill - write the content of a new volume that is at @path for now. */
typedef gboolean (*CliVolumeFill)(const char *path, gpointer data, GError **error);

typedef struct {
    gboolean thin;
    guint64 unit_bytes; /* as cli_volume_unit_bytes; 0: a sector */
    /** plan - set the members of @volume, which has its pool, as `make` or `build` might. */
    void (*plan)(CliVolume *volume, const char *vm, const char *label, gboolean iso);
    /** room - also checks that this host has the pool. Both figures may be CLI_VOLUME_UNKNOWN. */
    gboolean (*room)(const HaPoolSpec *pool, guint64 *ret_free_bytes, guint64 *ret_total_bytes, GError **error);
    /**
     * make - a new volume of at least @size_bytes that reads as zeros, and that this host can write to.
     * @volume: has its pool; gets the other members. @iso: it must be raw.
     */
    gboolean (*make)(
        CliVolume *volume, const char *vm, const char *label, guint64 size_bytes, gboolean iso, GError **error);
    /** build - in place of `make`, where a volume gets its name only after @fill (nullable). A failure leaves none. */
    gboolean (*build)(CliVolume *volume, const char *vm, const char *label, guint64 size_bytes, CliVolumeFill fill,
        gpointer data, GError **error);
    /** grow - as cli_volume_grow. */
    gboolean (*grow)(const HaPoolSpec *pool, const char *path, const char *format, guint64 size_bytes, gboolean running,
        GError **error);
    /** identify - as cli_volume_identity. */
    char *(*identify)(const HaPoolSpec *pool, const char *path);
    /** remove - @identity: nullable; refuse a volume that has another. A volume that is already gone is a success.
     * @fresh: this command created it. */
    gboolean (*remove)(const HaPoolSpec *pool, const char *path, const char *identity, gboolean fresh, GError **error);
    gboolean (*exists)(const HaPoolSpec *pool, const char *path, gboolean *ret_exists, GError **error);
    /** list, set_aside - NULL where volumes are files. Their errors begin with @title. */
    gboolean (*list)(const HaPoolSpec *pool, const char *title, CliVolumeList *list, GError **error);
    gboolean (*set_aside)(
        const char *title, const HaPoolSpec *pool, const char *path, char **ret_where, GError **error);
} CliVolumeBackend;

extern const CliVolumeBackend cli_volume_dir, cli_volume_lvm, cli_volume_rbd;

/** cli_volume_list_add - for `list`. @path, @active_on: (transfer full). */
void cli_volume_list_add(CliVolumeList *list, char *path, guint64 size_bytes, GStrv active_on);

/** cli_volume_stem - "VM-LABEL" in letters, digits and ._-, beginning with a letter, digit or "_". Returns: (transfer
 * full). */
char *cli_volume_stem(const char *vm, const char *label);

#endif
