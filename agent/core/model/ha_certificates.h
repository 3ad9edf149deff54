/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_certificates - automatic renewal of the hosts' certificates, one host at a time. Pure.
 *
 * A host reports the state of its certificates (facts with the id "certificates"), and claims a turn when a renewal is
 * due. The claim is a fact too. Reports reach all hosts in the same order, so a host that receives its own claim before
 * any other has the turn exclusively. libvirt's TLS handshakes fail while it reads its certificates, so no VM migrates
 * to or from the host meanwhile.
 */
#ifndef HA_CERTIFICATES_H
#define HA_CERTIFICATES_H

#include "agent/core/model/ha_view.h"

#define HA_CERTIFICATES "certificates" /* the row's id */

/* Subjects of its facts. Any other is a certificate's path: text is what is wrong with it, value the second in which it
 * ends. */
#define HA_CERTIFICATES_DUE "due"         /* hactl's own are to be renewed. text: why the last attempt failed */
#define HA_CERTIFICATES_KEYLESS "keyless" /* the same, and the authorities' keys are not there */
#define HA_CERTIFICATES_CLOSED "closed"   /* libvirt does not listen for the other hosts, and could */
#define HA_CERTIFICATES_SENDS "sends"     /* no VM can leave this host live. text: why */
#define HA_CERTIFICATES_TAKES "takes"     /* none can come. text: why */
#define HA_CERTIFICATES_TURN "turn"       /* this host wants, or has, the turn */

typedef enum {
    HA_CERTIFICATES_REST,  /* nothing is due, or others are at it, or VMs move here */
    HA_CERTIFICATES_CLAIM, /* say that this host wants the turn */
    HA_CERTIFICATES_RENEW, /* it has it */
} HaCertificatesStep;

/** ha_certificates_next - what this host is to do, asked whenever its own report has come back from the group. */
HaCertificatesStep ha_certificates_next(const HaView *view);

#endif
