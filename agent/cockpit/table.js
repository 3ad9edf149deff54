/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The building blocks of the views: headers, cards, tables, status labels, and what stands in for an answer. */
import { el } from "./dom.js";
import { _, percent } from "./words.js";

const NOTHING = "–";
const shown = value => value === null || value === undefined || value === false || value === "" || Array.isArray(value) && !value.length ? NOTHING : value;

/* The parts that are there, with a dot between them. */
export const dotted = parts => parts.filter(Boolean).flatMap((part, i) => i ? [" · ", part] : [part]);
export const commas = parts => parts.flatMap((part, i) => i ? [", ", part] : [part]);

export const top = (title, under, ...buttons) =>
    el("header", { class: "row top" }, el("div", { class: "grow" }, el("h1", {}, title), under && el("p", { class: "soft" }, under)), el("div", { class: "row buttons" }, buttons));

/* @title: a text, or [text, ...what stands at the right of it]. */
export function card(title, ...content) {
    const [text, ...beside] = [title].flat();
    return el("section", { class: "card", "data-key": `card ${text}` }, el("div", { class: "row" }, el("h2", { class: "grow" }, text), beside), content);
}

export const empty = text => el("p", { class: "empty-state" }, text);

/* @kind: "good", "warn", "bad", "busy" or "off". The text always says what the color does. */
export const badge = (kind, text) => el("span", { class: `badge is-${kind}` }, text);

/* A label for one of hactl's enumerated values. @known: value -> [kind, text]. A newer hactl may have more values. */
export const badgeOf = (known, value) => badge(...known[value] || ["off", value || _("unknown")]);

export function meter(share, label, text = percent(share)) {
    const used = Math.round(Math.min(1, share) * 100);
    return el("div", { class: "usage" }, el("div", { class: `bar${used >= 90 ? " high" : ""}`, role: "meter", "aria-label": label, "aria-valuemin": 0, "aria-valuemax": 100, "aria-valuenow": used },
        el("i", { style: { width: `${used}%` } })), el("span", {}, text));
}

/* @entries: [name, value]; those without a value are left out. */
export const facts = entries => el("dl", { class: "facts" }, entries.filter(entry => entry && entry[1]).map(([name, value]) => el("div", {}, el("dt", {}, name), el("dd", {}, value))));

/* @columns: [heading, row -> content, class]; false ones are left out. The class "actions" hides the heading, "number"
 * aligns right, "tight" does not wrap, "long" wraps anywhere. @key: row -> what tells it from the others. @none: shown instead of no rows.
 * On a narrow screen each row becomes a list, whose labels come from data-label. */
export function table(columns, rows, key, none) {
    if (!rows.length)
        return none && empty(none);
    const used = columns.filter(Boolean);
    const cell = (row, [heading, content, kind]) => {
        const value = content(row), text = kind === "actions" ? value : shown(value);
        return el("td", { class: [kind, text === NOTHING && "nothing"].filter(Boolean).join(" ") || null, "data-label": heading }, el("div", {}, text));
    };
    return el("table", { class: "list" },
        el("thead", {}, el("tr", {}, used.map(([heading, , kind]) => el("th", { scope: "col", class: kind }, kind === "actions" ? el("span", { class: "hidden" }, heading) : heading)))),
        el("tbody", {}, rows.map((row, i) => el("tr", { "data-key": String(key(row, i)) }, used.map(column => cell(row, column))))));
}

/* What the user's role does not allow is no error. */
export const needsAdministrator = text => el("p", { class: "note" }, text, " ", _("Turn on administrative access at the top of this window."));

/* @answer: of load(). @draw: gets its data. */
export function answered(answer, draw) {
    return answer.error ? el("p", { class: "note failed", role: "alert" }, answer.error) : answer.data ? draw(answer.data) : el("p", { class: "empty-state" }, _("Loading…"));
}
