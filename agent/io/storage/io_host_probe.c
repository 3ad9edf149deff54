/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_host_probe.h"

#include "agent/core/model/ha_needs.h"
#include "agent/definition/io_device_pci.h"
#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/libvirt/io_libvirt_sample.h"
#include "agent/io/libvirt/io_secret.h"
#include "agent/io/libvirt/io_machine.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdlib.h>
#include <ifaddrs.h>
#include <libvirt/virterror.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define NUMBERS_MAX 65536u

/* Where distributions have their QEMU, each at a path of its own. */
static gboolean is_program(const char *path)
{
    return g_str_has_prefix(path, "/usr/bin/") || g_str_has_prefix(path, "/usr/libexec/") ||
           g_str_has_prefix(path, "/usr/local/bin/") || g_str_has_prefix(path, "/usr/lib/");
}

static char *probe_file(const char *root G_GNUC_UNUSED, const char *path)
{
    struct stat st;

    if (stat(path, &st) < 0 && is_program(path))
        return g_strdup_printf("%s: %s; install the package that provides it, or remove <emulator> from the definition "
                               "with 'hactl vm edit' so that each host uses its own QEMU",
            path, g_strerror(errno));
    if (stat(path, &st) < 0)
        return g_strdup_printf("%s: %s; copy the file to that host, or eject the medium", path, g_strerror(errno));
    return S_ISDIR(st.st_mode) ? g_strdup_printf("%s is a directory; replace it with the file", path) : NULL;
}

static char *probe_pci_ids(const char *root, const char *address, const char *ids)
{
    g_autofree char *why = io_device_pci_objection(root, address, ids);

    return why ? g_strdup_printf("%s; if it is the right device, run 'hactl vm set VM --accept-pci' on that host", why)
               : NULL;
}

/* @file: ADDRESS/config, or ADDRESS/IDS. */
static char *probe_pci(const char *root, const char *file)
{
    g_autofree char *path = g_strconcat(root, &HA_NEEDS_PCI[strlen(HA_NEEDS_FILE)], file, NULL);
    g_autofree char *address = g_path_get_dirname(file);

    if (!g_str_has_suffix(file, "/config"))
        return probe_pci_ids(root, address, file + strlen(address) + 1);
    if (access(path, F_OK) == 0)
        return NULL;
    return g_strdup_printf("there is no PCI device %s; install it at that address, or keep the VM on the other hosts "
                           "with a hard only_on in its group",
        address);
}

static char *probe_link(const char *root, const char *name)
{
    g_autofree char *path = g_strconcat(root, "/sys/class/net/", name, NULL);

    return access(path, F_OK) == 0 ? NULL : g_strdup_printf("there is no interface %s; create it", name);
}

static char *probe_program(const char *root G_GNUC_UNUSED, const char *name)
{
    g_autofree char *path = g_find_program_in_path(name);

    return path ? NULL : g_strdup_printf("%s is not installed; install the package", name);
}

static char *probe_address(const char *root G_GNUC_UNUSED, const char *text)
{
    struct ifaddrs *all = NULL;
    gboolean found = FALSE;
    guint8 wanted[sizeof(struct in6_addr)];
    int family = strchr(text, ':') ? AF_INET6 : AF_INET;

    if (inet_pton(family, text, wanted) != 1 || getifaddrs(&all) < 0)
        return NULL;
    for (const struct ifaddrs *at = all; at && !found; at = at->ifa_next) {
        if (at->ifa_addr == NULL || at->ifa_addr->sa_family != family)
            continue;
        found = family == AF_INET
                    ? memcmp(&((const struct sockaddr_in *)(const void *)at->ifa_addr)->sin_addr, wanted, 4) == 0
                    : memcmp(&((const struct sockaddr_in6 *)(const void *)at->ifa_addr)->sin6_addr, wanted, 16) == 0;
    }
    freeifaddrs(all);
    return found ? NULL
                 : g_strdup_printf(
                       "the VM listens on %s, which is another host's address; change its listen address to 0.0.0.0",
                       text);
}

/* ---- USB ---- */

static gboolean has_word(const char *dir, const char *file, const char *word)
{
    g_autofree char *path = g_build_filename(dir, file, NULL), *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) && g_ascii_strcasecmp(g_strstrip(text), word) == 0;
}

