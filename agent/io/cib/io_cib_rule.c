/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_rule.h"

#include <string.h>

#include "agent/local/io_cib_xml.h"

typedef struct {
    const xmlNode *node, *state;
} Asked;

const char *io_cib_rule_attribute(const xmlNode *node, const xmlNode *state, const char *name)
{
    const char *transient = io_xml_value(io_xml_child(state, "transient_attributes"), "instance_attributes", name);
    return transient ? transient : io_xml_value(node, "instance_attributes", name);
}

/* ---- attributes ---- */

static const char *value_of(const Asked *asked, const char *name)
{
    if (strcmp(name, "#uname") == 0)
        return io_xml_attr(asked->node, "uname");
    if (strcmp(name, "#id") == 0)
        return io_xml_attr(asked->node, "id");
    return strcmp(name, "#kind") == 0 ? "cluster" : io_cib_rule_attribute(asked->node, asked->state, name);
}

static gint compare(const char *left, const char *right, gboolean as_text)
{
    gdouble a = as_text ? 0 : g_ascii_strtod(left, NULL), b = as_text ? 0 : g_ascii_strtod(right, NULL);
    return as_text ? g_ascii_strcasecmp(left, right) : (a > b) - (a < b);
}

static IoCibRuleAnswer answer(gboolean holds)
{
    return holds ? IO_CIB_RULE_YES : IO_CIB_RULE_NO;
}

static IoCibRuleAnswer ask_attribute(const xmlNode *expression, const Asked *asked)
{
    const char *name = io_xml_attr(expression, "attribute"), *operation = io_xml_attr(expression, "operation");
    const char *wanted = io_xml_attr(expression, "value"), *type = io_xml_attr(expression, "type");
    const char *source = io_xml_attr(expression, "value-source");
    if (!name || !operation || g_strcmp0(type, "version") == 0 || (source && strcmp(source, "literal") != 0) ||
        g_str_equal(name, "#is_dc") || g_str_equal(name, "#cluster-name") || g_str_equal(name, "#site-name"))
        return IO_CIB_RULE_UNKNOWN;
    const char *value = value_of(asked, name);
    gboolean equality = g_str_equal(operation, "eq") || g_str_equal(operation, "ne");
    if (g_str_equal(operation, "defined") || g_str_equal(operation, "not_defined"))
        return answer((value != NULL) == g_str_equal(operation, "defined"));
    if (!value || !wanted)
        return answer(g_str_equal(operation, "ne"));
    gint order = compare(value, wanted, type ? g_str_equal(type, "string") : equality);
    return equality                        ? answer((order == 0) == g_str_equal(operation, "eq"))
           : g_str_equal(operation, "lt")  ? answer(order < 0)
           : g_str_equal(operation, "lte") ? answer(order <= 0)
           : g_str_equal(operation, "gt")  ? answer(order > 0)
           : g_str_equal(operation, "gte") ? answer(order >= 0)
                                           : IO_CIB_RULE_UNKNOWN;
}

/* ---- dates ---- */

/* "2026-12-21 23:00:00Z", "2026-12-21 23:00:00 +01:00", "2026-12-21". Returns: Unix time; 0: another form. */
static gint64 time_of(const char *text)
{
    g_auto(GStrv) parts = g_strsplit(text, " ", 3);
    guint n = g_strv_length(parts);
    g_autofree char *iso = g_strdup_printf("%s%s%s", parts[0],
        n > 1               ? "T"
        : strchr(text, 'T') ? ""
                            : "T00:00:00",
        n > 1 ? parts[1] : "");
    g_autofree char *whole = g_strconcat(iso, n > 2 ? parts[2] : "", NULL);
    g_autoptr(GTimeZone) local = g_time_zone_new_local();
    g_autoptr(GDateTime) date = g_date_time_new_from_iso8601(whole, local);
    return date ? g_date_time_to_unix(date) : 0;
}

