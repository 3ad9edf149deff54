/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The groups of VMs, in the order in which they are recovered, each with its rules in words. */
import { terminal } from "./act.js";
import { el } from "./dom.js";
import { look } from "./model.js";
import { link, vmLink } from "./parts.js";
import { vmCount } from "./picture.js";
import { _, count, duration, list } from "./words.js";

const firmly = strength => strength === "hard" ? _("hard rule") : _("soft rule");

const USUAL = { restarts: 2, shutdown_s: 280 }; // of a group for which nobody chose (agent/core/model/ha_group.c)

/* What differs from what any VM has. */
function rules(group) {
    const ready = { started: _("the VMs are running"), agent: _("the guest agents respond"), tcp: _("port $0 responds", String(group.ready_port)) };
    return [
        group.affinity === "together" && _("affinity: on the same host ($0)", firmly(group.affinity_strength)),
        group.affinity === "apart" && group.apart_by !== "site" && _("anti-affinity: on different hosts ($0)", firmly(group.affinity_strength)),
        group.affinity === "apart" && group.apart_by === "site" && _("anti-affinity: in different sites ($0)", firmly(group.affinity_strength)),
        group.only_on.length > 0 && _("only on $0 ($1)", list(group.only_on), firmly(group.only_on_strength)),
        group.prefer.length > 0 && _("prefer $0", list(group.prefer)),
        group.prefer_site && group.prefer_site.length > 0 && _("prefer site $0", list(group.prefer_site)),
        group.after.length > 0 && _("started after $0", list(group.after)),
        group.ready !== "started" && _("dependent groups wait until $0", ready[group.ready]),
        group.evacuation === "never" && _("never migrated by a drain"),
        group.evacuation === "live-or-restart" && _("restarted on another host by a drain if live migration is not possible"),
        group.evacuation === "stop" && _("shut down while their host is drained"),
        group.on_shutdown === "stay-off" && _("stay off after a shutdown from inside the guest"),
        group.on_storage_loss !== "restart" && (group.on_storage_loss === "wait" ? _("on storage loss: wait for the storage to return") : _("on storage loss: fence the host")),
        group.balance === "never" && _("never migrated for load balancing"),
        group.balance === "suggest" && _("load balancing only suggests migrations"),
        group.alert === "report" && _("not evacuated from failing hardware"),
        group.restarts !== USUAL.restarts && count(group.restarts, "$0 restart on the same host before another host is tried", "$0 restarts on the same host before another host is tried"),
        group.shutdown_s !== USUAL.shutdown_s && _("shutdown timeout $0", duration(group.shutdown_s * 1000)),
    ].filter(Boolean);
}

function card(model, group, open) {
    const vms = model.vms.filter(vm => vm.group === group.name), bad = vms.filter(vm => look(vm) === "bad").length, own = rules(group);
    return el("section", { class: `card${open ? " current" : ""}`, "data-key": group.name, id: `group-${group.name}` },
        el("div", { class: "row" }, el("h2", { class: "grow" }, link(["groups", group.name], group.name)),
            el("span", { class: "soft" }, `${_("tier $0", String(group.tier))} · ${vmCount(vms.length)}`), bad > 0 && el("b", { class: "alarm" }, count(bad, "$0 needs attention", "$0 need attention"))),
        el("ul", { class: "rules" }, own.length ? own.map(rule => el("li", {}, rule)) : el("li", {}, _("default settings"))),
        el("div", { class: "names" }, vms.slice(0, open ? 1000 : 30).map(vm => [vmLink(vm.name), " "]), vms.length > 30 && !open && link(["groups", group.name], _("Show all"))));
}

export function groups({ model, path: [, name] }) {
    const all = model.status.groups.slice().sort((a, b) => a.tier - b.tier || (a.name < b.name ? -1 : 1)), shown = name ? all.filter(group => group.name === name) : all;
    return [
        el("header", { class: "top" }, el("h1", {}, name ? _("Group $0", name) : _("Groups")), el("p", { class: "soft" }, name ? link(["groups"], _("All groups")) : _("After a host failure, groups are recovered in tier order, tier 1 first."))),
        el("div", { class: "pair" }, shown.map(group => card(model, group, Boolean(name)))), !shown.length && el("p", {}, name ? _("There is no group named $0", name) : _("There are no groups yet.")),
        terminal(name ? ["group", "show", name] : ["group", "list"]),
    ];
}
