/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The list of VMs, and one VM: its state and health, its devices, its snapshots and its history. */
import { button, change, command, sure, terminal, typed } from "./act.js";
import { follow, load } from "./answers.js";
import { el } from "./dom.js";
import { fitter, look } from "./model.js";
import { eventTable, explanation, groupLink, hostLink, link, moveReason, problemsOf, search, vmBadge, vmState, vmTable } from "./parts.js";
import { vmCount } from "./picture.js";
import { may, naming } from "./program.js";
import { answered, badge, badgeOf, card, commas, dotted, empty, facts, meter, needsAdministrator, table, top } from "./table.js";
import { _, bytes, duration, memory, milliseconds, moment, number } from "./words.js";

const HISTORY = "10";

export function vms({ model, filter, narrow }) {
    const found = model.vms.filter(fitter(filter));
    return [
        top(_("Virtual machines"), vmCount(model.vms.length), model.vms.length > 0 && search(model, filter, narrow)),
        el("section", { class: "card" }, found.length ? vmTable(found, 200) : empty(model.vms.length ? _("No matching VMs") : _("There are no VMs yet. Add one with 'hactl vm create' or 'hactl vm add'."))),
        terminal(["vm", "list"]),
    ];
}

/* ---- the header ---- */

function title(vm) {
    const kind = look(vm);
    return kind === "runs" && vm.node ? _("$0 is running on $1", vm.name, vm.node) : kind === "moves" ? _("$0 is migrating", vm.name) : vm.node ? _("$0: $1, on $2", vm.name, vmState(vm), vm.node) : `${vm.name}: ${vmState(vm)}`;
}

function buttons(vm) {
    if (!vm.managed)
        return [el("span", { class: "soft" }, _("The cluster does not manage this VM."))];
    if (!may("operator"))
        return [];
    return vm.wanted === "stopped" || vm.state === "stopped" ? [button("operator", _("Start"), () => change(["vm", "start", vm.name]), { class: "main" })] :
        [link(["migrate", vm.name], _("Migrate"), { class: "button" }), button("operator", _("Restart"), sure(_("Shut $0 down and start it again?", vm.name), ["vm", "restart", vm.name])),
            button("operator", _("Shut down"), sure(_("Shut $0 down, and keep it off?", vm.name), ["vm", "stop", vm.name]))];
}

/* ---- state and health ---- */

/* Cockpit's own page for VMs has the console; it knows only the host that it runs on. */
function console(model, vm) {
    if (!["running", "paused"].includes(vm.state))
        return null;
    return vm.node === model.status.self ? el("button", { class: "plain", onclick: () => globalThis.cockpit.jump(`/machines#vm?name=${encodeURIComponent(vm.name)}&connection=system`) }, _("Open console")) :
        vm.managed && command(typed(["vm", "console", vm.name]));
}

function overview(model, vm) {
    const { data } = load(naming(["vm", "show"], vm.name)), cpu = data && data.cpu_permille !== null && vm.vcpus > 0 && vm.state !== "stopped";
    return card(_("Overview"), facts([
        [_("State"), vmBadge(vm)], [_("Host"), vm.node && hostLink(vm.node)],
        [_("Group"), vm.group && [groupLink(vm.group), " ", may("admin") && link(["assign", vm.group, vm.name], _("Change group"), { class: "aside" })]],
        [_("Memory"), vm.mem_mib && memory(vm.mem_mib)], [_("vCPUs"), vm.vcpus && number(vm.vcpus)], [_("CPU usage"), cpu && meter(data.cpu_permille / 1000 / vm.vcpus, _("CPU usage"))],
        [_("Home host"), vm.home && vm.home !== vm.node && hostLink(vm.home)], [_("Starts at the undrain of"), vm.parked && hostLink(vm.parked)],
        [_("UUID"), data && data.uuid], [_("Console"), console(model, vm)],
    ]));
}

const GUESTS = () => ({ well: ["good", _("healthy")], ill: ["bad", _("unhealthy")], silent: ["warn", _("not responding")] });

function healthRows(model, vm) {
    const probes = (model.group(vm.group) || {}).health || [];
    return [
        [_("Guest"), probes.length ? badgeOf(GUESTS(), vm.guest === "unknown" ? null : vm.guest) : badge("off", _("not monitored")),
            probes.length ? dotted([probes.join(", "), vm.guest_since_s && _("since $0", moment(vm.guest_since_s)), vm.guest_why]) : _("its group has no health probes")],
        [_("Cluster actions"), vm.failure || vm.unmet ? badge("bad", _("failed")) : badge("good", _("no failures")), vm.unmet || vm.failure],
        [_("Banned hosts"), vm.barred.length ? badge("warn", _("banned")) : badge("good", _("none")), commas(vm.barred.map(hostLink))],
        [_("Definition"), vm.differs ? badge("warn", _("changed outside hactl")) : vm.definition_waits ? badge("busy", _("pending change")) : badge("good", _("up to date")),
            vm.differs || vm.definition_waits && _("a changed definition takes effect at the next start: see 'hactl vm diff $0'", vm.name)],
    ];
}

const health = (model, vm) => card(_("Health"), table([[_("Check"), row => row[0], "tight"], [_("State"), row => row[1], "tight"], [_("Details"), row => row[2], "long"]], healthRows(model, vm), row => row[0]));

