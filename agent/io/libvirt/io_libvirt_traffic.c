/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/libvirt/io_libvirt_traffic.h"

#define PARAMS_MAX 16
#define REQUESTS_MIN 3U /* for a mean latency */

static guint64 sum_of(const virTypedParameter *params, int n, const char *prefix, const char *suffix)
{
    guint64 sum = 0;
    for (int i = 0; i < n; i++) {
        gboolean wide = params[i].type == VIR_TYPED_PARAM_ULLONG || params[i].type == VIR_TYPED_PARAM_LLONG;
        if (wide && g_str_has_prefix(params[i].field, prefix) && g_str_has_suffix(params[i].field, suffix))
            sum += (guint64)MAX(params[i].value.l, 0);
    }
    return sum;
}

/* Disks are not taken from the bulk statistics: for those QEMU also looks at the size of each image, which blocks its
 * main loop on storage that hangs. */
IoLibvirtCounters io_libvirt_traffic_read(const virDomainStatsRecord *record)
{
    virTypedParameter disk[PARAMS_MAX] = {0};
    virDomainControlInfo control;
    int state = VIR_DOMAIN_NOSTATE, n = PARAMS_MAX;
    if (virDomainGetState(record->dom, &state, NULL, 0) < 0 || state != VIR_DOMAIN_RUNNING ||
        virDomainGetControlInfo(record->dom, &control, 0) < 0 || control.state != VIR_DOMAIN_CONTROL_OK ||
        virDomainBlockStatsFlags(record->dom, "", disk, &n, 0) < 0)
        return (IoLibvirtCounters){0};
    IoLibvirtCounters counters = {
        .at_us = g_get_monotonic_time(),
        .disk_bytes = sum_of(disk, n, "", "_bytes"),
        .disk_requests = sum_of(disk, n, "", "_operations"),
        .disk_ns = sum_of(disk, n, "", "_total_times"),
        .in_bytes = sum_of(record->params, record->nparams, "net.", ".rx.bytes"),
        .out_bytes = sum_of(record->params, record->nparams, "net.", ".tx.bytes"),
    };
    virTypedParamsClear(disk, n);
    return counters;
}

/* A sum goes back when a device is detached. */
static guint64 rate(guint64 before, guint64 now, gint64 passed_us)
{
    return now < before ? 0 : MAX((now - before) * 1000 / (guint64)(passed_us / 1000), 1);
}

void io_libvirt_traffic_put(IoLibvirtTraffic *traffic, const IoLibvirtCounters *now)
{
    const IoLibvirtCounters last = traffic->last;
    gint64 passed_us = now->at_us - last.at_us;
    if (passed_us < G_USEC_PER_SEC)
        return;
    traffic->last = *now;
    if (!last.at_us)
        return;
    traffic->disk_bytes_per_s = rate(last.disk_bytes, now->disk_bytes, passed_us);
    traffic->in_bytes_per_s = rate(last.in_bytes, now->in_bytes, passed_us);
    traffic->out_bytes_per_s = rate(last.out_bytes, now->out_bytes, passed_us);
    guint64 latency_us = 0;
    if (now->disk_requests >= last.disk_requests + REQUESTS_MIN && now->disk_ns >= last.disk_ns)
        latency_us = (now->disk_ns - last.disk_ns) / (now->disk_requests - last.disk_requests) / 1000;
    traffic->latency_us[traffic->n_samples++ % IO_LIBVIRT_LATENCIES] = (guint32)MIN(latency_us, G_MAXUINT32);
}

void io_libvirt_traffic_fill(const IoLibvirtTraffic *traffic, HaReportVm *vm)
{
    vm->disk_bytes_per_s = traffic->disk_bytes_per_s;
    vm->net_in_bytes_per_s = traffic->in_bytes_per_s;
    vm->net_out_bytes_per_s = traffic->out_bytes_per_s;
    vm->disk_latency_us = G_MAXUINT32;
    for (guint i = 0; i < IO_LIBVIRT_LATENCIES; i++)
        vm->disk_latency_us = MIN(vm->disk_latency_us, traffic->latency_us[i]);
}
