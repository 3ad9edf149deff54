/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_facts.h"

#include "agent/base/io_every.h"
#include "agent/base/io_task.h"

typedef struct {
    IoFacts *facts;
    const IoFactsLook *look;
    IoTask *task;     /* NULL: it waits for its time */
    guint source;     /* 0: it runs */
    GPtrArray *found; /* HaFact*: by the last one that came back, or that it hangs */
    gboolean looked;  /* one has come back, or hangs */
    guint early_ms;   /* its next wait is shorter by so much */
    gboolean stale;   /* what it checks was changed while it ran */
} Look;

struct IoFacts {
    Look *looks;
    guint n;
    guint overdue_ms;
    void (*changed)(gpointer data);
    gpointer data;
};

static gboolean same(const GPtrArray *a, const GPtrArray *b)
{
    if (a->len != b->len)
        return FALSE;
    for (guint i = 0; i < a->len; i++) {
        const HaFact *one = a->pdata[i], *other = b->pdata[i];
        if (!g_str_equal(one->id, other->id) || !g_str_equal(one->subject, other->subject) ||
            g_strcmp0(one->text, other->text) != 0 || one->value != other->value)
            return FALSE;
    }
    return TRUE;
}

/* @found: (transfer full). */
static void know(Look *look, GPtrArray *found)
{
    gboolean changed = !same(look->found, found);
    g_ptr_array_unref(look->found);
    look->found = found;
    look->looked = TRUE;
    if (changed && look->facts->changed)
        look->facts->changed(look->facts->data);
}

/* ---- one look ---- */

static gboolean begin(gpointer data);

/* The looks are spread over the seconds of a period. Several connect to corosync, which serves them with real-time
 * priority: all at once, they would keep guests from a CPU for 50 ms. */
static void wait_for_next(Look *look, guint at_most_ms)
{
    guint wait_ms = MIN(look->look->every_s * 1000 - look->early_ms, at_most_ms);
    look->task = NULL;
    look->source = io_every(look->stale ? 0 : wait_ms, begin, look);
    look->early_ms = 0;
}

static void on_done(gpointer result, gpointer data)
{
    Look *look = data;
    know(look, result);
    wait_for_next(look, G_MAXUINT);
}

static void on_overdue(gpointer data)
{
    Look *look = data;
    GPtrArray *found = ha_facts_new();
    g_ptr_array_add(found, ha_fact_new("look", look->look->name, NULL, look->facts->overdue_ms / 1000));
    know(look, found);
}

/* For a check that has ended without a result. Its period may be an hour, for which it would still count as hanging. */
static void retry_soon(gpointer data)
{
    Look *look = data;
    wait_for_next(look, look->facts->overdue_ms);
}

static gpointer work(gpointer input)
{
    GPtrArray *found = ha_facts_new();
    ((const IoFactsLook *)input)->look(found);
    ha_facts_sort(found);
    return found;
}

static gboolean begin(gpointer data)
{
    static const IoTaskHandler handler = {.done = on_done, .overdue = on_overdue, .returned = retry_soon};
    Look *look = data;
    g_autoptr(GError) error = NULL;
    look->source = 0;
    look->stale = FALSE;
    look->task = io_task_run(look->look->name, work, (gpointer)look->look, NULL, (GDestroyNotify)g_ptr_array_unref,
        look->facts->overdue_ms, &handler, look, &error);
    if (!look->task) {
        g_warning("cannot start the periodic check \"%s\": %s", look->look->name, error->message);
        retry_soon(look);
    }
    return G_SOURCE_REMOVE;
}

/* ---- all ---- */

IoFacts *io_facts_new(
    const IoFactsLook *looks, guint n, guint overdue_ms, void (*changed)(gpointer data), gpointer data)
{
    IoFacts *facts = g_new0(IoFacts, 1);
    *facts = (IoFacts){.looks = g_new0(Look, n), .n = n, .overdue_ms = overdue_ms, .changed = changed, .data = data};
    for (guint i = 0; i < n; i++) {
        facts->looks[i] =
            (Look){.facts = facts, .look = &looks[i], .found = ha_facts_new(), .early_ms = i % looks[i].every_s * 1000};
        begin(&facts->looks[i]);
    }
    return facts;
}

void io_facts_free(IoFacts *facts)
{
    if (!facts)
        return;
    for (guint i = 0; i < facts->n; i++) {
        io_task_drop(facts->looks[i].task);
        if (facts->looks[i].source)
            g_source_remove(facts->looks[i].source);
        g_ptr_array_unref(facts->looks[i].found);
    }
    g_free(facts->looks);
    g_free(facts);
}

void io_facts_again(IoFacts *facts, const char *look)
{
    for (guint i = 0; i < facts->n; i++) {
        Look *one = &facts->looks[i];
        if (!g_str_equal(one->look->name, look))
            continue;
        if (!one->source) {
            one->stale = TRUE;
            continue;
        }
        g_source_remove(one->source);
        begin(one);
    }
}

gboolean io_facts_looked(const IoFacts *facts)
{
    for (guint i = 0; i < facts->n; i++)
        if (!facts->looks[i].looked)
            return FALSE;
    return TRUE;
}

void io_facts_fill(const IoFacts *facts, HaReport *report)
{
    for (guint i = 0; i < facts->n; i++)
        for (guint j = 0; j < facts->looks[i].found->len; j++) {
            const HaFact *fact = facts->looks[i].found->pdata[j];
            g_ptr_array_add(report->facts, ha_record_copy(&ha_fact_record, fact));
        }
}
