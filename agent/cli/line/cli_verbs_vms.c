/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs for VMs and groups of them. */
#include "agent/cli/line/cli_verbs_private.h"

#include "agent/cli/verbs/cmd.h"

#define GROUP_KEYS                                                                                                     \
    "tier=1..5 (1 is recovered first), restarts=N, restart_window_s=N (failures on one host before the VM moves "      \
    "on),\n"                                                                                                           \
    "evacuation=live|live-or-restart|never|stop, affinity=none|together|apart, affinity_strength=soft|hard,\n"         \
    "only_on=NODE,..., only_on_strength=soft|hard, prefer=NODE,..., prefer_strength=soft|hard, after=GROUP,...,\n"     \
    "ready=started|agent|tcp, ready_port=N, ready_delay_s=N, migration=NAME, alert=evacuate|report,\n"                 \
    "balance=auto|suggest|never, on_shutdown=restart|stay-off, on_storage_loss=restart|wait|fence,\n"                  \
    "storage_loss_delay_s=30, shutdown_s=280,\n"                                                                       \
    "health=agent,panic,tcp:PORT,http:PORT/PATH, health_delay_s=120, health_every_s=10, health_misses=3,\n"            \
    "on_unhealthy=report|restart, health_restarts=3, health_window_s=86400, health_dump=no|yes.\n"                     \
    "The keys are those of a manifest; " HACTL_DOC_DIR "/groups.md explains them."

