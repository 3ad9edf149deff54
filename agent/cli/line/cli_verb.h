/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_verb - find the command (verb) that a command line names, print its help, and run it. The commands themselves are
 * listed by cli_verbs.
 */
#ifndef CLI_VERB_H
#define CLI_VERB_H

#include "agent/cli/cli_error.h"
#include "agent/cli/line/cli_options.h"
#include "agent/cli/cli_style.h"

typedef struct CliVerb CliVerb;

/* One command line being carried out. */
typedef struct {
    const CliVerb *verb;
    CliOptions options;
    CliStyle style;            /* of standard output */
    const CliVerb *const *all; /* every verb of hactl, as cli_verb_find() */
} CliRun;

/**
 * CliVerbFunc - carry it out; standard output gets the result, errors travel up.
 * Returns: the exit code; @error set when that is to be explained on standard error.
 */
typedef CliExit (*CliVerbFunc)(CliRun *run, GError **error);

/* What a verb is about: the chapters of `hactl help`, in their order. */
typedef enum {
    CLI_SUBJECT_LOOK,
    CLI_SUBJECT_VMS,
    CLI_SUBJECT_GROUPS,
    CLI_SUBJECT_HOSTS,
    CLI_SUBJECT_FENCING,
    CLI_SUBJECT_FILE,
    CLI_SUBJECT_SETUP,
    CLI_SUBJECTS
} CliSubject;

/* Whether the command may call job_begin() (agent/job/job.h). */
typedef enum {
    CLI_JOB_NONE,
    CLI_JOB_DETACHED,
    CLI_JOB_ATTACHED, /* it is recorded, but stays with its terminal or its systemd unit */
} CliJobMode;

struct CliVerb {
    CliSubject subject;
    const char *name;      /* one or two words */
    const char *arguments; /* in the admin's words; "" for none */
    guint args_min, args_max;
    const CliOption *options; /* nullable */
    const char *summary;      /* one line */
    const char *about;    /* nullable: a paragraph on each line; lines that begin with blanks are shown as they are */
    const char *examples; /* lines of "command   # what for" */
    const char *not_with; /* nullable: an option that the shorter verb has: with it the last word is that one's
                             argument: "migrate list --to node2" moves the VM list */
    const char *surplus;  /* nullable: what one argument too many means; {0} and {1} are the words typed */
    gboolean site_for_nodes; /* --site stands for the hosts that the arguments would name */
    CliJobMode job;
    CliVerbFunc run;
};

/**
 * cli_verb_find - the verb at the front of a command line.
 * @all: every verb there is (cli_verbs()); NULL-terminated, as @argv.
 * @ret_words: how many words its name takes.
 *
 * Returns: NULL with CLI_EXIT_USAGE and the nearest verb otherwise.
 */
const CliVerb *cli_verb_find(const CliVerb *const *all, char *const *argv, guint *ret_words, GError **error);

/** cli_verb_parse - read and check the words after a command's name. @ret_options: cleared by the caller in any case.
 */
gboolean cli_verb_parse(const CliVerb *verb, char *const *argv, CliOptions *ret_options, GError **error);

/** cli_subject_title - the heading of a chapter of the help. */
const char *cli_subject_title(CliSubject subject);

/** cli_verb_help - a verb's help page. */
void cli_verb_help(const CliVerb *verb, GString *out);
/** cli_help_family - the page of a first word alone: the verb of that name, and those that begin with it. Returns:
 * there are any of these. */
gboolean cli_help_family(const CliVerb *const *all, const char *word, GString *out);
/** cli_help - the first page: every verb, and the way to begin. */
void cli_help(const CliVerb *const *all, GString *out);

/**
 * cli_verb_run - parse a verb's command line and carry it out.
 * @argv: the words after the verb.
 * Returns: the exit code, after the error was printed.
 */
CliExit cli_verb_run(const CliVerb *const *all, const CliVerb *verb, char *const *argv);

#endif
