/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_user.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define NAME_BYTES 64
#define NSS_BYTES 16384
#define RECENT_S 60

/* The C library's setgroups() changes every thread, and is not safe after a fork. */
#ifdef SYS_setgroups32
#define SET_GROUPS SYS_setgroups32
#else
#define SET_GROUPS SYS_setgroups
#endif

/* ---- who it is ---- */

const char *io_user_conf(void)
{
    const char *other = getenv(IO_USER_QEMU_CONF_ENV);

    return other ? other : IO_USER_QEMU_CONF;
}

/* Outputs stay untouched where qemu.conf sets nothing. The last setting counts. */
static void read_conf(char ret_user[NAME_BYTES], char ret_group[NAME_BYTES])
{
    FILE *file = fopen(io_user_conf(), "re");
    char line[1024], key[16], value[NAME_BYTES];

    while (file && fgets(line, sizeof line, file)) {
        if (sscanf(line, " %15[a-z] = %*[\"']%63[^\"']", key, value) != 2)
            continue;
        if (strcmp(key, "user") == 0 || strcmp(key, "group") == 0)
            memcpy(*key == 'u' ? ret_user : ret_group, value, NAME_BYTES);
    }
    if (file)
        (void)fclose(file);
}

static bool read_id(const char *name, unsigned *ret_id)
{
    const char *digits = name + (*name == '+');

    if (!*digits || digits[strspn(digits, "0123456789")])
        return false;
    *ret_id = (unsigned)strtoul(digits, NULL, 10);
    return true;
}

/* As libvirt reads it: a name first, unless it begins with '+'; then a number, which needs no account. */
static bool find_user(const char *name, IoUser *user)
{
    char buffer[NSS_BYTES];
    struct passwd entry, *found = NULL;
    unsigned id = 0;

    if (*name != '+')
        (void)getpwnam_r(name, &entry, buffer, sizeof buffer, &found);
    if (!found && !read_id(name, &id))
        return false;
    if (!found)
        (void)getpwuid_r(id, &entry, buffer, sizeof buffer, &found);
    (void)snprintf(user->name, sizeof user->name, "%s", found ? found->pw_name : name);
    user->uid = found ? found->pw_uid : id;
    user->gid = found ? found->pw_gid : id;
    user->n_groups = found ? IO_USER_GROUPS_MAX : 0;
    if (found && getgrouplist(found->pw_name, found->pw_gid, user->groups, &user->n_groups) < 0)
        user->n_groups = IO_USER_GROUPS_MAX;
    return true;
}

static bool find_group(const char *name, gid_t *ret_gid)
{
    char buffer[NSS_BYTES];
    struct group entry, *found = NULL;
    unsigned id = 0;

    if (*name != '+')
        (void)getgrnam_r(name, &entry, buffer, sizeof buffer, &found);
    if (!found && !read_id(name, &id))
        return false;
    *ret_gid = found ? found->gr_gid : id;
    return true;
}

bool io_user_qemu(IoUser *ret_user)
{
    char name[NAME_BYTES] = "", group[NAME_BYTES] = "";
    IoUser user = {0};

    read_conf(name, group);
    if (*name ? !find_user(name, &user) : !find_user("libvirt-qemu", &user) && !find_user("qemu", &user))
        return false;
    if (*group && !find_group(group, &user.gid))
        return false;
    /* The distributions' default group has the user's name. On Debian the account's own group is kvm. */
    if (!*group && !find_group("libvirt-qemu", &user.gid))
        (void)find_group("qemu", &user.gid);
    *ret_user = user;
    return true;
}

/* ---- being it ---- */

int io_user_become(const IoUser *user)
{
    if (syscall(SET_GROUPS, user->n_groups, user->groups) < 0 || setgid(user->gid) < 0 || setuid(user->uid) < 0)
        return errno;
    return 0;
}

