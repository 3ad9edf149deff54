/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_define - prepare client requests that carry a VM definition for the leader. hactld queries libvirt about the
 * definition, completes the XML and sends it to every host, and then the leader decides.
 */
#ifndef HD_DEFINE_H
#define HD_DEFINE_H

#include "agent/daemon/hd_daemon.h"

/* @request, @xml: (transfer full). @client: gets the answer. */

/** hd_define_from_libvirt - add a domain of this host's libvirt, by its name. */
void hd_define_from_libvirt(HdDaemon *daemon, IoControlClient *client, HaRequest *request);
/** hd_define_given - add what the admin gave. */
void hd_define_given(HdDaemon *daemon, IoControlClient *client, HaRequest *request, GBytes *xml);
/** hd_define_change - give a VM another definition. */
void hd_define_change(HdDaemon *daemon, IoControlClient *client, HaRequest *request, GBytes *xml);

#endif
