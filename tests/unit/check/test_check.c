/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The doctor's checks: facts of a sound cluster give no finding; each way to spoil them gives the one it should. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/model/ha_size.h"
#include "tests/unit/support/cli_command.h"

/* ---- a sound cluster of three ---- */

static void sound_corosync(ChkFacts *f)
{
    static const char *const items[][2] = {
        {"totem.transport", "knet"},
        {"totem.crypto_cipher", "aes256"},
        {"totem.crypto_hash", "sha256"},
        {"totem.token_coefficient", "0"},
        {"runtime.config.totem.token", "1500"},
        {"runtime.config.totem.consensus", "1800"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(items); i++)
        chk_item_put(f->cmap, items[i][0], items[i][1]);
    for (guint i = 0; i < 3; i++) {
        static const char *const keys[] = {"name", "ring0_addr", "ring1_addr", "nodeid"};
        for (guint j = 0; j < G_N_ELEMENTS(keys); j++) {
            g_autofree char *key = g_strdup_printf("nodelist.node.%u.%s", i, keys[j]);
            g_autofree char *value = g_strdup_printf(j == 3 ? "%u" : "node%u", i + 1);
            chk_item_put(f->cmap, key, value);
        }
    }
    chk_probe_put(f->links, "node2, link 0", CHK_GOOD, NULL);
    chk_probe_put(f->paths, "node2, 10.0.0.2", CHK_GOOD, "1500");
}

static void sound_config(HaConfig *config)
{
    guint n = 0;
    const HaRecommended *table = ha_recommended(&n);
    config->quorate = config->stonith_enabled = config->fencing = TRUE;
    for (guint i = 0; i < n; i++)
        ha_config_add_setting(
            table[i].scope == HA_SCOPE_PROPERTY ? config->properties : config->defaults, table[i].name, table[i].value);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        g_autofree char *name = g_strdup_printf("fence-node%u", i);
        HaConfigNode *known = ha_config_node_new(node);
        known->state = HA_NODE_ONLINE;
        g_ptr_array_add(config->nodes, known);
        HaFenceDevice *device = ha_fence_device_new(name);
        device->state = HA_FENCE_STARTED;
        g_ptr_array_add(device->hosts, g_strdup(node));
        g_ptr_array_add(device->banned, g_strdup(node));
        g_ptr_array_add(config->fences, device);
    }
    HaConfigVm *vm = ha_config_vm_new("vm1");
    vm->managed = vm->wanted_running = TRUE;
    g_ptr_array_add(config->vms, vm);
    ha_config_sort(config);
}

static ChkFacts *sound(void)
{
    ChkFacts *f = chk_facts_new("node1");
    f->now_s = 1000000000;
    sound_corosync(f);
    f->config = ha_config_new();
    sound_config(f->config);
    f->ipc_buffer_bytes = ha_recommended_ipc_buffer(0);
    f->history_known = f->libvirt = f->qemu_conf = f->hactld = TRUE;
    f->lock_manager = g_strdup("lockd");
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i);
        ChkHost *host = chk_host_put(f, node);
        host->online = host->reports = TRUE;
        host->version = g_strdup("1.0");
        host->ipc_buffer_bytes = f->ipc_buffer_bytes;
        chk_item_put(f->fenced, node, "999999000");
        chk_probe_put(f->fence_targets, node, CHK_GOOD, NULL);
        chk_probe_put(f->peers, node, CHK_GOOD, NULL);
    }
    chk_probe_put(f->fence_devices, "fence-node2", CHK_GOOD, NULL);
    chk_secret_add(f, "/etc/corosync/authkey", TRUE, 0400, 0);
    ChkDefinition *definition = chk_definition_add(f, "vm1");
    definition->cpu = g_strdup("custom");
    return f;
}

/* ---- each way to spoil it ---- */

static void cmap(ChkFacts *f, const char *name, const char *value)
{
    chk_item_put(f->cmap, name, value);
}

static void own(ChkFacts *f, const char *id, const char *subject, gint64 value)
{
    g_ptr_array_add(f->own, ha_fact_new(id, subject, NULL, value));
}

