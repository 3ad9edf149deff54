/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The chapters on what a failover depends on. */
#include "agent/core/problem/ha_problem_private.h"

const HaProblem ha_problem_fencing[] = {
    {"fencing", STATUS, 0, "a host cannot be fenced",
        "If the host fails, its VMs are not recovered; with fencing disabled, they may run twice instead. Automatic "
        "balancing and evacuation are off unless hactl-allow-unfenced is set. 'hactl fence check' shows what is "
        "missing."},
    {"fence-gap", CHECK, 0, "a host cannot be fenced",
        "Fencing is disabled, or no working device covers the host, so its VMs cannot be recovered safely. Add a "
        "device with 'hactl fence add', or enable or repair the existing one. Remove a fence_scsi or fence_mpath "
        "device that has no unfencing: it reports success without fencing."},
    {"fence-no-device", CHECK, 0, "a host cannot be fenced",
        "The configuration appears to cover the host, but Pacemaker finds no device that can fence it, so its VMs "
        "would not be recovered. Compare 'stonith_admin --list HOST' with 'hactl fence list'."},
    {"fence-silent", CHECK, 0, "a fence device is not responding",
        "This host cannot query the device, so it could not fence with it. Check the device's address, user name, "
        "password and network."},
    {"fence-failed", CHECK, 0, "a fence device failed",
        "Pacemaker's periodic test of the device failed, so fencing may fail too. Repair the device, then run "
        "'crm_resource --cleanup -r DEVICE'."},
    {"fence-login", STATUS | CHECK, 60, "a fence device is unusable or slow",
        "A host cannot log in to a device, often because the password file or the fence agent is missing there, or the "
        "device takes more than 5 s to respond. Recovery then fails or is delayed. Run 'hactl fence check' on that "
        "host."},
    {"fence-shared", STATUS | CHECK, 2, "two hosts have the same BMC address",
        "Fencing one of these hosts would power off the other, and the VMs of the first would run twice. Correct the "
        "address, then verify it with 'hactl fence test HOST'."},
    {"fence-file", CHECK, 0, "a secret file is missing or unprotected",
        "A fence device's password file or corosync's key is missing on this host, or others can read it. Every host "
        "needs the file, with owner root and mode 600."},
    {"fence-password", CHECK, 0, "a password is stored in the CIB",
        "Members of the haclient group can read the fence device's password, and it is in every backup of the CIB. "
        "Keep it in a file that only root can read instead."},
    {"fence-reader", CHECK, 0, "a user can read fence passwords",
        "A member of the haclient group can read the passwords in the CIB, and power off hosts with them. Remove the "
        "user from the group, or the passwords from the CIB."},
    {"fence-unchecked", CHECK, 0, "fencing could not be checked",
        "Pacemaker did not answer a query about fencing, so it is unknown whether fencing works. Check the host's load "
        "and 'crm_mon -1', then run 'hactl fence check'."},
    {"fence-tie", CHECK, 0, "two hosts can fence each other",
        "Without a quorum device, both hosts keep quorum when the network between them fails, and both fence at once "
        "if their VMs have the same total priority. Delay the fencing of one host with pcmk_delay_base."},
    {"fence-delay", CHECK, 0, "a fencing delay is unnecessary",
        "A device waits before it fences. Only two hosts without a quorum device need that; here it only delays "
        "recovery. Delete the parameter."},
    {"fence-allowed", CHECK, 0, "hosts without fencing are allowed",
        "With hactl-allow-unfenced, balancing and evacuation may place VMs on hosts from which they cannot be "
        "recovered. Run 'hactl config unset hactl-allow-unfenced' once every host can be fenced."},
    {"watchdog", STATUS | CHECK, 10, "watchdog fencing is misconfigured",
        "A host's sbd does not match what Pacemaker assumes about it. An error means that VMs can run twice, or that a "
        "healthy host can reset itself. 'hactl fence watchdog enable' corrects the settings on all hosts, and 'hactl "
        "fence watchdog disable' turns sbd off."},
    {"fence-feeds", STATUS | CHECK, 2, "two PDUs of a host are not combined",
        "Pacemaker regards a host as fenced as soon as one device has succeeded, but a host with two power supplies "
        "keeps running on the other. Run 'hactl fence combine' with the names of both devices."},
    {"power-loss", CHECK, 0, "what follows a host's power loss",
        "Says whether each host's VMs would be restarted without an administrator, and how soon at the latest, "
        "computed from the cluster's timeouts. A BMC loses its power with its host, so this needs watchdog fencing or "
        "a device with power of its own, such as a switched PDU. Run 'hactl fence watchdog enable --dry-run'."},
    {"fence-tested", CHECK, 0, "fencing is not tested",
        "The host has not been fenced since the cluster started, or for 180 days, so a fault in its fencing could go "
        "unnoticed. Drain the host, then run 'hactl fence test HOST'."},
    {0},
};

