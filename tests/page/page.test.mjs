// The page in a real browser and a real Cockpit, as the users of each role see it. `run` begins it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { answered, begin, card, faults, login, open, ORIGIN, row, silent, situation, text, until } from "./browser.mjs";

const [{ id: FAILOVER }] = JSON.parse(readFileSync("/srv/hactl-page/recorded/trouble/failover_list_--json", "utf8")).failovers;
const [{ id: UPDATE }] = JSON.parse(readFileSync("/srv/hactl-page/recorded/trouble/update_list_--json", "utf8")).updates;
const DAILY = ["vm/db1", "hosts", "host/node2", "groups", "groups/web", "group-new", "group-edit/web", "group-delete/spare", "assign/web/erp-test", "storage", "fencing", "updates"];
const VIEWS = ["", "vms", "drain/node1", "migrate/db1", "balance", "lose", "lose/node1", "site/rack-b", "events", `failover/${FAILOVER}`, `update/${UPDATE}`, "storage/vms", "storage/nbd%3A%2F%2Fstorage%3A10809", ...DAILY];
const ODD = "<img src=x onerror=alert(1)>";
const typed = () => readFileSync("/srv/hactl-page/typed", "utf8").trim().split("\n");
const called = line => until(`hactl is called: ${line}`, () => typed().includes(line));
let browser;

before(async () => { browser = await begin(); });
after(() => browser.close());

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
    for (const [user, options, views] of [["anna", { admin: true }, VIEWS], ["anna", { admin: true, width: 400, dark: true }, VIEWS], ["vera", { language: "ja", width: 920 }, DAILY], ["otto", { dark: true }, ["vm/db1", "host/node2", "updates"]]]) {
        const page = await login(browser, user, options), found = [];
        for (const view of views) {
            await open(page, view);
            found.push(...await faults(page, view));
        }
        assert.deepEqual(found, [], `${user} ${JSON.stringify(options)}`);
        await page.context().close();
    }
});

test("a new cluster's views say what is missing", async () => {
    situation("empty");
    const page = await login(browser, "anna", { admin: true });
    for (const [view, says] of [["vms", /no VMs yet/], ["hosts", /No host is assigned to a site/], ["groups", /Create group/], ["storage", /no pools yet/], ["updates", /No rolling update has been run/]]) {
        await open(page, view);
        assert.deepEqual(await faults(page, view), []);
        assert.match(await text(page), says);
    }
    await page.context().close();
});

test("a group is created, edited, filled and deleted, each after its effect was shown", async () => {
    situation("calm");
    const page = await login(browser, "anna", { admin: true }), effect = card(page, "Effect"), apply = name => effect.getByRole("button", { name, exact: true });
    await open(page, "groups");
    await page.getByRole("link", { name: "Create group" }).click();
    await page.getByLabel("Name").fill("-h");
    assert.ok(await apply("Create group").isDisabled());
    await page.getByLabel("Name").fill("web");
    await effect.getByText(/This change is not possible/).waitFor();
    assert.match(await effect.innerText(), /already exists/);
    assert.ok(await apply("Create group").isDisabled());
    await page.getByLabel("Name").fill("shop");
    await page.getByLabel("Affinity", { exact: true }).selectOption("apart");
    for (const host of ["node2", "node1"])
        await page.getByRole("group", { name: "Allowed hosts" }).getByLabel(host).check();
    await page.getByLabel("Tier").selectOption("2");
    await until("the effect is shown", async () => /Tier\s+3 → 2/.test(await effect.innerText()));
    assert.match(await effect.innerText(), /Allowed hosts\s+all hosts → node1, node2/);
    assert.deepEqual(await faults(page, "group-new"), []);
    assert.deepEqual(typed().filter(line => /\tgroup /.test(line) && (!line.includes("--dry-run") || line.includes(" -h"))), []);
    await apply("Create group").click();
    await called("root\tgroup create shop affinity=apart only_on=node1,node2 tier=2");

    await open(page, "group-edit/web");
    await page.getByLabel("Tier").selectOption("2");
    await page.getByText("Failures and shutdown").click();
    await page.getByLabel("Restarts on the same host").fill("5");
    await until("the effect is shown", async () => /Restarts on the same host\s+2 → 5/.test(await effect.innerText()));
    await apply("Save changes").click();
    await called("root\tgroup set web tier=2 restarts=5");

    await page.getByRole("link", { name: "Add VMs" }).click();
    await page.getByLabel("erp-test").check();
    await until("the effect is shown", async () => /erp-test\s+default → web/.test(await effect.innerText()));
    await apply("Assign VMs").click();
    await called("root\tgroup add web erp-test");

    await page.getByRole("link", { name: "Delete" }).click();
    await effect.getByText(/This change is not possible/).waitFor();
    assert.ok(await apply("Delete group").isDisabled());
    await open(page, "group-delete/spare");
    await apply("Delete group").click();
    await called("root\tgroup delete spare");
    await page.context().close();
});

