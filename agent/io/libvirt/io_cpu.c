/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_cpu.h"

#include "agent/base/io_xml.h"

#include <string.h>

#define KVM "kvm"
#define EMULATED "qemu"
#define NO_VENDOR "-"
#define KEY_CHARS G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "._-:"

/* One word of the text: a name that libvirt's processor map may hold. */
static gboolean is_word(const char *text)
{
    return text && *text && strspn(text, KEY_CHARS) == strlen(text);
}

/* ---- features ---- */

static gint by_name(gconstpointer a, gconstpointer b)
{
    return strcmp(*(const char *const *)a + 1, *(const char *const *)b + 1);
}

/* "+avx2" what it must have, "-mpx" what it was not given: those with which libvirt may not be strict are left out. */
static GPtrArray *features_of(const xmlNode *cpu)
{
    GPtrArray *features = g_ptr_array_new_with_free_func(g_free);
    for (xmlNode *node = io_xml_child(cpu, "feature"); node; node = io_xml_next(node, "feature")) {
        const char *name = io_xml_attr(node, "name");
        gboolean has = io_xml_attr_is(node, "policy", "require") || io_xml_attr_is(node, "policy", "force");
        if (is_word(name) && (has || io_xml_attr_is(node, "policy", "disable")))
            g_ptr_array_add(features, g_strconcat(has ? "+" : "-", name, NULL));
    }
    g_ptr_array_sort(features, by_name);
    return features;
}

static char *text_of(const char *arch, const char *virt, const xmlNode *cpu)
{
    g_autofree char *model = io_xml_copy_content(io_xml_child(cpu, "model")), *vendor = io_xml_copy_content(io_xml_child(cpu, "vendor"));
    if (!is_word(arch) || !is_word(model))
        return NULL;
    g_autoptr(GPtrArray) features = features_of(cpu);
    g_autoptr(GString) text = g_string_new(NULL);
    g_string_printf(text, "%s %s %s %s", arch, virt, model, is_word(vendor) ? vendor : NO_VENDOR);
    for (guint i = 0; i < features->len; i++)
        g_string_append_printf(text, " %s", (const char *)features->pdata[i]);
    return text->len <= IO_CPU_TEXT_MAX ? g_strdup(text->str) : NULL;
}

/* ---- reading ---- */

static gboolean is_checked(const xmlNode *cpu)
{
    return io_xml_attr_is(cpu, "check", "partial") || io_xml_attr_is(cpu, "check", "full");
}

IoCpuKind io_cpu_read(const char *xml, char **ret_text)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL, *cpu = io_xml_child(root, "cpu");
    gboolean kvm = io_xml_attr_is(root, "type", KVM);
    if (!cpu || !(kvm || io_xml_attr_is(root, "type", EMULATED)))
        return IO_CPU_ANY;
    if (io_xml_attr_is(cpu, "mode", "host-passthrough") || io_xml_attr_is(cpu, "mode", "maximum"))
        return kvm ? IO_CPU_HOST : IO_CPU_ANY; /* nobody compares an emulated one of these */
    if (io_xml_attr_is(cpu, "mode", "host-model"))
        return IO_CPU_LIVE;
    char *text =
        is_checked(cpu) ? text_of(io_xml_attr(io_xml_path(root, "os", "type", NULL), "arch"), kvm ? KVM : EMULATED, cpu) : NULL;
    if (!text)
        return IO_CPU_ANY;
    *ret_text = text;
    return IO_CPU_TEXT;
}

char *io_cpu_read_given(const char *asked, const char *live_xml)
{
    g_autofree char *live = NULL;
    if (io_cpu_read(live_xml, &live) != IO_CPU_TEXT)
        return g_strdup(asked);
    g_auto(GStrv) wanted = g_strsplit(asked, " ", -1), words = g_strsplit(live, " ", -1);
    if (g_strv_length(wanted) < 4 || strcmp(wanted[2], words[2]) != 0) /* another model: its features mean other things */
        return g_steal_pointer(&live);
    g_autoptr(GString) text = g_string_new(words[0]);
    for (char **word = words + 1; *word; word++)
        if (**word != '+' || g_strv_contains((const char *const *)wanted, *word))
            g_string_append_printf(text, " %s", *word);
    return g_strdup(text->str);
}

