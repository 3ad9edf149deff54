/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The page: who is there, which view is asked for, and whether the host behind it still answers. */
import { drawOutcomes, onOutcome } from "./act.js";
import { forget, onAnswer, outdate } from "./answers.js";
import { become, el } from "./dom.js";
import { events, failover } from "./events.js";
import { fencing } from "./fencing.js";
import { assign, groupDelete, groupEdit, groupNew } from "./group-change.js";
import { groups } from "./groups.js";
import { host, hosts } from "./host.js";
import { job, jobs } from "./jobs.js";
import { lose, loseSite } from "./lose.js";
import { cluster, merge } from "./model.js";
import { overview } from "./overview.js";
import { balance, drain, migrate, undrain } from "./plan.js";
import { access, findAccess, onAdministrator, watch } from "./program.js";
import { storage } from "./storage.js";
import { update, updates } from "./updates.js";
import { vm, vms } from "./vm.js";
import { _, number } from "./words.js";

const cockpit = globalThis.cockpit;
/* Each tab with its views, by the first word of the path. */
const TABS = {
    "": { "": overview },
    vms: { vms, vm, migrate },
    hosts: { hosts, host, drain, undrain, balance, lose, site: loseSite },
    groups: { groups, "group-new": groupNew, "group-edit": groupEdit, "group-delete": groupDelete, assign },
    storage: { storage },
    fencing: { fencing },
    updates: { updates, update },
    jobs: { jobs, job },
    events: { events, failover },
};
const SILENT_MS = 6000; // a line comes every 2 s
const HUNG_MS = 15000; // hactld itself has something to say every 10 s
const DRAW_MS = 250;
const AGES_S = 10; // how old "3 sec. ago" may be
const AGAIN_MS = 5000;

let status = null, model = null, heard = performance.now(), trouble = "", filter = {}, waiting = null, arrived = false, drawn_s = 0;
let draft = {}; // what the user has entered in the view that is shown

/* ---- where we are ---- */

const at = () => ({ path: cockpit.location.path, options: cockpit.location.options });
function go(path, options = {}, replace = false) {
    if (replace)
        cockpit.location.replace(path, options);
    else
        cockpit.location.go(path, options);
    draw();
}

/* ---- a host that fell silent ---- */