const HaProblem ha_problem_corosync[] = {
    {"corosync-away", CHECK, 0, "cannot query corosync",
        "corosync on this host is not responding, so the host is not a member of the cluster. Run 'systemctl status "
        "corosync', and start it."},
    {"corosync-conf", STATUS | CHECK, 2, "corosync.conf differs between hosts",
        "The host's file lists other hosts, addresses or votes than the newest copy, so it cannot join after its next "
        "restart. Run 'hactl join HOST' on it, or copy the file."},
    {"quorum-server", STATUS | CHECK, 5, "the quorum server is not voting",
        "The qnetd server is down or unreachable, or corosync-qdevice is not running on a host. Nothing happens while "
        "all hosts are up, but if half of them fail, the others lose quorum. Run 'hactl quorum status' to see which "
        "hosts have the vote."},
    {"corosync-unlike-conf", CHECK, 0, "corosync.conf is not in effect",
        "The running corosync differs from its file, so this host may form a cluster of its own and start VMs twice. "
        "After adding or removing a host, run 'corosync-cfgtool -R'. Other changes need a restart."},
    {"corosync-apart", CHECK, 0, "a host is up but not a member",
        "The host answers pings but is not in the cluster, and may start the same VMs if it considers itself alone. "
        "Join it, or check corosync there and open UDP port 5405."},
    {"corosync-path", CHECK, 0, "large packets are dropped",
        "Packets as large as the interface's MTU do not reach another host, so corosync can stall and migrations hang. "
        "Raise the MTU on the switch, or lower it on the hosts."},
    {"corosync-link-down", STATUS | CHECK, 5, "a link is down",
        "One of corosync's links between hosts is down, or keeps going down. If the last one fails, a host is fenced. "
        "Repair the network, and check it with 'corosync-cfgtool -s'. The problem disappears once the link has been up "
        "for 30 s."},
    {"corosync-one-link", CHECK, 0, "corosync has no redundant link",
        "If corosync's only network fails, no VM is recovered, or one of two hosts is fenced. Add ring1_addr, through "
        "another switch, to each host in corosync.conf."},
    {"corosync-names", CHECK, 0, "a host has no name",
        "An entry in the node list has no name, so the host's name in Pacemaker depends on name resolution. Give each "
        "host a name in corosync.conf."},
    {"corosync-own-name", CHECK, 0, "a host has two names",
        "The host's own name differs from its name in corosync.conf. Pacemaker uses the latter, but scripts and "
        "certificates use the former. Make them match."},
    {"corosync-unlisted", CHECK, 0, "corosync and Pacemaker list different hosts",
        "Pacemaker knows a host that is not in corosync's node list, and that therefore cannot join. Add it with "
        "'hactl node add', or remove it with 'hactl node remove'."},
    {"corosync-two-node", CHECK, 0, "two_node is misconfigured",
        "two_node is set with more than two hosts, or with wait_for_all: 0, so separated hosts can each have quorum "
        "and fence each other. Remove that setting from corosync.conf."},
    {"corosync-no-two-node", CHECK, 0, "two hosts cannot survive a failure",
        "If one of the two hosts fails, the other loses quorum and recovers no VMs. Add a quorum device, or set "
        "two_node: 1 in corosync.conf."},
    {"corosync-even", CHECK, 0, "the number of hosts is even",
        "If the cluster splits into equal halves, neither has quorum, and no VM is recovered. Add a quorum device or "
        "another host."},
    {"corosync-device", CHECK, 0, "the quorum device is misconfigured",
        "The quorum device has no vote, has a sync_timeout above 60 s, or is combined with two_node or wait_for_all. "
        "That delays or prevents recovery. Correct corosync.conf on every host."},
    {"corosync-votes", CHECK, 0, "expected_votes is wrong",
        "expected_votes does not match the number of hosts, so quorum may be miscalculated. Remove it from "
        "corosync.conf: the node list determines it."},
    {"corosync-clear", CHECK, 0, "cluster traffic is not encrypted",
        "Anyone on the network can read the cluster's traffic, including fence passwords, and can join the cluster. "
        "Create a key with corosync-keygen, and set crypto_cipher and crypto_hash."},
    {"corosync-transport", CHECK, 0, "the corosync transport is outdated",
        "Only the knet transport has encryption and redundant links. Set transport: knet in corosync.conf while the "
        "cluster is stopped on all hosts."},
    {"corosync-token", CHECK, 0, "the token timeout is unsuitable",
        "A long token timeout delays every failover, and one below 1000 ms gets busy hosts fenced. Change it on "
        "all hosts with 'hactl init --token TIME'."},
    {"corosync-consensus", CHECK, 0, "the consensus timeout is too long",
        "consensus is more than twice the token timeout, which delays every failover. Remove it from corosync.conf: "
        "the default is 1.2 times the token."},
    {"corosync-coefficient", CHECK, 0, "the token timeout grows with the cluster",
        "corosync lengthens the token timeout for each host beyond two, so failures are detected later. Set "
        "token_coefficient: 0 in corosync.conf."},
    {0},
};

