/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Rolling updates of the hosts: the plan of the next one, the one under way, and the past ones. */
import { button, change, sure, terminal } from "./act.js";
import { follow, load } from "./answers.js";
import { el } from "./dom.js";
import { hostLink, link, vmLink } from "./parts.js";
import { may, naming } from "./program.js";
import { answered, badge, badgeOf, card, commas, dotted, needsAdministrator, table, top } from "./table.js";
import { _, count, duration, memory, milliseconds, moment, number } from "./words.js";

const STATES = () => ({ running: ["busy", _("in progress")], halted: ["bad", _("halted")], ended: ["off", _("ended")] });
const START = ["update", "--wait=no"];

const lasted = (from_s, to_s) => from_s && to_s && duration((to_s - from_s) * 1000);
const hostState = host => host.halted && !host.ended_s ? [badge("bad", _("halted")), el("div", { class: "soft long" }, host.halted)] : host.ended_s ? badge("good", _("updated")) : badge("busy", _("in progress"));

const hostTable = hosts => table([
    [_("Host"), host => hostLink(host.node)], [_("State"), hostState], [_("Started"), host => host.begun_s && moment(host.begun_s), "tight"],
    [_("Duration"), host => lasted(host.begun_s, host.ended_s), "number"], [_("Installed"), host => host.installed],
], hosts, host => host.node, _("No host has been started yet."));

const planTable = model => ({ hosts }) => table([
    [_("Order"), host => number(hosts.indexOf(host) + 1), "tight"], [_("Host"), host => hostLink(host.node)], [_("Version"), host => (model.node(host.node) || {}).version, "tight"],
    [_("State"), host => host.ready ? badge("good", _("ready")) : badge("warn", _("blocked")), "tight"], [_("VMs"), host => number(host.vms), "number"], [_("Memory"), host => memory(host.memory_mib), "number"],
    [_("Estimated time"), host => host.about_s && duration(host.about_s * 1000), "number"], [_("Notes"), host => [host.why, host.costs].filter(Boolean).map(text => el("div", {}, text))],
], hosts, host => host.node);

const historyTable = ({ updates: all }) => table([
    [_("Started"), one => link(["update", String(one.id)], moment(one.id)), "tight"], [_("State"), one => badgeOf(STATES(), one.state), "tight"], [_("Hosts"), one => commas(one.hosts.map(host => host.node))],
    [_("Duration"), one => lasted(one.id, one.ended_s), "number"], [_("Request"), one => one.asked, "long"], [_("Result"), one => one.end],
], all.slice().reverse(), one => one.id, _("No rolling update has been run yet."));

function underWay(model, current) {
    return card([_("Current update"), badgeOf(STATES(), current.state),
        current.state === "halted" && may("admin") && button("admin", _("Continue the update"), sure(_("Has the cause been repaired? The update will continue."), START, "admin"), { class: "main" }),
        may("operator") && button("operator", _("Stop the update"), () => change(["update", "stop"]))],
    current.state === "running" && model.status.update && el("p", { class: "lead-in" }, model.status.update), hostTable(current.hosts));
}

function next(model) {
    const answer = load(["update", "--dry-run"]), question = _("Update all hosts now? One after another, each host is drained, updated, and rebooted if necessary.");
    return card([_("Next update"), may("admin") && button("admin", _("Update all hosts"), sure(question, START, "admin"), { class: "main", disabled: !answer.data || Boolean(answer.error) })],
        answered(answer, planTable(model)), !may("admin") && needsAdministrator(_("Only administrators can start an update.")));
}

export function updates({ model }) {
    const past = follow(["update", "list"]), current = past.data && past.data.updates.slice(-1).find(one => one.state !== "ended");
    return [
        top(_("Updates"), _("A rolling update installs the distribution's updates on one host at a time, while its VMs run on the other hosts.")),
        current ? underWay(model, current) : next(model), card(_("History"), answered(past, historyTable)), terminal(current ? ["update", "show"] : ["update", "--dry-run"]),
    ];
}

/* ---- one update ---- */

const packages = (title, lines) => lines.length > 0 && el("details", {}, el("summary", {}, title), el("ul", { class: "plain-list" }, lines.map(line => el("li", {}, el("code", {}, line)))));

const details = host => card(host.node,
    packages(count(host.packages.length, "$0 package changed", "$0 packages changed"), host.packages), packages(count(host.packages_left_out.length, "$0 package was kept back", "$0 packages were kept back"), host.packages_left_out),
    table([[_("VM"), one => vmLink(one.vm)], [_("Longest downtime"), one => one.worst_pause_ms !== null && milliseconds(one.worst_pause_ms), "number"]], host.vms, one => one.vm, _("No VMs were migrated.")));

export function update({ path: [, id] }) {
    const words = naming(["update", "show"], id || ""), answer = follow(words), { data } = answer;
    return [
        top(data ? _("Update of $0", moment(data.id)) : _("Updates"), dotted([link(["updates"], _("All updates")), data && data.asked, data && data.end])),
        card([_("Hosts"), data && badgeOf(STATES(), data.state)], answered(answer, ({ hosts }) => hostTable(hosts))), data && el("div", { class: "pair" }, data.hosts.map(details)), terminal(words),
    ];
}
