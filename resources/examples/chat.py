#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Says something in a room. Without a text, shows the room's last 20 messages and then each new one."""

import argparse
import re
import sys
import uuid
from collections import deque

from ring_client import Client, RingError
from ring_watch import watch

HISTORY = 20
NO_INDEX = "The chat needs one index for all its rooms. Make it with: ringctl index add chat/"


def say(client: Client, room: str, text: str) -> None:
    """A key is chat/ROOM/NUMBER/ID. The number puts a reply after its question, whatever the clocks say."""
    last = next(client.keys(room, reverse=True, limit=1), None)
    number = int(last.split(b"/")[2]) + 1 if last else 1
    client.put(f"{room}{number:012}/{uuid.uuid4()}", text.encode(errors="replace"), content_type="text/plain; charset=utf-8")


def show(value: bytes) -> None:
    print(re.sub(r"[\x00-\x1f\x7f-\x9f]", " ", value.decode(errors="replace")), flush=True)


def listen(client: Client, room: str) -> None:
    with watch(client, room) as changes:  # The watch begins before the range, so no message falls between them.
        history = dict(client.range(room, reverse=True, limit=HISTORY))
        for state in reversed(history.values()):
            show(state.values[0])
        oldest = min(history) if len(history) == HISTORY else b""  # A node that returns may report older messages.
        recent: deque[bytes] = deque(maxlen=1000)  # A retry may store a message twice.
        for change in changes:
            if change.value is not None and change.key > oldest and change.key not in history and change.key not in recent:
                recent.append(change.key)
                show(change.value)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("room")
    parser.add_argument("text", nargs="*")
    options = parser.parse_args()
    if "/" in options.room:
        sys.exit("The name of a room cannot have a slash.")
    if options.text:
        say(Client(), f"chat/{options.room}/", " ".join(options.text))
    else:
        listen(Client(), f"chat/{options.room}/")


if __name__ == "__main__":
    try:
        main()
    except RingError as error:
        message = error.answer.get("message", str(error))
        sys.exit(NO_INDEX if "index add" in message else message)
    except KeyboardInterrupt:
        sys.exit(130)