static char *probe_usb(const char *root, const char *ids)
{
    g_autofree char *path = g_strconcat(root, "/sys/bus/usb/devices", NULL);
    g_auto(GStrv) words = g_strsplit(ids, ":", 2);
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);

    for (const char *name; dir && g_strv_length(words) == 2 && (name = g_dir_read_name(dir));) {
        g_autofree char *device = g_build_filename(path, name, NULL);
        if (has_word(device, "idVendor", words[0]) && has_word(device, "idProduct", words[1]))
            return NULL;
    }
    return g_strdup_printf("no USB device %s is plugged in; plug one in", ids);
}

/* ---- huge pages ---- */

static guint64 default_page_kib(const char *root)
{
    g_autofree char *path = g_strconcat(root, "/proc/meminfo", NULL), *text = NULL;
    const char *line = g_file_get_contents(path, &text, NULL, NULL) ? strstr(text, "Hugepagesize:") : NULL;

    return line ? g_ascii_strtoull(line + strlen("Hugepagesize:"), NULL, 10) : 0;
}

static guint64 page_kib(const char *root, const char *wish)
{
    guint64 size_kib = g_ascii_strtoull(wish, NULL, 10);

    return size_kib ? size_kib : default_page_kib(root);
}

/* @file: "nr_hugepages" or "free_hugepages". */
static guint64 pages_kib(const char *root, guint64 size_kib, const char *file)
{
    g_autofree char *path =
        g_strdup_printf("%s/sys/kernel/mm/hugepages/hugepages-%" G_GUINT64_FORMAT "kB/%s", root, size_kib, file);
    g_autofree char *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) ? g_ascii_strtoull(text, NULL, 10) * size_kib : 0;
}

void io_host_probe_size(const char *root, const char *key, guint64 *ret_total_bytes, guint64 *ret_free_bytes)
{
    gboolean sized = g_str_has_prefix(key, HA_NEEDS_HUGE_PAGES);
    guint64 size_kib = sized ? page_kib(root, key + strlen(HA_NEEDS_HUGE_PAGES)) : 0;

    *ret_total_bytes = sized ? pages_kib(root, size_kib, "nr_hugepages") * 1024 : 0;
    *ret_free_bytes = sized ? pages_kib(root, size_kib, "free_hugepages") * 1024 : 0;
}

static char *probe_pages(const char *root, const char *wish)
{
    const char *colon = strchr(wish, ':');
    guint64 size_kib = page_kib(root, wish);
    guint64 wanted_mib = colon ? g_ascii_strtoull(colon + 1, NULL, 10) : 0;
    guint64 have_mib = pages_kib(root, size_kib, "nr_hugepages") / 1024;

    if (have_mib >= wanted_mib)
        return NULL;
    return g_strdup_printf("%" G_GUINT64_FORMAT " MiB are reserved as huge pages of %" G_GUINT64_FORMAT
                           " KiB, but %" G_GUINT64_FORMAT " MiB are needed; raise vm.nr_hugepages",
        have_mib, size_kib, wanted_mib);
}

/* ---- processors ---- */

/* "0-3,8,^2". @ret_max: nullable; the highest. Returns: are all of @set in @have? */
static gboolean is_within(const char *set, const char *have)
{
    g_auto(GStrv) wanted = g_strsplit(set, ",", -1), there = g_strsplit(have, ",", -1);
    g_autoptr(GHashTable) numbers = g_hash_table_new(NULL, NULL), excluded = g_hash_table_new(NULL, NULL);

    for (guint i = 0; there[i]; i++) {
        guint from = (guint)atoi(there[i]), to = strchr(there[i], '-') ? (guint)atoi(strchr(there[i], '-') + 1) : from;
        for (guint n = from; n <= to && n < NUMBERS_MAX; n++)
            g_hash_table_add(numbers, GUINT_TO_POINTER(n));
    }
    for (guint i = 0; wanted[i]; i++)
        if (*g_strstrip(wanted[i]) == '^')
            g_hash_table_add(excluded, GUINT_TO_POINTER((guint)atoi(wanted[i] + 1)));
    for (guint i = 0; wanted[i]; i++) {
        guint from = (guint)atoi(wanted[i]),
              to = strchr(wanted[i], '-') ? (guint)atoi(strchr(wanted[i], '-') + 1) : from;
        for (guint n = from; g_ascii_isdigit(*wanted[i]) && n <= to && n < NUMBERS_MAX; n++)
            if (!g_hash_table_contains(excluded, GUINT_TO_POINTER(n)) &&
                !g_hash_table_contains(numbers, GUINT_TO_POINTER(n)))
                return FALSE;
    }
    return TRUE;
}

