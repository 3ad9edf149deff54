/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_user - access files as the user that QEMU runs as.
 *
 * An NFS export with root_squash, the default, treats root as nobody: an image that QEMU can use may be closed to root,
 * and a file that root creates there belongs to nobody. Only the C library is used, so that hactl-storage can link it.
 */
#ifndef IO_USER_H
#define IO_USER_H

#include <stdbool.h>
#include <sys/types.h>

#define IO_USER_QEMU_CONF "/etc/libvirt/qemu.conf"
#define IO_USER_QEMU_CONF_ENV "HACTL_QEMU_CONF" /* another file, for tests */
#define IO_USER_GROUPS_MAX 256

typedef struct {
    char name[64];
    uid_t uid;
    gid_t gid;
    int n_groups; /* supplementary */
    gid_t groups[IO_USER_GROUPS_MAX];
} IoUser;

/** io_user_conf - the path of qemu.conf. */
const char *io_user_conf(void);

/**
 * io_user_qemu - look up QEMU's user: `user` and `group` of qemu.conf (names, or "+NUMBER"), else the distribution's
 * default (libvirt-qemu, qemu). Reads files and asks NSS: call it before a fork, not after.
 * Returns: false when there is no such user or group.
 */
bool io_user_qemu(IoUser *ret_user);

/** io_user_become - drop root for good. Async-signal-safe, for a child after fork(). Returns: 0, or an errno. */
int io_user_become(const IoUser *user);

/**
 * io_user_enter - the calling thread accesses files as @user until io_user_leave(); other threads are not affected.
 * @ret_before: for io_user_leave().
 * Returns: 0, or an errno (EPERM: the caller is not root); nothing has changed then.
 */
int io_user_enter(const IoUser *user, IoUser *ret_before);
/** io_user_leave - undo io_user_enter(). Keeps errno. */
void io_user_leave(const IoUser *before);

/**
 * io_user_retry - run @call; if it is denied access (EACCES, EPERM), run it again as QEMU's user.
 * @call: returns a negative number and sets errno on failure, like a system call.
 * Returns: what the last call returned, with its errno.
 */
int io_user_retry(int (*call)(void *data), void *data);

/* The words to put before a command so that it runs as QEMU's user. It keeps CAP_DAC_OVERRIDE, which opens this host's
 * devices and secrets and means nothing to a file server. */
typedef struct {
    const char *words[8]; /* ended by NULL; they point into this struct */
    char uid[32], gid[32], groups[32 + 11 * IO_USER_GROUPS_MAX];
} IoUserPrefix;

/** io_user_prefix - fill @ret_prefix for @user. */
void io_user_prefix(const IoUser *user, IoUserPrefix *ret_prefix);

/* These system calls, through io_user_retry(). io_user_open() creates no file. */
struct stat;
int io_user_open(const char *path, int flags);
int io_user_stat(const char *path, struct stat *ret_st);
int io_user_unlink(const char *path);
int io_user_rename(const char *from, const char *to);

#endif
