/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The first view: the verdict, what needs a hand, what is under way, every host with its VMs, the latest events. */
import { el } from "./dom.js";
import { capacityOf, causes, condition, fitter, isEvacuation, isSearch, look, progress, usedOn, withName } from "./model.js";
import { bar, block, conditionText, eventList, hostLink, link, remedy, search, vmLink, vmTable } from "./parts.js";
import { freeText, fullness, hosts, legend, vmCount } from "./picture.js";
import { may } from "./program.js";
import { _, ago, count, number, percent } from "./words.js";

/* ---- what needs a hand ---- */

function problem(at, line) {
    const text = line.text.replace(` on ${at}`, ""), many = line.vms.length > 1, one = many ? "NAME" : line.vms[0];
    return el("li", {}, many ?
        el("details", {}, el("summary", {}, el("b", {}, vmCount(line.vms.length)), ": ", text),
            el("div", { class: "names" }, line.vms.map(name => [vmLink(name), " "]))) :
        line.vms.length ? [el("b", {}, vmLink(line.vms[0])), ": ", text] : text,
    remedy(withName(line.remedy, one), line.commands.map(command => withName(command, one))));
}

const titles = () => ({ "": _("VMs that are not running"), cluster: _("Cluster"), capacity: _("Capacity"), storage: _("Storage") });

function cause(card) {
    return el("section", { class: `cause ${card.critical ? "critical" : "warning"}`, "data-key": `cause ${card.at}` },
        el("h2", {}, card.host ? hostLink(card.at) : titles()[card.at] || card.at),
        el("ul", {}, card.lines.map(line => problem(card.at, line))));
}

/* ---- what is under way ---- */

function job(model, node) {
    const { left, here, moving, all } = progress(model, node.name), returns = node.drain === "returning";
    const done = returns ? here.length : left.length;
    return el("li", { class: "job", "data-key": `job ${node.name}` },
        el("div", { class: "grow" }, el("b", {}, returns ? _("VMs are migrating back to $0", node.name) : isEvacuation(node) ? _("$0 is being evacuated", node.name) : _("$0 is being drained", node.name)), " ",
            el("span", { class: "soft" }, [_("$0 of $1 VMs", number(done), number(all)), moving.length && count(moving.length, "$0 migrating", "$0 migrating"),
                isEvacuation(node) ? node.hardware_alert : node.drain_by && _("requested by $0", node.drain_by), node.drain_since_s && ago(model.status.time_s - node.drain_since_s), node.drain_reason]
                .filter(Boolean).join(" · ")),
            bar(done, all, _("VMs migrated"))),
        link([returns ? "undrain" : "drain", node.name], _("Watch"), { class: "button", "aria-label": _("Watch $0", node.name) }));
}

function underWay(model, waiting) {
    const drains = model.nodes.filter(node => ["draining", "settling", "returning"].includes(node.drain));
    if (!drains.length && !waiting.length)
        return null;
    return el("section", { class: "card" }, el("h2", {}, _("In progress")), el("ul", { class: "jobs" },
        waiting.map(card => el("li", { class: "job", "data-key": `wait ${card.at}` }, el("div", { class: "grow" },
            el("b", {}, card.host ? hostLink(card.at) : card.at || _("VMs")), " ", card.vms.size > 0 && `(${vmCount(card.vms.size)}) `,
            el("span", { class: "soft" }, card.lines[0].text)))),
        drains.map(node => job(model, node))));
}

/* ---- hosts ---- */

