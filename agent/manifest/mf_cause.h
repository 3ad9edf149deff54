/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mf_cause - find the real cause of a YAML syntax error. libyaml only reports what it did not expect, and often one
 * line too late.
 */
#ifndef MF_CAUSE_H
#define MF_CAUSE_H

#include "agent/manifest/mf_problem.h"

/**
 * mf_cause_find - @text: valid UTF-8. @mark: where libyaml gave up; moved to the cause.
 * Returns: (transfer full) the cause and what to write; NULL: none that is known here.
 */
char *mf_cause_find(const char *text, gsize len, MfMark *mark);

/** mf_cause_unspaced - is @text "KEY:VALUE", whose colon has no blank behind it? Returns: (transfer full) what to say
 * of it, NULL: it is not. */
char *mf_cause_unspaced(const char *text);

#endif
