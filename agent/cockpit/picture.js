/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Each host is a vessel, its VMs are blocks in it, as large as their memory, and what is free stays empty. */
import { el, lazy } from "./dom.js";
import { _, count, memory, percent } from "./words.js";

const WIDTH = 1300, HEIGHT = 580, GAP = 8; // large enough for whole numbers

/* Squarified treemap: rectangles [x, y, width, height], as near to squares as it goes, in the order of @values. */
export function squarify(values, x, y, width, height) {
    const all = values.reduce((a, b) => a + b, 0), scale = all ? width * height / all : 0, out = [];
    for (let i = 0; scale && i < values.length;) {
        const side = Math.min(width, height);
        let row = 0, worst = Infinity, end = i;
        for (; end < values.length; end++) {
            const sum = row + values[end] * scale, depth = sum / side;
            const first = values[i] * scale / (depth * depth), last = values[end] * scale / (depth * depth);
            const ratio = Math.max(first, 1 / first, last, 1 / last);
            if (ratio > worst)
                break;
            worst = ratio;
            row = sum;
        }
        const depth = row / side;
        for (let along = 0; i < end; i++) {
            const length = values[i] * scale / depth;
            out.push(width >= height ? [x, y + along, depth, length] : [x + along, y, length, depth]);
            along += length;
        }
        if (width >= height) {
            x += depth;
            width -= depth;
        } else {
            y += depth;
            height -= depth;
        }
    }
    return out;
}

const largestFirst = items => items.slice().sort((a, b) => b.mem - a.mem); // among equals they stay in the order of their names
const total = items => items.reduce((all, item) => all + item.mem, 0);

/* One path for each look, so that 5,000 VMs are some hundred elements. */
function pathsOf(items, above, capacity) {
    const paths = {};
    let floor = HEIGHT;
    for (const layer of [items, above]) {
        const list = largestFirst(layer), height = layer.length ? Math.max(HEIGHT * Math.min(1, total(list) / capacity), layer === above ? 40 : 0) : 0;
        floor -= height;
        squarify(list.map(item => item.mem || 1), 0, Math.max(0, floor), WIDTH, height).forEach(([x, y, w, h], i) => {
            const { look } = list[i], width = Math.max(4, Math.round(w - GAP));
            paths[look] = `${paths[look] || ""}M${Math.round(x + GAP / 2)} ${Math.round(y + GAP / 2)}h${width}v${Math.max(4, Math.round(h - GAP))}h${-width}z`;
        });
    }
    return paths;
}

/* Many hosts. */
function small(items, above, capacity) {
    return el("svg", { class: "map", viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", "aria-hidden": "true" },
        Object.entries(pathsOf(items, above, capacity)).map(([look, d]) => el("path", { class: look, d, "data-key": look })));
}

/* Few hosts: blocks with names, each a link. Small ones are drawn a little larger than they are, for their names. */
function large(items, above, capacity, free) {
    const box = el("ul", { class: "box" }, el("li", { class: "free" }, free));
    let floor = 64;
    for (const layer of [items, above]) {
        const list = largestFirst(layer), sum = total(list);
        if (!sum)
            continue;
        const height = Math.max(64 * Math.min(1, sum / capacity), layer === above ? 11 : Math.min(12, 3 * list.length)), least = sum / 18;
        floor = Math.max(0, floor - height);
        squarify(list.map(item => Math.max(item.mem, least)), 0, floor, 40, height).forEach(([x, y, w, h], i) => {
            const { name, mem, look, note } = list[i]; // 40 wide and drawn 100 wide: blocks that suit names
            box.append(el("li", { "data-key": name, class: `block ${look}${h < 5.5 ? " thin" : ""}`, style: { left: `${x * 2.5}%`, top: `${y / 0.64}%`, width: `${w * 2.5}%`, height: `${h / 0.64}%` } },
                el("a", { href: `#/vm/${encodeURIComponent(name)}`, title: [name, memory(mem), note].filter(Boolean).join(", ") },
                    el("span", {}, name), h > 11 && el("small", {}, note || memory(mem)))));
        });
    }
    return box;
}

/* What all names begin with: "hv" of hv01 and hv02. It is left out where there is no room. */
export function prefixOf(names) {
    const shared = names.reduce((a, b) => {
        let i = 0;
        while (i < a.length && a[i] === b[i])
            i++;
        return a.slice(0, i);
    }, names[0] || "");
    return names.length > 1 ? shared.replace(/\d+$/, "") : "";
}

/* A host. @items, @above: { name, mem, look, note }, what is there and what comes on top. @state: a word or two.
 * @said: the rest for who does not see the picture. @action: an element beside the name, where there is room. */
export function host(node, { few, prefix, frame, state, said, items, above = [], free, action, href }) {
    const capacity = node.mem_capacity_mib || total(items) || 1;
    return el("li", { class: `host ${frame || ""}`, "data-key": node.name },
        el("div", { class: "name" },
            el("a", { class: "whole", href: href || `#/host/${encodeURIComponent(node.name)}` },
                el("span", { class: "prefix" }, prefix), node.name.slice(prefix.length), el("span", { class: "hidden" }, ` ${said}`)),
            el("span", { class: "state" }, state), few && action),
        few ? large(items, above, capacity, free) : small(items, above, capacity));
}

/* All hosts. @draw: returns what host() takes. @inputs: what that comes of beside the node and the VMs on it; a host for
 * which nothing of it changed is not drawn again. */
export function hosts(model, draw, inputs) {
    const { few } = model, prefix = prefixOf(model.nodes.map(node => node.name));
    return el("ul", { class: few ? "hosts few" : "hosts many" }, model.nodes.map(node =>
        lazy("li", node.name, [few, prefix, node, ...inputs(node), ...model.on(node.name)], () => host(node, { few, prefix, ...draw(node) }))));
}

export function legend(entries) {
    return el("ul", { class: "legend" }, entries.map(([look, text]) => el("li", {}, el("i", { class: look }), text)));
}

export const fullness = (used, node) => percent(used / (node.mem_capacity_mib || used || 1));
export const vmCount = n => count(n, "$0 VM", "$0 VMs");
export const freeText = (used, node) => node.state === "offline" ? _("no VMs running")
    : node.state === "online" && node.mem_capacity_mib ? _("$0 free", memory(Math.max(0, node.mem_capacity_mib - used))) : "";
