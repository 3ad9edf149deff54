/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A plan before it is carried out, and while it is: drain, undrain, migrate, balance. One picture for all of them. */
import { act, button, terminal } from "./act.js";
import { forget, load } from "./answers.js";
import { el } from "./dom.js";
import { condition, isEvacuation, jobsOn, progress, usedOn } from "./model.js";
import { bar, block, conditionText, hostLink, link, remedy, vmLink, vmState } from "./parts.js";
import { freeText, fullness, hosts, legend, vmCount } from "./picture.js";
import { card, table, top } from "./table.js";
import { _, count, duration, memory, number, percent } from "./words.js";

const SHOWN = 12;
const sizeOf = (model, move) => move.mem_mib || (model.vm(move.vm) || {}).mem_mib || 0;
const goes = plan => plan.moves.filter(move => move.block === "none" && move.to);
const stays = plan => plan.moves.filter(move => move.block !== "none");

/* ---- the picture afterwards ---- */

function drawAfterwards(model, plan, node) {
    const leaves = new Set(goes(plan).filter(move => move.from === node.name).map(move => move.vm));
    const kept = new Set(stays(plan).map(move => move.vm)), off = new Set(plan.stops);
    const come = goes(plan).filter(move => move.to === node.name).map(move => ({ name: move.vm, mem: sizeOf(model, move), look: "arrives", note: move.mode === "restart" ? _("will restart here") : "" }));
    const items = model.on(node.name).map(vm => leaves.has(vm.name) ? { ...block(vm), look: "ghost", note: _("outgoing") } :
        off.has(vm.name) ? { ...block(vm), look: "ghost", note: _("will be shut down") } :
            kept.has(vm.name) && node.name === plan.node ? { ...block(vm), look: "bad", note: _("cannot be migrated") } : block(vm));
    const sum = list => list.reduce((all, item) => all + item.mem, 0), used = usedOn(model, node), then = used + sum(come) - sum(items.filter(item => item.look === "ghost"));
    const source = node.name === plan.node && !come.length, left = items.filter(item => item.look !== "ghost").length;
    const change = come.length || leaves.size ? `${fullness(used, node)} → ${fullness(then, node)}` : fullness(used, node);
    return {
        frame: source ? "source" : come.length ? "busy" : "", items, above: come, free: source ? "" : freeText(then, node),
        state: source ? el("b", {}, left ? count(left, "$0 remains", "$0 remain") : _("no VMs")) :
            condition(node)[0] && !come.length ? conditionText(node) : come.length ? el("b", {}, model.few ? `+${number(come.length)} · ${change}` : `+${number(come.length)}`) : change,
        said: _("receives $0, memory $1 full", vmCount(come.length), change),
    };
}

function afterwards(model, plan, title) {
    const any = goes(plan).length > 0;
    return el("section", { class: "card" },
        el("div", { class: "row" }, el("h2", { class: "grow" }, title),
            legend([any && ["arrives", _("incoming")], any && ["ghost", _("outgoing")], ["runs", _("already on the host")], stays(plan).length > 0 && ["bad", _("cannot be migrated")], ["empty", _("free memory")]].filter(Boolean))),
        hosts(model, node => drawAfterwards(model, plan, node), () => [plan.moves, plan.node]));
}

/* ---- how long ---- */

/* A VM that stops and starts has no forecast, and an earlier hactld gives no range. */
function range(move) {
    if (move.mode === "restart" || !move.estimate_high_ms)
        return "";
    const low = duration(move.estimate_low_ms), high = duration(move.estimate_high_ms);
    return low === high ? high : _("$0 to $1", low, high);
}

/* All of them, also those that the table does not show yet. */
function stubborn(plan) {
    const moves = goes(plan).filter(move => move.mode !== "restart" && move.may_not_converge);
    return moves.length > 0 && el("div", { class: "causes" }, el("section", { class: "cause" },
        el("h2", {}, count(moves.length, "$0 migration may not converge", "$0 migrations may not converge")), el("div", { class: "names" }, moves.map(move => [vmLink(move.vm), " "])),
        el("p", {}, _("The dirty rate is close to the available bandwidth, so the time estimates are unreliable. Try at a quieter time, or allow more bandwidth."))));
}

