/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_lvm_hosts - the membership and active volumes of the cluster's hosts, and which changes to an LVM pool they
 * permit. Pure, except for cli_lvm_hosts_read and cli_lvm_hosts_survey. */
#ifndef CLI_LVM_HOSTS_H
#define CLI_LVM_HOSTS_H

#include "agent/ops/pool/cli_lvm_group.h"
#include "agent/ops/pool/cli_lvm_mark.h"
#include "proto/hactl.pb-c.h"

typedef struct {
    char *node;
    gboolean member;       /* of corosync */
    CliLvmAbsence absence; /* unless it is a member */
    GPtrArray *mappings;   /* IoLvmMapping*: empty until the survey */
} CliLvmHost;

typedef struct {
    char *self;
    gboolean quorate;
    gboolean joined; /* Pacemaker has this host online, so it would be fenced if it were lost */
    char *unable;    /* nullable: why a member cannot be asked (cli_remote_unable) */
    xmlDoc *cib;     /* of cli_lvm_mark_query */
    GPtrArray *all;  /* CliLvmHost* */
} CliLvmHosts;

/** cli_lvm_hosts_new - @cib: (transfer full). cli_lvm_hosts_read - the same, as they are now. */
CliLvmHosts *cli_lvm_hosts_new(const Hactl__View *view, xmlDoc *cib);
CliLvmHosts *cli_lvm_hosts_read(const char *title, GError **error);
void cli_lvm_hosts_free(CliLvmHosts *hosts);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliLvmHosts, cli_lvm_hosts_free)

/** cli_lvm_hosts_survey - ask every member for its active volumes. @tidy: it first deactivates unfinished volumes that
 * nobody has open; only for the holder of the mark. */
gboolean cli_lvm_hosts_survey(CliLvmHosts *hosts, const char *title, const char *pool, gboolean tidy, GError **error);
/** cli_lvm_hosts_format, cli_lvm_hosts_take - a host's answer, from IoLvmMapping*, and back. FALSE: it is malformed. */
void cli_lvm_hosts_format(const GPtrArray *mappings, GString *out);
gboolean cli_lvm_hosts_take(CliLvmHost *host, const char *answer);

typedef enum {
    CLI_LVM_HOLDER_GONE, /* the mark may be taken */
    CLI_LVM_HOLDER_ASK,  /* a member has it, and knows whether its command has ended */
    CLI_LVM_HOLDER_AWAY, /* its host cannot be asked, and was not fenced */
} CliLvmHolder;

/** cli_lvm_hosts_holder - for a command that has this host's turn, and is not the mark's holder. */
CliLvmHolder cli_lvm_hosts_holder(const CliLvmHosts *hosts, const CliLvmMark *mark);

/* Each returns (transfer full) "WHAT; REMEDY", or NULL if nothing is in the way. */

/** cli_lvm_hosts_obstacle - of any change. */
char *cli_lvm_hosts_obstacle(const CliLvmHosts *hosts);
/** cli_lvm_hosts_stale - of allocating space: a mapping that points at space which is not its volume's any more. */
char *cli_lvm_hosts_stale(const CliLvmHosts *hosts, const char *pool, const CliLvmGroup *group);
/** cli_lvm_hosts_user - of removing @volume. @fresh: this command created it, so hosts that have left cannot have it.
 */
char *cli_lvm_hosts_user(const CliLvmHosts *hosts, const char *pool, const char *volume, gboolean fresh);

/** cli_lvm_host_has - is @volume active on @host? */
gboolean cli_lvm_host_has(const CliLvmHost *host, const char *volume);
/** cli_lvm_hosts_abandoned - is @volume unfinished, and is it certain that no command is working on it? */
gboolean cli_lvm_hosts_abandoned(const CliLvmHosts *hosts, const char *volume);

#endif