/* The kernel resets the signal for the parent's death, and forbids core dumps, when file system ids change. */
static int switch_to(const IoUser *user)
{
    int dumpable = prctl(PR_GET_DUMPABLE), death = 0;

    (void)prctl(PR_GET_PDEATHSIG, &death);
    if (syscall(SET_GROUPS, user->n_groups, user->groups) < 0)
        return errno;
    (void)setfsgid(user->gid);
    (void)setfsuid(user->uid);
    (void)prctl(PR_SET_DUMPABLE, dumpable);
    (void)prctl(PR_SET_PDEATHSIG, death);
    /* These calls report no error. With an invalid id they return the current one. */
    return (uid_t)setfsuid((uid_t)-1) == user->uid && (gid_t)setfsgid((gid_t)-1) == user->gid ? 0 : EPERM;
}

int io_user_enter(const IoUser *user, IoUser *ret_before)
{
    IoUser before = {.uid = (uid_t)setfsuid((uid_t)-1), .gid = (gid_t)setfsgid((gid_t)-1)};

    before.n_groups = getgroups(IO_USER_GROUPS_MAX, before.groups);
    if (before.n_groups < 0)
        return errno;
    int failure = switch_to(user);
    if (failure)
        (void)switch_to(&before);
    else
        *ret_before = before;
    return failure;
}

void io_user_leave(const IoUser *before)
{
    int kept = errno;

    if (switch_to(before) != 0)
        abort(); /* the thread would go on as the wrong user */
    errno = kept;
}

/* A thousand pools on one export are probed all the time: the user is looked up once a minute. */
static const IoUser *recent_qemu(void)
{
    static _Thread_local IoUser user;
    static _Thread_local time_t found_s;
    struct timespec now;

    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    if (found_s == 0 || now.tv_sec - found_s >= RECENT_S)
        found_s = io_user_qemu(&user) ? now.tv_sec + 1 : 0;
    return found_s ? &user : NULL;
}

int io_user_retry(int (*call)(void *data), void *data)
{
    int result = call(data), denied = errno;
    IoUser before;

    if (result >= 0 || (denied != EACCES && denied != EPERM))
        return result;
    const IoUser *qemu = recent_qemu();
    if (!qemu || io_user_enter(qemu, &before) != 0) {
        errno = denied;
        return result;
    }
    result = call(data);
    io_user_leave(&before);
    return result;
}

void io_user_prefix(const IoUser *user, IoUserPrefix *ret_prefix)
{
    IoUserPrefix *prefix = ret_prefix;

    *prefix = (IoUserPrefix){.words = {"setpriv", prefix->uid, prefix->gid, prefix->groups, "--inh-caps=+dac_override",
                                 "--ambient-caps=+dac_override", "--"}};
    (void)snprintf(prefix->uid, sizeof prefix->uid, "--reuid=%u", (unsigned)user->uid);
    (void)snprintf(prefix->gid, sizeof prefix->gid, "--regid=%u", (unsigned)user->gid);
    size_t at = (size_t)snprintf(prefix->groups, sizeof prefix->groups, "--groups=%u", (unsigned)user->gid);
    for (int i = 0; i < user->n_groups && at < sizeof prefix->groups; i++)
        at += (size_t)snprintf(prefix->groups + at, sizeof prefix->groups - at, ",%u", (unsigned)user->groups[i]);
}

/* ---- system calls ---- */

typedef struct {
    const char *path, *other;
    int flags;
    struct stat *st;
} Call;

static int call_open(void *data)
{
    const Call *call = data;
    return open(call->path, call->flags, 0);
}

static int call_stat(void *data)
{
    const Call *call = data;
    return stat(call->path, call->st);
}

static int call_unlink(void *data)
{
    const Call *call = data;
    return unlink(call->path);
}

static int call_rename(void *data)
{
    const Call *call = data;
    return rename(call->path, call->other);
}

int io_user_open(const char *path, int flags)
{
    return io_user_retry(call_open, &(Call){.path = path, .flags = flags & ~O_CREAT});
}

int io_user_stat(const char *path, struct stat *ret_st)
{
    return io_user_retry(call_stat, &(Call){.path = path, .st = ret_st});
}

int io_user_unlink(const char *path)
{
    return io_user_retry(call_unlink, &(Call){.path = path});
}

int io_user_rename(const char *from, const char *to)
{
    return io_user_retry(call_rename, &(Call){.path = from, .other = to});
}
