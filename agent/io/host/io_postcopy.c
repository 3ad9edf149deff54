/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_postcopy.h"

#include "agent/core/ground/ha_ground_postcopy.h"
#include "agent/core/model/ha_fact.h"
#include "agent/setup/su_setting.h"

#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>

#define SYSCTL "/proc/sys/vm/unprivileged_userfaultfd"
#define DEVICE "/dev/userfaultfd"

#define GROUPS_MAX 256

/* Returns: FALSE: there is no such user. */
static gboolean find_user(const char *name, uid_t *ret_uid, gid_t *ret_gid)
{
    char buffer[4096];
    struct passwd user, *found = NULL;
    if (getpwnam_r(name, &user, buffer, sizeof buffer, &found) != 0 || !found)
        return FALSE;
    *ret_uid = user.pw_uid;
    *ret_gid = user.pw_gid;
    return TRUE;
}

/* qemu.conf takes names and "+NUMBER". Where it says nothing, it is what the distribution has built in: Debian's, and
 * Red Hat's. Returns: (transfer full). */
static char *user_of(const char *root)
{
    g_autofree char *path = g_strconcat(root, SU_SETTING_QEMU_CONF, NULL), *text = NULL;
    uid_t uid;
    gid_t gid;
    g_file_get_contents(path, &text, NULL, NULL);
    char *user = su_setting(text, "user");
    return user ? user : g_strdup(find_user("libvirt-qemu", &uid, &gid) ? "libvirt-qemu" : "qemu");
}

static gboolean is_in(const char *user, gid_t own, gid_t wanted)
{
    gid_t groups[GROUPS_MAX];
    int n = GROUPS_MAX;
    if (getgrouplist(user, own, groups, &n) < 0)
        n = GROUPS_MAX; /* the first ones */
    for (int i = 0; i < n; i++)
        if (groups[i] == wanted)
            return TRUE;
    return FALSE;
}

static gboolean may_open(const char *root, const char *user)
{
    g_autofree char *path = g_strconcat(root, DEVICE, NULL);
    struct stat st;
    uid_t uid = 0;
    gid_t gid = 0;
    if (stat(path, &st) != 0)
        return FALSE;
    gboolean known = find_user(user, &uid, &gid);
    guint shift = known && uid == st.st_uid ? 6 : known && is_in(user, gid, st.st_gid) ? 3 : 0;
    return (st.st_mode >> shift & 6) == 6;
}

void io_postcopy_read(const char *root, GPtrArray *facts)
{
    g_autofree char *path = g_strconcat(root, SYSCTL, NULL), *text = NULL, *user = user_of(root), *why = NULL;
    if (!g_file_get_contents(path, &text, NULL, NULL))
        return;
    gboolean is_root = strcmp(user, "root") == 0 || strcmp(user, "+0") == 0;
    gboolean can = is_root || *text == '1' || may_open(root, user);
    if (!can)
        why = g_strdup_printf("QEMU runs as user %s, which is not allowed to use userfaultfd; run 'sysctl -w "
                              "vm.unprivileged_userfaultfd=1' and add the setting to a file in /etc/sysctl.d",
            user);
    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_POSTCOPY, "", why, can));
}

void io_postcopy_look(GPtrArray *facts)
{
    io_postcopy_read("", facts);
}
