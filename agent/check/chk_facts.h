/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * chk_facts - everything the doctor knows, as it was found. Data; the checks only read it.
 *
 * "Not known" is a value of its own everywhere: what could not be looked at is no finding, but for the check that says
 * that it could not be looked at. chk_collect.h fills most of it, hactl the hosts' reports.
 */
#ifndef CHK_FACTS_H
#define CHK_FACTS_H

#include "agent/core/fencing/ha_power.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_config.h"
#include "agent/core/settings/ha_conf.h"

/* A name and what was found under it. */
typedef struct {
    char *name;
    char *value; /* nullable */
} ChkItem;

typedef enum {
    CHK_UNKNOWN, /* was not asked, or can't be asked from here; with a text: the question itself failed */
    CHK_GOOD,
    CHK_BAD,
} ChkAnswer;

/* Something that was asked: a fence device, a peer's libvirt, a link of corosync. */
typedef struct {
    char *name;
    ChkAnswer answer;
    char *text; /* nullable: why not */
} ChkProbe;

/* A file that holds a secret. */
typedef struct {
    char *path;
    gboolean there;
    gboolean hangs; /* nothing else is known then */
    guint32 mode; /* permission bits */
    guint32 uid;
} ChkSecret;

/* A host, as its hactld reports it (through this host's). */
typedef struct {
    char *name;
    gboolean online;          /* in Pacemaker */
    gboolean reports;         /* its hactld speaks */
    char *version;            /* nullable */
    gint64 skew_s;            /* its clock less this host's */
    guint64 ipc_buffer_bytes; /* 0: Pacemaker's default */
    guint missing;            /* definitions that it lacks */
    guint pools;              /* that it monitors */
    HaPower power;
} ChkHost;

/* A VM's definition. */
typedef struct {
    char *vm;
    char *cpu;           /* nullable: the mode of <cpu> */
    char *local_disk;    /* nullable: an image that only one host has */
    GPtrArray *networks; /* char*: libvirt networks that it needs */
    GPtrArray *warnings; /* ChkItem*: of io_definition_judge; name: what, value: the remedy */
} ChkDefinition;

typedef struct {
    char *node;  /* this host, as the cluster calls it */
    char *uname; /* as it calls itself: uname -n */
    gint64 now_s;

    HaFinding *begin; /* nullable: there is no cluster yet, or not enough of it, and the next step */

    char *corosync_error; /* nullable: why it can't be asked */
    GPtrArray *cmap;      /* ChkItem*, ascending: corosync's configuration map; empty when it can't be asked */
    GPtrArray *links;     /* ChkProbe*, ascending: "node2, link 0" */
    GPtrArray *paths;     /* ChkProbe*, ascending: "node2, 10.0.0.2" that answers; bad: not with packets of as many
                             bytes as text says, which this host's card takes for allowed */
    char *unlike_conf;    /* nullable: what corosync runs otherwise than corosync.conf has it */
    GPtrArray *apart;     /* char*, ascending: hosts of corosync.conf that answer a ping and are no members */

    char *cib_error;            /* nullable */
    HaConfig *config;           /* nullable */
    GPtrArray *constraints;     /* ChkItem*, ascending id; value: the resource */
    GPtrArray *foreign;         /* char*: resources of ocf:heartbeat:VirtualDomain */
    GPtrArray *clear_passwords; /* ChkItem*, ascending: "device parameter" that stands in the CIB; value: the parameter
                                   to use instead, nullable */
    guint64 ipc_buffer_bytes;   /* of this host; 0: not set */
    guint64 ipc_shm_bytes;      /* what the daemons' connections take of /dev/shm here */
    guint64 cib_bytes;          /* the configuration as XML, with the status; 0: not known */
    char *pacemaker_defaults;   /* nullable: the file that holds PCMK_ipc_buffer here */

    GPtrArray *fence_targets; /* ChkProbe*, ascending node: does Pacemaker find a device for it? */
    GPtrArray *fence_devices; /* ChkProbe*, ascending id: asked from here */
    GPtrArray *fence_delays;  /* ChkItem*, ascending: "device parameter" that has it wait; value: how long */
    GPtrArray *secrets;       /* ChkSecret*: files that devices read passwords from, corosync's key */
    GPtrArray *haclient;      /* char*: who may read the CIB beside root and hacluster */
    GPtrArray *fenced;        /* ChkItem*, ascending node; value: Unix time of the last fencing that succeeded */
    gboolean history_known;   /* fenced could be asked */

    char *libvirt_error;       /* nullable */
    gboolean libvirt;          /* it answers */
    gboolean qemu_conf;        /* /etc/libvirt/qemu.conf could be read */
    char *lock_manager;        /* nullable: of qemu.conf */
    gboolean tls;              /* migrations go over qemu+tls, */
    gboolean encrypted;        /* and the guests' memory is encrypted */
    GPtrArray *autostart;      /* char*: domains that libvirt starts by itself */
    GPtrArray *manual;         /* char*: libvirt networks of this host that do not start by themselves */
    GPtrArray *peers;          /* ChkProbe*, ascending node: its libvirt, by the migration's address */
    GPtrArray *rbd_clients;    /* ChkProbe*, ascending: "client.libvirt at mon1": may it blocklist others? */
    GPtrArray *rbd_logins;     /* ChkProbe*, likewise: those that cannot use their pool; the text is "WHAT; REMEDY" */
    GPtrArray *definitions;    /* ChkDefinition*, in the order of the configuration's VMs */

    GPtrArray *hooks;     /* char*: programs of this host that migrations are to run and can't, and why */
    GPtrArray *notifiers; /* char*: programs of this host that are to be told events and can't work, and why */
    HaConf *conf;       /* nullable: this host's hactl.conf */
    char *full;         /* nullable: as ChkHost's, of this host, whether its hactld speaks or not */
    GPtrArray *own;     /* HaFact*, sorted: of this host, for the health checks while its hactld is down */
    char *hactld_error; /* nullable: why this host's can't be asked */
    gboolean hactld;    /* it answers */
    GPtrArray *hosts;   /* ChkHost*, ascending name */
    GPtrArray *concerns; /* HaFinding*: what hactld makes of what the hosts stand on */

    ChkAnswer device_vote;    /* does a quorum device vote for this host now? */
    GPtrArray *site_capacity; /* ChkProbe*, ascending site: do the other hosts have capacity for its VMs? */
} ChkFacts;

/** chk_facts_new - @uname: this host's; its name in the cluster too, until corosync's map says another. */
ChkFacts *chk_facts_new(const char *uname);
void chk_facts_free(ChkFacts *facts);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(ChkFacts, chk_facts_free)

/** chk_item_put - add, or replace. @items: ChkItem*. @value: nullable. */
void chk_item_put(GPtrArray *items, const char *name, const char *value);
/** chk_item_get - Returns: borrowed value, NULL when there is none. */
const char *chk_item_get(const GPtrArray *items, const char *name);
/** chk_item_number - the value as a number of milliseconds, votes, ...; 0 when there is none. */
guint64 chk_item_number(const GPtrArray *items, const char *name);
/** chk_probe_put - @text: nullable. */
void chk_probe_put(GPtrArray *probes, const char *name, ChkAnswer answer, const char *text);
ChkHost *chk_host_put(ChkFacts *facts, const char *name);
ChkDefinition *chk_definition_add(ChkFacts *facts, const char *vm);
/** chk_secret_add - Returns: (transfer none) the new one. */
ChkSecret *chk_secret_add(ChkFacts *facts, const char *path, gboolean there, guint32 mode, guint32 uid);

#endif