char *io_cpu_read_own(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    const xmlNode *mode = io_xml_find(io_xml_child(root, "cpu"), "mode", "name", "host-model");
    g_autofree char *domain = io_xml_copy_content(io_xml_child(root, "domain")), *arch = io_xml_copy_content(io_xml_child(root, "arch"));
    gboolean described = mode && io_xml_attr_is(mode, "supported", "yes") && is_word(domain);
    return described ? text_of(arch, domain, mode) : NULL;
}

char *io_cpu_read_host(const char *xml)
{
    g_autofree char *text = io_cpu_read_own(xml);
    g_auto(GStrv) words = text ? g_strsplit(text, " ", 3) : NULL;
    return words && g_strcmp0(words[1], KVM) == 0 ? g_steal_pointer(&text) : NULL;
}

char *io_cpu_read_cpu(const char *arch, const char *virt, const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    return root && strcmp((const char *)root->name, "cpu") == 0 ? text_of(arch, virt, root) : NULL;
}

char *io_cpu_key(const char *text)
{
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
    return g_strndup(digest, IO_CPU_KEY_LEN);
}

/* ---- asking ---- */

static gboolean put_feature(GString *xml, const char *feature)
{
    if ((*feature != '+' && *feature != '-') || !is_word(feature + 1))
        return FALSE;
    g_string_append_printf(
        xml, "<feature policy='%s' name='%s'/>", *feature == '+' ? "require" : "disable", feature + 1);
    return TRUE;
}

gboolean io_cpu_question(const char *text, char **ret_arch, char **ret_virt, char **ret_xml)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    if (g_strv_length(words) < 4 || !is_word(words[0]) || !is_word(words[1]) || !is_word(words[2]) ||
        !is_word(words[3]))
        return FALSE;
    g_autoptr(GString) xml = g_string_new("<cpu mode='custom' match='exact'>");
    g_string_append_printf(xml, "<model fallback='forbid'>%s</model>", words[2]);
    if (strcmp(words[3], NO_VENDOR) != 0)
        g_string_append_printf(xml, "<vendor>%s</vendor>", words[3]);
    for (guint i = 4; words[i]; i++)
        if (!put_feature(xml, words[i]))
            return FALSE;
    g_string_append(xml, "</cpu>");
    *ret_arch = g_strdup(words[0]);
    *ret_virt = g_strdup(words[1]);
    *ret_xml = g_strdup(xml->str);
    return TRUE;
}

/* ---- what an older libvirt does not know ---- */

static gboolean names(const char *message, const char *word)
{
    gsize len = strlen(word);
    for (const char *at = strstr(message, word); at; at = strstr(at + 1, word))
        if ((at == message || !strchr(KEY_CHARS, at[-1])) && (at[len] == '\0' || !strchr(KEY_CHARS, at[len])))
            return TRUE;
    return FALSE;
}

char *io_cpu_unknown(const char *text, const char *message)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    if (g_strv_length(words) < 4)
        return NULL;
    for (guint i = 4; words[i]; i++)
        if (*words[i] && names(message, words[i] + 1))
            return g_strdup(words[i] + 1);
    return names(message, words[2]) ? g_strdup(words[2]) : NULL;
}

char *io_cpu_without(const char *text, const char *name)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    g_autoptr(GString) left = g_string_new(NULL);
    guint gone = 0;
    for (guint i = 0; words[i]; i++) {
        if (i >= 4 && *words[i] && strcmp(words[i] + 1, name) == 0)
            gone++;
        else
            g_string_append_printf(left, "%s%s", i ? " " : "", words[i]);
    }
    return gone ? g_strdup(left->str) : NULL;
}
