/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_keys.h"

#include <poll.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

static struct termios found;
static gboolean changed;

/* A background job would be stopped for reading from the terminal, or for changing it. */
static gboolean is_foreground(void)
{
    return tcgetpgrp(STDIN_FILENO) == getpgrp();
}

/* Checked each time, because a shell resets the terminal after Ctrl-Z. */
static gboolean take_terminal(void)
{
    struct termios mode;
    if (!is_foreground() || tcgetattr(STDIN_FILENO, &mode) != 0)
        return FALSE;
    if (changed && !(mode.c_lflag & ICANON))
        return TRUE;
    found = mode;
    changed = TRUE;
    mode.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
    mode.c_cc[VMIN] = 1;
    mode.c_cc[VTIME] = 0;
    return tcsetattr(STDIN_FILENO, TCSANOW, &mode) == 0;
}

gboolean cli_keys_quit(void)
{
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    char keys[64];
    if (!take_terminal() || poll(&input, 1, 0) <= 0)
        return FALSE;
    gssize n = read(STDIN_FILENO, keys, sizeof keys);
    return n > 0 && (memchr(keys, 'q', (gsize)n) || memchr(keys, 'Q', (gsize)n));
}

void cli_keys_restore(void)
{
    if (changed && is_foreground())
        tcsetattr(STDIN_FILENO, TCSANOW, &found);
    changed = FALSE;
}
