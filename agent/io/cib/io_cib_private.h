/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_private - what io_cib.c, which alone speaks with libcib, and io_cib_request.c share. */
#ifndef IO_CIB_PRIVATE_H
#define IO_CIB_PRIVATE_H

#include "agent/io/cib/io_cib.h"
#include "agent/io/cib/io_cib_change.h"
#include "agent/io/cib/io_cib_tree.h"
#include "agent/io/cib/io_simulate.h"
#include "agent/base/io_tool.h"

struct cib_s; /* libcib's */

typedef struct IoCibRequest IoCibRequest;
typedef struct IoCibHold IoCibHold;

struct IoCib {
    IoCibHandler handler;
    gpointer data;
    struct cib_s *link; /* NULL while away */
    gboolean inquorate; /* by corosync's word */
    gboolean told;      /* a configuration was handed on, and not yet withdrawn */
    gboolean querying;  /* a full query is under way: patches older than its answer are passed over */
    IoCibTree *tree;    /* the cached CIB; NULL until the first answer */
    xmlDoc *doc;        /* its document: read-only, and without elements for idle histories (io_cib_text.h) */
    guint decode_ms;    /* what the last picture took, with those whom it was told */
    guint reconnect_timer, decode_timer, lost; /* sources */
    GPtrArray *requests;                       /* IoCibRequest*, owned */
    guint64 serial;
};

/* One effect under way. */
struct IoCibRequest {
    IoCib *cib;
    guint64 effect_id;
    guint64 serial; /* what libcib's callback knows it by: the request may be gone when that comes */
    guint32 timeout_ms;
    guint begin, timer; /* sources */
    IoCibWrite *write;  /* nullable */
    IoCibHold *hold;    /* nullable: the write may still have to wait */
    gboolean marking;   /* the operation under way is the hold's */
    gboolean check_pins;
    gboolean removed; /* the removal is behind us */
    gboolean waits;   /* for a picture of another epoch than @epoch */
    gint64 epoch;     /* of the picture that its patch was made of; -1: none, any picture will do */
    guint tools_done;
    IoTool *tool;             /* nullable: running */
    IoSimulation *simulation; /* nullable: running */
    HaOutcome refused;        /* not OK: it was refused before it began */
    char *text;               /* why */
};

/* ---- io_cib_request.c ---- */

void io_cib_request_free(gpointer request);
/** io_cib_request_find - the one that libcib's callback knows by @serial. @cib: nullable. Returns: NULL: it is over. */
IoCibRequest *io_cib_request_find(const IoCib *cib, guint64 serial);
/** io_cib_request_step - what comes next: the first of the steps that is not behind it. Each step comes back here. */
void io_cib_request_step(IoCibRequest *request);
/** io_cib_request_finish - its end, which is told. @request: freed. @text: as in IoCibHandler. */
void io_cib_request_finish(IoCibRequest *request, HaOutcome outcome, const char *text);
/** io_cib_request_wake - the picture has changed: those go on that waited for it. */
void io_cib_request_wake(IoCib *cib);

/* ---- io_cib_hold.c ---- */

/** io_cib_hold_new - for @write, which was made of @changes and @cib. Returns: (transfer full). */
IoCibHold *io_cib_hold_new(const IoCibWrite *write, const xmlNode *cib, const GPtrArray *changes);
void io_cib_hold_free(IoCibHold *hold);
/** io_cib_hold_takes - Returns: TRUE if the request has to wait, and comes back to io_cib_request_step(), or has ended. */
gboolean io_cib_hold_takes(IoCibRequest *request);
/** io_cib_hold_send - send the next mark, or wait. */
void io_cib_hold_send(IoCibRequest *request);

/* ---- io_cib.c ---- */

/** io_cib_catch_up - a picture that is only being held back for a moment is handed on now. */
void io_cib_catch_up(IoCib *cib);
/** io_cib_is_file - a file takes the place of the CIB manager (CIB_file: tests, rehearsals). */
gboolean io_cib_is_file(const IoCib *cib);
/** io_cib_send_remove, _modify - the write's two operations; each comes back to io_cib_request_step(), or ends it. */
void io_cib_send_remove(IoCibRequest *request, const char *path);
void io_cib_send_modify(IoCibRequest *request);
/** io_cib_send_mark - that of an IoCibReload; it comes back to io_cib_hold_send(), or ends the request. */
void io_cib_send_mark(IoCibRequest *request, const char *path, const char *mark);

#endif
