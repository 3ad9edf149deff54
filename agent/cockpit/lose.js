/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What if this host, or this site, is lost? The same picture: who starts elsewhere, and who finds no place. */
import { terminal } from "./act.js";
import { load } from "./answers.js";
import { el } from "./dom.js";
import { usedOn } from "./model.js";
import { block, hostLink, link, vmLink } from "./parts.js";
import { freeText, fullness, hosts, legend, vmCount } from "./picture.js";
import { top } from "./table.js";
import { _, count, memory, number } from "./words.js";

const lossOf = (capacity, name) => capacity.losses.find(loss => loss.hosts.length === 1 && loss.hosts[0] === name);

function draw(model, loss, node) {
    const lost = loss.hosts.includes(node.name), down = new Set(loss.down.map(vm => vm.vm)), used = usedOn(model, node);
    const come = (loss.placed || []).filter(place => place.node === node.name).map(place => ({ name: place.vm, mem: place.mem_mib, look: "arrives", note: "" })), then = used + come.reduce((all, vm) => all + vm.mem, 0);
    return {
        href: `#/lose/${encodeURIComponent(node.name)}`, frame: lost ? "source" : "", free: lost ? "" : freeText(then, node), above: come,
        state: lost ? el("b", {}, _("lost")) : come.length ? el("b", {}, `+${number(come.length)}${model.few ? ` · ${fullness(used, node)} → ${fullness(then, node)}` : ""}`) : fullness(used, node),
        said: lost ? _("is lost") : _("receives $0, memory $1 full", vmCount(come.length), fullness(then, node)),
        items: model.on(node.name).map(vm => !lost ? block(vm) : down.has(vm.name) ? { ...block(vm), look: "bad", note: _("cannot restart") } : vm.managed ? { ...block(vm), look: "ghost", note: _("restarts on another host") } :
            { ...block(vm), look: "unknown", note: _("not managed") }),
    };
}

function without(loss) {
    return loss.down.length > 0 && el("section", { class: "card" }, el("h2", {}, _("VMs that cannot be restarted")), loss.could_fit && el("p", {}, _("The cluster has enough free memory in total: migrating other VMs may free enough on one host.")),
        el("table", {}, el("tbody", {}, loss.down.map(vm => el("tr", { "data-key": vm.vm }, el("td", {}, vmLink(vm.vm)), el("td", {}, memory(vm.mem_mib)), el("td", { class: "soft" }, vm.reason))))));
}

function compromised({ compromised: vms = [] }) {
    return vms.length > 0 && el("section", { class: "card" }, el("h2", {}, _("VMs whose restart is uncertain, against a rule or on a host that is out of service")),
        el("table", {}, el("tbody", {}, vms.map(vm => el("tr", { "data-key": vm.vm }, el("td", {}, vmLink(vm.vm)), el("td", {}, memory(vm.mem_mib)), el("td", { class: "soft" }, vm.reason))))));
}

/* All hosts, each with what its loss would mean. */
function drawEach(model, capacity, node) {
    const loss = lossOf(capacity, node.name), down = new Set(loss ? loss.down.map(vm => vm.vm) : []);
    const said = !loss ? _("lost") : down.size ? count(down.size, "$0 cannot restart", "$0 cannot restart") : model.few ? _("all VMs can restart") : "✓";
    return {
        href: `#/lose/${encodeURIComponent(node.name)}`, frame: down.size ? "critical" : "", free: freeText(usedOn(model, node), node), said, state: down.size ? el("b", {}, said) : said,
        items: model.on(node.name).map(vm => down.has(vm.name) ? { ...block(vm), look: "bad", note: _("cannot restart") } : block(vm)),
    };
}

const each = (model, capacity) => el("section", { class: "card" }, el("div", { class: "row" }, el("h2", { class: "grow" }, _("Effect of each host's failure")),
    legend([["runs", _("restarts on another host")], ["bad", _("cannot restart")], ["empty", _("free memory")]])), hosts(model, node => drawEach(model, capacity, node), () => [capacity]));

export function lose({ model, path: [, name] }) {
    const words = ["capacity", name ? `--node=${name}` : "--lose=1"], { data: capacity, error } = load(words);
    if (!capacity)
        return [top(_("What if a host fails?"), error || _("Calculating…"))];
    const loss = name && lossOf(capacity, name);
    if (!loss)
        return [top(_("What if a host fails?"), capacity.text || model.status.capacity), each(model, capacity), terminal(words)];
    return outcome(model, loss, name, hostLink(name), words);
}

export function loseSite({ model, path: [, name = ""] }) {
    const words = ["capacity", `--site=${name}`], { data: capacity, error } = load(words);
    return capacity && capacity.losses.length ? outcome(model, capacity.losses[0], name, _("assuming that the other hosts keep quorum and can fence the site"), words) :
        [top(_("What if $0 fails?", name), error || (capacity ? capacity.text : _("Calculating…")))];
}

/* @name: of the host or the site. @more: ends the line under the title. */
function outcome(model, loss, name, more, words) {
    const placed = loss.vms - loss.down.length;
    return [
        top(!loss.vms ? _("If $0 fails, no VMs are affected: none are running on it", name) : loss.down.length ? _("If $0 fails, $1 of $2 VMs cannot be restarted", name, number(loss.down.length), number(loss.vms)) : _("If $0 fails, all its VMs can be restarted on other hosts", name),
            [placed > 0 && count(placed, "$0 VM restarts on another host", "$0 VMs restart on other hosts"), placed > 0 && _("after the host has been fenced"), more].filter(Boolean).flatMap((part, i) => [i ? " · " : "", part])),
        without(loss), compromised(loss),
        el("section", { class: "card" }, el("div", { class: "row" }, el("h2", { class: "grow" }, _("Hosts")), legend([["arrives", _("restarts on this host")], ["ghost", _("restarts on another host")], ["bad", _("cannot restart")], ["runs", _("already on the host")], ["empty", _("free memory")]])),
            hosts(model, node => draw(model, loss, node), () => [loss])),
        el("p", { class: "terminal" }, link(["lose"], _("Effect of each host's failure"))), terminal(words),
    ];
}
