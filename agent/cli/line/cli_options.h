/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_options - reads a command line. Each command has its own table of options, which says how each value is checked and
 * in which member of CliOptions it is stored.
 */
#ifndef CLI_OPTIONS_H
#define CLI_OPTIONS_H

#include <glib.h>

/* What an option takes, and the type of its member. */
typedef enum {
    CLI_VALUE_FLAG,     /* gboolean: no value */
    CLI_VALUE_RESTART,  /* the same, but --NAME=VM,VM adds to `restarts` instead */
    CLI_VALUE_YES_NO,   /* gboolean */
    CLI_VALUE_TEXT,     /* char* */
    CLI_VALUE_TEXTS,    /* char**: the option can be repeated */
    CLI_VALUE_PATH,     /* char*, in any encoding */
    CLI_VALUE_NAME,     /* char*: of a node or a group */
    CLI_VALUE_DOMAIN,   /* char*: the name of a libvirt domain */
    CLI_VALUE_COUNT,    /* guint32: 1..max */
    CLI_VALUE_NUMBER,   /* the same, but 0 is accepted and means "not given" */
    CLI_VALUE_SIZE,     /* guint64: MiB */
    CLI_VALUE_DURATION, /* gint64: seconds */
    CLI_VALUE_SINCE,    /* gint64: Unix time; a date means its beginning */
    CLI_VALUE_UNTIL,    /* the same; a date means its end */
} CliValue;

/* A table ends with a row without a name. --help is understood without a row. */
typedef struct {
    const char *name;
    CliValue kind;
    gsize offset;      /* CLI_AT(member) */
    const char *value; /* what the help calls the value; NULL for a flag */
    const char *help;
    guint32 max; /* of a number */
    char letter; /* 0: no short form */
} CliOption;

#define CLI_AT(member) G_STRUCT_OFFSET(CliOptions, member)

/* Rows that many commands share. */
// clang-format off
#define CLI_JSON {"json", CLI_VALUE_FLAG, CLI_AT(json), NULL, "Print JSON (see " HACTL_DOC_DIR "/json.md)"}
#define CLI_NO_HEADINGS {"no-headings", CLI_VALUE_FLAG, CLI_AT(no_headings), NULL, "Print tables without headings"}
#define CLI_WAIT {"wait", CLI_VALUE_YES_NO, CLI_AT(wait), "yes|no", "Wait for the result (default: yes)"}
#define CLI_TIMEOUT(help) {"timeout", CLI_VALUE_DURATION, CLI_AT(timeout_s), "DURATION", help}
#define CLI_DRY_RUN(help) {"dry-run", CLI_VALUE_FLAG, CLI_AT(dry_run), NULL, help}
#define CLI_SINCE {"since", CLI_VALUE_SINCE, CLI_AT(since_s), "TIME", \
    "Start at this time: 90m, 2h, 2d (ago), 2026-12-01, '2026-12-01 03:00', 03:00, yesterday"}
#define CLI_UNTIL {"until", CLI_VALUE_UNTIL, CLI_AT(until_s), "TIME", "End at this time; a date includes the whole day"}
#define CLI_STRICT {"strict", CLI_VALUE_FLAG, CLI_AT(strict), NULL, \
    "Refuse, rather than warn, if a host failure would then leave a VM without a host"}
#define CLI_ALLOW_LOCAL_DISK {"allow-local-disk", CLI_VALUE_FLAG, CLI_AT(allow_local), NULL, \
    "Accept a disk that only one host has. Such a VM cannot fail over, and migrates only with --copy-storage"}
// clang-format on

