/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_change_node - the changes of a host's attributes, a function for each kind. A part of io_cib_change.c. */
#pragma once

#include "agent/io/cib/io_cib_build.h"

gboolean io_cib_change_node_wish_set(const IoCibBuild *build, const HaChange *change, GError **error);
gboolean io_cib_change_node_wish_clear(const IoCibBuild *build, const HaChange *change, GError **error);
gboolean io_cib_change_node_alerts_set(const IoCibBuild *build, const HaChange *change, GError **error);
gboolean io_cib_change_node_site_set(const IoCibBuild *build, const HaChange *change, GError **error);
gboolean io_cib_change_node_standby_set(const IoCibBuild *build, const HaChange *change, GError **error);
gboolean io_cib_change_node_standby_clear(const IoCibBuild *build, const HaChange *change, GError **error);