const HaProblem ha_problem_pacemaker[] = {
    {"no-pacemaker", STATUS, 0, "hactld cannot read the CIB",
        "Without Pacemaker's configuration, this host does not know the cluster's VMs and cannot manage them. Run "
        "'systemctl status pacemaker'."},
    {"pacemaker-awaited", STATUS, 0, "hactld is waiting for Pacemaker",
        "Pacemaker is starting, or one of its daemons was restarted. VMs keep running. For up to a minute, commands "
        "wait and 'hactl status' shows the hosts' last known states. If this happens repeatedly, look in 'journalctl "
        "-u "
        "pacemaker' for daemons that were killed as unresponsive."},
    {"pacemaker-unresponsive", STATUS, 0, "Pacemaker is not responding on a host",
        "The host is still a corosync member, but its Pacemaker has left the cluster without shutting down. Its VMs "
        "keep running unmonitored until Pacemaker rejoins or the host is fenced. Run 'systemctl status pacemaker' and "
        "'journalctl -u pacemaker' on the host."},
    {"node-pending", STATUS, 0, "a host has not completed its join",
        "Pacemaker runs on the host, but the DC has not accepted it yet, and starts no VM on any host meanwhile. This "
        "normally takes seconds. If the DC has dropped the join, hactl-guard on the host causes an election. If the "
        "warning lasts longer than a minute, run 'systemctl restart hactl-guard' there."},
    {"cib-behind", STATUS | CHECK, 2, "Pacemaker has an outdated configuration on a host",
        "The host has not accepted the cluster's configuration (the CIB), and would manage the wrong VMs, or none, if "
        "it became the DC. Between Debian 12 and 13 the cause is an apostrophe in the CIB. On a Debian 12 host, search "
        "the output of 'cibadmin -Q' for the word apos and remove what has it: a failed action with "
        "'crm_resource --cleanup', and the quotes of a password file as upgrading.md describes. Then run "
        "'systemctl restart pacemaker' on the outdated host, once it runs no VM."},
    {"pacemaker-away", CHECK, 0, "cannot query Pacemaker",
        "Pacemaker on this host is not responding, so its settings, fencing and the VMs could not be checked. Run "
        "'systemctl status pacemaker', and start it."},
    {"maintenance", CHECK, 0, "maintenance mode",
        "Pacemaker does not start, stop or recover any VM. When the work is done, run 'hactl config unset "
        "maintenance-mode'."},
    {"quorum-policy", CHECK, 0, "no-quorum-policy is unsafe",
        "With ignore, or with freeze and no fencing, a split cluster runs VMs twice. With suicide, a brief loss of "
        "quorum resets hosts. Enable fencing, and set no-quorum-policy to freeze."},
    {"quorum-stops", CHECK, 0, "loss of quorum stops VMs",
        "With Pacemaker's default, a few seconds without the cluster network stop every VM. Set no-quorum-policy to "
        "freeze."},
    {"fencing-delay", CHECK, 0, "a fencing delay is unnecessary",
        "priority-fencing-delay slows recovery, although the quorum device already decides which half of a split "
        "cluster survives. Run 'hactl config set priority-fencing-delay 0'."},
    {"placement", CHECK, 0, "a host has no declared capacity",
        "placement-strategy is set, but the host has no utilization attributes, so no VM can start on it. Set the "
        "property to default, or declare the host's memory and vCPUs."},
    {"placement-stops", CHECK, 0, "VMs may be stopped to start others",
        "With this placement-strategy, Pacemaker stops running VMs to start others when memory is short. Set it to "
        "default: each host then checks its own free memory."},
    {"health-strategy", CHECK, 0, "node-health-strategy can stop VMs",
        "With migrate-on-red or only-green, Pacemaker stops every VM if all hosts are unhealthy, and moves VMs by "
        "itself during a drain. Set it to progressive, and node-health-base to 10000."},
    {"ipc-buffer", CHECK, 0, "Pacemaker's IPC buffer is too small",
        "If the CIB outgrows the buffer, it becomes unreadable. Raise PCMK_ipc_buffer on every host, then drain each "
        "host in turn and restart Pacemaker on it."},
    {"ipc-buffer-cost", CHECK, 0, "Pacemaker's IPC buffer wastes memory",
        "The buffer is at least four times as large as needed, and each connection keeps several in RAM. Lower "
        "PCMK_ipc_buffer on every host, then drain each host in turn and restart Pacemaker on it."},
    {"ipc-buffer-differs", CHECK, 0, "IPC buffer sizes differ",
        "A growing CIB may become unreadable on the hosts with the smaller buffer. Set the same PCMK_ipc_buffer "
        "everywhere, then drain each changed host and restart Pacemaker and hactld on it."},
    {"constraint-left", CHECK, 0, "a constraint was left behind",
        "A move or ban with crm_resource or pcs left a location constraint, which restricts where the VM can migrate "
        "and be recovered. Run 'crm_resource --clear --resource VM'."},
    {"pin-left", CHECK, 0, "a pin was left behind",
        "A location constraint that hactl sets for a migration belongs to none in progress, and ties the VM to a host. "
        "Delete it with the cibadmin command in the message."},
    {"virtualdomain", CHECK, 0, "a VM is not managed by hactl",
        "The VM is an ocf:heartbeat:VirtualDomain resource: hactl does not see it, and a failed migration reboots it. "
        "'hactl import-virtualdomain' takes it over without stopping it."},
    {"setting-unset", CHECK, 0, "a setting is missing",
        "A recommended cluster property or resource default is not set, and the message says what it is for. 'hactl "
        "init' without arguments applies the missing settings."},
    {"setting-differs", CHECK, 0, "a setting is not the recommended one",
        "A cluster property or resource default differs from hactl's recommendation, and the message says what that is "
        "for. Keep your value if it is intended."},
    {0},
};

