/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl-hook NAME OPERATION SUB-OPERATION EXTRA: called by libvirt, the domain's XML on standard input. A refusal is an
 * exit code and a text on standard error, which libvirt shows to whoever started the domain. Nothing goes to standard
 * output: libvirt would take it for another XML. It asks nobody, so that nothing that hangs can hold up a start.
 */
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/definition/io_definition_pci.h"
#include "agent/mount/io_mount_cache.h"
#include "agent/hook/hk_rule.h"
#include "agent/state/hk_ticket.h"
#include "agent/base/io_age.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define LIMIT_S 1u /* a disk that hangs must not hold up a start for longer */

static const char *path_of(const char *variable, const char *usual)
{
    const char *path = g_getenv(variable);

    return path && *path ? path : usual;
}

/* @keep: the start itself comes after this, and takes it. */
static gboolean take_ticket(const char *vm, gboolean keep)
{
    g_autofree char *path = ha_vm_name_check(vm) ? st_file_of(path_of("HACTL_START_DIR", ST_TICKETS), vm) : NULL;
    gint64 age_s;

    if (path == NULL || !io_age_s(path, &age_s))
        return FALSE;
    if (!keep)
        (void)g_unlink(path);
    return age_s <= HK_TICKET_S;
}

static char *read_input(void)
{
    GString *text = g_string_new(NULL);
    char buffer[4096];
    gssize n;

    while ((n = read(STDIN_FILENO, buffer, sizeof buffer)) > 0)
        g_string_append_len(text, buffer, n);
    return g_string_free(text, FALSE);
}

/* Its socket takes calls even while it hangs. Whatever else goes wrong here holds up no start. */
static gboolean hactld_runs(void)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    g_strlcpy(address.sun_path, path_of("HACTL_SOCKET", ST_SOCKET), sizeof address.sun_path);
    gboolean away = fd >= 0 && connect(fd, (struct sockaddr *)&address, sizeof address) < 0 &&
                    (errno == ENOENT || errno == ECONNREFUSED);
    if (fd >= 0)
        close(fd);
    return !away;
}

static char *judge(const char *name, const char *xml, gboolean restore)
{
    g_autofree char *boot = hk_places_boot();
    g_autoptr(HkPlaces) places = hk_places_read(path_of("HACTL_PLACES", ST_PLACES));

    if (!places)
        return NULL;
    g_autoptr(HkDomain) domain = hk_domain_read(name, xml);
    return restore ? hk_rule_restore(places, domain) : hk_rule_refusal(places, hactld_runs(), boot, domain);
}

/* libvirt itself sees to it that a migrating VM runs once. The mount (ha_ground_gluster.c) and the PCI devices are
 * checked here too, because Pacemaker and virsh also migrate VMs while hactld is down. */
static int admit(const char *name, const char *xml)
{
    g_autoptr(HkPlaces) places = hk_places_read(path_of("HACTL_PLACES", ST_PLACES));
    g_autoptr(HkDomain) domain = hk_domain_read(name, xml);
    g_autofree char *other = io_definition_pci_refusal(xml, path_of("HACTL_SYS_ROOT", ""));

    if (other) {
        fprintf(stderr, "hactl: on the target %s; a device that was accepted later counts from the VM's next start\n",
            other);
        return 1;
    }
    for (guint i = 0; places && i < domain->growing->len; i++) {
        g_autofree char *point = io_mount_cache_find("/proc", domain->growing->pdata[i]);
        if (point == NULL)
            continue;
        fprintf(stderr, "hactl: " HA_GLUSTER_REFUSAL "\n", point, places->self);
        return 1;
    }
    return 0;
}

static void on_alarm(int signal_number)
{
    (void)signal_number;
    _exit(0);
}

int main(int argc, char **argv)
{
    signal(SIGALRM, on_alarm);
    alarm(LIMIT_S);
    g_autofree char *xml = read_input(); /* always: libvirt waits until it has written it */
    if (argc < 4 || strcmp(argv[3], "begin") != 0)
        return 0;
    if (strcmp(argv[2], "migrate") == 0) {
        if (ha_vm_name_check(argv[1])) /* first, in case the alarm ends the check */
            hk_ticket_give(path_of("HACTL_START_DIR", ST_TICKETS), argv[1]);
        int refused = admit(argv[1], xml);
        take_ticket(argv[1], !refused);
        return refused;
    }
    gboolean restore = strcmp(argv[2], "restore") == 0;
    if ((!restore && strcmp(argv[2], "prepare") != 0) || take_ticket(argv[1], restore))
        return 0;
    g_autofree char *refusal = judge(argv[1], xml, restore);
    if (refusal == NULL)
        return 0;
    (void)g_mkdir_with_parents(path_of("HACTL_START_DIR", ST_TICKETS), 0700); /* where the text sends the admin */
    fprintf(stderr, "%s\n", refusal);
    return 1;
}
