/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_client - connections to the CIB manager whose changes of the status section Pacemaker does not undo. */
#ifndef IO_CIB_CLIENT_H
#define IO_CIB_CLIENT_H

#include <glib.h>

/**
 * io_cib_client_name - the name to sign on with.
 *
 * Since 2.1.7, Pacemaker answers a change of the nodes or the status section with an election, and rewrites every
 * resource history. That brings back the records that io_cib_forget.h deletes. It exempts a fixed list of clients
 * (cib__client_triggers_refresh), which has crm_resource and lacks cibadmin.
 */
const char *io_cib_client_name(void);

/** io_cib_client_remove - delete all that @xpath selects, which may be nothing. Blocks; for commands, not hactld. */
gboolean io_cib_client_remove(const char *xpath, GError **error);
/** io_cib_client_modify - likewise, give the selected element the attributes of @xml, which has its name and id. */
gboolean io_cib_client_modify(const char *xpath, const char *xml, GError **error);
/** io_cib_client_bump_if - likewise, raise the epoch if @xpath selects anything. */
gboolean io_cib_client_bump_if(const char *xpath, GError **error);

#endif
