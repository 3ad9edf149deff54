/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_pacemakerd.h"

#include <string.h>

/* The kernel prints each NUL of an abstract name as "@", and libqb may pad the name with them. */
gboolean io_pacemakerd_runs(const char *sockets)
{
    g_autofree char *text = NULL;
    return g_file_get_contents(sockets, &text, NULL, NULL) &&
           (strstr(text, " @pacemakerd@") || strstr(text, " @pacemakerd\n"));
}
