/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_state - the progress or outcome of a disk copy: a small status file in /run/hactl/disks, reported on request. */
#ifndef DK_STATE_H
#define DK_STATE_H

#include "agent/disk/dk_copy.h"

typedef enum {
    DK_STATE_COPYING,
    DK_STATE_WAITING,   /* for libvirt, Pacemaker or hactld: why says it */
    DK_STATE_MOVED,     /* over; where: the source, if it is left */
    DK_STATE_CANCELLED, /* over: the disk stayed */
    DK_STATE_FAILED,    /* likewise; why says it */
    DK_STATES
} DkStateKind;

typedef struct {
    char *id; /* the copy's */
    DkStateKind kind;
    guint64 done_bytes, total_bytes;
    gboolean in_step;  /* DkCopy's */
    guint32 pause_ms;  /* for how long the guest stood still */
    char *why, *where; /* nullable */
} DkState;

/* The reason of the only failure after which the copy is kept. */
#define DK_STATE_BOTH_KEPT "the VM was switched to a different disk outside this storage move; both images were kept"

void dk_state_clear(DkState *state);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DkState, dk_state_clear)

const char *dk_state_word(DkStateKind kind);
gboolean dk_state_is_end(DkStateKind kind);

/** dk_state_left_ms - for how long the copy goes on at its speed. @taken_ms: so far; where nothing is copied yet, as
 * long again. */
gint64 dk_state_left_ms(const DkState *state, gint64 taken_ms);

/** dk_state_format, dk_state_parse - pure. Returns: (transfer full); FALSE for what is none. */
char *dk_state_format(const DkState *state);
gboolean dk_state_parse(const char *text, DkState *ret_state);

/** dk_state_write - for everybody on this host. What can't be written is not told. */
void dk_state_write(const char *run_dir, const char *vm, const DkState *state);
/** dk_state_read - Returns: (transfer full) the text; NULL: nothing is known of a copy of @vm since the host booted. */
char *dk_state_read(const char *run_dir, const char *vm);

#endif
