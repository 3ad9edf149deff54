/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The groups of VMs, in the order in which they are recovered, each with its rules in words; and one group. */
import { terminal } from "./act.js";
import { el } from "./dom.js";
import { look } from "./model.js";
import { groupLink, link, vmTable } from "./parts.js";
import { vmCount } from "./picture.js";
import { may } from "./program.js";
import { applies, DEFAULTS, sections, valueText, valuesOf } from "./settings.js";
import { badge, card, dotted, empty, facts, needsAdministrator, table, top } from "./table.js";
import { _, count, duration, list, number } from "./words.js";

const USUAL_GROUP = "default";
const SHOWN = 500;
const firmly = strength => strength === "hard" ? _("hard rule") : _("soft rule");

/* What differs from what any VM has. */
function rules(group) {
    const ready = { started: _("the VMs are running"), agent: _("the guest agents respond"), tcp: _("port $0 responds", String(group.ready_port)) };
    return [
        group.affinity === "together" && _("affinity: on the same host ($0)", firmly(group.affinity_strength)),
        group.affinity === "apart" && group.apart_by !== "site" && _("anti-affinity: on different hosts ($0)", firmly(group.affinity_strength)),
        group.affinity === "apart" && group.apart_by === "site" && _("anti-affinity: in different sites ($0)", firmly(group.affinity_strength)),
        group.only_on.length > 0 && _("only on $0 ($1)", list(group.only_on), firmly(group.only_on_strength)),
        group.prefer.length > 0 && _("prefer $0", list(group.prefer)),
        group.prefer_site && group.prefer_site.length > 0 && _("prefer site $0", list(group.prefer_site)),
        group.failback === "yes" && _("failback after $0", duration(group.failback_delay_s * 1000)),
        group.after.length > 0 && _("started after $0", list(group.after)),
        group.ready !== "started" && _("dependent groups wait until $0", ready[group.ready]),
        group.evacuation === "never" && _("never migrated by a drain"),
        group.evacuation === "live-or-restart" && _("restarted on another host by a drain if live migration is not possible"),
        group.evacuation === "stop" && _("shut down while their host is drained"),
        group.on_shutdown === "stay-off" && _("stay off after a shutdown from inside the guest"),
        group.on_storage_loss !== "restart" && (group.on_storage_loss === "wait" ? _("on storage loss: wait for the storage to return") : _("on storage loss: fence the host")),
        group.balance === "never" && _("never migrated for load balancing"),
        group.balance === "suggest" && _("load balancing only suggests migrations"),
        group.alert === "report" && _("not evacuated from failing hardware"),
        group.health.length > 0 && _("health probes: $0", group.health.join(", ")),
        group.migration !== DEFAULTS.migration && _("migration policy $0", group.migration),
        group.restarts !== Number(DEFAULTS.restarts) && count(group.restarts, "$0 restart on the same host before another host is tried", "$0 restarts on the same host before another host is tried"),
        group.start_s !== Number(DEFAULTS.start_s) && _("start timeout $0", duration(group.start_s * 1000)),
        group.shutdown_s !== Number(DEFAULTS.shutdown_s) && _("shutdown timeout $0", duration(group.shutdown_s * 1000)),
    ].filter(Boolean);
}

const membersOf = (model, group) => model.vms.filter(vm => vm.group === group.name);
const readOnly = () => !may("admin") && needsAdministrator(_("Only administrators can change groups."));

function state(vms) {
    const bad = vms.filter(vm => look(vm) === "bad").length, up = vms.filter(vm => ["runs", "moves"].includes(look(vm))).length;
    return bad ? badge("bad", count(bad, "$0 needs attention", "$0 need attention")) : vms.length ? badge(up ? "good" : "off", _("$0 of $1 running", number(up), number(vms.length))) : badge("off", _("no VMs"));
}

function ruleList(group) {
    const own = rules(group);
    return own.length ? el("ul", { class: "rules" }, own.map(rule => el("li", {}, rule))) : el("span", { class: "soft" }, _("default settings"));
}

