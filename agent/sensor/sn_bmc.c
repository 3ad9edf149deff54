/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The BMC's sensors, and how ipmitool is called. */
#include "agent/sensor/sn_bmc.h"

#include <string.h>

#include "agent/health/hr_read.h"

#define SENSORS_MS 50000 /* a missing sensor alone can cost five seconds */

static void add(SnBmc *bmc, const char *word)
{
    g_ptr_array_add(bmc->argv, g_strdup(word));
}

static void add_option(SnBmc *bmc, const char *option, const char *value)
{
    if (!value || !*value)
        return;
    add(bmc, option);
    add(bmc, value);
}

/* Nobody sees the password among the processes: it comes by standard input, or from the script that fencing uses. */
static void add_login(SnBmc *bmc, const HaFenceAccess *access)
{
    add(bmc, "sh");
    add(bmc, "-c");
    add(bmc, "if [ \"$0\" ]; then IPMITOOL_PASSWORD=$(eval \"$0\" </dev/null); else read -r IPMITOOL_PASSWORD; fi; "
             "export IPMITOOL_PASSWORD; exec \"$@\"");
    add(bmc, access->script ? access->script : "");
    if (!access->script)
        bmc->input = g_strconcat(access->password ? access->password : "", "\n", NULL);
}

gboolean sn_bmc_command(const SnSensor *sensor, gboolean buffered, SnBmc *ret_bmc)
{
    const HaFenceAccess *access = *sensor->access && !(*sensor->access)->redfish ? *sensor->access : NULL;
    g_autofree char *device = g_strconcat(sensor->root, "/dev/ipmi0", NULL);
    g_autofree char *program = g_find_program_in_path("ipmitool");
    gboolean inside = g_file_test(device, G_FILE_TEST_EXISTS);
    if (!program || (!inside && !access))
        return FALSE;
    SnBmc bmc = {.argv = g_ptr_array_new_with_free_func(g_free)};
    if (!inside)
        add_login(&bmc, access);
    if (!buffered) {
        add(&bmc, "stdbuf");
        add(&bmc, "-oL");
    }
    add(&bmc, "ipmitool");
    add_option(&bmc, "-I", inside ? "open" : "lanplus");
    if (!inside) {
        add(&bmc, "-E");
        add_option(&bmc, "-H", access->address);
        add_option(&bmc, "-p", access->port);
        add_option(&bmc, "-U", access->user);
        add_option(&bmc, "-C", access->cipher);
    }
    *ret_bmc = bmc;
    return TRUE;
}

void sn_bmc_add(SnBmc *bmc, const char *const *words)
{
    for (; *words; words++)
        add(bmc, *words);
    g_ptr_array_add(bmc->argv, NULL);
}

void sn_bmc_clear(SnBmc *bmc)
{
    g_clear_pointer(&bmc->argv, g_ptr_array_unref);
    g_clear_pointer(&bmc->input, g_free);
}

/* ---- the sensors ---- */

/* A BMC that has just started, or is at its limit, lists its sensors without a reading. */
static gboolean has_reading(const GPtrArray *readings)
{
    for (guint i = 0; i < readings->len; i++)
        if (((const HaHealthReading *)readings->pdata[i])->kind != HA_HEALTH_UNREADABLE)
            return TRUE;
    return FALSE;
}

static void on_sensors(SnSensor *sensor, const IoToolResult *result)
{
    g_autoptr(GError) error = NULL;
    if (result->error) {
        sn_sensor_broken(sensor, result->error);
        return;
    }
    g_autoptr(GPtrArray) readings = hr_read_text("ipmi-sensors", result->out, NULL, &error);
    if (!readings)
        sn_sensor_broken(sensor, error->message);
    else if (!has_reading(readings))
        sn_sensor_broken(sensor, "the BMC currently returns no sensor readings; hactld will retry");
    else
        sn_sensor_done(sensor, readings);
}

static void look(SnSensor *sensor)
{
    static const char *const words[] = {"sdr", "elist", NULL};
    g_auto(SnBmc) bmc = {0};
    if (!sn_bmc_command(sensor, TRUE, &bmc)) {
        sn_sensor_none(sensor);
        return;
    }
    sn_bmc_add(&bmc, words);
    g_autoptr(GBytes) input = bmc.input ? g_bytes_new(bmc.input, strlen(bmc.input)) : NULL;
    sn_sensor_run(sensor, (const char *const *)bmc.argv->pdata, input, SENSORS_MS, on_sensors);
}

const SnClass sn_ipmi_sensors = {
    .name = "ipmi-sensors", .period_ms = 60000, .first_ms = 5000, .looks = 1, .look = look};
