/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_seed - the CD image from which cloud-init configures a new VM (its NoCloud data source).
 *
 * User data holds passwords and keys, so no message quotes it and no other user can read the files.
 */
#ifndef CLI_SEED_H
#define CLI_SEED_H

#include "agent/cli/line/cli_options.h"

typedef struct {
    GBytes *user_data;
    GBytes *network_config; /* nullable */
    GPtrArray *keys;        /* char*: lines of authorized_keys */
    char *dir;              /* nullable: temporary; removed by cli_seed_free */
    char *image;            /* in @dir; set by cli_seed_build */
} CliSeed;

void cli_seed_free(CliSeed *seed);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliSeed, cli_seed_free)

/** cli_seed_read - read and check what --cloud-init, --network-config, --ssh-key and --user name.
 * Returns: (transfer full); NULL with a CLI_ERROR. */
CliSeed *cli_seed_read(const CliOptions *options, GError **error);

/** cli_seed_build - make the image with cloud-localds. @vm: its host name is derived from it. @uuid: the instance ID.
 */
gboolean cli_seed_build(CliSeed *seed, const char *vm, const char *uuid, GError **error);

/**
 * cli_seed_user_data - check user data, which cloud-init would silently ignore if it were malformed. Pure.
 * Returns: (transfer full) the data without a BOM, and a script with LF line ends; NULL with CLI_EXIT_REFUSED and a
 * message that reads on from the file's name.
 */
GBytes *cli_seed_user_data(GBytes *given, GError **error);

/** cli_seed_add_keys - append the public keys in a file's content to @keys. Pure. Errors as above. */
gboolean cli_seed_add_keys(GBytes *given, GPtrArray *keys, GError **error);

/** cli_seed_hostname - a valid host name for the VM @vm. Pure. Returns: (transfer full). */
char *cli_seed_hostname(const char *vm);

#endif
