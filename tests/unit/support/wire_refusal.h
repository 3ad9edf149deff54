/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_refusal - assert the reason for which a wire message was rejected. Include cmocka.h first. */
#ifndef WIRE_REFUSAL_H
#define WIRE_REFUSAL_H

#include <string.h>

#include "agent/wire/wire_error.h"

static inline void assert_reason(const GError *error, WireError code, const char *says)
{
    if (!g_error_matches(error, WIRE_ERROR, (gint)code) || strstr(error->message, says) == NULL)
        fail_msg("code %d \"%s\", and %d \"%s\" was expected", error->code, error->message, code, says);
}

#endif