static void drop(GPtrArray *items, const char *name)
{
    guint index;
    assert_true(ha_sorted_index(items, name, &index));
    g_ptr_array_remove_index(items, index);
}

static void property(ChkFacts *f, const char *name, const char *value)
{
    guint index;
    if (ha_sorted_index(f->config->properties, name, &index))
        g_ptr_array_remove_index(f->config->properties, index);
    if (value)
        ha_config_add_setting(f->config->properties, name, value);
    ha_sorted_sort(f->config->properties);
}

static HaFenceDevice *device(ChkFacts *f, const char *name)
{
    return ha_sorted_find(f->config->fences, name);
}

static ChkHost *host(ChkFacts *f)
{
    return ha_sorted_find(f->hosts, "node2");
}

static ChkDefinition *definition(ChkFacts *f)
{
    return f->definitions->pdata[0];
}

static void set_text(char **text, const char *value)
{
    g_free(*text);
    *text = g_strdup(value);
}

static void only_two_nodes(ChkFacts *f)
{
    drop(f->cmap, "nodelist.node.2.nodeid");
    drop(f->cmap, "nodelist.node.2.ring0_addr");
    g_ptr_array_remove_index(f->config->nodes, 2);
}

static void fourth_node(ChkFacts *f)
{
    cmap(f, "nodelist.node.3.name", "node4");
    cmap(f, "nodelist.node.3.ring0_addr", "node4");
}

static void with_device(ChkFacts *f)
{
    cmap(f, "quorum.device.model", "net");
    property(f, "priority-fencing-delay", "0");
}

#define SPOIL(name, ...)                                                                                               \
    static void name(ChkFacts *f)                                                                                      \
    {                                                                                                                  \
        __VA_ARGS__;                                                                                                   \
    }

SPOIL(corosync_away, set_text(&f->corosync_error, "corosync-cmapctl failed"))
SPOIL(no_name, drop(f->cmap, "nodelist.node.1.name"); g_ptr_array_remove_index(f->config->nodes, 1))
SPOIL(own_name, set_text(&f->uname, "elsewhere.example"))
SPOIL(not_in_the_list, set_text(&f->uname, "node8"); set_text(&f->node, "node8"))
SPOIL(unlisted, g_ptr_array_add(f->config->nodes, ha_config_node_new("node9")); property(f, "x", "y");
      f->config->fence_watchdog = TRUE; chk_item_put(f->fenced, "node9", "999999000"))
SPOIL(link_down, chk_probe_put(f->links, "node3, link 1", CHK_BAD, NULL))
SPOIL(two_of_three, cmap(f, "quorum.two_node", "1"))
SPOIL(two_no_wait, only_two_nodes(f); cmap(f, "quorum.two_node", "1"); cmap(f, "quorum.wait_for_all", "0"))
SPOIL(two_tied, only_two_nodes(f); cmap(f, "quorum.two_node", "1"))
SPOIL(no_blocklist, chk_probe_put(f->rbd_clients, "client.libvirt at mon1", CHK_BAD, NULL))
SPOIL(wrong_ceph_key, chk_probe_put(f->rbd_logins, "client.libvirt at mon1", CHK_BAD, "Ceph rejects it; get the key"))
SPOIL(two_alone, only_two_nodes(f))
SPOIL(qdevice_slow, with_device(f); cmap(f, "quorum.device.sync_timeout", "120000"))
SPOIL(qdevice_waits, with_device(f); cmap(f, "quorum.wait_for_all", "1"))
SPOIL(qdevice_no_vote, with_device(f); cmap(f, "quorum.device.votes", "0"))
SPOIL(qdevice_delay, with_device(f); property(f, "priority-fencing-delay", "15s"))
SPOIL(votes, cmap(f, "quorum.expected_votes", "5"))
SPOIL(in_clear, cmap(f, "totem.crypto_cipher", "none"))
SPOIL(unsigned_talk, drop(f->cmap, "totem.crypto_hash"))
SPOIL(transport, cmap(f, "totem.transport", "udpu"))
SPOIL(token_long, cmap(f, "runtime.config.totem.token", "30000"); cmap(f, "runtime.config.totem.consensus", "36000"))
SPOIL(token_short, cmap(f, "runtime.config.totem.token", "200"); cmap(f, "runtime.config.totem.consensus", "240"))
SPOIL(consensus, cmap(f, "runtime.config.totem.consensus", "9000"))
SPOIL(coefficient, drop(f->cmap, "totem.token_coefficient"))
SPOIL(one_link, drop(f->cmap, "nodelist.node.0.ring1_addr"))
SPOIL(even, fourth_node(f))

