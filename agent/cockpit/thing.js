/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One VM, or one host: why it is as it is, what it has, what can be done with it. */
import { act, button, terminal } from "./act.js";
import { forget, load } from "./answers.js";
import { el } from "./dom.js";
import { condition, look, usedOn } from "./model.js";
import { block, conditionText, eventList, hostLink, link, remedy, vmState, vmTable } from "./parts.js";
import { freeText, fullness, host as drawHost, legend, vmCount } from "./picture.js";
import { may } from "./program.js";
import { _, ago, memory, number } from "./words.js";

const facts = entries => el("dl", { class: "facts" }, entries.filter(entry => entry && entry[1]).map(([name, value]) => el("div", {}, el("dt", {}, name), el("dd", {}, value))));
const top = (title, under, ...buttons) => el("header", { class: "row top" }, el("div", { class: "grow" }, el("h1", {}, title), under && el("p", { class: "soft" }, under)), el("div", { class: "row buttons" }, buttons));
const nothing = (text) => [top(text, link([], _("Overview")))];

function explained(answer, title) {
    const lines = answer.data ? answer.data.lines : [];
    return el("section", { class: "card" }, el("h2", {}, title), answer.error && el("p", { role: "alert" }, answer.error),
        !answer.data && !answer.error && el("p", { class: "soft" }, _("Loading…")), el("ul", { class: "plain-list" }, lines.map((line, i) => el("li", { class: i ? "" : "lead" }, line))));
}

const problemsOf = (model, name) => model.status.problems.filter(problem => problem.subject === name).map((problem, i) => el("section", { class: `cause ${problem.severity}`, "data-key": `${i}` },
    el("p", {}, problem.text), remedy(problem.remedy, problem.commands)));

const change = words => act(words, forget);

/* What interrupts a guest is asked twice. */
const sure = (question, words) => () => {
    if (window.confirm(question))
        change(words);
};

/* ---- a VM ---- */

function title(vm) {
    const kind = look(vm);
    return kind === "runs" && vm.node ? _("$0 is running on $1", vm.name, vm.node) : kind === "moves" ? _("$0 is migrating", vm.name) : vm.node ? _("$0: $1, on $2", vm.name, vmState(vm), vm.node) : `${vm.name}: ${vmState(vm)}`;
}

function vmButtons(vm) {
    if (!vm.managed)
        return [el("span", { class: "soft" }, _("The cluster does not manage this VM."))];
    if (!may("operator"))
        return [];
    return vm.wanted === "stopped" || vm.state === "stopped" ? [button("operator", _("Start"), () => change(["vm", "start", vm.name]), { class: "main" })] :
        [link(["migrate", vm.name], _("Migrate"), { class: "button" }), button("operator", _("Restart"), sure(_("Shut $0 down and start it again?", vm.name), ["vm", "restart", vm.name])),
            button("operator", _("Shut down"), sure(_("Shut $0 down, and keep it off?", vm.name), ["vm", "stop", vm.name]))];
}

/* Cockpit's own page for VMs has the console; it knows the host that it runs on alone. */
function console(model, vm) {
    return vm.node === model.status.self && ["running", "paused"].includes(vm.state) &&
        el("button", { class: "small", onclick: () => globalThis.cockpit.jump(`/machines#vm?name=${encodeURIComponent(vm.name)}&connection=system`) }, _("Open console"));
}

export function vm({ model, path: [, name] }) {
    const one = model.vm(name), moves = one && one.managed && load(["explain", name, "--moves"]);
    if (!one)
        return nothing(_("There is no VM named $0", name || ""));
    return [
        top(title(one), [one.group && [_("group"), " ", link(["groups", one.group], one.group)], one.node && [" · ", hostLink(one.node)]], vmButtons(one)),
        el("div", { class: "causes" }, problemsOf(model, name)),
        el("div", { class: "pair" }, explained(load(["explain", name]), _("Placement")),
        el("section", { class: "card" }, el("h2", {}, _("Details")), facts([[_("memory"), one.mem_mib && memory(one.mem_mib)], [_("vCPUs"), one.vcpus && number(one.vcpus)],
            [_("home host"), one.home && one.home !== one.node && hostLink(one.home)], [_("starts at the undrain of"), one.parked && hostLink(one.parked)],
            [_("pending change"), one.definition_waits && _("a changed definition takes effect at the next start: see 'hactl vm diff $0'", name)], [_("changed outside hactl"), one.differs],
            [_("banned from"), one.barred.join(", ")]]), console(model, one))),
        moves && explained(moves, _("Migration history")), terminal(["explain", name]),
    ];
}