test("a VM's page has its tables", async () => {
    situation("trouble");
    const page = await login(browser, "anna", { admin: true });
    await open(page, "vm/db1");
    for (const [title, cells] of [["Health", /Guest.*tcp:5432/], ["Disks", /vda.*qcow2.*db1/], ["Network interfaces", /52:54:00/], ["Snapshots", /before-upgrade.*complete.*vda/], ["Migration history", /node\d.*node\d.*manual.*completed/], ["Recent events", /db1/]])
        await row(card(page, title), cells).first().waitFor();
    await page.getByText("Why the VM runs here").click();
    await page.getByText(/^db1 is on node/).waitFor();
    await page.context().close();
});

test("a VM's backups are listed with the newest first", async () => {
    const answer = "/srv/hactl-page/answers/vm_backups_db1_--json";
    const backup = (time_s, kind, mib) => ({ vm: "db1", uuid: null, time_s, kind, chain: "20270103-010000", size_bytes: mib * 2 ** 20 });
    writeFileSync(answer, JSON.stringify({ directory: "/srv/backup", backups: [backup(1798938000, "full", 700), backup(1799024400, "incremental", 20)] }));
    situation("calm");
    const page = await login(browser, "anna", { admin: true });
    await open(page, "vm/db1");
    await row(card(page, "Backups"), /full backup.*700\sMiB/).waitFor();
    assert.match(await card(page, "Backups").innerText(), /incremental backup\s+20\sMiB.*full backup/s);
    await page.context().close();
    rmSync(answer);
});

test("a host's charts show its load, and mark each migration", async () => {
    situation("trouble");
    const { samples, moves } = JSON.parse(readFileSync("/srv/hactl-page/recorded/trouble/node_load_node2_--json", "utf8"));
    const arrivals = moves.filter(move => move.to === "node2").length, page = await login(browser, "vera");
    assert.ok(arrivals > 0 && arrivals < moves.length);
    await open(page, "host/node2");
    const peak = Math.round(Math.max(...samples.map(sample => sample.cpu_permille)) / 10);
    await page.getByRole("img", { name: new RegExp(`^CPU: peak ${peak}\\s?%`) }).waitFor();
    for (const name of ["CPU", "Memory", "Disk", "Network"]) {
        const chart = page.getByRole("img", { name: new RegExp(`^${name}: peak`) });
        assert.ok(await chart.locator("path").first().evaluate(path => path.getTotalLength()) > 0, name);
        assert.equal(await chart.locator("line.arrived").count(), arrivals, name);
        assert.equal(await chart.locator("line.left").count(), moves.length - arrivals, name);
    }
    await row(page.locator("section.card", { has: page.locator(".charts") }), /db1.*node2.*node1.*drain/).waitFor();
    await page.context().close();
});

test("viewers and operators get a note where they may not look or act", async () => {
    situation("trouble");
    for (const [user, alertButtons] of [["vera", []], ["otto", ["Acknowledge", "Mute"]]]) {
        const page = await login(browser, user);
        for (const view of ["vm/db1", "groups", "groups/web", "group-new", "group-edit/web", "group-delete/spare", "assign/web", "hosts", "updates"]) {
            await open(page, view);
            await answered(page, view);
            assert.match(await text(page), /only administrators.*Turn on administrative access/i, `${user} at ${view}`);
            assert.equal(await page.locator("main :is(form, input, [role=alert], a[href^='#/group-'], a[href^='#/assign'], .main)").count(), 0, `${user} at ${view}`);
        }
        await open(page, "host/node2");
        await row(card(page, "Hardware"), "memory DIMM 8").waitFor();
        assert.deepEqual(await row(card(page, "Hardware"), "memory DIMM 8").getByRole("button").allInnerTexts(), alertButtons);
        assert.deepEqual(typed().filter(line => line.startsWith(user) && /\t(vm devices|group) /.test(line)), []);
        await page.context().close();
    }
});

test("an operator with administrative access acknowledges an alert as himself, and clears it as root", async () => {
    situation("trouble");
    const page = await login(browser, "olga", { admin: true });
    await open(page, "host/node2");
    await card(page, "Hardware").getByText(ODD).waitFor();
    assert.equal(await page.locator("img").count(), 0);
    await page.getByRole("button", { name: "Acknowledge memory DIMM 8" }).click();
    await called("olga\talert ack node2 memory DIMM 8");
    page.once("dialog", dialog => dialog.dismiss());
    await page.getByRole("button", { name: "Clear fan 2" }).click();
    page.once("dialog", dialog => dialog.accept());
    await page.getByRole("button", { name: "Clear memory DIMM 8" }).click();
    await called("root\talert clear node2 memory DIMM 8");
    assert.ok(!typed().includes("root\talert clear node2 fan 2"));
    await page.context().close();
});

