/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A group's settings as the page names and arranges them. hactl checks the values. Pure, apart from the translations. */
import { _, number } from "./words.js";

/* What a new group has (agent/core/model/ha_group.c), as it is typed after "KEY=". A test compares them with hactl's. */
export const DEFAULTS = {
    tier: "3", restarts: "2", restart_window_s: "600", evacuation: "live", affinity: "none", affinity_strength: "soft", apart_by: "host", only_on: "", only_on_strength: "soft", prefer: "", prefer_site: "",
    prefer_strength: "soft", failback: "no", failback_delay_s: "300", after: "", ready: "started", ready_port: "0", ready_delay_s: "0", migration: "default", alert: "evacuate", balance: "auto", on_shutdown: "restart", on_storage_loss: "restart",
    storage_loss_delay_s: "30", start_s: "120", shutdown_s: "280", health: "", health_delay_s: "120", health_every_s: "10", health_misses: "3", on_unhealthy: "report", health_restarts: "3", health_window_s: "86400", health_dump: "no",
    backup_every_h: "0", backup_keep: "0",
};

/* A group of the status in the same form. */
export const valuesOf = group => Object.fromEntries(Object.entries(DEFAULTS).map(([key, usual]) => [key, String(group[key] ?? usual)]));

const strengths = () => ({ soft: _("soft: a preference"), hard: _("hard: a requirement") });
const probed = values => values.health !== "";
const restarted = values => probed(values) && values.on_unhealthy === "restart";

/* [title, settings]. A setting has a key and a label, and perhaps: choices, value -> text; names, "hosts", "sites" or
 * "groups", of which it is a list; text, if it is no number; when, values -> whether it has any effect; none, what an
 * empty list means; help. */
export const sections = () => [
    [_("Placement"), [
        { key: "affinity", label: _("Affinity"), choices: { none: _("none"), apart: _("keep the VMs apart"), together: _("keep the VMs on the same host") } },
        { key: "apart_by", label: _("Keep apart by"), choices: { host: _("host"), site: _("site") }, when: values => values.affinity === "apart" },
        { key: "affinity_strength", label: _("Strength of the affinity"), choices: strengths(), when: values => values.affinity !== "none" },
        { key: "only_on", label: _("Allowed hosts"), names: "hosts", none: _("all hosts"), help: _("If none is selected, all hosts are allowed.") },
        { key: "only_on_strength", label: _("Strength of the restriction"), choices: strengths(), when: values => values.only_on !== "" },
        { key: "prefer", label: _("Preferred hosts"), names: "hosts" },
        { key: "prefer_site", label: _("Preferred sites"), names: "sites" },
        { key: "prefer_strength", label: _("Strength of the preference"), choices: strengths(), when: values => values.prefer !== "" || values.prefer_site !== "" },
        { key: "failback", label: _("Failback"), choices: { no: _("leave the VMs where they are"), yes: _("migrate the VMs back to a preferred host") }, when: values => values.prefer !== "" || values.prefer_site !== "" || values.failback === "yes" },
        { key: "failback_delay_s", label: _("Time that the host has to be healthy"), when: values => values.failback === "yes" },
    ]],
    [_("Priority and start order"), [
        { key: "tier", label: _("Tier"), choices: { 1: _("1 (recovered first)"), 2: "2", 3: "3", 4: "4", 5: _("5 (recovered last)") } },
        { key: "after", label: _("Start after"), names: "groups" },
        { key: "ready", label: _("A VM is ready when"), choices: { started: _("it is running"), agent: _("its guest agent responds"), tcp: _("a TCP port responds") }, help: _("Groups that start after this one wait for this.") },
        { key: "ready_port", label: _("TCP port"), when: values => values.ready === "tcp" },
        { key: "ready_delay_s", label: _("Additional delay") },
    ]],
    [_("Drain and migration"), [
        { key: "evacuation", label: _("During a drain"), choices: { live: _("migrate live"), "live-or-restart": _("migrate live, or else restart on another host"), never: _("leave running on the host"), stop: _("shut down until the undrain") } },
        { key: "balance", label: _("Load balancing"), choices: { auto: _("automatic"), suggest: _("only on request"), never: _("never") } },
        { key: "alert", label: _("On failing hardware"), choices: { evacuate: _("migrate the VMs away"), report: _("only report") } },
        { key: "migration", label: _("Migration policy"), text: true },
    ]],
    [_("Failures and shutdown"), [
        { key: "restarts", label: _("Restarts on the same host"), help: _("After one more failure, the VM is started on another host.") },
        { key: "restart_window_s", label: _("Forget failures after"), help: _("0 means never.") },
        { key: "on_storage_loss", label: _("On storage loss"), choices: { restart: _("restart on another host"), wait: _("wait for the storage"), fence: _("fence the host") }, help: _("A restart also fences the host if the VM hangs on its storage.") },
        { key: "storage_loss_delay_s", label: _("Storage counts as lost after") },
        { key: "on_shutdown", label: _("If the guest shuts down"), choices: { restart: _("start it again"), "stay-off": _("leave it off") } },
        { key: "start_s", label: _("Start timeout") },
        { key: "shutdown_s", label: _("Shutdown timeout") },
    ]],
    [_("Guest health"), [
        { key: "health", label: _("Probes"), text: true, list: true, help: _("Separated by commas: agent, panic, tcp:PORT, http:PORT/PATH") },
        { key: "health_delay_s", label: _("Delay after a start"), when: probed },
        { key: "health_every_s", label: _("Interval"), when: probed },
        { key: "health_misses", label: _("Failed probes until unhealthy"), when: probed },
        { key: "on_unhealthy", label: _("If the guest is unhealthy"), choices: { report: _("only report"), restart: _("restart the VM") }, when: probed },
        { key: "health_restarts", label: _("Maximum restarts"), when: restarted },
        { key: "health_window_s", label: _("Period for these restarts"), when: restarted },
        { key: "health_dump", label: _("Memory dump before a restart"), choices: { no: _("no"), yes: _("yes") }, when: restarted },
    ]],
    [_("Backups"), [
        { key: "backup_every_h", label: _("Hours between backups"), help: _("0 means never.") },
        { key: "backup_keep", label: _("Full backups to keep"), help: _("0 means all.") },
    ]],
];

export const settings = () => sections().flatMap(([, some]) => some);
export const applies = (setting, values) => !setting.when || setting.when(values);
export const inSeconds = setting => setting.key.endsWith("_s");
export const items = value => value.split(",").filter(Boolean);

export function valueText(setting, value) {
    return setting.choices ? setting.choices[value] || value : inSeconds(setting) ? _("$0 s", number(Number(value))) : items(value).join(", ") || setting.none || _("none");
}

/* The "KEY=VALUE" words for what the user has changed. Settings that he has not touched are left out, so that they keep
 * what another administrator has set meanwhile. @now: values. @edits: some values. */
export function changedWords(now, edits) {
    const values = { ...now, ...edits }, tidy = ({ key, list }) => list ? edits[key].split(/[\s,]+/).filter(Boolean).join(",") : edits[key].trim();
    return settings().filter(setting => setting.key in edits && applies(setting, values) && tidy(setting) !== now[setting.key]).map(setting => `${setting.key}=${tidy(setting)}`);
}
