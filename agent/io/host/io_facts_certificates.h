/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_facts_certificates - probe this host's certificates (ha_certificates.h lists the facts). Blocks. */
#ifndef IO_FACTS_CERTIFICATES_H
#define IO_FACTS_CERTIFICATES_H

#include <glib.h>

/** io_facts_certificates - @facts: HaFact*, is added to. */
void io_facts_certificates(GPtrArray *facts);

#endif
