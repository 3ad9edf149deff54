/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire_record - convert between a record (ha_field.h) and its protobuf message, by the record's table.
 *
 * Each row is matched to the message's field of the same name, once, when a type is first used. What a row cannot
 * express is done by the type's own functions, which run after the rows. unit.wire_record lists those special cases.
 */
#ifndef WIRE_RECORD_H
#define WIRE_RECORD_H

#include "agent/core/util/ha_field.h"
#include "agent/wire/wire_pack.h"
#include "proto/hactl.pb-c.h"

typedef struct WireType WireType;

struct WireType {
    const char *name; /* nullable: how errors name the message */
    const HaRecord *record;
    const ProtobufCMessageDescriptor *message;
    guint only; /* not 0: convert only the rows with this flag */
    /* Special cases; all nullable. */
    void (*put)(WireArena *arena, gconstpointer object, gpointer message);
    gboolean (*check)(gconstpointer message, GError **error);
    void (*read)(gconstpointer message, gpointer object);
    WireType *parts[8]; /* the types of those nested records that have special cases */

    struct WireColumn *columns; /* private */
};

/**
 * wire_record_put - encode @object, repairing what its rows allow to be repaired.
 * Returns: the message, which borrows from @arena and from @object; NULL for NULL.
 */
gpointer wire_record_put(WireArena *arena, WireType *type, gconstpointer object);
/** wire_record_put_into - the same, into an initialized message. */
void wire_record_put_into(WireArena *arena, WireType *type, gconstpointer object, gpointer message);
/** wire_record_put_all - the same, of @n objects. Returns: the value for a repeated field. */
gpointer wire_record_put_all(WireArena *arena, WireType *type, gpointer const *objects, gsize n);

/** wire_record_check - is @message within all bounds? Returns: FALSE with a WIRE_ERROR that names the field. */
gboolean wire_record_check(WireType *type, gconstpointer message, GError **error);
/** wire_record_check_words - check only the enumerations of @n messages, as hactl does with what hactld sends. */
gboolean wire_record_check_words(WireType *type, gconstpointer messages, gsize n, GError **error);

/** wire_record_read - decode @message without checking it. Returns: (transfer full) NULL for NULL. */
gpointer wire_record_read(WireType *type, gconstpointer message);
/** wire_record_take - check, then decode. Returns: (transfer full); NULL with WIRE_ERROR. */
gpointer wire_record_take(WireType *type, gconstpointer message, GError **error);
/** wire_record_take_into - the same, into a zeroed @object. */
gboolean wire_record_take_into(WireType *type, gconstpointer message, gpointer object, GError **error);

#endif
