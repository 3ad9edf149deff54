/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_host_private - what the two sides of a MigHost share: mig_host.c, the caller's, and mig_host_call.c, the
 * thread's. */
#pragma once

#include "agent/migrate/mig_host.h"

#include <libvirt/libvirt.h>

/** One call's arguments and results; belongs to the thread while it runs. */
typedef struct {
    char *vm;
    char *text; /* XML, a CPU, or a URI */
    char *arch, *machine, *virt_type;
    char *format, *layout;
    guint64 number;
    gboolean flag;
    MigOptions options;

    MigLook ret_look;
    MigSample ret_sample;
    MigVersions ret_versions;
    MigFigures ret_figures;
    MigRoom ret_room;
    MigDiskSize ret_size;
    char *ret_text;
    const char *ret_busy;
    GPtrArray *ret_domains; /* MigHostDomain* */
    GPtrArray *ret_names;   /* char* */
    gboolean ret_there;
} MigHostArgs;

typedef gboolean (*MigHostCall)(MigHost *host, MigHostArgs *args, GError **error);

struct MigHost {
    gint refs; /* the caller, and the thread */
    GMutex lock;
    GCond changed;
    char *uri;
    virConnectPtr conn; /* the thread's alone */
    gboolean (*is_moot)(gpointer); /* nullable; the caller's alone */
    gpointer moot_data;
    gint64 patient_us; /* MigPatience, the caller's alone; 0: none */
    const gint *stop;
    char *stop_path;
    gint waited_ms; /* for the call that made it stuck */

    /* under the lock */
    MigHostCall call; /* NULL: idle */
    MigHostArgs *args;
    GError *error;
    gboolean ok;
    gboolean stuck;
    gboolean closing;
    gboolean closed;
};

/* The calls. Each runs in the host's thread, since libvirt's last error is per thread. */
gboolean mig_host_call_open(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_look(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_xml(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_name_of(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_memory(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_uuid(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_sample(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_figures(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_create(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_shutdown(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_destroy(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_undefine(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_suspend(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_resume(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_guest_answers(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_addresses(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_busy(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_disk_error(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_abort_job(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_permit_downtime(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_set_speed(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_postcopy(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_versions(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_written(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_compare_cpu(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_migrate(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_domains(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_names(MigHost *host, MigHostArgs *args, GError **error);
/* mig_host_file.c */
gboolean mig_host_call_file_make(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_file_xml(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_query(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_file_find(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_file_drop(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_file_room(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_disk_size(MigHost *host, MigHostArgs *args, GError **error);
/* mig_host_checkpoint.c */
gboolean mig_host_call_checkpoint_define(MigHost *host, MigHostArgs *args, GError **error);
gboolean mig_host_call_checkpoint_delete(MigHost *host, MigHostArgs *args, GError **error);
