/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_qcow2 - the header of a qcow2 file, which a VM may be using. qemu-img would need a process for each file, and a
 * start reads whole chains. Only the C library is used, so that hactl-storage can link it. All calls block on storage.
 */
#ifndef IO_QCOW2_H
#define IO_QCOW2_H

#include <stdbool.h>
#include <stdint.h>

typedef struct {
    bool valid; /* it is a qcow2 file; otherwise the rest is zero */
    bool encrypted, has_data_file;
    char backing[1024];      /* as the header spells it; "" if there is none */
    char backing_format[16]; /* "" if the header does not say */
    uint64_t table_offset, table_bytes;
} IoQcow2;

/** io_qcow2_open - open a regular file, if necessary as QEMU's user. @access: O_RDONLY or O_RDWR.
 * Returns: a descriptor, or -1 with errno. */
int io_qcow2_open(const char *path, int access);

/** io_qcow2_refresh - make an image of any format show what another host has just written. NFS does that when a file is
 * opened, but FUSE (GlusterFS) trusts its cached size and pages for a while. */
void io_qcow2_refresh(int fd);

/** io_qcow2_read - Returns: false with errno if the file cannot be read. */
bool io_qcow2_read(int fd, IoQcow2 *ret_header);

/** io_qcow2_is_empty - is it certain that nothing was ever written to the disk that this file holds? */
bool io_qcow2_is_empty(int fd, const IoQcow2 *header);

#endif