static IoCibRuleAnswer ask_date(const xmlNode *expression, IoCibRuleTime *ret_time)
{
    const char *operation = io_xml_attr(expression, "operation");
    const char *start = io_xml_attr(expression, "start"), *end = io_xml_attr(expression, "end");
    gboolean from = g_strcmp0(operation, "gt") == 0, until = g_strcmp0(operation, "lt") == 0;
    if (io_xml_child(expression, NULL) || (operation && !from && !until && !g_str_equal(operation, "in_range")))
        return IO_CIB_RULE_UNKNOWN;
    IoCibRuleTime time = {.from_s = start && !until ? time_of(start) : 0, .until_s = end && !from ? time_of(end) : 0};
    if ((start && !until && !time.from_s) || (end && !from && !time.until_s))
        return IO_CIB_RULE_UNKNOWN;
    *ret_time = time;
    return IO_CIB_RULE_YES;
}

/* ---- rules ---- */

static IoCibRuleAnswer ask(const xmlNode *rule, const Asked *asked, IoCibRuleTime *ret_time);

static IoCibRuleAnswer ask_part(const xmlNode *part, const Asked *asked, IoCibRuleTime *ret_time)
{
    if (g_str_equal((const char *)part->name, "rule"))
        return ask(part, asked, ret_time);
    if (g_str_equal((const char *)part->name, "date_expression"))
        return ask_date(part, ret_time);
    return g_str_equal((const char *)part->name, "expression") ? ask_attribute(part, asked) : IO_CIB_RULE_UNKNOWN;
}

static void narrow(IoCibRuleTime *time, const IoCibRuleTime *other)
{
    time->from_s = MAX(time->from_s, other->from_s);
    if (other->until_s && (!time->until_s || other->until_s < time->until_s))
        time->until_s = other->until_s;
}

static IoCibRuleAnswer ask_all(const xmlNode *rule, const Asked *asked, IoCibRuleTime *ret_time)
{
    IoCibRuleAnswer sum = IO_CIB_RULE_YES;
    for (const xmlNode *part = io_xml_child(rule, NULL); part; part = io_xml_next(part, NULL)) {
        IoCibRuleTime limits = {0};
        IoCibRuleAnswer one = ask_part(part, asked, &limits);
        if (one == IO_CIB_RULE_NO)
            return one;
        if (one == IO_CIB_RULE_UNKNOWN)
            sum = one;
        narrow(ret_time, &limits);
    }
    return sum;
}

/* What holds for good counts before what holds for a time; of those the last. */
static IoCibRuleAnswer ask_any(const xmlNode *rule, const Asked *asked, IoCibRuleTime *ret_time)
{
    IoCibRuleAnswer sum = IO_CIB_RULE_NO;
    for (const xmlNode *part = io_xml_child(rule, NULL); part; part = io_xml_next(part, NULL)) {
        IoCibRuleTime limits = {0};
        IoCibRuleAnswer one = ask_part(part, asked, &limits);
        if (one == IO_CIB_RULE_NO || (one == IO_CIB_RULE_UNKNOWN && sum == IO_CIB_RULE_YES))
            continue;
        sum = one;
        *ret_time = limits;
        if (one == IO_CIB_RULE_YES && !limits.from_s && !limits.until_s)
            break;
    }
    return sum;
}

static IoCibRuleAnswer ask(const xmlNode *rule, const Asked *asked, IoCibRuleTime *ret_time)
{
    return io_xml_attr_is(rule, "boolean-op", "or") ? ask_any(rule, asked, ret_time) : ask_all(rule, asked, ret_time);
}

IoCibRuleAnswer io_cib_rule_ask(const xmlNode *rule, const xmlNode *node, const xmlNode *state, IoCibRuleTime *ret_time)
{
    IoCibRuleTime time = {0};
    IoCibRuleAnswer said = ask(rule, &(Asked){node, state}, &time);
    if (said == IO_CIB_RULE_YES)
        *ret_time = time;
    return said;
}