typedef struct {
    char **restarts; /* nullable: what each --restart=VM,VM names */
    gboolean help, json, no_headings, watch, follow, stopped, allow_local, returning, restart, dry_run;
    gboolean wait; /* default TRUE */
    gint lines;    /* 1..HA_EVENTS_TOLD_MAX; default 40 */
    gboolean lines_given;
    gboolean start, remove_disks, no_freeze;
    gboolean check_only, accept_pci;
    gint free_pages;               /* a gboolean; -1: not given */
    guint32 vcpus;                 /* 0: not given */
    guint32 lose;                  /* 1..HA_CAPACITY_LOSE_MAX; 0: not given */
    gint64 since_s, until_s;       /* Unix; 0: not given */
    gint64 deadline_s;             /* a duration; 0: none */
    gint64 for_s;                  /* a duration; 0: not given */
    gint64 timeout_s;              /* a duration; 0: the verb's default */
    guint64 mem_mib;               /* 0: not given */
    char *xml, *from_libvirt, *to; /* nullable */
    char *cpu;                     /* nullable */
    char *check;                   /* nullable */
    char *to_uri, *from_uri;       /* of libvirt on hosts outside the cluster */
    char *policy, *transport;      /* nullable */
    char *name, *group;            /* nullable */
    char *token;                   /* nullable */
    char *agent;                   /* nullable */
    char **hosts;                  /* nullable, NULL-terminated */
    char *disk;                    /* nullable */
    gint64 watchdog_timeout_s, bmc_timeout_s; /* durations; 0: not given */
    gboolean watchdog, ask_password, undo;
    gboolean yes, force, force_with_vms, strict, allow_softdog;
    char *node, *vm; /* nullable */
    char *site;      /* nullable */
    gboolean script, overwrite;
    gboolean changes, brief;
    char *balance_by;
    gboolean prune, stop, moves, plan_off, pending;
    char *reason; /* nullable */
    char *to_storage; /* nullable */
    gboolean keep_source, remove_source, copy_storage;
    guint32 bandwidth_mibps; /* 0: not given */
    char *file, *definitions;                   /* nullable */
    char *severity, *component, *source, *text; /* nullable */
    char *host_list, *reboot, *command;         /* nullable */
    gboolean through_fencing, in_window;
    gboolean suspend_rules;
    gint64 within_s; /* a duration; 0: not given */
    gboolean cancel, resume;
    gboolean full, due;
    char *nfs, *dir, *lvm, *clone, *rbd;                  /* nullable: of a pool */
    char *ceph_conf, *ceph_keyring;                       /* nullable */
    char *mount_options, *mount_path;                     /* nullable */
    char *pool;                                           /* nullable */
    char *image, *iso, *cloud_init, *os, *firmware;       /* nullable: of a new VM */
    char *user, *drivers;                                 /* nullable */
    char **disks, **networks, **ssh_keys;                 /* nullable, NULL-terminated */
    char *bus, *model, *mac;                              /* nullable: of a new device */
    char *format, *output;                                /* nullable */
    char *only_on, *not_on, *prefer, *apart_by;           /* nullable: of a placement rule */
    gboolean apart, together, hard, soft, migrate;
    char **args;                                /* NULL-terminated */
    guint n_args;
    const CliOption *rows; /* nullable: the table that it was read with */
} CliOptions;

void cli_options_clear(CliOptions *options);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliOptions, cli_options_clear)

/**
 * cli_options_parse - read a command's command line.
 * @rows: nullable: its options; must outlive @ret_options.
 * @argv: the words after the command's name, NULL-terminated, borrowed; options and arguments in any order, "--" ends the
 * options.
 * @ret_options: set only on success; release with cli_options_clear.
 *
 * Returns: FALSE with CLI_EXIT_USAGE: an option that is not in @rows, or a value that is missing or wrong.
 */
gboolean cli_options_parse(const CliOption *rows, char *const *argv, CliOptions *ret_options, GError **error);

/** cli_option_spelling - "-n, --lines=N". Returns: (transfer full). */
char *cli_option_spelling(const CliOption *row);

/** cli_options_help - an entry for each option, "  --json   ...", wrapped at @columns; --help is the last. */
void cli_options_help(const CliOption *rows, guint columns, GString *out);

/** cli_options_words - the options' spellings, one a line, those with a value ending in "=": for the completion. */
void cli_options_words(const CliOption *rows, GString *out);

#endif
