/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the cluster's disks are based on by their headers (io_images.h): read when a definition is given, and again now
 * and then, since qemu-img may change it while the VM is down. */
#include "agent/daemon/hd_images.h"

#include "agent/daemon/hd_definitions.h"
#include "agent/image/io_images.h"
#include "agent/base/io_task.h"

#define ASK_MS 15000u
#define LOOK_MS 120000
#define AGAIN_MS 600000

/* One look: for a definition that is to be taken (done is set), or at one that the cluster has. */
typedef struct {
    HdDaemon *daemon;
    char *hash;
    HdImagesDone done;
    gpointer data;
} Look;

struct HdImages {
    GHashTable *read_ms; /* hash -> gint64: when its headers were last read */
    Look *look;          /* nullable: the periodic one that is under way */
    gint64 resume_ms;    /* periodic reads pause after a timeout, since each can leave a stuck process */
};

static void look_free(Look *look)
{
    g_free(look->hash);
    g_free(look);
}

/* @names: (transfer full); NULL after a timeout, which keeps the images that are known. */
static void learn(HdDaemon *daemon, const char *hash, GPtrArray *names)
{
    gint64 now_ms = hd_now_ms();
    g_hash_table_replace(daemon->own.images->read_ms, g_strdup(hash), g_memdup2(&now_ms, sizeof now_ms));
    if (names)
        hd_definitions_set_images(daemon, hash, names);
    else
        daemon->own.images->resume_ms = now_ms + LOOK_MS;
}

static void finish(Look *look, GPtrArray *names)
{
    if (!look->done)
        look->daemon->own.images->look = NULL;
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
    if (look->daemon->own.images->look == look)
        look->daemon->own.images->look = NULL;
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
    if (io_task_run("images", read_images, xml, g_free, (GDestroyNotify)g_ptr_array_unref, done ? ASK_MS : LOOK_MS,
            &handler, look, NULL))
        return look;
    look_free(look);
    return NULL;
}

gboolean hd_images_ask(HdDaemon *daemon, const char *hash, const char *xml, HdImagesDone done, gpointer data)
{
    return io_images_asks(xml) && begin(daemon, hash, g_strdup(xml), done, data);
}

static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (hd_now_ms() < daemon->own.images->resume_ms)
        return;
    for (guint i = 0; !daemon->own.images->look && view->config && i < view->config->vms->len; i++) {
        const char *hash = ((const HaConfigVm *)view->config->vms->pdata[i])->definition;
        const gint64 *read_ms = hash ? g_hash_table_lookup(daemon->own.images->read_ms, hash) : NULL;
        if (!hash || (read_ms && hd_now_ms() - *read_ms < AGAIN_MS))
            continue;
        char *xml = io_definition_store_get(daemon->store, hash, NULL, NULL);
        if (xml && io_images_asks(xml)) {
            daemon->own.images->look = begin(daemon, hash, xml, NULL, NULL);
            return;
        }
        if (xml)
            learn(daemon, hash, g_ptr_array_new_with_free_func(g_free));
        g_free(xml);
    }
}

static void start(HdDaemon *daemon)
{
    daemon->own.images->read_ms = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

static void stop(HdDaemon *daemon)
{
    g_hash_table_unref(daemon->own.images->read_ms);
}

const HdPart hd_part_images = {.size = sizeof(struct HdImages), .start = start, .stop = stop, .tick = tick};
