/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_lvm_mark - the cluster's lock on a pool's volume group: the property hactl-lvm-POOL, in a set of its own.
 *
 *   "held TOKEN NODE"  a command on NODE may be changing the group
 *   "free VERSION"     nobody is; the last change left LVM's sequence number at VERSION (0: unknown)
 *
 * Every write is conditional on the previous value. A held mark is taken over only when NODE says that the command has
 * ended (cli_lvm_turn.h), or when NODE was fenced; time plays no part.
 */
#ifndef CLI_LVM_MARK_H
#define CLI_LVM_MARK_H

#include "agent/base/io_xml.h"

typedef struct {
    char *text;         /* the value as it is; NULL: there is no mark */
    char *token, *node; /* NULL unless it is held */
    guint64 version;    /* 0 unless it is free, and the version is known */
} CliLvmMark;

void cli_lvm_mark_clear(CliLvmMark *mark);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliLvmMark, cli_lvm_mark_clear)

/* What is known of a host that is not a corosync member. */
typedef enum {
    CLI_LVM_LOST,   /* nothing: it may be changing the group, in a partition of its own */
    CLI_LVM_LEFT,   /* it stopped Pacemaker in good order, but may still be up, and have active volumes */
    CLI_LVM_FENCED, /* it has no active volume and runs no command */
} CliLvmAbsence;

/** cli_lvm_mark_query - Returns: (transfer full) the excerpt of the CIB that the functions below read. */
xmlDoc *cli_lvm_mark_query(GError **error);
/** cli_lvm_mark_parse, cli_lvm_mark_absence, cli_lvm_mark_cluster - pure. The last returns (transfer full) the
 * cluster's name, in the characters of an LVM tag. A value that cannot be read counts as free. */
CliLvmMark cli_lvm_mark_parse(const xmlDoc *cib, const char *pool);
CliLvmAbsence cli_lvm_mark_absence(const xmlDoc *cib, const char *node);
char *cli_lvm_mark_cluster(const xmlDoc *cib);

/** cli_lvm_mark_has_pool - has the cluster accepted a pool of this name? Pure. */
gboolean cli_lvm_mark_has_pool(const xmlDoc *cib, const char *pool);

/** cli_lvm_mark_held, cli_lvm_mark_free - Returns: (transfer full) the values. */
char *cli_lvm_mark_held(const char *token, const char *node);
char *cli_lvm_mark_free(guint64 version);

/**
 * cli_lvm_mark_swap - write @to, if the mark is still @from. Either may be NULL, for no mark.
 * @ret_swapped: FALSE if somebody else has changed it; a deletion does not tell.
 * Returns: FALSE with @error; the write may have happened then.
 */
gboolean cli_lvm_mark_swap(const char *pool, const char *from, const char *to, gboolean *ret_swapped, GError **error);

#endif
