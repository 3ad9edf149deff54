/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_watchdog_cib.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"

#include <glib/gstdio.h>
#include <unistd.h>

#define DIFFERENT 1 /* crm_diff's exit code */
#define FOLLOW_PASSES 6

xmlDoc *cli_watchdog_cib_read(GError **error)
{
    g_autoptr(IoRun) run = io_run((const char *const[]){"cibadmin", "--query", NULL}, NULL, IO_RUN_QUICK_MS);
    xmlDoc *cib = run->error ? NULL : io_xml_parse_whole(run->out);
    if (!cib)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "cannot read Pacemaker's configuration: %s; check 'systemctl status pacemaker'",
            run->error ? run->error : "cibadmin printed no XML");
    return cib;
}

/* The CIB can hold passwords: the file is for root only. Returns: (transfer full) its path. */
static char *save(xmlNode *cib, GError **error)
{
    g_autofree char *text = io_xml_dump(cib), *path = NULL;
    int fd = g_file_open_tmp("hactl-cib-XXXXXX", &path, error);
    if (fd < 0)
        return NULL;
    close(fd);
    if (g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, error))
        return g_steal_pointer(&path);
    g_unlink(path);
    return NULL;
}

/* Without versions the patch applies whatever else has changed meanwhile. */
static gboolean patch(const char *old_path, const char *new_path, gboolean *ret_differs, GError **error)
{
    const char *const compare[] = {"crm_diff", "--no-version", "--original", old_path, "--new", new_path, NULL};
    g_autoptr(IoRun) diff = io_run(compare, NULL, IO_RUN_QUICK_MS);
    if (!diff->error)
        return TRUE;
    *ret_differs = diff->outcome == IO_TOOL_EXITED && diff->exit_code == DIFFERENT && *diff->out;
    const char *const apply[] = {"cibadmin", "--patch", "--xml-pipe", NULL};
    g_autoptr(IoRun) applied = *ret_differs ? io_run(apply, diff->out, IO_RUN_QUICK_MS) : NULL;
    const char *why = applied ? applied->error : diff->error;
    if (why)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot change Pacemaker's configuration: %s", why);
    return !why;
}

static gboolean submit(xmlNode *before, xmlNode *after, gboolean *ret_differs, GError **error)
{
    *ret_differs = FALSE;
    g_autofree char *old_text = io_xml_dump(before), *new_text = io_xml_dump(after);
    if (g_str_equal(old_text, new_text))
        return TRUE;
    g_autofree char *old_path = save(before, error);
    g_autofree char *new_path = old_path ? save(after, error) : NULL;
    gboolean done = new_path && patch(old_path, new_path, ret_differs, error);
    if (old_path)
        g_unlink(old_path);
    if (new_path)
        g_unlink(new_path);
    return done;
}

gboolean cli_watchdog_cib_submit(xmlNode *before, xmlNode *after, GError **error)
{
    gboolean differs = FALSE;
    return submit(before, after, &differs, error);
}

gboolean cli_watchdog_cib_write(const IoCibWatchdog *wanted, GError **error)
{
    g_autoptr(xmlDoc) before = cli_watchdog_cib_read(error);
    if (!before)
        return FALSE;
    g_autoptr(xmlDoc) after = xmlCopyDoc(before, TRUE);
    if (!wanted)
        io_cib_watchdog_clear(io_xml_root(after));
    return (wanted ? io_cib_watchdog_set(io_xml_root(after), wanted, error)
                   : io_cib_watchdog_follow(io_xml_root(after), error)) &&
           cli_watchdog_cib_submit(io_xml_root(before), io_xml_root(after), error);
}

static gboolean follow_once(gboolean *ret_differs, GError **error)
{
    g_autoptr(xmlDoc) before = cli_watchdog_cib_read(error);
    g_autoptr(xmlDoc) after = before ? xmlCopyDoc(before, TRUE) : NULL;
    return after && io_cib_watchdog_follow(io_xml_root(after), error) &&
           submit(io_xml_root(before), io_xml_root(after), ret_differs, error);
}

/* Another command may have outdated a patch by the time it arrives. Whoever writes last looks again and corrects it. */
void cli_watchdog_cib_follow(const char *title)
{
    g_autoptr(GError) error = NULL;
    gboolean differs = TRUE;
    for (guint pass = 0; differs && pass < FOLLOW_PASSES; pass++) {
        g_clear_error(&error);
        differs = FALSE;
        follow_once(&differs, &error);
    }
    if (!error)
        return;
    g_autofree char *warning = g_strdup_printf(
        "the fencing levels were not updated (%s); repeat 'hactl fence watchdog enable' or 'hactl fence combine' to "
        "repair them",
        error->message);
    cli_error_warn(title, warning);
}
