// A browser that is logged in to the Cockpit which `inside` began.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { readFileSync, rmSync, writeFileSync } from "node:fs";

const require = createRequire(`${process.env.HACTL_PAGE_NPM}/`);
const { chromium } = require("playwright-core");
const axe = require.resolve("axe-core");

export const ORIGIN = process.env.HACTL_PAGE_ORIGIN || "http://127.0.0.1:9090";
const PAGE = `${ORIGIN}/cockpit/@localhost/hactl/index.html`;
export const PATIENCE = Number(process.env.HACTL_PAGE_PATIENCE || 60) * 1000; // for a machine that has other work

export const begin = () => chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"], timeout: PATIENCE });

// What the cluster is like from here on: a directory of recorded/.
export const situation = name => writeFileSync("/srv/hactl-page/situation", `${name}\n`);
export const silent = yes => yes ? writeFileSync("/srv/hactl-page/silent", "") : rmSync("/srv/hactl-page/silent", { force: true });

// Cockpit ends a session that has had no WebSocket for 15 s, and a busy machine can take longer to load the page.
// For a user, Cockpit's shell holds one.
const holdSession = tab => tab.evaluate(() => new Promise((resolve, reject) => {
    window.socket = new WebSocket(`${location.origin.replace("http", "ws")}/cockpit/socket`, "cockpit1");
    window.socket.onopen = () => resolve();
    window.socket.onerror = () => reject(new Error("Cockpit refused a WebSocket"));
}));

// options: width, dark, language; admin: with Cockpit's administrative access, for a user who may use sudo
export async function login(browser, user, { width = 1280, height = 900, dark = false, language = "en", admin = false } = {}) {
    const context = await browser.newContext({ viewport: { width, height }, colorScheme: dark ? "dark" : "light", reducedMotion: "reduce", ignoreHTTPSErrors: true, permissions: ["clipboard-read", "clipboard-write"] });
    context.setDefaultTimeout(PATIENCE);
    if (language !== "en")
        await context.addCookies([{ name: "CockpitLang", value: language, url: ORIGIN }]);
    const shell = await context.newPage();
    await shell.goto(`${ORIGIN}/ping`);
    const answer = await context.request.get(`${ORIGIN}/cockpit/login`, { headers: { Authorization: `Basic ${btoa(`${user}:${user}-page`)}`, "X-Superuser": admin ? "any" : "none" }, timeout: PATIENCE });
    if (!answer.ok())
        throw new Error(`${user} can't log in: ${answer.status()} ${await answer.text()}`);
    await holdSession(shell);
    const page = await context.newPage();
    page.problems = [];
    page.on("pageerror", error => page.problems.push(String(error)));
    page.on("console", message => message.type() === "error" && page.problems.push(message.text()));
    return page;
}

// The view at #/PATH, drawn.
export async function open(page, path = "") {
    if (!page.url().startsWith(PAGE)) {
        await page.goto(`${PAGE}#/${path}`);
        await page.waitForFunction(() => document.documentElement.dataset.ready === "yes").catch(error => {
            throw new Error(`${path} is not drawn: ${error.message}\n${page.problems.join("\n")}`);
        });
    } else {
        await page.evaluate(hash => { location.hash = hash; }, `#/${path}`);
    }
    await page.waitForTimeout(300);
}

export const text = page => page.locator("body").innerText();

export async function until(what, condition) {
    const end = Date.now() + PATIENCE;
    while (!await condition()) {
        assert.ok(Date.now() < end, `waited in vain: ${what}`);
        await new Promise(resolve => setTimeout(resolve, 200));
    }
}

export const answered = (page, view) => until(`${view} has its answers`, async () => !/…$/m.test(await text(page)));

// The card with this heading, and a table's row that has this text.
export const card = (page, title) => page.locator("section.card", { has: page.getByRole("heading", { name: title, exact: true }) });
export const row = (within, hasText) => within.getByRole("row").filter({ hasText });

// What axe calls serious or critical, each with the element.
async function barriers(page) {
    if (!await page.evaluate(() => Boolean(globalThis.axe)))
        await page.evaluate(readFileSync(axe, "utf8"));
    const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ["violations"] }));
    return violations.filter(({ impact }) => ["serious", "critical"].includes(impact)).map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map(node => node.html).join(" ")}`);
}

// What is wrong with the view that is shown: barriers, errors, values that were not there, squeezed cells, a sideways scroll.
export async function faults(page, view) {
    await answered(page, view);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
    const squeezed = await page.locator("td > div").evaluateAll(cells => cells.filter(cell => cell.offsetWidth < 40 && cell.offsetHeight > 40).map(cell => `squeezed: ${cell.textContent}`));
    const errors = await page.locator("main [role=alert]").allInnerTexts(), missing = (await text(page)).match(/.*(\bundefined\b|\bNaN\b|\bnull\b|\[object|Invalid Date).*/g) || [];
    return [...await barriers(page), ...errors, ...missing, ...squeezed, ...page.problems.splice(0), ...wide ? ["it is wider than the window"] : []].map(fault => `#/${view}: ${fault}`);
}