/* ---- in which order ---- */

/* The moves of a wave begin together: the next one begins when the slowest has ended. */
function begins(moves) {
    const waves = new Map();
    for (const move of moves)
        waves.set(move.wave, Math.max(waves.get(move.wave) || 0, move.estimate_ms || 0));
    const starts = new Map();
    let at = 0;
    for (const wave of [...waves.keys()].sort((a, b) => a - b)) {
        starts.set(wave, at);
        at += waves.get(wave);
    }
    return starts;
}

function order({ model, path, options, go }, plan) {
    const moves = goes(plan).sort((a, b) => a.wave - b.wave), starts = begins(moves), from = new Set(moves.map(move => move.from)).size > 1;
    if (!moves.length)
        return null;
    return card(_("Migration order"), table([
        [_("VM"), move => vmLink(move.vm), "tight"], from && [_("From"), move => hostLink(move.from), "tight"], [_("To"), move => hostLink(move.to), "tight"], [_("Size"), move => memory(sizeOf(model, move)), "number"],
        [_("Starts"), move => starts.get(move.wave) ? _("after $0", duration(starts.get(move.wave))) : _("immediately"), "tight"], [_("Duration"), range, "tight"],
        [_("Reason"), move => el("span", { class: "soft" }, move.mode === "restart" && `${_("shutdown and restart")}; `, move.detail), "long"],
    ], moves.slice(0, options.all ? moves.length : SHOWN), move => move.vm),
    moves.length > SHOWN && !options.all && el("button", { class: "plain", onclick: () => go(path, { ...options, all: "yes" }, true) }, _("Show all $0", number(moves.length))));
}

/* Those of one reason are one card: storage that only this host reaches holds all of its VMs. */
function staying(plan) {
    const cards = new Map(), why = move => `${move.detail || move.block}\n${move.remedy}`;
    for (const move of stays(plan))
        cards.set(why(move), [...cards.get(why(move)) || [], move]);
    return cards.size > 0 && el("div", { class: "causes", role: "region", "aria-label": _("VMs that cannot be migrated") }, [...cards.values()].map(([first, ...more]) => el("section", { class: "cause critical", "data-key": first.vm },
        more.length ? [el("h2", {}, count(more.length + 1, "$0 VM cannot be migrated", "$0 VMs cannot be migrated")), el("div", { class: "names" }, [first, ...more].map(move => [vmLink(move.vm), " "]))] : el("h2", { class: "sentence" }, vmLink(first.vm), " ", _("cannot be migrated")),
        el("p", {}, first.detail || first.block), first.remedy && remedy(first.remedy.replace(/, or allow a stop and start with --restart$/, ""), first.commands))));
}

/* ---- an answer that is not there yet, or a refusal ---- */

function awaited(answer, title) {
    return [top(title, answer.error ? "" : _("Planning…")), answer.error && el("div", { class: "cause critical", role: "alert" }, remedy(answer.error))];
}

const estimate = plan => plan.estimate_ms ? _("takes about $0", duration(plan.estimate_ms)) : "";
const begin = (words, then) => act(words, () => {
    forget();
    if (then)
        then();
});

/* ---- drain ---- */

function drainTitle(name, plan) {
    const all = plan.moves.length, leave = goes(plan).length;
    return !all ? _("Drain $0: no VMs to migrate", name) : leave === all ? count(all, "Drain $1: its VM can be migrated", "Drain $1: all $0 VMs can be migrated", name) :
        _("Drain $0: $1 of $2 VMs can be migrated", name, number(leave), number(all));
}

function runningJobs(model, node) {
    const jobs = jobsOn(model, node.name);
    return jobs.length > 0 && card(_("A reboot of $0 would interrupt these jobs", node.name), el("ul", { class: "plain-list" },
        jobs.map(job => el("li", { "data-key": job.id }, link(["job", job.id], [job.command, job.subject].filter(Boolean).join(" "))))));
}

