/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_domain - small changes to a domain's XML, which leave the rest of the text as its author wrote it. Pure.
 */
#ifndef CLI_DOMAIN_H
#define CLI_DOMAIN_H

#include <glib.h>
#include <libxml/tree.h>

/** cli_domain_text - a <domain> as text, with the quotes that libvirt uses. Returns: (transfer full). */
GBytes *cli_domain_text(xmlNode *root);

/**
 * cli_domain_resize - give a domain another size.
 * @xml: what io_definition_parse accepts.
 * @mem_mib: 0: as it is. @vcpus: 0: as it is.
 *
 * <currentMemory> becomes the same size as <memory>, and the count of <vcpu> holds from the start. What depends on the
 * size besides (NUMA cells, <maxMemory>, a <topology> of another product, <vcpus>) is refused: only its author knows
 * what it should become. Returns: (transfer full); NULL with CLI_EXIT_REFUSED.
 */
GBytes *cli_domain_resize(GBytes *xml, guint64 mem_mib, guint32 vcpus, GError **error);

/**
 * cli_domain_set_cpu - give a domain another processor. Its <topology>, <numa>, <cache> and <maxphysaddr> stay.
 * @cpu: a <cpu> element. @virt: the hypervisor that it is for, "kvm"; a domain of another is refused.
 * Returns: (transfer full); NULL with CLI_EXIT_REFUSED.
 */
GBytes *cli_domain_set_cpu(GBytes *xml, const char *cpu, const char *virt, GError **error);

/**
 * cli_domain_plain - a definition as libvirt writes it: the same quotes, one line break at its end.
 * Two that say the same in other quotes become equal. Returns: (transfer full); @xml itself when it is no XML.
 */
GBytes *cli_domain_plain(GBytes *xml);

#endif
