/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_probe - parse the specification of a guest health probe: "agent", "panic", "tcp:PORT" or "http:PORT/PATH". The
 * guest's address may precede the port, as in "tcp:10.0.0.5:80" or "http:[2001:db8::5]:80/"; otherwise libvirt is asked
 * for it.
 */
#ifndef HA_PROBE_H
#define HA_PROBE_H

#include <glib.h>

#define HA_PROBES_MAX 4u /* of a group */
#define HA_PROBE_BYTES_MAX 200u

typedef enum {
    HA_PROBE_AGENT, /* the guest agent answers */
    HA_PROBE_PANIC, /* its kernel has not told QEMU's panic device of its end */
    HA_PROBE_TCP,   /* the port accepts */
    HA_PROBE_HTTP,  /* and answers GET PATH with a status below 400 */
} HaProbeKind;

typedef struct {
    HaProbeKind kind;
    char *address; /* nullable */
    guint16 port;
    char *path; /* nullable; begins with "/" */
} HaProbe;

/** ha_probe_parse - Returns: FALSE for what is none; then nothing is set. Release with ha_probe_clear. */
gboolean ha_probe_parse(const char *text, HaProbe *ret_probe);
void ha_probe_clear(HaProbe *probe);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaProbe, ha_probe_clear)

/** ha_probe_check - can it be parsed? */
gboolean ha_probe_check(const char *text);
/** ha_probe_is_network - does it go over the guest's network? */
gboolean ha_probe_is_network(const char *text);

#endif
