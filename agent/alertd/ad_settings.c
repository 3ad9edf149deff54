/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/alertd/ad_settings.h"

#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>

#include "agent/local/io_conf.h"

void ad_settings_free(AdSettings *settings)
{
    if (!settings)
        return;
    g_free(settings->address);
    g_free(settings->token_file);
    g_free(settings->host_label);
    g_free(settings->token);
    g_free(settings);
}

static char *text_of(const HaConf *conf, HaConfKey key, const char *usual)
{
    const char *value = ha_conf_text(conf, key);
    return g_strdup(value ? value : usual);
}

/* Whoever has it can empty a host. */
static gboolean read_token(AdSettings *settings, GError **error)
{
    const char *path = settings->token_file;
    g_autoptr(GError) failure = NULL;
    GStatBuf info;
    if (!g_file_get_contents(path, &settings->token, NULL, &failure)) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "%s; a token is required, so create one with '(umask 077 && openssl rand -hex 32 >%s)'", failure->message,
            path);
        return FALSE;
    }
    g_strstrip(settings->token);
    if (strlen(settings->token) < AD_TOKEN_MIN) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "%s: the token is shorter than %u characters; create a longer one with 'openssl rand -hex 32 >%s'", path,
            AD_TOKEN_MIN, path);
        return FALSE;
    }
    if (g_stat(path, &info) == 0 && info.st_mode & 07) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED,
            "%s: every user of this host can read the token; run 'chmod 600 %s'", path, path);
        return FALSE;
    }
    return TRUE;
}

AdSettings *ad_settings_load(const char *path, GError **error)
{
    g_autoptr(HaConf) conf = io_conf_read(path);
    g_autoptr(AdSettings) settings = g_new0(AdSettings, 1);
    const GPtrArray *problems = ha_conf_problems(conf);
    for (guint i = 0; i < problems->len; i++) {
        const HaConfProblem *problem = problems->pdata[i];
        g_autofree char *where = ha_conf_where(path, problem);
        g_warning("%s: %s; %s", where, problem->text, problem->fix);
    }
    settings->address = text_of(conf, HA_CONF_ALERT_ADDRESS, AD_ADDRESS);
    settings->token_file = text_of(conf, HA_CONF_ALERT_TOKEN_FILE, AD_TOKEN_FILE);
    settings->host_label = text_of(conf, HA_CONF_ALERT_HOST_LABEL, AD_HOST_LABEL);
    settings->port = (guint)ha_conf_number(conf, HA_CONF_ALERT_PORT);
    return read_token(settings, error) ? g_steal_pointer(&settings) : NULL;
}
