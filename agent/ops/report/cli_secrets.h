/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_secrets - remove secrets from free text, such as logs. Pure.
 *
 * Two methods complement each other. Known values are removed wherever they appear. Patterns remove values that are not
 * known, such as a password that has since been changed, by their context.
 */
#ifndef CLI_SECRETS_H
#define CLI_SECRETS_H

#include <glib.h>

#define CLI_SECRETS_MARK "[removed]"
#define CLI_SECRETS_BYTES_MIN 4u /* a shorter value cannot be told from ordinary text */

typedef struct CliSecrets CliSecrets;

CliSecrets *cli_secrets_new(void);
void cli_secrets_free(CliSecrets *secrets);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliSecrets, cli_secrets_free)

/** cli_secrets_add - each line of @text that has at least @bytes_min (CLI_SECRETS_BYTES_MIN or more) is a secret. */
void cli_secrets_add(CliSecrets *secrets, const char *text, gsize bytes_min);

/** cli_secrets_clean - @text: any bytes. Returns: (transfer full) UTF-8, with CLI_SECRETS_MARK for each secret. */
char *cli_secrets_clean(const CliSecrets *secrets, const char *text);

#endif
