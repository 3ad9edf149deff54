/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sn_login - the sensors' login to the host's own BMC. They share one account, and none of them repeats a login that
 * the BMC has rejected (io_rejected.h). For the files of this folder alone. */
#ifndef SN_LOGIN_H
#define SN_LOGIN_H

#include "agent/sensor/sn_sensor.h"

typedef enum {
    SN_LOGIN_PROVEN,   /* it worked at the last look, and has not changed */
    SN_LOGIN_UNPROVEN, /* it may be tried */
    SN_LOGIN_BARRED,   /* it must not be tried: the look has been ended with the reason */
} SnLogin;

/** sn_login_begin - call before each login. The sensor must have an access. */
SnLogin sn_login_begin(SnSensor *sensor);

/** sn_login_rejected - the BMC has rejected the login that was begun last. Returns: (transfer full) the sensor's
 * reason. */
char *sn_login_rejected(const SnSensor *sensor, const char *cause);

#endif
