// The page in a real browser and a real Cockpit, as the users of each role see it. `run` begins it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { axe, begin, login, open, ORIGIN, PATIENCE, silent, situation } from "./browser.mjs";

const VIEWS = ["", "drain/node3", "host/node1", "vm/db1", "migrate/db1", "balance", "lose", "lose/node3", "events", "failover/1.40", "groups"];
const typed = () => readFileSync("/srv/hactl-page/typed", "utf8").trim().split("\n");
const text = page => page.locator("body").innerText();
let browser;

before(async () => { browser = await begin(); });
after(() => browser.close());

async function until(what, condition) {
    const end = Date.now() + PATIENCE;
    while (!await condition()) {
        assert.ok(Date.now() < end, `waited in vain: ${what}`);
        await new Promise(resolve => setTimeout(resolve, 200));
    }
}

// What axe calls serious or critical, each with the element.
async function barriers(page) {
    await page.evaluate(readFileSync(axe, "utf8"));
    const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ["violations"] }));
    return violations.filter(({ impact }) => ["serious", "critical"].includes(impact)).map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map(node => node.html).join(" ")}`);
}

test("each role is offered what it may do", async () => {
    situation("calm");
    for (const [user, drains] of [["vera", 0], ["otto", 3]]) {
        const page = await login(browser, user);
        await open(page);
        assert.equal(await page.getByRole("link", { name: /^Drain node/ }).count(), drains, user);
        await page.context().close();
    }
    const stranger = await login(browser, "nora");
    await open(stranger);
    assert.match(await text(stranger), /You do not have permission to view the cluster[^]*hactl-view/);
    await stranger.context().close();
});

test("no view has a barrier, an error or a sideways scroll", async () => {
    situation("trouble");
    for (const [width, dark] of [[1280, false], [400, true]]) {
        const page = await login(browser, "otto", { width, dark });
        for (const view of VIEWS) {
            await open(page, view);
            await until(`${view} has its answers`, async () => !/…$/m.test(await text(page)));
            assert.deepEqual(await barriers(page), [], `${view} at ${width}`);
            assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${view} is wider than ${width} pixels`);
        }
        assert.deepEqual(page.problems, []);
        await page.context().close();
    }
});

test("an admin of no group turns on administrative access, and the open page notices", async () => {
    situation("calm");
    const page = await login(browser, "anna"), frame = page.frameLocator("iframe[name='cockpit1:localhost/hactl']");
    await page.goto(`${ORIGIN}/hactl`);
    await frame.getByText("You do not have permission to view the cluster").waitFor();
    await page.getByRole("button", { name: "Limited access" }).first().click();
    await page.getByRole("dialog").locator("input[type=password]").fill("anna-page");
    await page.getByRole("button", { name: "Authenticate" }).click();
    await frame.getByText("you are an administrator").waitFor();
    await frame.getByRole("link", { name: "Drain node3" }).click();
    await frame.getByRole("button", { name: "Drain node3", exact: true }).click();
    await until("hactl is called as root", () => typed().includes("root\tdrain node3 --wait=no"));
    await page.context().close();
});

test("a VM's name is text", async () => {
    situation("drained");
    const page = await login(browser, "vera");
    page.on("dialog", () => assert.fail("the name ran"));
    await open(page);
    assert.equal(await page.getByText("<img src=x onerror=alert(1)>").count(), 1);
    assert.equal(await page.locator("img").count(), 0);
    await page.context().close();
});

test("a host is drained, and its progress is seen", async () => {
    situation("calm");
    const page = await login(browser, "otto");
    await open(page);
    await page.getByRole("link", { name: "Drain node3" }).click();
    await page.getByRole("button", { name: /^(Migrate|Drain) / }).click();
    await until("hactl is called", () => typed().includes("otto\tdrain node3 --wait=no"));
    situation("draining");
    await page.getByRole("heading", { name: /node3 is being drained/ }).waitFor();
    situation("drained");
    await page.getByRole("button", { name: /^Undrain and migrate / }).click();
    await until("hactl is called", () => typed().includes("otto\tundrain node3 --return --wait=no"));
    await page.context().close();
});

test("the keyboard finds a VM", async () => {
    situation("calm");
    const page = await login(browser, "vera");
    await open(page);
    await page.keyboard.press("/");
    await page.keyboard.type("db1");
    await page.getByText("1 VM found").waitFor();
    await page.getByRole("cell", { name: "db1" }).getByRole("link").focus();
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: /^db1 is running on/ }).waitFor();
    await page.context().close();
});

test("a silent host is noticed within 10 s, and others are named", async () => {
    situation("calm");
    const page = await login(browser, "vera");
    await open(page);
    await page.waitForTimeout(2500); // it is calm first
    assert.equal(await page.getByRole("alert").count(), 0);
    const since = Date.now();
    silent(true);
    await page.getByRole("alert").getByRole("link", { name: "node2" }).waitFor();
    assert.ok(Date.now() - since < 10000, `${Date.now() - since} ms`);
    silent(false);
    await until("it is heard again", async () => await page.getByRole("alert").count() === 0);
    await page.context().close();
});

test("it speaks Japanese", async () => {
    situation("calm");
    const page = await login(browser, "vera", { language: "ja" });
    await open(page);
    assert.equal(await page.title(), "VM クラスター");
    assert.match(await text(page), /ホスト/);
    await page.context().close();
});
