/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl-guest: `ask` (gu_ask.h), `keep DIR VM [dump]` (gu_keep.h). hactld calls it. */
#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/guest/gu_ask.h"
#include "agent/guest/gu_keep.h"

static void silent(void *data, virErrorPtr error)
{
    (void)data;
    (void)error;
}

int main(int argc, char **argv)
{
    const char *uri = getenv("HACTL_LIBVIRT_URI");
    gboolean ask = argc == 2 && strcmp(argv[1], "ask") == 0, keep = argc >= 4 && strcmp(argv[1], "keep") == 0;
    virSetErrorFunc(NULL, silent);
    if (!ask && !keep) {
        fputs("usage: hactl-guest ask | keep DIR VM [dump] (for internal use by hactld)\n", stderr);
        return 2;
    }
    virConnectPtr conn = virConnectOpen(uri ? uri : "qemu:///system");
    if (!conn) {
        fprintf(stderr, "cannot connect to libvirt: %s\n", virGetLastErrorMessage());
        return 1;
    }
    int status = ask ? gu_ask(conn) : gu_keep(conn, argv[2], argv[3], argc > 4 && strcmp(argv[4], "dump") == 0);
    virConnectClose(conn);
    return status;
}
