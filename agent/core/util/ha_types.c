/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_types.h"

#include <string.h>

#include "agent/core/util/ha_block_words.h"

static const char *const vm_state_words[HA_VM_STATES] = {
    [HA_VM_UNKNOWN] = "unknown",
    [HA_VM_ABSENT] = "stopped",
    [HA_VM_RUNNING] = "running",
    [HA_VM_MIGRATING] = "migrating",
    [HA_VM_INCOMING] = "incoming",
    [HA_VM_PAUSED] = "paused",
    [HA_VM_IO_ERROR] = "io-error",
    [HA_VM_CRASHED] = "crashed",
    [HA_VM_POSTCOPY_BROKEN] = "postcopy-broken",
};

const char *ha_vm_state_word(HaVmState state)
{
    g_assert(state < HA_VM_STATES);
    return vm_state_words[state];
}

static const char *const node_state_words[HA_NODE_STATES] = {
    [HA_NODE_OFFLINE] = "offline",
    [HA_NODE_UNCLEAN] = "unclean",
    [HA_NODE_ONLINE] = "online",
};

const char *ha_node_state_word(HaNodeState state)
{
    g_assert(state < HA_NODE_STATES);
    return node_state_words[state];
}

const char *ha_move_mode_word(HaMoveMode mode)
{
    return mode == HA_MOVE_LIVE ? "live" : "restart";
}

static const char *const reason_words[HA_REASONS] = {
    [HA_REASON_ADMIN] = "admin",
    [HA_REASON_DRAIN] = "drain",
    [HA_REASON_RETURN] = "return",
    [HA_REASON_BALANCE] = "balance",
    [HA_REASON_STORAGE] = "storage",
};

const char *ha_reason_word(HaReason reason)
{
    g_assert(reason < HA_REASONS);
    return reason_words[reason];
}

