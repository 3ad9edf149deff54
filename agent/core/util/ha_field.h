/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_field - a struct described by a table, with one row for each member.
 *
 * The table is the only list of a record's members. This module creates, copies, compares and frees records by it,
 * wire_record.h sends and checks them, io_record_json.h prints them, and the manifest and `hactl group` parse them.
 * The properties in docs/schema are generated from the rows that have a description.
 */
#ifndef HA_FIELD_H
#define HA_FIELD_H

#include <glib.h>

typedef enum {
    HA_FIELD_NUMBER, /* an integer of 32 or 64 bits */
    HA_FIELD_BYTES,  /* guint64: a size or a rate, capped on the wire so that sums cannot overflow */
    HA_FIELD_TIME,   /* gint64 that is never negative */
    HA_FIELD_YES_NO, /* gboolean */
    HA_FIELD_WORD,   /* an enumeration */
    HA_FIELD_RECORD, /* a pointer to another record; nullable */
    /* The rest are char *, nullable. A sender repairs the first four, so that one odd name cannot silence a host. */
    HA_FIELD_TEXT,  /* an error or an explanation */
    HA_FIELD_LABEL, /* a name that hactl does not choose, such as a domain's: not empty, no control characters */
    HA_FIELD_KEY,   /* a label that may be as long as a path */
    HA_FIELD_USER,  /* a label without white space */
    HA_FIELD_NODE,  /* ha_node_name_check */
    HA_FIELD_NAME,  /* ha_name_check */
    HA_FIELD_VM,    /* ha_vm_name_check */
    HA_FIELD_HASH,  /* ha_hash_check */
    HA_FIELD_PROBE, /* ha_probe_check */
    HA_FIELD_SITE,  /* ha_site_name_valid */
} HaFieldType;

typedef enum {
    HA_FIELD_OPTIONAL = 1 << 0, /* 0 means unknown: it is not sent, and is null in JSON. An empty list is NULL */
    HA_FIELD_DETAIL = 1 << 1,   /* known only together with the OPTIONAL row above it */
    HA_FIELD_POSITIVE = 1 << 2, /* a receiver refuses 0 */
    HA_FIELD_EXACT = 1 << 3,    /* a sender neither repairs nor shortens it, so a bad value is refused */
    HA_FIELD_UNIQUE = 1 << 4,   /* a list: a receiver refuses two elements with the same name (their first row) */
    HA_FIELD_SORTED = 1 << 5,   /* a list of records: a receiver sorts it, and keeps the last of each name */
    HA_FIELD_CUSTOM = 1 << 6,   /* the wire converts it by hand, or does not send it */
    HA_FIELD_VIEW = 1 << 7,     /* of HaReportVm: also sent to hactl, in the field of ViewVm with the same name */
    HA_FIELD_RARE = 1 << 8,     /* JSON omits the key instead of printing null */
} HaFieldFlags;

typedef struct HaRecord HaRecord;

typedef struct {
    const char *key; /* its name in hactl.proto, in JSON and in the manifest */
    gsize offset, size;
    HaFieldType type;
    guint flags;
    guint list;                 /* not 0: the member is a GPtrArray of at most this many strings or records */
    guint64 min, max;           /* NUMBER: min binds only admins; max 0: any. LABEL: max bytes, if not the usual */
    guint end;                  /* WORD: the number of values */
    const char *(*word)(guint); /* WORD: a value's word; needed only if the field is printed or parsed */
    const HaRecord *record;     /* RECORD */
    const char *doc;            /* its description in docs/schema. A row without one is not part of the JSON */
} HaField;

struct HaRecord {
    const HaField *fields; /* ends with a row whose key is NULL */
    gsize size;
    GDestroyNotify free; /* needed only if the record is decoded as a part of another */
};

#define HA_FIELD_UNLIMITED G_MAXUINT /* for `list` */

/* The beginning of a row. HA_AS is for a member whose key is not its name. */
#define HA_AS(key, Type, member) key, G_STRUCT_OFFSET(Type, member), G_SIZEOF_MEMBER(Type, member)
#define HA_AT(Type, member) HA_AS(#member, Type, member)

/** HA_FIELD_AT - pointer to the member of @object, of C type @type. */
#define HA_FIELD_AT(type, object, field) ((type *)G_STRUCT_MEMBER_P((gpointer)(object), (field)->offset))

/** ha_record_new - Returns: (transfer full) zeroed, with an empty list for each that is not OPTIONAL. */
gpointer ha_record_new(const HaRecord *record);
/** ha_record_copy - members without a row are copied bit by bit. Returns: (transfer full) NULL for NULL. */
gpointer ha_record_copy(const HaRecord *record, gconstpointer object);
/** ha_record_clear - free and reset the strings, lists and records that have a row. */
void ha_record_clear(const HaRecord *record, gpointer object);
/** ha_record_free - clear and free @object, which is nullable. */
void ha_record_free(const HaRecord *record, gpointer object);
/** ha_record_equal - of records that contain no other records. */
gboolean ha_record_equal(const HaRecord *record, gconstpointer a, gconstpointer b);

/** ha_field_is_number - is the member an integer of some kind, rather than a pointer? */
gboolean ha_field_is_number(const HaField *field);
/** ha_field_number, ha_field_set_number - the value of such a member. A negative TIME reads as 0. */
guint64 ha_field_number(const HaField *field, gconstpointer object);
void ha_field_set_number(const HaField *field, gpointer object, guint64 number);
/** ha_field_known - FALSE for NULL, for an OPTIONAL 0, and for the DETAILs of that. */
gboolean ha_field_known(const HaField *field, gconstpointer object);
/** ha_field_add - append @element, a string or a record, to a list, which takes it over. */
void ha_field_add(const HaField *field, gpointer object, gpointer element);

typedef gboolean (*HaFieldCheck)(const char *text);
/** ha_field_check - Returns: the function that checks a NODE, NAME, VM, HASH, PROBE or SITE; NULL for other types. */
HaFieldCheck ha_field_check(const HaField *field);
/** ha_field_set_word - Returns: FALSE, and changes nothing, if @word (nullable) is not one of the field's. */
gboolean ha_field_set_word(const HaField *field, gpointer object, const char *word);
/** ha_field_words - Returns: (transfer full) all words of a WORD. */
GStrv ha_field_words(const HaField *field);

/* Settings: the rows of a group, a migration policy or a grading that follow its name. */

/** ha_field_equal - do two objects agree in this member? */
gboolean ha_field_equal(const HaField *field, gconstpointer a, gconstpointer b);
/** ha_field_text - the member's value, lists as "a, b", an empty one as "none". Returns: (transfer full). */
char *ha_field_text(const HaField *field, gconstpointer object);
/** ha_field_changes - what differs: "tier from 3 to 1, after from none to db". Returns: (transfer full) maybe "". */
char *ha_field_changes(const HaField *fields, gconstpointer from, gconstpointer to);
/** ha_field_parts - the same, one each: "tier 3 -> 1". Returns: (transfer full) char*. */
GPtrArray *ha_field_parts(const HaField *fields, gconstpointer from, gconstpointer to);

#endif
