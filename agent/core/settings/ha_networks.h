/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_networks - per-host names of bridges and libvirt networks. Definitions use one name for all hosts, and the host's
 * own name is substituted when a VM starts on it or migrates to it.
 *
 * In the CIB it is the property `hactl-networks-NODE`: "br-guest=br-lan default=lan".
 */
#ifndef HA_NETWORKS_H
#define HA_NETWORKS_H

#include "agent/core/model/ha_config.h"
#include "agent/core/model/ha_needs.h"
#include "agent/core/util/ha_field.h"

#define HA_NETWORKS_PROPERTY "hactl-networks-" /* the name of its property begins so */
#define HA_NETWORKS_NAMES_MAX 256u             /* of one host */

typedef struct {
    char *node;       /* first: sorted by it */
    GPtrArray *names; /* HaConfigSetting*, ascending: name: in definitions; value: what the host has */
} HaNetworks;

extern const HaRecord ha_networks_record;

HaNetworks *ha_networks_new(const char *node);
void ha_networks_free(HaNetworks *networks);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaNetworks, ha_networks_free)
gboolean ha_networks_equal(const HaNetworks *a, const HaNetworks *b);

/** ha_networks_add - one name more; both copied. Returns: FALSE when one of them is none, or there are too many. */
gboolean ha_networks_add(HaNetworks *networks, const char *name, const char *there);

/** ha_networks_name_check - may a bridge or network be called so? No blanks, no "=". @name: nullable. */
gboolean ha_networks_name_check(const char *name);

/** ha_networks_format - the CIB's text. Returns: (transfer full). */
char *ha_networks_format(const HaNetworks *networks);
/** ha_networks_parse - the inverse. What can't be read is passed over. */
HaNetworks *ha_networks_parse(const char *node, const char *text);
/** ha_networks_unread - the first pair that means nothing. Returns: (transfer full); NULL: all are understood. */
char *ha_networks_unread(const char *text);

/** ha_networks_read - those of the cluster. Returns: (transfer full) HaNetworks*, ascending node. */
GPtrArray *ha_networks_read(const HaConfig *config);
/** ha_networks_of - of one host. Returns: (transfer full); NULL: it has the names that definitions have. */
HaNetworks *ha_networks_of(const HaConfig *config, const char *node);

/** ha_networks_there - what the host calls @name. @networks: nullable. Returns: borrowed, @name itself where nothing is
 * said. */
const char *ha_networks_there(const HaNetworks *networks, const char *name);
/** ha_networks_usual - the inverse: what definitions call it. */
const char *ha_networks_usual(const HaNetworks *networks, const char *name);

/** ha_networks_needs - what a VM asks of this host, by its names. Returns: (transfer full); NULL: as @needs is. */
HaNeeds *ha_networks_needs(const HaNetworks *networks, const HaNeeds *needs);
/** ha_networks_needs_on - the same by the configuration. */
HaNeeds *ha_networks_needs_on(const HaConfig *config, const char *node, const HaNeeds *needs);
/** ha_networks_key - the same of one key of HaNeeds.storage. Returns: (transfer full). */
char *ha_networks_key(const HaNetworks *networks, const char *key);

/* ---- the file for the resource agent ---- */

/** ha_networks_list - "NODE TEXT" a line. @all: HaNetworks*. Returns: (transfer full). */
char *ha_networks_list(const GPtrArray *all);
/** ha_networks_find - @list: nullable. Returns: (transfer full); NULL: nothing is said of @node. */
HaNetworks *ha_networks_find(const char *list, const char *node);

#endif
