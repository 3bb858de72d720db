# SPDX-License-Identifier: GPL-3.0-or-later
"""JSON documents of about 4 KB: the orders of a shop from a seeded generator, or the lines of a file."""

import itertools
import json
import random
import uuid
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import servers

GENERATED = 10_000
SYLLABLES = "an ber cha del en fi gar hol in jo ka lin mar nor o pel qui ro san ter u ver wil xa yor zen".split()
WORDS = ("the a to of and for with please leave parcel door neighbour call before delivery customer asked about refund size "
         "colour wrong late gift wrap invoice address changed payment confirmed warehouse stock replaced by another item "
         "cotton steel oak glass small large blue black green lamp shirt kettle chair cable notebook bottle jacket").split()
STATES = ("created", "paid", "picked", "packed", "shipped", "delivered")


class Orders:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def name(self) -> str:
        return "".join(self.random.choices(SYLLABLES, k=self.random.randint(2, 4))).title()

    def words(self, fewest: int, most: int) -> str:
        return " ".join(self.random.choices(WORDS, k=self.random.randint(fewest, most)))

    def identifier(self) -> str:
        return str(uuid.UUID(int=self.random.getrandbits(128), version=4))

    def money(self) -> dict[str, Any]:
        return {"amount": self.random.randrange(99, 20_000, 50) / 100, "currency": "EUR"}

    def address(self) -> dict[str, Any]:
        return {"name": f"{self.name()} {self.name()}", "street": f"{self.name()} Street {self.random.randint(1, 200)}",
                "postal_code": str(self.random.randint(10_000, 99_999)), "city": self.name(),
                "country": self.random.choice(("DE", "FR", "NL", "ES", "PL"))}

    def item(self) -> dict[str, Any]:
        sku = f"SKU-{self.random.randrange(1_000_000):06}"
        return {"sku": sku, "title": self.words(2, 5), "quantity": self.random.randint(1, 4), "unit_price": self.money(),
                "tax_rate": self.random.choice((0.07, 0.19, 0.21)), "is_gift": self.random.random() < 0.1,
                "image_url": f"https://images.example.org/products/{sku}/large.jpg",
                "warehouse": self.random.choice(("north", "south", "central")), "discount_code": None}

    def order(self) -> dict[str, Any]:
        placed = datetime(2024, 1, 1) + timedelta(seconds=self.random.randrange(30_000_000))
        address = self.address()
        events = [{"status": state, "at": (placed + timedelta(seconds=step * self.random.randint(8000, 9000))).isoformat() + "Z",
                   "actor": self.random.choice(("system", "support", "carrier")), "note": self.words(0, 12)}
                  for step, state in enumerate(STATES[:self.random.randint(2, len(STATES))])]
        return {"id": self.identifier(), "status": events[-1]["status"], "placed_at": placed.isoformat() + "Z",
                "customer": {"id": self.identifier(), "email": f"{self.name().lower()}@example.org",
                             "phone": f"+49{self.random.randrange(10**10):010}"},
                "shipping_address": address, "billing_address": address if self.random.random() < 0.8 else self.address(),
                "items": [self.item() for _ in range(self.random.randint(6, 15))], "total": self.money(),
                "payment": {"method": self.random.choice(("card", "transfer", "invoice")), "reference": self.identifier()},
                "events": events}


def pool(file: Path | None) -> list[str]:
    """The documents, each as one line without tabs. A load with more keys than documents uses them repeatedly."""
    if file is None:
        orders = Orders(seed=1)
        return [compact(orders.order()) for _ in range(GENERATED)]
    try:
        with file.open(encoding="utf-8") as opened:
            found = [compact(json.loads(line)) for line in opened if line.strip()]
    except (OSError, ValueError) as problem:
        raise servers.ServerFailed(f"{file} must have one JSON document a line: {problem}") from problem
    if not found:
        raise servers.ServerFailed(f"{file} has no document")
    return found


def compact(document: Any) -> str:
    return json.dumps(document, separators=(",", ":"), ensure_ascii=False)


def lines(documents: list[str], count: int) -> Iterator[str]:
    """A key, a tab and a document in each."""
    return (f"document:{number:09}\t{document}" for number, document in zip(range(count), itertools.cycle(documents)))
