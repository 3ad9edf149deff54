/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The list of hosts with their sites, and one host: its load, its VMs, its hardware, its storage. */
import { change, terminal } from "./act.js";
import { follow, load } from "./answers.js";
import { el } from "./dom.js";
import { fenceBadge, powerLoss } from "./fencing.js";
import { gradeBadge, hardware } from "./hardware.js";
import { capacityOf, condition, isEvacuation, sitesOf, usedOn } from "./model.js";
import { block, conditionText, eventTable, explanation, hostBadge, hostLink, link, problemsOf, vmTable } from "./parts.js";
import { freeText, fullness, host as drawHost, legend, vmCount } from "./picture.js";
import { may } from "./program.js";
import { hostStorage } from "./storage.js";
import { answered, card, commas, dotted, facts, meter, needsAdministrator, table, top } from "./table.js";
import { usage } from "./usage.js";
import { _, ago, count, memory, number } from "./words.js";

function memoryMeter(model, nodes) {
    const up = nodes.filter(node => node.state === "online"), all = capacityOf(up), used = up.reduce((sum, node) => sum + usedOn(model, node), 0);
    return all > 0 && meter(used / all, _("Memory"), _("$0 of $1", memory(used), memory(all)));
}

const cpuMeter = node => Boolean(node) && node.state === "online" && node.cpu_permille !== null && meter(node.cpu_permille / 1000, _("CPU usage"));

/* The members of an answer's list by name; none while it is awaited. */
const byName = (answer, key) => new Map((answer.data ? answer.data.nodes : []).map(node => [node[key], node]));

/* ---- all hosts ---- */

function hostTable(model) {
    const loads = load(["node", "list"]), health = follow(["health"]), loaded = byName(loads, "name"), graded = byName(health, "node");
    return [table([
        [_("Host"), node => hostLink(node.name)], [_("State"), hostBadge, "tight"], model.nodes.some(node => node.site) && [_("Site"), node => node.site, "tight"], [_("VMs"), node => number(model.on(node.name).length), "number"],
        [_("Memory"), node => memoryMeter(model, [node])], [_("CPU usage"), node => cpuMeter(loaded.get(node.name))],
        [_("Hardware"), node => graded.has(node.name) && gradeBadge(graded.get(node.name).grade, node), "tight"], [_("Version"), node => node.version, "tight"],
    ], model.nodes, node => node.name), [loads, health].map(answer => answer.error && answered(answer))];
}

function siteForm({ model, draft, draw }) {
    const node = model.node(draft.host) || model.nodes[0], site = draft.site ?? (node.site || "");
    const save = event => {
        event.preventDefault();
        change(["node", "set", node.name, `--site=${site.trim()}`], "admin");
    };
    const set = values => {
        Object.assign(draft, values);
        draw();
    };
    return el("form", { class: "row inline", onsubmit: save },
        el("label", { for: "site-host" }, _("Host")),
        el("select", { id: "site-host", onchange: event => set({ host: event.target.value, site: null }) }, model.nodes.map(({ name }) => el("option", { value: name, selected: name === node.name }, name))),
        el("label", { for: "site-name" }, _("Site")), el("input", { id: "site-name", type: "text", value: site, placeholder: _("no site"), oninput: event => set({ site: event.target.value }) }),
        el("button", { disabled: site.trim() === (node.site || "") }, _("Set site")));
}

function sites(app) {
    const { model } = app;
    return card(_("Sites"), table([
        [_("Site"), site => site.name ? el("b", {}, site.name) : _("no site")], [_("Hosts"), site => commas(site.nodes.map(node => hostLink(node.name)))],
        [_("Online"), site => _("$0 of $1", number(site.nodes.filter(node => node.state === "online").length), number(site.nodes.length)), "number"],
        [_("VMs"), site => number(site.nodes.reduce((sum, node) => sum + model.on(node.name).length, 0)), "number"], [_("Memory"), site => memoryMeter(model, site.nodes)],
        [_("Actions"), site => site.name && link(["site", site.name], _("What if $0 fails?", site.name), { class: "button small" }), "actions"],
    ], sitesOf(model.nodes), site => site.name, _("No host is assigned to a site. A site is a rack, room or data center whose hosts can fail together.")),
    may("admin") ? siteForm(app) : needsAdministrator(_("Only administrators can assign hosts to sites.")));
}

export function hosts(app) {
    const { model } = app;
    return [
        top(_("Hosts"), dotted([_("$0 of $1 hosts online", number(model.up.length), number(model.nodes.length)), model.status.leader && _("leader: $0", model.status.leader)]),
            link(["lose"], _("What if a host fails?"), { class: "button" }), may("operator") && link(["balance"], _("Balance the load"), { class: "button" })),
        el("section", { class: "card" }, hostTable(model)), sites(app), terminal(["node", "list"]),
    ];
}

/* ---- one host ---- */

function buttons(node) {
    const away = node.drain !== "none" && !isEvacuation(node) || node.standby;
    return [may("operator") && node.state === "online" && link([away ? "undrain" : "drain", node.name], away ? _("Undrain") : isEvacuation(node) ? _("Watch") : _("Drain"), { class: "button main" }), link(["lose", node.name], _("What if this host fails?"), { class: "button" })];
}

function overview(model, node) {
    const full = byName(load(["node", "list"]), "name").get(node.name);
    return card(_("Overview"), facts([
        [_("State"), hostBadge(node)], [_("Site"), node.site], [_("Address"), node.address], [_("Memory"), memoryMeter(model, [node])], [_("CPU usage"), cpuMeter(full)], [_("CPU"), node.cores && count(node.cores, "$0 core", "$0 cores")],
        [_("Fencing"), fenceBadge(node.fence_gap)], [_("After a power loss"), powerLoss(node)], [_("Bridges"), full && full.bridges.join(", ")], [_("Software"), [node.version && `hactl ${node.version}`, full && full.hypervisor].filter(Boolean).join(", ")],
    ]));
}

function picture(model, node) {
    const [, frame] = condition(node);
    return card([_("VMs on this host"), legend([["runs", _("running")], ["moves", _("migrating")], ["bad", _("needs attention")], ["empty", _("free memory")]])],
        el("ul", { class: "hosts few alone" }, drawHost(node, { few: true, prefix: "", frame, state: "", said: "", items: model.on(node.name).map(block), free: freeText(usedOn(model, node), node) })));
}

export function host(app) {
    const { model, path: [, name] } = app, node = model.node(name);
    if (!node)
        return [top(_("There is no host named $0", name || ""), link(["hosts"], _("All hosts")))];
    const vms = model.on(name);
    return [
        top(conditionText(node) ? `${name}: ${conditionText(node)}` : name, dotted([link(["hosts"], _("All hosts")), vmCount(vms.length), _("memory $0 full", fullness(usedOn(model, node), node)),
            node.hardware_alert, !isEvacuation(node) && node.drain_by && _("drained by $0", node.drain_by), node.drain_reason, node.drain_since_s && ago(model.status.time_s - node.drain_since_s)]), buttons(node)),
        problemsOf(model, name), el("div", { class: "pair even" }, overview(model, node), picture(model, node)),
        usage(node), hardware(node), hostStorage(node), vms.length > 8 && card(_("Virtual machines"), vmTable(vms, Infinity)),
        card(_("Recent events"), answered(follow(["events", `--node=${name}`, "-n", "10"]), eventTable)),
        explanation(app, _("Whether the host accepts VMs, and why"), name), terminal(["node", "show", name]),
    ];
}
