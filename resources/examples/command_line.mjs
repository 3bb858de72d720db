// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the arguments of an example, and ends it with one line if it fails.

import { parseArgs } from "node:util";

export function commandLine(usage, options, least, most = least) {
    process.on("uncaughtException", (error) => {
        console.error(error.code?.startsWith("ERR_PARSE_ARGS") ? `Usage: ${usage}` : error.message);
        process.exit(1);
    });
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (positionals.length < least || positionals.length > most) throw new Error(`Usage: ${usage}`);
    return [values, ...positionals];
}
