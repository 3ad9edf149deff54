// What the page says of a plan's forecast, and what it makes of a group's form, without a browser: its own modules draw into elements that keep only their text.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = path => readFileSync(new URL(path, import.meta.url), "utf8");
const recorded = name => read(`recorded/calm/${name}`);

globalThis.Node = class {
    children = [];
    style = {};
    constructor(tag, data = "") { Object.assign(this, { tag, data }); }
    setAttribute() {}
    append(...children) { this.children.push(...children); }
    get text() { return this.data + this.children.map(child => child.text).join(""); }
    all(tag) { return [...this.tag === tag ? [this] : [], ...this.children.flatMap(child => child.all(tag))]; }
};
globalThis.document = { createElement: tag => new Node(tag), createElementNS: (space, tag) => new Node(tag), createTextNode: text => new Node("", text) };
globalThis.cockpit = { gettext: text => text, ngettext: (one, many, n) => n === 1 ? one : many, format: (text, ...values) => text.replace(/\$(\d)/g, (all, i) => values[i]) };

// The page's modules have no package.json beside them that would call them modules. hactl's answer is the test's.
const source = name => name === "answers.js" ? "export const load = () => ({ data: globalThis.answer }), forget = () => {}, outdate = () => {};" : read(`../../agent/cockpit/${name}`);
const address = name => `data:text/javascript;base64,${Buffer.from(source(name).replace(/from "\.\/(.*?)"/g, (all, other) => `from "${address(other)}"`)).toString("base64")}`;
const [views, { cluster }, { el }, form] = await Promise.all(["plan.js", "model.js", "dom.js", "settings.js"].map(name => import(address(name))));

const model = cluster(JSON.parse(recorded("watch").split("\n")[0]));

/* The first move of a recorded plan, with a forecast of the test's. */
function draw(path, file, forecast) {
    const plan = JSON.parse(recorded(file));
    plan.moves = [{ ...plan.moves.find(move => move.block === "none"), estimate_low_ms: 12000, estimate_high_ms: 40000, may_not_converge: false, ...forecast }];
    globalThis.answer = plan;
    return el("main", {}, views[path[0]]({ model, path, options: {} }));
}

const VIEWS = [[["drain", "node3"], "drain_node3_--dry-run_--json"], [["migrate", "db1"], "migrate_db1_--dry-run_--json"], [["balance"], "drain_node3_--dry-run_--json"]];

for (const [path, file] of VIEWS) {
    test(`${path[0]}: a move has its range`, () => {
        const { text } = draw(path, file, {});
        assert.match(text, /12 sec to 40 sec/);
        assert.doesNotMatch(text, /may not converge/);
    });

    test(`${path[0]}: a move that may not converge is named`, () => {
        const card = draw(path, file, { may_not_converge: true }).all("section").find(section => section.text.startsWith("1 migration may not converge"));
        assert.deepEqual(card.all("a").map(link => link.text), [globalThis.answer.moves[0].vm]);
    });
}

test("no range is made up", () => {
    const lasts = forecast => {
        const page = draw(...VIEWS[0], forecast);
        assert.doesNotMatch(page.text, /may not converge/);
        return page.all("td")[page.all("th").findIndex(head => head.text === "Duration")].text;
    };
    assert.equal(lasts({ estimate_low_ms: null, estimate_high_ms: null, may_not_converge: null }), "–");
    assert.equal(lasts({ mode: "restart", may_not_converge: true }), "–");
    assert.equal(lasts({ estimate_low_ms: 39900 }), "40 sec");
});

test("a drained host is not ready for maintenance while a job runs there", () => {
    const status = JSON.parse(read("recorded/drained/watch").split("\n")[0]), { name } = status.nodes.find(node => node.drain === "drained");
    const job = { id: "3fa81c07", command: "storage move", subject: "cold", node: name, state: "running" };
    const page = (...jobs) => el("main", {}, views.drain({ model: cluster({ ...status, jobs }), path: ["drain", name], options: {} })).text;
    globalThis.answer = JSON.parse(read("recorded/drained/undrain_node3_--return_--dry-run_--json"));
    assert.match(page(job), /not ready for maintenance.*would interrupt these jobsstorage move cold/);
    assert.doesNotMatch(page(job), /is empty/);
    assert.match(page({ ...job, node: "other" }, { ...job, id: "update" }, { ...job, state: "interrupted" }), /is empty and ready for maintenance/);
});

test("the form has every setting of a group, with hactl's defaults and values", () => {
    const { name, vms, ...schema } = JSON.parse(read("../../docs/schema/group.json")).properties, usual = model.group("default");
    assert.deepEqual(form.settings().map(setting => setting.key).sort(), Object.keys(schema).sort());
    assert.deepEqual(form.DEFAULTS, Object.fromEntries(Object.keys(schema).map(key => [key, String(usual[key])])));
    for (const { key, choices } of form.settings().filter(setting => schema[setting.key].enum))
        assert.deepEqual(Object.keys(choices).sort(), schema[key].enum.slice().sort(), key);
});

test("only settings that were changed and have an effect are sent", () => {
    const now = { ...form.DEFAULTS, tier: "1", only_on: "node1", ready: "tcp", ready_port: "80" };
    assert.deepEqual(form.changedWords(now, { tier: "1", restarts: " 2 " }), []);
    assert.deepEqual(form.changedWords(now, { only_on: "", only_on_strength: "hard", ready: "agent", ready_port: "81" }), ["only_on=", "ready=agent"]);
    assert.deepEqual(form.changedWords(now, { health: "agent, tcp:22 ", health_misses: "5" }), ["health=agent,tcp:22", "health_misses=5"]);
});
