/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_facts_certificates.h"

#include "agent/core/model/ha_certificates.h"
#include "agent/core/model/ha_fact.h"
#include "agent/local/io_conf.h"
#include "agent/migrate/mig_address.h"
#include "agent/setup/su_cert.h"
#include "agent/setup/su_libvirt.h"
#include "agent/setup/su_own.h"
#include "agent/setup/su_pki.h"
#include "agent/setup/su_service.h"
#include "agent/setup/su_trust.h"

#include <string.h>

static void add(GPtrArray *facts, const char *subject, const char *text, gint64 value)
{
    g_ptr_array_add(facts, ha_fact_new(HA_CERTIFICATES, subject, text, value));
}

/* Does the guests' memory travel encrypted, so that QEMU's certificates count? */
static gboolean encrypts(const HaConf *conf)
{
    const char *uri = ha_conf_text(conf, HA_CONF_MIGRATION_URI);
    gboolean certified = mig_address_certified();
    return ha_conf_encrypts(conf, certified, uri ? mig_address_is_tls(uri) : certified);
}

/* libvirtd goes on with what it has read at its start, so that of its own certificate only that counts which the other
 * side looks at each time. Every other one is read for each move. */
static gboolean fails(const SuTrust *trust, gint64 now_s)
{
    gboolean ended = trust->end_s && trust->end_s < now_s;
    return trust->use == SU_TRUST_SERVER ? ended || trust->grade == SU_TRUST_DOUBTED : trust->grade >= SU_TRUST_DOUBTED;
}

/* What keeps VMs from leaving, and from coming: the first certificate of each. */
static void add_moves(GPtrArray *facts, const GPtrArray *trusts, gint64 now_s)
{
    g_autoptr(HaConf) conf = io_conf_read(HA_CONF_PATH);
    const char *uri = ha_conf_text(conf, HA_CONF_MIGRATION_URI);
    gboolean encrypted = encrypts(conf);
    if (uri && strstr(uri, "no_verify"))
        return;
    for (guint i = 0; i < trusts->len; i++) {
        const SuTrust *trust = trusts->pdata[i];
        gboolean memory = trust->use == SU_TRUST_MEMORY;
        if (trust->use == SU_TRUST_GUEST || (memory && !encrypted) || !fails(trust, now_s))
            continue;
        g_autofree char *text = g_strdup_printf("%s: %s", trust->path, trust->fault ? trust->fault : "expired");
        if (trust->use == SU_TRUST_CLIENT || (memory && !g_str_has_suffix(trust->path, "/server-cert.pem")))
            add(facts, HA_CERTIFICATES_SENDS, text, 0);
        if (trust->use == SU_TRUST_SERVER || (memory && !g_str_has_suffix(trust->path, "/client-cert.pem")))
            add(facts, HA_CERTIFICATES_TAKES, text, 0);
    }
}

void io_facts_certificates(GPtrArray *facts)
{
    g_autoptr(SuOwn) own = su_own_read("", NULL);
    g_autoptr(GPtrArray) trusts = su_trust_look("", own->reached, g_get_real_time() / G_USEC_PER_SEC);
    SuPkiState state = su_pki_state("", (const char *const *)own->names);
    for (guint i = 0; i < trusts->len; i++) {
        const SuTrust *trust = trusts->pdata[i];
        const char *fault = trust->grade >= SU_TRUST_DOUBTED ? trust->fault : NULL;
        if (fault || trust->end_s < SU_CERT_LATEST_S)
            add(facts, trust->path, fault, trust->end_s);
    }
    if (own->reached)
        add_moves(facts, trusts, g_get_real_time() / G_USEC_PER_SEC);
    if (state == SU_PKI_DUE || state == SU_PKI_KEYLESS)
        add(facts, state == SU_PKI_DUE ? HA_CERTIFICATES_DUE : HA_CERTIFICATES_KEYLESS, NULL, 0);
    if (own->reached && trusts->len && !su_trust_refused(trusts) && su_service_has_systemd() && !su_libvirt_listens())
        add(facts, HA_CERTIFICATES_CLOSED, NULL, 0);
}
