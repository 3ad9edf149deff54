/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What several views show: links, states in words, remedies, tables of VMs, events. */
import { act, command } from "./act.js";
import { load } from "./answers.js";
import { el } from "./dom.js";
import { condition, look, meaning, remedyParts } from "./model.js";
import { may, naming } from "./program.js";
import { answered, badge, table } from "./table.js";
import { _, ago, clock, memory, moment, number } from "./words.js";

export const link = (path, text, props) => el("a", { href: `#/${path.map(encodeURIComponent).join("/")}`, ...props }, text);
export const vmLink = name => link(["vm", name], name);
export const hostLink = name => link(["host", name], name);
export const groupLink = name => link(["groups", name], name);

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

export const problemsOf = (model, name) => el("div", { class: "causes" }, model.status.problems.filter(problem => problem.subject === name).map((problem, i) =>
    el("section", { class: `cause ${problem.severity}`, "data-key": `${i}` }, el("p", {}, problem.text), remedy(problem.remedy, problem.commands))));

/* What `hactl explain` says of a VM or a host. It is asked only while it is unfolded. */
export function explanation({ draft, draw }, title, name) {
    const ontoggle = event => {
        draft.explained = event.target.open;
        draw();
    };
    return el("details", { class: "card", "data-key": "explanation", ontoggle }, el("summary", {}, title),
        draft.explained && answered(load(naming(["explain"], name)), ({ lines }) => el("ul", { class: "plain-list" }, lines.map(line => el("li", {}, line)))));
}

export function bar(done, all, label) {
    return el("div", { class: "bar", role: "progressbar", "aria-label": label, "aria-valuemin": 0, "aria-valuemax": all, "aria-valuenow": done },
        el("i", { style: { width: `${all ? done / all * 100 : 100}%` } }));
}

const STATES = () => ({ lost: _("lost"), offline: _("offline"), draining: _("draining"), "partly drained": _("partly drained"), drained: _("drained"),
    returning: _("returning"), storage: _("no storage"), "lacks something": _("missing resource"), "no fencing": _("no fencing"), maintenance: _("maintenance"), standby: _("standby"),
    "hactld is silent": _("not reporting"), evacuating: _("failing, being evacuated"), failing: _("failing"), degraded: _("degraded") });
export const conditionText = node => {
    const [word] = condition(node);
    return word && STATES()[word];
};
export const hostBadge = node => badge({ critical: "bad", warning: "warn", busy: "busy", "": "good" }[condition(node)[1]], conditionText(node) || _("online"));

const VM_STATES = () => ({ paused: _("paused"), "io-error": _("I/O error"), crashed: _("crashed"), "postcopy-broken": _("post-copy interrupted"),
    stopped: _("stopped"), unknown: _("unknown"), migrating: _("migrating"), incoming: _("incoming"), running: _("running") });
export const vmState = vm => VM_STATES()[vm.state] || vm.state;
export const vmBadge = vm => badge({ runs: "good", moves: "busy", bad: "bad", unknown: "warn", off: "off" }[look(vm)], vmState(vm));

export const block = vm => ({ name: vm.name, mem: vm.mem_mib || 0, look: look(vm), note: look(vm) === "runs" ? "" : vmState(vm) });

function choice(label, value, options, onchange) {
    return el("select", { "aria-label": label, value, onchange: event => onchange(event.target.value) },
        el("option", { value: "" }, label), options.map(([key, text]) => el("option", { value: key, selected: key === value }, text)));
}

export function search(model, filter, narrow) {
    return el("div", { class: "search", role: "search" },
        el("input", { type: "search", id: "find", value: filter.find || "", placeholder: _("Find a VM, host or group"), "aria-label": _("Find a VM, host or group"),
            oninput: event => narrow({ ...filter, find: event.target.value }) }),
        model.status.groups.length > 1 && choice(_("All groups"), filter.group || "", model.status.groups.map(group => [group.name, group.name]), group => narrow({ ...filter, group })),
        choice(_("All states"), filter.state || "", [["bad", _("needs attention")], ...["running", "migrating", "paused", "stopped", "unknown"].map(state => [state, vmState({ state })])],
            state => narrow({ ...filter, state })));
}

/* @shown: at most so many. @last: a column of the view's own, instead of the group. */
export function vmTable(vms, shown, last = [_("Group"), vm => vm.group ? groupLink(vm.group) : !vm.managed && _("not managed")]) {
    return [table([[_("VM"), vm => vmLink(vm.name)], [_("State"), vmBadge, "tight"], [_("Host"), vm => vm.node && hostLink(vm.node)], [_("Memory"), vm => vm.mem_mib && memory(vm.mem_mib), "number"],
        [_("vCPUs"), vm => vm.vcpus && number(vm.vcpus), "number"], last], vms.slice(0, shown), vm => vm.name),
    vms.length > shown && el("p", { class: "soft" }, _("$0 more not shown: narrow the search", number(vms.length - shown)))];
}

const LOUD = new Set(["alarm", "failover-begun", "vm-unplaced", "failover-partial", "move-failed", "move-lost", "drain-partial"]);

/* What happened, in this order. @now_s: of the cluster, for "2 min ago"; without it the time of day. */
export function eventList(events, now_s) {
    return el("ul", { class: "events" }, events.map(event => el("li", { class: LOUD.has(event.kind) ? "loud" : "", "data-key": String(event.id) },
        el("time", { datetime: new Date(event.time_s * 1000).toISOString(), title: clock(event.time_s) }, now_s ? ago(now_s - event.time_s) : clock(event.time_s)),
        el("span", {}, event.sentence))));
}

/* The answer of `hactl events`, the newest first. */
export const eventTable = ({ events }) => table([[_("Time"), event => moment(event.time_s), "tight"], [_("Event"), event => el("span", { class: LOUD.has(event.kind) && "loud" }, event.sentence), "long"]],
    events.slice().reverse(), (event, i) => `${event.id} ${i}`, _("No events."));

const REASONS = () => ({ admin: _("manual"), drain: _("drain"), return: _("return after a drain"), balance: _("load balancing"), storage: _("storage loss") });
export const moveReason = move => move.alert ? [_("failing hardware"), el("div", { class: "soft" }, move.alert)] : move.failback ? _("Failback") : REASONS()[move.reason] || move.reason;