const HaProblem ha_problem_sites[] = {
    {"site-version", STATUS | CHECK, 2, "a host is too old for site rules",
        "A group uses apart_by=site or prefer_site, but the host last ran an hactld older than 0.10. As the leader it "
        "drops these rules from Pacemaker when a VM or a group changes. Upgrade hactl on that host."},
    {"site-failure-quorum", CHECK, 0, "a site's failure would cost the quorum",
        "The hosts outside the site have too few votes, so they would recover nothing. Two equal sites need a third "
        "vote in a third location. No vote makes up for a site that has more than half of the hosts."},
    {"site-failure-fencing", CHECK, 0, "a site without power could not be fenced",
        "The BMCs of a site lose power with their hosts, so its VMs would wait for 'hactl fence confirm HOST'. Set up "
        "watchdog fencing, or a second fence device that does not depend on the site's power."},
    {"site-failure-capacity", CHECK, 0, "a site's VMs may not fit elsewhere",
        "The other hosts lack memory for some VMs of the site, or may not run them. 'hactl capacity --site SITE' "
        "names these VMs."},
    {"site-failure", CHECK, 0, "if a site loses power",
        "This note says which of quorum, fencing and capacity would remain. hactl cannot see where storage, fence "
        "devices and the third vote get their power and network, so check those that the note lists."},
    {0},
};
