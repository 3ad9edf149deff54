/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hk_domain - read the name, UUID and disks of the domain that is about to start from the XML that libvirt passes to
 * its hook. */
#ifndef HK_DOMAIN_H
#define HK_DOMAIN_H

#include <glib.h>

typedef struct {
    char *name;
    char *uuid;         /* nullable; canonical lower case */
    GPtrArray *disks;   /* char*: those that it alone writes to, and what they are based on, as ha_disk.h has them */
    GPtrArray *growing; /* char*: io_definition_disks_growing */
} HkDomain;

/** hk_domain_read - @name: as libvirt says it. @xml: what can't be read of it is left out. Returns: (transfer full). */
HkDomain *hk_domain_read(const char *name, const char *xml);
void hk_domain_free(HkDomain *domain);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HkDomain, hk_domain_free)

#endif
