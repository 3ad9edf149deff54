/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_topic.h"

static const CliTopic topics[] = {
    {"README", "The index of the manual", {"manual", "docs", "documentation", "index"}},
    {"tutorial", "From three fresh hosts to a failover", {"tutorial", "quickstart"}},
    {"admin-guide", "Setting up a cluster", {"setup", "install", "installation", "firewall", "ports"}},
    {"coming-from", "Coming from other products", {"vsphere", "proxmox", "pcs", "virsh"}},
    {"drain", "Draining a host for maintenance", {"draining", "standby"}},
    {"balancing", "Load balancing", {"balancing", "drs"}},
    {"health", "Hardware alerts and evacuation", {"evacuation", "alerts", "sensors"}},
    {"groups", "Groups and placement rules", {"groups", "rules", "affinity", "anti-affinity", "failback", "priority"}},
    {"monitoring", "Monitoring, notifications, logs and metrics",
        {"monitoring", "logs", "metrics", "prometheus", "grafana", "nagios", "notifications"}},
    {"create", "Creating and deleting VMs", {"create", "cloud-init"}},
    {"vms", "Adding and removing VMs", {"vms"}},
    {"import", "Importing VMs from VMware and Hyper-V", {"import", "vmware", "hyper-v", "ova"}},
    {"change", "Changing a VM", {"change", "resize"}},
    {"migration", "Migrating VMs", {"migration"}},
    {"migration-tuning", "Tuning live migration", {"tuning", "multifd", "bandwidth", "downtime"}},
    {"storage", "Shared storage", {"nfs", "pools", "locks", "gfs2", "ocfs2"}},
    {"lvm", "LVM pools on a shared LUN", {"lvm", "iscsi", "lun"}},
    {"ceph", "Ceph RBD pools", {"ceph", "rbd"}},
    {"disks", "Moving disks, and VMs with local disks", {"disks"}},
    {"snapshots", "Snapshots", {"snapshots"}},
    {"vm-backup", "Backing up and restoring VMs", {"backups"}},
    {"failover", "Failover, fencing and quorum", {"stonith", "ipmi", "bmc", "qdevice", "qnetd"}},
    {"watchdog", "Power loss and watchdog fencing", {"sbd"}},
    {"sites", "Racks, rooms and data centers", {"sites", "racks"}},
    {"hosts", "Adding, replacing and removing hosts", {"hosts"}},
    {"update", "Updating the hosts", {"updates"}},
    {"upgrading", "Upgrading hactl", {"upgrading", "upgrade"}},
    {"shutdown", "Shutting down the whole cluster", {"ups"}},
    {"access", "Roles and the web interface", {"access", "roles", "permissions", "cockpit", "web"}},
    {"keys", "TLS, and replacing keys", {"keys", "tls"}},
    {"manifest", "The manifest", {"manifest", "yaml"}},
    {"jobs", "Following, canceling and resuming long commands", {"jobs"}},
    {"integration", "Monitoring agents, Ansible and bug reports", {"ansible"}},
    {"how-it-works", "How hactl works", {"concepts", "how-it-works"}},
    {"troubleshooting", "Every problem that hactl reports", {"troubleshooting"}},
    {"settings", "Settings", {"settings", "configuration"}},
    {"json", "JSON output", {"json"}},
    {"limits", "Supported sizes and known limits", {"limits"}},
    {"support", "What is tested", {"support"}},
    {},
};

const CliTopic *cli_topics(void)
{
    return topics;
}

const char **cli_topic_words(void)
{
    GPtrArray *words = g_ptr_array_new();
    for (const CliTopic *topic = topics; topic->page; topic++)
        for (const char *const *word = topic->words; *word; word++)
            g_ptr_array_add(words, (char *)*word);
    g_ptr_array_add(words, nullptr);
    return (const char **)g_ptr_array_free(words, FALSE);
}

gboolean cli_topic_help(const char *word, const char *doc_dir, GString *out)
{
    g_autofree char *lower = g_ascii_strdown(word, -1);
    const CliTopic *topic = topics;
    while (topic->page && !g_strv_contains(topic->words, lower))
        topic++;
    if (!topic->page)
        return FALSE;
    g_string_append_printf(out, "%s:\n  %s/%s.md\n", topic->summary, doc_dir, topic->page);
    g_autofree char *html = g_strdup_printf("%s/html/%s.html", doc_dir, topic->page);
    if (g_file_test(html, G_FILE_TEST_EXISTS))
        g_string_append_printf(out, "  file://%s\n", html);
    return TRUE;
}

void cli_topic_list(const char *doc_dir, GString *out)
{
    g_string_append_printf(out, "The pages in %s, and their topics:\n", doc_dir);
    for (const CliTopic *topic = topics; topic->page; topic++) {
        g_autofree char *file = g_strconcat(topic->page, ".md", nullptr);
        g_autofree char *words = g_strjoinv(", ", (char **)topic->words);
        g_string_append_printf(out, "  %-21s%s\n", file, words);
    }
    g_string_append(out, "\nThe page for a topic: hactl help TOPIC\n");
}
