/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * admin - an admin who types real hactl commands into a simulated cluster, and does what their output advises.
 *
 *   admin_terminal  runs the client's code in this process, on the simulator's clock
 *   admin_hactld    answers its calls from a simulated host, with hactld's own handlers
 *   admin_judge     exit statuses and dry runs agree with what happens
 *   admin_advice    reads the commands out of a remedy
 *   admin_obey      advised commands are accepted, and help
 *   admin_whatif    what whatif predicts for the loss of a host is what then happens
 *   admin_seed      a seed's commands and events
 *
 * A violation is a sim_fail() of the class SIM_UNTRUE. All checks of the simulator itself run as well.
 */
#ifndef ADMIN_H
#define ADMIN_H

#include "agent/cli/cli_error.h"
#include "agent/sim/sim_world.h"

/* Bugs planted between the client and the cluster, to prove that the checks work. */
typedef enum {
    ADMIN_PLANT_NONE,
    ADMIN_PLANT_IDLE,      /* hactld confirms a balancing request without passing it on */
    ADMIN_PLANT_DEAF,      /* the same for 'hactl arm' */
    ADMIN_PLANT_STRICT,    /* it refuses 'hactl arm', which it advises */
    ADMIN_PLANT_FORGETFUL, /* whatif is not told the groups */
    ADMIN_PLANTS
} AdminPlant;

typedef struct {
    Sim *sim;
    GRand *rand; /* chooses among the alternatives of a remedy; NULL: the first one */
    AdminPlant plant;
    GHashTable *unreached; /* nullable: collects the advised commands that cannot be typed here */
    char *meanwhile;       /* nullable: a line of a scenario, to be carried out while a command waits */
    gint64 meanwhile_ms;
} Admin;

/* What one command did. */
typedef struct {
    CliExit exit;
    char *output; /* standard output and standard error */
} AdminResult;

void admin_result_clear(AdminResult *result);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(AdminResult, admin_result_clear)

/* ---- admin_terminal.c ---- */

typedef enum {
    ADMIN_COMMAND_INVALID,   /* the client's parser rejects it */
    ADMIN_COMMAND_UNREACHED, /* it needs more than hactld: libvirt, Pacemaker's tools, an editor */
    ADMIN_COMMAND_LOOKS,
    ADMIN_COMMAND_CHANGES,
} AdminCommand;

/** admin_terminal_classify - @command: "hactl ...", quoted as for a shell. */
AdminCommand admin_terminal_classify(const char *command);
/** admin_terminal_has_option - does @command accept the further @option? */
gboolean admin_terminal_has_option(const char *command, const char *option);
/** admin_terminal_run - @command: LOOKS or CHANGES. One that does not end by itself gets a Ctrl-C. */
AdminResult admin_terminal_run(Admin *admin, const char *command);
/** admin_terminal_capture - call @program. Returns: its status, and all that it has printed. */
AdminResult admin_terminal_capture(int (*program)(int argc, char **argv), char **argv);

/* ---- admin_hactld.c ---- */

/** admin_hactld_host - Returns: the host on which the admin types, SIM_NOBODY if no hactld runs. */
guint admin_hactld_host(const Sim *sim);
/** admin_hactld_accept - @fd: (transfer full) hactld's end of a new connection. */
void admin_hactld_accept(int fd);
/** admin_hactld_serve - read new calls, and send what is due. */
void admin_hactld_serve(Admin *admin);
/** admin_hactld_close - end all connections. */
void admin_hactld_close(void);

/* ---- admin_judge.c ---- */

/** admin_judge_type - run @command, after its dry run if it has one, and compare both with what happens. */
AdminResult admin_judge_type(Admin *admin, const char *command);
/** admin_judge_refused - did the command fail without trying? */
gboolean admin_judge_refused(const AdminResult *result);
/** admin_judge_rest - let the cluster come to rest, if it does so within some minutes. */
void admin_judge_rest(Admin *admin);

/* ---- admin_advice.c ---- */

/* What a reader takes from a text. All lists have char*. */
typedef struct {
    GPtrArray *looks;   /* commands that only show something */
    GPtrArray *changes; /* those of one alternative, in their order */
    gboolean repairs;   /* the text first asks for a repair outside hactl */
} AdminAdvice;

/** admin_advice_read - fails the run if a command in @text does not parse. */
AdminAdvice admin_advice_read(Admin *admin, const char *text);
void admin_advice_clear(AdminAdvice *advice);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(AdminAdvice, admin_advice_clear)
/**
 * admin_advice_option - an option that @text advises to add to @command. Fails the run if @command has no such option.
 * Returns: (transfer full), NULL if there is none.
 */
char *admin_advice_option(Admin *admin, const char *command, const char *text);

/* ---- admin_obey.c ---- */

/** admin_obey_command - type @command, and follow what its output advises. */
void admin_obey_command(Admin *admin, const char *command);
/** admin_obey_status - follow the remedy of each problem that 'hactl status' lists. */
void admin_obey_status(Admin *admin);

/* ---- admin_whatif.c ---- */

/** admin_whatif - have whatif predict the loss of @node, switch that host off for good, and compare. */
void admin_whatif(Admin *admin, guint node);

/* ---- admin_seed.c ---- */

/** admin_seed_play - @admin: with a generator, and a cluster that has not been started. */
void admin_seed_play(Admin *admin);

#endif
