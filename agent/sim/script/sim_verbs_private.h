/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_verbs_private - what the files that implement the commands of sim_verbs.h share. */
#ifndef SIM_VERBS_PRIVATE_H
#define SIM_VERBS_PRIVATE_H

#include <string.h>

#include "agent/sim/script/sim_verbs.h"

/* The arguments of a line, as the usage in the table of commands describes them. */
typedef struct {
    guint nodes[2], n_nodes;
    guint vm;
    const char *site; /* borrowed */
    gboolean on;      /* the first of two words */
    gint64 number;
} Args;

/* A command. Its function returns FALSE if the line makes no sense. */
typedef struct {
    const char *word, *arguments, *summary;
    gboolean (*fn)(SimVerbs *verbs, const Args *args);
} SimVerb;

extern const SimVerb sim_verbs_life[]; /* ends with a row without a word */

static inline const char *word(const SimVerbs *verbs, guint index)
{
    return index < g_strv_length(verbs->words) ? verbs->words[index] : "";
}

static inline gboolean is(const SimVerbs *verbs, guint index, const char *text)
{
    return strcmp(word(verbs, index), text) == 0;
}

/** read_node - a host's name, "leader" or "dc". Returns: FALSE if there is no such host. */
gboolean read_node(const SimVerbs *verbs, guint index, guint *ret_node);
/** read_arguments - by a usage such as "NODE on|off [...]". What is in brackets is only checked; the command reads it.
 * Returns: (transfer full) what is wrong, with the remedy; NULL if nothing is. */
char *read_arguments(SimVerbs *verbs, const SimVerb *verb, Args *args);
/** sim_verbs_guess - @known: char*; gets a closing NULL. Returns: (transfer full) " (did you mean ...?)", or "". */
char *sim_verbs_guess(const char *typed, GPtrArray *known);

/** sim_verbs_send - root types @request (transfer full) on the first host that has a hactld. Returns: TRUE. */
gboolean sim_verbs_send(SimVerbs *verbs, HaRequest *request);

/* The commands of sim_verbs_site.c. Each returns FALSE if its line makes no sense. */
gboolean sim_verbs_site(SimVerbs *verbs, const Args *args);
gboolean sim_verbs_site_power(SimVerbs *verbs, const Args *args);
gboolean sim_verbs_site_cut(SimVerbs *verbs, const Args *args);
gboolean sim_verbs_cord(SimVerbs *verbs, const Args *args);
gboolean sim_verbs_third_vote(SimVerbs *verbs, const Args *args);
gboolean sim_verbs_fencing(SimVerbs *verbs, const Args *args);

#endif
