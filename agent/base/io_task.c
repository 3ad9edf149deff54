/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_task.h"

#include <sys/prctl.h>
#include <unistd.h>

#define SPARE_THREADS 4U

/* A thread's queue of IoTask*. The queue itself, as an entry, ends the thread. */
typedef GAsyncQueue Worker;

/* Threads without a task, the last used last. Starting a thread costs more than most periodic tasks. */
static struct {
    Worker *workers[SPARE_THREADS];
    guint n;
    pid_t pid; /* a forked child has none of the threads */
} spare;

/* Touched by the main thread alone, but for what is between begin and end of the thread. */
struct IoTask {
    const IoTaskHandler *handler; /* NULL once dropped */
    gpointer data;
    guint deadline; /* source id; 0 once it has passed */
    const char *name;
    Worker *worker;
    IoTaskWork work;
    gpointer input;
    GDestroyNotify input_free;
    GDestroyNotify result_free;
    gpointer result; /* written by the thread, read after it has handed over */
};

static void free_result(IoTask *task)
{
    if (task->result && task->result_free)
        task->result_free(task->result);
    task->result = NULL;
}

static void report(IoTask *task)
{
    if (task->handler == NULL)
        free_result(task);
    else if (task->deadline)
        task->handler->done(g_steal_pointer(&task->result), task->data);
    else {
        free_result(task);
        if (task->handler->returned)
            task->handler->returned(task->data);
    }
}

static void release(Worker *worker)
{
    if (spare.n < SPARE_THREADS) {
        spare.workers[spare.n++] = worker;
        return;
    }
    g_async_queue_push(worker, worker);
    g_async_queue_unref(worker);
}

static gboolean on_end(gpointer user_data)
{
    IoTask *task = user_data;

    if (task->deadline)
        g_source_remove(task->deadline);
    release(task->worker);
    report(task);
    g_free(task);
    return G_SOURCE_REMOVE;
}

static gpointer thread_main(gpointer user_data)
{
    Worker *worker = user_data;

    for (gpointer next; (next = g_async_queue_pop(worker)) != worker;) {
        IoTask *task = next;

        (void)prctl(PR_SET_NAME, task->name);
        task->result = task->work(task->input);
        if (task->input_free)
            task->input_free(task->input);
        g_idle_add_full(G_PRIORITY_DEFAULT, on_end, task, NULL);
    }
    g_async_queue_unref(worker);
    return NULL;
}

static Worker *take_worker(const char *name, GError **error)
{
    pid_t pid = getpid();

    if (spare.pid != pid)
        spare.n = 0;
    spare.pid = pid;
    if (spare.n)
        return spare.workers[--spare.n];

    Worker *worker = g_async_queue_new();
    GThread *thread = g_thread_try_new(name, thread_main, g_async_queue_ref(worker), error);
    if (thread == NULL) {
        g_async_queue_unref(worker);
        g_async_queue_unref(worker);
        return NULL;
    }
    g_thread_unref(thread);
    return worker;
}

static gboolean on_deadline(gpointer user_data)
{
    IoTask *task = user_data;

    task->deadline = 0;
    if (task->handler)
        task->handler->overdue(task->data);
    return G_SOURCE_REMOVE;
}

IoTask *io_task_run(const char *name, IoTaskWork work, gpointer input, GDestroyNotify input_free,
    GDestroyNotify result_free, guint timeout_ms, const IoTaskHandler *handler, gpointer data, GError **error)
{
    g_assert(timeout_ms > 0 && handler->done && handler->overdue);

    Worker *worker = take_worker(name, error);
    if (worker == NULL) {
        if (input_free)
            input_free(input);
        return NULL;
    }
    IoTask *task = g_new0(IoTask, 1);
    *task = (IoTask){.handler = handler,
        .data = data,
        .name = name,
        .worker = worker,
        .work = work,
        .input = input,
        .input_free = input_free,
        .result_free = result_free};
    task->deadline = g_timeout_add(timeout_ms, on_deadline, task);
    g_async_queue_push(worker, task);
    return task;
}

void io_task_drop(IoTask *task)
{
    if (task)
        task->handler = NULL;
}
