/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hk_places - the last known locations of the cluster's VMs: a small file that hactld writes and libvirt's hook reads.
 * Reading it needs no daemon, so it is still available when hactld hangs, and after a reboot.
 */
#ifndef HK_PLACES_H
#define HK_PLACES_H

#include "agent/state/st_file.h"

typedef enum {
    HK_PLACE_HERE,
    HK_PLACE_AWAY,    /* on another host */
    HK_PLACE_NOWHERE, /* for certain, and the cluster does not want it to run */
    HK_PLACE_UNKNOWN, /* it may run elsewhere, or be about to */
} HkPlaceKind;

typedef struct {
    char *vm;
    char *uuid; /* canonical lower case */
    HkPlaceKind kind;
    char *node;       /* nullable: where it runs, or may run */
    GPtrArray *disks; /* char*: those that it alone writes to, and what they are based on (ha_disk.h) */
    char *used;       /* nullable: which host itself writes to one of them (ha_ground_disk_used.h) */
    char *definition; /* nullable: the hash of the definition for its next start */
} HkPlace;

typedef struct {
    char *boot;     /* the kernel's id of the boot in which this was known */
    char *self;     /* this host's name in the cluster */
    GPtrArray *vms; /* HkPlace* */
} HkPlaces;

HkPlaces *hk_places_new(const char *boot, const char *self);
void hk_places_free(HkPlaces *places);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HkPlaces, hk_places_free)

/** hk_places_add - @node: nullable. All copied. Returns: borrowed, without disks as yet. */
HkPlace *hk_places_add(HkPlaces *places, const char *vm, const char *uuid, HkPlaceKind kind, const char *node);
/** hk_places_find - by uuid, in either case. Returns: borrowed; NULL: no VM of the cluster. */
const HkPlace *hk_places_find(const HkPlaces *places, const char *uuid);
/** hk_places_format, hk_places_parse - lines of words, as typed in a shell. Returns: (transfer full); what can't be
 * read is passed over. */
char *hk_places_format(const HkPlaces *places);
HkPlaces *hk_places_parse(const char *text);
/** hk_places_read - @path: normally ST_PLACES. Returns: (transfer full); NULL if hactld has not written it yet. */
HkPlaces *hk_places_read(const char *path);

/** hk_places_boot - the present boot's id. Returns: (transfer full), never NULL. */
char *hk_places_boot(void);

#endif
