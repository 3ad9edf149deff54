/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The program hactl, run as the user who is logged in. It alone talks to the cluster, and hactld alone decides who may. */
const cockpit = globalThis.cockpit;

const RANK = { viewer: 1, operator: 2, admin: 3 };
const REFUSED = 7; // the program's exit status for who may not
const AGAIN_MS = 2000;

/* What the user may: role is null while it is not known, and where he may nothing. Then problem is "missing" (there is no
 * hactl), "refused" or "down", and why is what hactl said. */
export const access = { role: null, user: null, problem: null, why: null };
let ownRole = null; // without administrative access
const asRoot = role => !(RANK[ownRole] >= RANK[role]);
export const may = role => RANK[access.role] >= RANK[role];

const spawn = (words, root) =>
    cockpit.spawn(["hactl", ...words], { err: "message", superuser: root ? "require" : null, environ: ["LC_ALL=C.UTF-8"] });

/* A command with names that come from outside: one that begins with "-" must not become an option. */
export const naming = (words, ...names) => [...words, ...names.some(name => name.startsWith("-")) ? ["--"] : [], ...names];

/* Do something that needs @role. Resolves when it is done; rejects with an error whose message is what hactl said. */
export const run = (words, role) => spawn(words, asRoot(role));

/* The same of --json. Some exit statuses come with an answer, such as 3: some VMs would find no place. */
export async function ask(words, role) {
    let out = "";
    const end = words.includes("--") ? words.indexOf("--") : words.length;
    const process = spawn([...words.slice(0, end), "--json", ...words.slice(end)], asRoot(role));
    process.stream(data => { out += data; });
    // Cockpit's own promises report what their handlers throw as an error of the page.
    const refusal = await new Promise(resolve => process.then(() => resolve(null), resolve));
    if (refusal && !out.startsWith("{"))
        throw refusal;
    return JSON.parse(out);
}

async function introduce(root) {
    const { role, user, hactld } = JSON.parse(await spawn(["version", "--json"], root));
    if (!hactld) // who is refused hears why
        await spawn(["status", "--brief", "--json"], root);
    return { role: role || "admin", user }; // an earlier hactld says nothing, and answers root alone
}

/* Who is there? Everything is asked as the user, so that hactld knows who it is. Who may not do what he wants, but has
 * Cockpit's administrative access, does it as root. */
export async function findAccess() {
    let own = null, root = null;
    try {
        own = await introduce(false);
    } catch (error) {
        access.problem = error.problem === "not-found" ? "missing" : error.exit_status === REFUSED ? "refused" : "down";
        access.why = error.message.replace(/^hactl: /, "");
    }
    if (own ? RANK[own.role] < RANK.admin : access.problem === "refused")
        root = await introduce(true).catch(() => null); // he has no such access
    ownRole = own && own.role;
    if (own || root)
        Object.assign(access, { ...root || own, problem: null });
}

/* Cockpit does not tell an open page that the user became an administrator, or is none any more. */
export function onAdministrator(changed) {
    const proxy = cockpit.dbus(null, { bus: "internal" }).proxy("cockpit.Superuser", "/superuser");
    let was = null;
    proxy.addEventListener("changed", () => {
        const is = proxy.Current !== undefined && proxy.Current !== "none" && proxy.Current !== "init";
        if (was !== null && was !== is && proxy.Current !== "init")
            changed();
        if (proxy.Current !== "init")
            was = is;
    });
}

/* Follow the cluster. @told: gets each line's object, and whether it is the first, which has everything. @ended: why it
 * broke off; it is begun again by itself. */
export function watch(told, ended) {
    let pieces = [], first = true;
    const process = spawn(["status", "--watch", "--changes", "--brief", "--json"], asRoot("viewer"));
    process.stream(data => {
        if (!data.includes("\n")) { // of thousands of VMs the first line comes in many pieces
            pieces.push(data);
            return;
        }
        const lines = (pieces.join("") + data).split("\n");
        pieces = [lines.pop()];
        for (const line of lines) {
            const object = JSON.parse(line), sign = object.silent_ms !== undefined;
            told(object, first && !sign);
            first = first && sign;
        }
    });
    const again = error => {
        ended(error ? error.message : "");
        setTimeout(() => watch(told, ended), AGAIN_MS);
    };
    process.then(() => again(null), again);
}
