/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ad_message - parse a monitoring system's message into alerts about the hosts' hardware. Pure.
 *
 * hactl grades each alert by its own rules, as it does for its sensors: "critical" in a message is not enough to drain
 * a host.
 */
#ifndef AD_MESSAGE_H
#define AD_MESSAGE_H

#include "agent/core/model/ha_alert.h"

#define AD_BODY_MAX (1u << 20) /* bytes of a message */

/* One alert on one part of one host. */
typedef struct {
    char *host;     /* as the message names it: "node3", "node3.example.com", "10.0.0.3" */
    HaAlert *alert; /* component and source together are its name */
    gboolean over;  /* the source no longer says it */
} AdWord;

void ad_word_free(AdWord *word);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(AdWord, ad_word_free)

/**
 * ad_message_alertmanager - the body of Alertmanager's webhook, version 4.
 * @label: which label names the host: "instance"; a port after it is cut off.
 *
 * hactl's own alerts (packaging/prometheus) are passed over: it would confirm itself for ever.
 * The end of an alert on memory or on a processor is passed over: a reboot ends it, too, and repairs nothing.
 * Returns: (transfer full) AdWord*, perhaps none; NULL with G_IO_ERROR_INVALID_DATA.
 */
GPtrArray *ad_message_alertmanager(const char *body, const char *label, GError **error);

/** ad_message_redfish - an event, or a resource, of the host's BMC. @host: whose. Returns: as above. */
GPtrArray *ad_message_redfish(const char *body, const char *host, GError **error);

#endif
