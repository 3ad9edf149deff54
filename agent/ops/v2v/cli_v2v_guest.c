/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_guest.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_error.h"

#include <string.h>

#define OVF_1 "http://schemas.dmtf.org/ovf/envelope/1"
#define MAC_DIGITS 12U
#define VMX_NICS_MAX 64U

/* rasd:ResourceType */
#define OVF_MEMORY "4"
#define OVF_NIC "10"
#define OVF_DISK "17"

static void disk_free(gpointer data)
{
    CliV2vDisk *disk = data;
    g_free(disk->file);
    g_free(disk);
}

static void nic_free(gpointer data)
{
    CliV2vNic *nic = data;
    g_free(nic->network);
    g_free(nic->mac);
    g_free(nic);
}

CliV2vGuest *cli_v2v_guest_new(void)
{
    CliV2vGuest *guest = g_new0(CliV2vGuest, 1);
    guest->disks = g_ptr_array_new_with_free_func(disk_free);
    guest->nics = g_ptr_array_new_with_free_func(nic_free);
    return guest;
}

void cli_v2v_guest_free(CliV2vGuest *guest)
{
    g_free(guest->name);
    g_ptr_array_unref(guest->disks);
    g_ptr_array_unref(guest->nics);
    g_free(guest);
}

CliV2vDisk *cli_v2v_guest_add_disk(CliV2vGuest *guest, const char *file)
{
    CliV2vDisk *disk = g_new0(CliV2vDisk, 1);
    disk->file = g_strdup(file);
    g_ptr_array_add(guest->disks, disk);
    return disk;
}

static char *plain_mac(const char *text)
{
    g_autoptr(GString) mac = g_string_new(NULL);
    guint digits = 0;
    for (; text && *text; text++) {
        if (*text == ':' || *text == '-')
            continue;
        if (!g_ascii_isxdigit(*text))
            return NULL;
        if (digits > 0 && digits % 2 == 0)
            g_string_append_c(mac, ':');
        g_string_append_c(mac, g_ascii_tolower(*text));
        digits++;
    }
    return digits == MAC_DIGITS ? g_strdup(mac->str) : NULL;
}

void cli_v2v_guest_add_nic(CliV2vGuest *guest, const char *network, const char *mac)
{
    CliV2vNic *nic = g_new0(CliV2vNic, 1);
    nic->network = g_strdup(network);
    nic->mac = plain_mac(mac);
    g_ptr_array_add(guest->nics, nic);
}

static guint64 number(const char *text)
{
    return text ? g_ascii_strtoull(text, NULL, 10) : 0;
}

/* ---- OVF ---- */

static char *child_text(const xmlNode *node, const char *tag)
{
    g_autofree char *text = io_xml_copy_content(io_xml_child(node, tag));
    return text && *text ? g_steal_pointer(&text) : NULL;
}

/* The unit is "byte" or "byte * 2^30". */
static guint64 capacity_bytes(const xmlNode *disk)
{
    const char *unit = io_xml_attr(disk, "capacityAllocationUnits"), *power = unit ? strstr(unit, "2^") : NULL;
    guint64 shift = power ? number(power + strlen("2^")) : 0, bytes = 0;
    return shift < 64 && g_uint64_checked_mul(&bytes, number(io_xml_attr(disk, "capacity")), 1ULL << shift) ? bytes : 0;
}