static const struct {
    const char *word, *text, *remedy;
} blocks[HA_BLOCKS] = {
    [HA_BLOCK_NONE] = {"none", "nothing blocks the migration", NULL},
    [HA_BLOCK_NO_TARGET] = {"no-target", "no other host can run the VM",
        "fix the listed cause on one of the hosts, or shut the VM down"},
    [HA_BLOCK_NOT_MANAGED] = {"not-managed", "the VM is not managed by hactl",
        "add it with 'hactl vm add --from-libvirt NAME', or shut it down"},
    [HA_BLOCK_LOCAL_DISK] = {"local-disk", "the VM has a disk on its host's local file system",
        "copy the disk with --copy-storage, move the image to shared storage, or shut the VM down"},
    [HA_BLOCK_HOST_DEVICE] = {"host-device", "the VM uses a host device",
        "detach the device" HA_BLOCK_OR_RESTART},
    [HA_BLOCK_NOT_RUNNING] = {"not-running", "the VM's current state does not allow live migration",
        "repair the VM or resume it with 'hactl vm resume NAME'" HA_BLOCK_OR_RESTART},
    [HA_BLOCK_UNKNOWN] = {"unknown", "the VM's state or definition is unknown",
        "run 'hactl status' to see what is wrong with the VM or its host"},
    [HA_BLOCK_FAILED] = {"failed", "the migration has failed repeatedly",
        "fix the reported cause; a live migration is retried at intervals, or at once if you drain the VM's host again"},
    [HA_BLOCK_UNMANAGED] = {"unmanaged", "Pacemaker is not managing the VM, or the cluster is in maintenance mode",
        "end maintenance mode, or set is-managed to true"},
    [HA_BLOCK_PACEMAKER] = {"pacemaker", "a Pacemaker operation on the VM failed",
        "find the cause with 'hactl vm show NAME', fix it, then run 'crm_resource --cleanup -r NAME'"},
    [HA_BLOCK_NODE_SELF] = {"self", "the VM is already running there", NULL},
    [HA_BLOCK_NODE_OFFLINE] = {"offline", "the host is not online", "bring the host online"},
    [HA_BLOCK_NODE_STANDBY] = {"standby", "the host is in standby", "run 'hactl undrain NODE'"},
    [HA_BLOCK_NODE_MAINTENANCE] = {"maintenance", "the host is in maintenance mode",
        "end it with 'crm_attribute --node NODE --name maintenance --delete' (add --lifetime reboot if it was set that way)"},
    [HA_BLOCK_NODE_DRAINING] = {"draining", "the host is being drained", "run 'hactl undrain NODE'"},
    [HA_BLOCK_NODE_FAILING] = {"draining", "the host's hardware is failing",
        "choose another host, or repair this one and then run 'hactl alert clear NODE'"},
    [HA_BLOCK_NODE_NO_AGENT] = {"no-agent", "hactld on the host is not reporting", "start hactld on the host"},
    [HA_BLOCK_NODE_LIBVIRT] = {"libvirt", "libvirt on the host is unreachable", "start libvirt on the host"},
    [HA_BLOCK_NODE_MEMORY] = {"memory", "not enough free memory", "free up memory on the host, or add a host"},
    [HA_BLOCK_NODE_BRIDGE] = {"bridge", "a network bridge is missing", "create the bridge on the host"},
    [HA_BLOCK_NODE_STORAGE] = {"storage", "storage or another resource that the VM needs is unavailable",
        "make the named resource available on the host"},
    [HA_BLOCK_NODE_BANNED] = {"banned", "a Pacemaker constraint does not allow the VM on the host",
        "remove the constraint (with 'crm_resource --clear -r NAME' if it was created by --ban or --move), then run the "
        "command again"},
    [HA_BLOCK_NODE_TRIED] = {"tried", "a migration to the host has just failed", "wait, or fix the cause"},
    [HA_BLOCK_NODE_RULE] = {"rule", "a hard placement rule excludes the host",
        "change the rule with 'hactl group set GROUP KEY=VALUE' or 'hactl rule set RULE'"},
    [HA_BLOCK_EVACUATION] = {"evacuation", "the VM's group has evacuation=never",
        "migrate the VM with 'hactl migrate VM', shut it down, or change the setting with 'hactl group set GROUP evacuation=VALUE'"},
    [HA_BLOCK_TOGETHER] = {"together", "the VM must stay together with others, and not all of them can migrate",
        "fix what blocks the other VM, or make the affinity soft with 'hactl group set GROUP KEY=VALUE' or 'hactl rule set RULE --soft'"},
    [HA_BLOCK_RECOVERY] = {"recovery", "the VMs of a lost host are being recovered first",
        "wait for the failover to complete (see 'hactl failover list')"},
    [HA_BLOCK_NODE_CPU] = {"cpu", "the host's CPU lacks features that the running VM uses",
        "set a CPU model that all hosts support with 'hactl vm set NAME --cpu=cluster', then restart the VM"},
    [HA_BLOCK_SNAPSHOT] = {"snapshot", "libvirt cannot migrate a VM that has snapshots",
        "on the VM's host, run 'virsh snapshot-list NAME', then 'virsh snapshot-delete NAME SNAPSHOT' (add --metadata "
        "to leave the images unchanged)"},
    [HA_BLOCK_NODE_PORT] = {"port", "another VM on the host uses the same port or device",
        "give each VM its own port or device, or set autoport='yes' for the graphical console, with 'hactl vm edit NAME'"},
    [HA_BLOCK_NODE_BARRED] = {"barred", "Pacemaker has banned the VM from the host after a failure",
        "fix the cause, run 'crm_resource --cleanup -r NAME -N NODE', then run the command again"},
    [HA_BLOCK_BUSY] = {"busy", "libvirt is running a backup or disk copy for the VM",
        "wait for the job to finish (a drain does so automatically), or cancel it with 'hactl storage cancel NAME' or, "
        "for a backup, with 'virsh domjobabort NAME' on the VM's host"},
    [HA_BLOCK_NODE_GROUND] = {"ground", "something that the VM needs is missing or faulty on the host",
        "run 'hactl status' to see the host's problem and how to fix it"},
    [HA_BLOCK_LAST] = {"last", "the VM is shut down last, after all other VMs have migrated",
        "let the other VMs migrate, or shut this VM down with 'hactl vm stop NAME'"},
    [HA_BLOCK_NODE_MOVE] = {"move", "a live migration to the host would fail",
        "fix the reported cause, or allow a stop and start with --restart"},
    [HA_BLOCK_ORDERED] = {"ordered", "a mandatory order constraint would make Pacemaker restart the VM",
        "give the constraint kind=Optional or remove it (see 'cibadmin --query --scope constraints')" HA_BLOCK_OR_RESTART},
    [HA_BLOCK_DISARMED] = {"disarmed", "the cluster is disarmed, so no VM is started, stopped or migrated",
        "run 'hactl arm' first"},
    [HA_BLOCK_NO_DEVICE] = {"no-fence-device",
        "the cluster has no fence device, so Pacemaker does not start, stop or migrate any VM",
        "add a device with 'hactl fence add NAME --agent=AGENT --host=NODE', or, only on a test cluster whose disks may be "
        "corrupted, disable fencing with 'hactl config set stonith-enabled false --force'"},
};

const char *ha_block_word(HaBlock block)
{
    g_assert(block < HA_BLOCKS);
    return blocks[block].word;
}

const char *ha_block_text(HaBlock block, const char **ret_remedy)
{
    g_assert(block < HA_BLOCKS);
    if (ret_remedy)
        *ret_remedy = blocks[block].remedy;
    return blocks[block].text;
}

gboolean ha_node_name_check(const char *name)
{
    if (!name || (!g_ascii_isalnum(name[0]) && name[0] != '_'))
        return FALSE;
    for (const char *p = name; *p; p++)
        if (!g_ascii_isalnum(*p) && !strchr("_.-", *p))
            return FALSE;
    return strlen(name) <= HA_NAME_MAX;
}

gboolean ha_name_check(const char *name)
{
    return ha_node_name_check(name) && !g_ascii_isdigit(name[0]);
}

gboolean ha_hash_check(const char *hash)
{
    return hash && strlen(hash) == HA_HASH_LEN && strspn(hash, "0123456789abcdef") == HA_HASH_LEN;
}
