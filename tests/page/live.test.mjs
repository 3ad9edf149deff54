// The page in the Cockpit of a real host, before a cluster that lives: tests/lab/cases/interface/page.sh begins it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";
import { begin, card, faults, login, open, row, until } from "./browser.mjs";

const lab = (...words) => execFileSync(process.env.HACTL_PAGE_LAB, words, { encoding: "utf8" });
const hactl = (...words) => JSON.parse(lab("exec", "node2", "hactl", ...words, "--json"));
const status = () => hactl("status");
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
    const host = status().vms.find(vm => vm.node && vm.node !== "node1")?.node || "node1", were = on(host);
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

test("an administrator creates a group, fills it, is refused a rule, and deletes it", async () => {
    const page = await login(browser, "anna", { admin: true }), effect = card(page, "Effect"), apply = name => effect.getByRole("button", { name, exact: true });
    const group = () => status().groups.find(({ name }) => name === "shop"), shows = pattern => until(`the effect is ${pattern}`, async () => pattern.test(await effect.innerText()));
    await open(page, "group-new");
    await page.getByLabel("Name").fill("shop");
    await page.getByLabel("Tier").selectOption("2");
    await shows(/Tier\s+3 → 2/);
    assert.equal(group(), undefined);
    await apply("Create group").click();
    await page.getByRole("link", { name: "Add VMs" }).click();
    assert.equal(group().tier, 2);
    await page.getByLabel("vm1").check();
    await shows(/vm1\s+default → shop/);
    await apply("Assign VMs").click();
    await row(card(page, "Virtual machines"), "vm1").waitFor();

    const here = status().vms.find(vm => vm.name === "vm1").node, hosts = page.getByRole("group", { name: "Allowed hosts" });
    await page.getByRole("link", { name: "Edit" }).click();
    await hosts.getByLabel(here === "node1" ? "node2" : "node1").check();
    await page.getByLabel("Strength of the restriction").selectOption("hard");
    await shows(/not possible.*vm1/);
    assert.ok(await apply("Save changes").isDisabled());
    await hosts.getByLabel(here).check();
    await shows(/will apply to 1 VM/);
    assert.deepEqual(group().only_on, []);
    await apply("Save changes").click();
    await page.getByRole("link", { name: "Change group of vm1" }).click();
    assert.deepEqual([group().only_on.length, group().only_on_strength, group().tier], [2, "hard", 2]);
    await shows(/vm1\s+shop → default/);
    await apply("Assign VMs").click();
    await page.getByRole("heading", { name: "Group default" }).waitFor();
    await open(page, "group-delete/shop");
    await apply("Delete group").click();
    await page.getByRole("heading", { name: "Groups" }).waitFor();
    assert.equal(group(), undefined);
    await page.context().close();
});

test("an operator acknowledges an alert, and an administrator clears it and sets a site", async () => {
    const alerts = () => hactl("alert", "list", "node2").alerts;
    const page = await login(browser, "otto");
    await open(page, "host/node2");
    hactl("alert", "raise", "node2", "--severity=warning", "--component=fan 2", "--text=<b>slow</b>");
    await row(card(page, "Hardware"), "<b>slow</b>").getByRole("button", { name: "Acknowledge fan 2" }).click();
    await row(card(page, "Hardware"), /fan 2.*acknowledged/).waitFor();
    assert.equal(alerts()[0].acknowledged, true);
    assert.equal(await page.getByRole("button", { name: /^Clear/ }).count(), 0);
    await page.context().close();

    const admin = await login(browser, "anna", { admin: true });
    await open(admin, "host/node2");
    admin.once("dialog", dialog => dialog.accept());
    await admin.getByRole("button", { name: "Clear fan 2" }).click();
    await admin.getByText("No hardware alerts.").waitFor();
    assert.deepEqual(alerts(), []);
    await open(admin, "hosts");
    await admin.getByLabel("Site", { exact: true }).fill("east");
    await admin.getByRole("button", { name: "Set site" }).click();
    await row(card(admin, "Sites"), /east.*node1/).waitFor();
    await admin.context().close();
});

test("a viewer sees a job, an operator its log, and an administrator cancels it", async () => {
    lab("exec", "node2", "sh", "-c", "mkdir -p /srv/vms/other && qemu-io -c 'write -q -P 1 0 60M' /srv/vms/vm8.qcow2");
    const moving = page => row(page, /storage move vm8.*in progress.*node2.*copying disk vda/), pages = [];
    for (const user of ["vera", "otto", "anna"]) {
        pages.push(await login(browser, user, { admin: user === "anna" }));
        await open(pages.at(-1), "jobs");
    }
    const [viewer, operator, admin] = pages;
    await operator.getByRole("link", { name: "snapshot create vm9" }).click();
    await card(operator, "Log").getByText("snapshot first was created").waitFor();
    assert.deepEqual(await faults(operator, "job"), []);

    hactl("storage", "move", "vm8", "--to=/srv/vms/other", "--bandwidth=1", "--wait=no");
    await moving(viewer).waitFor();
    assert.equal(await viewer.getByRole("button", { name: "Cancel the job" }).count(), 0);
    admin.once("dialog", dialog => dialog.accept());
    await moving(admin).getByRole("button", { name: "Cancel the job" }).click();
    await row(viewer, /storage move vm8.*canceled/).getByRole("link", { name: "storage move vm8" }).click();
    await viewer.getByText("Only operators can read the log.").waitFor();
    assert.equal(lab("exec", "node2", "ls", "/srv/vms/other"), "");
    for (const page of pages)
        await page.context().close();
});

test("every role gets every view without an error or a barrier", async () => {
    for (const [user, admin] of [["vera", false], ["otto", false], ["anna", true]]) {
        const page = await login(browser, user, { admin }), found = [];
        for (const view of ["vms", "hosts", "host/node2", "site/east", "groups", "groups/default", "group-edit/default", "storage", "storage/vms", "fencing", "updates", "jobs", "vm/vm1", "vm/vm9"]) {
            await open(page, view);
            found.push(...await faults(page, view));
        }
        assert.deepEqual(found, [], user);
        await row(card(page, "Snapshots"), /first.*VM was off.*<b>as text<\/b>/).waitFor();
        await (admin ? row(card(page, "Disks"), /vda.*qcow2.*64 MiB/) : page.getByText("only administrators may read")).waitFor();
        await page.context().close();
    }
});

test("a host that loses its power is seen to be lost, and its VMs to be back", async () => {
    const page = await login(browser, "otto");
    await open(page);
    lab("power", "off", "node3", "--hold");
    await page.getByText(/node3.*(lost|offline)|(lost|offline).*node3/s).first().waitFor();
    for (const end = Date.now() + 300000; status().vms.some(vm => vm.state !== vm.wanted);)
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