static gboolean read_ovf_disk(CliV2vGuest *guest, const xmlNode *envelope, const xmlNode *item, GError **error)
{
    g_autofree char *resource = child_text(item, "HostResource");
    const char *slash = resource ? strrchr(resource, '/') : NULL;
    const xmlNode *node =
        slash ? io_xml_find(io_xml_child(envelope, "DiskSection"), "Disk", "diskId", slash + 1) : NULL;
    const char *id = io_xml_attr(node, "fileRef");
    const xmlNode *file = id ? io_xml_find(io_xml_child(envelope, "References"), "File", "id", id) : NULL;
    if (!io_xml_attr(file, "href")) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the OVF descriptor names no file for disk %u, and virt-v2v cannot convert such a disk; deploy the VM on "
            "its "
            "original hypervisor and export it from there",
            guest->disks->len + 1);
        return FALSE;
    }
    CliV2vDisk *disk = cli_v2v_guest_add_disk(guest, io_xml_attr(file, "href"));
    guint64 populated = number(io_xml_attr(node, "populatedSize"));
    disk->gzipped = io_xml_attr_is(file, "compression", "gzip");
    disk->file_bytes = number(io_xml_attr(file, "size"));
    disk->size_bytes = capacity_bytes(node);
    disk->data_bytes = populated ? populated : disk->size_bytes;
    return TRUE;
}

static void read_ovf_nic(CliV2vGuest *guest, const xmlNode *item)
{
    g_autofree char *network = child_text(item, "Connection"), *mac = child_text(item, "Address");
    g_autofree char *unconnected = g_strdup_printf("eth%u", guest->nics->len);
    cli_v2v_guest_add_nic(guest, network ? network : unconnected, mac);
}

static const xmlNode *ovf_system(const xmlNode *envelope, GError **error)
{
    const xmlNode *system = io_xml_child(envelope, "VirtualSystem");
    const char *why = NULL;
    if (!io_xml_is(envelope, "Envelope"))
        why = "the OVF descriptor has no <Envelope>; export the VM again";
    else if (!envelope->ns || g_strcmp0((const char *)envelope->ns->href, OVF_1) != 0)
        why = "virt-v2v reads only version 1 of OVF; export the VM as OVF 1.0, or import its disk image";
    else if (!system || io_xml_next(system, "VirtualSystem"))
        why = "the OVF descriptor does not describe a single VM; export each VM of a vApp separately";
    if (why)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    return why ? NULL : system;
}

CliV2vGuest *cli_v2v_guest_of_ovf(GBytes *text, GError **error)
{
    gsize len = 0;
    const char *data = g_bytes_get_data(text, &len);
    IoXmlFault fault = {0};
    g_autoptr(xmlDoc) doc = io_xml_parse(len ? data : "", (gssize)len, &fault);
    g_autofree char *why = fault.text;
    if (!doc || doc->intSubset) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the OVF descriptor is damaged (line %d: %s); export the VM again", MAX(fault.line, 1),
            doc ? "document type declaration" : why);
        return NULL;
    }
    const xmlNode *envelope = io_xml_root(doc), *system = ovf_system(envelope, error);
    if (!system)
        return NULL;
    g_autoptr(CliV2vGuest) guest = cli_v2v_guest_new();
    guest->name = child_text(system, "Name");
    for (const xmlNode *item = io_xml_path(system, "VirtualHardwareSection", "Item", NULL); item;
         item = io_xml_next(item, "Item")) {
        g_autofree char *type = child_text(item, "ResourceType"), *quantity = child_text(item, "VirtualQuantity");
        if (g_strcmp0(type, OVF_MEMORY) == 0 && !guest->mem_mib)
            guest->mem_mib = number(quantity);
        else if (g_strcmp0(type, OVF_NIC) == 0)
            read_ovf_nic(guest, item);
        else if (g_strcmp0(type, OVF_DISK) == 0 && !read_ovf_disk(guest, envelope, item, error))
            return NULL;
    }
    return g_steal_pointer(&guest);
}

/* ---- VMX ---- */

/* "|22" is a quotation mark. */
static char *vmx_unquote(const char *value)
{
    GString *text = g_string_new(NULL);
    for (value += *value == '"'; *value && *value != '"'; value++) {
        gboolean escape = *value == '|' && g_ascii_isxdigit(value[1]) && g_ascii_isxdigit(value[2]);
        g_string_append_c(
            text, escape ? (char)(g_ascii_xdigit_value(value[1]) * 16 + g_ascii_xdigit_value(value[2])) : *value);
        value += escape ? 2 : 0;
    }
    return g_string_free(text, FALSE);
}