SPOIL(pacemaker_away, ha_config_free(f->config); f->config = NULL; set_text(&f->cib_error, "cibadmin failed"))
SPOIL(quorum_ignored, property(f, "no-quorum-policy", "ignore"))
SPOIL(quorum_suicide, property(f, "no-quorum-policy", "suicide"))
SPOIL(quorum_stops, property(f, "no-quorum-policy", "stop"))
SPOIL(quorum_freezes, f->config->stonith_enabled = FALSE)
SPOIL(quorum_unset, property(f, "no-quorum-policy", NULL))
SPOIL(placement, property(f, "placement-strategy", "utilization"))
SPOIL(makes_room, property(f, "placement-strategy", "utilization");
      for (guint i = 0; i < f->config->nodes->len; i++)((HaConfigNode *)f->config->nodes->pdata[i])->mem_mib = 65536)
SPOIL(health, property(f, "node-health-strategy", "only-green"))
SPOIL(maintenance, f->config->maintenance = TRUE)
SPOIL(buffer, f->ipc_buffer_bytes = 0;
      for (guint i = 0; i < 3; i++)((ChkHost *)f->hosts->pdata[i])->ipc_buffer_bytes = 0)
SPOIL(buffer_cost, f->ipc_buffer_bytes = 20971520; f->ipc_shm_bytes = G_GUINT64_CONSTANT(1) << 30;
      for (guint i = 0; i < 3; i++)((ChkHost *)f->hosts->pdata[i])->ipc_buffer_bytes = 20971520)
SPOIL(buffer_outgrown, f->cib_bytes = 20000000)
SPOIL(unlike_conf, set_text(&f->unlike_conf, "it runs 'debian' with node1, and written is 'prod' with node1, node2"))
SPOIL(path_short, chk_probe_put(f->paths, "node2, 10.0.0.2", CHK_BAD, "9000"))
SPOIL(apart, g_ptr_array_add(f->apart, g_strdup("node2")))
SPOIL(buffers_differ, host(f)->ipc_buffer_bytes = 1)
SPOIL(cli_left, chk_item_put(f->constraints, "cli-prefer-vm1", "vm1"))
SPOIL(pin_left, chk_item_put(f->constraints, "hactl-pin-vm1", "vm1"))
SPOIL(pin_of_nobody, chk_item_put(f->constraints, "hactl-pin-gone", "gone"))
SPOIL(foreign, g_ptr_array_add(f->foreign, g_strdup("old")))
SPOIL(unset, property(f, "migration-limit", NULL))
SPOIL(differs, property(f, "migration-limit", "7"))

SPOIL(fencing_off, f->config->stonith_enabled = FALSE; property(f, "no-quorum-policy", "stop"))
SPOIL(uncovered, g_ptr_array_remove_index(f->config->fences, 1))
SPOIL(no_target, chk_probe_put(f->fence_targets, "node2", CHK_BAD, NULL))
SPOIL(device_silent, chk_probe_put(f->fence_devices, "fence-node2", CHK_BAD, "timed out"))
SPOIL(device_unasked, chk_probe_put(f->fence_devices, "fence-node2", CHK_UNKNOWN, "cibadmin did not answer"))
SPOIL(device_failed, device(f, "fence-node2")->state = HA_FENCE_FAILED; device(f, "fence-node1")->asks = TRUE)
SPOIL(file_readable, chk_secret_add(f, "/etc/hactl/fence/n2", TRUE, 0644, 0))
SPOIL(file_foreign, chk_secret_add(f, "/etc/hactl/fence/n2", TRUE, 0600, 1000))
SPOIL(file_gone, chk_secret_add(f, "/etc/hactl/fence/n2", FALSE, 0, 0))
SPOIL(password, chk_item_put(f->clear_passwords, "fence-node2 password", "password_script"))
SPOIL(reader, chk_item_put(f->clear_passwords, "fence-node2 password", NULL);
      g_ptr_array_add(f->haclient, g_strdup("eve")))
