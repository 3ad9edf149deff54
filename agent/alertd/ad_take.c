/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/alertd/ad_take.h"

#include <string.h>

#define REDFISH "/redfish/"

guint ad_take(const char *path, const char *body, char **ret_text, gpointer data)
{
    const AdTake *take = data;
    g_autoptr(GError) error = NULL;
    const char *host = g_str_has_prefix(path, REDFISH) ? path + strlen(REDFISH) : "";
    GPtrArray *words = NULL;
    if (strcmp(path, "/alertmanager") == 0) {
        words = ad_message_alertmanager(body, take->host_label, &error);
    } else if (*host && !strchr(host, '/')) {
        words = ad_message_redfish(body, host, &error);
    } else {
        *ret_text = g_strdup("unknown path; use /alertmanager or /redfish/NODE");
        return 404;
    }
    if (!words) {
        *ret_text = g_strdup(error->message);
        return 400;
    }
    guint n = words->len;
    if (n > AD_QUEUE_MAX) { /* there will never be room for them */
        g_ptr_array_unref(words);
        *ret_text = g_strdup_printf("the message has %u alerts, more than the limit of %u, so none was accepted; set "
                                    "group_by: [instance] in Alertmanager",
            n, AD_QUEUE_MAX);
        return 413;
    }
    gboolean taken = ad_queue_put(take->queue, words);
    *ret_text = taken ? g_strdup_printf("%u alert%s accepted", n, n == 1 ? "" : "s")
                      : g_strdup("the alert queue is full; retry later");
    return taken ? 200 : 503; /* Alertmanager sends again after a 5xx alone */
}
