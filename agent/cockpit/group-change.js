/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Create, edit and delete a group, and assign VMs to one. Nothing can be applied before its dry run has been shown. */
import { act, terminal } from "./act.js";
import { forget, load } from "./answers.js";
import { el } from "./dom.js";
import { fitter, sitesOf } from "./model.js";
import { link, vmBadge } from "./parts.js";
import { may } from "./program.js";
import { applies, changedWords, DEFAULTS, inSeconds, items, sections, settings, valueText, valuesOf } from "./settings.js";
import { card, empty, needsAdministrator, table, top } from "./table.js";
import { _, count, number } from "./words.js";

const TYPING_MS = 400;
const OPEN_SECTIONS = 2;
const SHOWN = 100;

/* ---- the effect ---- */

const arrow = (from, to) => [el("span", { class: "soft" }, from), " → ", el("b", {}, to)];

function changes(plan, summary) {
    const known = new Map(settings().map(setting => [setting.key, setting]));
    const setting = ({ key, from, to }) => {
        const one = known.get(key) || { key, label: key };
        return el("div", {}, el("dt", {}, one.label), el("dd", {}, arrow(valueText(one, from), valueText(one, to))));
    };
    return [el("p", { class: "lead-in" }, plan.changes ? summary(plan) : _("Nothing would change.")),
        el("dl", { class: "changes" }, plan.settings.map(setting), plan.vms.map(({ vm, from, to }) => el("div", {}, el("dt", {}, vm), el("dd", {}, arrow(from, to))))),
        plan.warning && el("p", { class: "note warned" }, plan.warning)];
}

/* @words: null while there is nothing to check; then @hint says why. @summary: plan -> a sentence. @then: the view after
 * the change, which opens when the status is @ready for it. @back: the view after "Cancel". */
function effect({ draft, draw, go }, { words, hint, summary, verb, danger, then, ready = true, back = then }) {
    const answer = words && !draft.typing ? draft.applying || load([...words, "--dry-run"], "admin") : {}, plan = !answer.error && answer.data;
    const apply = () => {
        draft.applying = { data: plan }; // the dry run of a change that has just been made would be refused
        act(words, () => { draft.done = true; }, "admin", () => {
            draft.applying = null;
            forget();
        });
        draw();
    };
    if (draft.done && ready)
        setTimeout(() => draft.left || go(then));
    return el("section", { class: "card effect", "data-key": "effect" }, el("h2", {}, _("Effect")),
        el("div", { role: "status" }, !words ? el("p", { class: "soft" }, hint) : answer.error ? el("p", { class: "note failed" }, el("b", {}, _("This change is not possible.")), " ", answer.error) :
            plan ? changes(plan, summary) : el("p", { class: "soft" }, _("Checking…"))),
        el("div", { class: "row buttons" }, el("button", { class: danger ? "main danger" : "main", disabled: !plan || !plan.changes || Boolean(draft.applying), onclick: apply }, verb), link(back, _("Cancel"), { class: "button" })),
        words && terminal(words));
}

const editor = ({ draft }, ...parts) => el("div", { class: "editor", inert: Boolean(draft.applying) }, parts);
const refused = title => [top(title, link(["groups"], _("All groups"))), el("section", { class: "card" }, needsAdministrator(_("Only administrators can change groups.")))];
const unknown = name => [top(_("There is no group named $0", name || ""), link(["groups"], _("All groups")))];

/* ---- the settings ---- */

/* The dry run waits for a pause in the typing. */
function typing({ draft, draw }) {
    clearTimeout(draft.typing);
    draft.typing = setTimeout(() => {
        draft.typing = null;
        draw();
    }, TYPING_MS);
    draw();
}

function candidates(model, setting, group, value) {
    const there = { hosts: model.nodes, sites: sitesOf(model.nodes), groups: model.status.groups.filter(other => other.name !== group) }[setting.names];
    return [...new Set([...there.map(one => one.name).filter(Boolean), ...items(value)])];
}

function control(app, setting, value, names) {
    const id = `set-${setting.key}`, described = setting.help && `${id}-help`;
    const set = (text, then = app.draw) => {
        app.draft.edits = { ...app.draft.edits, [setting.key]: text };
        then(app);
    };
    if (names) {
        const toggle = (name, on) => set(names.filter(other => other === name ? on : items(value).includes(other)).sort().join(","));
        return el("div", { class: "checks", role: "group", "aria-labelledby": `${id}-label`, "aria-describedby": described }, names.map(name =>
            el("label", { "data-key": name }, el("input", { type: "checkbox", checked: items(value).includes(name), onchange: event => toggle(name, event.target.checked) }), name)));
    }
    if (setting.choices)
        return el("select", { id, "aria-describedby": described, onchange: event => set(event.target.value) }, Object.entries(setting.choices).map(([key, text]) => el("option", { value: key, selected: key === value }, text)));
    return [el("input", { id, type: "text", value, class: !setting.text && "short", inputmode: !setting.text && "numeric", "aria-describedby": described, spellcheck: "false", oninput: event => set(event.target.value, typing) }),
        inSeconds(setting) && el("span", { class: "soft" }, " ", _("seconds"))];
}

function field(app, setting, values, group) {
    const id = `set-${setting.key}`, value = values[setting.key], names = setting.names && candidates(app.model, setting, group, value);
    return el("div", { class: "field", "data-key": setting.key, hidden: !applies(setting, values) || Boolean(names) && !names.length },
        el(names ? "span" : "label", { id: `${id}-label`, for: !names && id }, setting.label),
        el("div", {}, control(app, setting, value, names), setting.help && el("p", { class: "help", id: `${id}-help` }, setting.help)));
}

