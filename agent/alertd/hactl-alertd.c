/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl-alertd: alerts on hosts' hardware, from Alertmanager and from BMCs, on their way to hactld. Off by default; a
 * process of its own, since it listens on the network. It keeps nothing: who ends it loses what was not yet told.
 */
#include "agent/alertd/ad_http.h"
#include "agent/alertd/ad_queue.h"
#include "agent/alertd/ad_settings.h"
#include "agent/alertd/ad_take.h"
#include "agent/alertd/ad_tell.h"

#include <locale.h>
#include <stdio.h>
#include <string.h>

#define CONFIG_PATH "/etc/hactl/hactl.conf"
#define AGAIN_US (5 * G_USEC_PER_SEC)

static const char usage[] = "usage: hactl-alertd [--config=FILE]\n"
                            "       hactl-alertd --version\n"
                            "Receive hardware alerts for cluster hosts over HTTP. See hactl-alertd(8).\n";

static void tell_next(AdTeller *teller, AdQueue *queue)
{
    g_autofree char *text = NULL;
    AdWord *word = ad_queue_take(queue, 60000);
    if (!word)
        return;
    AdOutcome outcome = ad_tell(teller, word, &text);
    g_message("%s: %s, %s (%s)%s: %s", word->host, word->alert->component, word->over ? "resolved" : word->alert->text,
        word->alert->source,
        outcome == AD_TOLD    ? ""
        : outcome == AD_LATER ? ", retrying in 5 s"
                              : ", discarded",
        text);
    if (outcome != AD_LATER) {
        ad_word_free(word);
        return;
    }
    ad_queue_again(queue, word);
    g_usleep(AGAIN_US);
}

static int run(const char *config)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(AdSettings) settings = ad_settings_load(config, &error);
    g_autoptr(AdQueue) queue = ad_queue_new();
    g_autoptr(AdTeller) teller = ad_teller_new();
    AdTake take = {.queue = queue, .host_label = settings ? settings->host_label : NULL};
    AdHttpOptions options = {.take = ad_take, .data = &take};
    if (settings) {
        options.address = settings->address;
        options.port = settings->port;
        options.token = settings->token;
    }
    g_autoptr(AdHttp) http = settings ? ad_http_start(&options, &error) : NULL;
    if (!http) {
        fprintf(stderr, "hactl-alertd: %s\n", error->message);
        return 78; /* an admin has to mend something */
    }
    g_message(
        "listening for alerts at http://%s:%u/alertmanager and /redfish/NODE", settings->address, ad_http_port(http));
    for (;;)
        tell_next(teller, queue);
}

int main(int argc, char **argv)
{
    const char *config = CONFIG_PATH;
    setlocale(LC_CTYPE, "C.UTF-8"); /* the journal's: monitoring systems write in every language */
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--version") == 0) {
            puts("hactl-alertd " HACTL_VERSION);
            return 0;
        }
        if (strcmp(argv[i], "--help") == 0) {
            fputs(usage, stdout);
            return 0;
        }
        if (!g_str_has_prefix(argv[i], "--config=") || !argv[i][9]) {
            fprintf(stderr, "hactl-alertd: invalid argument \"%s\"\n%s", argv[i], usage);
            return 2;
        }
        config = argv[i] + 9;
    }
    return run(config);
}
