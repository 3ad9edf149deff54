/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_fence_device - a fence device as the CIB has it, and one as an admin wants it. Data.
 */
#ifndef HA_FENCE_DEVICE_H
#define HA_FENCE_DEVICE_H

#include "agent/core/util/ha_field.h"

#define HA_FENCE_PREFIX "hactl-fence-" /* ids of the devices that hactl made */
#define HA_FENCE_TIMEOUT_S 60          /* Pacemaker's default for a fencing action */
#define HA_FENCE_PARAMETERS_MAX 64u
#define HA_FENCE_VALUE_MAX 1024u /* bytes of a parameter's value */

/* What Pacemaker says of a device. It fences with one that is stopped as well: "started" only means that some node
 * monitors it. */
typedef enum {
    HA_FENCE_STOPPED,  /* enabled, monitored nowhere at present */
    HA_FENCE_STARTED,  /* a node monitors it, and it answered */
    HA_FENCE_FAILED,   /* its start or monitor failed, and no other node could take it over */
    HA_FENCE_DISABLED, /* target-role=Stopped: Pacemaker won't fence with it */
    HA_FENCE_STATES
} HaFenceState;

/* How a host's BMC is reached over the network: a fence device's parameters. Never on the wire, but for the
 * address. */
typedef struct {
    char *address;
    char *port;              /* nullable */
    char *user;              /* nullable */
    char *password, *script; /* nullable: one of them; script: a command that prints it */
    char *cipher;            /* nullable */
    gboolean redfish;        /* by Redfish, and else by IPMI over LAN */
    gboolean insecure;       /* Redfish: its certificate is not checked */
    char *system;            /* nullable; Redfish: the path of the host's own resource */
} HaFenceAccess;

typedef struct {
    char *name;        /* the resource's id */
    char *agent;       /* "fence_ipmilan" */
    gboolean asks;     /* no list of hosts: Pacemaker asks the device whom it can fence (pcmk_host_check) */
    GPtrArray *hosts;  /* char*, ascending: of pcmk_host_list and pcmk_host_map; empty when it asks */
    GPtrArray *banned; /* char*, ascending: nodes that may not use it */
    HaFenceState state;
    char *node;            /* nullable: who monitors it; when FAILED, where it failed */
    char *reason;          /* nullable: of the failure */
    gint64 since_s;        /* Unix time of its newest result; 0 unknown */
    HaFenceAccess *access; /* nullable: it is neither IPMI over LAN nor Redfish */
    guint32 timeout_s;     /* pcmk_reboot_timeout; 0: the cluster's stonith-timeout. Not on the wire */
    guint32 delay_s;       /* the longest that pcmk_delay_base and pcmk_delay_max make it wait. Not on the wire */
} HaFenceDevice;

typedef enum {
    HA_FENCE_ASKED, /* under way */
    HA_FENCE_ANSWERED,
    HA_FENCE_SILENT,
    HA_FENCE_OUTCOMES
} HaFenceOutcome;

/* One start or monitor of a device on one node: each logs in to the device. */
typedef struct {
    char *device; /* the resource's id; it need not be configured any more */
    char *node;
    char *key; /* tells it from every other, from its beginning to its end */
    HaFenceOutcome outcome;
    char *reason; /* nullable: of a failure */
} HaFenceResult;

/* A level of <fencing-topology>: all its devices together fence the node; a lower index is tried first. */
typedef struct {
    char *node;
    guint32 index;
    GPtrArray *devices; /* char* */
} HaFenceLevel;

HaFenceDevice *ha_fence_device_new(const char *name);
void ha_fence_device_free(HaFenceDevice *device);
HaFenceAccess *ha_fence_access_copy(const HaFenceAccess *access); /* nullable, as the others */
void ha_fence_access_free(HaFenceAccess *access);
gboolean ha_fence_access_equal(const HaFenceAccess *a, const HaFenceAccess *b);
/** ha_fence_result_new - all copied; @reason nullable. */
HaFenceResult *ha_fence_result_new(
    const char *device, const char *node, const char *key, HaFenceOutcome outcome, const char *reason);
void ha_fence_result_free(HaFenceResult *result);
HaFenceLevel *ha_fence_level_new(const char *node, guint32 index);
void ha_fence_level_free(HaFenceLevel *level);
/** ha_fence_levels_of - those of @levels that fence @node, in the order in which they are tried.
 * Returns: (transfer container) HaFenceLevel*. */
GPtrArray *ha_fence_levels_of(const GPtrArray *levels, const char *node);

/* ---- what an admin asks for ---- */

typedef struct {
    char *name, *value;
} HaFenceParameter;

typedef struct {
    char *name;            /* without HA_FENCE_PREFIX */
    char *agent;           /* nullable: of a device that is to go */
    GPtrArray *hosts;      /* char*: pcmk_host_list, and who may not use it */
    GPtrArray *parameters; /* HaFenceParameter*, ascending name */
} HaFenceSpec;

extern const HaRecord ha_fence_device_record, ha_fence_result_record, ha_fence_spec_record;

HaFenceSpec *ha_fence_spec_new(const char *name, const char *agent);
/** ha_fence_spec_put - set a parameter. */
void ha_fence_spec_put(HaFenceSpec *spec, const char *name, const char *value);
HaFenceSpec *ha_fence_spec_copy(const HaFenceSpec *spec);
void ha_fence_spec_free(HaFenceSpec *spec);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaFenceSpec, ha_fence_spec_free)

/** ha_fence_agent_needs_keys - does @agent (nullable) fence by removing a key that only unfencing registers? It takes a
 * missing key for a host that is fenced already. */
gboolean ha_fence_agent_needs_keys(const char *agent);

const char *ha_fence_state_word(HaFenceState state);

#endif
