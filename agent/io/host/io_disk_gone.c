/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_disk_gone.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/util/ha_typed.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/io/host/io_running.h"
#include "agent/base/io_xml.h"
#include "agent/migrate/mig_qemu.h"

typedef enum { HELD, REPLACED, MISSING } Image;

/* By device and inode: the path may be a link, and QEMU may have opened it by another one. */
static gboolean is_open(const char *fds, const struct stat *file)
{
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);

    for (const char *name = dir ? g_dir_read_name(dir) : NULL; name; name = g_dir_read_name(dir)) {
        g_autofree char *path = g_build_filename(fds, name, NULL);
        struct stat one;
        if (stat(path, &one) == 0 && one.st_ino == file->st_ino && one.st_dev == file->st_dev)
            return TRUE;
    }
    return dir == NULL; /* it has ended meanwhile */
}

static Image look_at(const char *path, const char *fds)
{
    struct stat file;

    if (stat(path, &file) == 0)
        return !S_ISREG(file.st_mode) || is_open(fds, &file) ? HELD : REPLACED;
    return errno == ENOENT ? MISSING : HELD; /* a storage that can't be asked is told of elsewhere */
}

/* A file that QEMU may have under another name now: no name takes a file out of its filesystem. */
static gboolean may_be_renamed(const char *fd, const char *link, const char *path, const char *xml)
{
    g_autofree char *dir = g_path_get_dirname(path);
    struct stat file, home;

    return stat(fd, &file) == 0 && S_ISREG(file.st_mode) && file.st_nlink && stat(dir, &home) == 0 &&
           file.st_dev == home.st_dev && !strstr(xml, link) && !g_str_has_suffix(link, ".pid") &&
           !g_str_has_suffix(link, ".log");
}

/* Who has it open can still be asked for it. Returns: (transfer full) the link in @fds that leads to the deleted file;
 * NULL: it was renamed, or nobody knows. @ret_now: (transfer full) its name now, where only one can be meant. */
static char *find_fd(const char *fds, const char *path, const char *xml, char **ret_now)
{
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *deleted = g_strconcat(path, " (deleted)", NULL);

    for (const char *name = dir ? g_dir_read_name(dir) : NULL; name; name = g_dir_read_name(dir)) {
        g_autofree char *fd = g_build_filename(fds, name, NULL), *link = g_file_read_link(fd, NULL);
        if (link && strcmp(link, deleted) == 0)
            return g_steal_pointer(&fd);
        if (link && may_be_renamed(fd, link, path, xml) &&
            !g_ptr_array_find_with_equal_func(names, link, g_str_equal, NULL))
            g_ptr_array_add(names, g_steal_pointer(&link));
    }
    *ret_now = names->len == 1 ? g_ptr_array_steal_index(names, 0) : NULL;
    return NULL;
}

/* What to type on its host. The file lives as long as somebody has it open: so the guest can end in order. What has
 * taken its name meanwhile is kept beside it. */
static char *way_out(
    const char *fd, const char *now, const char *path, const char *fds, const char *vm, gboolean written)
{
    g_autofree char *image = ha_typed_path(path);
    g_autofree char *typed = ha_vm_name_typed(vm), *there = now ? ha_typed_path(now) : NULL;

    if (there)
        return g_strdup_printf("run 'mv --backup=numbered %s %s'", there, image);
    if (fd == NULL)
        return g_strdup_printf(
            "run 'ls -l %s' to find the name under which QEMU has the image open, and rename it back", fds);
    if (!written)
        return g_strdup_printf("run 'cp --backup=numbered --sparse=always %s %s'", fd, image);
    return g_strdup_printf(
        "stop the VM, restore the image and start the VM with this command line: sleep infinity <%s & hactl vm stop %s "
        "&& cp --backup=numbered --sparse=always /proc/$!/fd/0 %s && hactl vm start %s && kill $!",
        fd, typed, image, typed);
}

/* After 'umount -l', an open file's path begins at the root of its file system.
 * Returns: (transfer full) where that was mounted; NULL: QEMU has no such file. */
