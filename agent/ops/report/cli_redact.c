/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/report/cli_redact.h"

#include "agent/base/io_xml.h"

#include <json-glib/json-glib.h>
#include <string.h>

#define PRIVATE_BYTES_MIN 12u
#define HACTL_NAMESPACES "urn:hactl:"
#define ONE_OF(word, ...) g_strv_contains((const char *const[]){__VA_ARGS__, NULL}, (const char *)(word))

typedef enum {
    KEEP,
    HIDE,    /* removed here */
    PRIVATE, /* might be a secret: also removed from all other text, if it is long enough to be distinctive */
    SECRET,  /* removed from all other text */
} Verdict;

/* @attribute: NULL for the text of @element. */
typedef Verdict (*Judge)(const xmlNode *element, const char *attribute);

static gboolean is_within(const xmlNode *node, const char *name)
{
    while (node && !io_xml_is(node, name))
        node = node->parent;
    return node != NULL;
}

static gboolean names_secret(const char *name)
{
    static const char *const parts[] = {
        "passw", "passphrase", "secret", "token", "community", "credential", "#digests"};
    g_autofree char *lower = g_ascii_strdown(name, -1);
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++)
        if (strstr(lower, parts[i]))
            return TRUE;
    return g_str_has_suffix(lower, "key");
}

/* ---- the CIB ---- */

/* Returns: (transfer full) FILE of the parameter NAME_script="cat FILE", as 'hactl fence add' writes it; else NULL. */
static char *password_file(const xmlNode *pair)
{
    const char *name = io_xml_attr(pair, "name"), *value = io_xml_attr(pair, "value");
    g_auto(GStrv) words = NULL;
    if (!name || !value || !g_str_has_suffix(name, "_script") || !g_shell_parse_argv(value, NULL, &words, NULL))
        return NULL;
    return g_strv_length(words) == 2 && g_str_equal(words[0], "cat") && *words[1] == '/' ? g_strdup(words[1]) : NULL;
}

static gboolean is_harmless_parameter(const char *name)
{
    return g_str_has_prefix(name, "pcmk_") || g_str_has_suffix(name, "timeout") ||
           ONE_OF(name, "ip", "ipaddr", "ipport", "port", "plug", "lanplus", "cipher", "privlvl", "method", "action",
               "delay", "power_wait", "retry_on", "ssl", "ssl_secure", "ssl_insecure", "systems_uri", "snmp_version",
               "device", "devices", "directory", "fstype", "cidr_netmask", "nic", "vgname", "config", "hypervisor",
               "migration_transport", "OCF_CHECK_LEVEL");
}

/* Sets whose names and values are defined by Pacemaker or hactl, and not by an arbitrary agent. */
static gboolean is_known_set(const xmlNode *set)
{
    return !io_xml_is(set, "instance_attributes") || io_xml_is(set->parent, "node") ||
           io_xml_is(set->parent, "transient_attributes") || io_xml_attr_is(set->parent, "provider", "hactl");
}

static Verdict judge_pair(const xmlNode *pair)
{
    const char *name = io_xml_attr(pair, "name");
    g_autofree char *file = password_file(pair);
    if (!name)
        return PRIVATE;
    if (file)
        return KEEP;
    if (names_secret(name) && !g_str_has_prefix(name, "hactl-"))
        return SECRET;
    return is_known_set(pair->parent) || is_harmless_parameter(name) ? KEEP : PRIVATE;
}

static Verdict judge_cib(const xmlNode *element, const char *attribute)
{
    if (!attribute || ONE_OF(attribute, "description", "options")) /* the latter: of a bundle's container */
        return HIDE;
    if (ONE_OF(attribute, "op-digest", "op-restart-digest")) /* a hash that allows guessing a password offline */
        return io_xml_attr_is(element->parent, "provider", "hactl") ? KEEP : HIDE;
    if (!g_str_equal(attribute, "value"))
        return KEEP;
    if (io_xml_is(element, "nvpair"))
        return judge_pair(element);
    return io_xml_is(element, "recipient") ? SECRET : KEEP;
}

/* ---- a definition ---- */

static gboolean is_hactls(const xmlNode *element)
{
    return element->ns && element->ns->href && g_str_has_prefix((const char *)element->ns->href, HACTL_NAMESPACES);
}

static Verdict judge_domain_text(const xmlNode *element)
{
    if (ONE_OF(element->name, "cmdline", "initarg", "initenv", "cookie"))
        return PRIVATE;
    if (is_within(element, "sysinfo")) /* cloud-init reads OEM strings, fw_cfg entries and the serial number */
        return is_within(element, "oemStrings") || io_xml_attr_is(element->parent, "type", "fwcfg") ? PRIVATE : HIDE;
    gboolean harmless = g_str_has_prefix((const char *)element->name, "on_") ||
                        g_str_has_suffix((const char *)element->name, "_sec") ||
                        ONE_OF(element->name, "name", "uuid", "genid", "memory", "currentMemory", "maxMemory", "vcpu",
                            "iothreads", "type", "loader", "nvram", "kernel", "initrd", "emulator", "model", "vendor",
                            "product", "wwn", "partition", "shares", "period", "quota", "hard_limit", "soft_limit",
                            "weight", "size", "node", "backend", "label", "imagelabel", "lockspace");
    return harmless ? KEEP : HIDE;
}

