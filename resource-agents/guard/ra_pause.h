/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_pause - pauses this host's pacemaker-controld when ra_grace.h says so. */
#pragma once

/** ra_pause_watch - on the default main context, for the life of the process. */
void ra_pause_watch(void);

/** ra_pause_end - let the controller continue, whichever process paused it. systemd runs this when the guard has ended.
 */
void ra_pause_end(void);