SPOIL(delayed, chk_item_put(f->fence_delays, "fence-node2 pcmk_delay_base", "5s"))
SPOIL(allowed, f->config->allow_unfenced = TRUE)
SPOIL(never_tested, drop(f->fenced, "node2"))
SPOIL(tested_long_ago, chk_item_put(f->fenced, "node2", "900000000"))

SPOIL(libvirt_away, f->libvirt = FALSE; set_text(&f->libvirt_error, "virsh failed"))
SPOIL(peer, chk_probe_put(f->peers, "node2", CHK_BAD, "refused"))
SPOIL(certificates, f->hactld = FALSE; own(f, "certificates", "/etc/pki/libvirt/clientcert.pem", f->now_s + 179 * 86400))
SPOIL(autostart, g_ptr_array_add(f->autostart, g_strdup("vm1")))
SPOIL(manual_network, g_ptr_array_add(((ChkDefinition *)f->definitions->pdata[0])->networks, g_strdup("default"));
      g_ptr_array_add(f->manual, g_strdup("default")))
SPOIL(local_nvram, chk_item_put(((ChkDefinition *)f->definitions->pdata[0])->warnings, "its UEFI variables", "share"))
SPOIL(guests, f->hactld = FALSE; own(f, "libvirt-guests", "", 0))
SPOIL(no_locks, g_clear_pointer(&f->lock_manager, g_free))
SPOIL(nop_locks, set_text(&f->lock_manager, "nop"))
SPOIL(passthrough, set_text(&definition(f)->cpu, "host-passthrough"))
SPOIL(host_model, set_text(&definition(f)->cpu, "host-model"))
SPOIL(local_disk, set_text(&definition(f)->local_disk, "/var/vm1.img"))

SPOIL(memory_clear, f->tls = TRUE)

SPOIL(no_handover, f->hactld = FALSE; own(f, "handover", "hactl-handover.service", 0))
SPOIL(own_disk_full, f->hactld = FALSE; set_text(&f->full, "/var/log is full"))
SPOIL(property_unread, f->hactld = FALSE; ha_config_add_setting(f->config->properties, "hactl-balance-quiet", "at night"))
SPOIL(conf_unread, f->hactld = FALSE; f->conf = ha_conf_parse("[drain]\nmoves_per_nodes=4\n", 26); ha_conf_facts(f->conf, HA_CONF_PATH, f->own))
SPOIL(hactld_away, f->hactld = FALSE; set_text(&f->hactld_error, "no socket"))
SPOIL(only_bmc, host(f)->power.way = HA_POWER_ONLY_BMC)
SPOIL(host_silent, host(f)->reports = FALSE)
SPOIL(clock_ahead, host(f)->skew_s = 10)
SPOIL(clock_behind, host(f)->skew_s = -10)
SPOIL(no_sendmail, g_ptr_array_add(f->notifiers, g_strdup("mail: sendmail is missing, which it needs; install one")))
SPOIL(hook_of_windows, g_ptr_array_add(f->hooks, g_strdup("10-dns: its lines end as Windows writes them; sed")))
SPOIL(version, set_text(&host(f)->version, "1.1"))
SPOIL(missing, host(f)->missing = 2)
SPOIL(many_pools, host(f)->pools = HA_SIZE_POOLS + 1)

static void many_vms(ChkFacts *f)
{
    while (f->config->vms->len <= HA_SIZE_VMS) {
        g_autofree char *name = g_strdup_printf("zz%05u", f->config->vms->len);
        HaConfigVm *vm = ha_config_vm_new(name);
        vm->managed = TRUE;
        g_ptr_array_add(f->config->vms, vm);
    }
}

