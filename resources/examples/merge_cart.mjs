#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// A shopping cart as a set. It takes changes on both sides of a split, and no removed item returns.

import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";

const items = { type: "string", multiple: true, default: [] };
const [{ add, remove }, key] = commandLine("merge_cart.mjs KEY [--add ITEM]... [--remove ITEM]...", { add: items, remove: items }, 1);

const client = new Client();
if (add.length + remove.length > 0) await client.updateSet(key, { add, remove });
const cart = await client.get(key);
if (cart.contentTypes.some((each) => each !== "application/vnd.ringmaster.set+json"))
    throw new Error("The key holds a value that is no set.");
console.log(cart.values.flatMap((value) => JSON.parse(value)).join(", "));
