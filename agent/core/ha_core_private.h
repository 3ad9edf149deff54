/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_core_private - the core's own state, shared by ha_core.c (steps), ha_act.c (what it does), ha_request.c (an admin's
 * wishes), ha_moves.c (wanted against actual). */
#ifndef HA_CORE_PRIVATE_H
#define HA_CORE_PRIVATE_H

#include "agent/core/plan/ha_balance.h"
#include "agent/core/ha_core.h"
#include "agent/core/ha_fence.h"
#include "agent/core/ha_failover.h"
#include "agent/core/ha_gap.h"
#include "agent/core/ha_memory.h"
#include "agent/core/ha_recall.h"

#define HA_WRITE_TIMEOUT_MS 30000u
#define HA_TOOL_TIMEOUT_MS 60000u
#define HA_REQUEST_WAIT_MS 15000 /* a request waits so long for a stop to be confirmed, or a migration to be pinned */
#define HA_REPEAT_MS 5000        /* an effect without visible result is asked for again after this */
#define HA_STABLE_MS 5000        /* a verdict "nothing more can move" must have held so long */
#define HA_PIN_PATIENCE_MS 60000 /* pinned, and Pacemaker does nothing at all: the move is given up */
#define HA_PIN_PATIENCE_OFF_MS 10000 /* the same while the VM is off, or its target has refused a start */
#define HA_RECOVERY_PATIENCE_MS                                                                                        \
    60000 /* a VM that Pacemaker does not bring up anywhere holds up the end of a drain so long */
#define HA_RETURN_PATIENCE_MS 20000 /* a VM that can't come home yet is waited for so long */
#define HA_HELD_PAUSE_MS 1000       /* a pin that had to stay is simulated again after this, then twice, ... */
#define HA_HELD_PAUSE_MAX_MS 30000
#define HA_COPIES_PATIENCE_MS 6000 /* reports of two hosts may overlap around a switch-over */
#define HA_NOTES_REPEATED 64u      /* spoken again for a member that joins */
#define HA_HALF_PATIENCE_MS 60000  /* half a migration that nobody sends: its source's libvirtd died as it ended */
#define HA_REASON_PATIENCE_MS 3000 /* the reason of a failed move arrives this much later at most */
#define HA_BATCH_MS 2000           /* the mark of a VM that has arrived waits so long for others to share the write, */
#define HA_BATCH_VM_MS 10          /* and so much longer for each VM of the cluster */
#define HA_REQUESTS_WAITING_MAX 64u

struct HaCore {
    HaSettings settings;
    HaView *view;
    HaMemory *memory;
    HaFailovers *failovers;
    HaGap *gap;
    gint64 members_since_ms;
    gint64 joined_ms;   /* somebody joined last, or the quorum came back; 0 never */
    char *incumbent;    /* nullable: who led after the last step */
    char *followed;     /* nullable: who last took the lead from this host */
    gboolean behind; /* it stood still, or another took the lead: it leads nothing until the group has heard it again */
    guint64 my_term;    /* the term this core took; 0 none */
    guint64 term_asked; /* the term that term_effect takes */
    guint64 term_seen;  /* the newest in any note or CIB */
    guint32 note_counter;
    gint64 recalled_s;  /* when the newest event was said that the disk had and nobody else told; 0 none */
    guint64 next_effect_id;
    GPtrArray *waiting; /* HaRequest*: they wait for the term or for the write before them */
    gint64 first_waits_ms; /* since when the first of them has waited for a stop or a pin; 0: it does not */
    /* the one write under way */
    guint64 write_id;                 /* 0 none */
    guint64 write_request;            /* the request it answers; 0 none */
    char *write_text;                 /* the answer when it succeeds */
    char *write_warning;              /* nullable: goes with the answer when it succeeds */
    gboolean write_checked;           /* with a simulation */
    guint64 write_epoch;              /* the CIB's epoch when it was asked; the next waits until the CIB shows it */
    gint64 write_done_ms;             /* when it succeeded; 0 nothing to wait for */
    GPtrArray *write_notes;           /* HaNote*: spoken when it succeeds */
    guint64 term_effect, tool_effect; /* under way; 0 none */
    char *tool_vm;                    /* whose history the tool wipes: no move of it begins meanwhile */
    HaEffectKind tool_kind;
    gint64 tool_until_ms; /* a host has left meanwhile, so nobody waits for it after this time; 0 */
    gint64 term_tried_ms;
    gint64 introduced_ms; /* when the group was told of the term */
    /* the one confirmation under way */
    guint64 confirm_effect; /* 0 none */
    guint64 confirm_request;
    char *confirm_node, *confirm_by;
    HaRecall *recall; /* what each rule remembers */
    gboolean in_flight, acting; /* this step: some move of Pacemaker's is; it starts, stops or moves some VM */
    gboolean queued;            /* this step: some marked move is in flight (ha_queue.h) */
    gint64 next_deadline_ms;
};

