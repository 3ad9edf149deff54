/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pool_spec - a named pool: shared storage that an admin has added with `hactl pool add`. Pure.
 *
 * In the CIB it is the property `hactl-pool-NAME`: "kind=nfs source=nas1:/vms path=/srv/hactl/nas id=3f9c...", with
 * URI escapes in the values. Anyone who can write to the CIB can put any text there, and the values end up in unit
 * files and command lines. So a property counts only if it passes the same checks as what an admin types.
 */
#ifndef HA_POOL_SPEC_H
#define HA_POOL_SPEC_H

#include "agent/core/model/ha_config.h"
#include "agent/core/util/ha_field.h"

#define HA_POOL_PROPERTY "hactl-pool-" /* followed by the pool's name */
#define HA_POOL_SPECS_MAX 256U
#define HA_POOL_NAME_MAX 32U
#define HA_POOL_NAME_FORM "up to 32 letters, digits, \"-\" and \"_\", beginning with a letter"
#define HA_POOL_MOUNTS                                                                                                 \
    "/srv/hactl" /* an NFS pool is mounted at NAME in this directory, unless the admin names a path */

/* A host's fact (ha_fact.h). Subject: a pool that the host could not set up or remove; text: "WHAT; REMEDY". */
#define HA_POOL_SETUP_FACT "pool-setup"

/* On the wire: new kinds go at the end. */
typedef enum {
    HA_POOL_KIND_DIR,   /* a shared directory that the admin mounts; no source */
    HA_POOL_KIND_NFS,   /* source: SERVER:/PATH; path: the mount point */
    HA_POOL_KIND_LVM,   /* source: the physical volume; path: /dev/VG */
    HA_POOL_KIND_CLONE, /* source: the ID of a Pacemaker clone; path: the directory that it mounts */
    HA_POOL_KIND_RBD,   /* source: the pool in Ceph; path: a URL (ha_rbd.h) */
    HA_POOL_KINDS
} HaPoolKind;

typedef struct {
    char *name; /* first: sorted by it */
    HaPoolKind kind;
    char *source;  /* nullable: see HaPoolKind */
    char *path;    /* the directory or URL below which its volumes are; NULL only until the pool has been added */
    char *options; /* nullable: the admin's mount options, of NFS only */
    char *id; /* by which a host recognizes the storage: letters, digits and "-"; NULL until the pool has been added */
} HaPoolSpec;

extern const HaRecord ha_pool_spec_record;

HaPoolSpec *ha_pool_spec_new(const char *name, HaPoolKind kind);
HaPoolSpec *ha_pool_spec_copy(const HaPoolSpec *pool);
void ha_pool_spec_free(HaPoolSpec *pool);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPoolSpec, ha_pool_spec_free)

/** ha_pool_kind_word - "nfs": the kind in the property, the manifest and JSON, and its option of `pool add`. */
const char *ha_pool_kind_word(guint kind);
/** ha_pool_kind_find - the inverse. Returns: FALSE if @word is no kind's. */
gboolean ha_pool_kind_find(const char *word, HaPoolKind *ret_kind);

/** ha_pool_name_valid - does @name (nullable) have HA_POOL_NAME_FORM? */
gboolean ha_pool_name_valid(const char *name);

/**
 * ha_pool_spec_typed - a pool as an admin describes it, without an ID. Defaults are filled in, and redundant slashes
 * removed.
 * @where: the directory of HA_POOL_KIND_DIR, otherwise the source. @path, @options: nullable.
 * @ret_fault: (transfer full) "WHAT; REMEDY", set when NULL is returned.
 */
HaPoolSpec *ha_pool_spec_typed(
    const char *name, HaPoolKind kind, const char *where, const char *path, const char *options, char **ret_fault);

/** ha_pool_spec_fault - check every member. @added: path and ID are required too.
 * Returns: (transfer full) "WHAT; REMEDY"; NULL if the pool is valid. */
char *ha_pool_spec_fault(const HaPoolSpec *pool, gboolean added);

/** ha_pool_spec_matches - is @pool, which has been added, what @typed asks for? */
gboolean ha_pool_spec_matches(const HaPoolSpec *pool, const HaPoolSpec *typed);

/** ha_pool_spec_conflict - does @pool share its name, its source or part of its path with one of @others (HaPoolSpec*)?
 * Returns: (transfer full) "WHAT; REMEDY"; NULL if not. */
char *ha_pool_spec_conflict(const HaPoolSpec *pool, const GPtrArray *others);

/** ha_pool_spec_format - the property's value. Returns: (transfer full). */
char *ha_pool_spec_format(const HaPoolSpec *pool);
/** ha_pool_spec_parse - the inverse, for a pool that has been added. Unknown keys are ignored.
 * @ret_fault: nullable; (transfer full) "WHAT; REMEDY", set when NULL is returned. */
HaPoolSpec *ha_pool_spec_parse(const char *name, const char *text, char **ret_fault);

/** ha_pool_spec_line - "NAME VALUE", as hosts pass a pool to each other. Returns: (transfer full), without a newline.
 */
char *ha_pool_spec_line(const HaPoolSpec *pool);
/** ha_pool_spec_parse_line - the inverse. @added: as of ha_pool_spec_fault. @ret_fault: as above. */
HaPoolSpec *ha_pool_spec_parse_line(const char *line, gboolean added, char **ret_fault);

/** ha_pool_specs_new - Returns: (transfer full) an empty array that owns its HaPoolSpec*. */
GPtrArray *ha_pool_specs_new(void);
/** ha_pool_specs_read - the cluster's valid pools. Returns: (transfer full) HaPoolSpec*, ascending name. */
GPtrArray *ha_pool_specs_read(const HaConfig *config);

/** ha_pool_spec_describe - "nfs nas1:/vms at /srv/hactl/nas". Returns: (transfer full). */
char *ha_pool_spec_describe(const HaPoolSpec *pool);
/** ha_pool_spec_key - the key under which hosts probe it (HaReportStorage). Returns: (transfer full). */
char *ha_pool_spec_key(const HaPoolSpec *pool);
/** ha_pool_spec_has_own_path - does hactl choose the path of this kind of pool, so that an admin gives none? */
gboolean ha_pool_spec_has_own_path(HaPoolKind kind);
/** ha_pool_spec_holds - is @path the pool's directory, or below it? */
gboolean ha_pool_spec_holds(const HaPoolSpec *pool, const char *path);

#endif
