/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sn_bmc - build ipmitool's command line for this host's own BMC. Internal to this folder. */
#ifndef SN_BMC_H
#define SN_BMC_H

#include "agent/sensor/sn_sensor.h"

#define SN_BMC_LOGGED_IN "hactl: logged in" /* a line of an unbuffered command: its test of the login has ended */

typedef struct {
    GPtrArray *argv; /* char*; the arguments of ipmitool's command follow, then NULL */
    char *input;     /* what it reads first: the password; nullable */
} SnBmc;

/** sn_bmc_command - the device of the host, or the network with what its fence device says. @buffered: FALSE: each line
 * comes as it is written. Returns: FALSE, and has ended the look, when there is neither, no ipmitool, or a login that
 * the BMC has rejected. */
gboolean sn_bmc_command(SnSensor *sensor, gboolean buffered, SnBmc *ret_bmc);
/** sn_bmc_rejected - does @output of the command show a rejected login? It is recorded then. Returns: (transfer full)
 * the sensor's reason; NULL: it does not. */
char *sn_bmc_rejected(const SnSensor *sensor, const char *output);
/** sn_bmc_add - append the words, and the end. */
void sn_bmc_add(SnBmc *bmc, const char *const *words);
void sn_bmc_clear(SnBmc *bmc);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(SnBmc, sn_bmc_clear)

#endif