/* ---- ha_act.c ---- */
HaEffect *ha_emit(HaCore *core, GPtrArray *effects, HaEffectKind kind, guint32 timeout_ms);
/** ha_speak - note: (transfer full); stamped, learnt and multicast. */
void ha_speak(HaCore *core, GPtrArray *effects, HaNote *note);
/** ha_move_note - of the move that @vm's pin makes. @text: nullable. Returns: (transfer full). */
HaNote *ha_move_note(const HaCore *core, HaNoteKind kind, const HaConfigVm *vm, const char *text);
/** ha_move_measure - what the migration took that @note tells the end of, as its source reports it. */
void ha_move_measure(const HaCore *core, HaNote *note);
/** ha_move_watch - since when @vm is pinned; at each step. */
void ha_move_watch(HaCore *core, const HaConfigVm *vm);
/** ha_move_waits - @vm waits for its turn in the queue, which does not count as a part of its move. */
void ha_move_waits(HaCore *core, const HaConfigVm *vm);
/** ha_move_ms - how long that move has lasted. */
guint64 ha_move_ms(const HaCore *core, const HaConfigVm *vm);
HaEffect *ha_answer(HaCore *core, GPtrArray *effects, guint64 request_id, HaAnswer answer, const char *format, ...)
    G_GNUC_PRINTF(5, 6);
/** ha_write_warn - before ha_write: what goes with the answer when it succeeds. @text: (transfer full) nullable. */
void ha_write_warn(HaCore *core, char *text);
/** ha_write - start the one write. @changes, @notes: (transfer full), notes nullable; @request_id 0 when nobody waits;
 * @text: nullable. */
void ha_write(HaCore *core, GPtrArray *effects, GPtrArray *changes, gboolean check_pins, GPtrArray *notes,
    guint64 request_id, char *text);
/** ha_tool_run - have Pacemaker's tool run: a clean-up, a probe, a refresh, a fencing. @node: nullable. */
void ha_tool_run(HaCore *core, GPtrArray *effects, HaEffectKind kind, const char *vm, const char *node);
/** ha_tool_end - it has ended, or nobody waits for it any more. */
void ha_tool_end(HaCore *core);
/** ha_uncancel - have @node's hactld remove @vm's cancel mark. Also before each move: whoever set one may not have
 * lived to remove it. */
void ha_uncancel(HaCore *core, GPtrArray *effects, const char *vm, const char *node);
/** ha_wake_at - the step is to be repeated at @ms at the latest. */
void ha_wake_at(HaCore *core, gint64 ms);
/** ha_write_ready - no write is under way, and the CIB shows the last one. */
gboolean ha_write_ready(HaCore *core);
/** ha_pin_carry - @pin: ha_pin_change's: the VM's disks go along (ha_carry.h). */
void ha_pin_carry(HaChange *pin);
/** ha_pin_change - the change that begins a move. Returns: (transfer full). */
HaChange *ha_pin_change(
    const HaCore *core, const char *vm, const char *to, HaMoveMode mode, HaReason reason, const char *by);
/** ha_begun_note - Returns: (transfer full). */
HaNote *ha_begun_note(const HaPlanMove *move);

/** ha_outcome_text - @text, or what the outcome means. Returns: (transfer full). */
char *ha_outcome_text(HaOutcome outcome, const char *text);