test("storage, fencing and sites are shown host by host", async () => {
    situation("trouble");
    const page = await login(browser, "anna", { admin: true });
    await open(page, "storage");
    await row(card(page, "Pools"), /^vms.*shared directory.*GiB/).waitFor();
    await row(page, /unreachable: node1/).first().getByRole("link").click();
    await row(page, /node1.*unreachable.*connect/i).waitFor();
    await open(page, "fencing");
    await row(card(page, "Hosts"), /node2.*can be fenced/).waitFor();
    await row(card(page, "Fence devices"), /fence_ipmilan/).first().waitFor();
    await open(page, "hosts");
    await row(card(page, "Sites"), /rack-a.*node1, node2/).waitFor();
    await page.getByLabel("Host", { exact: true }).selectOption("node3");
    await page.getByLabel("Site", { exact: true }).fill("rack-c");
    await page.getByRole("button", { name: "Set site" }).click();
    await called("root\tnode set node3 --site=rack-c");
    await page.context().close();
});

test("an RBD pool is shown also while Ceph does not know its free space", async () => {
    const answer = "/srv/hactl-page/answers/pool_list_--json", path = "rbd://hactl-pool-fast/vms";
    const seen = (node, state, reason = null) => ({ node, state, reason, latency_us: null, latency_high_us: null, size_bytes: null, free_bytes: null, full_in_s: null });
    writeFileSync(answer, JSON.stringify({ pools: [{ name: path, named: { name: "fast", kind: "rbd", source: "vms", path, options: null, size_bytes: null, free_bytes: null, vms: ["db1"] },
        nodes: [seen("node1", "ok"), seen("node2", "lost", "Ceph rejects the key")] }] }));
    situation("calm");
    const page = await login(browser, "anna", { admin: true });
    await open(page, "storage");
    await row(card(page, "Pools"), /^fast.*Ceph RBD.*available: node1.*unreachable: node2/).getByRole("link").click();
    await row(page, /node2.*unreachable.*rejects the key/).waitFor();
    assert.match(await card(page, "Overview").innerText(), /Ceph RBD.*vms.*rbd:\/\/hactl-pool-fast\/vms.*db1/s);
    assert.doesNotMatch(await text(page), /NaN|null|undefined/);
    assert.deepEqual(await faults(page, "storage/fast"), []);
    await page.context().close();
    rmSync(answer);
});

test("an update is started, and a halted one is stopped", async () => {
    situation("calm");
    const admin = await login(browser, "anna", { admin: true });
    await open(admin, "updates");
    await row(card(admin, "Next update"), /node2.*ready/).waitFor();
    admin.once("dialog", dialog => dialog.accept());
    await admin.getByRole("button", { name: "Update all hosts" }).click();
    await called("root\tupdate --wait=no");
    await admin.context().close();

    situation("halted");
    const page = await login(browser, "otto");
    await open(page, "updates");
    await row(card(page, "Current update"), /node3.*halted/).waitFor();
    assert.deepEqual(await faults(page, "updates"), []);
    assert.equal(await page.getByRole("button", { name: "Continue the update" }).count(), 0);
    await page.getByRole("button", { name: "Stop the update" }).click();
    await called("otto\tupdate stop");
    await page.context().close();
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
    assert.equal(await page.getByText(ODD).count(), 1);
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

test("the manual is linked where it is installed, and can be searched in Cockpit and from files", async () => {
    const built = "/srv/hactl-page/doc", link = page => page.getByRole("link", { name: "Manual", exact: true });
    const search = async manual => {
        await manual.getByRole("searchbox").fill("node-lost");
        await manual.keyboard.press("Enter");
        await manual.locator("ul.search a[href$='#node-lost']").click();
        await manual.locator("#node-lost:target").waitFor();
        await manual.getByRole("navigation", { name: "All pages" }).getByRole("link", { name: "Commands" }).click();
        await manual.getByRole("navigation", { name: "On this page" }).getByRole("link", { name: "hactl drain", exact: true }).click();
        await manual.locator("#hactl-drain:target").waitFor();
    };
    situation("calm");
    symlinkSync(`${built}/html`, "/usr/local/share/cockpit/hactl-manual");
    const without = await login(browser, "vera");
    await open(without);
    assert.equal(await link(without).count(), 0);
    await without.context().close();

    execFileSync(`${import.meta.dirname}/../../docs/html/build`, [built]);
    const page = await login(browser, "vera");
    await open(page);
    const [manual] = await Promise.all([page.context().waitForEvent("page"), link(page).click()]), problems = [];
    manual.on("pageerror", error => problems.push(String(error)));
    manual.on("console", message => message.type() === "error" && problems.push(message.text()));
    manual.on("request", request => request.url().startsWith("file:") || request.url().startsWith(ORIGIN) || problems.push(request.url()));
    await search(manual);
    await manual.goto(`file://${built}/html/index.html`);
    await search(manual);
    assert.deepEqual(problems, []);
    await page.context().close();
    rmSync("/usr/local/share/cockpit/hactl-manual");
});

test("it speaks Japanese", async () => {
    situation("calm");
    const page = await login(browser, "vera", { language: "ja" });
    await open(page);
    assert.equal(await page.title(), "VM クラスター");
    assert.match(await text(page), /ホスト/);
    await page.context().close();
});
