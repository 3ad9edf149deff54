/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_block_words - the message for a blocked start or migration (HaBlock): the reason, and the command to run, with the
 * names filled in. Pure.
 */
#ifndef HA_BLOCK_WORDS_H
#define HA_BLOCK_WORDS_H

#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_wording.h"

/**
 * ha_block_words - @detail: nullable; as ha_place_check and ha_plan_movable set it: of some blocks "WHAT; REMEDY".
 * @vm, @node: nullable; whom the remedy is for.
 * @ret_remedy: (transfer full), nullable.
 * Returns: (transfer full) the reason.
 */
char *ha_block_words(HaBlock block, const char *detail, const char *vm, const char *node, char **ret_remedy);
/**
 * ha_block_words_without_restart - shorten @remedy (nullable) for a command that has no option --restart.
 * Returns: TRUE if it had advised that option.
 */
gboolean ha_block_words_without_restart(char *remedy);
/** ha_block_restart_helps - can a VM with this @block still be stopped, and started on another host? */
gboolean ha_block_restart_helps(HaBlock block);

#endif