static char *detached_mount(const char *fds, const char *path)
{
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);

    for (const char *name = dir ? g_dir_read_name(dir) : NULL; name; name = g_dir_read_name(dir)) {
        g_autofree char *fd = g_build_filename(fds, name, NULL), *link = g_file_read_link(fd, NULL);
        if (link && *link == '/' && strcmp(link, path) != 0 && g_str_has_suffix(path, link))
            return g_strndup(path, strlen(path) - strlen(link));
    }
    return NULL;
}

static char *tell_unmounted(const char *path, const char *mount, const char *vm, Image image)
{
    g_autofree char *place = ha_typed_path(mount), *typed = ha_vm_name_typed(vm);
    g_autofree char *remedy =
        image == MISSING ? g_strdup_printf("mount it again, for example with 'mount %s'", place)
                         : g_strdup_printf("check that the same storage is mounted there now, then run 'hactl vm "
                                           "restart %s'",
                               typed);

    return g_strdup_printf("%s was unmounted, and the VM still uses %s through the old mount; %s", mount, path, remedy);
}

static char *tell(const char *xml, const xmlNode *root, const char *path, const char *fds, Image image, gboolean base)
{
    g_autofree char *name = io_xml_copy_content(io_xml_child(root, "name"));
    g_autofree char *now = NULL, *fd = find_fd(fds, path, xml, &now);
    /* The empty mount point is on a file system where QEMU may have other files open, such as UEFI variables. */
    g_autofree char *mount = fd || (now && g_str_has_suffix(path, now)) ? NULL : detached_mount(fds, path);

    if (mount)
        return tell_unmounted(path, mount, name ? name : "VM", image);
    g_autofree char *remedy = way_out(fd, now, path, fds, name ? name : "VM", !base);
    return g_strdup_printf("%s %s was %s while the VM was running; %s", base ? "backing image" : "disk image", path,
        image == MISSING ? "deleted or renamed" : "replaced by another file", remedy);
}

static char *look_at_disk(const char *xml, const xmlNode *root, const xmlNode *disk, const char *fds)
{
    if (io_xml_child(disk, "readonly") || io_xml_attr_is(disk, "device", "cdrom") ||
        io_xml_attr_is(disk, "device", "floppy"))
        return NULL;
    for (const xmlNode *image = disk; image; image = io_xml_child(image, "backingStore")) {
        const char *path = io_xml_attr(io_xml_child(image, "source"), "file");
        Image found = path ? look_at(path, fds) : HELD;
        if (found != HELD)
            return tell(xml, root, path, fds, found, image != disk);
    }
    return NULL;
}

char *io_disk_gone_text(const char *xml, const char *fds)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *root = io_xml_root(doc);
    char *text = NULL;

    for (const xmlNode *disk = io_xml_path(root, "devices", "disk", NULL); disk && !text;
         disk = io_xml_next(disk, "disk"))
        text = look_at_disk(xml, root, disk, fds);
    return text;
}

/* A QEMU process that is starting, or waits for an incoming migration, may not have opened its images yet. */
static gboolean has_opened_images(virDomainPtr domain)
{
    int state = 0, reason = 0;

    return virDomainGetState(domain, &state, &reason, 0) == 0 &&
           !(state == VIR_DOMAIN_PAUSED &&
               (reason == VIR_DOMAIN_PAUSED_STARTING_UP || reason == VIR_DOMAIN_PAUSED_MIGRATION));
}

char *io_disk_gone_domain(virDomainPtr domain, const char *fds)
{
    if (!has_opened_images(domain))
        return NULL;
    char *xml = virDomainGetXMLDesc(domain, 0), *text = xml ? io_disk_gone_text(xml, fds) : NULL;

    free(xml);
    return text;
}

static void look_at_vm(virDomainPtr domain, GPtrArray *facts)
{
    const char *name = virDomainGetName(domain);
    MigQemu qemu = {.fd = -1};
    gboolean runs = mig_qemu_open(&qemu, NULL, name, NULL);
    g_autofree char *fds = g_strdup_printf("/proc/%d/fd", (int)qemu.pid);
    g_autofree char *first = runs ? io_disk_gone_domain(domain, fds) : NULL;
    g_autofree char *text = first ? io_disk_gone_domain(domain, fds) : NULL; /* it may just have got another disk */

    if (text)
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_GONE, name, text, 1));
    mig_qemu_clear(&qemu);
}

void io_disk_gone_look(GPtrArray *facts)
{
    io_running_each(look_at_vm, facts);
}
