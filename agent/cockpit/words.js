/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The page's own words in the reader's language, and numbers as he writes them. What hactl says stays as it is. */
const cockpit = globalThis.cockpit;
const language = (cockpit && cockpit.language || "en").replace("_", "-");

/* _("Drain $0", name) */
export function _(text, ...values) {
    return cockpit.format(cockpit.gettext(text), ...values);
}

/* count(3, "$0 VM", "$0 VMs") */
export function count(n, one, many, ...more) {
    return cockpit.format(cockpit.ngettext(one, many, n), number(n), ...more);
}

const numbers = new Intl.NumberFormat(language);
export const number = n => numbers.format(n);

export function memory(mib) {
    const [value, unit] = mib >= 1048576 ? [mib / 1048576, "TiB"] : mib >= 1024 ? [mib / 1024, "GiB"] : [mib, "MiB"];
    return `${number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value))} ${unit}`;
}

export const bytes = n => n < 1048576 ? `${number(Math.ceil(n / 1024))} KiB` : memory(n / 1048576);

export const milliseconds = ms => `${number(ms < 10 ? Number(ms.toPrecision(2)) : Math.round(ms))} ms`;

export const percent = share => `${Math.round(share * 100)} %`;

export function duration(ms) {
    const [value, unit] = ms < 10000 ? [Math.round(ms / 100) / 10, "second"] : ms < 90000 ? [Math.round(ms / 1000), "second"] :
        ms < 5400000 ? [Math.round(ms / 60000), "minute"] : ms < 129600000 ? [Math.round(ms / 3600000), "hour"] :
            [Math.round(ms / 86400000), "day"];
    return new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: unit === "day" ? "long" : "short" }).format(value);
}

const relative = new Intl.RelativeTimeFormat(language, { style: "short", numeric: "auto" });
export function ago(seconds) {
    return seconds < 90 ? relative.format(-Math.max(0, Math.round(seconds)), "second") :
        seconds < 5400 ? relative.format(-Math.round(seconds / 60), "minute") :
            seconds < 129600 ? relative.format(-Math.round(seconds / 3600), "hour") :
                relative.format(-Math.round(seconds / 86400), "day");
}

export const clock = seconds => new Date(seconds * 1000).toLocaleTimeString(language);
export const hour = seconds => new Date(seconds * 1000).toLocaleTimeString(language, { timeStyle: "short" });
export const moment = seconds => new Date(seconds * 1000).toLocaleString(language, { dateStyle: "medium", timeStyle: "medium" });
export const day = seconds => new Date(seconds * 1000).toLocaleDateString(language, { weekday: "long", month: "long", day: "numeric" });

/* "a", "a and b", "a, b and c" */
export const list = names => new Intl.ListFormat(language, { type: "conjunction" }).format(names);
