/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_track - track the progress of a drain, a return of VMs, a migration or a round of balancing for the admin: the
 * state of each VM, and the final result. Pure: it takes cluster views and the time, and produces a state and progress
 * messages.
 *
 * The tracker only observes: the cluster continues without it, and a tracker that starts in the middle (a rejoin)
 * reaches the same result. It trusts only views with quorum and a readable CIB, and accepts a final state only after
 * that has been stable for a moment.
 */
#ifndef CLI_TRACK_H
#define CLI_TRACK_H

#include "agent/cli/cli_style.h"
#include "agent/core/ha_core.h"
#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

#define CLI_TRACK_SETTLE_MS 3000 /* how long an end must hold */
#define CLI_TRACK_BEGIN_MS 15000 /* how long the cluster may take to show that it began */
#define CLI_TRACK_EVENT_MS 5000  /* how long the event that explains an arrival is awaited */
#define CLI_TRACK_GAP_MS 5000    /* views further apart than this: what was seen before the gap counts for nothing */

typedef enum {
    CLI_TRACK_DRAIN,   /* subject: the node */
    CLI_TRACK_RETURN,  /* subject: the node */
    CLI_TRACK_UNDRAIN, /* subject: the node; nothing moves, what moves is cancelled */
    CLI_TRACK_MIGRATE, /* subject: the VM */
    CLI_TRACK_BALANCE, /* subject: "cluster" */
} CliTrackKind;

typedef enum {
    CLI_TRACK_RUNNING,
    CLI_TRACK_DONE,
    CLI_TRACK_PARTIAL, /* some VMs stay, each with its reason */
    CLI_TRACK_FAILED,
    CLI_TRACK_CANCELLED,   /* by another command */
    CLI_TRACK_TIMEOUT,     /* set from outside: cli_track_end */
    CLI_TRACK_INTERRUPTED, /* set from outside: cli_track_end */
    CLI_TRACK_STATES
} CliTrackState;

typedef enum {
    CLI_MOVE_WAITING,
    CLI_MOVE_MOVING,
    CLI_MOVE_RETRYING, /* failed, runs where it was, is tried again */
    CLI_MOVE_STAYS,    /* can't be moved; detail and remedy say why */
    CLI_MOVE_LANDED,
    CLI_MOVE_DOWN,   /* is to run and runs nowhere: Pacemaker recovers it */
    CLI_MOVE_GONE,   /* stopped or removed meanwhile by an admin */
    CLI_MOVE_PARKED, /* shut down with the drain, as its group's evacuation mode says */
    CLI_MOVE_STATES
} CliMoveState;

/* How a VM has reached its new host. */
typedef enum {
    CLI_ARRIVAL_UNKNOWN,
    CLI_ARRIVAL_MIGRATED,
    CLI_ARRIVAL_RESTARTED, /* as planned, or after a crash, a stop or the loss of its host */
} CliArrival;

/* What was seen of a VM since it last ran on its source host. */
typedef struct {
    char *target;       /* nullable: of its last move in a view */
    char *confirmed;    /* nullable: where the leader says that its move has landed */
    HaMoveMode mode;    /* of that move */
    gboolean copied;    /* libvirt was migrating it */
    gboolean doubtful;  /* it may have been restarted */
    gboolean stopped;   /* it was not running for certain */
    gboolean orphaned;  /* its source host was lost */
    gboolean recovered; /* a failover counts it, as it does a VM that has arrived just before its source was lost */
    gboolean lost;      /* the leader says that its move was lost */
    gint64 absent_ms;   /* since when no host reports it; 0: one does */
    gint64 arrived_ms;  /* since when it runs on its new host; 0: it does not */
} CliEvidence;

typedef struct {
    char *vm, *from;
    char *to; /* nullable: not chosen yet */
    HaMoveMode mode;
    CliMoveState state;
    CliArrival arrival; /* in the state LANDED */
    CliEvidence evidence;
    gboolean was_there; /* on @from. A drain's plan also has the VMs that are only on their way there */
    gboolean tried;     /* a move of it has begun */
    gint64 begun_ms;    /* when it was first seen moving; 0: not yet */
    gint64 duration_ms; /* of the landed move; -1 unknown */
    guint32 progress_permille;
    guint64 bandwidth_bytes_per_s, dirty_bytes_per_s; /* 0 unknown */
    guint failures;
    gint64 retry_in_ms;
    char *detail;  /* nullable: why it stays, or what failed last */
    char *remedy;  /* nullable */
    gboolean told; /* that it stays was said */
    guint failures_told;
    gboolean planned;     /* the plan had it stay: its words are better than those of a view */
    gboolean called_back; /* its last move was ended by hactl itself; detail, when there is one, says why */
    gboolean end_heard;   /* an event has said why its move failed, or was canceled or dropped */
    gint64 contested_ms;  /* when a view last showed that it may not stay on its target; 0: never, or that is decided */
    gboolean moves_on;    /* it has arrived, but Pacemaker moves it again; detail and remedy say why */
} CliTrackMove;

