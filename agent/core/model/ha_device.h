/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_device - identify the disk behind a block device path on a host. Pure.
 *
 * /dev/sdb, /dev/mapper/mpatha and /dev/vg0/web may be a different disk on another host, or after the next boot. So a
 * pool that is a block device has an identity: the disk's own identifier (a LUN's WWID, an LV's UUID) or, if it has
 * none, "marks": hashes of the areas where on-disk formats store their identifiers, and of some other areas.
 *
 * A guest writes to its disk while the hosts probe it at different moments. So a differing mark counts only if both
 * hosts saw it unchanged for HA_DEVICE_STEADY_MS: these periods overlap, and one disk cannot have two contents at once.
 */
#ifndef HA_DEVICE_H
#define HA_DEVICE_H

#include <glib.h>

#define HA_DEVICE_MARKS 16u
#define HA_DEVICE_STEADY_MS 10000 /* above the time between two looks, a report's way, and its age */
#define HA_DEVICE_NAME_MAX 200u
#define HA_DEVICE_LOOP "loop-" /* then the number of the device's file on its filesystem */

/* What a host remembers of the disk that it has under a path. */
typedef enum {
    HA_DEVICE_NEW,     /* nothing */
    HA_DEVICE_RIGHT,   /* it is the one that VMs of the cluster ran on */
    HA_DEVICE_FOREIGN, /* it is another one */
    HA_DEVICE_MEMORIES
} HaDeviceMemory;

typedef struct {
    char *name;                     /* nullable: it bears none */
    guint64 sectors;                /* its size, in 512 bytes */
    guint32 marks[HA_DEVICE_MARKS]; /* 0: nothing is written there, or it has changed of late */
    gboolean used;                  /* a VM that runs on this host is on it */
    HaDeviceMemory memory;
    /* for this host alone, not in reports */
    guint64 instance; /* changes when another disk takes the path, and with each boot; 0 unknown */
    gboolean settled; /* name and marks suffice to tell it from others (ha_device_watch) */
} HaDevice;

/** ha_device_copy, _free - @device: nullable. */
HaDevice *ha_device_copy(const HaDevice *device);
void ha_device_free(HaDevice *device);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaDevice, ha_device_free)

/** ha_device_is_sure - is the name one that no other disk bears? Else marks count besides. @name: nullable. */
gboolean ha_device_is_sure(const char *name);

typedef enum {
    HA_DEVICE_SAME,
    HA_DEVICE_ALIKE, /* nothing speaks against it: neither bears a name, and what both hold is blank or changes */
    HA_DEVICE_OTHER,
} HaDeviceLikeness;

/** ha_device_compare - are both one disk? Their marks are steady. */
HaDeviceLikeness ha_device_compare(const HaDevice *a, const HaDevice *b);

/* One host's marks over time. Zeros to begin with. */
typedef struct {
    guint32 marks[HA_DEVICE_MARKS];
    gint64 since_ms[HA_DEVICE_MARKS], begun_ms;
    guint64 instance;
} HaDeviceWatch;

/**
 * ha_device_watch - take one look more, and leave only its steady marks in @device.
 * Sets `settled`: it has a name, or was watched for HA_DEVICE_STEADY_MS.
 */
void ha_device_watch(HaDeviceWatch *watch, gint64 now_ms, HaDevice *device);

/* ---- what a host remembers: a line for each path, read by the resource agent too ---- */

#define HA_DEVICE_LINE "device "
#define HA_DEVICE_LINE_FIELDS                                                                                          \
    7 /* that, verdict, instance, then the right one's sectors, marks and name; the key last, since it may hold blanks \
       */

/**
 * ha_device_remember - one line more.
 * @key: the pool's. @own: what this host has there now. @foreign: that is another disk than the right one.
 * @right: nullable: the one that VMs ran on, where somebody knows.
 */
void ha_device_remember(GString *text, const char *key, const HaDevice *own, gboolean foreign, const HaDevice *right);

/** ha_device_recall - what the line of @key says of @own, as it is now. @text: nullable.
 * @ret_right: (transfer full) nullable; set to the right disk where it is known. */
HaDeviceMemory ha_device_recall(const char *text, const char *key, const HaDevice *own, HaDevice **ret_right);

#endif
