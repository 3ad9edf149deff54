/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_client - stands where hactl does for the simulated admins, so that a test can follow their commands. It only
 * looks: a run is the same with and without it. */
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