/* Every host has this page, and shows the same cluster. Who came by an address goes on by one. */
function elsewhere() {
    const { protocol, hostname, port } = window.top.location, self = status && status.self || "", domain = hostname.startsWith(`${self}.`) ? hostname.slice(self.length) : "";
    const others = model ? model.nodes.filter(node => node.name !== self && node.state === "online").slice(0, 5) : [];
    const byAddress = /^[\d.]+$|^\[/.test(hostname), spoken = ({ name, address }) => !byAddress || !address ? `${name}${domain}` : address.includes(":") ? `[${address}]` : address;
    return others.map(node => el("a", { href: `${protocol}//${spoken(node)}${port && `:${port}`}/hactl`, target: "_top" }, node.name));
}

function silence() {
    const seconds = Math.floor((performance.now() - heard) / 1000), others = elsewhere(), name = status && status.self || _("The host");
    if (seconds * 1000 < SILENT_MS)
        return null;
    return el("div", { class: "silent", role: "alert" }, el("b", {}, _("$0 has not responded for $1 s.", name, number(seconds < 10 ? seconds : seconds - seconds % 10))), " ", model && _("This page shows the last known state."), " ", trouble,
        others.length > 0 && el("div", {}, _("This page is also available on the other hosts:"), " ", others.map(link => [link, " "])));
}

/* ---- drawing ---- */

const tabOf = path => Object.keys(TABS).find(name => Object.keys(TABS[name]).includes(path[0])) || "";
const tabs = () => Object.entries({ "": _("Overview"), vms: _("VMs"), hosts: _("Hosts"), groups: _("Groups"), storage: _("Storage"), fencing: _("Fencing"), updates: _("Updates"), jobs: _("Jobs"), events: _("Events") })
    .map(([name, text]) => el("a", { href: `#/${name}`, "aria-current": tabOf(at().path) === name && "page" }, text));
/* The HTML manual is a Cockpit package of its own (docs/CMakeLists.txt), which a host may lack. */
const manual = () => cockpit.manifests?.["hactl-manual"] && el("a", { href: "../hactl-manual/index.html", target: "_blank", rel: "noopener" }, _("Manual"));
const roles = () => ({ viewer: _("you have read-only access"), operator: _("you are an operator"), admin: _("you are an administrator") });

function shut() {
    const [title, help] = {
        missing: [_("hactl is not installed on this host"), _("Install the hactl package, or log in to one of the cluster's hosts.")],
        refused: [_("You do not have permission to view the cluster"), _("If you are an administrator, turn on administrative access at the top of this window.")],
        down: [_("hactl is not responding on this host"), _("This page keeps retrying. You can also open it on any other host of the cluster.")],
    }[access.problem];
    return el("main", {}, el("h1", {}, title), access.problem !== "missing" && el("p", {}, access.why), el("p", {}, help), manual());
}

function page() {
    if (access.problem)
        return el("body", {}, shut());
    const { path, options } = at(), tab = tabOf(path), view = tab ? TABS[tab][path[0]] : overview;
    if (draft.place !== path.join("/")) {
        draft.left = true;
        draft = { place: path.join("/") };
    }
    const narrow = wanted => {
        filter = wanted;
        draw();
    };
    return el("body", {}, el("nav", { "aria-label": _("Views") }, tabs(), el("span", { class: "grow" }),
        el("span", { class: "soft" }, [access.user, roles()[access.role]].filter(Boolean).join(": ")), manual()),
    silence(), drawOutcomes(), el("main", { "data-key": `view ${path.slice(0, 2).join("/")}` }, model ? view({ model, path, options, go, filter, narrow, draft, draw }) : el("p", { class: "soft" }, _("Loading…"))));
}

function drawNow() {
    waiting = null;
    drawn_s = status && status.time_s;
    become(document.body, page());
    const title = document.querySelector("h1");
    if (arrived && title) { // who does not see the page hears where he is
        title.tabIndex = -1;
        title.focus({ preventScroll: true });
        window.scrollTo(0, 0);
        arrived = false;
    }
    document.documentElement.dataset.ready = model || access.problem ? "yes" : "no";
}
/* Several changes at once are drawn once. */
function draw() {
    waiting = waiting || setTimeout(drawNow, 0);
}
function drawSoon() {
    waiting = waiting || setTimeout(drawNow, DRAW_MS);
}

/* ---- the cluster ---- */

function told(line, first) {
    if (line.silent_ms !== undefined) {
        if (!line.away)
            heard = performance.now() - (line.silent_ms < HUNG_MS ? 0 : line.silent_ms);
        return;
    }
    heard = performance.now();
    trouble = "";
    status = merge(first ? null : status, line);
    model = cluster(status);
    if ((line.events || line.jobs) && !first)
        outdate();
    if (Object.keys(line).some(member => member !== "time_s") || status.time_s - drawn_s >= AGES_S)
        drawSoon();
}

/* ---- dark or light, as Cockpit's menu has it ---- */

function style() {
    const wanted = localStorage.getItem("shell:style") || "auto", dark = wanted === "dark" || wanted === "auto" && matchMedia("(prefers-color-scheme: dark)").matches;
    document.documentElement.classList.toggle("dark", dark);
}

async function begin() {
    style();
    for (const event of ["storage", "cockpit-style"])
        window.addEventListener(event, style);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", style);
    document.documentElement.lang = (cockpit.language || "en").replace("_", "-");
    document.title = _("VM cluster");
    onOutcome(draw);
    onAnswer(draw);
    onAdministrator(() => window.location.reload());
    let place = at().path.join("/");
    cockpit.addEventListener("locationchanged", () => {
        if (place !== at().path.join("/")) {
            forget();
            arrived = true;
        }
        place = at().path.join("/");
        draw();
    });
    document.addEventListener("keydown", event => {
        const find = document.getElementById("find");
        if (event.key === "/" && find && !/INPUT|SELECT|TEXTAREA/.test(event.target.nodeName)) {
            event.preventDefault();
            find.focus();
        }
    });
    await findAccess();
    while (access.problem === "down") {
        draw();
        await new Promise(resolve => setTimeout(resolve, AGAIN_MS));
        await findAccess();
    }
    draw();
    if (access.problem)
        return;
    heard = performance.now();
    watch(told, why => { trouble = why; });
    setInterval(() => {
        if (performance.now() - heard > SILENT_MS || document.querySelector(".silent"))
            draw();
    }, 1000);
}

begin();
