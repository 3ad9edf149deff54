/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pools that hold the VMs' disks, as each host sees them. */
import { terminal } from "./act.js";
import { follow } from "./answers.js";
import { el } from "./dom.js";
import { isPool } from "./model.js";
import { hostLink, link, vmLink } from "./parts.js";
import { answered, badge, badgeOf, card, commas, dotted, facts, meter, table, top } from "./table.js";
import { _, bytes, count, duration, milliseconds } from "./words.js";

const LIST = ["pool", "list"];
const STATES = () => ({ ok: ["good", _("available")], slow: ["warn", _("slow")], full: ["bad", _("full")], "read-only": ["bad", _("read-only")], foreign: ["bad", _("different storage")], lost: ["bad", _("unreachable")] });
const KINDS = () =>
    ({nfs : "NFS", lvm : "LVM", rbd : "Ceph RBD", clone : _("cluster file system"), dir : _("shared directory")});

/* A pool's name is the key of its storage. One that was added with `hactl pool add` has a short name besides. */
const nameOf = pool => pool.named ? pool.named.name : pool.name;
const kindOf = ({ named }) => named && (KINDS()[named.kind] || named.kind);
const poolLink = pool => [link(["storage", nameOf(pool)], nameOf(pool)), pool.named && el("div", { class: "soft" }, pool.named.source || pool.named.path)];
const namedFirst = pools => pools.slice().sort((a, b) => Boolean(b.named) - Boolean(a.named));
const usage = ({ size_bytes: size, free_bytes: free }) => size > 0 && free !== null && meter(1 - free / size, _("Usage"));

/* @sized: row -> what has its size and free space. */
const space = sized => [[_("Usage"), row => usage(sized(row))], [_("Free"), row => sized(row).size_bytes > 0 && sized(row).free_bytes !== null && bytes(sized(row).free_bytes), "number"],
    [_("Size"), row => sized(row).size_bytes > 0 && bytes(sized(row).size_bytes), "number"]];

/* The columns for what one host reports of one pool. @seen: row -> that report. */
const reported = seen => [
    [_("State"), row => [badgeOf(STATES(), seen(row).state), seen(row).reason && el("div", { class: "soft long" }, seen(row).reason)]], ...space(seen),
    [_("Full in"), row => seen(row).full_in_s && duration(seen(row).full_in_s * 1000), "number"], [_("Latency"), row => seen(row).latency_us !== null && milliseconds(seen(row).latency_us / 1000), "number"],
];

/* Hosts in the same state are one label, so that 64 hosts fit into a cell. */
function reach(pool) {
    const states = [...new Set(pool.nodes.map(seen => seen.state))];
    return el("div", { class: "badges" }, states.map(state => {
        const names = pool.nodes.filter(seen => seen.state === state).map(seen => seen.node), [kind, text] = STATES()[state] || ["off", state || _("unknown")];
        return badge(kind, `${text}: ${names.length > 3 ? count(names.length, "$0 host", "$0 hosts") : names.join(", ")}`);
    }));
}

const sized = pool => pool.named || pool.nodes.find(seen => seen.size_bytes) || {};

function all({ pools }) {
    const disks = namedFirst(pools).filter(pool => isPool(pool.name)), others = pools.filter(pool => !isPool(pool.name));
    return [card(_("Pools"), table([[_("Pool"), poolLink, "long"], disks.some(kindOf) && [_("Type"), kindOf], ...space(sized), [_("Hosts"), reach]], disks, pool => pool.name, _("There are no pools yet. Add shared storage with 'hactl pool add'."))),
        others.length > 0 && card(_("Other resources that VMs need on each host"), table([[_("Resource"), poolLink, "long"], [_("Hosts"), reach]], others, pool => pool.name))];
}

function one(name, pools) {
    const pool = pools.find(other => [other.name, nameOf(other)].includes(name)), named = pool && pool.named;
    return !pool ? el("p", { class: "lead-in" }, _("There is no pool named $0", name)) : [
        named && card(_("Overview"), facts([[_("Type"), kindOf(pool)], [_("Source"), named.source], [_("Path"), named.path], [_("Mount options"), named.options], [_("Usage"), usage(named)],
            [_("VMs"), named.vms.length ? commas(named.vms.map(vmLink)) : _("none")]])),
        card(_("Hosts"), table([[_("Host"), seen => hostLink(seen.node)], ...reported(seen => seen)], pool.nodes, seen => seen.node))];
}

export function storage({ path: [, name] }) {
    const answer = follow(LIST);
    return name ? [top(_("Pool $0", name), link(["storage"], _("All pools"))), answered(answer, ({ pools }) => one(name, pools)), terminal(["pool", "show", name])] :
        [top(_("Storage"), _("The storage that holds the VMs' disks, and which hosts can reach it.")), answered(answer, all), terminal(LIST)];
}

/* The card on a host's page: its pools, and whatever else VMs need that it lacks, such as a file or a machine type. */
export function hostStorage(node) {
    const seen = pool => pool.nodes.find(other => other.node === node.name);
    return card(_("Storage"), answered(follow(LIST), ({ pools }) => [
        table([[_("Pool"), poolLink, "long"], ...reported(seen)], namedFirst(pools).filter(pool => isPool(pool.name) && seen(pool)), pool => pool.name, _("No pools.")),
        node.storage.filter(need => !need.ok && !isPool(need.key)).map(need => el("p", { class: "note failed" }, dotted([el("b", {}, need.key), need.reason])))]));
}
