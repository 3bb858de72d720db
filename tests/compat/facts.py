# SPDX-License-Identifier: GPL-3.0-or-later
"""A fact is one line about the interface of the programs, such as "GET /api/v1/ring 200 .tokens[].slot number"."""

import re
from collections.abc import Iterator

from processes import Json

# Names in a JSON object that are data rather than fields: actors, clocks, addresses, positions, nodes.
DATA_AS_NAME = re.compile(r"[0-9a-f]{16}(=.*)?|.*:\d+|\d+|n\d+")


def type_of(value: Json) -> str:
    return {dict: "object", list: "array", str: "string", bool: "boolean", int: "number", float: "number",
            type(None): "null"}[type(value)]


def fields_of(value: Json, path: str = "") -> Iterator[str]:
    """Yields the path and the type of every value in a JSON document."""
    if path:
        yield f"{path} {type_of(value)}"
    if isinstance(value, dict):
        for name, member in value.items():
            yield from fields_of(member, f"{path}.{'*' if DATA_AS_NAME.fullmatch(name) else name}")
    elif isinstance(value, list):
        for element in value:
            yield from fields_of(element, f"{path}[]")


class Facts(set[str]):
    def add_fields(self, subject: str, document: Json) -> None:
        self.update(f"{subject} {field}" for field in fields_of(document))