static Verdict judge_domain(const xmlNode *element, const char *attribute)
{
    if (attribute && names_secret(attribute) && !g_str_equal(attribute, "passwdValidTo"))
        return SECRET;
    if (is_hactls(element)) /* the text in a snapshot's record is the VM's UEFI variables and TPM content */
        return attribute ? KEEP : HIDE;
    if (element->ns || is_within(element, "metadata")) /* QEMU's command line, or another program's data */
        return HIDE;
    if (!attribute)
        return judge_domain_text(element);
    gboolean web = io_xml_attr(element, "protocol") && ONE_OF(io_xml_attr(element, "protocol"), "http", "https");
    return g_str_equal(attribute, "query") || (web && g_str_equal(attribute, "name")) ? PRIVATE : KEEP;
}

/* ---- both ---- */

static Judge judge_of(const xmlNode *root)
{
    if (io_xml_is(root, "cib"))
        return judge_cib;
    return io_xml_is(root, "domain") ? judge_domain : NULL;
}

/* Returns: the element after @node in document order; NULL at the end. */
static xmlNode *next_element(xmlNode *node)
{
    xmlNode *next = io_xml_child(node, NULL);
    for (; !next && node->type == XML_ELEMENT_NODE; node = node->parent)
        next = io_xml_next(node, NULL);
    return next;
}

static gboolean is_text(const xmlNode *node)
{
    return node->type == XML_TEXT_NODE || node->type == XML_CDATA_SECTION_NODE;
}

static void learn(CliSecrets *secrets, const xmlNode *holder, Verdict verdict)
{
    g_autofree char *value = verdict >= PRIVATE ? io_xml_copy_content(holder) : NULL;
    if (value)
        cli_secrets_add(secrets, value, verdict == SECRET ? CLI_SECRETS_BYTES_MIN : PRIVATE_BYTES_MIN);
}

void cli_redact_learn(CliSecrets *secrets, const char *xml, GPtrArray *files)
{
    g_autoptr(xmlDoc) doc = io_xml_parse_whole(xml);
    Judge judge = judge_of(io_xml_root(doc));
    for (xmlNode *element = judge ? io_xml_root(doc) : NULL; element; element = next_element(element)) {
        g_autofree char *file = io_xml_is(element, "nvpair") ? password_file(element) : NULL;
        if (file && !g_ptr_array_find_with_equal_func(files, file, g_str_equal, NULL))
            g_ptr_array_add(files, g_steal_pointer(&file));
        for (const xmlAttr *attribute = element->properties; attribute; attribute = attribute->next)
            learn(secrets, (const xmlNode *)attribute, judge(element, (const char *)attribute->name));
        for (const xmlNode *child = element->children; child; child = child->next)
            if (is_text(child))
                learn(secrets, child, judge(element, NULL));
    }
}

static char *redacted(const CliSecrets *secrets, const xmlNode *holder, Verdict verdict)
{
    g_autofree char *value = verdict == KEEP ? io_xml_copy_content(holder) : NULL;
    if (verdict != KEEP)
        return g_strdup(CLI_SECRETS_MARK);
    char *clean = cli_secrets_clean(secrets, value ? value : "");
    /* A password may also be a word in an id, and crm_simulate refuses ids with brackets. */
    return value && xmlValidateNCName((const xmlChar *)value, 0) == 0 ? g_strdelimit(clean, "[]", '_') : clean;
}

static void redact_element(const CliSecrets *secrets, xmlNode *element, Judge judge)
{
    /* All verdicts first, because one attribute's verdict can depend on another's value. */
    g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func(g_free);
    for (const xmlAttr *one = element->properties; one; one = one->next)
        g_ptr_array_add(values, redacted(secrets, (const xmlNode *)one, judge(element, (const char *)one->name)));
    guint i = 0;
    for (const xmlAttr *one = element->properties; one; one = one->next)
        xmlSetNsProp(element, one->ns, one->name, values->pdata[i++]);
    for (xmlNode *child = element->children, *next; child; child = next) {
        next = child->next;
        if (is_text(child) && !xmlIsBlankNode(child)) {
            g_autofree char *text = redacted(secrets, child, judge(element, NULL));
            xmlNodeSetContent(child, BAD_CAST text);
        } else if (!is_text(child) && child->type != XML_ELEMENT_NODE) { /* such as a comment */
            xmlUnlinkNode(child);
            xmlFreeNode(child);
        }
    }
}

char *cli_redact_xml(const CliSecrets *secrets, const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse_whole(xml);
    Judge judge = judge_of(io_xml_root(doc));
    if (!judge)
        return NULL;
    for (xmlNode *element = io_xml_root(doc); element; element = next_element(element))
        redact_element(secrets, element, judge);
    g_autofree char *text = io_xml_dump(io_xml_root(doc));
    return g_strconcat(text, "\n", NULL);
}

/* ---- JSON ---- */

static GList *children_of(JsonNode *node)
{
    if (JSON_NODE_HOLDS_OBJECT(node))
        return json_object_get_values(json_node_get_object(node));
    return JSON_NODE_HOLDS_ARRAY(node) ? json_array_get_elements(json_node_get_array(node)) : NULL;
}

char *cli_redact_json(const CliSecrets *secrets, const char *json)
{
    g_autoptr(JsonNode) root = json_from_string(json, NULL);
    for (GList *left = root ? g_list_prepend(NULL, root) : NULL; left;) {
        JsonNode *node = left->data;
        left = g_list_concat(children_of(node), g_list_delete_link(left, left));
        if (JSON_NODE_HOLDS_VALUE(node) && json_node_get_value_type(node) == G_TYPE_STRING) {
            g_autofree char *clean = cli_secrets_clean(secrets, json_node_get_string(node));
            json_node_set_string(node, clean);
        }
    }
    return root ? json_to_string(root, TRUE) : NULL;
}
