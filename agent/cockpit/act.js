/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Buttons that run hactl, and what came of them: an outcome stays until it is put away. */
import { outdate } from "./answers.js";
import { el } from "./dom.js";
import { access, may, run } from "./program.js";
import { _ } from "./words.js";

const outcomes = [];
let redraw = () => {};
export const onOutcome = call => { redraw = call; };

const shellWord = word => /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`;
export const typed = words => ["hactl", ...words].map(shellWord).join(" ");

/* @then: called when it went well. @role: the one that the command needs. @failed: called when it did not go well. */
export function act(words, then, role = "operator", failed) {
    const outcome = { words, state: "runs", text: "" };
    outcomes.unshift(outcome);
    outcomes.length = Math.min(outcomes.length, 5);
    redraw();
    run(words, role).then(() => {
        outcome.state = "done";
        if (then)
            then();
        redraw();
    }, error => {
        outcome.state = "failed";
        outcome.text = error.message.replace(/^hactl: /, "");
        if (failed)
            failed();
        redraw();
    });
}

/* The same, after which the view shows the result. */
export const change = (words, role) => act(words, () => outdate(0), role);

/* A handler for what interrupts a guest or cannot be undone: it asks first. */
export const sure = (question, words, role) => () => {
    if (window.confirm(question))
        change(words, role);
};

const putAway = outcome => {
    outcomes.splice(outcomes.indexOf(outcome), 1);
    redraw();
};

export function drawOutcomes() {
    const said = { runs: _("in progress"), done: _("done"), failed: _("refused or failed") };
    return el("div", { class: "outcomes", role: "status" }, outcomes.map(outcome => el("div", { class: `outcome ${outcome.state}` },
        el("div", { class: "grow" }, el("code", {}, typed(outcome.words)), " ", el("b", {}, said[outcome.state]), outcome.text && el("p", {}, outcome.text)),
        el("button", { class: "plain", "aria-label": _("Dismiss"), onclick: () => putAway(outcome) }, "✕"))));
}

async function copyText(event, text) {
    const button = event.currentTarget;
    await navigator.clipboard.writeText(text);
    button.textContent = _("Copied");
}

/* A command that can be copied. */
export function command(text) {
    return el("span", { class: "command" }, el("code", {}, text),
        el("button", { class: "plain copy", "aria-label": _("Copy $0", text), onclick: event => copyText(event, text) }, _("Copy")));
}

/* "Equivalent command": under everything that the page can do. */
export const terminal = words => el("p", { class: "terminal" }, _("Equivalent command:"), " ", command(typed(words)));

export const whoCan = role => role === "operator" ? _("Only an operator may do this.") : _("Only an administrator may do this.");

/* A button for those who may; for the others who can. @props: class, disabled, aria-label. */
export function button(role, text, onclick, props = {}) {
    return may(role) ? el("button", { ...props, onclick }, text) : el("span", { class: "soft", title: whoCan(role) }, access.role ? whoCan(role) : "");
}
