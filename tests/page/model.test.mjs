// What the page makes of a status, without a browser; and that every word of it is translated.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const PAGE = new URL("../../agent/cockpit/", import.meta.url);
const read = name => readFileSync(new URL(name, PAGE), "utf8");
// The page's modules have no package.json beside them that would call them modules.
const model = await import(`data:text/javascript,${encodeURIComponent(read("model.js"))}`);

const node = name => ({ name, state: "online", drain: "none", storage: [], fence_gap: "none", agent: true });
const vm = (name, on, more) => ({ name, node: on, state: "running", wanted: "running", managed: true, copies: 1, mem_mib: 512, group: "web", ...more });
const status = more => ({ nodes: ["node1", "node2"].map(node), vms: [vm("a", "node1"), vm("b", "node2")], groups: [], problems: [], events: [], ...more });

test("changes are merged", () => {
    const all = model.merge(null, status());
    assert.equal(model.merge(all, {}).vms, all.vms);
    const next = model.merge(all, { vms: [vm("c", "node1"), vm("a", "node2")], gone: { vms: ["b"] }, leader: "node2" });
    assert.deepEqual(next.vms.map(one => [one.name, one.node]), [["a", "node2"], ["c", "node1"]]);
    assert.equal(next.leader, "node2");
    assert.equal("gone" in next, false);
});

test("failing hardware is shown as such, also when the host is empty", () => {
    const failing = more => ({ ...node("node1"), hardware_grade: "failing", ...more });
    assert.deepEqual(model.condition(failing({ evacuation: "running", drain: "draining" })), ["evacuating", "critical"]);
    assert.deepEqual(model.condition(failing({ evacuation: "done" })), ["failing", "critical"]);
    assert.equal(model.isEvacuation(failing({ evacuation: "partial", drain: "partial" })), true);
    assert.equal(model.isEvacuation(failing({ evacuation: "none", drain: "draining" })), false);
});

test("a host's trouble and what its VMs have of it are one thing", () => {
    const paused = name => ({ commands: [`virsh resume ${name}`], severity: "critical", subject: name, text: "paused on an I/O error on node1", remedy: `restore its storage, then on node1: virsh resume ${name}` });
    const seen = model.cluster(status({ vms: [vm("a", "node1", { state: "io-error" }), vm("b", "node1", { state: "io-error" })],
        problems: [paused("a"), paused("b"), { severity: "warning", subject: "node1", text: "storage x can't be reached", remedy: "check the path", commands: [] }] }));
    const [card, ...others] = model.causes(seen);
    assert.equal(others.length, 0);
    assert.equal(card.at, "node1");
    assert.deepEqual(card.lines.map(line => line.vms), [[], ["a", "b"]]);
    assert.deepEqual(card.lines[1].commands.map(command => model.withName(command, "NAME")), ["virsh resume NAME"]);
    assert.equal(card.vms.size, 2);
});

test("commands are found in remedies, and what they mean", () => {
    assert.deepEqual(model.remedyParts("see why: hactl vm show vm4, crm_mon -1", ["hactl vm show vm4", "crm_mon -1"]),
        ["see why: ", { command: "hactl vm show vm4" }, ", ", { command: "crm_mon -1" }]);
    assert.deepEqual(model.remedyParts("check the path from node1 to it", []), ["check the path from node1 to it"]);
    assert.deepEqual(model.meaning("hactl vm start vm4"), { run: ["vm", "start", "vm4"], role: "operator" });
    assert.deepEqual(model.meaning("hactl drain node3 --dry-run"), { href: "#/drain/node3" });
    for (const other of ["hactl vm start NAME", "virsh resume vm4", "hactl fence confirm node2", "hactl vm start '$(x)'"])
        assert.equal(model.meaning(other), null, other);
});

test("a search takes names, hosts, groups and states", () => {
    const one = vm("db1", "node2", { group: "databases" });
    for (const wanted of [{ find: "DB" }, { find: "node2 data" }, { group: "databases" }, { state: "running" }])
        assert.ok(model.fitter(wanted)(one), JSON.stringify(wanted));
    for (const wanted of [{ find: "node1" }, { group: "web" }, { state: "bad" }])
        assert.ok(!model.fitter(wanted)(one), JSON.stringify(wanted));
});

test("hosts are listed by site", () => {
    assert.deepEqual(model.sitesOf([node("a"), node("b")]), []);
    const sites = model.sitesOf([{ name: "a", site: "west" }, { name: "b", site: null }, { name: "c", site: "east" }, { name: "d", site: "west" }]);
    assert.deepEqual(sites.map(site => [site.name, site.nodes.map(one => one.name).join()]), [["east", "c"], ["west", "a,d"], ["", "b"]]);
});

test("every word of the page is translated", () => {
    let words;
    runInNewContext(read("po.ja.js"), { cockpit: { locale: data => { words = data; } } });
    const used = new Map([["VM cluster", null]]);
    for (const name of readdirSync(PAGE).filter(file => file.endsWith(".js") && !file.startsWith("po."))) {
        for (const [, text] of read(name).matchAll(/\b_\("([^"]*)"/g))
            used.set(text, null);
        for (const [, one, many] of read(name).matchAll(/\bcount\([^"]*?"([^"]*)", "([^"]*)"/g))
            used.set(one, many);
    }
    const values = text => [...text.matchAll(/\$\d/g)].map(String).sort().join();
    assert.deepEqual([...used].filter(([text, many]) => !words[text] || words[text][0] !== many).map(([text]) => text), [], "not translated");
    assert.deepEqual(Object.keys(words).filter(text => text && !used.has(text)), [], "no more used");
    for (const [text, many] of used)
        assert.equal(values(words[text][1]), values(many || text), text);
});
