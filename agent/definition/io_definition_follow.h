/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_follow - update a definition after the disks of the running VM have changed: a snapshot added an
 * overlay, or a block copy or commit moved a disk. The next start has to use the newest image.
 */
#ifndef IO_DEFINITION_FOLLOW_H
#define IO_DEFINITION_FOLLOW_H

#include <glib.h>

/**
 * io_definition_follow - the definition with the disks that the VM writes to now.
 * @next: the definition for its next start. @started: the one that it was started with; often the same.
 * @live: the running domain's XML.
 * @ret_words: nullable; (transfer full), set with the result: "vda=/srv/web.snap1", separated by blanks.
 *
 * A disk that @next changes by itself is left as its author wants it, and so are CD-ROMs, <readonly/>, <shareable/> and
 * <transient/> ones. The exception is an image that the VM has since moved to, and now writes to an overlay of.
 * Returns: (transfer full); NULL when nothing has to change, or a text can't be read.
 */
char *io_definition_follow(const char *next, const char *started, const char *live, char **ret_words);

/** io_definition_follow_conflicts - the disks that cannot follow: they were changed under the running VM, and @next
 * names a third image. Returns: (transfer full) like ret_words; NULL: there is none. */
char *io_definition_follow_conflicts(const char *next, const char *started, const char *live);

/** io_definition_follow_mark - the hash of the definition that a running domain was started with, and its name, out of
 * its XML. Returns: (transfer full), NULL without a mark. @ret_name: (transfer full), set with it. */
char *io_definition_follow_mark(const char *live, char **ret_name);

#endif