static const struct {
    void (*spoil)(ChkFacts *f);
    const char *id;
    HaFindingSeverity severity;
} rows[] = {
    {corosync_away, "corosync-away", HA_FINDING_ERROR},
    {no_name, "corosync-names", HA_FINDING_ERROR},
    {own_name, "corosync-own-name", HA_FINDING_WARNING},
    {not_in_the_list, "corosync-own-name", HA_FINDING_WARNING},
    {unlisted, "corosync-unlisted", HA_FINDING_WARNING},
    {link_down, "corosync-link-down", HA_FINDING_ERROR},
    {two_of_three, "corosync-two-node", HA_FINDING_ERROR},
    {two_no_wait, "corosync-two-node", HA_FINDING_ERROR},
    {two_alone, "corosync-no-two-node", HA_FINDING_ERROR},
    {qdevice_slow, "corosync-device", HA_FINDING_ERROR},
    {qdevice_waits, "corosync-device", HA_FINDING_ERROR},
    {qdevice_no_vote, "corosync-device", HA_FINDING_ERROR},
    {votes, "corosync-votes", HA_FINDING_WARNING},
    {in_clear, "corosync-clear", HA_FINDING_ERROR},
    {unsigned_talk, "corosync-clear", HA_FINDING_ERROR},
    {transport, "corosync-transport", HA_FINDING_WARNING},
    {token_long, "corosync-token", HA_FINDING_WARNING},
    {token_short, "corosync-token", HA_FINDING_WARNING},
    {consensus, "corosync-consensus", HA_FINDING_WARNING},
    {coefficient, "corosync-coefficient", HA_FINDING_NOTE},
    {one_link, "corosync-one-link", HA_FINDING_NOTE},
    {even, "corosync-even", HA_FINDING_NOTE},
    {pacemaker_away, "pacemaker-away", HA_FINDING_ERROR},
    {quorum_ignored, "quorum-policy", HA_FINDING_ERROR},
    {quorum_suicide, "quorum-policy", HA_FINDING_ERROR},
    {quorum_stops, "quorum-stops", HA_FINDING_WARNING},
    {qdevice_delay, "fencing-delay", HA_FINDING_WARNING},
    {quorum_unset, "quorum-stops", HA_FINDING_WARNING},
    {quorum_freezes, "quorum-policy", HA_FINDING_ERROR},
    {placement, "placement", HA_FINDING_ERROR},
    {makes_room, "placement-stops", HA_FINDING_WARNING},
    {health, "health-strategy", HA_FINDING_ERROR},
    {maintenance, "maintenance", HA_FINDING_WARNING},
    {buffer, "ipc-buffer", HA_FINDING_WARNING},
    {buffer_cost, "ipc-buffer-cost", HA_FINDING_WARNING},
    {buffer_outgrown, "ipc-buffer", HA_FINDING_WARNING},
    {unlike_conf, "corosync-unlike-conf", HA_FINDING_ERROR},
    {apart, "corosync-apart", HA_FINDING_ERROR},
    {path_short, "corosync-path", HA_FINDING_ERROR},
    {buffers_differ, "ipc-buffer-differs", HA_FINDING_WARNING},
    {cli_left, "constraint-left", HA_FINDING_WARNING},
    {pin_left, "pin-left", HA_FINDING_WARNING},
    {pin_of_nobody, "pin-left", HA_FINDING_WARNING},
    {foreign, "virtualdomain", HA_FINDING_WARNING},
    {unset, "setting-unset", HA_FINDING_WARNING},
    {differs, "setting-differs", HA_FINDING_NOTE},
    {fencing_off, "fence-gap", HA_FINDING_ERROR},
    {uncovered, "fence-gap", HA_FINDING_ERROR},
    {no_target, "fence-no-device", HA_FINDING_ERROR},
    {device_silent, "fence-silent", HA_FINDING_ERROR},
    {device_unasked, "fence-unchecked", HA_FINDING_WARNING},
    {device_failed, "fence-failed", HA_FINDING_ERROR},
    {file_readable, "fence-file", HA_FINDING_ERROR},
    {file_foreign, "fence-file", HA_FINDING_ERROR},
    {file_gone, "fence-file", HA_FINDING_ERROR},
    {password, "fence-password", HA_FINDING_NOTE},
    {reader, "fence-reader", HA_FINDING_ERROR},
    {delayed, "fence-delay", HA_FINDING_WARNING},
    {two_tied, "fence-tie", HA_FINDING_WARNING},
    {wrong_ceph_key, "rbd-login", HA_FINDING_ERROR},
    {no_blocklist, "rbd-blocklist", HA_FINDING_ERROR},
    {allowed, "fence-allowed", HA_FINDING_WARNING},
    {only_bmc, "power-loss", HA_FINDING_NOTE},
    {never_tested, "fence-tested", HA_FINDING_NOTE},
    {tested_long_ago, "fence-tested", HA_FINDING_NOTE},
    {libvirt_away, "libvirt-away", HA_FINDING_ERROR},
    {peer, "libvirt-peer", HA_FINDING_ERROR},
    {certificates, "certificates", HA_FINDING_WARNING},
    {memory_clear, "memory-clear", HA_FINDING_WARNING},
    {autostart, "libvirt-autostart", HA_FINDING_ERROR},
    {guests, "libvirt-guests", HA_FINDING_ERROR},
    {no_locks, "libvirt-locks", HA_FINDING_WARNING},
    {nop_locks, "libvirt-locks", HA_FINDING_WARNING},
    {passthrough, "vm-processor", HA_FINDING_NOTE},
    {host_model, "vm-processor", HA_FINDING_NOTE},
    {local_disk, "vm-local-disk", HA_FINDING_WARNING},
    {manual_network, "vm-network", HA_FINDING_WARNING},
    {local_nvram, "vm-definition", HA_FINDING_WARNING},
    {hactld_away, "hactld-away", HA_FINDING_ERROR},
    {host_silent, "hactld-silent", HA_FINDING_WARNING},
    {own_disk_full, "host-full", HA_FINDING_ERROR},
    {property_unread, "property-unread", HA_FINDING_WARNING},
    {conf_unread, "hactl-conf", HA_FINDING_WARNING},
    {no_handover, "handover", HA_FINDING_ERROR},
    {no_sendmail, "notify", HA_FINDING_WARNING},
    {hook_of_windows, "migrate-hook", HA_FINDING_WARNING},
    {clock_ahead, "clock", HA_FINDING_WARNING},
    {clock_behind, "clock", HA_FINDING_WARNING},
    {version, "version", HA_FINDING_WARNING},
    {many_pools, "oversize", HA_FINDING_WARNING},
    {many_vms, "oversize", HA_FINDING_WARNING},
    {missing, "definitions-missing", HA_FINDING_WARNING},
};

