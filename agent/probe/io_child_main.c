/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl-storage - a child of io_child. It knows the C library alone, so that a few of them take next to no memory. */
#include "agent/probe/io_child_work.h"

#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define CEPH_VISITS_MAX 100 /* librados may keep memory after each, so the program then starts again */

static const struct {
    void (*run)(gconstpointer input, gpointer ret_result); /* @ret_result: zeros, to be filled */
    size_t input_bytes, result_bytes;
} works[IO_CHILD_WORKS] = {
    [IO_CHILD_LOOK] = {io_look_work, sizeof(IoLookWork), sizeof(IoLookFound)},
    [IO_CHILD_FILES] = {io_beat_work_files, sizeof(IoBeatWork), sizeof(IoBeatFiles)},
    [IO_CHILD_SLOTS] = {io_beat_work_slots, sizeof(IoBeatWork), sizeof(IoBeatSlots)},
    [IO_CHILD_LOCK] = {io_lock_work, sizeof(IoLockWork), sizeof(IoLockFound)},
    [IO_CHILD_OWNER] = {io_owner_work, sizeof(IoLockWork), sizeof(IoOwnerFound)},
    [IO_CHILD_RADOS] = {io_rados_work, sizeof(IoRadosWork), sizeof(IoRadosFound)},
    [IO_CHILD_STALE] = {io_stale_work, sizeof(IoStaleWork), sizeof(gboolean)},
};

int main(int argc, char **argv)
{
    static IoChildQuestion question;
    static IoChildResult result;
    unsigned ceph_visits = 0;
    ssize_t n;
    while ((n = recv(STDIN_FILENO, &question, sizeof question, 0)) > 0) {
        /* After an upgrade hactld may be older than this, until it is begun anew. */
        if (question.work >= IO_CHILD_WORKS ||
            n != (ssize_t)(offsetof(IoChildQuestion, input) + works[question.work].input_bytes))
            return 1;
        memset(&result, 0, sizeof result);
        works[question.work].run(&question.input, &result);
        if (send(STDIN_FILENO, &result, works[question.work].result_bytes, MSG_NOSIGNAL) < 0)
            return 1;
        if (question.work == IO_CHILD_RADOS && ++ceph_visits % CEPH_VISITS_MAX == 0)
            execv(argv[0], argv); /* if that fails, this process goes on */
    }
    return n < 0;
}
