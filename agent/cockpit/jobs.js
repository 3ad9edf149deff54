/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The jobs of all hosts, and one job with its log. */
import { button, sure, terminal } from "./act.js";
import { follow } from "./answers.js";
import { el } from "./dom.js";
import { hostLink, link, remedy } from "./parts.js";
import { may, naming } from "./program.js";
import { answered, badgeOf, card, dotted, empty, meter, table, top } from "./table.js";
import { _, moment } from "./words.js";

const STATES = () => ({ running: ["busy", _("in progress")], interrupted: ["bad", _("interrupted")], cancelled: ["off", _("canceled")], failed: ["warn", _("failed")], done: ["good", _("done")] });

const title = one => [one.command, one.subject].filter(Boolean).join(" ");
const isOpen = one => one.state === "running" || one.state === "interrupted";

function detail(model, one) {
    const problem = model.status.problems.find(({ kind, commands }) => kind === "job-interrupted" && commands.some(text => text.endsWith(one.id)));
    if (!isOpen(one))
        return one.result;
    return el("div", {}, dotted([one.result || one.step, one.unfinished]), one.state === "running" && one.progress_permille !== null && meter(one.progress_permille / 1000, title(one)),
        problem && remedy(problem.remedy, problem.commands));
}

/* Operators may end a drain, an update or a storage move. */
function cancel(one) {
    const role = /^[0-9a-f]{8}$/.test(one.id) && one.command !== "storage move" ? "admin" : "operator";
    return one.state === "running" && one.cancelable && may(role) && button(role, _("Cancel the job"), sure(_("Cancel $0?", title(one)), ["job", "cancel", one.id], role), { class: "small" });
}

const jobTable = (model, all) => table([
    [_("Job"), one => link(["job", one.id], title(one)), "long"], [_("State"), one => badgeOf(STATES(), one.state), "tight"], [_("Host"), one => one.node && hostLink(one.node), "tight"],
    [_("User"), one => one.user], [_("Started"), one => moment(one.started_s), "tight"], [_("Details"), one => detail(model, one), "long"], all.some(cancel) && [_("Actions"), cancel, "actions"],
], all, one => one.id, _("There are no jobs."));

export function jobs({ model }) {
    return [
        top(_("Jobs"), _("Long commands continue as jobs, even if their terminal is closed.")),
        el("section", { class: "card" }, answered(follow(["job", "list"]), ({ jobs: all }) => jobTable(model, [...all.filter(isOpen), ...all.filter(one => !isOpen(one)).reverse()]))), terminal(["job", "list"]),
    ];
}

const logOf = lines => lines.length ? el("ul", { class: "plain-list" }, lines.map(line => el("li", { class: "long" }, el("code", {}, line)))) : empty(may("operator") ? _("The log is empty.") : _("Only operators can read the log."));

export function job({ model, path: [, id] }) {
    const words = naming(["job", "show"], id || ""), answer = follow(words, may("operator") ? "operator" : "viewer"), { data } = answer;
    return [
        top(data ? title(data.job) : _("Jobs"), link(["jobs"], _("All jobs"))),
        card(_("State"), answered(answer, () => jobTable(model, [data.job]))), data && card(_("Log"), logOf(data.log)), terminal(words),
    ];
}