static char *probe_numbers(const char *root, const char *set, const char *file, const char *what)
{
    g_autofree char *path = g_strconcat(root, file, NULL), *have = NULL;

    if (!g_file_get_contents(path, &have, NULL, NULL) || is_within(set, g_strstrip(have)))
        return NULL;
    return g_strdup_printf(
        "the VM is pinned to %s %s, but this host has %s; change or remove the pinning with 'hactl vm edit'", what, set,
        have);
}

static char *probe_processors(const char *root, const char *set)
{
    return probe_numbers(root, set, "/sys/devices/system/cpu/online", "CPUs");
}

static char *probe_numa(const char *root, const char *set)
{
    return probe_numbers(root, set, "/sys/devices/system/node/online", "NUMA nodes");
}

/* ---- libvirt's networks ---- */

static char *probe_network(const char *root G_GNUC_UNUSED, const char *name)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(IO_LIBVIRT_URI, &reason);

    if (conn == NULL)
        return NULL; /* that libvirt is away is said elsewhere */
    virNetworkPtr network = virNetworkLookupByName(conn, name);
    char *missing = NULL;
    if (network == NULL)
        missing = g_strdup_printf("libvirt has no network %s; define it with 'virsh net-define'", name);
    else if (virNetworkIsActive(network) == 0)
        missing =
            g_strdup_printf("libvirt's network %s is not active; run 'virsh net-start %s' and 'virsh net-autostart %s'",
                name, name, name);
    if (network)
        virNetworkFree(network);
    virConnectClose(conn);
    return missing;
}

/* ---- libvirt's secrets ---- */

/* Of a private one libvirt says nothing more, and logs an error for the question. */
static gboolean has_value(virSecretPtr secret)
{
    size_t len = 0;

    if (io_secret_is_stored(secret))
        return TRUE;
    unsigned char *value = virSecretGetValue(secret, &len, 0);

    if (value == NULL)
        return virGetLastErrorCode() != VIR_ERR_NO_SECRET;
    explicit_bzero(value, len);
    free(value);
    return TRUE;
}

static char *probe_secret(const char *root G_GNUC_UNUSED, const char *name)
{
    g_autofree char *reason = NULL;
    virConnectPtr conn = io_libvirt_open(IO_LIBVIRT_URI, &reason);
    char *missing = NULL;

    if (conn == NULL)
        return NULL;
    virSecretPtr secret = io_secret_find(conn, name);
    if (secret == NULL && virGetLastErrorCode() == VIR_ERR_NO_SECRET)
        missing = g_strdup_printf("libvirt has no secret %s; define it with the same UUID, using 'virsh secret-define' "
                                  "and 'virsh secret-set-value'",
            name);
    else if (secret && !has_value(secret))
        missing = g_strdup_printf("libvirt's secret %s has no value; set it with 'virsh secret-set-value'", name);
    if (secret)
        virSecretFree(secret);
    virConnectClose(conn);
    return missing;
}

static char *probe_machine(const char *root G_GNUC_UNUSED, const char *wish)
{
    IoLibvirtOptions options;

    io_libvirt_options_init(&options);
    return io_machine_lack(options.uri, wish);
}

gboolean io_host_probe_asks_libvirt(const char *key)
{
    return g_str_has_prefix(key, HA_NEEDS_NETWORK) || g_str_has_prefix(key, HA_NEEDS_MACHINE) ||
           g_str_has_prefix(key, HA_NEEDS_SECRET);
}

char *io_host_probe(const char *root, const char *key)
{
    static const struct {
        const char *prefix;
        char *(*probe)(const char *root, const char *value);
    } table[] = {{HA_NEEDS_PCI, probe_pci}, /* before the files, whose prefix it shares */
        {HA_NEEDS_FILE, probe_file}, {HA_NEEDS_LINK, probe_link}, {HA_NEEDS_NETWORK, probe_network},
        {HA_NEEDS_ADDRESS, probe_address}, {HA_NEEDS_USB, probe_usb}, {HA_NEEDS_HUGE_PAGES, probe_pages},
        {HA_NEEDS_PROGRAM, probe_program}, {HA_NEEDS_MACHINE, probe_machine}, {HA_NEEDS_PROCESSORS, probe_processors},
        {HA_NEEDS_NUMA, probe_numa}, {HA_NEEDS_SECRET, probe_secret}};

    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        if (g_str_has_prefix(key, table[i].prefix))
            return table[i].probe(root, key + strlen(table[i].prefix));
    }
    return NULL;
}
