/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_client - callbacks in the place of hactl, through which a test can follow the simulated admins' commands. They
 * only observe: a run is the same with and without them.
 */
#pragma once

#include "agent/sim/sim_world.h"
#include "agent/wire/wire_cast.h"

struct SimClient {
    /* An admin on @node, whose hactld runs, is about to send @request. */
    void (*asked)(SimClient *client, Sim *sim, guint node, const HaRequest *request);
    /* The hactld of @node has received @answer, to any admin's request. */
    void (*answered)(SimClient *client, Sim *sim, guint node, const WireAnswer *answer);
    /* After every event. */
    void (*stepped)(SimClient *client, Sim *sim);
};
