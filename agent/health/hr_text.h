/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hr_text - normalize recorded text that has passed through terminals, editors, tickets or wikis to plain UTF-8. */
#ifndef HR_TEXT_H
#define HR_TEXT_H

#include <glib.h>

/**
 * hr_text_plain - without byte-order mark, carriage returns, colours and control characters; each kind of blank is " ".
 * @data: UTF-8, or UTF-16 with its mark. What is neither becomes U+FFFD.
 * Returns: (transfer full) valid UTF-8.
 */
char *hr_text_plain(const char *data, gsize len);

/** hr_text_line - the same of a text that is to be one line: a control character is a blank. */
char *hr_text_line(const char *text);

#endif