static const HaFinding *find(const GPtrArray *findings, const char *id)
{
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *finding = findings->pdata[i];
        if (strcmp(finding->id, id) == 0)
            return finding;
    }
    return NULL;
}

/* "1500u", as a macro's text has it */
static gboolean has_c_suffix(const char *text)
{
    return g_regex_match_simple("\\b[0-9]+[uU][lL]*\\b", text, 0, 0);
}

/* "crm_resource --cleanup -r DEVICE", of a device whose name is known */
static gboolean leaves_a_name_out(const char *fix)
{
    return strstr(fix, "{}") ||
           g_regex_match_simple("(--host=|-r|--resource|--node|--list|--disable|vm set|fence test|node remove|hactl-pin-) ?"
                                "(NAME|VM|NODE|DEVICE)\\b",
               fix, 0, 0);
}

static void a_sound_cluster_has_no_findings(void **state)
{
    g_autoptr(ChkFacts) facts = sound();
    g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_ALL);
    for (guint i = 0; i < findings->len; i++)
        print_message("%s: %s\n", ((HaFinding *)findings->pdata[i])->id, ((HaFinding *)findings->pdata[i])->text);
    assert_int_equal(findings->len, 0);
}

/* This host's own interface is dead: from here, the links to both other hosts look broken. */
static void a_dead_link_is_reported_once(void **state)
{
    g_autoptr(ChkFacts) facts = sound();
    chk_probe_put(facts->links, "node2, link 1", CHK_BAD, NULL);
    chk_probe_put(facts->links, "node3, link 1", CHK_BAD, NULL);
    ha_finding_add(facts->concerns, "corosync-link-down", HA_FINDING_WARNING, "node1", ha_remedy("repair it"), "down");
    g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_ALL);
    assert_int_equal(findings->len, 1);
    assert_string_equal(find(findings, "corosync-link-down")->subject, "node1");
    assert_int_equal(find(findings, "corosync-link-down")->severity, HA_FINDING_ERROR);
}