/* ---- a host ---- */

function alert(node, { component, told_by: told, counts, acknowledged }) {
    const words = ["alert", "ack", node, component];
    return el("li", { "data-key": component }, el("b", { class: counts ? "alarm" : "soft" }, component), " ", told.map(one => one.text).filter(Boolean).join("; "), " ",
        acknowledged ? el("span", { class: "soft" }, _("acknowledged")) : may("operator") && el("button", { class: "small", onclick: () => change(words) }, _("Acknowledge")));
}

const GRADES = () => ({ healthy: _("No hardware alerts."), unknown: _("The hardware is not being monitored: see 'hactl health'."), watch: _("A component has a minor alert: keep an eye on it."), degraded: _("The hardware is degraded: this host receives a VM only if no other host can run it."), failing: _("The hardware is failing.") });
function hardware(name) {
    const { data } = load(["health", name]), [one] = data ? data.nodes : [];
    return one && el("section", { class: "card" }, el("h2", {}, _("Hardware")), el("p", {}, GRADES()[one.grade], one.held && ` ${_("The host's VMs are not being evacuated: $0", one.held)}`), el("ul", { class: "plain-list" }, one.alerts.map(found => alert(name, found))));
}

function hostButtons(node) {
    const away = node.drain !== "none" || node.standby;
    return [may("operator") && node.state === "online" && link([away ? "undrain" : "drain", node.name], away ? _("Undrain") : _("Drain"), { class: "button main" }), link(["lose", node.name], _("What if this host fails?"), { class: "button" })];
}

export function host({ model, path: [, name] }) {
    const node = model.node(name);
    if (!node)
        return nothing(_("There is no host named $0", name || ""));
    const vms = model.on(name), used = usedOn(model, node), [, frame] = condition(node), full = fullness(used, node);
    const events = model.status.events.filter(event => [event.node, event.from, event.to].includes(name)).slice(-6).reverse();
    return [
        top(conditionText(node) ? `${name}: ${conditionText(node)}` : name, [vmCount(vms.length), _("memory $0 full", full), node.drain_by && _("drained by $0", node.drain_by), node.drain_reason, node.drain_since_s && ago(model.status.time_s - node.drain_since_s)].filter(Boolean).join(" · "), hostButtons(node)),
        el("div", { class: "causes" }, problemsOf(model, name)),
        el("div", { class: "pair" }, el("section", { class: "card" }, el("div", { class: "row" }, el("h2", { class: "grow" }, _("VMs on this host")), legend([["runs", _("running")], ["moves", _("migrating")], ["bad", _("needs attention")], ["empty", _("free memory")]])),
            el("ul", { class: "hosts few alone" }, drawHost(node, { few: true, prefix: "", frame, state: "", said: "", items: vms.map(block), free: freeText(used, node) })), vms.length > 8 && vmTable(model, vms)),
        el("div", {}, explained(load(["explain", name]), _("Status")), hardware(name))),
        node.storage.length > 0 && el("section", { class: "card" }, el("h2", {}, _("Storage and other resources that VMs need")), el("ul", { class: "plain-list" }, node.storage.map(storage => el("li", { class: storage.ok ? "" : "alarm" }, el("code", {}, storage.key), " ", storage.ok ? _("available") : storage.reason)))),
        events.length > 0 && el("section", { class: "card" }, el("h2", {}, _("Recent events")), eventList(events, model.status.time_s)), terminal(["node", "show", name]),
    ];
}
