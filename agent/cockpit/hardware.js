/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host's hardware: its grade, its alerts with what can be done about them, and its sensors. */
import { change, sure } from "./act.js";
import { follow } from "./answers.js";
import { el } from "./dom.js";
import { may, naming } from "./program.js";
import { answered, badge, badgeOf, card, dotted, table } from "./table.js";
import { _, count, moment } from "./words.js";

const GRADES = () => ({ healthy: ["good", _("healthy")], unknown: ["off", _("not monitored")], watch: ["warn", _("minor alert")], degraded: ["warn", _("degraded")], failing: ["bad", _("failing")] });
const MEANINGS = () => ({ unknown: _("The hardware is not being monitored: see 'hactl health'."), degraded: _("The hardware is degraded: this host receives a VM only if no other host can run it."), failing: _("The hardware is failing.") });
const SEVERITIES = () => ({ info: ["busy", _("info")], warning: ["warn", _("warning")], critical: ["bad", _("critical")] });

/* Alerts outlast a host, but one that is down is not known to be healthy. */
export const gradeBadge = (grade, node) => badgeOf(GRADES(), grade === "healthy" && node.state !== "online" ? null : grade);

function actions({ node, component, acknowledged, muted }) {
    const words = verb => naming(["alert", verb], node, component), small = (text, label, onclick) => el("button", { class: "small", "aria-label": label, onclick }, text);
    return [
        !acknowledged && !muted && small(_("Acknowledge"), _("Acknowledge $0", component), () => change(words("ack"))),
        muted ? small(_("Unmute"), _("Unmute $0", component), () => change(words("unmute"))) :
            small(_("Mute"), _("Mute $0", component), sure(_("Ignore the alerts about $0 on $1? They will no longer keep VMs off the host.", component, node), words("mute"))),
        may("admin") && small(_("Clear"), _("Clear $0", component), sure(_("Has $0 on $1 been repaired? Its alerts will be cleared.", component, node), words("clear"), "admin")),
    ];
}

const report = told => el("div", {}, told.text, " ", el("span", { class: "soft" }, `(${dotted([told.source, told.times > 1 && count(told.times, "$0 time", "$0 times"), told.ended_s && _("ended $0", moment(told.ended_s))]).join("")})`));

const alerts = all => table([
    [_("Component"), alert => el("b", {}, alert.component)], [_("Severity"), alert => badgeOf(SEVERITIES(), alert.severity), "tight"], [_("Message"), alert => alert.told_by.map(report), "long"],
    [_("Since"), alert => alert.told_by.length > 0 && moment(Math.min(...alert.told_by.map(told => told.since_s))), "tight"],
    [_("State"), alert => alert.muted_until_s ? _("muted until $0", moment(alert.muted_until_s)) : alert.muted ? _("muted") : alert.acknowledged ? _("acknowledged") : alert.counts ? _("new") : _("ended"), "tight"],
    may("operator") && [_("Actions"), actions, "actions"],
], all, alert => alert.component, _("No hardware alerts."));

const sensors = all => all.length > 0 && el("ul", { class: "sensors" }, el("li", { class: "soft" }, _("Sensors")),
    all.map(({ name, ok, reason }) => el("li", {}, badge(ok ? "good" : "warn", ok ? name : `${name}: ${reason || _("failed")}`))));

function content(host) {
    const meaning = [MEANINGS()[host.grade], host.held && _("The host's VMs are not being evacuated: $0", host.held)].filter(Boolean).join(" ");
    return [meaning && el("p", { class: "lead-in" }, meaning), alerts(host.alerts),
        host.alerts.length > 0 && !may("admin") && el("p", { class: "note" }, _("Operators can acknowledge and mute alerts. Clearing an alert needs administrative access.")), sensors(host.sensors)];
}

export function hardware(node) {
    const answer = follow(["health", node.name]), [host] = answer.data ? answer.data.nodes : [];
    return card([_("Hardware"), host && gradeBadge(host.grade, node)], answered(answer, () => host && content(host)));
}
