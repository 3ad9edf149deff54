/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sensor/sn_login.h"

#include "agent/io/storage/io_rejected.h"

static char *stamp_of(const HaFenceAccess *access)
{
    const char *const parts[] = {
        access->address, access->port, access->user, access->password, access->script, access->cipher};
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++) {
        g_checksum_update(sum, (const guchar *)(parts[i] ? parts[i] : ""), -1);
        g_checksum_update(sum, (const guchar *)"\n", 1);
    }
    g_checksum_update(sum, (const guchar *)(access->redfish ? "redfish" : "ipmi"), -1);
    io_rejected_stamp_files(sum, access->script);
    return g_strdup(g_checksum_get_string(sum));
}

SnLogin sn_login_begin(SnSensor *sensor)
{
    g_autofree char *before = sensor->login_stamp;
    sensor->login_stamp = stamp_of(*sensor->access);
    g_autofree char *reason = io_rejected_get(sensor->rejected_dir, IO_REJECTED_OWN_BMC, sensor->login_stamp);
    if (!reason)
        return sensor->ok && g_strcmp0(before, sensor->login_stamp) == 0 ? SN_LOGIN_PROVEN : SN_LOGIN_UNPROVEN;
    sn_sensor_broken(sensor, reason);
    return SN_LOGIN_BARRED;
}

char *sn_login_rejected(const SnSensor *sensor, const char *cause)
{
    return io_rejected_put(sensor->rejected_dir, IO_REJECTED_OWN_BMC, sensor->login_stamp, cause);
}
