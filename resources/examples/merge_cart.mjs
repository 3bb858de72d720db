#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// A shopping cart that merges siblings.
// Each addition has its own id. A removal names the ids that it has seen, so no merge brings them back.

import { randomUUID } from "node:crypto";
import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";

function merged(carts) {
    const removed = new Set(carts.flatMap((cart) => cart.removed));
    const added = carts.flatMap((cart) => Object.entries(cart.added)).filter(([id]) => !removed.has(id));
    return { added: Object.fromEntries(added), removed: [...removed] };
}

const cartIn = (values) => merged(values.map((value) => JSON.parse(value)));

const items = { type: "string", multiple: true, default: [] };
const [{ add, remove }, key] = commandLine("merge_cart.mjs KEY [--add ITEM]... [--remove ITEM]...", { add: items, remove: items }, 1);

function change(values) {
    const cart = cartIn(values);
    const added = Object.fromEntries(add.map((item) => [randomUUID(), item]));
    const removed = Object.keys(cart.added).filter((id) => remove.includes(cart.added[id]));
    return JSON.stringify(merged([cart, { added, removed }]));
}

const client = new Client();
const values = add.length + remove.length > 0 ? [await client.update(key, change)] : (await client.get(key)).values;
console.log([...new Set(Object.values(cartIn(values).added))].sort().join(", "));
