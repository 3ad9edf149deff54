/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host's load over the last day: a chart for each resource, with the migrations marked. */
import { follow } from "./answers.js";
import { el } from "./dom.js";
import { hostLink, moveReason, vmLink } from "./parts.js";
import { answered, card, empty, table } from "./table.js";
import { _, bytes, count, hour, moment, percent } from "./words.js";

const DAY_S = 86400;
const WIDTH = 864;
const HEIGHT = 100;
const COMPARED_S = 900; // before and after a migration
const LISTED = 10;
const LEAST_BYTES_PER_S = 1048576;

const share = permille => percent(permille / 1000);
const rate = value => `${bytes(value)}/s`;

/* @lines: [member of a sample, name]. @top: of the scale; without one it fits the day's peak. */
const resources = () => [
    { name: _("CPU"), lines: [["cpu_permille"]], text: share, top: 1000 },
    { name: _("Memory"), lines: [["memory_permille"]], text: share, top: 1000 },
    { name: _("Disk"), lines: [["disk_bytes_per_s"]], text: rate },
    { name: _("Network"), lines: [["network_out_bytes_per_s", _("sent")], ["network_in_bytes_per_s", _("received")]], text: rate },
];

const xOf = (data, time_s) => Math.round(Math.min(1, Math.max(0, 1 - (data.time_s - time_s) / DAY_S)) * WIDTH * 10) / 10;

/* A step for each sample. The line is interrupted where the host did not report. */
function outline(data, member, top) {
    return data.samples.map((sample, i) => {
        const y = Math.round(HEIGHT * (1 - sample[member] / top) * 10) / 10, joins = i && sample.time_s - data.samples[i - 1].time_s === data.step_s;
        return `${joins ? "V" : `M${xOf(data, sample.time_s)} `}${y}H${xOf(data, sample.time_s + data.step_s)}`;
    }).join("");
}

const arrives = (data, move) => move.to === data.node;

const marker = (data, move) => el("line", { class: arrives(data, move) ? "arrived" : "left", x1: xOf(data, move.time_s), x2: xOf(data, move.time_s), y1: 0, y2: HEIGHT },
    el("title", {}, `${moment(move.time_s)}: ${move.vm}, ${move.from} → ${move.to}`));

function chart(data, { name, lines, text, top }) {
    const peak = Math.max(...data.samples.flatMap(sample => lines.map(([member]) => sample[member])));
    const scale = top || 2 ** Math.ceil(Math.log2(Math.max(peak, LEAST_BYTES_PER_S))), summary = _("peak $0", text(peak));
    return el("figure", { class: "chart" },
        el("figcaption", { class: "row" }, el("b", { class: "grow" }, name), lines.map(([, label], i) => label && el("span", { class: `key line${i}` }, label)), el("span", { class: "soft" }, summary)),
        el("div", { class: "soft scale" }, text(scale)),
        el("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img", "aria-label": `${name}: ${summary}` },
            data.moves.map(move => marker(data, move)), lines.map(([member], i) => el("path", { class: `line${i}`, d: outline(data, member, scale) }))),
        el("div", { class: "soft axis" }, [4, 3, 2, 1, 0].map(quarters => el("span", {}, hour(data.time_s - quarters * DAY_S / 4)))));
}

/* The five minutes of the migration itself count for neither side. */
function change(data, move, { lines, text }) {
    const own = move.time_s - move.time_s % data.step_s;
    const mean = (from, to) => {
        const values = data.samples.filter(sample => sample.time_s >= from && sample.time_s < to).map(sample => Math.max(...lines.map(([member]) => sample[member])));
        return values.length ? text(values.reduce((sum, value) => sum + value) / values.length) : null;
    };
    const sides = [mean(own - COMPARED_S, own), mean(own + data.step_s, own + data.step_s + COMPARED_S)];
    return sides.some(Boolean) && sides.map(side => side || "–").join(" → ");
}

function migrations(data) {
    return data.moves.length > 0 && [
        el("h3", {}, _("Migrations, with this host's load in the 15 minutes before and after")),
        table([
            [_("Time"), move => moment(move.time_s), "tight"], [_("VM"), move => vmLink(move.vm)], [_("From"), move => hostLink(move.from)], [_("To"), move => hostLink(move.to)], [_("Reason"), moveReason],
            ...resources().map(resource => [resource.name, move => change(data, move, resource), "number"]),
        ], data.moves.slice(-LISTED).reverse(), move => move.id),
        data.moves.length > LISTED && el("p", { class: "soft" }, count(data.moves.length - LISTED, "$0 earlier migration is not listed.", "$0 earlier migrations are not listed.")),
    ];
}

export const usage = node => card([_("Load in the last 24 hours"), el("span", { class: "key arrived" }, _("a VM arrived")), el("span", { class: "key left" }, _("a VM left"))],
    answered(follow(["node", "load", node.name]), data => data.samples.length ?
        [el("div", { class: "charts" }, resources().map(resource => chart(data, resource))), migrations(data)] : empty(_("No load has been recorded for this host in the last day."))));