const actions = ({ name }) => [link(["assign", name], _("Add VMs"), { class: "button small", "aria-label": _("Add VMs to $0", name) }), link(["group-edit", name], _("Edit"), { class: "button small", "aria-label": _("Edit group $0", name) })];

function demand(rule) {
    const places = list([...rule.hosts, ...rule.sites.map(site => _("site $0", site))]), strength = firmly(rule.strength);
    return {
        together: _("affinity: on the same host ($0)", strength),
        apart: rule.apart_by === "site" ? _("anti-affinity: in different sites ($0)", strength) : _("anti-affinity: on different hosts ($0)", strength),
        "only-on": _("only on $0 ($1)", places, strength),
        "not-on": _("not on $0 ($1)", places, strength),
        prefer: _("prefer $0", places),
    }[rule.kind];
}

function ruleState({ state, violation }) {
    const [tone, word] = { holds: ["good", _("holds")], unmet: ["warn", _("not met")], violated: ["bad", _("violated")], pending: ["warn", _("migrating")], disabled: ["off", _("disabled")] }[state];
    return [badge(tone, word), violation && el("div", { class: "soft" }, violation)];
}

/* An older hactld lists none. */
function placementCard(placements = []) {
    return placements.length > 0 && card(_("Placement rules"), table([
        [_("Rule"), rule => rule.of_group ? groupLink(rule.name) : rule.name], [_("Placement"), demand],
        [_("VMs"), rule => dotted([...rule.vms, ...rule.groups.map(name => _("Group $0", name))])], [_("State"), ruleState],
    ], placements, rule => [rule.of_group, rule.kind, rule.name].join(" ")), terminal(["rule", "list"]));
}

function all(model) {
    const sorted = model.status.groups.slice().sort((a, b) => a.tier - b.tier || (a.name < b.name ? -1 : 1));
    return [
        top(_("Groups"), _("After a host failure, groups are recovered in tier order, tier 1 first."), may("admin") && link(["group-new"], _("Create group"), { class: "button main" })),
        el("section", { class: "card" }, table([
            [_("Group"), group => groupLink(group.name)], [_("Tier"), group => String(group.tier), "tight"], [_("VMs"), group => state(membersOf(model, group)), "tight"], [_("Rules"), ruleList], may("admin") && [_("Actions"), actions, "actions"],
        ], sorted, group => group.name, _("There are no groups yet.")), readOnly()), terminal(["group", "list"]),
        placementCard(model.status.rules),
    ];
}

/* Those that differ from the defaults stand out. */
function settingCards(group) {
    const values = valuesOf(group);
    return el("div", { class: "pair even settings" }, sections().map(([title, some]) =>
        card(title, facts(some.filter(setting => applies(setting, values)).map(setting => [setting.label, el(values[setting.key] === DEFAULTS[setting.key] ? "span" : "b", {}, valueText(setting, values[setting.key]))])))));
}

function one(model, group) {
    const { name } = group, vms = membersOf(model, group), admin = may("admin");
    const move = vm => link(["assign", USUAL_GROUP, vm.name], _("Change group"), { class: "button small", "aria-label": _("Change group of $0", vm.name) });
    return [
        top(_("Group $0", name), dotted([link(["groups"], _("All groups")), _("tier $0", String(group.tier)), vmCount(vms.length)]),
            admin && link(["group-edit", name], _("Edit"), { class: "button main" }), admin && name !== USUAL_GROUP && link(["group-delete", name], _("Delete"), { class: "button" })),
        card([_("Virtual machines"), admin && link(["assign", name], _("Add VMs"), { class: "button" })], vms.length ? vmTable(vms, SHOWN, admin && [_("Actions"), move, "actions"]) : empty(_("This group has no VMs.")), readOnly()),
        settingCards(group), terminal(["group", "show", name]),
    ];
}

export function groups({ model, path: [, name] }) {
    return !name ? all(model) : model.group(name) ? one(model, model.group(name)) : [top(_("There is no group named $0", name), link(["groups"], _("All groups")))];
}
