/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_daemon.h"

typedef struct {
    HdDaemon *daemon;
    guint64 request_id;
    char *vm;
} Resume;

static void answer(HdDaemon *daemon, guint64 request_id, HaAnswer answer, char *text)
{
    hd_cast(daemon, wire_cast_answer(&(WireAnswer){
                        .request_id = request_id, .answer = answer, .text = text, .epoch = hd_epoch(daemon)}));
    g_free(text);
}

static void on_resumed(const GError *error, gpointer data)
{
    Resume *resume = data;
    answer(resume->daemon, resume->request_id, error ? HA_ANSWER_FAILED : HA_ANSWER_OK,
        error ? g_strdup(error->message) : g_strdup_printf("%s resumed on %s", resume->vm, resume->daemon->self));
    g_free(resume->vm);
    g_free(resume);
}

void hd_resume(HdDaemon *daemon, guint64 request_id, const char *vm)
{
    g_autofree char *held = io_doubt_held(daemon->doubt, vm), *target = io_doubt_target(daemon->doubt, vm);
    if (held || target) {
        answer(daemon, request_id, HA_ANSWER_REFUSED,
            g_strdup_printf("%s may already be running on %s, and stays paused here until the migration's outcome is "
                            "known; it resumes automatically",
                vm, held ? held : target));
        return;
    }
    Resume *resume = g_new0(Resume, 1);
    *resume = (Resume){daemon, request_id, g_strdup(vm)};
    io_libvirt_resume(daemon->libvirt, vm, on_resumed, resume);
}
