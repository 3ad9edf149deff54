/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ad_queue - the alerts that were received and not yet sent to hactld. Bounded; one producer and one consumer thread.
 */
#ifndef AD_QUEUE_H
#define AD_QUEUE_H

#include "agent/alertd/ad_message.h"

#define AD_QUEUE_MAX 4096u

typedef struct AdQueue AdQueue;

AdQueue *ad_queue_new(void);
void ad_queue_free(AdQueue *queue);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(AdQueue, ad_queue_free)

/**
 * ad_queue_put - add @words; a newer word of the same source on the same part of the same host takes the older's place.
 * @words: (transfer full) AdWord*.
 * Returns: FALSE when they have no room; then none was added.
 */
gboolean ad_queue_put(AdQueue *queue, GPtrArray *words);

/** ad_queue_take - wait for the oldest. @wait_ms: at most so long. Returns: (transfer full) NULL when none came. */
AdWord *ad_queue_take(AdQueue *queue, guint wait_ms);

/** ad_queue_again - back to the front: it could not be told. A newer one that came meanwhile stands. @word: (transfer
 * full). */
void ad_queue_again(AdQueue *queue, AdWord *word);

#endif
