/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_update - the record of one run of `hactl update`: the admin's options, and the progress. It is stored in the
 * cluster property HA_UPDATE_PROPERTY for the whole run, so that a new leader continues where the last one stopped.
 */
#ifndef HA_UPDATE_H
#define HA_UPDATE_H

#include <glib.h>

#define HA_UPDATE_PROPERTY "hactl-update-run"
#define HA_UPDATE_COMMAND_BYTES_MAX 1024u

typedef enum {
    HA_UPDATE_REBOOT_IF_NEEDED, /* when the host says that it needs it */
    HA_UPDATE_REBOOT_ALWAYS,
    HA_UPDATE_REBOOT_NEVER,
    HA_UPDATE_REBOOTS
} HaUpdateReboot;

/* What a host is at. */
typedef enum {
    HA_UPDATE_DRAIN,   /* its VMs leave */
    HA_UPDATE_INSTALL, /* the command runs there */
    HA_UPDATE_REBOOT,  /* it was told to, or is being fenced */
    HA_UPDATE_BACK,    /* it comes back, and is looked at */
    HA_UPDATE_RETURN,  /* its VMs come home */
    HA_UPDATE_STEPS
} HaUpdateStep;

typedef struct {
    gint64 id;       /* when it began, Unix: no two runs begin at once */
    char *by;        /* nullable: who asked: "root@node1" */
    GPtrArray *left; /* char*, ascending: hosts whose turn has not come; in a request: those that were named, or none */
    HaUpdateReboot reboot;
    gboolean fencing;        /* the reboot is a fencing */
    gboolean in_window;      /* begin only what ends within HA_OPTION_UPDATE_WINDOW */
    gboolean suspends_rules; /* in its drains (ha_override.h) */
    char *command;           /* nullable: the distribution's own update */
    gboolean stopping;       /* no other host is begun */
    char *halted;            /* nullable: why it stands still */
    gint64 took_s;           /* the longest that a host of it took; 0: none has ended */
    guint32 done;            /* hosts that have ended */
    /* the host that is worked on */
    char *node; /* nullable */
    HaUpdateStep step;
    gint64 since_s;   /* when that step began; the order to the host bears it */
    gint64 host_s;    /* when that host's first step began */
    gint64 booted_s;  /* when it had booted, by its own clock, before it was updated */
    gboolean drained; /* an admin had drained it before: it stays so */
    char *before;     /* nullable: what was wrong there already, ha_update_sound()'s words */
} HaUpdate;

HaUpdate *ha_update_new(void);
HaUpdate *ha_update_copy(const HaUpdate *update); /* nullable */
void ha_update_free(HaUpdate *update);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaUpdate, ha_update_free)

const char *ha_update_reboot_word(HaUpdateReboot reboot);
/** ha_update_reboot_read - Returns: FALSE when @word is none. */
gboolean ha_update_reboot_read(const char *word, HaUpdateReboot *ret_reboot);

/** ha_update_step_text - what a host is at, in a clause about it: "its VMs leave". Static. */
const char *ha_update_step_text(HaUpdateStep step);

/** ha_update_format - as the property has it. Returns: (transfer full). */
char *ha_update_format(const HaUpdate *update);
/** ha_update_parse - the inverse. Unknown words are passed over. @text: nullable. Returns: (transfer full); NULL when
 * it is none. */
HaUpdate *ha_update_parse(const char *text);

/** ha_update_has_options - does a request ask for more than the defaults? Its suspends_rules does not count: a running
 * update accepts that. */
gboolean ha_update_has_options(const HaUpdate *wanted);

/** ha_update_clear_node - no host is worked on. */
void ha_update_clear_node(HaUpdate *update);

#endif
