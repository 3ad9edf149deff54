/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_patient - adjust a definition for the start, so that the VM pauses while its storage is unavailable,
 * and restarts when its guest reboots.
 *
 * By default QEMU passes the I/O error to the guest, whose file system then stays read-only. With <on_reboot>destroy,
 * which virt-install writes for an installation, a reboot would stop the VM. The cluster's definition stays as the
 * admin wrote it.
 */
#ifndef IO_DEFINITION_PATIENT_H
#define IO_DEFINITION_PATIENT_H

/**
 * io_definition_patient - error_policy='stop' for each disk that names no policy for errors, on a bus whose disks have
 * one; restart for <on_reboot>; no blanks around names and numbers, as definitions of an earlier hactl may have them
 * (io_definition_trim.h). Returns: (transfer full); NULL when there is nothing to change, or @xml is none.
 */
char *io_definition_patient(const char *xml);

/** io_definition_patient_device - the same for one @device that is attached to a running VM. Returns: (transfer full)
 * a copy if there is nothing to change. */
char *io_definition_patient_device(const char *device);

#endif
