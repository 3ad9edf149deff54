/* SPDX-License-Identifier: GPL-2.0-or-later */
/* su_libvirt - have this host's libvirt use hactl's certificates, and listen for the other hosts by TLS. */
#ifndef SU_LIBVIRT_H
#define SU_LIBVIRT_H

#include <glib.h>

/**
 * su_libvirt_serve - name the migration's certificates in qemu.conf, enable the TLS socket, and have libvirt read both.
 * A daemon is restarted only where it has to be, and never while a VM arrives here or leaves. Blocks, for minutes then.
 * @ret_restarted: was it?
 */
gboolean su_libvirt_serve(gboolean *ret_restarted, GError **error);

/**
 * su_libvirt_listens - is the TLS socket open that this host's libvirt is to have? TRUE where none is enabled.
 * Blocks.
 */
gboolean su_libvirt_listens(void);

/** su_libvirt_open - open it again. libvirt's daemon is restarted for it; no VM notices, a migration fails. Blocks. */
gboolean su_libvirt_open(GError **error);

/** su_libvirt_reload - have the daemon read its certificates, if it runs and is to listen. FALSE: it refuses them.
 * Blocks. */
gboolean su_libvirt_reload(void);

/** su_libvirt_close - close it until su_libvirt_open or the next boot, so that the daemon starts without certificates.
 * Blocks. */
gboolean su_libvirt_close(GError **error);

/** su_libvirt_refresh - have the daemon use the certificates that are on disk now. If it cannot reload them, it is
 * restarted as by su_libvirt_open. Blocks. */
gboolean su_libvirt_refresh(GError **error);

/** su_libvirt_disable - disable and stop the TLS socket. A running daemon holds it open until su_libvirt_restart. */
gboolean su_libvirt_disable(GError **error);

/** su_libvirt_restart - restart the daemon that listens, if it runs. No VM is stopped. Blocks. */
gboolean su_libvirt_restart(GError **error);

#endif
