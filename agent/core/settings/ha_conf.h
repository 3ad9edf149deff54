/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_conf - the table of keys in hactl.conf(5), and the parser that every program uses.
 *
 * No error in the file keeps a program from working. An invalid value is reported as a problem, with its line and a
 * remedy, and a safe value is used instead; it never silently becomes the default. A misspelling is reported with the
 * likely correction. Pure; io_conf.h reads the file.
 */
#ifndef HA_CONF_H
#define HA_CONF_H

#include <glib.h>

#define HA_CONF_PATH "/etc/hactl/hactl.conf"
#define HA_CONF_PROBLEMS_MAX 20u /* a picture that was saved under this name has thousands */

typedef enum {
    HA_CONF_MOVES_PER_NODE,
    HA_CONF_MOVES_PER_CLUSTER,
    HA_CONF_ATTEMPTS,
    HA_CONF_RETRY_DELAY_MS,
    HA_CONF_HANDOVER_S,
    HA_CONF_RESERVE_MIB,
    HA_CONF_EDAC,
    HA_CONF_HWMON,
    HA_CONF_NETWORK,
    HA_CONF_KMSG,
    HA_CONF_SMARTCTL,
    HA_CONF_IPMI_SEL,
    HA_CONF_IPMI_SENSORS,
    HA_CONF_REDFISH,
    HA_CONF_ALERT_ADDRESS,
    HA_CONF_ALERT_PORT,
    HA_CONF_ALERT_TOKEN_FILE,
    HA_CONF_ALERT_HOST_LABEL,
    HA_CONF_METRICS_TEXTFILE,
    HA_CONF_MIGRATION_URI,
    HA_CONF_ENCRYPT,
    HA_CONF_DOWNTIME_MS,
    HA_CONF_BANDWIDTH_MIBPS,
    HA_CONF_VIEW_GROUP,
    HA_CONF_OPERATE_GROUP,
    HA_CONF_MOVES_NETWORK,
    HA_CONF_HOST_MIBPS,
    HA_CONF_HOOK_S,
    HA_CONF_KEYS
} HaConfKey;

typedef enum {
    HA_CONF_UNSET,
    HA_CONF_SET,
    HA_CONF_UNREAD, /* what is written can't be read: the cautious value holds */
} HaConfState;

typedef struct {
    guint line; /* 0: the file as a whole */
    char *text; /* what is wrong, and what holds meanwhile: one clause */
    char *fix;  /* what to write */
} HaConfProblem;

typedef struct HaConf HaConf;

/**
 * ha_conf_parse - read a file's bytes. UTF-8 or UTF-16, with or without a mark, any line ends.
 * @data: borrowed, any bytes; NULL with a @len of 0: there is no file.
 *
 * Returns: (transfer full), never NULL.
 */
HaConf *ha_conf_parse(const char *data, gsize len);
void ha_conf_free(HaConf *conf);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaConf, ha_conf_free)

/** ha_conf_complain - add a problem, for who could not read the file. @text, @fix: (transfer full). */
void ha_conf_complain(HaConf *conf, guint line, char *text, char *fix);
/** ha_conf_problems - Returns: borrowed HaConfProblem*, in the file's order. */
const GPtrArray *ha_conf_problems(const HaConf *conf);
/** ha_conf_where - "/etc/hactl/hactl.conf, line 3". Returns: (transfer full). */
char *ha_conf_where(const char *path, const HaConfProblem *problem);
/** ha_conf_facts - add an HaFact for each of its problems, as ha_ground_conf.c reads them. */
void ha_conf_facts(const HaConf *conf, const char *path, GPtrArray *facts);

HaConfState ha_conf_state(const HaConf *conf, HaConfKey key);
/** ha_conf_number - of a number, in the unit that the key's name ends in; of a yes or no: 1 or 0. Returns: what holds,
 * the default where nothing is written. */
guint64 ha_conf_number(const HaConf *conf, HaConfKey key);
/** ha_conf_text - of any other key. Returns: borrowed; NULL where nothing that can be read is written. */
const char *ha_conf_text(const HaConf *conf, HaConfKey key);

/**
 * ha_conf_encrypts - does the guests' memory travel encrypted?
 * @certified: this host has hactl's certificates. @tls: libvirt is reached by TLS.
 *
 * Where the key says what can't be read: wherever it is possible.
 */
gboolean ha_conf_encrypts(const HaConf *conf, gboolean certified, gboolean tls);

/** ha_conf_common - what is set of the keys that should be the same on every host: "[drain] moves_per_node=4, ...".
 * Returns: (transfer full); "" when nothing is. */
char *ha_conf_common(const HaConf *conf);

#endif