/* Something that happened. Lasting news stay on a terminal; the others only show without one. */
typedef struct {
    char *text;
    CliColour colour;
    gboolean lasting;
} CliNews;

typedef struct {
    CliTrackKind kind;
    char *subject;
    char *target; /* nullable: migrate --to */
    CliTrackState state;
    GPtrArray *moves;              /* CliTrackMove*, in the plan's order, then as they were seen */
    GPtrArray *news;               /* CliNews*, not yet told; the display empties it */
    gint64 begun_ms, ended_ms;     /* monotonic */
    gint64 settle_ms, patience_ms; /* CLI_TRACK_SETTLE_MS, CLI_TRACK_BEGIN_MS; tests shorten them */
    gint64 updated_ms;             /* the last sound view; 0: none yet */
    gint64 watched_ms;             /* sound views have come without a gap since then */
    gboolean seen;                 /* the cluster was seen at work on it */
    CliTrackState candidate;       /* an end that has to hold */
    gint64 candidate_ms;           /* since when */
    guint64 last_note;             /* notes up to this id are known */
    gboolean note_seen;            /* last_note is set */
    gboolean copies;               /* of disks: the event that names the old images comes just after the landing */
    gboolean sound;                /* the last view could be believed */
    gboolean standby;              /* the node's, in the last view */
    gboolean failing;              /* the host's hardware: it takes no VMs, also without a drain */
    gboolean evacuation;           /* it follows the node's evacuation, and no admin's drain */
    gboolean offline;              /* the node is, in the last view */
    GPtrArray *jobs;               /* HaJob*: those that run on a drained node, in the last view */
    guint expected;                /* how many moves the leader's round of balancing has; 0: not known */
    gint64 busy_ms;                /* when a move of that round was last seen */
    HaDrainState drain;            /* the node's, in the last view */
    char *cancelled_by;            /* nullable: who put the node back into service */
} CliTrack;

/**
 * cli_track_new - @plan: nullable; its moves become the track's. @target: nullable. All copied.
 */
CliTrack *cli_track_new(
    CliTrackKind kind, const char *subject, const char *target, const Hactl__Plan *plan, gint64 now_ms);
void cli_track_free(CliTrack *track);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliTrack, cli_track_free)

/** cli_track_before - learn from a @view from before the request where the VMs were, and which events are old. */
void cli_track_before(CliTrack *track, const Hactl__View *view);

/** cli_track_rejoin - a drain that runs since @since_s: learn from the events which VMs have left already. */
void cli_track_rejoin(CliTrack *track, Hactl__Note *const *notes, gsize n, gint64 since_s);

/** cli_track_update - compare with a view; fills news, may end the track. Harmless to repeat with the same view. */
void cli_track_update(CliTrack *track, const Hactl__View *view, gint64 now_ms);

/** cli_track_explain - a fresh plan's reasons and remedies for what stays. */
void cli_track_explain(CliTrack *track, const Hactl__Plan *plan);

/** cli_track_end - end it from outside: TIMEOUT, INTERRUPTED. */
void cli_track_end(CliTrack *track, CliTrackState state, gint64 now_ms);

/** cli_track_count - how many moves are in this state. */
guint cli_track_count(const CliTrack *track, CliMoveState state);
/** cli_track_moves_on - has a VM landed that will not stay? */
gboolean cli_track_moves_on(const CliTrack *track);
/** cli_track_arrivals - how many moves have landed in this way. */
guint cli_track_arrivals(const CliTrack *track, CliArrival arrival);

const char *cli_track_state_word(CliTrackState state);
const char *cli_move_word(CliMoveState state);
/** cli_track_title - "drain node3", "migrate web1". Returns: (transfer full). */
char *cli_track_title(const CliTrack *track);

/** cli_track_show - the closing table: VM, from, to, time, result; then each VM that stays with reason and remedy. */
void cli_track_show(const CliStyle *style, const CliTrack *track, GString *out);
/** cli_track_json - the object that --json prints (docs/schema/job.json). */
void cli_track_json(JsonBuilder *json, const CliTrack *track);

#endif
