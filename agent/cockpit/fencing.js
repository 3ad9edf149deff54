/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether each host can be fenced, by which devices, and what would happen if it lost its power. */
import { command, terminal, typed } from "./act.js";
import { follow } from "./answers.js";
import { el } from "./dom.js";
import { hostLink } from "./parts.js";
import { answered, badgeOf, card, commas, dotted, table, top } from "./table.js";
import { _, count, duration, moment } from "./words.js";

const GAPS = () => ({ none: ["good", _("can be fenced")], off: ["bad", _("fencing is turned off")], "no-device": ["bad", _("no fence device")], uncovered: ["bad", _("no device covers this host")],
    "self-only": ["bad", _("only the host itself may use its device")], disabled: ["bad", _("device disabled")], failed: ["bad", _("device failed")], ineffective: ["bad", _("device would fence nothing")] });
export const fenceBadge = gap => badgeOf(GAPS(), gap);

const POWER = () => ({
    device: ["good", _("VMs are recovered"), _("if the fence device has its own power supply")], watchdog: ["good", _("VMs are recovered"), _("by watchdog fencing")], disk: ["good", _("VMs are recovered"), _("by watchdog fencing with a disk")],
    "only-bmc": ["warn", _("no automatic recovery"), _("the BMC loses power with the host")], "no-device": ["bad", _("no automatic recovery"), _("no working fence device")],
    "no-levels": ["warn", _("no automatic recovery"), _("no fencing level falls back to the watchdog")], timeout: ["warn", _("no automatic recovery"), _("Pacemaker times out before the watchdog does")],
    "no-quorum": ["warn", _("no automatic recovery"), _("the other hosts would have no quorum")], unsafe: ["bad", _("no automatic recovery"), _("fencing is misconfigured")], unknown: ["off", _("unknown")],
});

export function powerLoss({ power_loss: way, power_loss_recovery_s: seconds }) {
    const [, , why] = POWER()[way] || [];
    return [badgeOf(POWER(), way), el("div", { class: "soft" }, dotted([why, seconds && _("they begin to start within $0, or later if the hosts are overloaded", duration(seconds * 1000))]))];
}

const DEVICES = () => ({ started: ["good", _("running")], stopped: ["off", _("stopped")], failed: ["bad", _("failed")], disabled: ["warn", _("disabled")] });

const lastAction = host => host.last_s && [moment(host.last_s), el("div", { class: "soft" }, dotted([host.last_action, host.last_status, host.last_reason]))];

const hostTable = ({ hosts, devices }) => table([
    [_("Host"), host => hostLink(host.node)], [_("Fencing"), host => fenceBadge(host.fence_gap)],
    [_("Devices"), host => devices.filter(device => device.hosts.includes(host.node)).map(device => device.name).join(", ")], [_("After a power loss"), powerLoss], [_("Last fenced"), lastAction],
], hosts, host => host.node);

const deviceTable = ({ devices }) => table([
    [_("Device"), device => el("b", {}, device.name)], [_("Agent"), device => device.agent], [_("State"), device => [badgeOf(DEVICES(), device.state), device.reason && el("div", { class: "soft" }, device.reason)]],
    [_("Fences"), device => device.asks ? _("the hosts that the device reports") : commas(device.hosts.map(hostLink))], [_("Monitored from"), device => device.node && hostLink(device.node)], [_("Last result"), device => device.since_s && moment(device.since_s), "tight"],
], devices, device => device.name, _("There are no fence devices. Add one with 'hactl fence add'."));

export function fencing({ model }) {
    const words = ["fence", "list"], answer = follow(words), open = model.nodes.filter(node => node.fence_gap !== "none").length;
    return [
        top(_("Fencing"), open ? count(open, "$0 host cannot be fenced, so its VMs would not be recovered after a failure.", "$0 hosts cannot be fenced, so their VMs would not be recovered after a failure.") :
            _("A failed host is powered off or reset before its VMs start on other hosts.")),
        card(_("Hosts"), answered(answer, hostTable)), !answer.error && card(_("Fence devices"), answered(answer, deviceTable)),
        el("p", { class: "terminal" }, _("To test the devices, run this as root on each host:"), " ", command(typed(["fence", "check"]))), terminal(words),
    ];
}
