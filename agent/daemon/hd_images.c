/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the cluster's disks are based on by their headers (io_images.h): read when a definition is given, and again now
 * and then, since qemu-img may change it while the VM is down. */
#include "agent/daemon/hd_daemon.h"

#include "agent/definition/io_images.h"
#include "agent/base/io_task.h"

#include <string.h>

#define LOOK_MS 120000
#define AGAIN_MS 600000

typedef struct {
    GPtrArray *names; /* as io_images_read gives them */
    gint64 at_ms;
} Known;

/* One look: for a definition that is to be taken (done is set), or at one that the cluster has. */
typedef struct {
    HdDaemon *daemon;
    char *hash;
    HdImagesDone done;
    gpointer data;
} Look;

static void known_free(gpointer data)
{
    Known *known = data;
    g_ptr_array_unref(known->names);
    g_free(known);
}

static void look_free(Look *look)
{
    g_free(look->hash);
    g_free(look);
}

static gboolean is_same(const GPtrArray *a, const GPtrArray *b)
{
    for (guint i = 0; i < MIN(a->len, b->len); i++)
        if (!g_str_equal(a->pdata[i], b->pdata[i]))
            return FALSE;
    return a->len == b->len;
}

/* @names: (transfer full). */
static void learn(HdDaemon *daemon, const char *hash, GPtrArray *names)
{
    const Known *before = g_hash_table_lookup(daemon->images, hash);
    gboolean news = before ? !is_same(before->names, names) : names->len > 0;
    Known *known = g_new0(Known, 1);
    *known = (Known){names, hd_now_ms()};
    g_hash_table_replace(daemon->images, g_strdup(hash), known);
    if (news && ha_view_needs(ha_core_view(daemon->core), hash))
        hd_definitions_tell(daemon, hash);
}

static void finish(Look *look, GPtrArray *names)
{
    if (!look->done)
        look->daemon->images_look = NULL;
    learn(look->daemon, look->hash, names);
    if (look->done)
        look->done(names, look->data);
    look_free(look);
}

static void on_read(gpointer names, gpointer data)
{
    finish(data, names);
}

/* qemu-img is ended after some seconds; what hangs all the same is left behind, and counts as nothing. */
static void on_overdue(gpointer data)
{
    Look *look = data;
    if (look->done)
        look->done(NULL, look->data);
    look->done = NULL;
}

static void on_returned(gpointer data)
{
    Look *look = data;
    if (look->daemon->images_look == look)
        look->daemon->images_look = NULL;
    look_free(look);
}

static gpointer read_images(gpointer xml)
{
    return io_images_read(xml);
}

/* @xml: (transfer full). Returns: NULL when no thread can be had. */
static Look *begin(HdDaemon *daemon, const char *hash, char *xml, HdImagesDone done, gpointer data)
{
    static const IoTaskHandler handler = {on_read, on_overdue, on_returned};
    Look *look = g_new0(Look, 1);
    *look = (Look){daemon, g_strdup(hash), done, data};
    if (io_task_run("images", read_images, xml, g_free, (GDestroyNotify)g_ptr_array_unref,
            done ? HD_IMAGES_MS : LOOK_MS, &handler, look, NULL))
        return look;
    look_free(look);
    return NULL;
}

gboolean hd_images_ask(HdDaemon *daemon, const char *hash, const char *xml, HdImagesDone done, gpointer data)
{
    return io_images_asks(xml) && begin(daemon, hash, g_strdup(xml), done, data);
}

void hd_images_add(const HdDaemon *daemon, HaNeeds *needs)
{
    const Known *known = daemon->images ? g_hash_table_lookup(daemon->images, needs->hash) : NULL;
    for (guint i = 0; known && i < known->names->len; i++)
        g_ptr_array_add(needs->disks, g_strdup(known->names->pdata[i]));
}

void hd_images_look(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    for (guint i = 0; !daemon->images_look && view->config && i < view->config->vms->len; i++) {
        const char *hash = ((const HaConfigVm *)view->config->vms->pdata[i])->definition;
        const Known *known = hash ? g_hash_table_lookup(daemon->images, hash) : NULL;
        if (!hash || (known && hd_now_ms() - known->at_ms < AGAIN_MS))
            continue;
        char *xml = io_definition_store_get(daemon->store, hash, NULL, NULL);
        if (xml && io_images_asks(xml)) {
            daemon->images_look = begin(daemon, hash, xml, NULL, NULL);
            return;
        }
        if (xml)
            learn(daemon, hash, g_ptr_array_new_with_free_func(g_free));
        g_free(xml);
    }
}

void hd_images_init(HdDaemon *daemon)
{
    daemon->images = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, known_free);
}