function form(app, now, group, first) {
    const { draft } = app, values = { ...now, ...draft.edits };
    const section = ([title, some], i) => el("details", { "data-key": title, open: !draft.drawn && (i < OPEN_SECTIONS || some.some(({ key }) => now[key] !== DEFAULTS[key])) },
        el("summary", {}, title), some.map(setting => field(app, setting, values, group)));
    const drawn = el("section", { class: "card form", "data-key": "form" }, first, sections().map(section));
    draft.drawn = true; // from now on the user opens and closes the sections
    return drawn;
}

export function groupNew(app) {
    if (!may("admin"))
        return refused(_("Create a group"));
    const { draft } = app, name = (draft.name || "").trim(), oninput = event => {
        draft.name = event.target.value;
        typing(app);
    };
    const nameField = el("div", { class: "field", "data-key": "name" }, el("label", { for: "set-name" }, _("Name")), el("div", {}, el("input", { id: "set-name", type: "text", value: draft.name || "", spellcheck: "false", autocomplete: "off", oninput })));
    return [top(_("Create a group"), _("The VMs of a group share its rules. You can add VMs once the group exists.")), editor(app, form(app, DEFAULTS, null, nameField), effect(app, {
        words: /^[^-]/.test(name) ? ["group", "create", name, ...changedWords(DEFAULTS, draft.edits || {})] : null, // hactl would take "-h" for an option
        hint: _("Enter a name that starts with a letter."), verb: _("Create group"), then: ["groups", name], ready: Boolean(app.model.group(name)), back: ["groups"],
        summary: plan => plan.settings.length ? _("Group $0 will be created. These settings differ from the defaults:", name) : _("Group $0 will be created with the default settings.", name),
    }))];
}

export function groupEdit(app) {
    const { model, draft, path: [, name] } = app, group = model.group(name);
    if (!group)
        return unknown(name);
    if (!may("admin"))
        return refused(_("Edit group $0", name));
    const now = valuesOf(group), changed = draft.applying ? draft.changed : changedWords(now, draft.edits || {}), members = model.vms.filter(vm => vm.group === name).length;
    draft.changed = changed;
    return [top(_("Edit group $0", name), link(["groups"], _("All groups"))), editor(app, form(app, now, name), effect(app, {
        words: changed.length ? ["group", "set", name, ...changed] : null, hint: _("Change a setting to see its effect."), verb: _("Save changes"), then: ["groups", name],
        summary: () => count(members, "These changes will apply to $0 VM:", "These changes will apply to $0 VMs:"),
    }))];
}

export function groupDelete(app) {
    const { model, draft, path: [, name] } = app;
    if (!model.group(name) && !draft.applying)
        return unknown(name);
    if (!may("admin"))
        return refused(_("Delete group $0", name));
    return [top(_("Delete group $0", name), _("Only a group without VMs can be deleted.")), el("div", { class: "narrow" },
        effect(app, { words: ["group", "delete", name], verb: _("Delete group"), danger: true, then: ["groups"], back: ["groups", name], summary: () => _("Group $0 and its settings will be deleted.", name) }))];
}

/* ---- the members ---- */

function chooser({ model, draft, draw }, group) {
    const all = model.vms.filter(vm => vm.group && (vm.group !== group || draft.chosen.has(vm.name))), found = all.filter(fitter({ find: draft.find }));
    const first = [...found.filter(vm => vm.name === draft.given), ...found.filter(vm => vm.name !== draft.given)];
    const box = vm => el("label", { class: "check" }, el("input", { type: "checkbox", checked: draft.chosen.has(vm.name), onchange: event => {
        draft.chosen[event.target.checked ? "add" : "delete"](vm.name);
        draw();
    } }), vm.name);
    const find = el("input", { type: "search", id: "find", value: draft.find || "", placeholder: _("Find a VM, host or group"), "aria-label": _("Find a VM, host or group"), oninput: event => {
        draft.find = event.target.value;
        draw();
    } });
    return card([_("VMs to assign"), el("div", { class: "search" }, find)],
        all.length ? table([[_("VM"), box], [_("Current group"), vm => vm.group], [_("State"), vmBadge], [_("Host"), vm => vm.node]], first.slice(0, SHOWN), vm => vm.name, _("No matching VMs")) : empty(_("All VMs are in this group already.")),
        found.length > SHOWN && el("p", { class: "soft" }, _("$0 more not shown: narrow the search", number(found.length - SHOWN))));
}

/* #/assign/GROUP[/VM] */
export function assign(app) {
    const { model, draft, draw, path: [, asked, given] } = app, group = draft.group || asked;
    if (!model.group(group))
        return unknown(group);
    if (!may("admin"))
        return refused(_("Assign VMs to a group"));
    Object.assign(draft, { given, chosen: draft.chosen || new Set(given ? [given] : []) });
    const names = model.vms.filter(vm => vm.group && draft.chosen.has(vm.name)).map(vm => vm.name);
    const target = el("section", { class: "card form", "data-key": "target" }, el("div", { class: "field" }, el("label", { for: "set-group" }, _("Target group")), el("div", {}, el("select", { id: "set-group", onchange: event => {
        draft.group = event.target.value;
        draw();
    } }, model.status.groups.map(({ name }) => el("option", { value: name, selected: name === group }, name))))));
    return [top(_("Assign VMs to a group"), _("A VM belongs to exactly one group, so it leaves its current one. No VM is migrated or restarted.")), editor(app, el("div", {}, target, chooser(app, group)), effect(app, {
        words: names.length ? ["group", "add", group, ...names] : null, hint: _("Select VMs to see the effect."), verb: _("Assign VMs"), then: ["groups", group], back: given ? ["vm", given] : ["groups", asked],
        summary: plan => count(plan.vms.length, "$0 VM will get the rules of group $1:", "$0 VMs will get the rules of group $1:", group),
    }))];
}