/* Returns: (transfer full) the values by their keys in lower case. @keys: gets them in the file's order, borrowed. */
static GHashTable *vmx_parse(GBytes *bytes, GPtrArray *keys)
{
    GHashTable *values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autofree char *text = g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes));
    g_auto(GStrv) lines = g_strsplit(!text ? "" : text + (g_str_has_prefix(text, "\xef\xbb\xbf") ? 3 : 0), "\n", -1);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) pair = g_strsplit(*line, "=", 2);
        if (g_strv_length(pair) != 2)
            continue;
        char *key = g_ascii_strdown(g_strstrip(pair[0]), -1);
        if (!g_hash_table_contains(values, key))
            g_ptr_array_add(keys, key);
        g_hash_table_insert(values, key, vmx_unquote(g_strstrip(pair[1])));
    }
    return values;
}

static const char *vmx_value(GHashTable *values, const char *device, const char *property)
{
    g_autofree char *key = g_strconcat(device, ".", property, NULL);
    const char *value = g_hash_table_lookup(values, key);
    return value && *value ? value : NULL;
}

static gboolean vmx_is_absent(GHashTable *values, const char *device)
{
    const char *present = vmx_value(values, device, "present");
    return present && g_ascii_strcasecmp(present, "false") == 0;
}

/* VMware Workstation on Windows writes the local code page. */
static char *vmx_text(GHashTable *values, const char *text)
{
    const char *encoding = g_hash_table_lookup(values, ".encoding");
    char *converted =
        encoding && !g_utf8_validate(text, -1, NULL) ? g_convert(text, -1, "UTF-8", encoding, NULL, NULL, NULL) : NULL;
    return converted ? converted : g_utf8_make_valid(text, -1);
}

static void read_vmx_disks(CliV2vGuest *guest, GHashTable *values, const GPtrArray *keys)
{
    for (guint i = 0; i < keys->len; i++) {
        const char *key = keys->pdata[i], *file = g_hash_table_lookup(values, key);
        g_autofree char *device = g_strndup(key, strcspn(key, "."));
        if (g_regex_match_simple("^(scsi|sata|ide|nvme)[0-9]+:[0-9]+\\.filename$", key, G_REGEX_RAW, 0) &&
            g_regex_match_simple("\\.vmdk$", file, G_REGEX_RAW | G_REGEX_CASELESS, 0) && !vmx_is_absent(values, device))
            cli_v2v_guest_add_disk(guest, file);
    }
}

static gboolean vmx_mentions(const GPtrArray *keys, const char *device)
{
    g_autofree char *prefix = g_strconcat(device, ".", NULL);
    for (guint i = 0; i < keys->len; i++)
        if (g_str_has_prefix(keys->pdata[i], prefix))
            return TRUE;
    return FALSE;
}

/* virt-v2v knows only generatedAddress, and would lose a MAC address that was set by hand. */
static void read_vmx_nics(CliV2vGuest *guest, GHashTable *values, const GPtrArray *keys)
{
    for (guint port = 0; port < VMX_NICS_MAX; port++) {
        g_autofree char *device = g_strdup_printf("ethernet%u", port);
        if (!vmx_mentions(keys, device) || vmx_is_absent(values, device))
            continue;
        const char *name = vmx_value(values, device, "networkname"), *type = vmx_value(values, device, "addresstype");
        const char *fixed = vmx_value(values, device, "address");
        const char *generated = vmx_value(values, device, "generatedaddress");
        gboolean is_static = type && g_ascii_strcasecmp(type, "static") == 0;
        g_autofree char *network = vmx_text(values, name ? name : device);
        cli_v2v_guest_add_nic(guest, network, is_static || !generated ? fixed : generated);
    }
}

