// shoot.mjs DIRECTORY SITUATION[+NEXT] VIEW[:WIDTH[:dark|ja|viewer]]...: pictures of the page, for people to look at. NEXT: what
// the cluster becomes while the page is open, such as draining. They show what
// an administrator sees, except with "viewer".
import { answered, begin, login, open, situation } from "./browser.mjs";

const [, , directory, name, ...views] = process.argv;
const [first, next] = name.split("+");
const browser = await begin();
const pages = new Map(); // logging in takes longer than a picture
for (const view of views) {
    const [path, width = "1280", how = ""] = view.split(":"), key = next ? view : width + how;
    situation(first);
    if (!pages.has(key))
        pages.set(key, await login(browser, how === "viewer" ? "vera" : "anna", { width: Number(width), height: 600, dark: how === "dark", language: how === "ja" ? "ja" : "en", admin: how !== "viewer" }));
    const page = pages.get(key);
    await open(page, path);
    if (next) {
        situation(next);
        await page.waitForTimeout(8000);
    }
    await answered(page, path);
    await page.screenshot({ path: `${directory}/${name}-${path.replace(/\W/g, "_") || "overview"}-${width}${how}.png`, fullPage: true });
    if (page.problems.length)
        console.log(view, page.problems.splice(0));
}
await browser.close();
