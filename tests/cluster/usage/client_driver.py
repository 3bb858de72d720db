# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the calls of client_packages_test.py with the installed Python client. client_driver.mjs does the same.

It reads one list of calls a line, and prints their outcomes. client_cases.py describes both."""

import json
import math
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from ring_client import Client, RingError, State
from ring_watch import watch

FORMS = {
    "$bytes": bytes.fromhex,
    "$context": lambda _: contexts[-1],
    "$function": lambda result: lambda values: result,
    "$nan": lambda _: math.nan,
    "$set": set,
}
contexts, clients, watches, stack = [], [], [], ExitStack()


def decoded(given):
    name = next(iter(given), None)
    return FORMS[name](given[name]) if name in FORMS else given


def shown(result, field):
    if isinstance(result, State):
        contexts.append(result.context)
        return shown(getattr(result, field), None) if field else None
    if isinstance(result, bytes):
        return {"$bytes": result.hex()}
    if isinstance(result, (list, tuple, Iterator)):
        return [shown(each, field) for each in result]
    return result


def perform(name, arguments, options):
    if name == "connect":
        return clients.append(Client(*arguments, **options))
    if name == "watch":
        return watches.append(stack.enter_context(watch(clients[-1], *arguments, **options)))
    if name == "next_change":
        change = next(watches[-1])
        return change.key, change.value
    return getattr(clients[-1], name)(*arguments, **options)


def outcome(call):
    try:
        return shown(perform(call["name"], call["arguments"], call["options"]), call["field"])
    except RingError as error:
        return {"status": error.status, "may_exist": error.may_exist}
    except (TypeError, ValueError) as error:
        return {"refused": str(error)}


with stack, ThreadPoolExecutor(8) as pool:
    for line in sys.stdin:
        print(json.dumps(list(pool.map(outcome, json.loads(line, object_hook=decoded)))), flush=True)
