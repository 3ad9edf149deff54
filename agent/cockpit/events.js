/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What happened, day by day; and the timeline of each host that was lost. */
import { terminal } from "./act.js";
import { load } from "./answers.js";
import { el } from "./dom.js";
import { eventList, hostLink, link, vmLink } from "./parts.js";
import { _, count, day, duration, moment } from "./words.js";

const STATES = () => ({ lost: _("not fenced yet"), recovering: _("VMs are being started"), done: _("all VMs recovered"), partial: _("some VMs not recovered"), void: _("the host returned without being fenced") });

function failoverRow(failover) {
    return el("li", { "data-key": failover.id }, el("time", {}, moment(failover.heard_ms / 1000)), " ", link(["failover", failover.id], _("$0 was lost", failover.node)), " ",
        el("span", { class: "soft" }, [STATES()[failover.state], failover.total_ms !== null && _("after $0", duration(failover.total_ms))].filter(Boolean).join(" ")));
}

function days(events, now) {
    const parts = new Map();
    for (const event of events) {
        const name = day(event.time_s);
        parts.set(name, [...parts.get(name) || [], event]);
    }
    return [...parts].map(([name, list]) => el("section", { class: "card", "data-key": name }, el("h2", {}, name === day(now) ? _("Today") : name), eventList(list)));
}

export function events({ model, options, go }) {
    const words = ["events", "-n", "200"], { data, error } = load(words), find = (options.find || "").toLowerCase();
    const known = data ? data.events : model.status.events, newest = known.length ? known[known.length - 1].id : 0;
    const all = [...known, ...model.status.events.filter(event => event.id > newest)].reverse(), shown = all.filter(event => event.sentence.toLowerCase().includes(find));
    const lost = load(["failover", "list"]).data;
    return [
        el("header", { class: "row top" }, el("h1", { class: "grow" }, _("Events")), el("div", { class: "search", role: "search" }, el("input", { type: "search", id: "find", value: options.find || "", placeholder: _("Search events"), "aria-label": _("Search events"),
            oninput: event => go(["events"], event.target.value ? { find: event.target.value } : {}, true) }))),
        error && el("p", { role: "alert" }, error),
        lost && lost.failovers.length > 0 && !find && el("section", { class: "card" }, el("h2", {}, _("Failovers")), el("ul", { class: "plain-list" }, lost.failovers.slice(-5).reverse().map(failoverRow))),
        days(shown, model.status.time_s), !shown.length && el("p", {}, _("No matching events.")), terminal(words),
    ];
}

/* ---- one failover ---- */

/* A line from the last word of the host until the step, on one scale for all. */
function track(all, name, after, look, text) {
    return el("li", { "data-key": name.key }, el("span", { class: "who" }, name.shown), el("span", { class: "track" }, el("i", { class: look, style: { width: `${Math.max(0.5, after / all * 100)}%` } })), el("span", { class: "soft" }, text));
}

const VM_STATES = () => ({ recovered: _("recovered"), unplaced: _("no host available"), unwanted: _("stopped or removed in the meantime"), waiting: _("waiting"), stayed: _("not restarted, because the host returned") });

export function failover({ path: [, id] }) {
    const { data, error } = load(["failover", "show", id || ""]);
    if (!data)
        return [el("header", { class: "top" }, el("h1", {}, _("Failover")), el("p", {}, error || _("Loading…")))];
    const all = Math.max(data.total_ms || 0, data.fenced_after_ms || 0, data.declared_after_ms, ...data.vms.map(vm => vm.recovered_after_ms || 0), 1), back = data.vms.filter(vm => vm.state === "recovered").length;
    const step = (key, after, text) => after !== null && track(all, { key, shown: text }, after, "step", duration(after));
    return [
        el("header", { class: "top" }, el("h1", {}, _("$0 was lost", data.node), ": ", STATES()[data.state]),
            el("p", { class: "soft" }, [moment(data.heard_ms / 1000), count(back, "$0 VM recovered", "$0 VMs recovered"), data.total_ms !== null && _("after $0", duration(data.total_ms)), data.heartbeat].filter(Boolean).join(" · "))),
        el("section", { class: "card" }, el("h2", {}, _("Time since the host was last seen")), el("ul", { class: "timeline" }, step("declared", data.declared_after_ms, _("declared lost")), step("fenced", data.fenced_after_ms, _("fenced (confirmed off)")),
            data.vms.map(vm => track(all, { key: vm.vm, shown: vmLink(vm.vm) }, vm.recovered_after_ms === null ? all : vm.recovered_after_ms, vm.state === "recovered" ? "runs" : "bad",
                vm.recovered_after_ms === null ? [VM_STATES()[vm.state], vm.reason && `: ${vm.reason}`] : [duration(vm.recovered_after_ms), " ", vm.node && hostLink(vm.node)])))),
        terminal(["failover", "show", data.id]),
    ];
}
