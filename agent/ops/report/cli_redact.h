/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_redact - copies of the CIB, of VM definitions and of hactl's JSON without their secrets. Pure.
 *
 * Where a value can be anything, such as a resource's parameter or an element's text, it is kept only if its name is on
 * a list. Values that are kept still pass through cli_secrets_clean().
 */
#ifndef CLI_REDACT_H
#define CLI_REDACT_H

#include "agent/ops/report/cli_secrets.h"

/**
 * cli_redact_learn - add the secrets in a CIB or a definition to @secrets.
 * @xml: text that is not XML is ignored.
 * @files: char*; the password files of fence devices are appended, each once.
 */
void cli_redact_learn(CliSecrets *secrets, const char *xml, GPtrArray *files);

/** cli_redact_xml - Returns: (transfer full); NULL if @xml is neither a CIB nor a definition. */
char *cli_redact_xml(const CliSecrets *secrets, const char *xml);

/** cli_redact_json - Returns: (transfer full); NULL if @json cannot be parsed. */
char *cli_redact_json(const CliSecrets *secrets, const char *json);

#endif