const toggled = (options, key, on) => Object.fromEntries(Object.entries({ ...options, [key]: "yes" }).filter(([name]) => on || name !== key));

function planDrain(app, node) {
    const { model, options, go } = app, restart = options.restart === "yes", suspend = options.suspend === "yes";
    const words = ["drain", node.name, ...restart ? ["--restart"] : [], ...suspend ? ["--suspend-rules"] : []];
    const chosen = { ...restart && { restart: "yes" }, ...suspend && { suspend: "yes" } };
    const choice = (key, text) => el("label", { class: "choice" }, el("input", { type: "checkbox", checked: key in chosen, onchange: event => go(["drain", node.name], toggled(chosen, key, event.target.checked)) }), " ", text);
    const answer = load([...words, "--dry-run"]), plan = answer.data;
    if (!plan)
        return awaited(answer, _("Drain $0", node.name));
    const leave = goes(plan), targets = new Set(leave.map(move => move.to)).size, held = stays(plan).length, moves = leave.some(move => move.mode === "restart") || held > 0;
    return [
        top(drainTitle(node.name, plan), [leave.length > 0 && _("migration to $0", count(targets, "$0 host", "$0 hosts")), estimate(plan), plan.stops.length && count(plan.stops.length, "$0 VM will be shut down until the undrain", "$0 VMs will be shut down until the undrain"),
            held ? _("$0 is not ready for maintenance while VMs remain on it", node.name) : _("nothing has been done yet")].filter(Boolean).join(" · "),
        button("operator", leave.length && held ? count(leave.length, "Migrate $0 VM", "Migrate $0 VMs") : _("Drain $0", node.name), () => begin([...words, "--wait=no"]), { class: "main" })),
        (moves || restart) && choice("restart", _("Shut down VMs that cannot be migrated live, and start them on another host (this interrupts their guests)")),
        (stays(plan).some(move => move.suspendable) || suspend) && choice("suspend", _("Suspend hard affinity and anti-affinity rules during the drain (they are restored afterward)")),
        runningJobs(model, node), staying(plan), stubborn(plan), afterwards(model, plan, _("Expected result")), order(app, plan), terminal(words),
    ];
}

const comingTo = (here, node) => here.filter(vm => vm.move && vm.move.to === node.name && vm.state === "migrating");

/* @left, @here: the VMs of the host @name, as progress() tells them. */
function drawLive(model, name, { left, here }, node) {
    const source = node.name === name, used = usedOn(model, node);
    const come = new Set(left.filter(vm => vm.node === node.name).map(vm => vm.name));
    const coming = comingTo(here, node).map(vm => ({ ...block(vm), look: "travels", note: _("migrating") }));
    const items = model.on(node.name).map(vm => come.has(vm.name) ? { ...block(vm), look: "arrives", note: "" } : vm.state === "migrating" && source ? { ...block(vm), look: "travels", note: _("outgoing") } : block(vm));
    return {
        frame: source ? "source" : coming.length ? "busy" : "", items, above: source ? [] : coming, free: freeText(used, node),
        state: source ? el("b", {}, items.length ? _("$0 remaining", number(items.length)) : _("no VMs")) : come.size ? el("b", {}, `+${number(come.size)}`) : fullness(used, node),
        said: source ? _("is being drained") : _("has received $0", vmCount(come.size)),
    };
}

function live(model, name) {
    const done = progress(model, name);
    return hosts(model, node => drawLive(model, name, done, node), node => [name, ...comingTo(done.here, node)]);
}

function travels(vm) {
    const { migration, move } = vm, done = migration && migration.total_bytes ? Math.min(1, migration.processed_bytes / migration.total_bytes) : 0;
    return el("tr", { "data-key": vm.name }, el("td", {}, vmLink(vm.name)), el("td", {}, move && move.to ? hostLink(move.to) : "–"), el("td", {}, memory(vm.mem_mib || 0)),
        el("td", {}, vm.state === "migrating" ? el("div", { class: "row" }, bar(Math.round(done * 100), 100, _("Transferred memory of $0", vm.name)), percent(done)) :
            move && move.last_error ? _("failed, will be retried: $0", move.last_error) : vm.shutdown_since_s ? _("shutting down") : vm.state === "running" ? _("waiting") : vmState(vm)));
}

