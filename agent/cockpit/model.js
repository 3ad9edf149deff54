/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the status means for a picture. Pure: no page, no program, no clock. */

const byName = (a, b) => a.name < b.name ? -1 : 1;

function mergeList(old, changed, gone) {
    if (!changed && !gone)
        return old;
    const fresh = new Map((changed || []).map(element => [element.name, element])), away = new Set(gone);
    const kept = old.filter(element => !away.has(element.name)).map(element => {
        const now = fresh.get(element.name) || element;
        fresh.delete(element.name);
        return now;
    });
    return fresh.size ? [...kept, ...fresh.values()].sort(byName) : kept;
}

/* The status after a line of `hactl status --watch --changes`. @old: null before the first. */
export function merge(old, line) {
    if (!old)
        return line;
    const { gone = {}, ...changed } = line, status = { ...old, ...changed };
    for (const list of ["nodes", "vms", "groups"])
        status[list] = mergeList(old[list], line[list], gone[list]);
    return status;
}

const STRANDED = new Set(["paused", "io-error", "crashed", "postcopy-broken"]);

/* How a VM is drawn: "bad", "moves", "unknown", "off" or "runs". */
export function look(vm) {
    return vm.copies > 1 || STRANDED.has(vm.state) || vm.state === "stopped" && vm.wanted === "running" && !vm.restarting ? "bad" :
        vm.state === "unknown" ? "unknown" : vm.state === "migrating" || vm.state === "incoming" ? "moves" :
            vm.state === "stopped" ? "off" : "runs";
}

/* The status with its names looked up: node(), vm(), on() the VMs of a node. */
export function cluster(status) {
    const nodes = new Map(status.nodes.map(node => [node.name, node]));
    let vms = null; // few views ask
    const here = new Map(status.nodes.map(node => [node.name, []]));
    for (const vm of status.vms)
        if (here.has(vm.node))
            here.get(vm.node).push(vm);
    return {
        status, nodes: status.nodes, vms: status.vms, few: status.nodes.length <= 8,
        node: name => nodes.get(name), vm: name => (vms = vms || new Map(status.vms.map(vm => [vm.name, vm]))).get(name), on: name => here.get(name) || [],
        up: status.nodes.filter(node => node.state === "online"),
        group: name => status.groups.find(group => group.name === name),
    };
}

const sum = (list, value) => list.reduce((all, element) => all + (value(element) || 0), 0);
export const memoryOf = vms => sum(vms, vm => vm.mem_mib);
export const capacityOf = nodes => sum(nodes, node => node.mem_capacity_mib);
/* An unmanaged VM takes memory that Pacemaker does not count. */
export const usedOn = (model, node) => Math.max(node.mem_used_mib || 0, memoryOf(model.on(node.name)));

/* [{ name, nodes }] by name, and last the hosts without a site under the name "". None if no host has a site. */
export function sitesOf(nodes) {
    const names = [...new Set(nodes.map(node => node.site).filter(Boolean))].sort();
    return (names.length ? [...names, ""] : []).map(name => ({ name, nodes: nodes.filter(node => (node.site || "") === name) })).filter(site => site.nodes.length);
}

/* Besides storage, VMs need things of which each host has its own, such as a file or a machine type (ha_needs.h). */
export const isPool = key => !/^(local|link|network|address|usb|hugepages|program|machine|processors|numa|secret):/.test(key);

/* One word for a host that is not as usual, and how it is framed: "critical", "warning", "busy" or "". */
export function condition(node) {
    const drains = { draining: "draining", settling: "draining", partial: "partly drained", drained: "drained", returning: "returning" };
    return node.state === "unclean" ? ["lost", "critical"] : node.state === "offline" ? ["offline", "warning"] :
        node.hardware_grade === "failing" ? [node.evacuation === "running" ? "evacuating" : "failing", "critical"] :
        drains[node.drain] ? [drains[node.drain], node.drain === "partial" ? "warning" : "busy"] :
            node.storage.some(storage => !storage.ok) ? [node.storage.some(storage => !storage.ok && isPool(storage.key)) ? "storage" : "lacks something", "warning"] :
                node.fence_gap !== "none" ? ["no fencing", "warning"] : node.maintenance ? ["maintenance", "warning"] :
                    node.standby ? ["standby", "busy"] : !node.agent ? ["hactld is silent", "warning"] :
                        node.hardware_grade === "degraded" ? ["degraded", "warning"] : ["", ""];
}

/* An evacuation has the drain states too, but nobody requested it, and an undrain does not end it. */
export const isEvacuation = node => ["running", "partial"].includes(node.evacuation);

