/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_note - the hidden marker file .NAME.hactl-WORD beside the image NAME. It is stored with the data, so it outlives
 * the cluster's configuration. The calls block on the storage, use QEMU's user if necessary, and fail with errno. */
#ifndef IO_NOTE_H
#define IO_NOTE_H

#include <glib.h>

/** io_note_revalidate - make an NFS client see the notes that other hosts have just written. */
void io_note_revalidate(const char *image);
/** io_note_find - opens no file. @ret_written_ns: nullable. */
gboolean io_note_find(const char *image, const char *word, gint64 *ret_written_ns);
/** io_note_read - Returns: (transfer full), or NULL. */
char *io_note_read(const char *image, const char *word);

/** io_note_write, io_note_rename - durably. */
gboolean io_note_write(const char *image, const char *word, const char *content);
gboolean io_note_rename(const char *image, const char *from, const char *to);
/** io_note_remove - one that is not there is a success. */
gboolean io_note_remove(const char *image, const char *word);

/* The note of an image that a VM has left (io_trail.h). It has a line for each member but the last. */
#define IO_NOTE_LEFT "left"
typedef struct {
    const char *uuid;   /* the VM's */
    gint64 modified_ns; /* the image's, when it was left */
    const char *format; /* of @to; "" if that is no file */
    const char *to;
    const char *to_xml; /* nullable: its <disk> if it is no file. Only io_former.h has that, where root alone writes. */
} IoNoteLeft;

gboolean io_note_write_left(const char *image, const IoNoteLeft *note);
/** io_note_read_left - Returns: (transfer full) what @ret_note borrows; NULL unless the VM @uuid has such a note. */
GStrv io_note_read_left(const char *image, const char *uuid, IoNoteLeft *ret_note);

#endif
