/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ad_tell - send an alert to this host's hactld, as `hactl alert raise` and `hactl alert clear` do. Blocks until the
 * leader answers. */
#ifndef AD_TELL_H
#define AD_TELL_H

#include "agent/alertd/ad_message.h"
#include "proto/hactl.pb-c.h"

typedef enum {
    AD_TOLD,
    AD_LATER,   /* the cluster can't take it now */
    AD_REFUSED, /* nor will it ever */
} AdOutcome;

typedef struct AdTeller AdTeller;

AdTeller *ad_teller_new(void);
void ad_teller_free(AdTeller *teller);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(AdTeller, ad_teller_free)

/** ad_request_fill - what hactld is asked. @ret_request, @ret_alert: initialised here; they borrow from @word and
 * @node. */
void ad_request_fill(const AdWord *word, const char *node, Hactl__Request *ret_request, Hactl__Alert *ret_alert);

/** ad_tell - @ret_text: (transfer full) what was answered, or why it was not told. */
AdOutcome ad_tell(AdTeller *teller, const AdWord *word, char **ret_text);

#endif