const CliVerb cli_verbs_vms[] = {
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm list",
        .arguments = "[NODE|GROUP|VM]",
        .args_max = 1,
        .options = TABLE_OPTIONS | CLI_OPTION_NODE | CLI_OPTION_GROUP | CLI_OPTION_PENDING,
        .summary = "The VMs, where they run and how",
        .examples = "hactl vm list\nhactl vm list --group db      # which VMs of group db, and where\nhactl vm list "
                    "--node node3 --json\n"
                    "hactl vm list --pending       # whose changed definition waits for 'hactl vm restart'\n",
        .run = cmd_vm_list},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm show",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = TABLE_OPTIONS,
        .summary = "One VM: state, place, move, last error",
        .examples = "hactl vm show web1\n",
        .run = cmd_vm_show},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm add",
        .arguments = "--xml FILE|--from-libvirt NAME|--from-uri URI VM",
        .options = WAIT_OPTIONS | CLI_OPTION_FROM_URI | CLI_OPTION_COPY_STORAGE | CLI_OPTION_XML | CLI_OPTION_CHECK |
                   CLI_OPTION_FROM_LIBVIRT | CLI_OPTION_STOPPED | CLI_OPTION_ALLOW_LOCAL_DISK | CLI_OPTION_GROUP |
                   CLI_OPTION_STRICT | CLI_OPTION_CPU,
        .summary = "Hand a VM to the cluster",
        .about = "The definition is copied to every host. Give one of --xml, --from-libvirt and --from-uri.\n"
                 "--check FILE says beforehand what would become of it: exit status 0, 11 with warnings, 5 refused.",
        .surplus = "hactl vm add --xml {0}",
        .examples = "hactl vm add --check web1.xml         # would it be taken? may it move live? changes nothing\n"
                    "hactl vm add --xml web1.xml           # define and start it\n"
                    "hactl vm add --from-libvirt web1      # take over a domain of this host, running or not\n"
                    "hactl vm add --from-uri qemu+ssh://old/system web1  # from another host, running\n"
                    "hactl vm add --xml web1.xml --group web # with the tier and the rules of group web\n"
                    "hactl vm add --xml web1.xml --stopped # define it only\n",
        .run = cmd_vm_add},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm remove",
        .arguments = "VM...",
        .args_min = 1,
        .args_max = G_MAXUINT,
        .options = WAIT_OPTIONS,
        .summary = "Take VMs out of the cluster's care",
        .examples = "hactl vm remove web1\n",
        .run = cmd_vm_remove},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm start",
        .arguments = "VM...",
        .args_min = 1,
        .args_max = G_MAXUINT,
        .options = WAIT_OPTIONS | CLI_OPTION_STRICT,
        .summary = "Start VMs and keep them running",
        .examples = "hactl vm start web1 web2\n"
                    "hactl vm start web1 --wait=no\n"
                    "hactl vm start web1 --strict    # not if a host's loss would then leave a VM without a place\n",
        .run = cmd_vm_start},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm stop",
        .arguments = "VM...",
        .args_min = 1,
        .args_max = G_MAXUINT,
        .options = WAIT_OPTIONS | CLI_OPTION_FORCE,
        .summary = "Shut VMs down and keep them down",
        .about = "The guest is asked to shut down, and switched off when it has not done so in the time of its group "
                 "(shutdown_s, 280 s). With --force it "
                 "is\nswitched off at once, as by pulling its plug.",
        .examples = "hactl vm stop web1\nhactl vm stop web1 --force\n",
        .run = cmd_vm_stop},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm restart",
        .arguments = "VM...",
        .args_min = 1,
        .args_max = G_MAXUINT,
        .options = WAIT_OPTIONS | CLI_OPTION_FORCE,
        .summary = "Shut VMs down and start them, as they were changed",
        .about = "The guest is asked to shut down, and switched off when it has not done so in the time of its group "
                 "(shutdown_s, 280 s);\nwith --force it is switched off at once. Refused where the VM would not start "
                 "again. Ctrl-C leaves the restart\nto the cluster. A mere reboot, 'virsh reboot VM', changes nothing "
                 "of the definition.",
        .examples = "hactl vm list --pending    # which VMs wait for one?\n"
                    "hactl vm restart web1\n",
        .run = cmd_vm_restart},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm resume",
        .arguments = "VM...",
        .args_min = 1,
        .args_max = G_MAXUINT,
        .options = WAIT_OPTIONS,
        .summary = "Let guests go on that stand still: after an I/O error, or by virsh suspend",
        .examples = "hactl vm resume web1\n",
        .run = cmd_vm_resume},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm set",
        .arguments = "VM [--memory SIZE] [--vcpu N] [--cpu=cluster]",
        .args_min = 1,
        .args_max = 1,
        .options = CLI_OPTION_MEMORY | CLI_OPTION_VCPU | CLI_OPTION_CPU | CLI_OPTION_JSON,
        .summary = "Give a VM another size or processor, from its next start",
        .about = "Nothing is restarted: the change waits for the VM's next start. 'hactl vm diff VM' shows what waits.",
        .surplus = "hactl vm set {0} --{1}",
        .examples = "hactl vm set web1 --memory 4G\nhactl vm set web1 --vcpu 4 --memory 512M\n"
                    "hactl vm set web1 --cpu=cluster   # what every host has, so that it can move live to each\n",
        .run = cmd_vm_set},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm edit",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = CLI_OPTION_ALLOW_LOCAL_DISK | CLI_OPTION_JSON,
        .summary = "Edit a VM's libvirt XML, for its next start",
        .about = "Opens $VISUAL, $EDITOR or vi. What can't be accepted is said, and can be edited again. Name and uuid "
                 "can't\n"
                 "change. If somebody else changed the VM meanwhile, that is said and nothing is overwritten.",
        .examples = "hactl vm edit web1\nEDITOR=nano hactl vm edit web1\n",
        .run = cmd_vm_edit},
    {.subject = CLI_SUBJECT_VMS,
        .name = "vm diff",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = CLI_OPTION_JSON,
        .summary = "What changes at a VM's next start",
        .examples = "hactl vm diff web1\n",
        .run = cmd_vm_diff},
    {.subject = CLI_SUBJECT_VMS,
        .name = "import-virtualdomain",
        .arguments = "[RESOURCE...]",
        .args_max = G_MAXUINT,
        .options = CLI_OPTION_DRY_RUN | CLI_OPTION_ALLOW_LOCAL_DISK | CLI_OPTION_JSON,
        .summary = "Take over ocf:heartbeat:VirtualDomain resources, their VMs run on",
        .about = "All of them, or those named. Every step is rehearsed with Pacemaker's scheduler first: nothing is "
                 "done if\n"
                 "anything would start, stop or move. The VM bears its domain's name, its definition is what the "
                 "resource's\n"
                 "config file says here. If it is interrupted, the same command on the same host goes on.",
        .examples =
            "hactl import-virtualdomain --dry-run   # each resource, each step, and what can't be carried over\n"
            "hactl import-virtualdomain vm-web1\n",
        .run = cmd_import_virtualdomain},
    {.subject = CLI_SUBJECT_VMS,
        .name = "migrate list",
        .arguments = "",
        .options = TABLE_OPTIONS,
        .not_with = "--to",
        .summary = "The moves under way",
        .about = "A VM of that name is moved with --to: hactl migrate list --to node2.",
        .surplus = "hactl migrate show {0}",
        .examples = "hactl migrate list\n",
        .run = cmd_migrate_list},
    {.subject = CLI_SUBJECT_VMS,
        .name = "migrate show",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = TABLE_OPTIONS,
        .not_with = "--to",
        .summary = "A VM's move, and what its last one took",
        .examples = "hactl migrate show web1\n",
        .run = cmd_migrate_show},
    {.subject = CLI_SUBJECT_VMS,
        .name = "migrate history",
        .arguments = "[VM]",
        .args_max = 1,
        .options = TABLE_OPTIONS | CLI_OPTION_LINES | CLI_OPTION_SINCE | CLI_OPTION_UNTIL,
        .not_with = "--to",
        .summary = "Past moves: time, pause, what was sent",
        .examples = "hactl migrate history\nhactl migrate history web1 --since 7d\n",
        .run = cmd_migrate_history},
    {.subject = CLI_SUBJECT_VMS,
        .name = "migrate stats",
        .arguments = "",
        .options = TABLE_OPTIONS | CLI_OPTION_SINCE | CLI_OPTION_UNTIL,
        .not_with = "--to",
        .summary = "Moves by pair of hosts: medians, failures",
        .surplus = "hactl migrate history {0}",
        .examples = "hactl migrate stats --since 30d\n",
        .run = cmd_migrate_stats},
    {.subject = CLI_SUBJECT_VMS,
        .name = "migrate cancel",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = WAIT_OPTIONS,
        .not_with = "--to",
        .summary = "Take a move back: the VM stays",
        .about = "Moves of a drain or a return end with 'hactl undrain NODE'. In post-copy the guest runs on the "
                 "target already:\nthat can't be cancelled.",
        .examples = "hactl migrate cancel web1\n",
        .run = cmd_migrate_cancel},
    {.subject = CLI_SUBJECT_VMS,
        .name = "migrate",
        .arguments = "VM [--to NODE]",
        .args_min = 1,
        .args_max = 1,
        .options = JOB_OPTIONS | CLI_OPTION_TO | CLI_OPTION_CHECK_ONLY | CLI_OPTION_POLICY | CLI_OPTION_TRANSPORT |
                   CLI_OPTION_COPY_STORAGE | CLI_OPTION_TO_URI,
        .summary = "Move a VM live",
        .about =
            "A guest may change its memory faster than the network carries it. Its migration policy then decides:\n"
            "  gentle          give up early; the guest notices next to nothing\n"
            "  fast            slow the guest, and pause it for up to 4 s\n"
            "  must-finish     slow it, pause it; if that is not enough, post-copy or one long pause\n"
            "  never-throttle  the same without slowing it",
        .surplus = "hactl migrate {0} --to {1}",
        .examples = "hactl migrate web1              # to the node that suits it best\n"
                    "hactl migrate web1 --to node2\n"
                    "hactl migrate web1 --dry-run    # where would it go, and why\n"
                    "hactl migrate web1 --to node2 --check  # would that work? changes nothing\n"
                    "hactl migrate db1 --to node2 --policy must-finish\n"
                    "hactl migrate web1 --to-uri qemu+ssh://other/system  # out of the cluster\n"
                    "hactl migrate ci1 --to node2 --copy-storage  # its disk is on its host alone\n",
        .run = cmd_migrate},
    {.subject = CLI_SUBJECT_VMS,
        .name = "balance",
        .arguments = "",
        .options = CLI_OPTION_DRY_RUN | CLI_OPTION_PLAN_OFF | CLI_OPTION_JSON,
        .summary = "Level the load now, in as little time as it takes",
        .about =
            "VMs move live, away from nodes whose VMs take more CPU than those of others. Groups whose balance is\n"
            "'never' are left alone. By itself hactl does the same, more carefully: see hactl-balance-level in "
            "hactl(8).",
        .examples = "hactl balance --dry-run   # which moves, and the numbers that decide each\n"
                    "hactl balance --plan-off  # which nodes could be off tonight; changes nothing\n"
                    "hactl balance\n",
        .run = cmd_balance},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group list",
        .arguments = "",
        .options = TABLE_OPTIONS,
        .summary = "The groups and their rules",
        .surplus = "hactl group show {0}",
        .examples = "hactl group list\n",
        .run = cmd_group_list},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group show",
        .arguments = "GROUP",
        .args_min = 1,
        .args_max = 1,
        .options = CLI_OPTION_JSON,
        .summary = "One group: its policy, its VMs",
        .examples = "hactl group show web\n",
        .run = cmd_group_show},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group create",
        .arguments = "GROUP [KEY=VALUE...]",
        .args_min = 1,
        .args_max = G_MAXUINT,
        .options = CLI_OPTION_JSON | CLI_OPTION_STRICT,
        .summary = "Make a group of VMs with a policy",
        .about = GROUP_KEYS,
        .examples = "hactl group create db tier=1 ready=tcp ready_port=5432\n"
                    "hactl group create web after=db affinity=apart affinity_strength=hard\n",
        .run = cmd_group_create},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group set",
        .arguments = "GROUP KEY=VALUE...",
        .args_min = 2,
        .args_max = G_MAXUINT,
        .options = CLI_OPTION_JSON | CLI_OPTION_STRICT,
        .summary = "Change a group's policy",
        .about = "What is not named stays as it is.\n" GROUP_KEYS,
        .examples = "hactl group set web evacuation=live-or-restart\n"
                    "hactl group set web only_on=node1,node2 only_on_strength=hard\n"
                    "hactl group set web only_on=        # no rule any more\n",
        .run = cmd_group_set},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group delete",
        .arguments = "GROUP",
        .args_min = 1,
        .args_max = 1,
        .options = CLI_OPTION_JSON,
        .summary = "Delete a group that has no VMs",
        .examples = "hactl group delete web\n",
        .run = cmd_group_delete},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group add",
        .arguments = "GROUP VM...",
        .args_min = 2,
        .args_max = G_MAXUINT,
        .options = CLI_OPTION_JSON | CLI_OPTION_STRICT,
        .summary = "Put VMs into a group, out of the one they were in",
        .examples = "hactl group add web web1 web2\n",
        .run = cmd_group_add},
    {.subject = CLI_SUBJECT_GROUPS,
        .name = "group remove",
        .arguments = "GROUP VM...",
        .args_min = 2,
        .args_max = G_MAXUINT,
        .options = CLI_OPTION_JSON,
        .summary = "Put VMs of a group back into the group default",
        .examples = "hactl group remove web web2\n",
        .run = cmd_group_remove},
    {0},
};