CliV2vGuest *cli_v2v_guest_of_vmx(GBytes *text, GError **error)
{
    g_autoptr(GPtrArray) keys = g_ptr_array_new();
    g_autoptr(GHashTable) values = vmx_parse(text, keys);
    if (!g_hash_table_contains(values, "virtualhw.version")) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "the file is not a VMware configuration, because it has no virtualHW.version; copy the VM's .vmx file "
            "again");
        return NULL;
    }
    CliV2vGuest *guest = cli_v2v_guest_new();
    const char *name = g_hash_table_lookup(values, "displayname");
    guest->name = name && *name ? vmx_text(values, name) : NULL;
    guest->mem_mib = number(g_hash_table_lookup(values, "memsize"));
    read_vmx_disks(guest, values, keys);
    read_vmx_nics(guest, values, keys);
    return guest;
}

/* ---- networks ---- */

static const char *network_of(const CliV2vGuest *guest, guint i)
{
    return ((const CliV2vNic *)guest->nics->pdata[i])->network;
}

/* A source's name may contain "=" too. Returns: borrowed, the longest network that @option maps; NULL for none. */
static const char *source_of(const CliV2vGuest *guest, const char *option)
{
    const char *found = NULL;
    for (guint i = 0; i < guest->nics->len; i++) {
        const char *network = network_of(guest, i);
        if (g_str_has_prefix(option, network) && option[strlen(network)] == '=' &&
            (!found || strlen(network) > strlen(found)))
            found = network;
    }
    return found;
}

/* Returns: (transfer full) "--network 'A=BRIDGE' --network 'B=BRIDGE'" for those that are not in @targets. */
static char *missing_options(const CliV2vGuest *guest, GHashTable *targets, guint *ret_count)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < guest->nics->len; i++) {
        const char *network = network_of(guest, i);
        if ((targets && g_hash_table_contains(targets, network)) ||
            g_ptr_array_find_with_equal_func(names, network, g_str_equal, NULL))
            continue;
        g_autofree char *option = g_strconcat(network, "=BRIDGE", NULL), *quoted = g_shell_quote(option);
        g_string_append_printf(text, "%s--network %s", names->len ? " " : "", quoted);
        g_ptr_array_add(names, (gpointer)network);
    }
    if (ret_count)
        *ret_count = names->len;
    return g_string_free(text, FALSE);
}

static gboolean is_bare_target(const char *option)
{
    return !strchr(option, '=') || g_str_has_prefix(option, "bridge=") || g_str_has_prefix(option, "network=");
}

static char **refuse_option(const CliV2vGuest *guest, const char *option, const char *why, GError **error)
{
    g_autofree char *all = missing_options(guest, NULL, NULL);
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "--network \"%s\" %s; %s%s", option, why,
        *all ? "use " : "omit it, because the VM has no network card", all);
    return NULL;
}

char **cli_v2v_guest_map(const CliV2vGuest *guest, char *const *options, GError **error)
{
    g_autoptr(GHashTable) targets = g_hash_table_new(g_str_hash, g_str_equal);
    const char *bare = NULL;
    for (char *const *option = options; option && *option; option++) {
        const char *source = source_of(guest, *option);
        if (!source && !bare && is_bare_target(*option))
            bare = *option;
        else if (!source)
            return refuse_option(guest, *option, "names none of the VM's networks", error);
        else if (!g_hash_table_insert(targets, (gpointer)source, *option + strlen(source) + 1))
            return refuse_option(guest, *option, "maps a network for the second time", error);
    }
    guint n_missing = 0;
    g_autofree char *missing = missing_options(guest, targets, &n_missing);
    if (bare && n_missing != 1)
        return refuse_option(guest, bare, "does not say which of the VM's networks it is for", error);
    if (!bare && n_missing > 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s not mapped to a bridge or libvirt network; add %s",
            n_missing == 1 ? "a network of the VM is" : "some networks of the VM are", missing);
        return NULL;
    }
    char **result = g_new0(char *, guest->nics->len + 1);
    for (guint i = 0; i < guest->nics->len; i++) {
        const char *target = g_hash_table_lookup(targets, network_of(guest, i));
        result[i] = g_strdup(target ? target : bare);
    }
    return result;
}