function drawHost(model, node, frames, filter, fits) {
    const vms = model.on(node.name), used = usedOn(model, node), full = fullness(used, node), word = conditionText(node);
    const searched = isSearch(filter), found = searched ? vms.filter(fits) : vms;
    const away = node.drain !== "none" || node.standby, leaving = ["draining", "settling", "partial"].includes(node.drain);
    return {
        frame: `${frames.get(node.name) || condition(node)[1]}${searched && !found.length ? " faded" : ""}`,
        state: searched ? _("$0 found", number(found.length)) : model.few ? [vmCount(vms.length), word && [" · ", el("b", {}, word)]] : word ? el("b", {}, word) : full,
        said: [vmCount(vms.length), _("memory $0 full", full), word].filter(Boolean).join(", "),
        items: vms.map(vm => ({ ...block(vm), look: `${look(vm)}${searched && !fits(vm) ? " faded" : ""}` })),
        free: model.few && freeText(used, node),
        action: model.few && node.state === "online" && may("operator") && (leaving ? link(["drain", node.name], _("Watch"), { class: "button small", "aria-label": _("Watch $0", node.name) }) : away ? link(["undrain", node.name], _("Undrain"), { class: "button small", "aria-label": _("Undrain $0", node.name) }) :
            link(["drain", node.name], _("Drain"), { class: "button small", "aria-label": _("Drain $0", node.name) })),
    };
}

function found(model, fits) {
    const vms = model.vms.filter(fits);
    return el("div", { class: "found", role: "status" }, el("h3", {}, vms.length ? count(vms.length, "$0 VM found", "$0 VMs found") : _("No matching VMs")),
        vms.length > 0 && vmTable(vms, 50));
}

function picture(model, cards, filter, narrow) {
    const frames = new Map(cards.filter(card => card.host).map(card => [card.at, card.critical ? "critical" : "warning"]));
    const off = model.vms.filter(vm => look(vm) === "off").length, fits = fitter(filter);
    return el("section", { class: "card" },
        el("div", { class: "row" }, el("h2", { class: "grow" }, _("Hosts")), search(model, filter, narrow)),
        isSearch(filter) && found(model, fits),
        hosts(model, node => drawHost(model, node, frames, filter, fits), node => [filter, frames.get(node.name)]),
        el("div", { class: "row under" }, legend([["runs", _("running")], ["moves", _("migrating")], ["bad", _("needs attention")], ["unknown", _("unknown")], ["empty", _("free memory")]]),
            el("span", { class: "grow" }),
            off > 0 && el("button", { class: "plain", onclick: () => narrow({ state: "stopped" }) }, count(off, "$0 VM is intentionally stopped", "$0 VMs are intentionally stopped")),
            link(["lose"], _("What if a host fails?")), may("operator") && link(["balance"], _("Balance the load"))));
}

/* ---- the verdict ---- */

function verdict(model, calls) {
    const hurt = new Set(calls.flatMap(card => [...card.vms])).size;
    return (calls.length ? count(calls.length, "$0 problem needs attention", "$0 problems need attention") : _("No problems")) +
        (hurt ? `, ${count(hurt, "$0 VM affected", "$0 VMs affected")}` : "");
}

export function overview({ model, filter, narrow }) {
    const cards = causes(model), calls = cards.filter(card => !card.waits), waiting = cards.filter(card => card.waits);
    const runs = model.vms.filter(vm => ["running", "migrating"].includes(vm.state)).length;
    const used = model.up.reduce((all, node) => all + usedOn(model, node), 0), grade = calls.some(card => card.critical) ? "bad" : calls.length ? "warn" : "good";
    return [
        el("header", { class: `verdict ${grade}` }, el("h1", {}, verdict(model, calls)),
            el("p", { class: "soft" }, [count(runs, "$0 VM running", "$0 VMs running"), model.up.length < model.nodes.length ? _("$0 of $1 hosts online", number(model.up.length), number(model.nodes.length)) : count(model.up.length, "$0 host", "$0 hosts"),
                _("memory $0 full", percent(used / (capacityOf(model.up) || 1))), !model.status.capacity_down && model.status.capacity].filter(Boolean).join(" · "))),
        calls.length > 0 && el("div", { class: "causes", role: "region", "aria-label": _("Problems that need attention") }, calls.map(cause)),
        underWay(model, waiting),
        picture(model, cards, filter, narrow),
        el("section", { class: "card" }, el("div", { class: "row" }, el("h2", { class: "grow" }, _("Recent events")), link(["events"], _("All events"))),
            eventList(model.status.events.slice(-6).reverse(), model.status.time_s)),
    ];
}
