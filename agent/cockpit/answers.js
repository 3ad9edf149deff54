/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a view asks the program for: asked when it is first drawn, and again while it is shown. */
import { ask } from "./program.js";

const AGAIN_MS = 20000;
const SOON_MS = 2000;
const answers = new Map();
let redraw = () => {};
export const onAnswer = call => { redraw = call; };

/* Returns: { data, error }, both null while the first answer is awaited. @words: of hactl, without --json.
 * @role: the one that the command needs. */
export function load(words, role = "viewer") {
    const key = words.join("\0"), answer = answers.get(key) || { data: null, error: null, due: -Infinity, busy: false };
    answers.set(key, answer);
    if (answer.busy || performance.now() < answer.due)
        return answer;
    Object.assign(answer, { busy: true, due: Infinity });
    ask(words, role).then(data => Object.assign(answer, { data, error: null }), error => { answer.error = error.message.replace(/^hactl: /, ""); })
        .then(() => {
            Object.assign(answer, { busy: false, due: Math.min(answer.due, performance.now() + AGAIN_MS) });
            redraw();
        });
    return answer;
}

/* The same for an answer that is cheap, and that the cluster's events outdate. */
export const follow = (words, role) => Object.assign(load(words, role), { follows: true });

/* Something has happened: the answers that follow the cluster are asked for again, and are shown until then. */
export function outdate(after_ms = SOON_MS) {
    const due = performance.now() + after_ms, outdated = [...answers.values()].filter(answer => answer.follows && answer.due > due);
    for (const answer of outdated)
        answer.due = due;
    if (outdated.length)
        setTimeout(redraw, after_ms + 10);
}

/* Another view, or something was done: what was said may be wrong by now. */
export const forget = () => answers.clear();