/* ---- ha_term.c ---- */
/** ha_term_lead - Returns: TRUE when this core leads, its term stands in the CIB and is known to the group, and the CIB
 * can be written. Else the next step towards that is among @effects. */
gboolean ha_term_lead(HaCore *core, GPtrArray *effects);
/** ha_term_done - the taking of a term has ended. */
void ha_term_done(HaCore *core, const HaEvent *event, GPtrArray *effects);
/** ha_term_repeat_notes - a member that has just joined knows none of what was said before it. */
void ha_term_repeat_notes(HaCore *core, GPtrArray *effects);

/* ---- ha_fence_request.c ---- */
/** ha_fence_request_do - @request: of a HA_REQUEST_FENCE_ kind. */
void ha_fence_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);
/** ha_fence_confirm_done - the confirmation under way has ended. */
void ha_fence_confirm_done(HaCore *core, const HaEvent *event, GPtrArray *effects);

/* ---- ha_group_request.c ---- */
/** ha_group_request_do - @request: of a HA_REQUEST_GROUP_ kind. */
void ha_group_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);
/** ha_group_admits - may the new @vm be in @group: it exists, its rules can hold, nothing of it moves? Else @request is
 * answered. */
gboolean ha_group_admits(HaCore *core, const HaRequest *request, const char *vm, const char *group, GPtrArray *effects);

/* ---- ha_request.c ---- */
void ha_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects);

/* ---- ha_define.c ---- */
/** ha_define_do - answer a HA_REQUEST_VM_DEFINE. @vm: the one it names. */
void ha_define_do(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);

/* ---- ha_moves.c, ha_move_kept.c, ha_moves_unsaid.c: moves under way ---- */
/** ha_moves_hold - @text: a ha_vm_name_list: their pins stay for now. */
void ha_moves_hold(HaCore *core, const char *text);
/** ha_moves_cancel - the migration of @vm, which is pinned, is to end: @by, copied, has asked. */
void ha_moves_cancel(HaCore *core, const char *vm, const char *by);
/** ha_moves_cleaned - Pacemaker has forgotten the failures of @vm. */
void ha_moves_cleaned(HaCore *core, const char *vm);
/** ha_say_unsaid - beginnings and ends of moves that no note told. Before anything new is begun; nothing while a write
 * is under way. */
void ha_say_unsaid(HaCore *core, GPtrArray *effects);

/* ---- ha_parked.c: VMs that a drain has shut down ---- */
/** ha_parked_note - @kind: of the HA_NOTE_VM_PARKED, UNPARKED. Returns: (transfer full). */
HaNote *ha_parked_note(HaNoteKind kind, const char *vm, const char *node);

/* ---- ha_suggest_off.c ---- */
/** ha_suggest_off_look - called while nothing is under way. */
void ha_suggest_off_look(HaCore *core, GPtrArray *effects);

/* ---- ha_balance_round.c ---- */
/** ha_balance_forget - what was seen of the load, and the round under way. */
void ha_balance_forget(HaCore *core);
/** ha_balance_explain - what the next automatic decision would be, in words. Returns: (transfer full). */
char *ha_balance_explain(const HaCore *core, guint level);
/** ha_balance_refusal - Returns: (transfer full) why an admin cannot balance now; NULL if nothing prevents it. */
char *ha_balance_refusal(const HaCore *core);
void ha_balance_request(HaCore *core, const HaRequest *request, GPtrArray *effects);

/* ---- ha_news.c: what changed, said once ---- */
void ha_news_watch(HaCore *core, GPtrArray *effects);

/* ---- ha_host_lost.c: hosts that are lost, and what becomes of their VMs ---- */
/** ha_host_lost_members - who is missing from @members (HaMember*), before the view takes them over. */
void ha_host_lost_members(HaCore *core, const GPtrArray *members);
/** ha_host_lost_left - a host has left corosync. If its hactld had ended earlier, the loss counts from now. */
void ha_host_lost_left(HaCore *core, guint32 node_id);
/** ha_host_lost_catch_up - the view has a current configuration again, after having had none since @since_ms. */
void ha_host_lost_catch_up(HaCore *core, gint64 since_ms);

#endif