/* ---- devices and snapshots ---- */

const DRIVES = () => ({ disk: _("disk"), cdrom: _("CD-ROM") });
const NETWORKS = () => ({ bridge: _("bridge"), network: _("libvirt network") });

const disks = ({ disks: all }) => table([
    [_("Target"), disk => disk.target, "tight"], [_("Device"), disk => dotted([DRIVES()[disk.device] || disk.device, disk.read_only && _("read-only")]), "tight"], [_("Bus"), disk => disk.bus], [_("Format"), disk => disk.format],
    [_("Size"), disk => disk.size_bytes && bytes(disk.size_bytes), "number"], [_("Source"), disk => disk.source ? el("code", {}, disk.source) : _("no medium")],
], all, (disk, i) => i, _("This VM has no disks."));

const interfaces = ({ interfaces: all }) => table([
    [_("MAC address"), nic => nic.mac && el("code", {}, nic.mac), "tight"], [_("Model"), nic => nic.model], [_("Type"), nic => NETWORKS()[nic.type] || nic.type], [_("Source"), nic => nic.source], [_("VLAN"), nic => nic.vlan],
], all, (nic, i) => i, _("This VM has no network interfaces."));

const SNAPSHOTS = () => ({
    complete : [ "good", _("complete") ],
    creating : [ "warn", _("being created") ],
    deleting : [ "warn", _("being deleted") ],
    reverting : [ "warn", _("being reverted to") ]
});
const consistency = snapshot => snapshot.guest_unknown ? _("unknown") : !snapshot.running ? _("VM was off") : snapshot.frozen ? _("file systems frozen") : _("crash-consistent");

const snapshots = ({ snapshots: all }) => table([
    [_("Name"), snapshot => snapshot.name], [_("Created"), snapshot => snapshot.created_s && moment(snapshot.created_s), "tight"], [_("State"), snapshot => badgeOf(SNAPSHOTS(), snapshot.state), "tight"],
    [_("Consistency"), consistency], [_("Disks"), snapshot => snapshot.disks.map(({ disk }) => disk).join(", ")], [_("Description"), snapshot => snapshot.description, "long"],
], all.slice().reverse(), snapshot => snapshot.name, _("This VM has no snapshots."));

const BACKUPS = () => ({ full: _("full backup"), incremental: _("incremental backup") });
const backupTable = ({ backups: all }) => table([
    [_("Time"), backup => moment(backup.time_s), "tight"], [_("Type"), backup => BACKUPS()[backup.kind]], [_("Size"), backup => bytes(backup.size_bytes), "number"],
], all.slice().reverse(), (backup, i) => i, _("This VM has no backups."));

/* A cluster without a backup directory refuses the question, and has no such card. */
function backups(vm) {
    const answer = may("admin") && load(["vm", "backups", vm.name], "admin");
    return answer && answer.data && card(_("Backups"), answered(answer, backupTable));
}

function devices(vm) {
    if (!may("admin"))
        return card(_("Disks and network interfaces"), needsAdministrator(_("These are part of the VM's definition, which only administrators may read.")));
    const answer = follow(["vm", "devices", vm.name], "admin");
    return [card(_("Disks"), answered(answer, disks)), card(_("Network interfaces"), answered(answer, interfaces))];
}

/* ---- history ---- */

const RESULTS = () => ({ landed: ["good", _("completed")], failed: ["bad", _("failed")], cancelled: ["off", _("canceled")], lost: ["bad", _("lost")] });

const migrations = ({ moves }) => table([
    [_("Time"), move => moment(move.time_s), "tight"], [_("From"), move => move.from && hostLink(move.from)], [_("To"), move => move.to && hostLink(move.to)], [_("Reason"), moveReason],
    [_("Result"), move => [badgeOf(RESULTS(), move.result), move.mode === "restart" && el("div", { class: "soft" }, _("restart, not a live migration")), move.text && el("div", { class: "soft" }, move.text)]], [_("Duration"), move => move.move_ms && duration(move.move_ms), "number"],
    [_("Downtime"), ({ transfer }) => transfer && transfer.pause_ms !== null && milliseconds(transfer.pause_ms), "number"], [_("Transferred"), ({ transfer }) => transfer && transfer.sent_bytes && bytes(transfer.sent_bytes), "number"],
], moves.slice().reverse(), move => move.id, _("This VM has not been migrated."));

export function vm(app) {
    const { model, path: [, name] } = app, one = model.vm(name);
    if (!one)
        return [top(_("There is no VM named $0", name || ""), link(["vms"], _("All VMs")))];
    return [
        top(title(one), link(["vms"], _("All VMs")), buttons(one)), problemsOf(model, name),
        el("div", { class: "pair even" }, overview(model, one), one.managed && health(model, one)),
        one.managed && [devices(one), card(_("Snapshots"), answered(follow(["snapshot", "list", name]), snapshots)), backups(one),
            card(_("Migration history"), answered(follow(["migrate", "history", name, "-n", HISTORY]), migrations))],
        card(_("Recent events"), answered(follow(["events", `--vm=${name}`, "-n", HISTORY]), eventTable)),
        explanation(app, _("Why the VM runs here, and where else it could run"), name), terminal(naming(["vm", "show"], name)),
    ];
}
