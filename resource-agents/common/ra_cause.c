/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_cause.h"

#include <stdio.h>
#include <string.h>

#define LOG_LINE_BYTES 200

/* What libvirt and mig_host put before any cause. */
#define WRAPPER                                                                                                        \
    "^(libvirt cannot start the domain: )?(internal error: )?"                                                         \
    "((process exited while connecting to monitor|QEMU unexpectedly closed the monitor( \\(vm='.*?'\\))?): )?"
/* How each of QEMU's messages begins: "2026-12-25T23:11:07.668650Z qemu-system-x86_64: ". */
#define QEMU_ENTRY "(?:^|\\n)(?:[0-9-]+T[0-9:.]+Z )?(?:\\S*/)?(?:qemu-system-\\w+|qemu-kvm|kvm): "
/* The option that a message is about, with its value as JSON or as key=value. */
#define QEMU_OPTION "^(-[a-z-]+)(?: \\{.*\"?\\}| \\S+)?: "

static char *replace(const char *pattern, const char *text, const char *with)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_RAW | G_REGEX_CASELESS, 0, NULL);

    return g_regex_replace_literal(regex, text, -1, 0, with, 0, NULL);
}

/* Returns: (transfer full) the last of QEMU's messages that is no warning; NULL if there is none. */
static char *qemu_error(const char *output)
{
    g_auto(GStrv) entries = g_regex_split_simple(QEMU_ENTRY, output, G_REGEX_RAW, 0);

    for (guint i = g_strv_length(entries); i-- > 1;) {
        g_autofree char *text = replace(QEMU_OPTION, entries[i], "");
        if (!g_str_has_prefix(text, "warning: ") && !g_str_has_prefix(text, "info: "))
            return g_strconcat("QEMU: ", text, NULL);
    }
    return NULL;
}

char *ra_cause_of(const char *message)
{
    g_autofree char *inner = replace(WRAPPER, message, ""), *error = qemu_error(inner);
    char *cause = error ? error : *inner ? inner : NULL;

    return cause ? replace("\\s*\\n\\s*", g_strstrip(cause), ". ") : g_strdup(message);
}

void ra_cause_log(const char *message)
{
    for (const char *at = message; *at;) {
        int bytes = (int)MIN(strcspn(at, "\n"), LOG_LINE_BYTES);

        while (bytes > 1 && (at[bytes] & 0xc0) == 0x80) /* not within a character */
            bytes--;
        fprintf(stderr, "%.*s\n", bytes, at);
        at += bytes + (at[bytes] == '\n');
    }
}
