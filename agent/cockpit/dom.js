/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Elements. What comes from outside becomes a text node or the value of an attribute, never markup. */

const SVG = new Set(["svg", "path", "rect", "line", "g", "title"]);

/* el("a", { href: "#/", class: "vm" }, "text", [more]): false and null are left out, of attributes and of children. */
export function el(tag, attributes, ...children) {
    const e = SVG.has(tag) ? document.createElementNS("http://www.w3.org/2000/svg", tag) : document.createElement(tag);
    for (const [name, value] of Object.entries(attributes || {})) {
        if (value === null || value === undefined || value === false)
            continue;
        if (name === "style") { // Cockpit's content policy forbids the attribute, not the property
            Object.assign(e.style, value);
            e.styled = true;
        } else if (typeof value === "function") {
            e[name] = value;
            e.handlers = { ...e.handlers, [name]: value };
        } else if (name === "checked" || name === "value")
            e[name] = value;
        else
            e.setAttribute(name, value === true ? "" : value);
    }
    for (const child of children.flat(9))
        if (child !== null && child !== undefined && child !== false && child !== "")
            e.append(child instanceof Node ? child : document.createTextNode(String(child)));
    return e;
}

/* An element that is made only when it is needed: while the one that is shown came of the same @inputs, it stays as it is.
 * @make: returns an element of this tag and key. */
export function lazy(tag, key, inputs, make) {
    return Object.assign(el(tag, { "data-key": key }), { inputs, make });
}

const sameInputs = (a, b) => Boolean(a.inputs && b.inputs) && a.inputs.length === b.inputs.length && a.inputs.every((input, i) => input === b.inputs[i]);
const made = node => node.make ? Object.assign(node.make(), { inputs: node.inputs }) : node;

/* With every element in it that was put off. */
function whole(node) {
    if (node.nodeType === Node.ELEMENT_NODE)
        for (const child of node.querySelectorAll("[data-key]"))
            if (child.make)
                child.replaceWith(made(child));
    return made(node);
}

const keyOf = node => node.nodeType === Node.ELEMENT_NODE ? node.getAttribute("data-key") : null;
const alike = (a, b) => a.nodeType === b.nodeType && a.nodeName === b.nodeName && keyOf(a) === keyOf(b);

/* Nearly no element has handlers or a style of its own, and to ask each for them takes longer than all the rest. */
function becomeAttributes(old, fresh) {
    const names = fresh.getAttributeNames();
    for (const name of names) {
        const value = fresh.getAttribute(name);
        if (name !== "style" && old.getAttribute(name) !== value)
            old.setAttribute(name, value);
    }
    for (const name of old.getAttributeNames())
        if (!names.includes(name) && !(name === "open" && old.nodeName === "DETAILS") && name !== "style")
            old.removeAttribute(name);
    if ((old.styled || fresh.styled) && old.style.cssText !== fresh.style.cssText)
        old.style.cssText = fresh.style.cssText;
    old.styled = fresh.styled;
    for (const name of Object.keys({ ...old.handlers, ...fresh.handlers }))
        old[name] = fresh[name];
    old.handlers = fresh.handlers;
    if (old.type === "checkbox" || old.type === "radio")
        old.checked = fresh.checked;
    else if (old.nodeName === "SELECT" || old.nodeName === "INPUT")
        if (old !== document.activeElement && old.value !== fresh.value)
            old.value = fresh.value;
}

function becomeChildren(old, fresh) {
    let at = old.firstChild, keyed = null;
    const known = key => {
        keyed = keyed || new Map([...old.children].map(child => [keyOf(child), child]));
        return keyed.get(key);
    };
    for (const next of [...fresh.childNodes]) {
        const key = keyOf(next), same = key ? known(key) : at;
        if (!same || !alike(same, next)) {
            old.insertBefore(whole(next), at);
            continue;
        }
        if (same === at)
            at = at.nextSibling;
        else
            old.insertBefore(same, at);
        if (!sameInputs(same, next))
            become(same, made(next));
    }
    while (at) {
        const after = at.nextSibling;
        at.remove();
        at = after;
    }
}

/* Change what is shown into what is to be shown. Elements that stay keep the focus, the selection and what is unfolded. */
export function become(old, fresh) {
    if (old.nodeType !== Node.ELEMENT_NODE) {
        if (old.data !== fresh.data)
            old.data = fresh.data;
        return;
    }
    old.inputs = fresh.inputs;
    becomeAttributes(old, fresh);
    if (old.nodeName !== "SELECT" || old.childElementCount !== fresh.childElementCount)
        becomeChildren(old, fresh);
}
