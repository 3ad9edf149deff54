/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The BMC's sensors, and how ipmitool is called. */
#include "agent/sensor/sn_bmc.h"

#include <string.h>

#include "agent/health/hr_read.h"
#include "agent/io/storage/io_fence_login.h"
#include "agent/sensor/sn_login.h"

#define SENSORS_MS 58000 /* a missing sensor alone can cost five seconds */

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

static void add_interface(SnBmc *bmc, const HaFenceAccess *access)
{
    add_option(bmc, "-I", "lanplus");
    add(bmc, "-E");
    add_option(bmc, "-H", access->address);
    add_option(bmc, "-p", access->port);
    add_option(bmc, "-U", access->user);
    add_option(bmc, "-C", access->cipher);
}

/* ipmitool tells a rejected login from an unreachable BMC only with -v, which changes the format of what the sensors
 * read. So a login that is not known to work is first tried by itself. */
static void append_login_test(GString *script, const HaFenceAccess *access, gboolean buffered)
{
    g_auto(SnBmc) test = {.argv = g_ptr_array_new_with_free_func(g_free)};
    add_interface(&test, access);
    g_string_append(script, "said=$(ipmitool -v");
    for (guint i = 0; i < test.argv->len; i++) {
        g_autofree char *quoted = g_shell_quote(test.argv->pdata[i]);
        g_string_append_printf(script, " %s", quoted);
    }
    g_string_append(script, " mc info 2>&1 </dev/null); case $said in *'Unable to establish'*) "
                            "printf '%s\\n' \"$said\" | grep -e RAKP -e ^Error >&2; exit 1;; esac; ");
    if (!buffered)
        g_string_append(script, "echo '" SN_BMC_LOGGED_IN "'; ");
}

/* Nobody sees the password among the processes: it comes by standard input, or from the script that fencing uses. */
static void add_login(SnBmc *bmc, const HaFenceAccess *access, SnLogin login, gboolean buffered)
{
    g_autoptr(GString) script = g_string_new(
        "if [ \"$0\" ]; then IPMITOOL_PASSWORD=$(eval \"$0\" </dev/null); else read -r IPMITOOL_PASSWORD; fi; "
        "export IPMITOOL_PASSWORD; ");
    if (login != SN_LOGIN_PROVEN)
        append_login_test(script, access, buffered);
    g_string_append(script, "exec \"$@\"");
    add(bmc, "sh");
    add(bmc, "-c");
    add(bmc, script->str);
    add(bmc, access->script ? access->script : "");
    if (!access->script)
        bmc->input = g_strconcat(access->password ? access->password : "", "\n", NULL);
}

gboolean sn_bmc_command(SnSensor *sensor, gboolean buffered, SnBmc *ret_bmc)
{
    const HaFenceAccess *access = *sensor->access && !(*sensor->access)->redfish ? *sensor->access : NULL;
    g_autofree char *device = g_strconcat(sensor->root, "/dev/ipmi0", NULL);
    g_autofree char *program = g_find_program_in_path("ipmitool");
    gboolean inside = g_file_test(device, G_FILE_TEST_EXISTS);
    if (!program || (!inside && !access)) {
        sn_sensor_none(sensor);
        return FALSE;
    }
    SnLogin login = inside ? SN_LOGIN_PROVEN : sn_login_begin(sensor);
    if (login == SN_LOGIN_BARRED)
        return FALSE;
    SnBmc bmc = {.argv = g_ptr_array_new_with_free_func(g_free)};
    if (!inside)
        add_login(&bmc, access, login, buffered);
    if (!buffered) {
        add(&bmc, "stdbuf");
        add(&bmc, "-oL");
    }
    add(&bmc, "ipmitool");
    if (inside)
        add_option(&bmc, "-I", "open");
    else
        add_interface(&bmc, access);
    *ret_bmc = bmc;
    return TRUE;
}

char *sn_bmc_rejected(const SnSensor *sensor, const char *output)
{
    const char *cause = sensor->login_stamp ? io_fence_login_cause(output) : NULL;
    return cause ? sn_login_rejected(sensor, cause) : NULL;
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
        g_autofree char *rejected = sn_bmc_rejected(sensor, result->err);
        sn_sensor_broken(sensor, rejected ? rejected : result->error);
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
    if (!sn_bmc_command(sensor, TRUE, &bmc))
        return;
    sn_bmc_add(&bmc, words);
    g_autoptr(GBytes) input = bmc.input ? g_bytes_new(bmc.input, strlen(bmc.input)) : NULL;
    sn_sensor_run(sensor, (const char *const *)bmc.argv->pdata, input, SENSORS_MS, on_sensors);
}

const SnClass sn_ipmi_sensors = {
    .name = "ipmi-sensors", .period_ms = 60000, .first_ms = 5000, .looks = 1, .look = look};
