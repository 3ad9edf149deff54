/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_diff.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"

#include <errno.h>
#include <sys/mman.h>
#include <unistd.h>

/* In memory, since definitions may hold secrets. Returns: -1 with @error. */
static int hold(GBytes *bytes, GError **error)
{
    gsize len = 0;
    const char *data = g_bytes_get_data(bytes, &len);
    int fd = memfd_create("hactl-definition", MFD_CLOEXEC);
    if (fd >= 0 && write(fd, data, len) == (gssize)len && lseek(fd, 0, SEEK_SET) == 0)
        return fd;
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "cannot allocate memory for a definition: %s; check the host's free memory", g_strerror(errno));
    if (fd >= 0)
        close(fd);
    return -1;
}

char *cli_diff(GBytes *old, const char *old_label, GBytes *new, const char *new_label, GError **error)
{
    int old_fd = hold(old, error);
    if (old_fd < 0)
        return NULL;
    g_autofree char *old_path = g_strdup_printf("/proc/%d/fd/%d", (int)getpid(), old_fd);
    g_autofree char *new_text = g_strndup(g_bytes_get_data(new, NULL), g_bytes_get_size(new));
    const char *argv[] = {"diff", "--unified", "--label", old_label, "--label", new_label, old_path, "-", NULL};
    g_autoptr(IoRun) diff = io_run(argv, new_text, IO_RUN_QUICK_MS);
    close(old_fd);
    if (diff->outcome == IO_TOOL_EXITED && diff->exit_code <= 1)
        return g_steal_pointer(&diff->out);
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_FAILED, diff->error);
    return NULL;
}
