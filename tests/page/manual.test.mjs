// The HTML manual's search leads to the answers of common questions. `run` begins it.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { test } from "node:test";
import { begin } from "./browser.mjs";

const ANSWERS = {
    "keep two VMs apart": "groups.html#keep-vms-on-different-hosts-anti-affinity",
    "firewall ports": "admin-guide.html#firewall-ports",
    "are two hosts enough": "admin-guide.html#are-two-hosts-enough",
    "return a repaired host": "health.html#return-a-host-to-service",
    "turn balancing off": "balancing.html",
    "fail back to preferred host": "groups.html#return-vms-to-their-preferred-hosts-failback",
    "how long does a failover take": "failover.html#how-long-a-failover-takes",
    "where are the logs": "monitoring.html#where-the-logs-are",
    "metrics": "monitoring.html#metrics",
    "Ceph RBD": "ceph.html",
};

test("the answer to a common question is among the first three results", async context => {
    const built = mkdtempSync(`${tmpdir()}/hactl-manual-`), browser = await begin(), page = await browser.newPage(), missed = {};
    context.after(async () => {
        await browser.close();
        rmSync(built, { recursive: true });
    });
    execFileSync(`${import.meta.dirname}/../../docs/html/build`, [built]);
    for (const [question, answer] of Object.entries(ANSWERS)) {
        await page.goto(`file://${built}/html/search.html?q=${encodeURIComponent(question)}`);
        await page.getByText(/Search finished|did not match/).waitFor();
        const first = await page.locator("#search-results li > a").evaluateAll(links => links.slice(0, 3).map(link => link.getAttribute("href")));
        if (!first.includes(answer))
            missed[question] = first;
    }
    assert.deepEqual(missed, {});
});
