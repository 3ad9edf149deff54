/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ad_take - handle a complete HTTP request: choose the parser by the path, queue the alerts, and make the response. */
#ifndef AD_TAKE_H
#define AD_TAKE_H

#include "agent/alertd/ad_queue.h"

typedef struct {
    AdQueue *queue;
    const char *host_label;
} AdTake;

/** ad_take - AdHttpOptions.take; @data: AdTake. */
guint ad_take(const char *path, const char *body, char **ret_text, gpointer data);

#endif