/* The jobs that a reboot of the host would interrupt. Drains and the update are listed under the leader, but survive it. */
export const jobsOn = (model, name) => (model.status.jobs || []).filter(job => job.node === name && job.state === "running" && /^[0-9a-f]{8}$/.test(job.id));

/* A remedy as pieces: strings, and { command } for what can be typed. @commands: as hactl names them, in their order. */
export function remedyParts(text, commands = []) {
    const parts = [];
    for (const command of commands) {
        const written = text.includes(`'${command}'`) ? `'${command}'` : command, at = text.indexOf(written); // a button needs no quotes
        parts.push(text.slice(0, at), { command });
        text = text.slice(at + written.length);
    }
    return [...parts, text].filter(part => part !== "");
}

/* A VM's name in a remedy, as a word, makes room for those of others. */
const withoutName = (text, name) => text.replace(/[^\s,;()']+/g, word => word === name ? "\0" : word);
export const withName = (text, name) => text.split("\0").join(name);

/* What needs a hand, a card for each cause: the host's own trouble first, then what its VMs have of it. Problems of the
 * same words are one line with several VMs. Worst first. */
export function causes(model) {
    const cards = new Map();
    for (const problem of model.status.problems) {
        const vm = model.vm(problem.subject), at = vm ? vm.node || "" : problem.subject;
        if (!cards.has(at))
            cards.set(at, { at, host: model.node(at) || null, critical: false, lines: new Map(), vms: new Set() });
        const card = cards.get(at), name = problem.subject;
        const general = text => vm ? withoutName(text, name) : text, remedy = general(problem.remedy), key = `${Boolean(vm)}${problem.text}\n${remedy}`;
        if (!card.lines.has(key))
            card.lines.set(key, { text: problem.text, remedy, commands: (problem.commands || []).map(general), vms: [], waits: Boolean(problem.no_action), critical: problem.severity === "critical" });
        card.critical = card.critical || problem.severity === "critical";
        if (vm) {
            card.lines.get(key).vms.push(name);
            card.vms.add(name);
        }
    }
    for (const card of cards.values()) {
        card.lines = [...card.lines.values()].sort((a, b) => Boolean(a.vms.length) - Boolean(b.vms.length));
        card.waits = card.lines.every(line => line.waits);
        if (card.host && card.host.state !== "online")
            for (const vm of model.on(card.at))
                card.vms.add(vm.name);
    }
    return [...cards.values()].sort((a, b) => b.critical - a.critical || b.vms.size - a.vms.size);
}

/* Returns: whether a VM fits what is typed and chosen. */
export function fitter({ find = "", group = "", state = "" }) {
    const words = find.toLowerCase().split(/\s+/).filter(Boolean);
    return vm => (!group || vm.group === group) && (!state || state === vm.state || state === "bad" && look(vm) === "bad") &&
        words.every(word => [vm.name, vm.node, vm.group, vm.state].some(text => text && text.toLowerCase().includes(word)));
}
export const isSearch = ({ find, group, state }) => Boolean(find && find.trim() || group || state);

/* How far a drain or its return is. VMs that a drain moved remember the host as their home. */
export function progress(model, name) {
    const left = model.vms.filter(vm => vm.home === name && vm.node !== name), here = model.on(name).filter(vm => vm.managed);
    return { left, here, moving: here.filter(vm => vm.state === "migrating"), all: left.length + here.length };
}

/* Where a command of a remedy leads: a view of this page, or an action that the role allows.
 * Returns: { href } or { run: words, role } or null: it can only be copied. */
export function meaning(command) {
    const words = command.split(/\s+/).slice(1), [verb, what, name] = words, plain = !/["'<>$\\]/.test(command);
    if (!command.startsWith("hactl ") || !plain || /^[A-Z]+$/.test(words[words.length - 1]))
        return null;
    const view = (...path) => ({ href: `#/${path.map(encodeURIComponent).join("/")}` });
    if (verb === "drain" && what)
        return view("drain", what);
    if (verb === "undrain" && what)
        return view("undrain", what);
    if (verb === "vm" && what === "show" && name || verb === "explain" && what)
        return view("vm", name || what);
    if (verb === "node" && what === "show" && name || verb === "health" && what)
        return view("host", name || what);
    if (verb === "capacity")
        return view("lose");
    if (verb === "fence" && what === "list")
        return view("fencing");
    if (verb === "pool" && what === "list")
        return view("storage");
    if (verb === "vm" && (what === "start" || what === "resume") && name || verb === "alert" && what === "ack")
        return { run: words, role: "operator" };
    return null;
}
