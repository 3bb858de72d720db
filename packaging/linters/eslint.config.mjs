// SPDX-License-Identifier: GPL-3.0-or-later
// lint.py copies this file beside the packages.
import js from "@eslint/js";
import globals from "globals";

export default [js.configs.recommended, { languageOptions: { globals: globals.nodeBuiltin } }];