function liveOrder(here) {
    const rows = here.slice().sort((a, b) => (b.state === "migrating") - (a.state === "migrating"));
    return rows.length > 0 && el("section", { class: "card" }, el("h2", {}, _("Remaining VMs")), el("div", { class: "wide" }, el("table", {},
        el("thead", {}, el("tr", {}, [_("VM"), _("To"), _("Size"), _("Status")].map(text => el("th", { scope: "col" }, text)))), el("tbody", {}, rows.slice(0, 40).map(travels)))));
}

const evacuationTop = (node, left, here, all) => top(
    node.evacuation === "partial" ? _("$0 is partly evacuated: $1 remaining", node.name, vmCount(here.length)) : _("$0 is being evacuated: $1 of $2 VMs migrated", node.name, number(left.length), number(all)),
    _("The hardware is failing: $0", node.hardware_alert), link(["host", node.name], node.name, { class: "button" }));

function liveDrain({ model }, node) {
    const { left, here, all } = progress(model, node.name), partial = node.drain === "partial", plan = partial ? load(["drain", node.name, "--dry-run"]).data : null;
    const words = isEvacuation(node) ? ["health", node.name] : ["undrain", node.name];
    return [
        isEvacuation(node) ? evacuationTop(node, left, here, all) : top(partial ? _("$0 is partly drained: $1 remaining", node.name, vmCount(here.length)) : _("$0 is being drained: $1 of $2 VMs migrated", node.name, number(left.length), number(all)),
            [node.drain_by && _("requested by $0", node.drain_by), node.drain_reason].filter(Boolean).join(" · "),
            button("operator", _("Cancel the drain (VMs stay where they are)"), () => begin([...words, "--wait=no"]))),
        bar(left.length, all, _("VMs migrated")),
        plan && staying(plan),
        el("section", { class: "card" }, el("div", { class: "row" }, el("h2", { class: "grow" }, _("Current state")),
            legend([["arrives", _("migrated")], ["travels", _("migrating")], ["runs", _("already on the host")], ["empty", _("free memory")]])), live(model, node.name)),
        !partial && liveOrder(here), terminal(words),
    ];
}

export function drain(app) {
    const node = app.model.node(app.path[1]);
    if (!node)
        return [top(_("There is no host named $0", app.path[1] || ""), link([], _("Overview")))];
    return ["draining", "settling", "partial"].includes(node.drain) ? liveDrain(app, node) :
        node.drain === "drained" || node.drain === "returning" || node.standby ? undrain(app) : planDrain(app, node);
}

/* ---- undrain ---- */

