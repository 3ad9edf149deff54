/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The BMC by Redfish, for hosts whose fence device speaks it. The top of each tree sums up the health of what is below;
 * the parts are asked only where it is not well. curl fetches one resource at a time. */
#include <string.h>

#include "agent/health/hr_json.h"
#include "agent/health/hr_read.h"
#include "agent/sensor/sn_login.h"

#define REQUEST_MS 25000
#define REQUESTS_MAX 200u /* a look */
#define REFUSED_MAX 5u    /* resources that the BMC did not hand out; then it is left alone */
#define UNTRUSTED 60      /* curl's exit code */

typedef struct {
    GPtrArray *uris; /* char*: asked, and still to ask; each once */
    guint next;
    GPtrArray *parts; /* HaHealthReading: of resources that were looked at themselves */
    GPtrArray *sums;  /* of those whose parts are asked: they count where no part tells of a fault */
    char *refused;    /* nullable: why a resource could not be read, the first of them */
    guint n_refused;
} Own;

static void ask_next(SnSensor *sensor);

/* ---- what is behind a resource ---- */

static void add_uri(Own *own, const char *uri)
{
    gboolean plain = uri && *uri == '/';
    for (const char *c = uri; plain && *c; c++)
        plain = g_ascii_isgraph(*c);
    if (plain && own->uris->len < REQUESTS_MAX && !g_ptr_array_find_with_equal_func(own->uris, uri, g_str_equal, NULL))
        g_ptr_array_add(own->uris, g_strdup(uri));
}

static void add_links(Own *own, JsonObject *object, const char *member)
{
    JsonArray *array = hr_json_array(object, member);
    for (guint i = 0; array && i < json_array_get_length(array); i++)
        add_uri(own, hr_json_text(hr_json_item(array, i), "@odata.id"));
    add_uri(own, hr_json_text(hr_json_object(object, member), "@odata.id"));
}

static gboolean is_well(JsonObject *resource)
{
    JsonObject *status = hr_json_object(resource, "Status");
    const char *health = hr_json_text(status, "Health"), *below = hr_json_text(status, "HealthRollup");
    return (health || below) && (!health || strcmp(health, "OK") == 0) && (!below || strcmp(below, "OK") == 0);
}

/* Of two descriptions of the same fans and power supplies the older one is complete on more BMCs. */
static gboolean add_parts(Own *own, JsonObject *resource)
{
    static const char *const links[] = {
        "Fans", "PowerSupplies", "Batteries", "Memory", "Processors", "Storage", "Drives"};
    guint before = own->uris->len;
    if (is_well(resource))
        return FALSE;
    add_links(own, resource, hr_json_object(resource, "Thermal") ? "Thermal" : "ThermalSubsystem");
    add_links(own, resource, hr_json_object(resource, "Power") ? "Power" : "PowerSubsystem");
    for (guint i = 0; i < G_N_ELEMENTS(links); i++)
        add_links(own, resource, links[i]);
    return own->uris->len > before;
}

static gboolean take(Own *own, const char *text)
{
    g_autoptr(JsonNode) node = hr_json_parse(text);
    JsonObject *resource = node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    if (!resource)
        return FALSE;
    add_links(own, resource, "Members");
    add_uri(own, hr_json_text(resource, "Members@odata.nextLink")); /* a long list comes in pages */
    GPtrArray *to = add_parts(own, resource) ? own->sums : own->parts;
    g_autoptr(GPtrArray) readings = hr_read_text("redfish", text, NULL, NULL);
    ha_health_add_all(to, readings); /* a collection has none */
    return TRUE;
}

/* ---- asking ---- */

/* Where some resources could not be read, a sum may tell again what one of them told before. */
static void finish(SnSensor *sensor)
{
    Own *own = sensor->own;
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(own->parts);
    gboolean told = own->refused && sensor->alerts->len;
    for (guint i = 0; i < verdict->alerts->len; i++)
        told |= ((const HaHealthAlert *)verdict->alerts->pdata[i])->grade >= HA_GRADE_WATCH;
    if (!told)
        ha_health_add_all(own->parts, own->sums);
    if (own->refused)
        sn_sensor_partly(sensor, own->parts, own->refused);
    else
        sn_sensor_done(sensor, own->parts);
}

static char *answer_reason(const HaFenceAccess *access, const char *uri, guint status)
{
    switch (status) {
    case 401:
        return g_strdup_printf("%s rejects the user name or password of the host's fence device", access->address);
    case 403:
        return g_strdup_printf(
            "%s does not allow the user of the host's fence device to read %s: grant that user read access",
            access->address, uri);
    case 429:
    case 503:
        return g_strdup_printf("%s is too busy to serve %s (HTTP %u); hactld will retry", access->address, uri, status);
    default:
        return g_strdup_printf(
            "%s returned HTTP %u for %s: update the BMC's firmware, or restart the BMC", access->address, status, uri);
    }
}

/* curl prints the status in a line of its own behind the answer. @ret_reason: nullable; (transfer full). Returns: FALSE
 * when nothing more should be asked. */
