/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What several views show: links, states in words, remedies, tables of VMs, events. */
import { act, command } from "./act.js";
import { el } from "./dom.js";
import { condition, look, meaning, remedyParts } from "./model.js";
import { may } from "./program.js";
import { _, ago, clock, number } from "./words.js";

export const link = (path, text, props) => el("a", { href: `#/${path.map(encodeURIComponent).join("/")}`, ...props }, text);
export const vmLink = name => link(["vm", name], name);
export const hostLink = name => link(["host", name], name);

function step(text) {
    const there = meaning(text);
    if (there && there.href)
        return el("a", { class: "step", href: there.href, title: text }, text);
    if (there && may(there.role))
        return el("button", { class: "small", title: text, onclick: () => act(there.run) }, text);
    return command(text);
}

/* What to do. @commands: those in it. */
export function remedy(text, commands) {
    return el("div", { class: "remedy" }, remedyParts(text, commands).map(part => typeof part === "string" ? part : step(part.command)));
}

export function bar(done, all, label) {
    return el("div", { class: "bar", role: "progressbar", "aria-label": label, "aria-valuemin": 0, "aria-valuemax": all, "aria-valuenow": done },
        el("i", { style: { width: `${all ? done / all * 100 : 100}%` } }));
}

const STATES = () => ({ lost: _("lost"), offline: _("offline"), draining: _("draining"), "partly drained": _("partly drained"), drained: _("drained"),
    returning: _("returning"), storage: _("no storage"), "lacks something": _("missing resource"), "no fencing": _("no fencing"), maintenance: _("maintenance"), standby: _("standby"),
    "hactld is silent": _("not reporting") });
export const conditionText = node => {
    const [word] = condition(node);
    return word && STATES()[word];
};
const VM_STATES = () => ({ paused: _("paused"), "io-error": _("I/O error"), crashed: _("crashed"), "postcopy-broken": _("post-copy interrupted"),
    stopped: _("stopped"), unknown: _("unknown"), migrating: _("migrating"), incoming: _("incoming"), running: _("running") });
export const vmState = vm => VM_STATES()[vm.state] || vm.state;

export const block = vm => ({ name: vm.name, mem: vm.mem_mib || 0, look: look(vm), note: look(vm) === "runs" ? "" : vmState(vm) });

const SHOWN = 50;
export function vmTable(model, vms) {
    return el("div", { class: "wide" }, el("table", {},
        el("thead", {}, el("tr", {}, [_("VM"), _("state"), _("host"), _("group")].map(text => el("th", { scope: "col" }, text)))),
        el("tbody", {}, vms.slice(0, SHOWN).map(vm => el("tr", { "data-key": vm.name }, el("td", {}, vmLink(vm.name)),
            el("td", { class: look(vm) === "bad" ? "alarm" : "" }, vmState(vm)), el("td", {}, vm.node ? hostLink(vm.node) : "–"),
            el("td", {}, vm.group ? link(["groups", vm.group], vm.group) : "–"))))),
    vms.length > SHOWN && el("p", { class: "soft" }, _("$0 more not shown: narrow the search", number(vms.length - SHOWN))));
}

const LOUD = new Set(["alarm", "failover-begun", "vm-unplaced", "failover-partial", "move-failed", "move-lost", "drain-partial"]);

/* What happened, in this order. @now_s: of the cluster, for "2 min ago"; without it the time of day. */
export function eventList(events, now_s) {
    return el("ul", { class: "events" }, events.map(event => el("li", { class: LOUD.has(event.kind) ? "loud" : "", "data-key": String(event.id) },
        el("time", { datetime: new Date(event.time_s * 1000).toISOString(), title: clock(event.time_s) }, now_s ? ago(now_s - event.time_s) : clock(event.time_s)),
        el("span", {}, event.sentence))));
}