export function undrain(app) {
    const { model, path } = app, node = model.node(path[1]);
    if (!node)
        return drain(app);
    if (["draining", "settling", "partial"].includes(node.drain))
        return drain(app);
    const { left, here, all } = progress(model, node.name);
    if (node.drain === "returning")
        return [top(_("VMs are migrating back to $0: $1 of $2 completed", node.name, number(here.length), number(all)), ""), bar(here.length, all, _("VMs migrated back")),
            el("section", { class: "card" }, live(model, ""))];
    if (node.hardware_grade === "failing")
        return [top(_("$0 is not accepting VMs", node.name), _("The hardware is failing: $0", node.hardware_alert), link(["host", node.name], node.name, { class: "button" }),
            (node.drain !== "none" || node.standby) && button("operator", _("Undrain"), () => begin(["undrain", node.name, "--wait=no"])))];
    if (node.drain === "none" && !node.standby && !left.length)
        return [top(_("$0 is in service", node.name), _("The host is accepting VMs."), link(["host", node.name], node.name, { class: "button" }))];
    const words = ["undrain", node.name, "--return"], answer = load([...words, "--dry-run"]), plan = answer.data;
    const alone = () => begin(["undrain", node.name, "--wait=no"]), serves = node.drain === "none" && !node.standby;
    return [
        top(serves ? _("$0 is in service", node.name) : here.length ? _("$0 is not accepting VMs", node.name) :
            jobsOn(model, node.name).length ? _("$0 has no VMs, but is not ready for maintenance", node.name) : _("$0 is empty and ready for maintenance", node.name),
            [node.drain_by && _("requested by $0", node.drain_by), node.drain_reason, !serves && _("the host accepts no VMs until it is undrained")].filter(Boolean).join(" · "),
            left.length > 0 && button("operator", count(left.length, "Undrain and migrate $0 VM back", "Undrain and migrate all $0 VMs back"), () => begin([...words, "--wait=no"]), { class: "main" }),
            !serves && button("operator", left.length ? _("Undrain without migrating VMs back") : _("Undrain"), alone, { class: left.length ? "" : "main" })),
        !serves && runningJobs(model, node),
        plan ? [staying(plan), stubborn(plan), afterwards(model, { ...plan, node: null }, _("After the VMs have migrated back")), order(app, plan)] : awaited(answer, _("VMs to migrate back")).slice(1), terminal(words),
    ];
}

/* ---- one VM ---- */

function targets(vm, move, wanted) {
    const all = [...move.to ? [{ node: move.to, block: "none", detail: move.detail }] : [], ...move.candidates.filter(candidate => candidate.node !== move.to)];
    return el("section", { class: "card" }, el("h2", {}, _("Choose a target host")), el("ul", { class: "plain-list" }, all.map(({ node, block: why, detail }) => el("li", { "data-key": node },
        why === "none" || why === null ? link(["migrate", vm.name, node], node, { "aria-current": node === wanted && "true" }) : el("b", {}, node), " ", el("span", { class: "soft" }, why === "self" ? _("current host") : detail || why)))));
}

export function migrate(app) {
    const { model, path: [, name, to], go } = app, vm = model.vm(name);
    if (!vm)
        return [top(_("There is no VM named $0", name || ""), link([], _("Overview")))];
    const words = ["migrate", name, ...to ? [`--to=${to}`] : []];
    if (vm.state === "migrating" || vm.move && vm.move.state !== "none")
        return [top(_("$0 is migrating", name), _("The VM keeps running during the migration.")), el("section", { class: "card" }, el("table", {}, el("tbody", {}, travels(vm))))];
    const answer = load([...words, "--dry-run"]), plan = answer.data, move = plan && plan.moves[0];
    if (!move)
        return awaited(answer, _("Migrate $0", name));
    const can = move.block === "none" && move.to;
    return [
        top(can ? _("Migrate $0 from $1 to $2", name, move.from || "?", move.to) : _("$0 cannot be migrated", name), can ? [_("live migration"), estimate(plan), range(move), move.detail].filter(Boolean).join(" · ") : "",
            can && button("operator", _("Migrate"), () => begin([...words, "--wait=no"], () => go(["vm", name])), { class: "main" })),
        staying(plan), stubborn(plan), can && afterwards(model, plan, _("Expected result")), targets(vm, move, to || move.to), terminal(words),
    ];
}

/* ---- balance ---- */

export function balance(app) {
    const { model } = app;
    const answer = load(["balance", "--dry-run"]), plan = answer.data;
    if (!plan)
        return awaited(answer, _("Balance the load"));
    const moves = goes(plan);
    return [
        top(moves.length ? count(moves.length, "One migration would balance the load", "$0 migrations would balance the load") : _("No migrations are planned for load balancing"), [plan.why, moves.length > 0 && estimate(plan)].filter(Boolean).join(" · "),
            moves.length > 0 && button("operator", count(moves.length, "Migrate $0 VM", "Migrate $0 VMs"), () => begin(["balance", "--wait=no"]), { class: "main" })),
        stubborn(plan), afterwards(model, plan, moves.length ? _("Expected result") : _("Current state")), order(app, plan), terminal(["balance"]),
    ];
}
