// The page in the Cockpit of a real host, before a cluster that lives: tests/lab/cases/page.sh begins it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";
import { begin, login, open } from "./browser.mjs";

const lab = (...words) => execFileSync(process.env.HACTL_PAGE_LAB, words, { encoding: "utf8" });
const status = () => JSON.parse(lab("exec", "node2", "hactl", "status", "--json"));
const on = name => status().vms.filter(vm => vm.node === name && vm.state === "running").map(vm => vm.name);
let browser;

before(async () => { browser = await begin(); });
after(() => browser.close());

test("a viewer looks, and is offered nothing else", async () => {
    const page = await login(browser, "vera");
    await open(page);
    await page.getByText("you have read-only access").waitFor();
    for (const name of ["node1", "node2", "node3"])
        await page.getByText(name).first().waitFor();
    assert.equal(await page.getByRole("link", { name: /^Drain node/ }).count(), 0);
    assert.deepEqual(page.problems, []);
    await page.context().close();
});

test("an operator drains a host, sees it get empty, and brings its VMs home", async () => {
    const host = status().vms.find(vm => vm.node !== "node1")?.node || "node1", were = on(host);
    const page = await login(browser, "otto");
    await open(page);
    await page.getByRole("link", { name: `Drain ${host}` }).click();
    await page.getByRole("button", { name: /^(Migrate|Drain) / }).click();
    await page.getByRole("button", { name: /^Undrain and migrate / }).waitFor();
    assert.deepEqual(on(host), []);
    await page.getByRole("button", { name: /^Undrain and migrate / }).click();
    await page.waitForFunction(() => !document.querySelector(".outcome.runs"));
    for (const end = Date.now() + 180000; on(host).join() !== were.join();)
        assert.ok(Date.now() < end, `${were} did not come home to ${host}`);
    assert.match(JSON.stringify(status().events), /otto@node1/);
    assert.deepEqual(page.problems, []);
    await page.context().close();
});

test("a host that loses its power is seen to be lost, and its VMs to be back", async () => {
    const page = await login(browser, "otto");
    await open(page);
    lab("power", "off", "node3", "--hold");
    await page.getByText(/node3.*(lost|offline)|(lost|offline).*node3/s).first().waitFor();
    for (const end = Date.now() + 300000; status().vms.some(vm => vm.state !== "running");)
        assert.ok(Date.now() < end, "a VM does not run again");
    await open(page, "events");
    await page.getByText(/node3 (was|is) lost|lost node3|node3.*fenced/).first().waitFor();
    await page.context().close();
});

test("when the page's own host goes, the page says so and names the others", async () => {
    lab("power", "on", "node3");
    for (const end = Date.now() + 300000; status().nodes.some(node => node.state !== "online");)
        assert.ok(Date.now() < end, "node3 does not come back");
    const page = await login(browser, "vera");
    await open(page);
    const since = Date.now();
    lab("power", "off", "node1", "--hold");
    await page.getByRole("alert").getByRole("link", { name: "node2" }).waitFor();
    const { address } = status().nodes.find(node => node.name === "node2");
    assert.equal(new URL(await page.getByRole("alert").getByRole("link", { name: "node2" }).getAttribute("href")).hostname, address);
    assert.ok(Date.now() - since < 12000, `it took ${Date.now() - since} ms`);
    await page.context().close();
});
