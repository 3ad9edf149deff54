/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_topic - the page of the manual that `hactl help TOPIC` names. */
#ifndef CLI_TOPIC_H
#define CLI_TOPIC_H

#include <glib.h>

#define CLI_TOPIC_WORDS_MAX 7u

typedef struct {
    const char *page; /* a file in docs/, without ".md" */
    const char *summary;
    const char *words[CLI_TOPIC_WORDS_MAX + 1]; /* lower case, NULL-terminated; none is a command or a problem's ID */
} CliTopic;

/** cli_topics - Returns: static; the last row has no page. */
const CliTopic *cli_topics(void);

/** cli_topic_words - Returns: (transfer container) the words of all topics; NULL-terminated. */
const char **cli_topic_words(void);

/**
 * cli_topic_help - append the paths of the page for a topic.
 * @word: in upper or lower case.
 * @doc_dir: where the manual is installed. The HTML page is named only if it is there.
 *
 * Returns: FALSE: @word is no topic, and nothing was appended.
 */
gboolean cli_topic_help(const char *word, const char *doc_dir, GString *out);

/** cli_topic_list - append every page with its words. */
void cli_topic_list(const char *doc_dir, GString *out);

#endif