static void each_fault_is_found(void **state)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(ChkFacts) facts = sound();
        rows[i].spoil(facts);
        g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_ALL);
        const HaFinding *finding = find(findings, rows[i].id);
        if (!finding)
            fail_msg("row %u: %s is not found", i, rows[i].id);
        assert_int_equal(finding->severity, rows[i].severity);
        assert_true(finding->subject && *finding->subject && *finding->text && *finding->remedy);
        for (guint j = 0; j < findings->len; j++) {
            const HaFinding *each = findings->pdata[j];
            assert_finding_is_sound(each);
            if (leaves_a_name_out(each->remedy))
                fail_msg("%s: a remedy that can't be typed as it stands: %s", each->id, each->remedy);
            if (has_c_suffix(each->text) || has_c_suffix(each->remedy))
                fail_msg("%s: a number with C's suffix: %s -> %s", each->id, each->text, each->remedy);
        }
    }
}

/* A fault is one finding, not ten. */
static void most_faults_are_found_alone(void **state)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(ChkFacts) facts = sound();
        rows[i].spoil(facts);
        g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_ALL);
        gboolean all_nodes = strcmp(rows[i].id, "fence-gap") == 0 || strcmp(rows[i].id, "placement") == 0;
        guint more = rows[i].spoil == quorum_freezes ? 2 : 0; /* no node can be fenced either */
        if (findings->len > (all_nodes ? 3u : 2u) + more)
            fail_msg("row %u: %s comes with %u findings", i, rows[i].id, findings->len);
    }
}

static void every_check_is_tried(void **state)
{
    const ChkCheck *const tables[] = {chk_corosync_checks, chk_pacemaker_checks, chk_fence_checks, chk_libvirt_checks, chk_hactl_checks};
    for (guint t = 0; t < G_N_ELEMENTS(tables); t++)
        for (const ChkCheck *check = tables[t]; check->id; check++) {
            gboolean tried = FALSE;
            for (guint j = 0; j < G_N_ELEMENTS(rows); j++)
                tried |= strcmp(rows[j].id, check->id) == 0;
            if (!tried)
                fail_msg("no row makes %s fail", check->id);
        }
}

static void errors_come_first_and_areas_are_kept(void **state)
{
    g_autoptr(ChkFacts) facts = sound();
    differs(facts);
    missing(facts);
    device_silent(facts);
    g_autoptr(GPtrArray) all = chk_examine(facts, CHK_ALL);
    assert_int_equal(all->len, 3);
    assert_string_equal(((HaFinding *)all->pdata[0])->id, "fence-silent");
    assert_string_equal(((HaFinding *)all->pdata[2])->id, "setting-differs");
    assert_int_equal(((HaFinding *)all->pdata[0])->severity, HA_FINDING_ERROR);
    g_autoptr(GPtrArray) hactl = chk_examine(facts, CHK_HACTL);
    assert_int_equal(hactl->len, 1);
    assert_int_equal(((HaFinding *)hactl->pdata[0])->severity, HA_FINDING_WARNING);
}

static void nothing_known_is_nothing_found(void **state)
{
    g_autoptr(ChkFacts) facts = chk_facts_new("node1");
    g_autoptr(GPtrArray) findings = chk_examine(facts, CHK_ALL & ~CHK_PACEMAKER);
    assert_int_equal(findings->len, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_sound_cluster_has_no_findings),
        cmocka_unit_test(a_dead_link_is_reported_once),
        cmocka_unit_test(each_fault_is_found),
        cmocka_unit_test(most_faults_are_found_alone),
        cmocka_unit_test(every_check_is_tried),
        cmocka_unit_test(errors_come_first_and_areas_are_kept),
        cmocka_unit_test(nothing_known_is_nothing_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