static gboolean take_answer(SnSensor *sensor, const IoToolResult *result, char **ret_reason)
{
    Own *own = sensor->own;
    const HaFenceAccess *access = *sensor->access;
    const char *uri = own->uris->pdata[own->next], *end = strrchr(result->out, '\n');
    guint status = end ? (guint)g_ascii_strtoull(end + 1, NULL, 10) : 0;
    if (result->outcome == IO_TOOL_EXITED && result->exit_code == UNTRUSTED)
        *ret_reason =
            g_strdup_printf("%s has a certificate that this host does not trust: add its certificate authority to the "
                            "system's trust store, or set ssl_insecure=1 on the host's fence device",
                access->address);
    else if (result->error) /* "sh failed with exit code 7: curl: ..." */
        *ret_reason = g_strdup(strstr(result->error, "curl: ") ? strstr(result->error, "curl: ") : result->error);
    if (*ret_reason)
        return FALSE;
    /* A link may lead to what this BMC does not have. */
    if (own->next && (status == 404 || status == 405 || status == 410 || status == 501))
        return TRUE;
    g_autofree char *text = end ? g_strndup(result->out, (gsize)(end - result->out)) : NULL;
    if (status < 200 || status > 299)
        *ret_reason = answer_reason(access, uri, status);
    else if (!take(own, text))
        *ret_reason = g_strdup_printf("%s did not return valid JSON for %s", access->address, uri);
    if (status == 401 && !own->next) { /* later in a look, the same login has just been accepted */
        g_autofree char *cause = *ret_reason;
        *ret_reason = sn_login_rejected(sensor, cause);
    }
    return own->next && status != 401 && status != 429;
}

/* One resource that can't be read hides no fault of the others, and what it told before stands. */
static void on_resource(SnSensor *sensor, const IoToolResult *result)
{
    Own *own = sensor->own;
    g_autofree char *reason = NULL;
    gboolean more = *sensor->access && take_answer(sensor, result, &reason);
    own->n_refused += reason != NULL;
    if (!own->refused)
        own->refused = g_steal_pointer(&reason);
    own->next++;
    if ((more || !own->refused) && own->n_refused < REFUSED_MAX)
        ask_next(sensor);
    else
        finish(sensor);
}

static char *url_of(const HaFenceAccess *access, const char *uri)
{
    const char *colon = strchr(access->address, ':');
    gboolean bare_v6 = colon && strchr(colon + 1, ':') && *access->address != '[';
    return g_strdup_printf("https://%s%s%s%s%s%s", bare_v6 ? "[" : "", access->address, bare_v6 ? "]" : "",
        access->port ? ":" : "", access->port ? access->port : "", uri);
}

/* Nobody sees the password among the processes: it comes by standard input, or from the script that fencing uses. */
static void ask_next(SnSensor *sensor)
{
    static const char login[] =
        "if [ \"$0\" ]; then password=$(eval \"$0\" </dev/null); else IFS= read -r password; fi; "
        "printf '%s:%s' \"$1\" \"$password\" | sed 's/[\\\\\"]/\\\\&/g; s/.*/user = \"&\"/' | "
        "{ shift; exec curl --config - \"$@\"; }";
    const HaFenceAccess *access = *sensor->access;
    Own *own = sensor->own;
    if (!access) {
        sn_sensor_none(sensor);
        return;
    }
    if (own->next >= own->uris->len) {
        finish(sensor);
        return;
    }
    g_autofree char *url = url_of(access, own->uris->pdata[own->next]);
    g_autofree char *password = g_strconcat(access->password ? access->password : "", "\n", NULL);
    g_autoptr(GBytes) input = g_bytes_new(password, strlen(password));
    const char *argv[] = {"sh", "-c", login, access->script ? access->script : "", access->user ? access->user : "",
        "--silent", "--show-error", "--write-out", "\\n%{http_code}", "--globoff", "--location", "--proto-redir",
        "=https", "--max-redirs", "2", "--noproxy", "*", "--max-time", "20", "--max-filesize", "4194304", "--url", url,
        access->insecure ? "--insecure" : NULL, NULL};
    sn_sensor_run(sensor, argv, input, REQUEST_MS, on_resource);
}

static void look(SnSensor *sensor)
{
    const HaFenceAccess *access = *sensor->access;
    g_autofree char *program = g_find_program_in_path("curl");
    if (!program || !access || !access->redfish) {
        sn_sensor_none(sensor);
        return;
    }
    if (sn_login_begin(sensor) == SN_LOGIN_BARRED)
        return;
    Own *own = sensor->own;
    if (!own) {
        own = sensor->own = g_new0(Own, 1);
        own->uris = g_ptr_array_new_with_free_func(g_free);
        own->parts = ha_health_readings_new();
        own->sums = ha_health_readings_new();
    }
    g_ptr_array_set_size(own->uris, 0);
    g_ptr_array_set_size(own->parts, 0);
    g_ptr_array_set_size(own->sums, 0);
    g_clear_pointer(&own->refused, g_free);
    own->n_refused = 0;
    own->next = 0;
    add_uri(own, access->system ? access->system : "/redfish/v1/Systems");
    add_uri(own, "/redfish/v1/Chassis");
    ask_next(sensor);
}

static void own_free(SnSensor *sensor)
{
    Own *own = sensor->own;
    if (!own)
        return;
    g_ptr_array_unref(own->uris);
    g_ptr_array_unref(own->parts);
    g_ptr_array_unref(own->sums);
    g_free(own->refused);
    g_free(own);
}

const SnClass sn_redfish = {
    .name = "redfish", .period_ms = 60000, .first_ms = 5000, .looks = 1, .look = look, .free = own_free};
