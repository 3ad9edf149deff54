/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cpu - the processor that a running VM was given, as a line of text that other hosts' libvirt can be asked about:
 * "x86_64 kvm Skylake-Client-IBRS Intel +ss +vmx -mpx". The features are those that libvirt lists beside the model.
 *
 * Only what libvirt itself would verify when the VM arrives counts, and not one that it starts with check='none'. QEMU's
 * emulation offers more with each release, so that an emulated one counts too. host-passthrough and maximum stand for
 * the host's own under KVM, as libvirt describes it (the host-model of its domain capabilities).
 */
#ifndef IO_CPU_H
#define IO_CPU_H

#include <glib.h>

#define IO_CPU_TEXT_MAX 4096u /* longer ones are not known */
#define IO_CPU_KEY_LEN 16u

typedef enum {
    IO_CPU_ANY,  /* nothing to be compared */
    IO_CPU_TEXT, /* @ret_text */
    IO_CPU_HOST, /* the host's own: io_cpu_read_host */
    IO_CPU_LIVE, /* a host-model, which only the XML without VIR_DOMAIN_XML_MIGRATABLE spells out */
} IoCpuKind;

/** io_cpu_read - @xml: a running domain's (VIR_DOMAIN_XML_MIGRATABLE). @ret_text: (transfer full), with IO_CPU_TEXT. */
IoCpuKind io_cpu_read(const char *xml, char **ret_text);

/**
 * io_cpu_read_given - the CPU that the guest got. A start with check='partial' leaves out what KVM does not offer.
 * @asked: of io_cpu_read. @live_xml: the same domain's XML without VIR_DOMAIN_XML_MIGRATABLE.
 *
 * Features that QEMU has added to the model by itself are not listed: the target's QEMU adds them too, also where
 * libvirt does not count them among the host's (topoext). Returns: (transfer full); @asked if @live_xml tells nothing.
 */
char *io_cpu_read_given(const char *asked, const char *live_xml);

/** io_cpu_read_host - @xml: domain capabilities for KVM. Returns: (transfer full); NULL when they describe none. */
char *io_cpu_read_host(const char *xml);

/** io_cpu_read_own - the same for any hypervisor: "x86_64 qemu EPYC AMD +x2apic". */
char *io_cpu_read_own(const char *xml);

/** io_cpu_read_cpu - the same of a <cpu> element alone. Returns: NULL: it is none. */
char *io_cpu_read_cpu(const char *arch, const char *virt, const char *xml);

/** io_cpu_key - a short name for @text. Returns: (transfer full) IO_CPU_KEY_LEN hex digits. */
char *io_cpu_key(const char *text);

/**
 * io_cpu_question - @text as virConnectCompareHypervisorCPU wants it.
 * @ret_arch, @ret_virt, @ret_xml: (transfer full), set on TRUE.
 * Returns: FALSE when @text is nothing that io_cpu_read makes.
 */
gboolean io_cpu_question(const char *text, char **ret_arch, char **ret_virt, char **ret_xml);

/**
 * io_cpu_unknown - what of @text does a libvirt not know, which is older than the one that made it?
 * @message: its error (VIR_ERR_INTERNAL_ERROR), in any language.
 * Returns: (transfer full) a feature or the model; NULL: the message names none of them.
 */
char *io_cpu_unknown(const char *text, const char *message);

/** io_cpu_without - Returns: (transfer full) @text without the feature @name; NULL: it has no such one. */
char *io_cpu_without(const char *text, const char *name);

#endif
